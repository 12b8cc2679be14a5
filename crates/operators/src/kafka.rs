//! Strimzi: <https://github.com/strimzi/strimzi-kafka-operator>, `KafkaCluster.java` and `PodDisruptionBudgetUtils.java`.
//!
//! A `Kafka` has one budget for the pods of all its node pools, unless a variable of the operator switches the budgets off. Strimzi keeps no pods apart.

use policy::{Fact, ObjectRef, Statement};
use serde_json::{Value, json};

use workload::edit::{Edit, instruction};
use workload::{FieldError, Node, Path};

use crate::advice::Advice;
use crate::codes::{MISSING_BUDGET, NO_ANTI_AFFINITY, ONLY_PREFERRED, OVERLAPPING_BUDGETS};
use crate::copies::{IN_SYNC, number};
use crate::created::{
    Created, HOST, Pods, REQUIRED_TERMS, SPREAD, WRONG_LIMIT, budget, count, merge,
};
use crate::declared::{AFFINITY, LABELS, SCHEDULER};
use crate::facts::{Doubt, Operated, Refusal};
use crate::model::{Model, Operator, PLACEMENT, Summary};
use crate::neighbours::{CLUSTER, GENERATION, Neighbours, NodePools};

/// The fields that the model reads in `spec.kafka` and `spec.zookeeper`.
const PART: &[&str] = &[
    "jvmOptions",
    "replicas",
    "resources",
    "storage",
    "template.pod",
    "template.podDisruptionBudget",
];

pub(crate) fn models() -> Vec<Model> {
    let operator = Operator {
        name: "Strimzi",
        repository: "https://github.com/strimzi/strimzi-kafka-operator",
        version: "8541da1e33",
    };
    let summary = |members| Summary {
        members,
        budget: "one eviction at a time, for all node pools together",
        apart: "**none**",
        storage: "the `type` of `storage` decides",
    };
    let kafka = operator
        .model(
            ("kafka.strimzi.io", "Kafka"),
            summary("`replicas` of `spec.zookeeper`, and without node pools of `spec.kafka`"),
            cluster,
        )
        .reading(&["spec.kafka.config"])
        .reading_below("spec.kafka", PART)
        .reading_below("spec.zookeeper", PART);
    let pool = operator
        .model(
            ("kafka.strimzi.io", "KafkaNodePool"),
            summary("`spec.replicas`"),
            pool,
        )
        .reading(&[
            "spec.jvmOptions",
            "spec.replicas",
            "spec.resources",
            "spec.roles",
            "spec.storage",
            "spec.template.pod",
        ]);
    vec![kafka, pool]
}

/// The fields of the pods, below a node pool or a part of a `Kafka`.
const POD: &[(&str, &str)] = &[
    (LABELS, "template.pod.metadata.labels"),
    (AFFINITY, "template.pod.affinity"),
    (SCHEDULER, "template.pod.schedulerName"),
    (SPREAD, "template.pod.topologySpreadConstraints"),
];

const FACTS: &Operated = &Operated {
    one_cluster: "Strimzi lists the members in their configuration",
    readiness: "Strimzi's probe waits until the server has started",
    rejoins: "a new pod has the name and the identity of the old one",
    restarts: "Strimzi starts all pods at once",
};

