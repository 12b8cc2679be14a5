//! Leaves out the objects that a label or an annotation keeps their deployer from applying.
//!
//! A skipped workload or custom resource stays, because it may have been applied before the mark was set.

use std::sync::Arc;

use serde_json::Value;

use crate::model::note::{Note, NoteKind};
use crate::model::object::Object;

/// The API group of Argo CD.
pub(super) const ARGO: &str = "argoproj.io";
const FLUX: &str = "kustomize.toolkit.fluxcd.io";

/// The kinds that can protect or connect the members of a system.
const PROTECTING: [&str; 3] = ["NetworkPolicy", "PodDisruptionBudget", "Service"];

const LOCAL_CONFIG: &str = "config.kubernetes.io/local-config";
const ARGO_HOOK: &str = "argocd.argoproj.io/hook";
const HELM_HOOK: &str = "helm.sh/hook";

/// Removes the objects that a deployer of this API group does not apply. Returns a note about each.
pub(super) fn remove(objects: &mut Vec<Arc<Object>>, group: &str) -> Vec<Note> {
    let mut notes = Vec::new();
    objects.retain(|object| {
        let protects = PROTECTING.contains(&object.identity.kind.as_str());
        let mark = match group {
            FLUX => by_flux(&object.value()["metadata"], protects).map(|key| ("Flux", key)),
            ARGO if protects => by_argo(&object.value()["metadata"]).map(|key| ("Argo CD", key)),
            _ => None,
        };
        if let Some((deployer, key)) = mark {
            let kind = if protects {
                NoteKind::NotJudged
            } else {
                NoteKind::Skipped
            };
            let message =
                format!("skipped: because of {key}, {deployer} does not keep it in the cluster");
            notes.push(object.note(kind, message));
        }
        mark.is_none()
    });
    notes
}

/// Returns whether a budget or a Service has a mark for which a deployer outside of the inputs would skip it.
pub fn may_be_skipped(object: &Object) -> bool {
    let metadata = &object.value()["metadata"];
    // Flux does not read its marks in a chart. An object with a `uid` comes from a cluster.
    let may_be_of_flux = object.cluster().is_none() && !object.is_templated;
    let is_marked =
        by_argo(metadata).is_some() || may_be_of_flux && by_flux(metadata, true).is_some();
    is_marked && metadata["uid"].is_null()
}

/// Source: `ExclusionSelector` in `internal/controller/kustomization_controller.go` of kustomize-controller.
fn by_flux(metadata: &Value, protects: bool) -> Option<&'static str> {
    const MARKS: [(&str, &str); 2] = [
        ("kustomize.toolkit.fluxcd.io/ssa", "Ignore"),
        ("kustomize.toolkit.fluxcd.io/reconcile", "disabled"),
    ];
    // Flux builds each folder by kustomize, also one without a kustomization.
    let local = metadata["annotations"].get(LOCAL_CONFIG);
    if local.is_some_and(|value| value != "false" && value != false) {
        return Some(LOCAL_CONFIG);
    }

    let is_set = |(key, wanted): &(&str, &str)| {
        let values = ["labels", "annotations"].map(|field| metadata[field][key].as_str());
        values
            .into_iter()
            .flatten()
            .any(|value| value.eq_ignore_ascii_case(wanted))
    };
    let mark = MARKS.into_iter().find(|mark| protects && is_set(mark));
    mark.map(|(key, _)| key)
}

/// Returns the annotation of a hook that no sync runs, or that a sync deletes again.
///
/// Source: `gitops-engine/pkg/sync/hook` of Argo CD.
fn by_argo(metadata: &Value) -> Option<&'static str> {
    const DELETED: [(&str, &str); 2] = [
        ("argocd.argoproj.io/hook-delete-policy", "HookSucceeded"),
        ("helm.sh/hook-delete-policy", "hook-succeeded"),
    ];
    let annotations = &metadata["annotations"];
    let has = |key: &str, wanted: &[&str]| {
        let mut words = annotations[key].as_str().unwrap_or_default().split(',');
        words.any(|word| wanted.contains(&word.trim()))
    };

    let hook = [ARGO_HOOK, HELM_HOOK]
        .into_iter()
        .find(|key| annotations[key].is_string())?;
    let of_sync = [
        "PreSync",
        "Sync",
        "PostSync",
        "pre-install",
        "post-install",
        "pre-upgrade",
        "post-upgrade",
    ];
    if !has(hook, &of_sync) {
        return Some(hook);
    }
    let deleted = DELETED.into_iter().find(|(key, word)| has(key, &[word]));
    deleted.map(|(key, _)| key)
}
