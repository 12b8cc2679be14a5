//! The map for a person: each system with the disruptions that it survives.

use std::cmp::Reverse;
use std::collections::HashMap;
use std::io::{self, Write};

use policy::{Disruption, Fact};
use sources::Place;

use crate::map::row::gravity;
use crate::model::diagnostic::Diagnostic;
use crate::model::effect::{Effect, Outcome};
use crate::model::evidence::Evidence;
use crate::model::report::Report;
use crate::model::survival::{Fix, Survival};
use crate::model::system::{Status, System};
use crate::output::report::failing::SystemIndex;
use crate::output::report::screen::{BOLD, CYAN, GREEN, Screen, View, glued, padded};
use crate::output::report::text::{file, groups, safe};
use crate::output::report::title::{column, event, names, title};
use crate::output::report::{advice, failing, findings, overview, systems};

/// The most systems that have all their rows instead of a table.
const WITHOUT_TABLE: usize = 2;
/// The most systems that a line names.
const NAMES: usize = 4;

/// Writes the map for a pipe or a file.
///
/// # Errors
/// Those of `out`.
pub fn write(report: &Report, color: bool, out: &mut impl Write) -> io::Result<()> {
    show(report, View::new(color, false), out)
}

/// Writes the map for a pipe or a file, with the facts that each row is computed from.
///
/// # Errors
/// Those of `out`.
pub fn write_with_evidence(report: &Report, color: bool, out: &mut impl Write) -> io::Result<()> {
    show(report, View::new(color, true), out)
}

/// Writes the map.
///
/// # Errors
/// Those of `out`.
pub fn show(report: &Report, view: View, out: &mut impl Write) -> io::Result<()> {
    let mut screen = Screen::new(view);
    let mut shown = overview::worst_first(report);
    let mut rest: Vec<&System> = report.systems.iter().collect();
    rest.retain(|system| system.disruptions.is_empty());
    if shown.len() > WITHOUT_TABLE && !view.verbose {
        let is_unknown =
            |system: &mut &System| system.status == Status::NotRecognised && !system.fails();
        rest.extend(shown.extract_if(.., is_unknown));
    }

    let has_table = shown.len() > WITHOUT_TABLE;
    if has_table {
        overview::write(&mut screen, &shown);
        failing::write(&mut screen, failing::by_rows(report));
    }
    let index = SystemIndex::new(report);
    if has_table && !view.verbose {
        for alike in groups(shown.iter().copied(), weaknesses) {
            write_weaknesses(&mut screen, &alike, &index);
        }
    } else {
        for system in &shown {
            write_title(&mut screen, system);
            write_rows(&mut screen, &system.disruptions);
            let fixes = fixes(system)
                .into_iter()
                .map(|fix| (Vec::new(), fix.clone()));
            write_fixes(
                &mut screen,
                &fixes.collect::<Vec<_>>(),
                index.findings(system),
                true,
            );
            screen.gap();
        }
    }
    for (label, text) in assumptions(&shown, view.verbose) {
        screen.labelled(0, CYAN, &label, &safe(&text));
    }
    screen.gap();

    systems::write(&mut screen, &rest);
    findings::write_problems(&mut screen, &report.problems);
    let rows = shown.iter().flat_map(|system| &system.disruptions);
    let worst = rows
        .filter(|row| !row.findings.is_empty())
        .min_by_key(|row| row.effect < Effect::Fails);
    if let Some(code) = worst.and_then(|row| row.findings.first()) {
        findings::write_hint(&mut screen, code);
    }
    screen.say(&systems::count(report));
    screen.write(out)
}

fn write_title(screen: &mut Screen, system: &System) {
    let title = screen.paint(BOLD, &title(system).line());
    screen.wrap(0, 2, &(title + &after_text(Some(&system.place))));
}

/// Returns what keeps a system from surviving, each with the disruptions. The table says all about the pauses of a single member.
pub(super) fn weaknesses(system: &System) -> Vec<(Vec<&'static str>, Fix)> {
    let rows = || system.disruptions.iter();
    let mut all: Vec<Fix> = fixes(system).into_iter().cloned().collect();
    for row in rows().filter(|row| row.outcome != Outcome::Survives) {
        if all.iter().all(|fix| fix.problem != row.reason) {
            all.push(Fix::new(&row.reason, String::new()));
        }
    }

    let is_expected = |fix: &Fix| {
        system.members == Some(1)
            && rows().any(|row| row.effect == Effect::Pauses && row.reason == fix.problem)
    };
    all.retain(|fix| !is_expected(fix));
    let with_columns = |fix: Fix| {
        let has_it = |row: &&Survival| {
            row.reason == fix.problem || row.fixes.iter().any(|own| own.problem == fix.problem)
        };
        (
            rows()
                .filter(has_it)
                .map(|row| column(row.disruption))
                .collect(),
            fix,
        )
    };
    all.into_iter().map(with_columns).collect()
}

