//! The values of a release, with the place of each.

use std::collections::HashMap;
use std::path::Path;
use std::sync::Arc;

use base64::prelude::{BASE64_STANDARD, Engine};
use manifest::Location;
use serde_json::{Map, Value};

use crate::model::object::Object;
use crate::model::place::Place;
use crate::model::reason::{Cause, Reason};
use crate::model::unsaved;
use crate::releases::glob;
use crate::releases::repository::Repository;

/// Values from one place.
#[derive(Clone)]
pub(super) struct Values {
    pub(super) value: Value,
    pub(super) for_helm: ForHelm,
    pub(super) place: Arc<dyn Fn(&str) -> Place + Send + Sync>,
    pub(super) holder: Holder,
}

/// The place in which a person keeps values.
#[derive(Clone)]
pub enum Holder {
    /// A mapping in an object, at this JSON Pointer.
    Field(Arc<Object>, String),
    /// YAML in a text of an object, at this JSON Pointer.
    Text(Arc<Object>, String),
    /// One value in an object, at this JSON Pointer.
    Single(Arc<Object>, String),
    /// A file, by its name in reports.
    File(Arc<str>),
    /// A mapping in a kustomization: the name of its file in reports, and a JSON Pointer.
    Inline(Arc<str>, String),
    /// A place that the owner cannot edit, such as a file of a packed chart.
    Chart,
}

/// How Helm gets the values.
#[derive(Clone)]
pub(super) enum ForHelm {
    /// As a file with this text.
    File(Vec<u8>),
    /// As files of the packed chart.
    Packed(PackedFiles),
    /// As one argument.
    Argument(String),
}

/// Files of values in a packed chart.
#[derive(Clone)]
pub(super) struct PackedFiles {
    /// The path of one file, or a glob.
    pattern: String,
    is_optional: bool,
}

impl PackedFiles {
    /// Returns the texts of these files among all files of the chart, in the order of their paths.
    pub(super) fn texts<'a>(
        &self,
        files: &'a HashMap<String, String>,
    ) -> Result<Vec<&'a String>, Reason> {
        let mut found: Vec<_> = files
            .iter()
            .filter(|(path, _)| glob::matches_path(&self.pattern, path))
            .collect();
        found.sort();
        if found.is_empty() && !self.is_optional {
            let text = format!("its chart has no file {}", self.pattern);
            return Err(Reason::new(Cause::MissingFile, text));
        }
        Ok(found.into_iter().map(|(_, text)| text).collect())
    }
}

impl Values {
    /// Returns values that Helm gets as a file of JSON. `place` finds the value at a JSON Pointer.
    pub(super) fn new(
        value: Value,
        holder: Holder,
        place: impl Fn(&str) -> Place + Send + Sync + 'static,
    ) -> Self {
        let text = value.is_object().then(|| value.to_string());
        Self {
            for_helm: ForHelm::File(text.unwrap_or_else(|| "{}".to_owned()).into_bytes()),
            value,
            holder,
            place: Arc::new(place),
        }
    }

    /// Returns the values in a field of `part`, which is the field at `above` of an object.
    pub(super) fn field(
        object: &Arc<Object>,
        part: &Value,
        above: &str,
        field: &str,
    ) -> Option<Self> {
        let value = part.pointer(field).filter(|value| value.is_object())?;
        let (object, pointer) = (Arc::clone(object), format!("{above}{field}"));
        let holder = Holder::Field(Arc::clone(&object), pointer.clone());
        let place = move |inside: &str| object.place(&format!("{pointer}{inside}"));
        Some(Self::new(value.clone(), holder, place))
    }

    /// Returns the values in a text, which the field at `pointer` of an object has.
    pub(super) fn text(object: &Arc<Object>, pointer: &str, text: &str) -> Result<Self, Reason> {
        let name = pointer.trim_start_matches('/').replace('/', ".");
        let (object, pointer) = (Arc::clone(object), pointer.to_owned());
        let holder = Holder::Text(Arc::clone(&object), pointer.clone());
        let block = Block::of(&object, &pointer, text);
        let place = move |location| block.place(&object, &pointer, location);
        Self::parse(&name, text.into(), holder, place)
    }

