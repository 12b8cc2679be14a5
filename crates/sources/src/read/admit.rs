//! The one path from a document to an object, for files, kustomizations, charts and releases alike.
//!
//! It has two steps, because the origin of a rendered object is only complete after the last
//! document: [`Drafts::read`] identifies the object, and [`admit`] completes and checks it.

use std::iter;
use std::sync::{Arc, OnceLock};

use cluster::ObjectError;
use manifest::{Document, Duplicate};
use policy::{Level, ObjectRef};
use serde_json::{Map, Value};
use workload::kind::pod_paths;
use workload::{Node, Path};

use crate::model::fault::{Annotation, Fault};
use crate::model::json::{group, scalar, text_of};
use crate::model::loaded::Loaded;
use crate::model::note::NoteKind;
use crate::model::object::{Object, Origin};
use crate::model::value::KeptValue;
use crate::read::refused::{self, Refusal};
use crate::read::stored::{as_stored, identity};

/// The comment that Helm writes above each object that it renders.
const HELM_COMMENT: &str = "# Source: ";
/// The beginning of the keys of Quorate's annotations.
const ANNOTATION_PREFIX: &str = "quorate.dev/";

/// A document that is a Kubernetes object, before it gets its defaults.
pub(crate) struct Draft {
    value: Value,
    with_variables: Option<Arc<Value>>,
    identity: ObjectRef,
    fields: manifest::Place,
    is_templated: bool,
    is_compact: bool,
    duplicates: Vec<Duplicate>,
    /// The faults in its kind and API version, which are corrected already.
    refusals: Vec<Refusal>,
}

/// A document that is no Kubernetes object.
pub(crate) struct NoObject {
    pub(crate) value: Value,
    pub(crate) fields: manifest::Place,
    pub(crate) error: ObjectError,
}

/// Makes drafts of the documents of one text.
#[derive(Default)]
pub(crate) struct Drafts {
    /// Whether the text is the output of a chart.
    is_chart: bool,
    /// Whether the objects keep their values as JSON.
    is_compact: bool,
    last_text: DocumentText,
}

/// The text of a document. All items of a `List` share it, so it is searched only once.
#[derive(Default)]
struct DocumentText {
    /// The index of the document.
    index: Option<usize>,
    has_variables: bool,
    has_helm_comment: bool,
}

impl Drafts {
    pub(crate) fn of_file(is_compact: bool) -> Self {
        Self {
            is_compact,
            ..Self::default()
        }
    }

    /// Rendered objects are never compact, because the search for each place needs the value.
    pub(crate) fn of_output(is_chart: bool) -> Self {
        Self {
            is_chart,
            ..Self::default()
        }
    }

    /// Returns the object in the next document.
    pub(crate) fn read(&mut self, mut document: Document) -> Result<Draft, Box<NoObject>> {
        let duplicates = std::mem::take(&mut document.duplicates);
        let (mut value, fields) = document.into_parts();
        self.search_text(&fields);

        // Flux replaces no variables in the output of a chart.
        let with_variables = if self.last_text.has_variables && !self.is_chart {
            use_defaults(&mut value)
        } else {
            None
        };
        let refusals = refused::correct_type(&mut value);

        match identity(&value) {
            Ok(identity) => Ok(Draft {
                value,
                with_variables,
                identity,
                fields,
                is_templated: self.is_chart || self.last_text.has_helm_comment,
                is_compact: self.is_compact,
                duplicates,
                refusals,
            }),
            Err(error) => Err(Box::new(NoObject {
                value,
                fields,
                error,
            })),
        }
    }

    fn search_text(&mut self, fields: &manifest::Place) {
        if self.last_text.index == Some(fields.index()) {
            return;
        }

        let text = fields.text();
        self.last_text.index = Some(fields.index());
        self.last_text.has_variables = text.contains("${");
        self.last_text.has_helm_comment =
            text.contains(HELM_COMMENT) && text.lines().any(|line| line.starts_with(HELM_COMMENT));
    }
}

/// Adds an object to the input `file` at position `input`, with its faults. Of a patch, only a note
/// remains.
pub(crate) fn admit(
    loaded: &mut Loaded,
    input: usize,
    file: &Arc<str>,
    draft: Draft,
    origin: Option<Box<dyn Origin>>,
) {
    let is_patch = is_patch(&draft.value);
    let mut value = as_stored(draft.value);

    let mut refusals = draft.refusals;
    refusals.extend(refused::without_name(&value));
    refusals.extend(refused::of_budget(&value));
    let api_version = &draft.identity.api_version;
    refusals.extend(refused::correct_selector(&mut value, api_version));
    refusals.extend(refused::correct_pod_labels(&mut value));

    let mut object = Object {
        input,
        file: Arc::clone(file),
        identity: draft.identity,
        is_templated: draft.is_templated,
        faults: Vec::new(),
        deploys: OnceLock::new(),
        cluster: OnceLock::new(),
        value: KeptValue::Tree(Arc::new(value)),
        with_variables: draft.with_variables,
        fields: draft.fields,
        origin,
    };
    if is_patch {
        let message = "skipped: only a part of a workload, such as a patch";
        loaded.notes.push(object.note(NoteKind::Skipped, message));
        return;
    }

    let refusals = refusals
        .into_iter()
        .map(|refusal| refusal_fault(&object, refusal));
    let duplicates = draft
        .duplicates
        .iter()
        .map(|duplicate| duplicate_fault(&object, duplicate));
    object.faults = refusals.chain(duplicates).collect();

    loaded.faults.extend_from_slice(&object.faults);
    loaded.annotations.extend(annotations(&object));
    if draft.is_compact {
        object.value.compact();
    }
    loaded.objects.push(Arc::new(object));
}

