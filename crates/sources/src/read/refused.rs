//! Faults for which the API server refuses an object.
//!
//! The checker reports them, and judges the rest of the object as if they were corrected. Otherwise, one fault would cause other findings
//! that vanish with it.

use cluster::resources::{misplaced, similar_kind};
use serde_json::{Value, json};
use workload::Node;
use workload::edit::one_line_yaml;
use workload::selector::{Answer, Labels, Operator, Requirement, Selector};

use crate::model::json::{group, mapping, text_of};

/// A fault for which the API server refuses an object.
#[derive(Debug, PartialEq, Eq)]
pub(crate) struct Refusal {
    pub(crate) code: &'static str,
    /// The field, as a JSON Pointer.
    pub(crate) path: &'static str,
    pub(crate) message: String,
    pub(crate) advice: String,
}

/// Returns whether an object has one of the kinds of `apps` that own pods.
pub(crate) fn is_workload(object: &Value) -> bool {
    ["DaemonSet", "Deployment", "ReplicaSet", "StatefulSet"].contains(&text_of(object, "kind"))
}

fn has_name(object: &Value) -> bool {
    let is_set = |field| !text_of(&object["metadata"], field).is_empty();
    is_set("name") || is_set("generateName")
}

/// Corrects a misspelt kind, and the API version of a built-in kind that its group does not have.
pub(crate) fn correct_type(object: &mut Value) -> Vec<Refusal> {
    let refusals = [correct_kind(object), correct_api_version(object)];
    refusals.into_iter().flatten().collect()
}

/// Corrects a misspelt kind.
fn correct_kind(object: &mut Value) -> Option<Refusal> {
    let (api_version, kind) = (object["apiVersion"].as_str()?, object["kind"].as_str()?);
    let right = similar_kind(api_version, kind)?;
    let refusal = Refusal {
        code: "unknown-kind",
        path: "/kind",
        message: format!("Kubernetes has no kind {kind} in {api_version}"),
        advice: format!("use kind: {right}"),
    };
    object["kind"] = right.into();
    Some(refusal)
}

/// Corrects the API version of a built-in kind, if its group does not have the kind.
fn correct_api_version(object: &mut Value) -> Option<Refusal> {
    let (api_version, kind) = (object["apiVersion"].as_str()?, object["kind"].as_str()?);
    let right = misplaced(api_version, kind)?.api_version();
    let refusal = Refusal {
        code: "unknown-api-version",
        path: "/apiVersion",
        message: format!("Kubernetes has no {kind} in {api_version}"),
        advice: format!("use apiVersion: {right}"),
    };
    object["apiVersion"] = right.into();
    Some(refusal)
}

/// Returns the fault of a workload without a name.
pub(crate) fn without_name(object: &Value) -> Option<Refusal> {
    (is_workload(object) && group(object) == "apps" && !has_name(object)).then(|| Refusal {
        code: "missing-name",
        path: "/metadata",
        message: format!("the {} has no name", text_of(object, "kind")),
        advice: "set metadata.name".to_owned(),
    })
}

/// Returns a fault of a budget in the fields that no policy reads.
///
/// Source: `ValidatePodDisruptionBudgetSpec` in `pkg/apis/policy/validation`, and the checks of all metadata in `rest.BeforeCreate`.
pub(crate) fn of_budget(object: &Value) -> Option<Refusal> {
    if object["kind"] != "PodDisruptionBudget" || object["apiVersion"] != "policy/v1" {
        return None;
    }
    // A deployer or a script may still replace a variable.
    let is_final = |value: &Value| {
        let text = value.to_string();
        !text.contains(['$', '<', '%']) && !text.contains("{{") && !text.contains("null")
    };
    let policy = &object["spec"]["unhealthyPodEvictionPolicy"];
    // A selector has the same rules for keys and values.
    let labels = &object["metadata"]["labels"];
    let selector = json!({ "matchLabels": labels });

    let refusal = |path, message: &str, advice: &str| Refusal {
        code: "refused-budget",
        path,
        message: message.to_owned(),
        advice: advice.to_owned(),
    };
    if !has_name(object) {
        let message = "the PodDisruptionBudget has no name";
        return Some(refusal("/metadata", message, "set metadata.name"));
    }
    if let Err(error) = Selector::read(&Node::root(&selector))
        && is_final(labels)
    {
        let message = format!("an entry of metadata.labels {}", error.problem);
        return Some(refusal("/metadata/labels", &message, "correct the label"));
    }
    (is_final(policy) && policy != "AlwaysAllow" && policy != "IfHealthyBudget").then(|| {
        refusal(
            "/spec/unhealthyPodEvictionPolicy",
            "Kubernetes has no such unhealthyPodEvictionPolicy",
            "use AlwaysAllow or IfHealthyBudget",
        )
    })
}

