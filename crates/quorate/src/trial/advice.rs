//! Tries the edits of each finding. Advice that does harm alone gets the missing step, and `quorate fix` leaves it out.

use std::sync::Arc;

use foldhash::HashMap;
use sources::Object;

use crate::compare::standing::{Harm, HarmKind};
use crate::model::repair::{Needs, Repair};
use crate::model::report::Report;
use crate::trial::change::{Change, Mode, Outcome, try_changes};
use crate::trial::deployment::{Deployments, namespace};
use crate::trial::equal::{self, Advised, Names};
use crate::trial::overlays::{Overlays, Proposal};
use crate::trial::rounds::Owners;
use crate::trial::rows;

/// The plan for one finding.
struct Plan<'a> {
    /// The position of the finding in the report.
    position: usize,
    /// The advice, as a change to the object of the finding.
    advised: Change<'a>,
    /// The changes to objects that follow from the repair.
    changes: Vec<Change<'a>>,
    result: Tried,
}

/// The result of the trials for one finding.
#[derive(Default, PartialEq)]
struct Tried {
    /// The harm that the advice does.
    harm: Option<Harm>,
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
    let advised: Vec<_> = plans.iter().map(|plan| &plan.advised).collect();
    let groups = equal::groups(deployments, &owners, report, &advised);
    let groups: Vec<_> = groups.iter().map(|group| examples_first(group)).collect();

    let mut waits = vec![false; plans.len()];
    for system in groups.iter().flat_map(|(_, others)| others) {
        system.outcomes.iter().for_each(|plan| waits[*plan] = true);
    }
    try_some(deployments, &owners, &mut plans, |plan| !waits[plan]);

    for (examples, others) in &groups {
        let agrees = |example: &&Advised<'_>| {
            let own = example.outcomes.iter().map(|plan| &plans[*plan].result);
            own.eq(&results_for(&plans, examples[0], example))
        };
        if examples.iter().all(agrees) {
            for system in others {
                let results = results_for(&plans, examples[0], system);
                for (plan, result) in system.outcomes.iter().zip(results) {
                    (plans[*plan].result, waits[*plan]) = (result, false);
                }
            }
        }
    }
    try_some(deployments, &owners, &mut plans, |plan| waits[plan]);

    let results: Vec<_> = plans
        .into_iter()
        .map(|plan| (plan.position, plan.result))
        .collect();
    let mut amended = Vec::new();
    for (
        position,
        Tried {
            harm,
            repair,
            needs,
        },
    ) in results
    {
        let finding = &mut report.diagnostics[position];
        (finding.repair, finding.needs) = (repair, needs);
        if let Some(advice) = harm.and_then(|harm| with_missing_step(&finding.advice, &harm)) {
            finding.advice = advice;
            amended.push(position);
        }
    }
    rows::update_advice(report, &amended);
}

/// Divides equal systems into those that are tried, and the others.
///
/// A name can also be a word of a sentence. So the examples have two names and two namespaces, if there are as many.
fn examples_first<'a, 'b>(
    group: &'b [Advised<'a>],
) -> (Vec<&'b Advised<'a>>, Vec<&'b Advised<'a>>) {
    let first = group[0].names;
    let examples = [
        Some(0),
        group.iter().position(|it| it.names.name != first.name),
        group
            .iter()
            .position(|it| it.names.namespace != first.namespace),
    ];

    let mut divided = (Vec::new(), Vec::new());
    for (position, system) in group.iter().enumerate() {
        if examples.contains(&Some(position)) {
            divided.0.push(system);
        } else {
            divided.1.push(system);
        }
    }
    divided
}

/// Returns the results of an example, with the names of an equal system.
fn results_for(plans: &[Plan<'_>], example: &Advised<'_>, system: &Advised<'_>) -> Vec<Tried> {
    let renamed = |text: &str| Names::replaced(example.names, text, system.names);
    let result = |plan: &usize| {
        let tried = &plans[*plan].result;
        Tried {
            harm: tried.harm.as_ref().map(|harm| Harm {
                kind: harm.kind,
                reason: renamed(&harm.reason),
                remedy: renamed(&harm.remedy),
                objects: Vec::new(),
            }),
            repair: match &tried.repair {
                Repair::Left(reason) => Repair::Left(renamed(reason)),
                other => other.clone(),
            },
            needs: tried.needs,
        }
    };
    example.outcomes.iter().map(result).collect()
}

/// Tries the plans at some positions: first each alone, and then together.
fn try_some<'a>(
    deployments: &Deployments<'a>,
    owners: &Owners<'_>,
    plans: &mut [Plan<'a>],
    is_chosen: impl Fn(usize) -> bool,
) {
    for (position, plan) in plans.iter_mut().enumerate() {
        plan.changes = Vec::from_iter(is_chosen(position).then(|| plan.advised.clone()));
    }

    let outcomes = try_plans(deployments, owners, plans, Mode::Alone);
    for (position, (plan, outcome)) in plans.iter_mut().zip(outcomes).enumerate() {
        if is_chosen(position) {
            (plan.result.needs, plan.result.harm) = (outcome.needs, outcome.harm);
        }
    }
    find_documents(deployments, owners, plans);

    // With a further member, a rule that keeps them apart needs a further node.
    let together = try_plans(deployments, owners, plans, Mode::Together);
    for (plan, outcome) in plans.iter_mut().zip(together) {
        if plan.result.needs != Needs::default() && !plan.changes.is_empty() {
            plan.result.needs = plan.result.needs.max(outcome.needs);
        }
    }
}

/// Returns a plan for each finding that has edits.
fn plans<'a>(deployments: &Deployments<'a>, report: &'a Report) -> Vec<Plan<'a>> {
    let mut inputs: HashMap<usize, HashMap<_, &Arc<Object>>> = HashMap::default();
    let mut plans = Vec::new();
    for (position, finding) in report.diagnostics.iter().enumerate() {
        let finding = finding.original.as_deref().unwrap_or(finding);
        let Some(rewrite) = finding.rewrite() else {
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
            advised,
            changes: Vec::new(),
            result: Tried::default(),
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
            plan.result.repair = Repair::Left(reason);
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
                    plan.result.repair = Repair::Elsewhere(vec![proposal.document]);
                    plan.changes = proposal.changes;
                    plan.result.needs = plan.result.needs.max(outcome.needs);
                }
                // The reason about the resource says more.
                _ if in_patch => {}
                (Err(reason), _) | (_, Some(reason)) => {
                    plan.result.repair =
                        Repair::Left(format!("{reason}; make the change in a patch"));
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
