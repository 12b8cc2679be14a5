//! Tests which objects operators create from small custom resources.
#![expect(
    clippy::unwrap_used,
    reason = "clippy takes helpers of tests for other code"
)]

use serde_json::Value;

/// Returns a line for each created object: its kind and name, its number of members or its limit, and what keeps the members apart.
fn created(manifest: &str) -> Vec<String> {
    let parsed = manifest::parse("test.yaml", manifest.as_bytes());
    assert!(parsed.problems.is_empty(), "{:?}", parsed.problems);
    let resources: Vec<&Value> = parsed
        .documents
        .iter()
        .map(|document| &document.value)
        .collect();
    let neighbours = operators::Neighbours::new(resources.clone());
    let created = resources
        .iter()
        .flat_map(|resource| operators::create(resource, &neighbours).unwrap());
    created.map(|created| line(&created.object)).collect()
}

fn line(object: &Value) -> String {
    let (name, spec) = (
        object["metadata"]["name"].as_str().unwrap(),
        &object["spec"],
    );
    if object["kind"] == "PodDisruptionBudget" {
        let limit = |field: &str| Some(format!("{field} {}", spec.get(field)?));
        return format!(
            "budget {name}: {}",
            limit("maxUnavailable")
                .or_else(|| limit("minAvailable"))
                .unwrap()
        );
    }
    assert_eq!(object["kind"], "StatefulSet");
    let labels = spec["template"]["metadata"]["labels"].as_object().unwrap();
    let selector = spec["selector"]["matchLabels"].as_object().unwrap();
    assert!(
        selector
            .iter()
            .all(|(key, value)| labels.get(key) == Some(value)),
        "{object:#}"
    );
    let affinity = &spec["template"]["spec"]["affinity"]["podAntiAffinity"];
    let has = |field| affinity.get(field).is_some();
    let apart = match () {
        () if has("requiredDuringSchedulingIgnoredDuringExecution") => ", apart",
        () if has("preferredDuringSchedulingIgnoredDuringExecution") => ", rather apart",
        () => "",
    };
    format!("set {name}: {}{apart}", spec["replicas"])
}

