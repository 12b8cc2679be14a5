//! Runs `cargo xtask generate`, here and in a small workspace with one policy.

use std::fs;

use serde_json::{Value, json};

use crate::support::{Folder, command, has, told};

const METADATA: &str = "rules: []\nmutating: false\nannotations:\n  io.artifacthub.resources: StatefulSet\n  \
                        io.artifacthub.displayName: Odd replicas\n  io.artifacthub.keywords: quorum, members\n  \
                        io.kubewarden.policy.category: Reliability\n  io.kubewarden.policy.severity: high\n";
const README: &str = "# Project\n\n<!-- policies:begin -->\nold\n<!-- policies:end -->\n\nMore.\n";
const SETTINGS: &str = "# Settings\n\n<!-- settings -->\n<!-- /settings -->\n";
const POLICY: &str = "# odd-replicas\n\n<!-- findings -->\n<!-- /findings -->\n\n<!-- settings -->\n<!-- /settings -->\n";
const CHANGELOG: &str = "# Changelog\n\n## 0.1.0 (2026-11-30)\n\n- The policy `odd-replicas`.\n";
const CHART: &str = "apiVersion: v2\nversion: 0.0.0\nappVersion: 0.0.0\n";
const VALUES: &str = "mode: monitor\npolicies:\n  # policies:begin\n  # policies:end\n";
const PACKAGE: &str = "artifacthub/odd-replicas/artifacthub-pkg.yml";

fn workspace(metadata: &str) -> Folder {
    let folder = Folder::workspace("odd-replicas", "0.1.0");
    let permissions = "<!-- permissions -->\n<!-- /permissions -->\n";
    let schema = r#"{ "definitions": { "settings.old": {}, "text": {} } }"#;
    let codes = "odd-replicas/even-members\n";
    for (file, text) in [
        ("policies/odd-replicas/metadata.yml", metadata),
        ("policies/odd-replicas/README.md", POLICY),
        ("docs/settings.md", SETTINGS),
        ("docs/install.md", permissions),
        ("CHANGELOG.md", CHANGELOG),
        ("deploy/helm/quorate/Chart.yaml", CHART),
        ("deploy/helm/quorate/values.yaml", VALUES),
        ("deploy/helm/quorate/values.schema.json", schema),
        ("deploy/helm/quorate/README.md", README),
        ("README.md", README),
        ("test-data/released/newest", "abc\n"),
        ("test-data/released/abc/codes.txt", codes),
    ] {
        folder.write(file, text);
    }
    folder
}

#[test]
fn the_generated_files_here_are_up_to_date() {
    let (code, said, told) = told(&mut command(&corpus::root(), "generate --check"));
    assert_eq!((code, told.as_str()), (Some(0), ""), "{said}");
}

#[test]
fn the_rules_of_a_policy_follow_from_its_targets() {
    let marks = "# `make generate` writes this part from `TARGETS` and `MUTATES`.\n# The generated part ends here.\n";
    let folder = workspace(&[marks, METADATA.split_once("StatefulSet\n").unwrap().1].concat());
    folder.succeeds("generate");
    let scale = "resources: [statefulsets/scale]\n  operations: [UPDATE]";
    let written = folder.read("policies/odd-replicas/metadata.yml");
    has(
        &written,
        &[scale, "apiVersions: [v1, v2]", "mutating: true"],
    );
    // One run writes all that follows from them.
    folder.succeeds("generate --check");
}

#[test]
fn files_that_are_up_to_date_are_left_alone() {
    let folder = workspace(METADATA);
    let said = folder.succeeds("generate");
    assert_eq!(said.matches("wrote ").count(), 20, "{said}");
    assert_eq!(
        folder.read("README.md"),
        "# Project\n\n<!-- policies:begin -->\n| policy | requirement | checked objects |\n|---|---|---|\n\
         | [`odd-replicas`](policies/odd-replicas/README.md) | Members are odd | StatefulSet |\n<!-- policies:end -->\n\nMore.\n"
    );
    for line in ["generate", "generate --check"] {
        assert_eq!(folder.succeeds(line), "21 files are up to date\n");
    }
}

