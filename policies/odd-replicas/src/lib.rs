#![doc = include_str!("../README.md")]

mod count;
mod findings;
mod view;
mod written_count;

use policy::settings::Kind;
use policy::{
    Declaration, Explanations, Finding, Operation, Policy, Request, Review, Rule, RuleError, Rules,
    Setting, SettingsError, Target, rule,
};
use serde::Deserialize;

use crate::view::{View, of_autoscaler, of_custom_resource};

// The module exports `validate`, which is `policy::validate` in crates/policy/src/evaluate.rs. It takes these steps:
// 1. It reads the settings and the request, and accepts the request unless it is one of `TARGETS` and not exempt.
// 2. It calls `judge` below. That reads the object once, in `view`, and runs each rule of `findings`.
// 3. crates/policy/src/level.rs decides which errors only warn. Any other error denies, unless `mutate: true` fixes it.
policy::export!(OddReplicas);

policy::settings! {
    /// The settings.
    pub struct OddReplicas {
        /// The fewest members of a StatefulSet, if Quorate recognises that they vote.
        #[setting("min", "Fewest members", Kind::Integer { default: Some(3), min: 1, max: i32::MAX as i64 })]
        min: i64,
        /// The most members of a StatefulSet that votes.
        #[setting("max", "Most members", Kind::Integer { default: None, min: 1, max: i32::MAX as i64 })]
        max: Option<i64>,
        /// Allows a scale to 0, which is a shutdown.
        #[setting("allowZero", "Allow zero", Kind::Boolean(true))]
        allow_zero: bool,
        /// The effect of one step from an allowed number of members to an even one. `allow` makes it a warning, so that a
        /// StatefulSet can grow and shrink by one member at a time. `deny` makes it an error.
        #[setting("steps", "Steps through even numbers", Kind::Choice(&["allow", "deny"]))]
        steps: Steps,
        /// Custom resources whose number of replicas is one of voting members. Name them in the policy's `rules`, too.
        #[setting("resources", "Custom resources", Kind::Objects(CustomResource::DECLARED))]
        resources: Vec<CustomResource>,
    }
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, Deserialize)]
#[serde(rename_all = "lowercase")]
enum Steps {
    Allow,
    Deny,
}

policy::settings! {
    struct CustomResource {
        /// The API group, such as `kafka.strimzi.io`.
        #[setting("group", "API group", Kind::RequiredText)]
        group: String,
        /// The kind, such as `KafkaNodePool`.
        #[setting("kind", "Kind", Kind::RequiredText)]
        kind: String,
        /// The field with the number of members.
        #[setting("path", "Path", Kind::Text(Some("spec.replicas")))]
        path: String,
    }
}

impl Policy for OddReplicas {
    const NAME: &'static str = "odd-replicas";
    const EXPLANATIONS: Explanations = policy::explanations!("odd-replicas");
    const NEW_ERRORS_WARN: bool = true;
    const STRICT_SETTINGS: &'static str = r#"{"unknown": "majority", "steps": "deny"}"#;
    const TARGETS: &'static [Target] = &[
        Target::STATEFUL_SETS,
        Target::STATEFUL_SET_SCALES,
        Target::AUTOSCALERS,
    ];
    const SETTINGS: &'static [Setting] = Self::DECLARED;
    const MUTATES: bool = true;

    fn check(&self) -> Result<(), SettingsError> {
        match self.max {
            Some(max) if self.next_allowed(1, true).is_none() => {
                let problem = format!(
                    "Invalid value: {max}: there is no odd number from min ({}) to max",
                    self.min
                );
                Err(SettingsError::new("max", problem))
            }
            _ => Ok(()),
        }
    }

    fn also_targets(&self, request: &Request<'_>) -> bool {
        request.subresource.is_none()
            && matches!(request.operation, Operation::Create | Operation::Update)
            && self
                .custom_resource(request.kind.group, request.kind.kind)
                .is_some()
    }

    fn declarations() -> Vec<Declaration> {
        rule::declarations::<Self>()
    }

    fn judge(&self, review: &Review<'_>) -> Result<Vec<Finding>, RuleError> {
        rule::judge(self, review)
    }
}

impl Rules for OddReplicas {
    type View<'a> = View<'a>;

    const RULES: &'static [Rule<Self>] = findings::ALL;

    fn view<'a>(&'a self, review: &'a Review<'a>) -> Result<Option<View<'a>>, RuleError> {
        let judged = if let Some(resource) = self.custom_resource(review.group(), review.kind()) {
            of_custom_resource(review, resource)?
        } else if review.kind() == "StatefulSet" {
            self.of_set(review)?
        } else {
            of_autoscaler(review)?
        };
        Ok(judged.map(|judged| View {
            settings: self,
            review,
            judged,
        }))
    }
}

impl OddReplicas {
    fn custom_resource(&self, group: &str, kind: &str) -> Option<&CustomResource> {
        self.resources
            .iter()
            .find(|resource| resource.group == group && resource.kind == kind)
    }
}

/// The codes of findings that other crates treat in a special way.
pub mod codes {
    /// See `findings/even_members.md`.
    pub const EVEN_MEMBERS: &str = "even-members";
    /// See `findings/too_few_members.md`.
    pub const TOO_FEW_MEMBERS: &str = "too-few-members";
}

#[cfg(test)]
mod tests {
    #[test]
    fn every_case_is_judged_as_it_says() {
        corpus::check_policy::<super::OddReplicas>();
    }
}
