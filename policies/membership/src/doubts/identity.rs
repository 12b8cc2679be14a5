//! Doubts about the identity of a member: it is the same in all pods, or changes with each.

use policy::{Disruption, Fact, Statement};
use workload::catalogue::topic;
use workload::launch::Given;
use workload::member::{POD_INDEX, POD_NAME};

use super::Subject;

/// The endings of the names of settings that tell the members apart.
#[rustfmt::skip]
const ENDINGS: [&str; 9] = [
    "broker.id", "my.id", "node.address", "node.id", "node.name", "nodename", "server.id", "server.name", "announce.ip",
];

pub(super) fn doubts(subject: &Subject<'_, '_>) -> Vec<Statement> {
    if !subject.has_peers() || subject.system.reviewed().is_none() {
        return Vec::new();
    }
    let identities = subject.settings().filter(|it| is_identity(subject, it));
    let doubts = identities.filter_map(|given| {
        let problem = problem(subject, given)?;
        let reason = format!("{} {problem}", given.name);
        let statement = Statement::unknown(Fact::OneCluster, reason, "take it from metadata.name");
        Some(
            statement
                .during(&[Disruption::Always])
                .at_place(&given.place),
        )
    });
    doubts.chain(first_ordinal(subject)).collect()
}

fn is_identity(subject: &Subject<'_, '_>, given: &Given<'_>) -> bool {
    let is_flag = given.name.starts_with('-') && ["name", "node"].contains(&given.words.as_str());
    let has_ending = ENDINGS.iter().any(|it| given.words.ends_with(it));
    let names = subject
        .system
        .setting(topic::IDENTITY)
        .map_or(&[][..], |it| it.names);
    let is_listed = names.iter().any(|name| name.name() == given.name);
    is_flag || is_listed || has_ending && !given.has_word(&["leader", "tls"])
}

fn problem(subject: &Subject<'_, '_>, given: &Given<'_>) -> Option<&'static str> {
    const SAME: &str = "may be the same in all pods";

    if subject.review.members().ok()?.replicas < 2 || subject.is_placeholder(given) {
        return None;
    }
    if !given.value.contains(['$', '`', '{']) {
        // Below zero, the server chooses one.
        return (!given.value.is_empty() && !given.value.starts_with('-')).then_some(SAME);
    }

    // The ordinal is the part after the last hyphen.
    if given.value.contains("%-*") {
        return Some("takes the part of a name before the ordinal, which is the same in all pods");
    }

    // A file can refer to a variable that refers to others.
    let names = references(&given.value);
    let inner = names.iter().filter_map(|it| subject.launch.variable(it));
    let inner: Vec<String> = inner.map(|(value, _)| value).collect();
    let inner = inner.iter().flat_map(|value| references(value));
    let variables = subject.launch.container().env().ok()?;

    let mut is_shared = true;
    for name in names.iter().copied().chain(inner) {
        let variable = variables.iter().rfind(|it| it.name == name);
        let Some(variable) = variable.filter(|_| !subject.launch.is_assigned(name)) else {
            // A script or the runtime gives it a value.
            is_shared = false;
            continue;
        };
        match variable.node.text_at("valueFrom.fieldRef.fieldPath").ok()? {
            "metadata.uid" => return Some("has the UID of the pod, which changes with each pod"),
            field => is_shared &= !is_of_one_pod(field),
        }
    }
    (is_shared && !names.is_empty()).then_some(SAME)
}

fn is_of_one_pod(field: &str) -> bool {
    let label = field.strip_prefix("metadata.labels");
    label.is_some_and(|it| it.contains(POD_INDEX) || it.contains(POD_NAME))
        || ["metadata.name", "spec.nodeName"].contains(&field)
        || field.starts_with("status.")
}

/// Returns the word after each `$` of a value.
pub(super) fn references(value: &str) -> Vec<&str> {
    let rests = value.split('$').skip(1).take(16);
    let names = rests.filter_map(|rest| {
        let rest = rest.trim_start_matches(['(', '{']);
        rest.split(|it: char| !it.is_ascii_alphanumeric() && !"_.".contains(it))
            .next()
    });
    // Only the kubelet allows a dot in a name.
    let names = names.map(|name| {
        let is_whole = value.contains(&format!("$({name})"));
        name.split('.').next().filter(|_| !is_whole).unwrap_or(name)
    });
    names.collect()
}

/// Returns the doubt if the ordinals begin above 0, and a script or a file names that pod.
fn first_ordinal(subject: &Subject<'_, '_>) -> Option<Statement> {
    let first = subject.review.members().ok()?.first_ordinal;
    let pod = format!("{}-0", subject.set);
    (first > 0 && subject.launch.has_text(|text| text.contains(&pod))).then(|| {
        let reason = format!("the configuration names {pod}, but the ordinals start at {first}");
        Statement::unknown(Fact::OneCluster, reason, "use the same numbers in both")
    })
}
