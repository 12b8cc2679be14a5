//! A row of the map: the result of one disruption for one system.

use std::sync::Arc;

use policy::{Disruption, Fact};
use serde::Serialize;
use sources::Place;

use crate::model::effect::{Effect, Outcome};
use crate::model::evidence::Evidence;

/// The events of the map, in its order. All are ordinary in the life of a cluster.
pub const DISRUPTIONS: [Disruption; 6] = [
    Disruption::NodeFails,
    Disruption::ZoneFails,
    Disruption::PodReplaced,
    Disruption::Drain,
    Disruption::Update,
    Disruption::FullRestart,
];

/// The result of one kind of disruption for a system.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
#[non_exhaustive]
pub struct Survival {
    /// The event.
    pub disruption: Disruption,
    /// The verdict.
    #[serde(rename = "verdict")]
    pub outcome: Outcome,
    /// The reason, with the numbers.
    pub reason: String,
    /// The findings behind it, as `POLICY/CODE`.
    pub findings: Vec<String>,
    /// The change that would decide a verdict that is unknown.
    pub settle: Option<String>,
    /// The facts that it is computed from. The rows of a system share most of them.
    pub(crate) evidence: Vec<Arc<Evidence>>,
    /// Whether `effect` and `reason` are about the pods of a running cluster as they are now.
    #[serde(skip)]
    pub(crate) is_today: bool,
    /// The outcome for a person.
    #[serde(rename = "result")]
    pub(crate) effect: Effect,
    /// The fact that `reason` is about.
    #[serde(skip)]
    pub(crate) fact: Fact,
    /// The place that `reason` is about.
    #[serde(skip)]
    pub(crate) place: Option<Place>,
    /// The identity of the finding whose message is the reason.
    #[serde(skip)]
    pub(crate) cause: Option<String>,
    /// The changes that improve it, the most urgent first.
    #[serde(skip)]
    pub(crate) fixes: Vec<Fix>,
}

impl Survival {
    /// Returns the result for a person.
    pub fn words(&self) -> String {
        let today = if self.is_today { " today" } else { "" };
        format!("{}{today}", self.effect.words())
    }
}

/// A change that improves the result of a disruption.
#[derive(Debug, Clone, Default, PartialEq, Eq, Hash)]
pub(crate) struct Fix {
    /// The finding, as `POLICY/CODE`. A check has none about some risks, such as a single member.
    pub(crate) finding: Option<String>,
    pub(crate) problem: String,
    /// The failure that the problem causes; may be empty.
    pub(crate) why: String,
    pub(crate) advice: String,
}

impl Fix {
    pub(crate) fn new(problem: &str, advice: String) -> Self {
        Self {
            problem: problem.to_owned(),
            advice,
            ..Self::default()
        }
    }
}
