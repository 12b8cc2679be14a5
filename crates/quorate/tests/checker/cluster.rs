//! The nodes of a dump: whether each can be drained, and what that costs. A real `kubectl drain` gives the same answers.

#![allow(
    clippy::unwrap_used,
    clippy::panic,
    reason = "a failing test panics, also in its helpers"
)]

use quorate::input::{Content, Input};
use quorate::{Checker, Config, Drains, Loss, Outcome, Report};
use serde_json::{Value, json};

fn pod(name: &str, node: &str, owner: &str, is_ready: bool) -> Value {
    let app = name.split('-').next().unwrap();
    let owners = match owner {
        "" => json!([]),
        _ => {
            json!([{ "apiVersion": "apps/v1", "kind": owner, "name": app, "uid": "u", "controller": true }])
        }
    };
    let ready = if is_ready { "True" } else { "False" };
    json!({ "apiVersion": "v1", "kind": "Pod",
        "metadata": { "name": name, "namespace": "a", "uid": name, "labels": { "app": app }, "ownerReferences": owners },
        "spec": { "nodeName": node, "containers": [{ "name": "c", "image": "a" }] },
        "status": { "phase": "Running", "conditions": [{ "type": "Ready", "status": ready }] } })
}

fn budget(name: &str, app: &str, [allowed, healthy, desired]: [i64; 3]) -> Value {
    json!({ "apiVersion": "policy/v1", "kind": "PodDisruptionBudget", "metadata": { "name": name, "namespace": "a", "uid": name },
        "spec": { "maxUnavailable": 1, "selector": { "matchLabels": { "app": app } } },
        "status": { "disruptionsAllowed": allowed, "currentHealthy": healthy, "desiredHealthy": desired } })
}

fn zookeeper() -> Value {
    json!({ "apiVersion": "apps/v1", "kind": "StatefulSet", "metadata": { "name": "zk", "namespace": "a", "uid": "zk" },
        "spec": { "replicas": 3, "serviceName": "zk", "selector": { "matchLabels": { "app": "zk" } },
            "template": { "metadata": { "labels": { "app": "zk" } },
                "spec": { "containers": [{ "name": "c", "image": "zookeeper:3.9" }] } },
            "volumeClaimTemplates": [{ "metadata": { "name": "data" }, "spec": {} }] } })
}

fn drains(items: &[Value]) -> Drains {
    check(items).1
}

fn check(items: &[Value]) -> (Report, Drains) {
    let text = json!({ "apiVersion": "v1", "kind": "List", "items": items })
        .to_string()
        .into_bytes();
    let input = Input {
        name: "dump.json".to_owned(),
        content: Content::Text(text),
        folder: None,
    };
    let (report, drains) = Checker::mapping(&Config::default())
        .unwrap()
        .check_cluster(input, None);
    assert!(report.problems.is_empty(), "{:?}", report.problems);
    (report, drains)
}

/// Returns whether each node can be drained.
fn answers(drains: &Drains) -> Vec<(&str, Option<bool>)> {
    drains
        .nodes
        .iter()
        .map(|node| (node.name.as_str(), node.can_be_drained))
        .collect()
}

#[test]
fn budgets_and_bare_pods_hold_a_drain() {
    let found = drains(&[
        zookeeper(),
        pod("zk-0", "n1", "StatefulSet", true),
        pod("zk-1", "n2", "StatefulSet", true),
        pod("zk-2", "n2", "StatefulSet", true),
        pod("bare-0", "n3", "", true),
        pod("web-0", "n4", "ReplicaSet", true),
        pod("two-0", "n5", "ReplicaSet", true),
        pod("agent-0", "n1", "DaemonSet", true),
        budget("zk", "zk", [1, 3, 2]),
        budget("web", "web", [0, 1, 1]),
        budget("two-a", "two", [1, 1, 0]),
        budget("two-b", "two", [1, 1, 0]),
    ]);
    let no = Some(false);
    assert_eq!(
        answers(&found),
        [
            ("n1", Some(true)),
            ("n2", None),
            ("n3", no),
            ("n4", no),
            ("n5", no)
        ]
    );
    assert_eq!(found.all_nodes_in_turn, Some(false));
    assert_eq!(
        found.nodes[3].blocked_by[0].budget.as_ref().unwrap().name,
        "web"
    );
    assert_eq!(found.nodes[1].shared_by[0].pods, ["zk-1", "zk-2"]);
    assert!(
        found.nodes.iter().all(|node| node.costs.is_empty()),
        "the budget keeps the majority"
    );
}

