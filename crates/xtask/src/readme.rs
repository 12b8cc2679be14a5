//! Writes the generated parts of a policy's README.

use std::collections::BTreeMap;
use std::fmt::Write as _;

use anyhow::Result;
use fs_err as fs;
use policy::Declaration;

use crate::derived::{Derived, between};
use crate::example::{self, Example};
use crate::metadata::requests;
use crate::package::Package;
use crate::settings;
use crate::usage::FINDINGS;

/// The README of a policy with its generated parts.
pub(crate) struct Readme {
    pub(crate) text: String,
    /// The files that its command for kwctl reads.
    pub(crate) example: Vec<Derived>,
}

/// Returns the README of a policy, with the tables of its findings and of its settings, and the command for kwctl.
pub(crate) fn updated(policy: &Package) -> Result<Readme> {
    let name = format!("policies/{}/README.md", policy.name);
    let text = fs::read_to_string(policy.folder.join("README.md"))?;
    let entry = settings::policy(&policy.name)?;

    let table = settings::table(settings::own(entry));
    let mut text = between(&name, settings::MARKS, &text, &table)?;

    // A policy without declarations has a table of its own.
    let findings = (entry.declarations)();
    if !findings.is_empty() {
        text = between(&name, FINDINGS, &text, &findings_table(entry, &findings))?;
    }

    let mut files = Vec::new();
    if text.contains(example::MARKS.0) {
        let metadata = requests::metadata(policy, &BTreeMap::new())?;
        let example = Example::run(policy, &metadata, &text)?;
        text = between(&name, example::MARKS, &text, &example.section()?)?;
        files.extend(example.files()?);
    }
    Ok(Readme {
        text,
        example: files,
    })
}

/// Returns a table with a row for each finding of a policy.
fn findings_table(entry: &policy::Entry, findings: &[Declaration]) -> String {
    let policy = entry.name;
    let mut table = "| finding | level | meaning |\n|---|---|---|\n".to_owned();
    for finding in findings {
        let (code, severity) = (finding.code, finding.severity);
        let is_new = severity != policy::Severity::Warning && (entry.is_new)(code);
        let new = if is_new {
            " ([new](../../docs/settings.md#new-errors): only warns in a cluster)"
        } else {
            ""
        };
        let meaning = finding.page.lines().next().unwrap_or_default();
        // Writing to a String cannot fail.
        let _ = writeln!(
            table,
            "| [`{code}`](../../docs/findings/{policy}/{code}.md) | {severity}{new} | {meaning} |"
        );
    }
    table
}
