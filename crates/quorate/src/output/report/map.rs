//! The map for a person: each system with the disruptions that it survives.

use std::cmp::Reverse;
use std::collections::HashMap;
use std::io::{self, Write};

use anstyle::{AnsiColor, Style};
use policy::Disruption;
use sources::Place;

use crate::model::effect::{Effect, Outcome};
use crate::model::evidence::Evidence;
use crate::model::report::Report;
use crate::model::survival::{Fix, Survival};
use crate::model::system::System;
use crate::output::report::text::{file, place, safe, safe_lines};
use crate::output::report::title::{event, title};
use crate::output::report::{failing, systems};

/// The number of systems whose rows fit on one screen.
const ON_A_SCREEN: usize = 3;

/// Writes the map.
///
/// # Errors
/// Those of `out`.
pub fn write(report: &Report, color: bool, out: &mut impl Write) -> io::Result<()> {
    let options = Options {
        color,
        evidence: false,
    };
    write_map(report, options, out)
}

/// Writes the map with the facts that each row is computed from.
///
/// # Errors
/// Those of `out`.
pub fn write_with_evidence(report: &Report, color: bool, out: &mut impl Write) -> io::Result<()> {
    let options = Options {
        color,
        evidence: true,
    };
    write_map(report, options, out)
}

#[derive(Clone, Copy)]
struct Options {
    color: bool,
    evidence: bool,
}

fn write_map(report: &Report, options: Options, out: &mut impl Write) -> io::Result<()> {
    for system in &report.systems {
        if !system.disruptions.is_empty() {
            write_system(system, options, out)?;
        }
    }

    let rest: Vec<System> = report
        .systems
        .iter()
        .filter(|system| system.disruptions.is_empty())
        .cloned()
        .collect();
    systems::write(&rest, false, Style::new(), out)?;
    for problem in &report.problems {
        let place = problem
            .place
            .as_ref()
            .map(|at| place(at) + ": ")
            .unwrap_or_default();
        writeln!(out, "{place}problem: {}", safe(&problem.message))?;
    }
    if report.systems.len() - rest.len() > ON_A_SCREEN {
        failing::write(failing::by_rows(report), Style::new(), out)?;
    }

    let rows = report.systems.iter().flat_map(|system| &system.disruptions);
    let worst = rows
        .filter(|row| !row.findings.is_empty())
        .min_by_key(|row| row.effect < Effect::Fails);
    if let Some(code) = worst.and_then(|row| row.findings.first()) {
        writeln!(
            out,
            "to read more about a finding: quorate explain {}",
            safe(code)
        )?;
    }
    writeln!(out, "{}", systems::count(report))
}

fn write_system(system: &System, options: Options, out: &mut impl Write) -> io::Result<()> {
    let bold = if options.color {
        Style::new().bold()
    } else {
        Style::new()
    };
    let (title, place) = (title(system).line(), after_text(Some(&system.place)));
    writeln!(out, "{bold}{title}{bold:#}{place}")?;

    write_rows(&system.disruptions, options, out)?;
    for (label, text) in conditions(system) {
        writeln!(out, "  {label}: {}", safe(&text))?;
    }

    for fix in fixes(system) {
        let code = fix.finding.as_ref().map(|code| format!(" [{code}]"));
        writeln!(
            out,
            "  - {}{}",
            safe(&fix.problem),
            safe(&code.unwrap_or_default())
        )?;
        for (label, text) in [("why", &fix.why), ("fix", &fix.advice)] {
            if !text.is_empty() {
                writeln!(out, "    {label}: {}", safe_lines(text, 6))?;
            }
        }
    }
    writeln!(out)
}

fn write_rows(rows: &[Survival], options: Options, out: &mut impl Write) -> io::Result<()> {
    // Some faults need no disruption.
    let is_like_first =
        |row: &Survival| (row.effect, &row.reason) == (rows[0].effect, &rows[0].reason);
    let is_same = !options.evidence && rows.iter().all(is_like_first);

    let mut before = "";
    for row in rows.iter().take(if is_same { 1 } else { rows.len() }) {
        let event = if is_same {
            "at any time"
        } else {
            event(row.disruption)
        };
        let style = if options.color {
            style(row.effect)
        } else {
            Style::new()
        };
        let reason = if row.reason == before {
            "for the same reason"
        } else {
            &row.reason
        };
        writeln!(
            out,
            "  {event:21}{style}{:17}{style:#}{}",
            row.words(),
            safe(reason)
        )?;
        before = &row.reason;

        for known in row.evidence.iter().filter(|_| options.evidence) {
            let (fact, place) = (fact(known), after_text(known.place.as_ref()));
            writeln!(out, "    {fact}: {}{place}", safe(&known.reason))?;
        }
    }
    Ok(())
}