#[test]
fn pods_that_are_not_ready_leave_a_healthy_budget_and_hold_a_drain_at_another() {
    let found = drains(&[
        pod("ill-0", "n1", "ReplicaSet", false),
        pod("low-0", "n2", "ReplicaSet", false),
        budget("ill", "ill", [0, 2, 2]),
        budget("low", "low", [0, 1, 2]),
    ]);
    assert_eq!(answers(&found), [("n1", Some(true)), ("n2", Some(false))]);
}

#[test]
fn a_drain_that_takes_the_majority_is_told() {
    let members = [
        pod("zk-0", "n1", "StatefulSet", true),
        pod("zk-1", "n1", "StatefulSet", true),
    ];
    let found = drains(
        &[
            &members[..],
            &[
                zookeeper(),
                pod("zk-2", "n2", "StatefulSet", true),
                budget("b", "b", [1, 1, 1]),
            ],
        ]
        .concat(),
    );
    assert_eq!(answers(&found), [("n1", Some(true)), ("n2", Some(true))]);
    assert_eq!(
        found.nodes[0]
            .costs
            .iter()
            .map(|cost| cost.what)
            .collect::<Vec<_>>(),
        [Loss::Majority]
    );
    assert!(found.nodes[1].costs.is_empty());
}

#[test]
fn a_dump_without_budgets_leaves_the_answer_open() {
    let found = drains(&[pod("zk-0", "n1", "StatefulSet", true)]);
    assert_eq!(answers(&found), [("n1", None)]);
    assert_eq!(found.not_read[0].resource, "poddisruptionbudgets");
}

/// Returns a ZooKeeper with a member on each of these nodes, and a budget for other pods.
fn placed(nodes: &[&str]) -> Vec<Value> {
    let mut set = zookeeper();
    set["spec"]["replicas"] = nodes.len().into();
    let pods = nodes
        .iter()
        .enumerate()
        .map(|(number, node)| pod(&format!("zk-{number}"), node, "StatefulSet", true));
    [set]
        .into_iter()
        .chain(pods)
        .chain([budget("b", "b", [1, 1, 1])])
        .collect()
}

/// Returns the losses of a drain of the first node.
fn losses(items: &[Value]) -> Vec<Loss> {
    drains(items).nodes[0]
        .costs
        .iter()
        .map(|cost| cost.what)
        .collect()
}

#[test]
fn each_group_needs_its_own_majority() {
    let mut items = placed(&["n1", "n1", "n2", "n3", "n4"]);
    assert_eq!(losses(&items), []);
    items[0]["spec"]["template"]["spec"]["containers"][0] =
        json!({ "name": "c", "image": "cockroachdb/cockroach", "args": ["start", "--join=a,b"] });
    assert_eq!(losses(&items), [Loss::Majority]);
}

#[test]
fn a_member_that_is_being_deleted_does_not_count() {
    let mut items = placed(&["n1", "n2", "n3"]);
    items[3]["metadata"]["deletionTimestamp"] = "2026-12-01T00:00:00Z".into();
    assert_eq!(losses(&items), [Loss::Majority]);
    let replaced = &check(&items).0.systems[0].disruptions[2];
    let (today, _) = replaced.reason.split_once("; in general").unwrap();
    assert_eq!(
        (replaced.outcome, today),
        (
            Outcome::Unknown,
            "today 2 of 3 members are ready; 2 must run"
        )
    );
}

