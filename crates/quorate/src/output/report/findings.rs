//! The findings in the report for a person. Those of a system are together, after the disruptions in which it fails.

use std::cmp::Reverse;
use std::collections::{BTreeSet, HashMap};
use std::io::{self, Write};
use std::sync::Arc;

use policy::Level;
use sources::Fault;
use workload::edit::one_line_yaml;

use crate::map::causes::fails_in;
use crate::model::diagnostic::Diagnostic;
use crate::model::report::Report;
use crate::model::survival::DISRUPTIONS;
use crate::model::system::{Status, System};
use crate::output::report::failing::SystemIndex;
use crate::output::report::styles::Styles;
use crate::output::report::text::{groups, listed, object_of, place, safe, safe_lines};
use crate::output::report::title::{event, title};

/// The most environments or places that a line names for one finding.
const REPEATS: usize = 5;
/// The most workloads that are not recognised, and whose warnings stand in full.
const NOT_RECOGNISED: usize = 3;
/// The most lines of a short list.
const LINES: usize = 8;

/// Writes the findings: those with errors first, and those of systems before others. Unless `all` is set, good practice is a short
/// list, and so are the warnings about many workloads that are not recognised: most of these keep no data.
///
/// The variants of a system that kustomizations make from one file are together, because the user edits one file. A finding that
/// repeats in other files stands once, unless `all` is set.
pub(super) fn write(
    report: &Report,
    all: bool,
    styles: &Styles,
    out: &mut impl Write,
) -> io::Result<()> {
    if report.diagnostics.is_empty() {
        return Ok(());
    }
    let index = SystemIndex::new(report);
    let system = |finding| index.of(finding).first().copied();
    let key = |finding| match system(finding) {
        Some(system) => (
            None,
            system.place.start(),
            system.objects[0].object.spoken(),
            system.system,
        ),
        None => (
            Some(finding.place.input),
            (Arc::clone(&finding.place.file), None),
            finding.object.spoken(),
            None,
        ),
    };
    let (practice, mut faults): (Vec<_>, Vec<_>) = report
        .diagnostics
        .iter()
        .partition(|finding| finding.is_practice && finding.level == Level::Warning && !all);
    let is_doubtful = |finding| {
        system(finding).is_some_and(|system| system.status == Status::NotRecognised)
            && finding.level == Level::Warning
    };
    let doubtful = faults
        .iter()
        .copied()
        .filter(|finding| is_doubtful(finding));
    let are_many = !all && groups(doubtful, |finding| &finding.object).len() > NOT_RECOGNISED;
    let doubtful: Vec<_> = faults
        .extract_if(.., |finding| are_many && is_doubtful(finding))
        .collect();

    let mut faults = groups(faults, key);
    for findings in &mut faults {
        findings.sort_by_key(|finding| Reverse(finding.level));
    }
    faults.sort_by_key(|findings| (Reverse(findings[0].level), system(findings[0]).is_none()));
    let repeats = groups(faults.iter().flatten().copied(), |finding| {
        (
            &finding.code,
            finding.level,
            // One value of a chart can repeat a key in all its objects.
            (finding.code != Fault::DUPLICATE_KEY).then(|| finding.object.spoken()),
            &finding.message,
            &finding.advice,
        )
    });
    let repeats: HashMap<*const Diagnostic, &[&Diagnostic]> = repeats
        .iter()
        .map(|alike| (std::ptr::from_ref(alike[0]), &alike[1..]))
        .collect();

    for findings in &faults {
        let shown = findings.iter().filter_map(|finding| {
            let others = if all {
                &[]
            } else {
                *repeats.get(&std::ptr::from_ref(*finding))?
            };
            Some((*finding, others))
        });
        let shown: Vec<(&Diagnostic, &[&Diagnostic])> = shown.collect();
        if shown.is_empty() {
            continue;
        }

        let system = system(findings[0]);
        if let Some(system) = system {
            write_system(system, findings, styles, out)?;
        }
        let indent = if system.is_some() { "  " } else { "" };
        for (finding, others) in shown {
            write_finding(finding, indent, styles, out)?;
            let (label, also) = (styles.label, elsewhere(finding, others, &index));
            if !also.is_empty() {
                writeln!(out, "{indent}  {label}also{label:#}: {also}")?;
            }
        }
        writeln!(out)?;
    }
    write_list(
        "warnings about workloads that are not recognised",
        &doubtful,
        styles,
        out,
    )?;
    write_list("good practice", &practice, styles, out)
}

