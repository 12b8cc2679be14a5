//! The changes that Flux makes to objects before it applies them: namespaces, metadata, patches and variables.

use std::path::{Path, PathBuf};
use std::sync::Arc;

use cluster::resources::Resources;
use serde_json::{Map, Value};

use crate::kustomize::origin::{follow, operation};
use crate::kustomize::patch::patch;
use crate::model::note::{Note, NoteKind};
use crate::model::object::{Object, Origin};
use crate::model::place::Place;
use crate::read::stored::{as_stored, identity};
use crate::releases::directory::Directory;
use crate::releases::values::Block;
use crate::releases::variables::Variables;

/// An object on its way through the patches.
#[derive(Clone)]
struct Patched {
    /// Its position before the patches. `None` if a component adds it.
    position: Option<usize>,
    value: Arc<Value>,
}

/// The changes that one object, such as a `Kustomization` of Flux, makes to those that it deploys.
pub(super) struct Changes {
    by: Arc<Object>,
    /// The field with the namespace for all objects, and its value.
    namespace: Option<(String, String)>,
    /// Whether objects with a namespace keep it.
    keeps_namespaces: bool,
    /// The labels and annotations that all objects get.
    metadata: Value,
    /// The fields that kustomize understands, such as `patches`, with the pointer to the field that has them.
    kustomize: Vec<(String, Value)>,
    /// The folder to which their paths are relative.
    folder: PathBuf,
    variables: Option<Variables>,
    /// The files that it deploys.
    pub(super) directory: Directory,
}

/// The fields of a deployer that kustomize understands, too.
const FIELDS: [&str; 5] = [
    "patches",
    "images",
    "namePrefix",
    "nameSuffix",
    "components",
];

impl Changes {
    pub(super) fn new(by: &Arc<Object>, folder: &Path) -> Self {
        Self {
            by: Arc::clone(by),
            namespace: None,
            keeps_namespaces: false,
            metadata: Value::Null,
            kustomize: Vec::new(),
            folder: folder.to_owned(),
            variables: None,
            directory: Directory::default(),
        }
    }

    pub(super) fn with_namespace(self, field: &str, namespace: Option<&str>) -> Self {
        Self {
            namespace: namespace.map(|name| (field.to_owned(), name.to_owned())),
            ..self
        }
    }

    /// Lets objects with a namespace keep it.
    pub(super) fn keeping_namespaces(self) -> Self {
        Self {
            keeps_namespaces: true,
            ..self
        }
    }

    pub(super) fn with_metadata(self, metadata: Option<&Value>) -> Self {
        Self {
            metadata: metadata.cloned().unwrap_or_default(),
            ..self
        }
    }

    pub(super) fn with_directory(self, directory: Directory) -> Self {
        Self { directory, ..self }
    }

    pub(super) fn with_variables(self, variables: Option<Variables>) -> Self {
        Self { variables, ..self }
    }

    /// Adds the patches and the like in a field of the deployer.
    pub(super) fn with_kustomize(mut self, pointer: &str, value: &Value) -> Self {
        let fields = FIELDS
            .iter()
            .filter_map(|field| Some(((*field).to_owned(), value.get(field)?.clone())));
        let fields: Map<String, Value> = fields.collect();
        if !fields.is_empty() {
            self.kustomize
                .push((pointer.to_owned(), Value::Object(fields)));
        }
        self
    }

    /// Returns whether there are patches or the like.
    pub(super) fn has_any(&self) -> bool {
        !self.kustomize.is_empty()
    }

    /// Returns the name of the deployer, such as `Application zk`.
    pub(super) fn name(&self) -> String {
        let by = &self.by.identity;
        format!("{} {}", by.kind, by.name.as_deref().unwrap_or_default())
    }

    /// Returns a note about the deployer.
    pub(super) fn note(&self, message: String) -> Note {
        let object = Some(self.by.identity.clone());
        Note {
            kind: NoteKind::NotJudged,
            place: self.by.place(""),
            object,
            message,
        }
    }

