//! Kubewarden policies of others, as an administrator installs them.
#![cfg(feature = "wasm")]
#![expect(
    clippy::expect_used,
    reason = "clippy takes helpers of tests for other code"
)]

use std::fs;
use std::path::Path;

use serde_json::{Value, json};
use tempfile::TempDir;

use crate::support::command;

const POD: &str = "apiVersion: v1\nkind: Pod\nmetadata: { name: web, namespace: a, labels: { app: web } }\nspec: { containers: [{ name: web, image: nginx }] }\n";

/// Returns a folder with a pod, a policy that denies every pod, and this file of policies.
fn folder(policies: &str) -> TempDir {
    let folder = tempfile::tempdir().expect("a folder");
    let module = wat::parse_file(
        Path::new(env!("CARGO_MANIFEST_DIR")).join("../host/src/tests/no-pods.wat"),
    )
    .expect("a module");
    let policies = policies.replace("FOLDER", &folder.path().display().to_string());
    for (name, content) in [
        ("no-pods.wasm", &module[..]),
        ("pod.yaml", POD.as_bytes()),
        ("policies.yml", policies.as_bytes()),
    ] {
        fs::write(folder.path().join(name), content).expect("a file");
    }
    folder
}

/// Returns the policy, the level and the message of each finding of these policies, or the error.
fn check(policies: &str) -> Result<Vec<Value>, String> {
    let folder = folder(policies);
    let arguments = [
        "check",
        "--format",
        "json",
        "--policies",
        "policies.yml",
        "--policy-modules",
        ".",
        "pod.yaml",
    ];
    let output = command(folder.path(), &arguments)
        .output()
        .expect("quorate");
    let error = String::from_utf8_lossy(&output.stderr).into_owned();
    let report: Value = serde_json::from_slice(&output.stdout).map_err(|_| error)?;
    let findings = report["findings"]
        .as_array()
        .expect("findings")
        .iter()
        .filter(|finding| finding["code"] == "message");
    Ok(findings
        .map(|finding| json!([finding["policy"], finding["level"], finding["message"]]))
        .collect())
}

#[test]
fn policies_yml_is_applied_with_its_modes_and_groups() {
    let found = check(
        "a: { module: 'file://FOLDER/no-pods.wasm' }\n\
         b: { module: 'registry://ghcr.io/x/no-pods:v1', policyMode: monitor, message: sorry }\n\
         c: { expression: 'one() || two()', message: neither, policies: { one: { module: no-pods }, two: { module: no-pods } } }\n\
         d: { expression: '!one()', message: never, policies: { one: { module: no-pods } } }\n",
    );
    let expected = [
        json!(["a", "error", "use a Deployment"]),
        json!([
            "c",
            "error",
            "neither\none: use a Deployment\ntwo: use a Deployment"
        ]),
        json!(["b", "warning", "sorry: use a Deployment"]),
    ];
    assert_eq!(found.expect("a report"), expected);
}

#[test]
fn custom_resources_are_applied_with_their_selectors() {
    let policy = |kind: &str, name: &str, more: &str| {
        format!(
            "apiVersion: policies.kubewarden.io/v1\nkind: {kind}\nmetadata: {{ name: {name}, namespace: b }}\nspec:\n  module: no-pods\n  \
             rules: [{{ apiGroups: [''], apiVersions: [v1], resources: [pods], operations: [CREATE] }}]\n  {more}\n---\n"
        )
    };
    let policies = [
        policy("ClusterAdmissionPolicy", "all", ""),
        policy(
            "ClusterAdmissionPolicy",
            "selected",
            "objectSelector: { matchLabels: { app: web } }",
        ),
        policy(
            "ClusterAdmissionPolicy",
            "others",
            "objectSelector: { matchLabels: { app: db } }",
        ),
        policy(
            "ClusterAdmissionPolicy",
            "elsewhere",
            "namespaceSelector: { matchLabels: { kubernetes.io/metadata.name: b } }",
        ),
        policy("AdmissionPolicy", "of-b", ""),
    ];
    let found = check(&policies.concat()).expect("a report");
    let names: Vec<&Value> = found.iter().map(|finding| &finding[0]).collect();
    assert_eq!(names, ["all", "selected"]);
}

#[test]
fn conditions_decide_whether_a_policy_is_asked() {
    for (expression, is_asked) in [
        ("object.metadata.labels['app'] == 'web'", true),
        ("has(object.metadata.annotations)", false),
        (
            "request.kind.kind == 'Pod' && request.operation == 'CREATE' && oldObject == null",
            true,
        ),
        (
            "object.spec.containers.all(c, c.image.startsWith('registry.example/'))",
            false,
        ),
        ("size(object.spec.containers) % 2 == 0", false),
        (
            "object.spec.containers[0].image.find('^[a-z]+$') == 'nginx'",
            true,
        ),
        (
            "!has(request.object) && request.namespace == object.metadata.namespace",
            true,
        ),
    ] {
        let found = check(&format!(
            "a: {{ module: no-pods, matchConditions: [{{ name: x, expression: \"{expression}\" }}] }}"
        ));
        assert_eq!(
            found.expect("a report").len(),
            usize::from(is_asked),
            "{expression}"
        );
    }
}