#[test]
fn a_drain_of_all_members_without_volumes_costs_the_data() {
    assert_eq!(
        losses(&placed(&["n1", "n1", "n1"])),
        [Loss::Majority, Loss::Data]
    );
}

#[test]
fn the_pods_of_strimzi_are_members() {
    let pods = [("k-0", "n1"), ("k-1", "n1"), ("k-2", "n2")].map(|(name, node)| {
        let mut pod = pod(name, node, "StrimziPodSet", true);
        pod["metadata"]["ownerReferences"][0]["name"] = "k-pool".into();
        pod
    });
    let mut items = [&pods[..], &[budget("b", "b", [1, 1, 1])]].concat();
    assert_eq!(
        drains(&items).not_read[0].resource,
        "kafkas.kafka.strimzi.io"
    );
    for (kind, name, spec) in [
        ("Kafka", "k", json!({ "kafka": {} })),
        (
            "KafkaNodePool",
            "pool",
            json!({ "replicas": 3, "roles": ["controller"] }),
        ),
    ] {
        let metadata =
            json!({ "name": name, "namespace": "a", "labels": { "strimzi.io/cluster": "k" } });
        items.push(
            json!({ "apiVersion": "kafka.strimzi.io/v1beta2", "kind": kind, "metadata": metadata, "spec": spec }),
        );
    }
    assert_eq!(losses(&items), [Loss::Majority]);
}

#[test]
fn only_a_primary_with_a_replica_can_switch_over() {
    let mut primary = pod("pg-1", "n1", "Cluster", true);
    primary["metadata"]["labels"]["cnpg.io/instanceRole"] = "primary".into();
    let items = [
        primary,
        budget("pg", "pg", [0, 1, 1]),
        pod("pg-2", "n2", "Cluster", true),
    ];
    assert_eq!(drains(&items[..2]).nodes[0].can_be_drained, Some(false));
    assert_eq!(drains(&items).nodes[0].can_be_drained, None);
}

#[test]
fn nodes_tell_their_zones_and_whether_they_answer() {
    let mut items = placed(&["n1", "n1", "n2"]);
    for (name, zone, ready) in [("n1", "a", "True"), ("n2", "b", "Unknown")] {
        items.push(json!({ "apiVersion": "v1", "kind": "Node", "metadata": { "name": name, "labels": { "topology.kubernetes.io/zone": zone } },
            "status": { "conditions": [{ "type": "Ready", "status": ready }] } }));
    }
    let (report, mut found) = check(&items);
    assert_eq!(answers(&found), [("n1", Some(true)), ("n2", None)]);
    let rows = &report.systems[0].disruptions;
    assert!(
        rows[0]
            .reason
            .starts_with("today zk-0 and zk-1 share n1; 2 of 3 must run"),
        "{rows:?}"
    );
    assert!(
        rows[1].reason.contains("zk-0 and zk-1 share a;"),
        "{rows:?}"
    );
    found.only("n1").unwrap();
    assert_eq!(found.all_nodes_in_turn, None, "it is about all nodes");
}

/// Asserts that the report for a person has these texts, with any number of spaces.
#[track_caller]
fn says(items: &[Value], expected: &[&str]) {
    let ((report, drains), mut text) = (check(items), Vec::new());
    quorate::report::map::write(&report, false, &mut text).unwrap();
    quorate::report::nodes::write(&drains, false, &mut text).unwrap();
    let text = String::from_utf8(text)
        .unwrap()
        .split_whitespace()
        .collect::<Vec<_>>()
        .join(" ");
    for line in expected {
        assert!(text.contains(line), "{line}: {text}");
    }
}

