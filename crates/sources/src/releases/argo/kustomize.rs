//! The fields that Argo CD writes into the kustomization of a source.
//!
//! Source: `Build` in `util/kustomize/kustomize.go` of Argo CD.

use std::fs;
use std::path::Path;

use serde_json::{Value, json};

use crate::kustomize::file::layers;
use crate::model::json::{is_set, list, plain, text, texts};
use crate::model::reason::{Cause, Reason};
use crate::releases::argo::source::{Application, Source};
use crate::releases::fields::Fields;
use crate::releases::placeholder;

const FIELDS: Fields = Fields {
    read: &[
        "commonAnnotations",
        "commonAnnotationsEnvsubst",
        "commonLabels",
        "components",
        "ignoreMissingComponents",
        "images",
        "labelIncludeTemplates",
        "labelWithoutSelector",
        "namePrefix",
        "nameSuffix",
        "namespace",
        "patches",
        "replicas",
    ],
    without_effect: &["forceCommonAnnotations", "forceCommonLabels", "version"],
};

/// Returns the field `kustomize` of a source as fields of a kustomization.
pub(super) fn edits(source: &Source<'_>) -> Result<Value, Reason> {
    let own = &source.value["kustomize"];
    FIELDS.check(own, &source.field("kustomize"))?;

    let mut edits = json!({});
    for key in [
        "components",
        "ignoreMissingComponents",
        "namePrefix",
        "nameSuffix",
        "namespace",
        "patches",
    ] {
        edits[key] = own[key].clone();
    }
    edits["images"] = texts(own, "/images")
        .map(|item| image(&source.expand(item)))
        .collect();
    edits["replicas"] = list(own, "/replicas")
        .iter()
        .map(replicas)
        .collect::<Result<_, _>>()?;

    let expanded = |pairs: &Value| -> Value {
        let pairs = pairs.as_object().into_iter().flatten();
        pairs
            .map(|(key, value)| (key, source.expand(&plain(value))))
            .collect()
    };
    edits["commonAnnotations"] = if own["commonAnnotationsEnvsubst"] == true {
        expanded(&own["commonAnnotations"])
    } else {
        own["commonAnnotations"].clone()
    };

    let labels = expanded(&own["commonLabels"]);
    if is_set(&labels) && own["labelWithoutSelector"] == true {
        edits["labels"] =
            json!([{ "pairs": labels, "includeTemplates": own["labelIncludeTemplates"] == true }]);
    } else {
        edits["commonLabels"] = labels;
    }
    Ok(edits)
}

/// Returns an item of `replicas` with its count as a number.
fn replicas(item: &Value) -> Result<Value, Reason> {
    let given = plain(&item["count"]);
    let count: u64 = given.parse().map_err(|_| {
        let cause = if placeholder::is_in(&given) {
            Cause::Generator
        } else {
            Cause::KustomizeFails
        };
        let text = format!("the count {given} in kustomize.replicas is no number");
        Reason::new(cause, text)
    })?;
    Ok(json!({ "name": item["name"], "count": count }))
}

/// Returns the item of `images` that `kustomize edit set image` writes for `old=new:tag`, `name:tag` or `name@digest`.
fn image(argument: &str) -> Value {
    let (old, new) = argument
        .split_once('=')
        .map_or((None, argument), |(old, new)| (Some(old), new));
    let (new, digest) = new.split_once('@').unwrap_or((new, ""));
    let (name, tag) = new
        .rsplit_once(':')
        .filter(|(_, tag)| !tag.contains('/'))
        .unwrap_or((new, ""));

    let new_name = old.map_or("", |_| name);
    let fields = [
        ("name", old.unwrap_or(name)),
        ("newName", new_name),
        ("newTag", tag),
        ("digest", digest),
    ];
    fields
        .into_iter()
        .filter(|(_, value)| !value.is_empty())
        .collect()
}

/// Checks that Argo CD may read the files of the kustomization in a folder.
///
/// By default, it may read no file outside of each kustomization's own folder. Without its `ConfigMap`, that is taken to be allowed.
pub(super) fn check_load_restrictions(
    application: Application<'_>,
    folder: &Path,
) -> Result<(), Reason> {
    let settings = application
        .repository
        .find(application.object, "ConfigMap", "argocd-cm", None);
    let lifts = |settings: &Value| {
        text(settings, "/data/kustomize.buildOptions")
            .is_some_and(|options| options.contains("LoadRestrictionsNone"))
    };
    if settings.is_none_or(|(_, settings)| lifts(settings)) {
        return Ok(());
    }

    for layer in layers(&fs::canonicalize(folder).unwrap_or_default()) {
        let mut parts = layer.parts().into_iter();
        if let Some(file) = parts.find(|part| part.is_file() && !part.starts_with(layer.folder())) {
            let file = application.repository.shown(application.object, &file);
            let text = format!(
                "its kustomization reads {file}, which Argo CD refuses: argocd-cm does not lift the load restrictions"
            );
            return Err(Reason::new(Cause::KustomizeFails, text));
        }
    }
    Ok(())
}
