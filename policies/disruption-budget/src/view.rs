//! The judged object with the budgets and workloads around it, as the rules see them.

use std::sync::Arc;

use policy::cluster::{DISRUPTION_BUDGETS, STATEFUL_SETS};
use policy::settings::Action;
use policy::{Finding, Level, ObjectRef, Problem, Quorum, Review, Words};
use workload::edit::Edit;
use workload::{Path, member};

use crate::DisruptionBudget;
use crate::advice::{Members, Remedy, RightLimit};
use crate::budget::Budget;
use crate::index::{Coverage, Covering, Ensemble, Index, StatefulSet};

/// The judged object with the budgets and workloads around it.
pub struct View<'a> {
    pub(crate) settings: &'a DisruptionBudget,
    pub(crate) review: &'a Review<'a>,
    pub(crate) index: Arc<Index>,
    /// The name of the judged object.
    pub(crate) name: &'a str,
    /// The budget, if one is judged.
    pub(crate) budget: Option<Budget>,
}

impl View<'_> {
    /// Returns the ensembles that the judged object concerns, each seen from one of its `StatefulSets`. The deletion of a budget
    /// concerns none: see the rule `leaves_set_uncovered`.
    pub(crate) fn ensembles(&self) -> Vec<Protected<'_>> {
        match &self.budget {
            _ if self.review.is_delete() => Vec::new(),
            Some(budget) => self
                .index
                .concerned(&budget.name)
                .filter_map(|set| self.protected(set))
                .collect(),
            None if self.review.kind() != STATEFUL_SETS.kind => Vec::new(),
            None => self
                .index
                .set(self.name)
                .and_then(|set| self.protected(set))
                .into_iter()
                .collect(),
        }
    }

    /// Returns the judged budget with the pods that it selects, if it has nothing to do with a `StatefulSet`.
    pub(crate) fn others(&self) -> Option<(&Budget, &Coverage)> {
        let budget = self
            .budget
            .as_ref()
            .filter(|budget| !self.review.is_delete() && !budget.selector.is_nothing())?;
        let is_for_set = self.index.concerned(&budget.name).next().is_some();
        Some((
            budget,
            self.index.others(&budget.name).filter(|_| !is_for_set)?,
        ))
    }

    /// Returns the ensemble of `set`, or `None` if its annotation about how its members decide is invalid.
    pub(crate) fn protected<'v>(&'v self, set: &'v StatefulSet) -> Option<Protected<'v>> {
        let (ensemble, quorum) = (self.index.ensemble(set)?, set.quorum.as_ref()?);
        let (members, votes) = (ensemble.members, quorum.votes());
        let members = Members {
            members,
            tolerated: if votes {
                quorum.tolerance(members)
            } else {
                members - 1
            },
            votes,
            group: quorum.group.filter(|group| *group < members),
        };
        Some(Protected {
            view: self,
            set,
            ensemble,
            quorum,
            members,
        })
    }

    /// Returns whether a budget selects the pods only with their old labels. Neither these nor its selector can change first without a
    /// moment in which the two do not match.
    pub(crate) fn relabels(&self) -> bool {
        let old = self.review.old.filter(|_| self.review.is_one_of_a_change());
        let old = old.and_then(|old| member::Members::read(&old).ok());
        old.is_some_and(|old| self.index.has_budget_for(&old.labels))
    }

    /// Returns the level of findings about an object that may still be created.
    pub(crate) fn missing(&self) -> Level {
        let may_miss = self.review.request.may_miss_budgets;
        Level::error_if(self.settings.missing == Action::Deny && !may_miss)
    }

    /// Returns the level of findings about a budget that an UPDATE may make. Such an UPDATE loses nothing, and may be a step from one
    /// sound state to another.
    pub(crate) fn error_if_new(&self) -> Level {
        Level::error_if(self.review.is_create())
    }

    pub(crate) fn judges(&self, budget: &Budget) -> bool {
        self.review.judges(&DISRUPTION_BUDGETS, &budget.name)
    }

    /// Returns an error at `place` in `budget`. It has edits only if the budget is the judged object.
    pub(crate) fn error_in(
        &self,
        budget: &Budget,
        place: &(Path, Problem),
        words: impl Words,
        edits: Vec<Edit>,
    ) -> Finding {
        let finding = Finding::error(place.0, place.1.clone(), words).about(budget.name.as_str());
        if self.judges(budget) {
            return finding.suggest(edits);
        }
        finding.at(Some(self.reference(budget)))
    }

    pub(crate) fn reference(&self, budget: &Budget) -> ObjectRef {
        ObjectRef {
            api_version: DISRUPTION_BUDGETS.api_version.to_owned(),
            kind: DISRUPTION_BUDGETS.kind.to_owned(),
            namespace: Some(self.review.namespace.name().to_owned()),
            name: Some(budget.name.clone()),
        }
    }
}