/// Writes the weaknesses that some systems share.
fn write_weaknesses(screen: &mut Screen, alike: &[&System], index: &SystemIndex) {
    let weaknesses = weaknesses(alike[0]);
    if !weaknesses.is_empty() {
        write_title(screen, alike[0]);
        screen.item(2, GREEN, "also", &names(&alike[1..], usize::MAX));
        write_fixes(screen, &weaknesses, index.findings(alike[0]), false);
        screen.gap();
    }
}

/// Writes each problem once, behind the columns of the table in which it matters, and then its fixes.
fn write_fixes(
    screen: &mut Screen,
    fixes: &[(Vec<&str>, Fix)],
    findings: &[&Diagnostic],
    has_why: bool,
) {
    for same in groups(fixes, |(_, fix)| &fix.problem) {
        let (columns, first) = same[0];
        let columns = match &columns[..] {
            [] => String::new(),
            columns => screen.paint(BOLD, &columns.join(", ")) + ": ",
        };
        let code = first
            .finding
            .as_ref()
            .map(|code| findings::tag(screen, code));
        let problem = safe(&first.problem) + &code.unwrap_or_default();
        screen.wrap(2, 4, &format!("- {columns}{problem}"));
        if has_why {
            screen.item(4, GREEN, "why", &first.why);
        }

        for (_, fix) in same {
            let is_it = |finding: &&&Diagnostic| {
                finding.message == fix.problem && fix.advice.starts_with(&finding.advice)
            };
            let finding = findings.iter().find(is_it);
            let parts = finding.map_or_else(|| advice::parts(&fix.advice), |it| advice::of(it));
            advice::write(screen, 4, &parts);
        }
    }
}

fn write_rows(screen: &mut Screen, rows: &[Survival]) {
    // Some faults need no disruption.
    let is_like_first =
        |row: &Survival| (row.effect, &row.reason) == (rows[0].effect, &rows[0].reason);
    let is_verbose = screen.view.verbose;
    let is_same = !is_verbose && rows.iter().all(is_like_first);
    let columns = rows
        .iter()
        .map(|row| row.words().len())
        .max()
        .unwrap_or_default()
        + 2;

    let mut before = "";
    for row in rows.iter().take(if is_same { 1 } else { rows.len() }) {
        let event = if is_same {
            "at any time"
        } else {
            event(row.disruption)
        };
        let reason = if row.reason == before {
            "for the same reason"
        } else {
            &row.reason
        };
        let result = screen.paint(overview::style(row.effect), &row.words());
        let line = padded(event, 21) + &padded(&result, columns) + &safe(reason);
        screen.wrap(2, 23 + columns, &line);
        before = &row.reason;

        for known in row.evidence.iter().filter(|_| is_verbose) {
            let (fact, place) = (fact(known), after_text(known.place.as_ref()));
            screen.wrap(4, 6, &format!("{fact}: {}{place}", safe(&known.reason)));
        }
    }
}

/// Returns the file and the line, for the end of a line of text. An object of a running cluster has none.
fn after_text(place: Option<&Place>) -> String {
    let Some(place) = place.filter(|place| !place.file.is_empty()) else {
        return String::new();
    };
    let line = place.location.map(|location| format!(":{}", location.line));
    format!("   {}{}", glued(&file(place)), line.unwrap_or_default())
}

/// Returns the name of a fact with its state or its number: `perNode = 1`, `data not known`.
pub(super) fn fact(known: &Evidence) -> String {
    let name = known.fact.name();
    match (known.effect, known.number) {
        (_, Some(number)) => format!("{name} = {number}"),
        (Effect::Survives | Effect::ComesBack, None) => name.to_owned(),
        (Effect::NotKnown, None) => format!("{name} not known"),
        (Effect::AtRisk | Effect::Pauses, None) => format!("{name} at risk"),
        (Effect::Fails | Effect::LosesData, None) => format!("{name} contradicted"),
    }
}