#[test]
fn the_result_of_today_comes_first() {
    says(
        &placed(&["n1", "n2", "n3"]),
        &["a node fails fails today each member has a node of its own"],
    );
    let shared = [
        "a node fails fails today",
        "drained fails today today the drain of n1",
        "n1 not safe the drain ends",
    ];
    says(&placed(&["n1", "n1", "n2"]), &shared);
    let mut items = placed(&["n1", "n2", "n3"]);
    items[3] = pod("zk-2", "n3", "StatefulSet", false);
    says(
        &items,
        &["a pod is replaced pauses today", "repair zk-2 before"],
    );
    items[2] = pod("zk-1", "n2", "StatefulSet", false);
    says(
        &items,
        &["a node fails fails today today 1 of 3 members are ready"],
    );
}

#[test]
fn the_drain_of_a_single_database_says_that_it_stops() {
    let mut items = placed(&["n1"]);
    items[0]["spec"]["replicas"] = 1.into();
    items[0]["spec"]["template"]["spec"]["containers"][0]["image"] = "redis:8".into();
    says(
        &items,
        &[
            "n1 yes, but StatefulSet a/zk is down until",
            "a node fails pauses",
        ],
    );
}

#[test]
fn a_drain_costs_the_data_of_a_database_in_a_deployment() {
    let costs = |volume: Value| {
        let mount = json!({ "name": "data", "mountPath": "/var/lib/postgresql/data" });
        let container = json!({ "name": "db", "image": "postgres:16", "volumeMounts": [mount] });
        let deployment = json!({ "apiVersion": "apps/v1", "kind": "Deployment", "metadata": { "name": "db", "namespace": "a" },
            "spec": { "strategy": { "type": "Recreate" }, "selector": { "matchLabels": { "app": "db" } },
                "template": { "metadata": { "labels": { "app": "db" } },
                    "spec": { "containers": [container], "volumes": [volume] } } } });
        let mut member = pod("db-5d4f-x7k2p", "n1", "ReplicaSet", true);
        member["metadata"]["ownerReferences"][0]["name"] = json!("db-5d4f");

        let found = drains(&[deployment, member, budget("b", "b", [1, 1, 1])]);
        let costs = found.nodes[0].costs.iter();
        costs
            .map(|cost| (cost.system.clone(), cost.what))
            .collect::<Vec<_>>()
    };

    assert_eq!(
        costs(json!({ "name": "data", "emptyDir": {} })),
        [("Deployment a/db".to_owned(), Loss::Data)]
    );
    let claim = json!({ "name": "data", "persistentVolumeClaim": { "claimName": "db" } });
    assert_eq!(costs(claim), []);
}

/// Returns a pod of a `ReplicaSet` on n1 with these fields, beside a budget for other pods.
fn web(fields: &Value) -> [Value; 2] {
    let mut web = pod("web-0", "n1", "ReplicaSet", true);
    for (part, fields) in fields.as_object().unwrap() {
        let fields = fields.as_object().unwrap().clone();
        web[part].as_object_mut().unwrap().extend(fields);
    }
    [web, budget("b", "b", [1, 1, 1])]
}

#[test]
fn no_node_is_safe_without_the_stateful_sets() {
    let items = [
        pod("zk-0", "n1", "StatefulSet", true),
        pod("web-0", "n2", "ReplicaSet", true),
        budget("b", "b", [1, 1, 1]),
    ];
    assert_eq!(answers(&drains(&items)), [("n1", None), ("n2", None)]);
    says(&items, &["a/zk-0: its StatefulSet zk was not read"]);
}

#[test]
fn annotations_for_autoscalers_are_named() {
    for (key, value, who) in [
        ("karpenter.sh/do-not-disrupt", "true", "Karpenter"),
        (
            "cluster-autoscaler.kubernetes.io/safe-to-evict",
            "false",
            "the Cluster Autoscaler",
        ),
    ] {
        let items = web(&json!({ "metadata": { "annotations": { key: value } } }));
        says(
            &items,
            &[&format!(
                "n1 yes, but a/web-0: it has {key}: \"{value}\", so {who}"
            )],
        );
    }

    let allowed = json!({ "cluster-autoscaler.kubernetes.io/safe-to-evict": "true" });
    let items = web(&json!({ "metadata": { "annotations": allowed } }));
    assert!(drains(&items).nodes[0].held_by.is_empty());

    let annotations = json!({ "karpenter.sh/do-not-disrupt": "true" });
    let node = json!({ "apiVersion": "v1", "kind": "Node", "metadata": { "name": "n1", "annotations": annotations } });
    says(
        &[&items[..], &[node]].concat(),
        &["n1 yes, but the node has karpenter.sh/do-not-disrupt"],
    );
}

