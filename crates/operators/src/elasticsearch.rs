//! Elastic Cloud on Kubernetes: <https://github.com/elastic/cloud-on-k8s>, `pkg/controller/elasticsearch/pdb/reconcile_default.go`
//! and `nodespec/defaults.go`.
//!
//! It prefers different nodes. While the cluster is healthy, its budget allows one eviction, but never that of the only node with a
//! role. With an Enterprise licence, there is a budget for each role, and each allows one eviction: `reconcile_with_roles.go`.

use policy::{Fact, Statement};
use serde_json::{Value, json};
use workload::edit::{Edit, instruction};
use workload::{FieldError, Node};

use crate::advice::Advice;
use crate::codes::{BLOCKS_DRAINS, MISSING_BUDGET};
use crate::created::{Created, Pods, ZONE, budget, count, list, preferred_apart};
use crate::facts::Operated;
use crate::model::{Model, Operator, Summary};
use crate::neighbours::Neighbours;
use crate::pod::named;

/// Stands for the unknown number of nodes in a node set without a count.
const AUTOSCALED: i64 = 3;

const CLUSTER: &str = "elasticsearch.k8s.elastic.co/cluster-name";
const DATA: &str = "elasticsearch-data";

/// The roles that hold a part of the data.
const TIERS: [&str; 5] = [
    "data_cold",
    "data_content",
    "data_frozen",
    "data_hot",
    "data_warm",
];

const FACTS: &Operated = &Operated {
    one_cluster: "the operator gives each node the addresses of the masters",
    readiness: "the operator allows an eviction only while the cluster is healthy",
    rejoins: "a new pod finds the masters, and joins again",
    restarts: "the operator starts all nodes at once",
};

pub(crate) fn models() -> Vec<Model> {
    let operator = Operator {
        name: "Elastic Cloud on Kubernetes",
        repository: "https://github.com/elastic/cloud-on-k8s",
        version: "7b93383d8",
    };
    let summary = Summary {
        members: "`spec.nodeSets[].count`",
        budget: "one eviction at a time, but never the only node that has a given role",
        apart: "preferred",
        storage: "a PVC",
    };
    let model = operator
        .model(
            ("elasticsearch.k8s.elastic.co", "Elasticsearch"),
            summary,
            create,
        )
        .reading(&[
            "spec.nodeSets[].config",
            "spec.nodeSets[].count",
            "spec.nodeSets[].podTemplate",
            "spec.nodeSets[].resources",
            "spec.nodeSets[].volumeClaimTemplates",
            "spec.nodeSets[].zoneAwareness",
            "spec.podDisruptionBudget",
            "spec.updateStrategy",
        ]);
    vec![model]
}

/// Returns what the operator creates from an `Elasticsearch`.
fn create(cluster: &Node<'_>, _: &Neighbours<'_>) -> Result<Vec<Created>, FieldError> {
    let name = cluster.text_at("metadata.name")?;
    let node_sets = cluster.items_at("spec.nodeSets")?;
    let masters: Vec<_> = node_sets
        .iter()
        .filter(|set| has_role(set, "master"))
        .collect();
    let (mut voters, mut electable) = (0, 0);
    for set in &masters {
        voters += nodes(set)?;
        electable += if has_role(set, "voting_only") {
            0
        } else {
            nodes(set)?
        };
    }
    let own_budget = cluster.dig("spec.podDisruptionBudget")?;
    let is_disabled = own_budget.object()?.is_some_and(serde_json::Map::is_empty);

    let mut created = Vec::new();
    if !is_disabled {
        let labels = json!({ CLUSTER: name });
        created.push(disruption_budget(
            cluster,
            &own_budget,
            &node_sets,
            &labels,
        )?);
    }
    for set in &node_sets {
        let (is_master, path) = (has_role(set, "master"), set.get("count")?.path());
        let mut pods = data(
            node_set(cluster, set)?,
            set,
            if is_master { voters } else { nodes(set)? },
        )?;

        if is_master && masters.len() > 1 {
            let peers =
                json!({ CLUSTER: name, "elasticsearch.k8s.elastic.co/node-master": "true" });
            let parts = "node sets with the master role";
            pods = pods
                .in_ensemble(&format!("Elasticsearch {name}"), path, voters, parts)
                .with_peers(peers);
        }
        if is_master && electable < voters {
            let fix = "remove the role voting_only from all masters but one";
            pods = pods.with_electable(electable, set.get("config")?.path(), fix);
        }
        if !is_master && nodes(set)? > 1 {
            pods = pods.tolerates(1, "other nodes take over the shards of one", "", path);
        }
        if is_disabled {
            let text = "remove spec.podDisruptionBudget, so that the operator creates one";
            pods = pods.advise(&[MISSING_BUDGET], Edit::remove(own_budget.path()), text);
        }
        created.push(updates(pods, cluster, set)?);
    }

    for set in node_sets
        .iter()
        .filter(|set| set.value_at("count").is_none())
    {
        let (path, reason) = (
            set.path(),
            "without a count, a node set has no nodes, or as many as an autoscaler chooses",
        );
        let doubt = |it: Created| {
            if it.is_set() && !it.is_described_by(path) {
                it
            } else {
                it.doubt(&[Fact::Running], path, reason)
            }
        };
        created = created.into_iter().map(doubt).collect();
    }
    Ok(created)
}