    /// Returns the objects as they are applied. They belong to the input `home`.
    ///
    /// If kustomize fails, the objects lack its changes, and `notes` says so.
    pub(super) fn apply(
        self: &Arc<Self>,
        objects: &[Arc<Object>],
        home: usize,
        notes: &mut Vec<String>,
    ) -> Vec<Arc<Object>> {
        let written: Vec<Arc<Value>> = objects.iter().map(|object| object.value()).collect();
        let in_namespace = objects
            .iter()
            .zip(&written)
            .map(|(object, value)| self.place_in_namespace(object, value));
        let in_namespace: Vec<Arc<Value>> = in_namespace.collect();

        let mut applied = Vec::new();
        for Patched {
            position,
            value: patched,
        } in self.apply_patches(&in_namespace, notes)
        {
            let value = self.fill_variables(&patched);
            let (object, before) = match position {
                Some(position) => (&objects[position], &in_namespace[position]),
                // A component of the deployer adds the object.
                None => (&self.by, &patched),
            };

            let is_unchanged =
                position.is_some_and(|position| Arc::ptr_eq(&written[position], &value));
            if is_unchanged && object.input == home {
                applied.push(Arc::clone(object));
                continue;
            }

            let Ok(identity) = identity(&value) else {
                continue;
            };
            let changed = Changed {
                object: Arc::clone(object),
                changes: Arc::clone(self),
                is_edited: !Arc::ptr_eq(before, &value),
                before: Arc::clone(before),
                patched,
            };
            applied.push(Arc::new(Object {
                input: home,
                faults: position.map(|_| object.faults.clone()).unwrap_or_default(),
                origin: Some(Box::new(changed)),
                ..object.creates(identity, value)
            }));
        }
        applied
    }

    /// Applies all patches and the like. For each field that kustomize refuses, it adds a note.
    fn apply_patches(&self, values: &[Arc<Value>], notes: &mut Vec<String>) -> Vec<Patched> {
        let unpatched = |(position, value)| Patched {
            position: Some(position),
            value,
        };
        let mut objects: Vec<Patched> = values.iter().cloned().enumerate().map(unpatched).collect();

        for (pointer, fields) in &self.kustomize {
            match self.patch(&objects, fields) {
                Ok(patched) => objects = patched,
                Err(reason) => {
                    let field = pointer.trim_start_matches('/').replace('/', ".");
                    notes.push(format!("judged without the changes in {field}: {reason}"));
                }
            }
        }
        objects
    }

    /// Returns the value with its variables replaced.
    fn fill_variables(&self, value: &Arc<Value>) -> Arc<Value> {
        let variables = self.variables.as_ref().filter(|_| !is_left_out(value));
        match variables.and_then(|variables| variables.fill(value)) {
            Some(filled) => Arc::new(as_stored(filled)),
            None => Arc::clone(value),
        }
    }

    /// Returns the value of an object with the namespace and the metadata that all objects get.
    fn place_in_namespace(&self, object: &Object, value: &Arc<Value>) -> Arc<Value> {
        // Flux knows the values of the variables, so their defaults may not count.
        let value = object
            .with_variables
            .as_ref()
            .filter(|_| self.variables.is_some())
            .unwrap_or(value);
        let text = |key: &str| value.get(key).and_then(Value::as_str).unwrap_or_default();
        let is_namespaced = || {
            Resources::built_in()
                .resolve(text("apiVersion"), text("kind"), true)
                .namespaced
        };
        let namespace = self.namespace.as_ref().filter(|_| is_namespaced());
        let is_set = |(_, name): &&(String, String)| match value.pointer("/metadata/namespace") {
            Some(own) => !self.keeps_namespaces && own != name,
            None => true,
        };
        let namespace = namespace.filter(is_set);
        if namespace.is_none() && self.metadata.is_null() {
            return Arc::clone(value);
        }
        let mut value = Value::clone(value);
        if let Some(metadata) = value.get_mut("metadata").and_then(Value::as_object_mut) {
            metadata
                .extend(namespace.map(|(_, name)| ("namespace".to_owned(), name.as_str().into())));
            for field in ["labels", "annotations"] {
                let Some(more) = self.metadata.get(field).and_then(Value::as_object) else {
                    continue;
                };
                let own = metadata
                    .entry(field)
                    .or_insert_with(|| Value::Object(Map::new()));
                own.as_object_mut()
                    .into_iter()
                    .for_each(|own| own.extend(more.clone()));
            }
        }
        Arc::new(value)
    }

    /// Applies patches and the like to the objects that they can be for.
    fn patch(&self, objects: &[Patched], fields: &Value) -> Result<Vec<Patched>, String> {
        let only_patches = fields
            .as_object()
            .is_some_and(|fields| fields.keys().all(|field| field == "patches"));
        let mut fields = fields.clone();
        let mut kinds = Vec::new();
        if let Some(patches) = fields.get_mut("patches").and_then(Value::as_array_mut) {
            let exists = |kind: &str| objects.iter().any(|object| object.value["kind"] == kind);
            patches.retain(|patch| kind_of(patch).is_none_or(|kind| exists(&kind)));
            kinds = patches.iter().map(kind_of).collect();
            if patches.is_empty() && only_patches {
                return Ok(objects.to_vec());
            }
        }

        // kustomize is slow with many objects, so it gets only those of the kinds that are patched.
        let is_for = |value: &Value| {
            !only_patches
                || kinds.iter().any(|kind| {
                    kind.as_ref()
                        .is_none_or(|kind| value["kind"] == kind.as_str())
                })
        };
        let (chosen, others): (Vec<_>, Vec<_>) = objects
            .iter()
            .cloned()
            .partition(|object| is_for(&object.value));
        let values: Vec<Value> = chosen
            .iter()
            .map(|object| Value::clone(&object.value))
            .collect();

        let patched = patch(&values, &fields, &self.folder)?.into_iter();
        let patched =
            patched.map(
                |(index, value)| match index.and_then(|index| chosen.get(index)) {
                    // Later steps tell an unchanged value by its address.
                    Some(before) if *before.value == value => before.clone(),
                    before => Patched {
                        position: before.and_then(|before| before.position),
                        value: Arc::new(as_stored(value)),
                    },
                },
            );
        Ok(patched.chain(others).collect())
    }

