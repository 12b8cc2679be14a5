//! The operators that are declared: a file for each. `declared` explains the fields, and CONTRIBUTING.md how to add an operator.
//!
//! A declaration is a table. `#[rustfmt::skip]` keeps each of its rows on one line.

mod argo_events;
mod bank_vaults;
mod cassandra;
mod crunchy;
mod dragonfly;
mod etcd;
mod k8ssandra;
mod mariadb;
mod minio;
mod mysql;
mod opstree;
mod patroni;
mod rabbitmq;
mod redpanda;
mod scylla;
mod solr;
mod spotahome;
mod zalando;
mod zookeeper;

use serde_json::Value;

use crate::declared::Declaration;
use crate::model::Model;

/// The words in which declarations are written.
mod prelude {
    pub(super) use policy::Fact::*;
    pub(super) use workload::FieldError;

    pub(super) use crate::codes::*;
    pub(super) use crate::created::{Created, HOST, SPREAD};
    pub(super) use crate::declared::When::*;
    pub(super) use crate::declared::*;
    pub(super) use crate::model::{COMMAND, EVERYTHING, Operator, PLACEMENT, Summary};
}

const ALL: &[Declaration] = &[
    argo_events::EVENT_BUS,
    bank_vaults::VAULT,
    cassandra::DATACENTER,
    crunchy::CLUSTER,
    crunchy::PERCONA,
    dragonfly::DRAGONFLY,
    etcd::CLUSTER,
    k8ssandra::CLUSTER,
    mariadb::MARIADB,
    minio::TENANT,
    mysql::CLUSTER,
    opstree::cluster::CLUSTER,
    opstree::replication::REPLICATION,
    opstree::sentinel::SENTINEL,
    opstree::STANDALONE,
    rabbitmq::CLUSTER,
    redpanda::REDPANDA,
    scylla::CLUSTER,
    solr::CLOUD,
    spotahome::FAILOVER,
    zalando::POSTGRESQL,
    zookeeper::CLUSTER,
];

pub(crate) fn models() -> Vec<Model> {
    ALL.iter().map(Declaration::model).collect()
}

/// Returns whether a declaration reads this object, although it has no model of its own.
pub(crate) fn is_configuration(object: &Value) -> bool {
    zalando::is_configuration(object)
        || redpanda::is_pool(object)
        || minio::variables(object).is_some()
}