#[test]
#[expect(clippy::too_many_lines, reason = "a table of examples")]
fn optional_fields_have_the_defaults_of_the_operator() {
    let minimal = [
        (
            "rabbitmq.com/v1beta1, kind: RabbitmqCluster",
            "{}",
            vec!["set a-server: 1"],
        ),
        (
            "operator.etcd.io/v1alpha1, kind: EtcdCluster",
            "{ size: 3 }",
            vec!["set a: 3"],
        ),
        (
            "mongodbcommunity.mongodb.com/v1, kind: MongoDBCommunity",
            "{ members: 3 }",
            vec!["set a: 3"],
        ),
        (
            "mongodb.com/v1, kind: MongoDB",
            "{ type: ReplicaSet, members: 3 }",
            vec!["set a: 3, rather apart"],
        ),
        (
            "postgresql.cnpg.io/v1, kind: Cluster",
            "{ instances: 3 }",
            vec![
                "budget a: maxUnavailable 1",
                "set a-instances: 3, rather apart",
            ],
        ),
        (
            "pxc.percona.com/v1, kind: PerconaXtraDBCluster",
            "{ pxc: { size: 3 } }",
            vec!["budget a-pxc: maxUnavailable 1", "set a-pxc: 3, apart"],
        ),
        (
            "psmdb.percona.com/v1, kind: PerconaServerMongoDB",
            "{ replsets: [{ name: rs0, size: 3 }] }",
            vec![
                "budget a-mongod-rs0: maxUnavailable 1",
                "set a-rs0: 3, apart",
            ],
        ),
        (
            "k8s.mariadb.com/v1alpha1, kind: MariaDB",
            "{}",
            vec!["set a: 1"],
        ),
        (
            "k8s.mariadb.com/v1alpha1, kind: MariaDB",
            "{ replicas: 3, galera: { enabled: true } }",
            vec!["budget a: minAvailable \"50%\"", "set a: 3"],
        ),
        (
            "elasticsearch.k8s.elastic.co/v1, kind: Elasticsearch",
            "{ nodeSets: [{ name: all, count: 3 }] }",
            vec![
                "budget a-es-default: minAvailable 2",
                "set a-es-all: 3, rather apart",
            ],
        ),
        (
            "opensearch.opster.io/v1, kind: OpenSearchCluster",
            "{ nodePools: [{ component: all, replicas: 3, roles: [master] }] }",
            vec!["set a-all: 3, rather apart"],
        ),
        (
            "monitoring.coreos.com/v1, kind: Prometheus",
            "{}",
            vec!["set prometheus-a: 1"],
        ),
        (
            "monitoring.coreos.com/v1, kind: Prometheus",
            "{ replicas: 2, shards: 3 }",
            vec!["set prometheus-a: 6"],
        ),
        (
            "monitoring.coreos.com/v1, kind: Alertmanager",
            "{}",
            vec!["set alertmanager-a: 1"],
        ),
        (
            "monitoring.coreos.com/v1, kind: ThanosRuler",
            "{}",
            vec!["set thanos-ruler-a: 1"],
        ),
        (
            "operator.victoriametrics.com/v1beta1, kind: VMSingle",
            "{}",
            vec!["set vmsingle-a: 1"],
        ),
        (
            "operator.victoriametrics.com/v1beta1, kind: VMCluster",
            "{ vmselect: {} }",
            vec![],
        ),
        (
            "operator.victoriametrics.com/v1beta1, kind: VMCluster",
            "{ useLegacyNaming: true, vmstorage: { replicaCount: 2, podDisruptionBudget: { maxUnavailable: 1 } } }",
            vec!["budget a-vmstorage: maxUnavailable 1", "set a-vmstorage: 2"],
        ),
        (
            "argoproj.io/v1alpha1, kind: EventBus",
            "{ jetstream: {} }",
            vec!["set eventbus-a-js: 3"],
        ),
        (
            "argoproj.io/v1alpha1, kind: EventBus",
            "{ nats: { native: {} } }",
            vec!["set eventbus-a-stan: 3"],
        ),
        (
            "argoproj.io/v1alpha1, kind: EventBus",
            "{ nats: { exotic: {} } }",
            vec![],
        ),
        (
            "dragonflydb.io/v1alpha1, kind: Dragonfly",
            "{ replicas: 1 }",
            vec!["set a: 1"],
        ),
        (
            "dragonflydb.io/v1alpha1, kind: Dragonfly",
            "{ replicas: 2 }",
            vec!["budget a: maxUnavailable 1", "set a: 2"],
        ),
        ("example.org/v1, kind: Other", "{ replicas: 3 }", vec![]),
    ];
    for (kind, spec, expected) in minimal {
        assert_eq!(
            created(&format!(
                "{{ apiVersion: {kind}, metadata: {{ name: a }}, spec: {spec} }}"
            )),
            expected,
            "{kind}"
        );
    }
}

#[test]
fn arbiters_vote_like_members() {
    let manifest = "apiVersion: mongodbcommunity.mongodb.com/v1
kind: MongoDBCommunity
metadata: { name: a }
spec: { members: 2, arbiters: 1 }";
    assert_eq!(created(manifest), ["set a: 3", "set a-arb: 0"]);
}

#[test]
fn a_single_postgresql_is_protected_unless_the_user_says_otherwise() {
    let cluster = |more: &str| {
        created(&format!(
            "{{ apiVersion: postgresql.cnpg.io/v1, kind: Cluster, metadata: {{ name: a }}, spec: {{ instances: 1{more} }} }}"
        ))
    };
    assert_eq!(
        cluster(""),
        [
            "budget a-primary: minAvailable 1",
            "set a-instances: 1, rather apart"
        ]
    );
    assert_eq!(
        cluster(", enablePDB: false"),
        ["set a-instances: 1, rather apart"]
    );
    assert_eq!(
        cluster(", nodeMaintenanceWindow: { inProgress: true }"),
        ["set a-instances: 1, rather apart"]
    );
}

