//! Puts kustomizations together without kustomize, where both give the same objects. To start a program takes longer than this.

use std::collections::HashSet;
use std::fs;
use std::path::{Path, PathBuf};

use cluster::resources::removed;
use serde_json::{Value, json};
use workload::kind::{pod_paths, split_api_version};

use crate::kustomize::file::{Kustomization, ORIGIN};
use crate::kustomize::generate;
use crate::kustomize::transform::{self, Resource};
use crate::model::json::{first, is_namespaced, mapping, text_of};
use crate::model::object::KindFilter;
use crate::model::unsaved;

/// The fields of a kustomization that this file understands.
const KNOWN: [&str; 20] = [
    "apiVersion",
    "kind",
    "metadata",
    "resources",
    "components",
    "namespace",
    "commonLabels",
    "labels",
    "commonAnnotations",
    "images",
    "replicas",
    "patches",
    "patchesJson6902",
    "patchesStrategicMerge",
    "configMapGenerator",
    "secretGenerator",
    "generatorOptions",
    "configurations",
    "namePrefix",
    "nameSuffix",
];

/// The most kustomizations inside each other.
const DEPTH: usize = 16;

/// The objects of a kustomization.
struct Objects {
    all: Vec<(Resource, PathBuf)>,
    /// Chooses the custom resources whose fields matter.
    custom_resources: KindFilter,
}

/// Returns the objects of the kustomization in a folder, as kustomize writes them. The paths of their files are relative to `root`.
///
/// `None`: only kustomize can build it. If no object is one that Quorate judges, changes to them do not matter.
pub(crate) fn build(
    folder: &Path,
    reads_all: bool,
    root: &Path,
    custom_resources: KindFilter,
) -> Option<Vec<u8>> {
    let top = Kustomization::read(folder)?;
    build_from(&top, reads_all, root, custom_resources)
}

/// Returns the same as [`build`], for a kustomization that a deployer may have edited.
pub(crate) fn build_from(
    top: &Kustomization,
    reads_all: bool,
    root: &Path,
    custom_resources: KindFilter,
) -> Option<Vec<u8>> {
    let mut objects = Objects::new(custom_resources);
    objects.add(top, top.is_component(), reads_all, DEPTH)?;
    let mut seen = HashSet::new();
    let mut text = Vec::new();
    for (resource, file) in objects.all {
        let mut object = resource.value;
        let field = |pointer: &str| Some(object.pointer(pointer)?.as_str()?.to_owned());
        let (name, namespace) = (field("/metadata/name")?, field("/metadata/namespace"));
        // Kustomize refuses a second object of the same name.
        if !seen.insert((field("/kind")?, namespace, name)) {
            return None;
        }
        let origin = json!({ "path": file.strip_prefix(root).unwrap_or(&file).to_str()? });
        let annotations = mapping(&mut object, ["metadata", "annotations"])?;
        annotations.insert(ORIGIN.to_owned(), origin.to_string().into());
        text.extend_from_slice(b"---\n");
        serde_json::to_writer(&mut text, &object).ok()?;
        text.push(b'\n');
    }
    Some(text)
}

impl Objects {
    fn new(custom_resources: KindFilter) -> Self {
        Self {
            all: Vec::new(),
            custom_resources,
        }
    }