    /// Returns the place in a patch that sets a field of the object `value`.
    fn place_in_patch(&self, value: &Value, pointer: &str) -> Option<Place> {
        let mut best = None;
        for (above, fields) in &self.kustomize {
            for (index, patch) in fields
                .get("patches")
                .and_then(Value::as_array)
                .into_iter()
                .flatten()
                .enumerate()
            {
                let Some(text) = patch.get("patch").and_then(Value::as_str) else {
                    continue;
                };
                if kind_of(patch).is_some_and(|kind| value["kind"] != kind.as_str()) {
                    continue;
                }
                let documents = manifest::parse("", text.as_bytes()).documents;
                let found = match documents.first() {
                    Some(document) => {
                        let followed = follow(value, &document.value, pointer);
                        Some((followed.depth, document.locate(&followed.pointer)))
                    }
                    None => operation(text, pointer),
                };
                // Of several patches, the last one counts.
                let Some((depth, location)) = found.filter(|(depth, _)| *depth > 0) else {
                    continue;
                };
                if best.as_ref().is_none_or(|(other, _)| depth >= *other) {
                    let field = format!("{above}/patches/{index}/patch");
                    let place =
                        Block::of(&self.by, &field, text).place(&self.by, &field, Some(location));
                    best = Some((depth, place));
                }
            }
        }
        best.map(|(_, place)| place)
    }
}

/// Returns the kind of the objects that a patch is for. `None`: it can be for several.
fn kind_of(patch: &Value) -> Option<String> {
    let is_plain = |kind: &String| kind.chars().all(|letter| letter.is_ascii_alphanumeric());
    if let Some(target) = patch.get("target") {
        return target
            .get("kind")?
            .as_str()
            .map(str::to_owned)
            .filter(is_plain);
    }
    let text = patch.get("patch")?.as_str()?;
    let document = manifest::parse("", text.as_bytes())
        .documents
        .into_iter()
        .next()?;
    document.value.get("kind")?.as_str().map(str::to_owned)
}

/// Returns whether Flux leaves the variables in an object as they are.
fn is_left_out(object: &Value) -> bool {
    let text = |field: &str| {
        object.pointer(&format!(
            "/metadata/{field}/kustomize.toolkit.fluxcd.io~1substitute"
        ))
    };
    ["labels", "annotations"]
        .iter()
        .any(|field| text(field).is_some_and(|value| value == "disabled"))
}

/// An object as something like Flux has changed it.
struct Changed {
    /// The object before.
    object: Arc<Object>,
    changes: Arc<Changes>,
    /// The value before the patches.
    before: Arc<Value>,
    /// The value before the variables were replaced.
    patched: Arc<Value>,
    /// Whether patches or variables changed it.
    is_edited: bool,
}

impl Origin for Changed {
    fn place(&self, _: &Object, pointer: &str) -> Place {
        let Changes {
            by,
            namespace,
            variables,
            ..
        } = &*self.changes;
        let text = self.patched.pointer(pointer).and_then(Value::as_str);
        if let Some(place) = text.and_then(|text| variables.as_ref()?.place(text)) {
            return place;
        }
        if let (Some((field, _)), "/metadata/namespace") = (namespace, pointer) {
            return by.place(field);
        }
        if Arc::ptr_eq(&self.before, &self.patched) {
            return self.object.place(pointer);
        }
        let followed = follow(&self.patched, &self.before, pointer);
        let is_same = self
            .patched
            .pointer(pointer)
            .is_none_or(|value| value == followed.value);
        let patched = if is_same {
            None
        } else {
            self.changes.place_in_patch(&self.patched, pointer)
        };
        patched.unwrap_or_else(|| {
            self.object
                .place(if is_same { pointer } else { &followed.pointer })
        })
    }

    fn layers(&self, _: &Object) -> Vec<crate::model::object::Written> {
        self.object.layers()
    }

    fn document(&self) -> Option<usize> {
        self.object.document().filter(|_| !self.is_edited)
    }
}
