//! Settings that a custom resource passes on to its servers, and that the catalogue lists as faults or doubts.
//!
//! It finds them by their names anywhere in `spec`: as keys, as variables, and as lines of a file.

use policy::Disruption;
use policy::fact::{Fact, Statement};
use serde_json::Value;
use workload::catalogue::{self, Sign};
use workload::launch::line_in;
use workload::{configuration, glob};

use crate::map::around::objects::{Around, Object, Workload};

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
        .collect()
}

/// Returns the setting that has a sign.
fn find(sign: &Sign, text: &str) -> Option<String> {
    let (names, globs) = match sign {
        Sign::Value(names, globs) => (*names, *globs),
        Sign::On(names) => (*names, &ON[..]),
        Sign::Text(globs) | Sign::Setup(globs) => {
            return Some(format!("`{}`", line_in(text, globs)?));
        }
        Sign::Image(globs) => {
            let image = configuration::value(text, "image")?.to_lowercase();
            return globs
                .iter()
                .any(|it| glob::matches(it, &image))
                .then(|| format!("the image {image}"));
        }
        Sign::All(signs) => {
            let all: Option<Vec<String>> = signs.iter().map(|it| find(it, text)).collect();
            return Some(all?.join(" and "));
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
