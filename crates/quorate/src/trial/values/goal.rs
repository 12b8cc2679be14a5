//! The things that a trial tries to reach: a finding that is gone, or members that survive the loss of a node or a zone.

use std::sync::Arc;

use operators::codes::{ONLY_PREFERRED, ZONE_MAJORITY};
use policy::{Disruption, Fact};
use serde_json::{Value, json};
use sources::Object;
use workload::Path;
use workload::edit::Edit;

use crate::model::diagnostic::Diagnostic;
use crate::model::effect::Outcome;
use crate::model::evidence::{Evidence, worst};
use crate::model::survival::Survival;
use crate::model::system::System;
use crate::trial::values::content;

pub(super) const NODE: &str = "kubernetes.io/hostname";
pub(super) const ZONE: &str = "topology.kubernetes.io/zone";

/// The number of zones that advice can count on. Most regions have no more.
pub(super) const ZONES: i64 = 3;

const POD: &str = "spec.template.spec";
const TERMS: &str = "affinity.podAntiAffinity.requiredDuringSchedulingIgnoredDuringExecution";
const CONSTRAINTS: &str = "topologySpreadConstraints";

/// The part of a chart that a goal is about. Trials take them in this order.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Topic {
    Members,
    Nodes,
    Budget,
    Data,
    Probes,
    Other,
    Zones,
    /// Users and resources. The right values depend on the image, so the owner decides.
    Practice,
}

#[derive(Clone)]
pub(super) enum Aim {
    /// The finding at this position of the report is gone.
    Finding(usize, Box<Diagnostic>),
    /// The system at this position of the report has at most this many members on a node or in a zone, as `fact` says.
    Spread {
        system: usize,
        fact: Fact,
        most: i64,
    },
}

#[derive(Clone)]
pub(super) struct Goal {
    pub(super) aim: Aim,
    pub(super) topic: Topic,
    /// The object to change, and its value.
    pub(super) object: Arc<Object>,
    pub(super) value: Arc<Value>,
    /// The field, as a JSON Pointer.
    pub(super) pointer: String,
    /// The ways to reach it by editing the object, the best first.
    pub(super) edits: Vec<Vec<Edit>>,
    /// Whether the edits hold an example, which the owner must confirm.
    pub(super) is_example: bool,
    /// The number of pods that it is about.
    pub(super) members: i64,
}

impl Goal {
    /// Returns the goal to remove a finding about one of the objects of a release.
    pub(super) fn of_finding(
        position: usize,
        finding: &Diagnostic,
        object: &Arc<Object>,
        release: &[Arc<Object>],
    ) -> Self {
        let topic = match &*finding.policy {
            "odd-replicas" => Topic::Members,
            "anti-affinity" if finding.code.starts_with("zone-") => Topic::Zones,
            "anti-affinity" => Topic::Nodes,
            "disruption-budget" => Topic::Budget,
            "persistent-data" => Topic::Data,
            "probes" => Topic::Probes,
            _ if finding.is_practice => Topic::Practice,
            _ => Topic::Other,
        };
        let value = object.value();
        let members =
            selected(&value, release).map_or_else(|| replicas(&value), |it| replicas(&it));
        let mut goal = Self {
            aim: Aim::Finding(position, Box::new(finding.clone())),
            topic,
            object: Arc::clone(object),
            value,
            pointer: finding.path.clone(),
            edits: Vec::new(),
            is_example: false,
            members,
        };

        if !finding.edits.is_empty() {
            goal.edits.push(finding.edits.clone());
        } else if let Some(container) = goal.container()
            && let Some(content) = content::for_finding(finding, &goal.value, container, release)
        {
            goal.edits.push(content.edits);
            goal.is_example = content.is_example;
        }

        let terms = Path::fields(POD).join(Path::fields(TERMS));
        if finding.edits.iter().any(|edit| edit.path() == terms) {
            goal.edits.push(goal.spread(NODE, members));
        } else if topic == Topic::Zones && members <= ZONES {
            goal.edits.push(goal.term(ZONE));
        }
        goal
    }

    /// Returns the goals to spread the members of a system, for advice of the map that comes from no finding.
    pub(super) fn of_rows(position: usize, system: &System, object: &Arc<Object>) -> Vec<Self> {
        let goal = |fact| Self::of_row(position, system, object, fact);
        [Fact::PerNode, Fact::PerZone]
            .into_iter()
            .filter_map(goal)
            .collect()
    }

