//! The nodes of a running cluster: whether each can be drained now, and what that costs.
//!
//! Follows `kubectl drain --ignore-daemonsets --delete-emptydir-data` (`filters.go` in `k8s.io/kubectl/pkg/drain`) and the API server's
//! answer to an eviction (`pkg/registry/core/pod/storage/eviction.go`).

use std::collections::BTreeMap;
use std::sync::Arc;

use foldhash::HashMap;
use policy::quorum::majority;
use policy::{Disruption, ObjectRef};
use serde::Serialize;
use serde_json::Value;
use workload::Node;
use workload::selector::{Answer, Labels, Selector};

use crate::kubectl::NotRead;
use crate::load::Object;
use crate::survival::{Outcome, Survival};
use crate::system::System;

/// The names of the resources that decide about drains.
const PODS: &str = "pods";
const BUDGETS: &str = "poddisruptionbudgets";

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
    /// The systems that a drain would stop, or that would lose data.
    pub costs: Vec<Cost>,
    /// The systems with more than one member on the node.
    pub shared_by: Vec<Shared>,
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

/// The name of an object, with its namespace.
#[derive(Debug, Clone, PartialEq, Eq, Hash, PartialOrd, Ord, Serialize)]
pub struct Name {
    /// The namespace.
    pub namespace: String,
    /// The name.
    pub name: String,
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

/// Whether the nodes of a running cluster can be drained now.
#[derive(Debug, Clone, Serialize)]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub struct Drains {
    /// Each node.
    pub nodes: Vec<NodeState>,
    /// Whether all nodes can be drained one after the other, if each comes back before the next. `None` if one is not known.
    pub all_nodes_in_turn: Option<bool>,
    /// The kinds that were not read.
    pub not_read: Vec<NotRead>,
}

impl Drains {
    pub(crate) fn new<'a>(
        objects: impl Iterator<Item = &'a (Arc<Object>, Arc<Value>)>,
        systems: &[System],
        not_read: Option<Vec<NotRead>>,
    ) -> Self {
        let mut state = State::read(objects);
        let not_read = not_read.unwrap_or_else(|| state.missing());
        let knows = |resource| not_read.iter().all(|it| !it.resource.starts_with(resource));
        (state.knows_pods, state.knows_budgets) = (knows(PODS), knows(BUDGETS));
        let nodes = state.drains(systems);
        let mut drains = Self { nodes, all_nodes_in_turn: None, not_read };
        drains.all_nodes_in_turn = drains.in_turn();
        drains
    }

    /// Keeps only this node.
    ///
    /// # Errors
    /// There is no such node.
    pub fn only(&mut self, name: &str) -> Result<(), String> {
        self.nodes.retain(|node| node.name == name);
        self.all_nodes_in_turn = self.in_turn();
        if self.nodes.is_empty() { Err(format!("there is no node {name}")) } else { Ok(()) }
    }

    fn in_turn(&self) -> Option<bool> {
        let has = |answer| self.nodes.iter().any(|node| node.can_be_drained == answer);
        match () {
            () if has(Some(false)) => Some(false),
            () if has(None) || self.nodes.is_empty() => None,
            () => Some(true),
        }
    }
}

struct Pod {
    name: Name,
    node: String,
    labels: Labels,
    is_ready: bool,
    /// Whether a drain leaves it alone.
    is_left: bool,
    /// Whether the API server evicts it whatever the budgets say.
    is_free: bool,
    /// Its controller.
    owner: Option<ObjectRef>,
}

struct Budget {
    name: Name,
    selector: Selector,
    allowed: i64,
    required: i64,
    healthy: i64,
    /// Whether it also holds pods that are not ready.
    holds_unready: bool,
}

fn name(object: &Value) -> Name {
    let text = |field| Node::root(object).value_at(field).and_then(Value::as_str).unwrap_or_default().to_owned();
    Name { namespace: text("metadata.namespace"), name: text("metadata.name") }
}

