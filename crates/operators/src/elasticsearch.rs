//! Elastic Cloud on Kubernetes: <https://github.com/elastic/cloud-on-k8s>, `pkg/controller/elasticsearch/pdb/reconcile_default.go`
//! and `nodespec/defaults.go`.
//!
//! It prefers different nodes. While the cluster is healthy, its budget allows one eviction, but never that of the only node with a
//! role. With an Enterprise licence, there is a budget for each role, and each allows one eviction: `reconcile_with_roles.go`.

use serde_json::{Value, json};
use workload::edit::Edit;
use workload::{FieldError, Node, Path};

use crate::codes::{BLOCKS_DRAINS, MISSING_BUDGET};
use crate::created::{Advice, Created, Pods, budget, count, preferred_apart};

/// The nodes of a node set without a count. An `ElasticsearchAutoscaler` chooses their number, so it is not a fault of the manifest.
const AUTOSCALED: i64 = 3;

const CLUSTER: &str = "elasticsearch.k8s.elastic.co/cluster-name";

/// Returns what the operator creates from an `Elasticsearch`.
pub(crate) fn create(cluster: &Node<'_>, _: &[&Value]) -> Result<Vec<Created>, FieldError> {
    let name = cluster.text_at("metadata.name")?;
    let node_sets = cluster.items_at("spec.nodeSets")?;
    let labels = json!({ CLUSTER: name });
    let masters: Vec<_> = node_sets
        .iter()
        .filter(|set| has_role(set, "master"))
        .collect();
    let mut total = 0;
    for set in &masters {
        total += nodes(set)?;
    }
    let own_budget = cluster.dig("spec.podDisruptionBudget")?;
    let is_disabled = own_budget.object()?.is_some_and(serde_json::Map::is_empty);

    let mut created = Vec::new();
    if !is_disabled {
        created.push(disruption_budget(
            cluster,
            &own_budget,
            &node_sets,
            &labels,
        )?);
    }
    for set in &node_sets {
        let full_name = format!("{name}-es-{}", set.text_at("name")?);
        let is_master = has_role(set, "master");
        let roles = if is_master { "master,data" } else { "data" };
        let has_affinity = set.dig("podTemplate.spec.affinity")?.is_present();
        let pods = Pods {
            selector: json!({ CLUSTER: name, "elasticsearch.k8s.elastic.co/statefulset-name": full_name }),
            name: full_name,
            labels: common_labels(cluster, set)?,
            container: json!({
                "name": "elasticsearch",
                "image": "elasticsearch",
                "env": [{ "name": "node.roles", "value": roles }],
            }),
            defaults: if has_affinity {
                json!({})
            } else {
                preferred_apart(&labels)
            },
            fields: &[("spec.replicas", "count"), ("spec.template", "podTemplate")],
        };
        let mut pods = pods.create(cluster, set)?;
        pods.object["spec"]["replicas"] = nodes(set)?.into();
        if is_master && masters.len() > 1 {
            pods = pods.in_ensemble(
                &format!("Elasticsearch {name}"),
                set.get("count")?.path(),
                total,
                "node sets with the master role",
            );
        }
        if is_disabled {
            let text = "remove spec.podDisruptionBudget, so that the operator creates one";
            pods = pods.advise(&[MISSING_BUDGET], Edit::remove(own_budget.path()), text);
        }
        if let Some(path) = temporary_data(set)? {
            let text = "remove this volume, so that the operator creates one that lasts";
            pods = pods.lose_data(path, text, if is_master { total } else { nodes(set)? });
        }
        created.push(pods);
    }
    Ok(created)
}