    /// Returns the values in a file. `name` is its name in reports.
    pub(super) fn file(input: usize, name: &str, text: Vec<u8>) -> Result<Self, Reason> {
        let file = Place::whole(input, name);
        let place = move |location| Place {
            location,
            ..file.clone()
        };
        Self::parse(name, text, Holder::File(name.into()), place)
    }

    /// Returns the values in YAML, which may be empty. `name` names it in errors, and `place` turns its lines into those of a file.
    fn parse(
        name: &str,
        text: Vec<u8>,
        holder: Holder,
        place: impl Fn(Option<Location>) -> Place + Send + Sync + 'static,
    ) -> Result<Self, Reason> {
        let mut first = None;
        let problems = manifest::parse_each(name, &text, |document| {
            first.get_or_insert(document.into_parts());
        });
        if let Some(problem) = problems.first() {
            let error = if problem.is_foreign {
                "they must be a mapping"
            } else {
                &problem.message
            };
            let line = problem.line;
            return Err(format!("the values in {name} are no YAML: line {line}: {error}").into());
        }
        let (value, fields) = first.unzip();
        Ok(Self {
            value: value.unwrap_or_default(),
            for_helm: ForHelm::File(text),
            holder,
            place: Arc::new(move |inside| place(fields.as_ref().map(|it| it.locate(inside)))),
        })
    }

    /// Reads the values in a file of the repository, for a deployer.
    pub(super) fn read(
        deployer: &Object,
        file: &Path,
        repository: &Repository<'_>,
    ) -> Result<Self, Reason> {
        let name = repository.shown(deployer, file);
        let Ok(text) = unsaved::read(file) else {
            return Cause::MissingFile.fail(format!("its file {name} cannot be read"));
        };
        Self::file(deployer.input, &name, text)
    }

    /// Returns the values in a file of the packed chart.
    pub(super) fn packed(object: &Arc<Object>, name: &str, is_optional: bool) -> Self {
        let object = Arc::clone(object);
        let pattern = name
            .trim_start_matches("./")
            .trim_start_matches('/')
            .to_owned();
        Self {
            for_helm: ForHelm::Packed(PackedFiles {
                pattern,
                is_optional,
            }),
            ..Self::new(Value::Null, Holder::Chart, move |_| object.place(""))
        }
    }

    /// Returns one value: `name` is its path, such as `image.tag`. The field at `pointer` of an object has it.
    pub(super) fn single(object: &Arc<Object>, pointer: String, name: &str, value: Value) -> Self {
        let nested = keys(name).into_iter().rev().fold(value, nest);
        let object = Arc::clone(object);
        let holder = Holder::Single(Arc::clone(&object), pointer.clone());
        Self::new(nested, holder, move |_| object.place(&pointer))
    }

    /// Returns one value that Helm gets by `--set` or a similar flag, which has its own rules for types and lists.
    pub(super) fn set(
        object: &Arc<Object>,
        pointer: String,
        flag: &str,
        name: &str,
        text: &str,
    ) -> Self {
        let typed = serde_json::from_str(text).ok().filter(|_| flag == "--set");
        Self {
            for_helm: ForHelm::Argument(format!("{flag}={name}={text}")),
            ..Self::single(object, pointer, name, typed.unwrap_or_else(|| text.into()))
        }
    }

    /// Returns the place of the value at `pointer`.
    pub(super) fn place(&self, pointer: &str) -> Place {
        (self.place)(pointer)
    }

    /// Returns the part of the values that a subchart gets.
    pub(super) fn of_subchart(&self, name: &str) -> Option<Self> {
        let mut value = self.value.get(name).cloned().unwrap_or(Map::new().into());
        let fields = value.as_object_mut()?;
        if let Some(global) = self.value.get("global") {
            fields.entry("global").or_insert_with(|| global.clone());
        }
        let (place, name) = (Arc::clone(&self.place), name.to_owned());
        let place = move |inside: &str| place(&format!("/{name}{inside}"));
        Some(Self::new(value, Holder::Chart, place))
    }
}

