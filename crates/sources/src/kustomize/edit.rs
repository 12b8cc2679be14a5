//! Writes the fields of a deployer into a kustomization, as Flux and `kustomize edit` do.

use serde_json::{Value, json};

use crate::model::json::merge;

/// Writes fields into a kustomization. Lists grow, mappings are merged, and anything else is replaced.
pub(crate) fn write(kustomization: &mut Value, fields: &Value) {
    if !kustomization.is_object() {
        *kustomization = json!({});
    }

    for (key, new) in fields.as_object().into_iter().flatten() {
        match (&mut kustomization[key], new) {
            (Value::Array(items), Value::Array(more)) => {
                // An image or a count takes the place of that with the same name.
                let is_named = key == "images" || key == "replicas";
                for item in more {
                    let is_same = |old: &&mut Value| is_named && old["name"] == item["name"];
                    match items.iter_mut().find(is_same) {
                        Some(old) => old.clone_from(item),
                        None => items.push(item.clone()),
                    }
                }
            }
            (old, new) => merge(old, new),
        }
    }
}
