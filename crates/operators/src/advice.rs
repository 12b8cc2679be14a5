//! Advice that names the fields of a custom resource, in place of those of the objects that its operator creates.

use policy::Fact;
use serde_json::{Value, json};
use workload::edit::{Edit, instruction};
use workload::{Node, Path};

use crate::codes::{BLOCKS_DRAINS, NO_ANTI_AFFINITY, ONLY_PREFERRED, ZONE_MAJORITY};
use crate::created::{Created, HOST, REQUIRED_TERMS, SPREAD, ZONE};
pub use crate::remarks::Advice;

impl Created {
    /// Returns the advice for findings with this code.
    pub fn advice(&self, code: &str) -> Option<&Advice> {
        self.advice
            .iter()
            .find(|advice| advice.codes.contains(&code))
    }

    /// Returns the change that gives the members different nodes, for [`Fact::PerNode`], or different zones.
    pub fn advice_to_separate(&self, fact: Fact) -> String {
        let term = |key| {
            let terms = self.source(Path::fields(REQUIRED_TERMS))?;
            let term =
                json!({ "labelSelector": { "matchLabels": self.peers }, "topologyKey": key });
            Some(instruction(&Edit::append(terms, term)) + &self.in_holder(REQUIRED_TERMS))
        };
        let own = |code| Some(self.advice(code)?.text.clone());

        let advice = if fact == Fact::PerZone {
            // The map does not add up the constraints of several StatefulSets.
            let constraints = self.source(Path::fields(SPREAD));
            let spread = constraints.filter(|_| self.is_whole_ensemble()).map(|path| {
                format!(
                    "if the cluster has 3 zones or more, spread the members over {ZONE} in {path}{}, with DoNotSchedule and minDomains",
                    self.in_holder(SPREAD)
                )
            });
            let apart = || {
                Some(format!(
                    "if the cluster has a zone for each member, {}",
                    term(ZONE)?
                ))
            };
            own(ZONE_MAJORITY).or(spread).or_else(apart)
        } else {
            own(ONLY_PREFERRED)
                .or_else(|| own(NO_ANTI_AFFINITY))
                .or_else(|| term(HOST))
        };
        advice.unwrap_or_else(|| NO_FIELD.to_owned())
    }

    /// Returns the words that name the parent, if it has the field that sets `field` of the created object.
    fn in_holder(&self, field: &str) -> String {
        let parent = self.holder(Path::fields(field));
        parent.map_or_else(String::new, |parent| format!(" (in {})", parent.spoken()))
    }

    /// Returns the labels that all members of the ensemble have.
    pub fn peers(&self) -> &Value {
        &self.peers
    }

    fn is_whole_ensemble(&self) -> bool {
        self.peers == self.object["spec"]["selector"]["matchLabels"]
    }

    /// Returns what has to follow a change of this budget; empty if the operator applies it.
    pub fn after_change(&self) -> String {
        match self.object["metadata"]["name"].as_str() {
            Some(name) if self.is_never_updated => format!(
                "; then delete the PodDisruptionBudget {name}, because the operator never updates an existing one"
            ),
            _ => String::new(),
        }
    }

    /// Says that the operator creates this budget once, and never updates it.
    pub(crate) fn never_updated(mut self) -> Self {
        self.is_never_updated = true;
        self
    }

    /// Sets the labels that all members of the ensemble have, and no other pod. By default, they are the selector of the StatefulSet.
    pub(crate) fn with_peers(mut self, labels: Value) -> Self {
        self.peers = labels;
        self
    }

    /// Adds advice. For each code, the first counts.
    pub(crate) fn with_advice(mut self, advice: Advice) -> Self {
        self.advice.push(advice);
        self
    }

    /// Adds the right change for findings with these codes.
    pub(crate) fn advise(
        self,
        codes: &'static [&'static str],
        edit: Edit,
        text: impl Into<String>,
    ) -> Self {
        self.with_advice(Advice::new(codes, edit.path(), text).with_edits(vec![edit]))
    }

    /// Does the same as [`Self::advise`], with the usual words for the edit.
    pub(crate) fn advise_edit(self, codes: &'static [&'static str], edit: Edit) -> Self {
        let text = instruction(&edit);
        self.advise(codes, edit, text)
    }

    /// Adds advice about the field at `path` that has no edit.
    pub(crate) fn recommend(
        self,
        codes: &'static [&'static str],
        path: Path,
        text: impl Into<String>,
    ) -> Self {
        self.with_advice(Advice::new(codes, path, text))
    }

    /// Advises to remove the budget, which the user asks for in `own`, if there is only one pod.
    pub(crate) fn unless_alone(self, own: &Node<'_>, members: i64) -> Self {
        if members > 1 || own.is_absent() {
            return self;
        }
        let text = format!(
            "remove {}; a single pod cannot move without an interruption",
            own.path()
        );
        self.advise(&[BLOCKS_DRAINS], Edit::remove(own.path()), text)
    }
}

/// The advice if no field of the custom resource removes a finding.
pub const NO_FIELD: &str = "the custom resource has no field that changes this";
