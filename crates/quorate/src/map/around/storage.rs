//! The `StorageClasses` that tie the volumes of the members to one zone, or to nodes.

use std::collections::BTreeSet;

use policy::Disruption;
use policy::fact::{Fact, Statement};
use workload::{FieldError, Node};

use crate::map::around::objects::{Around, Object, Workload};
use crate::map::around::requested::{self, Claim};

const API_VERSION: &str = "storage.k8s.io/v1";
const IS_DEFAULT: &str = "storageclass.kubernetes.io/is-default-class";

/// Provisioners that keep the copies of a volume on nodes of their own choice, with the parameter that counts the copies.
///
/// Sources: <https://longhorn.io/docs/latest/references/storage-class-parameters>, and the parameters of Replicated PV Mayastor.
const REPLICATED: [(&str, &str); 2] = [
    ("driver.longhorn.io", "numberOfReplicas"),
    ("io.openebs.csi-mayastor", "repl"),
];

/// Provisioners whose volumes are disks or folders of the node that first runs the pod.
const LOCAL: [&str; 6] = [
    "kubernetes.io/no-provisioner",
    "local.csi.openebs.io",
    "openebs.io/local",
    "rancher.io/local-path",
    "topolvm.io",
    "zfs.csi.openebs.io",
];

pub(super) fn statements(around: &Around<'_>, workload: &Workload<'_>) -> Vec<Statement> {
    let of_class = |class: &Object<'_>| {
        class.states(Fact::PerNode, || {
            let statements = [
                in_one_zone(around, class, workload)?,
                on_any_node(around, class)?,
                on_own_node(around, class, workload)?,
                bound_at_once(around, class)?,
                delayed_writes(class)?,
            ];
            Ok(statements.into_iter().flatten())
        })
    };
    classes(around, workload)
        .iter()
        .flat_map(of_class)
        .collect()
}

/// Returns the number of zones in which a pod can have all its volumes, if a class limits them.
pub(super) fn zones(around: &Around<'_>, workload: &Workload<'_>) -> Option<i64> {
    let classes = classes(around, workload);
    let zones = classes
        .iter()
        .filter_map(|it| allowed_zones(&it.node).ok()?);
    i64::try_from(zones.map(|zones| zones.len()).min()?).ok()
}

/// Returns the classes in the input that the claims of a workload name or get by default.
fn classes<'a>(around: &Around<'a>, workload: &Workload<'a>) -> Vec<Object<'a>> {
    let mut claims = requested::claims(workload);
    for claim in around.named_claims(workload) {
        claims.extend(claim.node.get("spec").map(|spec| Claim::of_spec(&spec)));
    }

    let is_used = |class: &Object<'_>| {
        let annotations = class.node.value_at("metadata.annotations");
        let is_default = annotations.is_some_and(|it| it[IS_DEFAULT] == "true");
        claims
            .iter()
            .any(|claim| claim.class.map_or(is_default, |name| name == class.name()))
    };
    let mut classes = around.list(API_VERSION, "StorageClass", "");
    classes.retain(is_used);
    classes
}

/// Returns the zones that `allowedTopologies` lists. Drivers have their own labels, such as `topology.gke.io/zone`.
fn allowed_zones<'a>(class: &Node<'a>) -> Result<Option<BTreeSet<&'a str>>, FieldError> {
    let mut zones = BTreeSet::new();
    // A volume has to match only one of the terms, so each must have a list.
    for term in class.items_at("allowedTopologies")? {
        let expressions = term.items_at("matchLabelExpressions")?;
        let is_zone = |it: &&Node<'_>| it.text_at("key").is_ok_and(|key| key.ends_with("/zone"));
        let Some(expression) = expressions.iter().find(is_zone) else {
            return Ok(None);
        };
        zones.extend(expression.strings_at("values")?);
    }
    Ok((!zones.is_empty()).then_some(zones))
}