#[test]
fn a_finalizer_holds_a_deleted_pod() {
    let deleted = |finalizer| {
        web(
            &json!({ "metadata": { "deletionTimestamp": "2026-01-01T00:00:00Z", "finalizers": [finalizer] } }),
        )
    };
    says(
        &deleted("example.com/cleanup"),
        &[
            "n1 not known a/web-0: it was deleted, but the finalizer example.com/cleanup still holds it",
        ],
    );
    let of_a_job = drains(&deleted("batch.kubernetes.io/job-tracking"));
    assert_eq!(answers(&of_a_job), [("n1", Some(true))]);
}

#[test]
fn a_drain_evicts_the_daemons_of_other_groups() {
    let mut items = [
        pod("agent-0", "n1", "DaemonSet", true),
        budget("agent", "agent", [0, 1, 1]),
    ];
    assert_eq!(answers(&drains(&items)), [("n1", Some(true))]);
    items[0]["metadata"]["ownerReferences"][0]["apiVersion"] = "apps.kruise.io/v1alpha1".into();
    assert_eq!(answers(&drains(&items)), [("n1", Some(false))]);
}

#[test]
fn longhorn_and_the_operator_of_zalando_react_to_a_cordon() {
    for (key, value, reaction) in [
        (
            "longhorn.io/component",
            "instance-manager",
            "Longhorn deletes this PDB",
        ),
        (
            "spilo-role",
            "master",
            "it is the primary, so the Zalando operator",
        ),
    ] {
        let [protected, _] =
            web(&json!({ "metadata": { "labels": { "app": "web", key: value } } }));
        let replica = pod("web-1", "n2", "ReplicaSet", true);
        let items = [protected, replica, budget("web", "web", [0, 2, 2])];
        says(
            &items,
            &[&format!("n1 not known a/web-0: {reaction}"), "n2 no "],
        );
    }
}

#[test]
fn a_budget_that_cannot_be_computed_gives_its_reason() {
    let mut failed = budget("web", "web", [0, 0, 0]);
    failed["status"]["conditions"] = json!([
        { "type": "DisruptionAllowed", "status": "False", "reason": "SyncFailed", "message": "no scale subresource" },
    ]);
    says(
        &[pod("web-0", "n1", "ReplicaSet", true), failed],
        &["n1 no a/web-0: Kubernetes cannot compute the PDB: no scale subresource"],
    );
}

#[test]
fn a_pending_member_is_named() {
    let mut items = placed(&["n1", "n2", ""]);
    items[3]["status"] = json!({ "phase": "Pending" });
    items[4] = budget("zk", "zk", [0, 2, 2]);
    says(
        &items,
        &[
            "and there are 2, because zk-2 is Pending",
            "repair zk-2 before",
        ],
    );
}

#[test]
fn a_volume_holds_its_node_if_no_other_node_fits() {
    let held = |second_zone: &str| {
        let claim = json!({ "name": "data", "persistentVolumeClaim": { "claimName": "data" } });
        let mut items = web(&json!({ "spec": { "volumes": [claim] } })).to_vec();
        for (name, zone) in [("n1", "a"), ("n2", second_zone)] {
            items.push(json!({ "apiVersion": "v1", "kind": "Node", "metadata": { "name": name, "labels": { "zone": zone } } }));
        }
        let term =
            json!({ "matchExpressions": [{ "key": "zone", "operator": "In", "values": ["a"] }] });
        items.push(json!({ "apiVersion": "v1", "kind": "PersistentVolume", "metadata": { "name": "disk" },
            "spec": { "claimRef": { "namespace": "a", "name": "data" }, "nodeAffinity": { "required": { "nodeSelectorTerms": [term] } } } }));
        drains(&items).nodes[0].held_by.len()
    };
    assert_eq!((held("a"), held("b")), (0, 1));
}

