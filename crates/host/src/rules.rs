//! Decides which requests a policy sees.
//!
//! This follows the matcher of the API server in `k8s.io/apiserver/pkg/admission`. One rule is matched as in
//! `plugin/webhook/predicates/rules/rules.go`. Equivalent versions are matched as in `shouldCallHook` of
//! `plugin/webhook/generic/webhook.go`.
//!
//! Selectors of objects and namespaces, and CEL conditions, belong to the installation of a policy, not to its
//! metadata.

use cluster::Resources;
use cluster::resources::join_api_version;
use corpus::AdmissionRequest;

use crate::metadata::Rule;

/// The API version in which a policy's rules match a request.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum Matched {
    /// The version of the request.
    AsSent,
    /// This other version. [`corpus::Requests::sent_as`] builds the request for it.
    As(String),
}

/// The kinds whose requests no webhook ever sees (`IsExemptAdmissionConfigurationResource`). Otherwise, a webhook could
/// block its own repair.
const EXEMPT: [&str; 6] = [
    "ValidatingWebhookConfiguration",
    "MutatingWebhookConfiguration",
    "ValidatingAdmissionPolicy",
    "ValidatingAdmissionPolicyBinding",
    "MutatingAdmissionPolicy",
    "MutatingAdmissionPolicyBinding",
];

/// Returns the API version in which a policy with these rules sees the request, or `None` if it does not see it.
///
/// As in `matchPolicy: Equivalent`, the default, the version of the request comes first. Then follow the version
/// that the user addressed, and any other that the API server serves.
pub(crate) fn matching(
    rules: &[Rule],
    request: &AdmissionRequest<'_>,
    resources: &Resources,
) -> Option<Matched> {
    let kind = &request.kind;
    if kind.group == "admissionregistration.k8s.io" && EXEMPT.contains(&&*kind.kind) {
        return None;
    }
    let (sent, asked) = (&request.resource, &request.request_resource);
    let any = |group: &str, version: &str| {
        let is_seen = rules.iter().any(|it| matches(it, request, group, version));
        is_seen.then(|| Matched::As(join_api_version(group, version)))
    };
    if any(&sent.group, &sent.version).is_some() {
        return Some(Matched::AsSent);
    }
    any(&asked.group, &asked.version).or_else(|| {
        // A subresource has another kind than its resource, so its other versions cannot be found by the kind.
        let others = resources.equivalents(&sent.group, &sent.version, &kind.kind);
        let mut others = others.iter().filter(|_| request.sub_resource.is_none());
        others.find_map(|other| any(&other.group, &other.version))
    })
}

/// Returns whether the rule matches the request, as if its resource had this group and version.
fn matches(rule: &Rule, request: &AdmissionRequest<'_>, group: &str, version: &str) -> bool {
    let names =
        |list: &[String], wanted: &str| list.iter().any(|item| item == "*" || item == wanted);
    let (resource, subresource) = (
        &request.resource.resource,
        request.sub_resource.as_deref().unwrap_or_default(),
    );
    names(&rule.operations, request.operation.as_str())
        && names(&rule.api_groups, group)
        && names(&rule.api_versions, version)
        && rule.resources.iter().any(|item| {
            let (own, below) = item.split_once('/').unwrap_or((item, ""));
            (own == "*" || own == resource) && (below == "*" || below == subresource)
        })
}

#[cfg(test)]
mod tests {
    use serde_json::{Value, json};

    use super::*;
    use corpus::Requests;

    /// Returns a rule. Each argument is a list with commas.
    fn rule(groups: &str, versions: &str, resources: &str, operations: &str) -> Rule {
        let own = |list: &str| list.split(',').map(str::to_owned).collect();
        Rule {
            api_groups: own(groups),
            api_versions: own(versions),
            resources: own(resources),
            operations: own(operations),
        }
    }

    fn set() -> Value {
        json!({"apiVersion": "apps/v1", "kind": "StatefulSet", "metadata": {"name": "s"}})
    }

