//! Doubts about the programs of a pod: one is not the server, cannot be executed, or lacks its shell or its files.

use policy::{Fact, Statement};
use workload::glob;
use workload::launch::{Answer, Launch, Reason};

use super::Subject;

/// Folders with the programs of an image.
#[rustfmt::skip]
const OF_THE_IMAGE: [&str; 11] = [
    "", "/bin", "/etc", "/lib", "/opt", "/opt/bitnami", "/usr", "/usr/bin", "/usr/lib", "/usr/local", "/usr/local/bin",
];

/// The fields of a container with a command.
const COMMANDS: [&str; 6] = [
    "command",
    "startupProbe.exec.command",
    "readinessProbe.exec.command",
    "livenessProbe.exec.command",
    "lifecycle.postStart.exec.command",
    "lifecycle.preStop.exec.command",
];

pub(super) fn doubts(subject: &Subject<'_, '_>) -> Vec<Statement> {
    if subject.system.reviewed().is_none() {
        return Vec::new();
    }
    let launch = subject.launch;
    let own = [
        other_program(subject),
        in_background(launch),
        skips_entrypoint(subject),
        covered_folder(subject),
        hidden_file(subject),
        read_only_claim(subject),
        misplaced_file(launch),
    ];
    let all = [launch].into_iter().chain(subject.traces.others());
    let of_each = all.flat_map(|it| COMMANDS.map(|field| cannot_execute(subject, it, field)));
    own.into_iter().chain(of_each).flatten().collect()
}

fn doubt(launch: &Launch<'_>, reason: String, settle: &str) -> Statement {
    Statement::unknown(Fact::Running, reason, settle).at(launch.container().node.path())
}

/// Returns the doubt if the container has a command of its own, which starts no known program of the system.
fn other_program(subject: &Subject<'_, '_>) -> Option<Statement> {
    let launch = subject.launch;
    let first = *launch.container().command().ok()?.first()?;
    let known = subject.system.reviewed()?.programs;
    let is_known = |word: &str| {
        let name = word.rsplit('/').next().unwrap_or_default();
        if word.starts_with("/opt/bitnami/") {
            // Only an official image, which has no slash, is no copy of theirs for certain.
            return launch.container().image.contains('/');
        }
        let mut all = known.iter().chain(&["*entrypoint*"]);
        all.any(|it| glob::matches(it, word) || glob::matches(it, name))
    };
    // A wrapper such as `numactl` has the server among its arguments.
    let starts_server =
        launch.words().any(|(word, _)| is_known(word)) || launch.runs_image_script();

    (first.starts_with('-') || !starts_server && launch.unread_script().is_none()).then(|| {
        let reason = format!(
            "the command of container {:?} starts no program of {} that Quorate knows",
            launch.container().name,
            subject.system.name
        );
        doubt(launch, reason, "check the command; flags belong into args")
    })
}

fn in_background(launch: &Launch<'_>) -> Option<Statement> {
    launch.ends_in_background().then(|| {
        let reason =
            "the start script ends with a command in the background, so the container ends";
        doubt(launch, reason.to_owned(), "start the server with exec")
    })
}

fn skips_entrypoint(subject: &Subject<'_, '_>) -> Option<Statement> {
    let launch = subject.launch;
    let mut names = subject.system.membership.iter().copied();
    let name = names.find(|name| {
        launch.has_variable(|it| it == name.name())
            && matches!(
                launch.value(*name),
                Answer::Unknown(Reason::SkipsEntrypoint)
            )
    })?;
    let reason = format!(
        "the command skips the start script of the image, which reads {}",
        name.name()
    );
    Some(doubt(
        launch,
        reason,
        "start the server through that script",
    ))
}

