//! The bundles of Rancher Fleet.

use corpus::has_program;
use serde_json::Value;

use super::{FILES, check, even, folder};

const SET: &str = "apiVersion: apps/v1
kind: StatefulSet
metadata: { name: zk }
spec:
  replicas: 3
  selector: { matchLabels: { app: zk } }
  template:
    metadata: { labels: { app: zk } }
    spec: { containers: [{ name: zookeeper, image: 'zookeeper:3.9' }] }
";

/// Returns `environment name members` of each system, or its reason.
fn systems(report: &Value) -> Vec<String> {
    let line = |system: &Value| {
        let text = |field: &str| system[field].as_str().unwrap_or("-");
        let result = system["reason"]
            .as_str()
            .map_or_else(|| system["members"].to_string(), str::to_owned);
        format!("{} {} {result}", text("environment"), text("name"))
    };
    report["systems"]
        .as_array()
        .unwrap()
        .iter()
        .map(line)
        .collect()
}

#[test]
fn each_target_gets_the_chart_with_its_values() {
    if !has_program(&["helm"]) {
        return;
    }
    let bundle = "defaultNamespace: data
helm:
  chart: zk
  releaseName: keeper
  values: { replicas: 7, host: 'zk.${ .ClusterName }' }
  valuesFiles: [all.yaml]
targetCustomizations:
- name: north
  clusterName: north
  helm: { values: { replicas: 4 } }
- name: south
  clusterGroup: south
  helm: { values: { replicas: 1 }, valuesFiles: [south.yaml] }
- { name: west, clusterName: west, doNotDeploy: true }
";
    let own = [
        ("charts/fleet.yaml", bundle),
        ("charts/all.yaml", "replicas: 5\n"),
        ("charts/south.yaml", "replicas: 6\n"),
    ];
    let report = check(folder(&[&FILES[..], &own].concat()).path(), &["."]);

    assert_eq!(
        systems(&report),
        [
            "north StatefulSet data/keeper 4",
            "south StatefulSet data/keeper 6",
            "default StatefulSet data/keeper 5"
        ]
    );
    assert_eq!(
        even(&report),
        [
            "charts/fleet.yaml:10 data/keeper",
            "charts/south.yaml:1 data/keeper"
        ]
    );
}

#[test]
fn overlays_replace_and_patch_files() {
    let bundle = "namespace: data
targetCustomizations:
- { name: north, clusterName: north, yaml: { overlays: [merged] } }
- { name: south, clusterName: south, yaml: { overlays: [operations] } }
- { name: rest, clusterSelector: {}, yaml: { overlays: [replaced] } }
- { name: never, clusterName: never }
";
    let files = [
        ("zk/fleet.yaml", bundle),
        ("zk/set.yaml", SET),
        ("zk/.fleetignore", "old*\n"),
        ("zk/old.yaml", &SET.replace("zk", "old")),
        (
            "zk/overlays/merged/set_patch.yaml",
            "spec:\n  replicas: 4\n",
        ),
        (
            "zk/overlays/operations/set_patch.yaml",
            "- { op: replace, path: /spec/replicas, value: 6 }\n",
        ),
        (
            "zk/overlays/replaced/set.yaml",
            &SET.replace("replicas: 3", "replicas: 5"),
        ),
    ];
    let report = check(folder(&files).path(), &["."]);

    assert_eq!(
        systems(&report),
        [
            "north StatefulSet data/zk 4",
            "south StatefulSet data/zk 6",
            "rest StatefulSet data/zk 5"
        ]
    );
    assert_eq!(
        even(&report),
        [
            "zk/overlays/merged/set_patch.yaml:2 data/zk",
            "zk/overlays/operations/set_patch.yaml:1 data/zk"
        ]
    );
}

#[test]
fn a_target_builds_its_kustomization() {
    let bundle =
        "targetCustomizations:\n- { name: north, clusterName: north, kustomize: { dir: large } }\n";
    let files = [
        ("zk/fleet.yaml", bundle),
        ("zk/base/kustomization.yaml", "resources: [set.yaml]\n"),
        ("zk/base/set.yaml", SET),
        (
            "zk/large/kustomization.yaml",
            "resources: [../base]\nreplicas: [{ name: zk, count: 4 }]\n",
        ),
    ];
    let report = check(folder(&files).path(), &["."]);

    assert_eq!(systems(&report), ["north StatefulSet default/zk 4"]);
    assert_eq!(even(&report), ["zk/large/kustomization.yaml:2 default/zk"]);
}

#[test]
fn a_kustomization_patches_the_chart() {
    if !has_program(&["helm"]) || !has_program(&["kustomize", "kubectl"]) {
        return;
    }
    let patch = "{ apiVersion: apps/v1, kind: StatefulSet, metadata: { name: keeper }, spec: { replicas: 4 } }";
    let own = [
        (
            "charts/fleet.yaml",
            "helm: { chart: zk, releaseName: keeper }\nkustomize: { dir: after }\n",
        ),
        (
            "charts/after/kustomization.yaml",
            "patches: [{ path: four.yaml, target: { kind: StatefulSet } }]\n",
        ),
        ("charts/after/four.yaml", patch),
    ];
    let report = check(folder(&[&FILES[..], &own].concat()).path(), &["."]);

    assert_eq!(systems(&report), ["- StatefulSet default/keeper 4"]);
}

#[test]
fn a_bundle_that_cannot_be_judged_is_named() {
    for (bundle, reason) in [
        (
            "helm: { repo: 'https://charts.example.com', chart: zk }",
            "is not in the chart directory",
        ),
        (
            "helm: { chart: zk, templateValues: { a: b } }",
            "helm.templateValues",
        ),
        ("namespace: a\nmutations: [a]", "fleet.yaml.mutations"),
        (
            "kustomize: { dir: nowhere }",
            "there is no kustomization.yaml in nowhere",
        ),
        (
            "helm: { repo: 'https://charts.example.com', chart: zk, valuesFiles: [a.yaml] }",
            "there is no file a.yaml",
        ),
    ] {
        let systems = systems(&check(folder(&[("zk/fleet.yaml", bundle)]).path(), &["."]));
        assert!(
            matches!(&systems[..], [only] if only.starts_with("- Bundle ") && only.contains(reason)),
            "{systems:?}"
        );
    }
}

#[test]
fn the_file_of_another_program_is_no_bundle() {
    let files = [
        ("fleet.yaml", "name: ships\nships: 3\n"),
        ("overlays/set.yaml", SET),
    ];
    assert_eq!(
        systems(&check(folder(&files).path(), &["."])),
        ["- StatefulSet default/zk 3"]
    );
}
