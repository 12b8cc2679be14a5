//! Stands in for parameters that only a cluster or a service knows, and finds the objects that depend on them.

use std::collections::HashMap;
use std::sync::Arc;

use serde_json::Value;
use workload::kind::pod_paths;

use crate::helm::template;
use crate::model::json::is_custom;
use crate::model::object::Object;
use crate::model::value::PLACEHOLDER;
use crate::releases::values::{ForHelm, Values};

/// The most characters of a parameter's name in its placeholder. The name of a release is short.
const LENGTH: usize = 24;
/// The longest name of a release.
const MAX_NAME: usize = 53;

/// Returns the placeholder for a parameter.
pub(super) fn of(parameter: &str) -> String {
    let words = parameter.split(|letter: char| !letter.is_ascii_alphanumeric());
    let words: Vec<&str> = words.filter(|word| !word.is_empty()).collect();
    let name = words.join("-").to_lowercase();

    let end = &name[name.len().saturating_sub(LENGTH)..];
    format!("{PLACEHOLDER}{}", end.trim_start_matches('-'))
}

/// Returns whether a text has a placeholder.
pub(super) fn is_in(text: &str) -> bool {
    text.contains(PLACEHOLDER)
}

/// Returns a name that Helm accepts, if only a placeholder or a variable keeps it from accepting this one.
pub(super) fn release_name(name: &str) -> String {
    if template::is_release(name) || !is_in(name) && !name.contains("${") {
        return name.to_owned();
    }
    let name = name.replace(PLACEHOLDER, "");
    as_release_name(&name.replace("${", "").replace('}', ""))
}

/// Returns a text with only the characters and the length that the name of a release can have.
pub(super) fn as_release_name(text: &str) -> String {
    let mut name = text
        .to_lowercase()
        .replace(|letter: char| !letter.is_ascii_alphanumeric(), "-");
    name.truncate(MAX_NAME);
    name.trim_matches('-').to_owned()
}

/// Other values for the placeholders that stand for a number or a switch.
///
/// A chart takes a placeholder for zero or for true, so its objects do not show that they depend on it.
#[derive(Default)]
pub(super) struct Probe {
    /// The names of these values.
    pub(super) names: Vec<String>,
    pub(super) values: Vec<Values>,
}

impl Probe {
    /// Finds such placeholders by the type of the chart's default, or else by the name of the value.
    /// This misses a text that the chart compares, such as a mode.
    pub(super) fn new(all: &[Values], defaults: &Value) -> Self {
        let mut probe = Self::default();
        for values in all {
            probe.search(values, &values.value, defaults, "");
        }
        probe
    }

    fn search(&mut self, values: &Values, mapping: &Value, defaults: &Value, above: &str) {
        const COUNTS: [&str; 5] = ["replica", "count", "instances", "members", "available"];

        for (key, value) in mapping.as_object().into_iter().flatten() {
            let name = format!("{above}{}", key.replace('.', "\\."));
            self.search(values, value, &defaults[key], &format!("{name}."));
            if !value.as_str().is_some_and(|it| it.starts_with(PLACEHOLDER)) {
                continue;
            }

            let word = key.to_lowercase();
            let other = match defaults[key] {
                Value::Bool(_) => "false",
                Value::Number(_) => "7",
                _ if word.contains("enable") || word == "create" => "false",
                _ if COUNTS.iter().any(|count| word.contains(count))
                    && !word.contains("account") =>
                {
                    "7"
                }
                _ => continue,
            };
            self.values.push(Values {
                value: Value::Null,
                for_helm: ForHelm::Argument(format!("--set={name}={other}")),
                ..values.clone()
            });
            self.names.push(name);
        }
    }
}

/// Removes the workloads and custom resources that differ from those with a probe's values. If a budget differs, no object remains.
///
/// Returns whether anything differs that can change a verdict.
pub(super) fn keep_independent(objects: &mut Vec<Arc<Object>>, probed: &[Arc<Object>]) -> bool {
    let (own, other) = (specifications(objects), specifications(probed));
    let differs = |object: &Object| own.get(&object.identity) != other.get(&object.identity);

    let all = objects.iter().chain(probed);
    let kinds: Vec<bool> = all
        .filter(|object| differs(object))
        .map(|object| object.group() == "policy")
        .collect();
    objects.retain(|object| !kinds.contains(&true) && !differs(object));
    // A budget without any workload would seem to have a wrong selector.
    let has_pods = |it: &Arc<Object>| pod_paths(it.group(), &it.identity.kind).is_some();
    if !kinds.is_empty() && !objects.iter().any(has_pods) {
        objects.retain(|object| object.group() != "policy");
    }
    !kinds.is_empty()
}

/// Returns the field `spec` of each workload, budget and custom resource.
fn specifications(objects: &[Arc<Object>]) -> HashMap<policy::ObjectRef, Value> {
    let matters = |object: &&Arc<Object>| {
        let group = object.group();
        is_custom(group) || group == "policy" || pod_paths(group, &object.identity.kind).is_some()
    };
    let specification = |object: &Arc<Object>| {
        let mut spec = object.value()["spec"].clone();
        // Checksums of other objects and of random passwords stand here.
        if let Some(annotations) = spec.pointer_mut("/template/metadata/annotations") {
            annotations.take();
        }
        (object.identity.clone(), spec)
    };
    objects.iter().filter(matters).map(specification).collect()
}