#[test]
fn the_settings_are_in_the_form_the_tables_and_the_schema() {
    let folder = workspace(METADATA);
    folder.succeeds("generate");
    let read = |file: &str| folder.read(file);
    let questions = read("policies/odd-replicas/questions-ui.yml");
    has(
        &questions,
        &["\n- variable: min\n", "\n- variable: onUpdate\n"],
    );
    let own = read("policies/odd-replicas/README.md");
    has(&own, &["\n| `resources[].kind` | required |"]);
    assert!(!own.contains("`onUpdate`"), "{own}");
    let shared = read("docs/settings.md");
    has(&shared, &["\n| `onUpdate` | `ratchet` |"]);
    assert!(!shared.contains("`min`"), "{shared}");

    let schema: Value =
        serde_json::from_str(&read("deploy/helm/quorate/values.schema.json")).unwrap();
    let definitions = schema["definitions"].as_object().unwrap();
    assert!(
        definitions.contains_key("text") && !definitions.contains_key("settings.old"),
        "{schema}"
    );
    let settings = &definitions["settings.odd-replicas"];
    assert_eq!(settings["additionalProperties"], false);
    assert_eq!(
        settings["properties"]["min"]["type"],
        json!(["integer", "null"])
    );
    assert_eq!(
        settings["properties"]["onUpdate"]["$ref"],
        "#/definitions/settings/properties/onUpdate"
    );
    assert_eq!(
        settings["properties"].get("mutate"),
        None,
        "the variant decides that"
    );
}

#[test]
fn a_check_names_the_line_and_the_command_and_writes_nothing() {
    let folder = workspace(METADATA);
    let error = "error: README.md:4 is out of date; run: cargo xtask generate\n";
    assert_eq!(folder.fails("generate --check", error), error);
    assert_eq!(folder.read("README.md"), README);
    assert!(!folder.join("artifacthub").exists());

    folder.succeeds("generate");
    fs::remove_file(folder.join(PACKAGE)).unwrap();
    folder.fails("generate --check", &format!("{PACKAGE}:1 is out of date"));
}

#[test]
fn the_files_of_a_policy_that_does_not_exist_are_removed_and_others_stay() {
    let folder = workspace(METADATA);
    folder.succeeds("generate");
    for file in [
        "artifacthub/gone/artifacthub-pkg.yml",
        "artifacthub/gone/README.md",
        "artifacthub/kept/README.md",
        "artifacthub/kept/logo.svg",
        "artifacthub/artifacthub-repo.yml",
        "deploy/manifests/gone.yaml",
    ] {
        folder.write(file, "a");
    }
    let stale = "artifacthub/gone/artifacthub-pkg.yml is no longer generated";
    folder.fails("generate --check", stale);
    let removed = [
        "removed artifacthub/gone/README.md and its directory\n",
        "removed artifacthub/kept/README.md; its directory has other files\n",
        "removed deploy/manifests/gone.yaml",
    ];
    has(&folder.succeeds("generate"), &removed);
    let home = folder.join("artifacthub");
    assert!(!home.join("gone").exists() && home.join("kept/logo.svg").exists());
    assert!(home.join("artifacthub-repo.yml").exists());
}

#[test]
fn wrong_sources_are_refused_with_their_place() {
    let refused = |file: &str, from: &str, to: &str, reason: &str| {
        let folder = workspace(METADATA);
        folder.replace(file, from, to);
        let readme = folder.read("README.md");
        folder.fails("generate", reason);
        assert_eq!(folder.read("README.md"), readme);
    };
    let marks = "README.md must have the line `<!-- policies:begin -->` and, below it, `<!-- policies:end -->`";
    for text in [
        "# Project\n",
        "<!-- policies:end --><!-- policies:begin -->",
    ] {
        refused("README.md", README, text, marks);
    }
    let manifest = "policies/odd-replicas/Cargo.toml";
    for description in ["", "a|b"] {
        let reason = format!("{manifest}: the description must be one line");
        refused(manifest, "Members are odd.", description, &reason);
    }
    let no_section = "CHANGELOG.md has no section `## 0.1.0 (YYYY-MM-DD)`";
    refused(
        "CHANGELOG.md",
        "0.1.0 (2026-11-30)",
        "Unreleased",
        no_section,
    );

    let metadata = "policies/odd-replicas/metadata.yml";
    refused(metadata, METADATA, "rules: [", metadata);
    for key in [
        "io.artifacthub.resources",
        "io.artifacthub.displayName",
        "io.kubewarden.policy.severity",
    ] {
        let reason = format!("metadata.yml: {key} is missing");
        refused(metadata, key, "other", &reason);
    }
    let looks_up = |kind: &str, more: &str, reason: &str| {
        let kinds = format!("contextAwareResources: [{{ apiVersion: apps/v1, kind: {kind} }}]");
        let text = format!("{METADATA}{kinds}\n{more}");
        refused(metadata, METADATA, &text, &format!("{metadata}: {reason}"));
    };
    let get = "hostCapabilities: [kubernetes/get_resource]\n";
    looks_up(
        "StatefulSets",
        get,
        "Kubernetes serves no apps/v1 StatefulSets",
    );
    looks_up(
        "StatefulSet",
        "",
        "nothing in hostCapabilities looks up the StatefulSet",
    );
}