/// Returns the other environments that share the line of a finding, and the places of its repetitions.
fn elsewhere<'a>(
    finding: &'a Diagnostic,
    others: &[&'a Diagnostic],
    index: &SystemIndex<'a>,
) -> String {
    let environments = |finding| {
        index
            .of(finding)
            .into_iter()
            .filter_map(|system| system.environment.clone())
    };
    let own = environments(finding).next();
    let sharing = environments(finding).filter(|name| Some(name) != own.as_ref());

    let repetitions = others.iter().filter_map(|other| {
        let names = environments(other).filter(|name| Some(name) != own.as_ref());
        let names = Some(listed(names, REPEATS)).filter(|names| !names.is_empty());
        let place = Some(place(&other.place)).filter(|other| *other != place(&finding.place));
        match (names, place) {
            (Some(names), Some(place)) => Some(format!("{names} ({place})")),
            (names, place) => names.or(place),
        }
    });
    listed(sharing.chain(repetitions), REPEATS)
}

/// Writes the name of a system, and the disruptions in which it fails because of errors.
fn write_system(
    system: &System,
    findings: &[&Diagnostic],
    styles: &Styles,
    out: &mut impl Write,
) -> io::Result<()> {
    let (at, error) = (styles.place, styles.of(Level::Error));
    writeln!(out, "{at}{}{at:#}", title(system).line())?;
    let errors: Vec<_> = findings
        .iter()
        .filter(|finding| finding.level == Level::Error)
        .collect();
    if errors
        .iter()
        .any(|error| DISRUPTIONS.iter().all(|event| fails_in(error, *event)))
    {
        return writeln!(out, "{error}fails at any time{error:#}");
    }
    let events = DISRUPTIONS
        .into_iter()
        .filter(|event| errors.iter().any(|error| fails_in(error, *event)));
    let events: Vec<&str> = events.map(event).collect();
    if events.is_empty() {
        Ok(())
    } else {
        writeln!(out, "{error}fails if{error:#}: {}", events.join(", "))
    }
}

/// Writes a finding, with its place and its object on a line of their own.
fn write_finding(
    finding: &Diagnostic,
    indent: &str,
    styles: &Styles,
    out: &mut impl Write,
) -> io::Result<()> {
    let Styles {
        place: at, label, ..
    } = styles;
    write!(
        out,
        "{indent}{at}{}{at:#}: {}",
        place(&finding.place),
        safe(&object_of(finding))
    )?;
    let (level, name) = (styles.of(finding.level), finding.level.as_str());
    writeln!(
        out,
        "\n{indent}  {level}{name}{level:#}: {}",
        message(finding, styles)
    )?;
    let created = finding
        .creates
        .as_ref()
        .map(one_line_yaml)
        .unwrap_or_default();
    for (name, text) in [
        ("why", &finding.why),
        ("fix", &finding.advice),
        ("add", &created),
    ] {
        if !text.is_empty() {
            writeln!(
                out,
                "{indent}  {label}{name}{label:#}: {}",
                safe_lines(text, 6)
            )?;
        }
    }
    Ok(())
}

/// Returns what is wrong, with the name of the rule.
fn message(finding: &Diagnostic, styles: &Styles) -> String {
    let faint = styles.faint;
    let rule = safe(&format!("{}/{}", finding.policy, finding.code));
    format!(
        "{}  {faint}[{rule}]{faint:#}",
        safe_lines(&finding.message, 6)
    )
}

/// Writes a line for each workload. If these are too many, those with the same findings share a line.
fn write_list(
    heading: &str,
    findings: &[&Diagnostic],
    styles: &Styles,
    out: &mut impl Write,
) -> io::Result<()> {
    if findings.is_empty() {
        return Ok(());
    }
    let (at, warning) = (styles.place, styles.of(Level::Warning));
    writeln!(out, "{warning}{heading}{warning:#} (-v shows the fixes):")?;
    let workloads = groups(findings.iter().copied(), |finding| {
        (finding.place.input, &finding.place.file, &finding.object)
    });
    let name = |workload: &[&Diagnostic]| workload[0].object.spoken();
    let codes = |workload: &[&Diagnostic]| {
        let codes = groups(workload.iter().copied(), |finding| &finding.code);
        codes
            .iter()
            .map(|same| safe(&same[0].code))
            .collect::<Vec<_>>()
    };
    let text = |workload: &[&Diagnostic]| match workload {
        [finding] => message(finding, styles),
        _ => codes(workload).join(", "),
    };

    let mut lines = groups(&workloads, |workload| (name(workload), text(workload)));
    let is_long = lines.len() > LINES;
    if is_long {
        lines = groups(&workloads, |workload| BTreeSet::from_iter(codes(workload)));
    }
    for alike in lines.iter().take(LINES) {
        let places = listed(alike.iter().map(|workload| place(&workload[0].place)), 1);
        let names = groups(alike, |workload| name(workload));
        let names = listed(names.iter().map(|same| name(same[0])), 2);
        let text = if is_long {
            codes(alike[0]).join(", ")
        } else {
            text(alike[0])
        };
        writeln!(out, "  {at}{places}{at:#}: {names}: {text}")?;
    }

    let more: usize = lines.iter().skip(LINES).map(Vec::len).sum();
    if more > 0 {
        writeln!(out, "  and {more} more")?;
    }
    writeln!(out)
}
