//! The controller of a pod, which starts it again if its node is lost.

use crate::kind::split_api_version;
use crate::member::{POD_INDEX, POD_NAME, REVISION};
use crate::node::{FieldError, Node};

/// The annotation that the kubelet gives to static pods: `ConfigMirrorAnnotationKey` in `pkg/kubelet/types/pod_update.go`.
const MIRROR: &str = "kubernetes.io/config.mirror";
/// Labels that only controllers give to pods. Tools that clean up a dump remove the owners, but keep the labels. Source for the first:
/// `DefaultDeploymentUniqueLabelKey` in `k8s.io/api/apps/v1/types.go`; for the last: `JobNameLabel` in `k8s.io/api/batch/v1/types.go`.
const GIVEN: [&str; 5] = [
    "pod-template-hash",
    REVISION,
    POD_NAME,
    POD_INDEX,
    "batch.kubernetes.io/job-name",
];

/// The groups and kinds of controllers that have no subresource `scale`, and whose pods drains evict. Source for the second:
/// `packaging/install/cluster-operator/042-Crd-strimzipodset.yaml` of Strimzi.
pub const WITHOUT_SCALE: [(&str, &str); 2] =
    [("batch", "Job"), ("core.strimzi.io", "StrimziPodSet")];

/// The controller of a pod.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Controller<'a> {
    /// Nothing starts the pod again.
    Nobody,
    /// The `StatefulSet` of this name.
    StatefulSet(&'a str),
    /// The kubelet of its node, which starts the pod from a file.
    Node,
    /// Another controller, or one that is not known.
    Other,
}

impl<'a> Controller<'a> {
    /// Returns the controller of a pod.
    pub fn of(pod: &Node<'a>) -> Result<Self, FieldError> {
        if pod.dig("metadata.annotations")?.entry(MIRROR)?.is_present() {
            return Ok(Self::Node);
        }
        for owner in pod.items_at("metadata.ownerReferences")? {
            if owner.boolean_at("controller")? == Some(true) {
                let (kind, name) = (owner.text_at("kind")?, owner.text_at("name")?);
                let group =
                    split_api_version(owner.text_at("apiVersion")?).map_or("", |(group, _)| group);
                return Ok(match (group, kind) {
                    (_, "Node") => Self::Node,
                    ("apps", "StatefulSet") => Self::StatefulSet(name),
                    _ => Self::Other,
                });
            }
        }
        let labels = pod.string_map_at("metadata.labels")?;
        if labels.iter().any(|(key, _)| GIVEN.contains(key))
            || !pod.text_at("metadata.generateName")?.is_empty()
        {
            return Ok(Self::Other);
        }
        // The file of a static pod has neither the annotation nor an owner. Pods that nothing controls are rare in this namespace.
        Ok(if pod.text_at("metadata.namespace")? == "kube-system" {
            Self::Node
        } else {
            Self::Nobody
        })
    }
}

#[cfg(test)]
mod tests {
    use serde_json::{Value, json};

    use super::*;

    #[track_caller]
    fn check(metadata: &Value, expected: Controller<'_>) {
        assert_eq!(
            Controller::of(&Node::root(&json!({ "metadata": metadata }))).unwrap(),
            expected
        );
    }

    #[test]
    fn the_owner_says_who_starts_a_pod_again() {
        let owned = |api_version: &str, kind: &str, is_controller: bool| {
            let owner = json!({ "apiVersion": api_version, "kind": kind, "name": "a", "controller": is_controller });
            json!({ "name": "a-0", "ownerReferences": [owner] })
        };
        check(
            &owned("apps/v1", "StatefulSet", true),
            Controller::StatefulSet("a"),
        );
        check(
            &owned("example.com/v1", "StatefulSet", true),
            Controller::Other,
        );
        check(&owned("apps/v1", "ReplicaSet", true), Controller::Other);
        check(&owned("v1", "Node", true), Controller::Node);
        check(&owned("v1", "ConfigMap", false), Controller::Nobody);
        check(&json!({ "name": "a" }), Controller::Nobody);
    }

    #[test]
    fn a_static_pod_has_its_annotation_or_lies_in_the_namespace_of_the_system() {
        check(
            &json!({ "annotations": { MIRROR: "0123" } }),
            Controller::Node,
        );
        check(
            &json!({ "namespace": "kube-system", "labels": { "tier": "control-plane" } }),
            Controller::Node,
        );
        check(
            &json!({ "namespace": "default", "labels": { "tier": "control-plane" } }),
            Controller::Nobody,
        );
    }

    #[test]
    fn a_pod_that_lost_its_owner_in_a_dump_is_known_by_its_labels() {
        for label in GIVEN {
            check(&json!({ "labels": { label: "1" } }), Controller::Other);
        }
        check(&json!({ "generateName": "a-" }), Controller::Other);
    }
}
