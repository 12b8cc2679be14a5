//! A finding on the page, with its fix as YAML that can be copied.

use policy::Level;
use serde_json::{Value, json};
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
    pub(super) fix: String,
    /// The objects that the advice sets or adds, to be copied.
    pub(super) blocks: Vec<Block>,
    /// The YAML of an object to create.
    pub(super) creates: Option<String>,
    /// The YAML of the values of a chart to set.
    pub(super) values: Option<String>,
    pub(super) policy: String,
    pub(super) code: String,
    pub(super) see: Option<String>,
}

/// An object as YAML, with the field that it goes to.
pub(super) struct Block {
    pub(super) path: String,
    pub(super) yaml: String,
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
            fix: safe(&finding.advice),
            blocks: finding.edits.iter().filter_map(block).collect(),
            creates: finding.creates.as_ref().map(yaml),
            values: finding.values.as_ref().map(yaml),
            policy: safe(&finding.policy),
            code: safe(&finding.code),
            see: finding.see.clone(),
        }
    }
}

/// Returns the object that an edit sets or adds. Other values are short enough to be read in the advice.
fn block(edit: &Edit) -> Option<Block> {
    let yaml = match edit {
        Edit::Set { value, .. } if value.is_object() => yaml(value),
        Edit::Append { value, .. } if value.is_object() => yaml(&json!([value])),
        _ => return None,
    };
    Some(Block {
        path: safe(&edit.path().to_string()),
        yaml,
    })
}

/// Returns a value as YAML, with one field on each line.
fn yaml(value: &Value) -> String {
    let yaml = yaml_serde::to_string(value).unwrap_or_else(|_| one_line_yaml(value));
    let lines: Vec<String> = yaml.lines().map(safe).collect();
    lines.join("\n")
}