    /// Adds the objects of the kustomization in a folder. `None`: only kustomize can build it.
    fn add(
        &mut self,
        kustomization: &Kustomization,
        is_component: bool,
        reads_all: bool,
        depth: usize,
    ) -> Option<()> {
        let folder = kustomization.folder();
        let fields = kustomization.value().as_object().filter(|_| depth > 0)?;
        if kustomization.is_component() != is_component
            || !fields.keys().all(|key| KNOWN.contains(&key.as_str()))
            || !has_known_items(kustomization)
        {
            return None;
        }
        // Kustomize refuses patches and other files from elsewhere.
        let is_elsewhere = |part: &PathBuf| part.is_file() && !part.starts_with(folder);
        if !reads_all && kustomization.parts().iter().any(is_elsewhere) {
            return None;
        }
        let mut configurations = kustomization.list("configurations").iter();
        if !configurations.all(|file| only_names_references(folder, file)) {
            return None;
        }
        for resource in kustomization.list("resources") {
            let path = fs::canonicalize(folder.join(resource.as_str()?)).ok()?;
            if path.is_dir() {
                // The changes of one base are not for the objects of another.
                let mut base = Self::new(self.custom_resources);
                base.add(&Kustomization::read(&path)?, false, reads_all, depth - 1)?;
                self.all.append(&mut base.all);
            } else if reads_all || path.starts_with(folder) {
                self.all.extend(read(&path)?);
            } else {
                return None;
            }
        }
        for (key, kind) in [
            ("configMapGenerator", "ConfigMap"),
            ("secretGenerator", "Secret"),
        ] {
            for item in kustomization.list(key) {
                let object = generate::object(kind, folder, item)?;
                self.generate(object, item, &kustomization.file)?;
            }
        }
        for component in kustomization.list("components") {
            let path = fs::canonicalize(folder.join(component.as_str()?)).ok()?;
            self.add(&Kustomization::read(&path)?, true, reads_all, depth - 1)?;
        }
        self.change(folder, kustomization)
    }

    /// Adds a `ConfigMap` or a `Secret`, or changes that of another kustomization.
    fn generate(&mut self, new: Value, item: &Value, file: &Path) -> Option<()> {
        let key = generate::data_field(new["kind"].as_str()?);
        let behavior = item["behavior"].as_str().unwrap_or("create");
        if behavior == "create" {
            self.all.push((Resource::new(new), file.to_owned()));
            return Some(());
        }
        let mut objects = self.all.iter_mut().map(|(object, _)| object);
        let old = objects.find(|object| object.is_named(&new))?;
        let data = mapping(&mut old.value, [key])?;
        if behavior == "replace" {
            data.clear();
        }
        data.extend(new[key].as_object().cloned().unwrap_or_default());
        Some(())
    }

    /// Changes the objects, in the order of kustomize.
    ///
    /// Source: `configureBuiltinTransformers` in `api/internal/target/kusttarget_configplugin.go`.
    fn change(&mut self, folder: &Path, kustomization: &Kustomization) -> Option<()> {
        let field = |key: &str| Some(&kustomization.value()[key]).filter(|it| !it.is_null());
        let patches = ["patchesStrategicMerge", "patches"].map(|key| kustomization.list(key));
        for item in patches.into_iter().flatten() {
            self.patch(folder, item)?;
        }
        if let Some(namespace) = field("namespace").filter(|name| **name != "") {
            for (object, _) in &mut self.all {
                set_namespace(&mut object.value, namespace.as_str()?)?;
                object.remember_namespace();
            }
        }
        // Kustomize also changes all references to the names.
        let is_set = |key: &str| field(key).is_some_and(|affix| affix != "");
        if is_set("namePrefix") || is_set("nameSuffix") {
            self.each(|_| None)?;
        }
        for item in kustomization.list("labels") {
            self.each(|object| transform::label(item, object))?;
        }
        if field("commonLabels").is_some() {
            self.each(|_| None)?;
        }
        if let Some(annotations) = field("commonAnnotations") {
            self.each(|object| transform::annotate(annotations, object))?;
        }
        for item in kustomization.list("patchesJson6902") {
            self.patch(folder, item)?;
        }
        for item in kustomization.list("replicas") {
            let objects = self.all.iter_mut().map(|(object, _)| &mut object.value);
            transform::replicas(item, objects)?;
        }
        for item in kustomization.list("images") {
            self.each(|object| transform::image(item, object))?;
        }
        Some(())
    }

    fn patch(&mut self, folder: &Path, item: &Value) -> Option<()> {
        let mut objects: Vec<&mut Resource> =
            self.all.iter_mut().map(|(object, _)| object).collect();
        transform::patch(folder, item, &mut objects, |object| {
            is_read(object, self.custom_resources)
        })?;
        self.all.retain(|(object, _)| !object.value.is_null());
        Some(())
    }

