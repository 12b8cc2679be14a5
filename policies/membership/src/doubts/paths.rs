//! Doubts about the files and folders in settings and scripts: no volume has one, or its volume is read-only.

use policy::{Fact, Statement};
use workload::catalogue::dotted;
use workload::glob;
use workload::launch::{Given, Hook, Launch, Step, is_in};

use super::Subject;

/// The words of settings for a file that the server must be able to read.
#[rustfmt::skip]
const READ: [&str; 15] = [
    "aclfile", "ca", "cacertfile", "cert*", "config", "definitions", "include", "javaagent", "key", "keyfile", "keystore", "login",
    "password", "repo", "truststore",
];
/// The words of settings for a file or a folder to which it writes.
const WRITTEN: [&str; 7] = [
    "*dir", "dirs", "log", "logfile", "logpath", "pid*", "socket",
];

/// The words of folders without data.
#[rustfmt::skip]
const WITHOUT_DATA: [&str; 16] = [
    "backup*", "base*", "ca", "cert*", "conf*", "dump*", "init*", "key*", "logs", "pid*", "plugin*", "repo", "secret*", "socket*",
    "temp*", "tmp*",
];

/// Globs over the files that a container can read without a volume.
#[rustfmt::skip]
const PROVIDED: [&str; 6] = ["/etc/ssl/*", "/etc/pki/*", "/var/run/secrets/*", "/run/secrets/*", "/opt/bitnami/*", "/dev/*"];
/// Globs over the places in which most images let their servers write.
const WRITABLE: [&str; 6] = [
    "/tmp*",
    "/dev/*",
    "/proc/*",
    "/opt/*",
    "/bitnami*",
    "/var/lib/*",
];

/// Each path costs a search in all scripts.
const MOST_PATHS: usize = 64;

pub(super) fn doubts(subject: &Subject<'_, '_>) -> Vec<Statement> {
    if subject.system.reviewed().is_none() {
        return Vec::new();
    }
    let paths = subject.settings().filter(|it| it.value.starts_with('/'));
    let of_settings = paths.take(MOST_PATHS).filter_map(|given| {
        // An agent of Java has its options after the path.
        let path = given.value.split(['=', ',']).next()?;
        let path = Some(path).filter(|it| !it.contains('$'))?;
        let setting = Setting {
            subject,
            given,
            path,
        };
        let statement = if setting.is_for_data() {
            setting.not_for_data()
        } else if given.has_word(&READ) {
            setting.not_readable()
        } else {
            setting.not_writable().or_else(|| setting.temporary())
        };
        Some(statement?.at_place(&given.place))
    });
    let drives = subject.given.iter().filter_map(|it| drive(subject, it));
    let launches = subject.traces.with_preparing();
    let of_scripts = launches.filter_map(writes_to_configuration);
    of_settings.chain(drives).chain(of_scripts).collect()
}

/// A setting whose value is an absolute path.
struct Setting<'t, 's, 'a> {
    subject: &'t Subject<'s, 'a>,
    given: &'t Given<'a>,
    path: &'t str,
}

