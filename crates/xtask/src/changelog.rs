//! Reads the date and the changes of a version from CHANGELOG.md.
//!
//! The heading of a section is `## 0.2.0 (2027-01-31)`. Until the release, it is
//! `## 0.2.0 (not released yet; packages dated 2026-12-01)`. Each entry is an item that may begin with its kind: `- Fixed: ...`.

use anyhow::{Context, Result, bail};
use jiff::civil::Date;
use serde::Serialize;

use crate::new::capitalised;

/// The kinds of changes that Artifact Hub knows, as they begin an entry.
const KINDS: [&str; 6] = [
    "Added",
    "Changed",
    "Deprecated",
    "Removed",
    "Fixed",
    "Security",
];

/// The text before the date, if the version is not released.
const NOT_RELEASED: &str = "not released yet; packages dated ";

/// The section of one version.
#[derive(Debug, PartialEq, Eq)]
pub(crate) struct Section {
    /// The day of the release, such as `2026-12-01`. Before the release, it only dates the packages for Artifact Hub.
    pub(crate) date: String,
    /// Whether the version is released.
    pub(crate) released: bool,
    /// The changes, in the order of the file.
    pub(crate) changes: Vec<Change>,
}

/// One entry, as Artifact Hub reads it.
#[derive(Debug, PartialEq, Eq, Serialize)]
pub(crate) struct Change {
    /// The kind in lower case, if the entry begins with one.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub(crate) kind: Option<String>,
    /// The change, as a sentence.
    pub(crate) description: String,
}

/// Returns the section of the version.
pub(crate) fn section(text: &str, version: &str) -> Result<Section> {
    let mut sections = text
        .split("\n## ")
        .skip(1)
        .filter_map(|section| section.strip_prefix(version)?.strip_prefix(' '));
    let form = format!("`## {version} (YYYY-MM-DD)`, or `## {version} ({NOT_RELEASED}YYYY-MM-DD)`");
    let section = sections
        .next()
        .with_context(|| format!("CHANGELOG.md has no section {form}"))?;
    if sections.next().is_some() {
        bail!("CHANGELOG.md has two sections of {version}");
    }
    let (head, body) = section.split_once('\n').unwrap_or((section, ""));
    let told = head
        .trim()
        .strip_prefix('(')
        .and_then(|told| told.strip_suffix(')'))
        .unwrap_or_default();
    let (date, released) = told
        .strip_prefix(NOT_RELEASED)
        .map_or((told, true), |date| (date, false));
    // The parser also accepts other forms.
    if !date.parse::<Date>().is_ok_and(|it| it.to_string() == date) {
        bail!("CHANGELOG.md: `## {version} {head}` must be {form}");
    }
    Ok(Section {
        date: date.to_owned(),
        released,
        changes: changes(body),
    })
}

fn changes(body: &str) -> Vec<Change> {
    let mut entries: Vec<String> = Vec::new();
    for line in body.lines() {
        if let Some(first) = line.strip_prefix("- ") {
            entries.push(first.trim().to_owned());
        } else if let Some(entry) = entries.last_mut()
            && line.starts_with("  ")
            && !line.trim().is_empty()
        {
            entry.push(' ');
            entry.push_str(line.trim());
        }
    }
    entries.into_iter().map(|entry| change(&entry)).collect()
}

fn change(entry: &str) -> Change {
    let (kind, description) = match entry.split_once(": ") {
        Some((kind, text)) if KINDS.contains(&kind) => {
            (Some(kind.to_lowercase()), capitalised(text))
        }
        _ => (None, entry.to_owned()),
    };
    Change { kind, description }
}

#[cfg(test)]
mod tests {
    use super::*;

    const TEXT: &str = "# Changelog\n\n## 0.2.0 (not released yet; packages dated 2026-12-01)\n\n- Fixed: a, which\n  was b.\n- c: d\n\n\
                        ## 0.1.0 (2026-11-30)\n\nThe first.\n\n- Added: e\n";

    #[test]
    fn a_section_has_its_day_and_its_changes() {
        let change = |kind: Option<&str>, text: &str| Change {
            kind: kind.map(str::to_owned),
            description: text.to_owned(),
        };
        assert_eq!(
            section(TEXT, "0.2.0").unwrap(),
            Section {
                date: "2026-12-01".to_owned(),
                released: false,
                changes: vec![
                    change(Some("fixed"), "A, which was b."),
                    change(None, "c: d")
                ],
            }
        );
        let first = section(TEXT, "0.1.0").unwrap();
        assert_eq!((first.date.as_str(), first.released), ("2026-11-30", true));
        assert_eq!(first.changes, [change(Some("added"), "E")]);
    }

    #[test]
    fn what_names_no_day_is_refused() {
        let refused = |text: &str, version: &str| section(text, version).unwrap_err().to_string();
        assert!(
            refused(TEXT, "0.3.0")
                .starts_with("CHANGELOG.md has no section `## 0.3.0 (YYYY-MM-DD)`")
        );
        assert!(
            refused(TEXT, "0.1").starts_with("CHANGELOG.md has no section"),
            "another version begins so"
        );
        assert_eq!(
            refused(&TEXT.replace("0.2.0", "0.1.0"), "0.1.0"),
            "CHANGELOG.md has two sections of 0.1.0"
        );
        for head in [
            "(2026-02-29)",
            "(2026-13-01)",
            "(2026-1-01)",
            "(2026-11-00)",
            "(soon)",
            "2026-11-30",
            "(2026-11-3+)",
        ] {
            let told = refused(&TEXT.replace("(2026-11-30)", head), "0.1.0");
            assert!(
                told.starts_with(&format!("CHANGELOG.md: `## 0.1.0 {head}` must be")),
                "{told}"
            );
        }
        assert!(section(&TEXT.replace("2026-11-30", "2028-02-29"), "0.1.0").is_ok());
    }
}
