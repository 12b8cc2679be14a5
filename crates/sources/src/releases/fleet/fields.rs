//! The fields of a `fleet.yaml`.
//!
//! Source: `FleetYAML`, `BundleTarget` and `BundleDeploymentOptions` in Fleet's `pkg/apis/fleet.cattle.io/v1alpha1`.

use serde_json::Value;

use crate::model::json::list;
use crate::model::reason::{Cause, Reason};
use crate::releases::fields::{Fields, spoken};

/// The fields at the top of the file, and those of a target.
const OPTIONS: Fields = Fields {
    read: &[
        "clusterGroup",
        "clusterGroupSelector",
        "clusterName",
        "clusterSelector",
        "defaultNamespace",
        "doNotDeploy",
        "helm",
        "kustomize",
        "name",
        "namespace",
        "overrideTargets",
        "targetCustomizationMode",
        "targetCustomizations",
        "targets",
        "yaml",
    ],
    without_effect: &[
        "allowedTargetNamespaceSelector",
        "annotations",
        "correctDrift",
        "createNamespace",
        "deleteCRDResources",
        "deleteNamespace",
        "dependsOn",
        "diff",
        "downstreamResources",
        "forceSyncGeneration",
        "ignore",
        "imageScans",
        "keepResources",
        "labels",
        "namespaceAnnotations",
        "namespaceLabels",
        "overwrites",
        "paused",
        "rolloutStrategy",
        "serviceAccount",
        "targetRestrictions",
    ],
};

const HELM: Fields = Fields {
    read: &[
        "chart",
        "disablePreProcess",
        "releaseName",
        "repo",
        "skipSchemaValidation",
        "values",
        "valuesFiles",
        "valuesFrom",
        "version",
    ],
    without_effect: &[
        "atomic",
        "disableDNS",
        "disableDependencyUpdate",
        "force",
        "maxHistory",
        "takeOwnership",
        "timeoutSeconds",
        "waitForJobs",
    ],
};

const KUSTOMIZE: Fields = Fields::only(&["dir"]);
const YAML: Fields = Fields::only(&["overlays"]);

/// Returns whether a mapping is meant for Fleet. Other programs also have files named `fleet.yaml`.
pub(super) fn is_bundle(value: &Value) -> bool {
    let mut fields = value.as_object().into_iter().flatten();
    let is_evidence = |key: &str| {
        key != "name" && (OPTIONS.read.contains(&key) || OPTIONS.without_effect.contains(&key))
    };

    value.get("kind").is_none() && fields.any(|(key, _)| is_evidence(key))
}

/// Checks the options at these JSON Pointers.
pub(super) fn check(file: &Value, layers: &[&str]) -> Result<(), Reason> {
    if file["targetCustomizationMode"] == "AllMatches"
        && list(file, "/targetCustomizations").len() > 1
    {
        let text = "with targetCustomizationMode AllMatches, the labels of each cluster decide which targets are merged";
        return Err(Reason::new(Cause::Generator, text));
    }

    for layer in layers {
        for (fields, field) in [
            (&OPTIONS, ""),
            (&HELM, "/helm"),
            (&KUSTOMIZE, "/kustomize"),
            (&YAML, "/yaml"),
        ] {
            let pointer = format!("{layer}{field}");
            let path = if pointer.is_empty() {
                "fleet.yaml".to_owned()
            } else {
                spoken(&pointer)
            };
            fields.check(file.pointer(&pointer).unwrap_or(&Value::Null), &path)?;
        }
    }
    Ok(())
}