impl Setting<'_, '_, '_> {
    fn doubt(&self, fact: Fact, problem: &str, settle: &str) -> Statement {
        Statement::unknown(fact, format!("{} names {problem}", self.given.name), settle)
    }

    /// Returns whether `persistent-data` judges the folder.
    fn is_for_data(&self) -> bool {
        let image = self.subject.launch.container().image;
        let systems = self.subject.servers.iter().filter_map(Launch::system);
        let mut names = systems.flat_map(|system| {
            let kept = system.kept().iter().flat_map(|kept| kept.names(image));
            let topics = system.settings().iter().flat_map(|setting| setting.names);
            kept.chain(topics.copied())
        });
        names.any(|name| self.given.words.ends_with(&dotted(name.name())))
    }

    /// Returns whether the images of the system let a server write there.
    fn is_in_image(&self) -> bool {
        self.subject.lists(|it| it.writable, self.path)
    }

    /// Returns whether a script may create the path, or edit the setting.
    fn may_be_prepared(&self) -> bool {
        let parent = self.path.rsplit_once('/').map_or("", |(parent, _)| parent);
        let names_it =
            |word: &String| is_in(word, self.path) || word.trim_end_matches('/') == parent;
        let prepares = |launch: &Launch<'_>| {
            let mut steps = launch.steps().into_iter();
            launch.outputs().iter().any(names_it)
                || launch.has_text(|text| text.contains("mkdir"))
                || steps.any(|it| !launch.is_server_step(&it) && it.words.iter().any(names_it))
        };
        let launch = self.subject.launch;
        let scripts = ["command", "args"].map(|it| launch.container().node.strings_at(it));
        self.subject.traces.with_preparing().count() > 1
            || prepares(launch)
            || scripts
                .iter()
                .flatten()
                .flatten()
                .any(|it| it.contains("mkdir"))
    }

    fn not_for_data(&self) -> Option<Statement> {
        let Subject { launch, system, .. } = self.subject;
        let settle = "name the folder at which the claim is mounted";
        let is_bitnami = launch.container().image.contains("bitnami");
        let problem = match launch.mount_of(self.path) {
            _ if launch.is_read_only(self.path) => "a folder that is read-only",
            _ if self.may_be_prepared() || is_bitnami || is_in(self.path, "/tmp") => return None,
            None if self.subject.user()? != 0 && !self.is_in_image() => {
                "a folder in no volume, which the user may be unable to create"
            }
            Some(mount)
                if mount != self.path.trim_end_matches('/')
                    && system.reviewed()?.needs_data_folder =>
            {
                "a folder that a new volume lacks, and the server does not create it"
            }
            _ => return None,
        };
        Some(self.doubt(Fact::Running, problem, settle))
    }

    fn not_readable(&self) -> Option<Statement> {
        let launch = self.subject.launch;
        let is_provided = PROVIDED.iter().any(|it| glob::matches(it, self.path));
        // An image can look for its definitions, and start without them.
        let is_optional = self.given.is_variable && self.given.has_word(&["definitions"]);
        let is_folder = self.given.has_word(&["*dir"]);

        let problem = if is_provided || is_optional || is_folder {
            return None;
        } else if launch.lacks_file(self.path) && !self.path.contains('*') {
            "a file that its ConfigMap does not have"
        } else if launch.mount_of(self.path).is_none() && !self.may_be_prepared() {
            "a file that is in no volume"
        } else {
            return None;
        };
        Some(self.doubt(Fact::Running, problem, "mount the file"))
    }

    fn not_writable(&self) -> Option<Statement> {
        let launch = self.subject.launch;
        if !self.given.has_word(&WRITTEN) || self.given.has_word(&["base*", "conf*", "plugin*"]) {
            return None;
        }
        let (parent, _) = self.path.rsplit_once('/')?;
        let is_file = !self.given.has_word(&["*dir", "dirs"]);
        let is_for_temporary_files = self.given.has_word(&["tmpdir"]);
        let problem = match launch.mount_of(self.path) {
            _ if launch.is_read_only(self.path) => "a place that is read-only",
            _ if self.may_be_prepared() => return None,
            Some(mount) if is_file && parent.len() > mount.len() => {
                "a file in a folder that a new volume lacks"
            }
            Some(mount) if is_for_temporary_files && self.path.trim_end_matches('/') != mount => {
                "a folder that a new volume lacks"
            }
            None if !WRITABLE.iter().any(|it| glob::matches(it, self.path))
                && !self.is_in_image() =>
            {
                "a place in no volume, to which the server may be unable to write"
            }
            _ => return None,
        };
        Some(self.doubt(Fact::Running, problem, "name a place in a volume"))
    }

    /// Returns the doubt if it is a folder that is deleted with the pod.
    fn temporary(&self) -> Option<Statement> {
        let is_folder = self.given.has_word(&["*dir", "dirs", "director*", "path"])
            && !self.given.has_word(&WITHOUT_DATA)
            && !glob::matches("*.log", self.path);
        let problem =
            "a folder that is deleted with the pod, and Quorate does not know what it holds";
        (is_folder && is_temporary(self.subject, self.path)?)
            .then(|| self.doubt(Fact::Data, problem, "name a folder in the claim"))
    }
}

/// Returns the doubt if a script or a hook changes a file of a `ConfigMap` or a Secret.
fn writes_to_configuration(launch: &Launch<'_>) -> Option<Statement> {
    let target = |step: &Step<'_>| {
        let edits = step.program() == "sed" && step.words.iter().any(|it| it.starts_with("-i"));
        let writes = edits || ["chmod", "cp", "touch"].contains(&step.program());
        step.words
            .last()
            .filter(|_| writes && !step.is_conditional)
            .cloned()
    };
    let steps = [launch.steps(), launch.steps_of(Hook::PostStart)].concat();
    let outputs = launch.outputs_of(Hook::PostStart).into_iter();
    let mut paths = steps
        .iter()
        .filter_map(target)
        .chain(outputs)
        .chain(launch.outputs().to_vec());
    let path = paths.find(|path| launch.is_read_only(path))?;

    let container = launch.container();
    let reason = format!(
        "container {:?} writes to {path}, which is read-only",
        container.name
    );
    let settle = "copy the file to an emptyDir first";
    Some(Statement::unknown(Fact::Running, reason, settle).at(container.node.path()))
}

/// Returns the doubt if the command names a range of members with a path, and no claim is there.
fn drive(subject: &Subject<'_, '_>, given: &Given<'_>) -> Option<Statement> {
    let (_, rest) = given.value.split_once("...")?;
    let path = rest[rest.find('/')?..].split(',').next()?;
    // The path can have a range of its own.
    let paths = match path.split_once('{') {
        Some((start, rest)) => {
            let (range, end) = rest.split_once('}')?;
            range
                .split("...")
                .map(|it| [start, it, end].concat())
                .collect()
        }
        None => vec![path.to_owned()],
    };
    let mut paths = paths.into_iter().filter(|path| !path.contains('$'));
    paths
        .find(|path| is_temporary(subject, path) == Some(true))
        .map(|path| {
            let reason = format!(
                "{} names the folder {path}, which is deleted with the pod",
                given.name
            );
            Statement::unknown(Fact::Running, reason, "name a folder in the claim")
                .at_place(&given.place)
        })
}

/// Returns whether a folder is in an `emptyDir`, or in no volume.
fn is_temporary(subject: &Subject<'_, '_>, folder: &str) -> Option<bool> {
    let mounts = subject
        .launch
        .container()
        .node
        .items_at("volumeMounts")
        .ok()?;
    let mounts = mounts.iter().filter_map(|mount| {
        let path = mount.text_at("mountPath").ok()?.trim_end_matches('/');
        is_in(folder, path).then_some((path, mount.text_at("name").ok()?))
    });
    let volumes = subject.review.pod_spec().ok()?.items_at("volumes").ok()?;
    Some(mounts.max().is_none_or(|(_, name)| {
        let mut volumes = volumes.iter();
        volumes.any(|it| it.text_at("name") == Ok(name) && it.value_at("emptyDir").is_some())
    }))
}