#[test]
fn a_policy_that_is_not_listed_is_refused() {
    let folder = workspace(METADATA);
    let policies = folder.join("policies");
    fs::rename(policies.join("odd-replicas"), policies.join("unlisted")).unwrap();
    folder.package("policies/unlisted", "0.1.0");
    let reason = "crates/builtin/src/lib.rs does not list the policy unlisted";
    folder.fails("generate", reason);
}

#[test]
fn the_installation_follows_from_the_policy() {
    let looks_up = METADATA.replace("mutating: false", "mutating: true").replace(
        "rules: []",
        "rules: [{ apiGroups: [apps], apiVersions: [v1], resources: [statefulsets], operations: [CREATE] }]\n\
         contextAwareResources: [{ apiVersion: apps/v1, kind: StatefulSet }]\nhostCapabilities: [kubernetes/get_resource]",
    );
    let folder = workspace(&looks_up);
    folder.succeeds("generate");
    let read = |file: &str| folder.read(&format!("deploy/{file}"));
    let has = |file: &str, lines: &[&str]| {
        let text = read(file);
        for line in lines {
            assert!(
                text.lines().any(|found| found == *line),
                "{file}: {line}\n{text}"
            );
        }
    };
    assert_eq!(
        read("helm/quorate/Chart.yaml"),
        "apiVersion: v2\nversion: 0.1.0\nappVersion: 0.1.0\n"
    );
    assert_eq!(
        read("helm/quorate/values.yaml"),
        "mode: monitor\npolicies:\n  # policies:begin\n  odd-replicas:\n    enabled: true\n    variant: validating\n    settings: {}\n  \
         # policies:end\n"
    );
    has(
        "helm/quorate/policies.yaml",
        &["  severity: high", "  mutates: true", "  - apiGroups:"],
    );
    has(
        "manifests/odd-replicas.yaml",
        &[
            "  mode: monitor",
            "  module: registry://ghcr.io/owner/name/odd-replicas:v0.1.0",
            "  timeoutSeconds: 10",
            "  timeoutEvalSeconds: 10",
        ],
    );
    has(
        "manifests/look-ups.yaml",
        &["  - statefulsets", "  - get", "  name: policy-server"],
    );
    assert!(
        !read("manifests/look-ups.yaml").contains("watch"),
        "nothing is listed"
    );
    has(
        "policy-server/policies.yml",
        &["  - kubernetes/get_resource", "  timeoutEvalSeconds: 10"],
    );
    assert!(read("policy-server/policies.yml").contains("file://@MODULES@/odd-replicas.wasm"));
    has(
        "manifests-strict/odd-replicas.yaml",
        &[
            "  mode: protect",
            "  failurePolicy: Fail",
            "    preset: strict",
        ],
    );
    has(
        "policy-server/policies-strict.yml",
        &["  policyMode: protect", "    preset: strict"],
    );
    has("../docs/install.md", &["| `statefulsets` | get | all |"]);
}

#[test]
fn the_example_of_a_readme_becomes_a_request_and_recorded_look_ups() {
    let looks_up = "contextAwareResources: [{ apiVersion: autoscaling/v2, kind: HorizontalPodAutoscaler }]\n\
                    hostCapabilities: [kubernetes/list_resources_by_namespace]\n";
    let folder = workspace(&[METADATA, looks_up].concat());
    let readme = "policies/odd-replicas/README.md";
    let marks = "<!-- kwctl -->\n<!-- /kwctl -->\n";
    folder.write(readme, [POLICY, marks].concat());
    folder.fails("generate", "README.md: kwctl needs an example");

    let example = "```yaml deny even-members\napiVersion: apps/v1\nkind: StatefulSet\nmetadata: { name: zk }\nspec:\n  replicas: 4\n  \
                   template: { spec: { containers: [{ name: a, image: zookeeper }] } }\n---\n\
                   apiVersion: autoscaling/v2\nkind: HorizontalPodAutoscaler\nmetadata: { name: other }\n```\n";
    folder.write(readme, [POLICY, example, marks].concat());
    folder.succeeds("generate");

    let read = |file: &str| folder.read(&format!("policies/odd-replicas/{file}"));
    let request: Value = serde_json::from_str(&read("example/request.json")).unwrap();
    assert_eq!(request["object"]["spec"]["replicas"], 4);
    let look_ups = read("example/look-ups.yaml");
    let kind = "kind: HorizontalPodAutoscaler\n";
    has(
        &look_ups,
        &[
            "!KubernetesListResourceNamespace\n",
            kind,
            "\"name\": \"other\"",
        ],
    );
    assert!(
        !look_ups.contains("StatefulSet"),
        "kwctl refuses a kind that is not granted before it replays"
    );
    let flag = "interactions policies/odd-replicas/example/look-ups.yaml";
    has(
        &read("README.md"),
        &[flag, "`\"allowed\":false`", "Invalid value: 4"],
    );
}
