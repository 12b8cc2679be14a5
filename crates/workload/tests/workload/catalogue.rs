//! The catalogue against image names from published manifests.

#![expect(clippy::unwrap_used, reason = "helpers of tests fail as tests do")]

use std::collections::BTreeSet;

use std::path::PathBuf;

use serde_json::{Value, json};
use workload::catalogue::{
    Asks, ContainerFacts, Handler, Model, SYSTEMS, Setting, depends_on_configuration, is_before,
    is_copy_of, is_repository, recognise, recognise_pod, recognise_set, repository, system,
    system_of, topic,
};
use workload::configuration::Configuration;
use workload::glob;

use crate::{files, schema};

pub(crate) fn here(path: &str) -> PathBuf {
    PathBuf::from(env!("CARGO_MANIFEST_DIR")).join(path)
}

pub(crate) fn data() -> Vec<schema::System> {
    files::read(&here("catalogue")).unwrap()
}

fn container(seen: &schema::Seen) -> Value {
    let env: Vec<_> = seen
        .env
        .iter()
        .map(|(name, value)| json!({ "name": name, "value": value }))
        .collect();
    let ports: Vec<_> = seen
        .ports
        .iter()
        .map(|port| json!({ "containerPort": port }))
        .collect();
    let mounts: Vec<_> = seen
        .mounts
        .iter()
        .map(|name| json!({ "name": name, "mountPath": "/data" }))
        .collect();
    json!({ "name": "c", "image": seen.image, "command": seen.command, "env": env, "ports": ports, "volumeMounts": mounts })
}

fn id_of(container: &Value) -> Option<&'static str> {
    system_of(&ContainerFacts::read(container)).map(|system| system.id)
}

fn id_of_seen(seen: &schema::Seen) -> Option<&'static str> {
    let (container, labels) = (
        container(seen),
        json!({ "app.kubernetes.io/name": seen.name }),
    );
    let mut configuration = Configuration::default();
    if let Some(text) = &seen.config {
        configuration.add_file("file", text);
    }
    let facts = ContainerFacts::read(&container).with_labels(Some(&labels));
    let found = system_of(&facts.with_configuration(&configuration)).map(|system| system.id);
    let is_looked_up = depends_on_configuration(&facts, true, false);
    assert!(
        is_looked_up || found == system_of(&facts).map(|system| system.id),
        "{}: not looked up",
        seen.image
    );
    found
}

#[test]
fn every_image_seen_is_recognised_as_its_row() {
    for row in &data() {
        assert!(row.seen.len() >= 2, "{}: at least two image names", row.id);
        for seen in &row.seen {
            assert_eq!(
                id_of_seen(seen),
                Some(row.id.as_str()),
                "{} from {}",
                seen.image,
                seen.place
            );
            let is_variant = seen.place.starts_with("variant");
            assert!(
                is_variant || seen.place.contains(':') && seen.place.contains('@'),
                "{}: {}",
                row.id,
                seen.place
            );
        }
    }
}

#[test]
fn no_near_miss_is_recognised() {
    let near_misses = data()
        .into_iter()
        .flat_map(|system| system.near_miss)
        .collect::<Vec<_>>();
    assert!(near_misses.len() >= 40);
    for miss in &near_misses {
        assert_eq!(id_of_seen(miss), None, "{} from {}", miss.image, miss.place);
    }
}

#[test]
fn an_image_of_two_rows_is_told_apart_by_conditions() {
    // Tries each image on every earlier row. Only its own row may take it, or the other rows must have conditions.
    let data = data();
    for (position, row) in data.iter().enumerate() {
        for seen in &row.seen {
            let image = repository(&seen.image);
            for other in &data[..position] {
                let unconditional = other.rule.iter().any(|rule| {
                    rule.when.is_empty()
                        && rule.unless.is_empty()
                        && rule
                            .images
                            .iter()
                            .any(|pattern| is_repository(pattern, image))
                });
                assert!(
                    !unconditional,
                    "{} of {} also belongs to {}",
                    seen.image, row.id, other.id
                );
            }
        }
    }
}

