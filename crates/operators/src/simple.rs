//! Models that state no facts.

use crate::model::{Create, Model, Operator, Summary};
use crate::{argo_events, dragonfly, etcd, mariadb, mysql, postgresql, rabbitmq, zookeeper};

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
        model("acid.zalan.do", "postgresql", Box::new(postgresql::zalando)),
        model("argoproj.io", "EventBus", Box::new(argo_events::create)),
        model("dragonflydb.io", "Dragonfly", Box::new(dragonfly::create)),
        model("k8s.mariadb.com", "MariaDB", Box::new(mariadb::create)),
        model("mysql.oracle.com", "InnoDBCluster", Box::new(mysql::create)),
        model("operator.etcd.io", "EtcdCluster", Box::new(etcd::create)),
        model(
            "rabbitmq.com",
            "RabbitmqCluster",
            Box::new(rabbitmq::create),
        ),
        model(
            "zookeeper.pravega.io",
            "ZookeeperCluster",
            Box::new(zookeeper::create),
        ),
    ]
}
