//! Reads the fields of deployers, kustomizations and charts.

use std::path::Path;

use cluster::resources::Resources;
use serde_json::{Map, Value};
use workload::kind::split_api_version;

use crate::model::unsaved;

/// Returns the text in a field, or an empty one.
pub(crate) fn text_of<'a>(value: &'a Value, key: &str) -> &'a str {
    value[key].as_str().unwrap_or_default()
}

/// Returns the name of an object, or an empty one.
pub(crate) fn name(object: &Value) -> &str {
    text_of(&object["metadata"], "name")
}

/// Returns the API group of an object.
pub(crate) fn group(object: &Value) -> &str {
    split_api_version(text_of(object, "apiVersion")).map_or("", |(group, _)| group)
}

/// Returns whether an API group is not one of Kubernetes itself.
pub(crate) fn is_custom(group: &str) -> bool {
    group.contains('.') && !group.ends_with(".k8s.io")
}

/// Returns whether an object belongs into a namespace. Objects of unknown kinds do.
pub(crate) fn is_namespaced(object: &Value) -> bool {
    let (api_version, kind) = (text_of(object, "apiVersion"), text_of(object, "kind"));
    Resources::built_in()
        .resolve(api_version, kind, true)
        .namespaced
}

/// Returns the mapping below these keys, and creates it if it is absent. `None` if another value is in its place.
pub(crate) fn mapping<'a, 'b>(
    value: &'a mut Value,
    keys: impl IntoIterator<Item = &'b str>,
) -> Option<&'a mut Map<String, Value>> {
    keys.into_iter()
        .try_fold(value.as_object_mut()?, |fields, key| {
            let field = fields.entry(key).or_insert(Value::Null);
            if field.is_null() {
                *field = Map::new().into();
            }
            field.as_object_mut()
        })
}

/// Removes an annotation, and also the field `annotations` if it has no other.
pub(crate) fn take_annotation(object: &mut Value, key: &str) -> Option<Value> {
    let metadata = object.get_mut("metadata")?.as_object_mut()?;
    let annotations = metadata.get_mut("annotations")?.as_object_mut()?;
    let value = annotations.remove(key);
    if annotations.is_empty() {
        metadata.remove("annotations");
    }
    value
}

/// Returns the text at a JSON Pointer, unless it is empty.
pub(crate) fn text<'a>(value: &'a Value, pointer: &str) -> Option<&'a str> {
    let text = value.pointer(pointer)?.as_str();
    text.filter(|text| !text.is_empty())
}

/// Returns the items of the list at a JSON Pointer.
pub(crate) fn list<'a>(value: &'a Value, pointer: &str) -> &'a [Value] {
    let items = value.pointer(pointer).and_then(Value::as_array);
    items.map_or(&[], Vec::as_slice)
}

/// Returns the texts in the list at a JSON Pointer.
pub(crate) fn texts<'a>(
    value: &'a Value,
    pointer: &str,
) -> impl Iterator<Item = &'a str> + use<'a> {
    list(value, pointer).iter().filter_map(Value::as_str)
}

/// Returns whether a value is more than null, false, or something empty.
pub(crate) fn is_set(value: &Value) -> bool {
    match value {
        Value::Null | Value::Bool(false) => false,
        Value::String(text) => !text.is_empty(),
        Value::Array(items) => !items.is_empty(),
        Value::Object(fields) => !fields.is_empty(),
        Value::Bool(true) | Value::Number(_) => true,
    }
}

/// Returns a text as it is, and any other value as JSON.
pub(crate) fn plain(value: &Value) -> String {
    let text = value.as_str();
    text.map_or_else(|| value.to_string(), str::to_owned)
}

/// Returns the mappings in a YAML text. The program that uses the text reports its errors.
pub(crate) fn all(text: impl AsRef<[u8]>) -> Vec<Value> {
    let documents = manifest::parse("", text.as_ref()).documents.into_iter();
    documents.map(|document| document.value).collect()
}

/// Returns the first mapping in a YAML text, or `Null`.
pub(crate) fn first(text: impl AsRef<[u8]>) -> Value {
    all(text).into_iter().next().unwrap_or_default()
}

/// Returns the first mapping in a YAML file, or `Null`.
pub(crate) fn read(file: &Path) -> Value {
    first(unsaved::read(file).unwrap_or_default())
}

/// Returns the value in a YAML text, which need not be a mapping. `None` if the text is no YAML.
pub(crate) fn parse(text: &str) -> Option<Value> {
    if let Ok(value) = serde_json::from_str(text) {
        return Some(value);
    }

    // Only mappings are documents.
    let lines = text.lines().filter(|line| line.trim_end() != "---");
    let indented: Vec<&str> = ["value:"].into_iter().chain(lines).collect();
    first(indented.join("\n  ") + "\n")
        .get_mut("value")
        .map(Value::take)
}

/// Returns the value of a text that stands in YAML 1.1 without quotes: `no` is false, and nothing is null.
pub(crate) fn scalar(text: &str) -> Value {
    match first(format!("value: {text}\n")).get_mut("value") {
        // In brackets, a variable without a known value would be taken for a mapping.
        Some(value) if !text.contains("${") => value.take(),
        _ => text.into(),
    }
}

/// Sets the fields of `more` in `value`. Mappings are merged, and anything else is replaced.
pub fn merge(value: &mut Value, more: &Value) {
    match (value, more) {
        (Value::Object(fields), Value::Object(more)) => {
            for (key, more) in more {
                merge(fields.entry(key).or_insert(Value::Null), more);
            }
        }
        (value, more) => value.clone_from(more),
    }
}