/// An ensemble with its budgets, seen from one of its `StatefulSets`.
pub(crate) struct Protected<'a> {
    pub(crate) view: &'a View<'a>,
    pub(crate) set: &'a StatefulSet,
    pub(crate) ensemble: &'a Ensemble,
    pub(crate) quorum: &'a Quorum,
    pub(crate) members: Members,
}

impl Protected<'_> {
    /// Returns how many members drains can evict at once.
    pub(crate) fn evictions(&self) -> i64 {
        let budgets = self.ensemble.budgets.iter();
        self.ensemble.uncovered
            + budgets
                .map(|covering| covering.evictions().min(covering.members()))
                .sum::<i64>()
    }

    /// Returns whether the ensemble needs a budget, and none selects a member.
    pub(crate) fn lacks_budget(&self) -> bool {
        let is_protected =
            !self.ensemble.budgets.is_empty() || self.view.index.may_have_budget(self.set);
        self.members.tolerated > 0 && !is_protected
    }

    /// Returns the budgets whose faults are findings of the judged object: its own, if it is a budget, else those of the ensemble.
    pub(crate) fn budgets(&self) -> impl Iterator<Item = &Covering> {
        let all = self.ensemble.budgets.as_slice();
        let Some(judged) = &self.view.budget else {
            return all.iter();
        };

        let first = all.partition_point(|covering| covering.budget.name < judged.name);
        let end = all.partition_point(|covering| covering.budget.name <= judged.name);
        all[first..end].iter()
    }

    pub(crate) fn reports(&self, budget: &Budget) -> bool {
        self.view
            .budget
            .as_ref()
            .is_none_or(|judged| judged.name == budget.name)
    }

    /// Returns the finding with the object that it depends on: the `StatefulSet` if a budget is judged, and else the budget.
    pub(crate) fn dependent(&self, finding: Finding) -> Finding {
        match &self.view.budget {
            _ if finding.object.is_some() || self.view.review.is_delete() => finding,
            Some(_) => finding.depends_on(&STATEFUL_SETS, Some(&self.set.members.name)),
            None => finding.depends_on(&DISRUPTION_BUDGETS, None),
        }
    }

    /// Returns the finding with the level `level` if the members vote, or with the strict preset. Otherwise, it is a warning.
    pub(crate) fn weigh(&self, finding: Finding, level: Level) -> Finding {
        let counts = self.members.votes || self.view.review.shared.is_strict();
        self.dependent(finding)
            .level(if counts { level } else { Level::Warning })
            .resting_on(self.quorum)
    }

    /// Returns the change that lets the budget allow the right number of evictions, and its edits.
    pub(crate) fn remedy(&self, covering: &Covering) -> (Remedy, Vec<Edit>) {
        let (remedy, edits) = if self.ensemble.uncovered == 0 && self.ensemble.budgets.len() == 1 {
            let limit = self.right_limit(covering.coverage.controlled);
            limit.replacing(covering.budget.limit)
        } else {
            self.one_budget(covering)
        };
        match &covering.coverage.uncontrolled {
            Some(pod) => (
                Remedy::Relabel {
                    pod: pod.clone(),
                    then: Box::new(remedy),
                },
                Vec::new(),
            ),
            None => (remedy, edits),
        }
    }

    /// Returns the advice to use one budget for all members. If `covering` selects nothing else, edits turn it into that budget.
    pub(crate) fn one_budget(&self, covering: &Covering) -> (Remedy, Vec<Edit>) {
        let limit = self.right_limit(self.ensemble.members);
        let selects_others = covering.coverage.pods > covering.members()
            || self
                .view
                .index
                .concerned(&covering.budget.name)
                .any(|set| set.members.name != self.set.members.name);
        let mut edits = Vec::new();
        if self.ensemble.budgets.len() == 1 && !selects_others {
            edits = limit.edits();
            edits.push(self.set_selector(&covering.budget));
        }
        (Remedy::OneBudget { limit }, edits)
    }

    pub(crate) fn set_selector(&self, budget: &Budget) -> Edit {
        Edit::set(budget.selector_place.0, self.set.selector.clone())
    }

    /// Returns the right limit of a budget that selects all members, and `pods` pods in total.
    ///
    /// `maxUnavailable: 1` stays right if a `StatefulSet` is scaled. But while the only member of a `StatefulSet` is gone,
    /// such a budget does not count it. So drains can evict all of these and one more.
    pub(crate) fn right_limit(&self, pods: i64) -> RightLimit {
        let single: i64 = self
            .ensemble
            .sets
            .iter()
            .map(|set| i64::from(set.members.replicas == 1))
            .sum();
        if (1..=single).contains(&self.members.tolerated) {
            RightLimit::all_but_one(pods)
        } else {
            RightLimit::ONE
        }
    }
}
