//! The report for a person: the findings of each system, and the objects that were not judged.

use std::collections::HashSet;
use std::io::{self, Write};
use std::time::Duration;

use policy::Level;
use sources::{Fault, Note, NoteKind, Problem};

use crate::model::report::{Report, Summary};
use crate::model::system::Status;
use crate::output::report::styles::Styles;
use crate::output::report::text::{groups, listed, place, safe, safe_lines};
use crate::output::report::{failing, findings, systems};

/// The number of notes about what is not judged that a report shows without being asked.
const NOT_JUDGED: usize = 6;
/// The number of places that a line names for the same note.
const PLACES: usize = 3;

/// How the report looks.
#[derive(Debug, Clone, Copy, Default)]
pub struct Options {
    /// Whether the report shows all notes.
    pub notes: bool,
    /// Whether colours are used.
    pub color: bool,
    /// Whether only findings and problems are shown.
    pub quiet: bool,
    /// The duration of the check, if the report shows it.
    pub elapsed: Option<Duration>,
}

/// Writes the report: the findings of each system together, each with the reason and the fix.
///
/// # Errors
/// Those of `out`.
pub fn write(report: &Report, options: Options, out: &mut impl Write) -> io::Result<()> {
    let styles = if options.color {
        Styles::colored()
    } else {
        Styles::default()
    };
    findings::write(report, options.notes, &styles, out)?;
    for problem in &report.problems {
        write_problem(problem, &styles, out)?;
    }
    if options.quiet {
        return Ok(());
    }

    write_notes(report, options, &styles, out)?;
    systems::write(&report.systems, options.notes, styles.note, out)?;
    // A single system is named above its findings.
    if report.systems.len() > 1 {
        failing::write(failing::by_errors(report), styles.error, out)?;
    }

    let elapsed = options
        .elapsed
        .map(|elapsed| format!(" in {:.1} s", elapsed.as_secs_f64()))
        .unwrap_or_default();
    let is_complete = report
        .systems
        .iter()
        .all(|system| system.status == Status::Judged);
    writeln!(out, "{}{elapsed}", summary(report.summary, is_complete))?;
    let worst = report.diagnostics.iter().min_by_key(|finding| {
        let is_trivial = finding.code == Fault::DUPLICATE_KEY;
        (
            finding.level != Level::Error,
            finding.is_practice,
            is_trivial,
        )
    });
    if let Some(first) = worst {
        writeln!(
            out,
            "to read more about a finding: quorate explain {}",
            safe(&first.code)
        )?;
    }
    match report.summary.out_of_scope {
        0 => {}
        1 => writeln!(
            out,
            "1 finding about good practice or another workload is not shown: use --scope all"
        )?,
        count => {
            writeln!(
                out,
                "{count} findings about good practice and other workloads are not shown: use --scope all"
            )?;
        }
    }
    writeln!(out, "{}", systems::count(report))
}

/// Writes the notes about what is not judged, and the others on request.
fn write_notes(
    report: &Report,
    options: Options,
    styles: &Styles,
    out: &mut impl Write,
) -> io::Result<()> {
    // The list of systems says why nothing was judged at these places.
    let not_judged = report
        .systems
        .iter()
        .filter(|system| system.status == Status::NotJudged);
    let places: HashSet<_> = not_judged
        .clone()
        .map(|system| system.place.start())
        .collect();
    let parts = not_judged.filter_map(|system| system.objects.first());
    let objects: HashSet<_> = parts.map(|part| (part.place.input, &part.object)).collect();
    let is_repeated = |note: &Note| {
        let object = note
            .object
            .as_ref()
            .map(|object| (note.place.input, object));
        places.contains(&note.place.start())
            || object.is_some_and(|object| objects.contains(&object))
    };

    let notes = report
        .notes
        .iter()
        .filter(|note| note.kind != NoteKind::NotJudged || !is_repeated(note));
    let (mut always, on_request): (Vec<_>, Vec<_>) =
        notes.partition(|note| note.kind == NoteKind::NotJudged);
    // Objects come before files and folders: there are fewer of them, and they matter more.
    always.sort_by_key(|note| note.place.location.is_none());

    if options.notes {
        for note in always.iter().chain(&on_request) {
            write_note(note, styles, out)?;
        }
    } else {
        write_joined_notes(&always, styles, out)?;
    }

    let noted = !always.is_empty() || options.notes && !on_request.is_empty();
    if !report.problems.is_empty() || noted {
        writeln!(out)?;
    }
    if !options.notes
        && report
            .notes
            .iter()
            .any(|note| note.kind == NoteKind::Duplicate)
    {
        let note = styles.note;
        writeln!(
            out,
            "{note}note{note:#}: some objects are defined more than once; policies look up the last definition (-v names their kinds)"
        )?;
    }
    Ok(())
}

