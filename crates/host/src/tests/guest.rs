//! Tests which requests a policy gets, and the effect of its metadata.

use std::sync::Arc;

use cluster::Cluster;
use serde_json::{Map, Value, json};

use crate::engine::{Engine, Limits};
use crate::error::Error;
use crate::guest::{Guest, ValidationResponse};

/// Returns a module that responds with `before`, the payload, and `after`.
fn policy(metadata: &Value, before: &str, after: &str) -> Vec<u8> {
    let escaped = |text: &str| text.replace('"', "\\\"");
    let (length, end) = (before.len(), after.len());
    let text = format!(
        r#"(module
             (@custom "io.kubewarden.metadata" "{}")
             (import "wapc" "__guest_request" (func $request (param i32 i32)))
             (import "wapc" "__guest_response" (func $respond (param i32 i32)))
             (memory (export "memory") 1)
             (data (i32.const 0) "{}") (data $after "{}")
             (func (export "__guest_call") (param $operation i32) (param $payload i32) (result i32)
               (call $request (i32.const 60000) (i32.const {length}))
               (memory.init $after (i32.add (i32.const {length}) (local.get $payload)) (i32.const 0) (i32.const {end}))
               (call $respond (i32.const 0) (i32.add (i32.const {length}) (i32.add (local.get $payload) (i32.const {end}))))
               (i32.const 1)))"#,
        escaped(&metadata.to_string()),
        escaped(before),
        escaped(after)
    );
    wat::parse_str(text).expect("valid text")
}

/// Returns the metadata of a policy that validates autoscalers in the first version of their API.
fn metadata() -> Value {
    json!({"protocolVersion": "v1", "mutating": false, "rules": [{"apiGroups": ["autoscaling"], "apiVersions": ["v1"],
        "resources": ["horizontalpodautoscalers"], "operations": ["CREATE"]}]})
}

fn load(wasm: &[u8], settings: &Value) -> Result<Guest, Error> {
    let settings: Map<String, Value> = settings.as_object().expect("an object").clone();
    Guest::load(&Engine::new(Limits::default()), wasm)?.with_settings(settings)
}

fn refusal(wasm: &[u8]) -> String {
    load(wasm, &json!({})).err().expect("an error").to_string()
}

fn validate(policy: &Guest, object: &Value) -> Result<Option<ValidationResponse>, Error> {
    let cluster = Arc::new(Cluster::new([]));
    let request = policy.request(object, &cluster)?;
    request
        .map(|request| policy.validate(&request, &cluster))
        .transpose()
}

#[test]
fn a_policy_sees_requests_that_its_rules_match_in_the_version_that_they_name() {
    let settings = json!({"limit": 3});
    let wasm = policy(
        &metadata(),
        r#"{"valid": true, "accepted": true, "mutated_object": "#,
        "}",
    );
    let policy = load(&wasm, &settings).unwrap();
    assert_eq!(
        validate(
            &policy,
            &json!({"apiVersion": "v1", "kind": "Pod", "metadata": {"name": "web"}})
        )
        .unwrap(),
        None
    );

    let scaler = json!({"apiVersion": "autoscaling/v2", "kind": "HorizontalPodAutoscaler", "metadata": {"name": "web"}});
    let response = validate(&policy, &scaler).unwrap().unwrap();
    let payload = response.mutated_object.unwrap();
    assert_eq!(payload["settings"], settings);
    assert_eq!(payload["request"]["operation"], "CREATE");
    assert_eq!(payload["request"]["namespace"], "default");
    assert_eq!(payload["request"]["object"]["apiVersion"], "autoscaling/v1");
}

#[test]
fn responses_are_read_as_the_policy_server_reads_them() {
    let scaler = json!({"apiVersion": "autoscaling/v1", "kind": "HorizontalPodAutoscaler", "metadata": {"name": "web"}});
    let respond = |response: &str| {
        // The payload follows `"payload":`, so it is a field that the host ignores.
        let before = format!(r#"{{"valid": true, {response} "payload": "#);
        validate(
            &load(&policy(&metadata(), &before, "}"), &json!({})).unwrap(),
            &scaler,
        )
    };
    let short = respond(r#""accepted": true,"#).unwrap().unwrap();
    assert_eq!(
        short,
        respond(r#""accepted": true, "message": null, "code": null, "warnings": null,"#)
            .unwrap()
            .unwrap()
    );
    let full = r#""accepted": false, "message": "no", "code": 403, "audit_annotations": {"k": "v"}, "warnings": ["w"],"#;
    let full = respond(full).unwrap().unwrap();
    assert_eq!(
        (full.accepted, full.message.as_deref(), full.code),
        (false, Some("no"), Some(403))
    );
    assert_eq!(
        (
            &full.audit_annotations.unwrap()["k"][..],
            &full.warnings.unwrap()[..]
        ),
        ("v", &["w".to_owned()][..])
    );
    for response in [
        "",
        r#""accepted": "yes","#,
        r#""accepted": true, "code": 70000,"#,
    ] {
        assert!(
            matches!(respond(response), Err(Error::Response(_))),
            "{response}"
        );
    }
}

#[test]
fn a_policy_that_cannot_be_used_is_refused_with_a_reason() {
    let rejects = policy(
        &metadata(),
        r#"{"valid": false, "message": "unknown key", "payload": "#,
        "}",
    );
    assert_eq!(
        refusal(&rejects),
        "the policy rejects its settings: unknown key"
    );
    let mut raw = metadata();
    raw["policyType"] = json!("raw");
    assert!(refusal(&policy(&raw, "", "")).contains("raw policy"));
    assert!(refusal(&policy(&json!({"rules": 5}), "", "")).contains("io.kubewarden.metadata"));
    assert!(refusal(&wat::parse_str("(module)").unwrap()).contains("no Kubewarden metadata"));
    assert!(refusal(b"apiVersion: v1").contains("not a WebAssembly module"));
}

#[test]
fn objects_that_no_api_server_reads_are_errors() {
    let policy = load(
        &policy(&metadata(), r#"{"valid": true, "payload": "#, "}"),
        &json!({}),
    )
    .unwrap();
    assert!(matches!(
        validate(&policy, &json!({"kind": "Pod"})),
        Err(Error::Request(_))
    ));
}
