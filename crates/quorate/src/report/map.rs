//! The map for a person: each system with the disruptions that it survives.

use std::collections::HashMap;
use std::io::{self, Write};

use anstyle::{AnsiColor, Style};
use policy::Disruption;
use workload::catalogue::SYSTEMS;

use super::{file, safe, systems};
use crate::diagnostic::Report;
use crate::survival::{Outcome, Survival};
use crate::system::System;

/// Writes the map.
///
/// # Errors
/// Those of `out`.
pub fn write(report: &Report, color: bool, out: &mut impl Write) -> io::Result<()> {
    for system in report.systems.iter().filter(|system| !system.disruptions.is_empty()) {
        let bold = if color { Style::new().bold() } else { Style::new() };
        let line = system.place.location.map(|at| format!(":{}", at.line)).unwrap_or_default();
        // An object of a running cluster has no file.
        let place = Some(file(&system.place)).filter(|file| !file.is_empty()).map(|file| format!("   {file}{line}"));
        writeln!(out, "{bold}{}{bold:#}{}", title(system).join("   "), place.unwrap_or_default())?;
        // Some faults need no disruption.
        let (first, others) = (&system.disruptions[0], &system.disruptions[1..]);
        let is_same = others.iter().all(|it| (&it.reason, &it.findings) == (&first.reason, &first.findings));
        let shown = if is_same { 1 } else { system.disruptions.len() };
        for survival in &system.disruptions[..shown] {
            let event = if is_same { "at any time" } else { event(survival.disruption) };
            let style = if color { style(survival.outcome) } else { Style::new() };
            let (outcome, reason) = (outcome(survival.outcome), safe(&survival.reason));
            let findings = safe(&survival.findings.join(", "));
            let line = format!("  {event:20}{style}{outcome:12}{style:#}{reason:44}  {findings}");
            writeln!(out, "{}", line.trim_end())?;
        }
        writeln!(out)?;
    }
    let rest: Vec<System> = report.systems.iter().filter(|system| system.disruptions.is_empty()).cloned().collect();
    systems::write(&rest, false, Style::new(), out)?;
    for problem in &report.problems {
        let place = problem.place.as_ref().map(|place| super::place(place) + ": ").unwrap_or_default();
        writeln!(out, "{place}problem: {}", safe(&problem.message))?;
    }
    if let Some(code) = report.systems.iter().flat_map(|system| &system.disruptions).find_map(|it| it.findings.first())
    {
        writeln!(out, "quorate check shows the fixes; to read more about a finding: quorate explain {}", safe(code))?;
    }
    writeln!(out, "{}", systems::count(&report.systems))
}

/// Writes what changes from `old` to `new`, one line for each disruption of a system.
///
/// # Errors
/// Those of `out`.
pub fn write_changes(old: &Report, new: &Report, out: &mut impl Write) -> io::Result<()> {
    let changes = changes(old, new);
    if changes.is_empty() {
        return writeln!(out, "no system survives more or less than before");
    }
    for Change { system, survival, text } in changes {
        let (name, event) = (safe(&title(system)[..2].join(" ")), event(survival.disruption));
        let reason = [safe(&survival.reason), safe(&survival.findings.join(", "))];
        let reason: Vec<String> = reason.into_iter().filter(|it| !it.is_empty()).collect();
        writeln!(out, "{name}: {event}: {text} ({})", reason.join("; "))?;
    }
    Ok(())
}

/// The effect of a change on a system in one kind of disruption.
pub(super) struct Change<'a> {
    pub(super) system: &'a System,
    /// The result after the change.
    pub(super) survival: &'a Survival,
    /// The change in words.
    pub(super) text: &'static str,
}

/// Returns what changes from `old` to `new`.
pub(super) fn changes<'a>(old: &Report, new: &'a Report) -> Vec<Change<'a>> {
    let key = |system: &System| (system.name.clone(), system.environment.clone());
    let before: HashMap<_, &System> = old.systems.iter().map(|system| (key(system), system)).collect();
    let mut changes = Vec::new();
    for system in &new.systems {
        let known = before.get(&key(system));
        for survival in &system.disruptions {
            let then = known.and_then(|known| known.disruptions.iter().find(|it| it.disruption == survival.disruption));
            let text = change(then.map(|then| then.outcome), survival.outcome);
            changes.extend(text.map(|text| Change { system, survival, text }));
        }
    }
    changes
}

/// Returns a change in words. A new system counts if it fails.
fn change(then: Option<Outcome>, now: Outcome) -> Option<&'static str> {
    match (then, now) {
        (Some(then), now) if then == now => None,
        (Some(Outcome::Survives), Outcome::Fails) => Some("no longer survives"),
        (None, Outcome::Fails) => Some("new, and does not survive"),
        (Some(_), Outcome::Fails) => Some("does not survive"),
        (Some(_), Outcome::Survives) => Some("survives now"),
        (Some(_), Outcome::Unknown) => Some("is not known any more"),
        (None, _) => None,
    }
}

/// Returns what a system is, its name, and how many of its members must run.
pub(super) fn title(system: &System) -> Vec<String> {
    let known = SYSTEMS.iter().find(|known| Some(known.id) == system.system);
    let kind = known.map_or_else(|| "not recognised".to_owned(), |known| known.name.to_owned());
    let environment = system.environment.as_ref().map(|name| format!(" in {name}")).unwrap_or_default();
    let members = match (system.members, system.votes) {
        (Some(1), _) => "1 member".to_owned(),
        (Some(members), Some(true)) if known.is_none_or(|known| known.group.is_none()) => {
            format!("{members} members, {} must run", policy::quorum::majority(members))
        }
        (Some(members), _) => format!("{members} members"),
        (None, _) => "number of members not known".to_owned(),
    };
    vec![kind, format!("{}{environment}", safe(&system.name)), members]
}

/// Returns an event in words.
pub(super) fn event(disruption: Disruption) -> &'static str {
    match disruption {
        Disruption::NodeFails => "a node fails",
        Disruption::ZoneFails => "a zone fails",
        Disruption::PodReplaced => "a pod is replaced",
        Disruption::Drain => "nodes are drained",
        Disruption::Update => "an update runs",
        Disruption::FullRestart => "everything restarts",
        Disruption::Always => "always",
    }
}

/// Returns an answer in words.
pub(super) fn outcome(outcome: Outcome) -> &'static str {
    match outcome {
        Outcome::Survives => "survives",
        Outcome::Unknown => "not known",
        Outcome::Fails => "fails",
    }
}

fn style(outcome: Outcome) -> Style {
    let color = match outcome {
        Outcome::Survives => AnsiColor::Green,
        Outcome::Unknown => AnsiColor::Yellow,
        Outcome::Fails => AnsiColor::Red,
    };
    color.on_default()
}