/// Returns the file and the line, for the end of a line of text. An object of a running cluster has none.
fn after_text(place: Option<&Place>) -> String {
    let Some(place) = place.filter(|place| !place.file.is_empty()) else {
        return String::new();
    };
    let line = place.location.map(|location| format!(":{}", location.line));
    format!("   {}{}", file(place), line.unwrap_or_default())
}

/// Returns the name of a fact with its state or its number: `perNode = 1`, `data not known`.
pub(super) fn fact(known: &Evidence) -> String {
    let name = known.fact.name();
    match (known.effect, known.number) {
        (_, Some(number)) => format!("{name} = {number}"),
        (Effect::Survives | Effect::ComesBack, None) => name.to_owned(),
        (Effect::NotKnown, None) => format!("{name} not known"),
        (Effect::AtRisk | Effect::Pauses, None) => format!("{name} at risk"),
        (Effect::Fails | Effect::LosesData, None) => format!("{name} refuted"),
    }
}

/// Returns the lines about what the rows of a system take for granted, each with its label.
pub(super) fn conditions(system: &System) -> Vec<(&'static str, String)> {
    let settled = system.settled().into_iter();
    let settled: Vec<String> = settled
        .map(|word| match &word.setting {
            Some(_) => word.reason.clone(),
            None => format!("{} ({})", fact(word), word.reason),
        })
        .collect();

    let mut lines = vec![
        ("assumes", system.assumes().join("; ")),
        ("stated in quorate.yaml", settled.join("; ")),
    ];
    lines.retain(|(_, text)| !text.is_empty());
    lines
}

/// Returns the changes that improve a system, each once. Those against the worst result come first.
pub(super) fn fixes(system: &System) -> Vec<&Fix> {
    let mut rows: Vec<&Survival> = system.disruptions.iter().collect();
    rows.sort_by_key(|row| (Reverse(row.effect), row.disruption == Disruption::ZoneFails));
    let mut fixes = Vec::new();
    for fix in rows.into_iter().flat_map(|row| &row.fixes) {
        if !fixes.contains(&fix) {
            fixes.push(fix);
        }
    }
    fixes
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
    for RowChange {
        system,
        survival,
        text,
    } in changes
    {
        let (name, event) = (safe(&title(system).short()), event(survival.disruption));
        let reason = [safe(&survival.reason), safe(&survival.findings.join(", "))];
        let reason: Vec<String> = reason.into_iter().filter(|text| !text.is_empty()).collect();
        writeln!(out, "{name}: {event}: {text} ({})", reason.join("; "))?;
    }
    Ok(())
}

/// The effect of a change on a system in one kind of disruption.
pub(super) struct RowChange<'a> {
    pub(super) system: &'a System,
    /// The result after the change.
    pub(super) survival: &'a Survival,
    /// The change in words.
    pub(super) text: &'static str,
}

/// Returns what changes from `old` to `new`.
pub(super) fn changes<'a>(old: &Report, new: &'a Report) -> Vec<RowChange<'a>> {
    let key = |system: &System| (system.name.clone(), system.environment.clone());
    let before: HashMap<_, &System> = old
        .systems
        .iter()
        .map(|system| (key(system), system))
        .collect();
    let mut changes = Vec::new();
    for system in &new.systems {
        let known = before.get(&key(system));
        for survival in &system.disruptions {
            let then = known.and_then(|known| {
                known
                    .disruptions
                    .iter()
                    .find(|row| row.disruption == survival.disruption)
            });
            let text = change(then.map(|then| then.outcome), survival.outcome);
            changes.extend(text.map(|text| RowChange {
                system,
                survival,
                text,
            }));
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

fn style(effect: Effect) -> Style {
    let color = match effect.colour() {
        Outcome::Survives => AnsiColor::Green,
        Outcome::Unknown => AnsiColor::Yellow,
        Outcome::Fails => AnsiColor::Red,
    };
    color.on_default()
}