/// Gives a workload the selector that it lacks: the labels of its pods. Only old API versions had this default.
pub(crate) fn correct_selector(object: &mut Value, api_version: &str) -> Option<Refusal> {
    let kind = text_of(object, "kind");
    let needs_selector = api_version == "apps/v1" && is_workload(object);
    let spec = &object["spec"];
    let labels = &spec["template"]["metadata"]["labels"];
    if !needs_selector || spec.get("selector").is_some() || !labels.is_object() {
        return None;
    }
    let selector = json!({ "matchLabels": labels });
    let refusal = Refusal {
        code: "missing-selector",
        path: "/spec",
        message: format!("the {kind} has no selector for its pods"),
        advice: format!("set spec.selector to {}", one_line_yaml(&selector)),
    };
    object["spec"]["selector"] = selector;
    Some(refusal)
}

/// Gives the pods of a workload the labels that its selector requires, if they do not have them (`ValidatePodTemplateSpecForStatefulSet`
/// and its neighbours in `pkg/apis/apps/validation/validation.go`).
pub(crate) fn correct_pod_labels(object: &mut Value) -> Option<Refusal> {
    if group(object) != "apps" || !is_workload(object) {
        return None;
    }
    let root = Node::root(object);
    let selector = Selector::read(&root.dig("spec.selector").ok()?).ok()?;
    let labels = root.string_map_at("spec.template.metadata.labels").ok()?;
    let known = Labels::new(&labels);
    if selector.is_nothing() || selector.matches(&known) != Answer::No {
        return None;
    }
    let mut unmet = Vec::from_iter(selector.requirements());
    unmet.retain(|requirement| requirement.matches(&known) == Answer::No);
    let found = |Requirement { key, .. }: &Requirement| match known.value(key) {
        Some(value) => format!("{key}: {value}"),
        None => format!("no label {key}"),
    };
    let found: Vec<String> = unmet.iter().copied().map(found).collect();

    let advice = match unmet.into_iter().map(label).collect::<Option<Vec<_>>>() {
        Some(wanted) => {
            let labels = mapping(object, ["spec", "template", "metadata", "labels"])?;
            let mut list = Vec::new();
            for (key, value) in wanted {
                list.push(format!("{key}: {value}"));
                labels.insert(key.to_owned(), value.into());
            }
            format!(
                "set {} in spec.template.metadata.labels",
                list.join(" and ")
            )
        }
        None => "change the labels of the template, so that the selector matches them".to_owned(),
    };
    Some(Refusal {
        code: "selector-mismatch",
        path: "/spec/template/metadata/labels",
        message: format!(
            "the selector does not match the pods of the template, which have {}",
            found.join(", ")
        ),
        advice,
    })
}