fn refusal_fault(object: &Object, refusal: Refusal) -> Fault {
    Fault {
        code: refusal.code,
        level: Level::Error,
        object: object.identity.clone(),
        path: refusal.path.to_owned(),
        place: object.place(refusal.path),
        message: refusal.message,
        why: format!("the API server refuses this {}", object.identity.kind),
        advice: refusal.advice,
    }
}

fn duplicate_fault(object: &Object, duplicate: &Duplicate) -> Fault {
    let Duplicate {
        key,
        pointer,
        ignored,
    } = duplicate;
    // The lines of a rendered object are not those that a person edits.
    let advice = match object.origin {
        None => format!("remove the `{key}` in line {ignored}, or this one"),
        Some(_) => format!("remove one `{key}`"),
    };

    Fault {
        code: Fault::DUPLICATE_KEY,
        level: Level::Warning,
        object: object.identity.clone(),
        path: pointer.clone(),
        place: object.place(pointer),
        message: format!("`{key}` is set twice; kubectl uses only the last value"),
        why: "the other value has no effect, and kustomize refuses the file".to_owned(),
        advice,
    }
}

/// Returns the annotations of Quorate in the metadata of an object, and in its pod template.
fn annotations(object: &Object) -> Vec<Annotation> {
    const OWN: &str = "metadata";

    let value = object.value();
    let root = Node::root(&value);
    // A pod has no template.
    let template = pod_paths(group(&value), &object.identity.kind)
        .map(|paths| paths.metadata)
        .filter(|metadata| *metadata != OWN);

    let mut found = Vec::new();
    for metadata in iter::once(OWN).chain(template) {
        let annotations = root
            .value_at(metadata)
            .and_then(|metadata| metadata.get("annotations")?.as_object());
        let keys = annotations.into_iter().flat_map(Map::keys);
        for key in keys.filter(|key| key.starts_with(ANNOTATION_PREFIX)) {
            let path = Path::fields(metadata)
                .field("annotations")
                .key(key)
                .pointer();
            found.push(Annotation {
                key: key.clone(),
                is_on_pods: metadata != OWN,
                object: object.identity.clone(),
                place: object.place(&path),
                path,
            });
        }
    }
    found
}

/// Gives the variables in an object their defaults. Returns the object with the variables, if it had any.
fn use_defaults(value: &mut Value) -> Option<Arc<Value>> {
    let written = value.clone();
    substitute(value);
    (written != *value).then(|| Arc::new(as_stored(written)))
}

/// Replaces each value `${NAME:=default}` by the default, as Flux does if nothing sets the variable (`postBuild.substitute`).
fn substitute(value: &mut Value) {
    match value {
        Value::Array(items) => items.iter_mut().for_each(substitute),
        Value::Object(fields) => fields.values_mut().for_each(substitute),
        Value::String(text) => {
            let variable = text
                .strip_prefix("${")
                .and_then(|rest| rest.strip_suffix('}'));
            let default =
                variable.and_then(|name| name.split_once(":=").or_else(|| name.split_once(":-")));
            if let Some((_, default)) = default.filter(|(_, default)| !default.contains('$')) {
                *value = scalar(default);
            }
        }
        _ => {}
    }
}

/// Returns whether the object is a patch: a workload without pods, or without a selector and images, or a definition or configuration
/// without content, or a deployer without a source. The API server refuses most of them.
fn is_patch(object: &Value) -> bool {
    let (group, kind) = (group(object), text_of(object, "kind"));
    match kind {
        "CustomResourceDefinition" => return object["spec"]["group"].is_null(),
        "Kustomization" if group == "kustomize.toolkit.fluxcd.io" => {
            return object["spec"]["sourceRef"].is_null() && object["spec"]["path"].is_null();
        }
        "MutatingWebhookConfiguration" | "ValidatingWebhookConfiguration" => {
            return object.get("webhooks").is_none();
        }
        _ => {}
    }
    if !matches!(group, "apps" | "extensions") || !refused::is_workload(object) {
        return false;
    }
    let spec = &object["spec"];
    let containers = spec["template"]["spec"]["containers"].as_array();
    let has_image = containers
        .into_iter()
        .flatten()
        .any(|container| container.get("image").is_some());
    spec["template"].is_null() || spec["selector"].is_null() && !has_image
}
