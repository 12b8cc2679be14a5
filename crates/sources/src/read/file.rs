//! Reads a file, or standard input.

use std::sync::Arc;

use cluster::ObjectError;
use serde_json::Value;

use crate::model::input::Input;
use crate::model::loaded::Loaded;
use crate::model::note::{Note, NoteKind, Problem};
use crate::model::object::Object;
use crate::model::place::Place;
use crate::model::reason::{Cause, Reason};
use crate::read::admit::{Drafts, NoObject, admit};
use crate::read::{fixture, opaque};

const TEMPLATE: &str =
    "this is a template; to check it, render it and run `quorate check` on the result";

/// Reads the text of the input at `position` of all inputs.
pub(crate) fn load(position: usize, input: &Input, is_compact: bool) -> Loaded {
    let bytes = match input.read() {
        Ok(bytes) => bytes,
        Err(message) => {
            let place = Place::whole(position, input.name.as_str());
            return Loaded {
                problems: vec![Problem::at(place, message)],
                is_skipped: true,
                ..Loaded::default()
            };
        }
    };

    opaque::load(position, input, &bytes)
        .unwrap_or_else(|| ParsedFile::parse(position, input, &bytes, is_compact).finish())
}

/// The documents of a file, before it is known whether the file is a manifest at all.
///
/// A file that the user names must be one. A folder may also hold other YAML and JSON, such as the
/// values of a chart, the workflows of a CI, or templates.
struct ParsedFile<'a> {
    input: &'a Input,
    bytes: &'a [u8],
    /// The place of the file as a whole.
    place: Place,
    loaded: Loaded,
    syntax_errors: Vec<manifest::Problem>,
    no_objects: Vec<NoObject>,
}

impl<'a> ParsedFile<'a> {
    fn parse(position: usize, input: &'a Input, bytes: &'a [u8], is_compact: bool) -> Self {
        let place = Place::whole(position, input.name.as_str());
        let mut loaded = Loaded::default();
        let mut no_objects = Vec::new();
        let mut drafts = Drafts::of_file(is_compact);

        let syntax_errors = manifest::parse_each(&input.name, bytes, |document| {
            if input.folder.is_some() && fixture::is_assertion(&document.value) {
                let place = place.clone().at(document.locate(""));
                loaded
                    .notes
                    .push(Note::about_file(NoteKind::NotJudged, place, fixture::NOTE));
                return;
            }
            match drafts.read(document) {
                Ok(draft) => admit(&mut loaded, position, &place.file, draft, None),
                Err(no_object) => no_objects.push(*no_object),
            }
        });

        Self {
            input,
            bytes,
            place,
            loaded,
            syntax_errors,
            no_objects,
        }
    }

    fn finish(self) -> Loaded {
        let (position, input) = (self.place.input, self.input);
        // The notes are those about patches and assertions.
        let has_objects = !self.loaded.objects.is_empty() || !self.loaded.notes.is_empty();

        if !has_objects && self.syntax_errors.is_empty() && self.no_objects.is_empty() {
            return self.without_documents();
        }
        if self.is_in_folder() && !has_objects && !self.seems_manifest() {
            let message = "skipped: it holds no Kubernetes object";
            return Loaded::skipped(position, input, message);
        }
        if self.is_in_folder() && self.is_template() {
            return Loaded::not_rendered(position, input, &Reason::new(Cause::Template, TEMPLATE));
        }
        self.with_problems()
    }

    fn is_in_folder(&self) -> bool {
        self.input.folder.is_some()
    }

    /// Returns whether a file without objects is meant to have some. A broken manifest that lacks
    /// the word `apiVersion` or `kind` is missed.
    fn seems_manifest(&self) -> bool {
        let has_type =
            |value: &Value| value.get("apiVersion").is_some() && value.get("kind").is_some();
        if self.no_objects.iter().any(|it| has_type(&it.value)) {
            return true;
        }

        let text = String::from_utf8_lossy(self.bytes);
        self.syntax_errors.iter().any(|error| !error.is_foreign)
            && text.contains("apiVersion")
            && text.contains("kind")
    }

    /// Returns whether the file has `{{ }}` in a name, or where YAML allows none.
    fn is_template(&self) -> bool {
        // A quoted placeholder is correct YAML, but no name.
        let has_placeholder = |object: &Arc<Object>| {
            let names = [&object.identity.namespace, &object.identity.name];
            names.into_iter().flatten().any(|name| name.contains("{{"))
        };

        self.loaded.objects.iter().any(has_placeholder)
            || !self.syntax_errors.is_empty()
                && std::str::from_utf8(self.bytes).is_ok_and(manifest::is_template)
    }

    fn without_documents(self) -> Loaded {
        let mut loaded = Loaded::default();
        if !self.is_in_folder() && self.bytes.iter().all(u8::is_ascii_whitespace) {
            let message = "the file is empty: there is nothing to check";
            loaded.problems.push(Problem::at(self.place, message));
        } else {
            let message = "holds no object, only comments or empty documents";
            loaded
                .notes
                .push(Note::about_file(NoteKind::Skipped, self.place, message));
        }
        loaded
    }

    /// Returns the objects, with a problem or a note for each other document.
    fn with_problems(self) -> Loaded {
        let is_in_folder = self.is_in_folder();
        let mut loaded = self.loaded;
        let at = |location| self.place.clone().at(location);

        for error in self.syntax_errors {
            loaded.problems.push(Problem::in_syntax(&self.place, error));
        }

        for document in &self.no_objects {
            let (value, error) = (&document.value, &document.error);
            let is_of_another_program = matches!(error, ObjectError::Missing { .. })
                && value.get("apiVersion").is_none()
                && value.get("kind").is_none();
            if is_in_folder && is_of_another_program {
                let message = "skipped: this document is not a Kubernetes object";
                let note =
                    Note::about_file(NoteKind::Skipped, at(document.fields.locate("")), message);
                loaded.notes.push(note);
            } else {
                let (pointer, message) = not_an_object(value, error);
                let place = at(document.fields.locate(&pointer));
                loaded.problems.push(Problem::at(place, message));
            }
        }
        loaded
    }
}

/// Returns the field that keeps a document from being an object, as a JSON Pointer, and a sentence about it.
fn not_an_object(value: &Value, error: &ObjectError) -> (String, String) {
    let has = |key| value.get(key).is_some();
    match error {
        ObjectError::Missing { .. } if !(has("apiVersion") || has("kind") && has("metadata")) => (
            String::new(),
            "not a Kubernetes object: it has no apiVersion and kind".to_owned(),
        ),
        ObjectError::WrongType { field, .. } => (
            format!("/{}", field.replace('.', "/")),
            format!("not a Kubernetes object: {error}"),
        ),
        ObjectError::Missing { .. } => (String::new(), format!("not a Kubernetes object: {error}")),
        ObjectError::NotAnObject { .. } => (String::new(), error.to_string()),
    }
}
