//! Custom resources that stand for pods that Quorate does not know.

use serde_json::Value;

const HELM: &str = "render the chart with its values (helm template), and check the result";
const ARGO_CD: &str = "render what it deploys (argocd app manifests), and check the result";
const FLUX: &str = "render what it applies (flux build kustomization), and check the result";
const OPERATOR: &str =
    "check what the operator creates (kubectl get statefulsets,poddisruptionbudgets -o yaml)";

const OPENSHIFT: &str = "process it (oc process --local -f FILE), and check the result";

const POD_SET: &str = "check the Kafka and the KafkaNodePool objects that it belongs to";

/// The kind that stands for all kinds of a group.
const ALL: &str = "*";

/// The API group and the kind of each custom resource, and how to check it.
const NOT_JUDGED: &[(&str, &str, &str)] = &[
    ("template.openshift.io", "Template", OPENSHIFT),
    ("argoproj.io", "Application", ARGO_CD),
    ("argoproj.io", "ApplicationSet", ARGO_CD),
    ("helm.cattle.io", "HelmChart", HELM),
    ("helm.toolkit.fluxcd.io", "HelmRelease", HELM),
    ("kustomize.toolkit.fluxcd.io", "Kustomization", FLUX),
    ("core.strimzi.io", "StrimziPodSet", POD_SET),
    ("app.redislabs.com", "RedisEnterpriseCluster", OPERATOR),
    ("apps.emqx.io", "EMQX", OPERATOR),
    ("apps.foundationdb.org", "FoundationDBCluster", OPERATOR),
    ("apps.kubeblocks.io", "Cluster", OPERATOR),
    ("apps.nebula-graph.io", "NebulaCluster", OPERATOR),
    ("asdb.aerospike.com", "AerospikeCluster", OPERATOR),
    ("bookkeeper.pravega.io", "BookkeeperCluster", OPERATOR),
    ("bookkeeper.streamnative.io", "BookKeeperCluster", OPERATOR),
    ("broker.amq.io", "ActiveMQArtemis", OPERATOR),
    ("clickhouse.com", "ClickHouseCluster", OPERATOR),
    ("clickhouse.com", "KeeperCluster", OPERATOR),
    ("cluster.redpanda.com", "NodePool", OPERATOR),
    ("cluster.redpanda.com", "RedpandaBrokerPool", OPERATOR),
    ("cluster.redpanda.com", "StretchCluster", OPERATOR),
    ("core.humio.com", "HumioCluster", OPERATOR),
    ("core.pingcap.com", "PDGroup", OPERATOR),
    ("core.pingcap.com", "TSOGroup", OPERATOR),
    ("core.pingcap.com", "TiFlashGroup", OPERATOR),
    ("core.pingcap.com", "TiKVGroup", OPERATOR),
    ("couchbase.com", "CouchbaseCluster", OPERATOR),
    ("crdb.cockroachlabs.com", "CrdbCluster", OPERATOR),
    ("crdb.cockroachlabs.com", "CrdbNode", OPERATOR),
    ("database.arangodb.com", "ArangoDeployment", OPERATOR),
    ("druid.gardener.cloud", "Etcd", OPERATOR),
    ("etcd.aenix.io", "EtcdCluster", OPERATOR),
    ("etcd.database.coreos.com", "EtcdCluster", OPERATOR),
    ("hazelcast.com", "Hazelcast", OPERATOR),
    ("hdfs.stackable.tech", "HdfsCluster", OPERATOR),
    ("infinispan.org", "Infinispan", OPERATOR),
    ("kafka.banzaicloud.io", "KafkaCluster", OPERATOR),
    ("kafka.stackable.tech", "KafkaCluster", OPERATOR),
    ("kubedb.com", ALL, OPERATOR),
    ("loki.grafana.com", "LokiStack", OPERATOR),
    ("milvus.io", "Milvus", OPERATOR),
    ("moco.cybozu.com", "MySQLCluster", OPERATOR),
    ("mongodb.com", "MongoDBMultiCluster", OPERATOR),
    ("mongodb.com", "MongoDBOpsManager", OPERATOR),
    ("mysql.presslabs.org", "MysqlCluster", OPERATOR),
    ("nats.io", "NatsCluster", OPERATOR),
    ("nifi.konpyutaika.com", "NifiCluster", OPERATOR),
    ("nifi.stackable.tech", "NifiCluster", OPERATOR),
    ("oceanbase.oceanbase.com", "OBCluster", OPERATOR),
    ("operator.yugabyte.io", "YBUniverse", OPERATOR),
    ("pingcap.com", "TidbCluster", OPERATOR),
    ("piraeus.io", "LinstorCluster", OPERATOR),
    ("planetscale.com", "VitessCluster", OPERATOR),
    ("platform.confluent.io", "KRaftController", OPERATOR),
    ("platform.confluent.io", "Kafka", OPERATOR),
    ("platform.confluent.io", "Zookeeper", OPERATOR),
    ("pravega.pravega.io", "PravegaCluster", OPERATOR),
    ("ps.percona.com", "PerconaServerMySQL", OPERATOR),
    ("redpanda.vectorized.io", "Cluster", OPERATOR),
    ("scylla.scylladb.com", "ScyllaDBCluster", OPERATOR),
    ("scylla.scylladb.com", "ScyllaDBDatacenter", OPERATOR),
    ("stackgres.io", "SGCluster", OPERATOR),
    ("ts.opentelekomcloud.com", "TypesenseCluster", OPERATOR),
    ("vertica.com", "VerticaDB", OPERATOR),
    ("yugabyte.com", "YBCluster", OPERATOR),
    ("zookeeper.stackable.tech", "ZookeeperCluster", OPERATOR),
    ("zookeeper.streamnative.io", "ZooKeeperCluster", OPERATOR),
];