/// Returns the pods of a node set.
fn node_set(cluster: &Node<'_>, set: &Node<'_>) -> Result<Created, FieldError> {
    let name = cluster.text_at("metadata.name")?;
    let full_name = format!("{name}-es-{}", set.text_at("name")?);
    let selector =
        json!({ CLUSTER: name, "elasticsearch.k8s.elastic.co/statefulset-name": full_name });
    let roles = if has_role(set, "master") {
        "master,data"
    } else {
        "data"
    };
    let has_affinity = set.dig("podTemplate.spec.affinity")?.is_present();
    let pods = Pods {
        selector: selector.clone(),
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
            preferred_apart(&json!({ CLUSTER: name }))
        },
        fields: &[("spec.replicas", "count"), ("spec.template", "podTemplate")],
    };
    let containers = set.dig("podTemplate.spec.containers")?;
    let mut pods = pods
        .create(cluster, set)?
        .operated(FACTS)
        .doubt_overrides(&containers, "elasticsearch")?;
    pods.object["spec"]["replicas"] = nodes(set)?.into();

    if let Some(container) = named(&containers, "elasticsearch")?
        && let Some(variable) = named(&container.get("env")?, "ES_JAVA_OPTS")?
    {
        let options = variable.get("value")?;
        let sized = if set.value_at("resources").is_some() {
            set
        } else {
            &container
        };
        pods = pods.with_heap(options.string()?.unwrap_or_default(), &options, sized)?;
    }
    spread_over_zones(pods, &set.get("zoneAwareness")?, &selector)
}

/// Adds the constraint of `zoneAwareness`, or gives that of the user a selector: `zoneAwarenessSchedulingDirectives`.
fn spread_over_zones(
    mut pods: Created,
    awareness: &Node<'_>,
    selector: &Value,
) -> Result<Created, FieldError> {
    if awareness.is_absent() {
        return Ok(pods);
    }
    let key = awareness.string_at("topologyKey")?.unwrap_or(ZONE);
    let selector = json!({ "matchLabels": selector });

    let mut has_constraint = false;
    for constraint in pods
        .constraints()
        .filter(|it| it.get("topologyKey").is_some_and(|own| own == key))
    {
        constraint
            .entry("labelSelector")
            .or_insert_with(|| selector.clone());
        has_constraint = true;
    }
    if !has_constraint {
        let constraint = json!({ "maxSkew": 1, "topologyKey": key, "whenUnsatisfiable": "DoNotSchedule", "labelSelector": selector });
        list(&mut pods.pod()["topologySpreadConstraints"]).push(constraint);
    }

    let zones = awareness.get("zones")?;
    Ok(match zones.strings()?.len() {
        few @ (1 | 2) => {
            let reason =
                format!("zoneAwareness allows only {few} of the 3 zones that a majority needs");
            pods.doubt(&[Fact::PerZone], zones.path(), reason)
        }
        _ => pods,
    })
}

/// States how many nodes an update restarts at once. Unless its check is off, the operator restarts no two masters together.
fn updates(pods: Created, cluster: &Node<'_>, set: &Node<'_>) -> Result<Created, FieldError> {
    let limit = cluster.dig("spec.updateStrategy.changeBudget.maxUnavailable")?;
    let at_once = match limit.int32()?.map_or(1, i64::from) {
        ..0 => nodes(set)?,
        limit => limit.min(nodes(set)?),
    };
    let annotations = cluster.dig("metadata.annotations")?;
    let disabled = annotations.entry("eck.k8s.elastic.co/disable-upgrade-predicates")?;
    let mut disabled = disabled.string()?.unwrap_or_default().split(',');
    let guards_masters = !disabled.any(|name| ["*", "one_master_at_a_time"].contains(&name.trim()));
    if at_once <= 1 || has_role(set, "master") && guards_masters {
        return Ok(pods.updates_in_turn("the operator restarts one node at a time"));
    }

    let reason = format!("an update can restart {at_once} nodes at once");
    let statement = Statement::number(Fact::Updated, at_once, reason).at(limit.path());
    Ok(pods.state(statement.improved_by(format!("set {} to 1", limit.path()))))
}

