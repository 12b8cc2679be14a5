//! The kit's questions to the host, and its use of the answers.

use policy::cluster::{AUTOSCALERS, DEPLOYMENTS, DISRUPTION_BUDGETS, PODS, STATEFUL_SETS};
use serde_json::json;

use crate::ask::{Ask, annotated, being_deleted, budget, set};
use crate::host::FakeHost;

/// Returns the creation of a StatefulSet for which the probe looks up the budgets.
fn with_budgets() -> Ask {
    Ask::create(&annotated(set(3), "probe/budgets", ""))
}

/// Returns the creation of a StatefulSet for which the probe looks up the `ConfigMap` named `c`.
fn with_config() -> Ask {
    Ask::create(&annotated(set(3), "probe/config", "c"))
}

#[test]
fn a_list_is_of_one_namespace_with_the_mask_of_its_kind() {
    let host = FakeHost::default();
    assert!(with_budgets().answer_in(&host).is_silent());
    let question = json!({
        "api_version": "policy/v1", "kind": "PodDisruptionBudget", "namespace": "a",
        "label_selector": null, "field_selector": null, "field_masks": ["spec"],
    });
    assert_eq!(
        host.calls(),
        [("list_resources_by_namespace".to_owned(), question)]
    );
    for listed in [
        DISRUPTION_BUDGETS,
        STATEFUL_SETS,
        DEPLOYMENTS,
        PODS,
        AUTOSCALERS,
    ] {
        assert!(listed.mask.is_sorted(), "the host sorts them: {listed:?}");
    }
}

#[test]
fn one_list_of_the_cluster_takes_the_place_of_one_for_each_namespace() {
    let of = |namespace: &str, mut budget: serde_json::Value| {
        budget["metadata"]["namespace"] = namespace.into();
        budget
    };
    let host = FakeHost::default()
        .with(of("a", budget("near", 1)))
        .with(of("b", budget("far", 1)));
    assert_eq!(
        with_budgets()
            .set("lookUps", "cluster")
            .answer_in(&host)
            .notes(),
        ["budget near: 1"]
    );
    let question = json!({
        "api_version": "policy/v1", "kind": "PodDisruptionBudget",
        "label_selector": null, "field_selector": null, "field_masks": ["spec"],
    });
    assert_eq!(host.calls(), [("list_resources_all".to_owned(), question)]);
}

#[test]
fn each_question_is_asked_once() {
    let host = FakeHost::default().with(budget("one", 1));
    let object = |count| {
        let object = annotated(annotated(set(count), "probe/budgets", ""), "probe/sets", "");
        annotated(object, "probe/config", "c")
    };
    // The policy judges three states: the new one, the old one and the mutated one.
    let answer = Ask::update(&object(8), &object(9))
        .set("mutate", true)
        .answer_in(&host);
    assert!(answer.mutated_object.is_some());
    assert_eq!(answer.codes(), ["warning no-config"]);
    let calls = host.calls();
    let kinds: Vec<_> = calls
        .iter()
        .map(|(_, payload)| payload["kind"].as_str().unwrap())
        .collect();
    assert_eq!(kinds, ["PodDisruptionBudget", "StatefulSet", "ConfigMap"]);
}

#[test]
fn if_a_look_up_fails_the_object_is_accepted_with_a_warning() {
    let refusal = "Host error: Policy has not been granted access to Kubernetes policy/v1/PodDisruptionBudget resources.";
    let malformed = r#"{ "items": [{ "spec": { "minAvailable": { "a": 1 } } }] }"#;
    for (answer, problem) in [
        (
            Err(refusal),
            "this policy may not look up policy/v1 PodDisruptionBudget; grant it: add the kind to contextAwareResources of the \
             policy, and set hostCapabilities: [\"kubernetes/*\"] in the policies.yml of the policy-server",
        ),
        (
            Err("no\nconnection"),
            "policy/v1 PodDisruptionBudget cannot be looked up: no connection",
        ),
        (
            Ok("{"),
            "policy/v1 PodDisruptionBudget cannot be looked up: the answer cannot be read: EOF while parsing an object at line 1 column 1",
        ),
        (
            Ok("[]"),
            "policy/v1 PodDisruptionBudget cannot be looked up: the answer has no items",
        ),
        (
            Ok(r#"{ "items": {} }"#),
            "policy/v1 PodDisruptionBudget cannot be looked up: the answer has no items",
        ),
        (
            Ok(r#"{ "items": [1] }"#),
            "another object of the namespace cannot be read: <object>: Invalid value: 1: must be an object",
        ),
        (
            Ok(malformed),
            "another object of the namespace cannot be read: spec.minAvailable: Invalid value: {...}: must be a whole number",
        ),
    ] {
        let answer = with_budgets().answer_in(&FakeHost::answering("PodDisruptionBudget", answer));
        assert!(answer.accepted && answer.codes().is_empty(), "{answer:?}");
        assert_eq!(
            answer.warnings,
            [format!("probe could not check this object: {problem}")]
        );
        assert_eq!(answer.code, Some(500), "it fires the alert");
    }
}

#[test]
fn an_unknown_kind_is_not_an_absent_object() {
    assert_eq!(with_config().answer().codes(), ["error no-config"]);
    let unknown = "Host error: Callback evaluation failure: Cannot find resource v1/ConfigMap";
    let answer = with_config().answer_in(&FakeHost::answering("ConfigMap", Err(unknown)));
    assert!(
        answer.codes().is_empty() && answer.warnings[0].contains("Cannot find resource"),
        "{answer:?}"
    );
}

#[test]
fn the_rule_sees_the_judged_object_in_its_new_state() {
    let new = annotated(budget("mine", 2), "probe/budgets", "");
    let host = FakeHost::default()
        .with(budget("mine", 1))
        .with(budget("other", 1));
    for (ask, notes) in [
        (
            Ask::create(&new),
            &["budget other: 1", "budget mine: 2"][..],
        ),
        (
            Ask::update(&budget("mine", 1), &new),
            &["budget other: 1", "budget mine: 2"],
        ),
        (Ask::delete(&new), &["budget other: 1"]),
        (Ask::delete(&new).field("name", ""), &["budget other: 1"]),
        (with_budgets(), &["budget mine: 1", "budget other: 1"]),
    ] {
        assert_eq!(ask.answer_in(&host).notes(), notes);
    }
    assert_eq!(
        Ask::create(&new).answer().notes(),
        ["budget mine: 2"],
        "the cluster does not have it yet"
    );

    let config = |value: &str| {
        let object = json!({ "apiVersion": "v1", "kind": "ConfigMap", "metadata": { "name": "c" }, "data": { "value": value } });
        annotated(object, "probe/config", "c")
    };
    let host = FakeHost::default().with(config("old"));
    assert_eq!(
        Ask::update(&config("old"), &config("new"))
            .answer_in(&host)
            .notes(),
        ["config: new"]
    );
    assert_eq!(with_config().answer_in(&host).notes(), ["config: old"]);
    assert_eq!(host.calls().len(), 1, "the request has the new object");
}

#[test]
fn objects_that_are_being_deleted_are_not_listed() {
    let host = FakeHost::default()
        .with(being_deleted(budget("old", 1)))
        .with(budget("new", 1));
    assert_eq!(with_budgets().answer_in(&host).notes(), ["budget new: 1"]);
}