#[test]
fn a_container_that_fits_two_systems_needs_a_declared_order() {
    let private = |env: &[&str]| {
        let env: Vec<_> = env
            .iter()
            .map(|name| json!({ "name": name, "value": "a" }))
            .collect();
        id_of(&json!({ "image": "registry.example/all:1", "env": env }))
    };
    assert_eq!(private(&["ZOO_SERVERS"]), Some("zookeeper"));
    assert_eq!(private(&["ETCD_INITIAL_CLUSTER"]), Some("etcd"));
    assert_eq!(private(&["ZOO_SERVERS", "ETCD_INITIAL_CLUSTER"]), None);

    let both = json!({ "image": "redis", "args": ["--sentinel", "--cluster-enabled"] });
    assert_eq!(id_of(&both), Some("redis-sentinel"));
}

#[test]
fn rules_and_files_agree_on_the_topics_of_settings() {
    let known = BTreeSet::from([
        topic::ADVERTISED_ADDRESSES,
        topic::ALLOWED_COMMANDS,
        topic::CLUSTER_NAME,
        topic::DISCOVERY,
        topic::NEEDED_ADDRESS,
        topic::OWN_NAME,
        topic::IDENTITY,
        topic::JVM_OPTIONS,
        topic::MAJORITY,
        topic::MOVED_DATA,
        topic::SECOND_DIRECTORY,
    ]);
    let declared: BTreeSet<_> = SYSTEMS
        .iter()
        .flat_map(|system| system.settings())
        .map(|setting| setting.topic)
        .collect();
    assert_eq!(declared, known, "no rule asks for a misspelt topic");
}

#[test]
fn a_mirror_has_the_same_image_and_another_vendor_does_not() {
    for image in [
        "zookeeper",
        "docker.io/library/zookeeper:3",
        "registry.example/zookeeper",
        "registry.example/a/dockerhub/zookeeper",
    ] {
        assert!(is_copy_of("library/zookeeper", image), "{image}");
    }
    for image in [
        "bitnami/zookeeper",
        "registry.example/mirror/bitnami/zookeeper",
        "zookeeper-exporter",
    ] {
        assert!(!is_copy_of("library/zookeeper", image), "{image}");
    }
    assert!(is_copy_of(
        "apache/kafka",
        "registry.example/mirror/apache/kafka:4"
    ));
}

#[test]
fn the_statics_are_the_file() {
    let data = data();
    assert_eq!(SYSTEMS.len(), data.len());
    let voting = SYSTEMS.iter().filter(|it| it.model == Model::Majority);
    assert!(voting.count() >= 15);
    assert!(SYSTEMS.len() >= 25);
    for (built, row) in SYSTEMS.iter().zip(&data) {
        assert_eq!(
            (built.id, built.name, built.group),
            (row.id.as_str(), row.name.as_str(), row.group)
        );
        assert_eq!(
            built.model == Model::Majority,
            row.model == schema::Model::Majority,
            "{}",
            row.id
        );
        assert!(std::ptr::eq(system(&row.id).unwrap(), built));
        let patterns: Vec<_> = row.rule.iter().flat_map(|rule| &rule.images).collect();
        let built_patterns = built.rules.iter().flat_map(|rule| rule.images);
        assert_eq!(built_patterns.collect::<Vec<_>>(), patterns);
        let advised = built.health().liveness.as_ref().map(|it| it.advised);
        assert_eq!(advised, row.liveness.as_ref().map(|it| it.advised));
        assert_eq!(built.membership.len(), row.membership.len());
        assert_eq!(built.heap().len(), row.heap.len());
        assert_eq!(built.health().probes.len(), row.probe.len());
        assert_eq!(built.custom_resources.len(), row.resource.len());
    }
}

#[test]
fn every_source_names_page_section_and_version() {
    for (key, source) in data().iter().flat_map(|system| &system.sources) {
        assert!(source.url.starts_with("https://"), "{key}");
        assert!(
            !source.section.trim().is_empty() && !source.version.trim().is_empty(),
            "{key}"
        );
    }
    for system in &data() {
        assert!(!system.why.is_empty(), "{}", system.id);
        assert!(
            system.port.iter().all(|port| port.number > 0),
            "{}",
            system.id
        );
    }
}

