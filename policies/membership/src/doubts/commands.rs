//! Doubts about the commands of scripts, hooks, sidecars and Jobs, whose words suggest that they change the members or the data.
//!
//! It misses such a command if it has none of these words, or is in a script of an image.

use policy::{Disruption, Fact, Statement};
use workload::container::containers;
use workload::glob;
use workload::launch::{Hook, Launch, Step};

use super::Subject;
use crate::setup;

/// The words of commands that remove something, or that change the configuration of a running server.
#[rustfmt::skip]
const SUSPECT: [&str; 38] = [
    "*forget*", "alter*", "autopilot", "cordon", "decommission*", "del", "delete*", "demote", "destroy", "detach*", "disable*", "drain",
    "drop*", "evict", "flush*", "force*", "freeze", "fsynclock", "leave", "nosave", "pause", "purge*", "reassign*", "reconfig*",
    "remove*", "reset*", "restore*", "rmr", "scale", "seal", "set_policy", "shrink", "stop_app", "truncate*", "unsafe*", "wipe*",
    "patch", "taint",
];

/// The same for several words.
const SUSPECT_PHRASES: [&str; 8] = [
    "* config set *",
    "* no one*",
    "* sentinel set *",
    "*_cluster/settings*",
    "*set global *",
    "*alarm*",
    "kill -9 *",
    "*kill -*kill *",
];

/// Programs that only handle files and text. `persistent-data` judges what they do to a volume.
#[rustfmt::skip]
const LOCAL: [&str; 17] = [
    "awk", "chmod", "cp", "envsubst", "find", "jq", "ln", "mv", "openssl", "rm", "rsync", "sed", "sort", "tar", "tee", "touch", "wc",
];

/// Programs with which a preStop hook stops the server in the usual way.
const STOPPING: [&str; 5] = ["kill", "pgrep", "pidof", "pkill", "sync"];

/// Parts of a postStart hook that waits for the server, or may fail.
const WAITING: [&str; 6] = ["await_", " wait ", "until ", "while ", "||", ".sh"];

pub(super) fn doubts(subject: &Subject<'_, '_>) -> Vec<Statement> {
    let mut doubts = Vec::new();
    for launch in [subject.launch].into_iter().chain(subject.traces.others()) {
        let container = launch.container();
        let is_own = container.name == subject.launch.container().name;
        let is_server = |other: &Launch<'_>| other.container().name == container.name;
        if !is_own && subject.servers.iter().any(is_server) {
            continue;
        }

        let runner = format!("container {:?}", container.name);
        let mut steps = launch.steps();
        // The flags of the server are settings.
        steps.retain(|step| !is_own || !launch.is_server_step(step));
        steps.extend(
            [Hook::PostStart, Hook::PreStop]
                .map(|it| launch.steps_of(it))
                .concat(),
        );
        for step in steps.iter().filter(|step| is_suspect(subject, step)) {
            doubts.push(doubt(&runner, step).at_place(&step.place));
        }
        if is_own {
            doubts.extend(hooks(subject, launch));
        }
    }
    doubts.extend(of_jobs(subject));
    doubts
}

fn doubt(runner: &str, step: &Step<'_>) -> Statement {
    let reason = format!(
        "{runner} runs `{}`, which may change the members or the data",
        step.short()
    );
    let statement = Statement::unknown(
        Fact::Rejoins,
        reason,
        "remove the command if you do not need it",
    );
    statement.during(&[Disruption::Always])
}

fn is_harmless(subject: &Subject<'_, '_>, step: &Step<'_>) -> bool {
    let mut lists = subject
        .servers
        .iter()
        .filter_map(|it| it.system()?.reviewed());
    // The proxy of Istio drains only its own connections.
    step.program() == "pilot-agent"
        || LOCAL.contains(&step.program())
        || lists.any(|it| it.is_harmless_command(&step.words.join(" ")))
}