/// Writes one line for all notes that say the same.
fn write_joined_notes(notes: &[&Note], styles: &Styles, out: &mut impl Write) -> io::Result<()> {
    let (color, at) = (styles.note, styles.place);
    let lines = groups(notes.iter().copied(), |note| &note.message);
    for alike in lines.iter().take(NOT_JUDGED) {
        if let [note] = alike[..] {
            write_note(note, styles, out)?;
        } else {
            let places = listed(alike.iter().map(|note| place(&note.place)), PLACES);
            writeln!(
                out,
                "{at}{places}{at:#}: {color}note{color:#}: {}",
                safe_lines(&alike[0].message, 4)
            )?;
        }
    }

    match lines.iter().skip(NOT_JUDGED).map(Vec::len).sum::<usize>() {
        0 => Ok(()),
        more => writeln!(
            out,
            "{color}note{color:#}: {more} more notes (-v lists them)"
        ),
    }
}

fn write_problem(problem: &Problem, styles: &Styles, out: &mut impl Write) -> io::Result<()> {
    let (error, at) = (styles.error, styles.place);
    if let Some(where_) = &problem.place {
        write!(out, "{at}{}{at:#}: ", place(where_))?;
    }
    writeln!(
        out,
        "{error}problem{error:#}: {}",
        safe_lines(&problem.message, 4)
    )
}

fn write_note(note: &Note, styles: &Styles, out: &mut impl Write) -> io::Result<()> {
    let (color, at) = (styles.note, styles.place);
    let about = note
        .object
        .as_ref()
        .map(|object| format!("{}: ", safe(&object.spoken())))
        .unwrap_or_default();
    writeln!(
        out,
        "{at}{}{at:#}: {color}note{color:#}: {about}{}",
        place(&note.place),
        safe_lines(&note.message, 4)
    )
}

/// `3 files, 12 objects: 2 errors, 1 warning, 1 problem`. "Nothing found" is only true about what was judged.
fn summary(summary: Summary, is_complete: bool) -> String {
    let count = |number: usize, what: &str| {
        format!("{number} {what}{}", if number == 1 { "" } else { "s" })
    };
    let Summary {
        files,
        objects,
        errors,
        warnings,
        problems,
        suppressed,
        out_of_scope,
    } = summary;
    let mut found = Vec::new();
    for (number, what) in [
        (errors, "error"),
        (warnings, "warning"),
        (problems, "problem"),
    ] {
        if number > 0 {
            found.push(count(number, what));
        }
    }
    if suppressed > 0 {
        found.push(format!("{suppressed} suppressed"));
    }
    let found = match found.join(", ") {
        found if !found.is_empty() => found,
        _ if objects == 0 => "nothing judged".to_owned(),
        _ if out_of_scope > 0 => "no errors or warnings in this scope".to_owned(),
        _ if !is_complete => "nothing found in the judged objects".to_owned(),
        _ => "nothing found".to_owned(),
    };
    format!(
        "{}, {}: {found}",
        count(files, "file"),
        count(objects, "object")
    )
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_summary_counts_in_words() {
        let one = Summary {
            files: 1,
            objects: 1,
            errors: 1,
            warnings: 1,
            problems: 1,
            suppressed: 1,
            out_of_scope: 0,
        };
        assert_eq!(
            summary(one, true),
            "1 file, 1 object: 1 error, 1 warning, 1 problem, 1 suppressed"
        );
        let many = Summary {
            files: 3,
            objects: 12,
            errors: 2,
            warnings: 0,
            problems: 0,
            suppressed: 0,
            out_of_scope: 0,
        };
        assert_eq!(summary(many, true), "3 files, 12 objects: 2 errors");
        assert_eq!(
            summary(Summary::default(), true),
            "0 files, 0 objects: nothing judged"
        );
        let none = Summary { errors: 0, ..many };
        assert_eq!(summary(none, true), "3 files, 12 objects: nothing found");
        assert_eq!(
            summary(none, false),
            "3 files, 12 objects: nothing found in the judged objects"
        );
    }
}