#[test]
fn each_system_is_explained_in_short_sentences() {
    for system in &data() {
        for text in [
            Some(&system.why),
            system.no_data.as_ref(),
            system.unknown_data.as_ref(),
            system.may_be_temporary.as_ref(),
        ]
        .into_iter()
        .flatten()
        {
            for sentence in text.split_inclusive(". ") {
                let words = sentence.split_whitespace().count();
                assert!(words <= 30, "{}: {words} words: {sentence}", system.id);
            }
        }
    }
}

#[test]
fn identifiers_are_lower_case_and_differ() {
    let ids: BTreeSet<_> = SYSTEMS.iter().map(|system| system.id).collect();
    assert_eq!(ids.len(), SYSTEMS.len());
    for id in ids {
        assert!(
            id.bytes()
                .all(|b| b.is_ascii_lowercase() || b.is_ascii_digit() || b == b'-'),
            "{id}"
        );
    }
    assert!(system("no-such-system").is_none());
}

#[test]
fn published_manifests_are_recognised() {
    let cases = [
        (
            json!([{ "image": "registry.k8s.io/kubernetes-zookeeper:1.0-3.4.10" }]),
            Some("zookeeper"),
        ),
        (
            json!([{ "image": "consul:1.4.0-rc1", "args": ["agent", "-bootstrap-expect=3", "-server"] }]),
            Some("consul"),
        ),
        (
            json!([{ "image": "consul:1.4.0-rc1", "args": ["agent", "-retry-join=consul"] }]),
            None,
        ),
        (
            json!([{ "image": "cockroachdb/cockroach:v1.1.0" }]),
            Some("cockroachdb"),
        ),
        (
            json!([{ "image": "gcr.io/google-samples/cassandra:v14" }]),
            Some("cassandra"),
        ),
        (json!([{ "image": "minio/minio:latest" }]), Some("minio")),
    ];
    for (containers, expected) in cases {
        let init = json!([{ "image": "etcd:3" }]);
        let spec = json!({ "containers": containers, "initContainers": init, "ephemeralContainers": init });
        assert_eq!(
            recognise_pod(&spec, None).map(|(system, _)| system.id),
            expected,
            "{spec}"
        );
    }
}

#[test]
fn init_and_ephemeral_containers_decide_nothing() {
    let spec = json!({
        "initContainers": [{ "image": "etcd:3" }],
        "containers": [{ "image": "example.com/app:1" }],
        "ephemeralContainers": [{ "image": "zookeeper" }],
    });
    assert!(recognise_pod(&spec, None).is_none());
}

#[test]
fn a_voter_decides_over_the_one_that_does_not_vote_and_sidecars_decide_nothing() {
    let found = |containers: Value| {
        let list = containers.as_array().unwrap().clone();
        recognise(list.iter().map(ContainerFacts::read)).map(|(system, index)| (system.id, index))
    };
    let redis = json!({ "image": "bitnami/redis:7" });
    let sentinel = json!({ "image": "bitnami/redis-sentinel:7" });
    let exporter = json!({ "image": "bitnami/redis-exporter:1" });
    assert_eq!(
        found(json!([exporter, redis, sentinel])),
        Some(("redis-sentinel", 2))
    );
    assert_eq!(found(json!([exporter, redis])), Some(("redis", 1)));
    assert_eq!(found(json!([exporter])), None);
    assert_eq!(
        found(json!([{ "image": "etcd" }, { "image": "zookeeper" }])),
        Some(("etcd", 0))
    );
    assert_eq!(found(json!([])), None);
}

#[test]
fn the_path_in_an_image_name_is_what_runtimes_take_for_it() {
    let digest = format!("sha256:{}", "a".repeat(64));
    let full = format!("host.example:5000/a/b:1.2@{digest}");
    let cases = [
        (full.as_str(), "a/b"),
        ("zookeeper", "zookeeper"),
        ("bitnami/zookeeper:3", "bitnami/zookeeper"),
        ("localhost/zk", "zk"),
        ("localhost:5000/zk:1", "zk"),
        ("host:5000", "host"),
        ("docker.io/library/etcd", "library/etcd"),
        ("[::1]:5000/etcd:2", "etcd"),
        ("HOST/etcd", "etcd"),
        ("a.b/c__d/e--f/g.h_i", "c__d/e--f/g.h_i"),
        ("zookeeper:3@sha256:abc", "zookeeper"),
        ("zookeeper:a:b", "zookeeper"),
    ];
    for (image, path) in cases {
        assert_eq!(repository(image), path, "{image}");
    }
}