/// Returns the pods of `own`, which is the spec of a node pool or a part of a `Kafka`, with all that these have in common.
fn servers(
    pods: Pods<'_>,
    resource: &Node<'_>,
    own: &Node<'_>,
    kafka: Option<&Node<'_>>,
) -> Result<Created, FieldError> {
    let mut pods = pods.create(resource, own)?.without_scale("StrimziPodSet");
    pods.admits_members = true;

    // A pool has each of these fields of its Kafka as a whole, unless it sets the field itself.
    let inherited = |field| {
        let kafka =
            kafka.filter(|kafka| own.value_at(field).is_none() && kafka.value_at(field).is_some());
        kafka.copied()
    };
    // Before version 0.49, which is the first with the API v1, any template of a pool replaces the whole one of its Kafka.
    let may_be_old = resource.text_at("apiVersion")? != "kafka.strimzi.io/v1";
    let whole = inherited("template").filter(|kafka| may_be_old && has_pool_template(kafka));
    match inherited("template.pod").or(whole) {
        Some(kafka) => pods.inherit(&kafka, POD)?,
        None => pods.copy(own, POD)?,
    }
    if may_be_old && inherited("template.pod").is_some() && own.value_at("template").is_some() {
        let reason =
            "before Strimzi 0.49, a node pool with a template of its own gets none from its Kafka";
        pods = pods.doubt(PLACEMENT, own.path().field("template"), reason);
    }

    let heap = inherited("jvmOptions")
        .unwrap_or(*own)
        .get("jvmOptions")?
        .entry("-Xmx")?;
    if let Some(size) = heap.string()? {
        pods = pods.with_heap(
            &format!("-Xmx{size}"),
            &heap,
            &inherited("resources").unwrap_or(*own),
        )?;
        if let Some(advice) = pods.advice.last_mut() {
            advice.is_in_parent = inherited("jvmOptions").is_some();
        }
    }
    Ok(pods
        .operated(FACTS)
        .updates_in_turn("Strimzi restarts one pod at a time"))
}

/// Returns whether `spec.kafka` has a part of a template that node pools inherit.
fn has_pool_template(kafka: &Node<'_>) -> bool {
    let parts = kafka.value_at("template").and_then(Value::as_object);
    let inherited = [
        "podSet",
        "persistentVolumeClaim",
        "kafkaContainer",
        "initContainer",
    ];
    let mut parts = parts.into_iter().flatten().map(|(name, _)| name.as_str());
    parts.any(|name| name.starts_with("perPod") || inherited.contains(&name))
}

/// The settings that must not exceed the number of brokers: `validateIntConfigProperty` in `KafkaCluster.java`.
const AT_MOST_BROKERS: [&str; 4] = [
    "default.replication.factor",
    "offsets.topic.replication.factor",
    "transaction.state.log.replication.factor",
    "transaction.state.log.min.isr",
];

/// Adds the fields of a `Kafka` with this number of `brokers` that stop the operator.
fn stop_operator(mut pods: Created, kafka: &Node<'_>, brokers: i64) -> Result<Created, FieldError> {
    let is_in_parent = pods.parent.is_some();
    let annotations = kafka.dig("metadata.annotations")?;
    let pause = annotations.entry("strimzi.io/pause-reconciliation")?;
    if pause.string()? == Some("true") {
        pods.doubts.push(Doubt {
            is_in_parent,
            ..Doubt::unread(pause.path(), &[Fact::Updated])
        });
    }

    // Without brokers, their node pools are in another input.
    for setting in AT_MOST_BROKERS.into_iter().filter(|_| brokers > 0) {
        let field = kafka.dig("spec.kafka.config")?.entry(setting)?;
        if let Some(copies) = number(&field)?.filter(|copies| *copies > brokers) {
            let text = format!("run {copies} brokers, or set {setting} to {brokers}");
            pods.refusals.push(Refusal {
                reason: format!("{setting} is {copies}, but the number of brokers is {brokers}"),
                advice: Advice {
                    is_in_parent,
                    ..Advice::new(&[], field.path(), text)
                },
            });
        }
    }
    Ok(pods)
}