    fn sees(rules: &[Rule], request: &AdmissionRequest<'_>) -> Option<Matched> {
        matching(rules, request, &Resources::built_in())
    }

    #[test]
    fn resources_and_subresources_match_as_in_the_api_server() {
        let resources = Resources::built_in();
        let requests = Requests::new(&resources);
        let object = set();
        let whole = requests.create(&object).unwrap();
        let scale = requests.scale(&object, 1, 2).unwrap();
        let cases = [
            ("statefulsets", true, false),
            ("statefulsets/scale", false, true),
            ("statefulsets/*", true, true),
            ("*", true, false),
            ("*/*", true, true),
            ("*/scale", false, true),
            ("deployments", false, false),
            ("StatefulSets", false, false),
            ("", false, false),
        ];
        for (pattern, on_whole, on_scale) in cases {
            let rules = [rule("apps", "v1", pattern, "*")];
            assert_eq!(sees(&rules, &whole).is_some(), on_whole, "{pattern}");
            assert_eq!(sees(&rules, &scale).is_some(), on_scale, "{pattern}");
        }
    }

    #[test]
    fn groups_versions_and_operations_have_to_agree_in_one_rule() {
        let resources = Resources::built_in();
        let object = set();
        let request = Requests::new(&resources).create(&object).unwrap();
        let sets = "statefulsets";
        for good in [
            rule("*", "*", sets, "*"),
            rule("batch,apps", "v2,v1", sets, "UPDATE,CREATE"),
        ] {
            assert_eq!(sees(&[good], &request), Some(Matched::AsSent));
        }
        let mut bad = [
            rule("", "v1", sets, "CREATE"),
            rule("apps", "v2", sets, "CREATE"),
            rule("apps", "v1", sets, "UPDATE,DELETE"),
            rule("apps", "v1", sets, ""),
        ];
        bad[3].operations.clear();
        for rules in bad.chunks(1) {
            assert_eq!(sees(rules, &request), None, "{rules:?}");
        }
        // Each list matches in one of the rules, but no rule matches in all lists.
        assert_eq!(sees(&bad, &request), None);
        assert_eq!(sees(&[], &request), None);
    }

    #[test]
    fn versions_stand_for_each_other() {
        let resources = Resources::built_in();
        let requests = Requests::new(&resources);
        let old = json!({"apiVersion": "policy/v1beta1", "kind": "PodDisruptionBudget", "metadata": {"name": "b"}});
        let request = requests.create(&old).unwrap();
        let rules = |version| [rule("policy", version, "poddisruptionbudgets", "CREATE")];
        let as_other = |version: &str| Some(Matched::As(version.to_owned()));
        assert_eq!(sees(&rules("v1"), &request), Some(Matched::AsSent));
        assert_eq!(
            sees(&rules("v1beta1"), &request),
            as_other("policy/v1beta1")
        );
        assert_eq!(sees(&rules("v2"), &request), None);

        let scaler = json!({"apiVersion": "autoscaling/v2", "kind": "HorizontalPodAutoscaler", "metadata": {"name": "h"}});
        let request = requests.create(&scaler).unwrap();
        let scalers = [rule("autoscaling", "v1", "horizontalpodautoscalers", "*")];
        assert_eq!(sees(&scalers, &request), as_other("autoscaling/v1"));
        let sent = requests.sent_as("autoscaling/v1").create(&scaler).unwrap();
        assert_eq!(sees(&scalers, &sent), Some(Matched::AsSent));
        assert_eq!(sent.object.unwrap()["apiVersion"], "autoscaling/v1");
        assert_eq!(sent.request_kind.version, "v2");
    }

    #[test]
    fn no_policy_sees_the_configuration_of_admission() {
        let resources = Resources::built_in();
        let hook = json!({"apiVersion": "admissionregistration.k8s.io/v1", "kind": "ValidatingWebhookConfiguration",
            "metadata": {"name": "w"}});
        let request = Requests::new(&resources).create(&hook).unwrap();
        assert_eq!(sees(&[rule("*", "*", "*/*", "*")], &request), None);
    }
}
