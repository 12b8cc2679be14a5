#![doc = include_str!("../README.md")]

mod container;
#[cfg(feature = "map")]
mod doubts;
#[cfg(feature = "map")]
mod facts;
mod findings;
mod liveness;
mod missing;
mod probe;
mod settings;
mod validation;
mod view;

use policy::{
    Declaration, Explanations, Finding, Policy, Review, Rule, RuleError, Rules, Setting,
    SettingsError, Target, rule,
};

use crate::settings::Pods;
pub use crate::settings::Probes;
use crate::view::{View, is_lasting};

// The module exports `validate`, which is `policy::validate` in crates/policy/src/evaluate.rs. It takes these steps:
// 1. It reads the settings and the request, and accepts the request unless it is one of `TARGETS` and not exempt.
// 2. It calls `judge` below. That reads the object once, in `view`, and runs each rule of `findings`.
// 3. crates/policy/src/level.rs decides which errors only warn. Any other error denies, unless `mutate: true` fixes it.
policy::export!(Probes);

impl Policy for Probes {
    const NAME: &'static str = "probes";
    const EXPLANATIONS: Explanations = policy::explanations!("probes");
    const NEW_ERRORS_WARN: bool = true;
    const TARGETS: &'static [Target] = Target::LASTING_PODS;
    const SETTINGS: &'static [Setting] = Self::DECLARED;

    fn declarations() -> Vec<Declaration> {
        rule::declarations::<Self>()
    }

    fn check(&self) -> Result<(), SettingsError> {
        self.check_together()
    }

    fn judge(&self, review: &Review<'_>) -> Result<Vec<Finding>, RuleError> {
        rule::judge(self, review)
    }

    #[cfg(feature = "map")]
    fn state_facts(&self, review: &Review<'_>, findings: &[Finding]) -> Result<(), RuleError> {
        facts::state(&View::read(self, review, review.pod_spec()?)?, findings)
    }
}

impl Rules for Probes {
    type View<'a> = View<'a>;

    const RULES: &'static [Rule<Self>] = findings::ALL;

    fn view<'a>(&'a self, review: &'a Review<'a>) -> Result<Option<View<'a>>, RuleError> {
        let pod = review.pod_spec()?;
        Ok(if self.pods == Pods::All || is_lasting(&pod)? {
            Some(View::read(self, review, pod)?)
        } else {
            None
        })
    }
}

/// The codes of findings that other crates treat in a special way.
pub mod codes {
    /// See `findings/start_deadlock.md`.
    pub const START_DEADLOCK: &str = "start-deadlock";
    pub(crate) const READINESS_CANNOT_FAIL: &str = "readiness-cannot-fail";
    pub(crate) const READY_WHILE_SEALED: &str = "ready-while-sealed";
}

#[cfg(test)]
mod tests {
    use serde_json::{Value, json};

    #[test]
    fn a_missing_probe_is_practice_and_a_broken_one_is_not() {
        let container = json!({ "name": "db", "image": "x", "livenessProbe": { "tcpSocket": { "port": "sql" } } });
        let spec = json!({ "containers": [container] });
        let pod = json!({ "apiVersion": "v1", "kind": "Pod", "metadata": { "name": "db" }, "spec": spec });
        let findings = corpus::findings::<super::Probes>(&pod);
        let found: Vec<_> = findings
            .iter()
            .map(|finding| (finding.code, finding.is_practice))
            .collect();
        assert_eq!(
            found,
            [("missing-readiness", true), ("unknown-port", false)]
        );
    }

    /// Returns whether the missing readiness probe of an etcd is only practice. `change` is merged into the spec of its `StatefulSet`.
    fn is_practice(change: &Value) -> bool {
        let container = json!({ "name": "etcd", "image": "quay.io/coreos/etcd:v3.6.4" });
        let template = json!({ "metadata": { "labels": { "app": "etcd" } }, "spec": { "containers": [container] } });
        let mut spec = json!({ "replicas": 3, "selector": { "matchLabels": { "app": "etcd" } }, "template": template });
        for (field, value) in change.as_object().unwrap() {
            spec[field] = value.clone();
        }
        let set = json!({ "apiVersion": "apps/v1", "kind": "StatefulSet", "metadata": { "name": "etcd" }, "spec": spec });
        let findings = corpus::findings::<super::Probes>(&set);
        findings
            .iter()
            .find(|finding| finding.code == "missing-readiness")
            .unwrap()
            .is_practice
    }

    #[test]
    fn a_member_without_readiness_is_more_than_practice_if_updates_do_not_wait() {
        assert!(!is_practice(&json!({})));
        assert!(!is_practice(&json!({ "minReadySeconds": 9 })));
        assert!(!is_practice(
            &json!({ "updateStrategy": { "rollingUpdate": { "partition": 1 } } })
        ));
        assert!(is_practice(&json!({ "minReadySeconds": 10 })));
        assert!(is_practice(
            &json!({ "updateStrategy": { "type": "OnDelete" } })
        ));
        assert!(is_practice(
            &json!({ "updateStrategy": { "rollingUpdate": { "partition": 2 } } })
        ));
        assert!(is_practice(&json!({ "replicas": 2 })));
    }

    #[test]
    fn every_case_is_judged_as_it_says() {
        corpus::check_policy::<super::Probes>();
    }
}
