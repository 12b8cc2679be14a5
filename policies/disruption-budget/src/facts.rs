//! States how many members drains can evict at once, and how many an update can replace.

use policy::{Fact, Statement};
use workload::{FieldError, Path};

use crate::index::Covering;
use crate::update::Update;
use crate::view::{Protected, View};

pub(crate) fn state(view: &View<'_>) -> Result<(), FieldError> {
    // The StatefulSets speak for their budgets.
    if view.budget.is_some() {
        return Ok(());
    }

    for protected in &view.ensembles() {
        view.review.state(evicted(protected));
        view.review.state(updated(protected)?);
    }
    Ok(())
}

fn evicted(protected: &Protected<'_>) -> Statement {
    let (ensemble, members) = (protected.ensemble, &protected.members);
    let Some(first) = ensemble.budgets.first() else {
        let reason =
            "no PodDisruptionBudget selects the pods, so drains can evict all of them at once";
        let limit = protected.right_limit(ensemble.members);
        return Statement::number(Fact::Evicted, ensemble.members, reason).improved_by(format!(
            "create a PodDisruptionBudget with {limit} for all members"
        ));
    };
    let in_budget = |statement: Statement, covering: &Covering, place: Path| {
        let budget = protected.view.reference(&covering.budget);
        statement.in_object(Some(budget)).at(place)
    };

    let is_open = |covering: &&Covering| covering.undecided > 0 || covering.is_by_role;
    if let Some(open) = ensemble.budgets.iter().find(is_open) {
        let statement = Statement::unknown(
            Fact::Evicted,
            "the PodDisruptionBudget selects pods by labels that they get only while they run",
            "select the pods by the labels of their template",
        );
        return in_budget(statement, open, open.budget.selector_place.0);
    }

    let before_replacement = ensemble
        .budgets
        .iter()
        .map(Covering::evictions_before_replacement);
    let evicted = (ensemble.uncovered + before_replacement.sum::<i64>())
        .max(protected.evictions())
        .min(ensemble.members);
    let fix = protected.remedy(first).0.text();
    let statement = if evicted == 0 || ensemble.overlap.is_some() {
        Statement::at_risk(
            Fact::Evicted,
            "a PodDisruptionBudget allows no eviction, so drains wait",
            fix,
        )
    } else {
        let reason = format!("drains can evict {} at once", members.share(evicted));
        Statement::number(Fact::Evicted, evicted, reason).improved_by(fix)
    };
    in_budget(statement, first, first.budget.limit_place.0)
}

fn updated(protected: &Protected<'_>) -> Result<Statement, FieldError> {
    let update = Update::read(
        &protected.view.review.object,
        protected.set.members.replicas,
    )?;
    let one = |reason| Statement::number(Fact::Updated, 1, reason);

    let statement = match update.stopped {
        None => one("OnDelete replaces no pod until you delete it")
            .assuming("in an update, you delete one pod at a time"),
        Some(_) if protected.ensemble.sets.len() > 1 => Statement::at_risk(
            Fact::Updated,
            "its StatefulSets do not wait for each other",
            "update one StatefulSet at a time",
        ),
        Some(..=1) => one("an update replaces one member at a time"),
        Some(stopped) => {
            let reason = format!(
                "an update can stop {} at once",
                protected.members.share(stopped)
            );
            Statement::number(Fact::Updated, stopped, reason)
                .improved_by("remove maxUnavailable from updateStrategy")
        }
    };
    Ok(statement.at(Path::fields("spec.updateStrategy")))
}
