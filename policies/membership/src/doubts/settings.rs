//! Doubts about the sizes and folders in settings: they do not fit the claims or the memory limit of the pod.

use policy::{Fact, Statement};
use workload::catalogue::{dotted, words};
use workload::glob;
use workload::launch::{Given, is_in};
use workload::quantity::Quantity;

use super::Subject;

/// The words of folders without data.
#[rustfmt::skip]
const WITHOUT_DATA: [&str; 16] = [
    "backup*", "base*", "ca", "cert*", "conf*", "dump*", "init*", "key*", "logs", "pid*", "plugin*", "repo", "secret*", "socket*",
    "temp*", "tmp*",
];

pub(super) fn doubts(subject: &Subject<'_, '_>) -> Vec<Statement> {
    if subject.system.reviewed().is_none() {
        return Vec::new();
    }
    let folders = subject.settings().filter(|given| is_directory(given));
    let folders = folders.filter_map(|it| Some(directory(subject, it)?.at_place(&it.place)));
    let sizes = subject.given.iter().filter_map(|given| {
        above_the_claim(subject, given)
            .or_else(|| above_the_memory(subject, given))
            .or_else(|| wrong_unit(subject, given))
    });
    let drives = subject
        .given
        .iter()
        .filter_map(|given| drive(subject, given));
    folders.chain(sizes).chain(drives).collect()
}

/// Returns the doubt if a setting counts on more gigabytes of the disk than any claim has.
fn above_the_claim(subject: &Subject<'_, '_>, given: &Given<'_>) -> Option<Statement> {
    let value = given.value.to_lowercase();
    let size: i32 = value
        .trim_end_matches(['b', 'i'])
        .strip_suffix('g')?
        .parse()
        .ok()?;
    let claims = subject
        .review
        .object
        .items_at("spec.volumeClaimTemplates")
        .ok()?;
    let sizes = claims.iter().filter_map(|claim| {
        let size = claim.dig("spec.resources.requests.storage").ok()?;
        Quantity::of(&size).ok()??.whole()
    });

    // The room that must stay free leaves only the rest for data.
    let size = i64::from(size) * if given.has_word(&["free"]) { 2 } else { 1 };
    (given.has_word(&["disk", "file"]) && size > sizes.max()? / 1_000_000_000).then(|| {
        let reason = format!("{} does not fit the claim of a member", given.name);
        Statement::unknown(Fact::Running, reason, "lower it, or enlarge the claim")
            .at_place(&given.place)
    })
}

/// Returns the doubt if a buffer or a cache is as large as the memory limit.
fn above_the_memory(subject: &Subject<'_, '_>, given: &Given<'_>) -> Option<Statement> {
    let size = words::buffer_size(&given.words, &given.value)?;
    let limits = subject.launch.container().limits().ok()?;
    (size >= limits.get("memory")?.whole()?).then(|| {
        let reason = format!("{} leaves no room in the memory limit", given.name);
        Statement::unknown(Fact::Running, reason, "lower it, or raise the limit")
            .at_place(&given.place)
    })
}

/// Returns the doubt if a limit of memory is less than a mebibyte, or has a unit that Go refuses.
fn wrong_unit(subject: &Subject<'_, '_>, given: &Given<'_>) -> Option<Statement> {
    let systems = subject.servers.iter().filter_map(|server| server.system());
    let counts_bytes = systems
        .flat_map(|system| system.memory())
        .filter(|memory| memory.units.contains(&("", "")))
        .flat_map(|memory| memory.names)
        .any(|name| dotted(name.name()) == given.words);
    let is_tiny = matches!(given.value.parse::<u32>(), Ok(1..1_048_576));

    // Source: `parseByteCount` in runtime/string.go of Go.
    let unit = given
        .value
        .trim_start_matches(|letter: char| letter.is_ascii_digit());
    let go_refuses = given.name == "GOMEMLIMIT"
        && unit.len() < given.value.len()
        && !["", "B", "KiB", "MiB", "GiB", "TiB"].contains(&unit);

    let (problem, settle) = if counts_bytes && is_tiny {
        (
            "has no unit, so it allows less than a mebibyte",
            "add the unit",
        )
    } else if go_refuses {
        (
            "has a unit with which no Go program starts",
            "use MiB or GiB",
        )
    } else {
        return None;
    };
    let reason = format!("{} {problem}", given.name);
    Some(Statement::unknown(Fact::Running, reason, settle).at_place(&given.place))
}

/// Returns the doubt if the command names a range of members with a path, and no claim is there.
fn drive(subject: &Subject<'_, '_>, given: &Given<'_>) -> Option<Statement> {
    let (_, rest) = given.value.split_once("...")?;
    let path = rest[rest.find('/')?..].split(['{', ',']).next()?;
    (!rest.contains("/$") && !rest.contains("...") && is_temporary(subject, path)?).then(|| {
        let reason = format!(
            "{} names the folder {path}, which is deleted with the pod",
            given.name
        );
        Statement::unknown(Fact::Data, reason, "name a folder in the claim").at_place(&given.place)
    })
}

fn is_directory(given: &Given<'_>) -> bool {
    given.has_word(&["*dir", "dirs", "director*", "path"]) && given.value.starts_with(['/', '.'])
}

/// Returns the doubt if a setting names a folder that is deleted with the pod.
fn directory(subject: &Subject<'_, '_>, given: &Given<'_>) -> Option<Statement> {
    if is_judged(subject, given) {
        return not_writable(subject, given);
    }
    if given.has_word(&WITHOUT_DATA)
        || given.value.starts_with('.')
        || glob::matches("*.log", &given.value)
    {
        return None;
    }

    is_temporary(subject, &given.value)?.then(|| {
        let reason = format!(
            "{} names a folder that is deleted with the pod, and Quorate does not know what it holds",
            given.name
        );
        Statement::unknown(Fact::Data, reason, "name a folder in the claim")
    })
}

/// Returns the doubt if a server that is not root has a folder for data outside of all volumes and of `/tmp`.
fn not_writable(subject: &Subject<'_, '_>, given: &Given<'_>) -> Option<Statement> {
    let user = "securityContext.runAsUser";
    let (container, pod) = (
        subject.launch.container().node,
        subject.review.pod_spec().ok()?,
    );
    let user = container.value_at(user).or(pod.value_at(user))?.as_i64()?;
    let mounts = container.items_at("volumeMounts").ok()?;
    let mut folders = mounts
        .iter()
        .filter_map(|it| it.text_at("mountPath").ok())
        .chain(["/tmp"]);
    let is_outside = !folders.any(|it| is_in(&given.value, it.trim_end_matches('/')));

    (user != 0 && is_outside && given.value.starts_with('/') && !subject.may_be_edited(given)).then(
        || {
            let reason = format!(
                "{} names a folder in no volume, which user {user} may be unable to create",
                given.name
            );
            Statement::unknown(Fact::Running, reason, "name a folder in the claim")
        },
    )
}

/// Returns whether `persistent-data` judges the folder of a setting.
fn is_judged(subject: &Subject<'_, '_>, given: &Given<'_>) -> bool {
    let systems = subject.servers.iter().filter_map(|server| server.system());
    let image = subject.launch.container().image;
    let mut names = systems.flat_map(|system| {
        let kept = system.kept().iter().flat_map(|kept| kept.names(image));
        let topics = system.settings().iter().flat_map(|setting| setting.names);
        kept.chain(topics.copied())
    });
    names.any(|name| given.words.ends_with(&dotted(name.name())))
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
