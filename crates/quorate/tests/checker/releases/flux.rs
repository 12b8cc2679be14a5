//! Folders that Flux deploys by its `Kustomization`, and the changes that it makes to them.

use corpus::has_program;
use serde_json::Value;

use super::{FILES, HELM_RELEASE, check, commit, even, folder, notes};

const ZK: &str = "apiVersion: apps/v1
kind: StatefulSet
metadata: { name: zk }
spec:
  replicas: ${MEMBERS:=3}
  serviceName: zk
  selector: { matchLabels: { app: zk } }
  template:
    metadata: { labels: { app: zk } }
    spec: { containers: [{ name: zookeeper, image: 'zookeeper:3.9' }] }
";

/// Returns a `Kustomization` for the folder `apps`, whose specification has these lines, too. They begin in line 6.
fn deployer(more: &str) -> String {
    format!(
        "apiVersion: kustomize.toolkit.fluxcd.io/v1\nkind: Kustomization\nmetadata: {{ name: apps, namespace: flux-system }}\nspec:\n  path: ./apps\n{more}"
    )
}

fn report(files: &[(&str, &str)]) -> Value {
    let folder = folder(&[&[("apps/zk.yaml", ZK)], files].concat());
    check(folder.path(), &["."])
}

fn environments(report: &Value) -> Vec<String> {
    let systems = report["systems"].as_array().unwrap().iter();
    systems
        .map(|it| {
            format!(
                "{} {}",
                it["environment"].as_str().unwrap_or("-"),
                it["name"].as_str().unwrap()
            )
        })
        .collect()
}

#[test]
fn a_folder_is_judged_with_the_variables_of_its_deployer() {
    let own =
        deployer("  targetNamespace: data\n  postBuild:\n    substitute:\n      MEMBERS: \"4\"\n");
    let found = report(&[("flux/apps.yaml", &own)]);
    assert_eq!(
        (even(&found), notes(&found)),
        (vec!["flux/apps.yaml:9 data/zk".to_owned()], Vec::new())
    );
    assert_eq!(
        environments(&found),
        ["- StatefulSet data/zk"],
        "it is judged once"
    );

    let from = "  postBuild:\n    substituteFrom:\n    - { kind: ConfigMap, name: facts }\n    - { kind: Secret, name: s }\n";
    let facts = "apiVersion: v1\nkind: ConfigMap\nmetadata: { name: facts, namespace: flux-system }\ndata:\n  MEMBERS: '6'\n";
    let found = report(&[
        ("flux/apps.yaml", &deployer(from)),
        ("flux/facts.yaml", facts),
    ]);
    assert_eq!(even(&found), ["flux/facts.yaml:5 default/zk"]);
    let found = report(&[(
        "flux/apps.yaml",
        &deployer("  postBuild: { substitute: { OTHER: '4' } }\n"),
    )]);
    assert_eq!(even(&found), Vec::<String>::new(), "the default counts");
}

#[test]
fn each_cluster_has_its_own_values() {
    let own = |members: &str| {
        deployer(&format!(
            "  postBuild:\n    substitute: {{ MEMBERS: '{members}' }}\n"
        ))
    };
    let budget = "apiVersion: policy/v1\nkind: PodDisruptionBudget\nmetadata: { name: zk }\nspec: { maxUnavailable: 1, selector: { matchLabels: { app: zk } } }\n";
    let files = [
        ("clusters/dev/apps.yaml", &*own("3")),
        ("clusters/prod/apps.yaml", &own("4")),
        ("apps/budget.yaml", budget),
    ];
    let found = report(&files);
    assert_eq!(even(&found), ["clusters/prod/apps.yaml:7 default/zk"]);
    assert_eq!(
        environments(&found),
        ["dev StatefulSet default/zk", "prod StatefulSet default/zk"]
    );
    let codes: Vec<&Value> = found["findings"]
        .as_array()
        .unwrap()
        .iter()
        .map(|it| &it["code"])
        .collect();
    assert!(
        !codes.contains(&&"no-budget".into()),
        "the PodDisruptionBudget belongs to both: {codes:?}"
    );
}

#[test]
fn old_findings_of_a_deployed_folder_are_not_new() {
    if !has_program(&["kustomize", "kubectl"]) {
        return;
    }
    let own = deployer("  postBuild: { substitute: { MEMBERS: '4' } }\n");
    let files = [
        ("apps/zk.yaml", ZK),
        ("flux/apps.yaml", &own),
        ("flux/kustomization.yaml", "resources: [apps.yaml]"),
    ];
    let folder = folder(&files);
    commit(folder.path());
    assert!(
        check(folder.path(), &["."])["findings"]
            .as_array()
            .unwrap()
            .len()
            > 1
    );
    let new = check(folder.path(), &["--against", "HEAD", "."]);
    assert_eq!(new["findings"].as_array().unwrap().len(), 0, "{new:#}");
}

