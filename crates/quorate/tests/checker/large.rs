//! A large input takes short cuts: advice is tried once for equal systems, and the map is made in parts. No answer may change by that.
#![expect(clippy::unwrap_used, reason = "helpers of tests fail as tests do")]

use std::path::PathBuf;

use quorate::input::find;
use quorate::report::json;
use quorate::{Checker, Config};
use serde_json::Value;

use crate::support::folder;

/// A ZooKeeper whose members may share a node. Its budget fits only three members.
fn zookeeper(name: &str, namespace: &str, replicas: usize) -> String {
    format!(
        "apiVersion: apps/v1
kind: StatefulSet
metadata: {{ name: {name}, namespace: {namespace} }}
spec:
  replicas: {replicas}
  serviceName: {name}
  selector: {{ matchLabels: {{ app: {name} }} }}
  template:
    metadata: {{ labels: {{ app: {name} }} }}
    spec: {{ containers: [{{ name: server, image: 'zookeeper:3.9', volumeMounts: [{{ name: disk, mountPath: /data }}] }}] }}
  volumeClaimTemplates: [{{ metadata: {{ name: disk }}, spec: {{ storageClassName: near }} }}]
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: {{ name: {name}-budget, namespace: {namespace} }}
spec: {{ minAvailable: 2, selector: {{ matchLabels: {{ app: {name} }} }} }}
---
"
    )
}

const CLASS: &str = "apiVersion: storage.k8s.io/v1
kind: StorageClass
metadata: { name: near }
provisioner: example.com/disk
allowedTopologies: [{ matchLabelExpressions: [{ key: topology.kubernetes.io/zone, values: [a] }] }]
";

/// Returns the advice and the rows for some manifests, without places.
fn answers(checker: &Checker, manifests: String) -> Vec<String> {
    let folder = folder(&[("a.yaml", &(manifests + CLASS))]);
    let report = checker.check(&find(&[folder.path().join("a.yaml")], false, &|_| false));
    let mut text = Vec::new();
    json::write(&report, false, &mut text).unwrap();
    let written: Value = serde_json::from_slice(&text).unwrap();

    let fields = ["code", "fixable", "object", "advice", "needs"];
    let findings = written["findings"].as_array().unwrap().iter();
    let advice = findings.map(|it| fields.map(|field| it[field].to_string()).join(" "));
    let rows = report.systems.iter().flat_map(|system| {
        let rows = system.disruptions.iter();
        rows.map(|row| format!("{} {:?} {}", system.name, row.outcome, row.reason))
    });
    advice.chain(rows).collect()
}

#[test]
fn each_namespace_gets_the_answers_that_it_gets_alone() {
    // Some names are also words of the advice.
    let names = ["members", "zk", "to", "store-1"];
    let quota = |namespace: &str| {
        format!(
            "apiVersion: v1\nkind: ResourceQuota\nmetadata: {{ name: q, namespace: {namespace} }}\nspec: {{ hard: {{ pods: '2' }} }}\n---\n"
        )
    };
    let namespace = |number: usize| {
        let namespace = format!("team-{number}");
        let first = zookeeper(names[number % 4], &namespace, 2 + number % 3);
        match number % 10 {
            3 | 4 | 8 => first + &zookeeper("other", &namespace, 4),
            9 => first + &quota(&namespace),
            _ => first,
        }
    };
    let config = Config::parse(
        "quorate.yaml",
        b"environments: { '*': { nodes: 4 } }",
        PathBuf::new(),
    );
    let checker = Checker::mapping(&config.unwrap()).unwrap();

    let mut together = answers(&checker, (0..42).map(namespace).collect());
    let mut alone = (0..42)
        .flat_map(|it| answers(&checker, namespace(it)))
        .collect::<Vec<_>>();
    together.sort();
    alone.sort();

    assert_eq!(together, alone);
    for text in [
        "even-members\" false",
        "too-few-members\" true",
        "StorageClass",
    ] {
        assert!(together.iter().any(|it| it.contains(text)), "{text}");
    }
}
