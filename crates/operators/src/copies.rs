//! The custom resources that say how many copies some data has, and how many of them a write needs.

use serde_json::Value;
use workload::selector::{Requirement, Selector};
use workload::{FieldError, Node, Path};

use crate::created::count;

/// The copies of some data of a system.
#[derive(Debug, Clone)]
pub struct Copies {
    /// The pods of the system.
    pub pods: Selector,
    /// How many members may be missing while the data can be written; negative if it never can. Absent if that is not known.
    pub tolerated: Option<i64>,
    /// Whether no copy is on a disk.
    pub is_in_memory: bool,
    /// The numbers in words. The custom resource is the subject of the sentence, and is left out.
    pub reason: String,
    /// The change that lets the data survive.
    pub fix: String,
    /// The field that decides it.
    pub path: Path,
}

/// Reads a custom resource. The second argument has those of its namespace that are about the same systems.
type Read = fn(&Node<'_>, &[&Value]) -> Result<Vec<Copies>, FieldError>;

/// A kind of custom resource that sets copies.
#[derive(Debug)]
pub struct Kind {
    /// Its group, with any of its versions.
    pub api_version: &'static str,
    /// Its name.
    pub kind: &'static str,
    /// The systems that it can be about, by their identifiers in the catalogue.
    pub systems: &'static [&'static str],
    /// Reads one.
    pub read: Read,
}

const KAFKA: &[&str] = &["kafka-broker", "kafka-controller"];
const NATS: &[&str] = &["nats-jetstream"];

/// All kinds that set copies.
pub const KINDS: &[Kind] = &[
    kind("jetstream.nats.io/v1beta2", "KeyValue", NATS, bucket),
    kind("jetstream.nats.io/v1beta2", "ObjectStore", NATS, bucket),
    kind("jetstream.nats.io/v1beta2", "Stream", NATS, stream),
    kind("kafka.strimzi.io/v1", "Kafka", KAFKA, kafka),
    kind("kafka.strimzi.io/v1", "KafkaTopic", KAFKA, topic),
    kind(
        "postgresql.cnpg.io/v1",
        "Cluster",
        &["postgresql"],
        standbys,
    ),
    kind("rabbitmq.com/v1beta1", "Queue", &["rabbitmq"], queue),
];

const fn kind(
    api_version: &'static str,
    kind: &'static str,
    systems: &'static [&'static str],
    read: Read,
) -> Kind {
    Kind {
        api_version,
        kind,
        systems,
        read,
    }
}

impl Copies {
    /// Returns data with so many `copies`, of which a write needs `needed`.
    fn new(pods: Selector, copies: i64, needed: i64, field: &Node<'_>, fix: &str) -> Self {
        let reason = if copies == 1 {
            "keeps one copy of its data".to_owned()
        } else {
            format!("keeps {copies} copies of its data, and a write needs {needed}")
        };
        Self {
            pods,
            tolerated: Some((copies - needed).max(0)),
            is_in_memory: false,
            reason,
            fix: fix.to_owned(),
            path: field.path(),
        }
    }
}

/// Reads a bucket or a stream of <https://github.com/nats-io/nack>, `deploy/crds.yml`. Its replicas vote.
fn bucket(resource: &Node<'_>, _: &[&Value]) -> Result<Vec<Copies>, FieldError> {
    let replicas = count(resource, "spec.replicas", 1)?.max(1);
    let (field, fix) = (resource.dig("spec.replicas")?, "set spec.replicas to 3");
    let copies = Copies::new(
        Selector::everything(),
        replicas,
        replicas / 2 + 1,
        &field,
        fix,
    );
    Ok(vec![copies])
}

/// Reads a stream, which is in memory by default.
fn stream(resource: &Node<'_>, others: &[&Value]) -> Result<Vec<Copies>, FieldError> {
    let mut all = bucket(resource, others)?;
    let storage = resource.dig("spec.storage")?;
    if storage.string()? != Some("file") {
        all.push(Copies {
            pods: Selector::everything(),
            tolerated: None,
            is_in_memory: true,
            reason: "keeps its messages only in memory, so a full restart loses them".to_owned(),
            fix: "set spec.storage to file".to_owned(),
            path: storage.path(),
        });
    }
    Ok(all)
}

/// The setting of Kafka for the copies that a write with `acks=all` needs.
pub(crate) const IN_SYNC: &str = "min.insync.replicas";

/// Reads the replication factors that a `Kafka` of Strimzi sets for new and internal topics.
fn kafka(resource: &Node<'_>, _: &[&Value]) -> Result<Vec<Copies>, FieldError> {
    let config = resource.dig("spec.kafka.config")?;
    let pods = brokers(Some(resource.text_at("metadata.name")?));
    let mut all = Vec::new();
    for (factor, needed) in [
        ("default.replication.factor", IN_SYNC),
        ("offsets.topic.replication.factor", IN_SYNC),
        (
            "transaction.state.log.replication.factor",
            "transaction.state.log.min.isr",
        ),
    ] {
        let field = config.entry(factor)?;
        if let Some(copies) = number(&field)? {
            let fix = format!("set {factor} to 3, and {needed} to 2");
            let needed = number(&config.entry(needed)?)?.unwrap_or(1);
            all.push(Copies::new(pods.clone(), copies, needed, &field, &fix));
        }
    }
    Ok(all)
}