fn covered_folder(subject: &Subject<'_, '_>) -> Option<Statement> {
    let own = subject.system.reviewed()?.folders;
    let mounts = subject.launch.container().node.items_at("volumeMounts");
    mounts.ok()?.iter().find_map(|mount| {
        let path = mount.string_at("mountPath").ok()??;
        let mut folders = OF_THE_IMAGE.iter().chain(own);
        folders
            .any(|it| *it == path.trim_end_matches('/'))
            .then(|| {
                let reason =
                    format!("a volume hides {path}, where the image has files of the server");
                Statement::unknown(Fact::Running, reason, "mount it at a folder further down")
                    .at(mount.path())
            })
    })
}

fn read_only_claim(subject: &Subject<'_, '_>) -> Option<Statement> {
    let claims = subject
        .review
        .object
        .items_at("spec.volumeClaimTemplates")
        .ok()?;
    let mounts = subject
        .launch
        .container()
        .node
        .items_at("volumeMounts")
        .ok()?;
    let mount = mounts.iter().find(|mount| {
        let mut names = claims.iter().map(|claim| claim.text_at("metadata.name"));
        mount.boolean_at("readOnly") == Ok(Some(true))
            && names.any(|it| it == mount.text_at("name"))
    })?;
    let reason = "a server mounts its claim only for reading";
    Some(Statement::unknown(Fact::Running, reason, "remove readOnly").at(mount.path()))
}

fn hidden_file(subject: &Subject<'_, '_>) -> Option<Statement> {
    let mut files = subject.system.reviewed()?.needed_files.iter();
    let file = files.find(|file| subject.launch.lacks_file(file))?;
    let reason = format!("a ConfigMap covers the folder of {file}, and lacks that file");
    Some(doubt(
        subject.launch,
        reason,
        "mount its files one by one, with subPath",
    ))
}

fn misplaced_file(launch: &Launch<'_>) -> Option<Statement> {
    let (named, mounted) = launch.misplaced_file()?;
    let reason =
        format!("the command names {named}, but the ConfigMap puts that file at {mounted}");
    Some(doubt(launch, reason, "use the same path in both"))
}

fn is_shell(program: &str) -> bool {
    ["sh", "bash"].contains(&program.rsplit('/').next().unwrap_or_default())
}

/// Returns whether the arguments of a shell have a script without `-c`, or one in several words.
fn is_misread(arguments: &[&str]) -> bool {
    match arguments {
        [first, ..] if !first.starts_with('-') => first.trim().contains(' '),
        ["-c", script, _, ..] => !script.contains([' ', '$']) && !script.starts_with('-'),
        _ => false,
    }
}

fn cannot_execute(
    subject: &Subject<'_, '_>,
    launch: &Launch<'_>,
    field: &'static str,
) -> Option<Statement> {
    let container = launch.container();
    let command = container.node.dig(field).ok()?;
    let words = command.strings().ok()?;
    let program = *words.first()?;
    let name = container.image.rsplit('/').next().unwrap_or_default();
    let has_bash =
        subject.system.reviewed()?.bash_on_alpine && subject.system.is_named_by(container.image);
    let lacks_bash = (name.contains("alpine") || name.contains("busybox")) && !has_bash;

    let (problem, settle) = if launch.file_mode(program).is_some_and(|it| it & 0o111 == 0) {
        (
            "which its volume does not make executable",
            "set defaultMode to 0755, or run the file with a shell",
        )
    } else if program.trim().contains(' ') {
        (
            "and has its arguments in the same item",
            "make each word an item of the list",
        )
    } else if is_shell(program) && is_misread(&words[1..]) {
        (
            "which does not read the other words as one script",
            "write -c, and then the script as one item",
        )
    } else if lacks_bash && program.rsplit('/').next() == Some("bash") {
        ("which its image may not have", "use sh")
    } else {
        return None;
    };
    // The other words can have a password.
    let program = program.split_whitespace().next().unwrap_or_default();
    let reason = format!("container {:?} runs {program}, {problem}", container.name);
    Some(Statement::unknown(Fact::Running, reason, settle).at(command.path()))
}