/// Returns what `quorate cluster` prints with a kubectl that lists these objects. `script` runs before it answers.
#[cfg(unix)]
fn with_kubectl(items: &[Value], script: &str, arguments: &[&str]) -> String {
    use std::os::unix::fs::PermissionsExt;

    let folder = tempfile::tempdir().unwrap();
    let mut answers = String::new();
    for (resource, kind) in [
        ("pods", "Pod"),
        ("statefulsets.apps", "StatefulSet"),
        ("poddisruptionbudgets.policy", "PodDisruptionBudget"),
        ("rabbitmqclusters.rabbitmq.com", "RabbitmqCluster"),
    ] {
        let items: Vec<&Value> = items.iter().filter(|item| item["kind"] == kind).collect();
        answers += &[
            "  ",
            resource,
            ") echo '",
            &json!({ "items": items }).to_string(),
            "';;\n",
        ]
        .concat();
    }
    let kubectl = folder.path().join("kubectl");
    let text = format!(
        "#!/bin/sh\n{script}\n[ $1 = get ] || exit 0\ncase $2 in\n{answers}  *) echo '{{\"items\": []}}';;\nesac\n"
    );
    std::fs::write(&kubectl, text).unwrap();
    std::fs::set_permissions(&kubectl, std::fs::Permissions::from_mode(0o755)).unwrap();

    let output = std::process::Command::new(env!("CARGO_BIN_EXE_quorate"))
        .arg("cluster")
        .args(arguments)
        .env("PATH", folder.path())
        .output()
        .unwrap();
    let text = String::from_utf8(output.stdout).unwrap();
    text.split_whitespace().collect::<Vec<_>>().join(" ")
}

#[cfg(unix)]
#[test]
fn the_report_says_only_what_kubectl_could_read() {
    let items = placed(&["n1", "n2", "n3"]);
    let forbid = |resource: &str| {
        format!(
            "if [ $2 = {resource} ]; then echo 'E1225 a line of the log' >&2; echo 'Error from server (Forbidden): no' >&2; exit 1; fi"
        )
    };
    let assert_says = |text: String, expected: &[&str]| {
        assert!(
            expected.iter().all(|part| text.contains(part)),
            "{expected:?}: {text}"
        );
    };

    assert_says(with_kubectl(&items, "", &[]), &["n1 yes", "missing-budget"]);
    assert_says(
        with_kubectl(&items, "", &["--namespace", "a"]),
        &["n1 not known", "not read: pods of other namespaces"],
    );
    let without_budgets = with_kubectl(&items, &forbid("poddisruptionbudgets.policy"), &[]);
    assert!(
        !without_budgets.contains("missing-budget"),
        "{without_budgets}"
    );
    assert_says(
        without_budgets,
        &[
            "n1 not known",
            "poddisruptionbudgets.policy: Error from server (Forbidden)",
        ],
    );
    // The role of an earlier release does not allow this resource.
    assert_says(
        with_kubectl(&items, &forbid("persistentvolumes"), &[]),
        &["n1 yes"],
    );

    let broker = json!({ "apiVersion": "rabbitmq.com/v1beta1", "kind": "RabbitmqCluster",
        "metadata": { "name": "queue", "namespace": "a" }, "spec": { "replicas": 3 } });
    let broken_api = "if [ $1 = api-resources ]; then echo 'rabbitmqclusters rmq rabbitmq.com/v1beta1 true RabbitmqCluster'; \
        echo 'error: unable to retrieve the complete list of server APIs' >&2; exit 1; fi";
    assert_says(
        with_kubectl(&[&items[..], &[broker]].concat(), broken_api, &[]),
        &[
            "RabbitmqCluster a/queue",
            "not read: some API groups: error: unable",
        ],
    );
}
