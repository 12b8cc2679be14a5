//! Leaves out the parts of a kustomization that cannot be built, such as a remote base or a file with secrets.

use std::collections::HashSet;
use std::fs;
use std::path::Path;

use serde_json::{Value, json};

use crate::kustomize::file::{Kustomization, chart_files, generator_files, is_remote};
use crate::model::json::{all, is_set, plain};
use crate::model::paths::relative;
use crate::model::unsaved;

/// The fields that generate objects from files.
const GENERATORS: [&str; 2] = ["configMapGenerator", "secretGenerator"];

/// Edits kustomizations so that they name only files that are here, and need none of the absent objects.
///
/// `None`: a part is missing that could change the other objects, such as a patch or a component.
pub(crate) fn remove_obstacles(layers: &mut [Kustomization]) -> Option<()> {
    let absent = GENERATORS.map(|field| absent_names(layers, field));

    for layer in layers {
        let mut value = Some(layer.value().clone()).filter(Value::is_object)?;
        for (field, absent) in GENERATORS.iter().zip(&absent) {
            let items = layer.list(field).iter();
            let items = items.filter(|item| !absent.contains(&plain(&item["name"])));
            value[field] = items.cloned().collect();
        }

        let charts = layer.list("helmCharts").iter();
        let charts = charts.filter(|chart| chart_files(chart).all(|file| is_here(layer, file)));
        value["helmCharts"] = charts.cloned().collect();
        let (generators, plugins) = (layer.list("generators").iter(), layer.generators());
        value["generators"] = generators
            .filter(|generator| !plugins.contains(generator))
            .cloned()
            .collect();

        value["patches"] = patches(layer)?.into();
        value["patchesJson6902"] = operations(layer).into();
        value["components"] = existing(layer, "components").collect::<Option<_>>()?;

        let unwanted = [
            "bases",
            "buildMetadata",
            "helmChartInflationGenerator",
            "patchesStrategicMerge",
            "replicas",
            "sortOptions",
        ];
        let fields = value.as_object_mut()?;
        fields.retain(|field, value| is_set(value) && !unwanted.contains(&field.as_str()));
        // Kustomize refuses a kustomization without any field, but not an empty list.
        let resources = existing(layer, "resources").chain(existing(layer, "bases"));
        value["resources"] = resources.flatten().collect();

        layer.edited = Some(value);
        if layer.missing(layer.folder()).is_some() {
            return None;
        }
    }
    Some(())
}

/// Returns whether kustomizations lack nothing but the files of Secrets. Most repositories keep those out of Git.
pub(crate) fn lacks_only_secrets(layers: &[Kustomization]) -> bool {
    layers.iter().all(|layer| {
        let secrets = layer.list("secretGenerator").iter();
        let secrets: Vec<&str> = secrets.flat_map(generator_files).collect();
        let mut files = layer.references().into_iter();

        layer.charts().is_empty()
            && layer.generators().is_empty()
            && layer.list("helmChartInflationGenerator").is_empty()
            && files.all(|file| is_here(layer, file) || secrets.contains(&file))
    })
}

fn is_here(layer: &Kustomization, path: &str) -> bool {
    !is_remote(path) && layer.folder().join(path).exists()
}

/// Returns each path in a list, or `None` in place of an absent one. A copy has no links, so the path of a folder is its real one.
fn existing(layer: &Kustomization, field: &str) -> impl Iterator<Item = Option<Value>> {
    layer.list(field).iter().map(|item| {
        let path = item.as_str().filter(|path| is_here(layer, path))?;
        let real = fs::canonicalize(layer.folder().join(path)).ok()?;
        Some(if real.is_dir() {
            json!(relative(layer.folder(), &real))
        } else {
            item.clone()
        })
    })
}

/// Returns the names of the generated objects that lack a file, or that only change an object from elsewhere.
fn absent_names(layers: &[Kustomization], field: &str) -> HashSet<String> {
    let (mut absent, mut created, mut changed) = (HashSet::new(), HashSet::new(), HashSet::new());
    for layer in layers {
        for item in layer.list(field) {
            let names = if !generator_files(item).all(|file| is_here(layer, file)) {
                &mut absent
            } else if matches!(item["behavior"].as_str(), Some("merge" | "replace")) {
                &mut changed
            } else {
                &mut created
            };
            names.insert(plain(&item["name"]));
        }
    }
    absent.extend(changed.difference(&created).cloned());
    absent
}

/// Returns the items of `patchesStrategicMerge` and `patches`, each with a target.
fn patches(layer: &Kustomization) -> Option<Vec<Value>> {
    let patches = layer.lists(&["patchesStrategicMerge", "patches"]);
    let patches = patches.map(|patch| with_target(layer.folder(), patch));
    Some(patches.collect::<Option<Vec<_>>>()?.concat())
}

/// Returns the items of `patchesJson6902`, and those of `replicas` in the same form. Kustomize refuses the replicas of an absent object.
fn operations(layer: &Kustomization) -> Vec<Value> {
    let replicas = layer.list("replicas").iter().map(|item| {
        let kinds = "Deployment|ReplicaSet|ReplicationController|StatefulSet";
        let patch = json!([{ "op": "add", "path": "/spec/replicas", "value": item["count"] }]);
        json!({ "target": { "kind": kinds, "name": item["name"] }, "patch": patch.to_string() })
    });
    let own = layer.list("patchesJson6902").iter().cloned();
    own.chain(replicas).collect()
}

/// Returns a patch with a target. Without one, kustomize refuses a patch of an absent object. `None`: its file is missing.
fn with_target(folder: &Path, patch: &Value) -> Option<Vec<Value>> {
    if is_set(&patch["target"]) {
        return Some(vec![patch.clone()]);
    }
    let text = match patch["patch"].as_str() {
        Some(text) => text.to_owned(),
        None => match patch.get("path").unwrap_or(patch).as_str()? {
            text if text.contains('\n') => text.to_owned(),
            file => unsaved::read_to_string(folder.join(file)).ok()?,
        },
    };

    let patch = |patch: Value| {
        let metadata = &patch["metadata"];
        let mut target = json!({ "kind": patch["kind"], "name": metadata["name"] });
        if is_set(&metadata["namespace"]) {
            target["namespace"] = metadata["namespace"].clone();
        }
        json!({ "patch": patch.to_string(), "target": target })
    };
    Some(all(text).into_iter().map(patch).collect())
}