/// Returns what the results of some systems take for granted, each text once. Its label is safe, and says for which systems it holds.
pub(super) fn assumptions(systems: &[&System], names_all: bool) -> Vec<(String, String)> {
    let mut all = Vec::new();
    for (position, system) in systems.iter().enumerate() {
        let assumed = system.assumes().into_iter();
        all.extend(assumed.map(|text| ("assumes", text.to_owned(), position)));
        all.extend(system.settled().into_iter().map(|word| {
            let text = match (word.fact, word.number) {
                // An accepted doubt declares no fact.
                (Fact::Running, None) => word.reason.clone(),
                _ => format!("{} ({})", fact(word), word.reason),
            };
            ("declared in quorate.yaml", text, position)
        }));
    }

    let assuming = systems.iter().filter(|it| !it.assumes().is_empty()).count();
    let texts = groups(&all, |(label, text, _)| (label, text));
    let mut lines = groups(&texts, |same| {
        (same[0].0, same.iter().map(|it| it.2).collect::<Vec<_>>())
    });
    lines.sort_by_key(|line| (line[0][0].0, Reverse(line[0].len())));
    let line = |line: Vec<&Vec<&(&str, String, usize)>>| {
        let own: Vec<&System> = line[0].iter().map(|it| systems[it.2]).collect();
        let label = match line[0][0].0 {
            label if own.len() == systems.len() => label.to_owned(),
            label @ "assumes" if own.len() > 1 && own.len() == assuming => label.to_owned(),
            label => format!(
                "{label} for {}",
                names(&own, if names_all { usize::MAX } else { NAMES })
            ),
        };
        (
            label,
            line.iter()
                .map(|same| &*same[0].1)
                .collect::<Vec<_>>()
                .join("; "),
        )
    };
    lines.into_iter().map(line).collect()
}

/// Returns the changes that improve a system, each once. Those against the gravest causes come first.
pub(super) fn fixes(system: &System) -> Vec<&Fix> {
    let mut fixes = Vec::new();
    for row in &system.disruptions {
        fixes.extend(row.fixes.iter().map(|fix| {
            let cause = row
                .evidence
                .iter()
                .find(|it| !it.is_shown() && it.reason == fix.problem);
            let (effect, gravity) = cause.map_or((row.effect, 0), |it| (it.effect, gravity(it)));
            let is_zone = row.disruption == Disruption::ZoneFails;
            (Reverse((overview::urgency(effect), gravity, !is_zone)), fix)
        }));
    }
    fixes.sort_by_key(|(rank, _)| *rank);
    let different = groups(fixes.into_iter().map(|(_, fix)| fix), |fix| fix);
    different.into_iter().map(|same| same[0]).collect()
}

/// Writes what changes from `old` to `new`, for a pipe or a file.
///
/// # Errors
/// Those of `out`.
pub fn write_changes(old: &Report, new: &Report, out: &mut impl Write) -> io::Result<()> {
    show_changes(old, new, View::new(false, false), out)
}

/// Writes the old and the new result of each disruption that changes from `old` to `new`.
///
/// # Errors
/// Those of `out`.
pub fn show_changes(
    old: &Report,
    new: &Report,
    view: View,
    out: &mut impl Write,
) -> io::Result<()> {
    let (changes, mut screen) = (changes(old, new), Screen::new(view));
    if changes.is_empty() {
        screen.say("no system survives more or less than before");
    }
    for own in groups(&changes, |change| std::ptr::from_ref(change.system)) {
        screen.wrap(0, 2, &screen.paint(BOLD, &title(own[0].system).short()));
        for RowChange { row, before, .. } in own {
            let now = screen.paint(overview::style(row.effect), row.effect.words());
            let (event, reason) = (event(row.disruption), safe(&row.reason));
            let codes = row
                .findings
                .iter()
                .map(|code| findings::tag(&screen, code))
                .collect::<String>();
            screen.wrap(
                2,
                4,
                &format!("{event}: {before} -> {now}: {reason}{codes}"),
            );
        }
    }
    screen.write(out)
}

/// The effect of a change on a system in one kind of disruption.
pub(super) struct RowChange<'a> {
    pub(super) system: &'a System,
    /// The result before the change, in words.
    pub(super) before: &'static str,
    /// The result after the change.
    pub(super) row: &'a Survival,
}

/// Returns what changes from `old` to `new`. A new system counts if it fails.
pub(super) fn changes<'a>(old: &Report, new: &'a Report) -> Vec<RowChange<'a>> {
    // A change can move a system to another file, or give its environment another name.
    let keys = |system: &System, row: &Survival| {
        let places = [
            (system.environment.clone(), None),
            (None, Some(system.place.file.clone())),
        ];
        places.map(|place| {
            (
                system.name.clone(),
                system.system,
                column(row.disruption),
                place,
            )
        })
    };
    let mut results = HashMap::new();
    for system in &old.systems {
        for row in &system.disruptions {
            results.extend(keys(system, row).map(|key| (key, row.effect.words())));
        }
    }

    let mut changes = Vec::new();
    for system in overview::worst_first(new) {
        for row in &system.disruptions {
            let before = match keys(system, row).iter().find_map(|key| results.get(key)) {
                Some(before) if *before != row.effect.words() => before,
                None if row.outcome == Outcome::Fails => "new",
                _ => continue,
            };
            changes.push(RowChange {
                system,
                before,
                row,
            });
        }
    }
    changes
}
