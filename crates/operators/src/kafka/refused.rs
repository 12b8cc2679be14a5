//! Fields of Strimzi's resources that contradict each other. They are doubts, because the rules of the operator differ between versions.

use std::collections::BTreeSet;

use serde_json::Value;
use workload::catalogue::words::buffer_size;
use workload::{FieldError, Node, Path};

use super::replicas;

/// Fields of the configuration of a listener, with the types that may have them.
const ONLY_FOR: [(&str, &[&str]); 4] = [
    ("bootstrap.host", &["ingress", "route", "tlsroute"]),
    ("bootstrap.nodePort", &["nodeport"]),
    ("externalTrafficPolicy", &["loadbalancer", "nodeport"]),
    ("useServiceDnsDomain", &["internal"]),
];

/// Returns a field of a `Kafka` that does not fit the others, with the reason. Source: `ListenersValidator.java`.
pub(super) fn in_kafka(kafka: &Node<'_>) -> Result<Option<(Path, &'static str)>, FieldError> {
    let (mut names, mut ports) = (BTreeSet::new(), BTreeSet::new());
    for listener in kafka.items_at("spec.kafka.listeners")? {
        let needs_tls = ["ingress", "route"].contains(&listener.text_at("type")?)
            || listener.text_at("authentication.type")? == "tls";
        let reason = if !names.insert(listener.text_at("name")?)
            || !ports.insert(listener.int32_at("port")?)
        {
            "two listeners of the Kafka have the same name or port"
        } else if ["port", "tls", "type"]
            .iter()
            .any(|it| listener.value_at(it).is_none())
        {
            "a listener of the Kafka lacks port, tls or type"
        } else if has_foreign_field(&listener)? {
            "the configuration of a listener of the Kafka does not fit its type"
        } else if !is_name(listener.text_at("name")?) {
            "the name of a listener of the Kafka is not 1 to 11 small letters and digits"
        } else if listener
            .value_at("configuration")
            .is_some_and(names_loopback)
        {
            "a listener of the Kafka advertises a loopback address"
        } else if needs_tls && listener.boolean_at("tls")? != Some(true) {
            "a listener of the Kafka needs TLS for its type or its authentication"
        } else {
            continue;
        };
        return Ok(Some((listener.path(), reason)));
    }

    let release = |field| {
        let numbers = kafka.text_at(field).ok()?.split(['.', '-']).take(2);
        numbers
            .map(|it| it.parse::<u32>().ok())
            .collect::<Option<Vec<_>>>()
    };
    if release("spec.kafka.version")
        .is_some_and(|it| release("spec.kafka.metadataVersion") > Some(it))
    {
        let reason = "the metadataVersion of the Kafka is later than its version";
        return Ok(Some((Path::fields("spec.kafka.metadataVersion"), reason)));
    }

    // Without authentication, each client is the user ANONYMOUS.
    let authorization = kafka.dig("spec.kafka.authorization")?;
    let listeners = kafka.items_at("spec.kafka.listeners")?;
    let is_closed = authorization.text_at("type")? == "simple"
        && listeners
            .iter()
            .all(|it| it.value_at("authentication").is_none())
        && !authorization
            .strings_at("superUsers")?
            .iter()
            .any(|it| it.ends_with("ANONYMOUS"));
    let reason = "the Kafka checks the rights of clients, but no listener authenticates them";
    Ok(is_closed.then(|| (authorization.path(), reason)))
}

/// Returns why the `pools` of a `Kafka` may not form a cluster. `others` are the custom resources of the namespace.
pub(super) fn incomplete(
    kafka: Option<&Node<'_>>,
    pools: &[Node<'_>],
    others: &[&Value],
) -> Option<&'static str> {
    let Some(kafka) = kafka else {
        let has_other = others.iter().any(|other| other["kind"] == "Kafka");
        return has_other.then_some("the node pool names none of the Kafkas in the input");
    };
    let has_role = |role| {
        let mut roles = pools
            .iter()
            .filter(|it| replicas(it) > 0)
            .flat_map(|it| it.strings_at("spec.roles").unwrap_or_default());
        roles.any(|it| it == role)
    };
    let annotations = kafka.value_at("metadata.annotations").unwrap_or_default();
    let has_zookeeper = kafka.value_at("spec.zookeeper").is_some();

    if annotations["strimzi.io/node-pools"] == "disabled" {
        Some("an annotation of the Kafka switches node pools off")
    } else if annotations["strimzi.io/kraft"] == "disabled" && !has_zookeeper {
        Some("the Kafka has neither KRaft nor a ZooKeeper")
    } else if !has_role("controller") && !has_zookeeper {
        Some("no node pool of the Kafka in the input has controllers")
    } else {
        (!has_role("broker")).then_some("no node pool of the Kafka in the input has brokers")
    }
}

/// Returns a field of a node pool, or of a part of a `Kafka`, that does not fit the others, with the reason.
pub(super) fn in_part(part: &Node<'_>) -> Result<Option<(Path, &'static str)>, FieldError> {
    let options = part.get("jvmOptions")?;
    let size = |option| buffer_size("memory", options.entry(option).ok()?.string().ok()??);
    if size("-Xmx").is_some_and(|most| size("-Xms") > Some(most)) {
        return Ok(Some((
            options.path(),
            "-Xms is above -Xmx, and Java does not start with these options",
        )));
    }

    let volumes = part.items_at("storage.volumes")?;
    let lacks_size = |it: &Node<'_>| {
        it.text_at("type") == Ok("persistent-claim") && it.value_at("size").is_none()
    };
    if volumes
        .iter()
        .any(|it| lacks_size(it) || it.value_at("id").is_none())
    {
        return Ok(Some((
            part.path().field("storage"),
            "a volume lacks its id or its size",
        )));
    }
    let ids: BTreeSet<_> = volumes.iter().map(|it| it.int32_at("id").ok()).collect();
    let with_metadata = volumes
        .iter()
        .filter(|it| it.value_at("kraftMetadata").is_some());
    let reason = "two volumes have the same id, or both have kraftMetadata";
    Ok((ids.len() < volumes.len() || with_metadata.count() > 1)
        .then(|| (part.path().field("storage"), reason)))
}

/// Returns whether a listener has a field that only other types may have, or lacks the hosts of an ingress.
fn has_foreign_field(listener: &Node<'_>) -> Result<bool, FieldError> {
    let (kind, configuration) = (listener.text_at("type")?, listener.get("configuration")?);
    let has = |field| configuration.value_at(field).is_some();
    let mut fields = ONLY_FOR.into_iter();
    Ok(kind != kind.to_lowercase()
        || fields.any(|(field, kinds)| has(field) && !kinds.contains(&kind))
        || has("brokerCertChainAndKey") && listener.boolean_at("tls")? != Some(true)
        || kind == "ingress" && !has("brokers") && !has("hostTemplate"))
}

fn is_name(name: &str) -> bool {
    (1..=11).contains(&name.len())
        && name
            .chars()
            .all(|it| it.is_ascii_lowercase() || it.is_ascii_digit())
}

fn names_loopback(configuration: &Value) -> bool {
    let brokers = configuration["brokers"].as_array().into_iter().flatten();
    let mut hosts = brokers
        .map(|it| &it["advertisedHost"])
        .chain([&configuration["advertisedHostTemplate"]]);
    hosts.any(|host| *host == "localhost" || *host == "127.0.0.1")
}
