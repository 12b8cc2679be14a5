//! The members that the scheduler can place on the nodes and zones of the environment.

use anti_affinity::capacity::{self, Topology};
use policy::fact::{Fact, Statement};
use workload::selector::{Answer, Selector};

use crate::map::around::objects::{Around, Workload, unreadable};
use crate::map::around::storage;

/// Labels that usually have the same value on all nodes.
const SHARED: [&str; 4] = [
    "kubernetes.io/arch",
    "kubernetes.io/os",
    "node.kubernetes.io/instance-type",
    "topology.kubernetes.io/region",
];
const USUAL_ZONES: i64 = 3;
const TERMS: &str = "affinity.podAntiAffinity.requiredDuringSchedulingIgnoredDuringExecution";

pub(super) fn statements(around: &Around<'_>, workload: &Workload<'_>) -> Vec<Statement> {
    let topology = Topology {
        nodes: around.size.nodes.map(i64::from),
        zones: around.size.zones.map(i64::from),
        zones_of_volumes: storage::zones(around, workload),
    };
    match capacity::shortage(&workload.object.node, workload.namespace, topology) {
        Ok(None) => [few_domains(around, workload), narrowed(workload)]
            .into_iter()
            .flatten()
            .collect(),
        Ok(Some(shortage)) => {
            let statement = around.only(shortage.placed, workload, shortage.reason);
            vec![statement.improved_by(shortage.fix).at(shortage.path)]
        }
        Err(error) => vec![unreadable(Fact::Running, &error)],
    }
}

/// Returns the doubt if the members need more values of a label than the nodes of a usual cluster have.
fn few_domains(around: &Around<'_>, workload: &Workload<'_>) -> Option<Statement> {
    let pod = &workload.pod;
    let terms = pod.items_at(TERMS).ok()?.into_iter();
    let terms = terms.map(|term| (term, workload.replicas));
    let constraints = pod.items_at("topologySpreadConstraints").ok()?.into_iter();
    let constraints =
        constraints.filter_map(|it| Some((it, it.int32_at("minDomains").ok()??.into())));

    terms.chain(constraints).find_map(|(rule, needed)| {
        let key = rule.text_at("topologyKey").ok()?;
        let usual = match key {
            _ if SHARED.contains(&key) => 1,
            _ if key.ends_with("/zone") && around.size.zones.is_none() => USUAL_ZONES,
            _ => return None,
        };
        let selector = Selector::read(&rule.get("labelSelector").ok()?).ok()?;
        (needed.min(workload.replicas) > usual && selector.matches(&workload.labels) == Answer::Yes)
            .then(|| {
                let reason = format!(
                    "the members need {needed} values of {key}, and most clusters have {usual}"
                );
                let settle = if usual == 1 {
                    "use the key kubernetes.io/hostname"
                } else {
                    "set zones in quorate.yaml"
                };
                Statement::doubt("few-domains", Fact::Running, reason, settle).at(rule.path())
            })
    })
}

/// Returns the doubt if `matchLabelKeys` has a label whose value may differ between the pods of an operator. A pod then counts only itself.
fn narrowed(workload: &Workload<'_>) -> Option<Statement> {
    workload.created?;
    let rules = [TERMS, "topologySpreadConstraints"]
        .map(|field| workload.pod.items_at(field).unwrap_or_default());
    rules.concat().iter().find_map(|rule| {
        let mut keys = rule.strings_at("matchLabelKeys").ok()?.into_iter();
        let key = keys.find(|key| workload.labels.value(key).is_none())?;
        let is_for_zones = rule.text_at("topologyKey").ok()?.ends_with("/zone");
        let fact = if is_for_zones {
            Fact::PerZone
        } else {
            Fact::PerNode
        };
        let reason = format!(
            "the members may differ in the label {key}, so that they do not count each other"
        );
        let settle = "remove it from matchLabelKeys";
        Some(Statement::doubt("narrowed-selector", fact, reason, settle).at(rule.path()))
    })
}
