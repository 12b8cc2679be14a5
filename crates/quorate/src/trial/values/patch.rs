//! Writes edits as a strategic merge patch, for a field that no value of the chart sets.

use serde_json::{Map, Value, json};

/// The lists whose items Kubernetes merges by their names.
const BY_NAME: [&str; 2] = ["containers", "initContainers"];

/// Returns the patch that turns one object into the other. `None` if it would have to remove an item of a list.
pub(super) fn between(old: &Value, new: &Value) -> Option<Value> {
    let mut patch = difference("", old, new)?;
    patch["apiVersion"] = old["apiVersion"].clone();
    patch["kind"] = old["kind"].clone();
    patch["metadata"]["name"] = old["metadata"]["name"].clone();
    Some(patch)
}

/// Returns the entry of `patches` in a kustomization for a patch.
pub(super) fn entry(patch: &Value) -> Value {
    let target = json!({ "kind": patch["kind"], "name": patch["metadata"]["name"] });
    json!({ "target": target, "patch": yaml_serde::to_string(patch).unwrap_or_default() })
}

fn difference(field: &str, old: &Value, new: &Value) -> Option<Value> {
    match (old, new) {
        (Value::Object(old), Value::Object(new)) => {
            let removed = old.keys().filter(|name| !new.contains_key(*name));
            let mut fields: Map<String, Value> =
                removed.map(|name| (name.clone(), Value::Null)).collect();
            for (name, value) in new
                .iter()
                .filter(|(name, value)| old.get(*name) != Some(value))
            {
                let before = old.get(name).unwrap_or(&Value::Null);
                fields.insert(name.clone(), difference(name, before, value)?);
            }
            Some(fields.into())
        }
        (Value::Array(old), Value::Array(new)) if new.len() < old.len() => None,
        (Value::Array(old), Value::Array(new))
            if BY_NAME.contains(&field) && old.len() == new.len() =>
        {
            let changed = old.iter().zip(new).filter(|(old, new)| old != new);
            let item = |(old, new): (&Value, &Value)| {
                let mut item = difference("", old, new)?;
                item["name"] = new["name"].clone();
                Some(item)
            };
            changed.map(item).collect()
        }
        _ => Some(new.clone()),
    }
}
