//! Tests which `metadata.yml` is accepted, and the errors for others.

use std::collections::BTreeMap;

use super::{MINIMAL, from_yaml};
use crate::metadata::Metadata;

/// Asserts that the error begins with the place, and has the reason.
#[track_caller]
fn refused(text: &str, place: &str, reason: &str) {
    let error = from_yaml(text).expect_err(text).to_string();
    assert!(
        error.starts_with(&format!("metadata.yml:{place}")),
        "{error}"
    );
    assert!(error.contains(reason), "{error}\n{text}");
}

#[test]
fn a_mistake_is_told_with_its_place() {
    refused("rules: []\n", "1:1: ", "missing field `mutating`");
    refused("rules: [\n", "", "");
    refused("- rules\n", "1:1: ", "this is a list");
    refused("# nothing\n", " must be one YAML document, not 0", "");
    let misspelt = "rules: []\nmutatign: true\n";
    refused(
        misspelt,
        "2:1: /mutatign: ",
        "Kubewarden does not know this key",
    );
    let mapping = "rules: {}\nmutating: false\n";
    refused(mapping, "1:1: /rules: ", "expected a sequence");
    let quoted = "rules: []\nmutating: \"false\"\n";
    refused(quoted, "2:1: /mutating: ", "expected a boolean");

    let with = |more: &str, place, reason| refused(&format!("{MINIMAL}{more}\n"), place, reason);
    with("policyType: cooked", "3:1: /policyType: ", "`kubernetes`");
    with(
        "executionMode: opa",
        "3:1: /executionMode: ",
        "kubewarden-wapc",
    );
    let version = "minimumKubewardenVersion: '1.36'";
    with(version, "3:1: /minimumKubewardenVersion: ", "version");
    let kind = "contextAwareResources:\n- apiVersion: v1\n  kind: Pod\n  a/b: c";
    with(
        kind,
        "6:3: /contextAwareResources/0/a~1b: ",
        "does not know",
    );
    let number = "annotations:\n  a/b: 1.0";
    with(number, "4:3: /annotations/a~1b: ", "expected a string");
    with(
        "annotations:\n  io.kubewarden.policy.severity: hihg",
        "4:3: /annotations/io.kubewarden.policy.severity: ",
        "not `hihg`",
    );
    with("---\nrules: []", " must be one YAML document, not 2", "");
}

#[test]
fn rules_are_those_that_kubernetes_accepts() {
    // The groups, versions, resources and operations.
    let rule = |lists: &str| {
        let lists: Vec<&str> = lists.split('|').collect();
        format!(
            "rules:\n- apiGroups: [{}]\n  apiVersions: [{}]\n  resources: [{}]\n  operations: [{}]\nmutating: false\n",
            lists[0], lists[1], lists[2], lists[3]
        )
    };
    for accepted in [
        "''|v1|pods|CREATE, UPDATE, DELETE, CONNECT",
        "'*'|'*'|'*'|'*'",
        "'', apps|v1, v1beta1|pods, pods/exec|CREATE",
        "a|v1|'*', a/b|CREATE",
        "a|v1|a/*, a|CREATE",
        "a|v1|'*/*'|CREATE",
        "a|v1|'*/b', a/*, c/d|CREATE",
    ] {
        from_yaml(&rule(accepted)).expect(accepted);
    }
    let groups = "2:3: /rules/0/apiGroups: ";
    let versions = "3:3: /rules/0/apiVersions: ";
    let resources = "4:3: /rules/0/resources: ";
    let operations = "5:3: /rules/0/operations: ";
    for (lists, place, reason) in [
        ("|v1|pods|CREATE", groups, "must not be empty"),
        ("a|''|pods|CREATE", versions, "must not be empty"),
        ("a, '*'|v1|pods|CREATE", groups, "`*` covers `a`"),
        ("a|v1|pods|create", operations, "not `create`"),
        ("a|v1|pods|'*', CREATE", operations, "`*` covers `CREATE`"),
        ("a|v1|'*/*', a|CREATE", resources, "`*/*` covers `a`"),
        ("a|v1|a, '*'|CREATE", resources, "`*` covers `a`"),
        ("a|v1|a/*, a/x|CREATE", resources, "`a/*` covers `a/x`"),
        ("a|v1|x/a, '*/a'|CREATE", resources, "`*/a` covers `x/a`"),
    ] {
        refused(&rule(lists), place, reason);
    }
}

#[test]
fn a_derived_annotation_must_not_be_written_by_hand() {
    let derived = BTreeMap::from([(
        "io.kubewarden.policy.title".to_owned(),
        "derived".to_owned(),
    )]);
    let read = |text: String| Metadata::from_yaml("m.yml", text.as_bytes(), &derived);
    let error = read(format!(
        "{MINIMAL}annotations:\n  io.kubewarden.policy.title: derived\n"
    ))
    .unwrap_err();
    let place = "m.yml:4:3: /annotations/io.kubewarden.policy.title: ";
    assert_eq!(
        error.to_string(),
        format!("{place}is derived from Cargo.toml and README.md: remove this line")
    );

    let mut merged = read(format!("{MINIMAL}annotations: {{a: b}}\n"))
        .unwrap()
        .annotations
        .unwrap();
    assert_eq!(merged.remove("a").as_deref(), Some("b"));
    assert_eq!(merged, derived);
}
