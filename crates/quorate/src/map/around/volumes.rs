//! `PersistentVolumes` in the input that are too few for the members, or that tie several of them to one node or zone.

use std::collections::BTreeSet;

use policy::fact::{Fact, Statement};
use workload::Node;

use crate::map::around::objects::{Around, Object, Workload};
use crate::map::around::resources;

pub(super) fn statements(around: &Around<'_>, workload: &Workload<'_>) -> Vec<Statement> {
    let templates = resources::claim_templates(workload);
    if workload.created.is_some() || templates.is_empty() {
        return Vec::new();
    }

    let all = around.list("v1", "PersistentVolume", "");
    let of_template = |claim: &Node<'_>| {
        let volumes = all.iter().filter(|volume| fits(workload, claim, volume));
        doubt(workload, &volumes.collect::<Vec<_>>())
    };
    templates.iter().filter_map(of_template).collect()
}

/// Returns whether a volume is reserved for a member, or is free and has the class that its claim names.
fn fits(workload: &Workload<'_>, claim: &Node<'_>, volume: &Object<'_>) -> bool {
    let text = |field| volume.node.text_at(field).unwrap_or_default();
    match text("spec.claimRef.name").rsplit_once('-') {
        Some((name, _)) => {
            name.ends_with(&format!("-{}", workload.object.name()))
                && ["", workload.namespace].contains(&text("spec.claimRef.namespace"))
        }
        None => {
            text("spec.claimRef.name").is_empty()
                && claim.string_at("storageClassName") == Ok(Some(text("spec.storageClassName")))
        }
    }
}

fn doubt(workload: &Workload<'_>, volumes: &[&Object<'_>]) -> Option<Statement> {
    let first = volumes.first()?;
    let members = usize::try_from(workload.replicas).ok()?;
    let count = |key: &str| {
        let places: Option<Vec<_>> = volumes.iter().map(|volume| place(volume, key)).collect();
        Some(BTreeSet::from_iter(places?).len())
    };
    let is_anywhere = |volume: &&&Object<'_>| {
        let has = |field| volume.node.value_at(field).is_some();
        has("spec.hostPath") && !has("spec.nodeAffinity")
    };
    // In a running cluster, a provisioner creates the volumes that are missing.
    let is_by_hand = first.node.value_at("metadata.uid").is_none();

    let statement = if is_by_hand && volumes.len() < members {
        let reason = format!(
            "the input has volumes for only {} of {members} members",
            volumes.len()
        );
        let settle = "add a PersistentVolume for each member";
        Statement::doubt("few-volumes", Fact::Running, reason, settle)
    } else if members > 1 && volumes.iter().any(|it| is_anywhere(&it)) {
        let reason =
            "a volume is a hostPath without nodeAffinity, so a pod on another node finds it empty";
        Statement::doubt("host-path-volume", Fact::Data, reason, "use local volumes")
    } else if let Some(nodes) =
        count("hostname").filter(|nodes| *nodes < volumes.len().min(members))
    {
        let reason = format!("the volumes of {members} members are on fewer nodes, namely {nodes}");
        let settle = "put the volume of each member on a node of its own";
        Statement::doubt("volumes-on-few-nodes", Fact::Running, reason, settle)
    } else {
        let zones = count("/zone").filter(|zones| *zones < volumes.len().min(members).min(3))?;
        let reason = format!(
            "the volumes of {members} members are in fewer than three zones, namely {zones}"
        );
        let settle = "put the volumes into three zones";
        Statement::doubt("volumes-in-few-zones", Fact::PerZone, reason, settle)
    };
    Some(first.has(statement.at(first.node.path().field("spec"))))
}

/// Returns the only value that the node affinity of a volume allows for a label with this ending.
fn place<'a>(volume: &Object<'a>, ending: &str) -> Option<&'a str> {
    let terms = volume
        .node
        .items_at("spec.nodeAffinity.required.nodeSelectorTerms")
        .ok()?;
    let [term] = terms[..] else { return None };
    let mut expressions = term.items_at("matchExpressions").ok()?.into_iter();
    let expression = expressions.find(|it| {
        it.text_at("key").is_ok_and(|key| key.ends_with(ending))
            && it.text_at("operator") == Ok("In")
    })?;
    match expression.strings_at("values").ok()?[..] {
        [value] => Some(value),
        _ => None,
    }
}
