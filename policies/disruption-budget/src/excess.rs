//! Budgets that allow more members to be evicted at once than the ensemble tolerates.

use policy::{Finding, Findings, Level, Words};
use serde::Serialize;

use crate::advice::{Members, Remedy, count};
use crate::index::Covering;
use crate::view::{Protected, View};

/// Evictions that the budgets of an ensemble allow, although it does not tolerate them.
pub(crate) struct Excess<'a> {
    protected: &'a Protected<'a>,
    /// The budget with the largest part in it.
    covering: &'a Covering,
    evictions: i64,
    pub(crate) cause: Cause,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Cause {
    /// No budget selects some of the members.
    Uncovered,
    /// The limits are too high.
    Limits,
    /// The limits are too high while a `StatefulSet` has no pods.
    EmptiedSets,
}

impl<'a> Excess<'a> {
    fn of(protected: &'a Protected<'a>) -> Option<Self> {
        let (ensemble, tolerated) = (protected.ensemble, protected.members.tolerated);
        // Nothing can evict a pod with two budgets, and only the cluster knows which pods an undecided selector selects.
        // The pods with a role are others at any time.
        let is_open = |covering: &Covering| covering.undecided > 0 || covering.is_by_role;
        if ensemble.overlap.is_some() || ensemble.budgets.iter().any(is_open) {
            return None;
        }
        let at_once = protected.evictions();
        let (evictions, cause) = if at_once <= tolerated {
            let before_replacement = ensemble
                .budgets
                .iter()
                .map(Covering::evictions_before_replacement);
            (
                ensemble.uncovered + before_replacement.sum::<i64>(),
                Cause::EmptiedSets,
            )
        } else {
            (
                at_once,
                if ensemble.uncovered > 0 {
                    Cause::Uncovered
                } else {
                    Cause::Limits
                },
            )
        };
        if tolerated == 0 || evictions <= tolerated {
            return None;
        }
        let covering = ensemble.budgets.iter().max_by_key(|covering| {
            let at_once = covering.evictions();
            match cause {
                Cause::EmptiedSets => {
                    covering.evictions_before_replacement() - at_once.min(covering.members())
                }
                _ => at_once,
            }
        })?;
        Some(Self {
            protected,
            covering,
            evictions,
            cause,
        })
    }

    /// Adds a finding for each ensemble with an excess of which `describe` returns the words.
    pub(crate) fn report<W: Words>(
        view: &View<'_>,
        findings: &mut Findings<'_>,
        describe: impl Fn(&Excess<'_>, Remedy) -> Option<W>,
    ) {
        for protected in &view.ensembles() {
            if let Some(excess) =
                Excess::of(protected).filter(|excess| protected.reports(&excess.covering.budget))
            {
                let (remedy, edits) = protected.remedy(excess.covering);
                let words = describe(&excess, remedy);
                findings.extend(words.map(|words| excess.finding(words, edits)));
            }
        }
    }

    fn finding(&self, words: impl Words, edits: Vec<workload::edit::Edit>) -> Finding {
        let (protected, budget) = (self.protected, &self.covering.budget);
        let place = if self.cause == Cause::Uncovered {
            &budget.selector_place
        } else {
            &budget.limit_place
        };
        // The same for all `StatefulSets` of the ensemble.
        let first = protected
            .ensemble
            .sets
            .iter()
            .map(|set| set.members.name.as_str())
            .min()
            .unwrap_or_default();
        let finding = protected
            .view
            .error_in(budget, place, words, edits)
            .about(format!("{}/{first}", budget.name));
        let level = Level::error_if(self.cause != Cause::EmptiedSets);
        protected.weigh(
            finding.measure(self.evictions - protected.members.tolerated),
            level,
        )
    }

    pub(crate) fn members(&self) -> &Members {
        &self.protected.members
    }

    /// Returns how many members drains can evict at once.
    pub(crate) fn evicted(&self) -> i64 {
        self.evictions.min(self.protected.ensemble.members)
    }

    /// Returns how many members the budgets select.
    pub(crate) fn selected(&self) -> i64 {
        self.protected.ensemble.members - self.protected.ensemble.uncovered
    }

    pub(crate) fn too_many(&self, remedy: Remedy) -> TooManyEvictions {
        TooManyEvictions {
            evicted: self.evicted(),
            forgets: self.cause == Cause::EmptiedSets,
            budgets: self.protected.ensemble.budgets.len(),
            others: self.covering.coverage.pods - self.covering.members(),
            ensemble: self.members().clone(),
            remedy,
        }
    }
}

/// The limits are too high.
#[derive(Serialize)]
pub(crate) struct TooManyEvictions {
    evicted: i64,
    /// Only while a `StatefulSet` has no pods.
    forgets: bool,
    /// The number of budgets that select members.
    budgets: usize,
    /// The number of selected pods that are no members.
    others: i64,
    ensemble: Members,
    remedy: Remedy,
}

impl Words for TooManyEvictions {
    fn reason(&self) -> String {
        let (allows, also) = match (self.forgets, self.budgets > 1) {
            (false, false) => ("the PodDisruptionBudget allows", "it also selects"),
            (false, true) => (
                "the PodDisruptionBudgets together allow",
                "they also select",
            ),
            (true, false) => (
                "the PodDisruptionBudget does not count a StatefulSet while all its pods are gone, and then allows",
                "it also selects",
            ),
            (true, true) => (
                "the PodDisruptionBudgets do not count a StatefulSet while all its pods are gone, and then allow",
                "they also select",
            ),
        };
        let others = match self.others {
            0 => String::new(),
            others => format!(" ({also} {} of other workloads)", count(others)),
        };
        format!(
            "{allows} {} to be evicted at once{others}",
            self.ensemble.share(self.evicted)
        )
    }

    fn why(&self) -> String {
        self.ensemble.why()
    }

    fn fix(&self) -> String {
        self.remedy.text()
    }
}
