//! Tests host calls with a small cluster: the order of the checks, the texts, and the form of the answers.

use std::sync::Arc;

use cluster::Cluster;
use corpus::Kinds;
use serde_json::{Value, json};

use crate::calls::{CallError, Host};
use crate::grants::Grants;

const BUDGET: (&str, &str) = ("policy/v1", "PodDisruptionBudget");

fn host(grants: Grants) -> Host {
    let objects = [
        json!({"apiVersion": "policy/v1beta1", "kind": "PodDisruptionBudget",
            "metadata": {"name": "old", "namespace": "a", "labels": {"app": "x"}}, "spec": {"minAvailable": 1, "selector": {}}}),
        json!({"apiVersion": "policy/v1", "kind": "PodDisruptionBudget", "metadata": {"name": "new", "namespace": "a",
            "managedFields": [{"manager": "m"}],
            "annotations": {"kubectl.kubernetes.io/last-applied-configuration": "{}", "note": "1"}},
            "spec": {"maxUnavailable": 1, "selector": {"matchLabels": {"app.kubernetes.io/name": "x"}}},
            "status": {"currentHealthy": 3}}),
        json!({"apiVersion": "policy/v1", "kind": "PodDisruptionBudget", "metadata": {"name": "here"}, "spec": {}}),
        json!({"apiVersion": "v1", "kind": "Node", "metadata": {"name": "n1", "labels": {"zone": "z"}}}),
        json!({"apiVersion": "e.com/v1", "kind": "Zoo", "metadata": {"name": "z", "namespace": "a"}, "spec": {"n": 1}}),
        json!({"apiVersion": "autoscaling/v1", "kind": "HorizontalPodAutoscaler", "metadata": {"name": "h", "namespace": "a"},
            "spec": {"minReplicas": 2, "maxReplicas": 4, "targetCPUUtilizationPercentage": 70}}),
    ];
    let cluster = Cluster::new(objects.into_iter().map(Arc::new));
    Host::new(Arc::new(cluster), grants)
}

fn granted() -> Grants {
    let kinds = [
        BUDGET,
        ("v1", "Node"),
        ("v1", "Secret"),
        ("e.com/v1", "Zoo"),
        ("e.com/v1", "Gone"),
        ("policy/v1beta1", "PodDisruptionBudget"),
        ("autoscaling/v1", "HorizontalPodAutoscaler"),
        ("autoscaling/v2", "HorizontalPodAutoscaler"),
    ];
    Grants::cluster_wide(
        kinds
            .map(|(version, kind)| (version.to_owned(), kind.to_owned()))
            .into(),
    )
}

fn call_as(grants: Grants, operation: &str, payload: &Value) -> Result<Value, String> {
    let payload = serde_json::to_vec(payload).unwrap();
    let answer = host(grants)
        .call("kubewarden", "kubernetes", operation, &payload)
        .map_err(|e| e.to_string())?;
    Ok(serde_json::from_slice(&answer).unwrap())
}

fn call(operation: &str, payload: &Value) -> Result<Value, String> {
    call_as(granted(), operation, payload)
}

fn list((api_version, kind): (&str, &str), namespace: &str) -> Result<Value, String> {
    // The SDK writes every absent option as null.
    let payload = json!({"api_version": api_version, "kind": kind, "namespace": namespace, "label_selector": null,
        "field_selector": null, "field_masks": null});
    call("list_resources_by_namespace", &payload)
}

fn get(av: &str, kind: &str, namespace: Option<&str>, name: &str) -> Result<Value, String> {
    let payload = json!({"api_version": av, "kind": kind, "name": name, "namespace": namespace, "disable_cache": false});
    call("get_resource", &payload)
}

fn names(list: &Value) -> Vec<&str> {
    let items = list["items"].as_array().unwrap().iter();
    items
        .filter_map(|it| it["metadata"]["name"].as_str())
        .collect()
}

