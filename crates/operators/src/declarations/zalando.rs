//! The Postgres Operator of Zalando, read from `pkg/cluster/k8sres.go`, `pkg/controller/node.go` and `pkg/util/config/config.go`.
//!
//! Its own configuration decides the anti-affinity and the budget. The budget selects the primary, which the operator moves away
//! from a node that is drained. A budget that keeps one of all pods has the same effect.

use serde_json::Value;

use super::patroni;
use super::prelude::*;
use crate::advice::Advice;

const INSTANCES: &str = "spec.numberOfInstances";

const PRIMARY: Budget = Budget {
    name: "postgres-{name}-pdb",
    default: Limit::MinAvailable(1),
    ..BUDGET
};
const SWITCHED_OFF: Budget = Budget {
    default: Limit::MinAvailable(0),
    instead: "set enable_pod_disruption_budget to true in the configuration of the operator",
    ..PRIMARY
};
const WINDOW: Then = Then::AtRisk(
    Evicted,
    "the operator moves the primary only in a maintenance window, so a drain waits until then",
    "drain the nodes in that window, or remove the maintenance windows",
);
const READINESS_LABEL: Then = Then::AtRisk(
    Evicted,
    "the operator does not move the primary from a node that has its node_readiness_label, so a drain waits",
    "remove that label from a node before you drain it",
);

#[rustfmt::skip]
pub(super) const POSTGRESQL: Declaration = Declaration {
    operator: Operator {
        name: "Zalando Postgres Operator",
        repository: "https://github.com/zalando/postgres-operator",
        version: "a7aaad0a",
    },
    group: "acid.zalan.do",
    kind: "postgresql",
    summary: Summary {
        members: "`spec.numberOfInstances`",
        budget: "no eviction of the primary",
        apart: "only with `enable_pod_antiaffinity` in the operator's configuration",
        storage: "a PVC",
    },
    parts: &[Part {
        runs: ("spilo", &[]),
        members: Members::new(&[INSTANCES], 0),
        selector: &[("application", "spilo"), ("cluster-name", "{name}")],
        labels: &[("team", "{spec.teamId}")],
        fields: &[
            (SPREAD, "spec.topologySpreadConstraints"),
            (NODE_AFFINITY, "spec.nodeAffinity"),
            (SCHEDULER, "spec.schedulerName"),
        ],
        budget: &[
            (&[Test(|place| Ok(is(place, "enable_pod_disruption_budget", "false")))], SWITCHED_OFF),
            (&[Test(|place| Ok(place.members > 0))], PRIMARY),
        ],
        storage: &[(ALWAYS, Storage::Claim("spec.volume"))],
        update: IN_TURN,
        tolerance: patroni::FAILOVER,
        shows: OPERATED,
        rules: &[
            (
                &[Mentions("spec.postgresql.parameters", &["synchronous_standby_names"])],
                Then::Unread(&[Tolerated]),
            ),
            (
                &[Mentions("spec.env", &["PGROOT", "PGDATA", "SPILO_CONFIGURATION", "PATRONI_"])],
                Then::Unread(&[Tolerated, Data]),
            ),
            (&[Several, Test(waits_for_window)], WINDOW),
            (&[Several, Test(|place| Ok(has(place, "node_readiness_label")))], READINESS_LABEL),
        ],
        finish: configure,
        finish_budget: advise_on_budget,
        also_reads: &["spec.maintenanceWindows", "spec.patroni", "spec.teamId"],
        ..PART
    }],
};

/// Returns whether the object is the configuration of the operator, in either of its two forms.
pub(super) fn is_configuration(object: &Value) -> bool {
    match object["kind"].as_str() {
        Some("OperatorConfiguration") => object["apiVersion"] == "acid.zalan.do/v1",
        Some("ConfigMap") => ["pdb_name_format", "enable_pod_antiaffinity"]
            .iter()
            .any(|key| object["data"][key].is_string()),
        _ => false,
    }
}

