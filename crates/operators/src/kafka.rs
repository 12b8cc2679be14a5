//! Strimzi: <https://github.com/strimzi/strimzi-kafka-operator>, `KafkaCluster.java` and `PodDisruptionBudgetUtils.java`.
//!
//! A `Kafka` has one budget for the pods of all its node pools, unless a variable of the operator switches the budgets off. Strimzi keeps no pods apart.

use serde_json::{Value, json};
use workload::catalogue::ContainerFacts;
use workload::edit::Edit;
use workload::{FieldError, Node, Path};

use crate::codes::{
    BLOCKS_DRAINS, HOLDS_NOTHING_BACK, MAY_LOSE_QUORUM, MISSING_BUDGET, OVERLAPPING_BUDGETS,
};
use crate::created::{Advice, Created, Pods, budget, count};

/// The label that names the `Kafka` of a node pool.
const CLUSTER: &str = "strimzi.io/cluster";

/// The variable of the operator that switches its budgets off:
/// `documentation/modules/configuring/proc-disable-pod-disruption-budget-generation.adoc`.
const GENERATION: &str = "STRIMZI_POD_DISRUPTION_BUDGET_GENERATION";

/// Returns whether `object` runs the operator, and says that it must not create budgets.
pub(crate) fn creates_no_budgets(object: &Value) -> bool {
    let containers = object
        .pointer("/spec/template/spec/containers")
        .and_then(Value::as_array);
    let mut values = containers
        .into_iter()
        .flatten()
        .filter_map(|it| ContainerFacts::read(it).value(GENERATION));
    values.any(|value| value.eq_ignore_ascii_case("false"))
}

/// Returns what Strimzi creates from a `KafkaNodePool`.
pub(crate) fn pool(pool: &Node<'_>, others: &[&Value]) -> Result<Vec<Created>, FieldError> {
    let Some(cluster) = cluster_of(pool)? else {
        return Ok(Vec::new());
    };
    let (name, roles) = (
        pool.text_at("metadata.name")?,
        pool.strings_at("spec.roles")?,
    );
    let kafka = others
        .iter()
        .map(|other| Node::root(other))
        .find(|other| is_kafka(other, cluster));
    let pools = pools_of(cluster, others);
    // A pool without a template has that of its Kafka.
    let mut defaults = json!({});
    if let Some(kafka) = kafka.filter(|_| {
        pool.dig("spec.template.pod")
            .is_ok_and(|template| template.is_absent())
    }) {
        let template = kafka.dig("spec.kafka.template.pod")?;
        let field = |name| template.get(name).map(|field| field.value().cloned());
        defaults = json!({
            "affinity": field("affinity")?,
            "topologySpreadConstraints": field("topologySpreadConstraints")?,
        });
    }
    let mut selector = labels(cluster, "kafka");
    selector["strimzi.io/pool-name"] = name.into();
    let mut common = common_labels(pool, cluster, "kafka");
    for role in ["broker", "controller"] {
        common[format!("strimzi.io/{role}-role")] = roles.contains(&role).to_string().into();
    }
    let pods = Pods {
        name: format!("{cluster}-{name}"),
        selector,
        labels: common,
        container: server(&roles.join(",")),
        defaults,
        fields: &[
            ("spec.replicas", "spec.replicas"),
            (
                "spec.template.metadata.labels",
                "spec.template.pod.metadata.labels",
            ),
            ("spec.template.spec.affinity", "spec.template.pod.affinity"),
            (
                "spec.template.spec.topologySpreadConstraints",
                "spec.template.pod.topologySpreadConstraints",
            ),
        ],
    };
    let mut pods = pods.create(pool, pool)?.without_scale("StrimziPodSet");
    pods.admits_members = true;
    let is_voting = |pool: &&Node<'_>| {
        pool.strings_at("spec.roles")
            .is_ok_and(|roles| roles.contains(&"controller"))
    };
    let voting: Vec<_> = pools.iter().filter(is_voting).collect();
    let is_controller = roles.contains(&"controller");
    let total = if is_controller {
        voting.iter().map(|pool| replicas(pool)).sum()
    } else {
        replicas(pool)
    };
    if voting.len() > 1 && is_controller {
        let path = pool.dig("spec.replicas")?.path();
        pods = pods.in_ensemble(&format!("Kafka {cluster}"), path, total, "node pools");
    }
    if let Some(path) = temporary_data(&pool.dig("spec.storage")?)? {
        pods = pods.lose_data(path, LASTING, total);
    }
    // The budget belongs to a Kafka that is not here. Its default is sound.
    let nodes = pools.iter().map(replicas).sum();
    pods = advise_budget(pods, others, nodes, pool.dig("spec.replicas")?.path());
    let budget = if kafka.is_none() {
        disruption_budget(pool, others, cluster, "kafka", nodes)?
    } else {
        None
    };
    Ok(budget.into_iter().chain([pods]).collect())
}