/// Returns how to check custom resources of this kind, if they stand for pods but are not judged.
pub fn not_judged(group: &str, kind: &str) -> Option<&'static str> {
    let is_it = |(of, name, _): &&(&str, &str, &str)| *of == group && [kind, ALL].contains(name);
    NOT_JUDGED.iter().find(is_it).map(|(_, _, how)| *how)
}

/// Returns whether custom resources of this kind deploy other objects, which may be of any kind.
pub fn is_deployer(group: &str, kind: &str) -> bool {
    not_judged(group, kind).is_some_and(|how| [HELM, ARGO_CD, FLUX, OPENSHIFT].contains(&how))
}

/// Returns how to check a custom resource of an unknown kind, if its fields say that an operator runs pods with data for it.
pub fn seems_stateful(group: &str, kind: &str, resource: &Value) -> Option<&'static str> {
    let is_of = |owner: &&str| {
        group
            .strip_suffix(*owner)
            .is_some_and(|rest| rest.is_empty() || rest.ends_with('.'))
    };
    let is_foreign = group.contains('.') && !WITHOUT_PODS.iter().any(is_of);
    let ends_with = |endings: &[&str]| endings.iter().any(|ending| kind.ends_with(ending));
    let spec = resource
        .get("spec")
        .filter(|_| is_foreign && !ends_with(NO_SYSTEM))?;
    let is_stateful = has_storage(spec, MAX_DEPTH) || !ends_with(STATELESS) && has_members(spec);
    is_stateful.then_some(OPERATOR)
}

/// The owners of groups whose resources run no pods with data: Kubernetes itself, and programs that create services of a cloud or deploy
/// other objects.
const WITHOUT_PODS: &[&str] = &[
    "k8s.io",
    "x-k8s.io",
    "azure.com",
    "cloud.google.com",
    "controlplane.io",
    "crossplane.io",
    "fluxcd.io",
    "k8s.aws",
    "kubevirt.io",
    "upbound.io",
];

/// The endings of kinds that configure something, or that run pods only for a task.
const NO_SYSTEM: &[&str] = &[
    "Application",
    "Backup",
    "Claim",
    "Class",
    "Destination",
    "Job",
    "Monitor",
    "ObjectStore",
    "Policy",
    "Pool",
    "Restore",
    "Rule",
    "Run",
    "Schedule",
    "Secret",
    "Snapshot",
    "Source",
    "Task",
    "Template",
    "Topic",
    "User",
    "Volume",
    "Workflow",
];

/// The endings of kinds whose pods or machines keep no data, unless a field says so.
const STATELESS: &[&str] = &[
    "Agent",
    "Alert",
    "Bridge",
    "CloneSet",
    "Collector",
    "Config",
    "Connect",
    "Connector",
    "Controller",
    "Deployment",
    "Egress",
    "Fleet",
    "Gateway",
    "Ingress",
    "MachineSet",
    "Maker",
    "Maker2",
    "Pooler",
    "Proxy",
    "ReplicaSet",
    "Rollout",
    "RunnerSet",
];

/// The depth at which operators still keep their storage, such as `spec.nodeSets[].volumeClaimTemplates`.
const MAX_DEPTH: usize = 5;

/// Returns whether a part of a custom resource describes storage for pods.
fn has_storage(part: &Value, depth: usize) -> bool {
    let is_storage = |(name, value): (&String, &Value)| {
        let name: String = name
            .chars()
            .filter(|it| it.is_alphanumeric())
            .map(|it| it.to_ascii_lowercase())
            .collect();
        let is_set = !(value.is_null() || value.is_boolean());
        // Volumes that exist without the resource, and the configuration of a program, say nothing about its pods.
        let is_elsewhere = ["config", "volumes"].contains(&&*name);
        let is_size = |value: &Value| value.is_string() || value.is_object();
        match name.as_str() {
            "storage" => is_size(value),
            "persistence" | "pvc" | "persistentvolumeclaim" => {
                value.is_object() && value.get("claimName").is_none()
            }
            "retention" | "retentionperiod" => depth == MAX_DEPTH && value.is_string(),
            _ if name.contains("volumeclaim") || name.contains("pvctemplate") => is_set,
            _ if name.ends_with("storagesize") || name.ends_with("storageconfig") => is_set,
            _ => !is_elsewhere && depth > 0 && has_storage(value, depth - 1),
        }
    };
    match part {
        // Another object, which the resource creates or applies.
        Value::Object(fields)
            if fields.contains_key("apiVersion") && fields.contains_key("kind") =>
        {
            false
        }
        Value::Object(fields) => fields.iter().any(is_storage),
        Value::Array(items) => items.iter().any(|item| has_storage(item, depth)),
        _ => false,
    }
}

