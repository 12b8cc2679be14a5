//! The changes that a deployer makes to objects before it applies them: namespaces, metadata, patches and variables.

use std::path::{Path, PathBuf};
use std::sync::{Arc, Mutex, PoisonError};

use serde_json::Value;

use crate::kustomize::edit;
use crate::kustomize::file::Kustomization;
use crate::kustomize::origin::{follow, operation};
use crate::kustomize::patch::patch;
use crate::model::fault::Fault;
use crate::model::inflated::InflatedChart;
use crate::model::json::{self, is_namespaced, is_set, list, mapping, text};
use crate::model::object::{Object, Origin, Written};
use crate::model::paths::absolute;
use crate::model::place::Place;
use crate::model::reason::{Cause, Reason};
use crate::read::stored::{as_stored, identity};
use crate::releases::fields::spoken;
use crate::releases::flux::variables::Variables;
use crate::releases::values::Block;

/// An object on its way through the patches.
#[derive(Clone)]
struct Patched {
    /// Its position before the patches. `None` if a component adds it.
    position: Option<usize>,
    value: Arc<Value>,
}

/// The changes that one object, such as a `Kustomization` of Flux, makes to those that it deploys.
pub(super) struct Changes {
    pub(super) by: Arc<Object>,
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
    /// The faults that its variables have caused so far.
    faults: Mutex<Vec<Fault>>,
}