#[test]
fn elasticsearch_protects_the_only_node_with_a_role() {
    let cluster = |sets: &str| {
        created(&format!(
            "{{ apiVersion: elasticsearch.k8s.elastic.co/v1, kind: Elasticsearch, metadata: {{ name: a }}, spec: {{ nodeSets: [{sets}] }} }}"
        ))
        .swap_remove(0)
    };
    assert_eq!(
        cluster("{ name: one, count: 1 }"),
        "budget a-es-default: minAvailable 0"
    );
    let data = "{ name: d, count: 3, config: { node.roles: [data, ingest] } }";
    let master = |config: &str| {
        cluster(&format!(
            "{data}, {{ name: m, count: 1, config: {{ {config} }} }}"
        ))
    };
    for config in [
        "node.roles: [master]",
        "node: { roles: [master] }",
        "node.data: false, node.ingest: false",
    ] {
        assert_eq!(
            master(config),
            "budget a-es-default: minAvailable 4",
            "{config}"
        );
    }
}

#[test]
fn a_kafka_has_one_budget_for_all_its_node_pools() {
    let pool = |name: &str, replicas: i64, role: &str| {
        format!(
            "---
apiVersion: kafka.strimzi.io/v1
kind: KafkaNodePool
metadata: {{ name: {name}, labels: {{ strimzi.io/cluster: a }} }}
spec: {{ replicas: {replicas}, roles: [{role}] }}
"
        )
    };
    let pools = pool("b", 4, "broker") + &pool("c", 3, "controller");
    let kafka = |spec: &str| {
        format!(
            "{{ apiVersion: kafka.strimzi.io/v1, kind: Kafka, metadata: {{ name: a }}, spec: {{ {spec} }} }}\n"
        )
    };
    assert_eq!(
        created(&(kafka("") + &pools)),
        ["budget a-kafka: minAvailable 6", "set a-b: 4", "set a-c: 3"]
    );
    let with_limit = kafka("kafka: { template: { podDisruptionBudget: { maxUnavailable: 2 } } }");
    assert_eq!(
        created(&(with_limit + &pools))[0],
        "budget a-kafka: minAvailable 5"
    );
    let affinity =
        "requiredDuringSchedulingIgnoredDuringExecution: [{ topologyKey: kubernetes.io/hostname }]";
    let with_template = kafka(&format!(
        "kafka: {{ template: {{ pod: {{ affinity: {{ podAntiAffinity: {{ {affinity} }} }} }} }} }}"
    ));
    assert_eq!(
        created(&(with_template + &pools))[1],
        "set a-b: 4, apart",
        "a pool without a template has that of its Kafka"
    );
}

#[test]
fn an_old_kafka_has_a_zookeeper() {
    let manifest = "apiVersion: kafka.strimzi.io/v1beta2
kind: Kafka
metadata: { name: a }
spec: { kafka: { replicas: 3 }, zookeeper: { replicas: 5 } }";
    let expected = [
        "budget a-kafka: minAvailable 2",
        "set a-kafka: 3",
        "budget a-zookeeper: minAvailable 4",
        "set a-zookeeper: 5",
    ];
    assert_eq!(created(manifest), expected);
}

#[test]
fn a_field_of_a_wrong_type_is_named() {
    let resource = serde_json::json!({
        "apiVersion": "postgresql.cnpg.io/v1", "kind": "Cluster", "metadata": { "name": "a" }, "spec": { "instances": "3" },
    });
    let error = operators::create(&resource, &operators::Neighbours::default()).unwrap_err();
    assert_eq!(error.path.to_string(), "spec.instances");
}

#[test]
fn a_kind_is_either_judged_or_not() {
    assert!(operators::is_known("rabbitmq.com", "RabbitmqCluster"));
    assert!(operators::not_judged("rabbitmq.com", "RabbitmqCluster").is_none());
    assert!(!operators::is_known(
        "helm.toolkit.fluxcd.io",
        "HelmRelease"
    ));
    assert!(
        operators::not_judged("helm.toolkit.fluxcd.io", "HelmRelease")
            .is_some_and(|how| how.contains("helm template"))
    );
}