fn in_one_zone(
    around: &Around<'_>,
    class: &Object<'_>,
    workload: &Workload<'_>,
) -> Result<Option<Statement>, FieldError> {
    let zones = Vec::from_iter(allowed_zones(&class.node)?.unwrap_or_default());
    let [zone] = zones[..] else {
        return Ok(None);
    };
    let reason = format!(
        "{} creates volumes only in the zone {zone}, so all their pods run there",
        class.spoken()
    );
    let fix = "use a StorageClass that allows three zones, and spread the members over them";
    let statement = if workload.replicas == around.members() {
        Statement::refuted(Fact::PerZone, reason, fix)
    } else {
        Statement::number(Fact::PerZone, workload.replicas, reason).improved_by(fix)
    };
    Ok(Some(
        statement.at(class.node.path().field("allowedTopologies")),
    ))
}

/// Returns the doubt if volumes get their places before the scheduler has placed the pods.
fn bound_at_once(around: &Around<'_>, class: &Object<'_>) -> Result<Option<Statement>, FieldError> {
    let mode = class.node.get("volumeBindingMode")?;
    let provisioner = class.node.text_at("provisioner")?;
    let is_everywhere = REPLICATED.iter().any(|(name, _)| *name == provisioner);
    if mode.string()? != Some("Immediate") || is_everywhere || around.members() < 2 {
        return Ok(None);
    }

    let reason = format!(
        "{} binds each volume before its pod is placed, so several can be in one place",
        class.spoken()
    );
    let fact = if LOCAL.contains(&provisioner) {
        Fact::Running
    } else {
        Fact::PerZone
    };
    let settle = "set volumeBindingMode to WaitForFirstConsumer";
    Ok(Some(
        Statement::doubt("early-binding", fact, reason, settle).at(mode.path()),
    ))
}

fn delayed_writes(class: &Object<'_>) -> Result<Option<Statement>, FieldError> {
    let options = class.node.get("mountOptions")?;
    let is_harmful = |option: &&str| ["nobarrier", "barrier=0", "ro"].contains(option);
    let Some(option) = options.strings()?.into_iter().find(is_harmful) else {
        return Ok(None);
    };
    let class = class.spoken();
    let reason = format!("{class} mounts volumes with {option}, so writes may not reach the disk");
    let statement = Statement::doubt("mount-option", Fact::Data, reason, "remove the option");
    Ok(Some(statement.at(options.path())))
}

/// Returns that the only copies of several volumes may be on one node, wherever their pods run.
fn on_any_node(around: &Around<'_>, class: &Object<'_>) -> Result<Option<Statement>, FieldError> {
    let provisioner = class.node.text_at("provisioner")?;
    let Some((_, key)) = REPLICATED.iter().find(|(name, _)| *name == provisioner) else {
        return Ok(None);
    };
    let parameters = class.node.get("parameters")?;
    let copies = parameters.entry(key)?;
    let is_beside_pod = parameters.text_at("dataLocality")? == "strict-local";
    if copies.string()? != Some("1") || is_beside_pod || around.members() < 2 {
        return Ok(None);
    }

    let reason = format!(
        "{} keeps one copy of each volume on any node, so one node can hold the data of several members",
        class.spoken()
    );
    let fix = format!("use a StorageClass with local volumes, or with a higher {key}");
    let statement = Statement::at_risk(Fact::PerNode, reason, fix);
    let failures = &[Disruption::NodeFails, Disruption::ZoneFails];
    Ok(Some(statement.during(failures).at(copies.path())))
}

/// Returns what follows if a pod can run only on the node of its volume.
fn on_own_node(
    around: &Around<'_>,
    class: &Object<'_>,
    workload: &Workload<'_>,
) -> Result<Option<Statement>, FieldError> {
    let is_local = LOCAL.contains(&class.node.text_at("provisioner")?)
        || class.node.text_at("parameters.dataLocality")? == "strict-local";
    if !is_local {
        return Ok(None);
    }

    let reason = format!("{} keeps each volume on one node", class.spoken());
    let statement = if around.members() == 1 {
        let reason = reason + ", so the only member cannot move to another";
        let fix = "use a StorageClass whose volumes can move between nodes, or add members";
        let statement = Statement::at_risk(Fact::PerNode, reason, fix);
        statement.during(&[Disruption::NodeFails, Disruption::Drain])
    } else {
        let statement = around.only(workload.replicas, workload, reason);
        statement.assuming("a drained node comes back with its local volumes")
    };
    Ok(Some(statement.at(class.node.path().field("provisioner"))))
}
