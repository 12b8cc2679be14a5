//! Reads a `Kustomization` of Flux.
//!
//! Source: <https://fluxcd.io/flux/components/kustomize/kustomizations/>.

use std::path::{Path, PathBuf};
use std::sync::Arc;

use serde_json::Value;

use crate::kustomize::file::is_kustomization;
use crate::model::json::{list, text};
use crate::model::object::Object;
use crate::model::reason::{Cause, Reason};
use crate::releases::fields::Fields;
use crate::releases::flux::variables::Variables;
use crate::releases::post_render::Changes;
use crate::releases::release::{Deployed, Files, Folder};
use crate::releases::repository::Repository;

const SPEC: Fields = Fields {
    read: &[
        "commonMetadata",
        "components",
        "ignoreMissingComponents",
        "images",
        "namePrefix",
        "nameSuffix",
        "patches",
        "patchesJson6902",
        "patchesStrategicMerge",
        "path",
        "postBuild",
        "sourceRef",
        "targetNamespace",
    ],
    without_effect: &[
        "buildMetadata",
        "decryption",
        "deletionPolicy",
        "dependsOn",
        "force",
        "healthCheckExprs",
        "healthChecks",
        "ignore",
        "interval",
        "kubeConfig",
        "prune",
        "retryInterval",
        "serviceAccountName",
        "suspend",
        "timeout",
        "validation",
        "wait",
    ],
};

const POST_BUILD: Fields = Fields::only(&["substitute", "substituteFrom", "substituteStrategy"]);

/// Reads a `Kustomization`.
pub(crate) fn read(
    object: &Arc<Object>,
    value: &Value,
    repository: &Repository<'_>,
) -> Result<Deployed, Reason> {
    const NAMESPACE: &str = "/spec/targetNamespace";
    let spec = &value["spec"];
    SPEC.check(spec, "spec")?;
    POST_BUILD.check(&spec["postBuild"], "spec.postBuild")?;

    let source = repository.follow(object, &spec["sourceRef"]);
    let source = source.map_or(&Value::Null, |(_, source)| source);
    let path = folder(object, spec, source, repository)?;

    let changes = Changes::new(object, &path)
        .with_namespace(NAMESPACE, text(value, NAMESPACE))
        .with_metadata(spec.get("commonMetadata"))
        .with_kustomize("/spec", spec)
        .with_variables(variables(object, value, repository));
    let folder = Folder {
        path,
        changes: Arc::new(changes),
        files: Files::OfFlux {
            ignore: text(source, "/spec/ignore").unwrap_or_default().to_owned(),
        },
        rank: None,
    };
    Ok(Deployed {
        folders: vec![folder],
        ..Deployed::default()
    })
}

/// Returns the folder of this repository that a `Kustomization` deploys.
fn folder(
    object: &Object,
    spec: &Value,
    source: &Value,
    repository: &Repository<'_>,
) -> Result<PathBuf, Reason> {
    let path = text(spec, "/path").unwrap_or(".");
    let inside = path.trim_start_matches("./").trim_matches('/');
    let kind = text(spec, "/sourceRef/kind").unwrap_or("GitRepository");
    let name = text(spec, "/sourceRef/name").unwrap_or_default();
    let address = text(source, "/spec/url").unwrap_or_default();

    // An artifact is often that of another project. `flux bootstrap` gives the cluster's own source the name `flux-system`.
    let is_own = match kind {
        "GitRepository" => repository.is_own(object, address),
        _ => {
            name == "flux-system" || inside.contains('/') || repository.is_named_in(object, address)
        }
    };
    if !is_own {
        let text = format!(
            "its directory {path} is in the {kind} {name}, which does not seem to be this repository"
        );
        return Err(Reason::new(Cause::OtherRepository, text));
    }

    for included in list(source, "/spec/include") {
        let target = text(included, "/toPath").or(text(included, "/repository/name"));
        let target = target.unwrap_or_default().trim_start_matches("./");
        if inside == "."
            || Path::new(target).starts_with(inside)
            || Path::new(inside).starts_with(target)
        {
            let text = format!("the {kind} {name} includes another repository in {target}");
            return Err(Reason::new(Cause::OtherRepository, text));
        }
    }

    match repository.path(object, path) {
        Some(folder) if is_kustomization(&folder) => Ok(folder),
        _ => repository.checked_folder(object, path),
    }
}

/// Returns the variables of a `Kustomization`. `None` if Flux replaces none.
fn variables(object: &Object, value: &Value, repository: &Repository<'_>) -> Option<Variables> {
    let mut variables = Variables::default();
    for reference in list(value, "/spec/postBuild/substituteFrom") {
        match repository.follow(object, reference) {
            Some((_, secret)) if secret["kind"] == "Secret" => variables.add_secret(secret),
            Some((holder, config_map)) => variables.add(holder, config_map, "/data"),
            None => variables.has_others = true,
        }
    }
    variables.add(object, value, "/spec/postBuild/substitute");

    let is_always = text(value, "/spec/postBuild/substituteStrategy") == Some("Always");
    (is_always || !variables.is_empty()).then_some(variables)
}
