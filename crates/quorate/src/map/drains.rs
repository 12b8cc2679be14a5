//! The nodes of a running cluster: whether each can be drained now, and what that costs.
//!
//! Follows `kubectl drain --ignore-daemonsets --delete-emptydir-data` (`filters.go` in `k8s.io/kubectl/pkg/drain`) and the API server's
//! answer to an eviction (`pkg/registry/core/pod/storage/eviction.go`).

use std::collections::BTreeMap;
use std::sync::Arc;

use foldhash::HashMap;
use operators::cordon::{REACTIONS, Reaction};
use policy::Disruption;
use serde::Serialize;
use sources::{NotRead, Object};
use workload::selector::Answer;

use crate::map::nodes::{Blocker, Cost, Loss, Name, NodeState, Shared};
use crate::map::state::{
    BUDGETS, Budget, DEPLOYMENTS, NodeWithPods, PODS, Phase, Pod, STATEFUL_SETS, State,
};
use crate::map::{holds, today};
use crate::model::effect::Effect;
use crate::model::system::System;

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
    pub(crate) fn new(
        objects: &[Arc<Object>],
        systems: &mut [System],
        not_read: Option<Vec<NotRead>>,
    ) -> Self {
        let values: Vec<_> = objects.iter().map(|object| object.value()).collect();
        let state = State::read(objects.iter().zip(&values), systems);
        let is_dump = not_read.is_none();
        let not_read = not_read.unwrap_or_else(|| state.missing());
        let knows = |resource| {
            not_read
                .iter()
                .all(|kind| !kind.resource.starts_with(resource))
        };
        let simulation = Simulation {
            state: &state,
            systems,
            knows_workloads: [PODS, STATEFUL_SETS, DEPLOYMENTS].into_iter().all(knows),
            knows_budgets: knows(BUDGETS),
        };
        let nodes: Vec<_> = state
            .nodes
            .iter()
            .map(|(name, node)| simulation.drain(name, node))
            .collect();
        let all_nodes_in_turn = simulation.in_turn(&nodes);
        // A dump without budgets may come from a cluster that has none, so its rows follow the objects.
        if !is_dump && !knows(BUDGETS) {
            today::forget_budgets(systems);
        }
        today::add(&state, &nodes, systems);
        Self {
            nodes,
            all_nodes_in_turn,
            not_read,
        }
    }

    /// Keeps only this node.
    ///
    /// # Errors
    /// There is no such node.
    pub fn only(&mut self, name: &str) -> Result<(), String> {
        self.nodes.retain(|node| node.name == name);
        if self.nodes.is_empty() {
            Err(format!("there is no node {name}"))
        } else {
            Ok(())
        }
    }
}

/// The reason why a drain waits for a pod.
struct Obstacle {
    /// Whether the drain is certain not to end. Otherwise, it may only take longer.
    is_certain: bool,
    budget: Option<Name>,
    reason: String,
}

impl Obstacle {
    fn certain(budget: Option<&Budget>, reason: impl Into<String>) -> Self {
        Self {
            is_certain: true,
            budget: budget.map(|budget| budget.name.clone()),
            reason: reason.into(),
        }
    }

    fn possible(budget: Option<&Budget>, reason: impl Into<String>) -> Self {
        Self {
            is_certain: false,
            ..Self::certain(budget, reason)
        }
    }
}

/// A cluster whose nodes are drained, each from the same state.
struct Simulation<'a> {
    state: &'a State<'a>,
    systems: &'a [System],
    /// Whether the pods of all namespaces and their workloads were read.
    knows_workloads: bool,
    /// Whether the budgets were read.
    knows_budgets: bool,
}