/// Returns what Strimzi creates from a `KafkaNodePool`.
fn pool(pool: &Node<'_>, others: &Neighbours<'_>) -> Result<Vec<Created>, FieldError> {
    let label = pool.dig("metadata.labels")?.entry(CLUSTER)?;
    let Some(cluster) = label.string()? else {
        return Err(FieldError::new(
            &label,
            "without it, the node pool belongs to no Kafka",
        ));
    };
    let (name, spec) = (pool.text_at("metadata.name")?, pool.get("spec")?);
    let (roles, pools) = (spec.strings_at("roles")?, others.pools_of(cluster));
    let kafka = others.kafkas.get(cluster).map(|kafka| Node::root(kafka));
    let shared = kafka.map(|kafka| kafka.dig("spec.kafka")).transpose()?;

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
        defaults: json!({}),
        fields: &[("spec.replicas", "replicas")],
    };
    let mut pods = servers(pods, pool, &spec, shared.as_ref())?;
    if let Some(kafka) = kafka {
        pods.parent = Some(ObjectRef {
            api_version: kafka.text_at("apiVersion")?.to_owned(),
            kind: "Kafka".to_owned(),
            namespace: None,
            name: Some(cluster.to_owned()),
        });
        pods = advise_kafka(pods, cluster, pools.count);
    } else if spec.value_at("template.pod").is_none() {
        let reason =
            format!("the pods have the template of Kafka {cluster}, which is not in the input");
        pods = pods.doubt(PLACEMENT, spec.path(), reason);
    }

    let is_controller = roles.contains(&"controller");
    let path = spec.get("replicas")?.path();
    if pools.with_controllers > 1 && is_controller {
        let peers = json!({ "strimzi.io/name": format!("{cluster}-kafka"), "strimzi.io/controller-role": "true" });
        pods = pods
            .in_ensemble(
                &format!("Kafka {cluster}"),
                path,
                pools.controllers,
                "node pools",
            )
            .with_peers(peers);
    }
    let NodePools { brokers, nodes, .. } = pools;
    if roles.contains(&"broker") {
        pods = spare_brokers(pods, shared.as_ref(), brokers, path, is_controller)?;
    }
    if let Some(kafka) = kafka {
        pods = stop_operator(pods, &kafka, brokers)?;
    }
    if let Some(reason) = incomplete(kafka, pools, others) {
        let settle = "give the Kafka node pools for both roles, and add them to the input";
        pods = pods.state(
            Statement::doubt("missing-node-pools", Fact::Running, reason, settle).at(spec.path()),
        );
    }
    pods = data(pods, &spec.get("storage")?, is_controller)?;

    // The budget belongs to a Kafka that is not here. Its default is sound.

    pods = advise_budget(pods, others, nodes, path);
    let budget = match kafka {
        None => disruption_budget(pool, others, cluster, "kafka", nodes)?,
        Some(_) => None,
    };
    Ok(budget.into_iter().chain([pods]).collect())
}

/// Adds the advice for pods that have the template of their `Kafka`. A template in the pool would replace all of it.
fn advise_kafka(pods: Created, cluster: &str, pools: usize) -> Created {
    let terms = Path::fields(REQUIRED_TERMS);
    let Some(terms) = pods.holder(terms).and_then(|_| pods.source(terms)) else {
        return pods;
    };

    let mut term = json!({ "labelSelector": { "matchLabels": { "strimzi.io/name": format!("{cluster}-kafka") } }, "topologyKey": HOST });
    if pools > 1 {
        // A controller and a broker can share a node.
        term["matchLabelKeys"] = json!(["strimzi.io/controller-role"]);
    }
    let edit = Edit::append(terms, term);
    let text = format!("in Kafka {cluster}, {}", instruction(&edit));
    pods.with_advice(Advice {
        is_in_parent: true,
        ..Advice::new(&[NO_ANTI_AFFINITY, ONLY_PREFERRED], terms, text).with_edits(vec![edit])
    })
}

/// States how many of all `brokers` may be missing. `kafka` is `spec.kafka`, and `path` the number of brokers.
fn spare_brokers(
    pods: Created,
    kafka: Option<&Node<'_>>,
    brokers: i64,
    path: Path,
    votes: bool,
) -> Result<Created, FieldError> {
    let needed = match kafka {
        Some(kafka) => number(&kafka.get("config")?.entry(IN_SYNC)?)?.unwrap_or(1),
        None => 1,
    };
    let statement = if needed > 1 && needed >= brokers {
        let reason = format!("{IN_SYNC} is {needed}, and there are only {brokers} brokers");
        Statement::number(Fact::Tolerated, brokers - needed, reason)
            .improved_by(format!("run {} brokers, or lower {IN_SYNC}", needed + 1))
    } else if votes || brokers < 2 {
        return Ok(pods);
    } else {
        Statement::number(
            Fact::Tolerated,
            1,
            "other brokers take over the partitions of one",
        )
        .assuming("each topic has one replica more than a write needs")
    };
    Ok(pods.state(statement.at(path)))
}

