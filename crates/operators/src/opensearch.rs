//! The OpenSearch operator: <https://github.com/opensearch-project/opensearch-k8s-operator>, `pkg/builders/cluster.go`.
//!
//! It prefers different nodes. It creates a budget for a node pool only on request. Since version 3, it gives all pods the labels
//! `opensearch.org/...`, also those of an `opensearch.opster.io`.

use policy::{Fact, Statement};
use serde_json::{Value, json};
use workload::edit::{Edit, one_line_yaml};
use workload::{FieldError, Node};

use crate::advice::Advice;
use crate::codes::{MAY_LOSE_QUORUM, MISSING_BUDGET, UNCOVERED_MEMBERS};
use crate::created::{Created, LIMITS, Pods, SPREAD, budget, count, preferred_apart};
use crate::declared::{AFFINITY, LABELS, NODE_SELECTOR};
use crate::facts::Operated;
use crate::model::{COMMAND, Model, Operator, Summary};
use crate::neighbours::Neighbours;

const FACTS: &Operated = &Operated {
    one_cluster: "the operator gives each node the address of the cluster managers",
    readiness: "the operator's probe waits until the node answers",
    rejoins: "a new pod finds the cluster managers, and joins again",
    restarts: "the operator starts the nodes in parallel after a full stop",
};

pub(crate) fn models() -> Vec<Model> {
    let operator = Operator {
        name: "OpenSearch operator",
        repository: "https://github.com/opensearch-project/opensearch-k8s-operator",
        version: "ef6502ab",
    };
    let summary = Summary {
        members: "`spec.nodePools[].replicas`",
        budget: "only with `spec.nodePools[].pdb`",
        apart: "preferred; **none** before version 3",
        storage: "a PVC",
    };
    let model = |group| {
        operator
            .model((group, "OpenSearchCluster"), summary, create)
            .reading(&[
                "spec.general.version",
                "spec.nodePools[].affinity",
                "spec.nodePools[].jvm",
                "spec.nodePools[].labels",
                "spec.nodePools[].nodeSelector",
                "spec.nodePools[].pdb",
                "spec.nodePools[].persistence",
                "spec.nodePools[].replicas",
                "spec.nodePools[].resources",
                "spec.nodePools[].roles",
                "spec.nodePools[].topologySpreadConstraints",
            ])
            .not_reading("spec.general.command", COMMAND)
            .not_reading(
                "spec.nodePools[].probes.readiness.command",
                &[Fact::Readiness],
            )
    };
    vec![model("opensearch.opster.io"), model("opensearch.org")]
}

/// Returns what the operator creates from an `OpenSearchCluster`.
fn create(cluster: &Node<'_>, _: &Neighbours<'_>) -> Result<Vec<Created>, FieldError> {
    let name = cluster.text_at("metadata.name")?;
    let pools = cluster.items_at("spec.nodePools")?;
    let mut masters = Vec::new();
    for pool in &pools {
        if is_master(pool)? {
            masters.push(count(pool, "replicas", 1)?);
        }
    }

    let mut created = Vec::new();
    for pool in &pools {
        let (mut pods, own) = (node_pool(cluster, pool)?, pool.get("pdb")?);
        let (is_master, path) = (is_master(pool)?, pool.get("replicas")?.path());
        let members = if is_master {
            masters.iter().sum()
        } else {
            count(pool, "replicas", 1)?
        };
        let selector = pods.peers().clone();

        let mut one_budget = None;
        if is_master && masters.len() > 1 {
            let peers = json!({ format!("{}/opensearch-cluster", prefix(cluster)?): name, ROLE: manager_role(cluster)? });
            // A budget for each pool would let one manager of each go at once.
            let text = format!(
                "create one PodDisruptionBudget for all cluster managers, in place of a pdb in each pool, with the spec {}",
                one_line_yaml(
                    &json!({ "maxUnavailable": 1, "selector": { "matchLabels": peers } })
                )
            );
            one_budget = Some(Advice::new(
                &[MISSING_BUDGET, MAY_LOSE_QUORUM, UNCOVERED_MEMBERS],
                own.path(),
                text,
            ));
            let parts = "node pools with the master role";
            pods = pods
                .in_ensemble(&format!("OpenSearch {name}"), path, members, parts)
                .with_peers(peers);
        }
        if !is_master && members > 1 {
            let statement = Statement::number(
                Fact::Tolerated,
                1,
                "other nodes take over the shards of one",
            );
            pods = pods.state(statement.assuming("each index has a replica").at(path));
        }

        pods.advice.extend(one_budget.clone());
        if own.boolean_at("enable")? == Some(true) {
            let name = format!("{name}-{}-pdb", pool.text_at("component")?);
            let mut budget = budget(cluster, &name, &selector, &json!({}))?.set_in(&own, LIMITS)?;
            budget.advice.extend(one_budget);
            created.push(budget);
        } else {
            let enable = Edit::set(own.path(), json!({ "enable": true, "maxUnavailable": 1 }));
            let text = format!("set {} to {{enable: true, maxUnavailable: 1}}", own.path());
            pods = pods.advise(&[MISSING_BUDGET], enable, text);
        }
        created.push(data(pods, &pool.get("persistence")?, members)?);
    }
    Ok(created)
}