/// Returns a setting of the operator as text. It is empty if it has its default, and `None` unless the input has one configuration.
fn setting(place: &Place<'_>, key: &str) -> Option<String> {
    let mut all = place.others.iter().filter(|other| is_configuration(other));
    let only = all.next().filter(|_| all.next().is_none())?;
    let sections = [
        &only["data"],
        &only["configuration"],
        &only["configuration"]["kubernetes"],
    ];
    Some(match sections.iter().find_map(|section| section.get(key)) {
        Some(Value::String(text)) => text.clone(),
        Some(Value::Null) | None => String::new(),
        Some(other) => other.to_string(),
    })
}

fn is(place: &Place<'_>, key: &str, value: &str) -> bool {
    setting(place, key).is_some_and(|text| text == value)
}

/// Returns whether a list or a map in the configuration has an entry.
fn has(place: &Place<'_>, key: &str) -> bool {
    setting(place, key).is_some_and(|text| text.contains(char::is_alphanumeric))
}

/// See `isInMaintenanceWindow` in `pkg/cluster/util.go`.
fn waits_for_window(place: &Place<'_>) -> Result<bool, FieldError> {
    let has_own = !place.dig("spec.maintenanceWindows")?.items()?.is_empty();
    Ok((has_own || has(place, "maintenance_windows"))
        && !is(place, "enable_maintenance_windows", "false"))
}

/// Applies the configuration of the operator, and that of Patroni.
fn configure(place: &Place<'_>, mut set: Created) -> Result<Created, FieldError> {
    let instances = place.dig(INSTANCES)?.path();
    let key = setting(place, "pod_antiaffinity_topology_key");
    let key = key
        .as_deref()
        .map(|key| if key.is_empty() { HOST } else { key });
    match key {
        None if place.members > 1 && place.dig("spec.topologySpreadConstraints")?.is_absent() => {
            let reason = "the configuration of the operator decides whether the members run on different nodes, and it is not in the input";
            set = set.doubt(PLACEMENT, instances, reason);
        }
        Some(key) if is(place, "enable_pod_antiaffinity", "true") => {
            if is(
                place,
                "pod_antiaffinity_preferred_during_scheduling",
                "true",
            ) {
                set.prefer_apart(key);
            } else {
                set.keep_members_apart(key);
            }
        }
        _ => {}
    }

    let limit = |key| {
        setting(place, key)?
            .parse::<i64>()
            .ok()
            .filter(|limit| *limit >= 0)
    };
    if limit("min_instances").is_some_and(|least| place.members < least)
        || limit("max_instances").is_some_and(|most| place.members > most)
    {
        let reason = "min_instances or max_instances in the configuration of the operator changes the number of instances";
        set = set.doubt(&[Running], instances, reason);
    }

    let text = "in the configuration of the operator, set enable_pod_antiaffinity to true, and do not make it a preference";
    let set = set.recommend(&[NO_ANTI_AFFINITY, ONLY_PREFERRED], instances, text);
    patroni::wait_for_replicas(set, &place.dig("spec.patroni")?, place.members)
}

fn advise_on_budget(place: &Place<'_>, budget: Created) -> Result<Created, FieldError> {
    let instances = place.dig(INSTANCES)?.path();
    let text = "cordon the node first, as kubectl drain does, so that the operator moves the pod; or set spec.numberOfInstances to 2";
    let more = Advice::new(&[BLOCKS_DRAINS], instances, text)
        .with_edits(vec![workload::edit::Edit::set(instances, 2)]);
    let text = "delete this PodDisruptionBudget; that of the operator protects the primary";
    let beside = Advice::new(&[OVERLAPPING_BUDGETS], instances, text);

    // A configuration outside the input can switch the budget off.
    Ok(budget
        .with_advice(more.may_be_right())
        .with_advice(beside.may_be_right()))
}
