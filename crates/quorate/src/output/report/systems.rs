//! The systems in the report for a person: those that are not judged, with the reason, and the number of all.

use std::collections::HashSet;
use std::io::{self, Write};

use anstyle::Style;
use sources::{NoteKind, Place};
use workload::catalogue::SYSTEMS;

use crate::model::report::Report;
use crate::model::system::{Status, System};
use crate::output::report::sources as unread;
use crate::output::report::text::{file, groups, safe};

/// The number of reasons that the report shows without being asked, if no system with them may vote.
const REASONS: usize = 10;
/// The number of systems of one kind that have a line each without being asked, if they do not vote.
const OF_A_KIND: usize = 5;

/// Writes the systems that are not recognised or not judged, by reason. Those whose members may vote come first, and are never left out.
/// With `all`, nothing is left out, and the judged systems have a line each.
pub(super) fn write(
    systems: &[System],
    all: bool,
    style: Style,
    out: &mut impl Write,
) -> io::Result<()> {
    let mut shown: Vec<&System> = systems
        .iter()
        .filter(|system| all || system.status != Status::Judged)
        .collect();
    shown.sort_by_cached_key(|system| {
        let is_other = system.is_source && !system.has_known_name();
        (!system.may_vote(), system.is_source, is_other)
    });
    let is_empty = shown.is_empty();
    let unread: Vec<&System> = shown
        .extract_if(.., |system| system.is_source && !all)
        .collect();

    let reasons = groups(shown, |system| {
        (system.status, system.is_partial, &system.reason)
    });
    let mut left = 0;
    for (position, systems) in reasons.iter().enumerate() {
        let Some(first) = systems.first() else {
            continue;
        };
        if !all && position >= REASONS && !first.may_vote() {
            left += systems.len();
            continue;
        }
        writeln!(
            out,
            "{style}{}{style:#}:{}",
            if first.is_partial {
                "judged in part"
            } else {
                status(first.status)
            },
            first
                .reason
                .as_ref()
                .map(|reason| format!(" {}", safe(reason)))
                .unwrap_or_default()
        )?;
        for systems in groups(systems.iter().copied(), |system| {
            (system.may_vote(), kind(system))
        }) {
            // Variants of a system can have the same name and the same place.
            let line = |system: &&System| {
                format!(
                    "  {}{}{}",
                    start(&system.place),
                    safe(&system.name),
                    facts(system)
                )
            };
            let lines = different(systems.iter().map(line));
            if all || lines.len() <= OF_A_KIND || systems[0].may_vote() {
                lines.iter().try_for_each(|line| writeln!(out, "{line}"))?;
            } else {
                let name = |system: &&System| {
                    safe(system.name.split_once(' ').map_or("", |(_, name)| name))
                };
                let mut names = different(systems.iter().map(name));
                let (first, more) = (
                    systems[0],
                    names.split_off(OF_A_KIND.min(names.len())).len(),
                );
                let (start, kind, names) =
                    (start(&first.place), safe(kind(first)), names.join(", "));
                let more = if more > 0 {
                    format!(" and {more} more")
                } else {
                    String::new()
                };
                writeln!(out, "  {start}{kind} {names}{more} (-v lists them)")?;
            }
        }
    }
    if left > 0 {
        writeln!(
            out,
            "{style}not judged{style:#}: {left} more (-v lists them)"
        )?;
    }
    unread::write(&unread, style, out)?;
    if is_empty { Ok(()) } else { writeln!(out) }
}

/// Returns each text once, in their order.
fn different(texts: impl Iterator<Item = String>) -> Vec<String> {
    let mut seen = HashSet::new();
    texts.filter(|text| seen.insert(text.clone())).collect()
}

/// Returns the file and the line of a place, before the name of a system. The name of a whole input has its path already.
fn start(place: &Place) -> String {
    place
        .location
        .map(|location| format!("{}:{}: ", file(place), location.line))
        .unwrap_or_default()
}

fn status(status: Status) -> &'static str {
    match status {
        Status::Judged => "judged",
        Status::NotRecognised => "not recognised",
        Status::NotJudged => "not judged",
    }
}

/// Returns the first word of its name, such as `StatefulSet` or `chart`.
fn kind(system: &System) -> &str {
    system.name.split(' ').next().unwrap_or_default()
}

/// Returns what is known about a judged system.
fn facts(system: &System) -> String {
    if system.status != Status::Judged {
        return String::new();
    }
    let known = SYSTEMS
        .iter()
        .find(|known| Some(known.id) == system.system)
        .map(|known| known.name.to_owned());
    let members = system.members.map(|members| format!("members: {members}"));
    let votes = system
        .votes
        .map(|votes| format!("voting: {}", if votes { "yes" } else { "no" }));
    let facts: Vec<String> = [known, members, votes].into_iter().flatten().collect();
    if facts.is_empty() {
        String::new()
    } else {
        format!(" ({})", facts.join(", "))
    }
}

/// Returns the number of systems: `3 stateful systems: 1 judged, 2 not recognised`.
pub(super) fn count(report: &Report) -> String {
    let (sources, systems): (Vec<&System>, Vec<&System>) =
        report.systems.iter().partition(|system| system.is_source);
    let is_complete = sources.is_empty()
        && report.problems.is_empty()
        && report
            .notes
            .iter()
            .all(|note| note.kind != NoteKind::NotJudged || note.object.is_some());

    let with = |status| {
        systems
            .iter()
            .filter(|system| system.status == status)
            .count()
    };
    let counts = [Status::Judged, Status::NotRecognised, Status::NotJudged]
        .map(|status| (with(status), status));
    let counts = counts.into_iter().filter(|(count, _)| *count > 0);
    let counts: Vec<String> = counts
        .map(|(count, of)| format!("{count} {}", status(of)))
        .collect();
    let text = match (systems.len(), with(Status::Judged)) {
        (0, _) => "no stateful system".to_owned(),
        (1, _) => format!("1 stateful system: {}", status(systems[0].status)),
        (all, judged) if all == judged && is_complete => {
            format!("{all} stateful systems: all judged")
        }
        (all, _) => format!("{all} stateful systems: {}", counts.join(", ")),
    };
    let more = if systems.is_empty() { "some" } else { "more" };
    match sources.len() {
        0 => text,
        1 => format!("{text}; 1 other input is not judged, and may have {more}"),
        count => format!("{text}; {count} other inputs are not judged, and may have {more}"),
    }
}