impl Pod {
    /// Returns the pod, if a node has it and it still runs.
    fn read(value: &Value) -> Option<Self> {
        let text = |field| Node::root(value).value_at(field).and_then(Value::as_str).unwrap_or_default();
        let node = text("spec.nodeName");
        let phase = text("status.phase");
        if node.is_empty() || matches!(phase, "Succeeded" | "Failed") {
            return None;
        }
        let owners =
            Node::root(value).value_at("metadata.ownerReferences").and_then(Value::as_array).into_iter().flatten();
        let controller = owners.into_iter().find(|owner| owner["controller"] == true);
        let field = |owner: &Value, name: &str| owner[name].as_str().unwrap_or_default().to_owned();
        let owner = controller.map(|owner| ObjectRef {
            api_version: field(owner, "apiVersion"),
            kind: field(owner, "kind"),
            namespace: Some(text("metadata.namespace").to_owned()),
            name: Some(field(owner, "name")),
        });
        let conditions =
            Node::root(value).value_at("status.conditions").and_then(Value::as_array).into_iter().flatten();
        let root = Node::root(value);
        let is_mirror = value["metadata"]["annotations"].get("kubernetes.io/config.mirror").is_some();
        Some(Self {
            name: name(value),
            node: node.to_owned(),
            labels: Labels::new(&root.string_map_at("metadata.labels").unwrap_or_default()),
            is_ready: conditions.into_iter().any(|it| it["type"] == "Ready" && it["status"] == "True"),
            is_left: is_mirror || owner.as_ref().is_some_and(|owner| owner.kind == "DaemonSet"),
            is_free: phase == "Pending" || Node::root(value).value_at("metadata.deletionTimestamp").is_some(),
            owner,
        })
    }
}

impl Budget {
    fn read(value: &Value) -> Option<Self> {
        let number = |field| Node::root(value).value_at(field).and_then(Value::as_i64).unwrap_or_default();
        let (required, healthy) = (number("status.desiredHealthy"), number("status.currentHealthy"));
        let policy = Node::root(value).value_at("spec.unhealthyPodEvictionPolicy").and_then(Value::as_str);
        Some(Self {
            name: name(value),
            selector: Node::root(value).dig("spec.selector").and_then(|selector| Selector::read(&selector)).ok()?,
            allowed: number("status.disruptionsAllowed"),
            required,
            healthy,
            holds_unready: policy != Some("AlwaysAllow") && (healthy < required || required == 0),
        })
    }
}

/// The objects of a running cluster that decide about drains.
struct State {
    /// The names of the nodes, each with its pods.
    nodes: BTreeMap<String, Vec<Pod>>,
    budgets: HashMap<String, Vec<Budget>>,
    /// Whether the pods were read.
    knows_pods: bool,
    /// Whether the budgets were read.
    knows_budgets: bool,
}

