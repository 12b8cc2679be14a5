//! The map as Markdown, for the summary of a pull request.

use std::io::{self, Write};

use crate::model::diagnostic::OWN;
use crate::model::report::Report;
use crate::model::survival::{DISRUPTIONS, Survival};
use crate::model::system::System;
use crate::output::report::map::{RowChange, changes, conditions};
use crate::output::report::text::safe;
use crate::output::report::title::{event, title};

/// Writes a table with a row for each system, and a column for each disruption.
///
/// # Errors
/// Those of `out`.
pub fn write(report: &Report, out: &mut impl Write) -> io::Result<()> {
    writeln!(out, "### What your systems survive\n")?;
    let systems: Vec<&System> = report
        .systems
        .iter()
        .filter(|system| !system.disruptions.is_empty())
        .collect();
    if systems.is_empty() {
        return writeln!(out, "There is no stateful system.");
    }
    writeln!(out, "| system | {} |", DISRUPTIONS.map(event).join(" | "))?;
    writeln!(out, "|---|{}", "---|".repeat(DISRUPTIONS.len()))?;
    for system in &systems {
        let answers: Vec<String> = system.disruptions.iter().map(Survival::words).collect();
        writeln!(out, "| {} | {} |", name(system), answers.join(" | "))?;
    }

    for system in systems {
        for (label, text) in conditions(system) {
            writeln!(out, "\n{}, {label}: {}", name(system), escape(&text))?;
        }
    }
    Ok(())
}

/// Writes a table of what changes from `old` to `new`.
///
/// # Errors
/// Those of `out`.
pub fn write_changes(old: &Report, new: &Report, out: &mut impl Write) -> io::Result<()> {
    writeln!(out, "### What this change does to your systems\n")?;
    let changes = changes(old, new);
    if changes.is_empty() {
        return writeln!(out, "No system survives more or less than before.");
    }
    writeln!(
        out,
        "| system | disruption | result | reason |\n|---|---|---|---|"
    )?;
    for RowChange {
        system,
        survival,
        text,
    } in changes
    {
        writeln!(
            out,
            "| {} | {} | {text} | {} |",
            name(system),
            event(survival.disruption),
            reason(survival)
        )?;
    }
    Ok(())
}

fn name(system: &System) -> String {
    escape(&title(system).short())
}

/// Returns the reason, with links to the pages of the findings.
fn reason(survival: &Survival) -> String {
    let link = |finding: &String| {
        let (policy, code) = finding.split_once('/').unwrap_or_default();
        let policy = builtin::POLICIES.iter().find(|entry| entry.name == policy);
        let explanations = policy.map_or(&OWN, |policy| &policy.explanations);
        explanations.page(code).map_or_else(
            || escape(code),
            |page| format!("[{}]({page})", escape(code)),
        )
    };
    let links: Vec<String> = survival.findings.iter().map(link).collect();
    let reason = escape(&survival.reason);
    if links.is_empty() {
        reason
    } else {
        format!("{reason} ({})", links.join(", "))
    }
}

/// Returns a text of the user as it is, without a meaning in Markdown or HTML.
fn escape(text: &str) -> String {
    let mut escaped = String::new();
    for character in safe(text).chars() {
        if character.is_ascii_punctuation()
            && !matches!(character, '/' | '-' | '.' | ',' | ':' | ';' | '\'' | '"')
        {
            escaped.push('\\');
        }
        escaped.push(character);
    }
    escaped
}