/// Returns a label that meets the requirement; `None` if the label must be absent or different.
fn label(requirement: &Requirement) -> Option<(&str, &str)> {
    match requirement.operator {
        Operator::In => Some((&requirement.key, requirement.values.first()?)),
        Operator::Exists => Some((&requirement.key, "")),
        Operator::NotIn | Operator::DoesNotExist => None,
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_built_in_kind_in_a_group_without_it_gets_the_right_version() {
        let correct = |api_version: &str, kind: &str| {
            let mut object = json!({ "apiVersion": api_version, "kind": kind });
            let advice = correct_api_version(&mut object)?.advice;
            let right = text_of(&object, "apiVersion");
            assert_eq!(advice, format!("use apiVersion: {right}"));
            Some(right.to_owned())
        };
        for wrong in ["v1", "app/v1", "apps/v2", "App/v1", "extensions/v1"] {
            assert_eq!(correct(wrong, "StatefulSet").expect(wrong), "apps/v1");
        }
        assert_eq!(
            correct("apps/v1", "PodDisruptionBudget").unwrap(),
            "policy/v1"
        );
        assert_eq!(correct("batch/v1alpha", "CronJob").unwrap(), "batch/v1");
        for (api_version, kind) in [
            ("apps/v1", "StatefulSet"),
            ("apps/v1beta1", "StatefulSet"),
            ("apps.kruise.io/v1beta1", "StatefulSet"),
            ("serving.knative.dev/v1", "Service"),
            ("v1", "Unknown"),
        ] {
            assert_eq!(correct(api_version, kind), None, "{api_version} {kind}");
        }
    }

    #[test]
    fn a_workload_needs_a_name() {
        let refusal = |kind: &str, metadata: Value| {
            without_name(&json!({ "apiVersion": "apps/v1", "kind": kind, "metadata": metadata }))
                .is_some()
        };
        assert!(refusal("StatefulSet", Value::Null));
        assert!(refusal("Deployment", json!({ "name": "" })));
        assert!(!refusal("StatefulSet", json!({ "name": "a" })));
        assert!(!refusal("Deployment", json!({ "generateName": "a" })));
    }

    #[test]
    fn a_misspelt_kind_is_corrected() {
        let correct = |api_version: &str, kind: &str| {
            let mut object = json!({ "apiVersion": api_version, "kind": kind });
            let advice: Vec<String> = correct_type(&mut object)
                .into_iter()
                .map(|refusal| refusal.advice)
                .collect();
            advice.join(", ")
        };
        assert_eq!(correct("apps/v1", "Statefulset"), "use kind: StatefulSet");
        assert_eq!(correct("apps/v1", "StatefullSet"), "use kind: StatefulSet");
        for api_version in ["v1", "app/v1"] {
            let both = "use kind: StatefulSet, use apiVersion: apps/v1";
            assert_eq!(correct(api_version, "statefulset"), both);
            assert_eq!(correct(api_version, "Statefulset"), both);
        }
        let budget = correct("policy/v1", "PodDisruptionBugdet");
        assert_eq!(budget, "use kind: PodDisruptionBudget");
        // A kubeconfig, a custom resource, and an object of an old version.
        for (api_version, kind) in [
            ("v1", "Config"),
            ("example.com/v1", "Statefulset"),
            ("batch/v1beta1", "CronJob"),
        ] {
            assert_eq!(correct(api_version, kind), "", "{kind}");
        }
    }

    #[test]
    fn pods_get_the_labels_that_the_selector_requires() {
        let set = |selector: Value, labels: Value| {
            json!({ "apiVersion": "apps/v1", "kind": "StatefulSet",
                "spec": { "selector": selector, "template": { "metadata": { "labels": labels } } } })
        };
        let mut object = set(
            json!({ "matchLabels": { "app": "zk", "tier": "a" } }),
            json!({ "app": "db", "tier": "a" }),
        );
        let refusal = correct_pod_labels(&mut object).unwrap();
        assert_eq!(
            refusal.message,
            "the selector does not match the pods of the template, which have app: db"
        );
        assert_eq!(
            refusal.advice,
            "set app: zk in spec.template.metadata.labels"
        );
        assert_eq!(correct_pod_labels(&mut object), None, "the advice works");

        let mut excluding = set(
            json!({ "matchExpressions": [{ "key": "app", "operator": "DoesNotExist" }] }),
            json!({ "app": "db" }),
        );
        let advice = correct_pod_labels(&mut excluding).unwrap().advice;
        assert!(advice.starts_with("change the labels"));
        let mut bare = set(json!({ "matchLabels": { "app": "zk" } }), Value::Null);
        let message = correct_pod_labels(&mut bare).unwrap().message;
        assert!(message.ends_with("no label app"));
        assert_eq!(
            bare["spec"]["template"]["metadata"]["labels"],
            json!({ "app": "zk" })
        );
        assert_eq!(correct_pod_labels(&mut set(Value::Null, json!({}))), None);
    }
}