#[test]
fn a_name_that_a_tool_has_yet_to_complete_shows_the_system_and_another_nothing() {
    for image in [
        "zookeeper:${TAG}",
        "zookeeper:{{ .Values.tag }}",
        "${REGISTRY}/zookeeper",
        "zookeeper:",
    ] {
        assert_eq!(
            id_of(&json!({ "image": image })),
            Some("zookeeper"),
            "{image:?}"
        );
    }
    for image in [
        "",
        "/",
        "a/",
        "/a",
        "a//b",
        "Zookeeper",
        "-zk",
        "${IMAGE}",
        "{{ .Values.image }}",
        "[]/",
        "host.example/",
        ":",
        "@",
        "etcd/",
    ] {
        assert_eq!(id_of(&json!({ "image": image })), None, "{image:?}");
    }
}

#[test]
fn a_pattern_is_matched_against_the_last_segments() {
    let matches = |image: &str, pattern: &str| is_repository(pattern, repository(image));
    for image in [
        "zookeeper",
        "zookeeper:3",
        "library/zookeeper",
        "r.example:1/mirror/x/zookeeper@sha256:0123456789abcdef0123456789abcdef",
    ] {
        assert!(matches(image, "zookeeper"), "{image}");
    }
    assert!(matches(
        "r.example/m/bitnami/zookeeper",
        "bitnami/zookeeper"
    ));
    assert!(!matches("zookeeper", "bitnami/zookeeper"));
    assert!(!matches("notbitnami/zookeeper", "bitnami/zookeeper"));
    assert!(!matches("zookeeper/exporter", "zookeeper"));
    assert!(!matches("a/b/zookeeper", "a/*"));
    assert!(matches("a/b", "*/*") && matches("x/a/b", "*/*") && !matches("a", "*/*"));
    // A registry is no segment: `etcd.example/app` is not etcd.
    assert!(!matches("etcd.example/app", "*etcd*/app"));
}

#[test]
fn words_are_found_inside_scripts_and_only_whole() {
    let consul =
        |command: Value| id_of(&json!({ "image": "hashicorp/consul", "command": command }));
    for script in [
        "exec consul agent \\\n  -server \\\n  -ui",
        "consul agent \"-server\"",
        "consul agent -server;",
    ] {
        assert_eq!(consul(json!(["sh", "-c", script])), Some("consul"));
        assert_eq!(consul(json!(["/bin/sh", "-ec", script])), Some("consul"));
    }
    assert_eq!(consul(json!(["consul", "agent", "-server-name=x"])), None);
    assert_eq!(consul(json!(["consul", "agent", "x-server"])), None);
    // A broker's script that asks ZooKeeper with `zookeeper-shell` is no ZooKeeper.
    let pulsar =
        |script: &str| id_of(&json!({ "image": "apachepulsar/pulsar-all", "args": [script] }));
    assert_eq!(
        pulsar("until bin/pulsar zookeeper-shell get /x; do sleep 1; done"),
        None
    );
    assert_eq!(
        pulsar(
            "until bin/pulsar zookeeper-shell get /x; do sleep 1; done; exec bin/pulsar broker;"
        ),
        Some("pulsar-broker")
    );
}

