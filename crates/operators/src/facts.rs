//! The facts of the map that a model states about its StatefulSet. A fact that it does not state is unknown.
//!
//! The policies state the places of the members and their budgets. All paths here are those of the custom resource.

use policy::{Fact, Statement, stand_in};
use workload::Path;
use workload::edit::Edit;

use crate::advice::Advice;
use crate::codes::{
    BLOCKS_DRAINS, MISSING_BUDGET, UPDATE_LOSES_QUORUM, ZONE_MAJORITY, ZONE_PINNED,
};
use crate::created::Created;
pub use crate::remarks::{Doubt, Refusal};

/// The condition of each fact that rests on the work of an operator.
const OPERATOR_RUNS: &str = "the operator runs, and works like the version that Quorate knows";

/// The facts that most operators take care of, each with the way in which one does.
pub(crate) struct Operated {
    pub(crate) one_cluster: &'static str,
    pub(crate) readiness: &'static str,
    pub(crate) rejoins: &'static str,
    pub(crate) restarts: &'static str,
}

/// The same in words that fit any operator.
pub(crate) const OPERATED: &Operated = &Operated {
    one_cluster: "the operator joins the members",
    readiness: "the operator checks that a member is back",
    rejoins: "the operator lets a new pod join again",
    restarts: "the operator starts the members again",
};

impl Created {
    /// Returns whether a doubt takes the proof from a finding of `policy` about this object.
    pub fn is_in_doubt(&self, policy: &str, code: &str) -> bool {
        use Fact::{Data, Evicted, PerNode, PerZone, Restarts, Running, Tolerated, Updated};

        let rests_on: &[Fact] = match (policy, code) {
            ("anti-affinity", ZONE_MAJORITY | ZONE_PINNED) => &[PerZone, Running, Tolerated],
            ("anti-affinity", _) => &[PerNode, Running],
            ("disruption-budget", UPDATE_LOSES_QUORUM) => &[Updated, Running, Tolerated],
            ("disruption-budget", MISSING_BUDGET | BLOCKS_DRAINS) => &[Evicted, Running],
            ("disruption-budget", _) => &[Evicted, Running, Tolerated],
            ("odd-replicas", _) => &[Running, Tolerated],
            ("persistent-data", _) => &[Data],
            ("probes", _) => &[Restarts],
            _ => &[Running],
        };
        rests_on.iter().any(|fact| self.doubts_fact(*fact))
    }

    /// Returns whether a doubt makes the fact unknown.
    pub fn doubts_fact(&self, fact: Fact) -> bool {
        self.doubts.iter().any(|doubt| doubt.facts.contains(&fact))
    }

    /// Adds a statement.
    pub(crate) fn state(mut self, statement: Statement) -> Self {
        self.statements.push(statement);
        self
    }

    /// States that the work of the operator shows a fact.
    pub(crate) fn shows(self, fact: Fact, reason: &str) -> Self {
        self.state(Statement::shown(fact, reason).assuming(OPERATOR_RUNS))
    }

    /// States the facts that the operator takes care of.
    pub(crate) fn operated(self, by: &Operated) -> Self {
        self.shows(Fact::OneCluster, by.one_cluster)
            .shows(Fact::Readiness, by.readiness)
            .shows(Fact::Rejoins, by.rejoins)
            .shows(Fact::Restarts, by.restarts)
    }

    /// States that only `electable` members of the ensemble can lead it. `fix` lets more of them lead.
    pub(crate) fn with_electable(self, electable: i64, path: Path, fix: &str) -> Self {
        let noun = if electable == 1 { "member" } else { "members" };
        let reason = format!("only {electable} {noun} can be elected");
        self.tolerates(electable - 1, reason, fix, path)
    }

    /// States that the data outlives the pods, because of the field at `path`.
    pub(crate) fn keeps_data(self, path: Path) -> Self {
        let reason = "each member keeps its data in a volume of its own";
        self.state(Statement::shown(Fact::Data, reason).at(path))
    }

    /// States that an update replaces one member of the whole ensemble at a time.
    pub(crate) fn updates_in_turn(self, reason: &str) -> Self {
        self.state(Statement::number(Fact::Updated, 1, reason).assuming(OPERATOR_RUNS))
    }

    /// Does the same as [`Self::state`] for the number of members that may be missing.
    pub(crate) fn tolerates(
        self,
        members: i64,
        reason: impl Into<String>,
        fix: impl Into<String>,
        path: Path,
    ) -> Self {
        let statement = Statement::number(Fact::Tolerated, members, reason);
        self.state(statement.improved_by(fix).at(path))
    }

    /// States that Kubernetes updates the pods, by `spec.updateStrategy` of the StatefulSet.
    pub(crate) fn rolls_as_stateful_set(mut self) -> Self {
        self.is_rolled_by_kubernetes = true;
        self
    }

    /// States that any one of `members`, which do not vote, can do the work of all.
    pub(crate) fn takes_over(self, members: i64, reason: &str) -> Self {
        if members < 2 {
            return self;
        }
        self.state(Statement::number(Fact::Tolerated, members - 1, reason).assuming(OPERATOR_RUNS))
    }

    /// Says that the replication can be asynchronous, for this reason.
    pub(crate) fn copies_later(mut self, reason: &str) -> Self {
        let loss = format!(
            "you accept that a failover loses the last commits, because replication is asynchronous: {reason}"
        );
        if let Some(failover) = self
            .statements
            .iter_mut()
            .find(|it| it.fact == Fact::Tolerated)
        {
            failover.assumes.push(loss);
        }
        self
    }

    /// Says that only `voters` members of the ensemble vote. The rules take the worst case, in which these are the first to fail.
    pub(crate) fn with_voters(mut self, voters: i64) -> Self {
        self.voters = Some(voters);
        self.mark(stand_in::VOTERS, &voters.to_string())
    }

    /// Says that a controller of this kind has the pods, and that it has no subresource `scale`.
    pub(crate) fn without_scale(self, kind: &str) -> Self {
        self.mark(stand_in::WITHOUT_SCALE, kind)
    }

    /// Makes `facts` unknown, because of the field at `path`.
    pub(crate) fn doubt(mut self, facts: &[Fact], path: Path, reason: impl Into<String>) -> Self {
        self.doubts.push(Doubt {
            reason: reason.into(),
            ..Doubt::unread(path, facts)
        });
        self
    }

    /// Says that the operator stops working on the custom resource, because of the field at `path`.
    pub(crate) fn refused(
        mut self,
        path: Path,
        reason: impl Into<String>,
        advice: impl Into<String>,
        edits: Vec<Edit>,
    ) -> Self {
        self.refusals.push(Refusal {
            reason: reason.into(),
            advice: Advice::new(&[], path, advice).with_edits(edits),
        });
        self
    }
}