/// Returns the labels of the pods beside those of the cluster and the StatefulSet: `NewPodLabels` in `pkg/controller/elasticsearch/label`.
fn common_labels(cluster: &Node<'_>, set: &Node<'_>) -> Result<Value, FieldError> {
    let mut labels = json!({
        "common.k8s.elastic.co/type": "elasticsearch",
        "elasticsearch.k8s.elastic.co/http-scheme": "https",
        "elasticsearch.k8s.elastic.co/version": cluster.text_at("spec.version")?,
    });
    let others = [
        "master",
        "data",
        "ingest",
        "ml",
        "transform",
        "remote_cluster_client",
        "voting_only",
    ];
    for role in others.into_iter().chain(TIERS) {
        labels[format!("elasticsearch.k8s.elastic.co/node-{role}")] =
            has_role(set, role).to_string().into();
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
        return budget(cluster, &name, &Value::Null, &json!({}))?.set_in(own, &[("spec", "spec")]);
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
        let sets: Vec<_> = node_sets
            .iter()
            .filter(|set| does_work(set, role))
            .collect();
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
    let mut budget = budget(cluster, &name, labels, &limit)?.set_in(own, &[])?;
    if let Some(first) = edits.first() {
        let changes: Vec<_> = edits.iter().map(instruction).collect();
        let text = format!(
            "{}: without an Enterprise licence, the operator protects the only node with a role",
            changes.join(", and ")
        );
        let advice = Advice::new(&[BLOCKS_DRAINS], first.path(), text);
        budget = budget.with_advice(advice.with_edits(edits).may_be_right());
    }
    Ok(budget)
}

/// States what becomes of the data. Each claim of the user, and each volume of the same name, replaces the claim of the operator.
fn data(pods: Created, set: &Node<'_>, members: i64) -> Result<Created, FieldError> {
    if let Some(folder) = setting(set, "path", "data") {
        return Ok(pods.doubt(
            &[Fact::Data],
            folder.path(),
            "the data is in another folder than the operator's",
        ));
    }

    let claims = set.get("volumeClaimTemplates")?;
    let claim = named(&claims, DATA)?;
    let volume = named(&set.dig("podTemplate.spec.volumes")?, DATA)?;
    let fix = "remove this volume, so that the operator creates one that lasts";
    Ok(match (claim, volume) {
        (Some(claim), _) => pods.keeps_data(claim.path()),
        (None, Some(volume)) => pods.data_in(&volume, fix, members),
        (None, None) if claims.items()?.is_empty() => pods.keeps_data(set.path()),
        (None, None) => {
            let reason = format!("no PVC has the name {DATA}");
            pods.doubt(&[Fact::Data], claims.path(), reason)
        }
    })
}

/// Returns the number of nodes of a node set.
fn nodes(set: &Node<'_>) -> Result<i64, FieldError> {
    count(set, "count", AUTOSCALED)
}

/// Returns a setting of a node set. Elasticsearch reads `node.roles: []` and `node: { roles: [] }` alike.
fn setting<'a>(set: &Node<'a>, group: &str, name: &str) -> Option<Node<'a>> {
    let config = set.get("config").ok()?;
    let flat = config
        .entry(&format!("{group}.{name}"))
        .ok()
        .filter(Node::is_present);
    flat.or_else(|| config.entry(group).ok()?.entry(name).ok())
        .filter(Node::is_present)
}

/// Returns whether the configuration gives the nodes the role: `IsConfiguredWithRole`. Without `node.roles`, they have every role
/// that is not switched off, except for `voting_only`.
fn has_role(set: &Node<'_>, role: &str) -> bool {
    if let Some(roles) = setting(set, "node", "roles").and_then(|roles| roles.strings().ok()) {
        return roles.contains(&role);
    }
    let switch = if role.starts_with("data_") {
        "data"
    } else {
        role
    };
    let is_on = setting(set, "node", switch).and_then(|it| it.boolean().ok().flatten());
    is_on.unwrap_or(role != "voting_only")
}

/// Returns whether the nodes do the work of a role. Nodes of each tier hold data.
fn does_work(set: &Node<'_>, role: &str) -> bool {
    has_role(set, role) || role == "data" && TIERS.iter().any(|tier| has_role(set, tier))
}
