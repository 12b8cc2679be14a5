//! Settings that a custom resource passes on to its servers, and that the catalogue lists as faults or doubts, or does not know.
//!
//! It finds them by their names anywhere in `spec`: as keys, as variables, and as lines of a file.

use policy::Disruption;
use policy::fact::{Fact, Statement};
use serde_json::Value;
use workload::catalogue::{self, Sign, System, dotted, suspect};
use workload::launch::line_in;
use workload::quantity::Quantity;
use workload::{configuration, glob};

use crate::map::around::objects::{Around, Object, Workload};

/// The fields in which operators usually take the settings of their servers.
const PASSED_ON: [&str; 2] = ["config", "parameters"];

const ON: [&str; 4] = ["1", "on", "true", "yes"];

pub(super) fn statements(around: &Around<'_>, workload: &Workload<'_>) -> Vec<Statement> {
    let system = around.system.system.and_then(catalogue::system);
    let Some(system) = system.filter(|_| workload.created.is_some()) else {
        return Vec::new();
    };
    let resource = Object::at(
        around.applied,
        around.applied.created.source(workload.position),
    );
    let text = resource
        .node
        .value_at("spec")
        .map(lines)
        .unwrap_or_default();

    let doubts = system
        .doubts()
        .iter()
        .map(|it| (&it.signs, it.why, it.fix, it.needs_full_restart));
    let faults = system
        .faults()
        .iter()
        .map(|it| (&it.signs, it.why, it.fix, false));
    // The operator may set what excuses a sign.
    let entries = doubts
        .chain(faults)
        .filter(|(signs, ..)| signs.unless.is_empty());
    entries
        .filter_map(|(signs, why, fix, needs_full_restart)| {
            let setting = signs.when.iter().find_map(|sign| find(sign, &text))?;
            let reason = format!(
                "{} has {setting}, so it may be that {why}",
                resource.spoken()
            );
            let during: &[_] = if needs_full_restart {
                &[Disruption::FullRestart]
            } else {
                &[Disruption::Always]
            };
            Some(Statement::unknown(Fact::Data, reason, fix).during(during))
        })
        .chain(passed_on(&resource, system, around.members() > 1))
        .collect()
}

/// Returns the doubt about the first setting in a map of [`PASSED_ON`] that is suspect, or that fills the largest memory limit or volume.
fn passed_on(resource: &Object<'_>, system: &System, has_peers: bool) -> Option<Statement> {
    let review = system.reviewed()?;
    let bytes = |value: &Value| Quantity::of_value(value).ok()?.whole();
    let (mut settings, mut limit, mut volume) = (Vec::new(), None, None);
    let mut open = vec![resource.node.value_at("spec")?];
    while let Some(value) = open.pop() {
        open.extend(value.as_array().into_iter().flatten());
        for (key, inner) in value.as_object().into_iter().flatten() {
            if PASSED_ON.contains(&key.as_str()) {
                settings.extend(inner.as_object().into_iter().flatten());
            } else if key == "limits" {
                limit = limit.max(bytes(&inner["memory"]));
            } else if key.to_lowercase().ends_with("storage") {
                volume = volume.max(bytes(inner)).max(bytes(&inner["size"]));
            }
            open.push(inner);
        }
    }

    let judged = system.judged_settings();
    let (name, problem) = settings.into_iter().find_map(|(name, value)| {
        let value = match value {
            Value::String(text) => text.clone(),
            Value::Bool(_) | Value::Number(_) => value.to_string(),
            _ => return None,
        };
        let words = dotted(name);
        if limit.is_some() && suspect::buffer_size(&words, &value) >= limit {
            return Some((name, "leaves no room in the memory limit".to_owned()));
        }
        if volume.is_some() && suspect::disk_size(&words, &value) >= volume {
            return Some((name, "leaves no room in the volume".to_owned()));
        }
        let is_known =
            suspect::is_judged(&judged, &words, &value) || review.is_harmless(&words, &value);
        let (_, question) = suspect::may_decide(&words, &value, has_peers).filter(|_| !is_known)?;
        Some((name, format!("may decide {question}")))
    })?;

    let reason = format!("{} sets {name}, which {problem}", resource.spoken());
    Some(Statement::unknown(
        Fact::Running,
        reason,
        format!("check the value of {name}"),
    ))
}

/// Returns the setting that has a sign.
fn find(sign: &Sign, text: &str) -> Option<String> {
    let (names, globs) = match sign {
        Sign::Value(names, globs) => (*names, *globs),
        Sign::On(names) => (*names, &ON[..]),
        Sign::Text(globs) | Sign::Setup(globs) => {
            return Some(format!("`{}`", line_in(text, globs)?));
        }
        _ => return None,
    };
    names.iter().find_map(|name| {
        let value = configuration::value(text, name.name())?.to_lowercase();
        let is_meant = globs.iter().any(|it| glob::matches(it, &value));
        is_meant.then(|| format!("{} = {value}", name.name()))
    })
}

/// Returns all scalars as lines of the form `key=value`. The `name` of a variable is its key.
fn lines(spec: &Value) -> String {
    let (mut lines, mut open) = (Vec::new(), vec![("", spec)]);
    while let Some((key, value)) = open.pop() {
        match value {
            Value::Object(fields) => {
                let name = value["name"]
                    .as_str()
                    .filter(|_| fields.contains_key("value"));
                open.extend(
                    fields
                        .iter()
                        .map(|(key, value)| (name.unwrap_or(key), value)),
                );
            }
            Value::Array(items) => open.extend(items.iter().map(|item| (key, item))),
            Value::String(text) if text.contains('\n') => lines.push(text.clone()),
            Value::String(text) if key != text => lines.push(format!("{key}={text}")),
            Value::Bool(_) | Value::Number(_) => lines.push(format!("{key}={value}")),
            _ => {}
        }
    }
    lines.join("\n")
}