#[test]
fn the_environment_is_read_as_the_kubelet_does() {
    let kafka = |env: Value| id_of(&json!({ "image": "bitnami/kafka", "env": env }));
    let role = |value: &str| json!({ "name": "KAFKA_CFG_PROCESS_ROLES", "value": value });
    assert_eq!(
        kafka(json!([role("controller,broker")])),
        Some("kafka-controller")
    );
    assert_eq!(kafka(json!([role("broker")])), Some("kafka-broker"));
    assert_eq!(
        kafka(json!([role("controller"), role("broker")])),
        Some("kafka-broker"),
        "the last one counts"
    );
    assert_eq!(kafka(json!([])), None);
    assert_eq!(kafka(json!([role("")])), None);
    // The value is not known here.
    let elsewhere = json!({ "name": "KAFKA_CFG_PROCESS_ROLES", "valueFrom": { "configMapKeyRef": { "name": "a", "key": "b" } } });
    assert_eq!(kafka(json!([role("controller"), elsewhere])), None);

    let elastic = |env: Value| id_of(&json!({ "image": "elasticsearch:8.1.0", "env": env }));
    // It has all roles by default, and only coordinates with an empty list.
    assert_eq!(elastic(json!([])), Some("elasticsearch-master"));
    for (name, value, expected) in [
        ("node.roles", None, "elasticsearch-data"),
        ("node.roles", Some("data,ingest"), "elasticsearch-data"),
        (
            "discovery.type",
            Some("single-node"),
            "elasticsearch-single",
        ),
    ] {
        let env = json!([{ "name": name, "value": value }]);
        assert_eq!(elastic(env), Some(expected), "{name} {value:?}");
    }
}

#[test]
fn wrong_types_say_nothing_and_never_panic() {
    for container in [
        json!(null),
        json!(1),
        json!("zookeeper"),
        json!([]),
        json!({}),
        json!({ "image": null }),
        json!({ "image": 1 }),
        json!({ "image": "kafka", "env": {}, "command": "x", "args": 3 }),
        json!({ "image": "kafka", "env": [null, 1, "a", {}, { "name": 1 }, { "name": "KAFKA_PROCESS_ROLES", "value": 1 }] }),
        json!({ "image": "consul", "command": [null, 1, {}, ["-server"]] }),
    ] {
        assert_eq!(id_of(&container), None, "{container}");
    }
    for spec in [
        json!(null),
        json!({ "containers": null }),
        json!({ "containers": {} }),
        json!({ "containers": [null, 1] }),
    ] {
        assert!(recognise_pod(&spec, None).is_none(), "{spec}");
    }
}

#[test]
fn hostile_sizes_end_soon() {
    let long = "a/".repeat(500_000) + "zookeeper";
    assert_eq!(id_of(&json!({ "image": long })), None);
    let dashes = "-".repeat(1_000_000);
    assert_eq!(id_of(&json!({ "image": format!("a{dashes}b") })), None);
    let word = "-".repeat(1_000_000);
    assert_eq!(
        id_of(&json!({ "image": "consul", "args": [word, "-server "] })),
        Some("consul")
    );
    let words = "group_replicatio ".repeat(100_000);
    assert_eq!(
        id_of(&json!({ "image": "mysql", "args": [words] })),
        Some("mysql")
    );
}

#[test]
fn a_single_vault_need_not_vote() {
    let set = |replicas: i64, env: &Value| {
        let container = json!({
            "image": "hashicorp/vault:1.21.1", "env": env, "ports": [{ "containerPort": 8201 }],
            "volumeMounts": [{ "name": "data", "mountPath": "/vault/data" }],
        });
        let set = json!({ "spec": { "replicas": replicas, "template": { "spec": { "containers": [container] } } } });
        recognise_set(&set).map(|(system, _)| system.id)
    };
    assert_eq!(set(1, &json!([])), None);
    assert_eq!(
        set(
            1,
            &json!([{ "name": "VAULT_RAFT_NODE_ID", "value": "vault-0" }])
        ),
        Some("vault")
    );
    assert_eq!(set(3, &json!([])), Some("vault"));
}

#[test]
fn versions_are_compared_by_their_numbers() {
    for image in [
        "nats:2.9",
        "nats:2.10.1-alpine",
        "registry:5000/nats:v2.10@sha256:aa",
        "nats:1",
    ] {
        assert!(is_before(image, "2.11"), "{image}");
    }
    for image in [
        "nats:2.11",
        "nats:2.12-alpine",
        "nats:3",
        "nats:2",
        "nats",
        "nats:latest",
        "registry:2/nats",
        "a:99999999999",
    ] {
        assert!(!is_before(image, "2.11"), "{image}");
    }
}

