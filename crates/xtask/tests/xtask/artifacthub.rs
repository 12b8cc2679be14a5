//! Tests that the packages for Artifact Hub agree with their sources.

#![expect(clippy::unwrap_used, reason = "this is how a test fails")]

use std::collections::BTreeSet;
use std::fs;
use std::path::Path;
use std::process::Command;

use corpus::root;
use serde_json::{Value, json};

use crate::support::{Folder, Told, command, folders, has, objects, run, told};

const METADATA: &str = "\
rules:
- { apiGroups: [apps], apiVersions: [v1], resources: [statefulsets], operations: [CREATE] }
mutating: true
contextAwareResources: [{ apiVersion: apps/v1, kind: StatefulSet }]
hostCapabilities: [kubernetes/can_i, kubernetes/get_resource]
annotations:
  io.kubewarden.policy.severity: high
  io.artifacthub.resources: StatefulSet
  io.artifacthub.displayName: Odd one
  io.artifacthub.keywords: quorum, members
  io.kubewarden.policy.category: Security
  io.kubewarden.hidden-ui: 'true'
";
const README: &str = "# odd-replicas\n\nSee [settings](../../docs/settings.md).\n\n```yaml deny even {\"a\": 1}\n[a](b)\n```\n\n\
     <!-- findings -->\n<!-- /findings -->\n\n<!-- settings -->\n<!-- /settings -->\n";
const CHANGELOG: &str = "# Changelog\n\n## 0.2.0 (not released yet; packages dated 2026-12-01)\n\n- Security: `odd-replicas` looks closer,\n  and \
                         says so.\n- `even-one` goes.\n- `odd-replicas`: more.\n\n## 0.1.0 (2026-11-30)\n\n- Added: the policy `odd-replicas`.\n";

/// Returns a workspace with its packages.
fn workspace(version: &str) -> Folder {
    let folder = Folder::workspace("odd-replicas", version);
    folder.write("policies/odd-replicas/metadata.yml", METADATA);
    folder.write("policies/odd-replicas/README.md", README);
    folder.write("CHANGELOG.md", CHANGELOG);
    folder.succeeds("artifacthub");
    folder
}

fn document(text: &str) -> Value {
    let [object] = objects(text).try_into().unwrap();
    object
}

/// Returns the list in a text.
fn list(text: &str) -> Value {
    document(&format!("list:\n{text}"))["list"].clone()
}

/// Returns the package in a directory.
fn package_in(folder: &Path) -> Value {
    document(&fs::read_to_string(folder.join("artifacthub-pkg.yml")).unwrap())
}

fn package(folder: &Folder) -> Value {
    package_in(&folder.join("artifacthub/odd-replicas"))
}

#[test]
fn each_field_is_what_its_source_says() {
    let folder = workspace("0.1.0");
    let mut package = package(&folder);
    let mut take = |key| package.as_object_mut().unwrap().remove(key).unwrap();
    let [annotations, install, _] = ["annotations", "install", "digest"].map(&mut take);
    let recommended = |chart: &str| json!({ "url": format!("https://artifacthub.io/packages/helm/kubewarden/{chart}") });
    assert_eq!(
        package,
        json!({
            "version": "0.1.0",
            "name": "odd-replicas",
            "displayName": "Odd one",
            "createdAt": "2026-11-30T00:00:00Z",
            "description": "Members are odd.",
            "logoPath": "../logo.svg",
            "category": "security",
            "license": "Apache-2.0",
            "homeURL": "https://github.com/Owner/name",
            "containersImages": [{ "name": "policy", "image": "ghcr.io/owner/name/odd-replicas:v0.1.0" }],
            "keywords": ["quorum", "members"],
            "links": [
                { "name": "policy", "url": "https://github.com/Owner/name/releases/download/v0.1.0/odd-replicas.wasm" },
                { "name": "source", "url": "https://github.com/Owner/name" },
            ],
            "containsSecurityUpdates": false,
            "changes": [{ "kind": "added", "description": "The policy `odd-replicas`." }],
            "prerelease": false,
            "maintainers": [{ "name": "The Quorate maintainers", "email": "maintainers@quorate.dev" }],
            "provider": { "name": "Quorate" },
            "recommendations": [recommended("admission-controller")],
        })
    );
    let pull = "kwctl pull registry://ghcr.io/owner/name/odd-replicas:v0.1.0\n";
    assert!(install.as_str().unwrap().contains(pull), "{install}");
    let text = |key: &str| annotations[format!("kubewarden/{key}")].as_str().unwrap();
    assert_eq!(annotations.as_object().unwrap().len(), 6);
    assert_eq!(
        (text("mutation"), text("resources"), text("hidden-ui")),
        ("true", "StatefulSet", "true")
    );
    has(text("questions-ui"), &["\nquestions:\n- variable: min\n"]);
    assert_eq!(
        list(text("contextAwareResources")),
        json!([{ "apiVersion": "apps/v1", "kind": "StatefulSet" }])
    );
    let rule = json!({ "apiGroups": ["apps"], "apiVersions": ["v1"], "resources": ["statefulsets"], "operations": ["CREATE"] });
    assert_eq!(list(text("rules")), json!([rule]));
    let readme = folder.read("artifacthub/odd-replicas/README.md");
    let text = "# odd-replicas\n\nSee [settings](https://github.com/Owner/name/blob/v0.1.0/docs/settings.md).\n\n```yaml\n[a](b)\n```\n\n";
    assert!(
        readme.starts_with(text) && !readme.contains("<!--"),
        "{readme}"
    );
    has(&readme, &["\n| `min` | `3` |"]);
}

