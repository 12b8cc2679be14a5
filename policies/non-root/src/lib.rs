#![doc = include_str!("../README.md")]

mod controls;
mod findings;
mod ids;
mod pod;
mod settings;
mod volumes;
mod words;

use policy::{
    Declaration, Explanations, Finding, Policy, Review, Rule, RuleError, Rules, Setting,
    SettingsError, Target, rule,
};
use workload::{Node, kind};

use crate::pod::Pod;
pub use crate::settings::NonRoot;
use crate::settings::{Profile, Root};

// The module exports `validate`, which is `policy::validate` in crates/policy/src/evaluate.rs. It takes these steps:
// 1. It reads the settings and the request, and accepts the request unless it is one of `TARGETS` and not exempt.
// 2. It calls `judge` below. That reads the object once, in `view`, and runs each rule of `findings`.
// 3. crates/policy/src/level.rs decides which errors only warn. Any other error denies, unless `mutate: true` fixes it.
policy::export!(NonRoot);

impl Policy for NonRoot {
    const NAME: &'static str = "non-root";
    const EXPLANATIONS: Explanations = policy::explanations!("non-root");
    const NEW_ERRORS_WARN: bool = true;
    const OPT_IN: &'static [&'static str] = &["id-out-of-range", "missing-id"];
    const TARGETS: &'static [Target] = &Target::pod_templates_and(Target::EPHEMERAL_CONTAINERS);
    const SETTINGS: &'static [Setting] = Self::DECLARED;
    const MUTATES: bool = true;

    fn declarations() -> Vec<Declaration> {
        rule::declarations::<Self>()
    }

    fn check(&self) -> Result<(), SettingsError> {
        self.check_together()
    }

    fn judge(&self, review: &Review<'_>) -> Result<Vec<Finding>, RuleError> {
        let mut findings = rule::judge(self, review)?;
        volumes::keep_writable(self, review, &mut findings)?;
        if matches!(review.kind(), "Pod" | "Job") {
            // The kit knows this of the spec, but not of annotations and of what `kubectl debug` sends.
            findings = findings.into_iter().map(Finding::immutable).collect();
        }
        Ok(findings)
    }
}

/// A pod or a pod template, as the rules see it.
pub struct View<'a> {
    settings: &'a NonRoot,
    review: &'a Review<'a>,
    pod: Pod<'a>,
    /// The annotations of the pod.
    annotations: Node<'a>,
    /// Whether the settings allow root: in every pod, or because it is another user on the node.
    allows_root: bool,
}

impl Rules for NonRoot {
    type View<'a> = View<'a>;

    const RULES: &'static [Rule<Self>] = findings::ALL;

    fn view<'a>(&'a self, review: &'a Review<'a>) -> Result<Option<View<'a>>, RuleError> {
        let Some(paths) = kind::pod_paths(review.group(), review.kind()) else {
            return Ok(None);
        };
        let spec = review.object.dig(paths.spec)?;
        let is_relaxed = self.host_users_relaxes && spec.boolean_at("hostUsers")? == Some(false);
        Ok(Some(View {
            settings: self,
            review,
            pod: Pod::read(review, &spec)?,
            annotations: review.object.dig(paths.metadata)?.get("annotations")?,
            allows_root: is_relaxed || self.root == Root::Allow,
        }))
    }
}

#[cfg(test)]
mod tests {
    use serde_json::{Value, json};

    use super::NonRoot;

    /// Returns the findings about a pod with these securityContexts that are more than good practice.
    fn more_than_practice(pod: &Value, container: &Value) -> Vec<String> {
        let container = json!({ "name": "zk", "image": "zookeeper", "securityContext": container });
        let spec = json!({ "securityContext": pod, "containers": [container] });
        let pod = json!({ "apiVersion": "v1", "kind": "Pod", "metadata": { "name": "zk" }, "spec": spec });
        let findings = corpus::findings::<NonRoot>(&pod);
        assert!(!findings.is_empty());
        let findings = findings.iter().filter(|finding| !finding.is_practice);
        findings
            .map(|finding| format!("{} {}", finding.code, finding.path))
            .collect()
    }

    #[test]
    fn only_a_container_that_never_starts_is_more_than_practice() {
        let (root, non_root) = (json!({ "runAsUser": 0 }), json!({ "runAsNonRoot": true }));
        assert!(more_than_practice(&json!({}), &json!({})).is_empty());
        assert!(more_than_practice(&json!({}), &root).is_empty());
        assert_eq!(
            more_than_practice(&non_root, &root),
            ["root-user spec.containers[0].securityContext.runAsUser"]
        );
        assert_eq!(
            more_than_practice(&root, &non_root),
            ["root-user spec.securityContext.runAsUser"]
        );
        let both = json!({ "runAsUser": 0, "runAsNonRoot": true });
        assert!(
            more_than_practice(&both, &json!({ "runAsUser": 1000 })).is_empty(),
            "the container starts"
        );
    }

    #[test]
    fn every_case_is_judged_as_it_says() {
        corpus::check_policy::<super::NonRoot>();
    }
}
