//! `quorate fix`: applies the fixes, and lists the findings that are left.

use std::collections::BTreeSet;
use std::fs;
use std::io::{self, Write};

use anyhow::Result;
use quorate::report::safe;
use quorate::{Diagnostic, Report, Status, System, fix};
use similar::TextDiff;

use crate::args::FixArgs;
use crate::inputs::Purpose;
use crate::terminal::{TROUBLE, print};

/// The most times that fixes may need further fixes. For example, a third member needs a budget.
const ROUNDS: usize = 8;

pub(crate) fn run(args: &FixArgs) -> Result<u8> {
    // One line for each finding that is fixed.
    let mut fixed = Vec::new();
    let mut round = 0;
    loop {
        round += 1;
        let (_, mut report) = args.inputs.check(None, &Purpose::Fix, Ok)?;
        fix::withhold_new_objects(&mut report, &args.inputs.paths);
        let mut left = Vec::new();

        let read = |file: &str| fs::read_to_string(file);
        let fixes = if args.first_install {
            fix::fixes_before_install(&report, read)
        } else {
            fix::fixes(&report, read)
        };
        for (finding, reason) in &fixes.left {
            left.push(left_line(finding, reason));
            left.push(format!("  fix: {}", safe(&finding.advice)));
        }

        if args.diff {
            write_lines(&mut io::stderr(), &left)?;
            return print(|out| {
                // `patch` and `git apply` skip the text before a diff.
                needs_lines(&fixes)
                    .iter()
                    .try_for_each(|line| writeln!(out, "{line}"))?;
                fixes.files.iter().try_for_each(|file| {
                    let diff = TextDiff::from_lines(&file.old, &file.new);
                    write!(out, "{}", diff.unified_diff().header(file.name, file.name))
                })
            });
        }

        let fixed_before = fixed.len();
        let mut has_failed = !report.problems.is_empty();
        for file in &fixes.files {
            match file.write() {
                Ok(()) => fixed.extend(
                    file.findings
                        .iter()
                        .map(|finding| fixed_line(file.name, finding)),
                ),
                Err(error) => {
                    has_failed = true;
                    left.push(safe(&format!("{error:#}")));
                }
            }
        }

        let fixed_now = fixed.len() - fixed_before;
        if fixed_now == 0 || has_failed || round == ROUNDS {
            print(|out| write_result(out, &report, &fixed, &left, fixed_now))?;
            return Ok(if has_failed { TROUBLE } else { 0 });
        }
    }
}

fn fixed_line(file: &str, finding: &Diagnostic) -> String {
    let needs = finding
        .needs()
        .map(|needs| format!(" ({needs})"))
        .unwrap_or_default();
    safe(&format!(
        "{file}: {}: fixed {}{needs}",
        finding.object.spoken(),
        finding.code
    ))
}

/// Returns a line for each change that needs more nodes or zones.
fn needs_lines(fixes: &fix::Fixes<'_>) -> Vec<String> {
    let findings = fixes.files.iter().flat_map(|file| &file.findings);
    let line = |finding: &&Diagnostic| {
        let (file, object) = (&finding.place.file, finding.object.spoken());
        Some(safe(&format!(
            "{file}: {object}: the fix of {} {}",
            finding.code,
            finding.needs()?
        )))
    };
    findings.filter_map(line).collect()
}

fn left_line(finding: &Diagnostic, reason: impl std::fmt::Display) -> String {
    let Diagnostic {
        place,
        object,
        code,
        ..
    } = finding;
    safe(&format!(
        "{}: {}: left {code}: {reason}",
        place.file,
        object.spoken()
    ))
}

fn write_lines(out: &mut impl Write, lines: &[String]) -> io::Result<()> {
    lines.iter().try_for_each(|line| writeln!(out, "{line}"))
}

/// `report` is that of the last round, which has fixed `fixed_now` of its findings.
fn write_result(
    out: &mut impl Write,
    report: &Report,
    fixed: &[String],
    left: &[String],
    fixed_now: usize,
) -> io::Result<()> {
    write_lines(out, fixed)?;
    write_lines(out, left)?;
    for problem in &report.problems {
        let file = problem.place.as_ref().map_or("", |place| &place.file);
        writeln!(
            out,
            "{}",
            safe(&format!("{file}: problem: {}", problem.message))
        )?;
    }

    // Such as a release whose chart was not fetched.
    let is_unread = |system: &&System| system.status == Status::NotJudged;
    match report.systems.iter().filter(is_unread).count() {
        0 => {}
        1 => writeln!(
            out,
            "1 input or system is not judged; quorate check says why"
        )?,
        count => writeln!(
            out,
            "{count} inputs or systems are not judged; quorate check says why"
        )?,
    }

    let count = report.diagnostics.len() - fixed_now;
    if count == 0 {
        return writeln!(out, "{} fixed, nothing left", fixed.len());
    }
    let codes: BTreeSet<&str> = report
        .diagnostics
        .iter()
        .map(|finding| &*finding.code)
        .collect();
    let codes = Vec::from_iter(codes).join(", ");
    writeln!(out, "{} fixed, {count} left: {codes}", fixed.len())?;
    writeln!(out, "quorate check shows what to change")
}
