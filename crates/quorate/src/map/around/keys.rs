//! Keys that a pod needs, but that its `ConfigMap` lacks. The kubelet does not start such a pod.

use policy::fact::{Fact, Statement};
use workload::Node;

use crate::map::around::objects::{Around, Workload};

pub(super) fn statements(around: &Around<'_>, workload: &Workload<'_>) -> Vec<Statement> {
    // Each is the reference to a `ConfigMap`, and the field with the key.
    let mut needed: Vec<(Node<'_>, Node<'_>)> = Vec::new();
    for container in &workload.containers {
        for variable in container.node.items_at("env").unwrap_or_default() {
            let reference = variable.dig("valueFrom.configMapKeyRef").ok();
            needed.extend(reference.map(|reference| (reference, reference)));
        }
    }
    for volume in workload.pod.items_at("volumes").unwrap_or_default() {
        if let Ok(reference) = volume.get("configMap") {
            let items = reference.items_at("items").unwrap_or_default();
            needed.extend(items.into_iter().map(|item| (reference, item)));
        }
    }

    let missing = |(reference, item): &(Node<'_>, Node<'_>)| {
        let (name, key) = (
            reference.string_at("name").ok()??,
            item.string_at("key").ok()??,
        );
        let map = around.find("v1", "ConfigMap", workload.namespace, name)?;
        let has_key = |field| {
            map.node
                .value_at(field)
                .is_some_and(|data| data.get(key).is_some())
        };
        if reference.boolean_at("optional") == Ok(Some(true))
            || has_key("data")
            || has_key("binaryData")
        {
            return None;
        }
        let reason = format!(
            "{} lacks the key {key}, without which no pod starts",
            map.spoken()
        );
        Some(Statement::unknown(Fact::Running, reason, "add the key").at(item.path()))
    };
    needed.iter().filter_map(missing).collect()
}
