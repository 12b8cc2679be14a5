//! Custom resources for topics, queues and their policies, with a limit so low that the system drops or refuses messages.
//!
//! Sources: `TopicConfig.java` of Kafka, and the pages about queue length, TTL and quorum queues of <https://www.rabbitmq.com/docs>.

use policy::fact::{Fact, Statement};
use serde_json::Value;
use workload::Path;

use crate::map::around::objects::{Around, Object, Workload};

/// The beginning of the identifiers of some systems, and a kind with the field that has its settings.
#[rustfmt::skip]
const KINDS: [(&str, &str, &str, &str); 5] = [
    ("kafka", "kafka.strimzi.io/v1beta2", "KafkaTopic", "spec.config"),
    ("rabbitmq", "rabbitmq.com/v1beta1", "OperatorPolicy", "spec.definition"),
    ("rabbitmq", "rabbitmq.com/v1beta1", "Policy", "spec.definition"),
    ("rabbitmq", "rabbitmq.com/v1beta1", "Queue", "spec.arguments"),
    ("rabbitmq", "rabbitmq.com/v1beta1", "Vhost", "spec"),
];

/// The least usual value of each limit. A negative one switches a limit off.
const LEAST: [(&str, i64); 8] = [
    ("expires", 1000),
    ("max-length", 1),
    ("max-length-bytes", 1000),
    ("max.message.bytes", 10_000),
    ("message-ttl", 1),
    ("quorum-initial-group-size", 3),
    ("retention.bytes", 1_000_000),
    ("retention.ms", 60_000),
];

/// Settings with a value that gives up copies.
const UNSAFE: [(&str, &str); 2] = [
    ("defaultQueueType", "classic"),
    ("unclean.leader.election.enable", "true"),
];

pub(super) fn statements(around: &Around<'_>, workload: &Workload<'_>) -> Vec<Statement> {
    let system = around.system.system.unwrap_or_default();
    let kinds = KINDS.into_iter().filter(|it| system.starts_with(it.0));
    let doubts = kinds.flat_map(|(_, api_version, kind, field)| {
        let unusual = around.once(&format!("unusual {kind}"), workload.namespace, || {
            let mut all = around.list(api_version, kind, workload.namespace);
            all.retain(|object| !unusual_settings(object, field).is_empty());
            all
        });
        let own = unusual.into_iter().filter(|it| may_belong_to(it, workload));
        own.flat_map(move |object| {
            unusual_settings(&object, field)
                .into_iter()
                .map(move |name| (object, field, name))
        })
    });
    let doubts = doubts.map(|(object, field, name)| {
        let reason = format!(
            "with this value of {name} in {}, messages may be lost or refused",
            object.spoken()
        );
        let statement = Statement {
            setting: Some(name.to_owned()),
            ..Statement::unknown(Fact::Running, reason, "check the value and its unit")
        };
        statement
            .in_object(Some(object.identity.clone()))
            .at(Path::fields(field).key(name))
    });
    Statement::limit_unknown_settings(doubts.collect())
}

fn unusual_settings<'a>(object: &Object<'a>, field: &'static str) -> Vec<&'a str> {
    let settings = object.node.value_at(field).and_then(Value::as_object);
    let unusual = settings.into_iter().flatten().filter(|(name, value)| {
        let text = match value {
            Value::String(text) => text.clone(),
            _ => value.to_string(),
        };
        let name = name.trim_start_matches("x-");
        let is_low = |(limit, least): &(&str, i64)| {
            *limit == name
                && text
                    .parse()
                    .is_ok_and(|number| (0..*least).contains(&number))
        };
        LEAST.iter().any(is_low) || UNSAFE.contains(&(name, &text))
    });
    unusual.map(|(name, _)| name.as_str()).collect()
}

/// Returns whether the cluster that a resource names begins the name of the workload.
fn may_belong_to(object: &Object<'_>, workload: &Workload<'_>) -> bool {
    let labels = object.node.value_at("metadata.labels").unwrap_or_default();
    let cluster = object.node.value_at("spec.rabbitmqClusterReference.name");
    let cluster = cluster.unwrap_or(&labels["strimzi.io/cluster"]).as_str();
    cluster.is_none_or(|name| workload.object.name().starts_with(&format!("{name}-")))
}
