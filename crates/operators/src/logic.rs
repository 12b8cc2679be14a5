//! Models that state no facts.

use crate::model::{Create, Model, Operator, Summary};
use crate::{
    ceph, cloud_native_pg, elasticsearch, kafka, keda, mongodb, opensearch, percona, prometheus,
    victoriametrics,
};

pub(crate) fn models() -> Vec<Model> {
    let model = |group, kind, create: Create| Model {
        operator: Operator {
            name: kind,
            repository: "",
            version: "",
        },
        group,
        kind,
        summary: Summary::default(),
        reads: vec!["spec"],
        unread: Vec::new(),
        create,
    };
    vec![
        model("ceph.rook.io", "CephCluster", Box::new(ceph::create)),
        model(
            "elasticsearch.k8s.elastic.co",
            "Elasticsearch",
            Box::new(elasticsearch::create),
        ),
        model("kafka.strimzi.io", "Kafka", Box::new(kafka::cluster)),
        model("kafka.strimzi.io", "KafkaNodePool", Box::new(kafka::pool)),
        model("keda.sh", "ScaledObject", Box::new(keda::create)),
        model("mongodb.com", "MongoDB", Box::new(mongodb::create)),
        model(
            "mongodbcommunity.mongodb.com",
            "MongoDBCommunity",
            Box::new(mongodb::community),
        ),
        model(
            "monitoring.coreos.com",
            "Alertmanager",
            Box::new(prometheus::alertmanager),
        ),
        model(
            "monitoring.coreos.com",
            "Prometheus",
            Box::new(prometheus::prometheus),
        ),
        model(
            "monitoring.coreos.com",
            "ThanosRuler",
            Box::new(prometheus::thanos_ruler),
        ),
        model(
            "ocs.openshift.io",
            "StorageCluster",
            Box::new(ceph::storage_cluster),
        ),
        model(
            "opensearch.opster.io",
            "OpenSearchCluster",
            Box::new(opensearch::create),
        ),
        model(
            "opensearch.org",
            "OpenSearchCluster",
            Box::new(opensearch::create),
        ),
        model(
            "operator.victoriametrics.com",
            "VLCluster",
            Box::new(victoriametrics::logs_cluster),
        ),
        model(
            "operator.victoriametrics.com",
            "VLSingle",
            Box::new(victoriametrics::logs),
        ),
        model(
            "operator.victoriametrics.com",
            "VMAlertmanager",
            Box::new(victoriametrics::alertmanager),
        ),
        model(
            "operator.victoriametrics.com",
            "VMCluster",
            Box::new(victoriametrics::metrics_cluster),
        ),
        model(
            "operator.victoriametrics.com",
            "VMSingle",
            Box::new(victoriametrics::metrics),
        ),
        model(
            "operator.victoriametrics.com",
            "VTCluster",
            Box::new(victoriametrics::traces_cluster),
        ),
        model(
            "operator.victoriametrics.com",
            "VTSingle",
            Box::new(victoriametrics::traces),
        ),
        model(
            "postgresql.cnpg.io",
            "Cluster",
            Box::new(cloud_native_pg::cloud_native),
        ),
        model(
            "psmdb.percona.com",
            "PerconaServerMongoDB",
            Box::new(percona::mongodb),
        ),
        model(
            "pxc.percona.com",
            "PerconaXtraDBCluster",
            Box::new(percona::xtradb),
        ),
    ]
}