/// Returns what Strimzi creates from a `Kafka`. Up to version 0.45, it can have brokers of its own, and a ZooKeeper.
fn cluster(kafka: &Node<'_>, others: &Neighbours<'_>) -> Result<Vec<Created>, FieldError> {
    let name = kafka.text_at("metadata.name")?;
    let (pools, annotations) = (others.pools_of(name), kafka.dig("metadata.annotations")?);
    let is_enabled =
        |key| Ok::<_, FieldError>(annotations.entry(key)?.string()? == Some("enabled"));

    let (mut created, mut parts) = (Vec::new(), Vec::new());
    if pools.count > 0 {
        created.extend(disruption_budget(
            kafka,
            others,
            name,
            "kafka",
            pools.nodes,
        )?);
    } else if is_enabled("strimzi.io/node-pools")?
        || kafka.value_at("spec.kafka.replicas").is_none()
    {
        return Err(FieldError::new(
            &kafka.get("spec")?,
            "no KafkaNodePool of this Kafka is in the input",
        ));
    } else {
        parts.push(("kafka", server("broker")));
    }
    if !is_enabled("strimzi.io/kraft")? {
        parts.push((
            "zookeeper",
            json!({ "name": "zookeeper", "image": "zookeeper" }),
        ));
    }

    for (part, container) in parts {
        let own = kafka.dig("spec")?.get(part)?;
        let (nodes, path) = (count(&own, "replicas", 0)?, own.get("replicas")?.path());
        if nodes == 0 {
            continue;
        }

        let pods = Pods {
            name: format!("{name}-{part}"),
            selector: labels(name, part),
            labels: common_labels(kafka, name, part),
            container,
            defaults: json!({}),
            fields: &[("spec.replicas", "replicas")],
        };
        let mut pods = data(
            servers(pods, kafka, &own, None)?,
            &own.get("storage")?,
            false,
        )?;
        if part == "kafka" {
            pods = spare_brokers(pods, Some(&own), nodes, path, false)?;
            pods = stop_operator(pods, kafka, nodes)?;
        }
        created.extend(disruption_budget(kafka, others, name, part, nodes)?);
        created.push(advise_budget(pods, others, nodes, path));
    }
    Ok(created)
}

/// Adds the right budget if the operator creates none. It cannot have `maxUnavailable`, because the controller of the pods has no `scale`:
/// <https://kubernetes.io/docs/tasks/run-application/configure-pdb/#arbitrary-controllers-and-selectors>.
fn advise_budget(mut pods: Created, others: &Neighbours<'_>, nodes: i64, path: Path) -> Created {
    if others.lacks_kafka_budgets {
        let text = format!(
            "create a PodDisruptionBudget with minAvailable: {}; maxUnavailable does not work for pods of Strimzi",
            (nodes - 1).max(0)
        );
        pods = pods.recommend(&[MISSING_BUDGET], path, text);
    }
    pods
}

/// The advice for storage that is deleted with the pods.
const LASTING: &str = "use storage of the type persistent-claim, with a size";

/// States what becomes of the data in `storage`. A controller keeps its log in the volume with `kraftMetadata`, or else in the one with
/// the lowest `id`: `VolumeUtils.kraftMetadataPath`.
fn data(pods: Created, storage: &Node<'_>, is_controller: bool) -> Result<Created, FieldError> {
    let kind = storage.get("type")?;
    match kind.string()? {
        Some("ephemeral") => return Ok(pods.lose_data(kind.path(), LASTING)),
        Some("persistent-claim") => return Ok(pods.keeps_data(kind.path())),
        Some("jbod") => {}
        _ => return Ok(pods),
    }

    let (volumes, path) = (
        storage.items_at("volumes")?,
        storage.path().field("volumes"),
    );
    let is_temporary = |volume: &&Node<'_>| volume.text_at("type") == Ok("ephemeral");
    let of_log = volumes.iter().min_by_key(|volume| {
        (
            volume.value_at("kraftMetadata").is_none(),
            count(volume, "id", 0).unwrap_or(0),
        )
    });
    let temporary: Vec<_> = volumes.iter().filter(is_temporary).collect();

    let of_log = of_log.filter(|it| is_controller && is_temporary(it));

    Ok(match (temporary.first(), of_log) {
        (None, _) => pods.keeps_data(path),
        _ if temporary.len() == volumes.len() => pods.lose_data(path, LASTING),
        (_, Some(of_log)) => pods.lose_data(of_log.path(), LASTING),
        (Some(volume), None) => {
            let reason = "the partitions in an ephemeral volume are deleted with the pod";
            pods.state(Statement::at_risk(Fact::Data, reason, LASTING).at(volume.path()))
        }
    })
}

