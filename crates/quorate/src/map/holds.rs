//! The things that let a drain finish, but keep a node from being replaced or removed.

use serde_json::Value;
use workload::Node;
use workload::selector::{Answer, Selector};

use crate::map::nodes::{Hold, HoldKind, Name};
use crate::map::state::{NodeWithPods, Pod, State};

/// An annotation that tells an autoscaler to keep a node.
struct Annotation {
    key: &'static str,
    value: &'static str,
    effect: &'static str,
}

/// See `HasDoNotDisrupt` in `pkg/utils/pod/scheduling.go` of kubernetes-sigs/karpenter.
const KARPENTER: Annotation = Annotation {
    key: "karpenter.sh/do-not-disrupt",
    value: "true",
    effect: "Karpenter does not replace the node",
};

/// The others are from the FAQ of the Cluster Autoscaler.
const ON_PODS: [Annotation; 2] = [
    KARPENTER,
    Annotation {
        key: "cluster-autoscaler.kubernetes.io/safe-to-evict",
        value: "false",
        effect: "the Cluster Autoscaler does not remove the node",
    },
];
const ON_NODES: [Annotation; 2] = [
    KARPENTER,
    Annotation {
        key: "cluster-autoscaler.kubernetes.io/scale-down-disabled",
        value: "true",
        effect: "the Cluster Autoscaler does not remove the node",
    },
];

/// Returns the holds on a node: its own, and then those of its pods.
pub(super) fn of(state: &State<'_>, name: &str, node: &NodeWithPods<'_>) -> Vec<Hold> {
    let own = node.value.into_iter();
    let own = own.flat_map(|value| annotations(value, &ON_NODES));
    let mut holds: Vec<Hold> = own
        .map(|reason| Hold {
            kind: HoldKind::Annotation,
            pod: None,
            reason: format!("the node {reason}"),
        })
        .collect();

    for pod in node.pods.iter().filter(|pod| pod.is_active()) {
        let mut add = |kind, reason| {
            let pod = Some(Name::new(pod.namespace, pod.name));
            holds.push(Hold { kind, pod, reason });
        };
        for reason in annotations(pod.value, &ON_PODS) {
            add(HoldKind::Annotation, format!("it {reason}"));
        }
        if !pod.is_left
            && let Some(claim) = local_claim(state, name, pod)
        {
            let reason = format!(
                "no other node can use its volume {claim}, so the new pod waits for this node"
            );
            add(HoldKind::Volume, reason);
        }
    }
    holds
}

/// Returns a phrase for each of the `known` annotations that the object has.
fn annotations<'a>(object: &'a Value, known: &'a [Annotation]) -> impl Iterator<Item = String> {
    let is_set = |known: &&Annotation| object["metadata"]["annotations"][known.key] == known.value;
    let phrase = |Annotation { key, value, effect }: &Annotation| {
        format!("has {key}: \"{value}\", so {effect}")
    };
    known.iter().filter(is_set).map(phrase)
}

/// Returns a claim of the pod whose volume fits the pod's node, and no other.
fn local_claim<'a>(state: &State<'_>, own_node: &str, pod: &Pod<'a>) -> Option<&'a str> {
    let volumes = pod.value["spec"]["volumes"].as_array()?.iter();
    let mut claims =
        volumes.filter_map(|volume| volume["persistentVolumeClaim"]["claimName"].as_str());

    claims.find(|claim| {
        let volume = state.volumes.get(&(pod.namespace, *claim));
        volume
            .and_then(|volume| topology(volume))
            .is_some_and(|terms| {
                let fitting = state.nodes.iter().filter(|(_, node)| {
                    let fits = |term: &Selector| term.matches(&node.labels) == Answer::Yes;
                    terms.iter().any(fits)
                });
                fitting.map(|(name, _)| *name).eq([own_node])
            })
    })
}

/// Returns the terms of the node affinity of a volume. A term with `Gt`, `Lt` or `matchFields` makes the answer `None`.
fn topology(volume: &Value) -> Option<Vec<Selector>> {
    let terms = Node::root(volume).items_at("spec.nodeAffinity.required.nodeSelectorTerms");
    let read = |term: &Node<'_>| match term.value_at("matchFields") {
        Some(_) => None,
        None => Selector::read(term).ok(),
    };
    terms.ok()?.iter().map(read).collect()
}
