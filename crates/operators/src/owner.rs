//! The budgets of a running cluster that an operator has written, and not the user.

use serde_json::Value;

/// Returns the words for the owner of a PodDisruptionBudget, if an operator has written it: `CephCluster rook-ceph`.
pub fn owner_of_budget(budget: &Value) -> Option<String> {
    let owners = budget["metadata"]["ownerReferences"].as_array();
    // The groups of custom resources have a dot.
    let is_custom = |owner: &&Value| {
        let api_version = owner["apiVersion"].as_str().unwrap_or_default();
        api_version
            .split('/')
            .next()
            .is_some_and(|group| group.contains('.'))
    };
    if let Some(owner) = owners.into_iter().flatten().find(is_custom) {
        let text = |field: &str| owner[field].as_str().unwrap_or_default();
        return Some(format!("{} {}", text("kind"), text("name")));
    }

    // These operators name no owner. Only an object from a cluster has a `uid`.
    let labels = &budget["spec"]["selector"]["matchLabels"];
    if budget["metadata"]["uid"].is_null() {
        None
    } else if labels["longhorn.io/component"] == "instance-manager" {
        Some("Longhorn".to_owned())
    } else {
        let cluster = labels["cluster-name"].as_str();
        let cluster = cluster.filter(|_| !labels["spilo-role"].is_null())?;
        Some(format!("postgresql {cluster}"))
    }
}
