//! The change that makes the budgets of an ensemble right.

use std::fmt;

use policy::quorum::majority;
use serde::Serialize;
use workload::Path;
use workload::edit::Edit;

use crate::budget::{Limit, MAX_UNAVAILABLE, MIN_AVAILABLE};

/// The members of an ensemble.
#[derive(Debug, Clone, Serialize)]
#[serde(rename_all = "camelCase")]
pub(crate) struct Members {
    pub(crate) members: i64,
    /// How many can be unavailable at once. If it is 0, no budget helps.
    pub(crate) tolerated: i64,
    pub(crate) votes: bool,
    /// The number of members that vote on the same data, if these are not all.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub(crate) group: Option<i64>,
}

impl Members {
    /// Returns why the ensemble does not tolerate more.
    pub(crate) fn why(&self) -> String {
        match self {
            Self { votes: false, .. } => "no pod is left to serve requests".to_owned(),
            Self {
                group: Some(policy::quorum::ERASURE_SET..),
                ..
            } => "its parity cannot replace that many members".to_owned(),
            Self {
                group: Some(group), ..
            } => {
                format!("each piece of data has {group} replicas and may lose the majority of them")
            }
            Self { members, .. } => format!(
                "a majority of {members} members needs {} running",
                majority(*members)
            ),
        }
    }

    /// Returns `count` of all members: `2 of 3 members`.
    pub(crate) fn share(&self, count: i64) -> String {
        format!(
            "{count} of {} {}",
            self.members,
            if self.votes { "members" } else { "pods" }
        )
    }
}

/// The change that makes the budgets of an ensemble right.
#[derive(Debug, Serialize)]
#[serde(rename_all = "camelCase", rename_all_fields = "camelCase")]
pub(crate) enum Remedy {
    /// Another limit for this budget.
    UseLimit {
        limit: RightLimit,
        instead_of: Option<&'static str>,
    },
    /// One budget for all members.
    OneBudget { limit: RightLimit },
    /// Other labels for a pod without a controller, and another change.
    Relabel { pod: String, then: Box<Remedy> },
    /// No budget.
    Delete,
    /// No change, if the other `StatefulSets` of the ensemble follow.
    Wait,
}

impl Remedy {
    pub(crate) fn text(&self) -> String {
        match self {
            Self::UseLimit {
                limit,
                instead_of: Some(field),
            } => format!("use {limit} instead of {field}"),
            Self::UseLimit {
                limit,
                instead_of: None,
            } => format!("use {limit}"),
            Self::OneBudget { limit } => {
                format!("use one PodDisruptionBudget with {limit} for all members")
            }
            Self::Relabel { pod, then } => {
                format!(
                    "change the labels of Pod {pod}, so that the PDB does not select it, and {}",
                    then.text()
                )
            }
            Self::Delete => {
                "delete the PDB; a single pod cannot move without an interruption".to_owned()
            }
            Self::Wait => "keep the PDB if other StatefulSets of the ensemble follow".to_owned(),
        }
    }
}

/// The right limit of a budget.
#[derive(Debug, Clone, Copy, Serialize)]
pub(crate) struct RightLimit {
    pub(crate) field: &'static str,
    pub(crate) pods: i64,
}

impl RightLimit {
    /// The limit that allows one eviction, however many pods there are.
    pub(crate) const ONE: Self = Self {
        field: MAX_UNAVAILABLE,
        pods: 1,
    };

    /// Returns the limit that keeps all but one of these pods available.
    pub(crate) fn all_but_one(pods: i64) -> Self {
        Self {
            field: MIN_AVAILABLE,
            pods: pods - 1,
        }
    }

    /// Returns the advice to use this limit instead of the `present` one, and its edits.
    pub(crate) fn replacing(self, present: Limit) -> (Remedy, Vec<Edit>) {
        let instead_of = present.field().filter(|field| *field != self.field);
        (
            Remedy::UseLimit {
                limit: self,
                instead_of,
            },
            self.edits(),
        )
    }

    /// Returns the edits that give a budget this limit and no other.
    pub(crate) fn edits(self) -> Vec<Edit> {
        let spec = Path::fields("spec");
        let other = if self.field == MAX_UNAVAILABLE {
            MIN_AVAILABLE
        } else {
            MAX_UNAVAILABLE
        };
        vec![
            Edit::set(spec.field(self.field), self.pods),
            Edit::remove(spec.field(other)),
        ]
    }
}

impl fmt::Display for RightLimit {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}: {}", self.field, self.pods)
    }
}

/// The selector that advice names for several `StatefulSets`.
pub(crate) const ALL_SETS: &str = "a selector for the pods of all StatefulSets of the ensemble";

/// Returns a number of pods in words.
pub(crate) fn count(pods: i64) -> String {
    if pods == 1 {
        "1 pod".to_owned()
    } else {
        format!("{pods} pods")
    }
}
