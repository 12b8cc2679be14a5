//! A fix as sentences and as block YAML that can be pasted.

use serde_json::{Value, json};
use workload::Path;
use workload::edit::{self, Edit};
use workload::path::Segment;
use workload::quote::Quote;

use crate::model::diagnostic::Diagnostic;
use crate::model::repair::items;
use crate::model::yaml;
use crate::output::report::screen::{GREEN, Screen};
use crate::output::report::text::{groups, safe, safe_lines};

/// The longest YAML that stays inside a sentence.
const INLINE: usize = 30;
/// The longest path of a field that fits on a narrow terminal.
const LONG_FIELD: usize = 70;

/// A safe part of a fix.
pub(super) enum Part {
    Words(String),
    Yaml(String),
}

/// Adds a fix to a report.
pub(super) fn write(screen: &mut Screen, indent: usize, parts: &[Part]) {
    let behind = indent + "fix: ".len();
    for (position, part) in parts.iter().enumerate() {
        match part {
            Part::Words(words) if position == 0 => screen.labelled(indent, GREEN, "fix", words),
            Part::Words(words) => screen.wrap(behind, behind, words),
            Part::Yaml(yaml) => screen.code(behind + 2, yaml),
        }
    }
}

/// Returns the fix of a finding: its advice, and then its values, its new object or its edits.
pub(super) fn of(finding: &Diagnostic) -> Vec<Part> {
    let yaml = match (&finding.values, &finding.creates) {
        (Some(values), _) if is_public(values, &finding.advice) => {
            format!("# in the values of the chart\n{}", block(values))
        }
        (_, Some(objects)) => items(objects)
            .iter()
            .map(block)
            .collect::<Vec<_>>()
            .join("\n---\n"),
        _ => match edits(finding) {
            Some(yaml) => yaml,
            None => return parts(&finding.advice),
        },
    };
    vec![Part::Words(brief(&finding.advice)), Part::Yaml(yaml)]
}

/// Returns an advice with a block in the place of each long YAML value.
pub(super) fn parts(advice: &str) -> Vec<Part> {
    let mut parts = Vec::new();
    for (words, value) in split(advice) {
        let words = words.trim_start_matches([';', ',', ' ']);
        parts.extend((!words.is_empty()).then(|| Part::Words(safe_lines(words))));
        parts.extend(value.map(|value| Part::Yaml(block(&value))));
    }
    parts
}

/// Returns an advice without its long YAML values, and with only the end of a long field.
pub(super) fn brief(advice: &str) -> String {
    let words = split(advice).into_iter().map(|(words, value)| match value {
        Some(_) => words.trim_end_matches(':').trim_end_matches(" to"),
        None => words,
    });
    let words = safe_lines(&words.collect::<String>());
    let shorten = |word: &str| match word.rmatch_indices('.').nth(1) {
        Some((at, _)) if word.starts_with("spec.") && word.len() > LONG_FIELD => {
            format!("..{}", &word[at..])
        }
        _ => word.to_owned(),
    };
    words.split(' ').map(shorten).collect::<Vec<_>>().join(" ")
}

/// Returns the pieces of an advice, each with the long YAML value that follows it.
fn split(advice: &str) -> Vec<(&str, Option<Value>)> {
    let (mut pieces, mut done, mut start, mut depth) = (Vec::new(), 0, 0, 0_usize);
    for (at, character) in advice.char_indices() {
        match character {
            '{' | '[' if depth > 0 => depth += 1,
            '{' | '[' if advice[..at].ends_with(' ') => (start, depth) = (at, 1),
            '}' | ']' if depth > 0 => {
                depth -= 1;
                if depth == 0
                    && at - start > INLINE
                    && let Ok(value) = yaml_serde::from_str(&advice[start..=at])
                {
                    pieces.push((advice[done..start].trim_end(), Some(value)));
                    done = at + 1;
                }
            }
            _ => {}
        }
    }
    pieces.push((&advice[done..], None));
    pieces
}

/// Returns whether a value may be shown: it cannot be a secret, or the advice has its texts already.
fn is_public(value: &Value, advice: &str) -> bool {
    match value {
        _ if Quote::allows(value) => true,
        Value::Object(fields) => fields.values().all(|inner| is_public(inner, advice)),
        Value::Array(items) => items.iter().all(|inner| is_public(inner, advice)),
        _ => advice.contains(value.as_str().unwrap_or_default()),
    }
}

/// Returns the edits of a finding as YAML. `None` if one may hold a secret.
fn edits(finding: &Diagnostic) -> Option<String> {
    let (mut changes, mut removals) = (Vec::new(), Vec::new());
    for edit in &finding.edits {
        let (above, below) = cut(edit.path());
        match edit {
            Edit::Remove { path } => removals.push(safe(&format!("# remove {path}, if it is set"))),
            Edit::Set { value, .. } | Edit::Append { value, .. }
                if !is_public(value, &finding.advice) =>
            {
                return None;
            }
            Edit::Set { value, .. } => changes.push((above, Edit::set(below, value.clone()))),
            Edit::Append { value, .. } => changes.push((above, Edit::append(below, value.clone()))),
        }
    }

    let mut lines = Vec::new();
    for together in groups(&changes, |(above, _)| above.to_string()) {
        let edits: Vec<Edit> = together.iter().map(|(_, edit)| edit.clone()).collect();
        let (above, mut value) = (together[0].0, json!({}));
        edit::apply(&mut value, &edits).ok()?;
        lines.extend((!above.is_root()).then(|| safe(&format!("# in {above}"))));
        lines.push(block(&value));
    }
    (!lines.is_empty()).then(|| [removals, lines].concat().join("\n"))
}

/// Cuts a path behind its last item of a list or inner `spec`, which the manifest has already.
fn cut(path: Path) -> (Path, Path) {
    let segments = path.segments();
    let is_there = |step: &Segment| matches!(step, Segment::Index(_) | Segment::Field("spec"));
    let last = segments.iter().rposition(is_there).filter(|last| *last > 0);
    let (above, below) = segments.split_at(last.map_or(0, |last| last + 1));
    let join = |steps: &[Segment]| {
        steps.iter().fold(Path::root(), |path, step| match *step {
            Segment::Field(name) => path.field(name),
            Segment::Key(name) => path.key(name),
            Segment::Index(index) => path.index(index),
        })
    };
    (join(above), join(below))
}

/// Returns a value as safe lines of block YAML.
fn block(value: &Value) -> String {
    safe_lines(&yaml::block(value))
}