#[test]
fn what_is_not_released_is_not_said_to_be() {
    let package = package(&workspace("0.2.0"));
    assert_eq!(package["createdAt"], "2026-12-01T00:00:00Z");
    assert_eq!(package["prerelease"], true);
    assert_eq!(package["containsSecurityUpdates"], true);
    let security =
        json!({ "kind": "security", "description": "`odd-replicas` looks closer, and says so." });
    assert_eq!(
        package["changes"],
        json!([security, { "description": "`odd-replicas`: more." }])
    );
}

#[test]
fn the_manifest_to_paste_has_the_safeguards_and_the_permissions() {
    let package = package(&workspace("0.1.0"));
    let install = package["install"].as_str().unwrap();
    assert!(install.contains("TOKIO_WORKER_THREADS=1"), "{install}");

    let (_, block) = install.split_once("```yaml\n").unwrap();
    let [role, binding, policy] = objects(block.split_once("```").unwrap().0)
        .try_into()
        .unwrap();
    assert_eq!(role["metadata"]["name"], "quorate-odd-replicas-look-ups");
    assert_eq!(binding["roleRef"]["name"], role["metadata"]["name"]);
    assert_eq!(
        role["rules"],
        json!([
            { "apiGroups": ["apps"], "resources": ["statefulsets"], "verbs": ["get"] },
            { "apiGroups": ["authorization.k8s.io"], "resources": ["subjectaccessreviews"], "verbs": ["create"] },
        ])
    );
    let spec = &policy["spec"];
    assert_eq!(
        spec["module"],
        "registry://ghcr.io/owner/name/odd-replicas:v0.1.0"
    );
    assert_eq!(spec["mode"], "monitor");
    assert_eq!(spec["mutating"], false);
    assert_eq!(spec["timeoutEvalSeconds"], 10);
    let left_out = &spec["namespaceSelector"]["matchExpressions"][0]["values"];
    assert_eq!(*left_out, json!(["kube-system", "kubewarden"]));
    assert_eq!(spec["matchConditions"][0]["name"], "no-garbage-collection");
    assert_eq!(spec["contextAwareResources"][0]["kind"], "StatefulSet");
}

#[test]
fn the_digest_changes_with_the_package_and_with_its_page() {
    let folder = workspace("0.1.0");
    let digest_with = |file: &str, text: &str| {
        folder.write(&format!("policies/odd-replicas/{file}"), text);
        folder.succeeds("artifacthub");
        package(&folder)["digest"].to_string()
    };
    let digests = BTreeSet::from([
        digest_with("README.md", README),
        digest_with("README.md", &README.replace("See", "Read")),
        digest_with("metadata.yml", &METADATA.replace("Odd one", "Odd")),
    ]);
    assert_eq!(digests.len(), 3);
}

