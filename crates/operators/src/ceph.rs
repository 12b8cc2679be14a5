//! The monitors of Ceph: `pkg/operator/ceph/cluster/mon` of Rook, and `internal/controller/storagecluster/cephcluster.go` of `ocs-operator`.
//!
//! Each monitor has a node of its own, unless the user says otherwise. Rook creates a budget for them only on request.

use policy::{Fact, Statement};
use serde_json::{Value, json};
use workload::edit::Edit;
use workload::{FieldError, Node, Path};

use crate::advice::Advice;
use crate::codes::{MISSING_BUDGET, NO_ANTI_AFFINITY, ZONE_MAJORITY};
use crate::created::{Created, HOST, Pods, SPREAD, budget, count};
use crate::declared::{ANTI_AFFINITY, LABELS, NODE_AFFINITY};
use crate::facts::Operated;
use crate::model::{Model, Operator, PLACEMENT, Summary};
use crate::neighbours::Neighbours;

/// The monitors of a cluster without a count.
const USUAL: i64 = 3;
/// The number of monitors of a `StorageCluster`, if the user sets it.
const MONITORS: &str = "spec.managedResources.cephCluster.monCount";
/// The monitors of a `StorageCluster` with an arbiter.
const WITH_ARBITER: i64 = 5;
/// The switch of the budgets of Rook.
const BUDGETS: &str = "spec.disruptionManagement.managePodBudgets";

const KEEPS_DATA: &str = "each monitor keeps its data in a PVC, or stays on the node that has it";

const FACTS: &Operated = &Operated {
    one_cluster: "Rook gives each monitor the addresses of the others",
    readiness: "Rook lowers its PDB by each monitor that is out of the quorum",
    rejoins: "Rook replaces a monitor that does not come back",
    restarts: "each monitor starts by itself",
};

pub(crate) fn models() -> Vec<Model> {
    let rook = Operator {
        name: "Rook",
        repository: "https://github.com/rook/rook",
        version: "d0c3b9ce6",
    };
    let summary = Summary {
        members: "`spec.mon.count`, for the monitors",
        budget: "only with `spec.disruptionManagement.managePodBudgets`",
        apart: "required, unless `spec.mon.allowMultiplePerNode` is set",
        storage: "on the node, or a PVC",
    };
    let rook = rook
        .model(("ceph.rook.io", "CephCluster"), summary, create)
        .reading(&[
            BUDGETS,
            "spec.external.enable",
            "spec.labels",
            "spec.mon.allowMultiplePerNode",
            "spec.mon.count",
            "spec.mon.failureDomainLabel",
            "spec.mon.stretchCluster",
            "spec.mon.zones",
            "spec.network.hostNetwork",
            "spec.network.provider",
            "spec.placement",
        ])
        .not_reading("spec.mon.externalMonIDs", &[Fact::Tolerated])
        .not_reading(
            "spec.mon.floatingMon",
            &[Fact::Tolerated, Fact::PerNode, Fact::PerZone],
        );

    let foundation = Operator {
        name: "OpenShift Data Foundation",
        repository: "https://github.com/red-hat-storage/ocs-operator",
        version: "ab00543dc",
    };
    let summary = Summary {
        members: "`spec.managedResources.cephCluster.monCount`, for the monitors",
        budget: "one eviction at a time; two from 5 monitors on",
        apart: "required",
        ..summary
    };
    let foundation = foundation
        .model(
            ("ocs.openshift.io", "StorageCluster"),
            summary,
            storage_cluster,
        )
        .reading(&[
            MONITORS,
            "spec.arbiter.enable",
            "spec.externalStorage.enable",
        ])
        .not_reading(
            "spec.managedResources.cephCluster.reconcileStrategy",
            &[Fact::Running],
        )
        .not_reading("spec.placement.mon", PLACEMENT);
    vec![rook, foundation]
}

/// Returns `monitors` pods without anti-affinity. `field` has their number.
fn monitors(cluster: &Node<'_>, field: &'static str, monitors: i64) -> Result<Created, FieldError> {
    let pods = Pods {
        name: "rook-ceph-mon".to_owned(),
        selector: labels(),
        labels: json!({ "ceph_daemon_type": "mon" }),
        container: json!({ "name": "mon", "image": "ceph/ceph", "command": ["ceph-mon"] }),
        defaults: json!({}),
        fields: &[("spec.replicas", field)],
    };
    let mut pods = pods.create(cluster, cluster)?;
    pods.object["spec"]["replicas"] = monitors.into();
    Ok(pods
        .operated(FACTS)
        .shows(Fact::Data, KEEPS_DATA)
        .updates_in_turn("Rook restarts one monitor at a time, and waits for the quorum"))
}

fn labels() -> Value {
    json!({ "app": "rook-ceph-mon" })
}

/// Returns the pods with the budget of Rook, which it creates from 3 monitors on: `reconcileMonPDB`.
fn with_budget(
    pods: Created,
    cluster: &Node<'_>,
    monitors: i64,
) -> Result<Vec<Created>, FieldError> {
    if monitors < 3 {
        return Ok(vec![pods]);
    }
    let limit = json!({ "maxUnavailable": if monitors >= 5 { 2 } else { 1 } });
    let budget = budget(cluster, "rook-ceph-mon-pdb", &labels(), &limit)?;
    Ok(vec![budget, pods])
}