impl State {
    /// Returns the nodes, pods and budgets among the objects. Without the nodes themselves, their names come from the pods.
    fn read<'a>(objects: impl Iterator<Item = &'a (Arc<Object>, Arc<Value>)>) -> Self {
        let (mut nodes, mut budgets): (BTreeMap<String, Vec<Pod>>, HashMap<String, Vec<Budget>>) = Default::default();
        for (object, value) in objects {
            match object.identity.kind.as_str() {
                "Node" => drop(nodes.entry(name(value).name).or_default()),
                "Pod" => {
                    if let Some(pod) = Pod::read(value) {
                        nodes.entry(pod.node.clone()).or_default().push(pod);
                    }
                }
                "PodDisruptionBudget" => {
                    let budget = Budget::read(value);
                    budgets.entry(name(value).namespace).or_default().extend(budget);
                }
                _ => {}
            }
        }
        Self { nodes, budgets, knows_pods: true, knows_budgets: true }
    }

    /// Returns the kinds that a dump may lack: nothing shows whether the cluster has none.
    fn missing(&self) -> Vec<NotRead> {
        let has_pods = self.nodes.values().any(|pods| !pods.is_empty());
        let missing = [(PODS, has_pods), (BUDGETS, !self.budgets.is_empty())].into_iter().filter(|(_, has)| !has);
        let reason = "the file has none, so they are not known".to_owned();
        missing.map(|(name, _)| NotRead { resource: name.to_owned(), reason: reason.clone() }).collect()
    }

    /// Returns each node with the result of a drain.
    fn drains(&self, systems: &[System]) -> Vec<NodeState> {
        let mut members: HashMap<&ObjectRef, &System> = HashMap::default();
        for system in systems.iter().filter(|system| !system.is_source) {
            members.extend(system.objects.iter().map(|it| (&it.object, system)));
        }
        // By the name of the system: the members that are ready now.
        let mut ready: HashMap<&str, i64> = HashMap::default();
        for pod in self.nodes.values().flatten().filter(|pod| pod.is_ready) {
            if let Some(system) = pod.owner.as_ref().and_then(|owner| members.get(owner)) {
                *ready.entry(&system.name).or_default() += 1;
            }
        }
        self.nodes.iter().map(|(name, pods)| self.drain(name, pods, &members, &ready)).collect()
    }

    fn drain(
        &self,
        name: &str,
        pods: &[Pod],
        members: &HashMap<&ObjectRef, &System>,
        ready: &HashMap<&str, i64>,
    ) -> NodeState {
        let (mut blocked_by, mut can_be_drained) = (Vec::new(), self.knows_pods.then_some(true));
        let mut spent: HashMap<&Name, i64> = HashMap::default();
        // By the name of the system: the members that are evicted at once.
        let mut evicted: BTreeMap<&str, (&System, i64)> = BTreeMap::new();
        for pod in pods.iter().filter(|pod| !pod.is_left) {
            let answer = self.evict(pod, &mut spent);
            if let Err((is_certain, budget, reason)) = answer {
                can_be_drained = if is_certain { Some(false) } else { can_be_drained.filter(|can| !can) };
                blocked_by.push(Blocker { pod: pod.name.clone(), budget, reason });
                continue;
            }
            if let Some(system) = pod.owner.as_ref().and_then(|owner| members.get(owner)) {
                evicted.entry(&system.name).or_insert((system, 0)).1 += i64::from(pod.is_ready);
            }
        }
        let mut costs = Vec::new();
        for (system, count) in evicted.into_values() {
            let left = ready.get(&*system.name).copied().unwrap_or_default() - count;
            let needed = system.members.filter(|_| system.votes == Some(true)).map_or(0, majority);
            let mut add = |what| costs.push(Cost { system: system.name.clone(), what });
            if count > 0 && left < needed {
                add(Loss::Majority);
            }
            let loses_data = |it: &Survival| {
                it.disruption == Disruption::PodReplaced
                    && it.outcome == Outcome::Fails
                    && it.findings.iter().any(|finding| finding.starts_with("persistent-data/"))
            };
            if system.disruptions.iter().any(loses_data) {
                add(Loss::Data);
            }
        }
        let mut present: BTreeMap<&str, Vec<String>> = BTreeMap::new();
        for pod in pods {
            if let Some(system) = pod.owner.as_ref().and_then(|owner| members.get(owner)) {
                present.entry(&system.name).or_default().push(pod.name.name.clone());
            }
        }
        let shared = present.into_iter().filter(|(_, pods)| pods.len() > 1);
        let shared_by = shared.map(|(system, pods)| Shared { system: system.to_owned(), pods }).collect();
        NodeState { name: name.to_owned(), can_be_drained, blocked_by, costs, shared_by }
    }

    /// Evicts a pod, or returns whether that is certain to fail, with the budget and the reason. `spent` has the evictions so far, by budget.
    fn evict<'a>(&'a self, pod: &Pod, spent: &mut HashMap<&'a Name, i64>) -> Result<(), (bool, Option<Name>, String)> {
        if pod.owner.is_none() {
            let reason = "no controller starts it again, so kubectl drain refuses without --force";
            return Err((true, None, reason.to_owned()));
        }
        if pod.is_free {
            return Ok(());
        }
        if !self.knows_budgets {
            return Err((false, None, "the PodDisruptionBudgets were not read".to_owned()));
        }
        let budgets = self.budgets.get(&pod.name.namespace).into_iter().flatten();
        let own: Vec<&Budget> = budgets.filter(|it| it.selector.matches(&pod.labels) == Answer::Yes).collect();
        let budget = match own[..] {
            [] => return Ok(()),
            [budget] => budget,
            [first, ..] => {
                let reason = format!("{} budgets select it, and Kubernetes then evicts nothing", own.len());
                return Err((true, Some(first.name.clone()), reason));
            }
        };
        if !pod.is_ready && !budget.holds_unready {
            return Ok(());
        }
        let spent = spent.entry(&budget.name).or_default();
        if *spent < budget.allowed {
            *spent += 1;
            return Ok(());
        }
        let Budget { required, healthy, allowed, .. } = budget;
        let reason = match allowed {
            0 => format!("the budget requires {required} ready pods, and there are {healthy}"),
            _ => format!("the budget allows {allowed} at once, so another pod must first be ready on another node"),
        };
        Err((*allowed == 0, Some(budget.name.clone()), reason))
    }
}