/// Returns whether `spec` or one of its parts has a number of members.
fn has_members(spec: &Value) -> bool {
    const NAMES: [&str; 7] = [
        "instances",
        "members",
        "nodeCount",
        "nodes",
        "replicaCount",
        "replicas",
        "shards",
    ];
    // Something like Flux sets the value of a variable.
    let is_number =
        |value: &Value| value.is_u64() || value.as_str().is_some_and(|text| text.starts_with("${"));
    let has = |part: &Value| {
        NAMES
            .iter()
            .any(|name| part.get(name).is_some_and(is_number))
    };
    let parts = || {
        spec.as_object()
            .into_iter()
            .flat_map(|fields| fields.values())
    };
    has(spec) || spec.get("size").is_some_and(is_number) || parts().any(has)
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;

    #[test]

    fn resources_that_run_pods_with_data_are_told_from_others() {
        let systems = json!({
            "dragonflydb.io/Dragonfly": { "replicas": 3 },
            "starrocks.com/StarRocksCluster": { "starRocksFeSpec": { "replicas": 2 } },
            "doris.selectdb.com/DorisCluster": { "feSpec": { "replicas": 2 } },
            "valkey.io/ValkeyCluster": { "shards": 2, "replicas": 0 },
            "greptime.io/GreptimeDBCluster": { "meta": { "replicas": 2 } },
            "ydb.tech/Storage": { "nodes": 9, "erasure": "mirror-3-dc" },
            "example.com/Ledger": { "size": "${MEMBERS}" },
            "operator.victoriametrics.com/VMSingle": { "storage": { "resources": {} } },
            "operator.victoriametrics.com/VMCluster": { "vmstorage": { "storage": { "volumeClaimTemplate": {} } } },
            "tempo.grafana.com/TempoStack": { "storageSize": "10Gi", "storage": { "secret": { "name": "s3" } } },
            "tempo.grafana.com/TempoMonolithic": { "storage": { "traces": { "backend": "pv" } } },
            "monitoring.rhobs/MonitoringStack": { "retention": "15d" },
            "observability.open-cluster-management.io/MultiClusterObservability": { "storageConfig": {} },
            "ocs.openshift.io/StorageCluster": { "storageDeviceSets": [{ "dataPVCTemplate": {} }] },
            "apps.kruise.io/StatefulSet": { "replicas": 3, "volumeClaimTemplates": [{}] },
            "argoproj.io/Rollout": { "replicas": 3, "volumeClaimTemplates": [{}] },
        });
        let claim = json!({ "persistentVolumeClaim": { "claimName": "a" } });
        let set = json!({ "apiVersion": "apps/v1", "kind": "StatefulSet", "spec": { "volumeClaimTemplates": [] } });
        let others = json!({
            "monitoring.coreos.com/ServiceMonitor": { "selector": {}, "endpoints": [{ "port": "http" }] },
            "cert-manager.io/Certificate": { "privateKey": { "size": 4096 }, "duration": "2160h" },
            "traefik.io/IngressRoute": { "routes": [{ "services": [{ "name": "a", "port": 80 }] }] },
            "kyverno.io/ClusterPolicy": { "rules": [{ "validate": { "pattern": { "spec": { "storage": "a" } } } }] },
            "kafka.strimzi.io/KafkaTopic": { "replicas": 3, "partitions": 12 },
            "ceph.rook.io/CephBlockPool": { "replicated": { "size": 3 } },
            "operator.openshift.io/IngressController": { "replicas": 2 },
            "machine.openshift.io/MachineSet": { "replicas": 2 },
            "machineconfiguration.openshift.io/MachineConfig": { "config": { "ignition": {} } },
            "cluster.x-k8s.io/MachineDeployment": { "replicas": 3 },
            "dbforpostgresql.azure.com/FlexibleServer": { "storage": { "storageSizeGB": 32 } },
            "opentelemetry.io/OpenTelemetryCollector": { "replicas": 2, "config": { "exporters": { "otlp": { "sending_queue": { "storage": "file" } } } } },
            "backstage.io/Group": { "members": ["a", "b"] },
            "volsync.backube/ReplicationSource": { "kopia": { "storageClassName": "a" } },
            "example.com/Site": { "template": { "volumes": [claim] } },
            "work.example.com/Bundle": { "manifests": [set] },
            "/Service": { "replicas": 2 },
        });
        for (examples, expected) in [(systems, true), (others, false)] {
            for (name, spec) in examples.as_object().unwrap() {
                let (group, kind) = name.split_once('/').unwrap();
                let found = seems_stateful(group, kind, &json!({ "spec": spec }));
                assert_eq!(found.is_some(), expected, "{name}");
            }
        }
    }
}
