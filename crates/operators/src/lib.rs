//! The StatefulSets and PodDisruptionBudgets that operators create from their custom resources.
//!
//! Each kind of custom resource has a [`Model`]. [`create`] returns the parts of the objects that policies need.
//! The model also states facts of the map, and every other fact is unknown. `docs/operators.md` describes the models for users.
//!
//! Some operators create pods without a StatefulSet. A StatefulSet with the same pods stands for them.

mod advice;
mod ceph;
mod clickhouse;
mod cloud_native_pg;
pub mod codes;
pub mod copies;
pub mod cordon;
mod created;
mod declarations;
mod declared;
mod elasticsearch;
mod facts;
mod kafka;
mod keda;
mod labels;
pub mod model;
mod mongodb;
mod neighbours;
mod not_judged;
mod opensearch;
mod owner;
mod percona;
mod percona_mongodb;
mod percona_xtradb;
mod pod;
mod prometheus;
mod remarks;
mod steps;
mod victoriametrics;

use std::sync::LazyLock;

use serde_json::Value;
use workload::kind::split_api_version;
use workload::{FieldError, Node};

pub use advice::{Advice, NO_FIELD};
pub use created::{Created, LOST_DATA};
pub use facts::{Doubt, Refusal};
pub use labels::Undecided;
pub use model::Model;
pub use neighbours::Neighbours;
pub use not_judged::{is_deployer, not_judged, seems_stateful};
pub use owner::owner_of_budget;

static MODELS: LazyLock<Vec<Model>> = LazyLock::new(|| {
    let modules = [
        ceph::models,
        clickhouse::models,
        cloud_native_pg::models,
        declarations::models,
        elasticsearch::models,
        kafka::models,
        keda::models,
        mongodb::models,
        opensearch::models,
        percona_mongodb::models,
        percona_xtradb::models,
        prometheus::models,
        victoriametrics::models,
    ];
    modules.into_iter().flat_map(|models| models()).collect()
});

/// Returns the models of all custom resources that are judged.
pub fn models() -> &'static [Model] {
    &MODELS
}

/// Returns the model of a kind of custom resource.
pub fn model(group: &str, kind: &str) -> Option<&'static Model> {
    // Most objects are of Kubernetes itself, whose oldest groups have no dot.
    if !group.contains('.') {
        return None;
    }
    let mut all = models().iter();
    all.find(|model| (model.kind, model.group) == (kind, group))
}

/// Returns whether [`create`] knows custom resources of this kind.
pub fn is_known(group: &str, kind: &str) -> bool {
    model(group, kind).is_some()
}

/// Returns whether custom resources of this kind are systems. The others only change one, such as an autoscaler.
pub fn is_system(group: &str, kind: &str) -> bool {
    is_known(group, kind) && kind != "ScaledObject"
}

/// Returns whether an object of Kubernetes configures an operator, so that [`create`] needs it.
pub fn is_configuration(object: &Value) -> bool {
    neighbours::switches_kafka_budgets_off(object) || declarations::is_configuration(object)
}

/// Returns what an operator creates from `resource`: first the budgets, then the StatefulSets.
///
/// # Errors
/// A field that decides what is created has a wrong type.
pub fn create(resource: &Value, others: &Neighbours<'_>) -> Result<Vec<Created>, FieldError> {
    let node = Node::root(resource);
    let (group, _) = split_api_version(node.text_at("apiVersion")?).unwrap_or_default();
    match model(group, node.text_at("kind")?) {
        Some(model) => model.run(&node, others),
        None => Ok(Vec::new()),
    }
}

/// Returns whether the fields of such a custom resource can change a finding or the list of systems.
pub fn may_matter(group: &str, kind: &str) -> bool {
    // Its name may be enough, because a patch can add the fields that make it seem stateful.
    let with_storage = serde_json::json!({ "spec": { "storage": {} } });
    is_known(group, kind)
        || not_judged(group, kind).is_some()
        || seems_stateful(group, kind, &with_storage).is_some()
}
