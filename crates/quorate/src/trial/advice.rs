//! Tries the edits of each finding. Advice that does harm alone gets the missing step, and `quorate fix` leaves it out.

use std::sync::Arc;

use foldhash::HashMap;
use sources::Object;

use crate::compare::standing::{Harm, HarmKind};
use crate::model::repair::{Needs, Repair};
use crate::model::report::Report;
use crate::trial::change::{Change, Mode, Outcome, try_changes};
use crate::trial::deployment::{Deployments, namespace};
use crate::trial::overlays::{Overlays, Proposal};
use crate::trial::rounds::Owners;
use crate::trial::rows;

/// The plan for one finding.
struct Plan<'a> {
    /// The position of the finding in the report.
    position: usize,
    /// The advice, as a change to the object of the finding.
    advised: Change<'a>,
    /// The harm that this change does.
    harm: Option<Harm>,
    /// The changes to objects that follow from `repair`.
    changes: Vec<Change<'a>>,
    repair: Repair,
    needs: Needs,
}

/// Tries the advice of all findings that have edits.
pub(crate) fn try_all(deployments: &Deployments<'_>, report: &mut Report) {
    let mut plans = plans(deployments, report);
    if plans.is_empty() {
        return;
    }

    let owners = Owners::of(&report.systems);
    let outcomes = try_plans(deployments, &owners, &mut plans, Mode::Alone);
    for (plan, outcome) in plans.iter_mut().zip(outcomes) {
        plan.needs = outcome.needs;
        plan.harm = outcome.harm;
    }
    find_documents(deployments, &owners, &mut plans);
    try_plans(deployments, &owners, &mut plans, Mode::Together);

    let results: Vec<_> = plans
        .into_iter()
        .map(|plan| (plan.position, plan.harm, plan.repair, plan.needs))
        .collect();
    let mut amended = Vec::new();
    for (position, harm, repair, needs) in results {
        let finding = &mut report.diagnostics[position];
        (finding.repair, finding.needs) = (repair, needs);
        if let Some(advice) = harm.and_then(|harm| with_missing_step(&finding.advice, &harm)) {
            finding.advice = advice;
            amended.push(position);
        }
    }
    rows::update_advice(report, &amended);
}

/// Returns a plan for each finding that has edits.
fn plans<'a>(deployments: &Deployments<'a>, report: &'a Report) -> Vec<Plan<'a>> {
    let mut inputs: HashMap<usize, HashMap<_, &Arc<Object>>> = HashMap::default();
    let mut plans = Vec::new();
    for (position, finding) in report.diagnostics.iter().enumerate() {
        let Some(rewrite) = finding.rewrite().filter(|_| finding.hidden.is_none()) else {
            continue;
        };
        let objects = inputs
            .entry(finding.place.input)
            .or_insert_with_key(|input| {
                let objects = deployments.contents.get(*input).into_iter().flatten();
                objects
                    .map(|it| {
                        (
                            (
                                &it.identity.kind,
                                namespace(&it.identity),
                                &it.identity.name,
                                it.document(),
                            ),
                            it,
                        )
                    })
                    .collect()
            });
        let own = &finding.object;
        let Some(&object) = objects.get(&(&own.kind, namespace(own), &own.name, finding.document))
        else {
            continue;
        };

        let advised = Change {
            outcome: plans.len(),
            finding,
            object,
            rewrite,
        };
        plans.push(Plan {
            position,
            changes: vec![advised.clone()],
            advised,
            harm: None,
            repair: Repair::AsAdvised,
            needs: Needs::default(),
        });
    }
    plans
}

/// Tries the changes of all plans, and gives up those that do harm.
fn try_plans(
    deployments: &Deployments<'_>,
    owners: &Owners<'_>,
    plans: &mut [Plan<'_>],
    mode: Mode,
) -> Vec<Outcome> {
    let changes: Vec<_> = plans.iter().flat_map(|plan| plan.changes.clone()).collect();
    let outcomes = try_changes(deployments, owners, &changes, plans.len(), mode);
    for (plan, outcome) in plans.iter_mut().zip(&outcomes) {
        if let Some(reason) = outcome.objection() {
            plan.repair = Repair::Left(reason);
            plan.changes.clear();
        }
    }
    outcomes
}

/// Finds the document to change for each object of a kustomization: the resource, if that is right for all overlays, or else a patch.
fn find_documents<'a>(deployments: &Deployments<'a>, owners: &Owners<'_>, plans: &mut [Plan<'a>]) {
    let is_built =
        |plan: &&mut Plan<'_>| !plan.changes.is_empty() && plan.advised.finding.document.is_none();
    let mut open: Vec<&mut Plan<'a>> = plans.iter_mut().filter(is_built).collect();
    let overlays = Overlays::new(deployments, open.iter().map(|plan| &**plan.advised.object));
    open.retain(|plan| overlays.has(plan.advised.object));

    for in_patch in [false, true] {
        let propose = |plan: &&mut Plan<'a>| overlays.propose(&plan.advised, in_patch);
        let proposals: Vec<Result<Proposal<'a>, String>> = open.iter().map(propose).collect();
        let mut changes = Vec::new();
        for (outcome, proposal) in proposals.iter().enumerate() {
            let own = proposal
                .iter()
                .flat_map(|proposal| proposal.changes.clone());
            changes.extend(own.map(|change| Change { outcome, ..change }));
        }
        let outcomes = try_changes(deployments, owners, &changes, open.len(), Mode::Alone);

        for ((plan, proposal), outcome) in open.iter_mut().zip(proposals).zip(outcomes) {
            let objection = outcome.objection().map(|reason| {
                format!("the change does not fit every overlay that uses the file: {reason}")
            });
            match (proposal, objection) {
                (Ok(proposal), None) => {
                    plan.repair = Repair::Elsewhere(vec![proposal.document]);
                    plan.changes = proposal.changes;
                    plan.needs = plan.needs.max(outcome.needs);
                }
                // The reason about the resource says more.
                _ if in_patch => {}
                (Err(reason), _) | (_, Some(reason)) => {
                    plan.repair = Repair::Left(format!("{reason}; make the change in a patch"));
                    plan.changes.clear();
                }
            }
        }
        open.retain(|plan| plan.changes.is_empty());
    }
}

/// Returns the advice with the step that avoids its harm; `None` if the advice itself is right.
fn with_missing_step(advice: &str, harm: &Harm) -> Option<String> {
    let Harm {
        kind,
        reason,
        remedy,
        ..
    } = harm;
    match kind {
        HarmKind::OwnersDecision | HarmKind::SmallCluster | HarmKind::FollowUp => None,
        _ if remedy.is_empty() => Some(format!("{advice}; but after this change alone, {reason}")),
        HarmKind::Pending => Some(format!("first {remedy}; then {advice}")),
        _ => Some(format!(
            "{advice}; after this change alone, {reason}; a second change avoids that: {remedy}"
        )),
    }
}
