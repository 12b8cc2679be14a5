#![doc = include_str!("../README.md")]

mod data;
mod deletion;
mod directory;
#[cfg(feature = "map")]
mod facts;
mod findings;
mod kept;
mod loss;
mod names;
mod volume;
#[cfg(feature = "map")]
mod writers;

use std::cell::OnceCell;

use policy::cluster::STATEFUL_SETS;
use policy::{
    Declaration, Explanations, Finding, Policy, Quorum, Review, Rule, RuleError, Rules, Setting,
    Target, rule,
};
use serde::Deserialize;
use workload::{FieldError, Node};

use crate::data::{Data, Server};
use crate::volume::Volumes;

// The module exports `validate`, which is `policy::validate` in crates/policy/src/evaluate.rs. It takes these steps:
// 1. It reads the settings and the request, and accepts the request unless it is one of `TARGETS` and not exempt.
// 2. It calls `judge` below. That reads the object once, in `view`, and runs each rule of `findings`.
// 3. crates/policy/src/level.rs decides which errors only warn. Any other error denies, unless `mutate: true` fixes it.
policy::export!(PersistentData);

/// The policy has no settings of its own.
#[derive(Debug, Deserialize)]
pub struct PersistentData {}

impl Policy for PersistentData {
    const NAME: &'static str = "persistent-data";
    const EXPLANATIONS: Explanations = policy::explanations!("persistent-data");
    const NEW_ERRORS_WARN: bool = true;
    const TARGETS: &'static [Target] = &[
        Target::STATEFUL_SETS,
        Target::STATEFUL_SET_SCALES,
        Target::DEPLOYMENTS,
        Target::PODS,
    ];
    const SETTINGS: &'static [Setting] = &[];

    fn declarations() -> Vec<Declaration> {
        rule::declarations::<Self>()
    }

    fn judge(&self, review: &Review<'_>) -> Result<Vec<Finding>, RuleError> {
        let findings = rule::judge(self, review)?;
        if !review.request.is_scale() {
            return Ok(findings);
        }
        let new = |finding: Finding| finding.accepted_by("61532e83");
        Ok(findings.into_iter().map(new).collect())
    }

    #[cfg(feature = "map")]
    fn state_facts(&self, review: &Review<'_>, findings: &[Finding]) -> Result<(), RuleError> {
        facts::state(review, findings)
    }
}

/// A `StatefulSet` whose members vote, or a database. Or a static pod of them, or a database as a Deployment with one pod.
pub struct View<'a> {
    review: &'a Review<'a>,
    /// The pod, or the template of the pods.
    pod: Node<'a>,
    /// Whether it is a static pod, which never leaves its node.
    is_static: bool,
    quorum: Quorum,
    members: i32,
    /// Several rules read these.
    servers: OnceCell<Result<Vec<Server<'a>>, FieldError>>,
    volumes: OnceCell<Result<Volumes<'a>, FieldError>>,
    data: OnceCell<Result<Vec<Data<'a>>, FieldError>>,
}

impl<'a> View<'a> {
    fn new(review: &'a Review<'a>, quorum: Quorum, members: i32) -> Result<Self, FieldError> {
        let pod = if review.kind() == Target::PODS.kind {
            review.object
        } else {
            review.object.dig("spec.template")?
        };
        Ok(Self {
            review,
            pod,
            is_static: review.is_static_pod()?,
            quorum,
            members,
            servers: OnceCell::new(),
            volumes: OnceCell::new(),
            data: OnceCell::new(),
        })
    }

    fn is_deployment(&self) -> bool {
        self.review.kind() == Target::DEPLOYMENTS.kind
    }
}

impl Rules for PersistentData {
    type View<'a> = View<'a>;

    const RULES: &'static [Rule<Self>] = findings::ALL;

    fn view<'a>(&'a self, review: &'a Review<'a>) -> Result<Option<View<'a>>, RuleError> {
        let is_static = review.is_static_pod()?;
        let is_set = review.kind() == STATEFUL_SETS.kind;
        let quorum = match (is_set, is_static) {
            (true, _) => Some(review.quorum(&review.object)?),
            (_, true) => review.quorum_of_pod(),
            _ if review.kind() == Target::DEPLOYMENTS.kind
                && review.object.int32_at("spec.replicas")?.unwrap_or(1) == 1 =>
            {
                review
                    .quorum(&review.object)
                    .ok()
                    .filter(|quorum| quorum.is_known() && !quorum.votes())
            }
            _ => None,
        };
        let Some(quorum) = quorum else {
            return Ok(None);
        };
        review.note(quorum.explain());
        if !quorum.votes()
            && !quorum
                .system
                .is_some_and(|system| system.storage().is_kept())
        {
            return Ok(None);
        }
        let members = if is_static {
            review.nodes_of_static_pod()?
        } else {
            review.object.int32_at("spec.replicas")?.unwrap_or(1)
        };
        let view = View::new(review, quorum, members)?;
        Ok((members > 0).then_some(view))
    }
}

/// The codes of findings that data is deleted with its pod, for code that treats them specially.
pub mod codes {
    /// See `findings/loses_only_copy.md`.
    pub const LOSES_ONLY_COPY: &str = "loses-only-copy";
    /// See `findings/cannot_rejoin.md`.
    pub const CANNOT_REJOIN: &str = "cannot-rejoin";
    /// See `findings/data_beside_volume.md`.
    pub const DATA_BESIDE_VOLUME: &str = "data-beside-volume";
    /// See `findings/data_in_empty_dir.md`.
    pub const DATA_IN_EMPTY_DIR: &str = "data-in-empty-dir";
    /// See `findings/data_in_no_volume.md`.
    pub const DATA_IN_NO_VOLUME: &str = "data-in-no-volume";
}

#[cfg(test)]
mod tests {
    #[test]
    fn every_case_is_judged_as_it_says() {
        corpus::check_policy::<super::PersistentData>();
    }
}