/// The label of the cluster managers.
const ROLE: &str = "opensearch.role";

/// Returns the name of the role of the cluster managers, which depends on the version: `MapClusterRole`.
fn manager_role(cluster: &Node<'_>) -> Result<&'static str, FieldError> {
    let is_first = cluster.text_at("spec.general.version")?.starts_with("1.");
    Ok(if is_first {
        "master"
    } else {
        "cluster_manager"
    })
}

/// Returns the prefix of the labels that every version of the operator gives to the pods.
fn prefix(cluster: &Node<'_>) -> Result<&'static str, FieldError> {
    let is_new = cluster
        .text_at("apiVersion")?
        .starts_with("opensearch.org/");
    Ok(if is_new {
        "opensearch.org"
    } else {
        "opster.io"
    })
}

/// Returns the pods of a node pool.
fn node_pool(cluster: &Node<'_>, pool: &Node<'_>) -> Result<Created, FieldError> {
    let (name, component) = (
        cluster.text_at("metadata.name")?,
        pool.text_at("component")?,
    );
    let (prefix, is_master) = (prefix(cluster)?, is_master(pool)?);
    let roles = if is_master { "cluster_manager" } else { "data" };
    let pods = Pods {
        name: format!("{name}-{component}"),
        selector: labels(prefix, name, component),
        labels: labels("opensearch.org", name, component),
        container: json!({
            "name": "opensearch",
            "image": "opensearch",
            "env": [{ "name": "node.roles", "value": roles }],
        }),
        defaults: if pool.get("affinity")?.is_present() {
            json!({})
        } else {
            preferred_apart(&json!({ format!("{prefix}/opensearch-cluster"): name }))
        },
        fields: &[
            ("spec.replicas", "replicas"),
            (LABELS, "labels"),
            (AFFINITY, "affinity"),
            (NODE_SELECTOR, "nodeSelector"),
            (SPREAD, "topologySpreadConstraints"),
        ],
    };
    let mut pods = pods
        .create(cluster, pool)?
        .operated(FACTS)
        .updates_in_turn("the operator restarts one node at a time");
    if is_master {
        pods.add_labels(json!({ ROLE: manager_role(cluster)? }));
    }

    let options = pool.get("jvm")?;
    match options.string()? {
        Some(text) => pods.with_heap(text, &options, pool),
        None => Ok(pods),
    }
}

/// States what becomes of the data. A claim wins over the other kinds of volumes.
fn data(pods: Created, persistence: &Node<'_>, members: i64) -> Result<Created, FieldError> {
    if persistence.is_absent() || persistence.get("pvc")?.is_present() {
        return Ok(pods.keeps_data(persistence.path()));
    }

    let temporary = persistence.get("emptyDir")?;
    let fix = format!(
        "remove {}, so that the operator creates volumes that last",
        persistence.path()
    );
    Ok(if temporary.is_present() {
        pods.lose_data(temporary.path(), fix)
    } else {
        pods.data_in(persistence, &fix, members)
    })
}

/// Returns the labels of the pods of a node pool.
fn labels(prefix: &str, cluster: &str, pool: &str) -> Value {
    json!({ format!("{prefix}/opensearch-cluster"): cluster, format!("{prefix}/opensearch-nodepool"): pool })
}

fn is_master(pool: &Node<'_>) -> Result<bool, FieldError> {
    Ok(pool
        .strings_at("roles")?
        .iter()
        .any(|role| ["master", "cluster_manager"].contains(role)))
}
