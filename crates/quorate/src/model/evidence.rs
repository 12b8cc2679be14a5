//! One piece of evidence about a fact of a system, with its file and line.

use std::sync::Arc;

use policy::fact::{Fact, State, Statement};
use serde::{Serialize, Serializer};
use sources::Place;

use crate::model::effect::Effect;

/// A statement, a finding or an observation about one fact.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(crate) struct Evidence {
    pub(crate) fact: Fact,
    /// The best result that a row with this evidence can have. It is [`Effect::Survives`] if the fact is shown.
    pub(crate) effect: Effect,
    /// The answer, if the fact is a number.
    pub(crate) number: Option<i64>,
    pub(crate) reason: String,
    /// The change that shows the fact, or improves its number; may be empty.
    pub(crate) advice: String,
    /// The conditions that it rests on.
    pub(crate) assumes: Vec<String>,
    /// The code by which the owner accepts a doubt or a risk.
    pub(crate) code: Option<&'static str>,
    /// The setting or the field that causes the doubt.
    pub(crate) setting: Option<String>,
    pub(crate) source: Source,
    pub(crate) place: Option<Place>,
}

/// The code of the doubt about a field of a custom resource that the model of its operator does not read.
pub(crate) const UNREAD_FIELD: &str = "unread-field";

/// The origin of evidence.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(crate) enum Source {
    /// A statement about the manifests.
    Manifests,
    /// A finding of a check.
    Finding {
        /// `POLICY/CODE`.
        name: String,
        /// See [`identity`](crate::model::diagnostic::identity).
        identity: String,
        /// The failure that it causes; may be empty.
        why: String,
        is_error: bool,
    },
    /// Some rules did not run.
    NotJudged,
    /// An entry of `facts` in the configuration.
    Owner,
    /// The pods of a running cluster.
    Today,
}

impl Evidence {
    pub(crate) fn new(statement: Statement, place: Option<Place>) -> Self {
        let (effect, number) = match statement.state {
            State::Shown(number) => (Effect::Survives, number),
            State::Unknown => (Effect::NotKnown, None),
            State::AtRisk => (Effect::AtRisk, None),
            State::Refuted if statement.fact == Fact::Data => (Effect::LosesData, None),
            State::Refuted => (Effect::Fails, None),
        };
        let unverified = (effect == Effect::NotKnown).then(|| statement.fact.unverified());
        Self {
            fact: statement.fact,
            effect,
            number,
            reason: statement.reason,
            advice: statement.settle,
            assumes: statement.assumes,
            code: statement.code.or(unverified),
            setting: statement.setting,
            source: Source::Manifests,
            place,
        }
    }

    /// Returns whether it only says that nothing shows the fact, and names no harm.
    pub(crate) fn is_unverified(&self) -> bool {
        self.code == Some(self.fact.unverified())
    }

    pub(crate) fn is_shown(&self) -> bool {
        self.effect == Effect::Survives
    }

    /// Returns the finding as `POLICY/CODE`, if it is one.
    pub(crate) fn finding(&self) -> Option<&str> {
        match &self.source {
            Source::Finding { name, .. } => Some(name),
            _ => None,
        }
    }
}

/// Returns the evidence with the worst number for a fact, and that number.
pub(crate) fn worst<'a>(
    all: impl IntoIterator<Item = &'a Arc<Evidence>>,
    fact: Fact,
) -> Option<(&'a Evidence, i64)> {
    let numbers = all
        .into_iter()
        .filter(|evidence| evidence.fact == fact)
        .filter_map(|evidence| Some((&**evidence, evidence.number?)));
    let sign = if counts_losses(fact) { -1 } else { 1 };
    numbers.min_by_key(|(_, number)| sign * number)
}

/// Returns whether the fact is the most members that a disruption can stop at once.
pub(crate) fn counts_losses(fact: Fact) -> bool {
    matches!(
        fact,
        Fact::PerNode | Fact::PerZone | Fact::Evicted | Fact::Updated
    )
}

/// Evidence in the JSON report.
#[derive(Serialize)]
struct Entry<'a> {
    fact: Fact,
    state: &'static str,
    value: Option<i64>,
    reason: &'a str,
    settle: Option<&'a str>,
    doubt: Option<&'a str>,
    setting: Option<&'a str>,
    source: &'static str,
    file: Option<&'a str>,
    line: Option<u32>,
}

impl Serialize for Evidence {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        let place = self.place.as_ref().filter(|place| !place.file.is_empty());
        let entry = Entry {
            fact: self.fact,
            state: match self.effect {
                Effect::Survives | Effect::ComesBack => "shown",
                Effect::NotKnown => "unknown",
                Effect::AtRisk | Effect::Pauses => "atRisk",
                Effect::Fails | Effect::LosesData => "refuted",
            },
            value: self.number,
            reason: &self.reason,
            settle: Some(&*self.advice).filter(|advice| !advice.is_empty() && !self.is_shown()),
            doubt: self.code,
            setting: self.setting.as_deref(),
            source: match self.source {
                Source::Manifests | Source::NotJudged => "manifests",
                Source::Finding { .. } => "finding",
                Source::Owner => "owner",
                Source::Today => "cluster",
            },
            file: place.map(|place| &*place.file),
            line: place.and_then(|place| Some(place.location?.line)),
        };
        entry.serialize(serializer)
    }
}