/// Returns the labels of the pods beside those of the cluster and the StatefulSet: `NewPodLabels` in `pkg/controller/elasticsearch/label`.
fn common_labels(cluster: &Node<'_>, set: &Node<'_>) -> Result<Value, FieldError> {
    let mut labels = json!({
        "common.k8s.elastic.co/type": "elasticsearch",
        "elasticsearch.k8s.elastic.co/http-scheme": "https",
        "elasticsearch.k8s.elastic.co/version": cluster.text_at("spec.version")?,
    });
    for role in [
        "master",
        "data",
        "ingest",
        "ml",
        "transform",
        "remote_cluster_client",
        "voting_only",
    ] {
        // A node that is not told otherwise has every role but this one.
        let has_role =
            has_role(set, role) && (role != "voting_only" || set.dig("config")?.is_present());
        labels[format!("elasticsearch.k8s.elastic.co/node-{role}")] = has_role.to_string().into();
    }
    Ok(labels)
}

/// Returns the budget for all nodes of the cluster.
fn disruption_budget(
    cluster: &Node<'_>,
    own: &Node<'_>,
    node_sets: &[Node<'_>],
    labels: &Value,
) -> Result<Created, FieldError> {
    let name = format!("{}-es-default", cluster.text_at("metadata.name")?);
    if own.dig("spec")?.is_present() {
        return budget(
            cluster,
            &name,
            &Value::Null,
            &json!({}),
            (own, &[("spec", "spec")]),
        );
    }
    let mut total = 0;
    for set in node_sets {
        total += nodes(set)?;
    }
    // A cluster of one node may be interrupted.
    let mut edits = Vec::new();
    for (role, enough) in [("master", 3), ("data", 2), ("ingest", 2)]
        .into_iter()
        .filter(|_| total > 1)
    {
        let sets: Vec<_> = node_sets.iter().filter(|set| has_role(set, role)).collect();
        if let [set] = sets[..]
            && nodes(set)? == 1
            && !edits
                .iter()
                .any(|edit: &Edit| edit.path().is_within(set.path()))
        {
            edits.push(Edit::set(set.get("count")?.path(), enough));
        }
    }
    let evictions = i64::from(edits.is_empty());
    let limit = json!({ "minAvailable": total - evictions });
    let mut budget = budget(cluster, &name, labels, &limit, (own, &[]))?;
    if let Some(first) = edits.first() {
        let changes: Vec<_> = edits.iter().filter_map(instruction).collect();
        let text = format!(
            "{}: without an Enterprise licence, the operator protects the only node with a role",
            changes.join(", and ")
        );
        let (codes, path) = (&[BLOCKS_DRAINS], first.path());
        budget.advice.push(Advice {
            codes,
            path,
            is_in_parent: false,
            text,
            edits,
            may_be_right: true,
        });
    }
    Ok(budget)
}

/// Returns the volume by which the user replaces the one of the operator, if it is deleted with its pod.
fn temporary_data(set: &Node<'_>) -> Result<Option<Path>, FieldError> {
    for volume in set.items_at("podTemplate.spec.volumes")? {
        if volume.text_at("name")? == "elasticsearch-data" && volume.get("emptyDir")?.is_present() {
            return Ok(Some(volume.path()));
        }
    }
    Ok(None)
}

/// Returns the number of nodes of a node set.
fn nodes(set: &Node<'_>) -> Result<i64, FieldError> {
    count(set, "count", AUTOSCALED)
}

fn instruction(edit: &Edit) -> Option<String> {
    match edit {
        Edit::Set { path, value } => Some(format!("set {path} to {value}")),
        _ => None,
    }
}

/// Returns whether the nodes of a node set have the role. Without `node.roles`, they have every role that is not switched off.
fn has_role(set: &Node<'_>, role: &str) -> bool {
    // Elasticsearch reads `node.roles: []` and `node: { roles: [] }` alike.
    let setting = |name: &str| {
        let config = set.get("config").ok()?;
        let flat = config
            .entry(&format!("node.{name}"))
            .ok()
            .filter(Node::is_present);
        flat.or_else(|| config.get("node").ok()?.entry(name).ok())
            .filter(Node::is_present)
    };
    match setting("roles").and_then(|roles| roles.strings().ok()) {
        Some(roles) => roles
            .iter()
            .any(|found| *found == role || role == "data" && found.starts_with("data_")),
        None => setting(role)
            .and_then(|it| it.boolean().ok().flatten())
            .unwrap_or(true),
    }
}