    /// Changes each object. `None`: only kustomize can change one that a rule reads.
    fn each(&mut self, change: impl Fn(&mut Value) -> Option<()>) -> Option<()> {
        let mut objects = self.all.iter_mut().map(|(object, _)| &mut object.value);
        objects.try_for_each(|object| {
            change(object).or_else(|| (!is_read(object, self.custom_resources)).then_some(()))
        })
    }
}

/// Returns whether the items in the lists of a kustomization have only known keys. Kustomize refuses others.
fn has_known_items(kustomization: &Kustomization) -> bool {
    const PATCH: &[&str] = &["path", "patch", "target", "options"];
    const GENERATOR: &[&str] = &[
        "name",
        "namespace",
        "behavior",
        "literals",
        "files",
        "envs",
        "env",
        "options",
        "type",
    ];
    const ITEMS: [(&str, &[&str]); 6] = [
        ("patches", PATCH),
        ("patchesJson6902", PATCH),
        ("images", &["name", "newName", "newTag", "digest"]),
        ("replicas", &["name", "count"]),
        ("configMapGenerator", GENERATOR),
        ("secretGenerator", GENERATOR),
    ];

    ITEMS.iter().all(|(list, known)| {
        kustomization.list(list).iter().all(|item| {
            let fields = item.as_object();
            let has_two_texts = item.get("path").is_some() && item.get("patch").is_some();
            !has_two_texts
                && fields
                    .is_some_and(|fields| fields.keys().all(|key| known.contains(&key.as_str())))
        })
    })
}

/// Returns whether a file of `configurations` only says where names of other objects are. They do not change here.
fn only_names_references(folder: &Path, file: &Value) -> bool {
    let text = file
        .as_str()
        .and_then(|file| unsaved::read(folder.join(file)).ok());
    let configuration = text.map(first).unwrap_or_default();
    let fields = configuration.as_object();
    fields.is_some_and(|fields| fields.keys().all(|key| key == "nameReference"))
}

/// Returns the objects in a file. `None`: kustomize may refuse or change one.
fn read(file: &Path) -> Option<Vec<(Resource, PathBuf)>> {
    let text = unsaved::read_to_string(file)
        .ok()
        .filter(|text| !transform::has_words_for_booleans(text))?;
    let objects = transform::plain_objects(&text)?;
    let is_special = |object: &Value| {
        let mut annotations = object["metadata"]["annotations"]
            .as_object()
            .into_iter()
            .flatten();
        annotations.any(|(key, _)| key.contains("config.kubernetes.io/"))
    };
    let with_file = |object| (Resource::new(object), file.to_owned());
    (!objects.iter().any(is_special)).then(|| objects.into_iter().map(with_file).collect())
}

/// Puts an object into a namespace.
///
/// Source: `api/internal/konfig/builtinpluginconsts/namespace.go`. The other fields there are of no interest to the policies.
fn set_namespace(object: &mut Value, namespace: &str) -> Option<()> {
    let (api_version, kind) = (object["apiVersion"].as_str()?, object["kind"].as_str()?);
    let is_namespace = (api_version, kind) == ("v1", "Namespace");
    let key = if is_namespace { "name" } else { "namespace" };
    if is_namespace || is_namespaced(object) {
        let metadata = object.get_mut("metadata")?.as_object_mut()?;
        metadata.insert(key.to_owned(), namespace.into());
    }
    Some(())
}

/// Returns whether a rule may read the object, be it that it judges or looks it up.
fn is_read(object: &Value, custom_resources: KindFilter) -> bool {
    let is_looked_up =
        object["apiVersion"] == "v1" && matches!(text_of(object, "kind"), "ConfigMap" | "Service");
    is_looked_up || is_judged(object, custom_resources)
}

/// Returns whether the fields of the object matter to a policy or to the list of systems.
fn is_judged(object: &Value, custom_resources: KindFilter) -> bool {
    let (api_version, kind) = (text_of(object, "apiVersion"), text_of(object, "kind"));
    let Some((group, _)) = split_api_version(api_version) else {
        return true;
    };
    pod_paths(group, kind).is_some()
        || ["policy", "autoscaling", "extensions"].contains(&group)
        || removed(api_version, kind).is_some()
        || custom_resources(group, kind)
}

#[cfg(test)]
mod tests;