fn is_suspect(subject: &Subject<'_, '_>, step: &Step<'_>) -> bool {
    if subject.system.reviewed().is_none() || is_harmless(subject, step) {
        return false;
    }

    let command = step.words.join(" ").to_lowercase();
    // Variables and paths can have any name.
    let arguments = command
        .split(' ')
        .skip(1)
        .filter(|it| !it.starts_with(['$', '/']));
    let is_letter = |letter: char| letter.is_ascii_alphanumeric() || letter == '_';
    let arguments = arguments.chain([step.program()]);
    let mut words = arguments.flat_map(|it| it.split(|letter| !is_letter(letter)));

    words.any(|word| SUSPECT.iter().any(|it| glob::matches(it, word)))
        || SUSPECT_PHRASES.iter().any(|it| glob::matches(it, &command))
        || founds_without_all(subject, &command)
}

/// Returns whether a command initiates a system, but does not name each pod.
fn founds_without_all(subject: &Subject<'_, '_>, command: &str) -> bool {
    let Some((_, members)) = command.split_once("initiate(") else {
        return false;
    };
    let named = members.matches(&format!("{}-", subject.set)).count();
    let is_computed = members.contains(['$', '+']) || members.contains(".add(");
    !is_computed && i64::try_from(named).is_ok_and(|named| named < subject.members)
}

/// Returns the doubts about hooks of the server that are not known to be harmless.
///
/// The kubelet kills a container whose postStart hook fails, and the server may not listen yet when the hook runs.
fn hooks(subject: &Subject<'_, '_>, launch: &Launch<'_>) -> Vec<Statement> {
    let mut doubts = Vec::new();
    for (hook, name) in [(Hook::PostStart, "postStart"), (Hook::PreStop, "preStop")] {
        let lifecycle = launch.container().node.get("lifecycle");
        let Ok(field) = lifecycle.and_then(|it| it.get(name)) else {
            continue;
        };
        let script = field
            .strings_at("exec.command")
            .unwrap_or_default()
            .join(" ");
        let waits = WAITING.iter().any(|it| script.contains(it));
        let is_known = |step: &Step<'_>| {
            // The functions of a script call each other by their arguments, and those of an image have such names.
            let program = step.words.first().map_or("", String::as_str);
            let is_function = program == "$1"
                || program.contains('_')
                    && !program.contains(['/', '.'])
                    && step.place.file.is_some();
            let stops = is_function || STOPPING.contains(&step.program());
            match hook {
                Hook::PreStop => stops || is_harmless(subject, step),
                Hook::PostStart => {
                    LOCAL.contains(&step.program()) || waits && is_harmless(subject, step)
                }
            }
        };
        let may_fail = hook == Hook::PostStart && script.contains("exit 1");

        let steps = launch.steps_of(hook);
        let action = match steps.iter().find(|step| !is_known(step)) {
            Some(step) if subject.system.reviewed().is_some() => format!("runs `{}`", step.short()),
            _ if field.value_at("httpGet").is_some() => "sends a request".to_owned(),
            _ if may_fail => "can fail".to_owned(),
            _ => continue,
        };
        let reason = format!("the {name} hook {action}, and Quorate does not know the effect");
        let statement = Statement::unknown(
            Fact::Rejoins,
            reason,
            "remove the hook if you do not need it",
        );
        let during: &[_] = match hook {
            Hook::PostStart => &[Disruption::Always],
            Hook::PreStop => &[],
        };
        doubts.push(statement.during(during).at(field.path()));
    }
    doubts
}

fn of_jobs(subject: &Subject<'_, '_>) -> Vec<Statement> {
    let mut doubts = Vec::new();
    for job in setup::jobs(subject.review) {
        let Some(spec) = job.pod() else { continue };
        let pod = subject.review.pod(spec, None);
        let all = containers(&spec).unwrap_or_default();
        let launches = all
            .iter()
            .take(8)
            .filter_map(|it| pod.launch_as(it, None).ok());
        let mut steps = launches.flat_map(|launch| launch.steps());

        if let Some(step) = steps.find(|step| is_suspect(subject, step)) {
            let name = job.reference.name.as_deref().unwrap_or_default();
            let statement = doubt(&format!("the {} {name}", job.reference.kind), &step);
            doubts.push(
                statement
                    .in_object(Some(job.reference.clone()))
                    .at(spec.path()),
            );
        }
    }
    doubts
}
