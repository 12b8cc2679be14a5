//! The objects that a model reads beside its own custom resource.

use std::collections::BTreeMap;

use serde_json::Value;
use workload::Node;
use workload::catalogue::ContainerFacts;

use crate::created::count;

/// The label that names the `Kafka` of a node pool.
pub(crate) const CLUSTER: &str = "strimzi.io/cluster";

/// The variable of Strimzi that switches its budgets off:
/// `documentation/modules/configuring/proc-disable-pod-disruption-budget-generation.adoc`.
pub(crate) const GENERATION: &str = "STRIMZI_POD_DISRUPTION_BUDGET_GENERATION";

/// The custom resources of one namespace, and the configurations of operators in all namespaces.
///
/// Each node pool of Strimzi depends on all others, so they are added up once.
#[derive(Debug, Default)]
pub struct Neighbours<'a> {
    pub(crate) all: Vec<&'a Value>,
    /// The `Kafkas`, by name.
    pub(crate) kafkas: BTreeMap<&'a str, &'a Value>,
    /// By the name of their `Kafka`.
    pools: BTreeMap<&'a str, NodePools>,
    /// Whether the Deployment of Strimzi switches its budgets off.
    pub(crate) lacks_kafka_budgets: bool,
}

/// The sums over the node pools of one `Kafka`.
#[derive(Debug, Default, Clone, Copy)]
pub(crate) struct NodePools {
    pub(crate) count: usize,
    pub(crate) with_controllers: usize,
    pub(crate) nodes: i64,
    pub(crate) controllers: i64,
    pub(crate) brokers: i64,
}

impl<'a> Neighbours<'a> {
    /// Reads the objects. A field of a wrong type counts as absent: the model of its own object reports it.
    pub fn new(all: Vec<&'a Value>) -> Self {
        let mut neighbours = Self::default();
        for object in &all {
            neighbours.add(object);
        }
        Self { all, ..neighbours }
    }

    fn add(&mut self, object: &'a Value) {
        let metadata = &object["metadata"];
        self.lacks_kafka_budgets |= switches_kafka_budgets_off(object);
        if let (true, Some(name)) = (object["kind"] == "Kafka", metadata["name"].as_str()) {
            self.kafkas.entry(name).or_insert(object);
        }
        if object["kind"] == "KafkaNodePool"
            && let Some(cluster) = metadata["labels"][CLUSTER].as_str()
        {
            let pool = Node::root(object);
            let replicas = count(&pool, "spec.replicas", 0).unwrap_or(0);
            let roles = pool.strings_at("spec.roles").unwrap_or_default();
            let sums = self.pools.entry(cluster).or_default();
            sums.count += 1;
            sums.nodes += replicas;
            if roles.contains(&"controller") {
                sums.with_controllers += 1;
                sums.controllers += replicas;
            }
            if roles.contains(&"broker") {
                sums.brokers += replicas;
            }
        }
    }

    pub(crate) fn pools_of(&self, kafka: &str) -> NodePools {
        self.pools.get(kafka).copied().unwrap_or_default()
    }
}

/// Returns whether `object` runs Strimzi, and says that it must not create budgets.
pub(crate) fn switches_kafka_budgets_off(object: &Value) -> bool {
    let containers = object["spec"]["template"]["spec"]["containers"].as_array();
    let containers = containers.into_iter().flatten().map(ContainerFacts::read);
    let mut values = containers.filter_map(|container| container.value(GENERATION));
    values.any(|value| value.eq_ignore_ascii_case("false"))
}