    /// Returns `None` if the system survives the loss of a node or a zone, or cannot.
    fn of_row(position: usize, system: &System, object: &Arc<Object>, fact: Fact) -> Option<Self> {
        let (members, value) = (system.members?, object.value());
        let (topic, most, code) = match fact {
            Fact::PerZone => (Topic::Zones, (members + ZONES - 1) / ZONES, ZONE_MAJORITY),
            _ => (Topic::Nodes, 1, ONLY_PREFERRED),
        };
        let can_survive = most <= members - system.needed().unwrap_or(1);
        let is_open = spread_advice(system, fact).is_some()
            && most_together(system, fact).is_none_or(|now| now > most);
        if !can_survive || !is_open {
            return None;
        }

        let mut goal = Self {
            aim: Aim::Spread {
                system: position,
                fact,
                most,
            },
            topic,
            object: Arc::clone(object),
            value,
            pointer: Path::fields(POD).field(CONSTRAINTS).pointer(),
            edits: Vec::new(),
            is_example: false,
            members,
        };
        let created =
            operators::create(&goal.value, &operators::Neighbours::default()).unwrap_or_default();
        if let Some(advice) = created.iter().find_map(|created| created.advice(code)) {
            // The advice of an operator gives each member a zone of its own.
            if most > 1 || advice.edits.is_empty() || advice.is_in_parent {
                return None;
            }
            goal.pointer = advice.path.pointer();
            goal.edits.push(advice.edits.clone());
        } else if topic == Topic::Zones && replicas(&goal.value) == members {
            goal.edits.push(goal.spread(ZONE, ZONES));
            if members <= ZONES {
                goal.edits.push(goal.term(ZONE));
            }
        }
        (!goal.edits.is_empty()).then_some(goal)
    }

    pub(super) fn finding(&self) -> Option<&Diagnostic> {
        match &self.aim {
            Aim::Finding(_, finding) => Some(finding),
            Aim::Spread { .. } => None,
        }
    }

    /// Returns whether it gives a system with one member more. An arbiter beside other members is no such system.
    pub(super) fn grows_single(&self) -> bool {
        let is_too_few = self
            .finding()
            .is_some_and(|it| it.code == "too-few-members");
        self.topic == Topic::Members && self.members == 1 && (is_too_few || !self.edits.is_empty())
    }

    /// Returns the object whose creation reaches it.
    pub(super) fn creates(&self) -> Option<&Value> {
        self.finding()?.creates.as_ref()
    }

    /// Returns the container that its field is in.
    pub(super) fn container(&self) -> Option<(Path, &Value)> {
        let rest = self
            .pointer
            .strip_prefix("/spec/template/spec/containers/")?;
        let index = rest.split('/').next()?.parse().ok()?;
        let path = Path::fields(POD).field("containers").index(index);
        Some((path, self.value.pointer(&path.pointer())?))
    }

    fn term(&self, topology_key: &str) -> Vec<Edit> {
        let selector = &self.value["spec"]["selector"];
        let term = json!({ "labelSelector": selector, "topologyKey": topology_key });
        vec![Edit::append(
            Path::fields(POD).join(Path::fields(TERMS)),
            term,
        )]
    }

    /// Returns the edits that spread the members evenly over at least so many domains.
    fn spread(&self, topology_key: &str, domains: i64) -> Vec<Edit> {
        let path = Path::fields(POD).field(CONSTRAINTS);
        let constraint = json!({
            "labelSelector": self.value["spec"]["selector"],
            "maxSkew": 1,
            "minDomains": domains,
            "topologyKey": topology_key,
            "whenUnsatisfiable": "DoNotSchedule",
        });
        let existing = self
            .value
            .pointer(&path.pointer())
            .and_then(Value::as_array);
        let mut existing = existing.into_iter().flatten();
        vec![
            match existing.position(|other| other["topologyKey"] == topology_key) {
                Some(index) => Edit::set(path.index(index), constraint),
                None => Edit::append(path, constraint),
            },
        ]
    }
}

pub(super) fn replicas(workload: &Value) -> i64 {
    workload["spec"]["replicas"].as_i64().unwrap_or(1)
}

/// Returns the workload of a release whose pods a budget selects by their labels.
pub(super) fn selected(budget: &Value, release: &[Arc<Object>]) -> Option<Arc<Value>> {
    let wanted = budget.pointer("/spec/selector/matchLabels")?.as_object()?;
    let is_workload = |object: &&Arc<Object>| {
        budget["kind"] == "PodDisruptionBudget"
            && ["StatefulSet", "Deployment"].contains(&object.identity.kind.as_str())
    };
    let mut workloads = release
        .iter()
        .filter(is_workload)
        .map(|object| object.value());
    workloads.find(|workload| {
        let labels = &workload["spec"]["template"]["metadata"]["labels"];
        wanted.iter().all(|(name, value)| labels[name] == *value)
    })
}

/// Returns the row about the loss of a node or a zone, as `fact` says.
fn row(system: &System, fact: Fact) -> Option<&Survival> {
    let loss = match fact {
        Fact::PerZone => Disruption::ZoneFails,
        _ => Disruption::NodeFails,
    };
    system.disruptions.iter().find(|row| row.disruption == loss)
}

fn about(system: &System, fact: Fact) -> impl Iterator<Item = &Arc<Evidence>> {
    let evidence = row(system, fact).into_iter().flat_map(|row| &row.evidence);
    evidence.filter(move |known| known.fact == fact)
}

/// Returns the most members of a system that can be on one node or in one zone, if that is shown.
pub(super) fn most_together(system: &System, fact: Fact) -> Option<i64> {
    let (_, most) = worst(about(system, fact), fact)?;
    about(system, fact).all(|it| it.is_shown()).then_some(most)
}

/// Returns the advice of the map about the nodes or the zones of a system, unless it comes from a finding.
pub(super) fn spread_advice(system: &System, fact: Fact) -> Option<&str> {
    let mut own = about(system, fact).filter(|known| known.finding().is_none());
    let known = own.find(|known| !known.advice.is_empty())?;
    (row(system, fact)?.outcome != Outcome::Survives).then_some(&known.advice)
}
