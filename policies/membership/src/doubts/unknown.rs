//! Doubts about settings that the catalogue does not list, or not with this value. A server can refuse to start with any of them.

use policy::Statement;
use workload::catalogue::{Unknown, Way};
use workload::launch::{Given, Launch};

use super::Subject;

pub(super) fn doubts(subject: &Subject<'_, '_>) -> Vec<Statement> {
    let all = subject.settings().filter_map(|given| {
        let unknown = unknown(subject, given)?;
        Some(Statement::unknown_setting(&given.name, &unknown).at_place(&given.place))
    });
    Statement::limit_unknown_settings(all.collect())
}

fn unknown(subject: &Subject<'_, '_>, given: &Given<'_>) -> Option<Unknown> {
    let (way, name, value) = (given.way(), &given.name, &given.value);
    let unknown = subject.system.reviewed()?.unknown(way, name, value)?;

    // The servers of a pod often mount each other's files.
    let mut lists = subject
        .servers
        .iter()
        .filter_map(|it| it.system()?.reviewed());
    let is_of_other = way == Way::Key && lists.any(|it| it.unknown(way, name, value).is_none());
    let is_excused = is_of_other || unknown != Unknown::Name && is_replaced(subject, given);
    (!is_excused).then_some(unknown)
}

/// Returns whether a value is a placeholder that `sed` replaces before the server starts.
fn is_replaced(subject: &Subject<'_, '_>, given: &Given<'_>) -> bool {
    let parts = given.value.split([',', ':', '/']).take(16);
    let parts: Vec<&str> = parts.filter(|part| part.len() > 5).collect();
    let steps = subject.traces.with_preparing().flat_map(Launch::steps);
    let mut scripts = steps
        .filter(|step| step.program() == "sed")
        .flat_map(|step| step.words)
        .filter(|word| !word.starts_with('/'));
    subject.may_be_edited(given)
        && scripts.any(|script| parts.iter().any(|part| script.contains(part)))
}