/// The fields that Flux has in common with kustomize.
const FIELDS: [&str; 6] = [
    "patches",
    "images",
    "namePrefix",
    "nameSuffix",
    "components",
    "ignoreMissingComponents",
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
            faults: Mutex::default(),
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

    pub(super) fn with_variables(self, variables: Option<Variables>) -> Self {
        Self { variables, ..self }
    }

    /// Adds the patches and the like in a field of the deployer, as Flux names them.
    pub(super) fn with_kustomize(self, pointer: &str, value: &Value) -> Self {
        let mut fields: Value = FIELDS
            .iter()
            .map(|key| (*key, value[key].clone()))
            .collect();

        // Older versions of Flux have these patches as objects, where kustomize has texts.
        fields["patchesStrategicMerge"] = list(value, "/patchesStrategicMerge")
            .iter()
            .map(|patch| format!("{patch}\n"))
            .collect();
        let operations = |item: &Value| serde_json::json!({ "target": item["target"], "patch": item["patch"].to_string() });
        fields["patchesJson6902"] = list(value, "/patchesJson6902")
            .iter()
            .map(operations)
            .collect();
        self.with_edits(pointer, fields)
    }

    /// Adds fields of a kustomization, which the field at `pointer` of the deployer stands for.
    pub(super) fn with_edits(mut self, pointer: &str, mut fields: Value) -> Self {
        if fields["ignoreMissingComponents"].take() == true
            && let Some(components) = fields["components"].as_array_mut()
        {
            components.retain(|path| self.folder.join(path.as_str().unwrap_or_default()).exists());
        }

        if let Some(fields) = fields.as_object_mut() {
            fields.retain(|_, value| is_set(value));
        }
        if is_set(&fields) {
            self.kustomize.push((pointer.to_owned(), fields));
        }
        self
    }

    /// Returns whether there are patches, labels or the like.
    pub(super) fn has_any(&self) -> bool {
        !self.kustomize.is_empty() || is_set(&self.metadata)
    }

    /// Returns whether a kustomization in the folder must be built with these changes in it.
    /// A namespace alone can be set afterwards, unless a later step of the build reads it.
    pub(super) fn needs_build(&self) -> bool {
        let reads_namespace = |own: Kustomization| {
            ["replacements", "vars", "helmCharts", "transformers"]
                .iter()
                .any(|key| !own.list(key).is_empty())
        };
        !self.kustomize.is_empty()
            || self.forced_namespace().is_some()
                && Kustomization::read(&self.folder).is_some_and(reads_namespace)
    }

    /// Returns the folders of the components that it adds.
    pub(super) fn components(&self) -> impl Iterator<Item = PathBuf> {
        let paths = self
            .kustomize
            .iter()
            .flat_map(|(_, fields)| json::texts(fields, "/components"));
        paths.map(|path| absolute(&self.folder.join(path)))
    }

    /// Returns the namespace that replaces that of all objects.
    fn forced_namespace(&self) -> Option<&str> {
        let (_, name) = self.namespace.as_ref().filter(|_| !self.keeps_namespaces)?;
        Some(name)
    }

    /// Returns a kustomization with the fields of the deployer in it.
    pub(super) fn written_into(&self, kustomization: &Value) -> Value {
        let mut edited = kustomization.clone();
        for (_, fields) in &self.kustomize {
            edit::write(&mut edited, fields);
        }
        if let Some(namespace) = self.forced_namespace() {
            edit::write(&mut edited, &serde_json::json!({ "namespace": namespace }));
        }
        edited
    }

    /// Returns the faults that the variables have caused since the last call.
    pub(super) fn take_faults(&self) -> Vec<Fault> {
        std::mem::take(&mut self.faults.lock().unwrap_or_else(PoisonError::into_inner))
    }

    /// Returns the name of the deployer, such as `Application zk`.
    pub(super) fn name(&self) -> String {
        let by = &self.by.identity;
        format!("{} {}", by.kind, by.name.as_deref().unwrap_or_default())
    }

    /// Returns the objects as they are applied. They belong to the input `home`.
    ///
    /// If kustomize fails, the objects lack its changes, and `failures` says so.
    pub(super) fn apply(
        self: &Arc<Self>,
        objects: &[Arc<Object>],
        home: usize,
        failures: &mut Vec<Reason>,
    ) -> Vec<Arc<Object>> {
        let written = self.written(objects);
        let mut patched = unpatched(&written);
        for (pointer, fields) in &self.kustomize {
            match self.patch(&patched, fields) {
                Ok(result) => patched = result,
                Err(error) => {
                    let field = spoken(pointer);
                    let text = format!("its objects lack the changes in {field}: {error}");
                    failures.push(Reason::new(Cause::KustomizeFails, text));
                }
            }
        }
        self.finish(objects, Some(&written), patched, home)
    }

    /// Does the same as [`Self::apply`] for the objects of a kustomization that had the fields of the deployer in it.
    pub(super) fn apply_after_build(
        self: &Arc<Self>,
        objects: &[Arc<Object>],
        home: usize,
    ) -> Vec<Arc<Object>> {
        self.finish(objects, None, unpatched(&self.written(objects)), home)
    }

    /// Returns the values of objects as the deployer reads them.
    fn written(&self, objects: &[Arc<Object>]) -> Vec<Arc<Value>> {
        // Flux knows the values of the variables, so their defaults may not count.
        let value = |object: &Arc<Object>| match (&object.with_variables, &self.variables) {
            (Some(written), Some(_)) => Arc::clone(written),
            _ => object.value(),
        };
        objects.iter().map(value).collect()
    }

    /// Gives patched objects their namespace, their metadata and their variables. `written` has their values before the patches, if these are known.
    fn finish(
        self: &Arc<Self>,
        objects: &[Arc<Object>],
        written: Option<&[Arc<Value>]>,
        patched: Vec<Patched>,
        home: usize,
    ) -> Vec<Arc<Object>> {
        let mut applied = Vec::new();
        for object in patched {
            let (position, patched) = (object.position, object.value);
            // Without a position, a component of the deployer adds the object.
            let object = position.map_or(&self.by, |position| &objects[position]);
            let before =
                written.map(|written| position.map_or(&patched, |position| &written[position]));

            let placed = self.place_in_namespace(&patched);
            let value = self.fill_variables(&placed);
            let is_replaced = !Arc::ptr_eq(&placed, &value);
            let is_patched = before.is_none_or(|before| !Arc::ptr_eq(before, &patched));
            let has_defaults = self.variables.is_some() && object.with_variables.is_some();
            if position.is_some()
                && object.input == home
                && !is_patched
                && !has_defaults
                && Arc::ptr_eq(&patched, &value)
            {
                applied.push(Arc::clone(object));
                continue;
            }

            let Ok(identity) = identity(&value) else {
                continue;
            };
            let changed = Changed {
                object: Arc::clone(object),
                changes: Arc::clone(self),
                is_edited: is_patched || is_replaced,
                before: before.cloned(),
                patched,
            };
            let changed = Object {
                input: home,
                faults: position.map(|_| object.faults.clone()).unwrap_or_default(),
                origin: Some(Box::new(changed)),
                ..object.creates(identity, value)
            };

            if let Some(variables) = self.variables.as_ref().filter(|_| is_replaced) {
                let mut faults = self.faults.lock().unwrap_or_else(PoisonError::into_inner);
                for mut fault in variables.faults(&changed, &placed) {
                    fault.place = object.place(&fault.path);
                    faults.push(fault);
                }
            }
            applied.push(Arc::new(changed));
        }
        applied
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
    fn place_in_namespace(&self, value: &Arc<Value>) -> Arc<Value> {
        let namespace = self.namespace.as_ref().map(|(_, name)| name.as_str());
        let is_new = |name: &&str| {
            let own = text(value, "/metadata/namespace");
            own.is_none_or(|own| !self.keeps_namespaces && own != *name) && is_namespaced(value)
        };
        let namespace = namespace.filter(is_new);
        if namespace.is_none() && self.metadata.is_null() {
            return Arc::clone(value);
        }
        let mut value = Value::clone(value);
        if let (Some(name), Some(metadata)) = (namespace, mapping(&mut value, ["metadata"])) {
            metadata.insert("namespace".to_owned(), name.into());
        }
        for field in ["labels", "annotations"] {
            if let Some(more) = self.metadata[field].as_object()
                && let Some(own) = mapping(&mut value, ["metadata", field])
            {
                own.extend(more.clone());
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
        let is_for = |object: &Patched| {
            let is_kind = |kind: &str| object.value["kind"] == kind;
            !only_patches || kinds.iter().any(|kind| kind.as_deref().is_none_or(is_kind))
        };
        let (chosen, others): (Vec<_>, Vec<_>) = objects.iter().cloned().partition(is_for);
        let values: Vec<_> = chosen
            .iter()
            .map(|object| Value::clone(&object.value))
            .collect();

        let mut patched = Vec::new();
        for (index, value) in patch(&values, &fields, &self.folder)? {
            patched.push(match index.and_then(|index| chosen.get(index)) {
                // Later steps tell an unchanged value by its address.
                Some(before) if *before.value == value => before.clone(),
                before => Patched {
                    position: before.and_then(|before| before.position),
                    value: Arc::new(as_stored(value)),
                },
            });
        }
        Ok([patched, others].concat())
    }

    /// Returns the place in a patch that sets a field of the object `value`.
    ///
    /// If it `must_be_equal`, only a patch with the same value as the object counts.
    fn place_in_patch(&self, value: &Value, pointer: &str, must_be_equal: bool) -> Option<Place> {
        let mut best = None;
        for (above, fields) in &self.kustomize {
            for (index, patch) in list(fields, "/patches").iter().enumerate() {
                let Some(text) = patch.get("patch").and_then(Value::as_str) else {
                    continue;
                };
                if kind_of(patch).is_some_and(|kind| value["kind"] != kind.as_str()) {
                    continue;
                }
                if must_be_equal && !sets_same(patch, value, pointer) {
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

    /// Returns the place in the deployer that sets a field of an object which was built with its fields.
    fn place_in_build(&self, value: &Value, pointer: &str) -> Option<Place> {
        let is_count =
            |item: &Value| is_named(item, value) && item["count"] == value["spec"]["replicas"];
        let edits = self.kustomize.iter();
        let count = edits
            .filter(|_| pointer == "/spec/replicas")
            .find_map(|(above, fields)| {
                let index = list(fields, "/replicas").iter().position(is_count)?;
                Some(self.by.place(&format!("{above}/replicas/{index}")))
            });
        count.or_else(|| self.place_in_patch(value, pointer, true))
    }
}

fn unpatched(values: &[Arc<Value>]) -> Vec<Patched> {
    let unpatched = |(position, value)| Patched {
        position: Some(position),
        value,
    };
    values.iter().cloned().enumerate().map(unpatched).collect()
}

/// Returns whether the `name` in a target can be that of an object, which may have got a prefix since.
fn is_named(target: &Value, object: &Value) -> bool {
    let own = json::name(object);
    text(target, "/name")
        .is_none_or(|name| own.contains(name) || name.contains(['*', '|', '[', '(']))
}

/// Returns whether an item of `patches` is for an object, and gives a field the value that the object has.
fn sets_same(patch: &Value, object: &Value, pointer: &str) -> bool {
    let content = text(patch, "/patch")
        .and_then(json::parse)
        .unwrap_or_default();
    let own = object.pointer(pointer);
    // Patches repeat these fields to name their object.
    let is_identity = ["", "/apiVersion", "/kind", "/metadata/name"].contains(&pointer);
    if own.is_none()
        || is_identity
        || !is_named(patch.get("target").unwrap_or(&content["metadata"]), object)
    {
        return false;
    }

    match content.as_array() {
        Some(operations) => operations.iter().any(|operation| {
            let below = text(operation, "/path").and_then(|path| pointer.strip_prefix(path));
            below.and_then(|below| operation["value"].pointer(below)) == own
        }),
        None => Some(follow(object, &content, pointer).value) == own,
    }
}

/// Returns the kind of the objects that a patch is for. `None`: it can be for several.
fn kind_of(patch: &Value) -> Option<String> {
    let is_plain = |kind: &String| kind.chars().all(|letter| letter.is_ascii_alphanumeric());
    let kind = |value: &Value| Some(value["kind"].as_str()?.to_owned());
    match patch.get("target") {
        Some(target) => kind(target).filter(is_plain),
        None => kind(&json::first(patch["patch"].as_str()?)),
    }
}

/// Returns whether Flux leaves the variables in an object as they are.
fn is_left_out(object: &Value) -> bool {
    const KEY: &str = "kustomize.toolkit.fluxcd.io/substitute";
    let metadata = &object["metadata"];
    metadata["labels"][KEY] == "disabled" || metadata["annotations"][KEY] == "disabled"
}

/// An object as something like Flux has changed it.
struct Changed {
    /// The object before.
    object: Arc<Object>,
    changes: Arc<Changes>,
    /// The value before the patches. `None` if they were a part of its build.
    before: Option<Arc<Value>>,
    /// The value before the variables were replaced.
    patched: Arc<Value>,
    /// Whether patches or variables changed it.
    is_edited: bool,
}

impl Origin for Changed {
    fn place(&self, _: &Object, pointer: &str) -> Place {
        let changes = &self.changes;
        let text = self.patched.pointer(pointer).and_then(Value::as_str);
        if let Some(place) = text.and_then(|text| changes.variables.as_ref()?.place(text)) {
            return place;
        }
        if let (Some((field, _)), "/metadata/namespace") = (&changes.namespace, pointer) {
            return changes.by.place(field);
        }
        let Some(before) = &self.before else {
            let place = self.changes.place_in_build(&self.patched, pointer);
            return place.unwrap_or_else(|| self.object.place(pointer));
        };
        if Arc::ptr_eq(before, &self.patched) {
            return self.object.place(pointer);
        }
        let followed = follow(&self.patched, before, pointer);
        let own = self.patched.pointer(pointer);
        if own.is_none_or(|value| value == followed.value) {
            return self.object.place(pointer);
        }
        let place = changes.place_in_patch(&self.patched, pointer, false);
        place.unwrap_or_else(|| self.object.place(&followed.pointer))
    }

    fn layers(&self, _: &Object) -> Vec<Written> {
        self.object.layers()
    }

    fn inflated_by(&self) -> Option<(&InflatedChart, &manifest::Document)> {
        self.object.origin.as_ref()?.inflated_by()
    }

    fn document(&self) -> Option<usize> {
        self.object.document().filter(|_| !self.is_edited)
    }

    fn is_partial(&self) -> bool {
        self.object.has_unknown_neighbours()
    }
}