#[test]
fn checks_come_in_the_hosts_order_with_the_hosts_texts() {
    let (none, all) = (
        host(Grants::default()),
        host(Grants::cluster_wide(Kinds::new())),
    );
    let error = none.call("other", "nonsense", "x", b"{").unwrap_err();
    assert_eq!(error.to_string(), "unknown binding: other");

    let told = |host: &Host, path: &str, payload: &str| {
        let (namespace, operation) = path.split_once('/').unwrap();
        let answer = host.call("kubewarden", namespace, operation, payload.as_bytes());
        answer.unwrap_err().to_string()
    };
    for path in ["nonsense/x", "kubernetes/list_resources_by_namespace"] {
        let denied = format!(
            "Policy has not been granted access to the '{path}' host capability. The violation has been reported."
        );
        assert_eq!(told(&none, path, "{"), denied);
    }
    assert_eq!(told(&all, "nonsense/x", "{"), "unknown namespace: nonsense");
    for path in ["kubernetes/v9/x", "oci/v9/x", "net/v9/x", "crypto/v9/x"] {
        assert_eq!(told(&all, path, "{"), "unknown operation: v9/x");
    }
    assert_eq!(
        told(&none, "tracing/shout", "{"),
        "unknown operation: shout"
    );
    let payload = r#"{"api_version":"v1","kind":"Pod","name":"p"}"#;
    assert_eq!(
        told(&all, "kubernetes/get_resource", payload),
        "missing field `disable_cache` at line 1 column 44"
    );
    let payload = r#"{"api_version":"policy/v1","kind":"PodDisruptionBudget","namespace":"a"}"#;
    assert_eq!(
        told(&all, "kubernetes/list_resources_by_namespace", payload),
        "Policy has not been granted access to Kubernetes policy/v1/PodDisruptionBudget resources. The violation has been reported."
    );
}

#[test]
fn every_look_up_needs_the_grant_for_its_kind() {
    let none = Grants::cluster_wide(Kinds::new());
    let payload = json!({"api_version": "v1", "kind": "Node", "name": "n1", "namespace": "a", "disable_cache": true});
    for operation in [
        "list_resources_by_namespace",
        "list_resources_all",
        "get_resource",
    ] {
        assert_eq!(
            call_as(none.clone(), operation, &payload).unwrap_err(),
            "Policy has not been granted access to Kubernetes v1/Node resources. The violation has been reported."
        );
    }
}

#[test]
fn lists_have_the_hosts_shape_and_cleaned_metadata() {
    let list = list(BUDGET, "a").unwrap();
    let nothing = json!({"matchExpressions": [
        {"key": "pdb.kubernetes.io/deprecated-v1beta1-empty-selector-match", "operator": "Exists"}]});
    let wanted = json!({"apiVersion": "policy/v1", "kind": "PodDisruptionBudgetList", "metadata": {}, "items": [
        {"metadata": {"name": "new", "namespace": "a", "managedFields": [], "annotations": {"note": "1"}},
            "spec": {"maxUnavailable": 1, "selector": {"matchLabels": {"app.kubernetes.io/name": "x"}}},
            "status": {"currentHealthy": 3}},
        {"metadata": {"name": "old", "namespace": "a", "labels": {"app": "x"}, "managedFields": [], "annotations": {}},
            "spec": {"minAvailable": 1, "selector": nothing}},
    ]});
    assert_eq!(list, wanted);
}

#[test]
fn lists_of_all_namespaces_hold_all_and_absent_options_may_be_left_out() {
    let everywhere = |(api_version, kind)| {
        let payload = json!({"api_version": api_version, "kind": kind});
        call("list_resources_all", &payload).unwrap()
    };
    let all = everywhere(BUDGET);
    assert_eq!(names(&all), ["new", "old", "here"]);
    assert_eq!(all["items"][2]["metadata"]["namespace"], "default");
    let nodes = everywhere(("v1", "Node"));
    assert_eq!(nodes["kind"], "NodeList");
    assert_eq!(names(&nodes), ["n1"]);
    assert_eq!(nodes["items"][0]["metadata"].get("namespace"), None);
    assert_eq!(names(&list(BUDGET, "default").unwrap()), ["here"]);
    // A kind that is served, but has no objects, gives an empty list and no error.
    let secrets = list(("v1", "Secret"), "a").unwrap();
    assert_eq!(
        secrets,
        json!({"apiVersion": "v1", "kind": "SecretList", "metadata": {}, "items": []})
    );
}