/// Reads a `KafkaTopic`. Without a number of its own, a write needs that of the `Kafka`.
fn topic(resource: &Node<'_>, others: &[&Value]) -> Result<Vec<Copies>, FieldError> {
    let field = resource.dig("spec.replicas")?;
    let Some(copies) = number(&field)? else {
        return Ok(Vec::new());
    };
    let labels = resource.dig("metadata.labels")?;
    let cluster = labels.entry("strimzi.io/cluster")?.string()?;
    let is_cluster =
        |it: &&&Value| it["kind"] == "Kafka" && it["metadata"]["name"].as_str() == cluster;
    let kafka = others.iter().find(is_cluster);

    let inherited = kafka.map(|kafka| Node::root(&kafka["spec"]["kafka"]["config"][IN_SYNC]));
    let inherited = inherited.and_then(|field| number(&field).ok()?);
    let needed = number(&resource.dig("spec.config")?.entry(IN_SYNC)?)?.or(inherited);
    let fix = format!("set spec.replicas to 3, and {IN_SYNC} to 2");
    let copies = Copies::new(brokers(cluster), copies, needed.unwrap_or(1), &field, &fix);
    Ok(vec![copies])
}

/// Returns the selector of the brokers of a `Kafka`, or of all brokers.
fn brokers(cluster: Option<&str>) -> Selector {
    let brokers =
        Selector::everything().and(Requirement::differs("strimzi.io/broker-role", "false"));
    match cluster {
        Some(name) => brokers.and(Requirement::equals("strimzi.io/cluster", name)),
        None => brokers,
    }
}

/// Returns a setting of Kafka, which can be a number or a text.
pub(crate) fn number(field: &Node<'_>) -> Result<Option<i64>, FieldError> {
    let Some(text) = field.value().and_then(Value::as_str) else {
        return Ok(field.int32()?.map(i64::from));
    };
    let number = text.trim().parse::<i32>();
    let number = number.map_err(|_| FieldError::new(field, "must be a whole number"))?;
    Ok(Some(number.into()))
}

/// Reads the synchronous standbys of a `Cluster` of CloudNativePG.
///
/// The operator refuses a number that the standbys cannot reach: `validateSynchronousReplicaConfiguration` in its webhook.
pub(crate) fn standbys(cluster: &Node<'_>, _: &[&Value]) -> Result<Vec<Copies>, FieldError> {
    let synchronous = cluster.dig("spec.postgresql.synchronous")?;
    let field = synchronous.get("number")?;
    let Some(needed) = field.int32()?.map(i64::from) else {
        return Ok(Vec::new());
    };
    let mut standbys = count(cluster, "spec.instances", 1)? - 1;
    for list in ["standbyNamesPre", "standbyNamesPost"] {
        standbys += i64::try_from(synchronous.items_at(list)?.len()).unwrap_or(0);
    }
    // With `preferred`, the operator lowers the number while standbys are missing.
    if synchronous.text_at("dataDurability")? == "preferred" {
        return Ok(Vec::new());
    }

    let name = cluster.text_at("metadata.name")?;
    let noun = if needed == 1 { "standby" } else { "standbys" };
    Ok(vec![Copies {
        pods: Selector::everything().and(Requirement::equals("cnpg.io/cluster", name)),
        tolerated: Some(standbys - needed),
        is_in_memory: false,
        reason: format!("needs {needed} synchronous {noun} for each write, and has {standbys}"),
        fix: format!("set spec.instances to {}", needed + 2),
        path: field.path(),
    }])
}

/// Reads a `Queue` of <https://github.com/rabbitmq/messaging-topology-operator>. Only quorum queues and streams have replicas.
fn queue(resource: &Node<'_>, _: &[&Value]) -> Result<Vec<Copies>, FieldError> {
    let field = resource.dig("spec.type")?;
    let by_argument = resource.dig("spec.arguments")?.entry("x-queue-type")?;
    let kind = field.string()?.or(by_argument.string()?);
    if matches!(kind, Some("quorum" | "stream")) {
        return Ok(Vec::new());
    }

    let pods = match resource.string_at("spec.rabbitmqClusterReference.name")? {
        Some(name) => {
            Selector::everything().and(Requirement::equals("app.kubernetes.io/name", name))
        }
        None => Selector::everything(),
    };
    let mut copies = Copies::new(pods, 1, 1, &field, "set the type of the Queue to quorum");
    if kind.is_none() {
        // The virtual host can have another default.
        copies.tolerated = None;
        "has no type, and a classic queue has one copy".clone_into(&mut copies.reason);
    }
    Ok(vec![copies])
}