#[test]
fn patches_are_applied_and_found() {
    if !has_program(&["kustomize", "kubectl"]) {
        return;
    }
    let patch = "  patches:\n  - patch: |\n      apiVersion: apps/v1\n      kind: StatefulSet\n      metadata: { name: zk }\n      spec:\n        replicas: 4\n";
    assert_eq!(
        even(&report(&[("flux/apps.yaml", &deployer(patch))])),
        ["flux/apps.yaml:12 default/zk"]
    );
    let patch = "  patches:\n  - target: { kind: StatefulSet }\n    patch: |\n      - op: replace\n        path: /spec/replicas\n        value: 4\n";
    assert_eq!(
        even(&report(&[("flux/apps.yaml", &deployer(patch))])),
        ["flux/apps.yaml:10 default/zk"]
    );
    let other = patch.replace("StatefulSet", "Deployment");
    assert_eq!(
        even(&report(&[("flux/apps.yaml", &deployer(&other))])),
        Vec::<String>::new()
    );
}

#[test]
fn a_deployer_that_another_one_changes_is_used_as_changed() {
    if !has_program(&["kustomize", "kubectl"]) {
        return;
    }
    let root = "apiVersion: kustomize.toolkit.fluxcd.io/v1
kind: Kustomization
metadata: { name: cluster, namespace: flux-system }
spec:
  path: ./flux
  patches:
  - target: { kind: Kustomization }
    patch: |
      apiVersion: kustomize.toolkit.fluxcd.io/v1
      kind: Kustomization
      metadata: { name: _ }
      spec:
        postBuild:
          substitute:
            MEMBERS: \"4\"
";
    // The first one deploys itself, too.
    let found = report(&[
        ("flux/cluster.yaml", root),
        ("flux/apps/apps.yaml", &deployer("")),
    ]);
    assert_eq!(
        (even(&found), notes(&found)),
        (
            vec!["flux/cluster.yaml:15 default/zk".to_owned()],
            Vec::new()
        )
    );
}

#[test]
fn a_base_that_others_use_is_built_for_its_deployer() {
    if !has_program(&["kustomize", "kubectl"]) {
        return;
    }
    let files = [
        ("apps/kustomization.yaml", "resources: [zk.yaml]"),
        (
            "test/kustomization.yaml",
            "resources: [../apps]\nnamePrefix: test-\n",
        ),
        (
            "flux/apps.yaml",
            &*deployer("  postBuild:\n    substitute: { MEMBERS: '4' }\n"),
        ),
    ];
    assert_eq!(even(&report(&files)), ["flux/apps.yaml:7 default/zk"]);
}

#[test]
fn deployers_of_each_other_end() {
    let own = |name: &str, path: &str| {
        deployer("")
            .replace("name: apps", &format!("name: {name}"))
            .replace("./apps", path)
    };
    let found = report(&[
        ("a/a.yaml", &own("a", "b")),
        ("b/b.yaml", &own("b", "a")),
        ("c/c.yaml", &own("c", ".")),
    ]);
    assert_eq!(environments(&found), ["- StatefulSet default/zk"]);
}

#[test]
fn post_renderers_change_the_objects_of_a_release() {
    if !has_program(&["helm"]) || !has_program(&["kustomize", "kubectl"]) {
        return;
    }
    let more = "  postRenderers:\n  - kustomize:\n      patches:\n      - target: { kind: StatefulSet }\n        patch: |\n          - op: replace\n            path: /spec/replicas\n            value: 4\n";
    let release = format!("{HELM_RELEASE}{more}");
    let folder = folder(&[&FILES[..], &[("apps/app.yaml", &release)]].concat());
    let found = check(folder.path(), &["."]);
    assert_eq!(
        (even(&found), notes(&found)),
        (vec!["apps/app.yaml:12 data/keeper".to_owned()], Vec::new())
    );
}

#[test]
fn a_single_value_from_a_config_map_is_used() {
    if !has_program(&["helm"]) {
        return;
    }
    let values = "---\napiVersion: v1\nkind: ConfigMap\nmetadata: { name: v, namespace: data }\ndata:\n  members: '4'\n";
    let from =
        "  valuesFrom: [{ kind: ConfigMap, name: v, valuesKey: members, targetPath: replicas }]\n";
    let release = format!("{HELM_RELEASE}{from}{values}");
    let folder = folder(&[&FILES[..], &[("apps/app.yaml", &release)]].concat());
    assert_eq!(
        even(&check(folder.path(), &["."])),
        ["apps/app.yaml:12 data/keeper"]
    );
}

#[test]
fn a_note_about_the_output_of_a_chart_is_at_its_release() {
    if !has_program(&["helm"]) {
        return;
    }
    let release = "# The file could declare many releases.
apiVersion: helm.toolkit.fluxcd.io/v2
kind: HelmRelease
metadata: { name: web }
spec:
  chart: { spec: { chart: ./web, sourceRef: { kind: GitRepository, name: flux-system } } }
";
    let files = [
        ("release.yaml", release),
        (
            "web/Chart.yaml",
            "{ apiVersion: v2, name: web, version: 1.0.0 }",
        ),
        (
            "web/templates/a.yaml",
            "kind: Broken\nmetadata: { name: a }\n",
        ),
    ];
    let report = check(folder(&files).path(), &["."]);

    let note = &report["notes"][0];
    assert!(
        note["message"]
            .as_str()
            .unwrap()
            .contains("not a Kubernetes object"),
        "{note}"
    );
    assert_eq!(note["line"], 2);
}