#[test]
fn probes_that_ask_the_quorum_are_told_from_those_that_do_not() {
    let http = |id: &str, path: &str| {
        let fits =
            |handler: Handler| matches!(handler, Handler::Http(glob) if glob::matches(glob, path));
        system(id)
            .unwrap()
            .health()
            .probes
            .iter()
            .find(|probe| fits(probe.handler))
            .map(|probe| probe.asks)
    };
    let (member, quorum) = (Some(Asks::Member), Some(Asks::Quorum));
    for (id, path, expected) in [
        ("etcd", "/livez", member),
        ("etcd", "/health", quorum),
        ("etcd", "/health?serializable=true", member),
        // kubeadm wrote this from 1.25 to 1.30.
        ("etcd", "/health?exclude=NOSPACE&serializable=true", member),
        ("etcd", "/health?exclude=NOSPACE&serializable=false", quorum),
        ("etcd", "/readyz", quorum),
        ("cockroachdb", "/health", member),
        ("cockroachdb", "/health?ready=1", quorum),
        ("rqlite", "/readyz?noleader", member),
        ("zookeeper", "/anything", None),
    ] {
        assert_eq!(http(id, path), expected, "{id} {path}");
    }
    let liveness = &system("cockroachdb").unwrap().health().liveness;
    assert!(!liveness.as_ref().unwrap().advised);
    let heap = system("zookeeper").unwrap().heap();
    assert!(heap.contains(&Setting::Env("ZK_HEAP_SIZE")));
}

#[test]
fn each_system_that_votes_has_a_data_directory_or_a_reason_for_none() {
    for (built, row) in SYSTEMS.iter().zip(&data()) {
        let reason = row.no_data.as_ref().xor(row.unknown_data.as_ref());
        let has_reason = reason.is_some_and(|reason| !reason.is_empty());
        if built.model == Model::Majority {
            assert_ne!(
                built.storage().is_kept(),
                has_reason,
                "{}: needs `data`, or the reason `no_data` or `unknown_data`",
                row.id
            );
        } else {
            assert!(
                !(has_reason && built.storage().is_kept()),
                "{}: has both `data` and `no_data`",
                row.id
            );
        }
    }
}

#[test]
fn a_container_names_its_data_directories() {
    let directories = |id: &str, container: Value| {
        let found = system(id)
            .unwrap()
            .storage()
            .directories(&ContainerFacts::read(&container))?;
        Some(
            found
                .into_iter()
                .map(|it| (it.path, it.is_set, it.is_divided))
                .collect::<Vec<_>>(),
        )
    };
    let env = json!([{ "name": "DIR", "value": "/srv" }, { "name": "POD", "valueFrom": {} }]);
    for (id, args, expected) in [
        ("etcd", "--data-dir=/srv/a/", Some(("/srv/a", false))),
        ("etcd", "-data-dir /srv/a", Some(("/srv/a", false))),
        ("consul", "--data-dir=/srv/a", Some(("/srv/a", false))),
        ("etcd", "--data-dir=/data/$(POD)", Some(("/data", true))),
        ("etcd", "--data-dir=/data/$(OTHER)", Some(("/data", true))),
        ("etcd", "--data-dir=$(DIR)", Some(("/srv", false))),
        (
            "cockroachdb",
            "--store=path=/a,size=1G",
            Some(("/a", false)),
        ),
        // Neither the value nor another place is known.
        ("etcd", "--data-dir=$(POD)", None),
        ("etcd", "--data-dir=data", None),
        ("cockroachdb", "--store=type=mem,size=1G", None),
    ] {
        let container = json!({ "args": args.split(' ').collect::<Vec<_>>(), "env": env });
        let expected = expected.map(|(path, divided)| vec![(path.to_owned(), true, divided)]);
        assert_eq!(directories(id, container), expected, "{args}");
    }
    let script = json!({ "command": ["sh", "-c", "etcd --data-dir=\"/a\""] });
    let quoted = directories("etcd", script).unwrap();
    assert_eq!(quoted, [("/a".to_owned(), true, false)]);
    let unknown = json!([{ "name": "ETCD_DATA_DIR", "valueFrom": { "configMapKeyRef": { "name": "a", "key": "b" } } }]);
    assert_eq!(directories("etcd", json!({ "env": unknown })), None);
    let usual = directories("cockroachdb", json!({ "env": [{ "name": "A" }] })).unwrap();
    assert_eq!(
        usual,
        [("/cockroach/cockroach-data".to_owned(), false, false)]
    );
}