impl Simulation<'_> {
    fn drain(&self, name: &str, node: &NodeWithPods<'_>) -> NodeState {
        let (mut blocked_by, mut can_be_drained) =
            (Vec::new(), self.knows_workloads.then_some(true));
        let mut spent = HashMap::default();
        // By system: its members on the node, and how many ready ones are evicted at once.
        let mut present: BTreeMap<usize, (Vec<String>, Option<i64>)> = BTreeMap::new();
        for pod in node.pods.iter().filter(|pod| !pod.is_left) {
            let answer = self.evict(pod, &mut spent);
            if let Some(system) = pod.system {
                let (pods, evicted) = present.entry(system).or_default();
                pods.push(pod.name.to_owned());
                if answer.is_ok() {
                    *evicted.get_or_insert(0) += i64::from(pod.is_ready);
                }
            }
            let answer = answer.and_then(|()| after_eviction(pod, node));

            if let Err(Obstacle {
                is_certain,
                budget,
                reason,
            }) = answer
            {
                can_be_drained = if is_certain {
                    Some(false)
                } else {
                    can_be_drained.filter(|can| !can)
                };
                blocked_by.push(Blocker {
                    pod: Name::new(pod.namespace, pod.name),
                    budget,
                    reason,
                });
            }
        }

        let mut costs = Vec::new();
        let mut shared_by = Vec::new();
        let mut pauses = Vec::new();
        for (position, (pods, evicted)) in present {
            let system = &self.systems[position].name;
            let losses = evicted
                .into_iter()
                .flat_map(|evicted| self.losses(position, evicted));
            costs.extend(losses.map(|what| Cost {
                system: system.clone(),
                what,
            }));
            let ready = self.state.ready[position];
            if ready > 0 && evicted == Some(ready) && self.systems[position].needed().is_none() {
                pauses.push(system.clone());
            }
            if pods.len() > 1 {
                shared_by.push(Shared {
                    system: system.clone(),
                    pods,
                });
            }
        }
        costs.sort_by(|one, other| one.system.cmp(&other.system));
        shared_by.sort_by(|one, other| one.system.cmp(&other.system));
        NodeState {
            name: name.to_owned(),
            can_be_drained,
            blocked_by,
            held_by: holds::of(self.state, name, node),
            costs,
            shared_by,
            pauses,
        }
    }

    /// Returns whether the drains end one after the other. Each changes the cluster for the next.
    fn in_turn(&self, answers: &[NodeState]) -> Option<bool> {
        let mut is_known = !answers.is_empty();
        // Budgets whose unready pod an earlier drain replaces, perhaps by a ready one.
        let mut relieved = Vec::new();
        for (node, answer) in self.state.nodes.values().zip(answers) {
            let may_end = |blocker: &Blocker| {
                blocker
                    .budget
                    .as_ref()
                    .is_some_and(|budget| relieved.contains(&budget))
            };
            if answer.can_be_drained == Some(false) && !answer.blocked_by.iter().all(may_end) {
                return Some(false);
            }
            is_known &= answer.can_be_drained == Some(true);
            for pod in node
                .pods
                .iter()
                .filter(|pod| !pod.is_left && pod.phase != Phase::Finished)
                .filter(|pod| !pod.is_ready || node.repels(pod))
            {
                for budget in self.budgets(pod) {
                    // The new pod needs room elsewhere.
                    is_known &= !node.repels(pod);
                    relieved.extend(
                        (!pod.is_ready && budget.healthy >= budget.required)
                            .then_some(&budget.name),
                    );
                }
            }
        }
        is_known.then_some(true)
    }

    /// Returns the budgets that select a pod.
    fn budgets(&self, pod: &Pod<'_>) -> Vec<&Budget> {
        let budgets = self.state.budgets.get(pod.namespace).into_iter().flatten();
        budgets
            .filter(|budget| budget.selector.matches(&pod.labels) == Answer::Yes)
            .collect()
    }

    /// Returns the losses of the system at `position` if so many of its ready members are evicted at once.
    fn losses(&self, position: usize, evicted: i64) -> impl Iterator<Item = Loss> {
        let (system, left) = (
            &self.systems[position],
            self.state.ready[position] - evicted,
        );
        let loses_majority = evicted > 0 && system.needed().is_some_and(|needed| left < needed);
        let event = if evicted > 0 && left == 0 {
            Disruption::FullRestart
        } else {
            Disruption::PodReplaced
        };
        let mut rows = system.disruptions.iter();
        let loses_data = rows.any(|row| (row.disruption, row.effect) == (event, Effect::LosesData));
        [
            loses_majority.then_some(Loss::Majority),
            loses_data.then_some(Loss::Data),
        ]
        .into_iter()
        .flatten()
    }

    /// Evicts a pod. `spent` has the evictions so far, by budget.
    fn evict<'a>(
        &'a self,
        pod: &Pod<'_>,
        spent: &mut HashMap<&'a Name, i64>,
    ) -> Result<(), Obstacle> {
        if pod.owner.is_none() && pod.phase != Phase::Finished {
            let reason = "no controller starts it again, so kubectl drain refuses without --force";
            return Err(Obstacle::certain(None, reason));
        }
        if pod.phase != Phase::Running {
            return Ok(());
        }
        if !self.knows_budgets {
            return Err(Obstacle::possible(
                None,
                "the PodDisruptionBudgets were not read",
            ));
        }

        let own = self.budgets(pod);
        let budget = match own[..] {
            [] => return Ok(()),
            [budget] => budget,
            [first, ..] => {
                let reason = format!(
                    "{} PDBs select it, and Kubernetes then evicts nothing",
                    own.len()
                );
                return Err(Obstacle::certain(Some(first), reason));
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

        Err(self.refusal(pod, budget))
    }

    /// Returns why a budget refuses the eviction of a pod, and whether that lasts.
    fn refusal(&self, pod: &Pod<'_>, budget: &Budget) -> Obstacle {
        let Budget {
            required,
            healthy,
            allowed,
            ..
        } = budget;
        if let Some(failure) = &budget.failure {
            let reason = format!("Kubernetes cannot compute the PDB: {failure}");
            return Obstacle::certain(Some(budget), reason);
        }
        if let Some(reaction) = self.reaction_to_cordon(pod) {
            return Obstacle::possible(Some(budget), reaction.reason);
        }
        if *allowed > 0 {
            let reason = format!(
                "the PDB allows {allowed} at once, so another pod must first be ready on another node"
            );
            return Obstacle::possible(Some(budget), reason);
        }
        if *required == 0 && !pod.is_ready {
            let reason = "it is not ready, and the PDB holds it unless unhealthyPodEvictionPolicy is AlwaysAllow";
            return Obstacle::certain(Some(budget), reason);
        }

        let pending = self.state.pending.iter().find(|other| {
            other.namespace == pod.namespace
                && budget.selector.matches(&other.labels) == Answer::Yes
        });
        let cause = pending.map(|pod| format!(", because {} is Pending", pod.name));
        let reason = format!(
            "the PDB requires {required} ready pods, and there are {healthy}{}",
            cause.unwrap_or_default()
        );
        Obstacle::certain(Some(budget), reason)
    }

    /// Returns the step by which an operator releases the pod after its node is cordoned.
    fn reaction_to_cordon(&self, pod: &Pod<'_>) -> Option<Reaction> {
        let is_replica = |other: &Pod<'_>| {
            other.is_ready
                && other.name != pod.name
                && (other.namespace, other.owner) == (pod.namespace, pod.owner)
        };
        let has_replica = || {
            let mut pods = self.state.nodes.values().flat_map(|node| &node.pods);
            pods.any(is_replica)
        };
        REACTIONS.into_iter().find(|reaction| {
            let (key, value) = reaction.label;
            pod.labels.value(key) == Some(value) && (!reaction.needs_replica || has_replica())
        })
    }
}

/// Returns a doubt that remains although the API server accepts the eviction. kubectl waits until the pod is gone.
fn after_eviction(pod: &Pod<'_>, node: &NodeWithPods<'_>) -> Result<(), Obstacle> {
    let reason = match (pod.finalizer(), pod.owner) {
        _ if node.is_unreachable && pod.phase != Phase::Finished => {
            "the node does not answer, so the pod ends only if it comes back".to_owned()
        }
        (Some(finalizer), _) if pod.phase == Phase::Terminating => {
            format!("it was deleted, but the finalizer {finalizer} still holds it")
        }
        (Some(finalizer), _) => {
            format!("the drain waits until a controller removes its finalizer {finalizer}")
        }
        (None, Some((kind, name))) if pod.lacks_owner => {
            format!("its {kind} {name} was not read, so the cost of the eviction is not known")
        }
        (None, _) => return Ok(()),
    };
    Err(Obstacle::possible(None, reason))
}