/// Returns what Strimzi creates from a `Kafka`. Without node pools, it has brokers of its own, and a ZooKeeper.
pub(crate) fn cluster(kafka: &Node<'_>, others: &[&Value]) -> Result<Vec<Created>, FieldError> {
    let name = kafka.text_at("metadata.name")?;
    let pools = pools_of(name, others);
    if !pools.is_empty() {
        let nodes = pools.iter().map(replicas).sum();
        return Ok(disruption_budget(kafka, others, name, "kafka", nodes)?
            .into_iter()
            .collect());
    }
    let mut created = Vec::new();
    for (part, container) in [
        ("kafka", server("broker")),
        (
            "zookeeper",
            json!({ "name": "zookeeper", "image": "zookeeper" }),
        ),
    ] {
        let own = kafka.dig("spec")?.get(part)?;
        let nodes = count(&own, "replicas", 0)?;
        if nodes == 0 {
            continue;
        }
        let pods = Pods {
            name: format!("{name}-{part}"),
            selector: labels(name, part),
            labels: common_labels(kafka, name, part),
            container,
            defaults: json!({}),
            fields: &[
                ("spec.replicas", "replicas"),
                (
                    "spec.template.metadata.labels",
                    "template.pod.metadata.labels",
                ),
                ("spec.template.spec.affinity", "template.pod.affinity"),
                (
                    "spec.template.spec.topologySpreadConstraints",
                    "template.pod.topologySpreadConstraints",
                ),
            ],
        };
        let mut pods = pods.create(kafka, &own)?.without_scale("StrimziPodSet");
        pods.admits_members = true;
        if let Some(path) = temporary_data(&own.get("storage")?)? {
            pods = pods.lose_data(path, LASTING, nodes);
        }
        pods = advise_budget(pods, others, nodes, own.get("replicas")?.path());
        created.extend(disruption_budget(kafka, others, name, part, nodes)?);
        created.push(pods);
    }
    Ok(created)
}

/// Adds the right budget if the operator creates none. It cannot have `maxUnavailable`, because the controller of the pods has no `scale`:
/// <https://kubernetes.io/docs/tasks/run-application/configure-pdb/#arbitrary-controllers-and-selectors>.
fn advise_budget(pods: Created, others: &[&Value], nodes: i64, path: Path) -> Created {
    let mut pods = pods;
    if others.iter().any(|other| creates_no_budgets(other)) {
        let text = format!(
            "create a PodDisruptionBudget with minAvailable: {}; maxUnavailable does not work for pods of Strimzi",
            (nodes - 1).max(0)
        );
        pods.advice.push(Advice {
            codes: &[MISSING_BUDGET],
            path,
            is_in_parent: false,
            text,
            edits: Vec::new(),
            may_be_right: false,
        });
    }
    pods
}

/// The advice for storage that is deleted with the pods.
const LASTING: &str = "use storage of the type persistent-claim, with a size";

/// Returns the field that says that the data is deleted with the pods. With several volumes, this must be so for all.
fn temporary_data(storage: &Node<'_>) -> Result<Option<Path>, FieldError> {
    let kind = storage.get("type")?;
    if kind.string()? != Some("jbod") {
        return Ok((kind.string()? == Some("ephemeral")).then(|| kind.path()));
    }
    let volumes = storage.items_at("volumes")?;
    let is_temporary =
        |volume: &Node<'_>| volume.text_at("type").is_ok_and(|kind| kind == "ephemeral");
    Ok((!volumes.is_empty() && volumes.iter().all(is_temporary))
        .then(|| storage.path().field("volumes")))
}