#[test]
fn selectors_choose_and_masks_prune() {
    let list_with = |option: &str, value: Value| {
        let payload =
            json!({"api_version": BUDGET.0, "kind": BUDGET.1, "namespace": "a", option: value});
        call("list_resources_by_namespace", &payload)
    };
    let chosen = |option, text: &str| names(&list_with(option, text.into()).unwrap()).join(" ");
    assert_eq!(chosen("label_selector", "app in (x,y)"), "old");
    assert_eq!(chosen("label_selector", "!app"), "new");
    assert_eq!(chosen("field_selector", "metadata.name=new"), "new");
    assert_eq!(chosen("field_selector", "metadata.namespace!=a"), "");
    let masks = json!(["spec.selector.matchLabels", "metadata.name"]);
    let pruned = list_with("field_masks", masks).unwrap();
    assert_eq!(
        pruned["items"][0]["spec"],
        json!({"selector": {"matchLabels": {"app.kubernetes.io/name": "x"}}})
    );
    assert_eq!(pruned["items"][0].get("status"), None);
    assert_eq!(
        pruned["items"][0]["metadata"]["annotations"],
        json!({"note": "1"})
    );
    assert_eq!(pruned["items"][1]["spec"], json!({"selector": {}}));
    assert_eq!(list_with("field_masks", json!([])), list(BUDGET, "a"));
    let told = list_with("label_selector", json!("a in b")).unwrap_err();
    assert_eq!(
        told,
        "Callback evaluation failure: unable to parse requirement: \"a in b\""
    );
    let told = list_with("field_selector", json!("spec.x=1")).unwrap_err();
    assert!(
        told.starts_with("Callback evaluation failure: field label not supported: spec.x"),
        "{told}"
    );
}

#[test]
fn a_look_up_by_name_shows_the_object_as_it_is() {
    let new = get(BUDGET.0, BUDGET.1, Some("a"), "new").unwrap();
    assert_eq!(
        (&new["apiVersion"], &new["kind"]),
        (&json!("policy/v1"), &json!("PodDisruptionBudget"))
    );
    assert_eq!(new["metadata"]["managedFields"], json!([{"manager": "m"}]));
    assert!(
        new["metadata"]["annotations"]
            .get("kubectl.kubernetes.io/last-applied-configuration")
            .is_some()
    );
    let here = get(BUDGET.0, BUDGET.1, Some("default"), "here").unwrap();
    assert_eq!(
        here["metadata"],
        json!({"name": "here", "namespace": "default"})
    );
    // For a cluster-wide kind, the namespace is ignored.
    assert_eq!(
        get("v1", "Node", Some("a"), "n1").unwrap()["metadata"]["name"],
        "n1"
    );
    let mut payload = json!({"api_version": BUDGET.0, "kind": BUDGET.1, "name": "new", "namespace": "a", "disable_cache": true});
    payload["field_masks"] = json!(["spec.maxUnavailable"]);
    let masked = call("get_resource", &payload).unwrap();
    assert_eq!(
        (&masked["spec"], masked.get("status")),
        (&json!({"maxUnavailable": 1}), None)
    );
}

#[test]
fn what_is_not_there_is_told_in_the_hosts_words() {
    assert_eq!(
        get(BUDGET.0, BUDGET.1, Some("a"), "x").unwrap_err(),
        "Callback evaluation failure: Cannot find policy/v1/PodDisruptionBudget named 'x' inside of namespace 'Some(\"a\")'"
    );
    assert_eq!(
        get("v1", "Node", None, "x").unwrap_err(),
        "Callback evaluation failure: Cannot find v1/Node named 'x' inside of namespace 'None'"
    );
    assert_eq!(
        get(BUDGET.0, BUDGET.1, None, "new").unwrap_err(),
        "Callback evaluation failure: Resource policy/v1/PodDisruptionBudget is namespaced, but no namespace was provided"
    );
    assert_eq!(
        list(("v1", "Node"), "a").unwrap_err(),
        "Callback evaluation failure: resource v1/Node is cluster wide. Cannot search for it inside of a namespace"
    );
    for (api_version, kind) in [
        ("e.com/v1", "Gone"),
        ("policy/v1beta1", "PodDisruptionBudget"),
    ] {
        let text =
            format!("Callback evaluation failure: Cannot find resource {api_version}/{kind}");
        assert_eq!(list((api_version, kind), "a").unwrap_err(), text);
        assert_eq!(get(api_version, kind, Some("a"), "x").unwrap_err(), text);
    }
}