/// Generates the packages of a version, and runs deploy/artifacthub.sh. `kwctl` is `true` if all images exist.
#[cfg(unix)]
fn publish(version: &str, changelog: &str, kwctl: &str, published: &Path) -> Told {
    let folder = workspace(version);
    folder.write("CHANGELOG.md", changelog);
    folder.succeeds("artifacthub");
    let packages = folder.join("artifacthub");
    for file in ["artifacthub-repo.yml", "logo.svg"] {
        fs::copy(root().join("artifacthub").join(file), packages.join(file)).unwrap();
    }
    let mut script = Command::new(root().join("deploy/artifacthub.sh"));
    told(script.arg(packages).arg(published).env("KWCTL", kwctl))
}

#[test]
#[cfg(unix)]
fn a_release_keeps_older_versions_and_is_listed_only_with_its_image() {
    let published = &Folder::new();
    let released = CHANGELOG.replace("not released yet; packages dated ", "");
    assert_eq!(publish("0.1.0", CHANGELOG, "true", published).0, Some(0));

    let no_image = "cannot pull ghcr.io/owner/name/odd-replicas:v0.2.0";
    for (changelog, kwctl, reason) in [
        (CHANGELOG, "true", "0.2.0 is not released yet"),
        (&released, "false", no_image),
    ] {
        let (code, _, error) = publish("0.2.0", changelog, kwctl, published);
        assert!(code != Some(0) && error.contains(reason), "{error}");
        assert!(!published.join("0.2.0").exists());
    }

    assert_eq!(publish("0.2.0", &released, "true", published).0, Some(0));
    assert!(published.join("artifacthub-repo.yml").is_file());
    for version in ["0.1.0", "0.2.0"] {
        let folder = published.join(version).join("odd-replicas");
        let package = package_in(&folder);
        assert_eq!(package["version"], version);
        assert!(folder.join(package["logoPath"].as_str().unwrap()).is_file());
    }
}

#[test]
fn the_same_sources_give_the_same_bytes() {
    let text = || workspace("0.1.0").read("artifacthub/odd-replicas/artifacthub-pkg.yml");
    assert_eq!(text(), text());
}

#[test]
fn the_linter_is_asked_where_there_is_one_and_named_where_there_is_none() {
    let folder = workspace("0.1.0");
    let lint = |more: &str, ah: &str, code: i32, words: &str| {
        let mut command = command(&folder, &format!("artifacthub --lint{more}"));
        // This PATH has no linter.
        command.env("PATH", &*folder).env("CARGO", env!("CARGO"));
        let (found, said, errors) = told(command.env("AH", ah));
        assert_eq!(found, Some(code), "{errors}");
        has(if code == 0 { &said } else { &errors }, &[words]);
    };
    lint("", "", 0, "DID NOT RUN: ah,");
    lint(
        " --require",
        "",
        1,
        "ah, the linter of Artifact Hub, not found",
    );
    lint("", "no/such/program", 1, "AH names no/such/program");

    // This linter refuses a folder without the package.
    if cfg!(unix) {
        let script = "#!/bin/sh\n[ \"$*\" = 'lint --kind kubewarden --path artifacthub' ] && [ -f artifacthub/odd-replicas/README.md ]\n";
        folder.write("linter", script);
        run(&folder, "sh", &["-c", "chmod +x linter"]);
        lint("", "./linter", 0, "");
        fs::remove_file(folder.join("artifacthub/odd-replicas/README.md")).unwrap();
        lint("", "./linter", 1, "lint refuses what is in artifacthub/");
    }
}

#[test]
fn the_packages_are_those_of_the_policies_and_of_one_owner() {
    let packages = folders("artifacthub");
    assert_eq!(packages, folders("policies"));
    let repository = fs::read_to_string(root().join("artifacthub/artifacthub-repo.yml"));
    let repository = document(&repository.unwrap());
    let mut links = 0;
    for name in packages {
        let folder = root().join("artifacthub").join(&name);
        let package = package_in(&folder);
        assert_eq!(package["name"], *name);
        assert_eq!(package["maintainers"], repository["owners"], "{name}");
        // Readers on Artifact Hub cannot open the other files of this repository by relative links.
        let readme = fs::read_to_string(folder.join("README.md")).unwrap();
        let targets: Vec<&str> = readme.split("](").skip(1).collect();
        let is_elsewhere =
            |target: &&str| target.starts_with("https://") || target.starts_with('#');
        assert!(targets.iter().all(is_elsewhere), "{name}: {targets:?}");
        links += targets.len();
    }
    assert!(links > 5, "{links} links");
}