/// Returns the budget for the `nodes` pods of a part of the cluster, unless the operator creates none. Strimzi turns `maxUnavailable` into a
/// number of pods that stay.
fn disruption_budget(
    resource: &Node<'_>,
    others: &[&Value],
    cluster: &str,
    part: &'static str,
    nodes: i64,
) -> Result<Option<Created>, FieldError> {
    if others.iter().any(|other| creates_no_budgets(other)) {
        return Ok(None);
    }
    let own = resource.dig("spec")?.get(part)?;
    let limit = own.dig("template.podDisruptionBudget.maxUnavailable")?;
    let unavailable = limit.int32()?.map_or(1, i64::from);
    let stay = json!({ "minAvailable": (nodes - unavailable).max(0) });
    let mut budget = budget(
        resource,
        &format!("{cluster}-{part}"),
        &labels(cluster, part),
        &stay,
        (&own, &[]),
    )?;
    let path = limit.path();
    let mut text = format!("set {path} to 1");
    if unavailable == 0 {
        text += "; 0 is right only with the Strimzi Drain Cleaner in its legacy mode";
    }
    budget.advice.push(Advice {
        codes: &[BLOCKS_DRAINS, HOLDS_NOTHING_BACK, MAY_LOSE_QUORUM],
        path,
        is_in_parent: false,
        text,
        edits: vec![Edit::set(path, 1)],
        may_be_right: unavailable == 0,
    });
    budget.advice.push(Advice {
        codes: &[OVERLAPPING_BUDGETS],
        path,
        is_in_parent: false,
        text: format!(
            "delete this budget, unless the Deployment of Strimzi sets {GENERATION} to false"
        ),
        edits: Vec::new(),
        may_be_right: true,
    });
    Ok(Some(budget))
}

/// Returns the labels by which Strimzi selects the pods of a part of the cluster.
fn labels(cluster: &str, part: &str) -> Value {
    json!({ CLUSTER: cluster, "strimzi.io/kind": "Kafka", "strimzi.io/name": format!("{cluster}-{part}") })
}

/// Returns the other labels of these pods: those of the custom resource, and the recommended ones (`Labels.generateDefaultLabels`).
fn common_labels(resource: &Node<'_>, cluster: &str, part: &str) -> Value {
    const RECOMMENDED: &str = "app.kubernetes.io/";
    let mut labels = json!({});
    for (key, value) in resource
        .string_map_at("metadata.labels")
        .unwrap_or_default()
    {
        if !key.starts_with(RECOMMENDED) {
            labels[key] = value.into();
        }
    }
    let recommended = [
        ("strimzi.io/controller", "strimzipodset".to_owned()),
        ("strimzi.io/component-type", part.to_owned()),
        ("app.kubernetes.io/name", part.to_owned()),
        ("app.kubernetes.io/instance", cluster.to_owned()),
        ("app.kubernetes.io/part-of", format!("strimzi-{cluster}")),
        (
            "app.kubernetes.io/managed-by",
            "strimzi-cluster-operator".to_owned(),
        ),
    ];
    for (key, value) in recommended {
        labels[key] = value.into();
    }
    labels
}

fn server(roles: &str) -> Value {
    json!({ "name": "kafka", "image": "kafka", "env": [{ "name": "KAFKA_PROCESS_ROLES", "value": roles }] })
}

/// Returns the name of the `Kafka` that a node pool belongs to.
fn cluster_of<'a>(pool: &Node<'a>) -> Result<Option<&'a str>, FieldError> {
    pool.dig("metadata.labels")?.entry(CLUSTER)?.string()
}

fn is_kafka(resource: &Node<'_>, name: &str) -> bool {
    let has = |field, value| resource.text_at(field).is_ok_and(|text| text == value);
    has("kind", "Kafka") && has("metadata.name", name)
}

/// Returns the node pools of the `Kafka` of this name. One that cannot be read is a finding of its own.
fn pools_of<'a>(cluster: &str, others: &[&'a Value]) -> Vec<Node<'a>> {
    let pools = others.iter().map(|other| Node::root(other));
    let pools = pools.filter(|other| {
        other
            .text_at("kind")
            .is_ok_and(|kind| kind == "KafkaNodePool")
    });
    pools
        .filter(|pool| cluster_of(pool).is_ok_and(|name| name == Some(cluster)))
        .collect()
}

fn replicas(pool: &Node<'_>) -> i64 {
    count(pool, "spec.replicas", 0).unwrap_or(0)
}