#[test]
fn a_policy_only_counts_where_its_rules_match() {
    let folder = folder(
        "a: { module: no-pods, matchConditions: [{ name: x, expression: 'object.spec.containers.size() > 0' }] }\n\
         b: { expression: '!one()', message: never, policies: { one: { module: no-pods } } }\n",
    );
    fs::write(
        folder.path().join("pod.yaml"),
        "apiVersion: v1\nkind: ConfigMap\nmetadata: { name: a }\n",
    )
    .expect("a file");
    let (code, output) = quorate(
        &folder,
        &[
            "check",
            "--policies",
            "policies.yml",
            "--policy-modules",
            ".",
            "pod.yaml",
        ],
    );
    assert!(
        code == 0 && output.contains("1 object: "),
        "{code}: {output}"
    );
}

#[test]
fn a_condition_without_a_value_only_matters_if_all_others_hold() {
    let folder = |other: &str| {
        let conditions = format!(
            "[{{ name: who, expression: \"authorizer.group('').resource('pods').check('get').allowed()\" }}, \
             {{ name: other, expression: '{other}' }}]"
        );
        folder(&format!(
            "a: {{ module: no-pods, matchConditions: {conditions} }}"
        ))
    };
    for (other, code, text) in [
        (
            "true",
            2,
            "a could not check this object: its matchCondition who: ",
        ),
        (
            "true' }], failurePolicy: Ignore, x: [{ a: '",
            0,
            "1 object: ",
        ),
        ("false", 0, "1 object: "),
    ] {
        let (found, output) = quorate(
            &folder(other),
            &[
                "check",
                "--policies",
                "policies.yml",
                "--policy-modules",
                ".",
                "pod.yaml",
            ],
        );
        assert!(found == code && output.contains(text), "{found}: {output}");
    }
}

#[test]
fn cases_test_a_policy() {
    let folder = folder("");
    let case = |name: &str, header: &str| {
        fs::write(
            folder.path().join("cases").join(name),
            format!("{header}\n---\n{POD}"),
        )
        .expect("a case");
    };
    fs::create_dir(folder.path().join("cases")).expect("a folder");
    case("denied.yaml", "{ expect: deny, says: [use a Deployment] }");
    assert_eq!(
        quorate(&folder, &["test", "no-pods.wasm", "cases"]),
        (0, "1 passed, 0 failed\n".to_owned())
    );

    case("accepted.yaml", "expect: accept");
    let expected = "cases/accepted.yaml: failed\n  expected accept, but the policy denies it: use a Deployment\n1 passed, 1 failed\n";
    assert_eq!(
        quorate(&folder, &["test", "no-pods.wasm", "cases"]),
        (1, expected.to_owned())
    );

    case("accepted.yaml", "{ expect: deny, settings: [a] }");
    let (code, output) = quorate(&folder, &["test", "no-pods.wasm", "cases"]);
    assert!(
        code == 1 && output.contains("settings must be a mapping"),
        "{code}: {output}"
    );

    case("wrong.yaml", "expected: accept");
    let (code, output) = quorate(&folder, &["test", "no-pods.wasm", "cases"]);
    assert!(
        code == 2
            && output.contains("cases/wrong.yaml: header: expected: unknown field `expected`"),
        "{code}: {output}"
    );
    let (code, output) = quorate(&folder, &["test", "no-pods.wasm", "nowhere"]);
    assert!(code == 2 && output.contains("nowhere"), "{code}: {output}");
}

/// Runs the command in the folder, and returns its exit code and all that it prints.
fn quorate(folder: &TempDir, arguments: &[&str]) -> (i32, String) {
    let output = command(folder.path(), arguments).output().expect("quorate");
    let text = String::from_utf8_lossy(&output.stdout) + String::from_utf8_lossy(&output.stderr);
    (output.status.code().unwrap_or(-1), text.into_owned())
}

#[test]
fn a_policy_that_cannot_run_is_an_error_with_its_name() {
    for (policies, reason) in [
        (
            "a: { module: 'registry://ghcr.io/x/missing:v1' }",
            "policy a: cannot read its module ./missing.wasm",
        ),
        (
            "a: { module: no-pods, matchConditions: [{ name: x, expression: 'true &&' }] }",
            "policy a: its matchCondition x: ",
        ),
        (
            "a: { module: no-pods, matchConditions: [{ name: x, expression: 'object.?spec.hasValue()' }] }",
            "policy a: its matchCondition x: ",
        ),
        (
            "a: { module: no-pods, hostCapabilities: [kubernets/x] }",
            "policy a: invalid pattern",
        ),
        ("a: 5", "policies.yml:1:1: no policy"),
    ] {
        let error = check(policies).expect_err("an error");
        assert!(error.contains(reason), "{error}");
    }
}
