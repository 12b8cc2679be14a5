//! Makes the `ConfigMaps` and `Secrets` that a kustomization generates.
//!
//! Their names have no hash, so the objects that use them need no change.

use std::path::Path;

use serde_json::{Value, json};

use crate::model::{json, unsaved};

/// Returns the field in which an object of this kind has its entries as plain text.
pub(crate) fn data_field(kind: &str) -> &'static str {
    if kind == "Secret" {
        "stringData"
    } else {
        "data"
    }
}

/// Makes the object of an item of `configMapGenerator` or `secretGenerator`. `None`: only kustomize knows the result.
///
/// Source: `api/kv/kv.go` and `api/internal/generators`.
pub(crate) fn object(kind: &str, folder: &Path, item: &Value) -> Option<Value> {
    let entries = data_field(kind);
    let mut object = json!({
        "apiVersion": "v1",
        "kind": kind,
        "metadata": { "name": item.get("name")?.as_str()? },
    });
    if let Some(namespace) = item.get("namespace").filter(|value| !value.is_null()) {
        object["metadata"]["namespace"] = namespace.clone();
    }
    let list = |key: &str| json::list(item, key).iter();
    for env in list("/envs").chain(item.get("env")) {
        let text = unsaved::read_to_string(folder.join(env.as_str()?)).ok()?;
        let lines = text
            .trim_start_matches('\u{feff}')
            .lines()
            .map(str::trim_start);
        for line in lines.filter(|line| !line.is_empty() && !line.starts_with('#')) {
            // Without a value, kustomize takes that of its own environment.
            let (key, value) = line.split_once('=')?;
            object[entries][key] = value.into();
        }
    }
    for literal in list("/literals") {
        let (key, value) = literal.as_str()?.split_once('=')?;
        let quoted = ['"', '\'']
            .iter()
            .find_map(|quote| value.strip_prefix(*quote)?.strip_suffix(*quote));
        object[entries][key] = quoted.unwrap_or(value).into();
    }
    for file in list("/files") {
        let file = file.as_str()?;
        let (key, path) = match file.split_once('=') {
            Some((key, path)) => (key, Path::new(path)),
            None => (Path::new(file).file_name()?.to_str()?, Path::new(file)),
        };
        // No rule reads `binaryData`.
        if let Ok(text) = String::from_utf8(unsaved::read(folder.join(path)).ok()?) {
            object[entries][key] = text.into();
        }
    }
    Some(object)
}