/// Returns the budget for the `nodes` pods of a part of the cluster, unless the operator creates none. Strimzi turns `maxUnavailable` into a
/// number of pods that stay.
fn disruption_budget(
    resource: &Node<'_>,
    others: &Neighbours<'_>,
    cluster: &str,
    part: &'static str,
    nodes: i64,
) -> Result<Option<Created>, FieldError> {
    if others.lacks_kafka_budgets {
        return Ok(None);
    }
    let own = resource.dig("spec")?.get(part)?;
    let limit = own.dig("template.podDisruptionBudget.maxUnavailable")?;
    let unavailable = limit.int32()?.map_or(1, i64::from);
    let stay = json!({ "minAvailable": (nodes - unavailable).max(0) });
    let name = format!("{cluster}-{part}");
    let mut budget = budget(resource, &name, &labels(cluster, part), &stay)?.set_in(&own, &[])?;
    let path = limit.path();
    let mut text = format!("set {path} to 1");
    if unavailable == 0 {
        text += "; 0 is right only with the Strimzi Drain Cleaner in its legacy mode";
    }

    budget.advice.push(Advice {
        may_be_right: unavailable == 0,
        ..Advice::new(WRONG_LIMIT, path, text).with_edits(vec![Edit::set(path, 1)])
    });
    let text =
        format!("delete this PDB, unless the Deployment of Strimzi sets {GENERATION} to false");
    budget
        .advice
        .push(Advice::new(&[OVERLAPPING_BUDGETS], path, text).may_be_right());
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
    let own = resource
        .string_map_at("metadata.labels")
        .unwrap_or_default();
    for (key, value) in own.iter().filter(|(key, _)| !key.starts_with(RECOMMENDED)) {
        labels[key] = (*value).into();
    }
    let recommended = json!({
        "strimzi.io/controller": "strimzipodset",
        "strimzi.io/component-type": part,
        "app.kubernetes.io/name": part,
        "app.kubernetes.io/instance": cluster,
        "app.kubernetes.io/part-of": format!("strimzi-{cluster}"),
        "app.kubernetes.io/managed-by": "strimzi-cluster-operator",
    });
    merge(&mut labels, recommended);
    labels
}

fn server(roles: &str) -> Value {
    json!({ "name": "kafka", "image": "kafka", "env": [{ "name": "KAFKA_PROCESS_ROLES", "value": roles }] })
}

/// Returns why the `pools` of a `Kafka` may not form a cluster.
fn incomplete(
    kafka: Option<Node<'_>>,
    pools: NodePools,
    others: &Neighbours<'_>,
) -> Option<&'static str> {
    let Some(kafka) = kafka else {
        let has_other = !others.kafkas.is_empty();
        return has_other.then_some("the node pool names none of the Kafkas in the input");
    };
    let annotations = kafka.value_at("metadata.annotations").unwrap_or_default();
    let has_zookeeper = kafka.value_at("spec.zookeeper").is_some();

    if annotations["strimzi.io/node-pools"] == "disabled" {
        Some("an annotation of the Kafka switches node pools off")
    } else if annotations["strimzi.io/kraft"] == "disabled" && !has_zookeeper {
        Some("the Kafka has neither KRaft nor a ZooKeeper")
    } else if pools.controllers < 1 && !has_zookeeper {
        Some("no node pool of the Kafka in the input has controllers")
    } else {
        (pools.brokers < 1).then_some("no node pool of the Kafka in the input has brokers")
    }
}