#[test]
fn custom_resources_keep_their_type_in_lists() {
    let zoos = list(("e.com/v1", "Zoo"), "a").unwrap();
    assert_eq!(zoos["kind"], "ZooList");
    assert_eq!(
        (&zoos["items"][0]["apiVersion"], &zoos["items"][0]["kind"]),
        (&json!("e.com/v1"), &json!("Zoo"))
    );
}

#[test]
fn objects_are_shown_in_the_version_that_is_asked_for() {
    for (version, field) in [("v1", "targetCPUUtilizationPercentage"), ("v2", "metrics")] {
        let api_version = format!("autoscaling/{version}");
        let found = get(&api_version, "HorizontalPodAutoscaler", Some("a"), "h").unwrap();
        assert_eq!(found["apiVersion"], *api_version);
        assert!(found["spec"].get(field).is_some(), "{found}");
        let listed = list((&api_version, "HorizontalPodAutoscaler"), "a").unwrap();
        assert!(listed["items"][0]["spec"].get(field).is_some(), "{listed}");
        assert_eq!(listed["items"][0]["spec"]["minReplicas"], 2);
    }
}

#[test]
fn a_case_says_what_a_user_may_do() {
    let review = json!({"subject_access_review": {"user": "jane"}, "disable_cache": false});
    for allowed in [true, false] {
        let host = Host {
            is_authorized: Some(allowed),
            ..host(granted())
        };
        let answer = host.call(
            "kubewarden",
            "kubernetes",
            "can_i",
            review.to_string().as_bytes(),
        );
        let answer: Value = serde_json::from_slice(&answer.unwrap()).unwrap();
        assert_eq!(answer, json!({ "allowed": allowed }));
    }
}

#[test]
fn what_an_offline_check_cannot_know_is_an_error() {
    let host = host(granted());
    let told = |namespace: &str, operation: &str, payload: &Value| {
        let payload = serde_json::to_vec(payload).unwrap();
        host.call("kubewarden", namespace, operation, &payload)
            .unwrap_err()
            .to_string()
    };
    let review = json!({"subject_access_review": {"groups": null, "user": "jane", "resource_attributes":
        {"verb": "get", "resource": "pods"}}, "disable_cache": false});
    assert_eq!(
        told("kubernetes", "can_i", &review),
        "Callback evaluation failure: kubernetes/can_i cannot be answered offline: there is no API server to ask what \"jane\" may do"
    );
    for (namespace, operation) in [
        ("oci", "v1/manifest_digest"),
        ("net", "v1/dns_lookup_host"),
        ("crypto", "v1/is_certificate_trusted"),
    ] {
        assert_eq!(
            told(namespace, operation, &json!("x")),
            format!(
                "Callback evaluation failure: {namespace}/{operation} cannot be answered offline: this host opens no connection"
            )
        );
    }
}

#[test]
fn logging_needs_no_grant_and_never_fails() {
    let host = host(Grants::default());
    for payload in [
        r#"{"level":"INFO","message":"hello","line":7}"#,
        "not json",
        "",
    ] {
        assert!(
            host.call("kubewarden", "tracing", "log", payload.as_bytes())
                .unwrap()
                .is_empty()
        );
    }
}

#[test]
fn hostile_payloads_are_refused_and_nothing_else() {
    let host = host(granted());
    let deep = "[".repeat(100_000);
    let long_mask = format!(
        r#"{{"api_version":"policy/v1","kind":"PodDisruptionBudget","namespace":"a","field_masks":["{}"]}}"#,
        "x.".repeat(100_000)
    );
    for payload in ["", "null", "[]", "{}", "\u{0}", &deep] {
        for operation in [
            "list_resources_by_namespace",
            "list_resources_all",
            "get_resource",
            "can_i",
        ] {
            let answer = host.call("kubewarden", "kubernetes", operation, payload.as_bytes());
            assert!(
                matches!(answer, Err(CallError::Payload(_))),
                "{operation} {payload:.9}"
            );
        }
    }
    let answer = host
        .call(
            "kubewarden",
            "kubernetes",
            "list_resources_by_namespace",
            long_mask.as_bytes(),
        )
        .unwrap();
    let list: Value = serde_json::from_slice(&answer).unwrap();
    assert_eq!(list["items"][0].get("spec"), None);
}
