//! The result of draining one node of a running cluster.

use serde::Serialize;

/// A node of a running cluster.
#[derive(Debug, Clone, Serialize)]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub struct NodeState {
    /// Its name.
    pub name: String,
    /// Whether a drain would end now; `None` if that depends on the room on other nodes, or on something that was not read.
    pub can_be_drained: Option<bool>,
    /// The pods that a drain waits for, or may wait for.
    pub blocked_by: Vec<Blocker>,
    /// The things that let a drain finish, but keep the node from being replaced or removed.
    pub held_by: Vec<Hold>,
    /// The systems that a drain would stop, or that would lose data.
    pub costs: Vec<Cost>,
    /// The systems with more than one member on the node.
    pub shared_by: Vec<Shared>,
    /// The systems that do not vote, and whose ready members a drain evicts all at once.
    #[serde(skip)]
    pub(crate) pauses: Vec<String>,
}

/// Members of one system that share a node.
#[derive(Debug, Clone, Serialize)]
#[non_exhaustive]
pub struct Shared {
    /// The name of the system, as in the list of systems.
    pub system: String,
    /// The names of the pods.
    pub pods: Vec<String>,
}

/// A pod that holds up a drain.
#[derive(Debug, Clone, Serialize)]
#[non_exhaustive]
pub struct Blocker {
    /// The pod.
    pub pod: Name,
    /// The budget that does not allow its eviction.
    pub budget: Option<Name>,
    /// The reason, as plain text.
    pub reason: String,
}

/// Something that keeps a node from being replaced or removed.
#[derive(Debug, Clone, Serialize)]
#[non_exhaustive]
pub struct Hold {
    /// Its kind.
    pub kind: HoldKind,
    /// The pod, unless the node itself is the cause.
    pub pod: Option<Name>,
    /// The reason, as plain text.
    pub reason: String,
}

/// The kind of a hold.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize)]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub enum HoldKind {
    /// An annotation for an autoscaler.
    Annotation,
    /// A volume that no other node can use.
    Volume,
}

/// The name of an object, with its namespace.
#[derive(Debug, Clone, PartialEq, Eq, Hash, PartialOrd, Ord, Serialize)]
pub struct Name {
    /// The namespace.
    pub namespace: String,
    /// The name.
    pub name: String,
}

impl Name {
    pub(crate) fn new(namespace: &str, name: &str) -> Self {
        Self {
            namespace: namespace.to_owned(),
            name: name.to_owned(),
        }
    }
}

/// A loss that a drain causes.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
#[non_exhaustive]
pub struct Cost {
    /// The name of the system, as in the list of systems.
    pub system: String,
    /// The loss.
    pub what: Loss,
}

/// The kind of a loss.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize)]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub enum Loss {
    /// Too few members run to decide anything.
    Majority,
    /// Data that no other member has.
    Data,
}
