//! A finding on the page, with its fix as YAML that can be copied.

use policy::Level;
use serde_json::Value;
use workload::edit::{Edit, one_line_yaml};

use crate::model::diagnostic::Diagnostic;
use crate::output::report::page::place::PlaceView;
use crate::output::report::text::{safe, sentence};

pub(super) struct FindingView {
    /// The target of links to it.
    pub(super) id: String,
    pub(super) object: String,
    pub(super) place: Option<PlaceView>,
    /// The CSS class of its level.
    pub(super) class: &'static str,
    pub(super) level: &'static str,
    pub(super) message: String,
    pub(super) why: String,
    pub(super) fix: Vec<FixPart>,
    /// The YAML of an object to create.
    pub(super) creates: Option<String>,
    /// The YAML of the values of a chart to set.
    pub(super) values: Option<String>,
    pub(super) policy: String,
    pub(super) code: String,
    pub(super) see: Option<String>,
}

/// A part of the advice, and the block of YAML that follows it.
pub(super) struct FixPart {
    pub(super) text: String,
    pub(super) yaml: Option<String>,
}

impl FindingView {
    pub(super) fn new(finding: &Diagnostic, id: String) -> Self {
        let (class, level) = match finding.level {
            Level::Error => ("fails", "Error"),
            Level::Warning => ("unknown", "Warning"),
        };

        Self {
            id,
            object: safe(&finding.object.spoken()),
            place: PlaceView::new(&finding.place),
            class,
            level,
            message: safe(&sentence(&finding.message)),
            why: safe(&finding.why),
            fix: fix(finding),
            creates: finding.creates.as_ref().map(yaml),
            values: finding.values.as_ref().map(yaml),
            policy: safe(&finding.policy),
            code: safe(&finding.code),
            see: finding.see.clone(),
        }
    }
}

/// Returns the advice. Objects that its edits add are in it on one line, and get a block of their own.
///
/// If the advice spells an object in another way than its edit, the object stays in the text.
fn fix(finding: &Diagnostic) -> Vec<FixPart> {
    let mut parts = Vec::new();
    let mut rest = finding.advice.as_str();
    for edit in &finding.edits {
        let (Edit::Set { value, .. } | Edit::Append { value, .. }) = edit else {
            continue;
        };

        let spellings = [one_line_yaml(value), value.to_string()];
        if value.is_object()
            && let Some((before, after)) = spellings.iter().find_map(|line| rest.split_once(line))
        {
            parts.push(FixPart {
                text: safe(before),
                yaml: Some(yaml(value)),
            });
            rest = after.trim_start_matches("; ");
        }
    }

    if !rest.is_empty() {
        parts.push(FixPart {
            text: safe(rest),
            yaml: None,
        });
    }
    parts
}

/// Returns a value as YAML, with one field on each line.
fn yaml(value: &Value) -> String {
    let yaml = yaml_serde::to_string(value).unwrap_or_else(|_| one_line_yaml(value));
    let lines: Vec<String> = yaml.lines().map(safe).collect();
    lines.join("\n")
}