/// Returns the JSON Pointer and the text of an entry in a `ConfigMap` or `Secret`. `None` if the entry is missing or encrypted.
pub(super) fn entry(object: &Value, key: &str) -> Option<(String, String)> {
    let mut fields = ["stringData", "data"].into_iter();
    let (field, content) = fields.find_map(|field| Some((field, object[field][key].as_str()?)))?;
    if content.starts_with("ENC[") {
        return None;
    }

    let content = if object["kind"] == "Secret" && field == "data" {
        let bytes = BASE64_STANDARD.decode(content.replace(char::is_whitespace, ""));
        String::from_utf8_lossy(&bytes.ok()?).into_owned()
    } else {
        content.to_owned()
    };
    Some((format!("/{field}/{}", workload::path::escape(key)), content))
}

/// Returns the note that a release is checked without the values in a `ConfigMap` or `Secret`.
pub(super) fn without_values_of(kind: &str, name: &str) -> String {
    format!("checked without the values of the {kind} {name}, which cannot be read here")
}

/// Returns a text as `--set` needs it: a comma would begin the next value.
pub(super) fn escape_commas(text: &str) -> String {
    text.replace("\\,", ",").replace(',', "\\,")
}

/// A step to a value in a name such as `hosts[0].name`.
enum Step {
    Field(String),
    Item(usize),
}

/// The most items that a name can put in front of its own.
const MAX_ITEMS: usize = 1000;

/// Returns the steps in the name of a value. A backslash takes away the meaning of the next character.
fn keys(name: &str) -> Vec<Step> {
    let (mut keys, mut field) = (Vec::new(), String::new());
    let mut characters = name.chars();
    while let Some(character) = characters.next() {
        match character {
            '\\' => field.extend(characters.next()),
            '.' | '[' => {
                if !field.is_empty() {
                    keys.push(Step::Field(std::mem::take(&mut field)));
                }
                if character == '[' {
                    let index: String = characters.by_ref().take_while(|it| *it != ']').collect();
                    keys.push(Step::Item(index.parse().unwrap_or_default()));
                }
            }
            other => field.push(other),
        }
    }
    if !field.is_empty() {
        keys.push(Step::Field(field));
    }
    keys
}

/// Returns the value inside a mapping or a list.
fn nest(value: Value, key: Step) -> Value {
    match key {
        Step::Field(key) => Value::Object(Map::from_iter([(key, value)])),
        Step::Item(index) => std::iter::repeat_n(Value::Null, index.min(MAX_ITEMS))
            .chain([value])
            .collect(),
    }
}

/// Whether a text in a field is a block (`values: |-`), which begins in the line below its key.
#[derive(Clone, Copy)]
pub(super) struct Block(bool);

impl Block {
    pub(super) fn of(object: &Object, pointer: &str, text: &str) -> Self {
        // A block can have a single line.
        let line = |_| object.source().line(object.fields.locate(pointer).line);
        let header = object.document().and_then(line);
        let has_header =
            header.is_some_and(|line| line.trim_end_matches(['-', '+', ' ']).ends_with('|'));
        Self(text.contains('\n') || has_header)
    }

    /// Returns the place in the file of a place in the text.
    pub(super) fn place(self, object: &Object, pointer: &str, own: Option<Location>) -> Place {
        let mut place = object.place(pointer);
        if let (Some(location), Some(own), true) = (&mut place.location, own, self.0) {
            location.line += own.line;
            location.column += own.column + 1;
        }
        place
    }
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;

    #[test]
    fn the_name_of_a_value_has_its_place() {
        let nested = |name: &str| keys(name).into_iter().rev().fold(json!(1), nest);
        assert_eq!(nested("a.b"), json!({ "a": { "b": 1 } }));
        assert_eq!(nested("a[1].b"), json!({ "a": [null, { "b": 1 }] }));
        assert_eq!(
            nested(r"a.example\.com/b"),
            json!({ "a": { "example.com/b": 1 } })
        );
    }
}