/// Returns an error if the switch at `field` says that Ceph runs elsewhere.
fn not_external(cluster: &Node<'_>, field: &'static str) -> Result<(), FieldError> {
    let switch = cluster.dig(field)?;
    match switch.boolean()? {
        Some(true) => Err(FieldError::new(
            &switch,
            "the monitors run outside this cluster",
        )),
        _ => Ok(()),
    }
}

/// Returns what Rook creates for the monitors of a `CephCluster`.
fn create(cluster: &Node<'_>, _: &Neighbours<'_>) -> Result<Vec<Created>, FieldError> {
    not_external(cluster, "spec.external.enable")?;
    let number = count(cluster, "spec.mon.count", USUAL)?;
    let mut pods = monitors(cluster, "spec.mon.count", number)?;

    let labels_of_user = [(LABELS, "spec.labels.all"), (LABELS, "spec.labels.mon")];
    pods.copy(cluster, &labels_of_user)?;
    // Each field for the monitors replaces that for all daemons.
    let (own, all) = (
        cluster.dig("spec.placement.mon")?,
        cluster.dig("spec.placement.all")?,
    );
    for (field, source) in [
        (NODE_AFFINITY, "nodeAffinity"),
        (ANTI_AFFINITY, "podAntiAffinity"),
        (SPREAD, "topologySpreadConstraints"),
    ] {
        let is_shared = own.get(source)?.is_absent() && all.get(source)?.is_present();
        pods.copy(if is_shared { &all } else { &own }, &[(field, source)])?;
    }

    let may_share = cluster.dig("spec.mon.allowMultiplePerNode")?;
    let has_host_network = cluster.text_at("spec.network.provider")? == "host"
        || cluster.boolean_at("spec.network.hostNetwork")? == Some(true);
    if may_share.boolean()? == Some(true) && !has_host_network {
        let text = "remove spec.mon.allowMultiplePerNode, which is for tests";
        pods = pods.advise(&[NO_ANTI_AFFINITY], Edit::remove(may_share.path()), text);
    } else {
        pods.require_apart(&labels(), HOST);
    }
    pods = zones(pods, &cluster.dig("spec.mon")?, number)?;

    if cluster.boolean_at(BUDGETS)? == Some(true) {
        return with_budget(pods, cluster, number);
    }
    // Some let another program drain one node at a time.
    let (path, text) = (Path::fields(BUDGETS), format!("set {BUDGETS} to true"));
    let advice = Advice::new(&[MISSING_BUDGET], path, text).with_edits(vec![Edit::set(path, true)]);
    Ok(vec![pods.with_advice(advice.may_be_right())])
}

/// States the zones that Rook assigns to the monitors: one each, or two each in a stretch cluster of five. See `findAvailableZone`.
fn zones(pods: Created, mon: &Node<'_>, monitors: i64) -> Result<Created, FieldError> {
    let stretch = mon.get("stretchCluster")?;
    let part = if stretch.items_at("zones")?.is_empty() {
        *mon
    } else {
        stretch
    };
    let zones = part.get("zones")?;
    let listed = i64::try_from(zones.items()?.len()).unwrap_or(0);
    if listed == 0 {
        let text = format!(
            "if the cluster has a zone for each monitor, list these zones in {}",
            zones.path()
        );
        return Ok(pods.recommend(&[ZONE_MAJORITY], zones.path(), text));
    }

    let together = if part.path() == stretch.path() && monitors == 5 {
        2
    } else {
        1
    };
    if listed * together < monitors {
        let reason = format!("Rook has only {listed} zones for {monitors} monitors");
        return Ok(pods.doubt(&[Fact::Running], zones.path(), reason));
    }
    let label = part.string_at("failureDomainLabel")?;
    if label.is_some_and(|label| !label.ends_with("/zone")) {
        return Ok(pods);
    }
    let reason =
        format!("Rook puts at most {together} of {monitors} monitors into each listed zone");
    Ok(pods.state(Statement::number(Fact::PerZone, together, reason).at(zones.path())))
}

/// Returns what `ocs-operator` creates for the monitors of a `StorageCluster`: they are always apart, with a budget.
fn storage_cluster(cluster: &Node<'_>, _: &Neighbours<'_>) -> Result<Vec<Created>, FieldError> {
    not_external(cluster, "spec.externalStorage.enable")?;
    let has_arbiter = cluster.boolean_at("spec.arbiter.enable")? == Some(true);
    let number = if has_arbiter {
        WITH_ARBITER
    } else {
        count(cluster, MONITORS, USUAL)?
    };

    let mut pods = monitors(cluster, MONITORS, number)?;
    pods.require_apart(&labels(), HOST);
    let reason =
        "the operator chooses zones, racks or nodes as failure domains, by the labels of the nodes";
    with_budget(
        pods.state(Statement::unknown(Fact::PerZone, reason, "")),
        cluster,
        number,
    )
}
