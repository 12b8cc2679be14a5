//! A kustomization in a bundle that also has a chart. Fleet adds the objects of the chart to its resources.
//!
//! Source: Fleet's `internal/helmdeployer/kustomize`.

use std::path::Path;

use serde_json::{Value, json};

use crate::model::json::{self, list, texts};
use crate::model::loaded::Loaded;
use crate::model::paths::absolute;
use crate::model::reason::{Cause, Reason};
use crate::model::unsaved;
use crate::releases::fields::Fields;
use crate::releases::fleet::bundle::Options;
use crate::releases::fleet::manifests::{Reader, add, is_inside};
use crate::releases::post_render::Changes;

const FILE: &str = "kustomization.yaml";
/// The file to which Fleet writes the objects of the chart.
const CHART: &str = "fleet-manifests.yaml";

/// The fields of a kustomization that only adds objects to those of the chart.
const ADDING: Fields = Fields {
    read: &[
        "bases",
        "configMapGenerator",
        "generatorOptions",
        "resources",
        "secretGenerator",
    ],
    without_effect: &["apiVersion", "kind", "metadata"],
};

/// The fields of a kustomization that also changes them.
const CHANGING: Fields = Fields {
    read: &[
        "bases",
        "images",
        "namePrefix",
        "nameSuffix",
        "namespace",
        "patches",
        "patchesJson6902",
        "patchesStrategicMerge",
        "resources",
    ],
    without_effect: &["apiVersion", "kind", "metadata"],
};

/// Adds the changes that the kustomization makes to all objects.
pub(super) fn after_chart(
    changes: Changes,
    options: Options<'_>,
    folder: &Path,
) -> Result<Changes, Reason> {
    let mut own = json::read(&folder.join(FILE));
    if only_adds(&own) {
        return Ok(changes);
    }
    CHANGING.check(&own, FILE)?;
    if own["namespace"]
        .as_str()
        .is_some_and(|name| Some(name) != options.namespace())
    {
        let text = "Quorate does not apply the namespace of its kustomization to its chart";
        return Err(Reason::new(Cause::UnknownField, text));
    }

    let mut patches = Vec::new();
    for entry in texts(&own, "/patchesStrategicMerge") {
        let key = if entry.contains('\n') {
            "patch"
        } else {
            "path"
        };
        patches.extend(inline(&json!({ key: entry }), folder, options.folder)?);
    }
    for field in ["/patches", "/patchesJson6902"] {
        for entry in list(&own, field) {
            patches.extend(inline(entry, folder, options.folder)?);
        }
    }
    own["patches"] = patches.into();
    if let Some(fields) = own.as_object_mut() {
        fields.retain(|key, _| {
            ["images", "namePrefix", "nameSuffix", "patches"].contains(&key.as_str())
        });
    }
    Ok(changes.with_kustomize(&options.pointer("/kustomize/dir"), &own))
}

/// Reads the resources of the kustomization, without its changes.
pub(super) fn beside_chart(folder: &Path, reader: &Reader<'_>) -> Loaded {
    let own = json::read(&folder.join(FILE));
    let resources: Vec<&str> = texts(&own, "/resources")
        .chain(texts(&own, "/bases"))
        .collect();
    if only_adds(&own) && !resources.is_empty() && !resources.contains(&CHART) {
        return reader.kustomization(folder);
    }

    let mut loaded = Loaded::default();
    for resource in resources.into_iter().filter(|resource| *resource != CHART) {
        let path = absolute(&folder.join(resource));
        let part = if is_inside(&path, folder) {
            reader.file(&path)
        } else {
            reader.kustomization(&path)
        };
        add(&mut loaded, part);
    }
    loaded
}

fn only_adds(kustomization: &Value) -> bool {
    ADDING.check(kustomization, FILE).is_ok()
}

/// Returns an entry of `patches` with its text in place of its path, once for each of its documents.
fn inline(entry: &Value, folder: &Path, bundle: &Path) -> Result<Vec<Value>, Reason> {
    let text = match entry["path"].as_str() {
        Some(path) => Some(folder.join(path))
            .filter(|file| is_inside(file, bundle))
            .and_then(|file| unsaved::read_to_string(file).ok())
            .ok_or_else(|| {
                Reason::new(Cause::MissingFile, format!("the bundle has no file {path}"))
            })?,
        None => entry["patch"].as_str().unwrap_or_default().to_owned(),
    };

    let mut patches = json::all(&text);
    if patches.is_empty() {
        patches.extend(json::parse(&text));
    }
    let with_text = |patch: Value| match entry.get("target") {
        Some(target) => json!({ "patch": patch.to_string(), "target": target }),
        None => json!({ "patch": patch.to_string() }),
    };
    Ok(patches.into_iter().map(with_text).collect())
}
