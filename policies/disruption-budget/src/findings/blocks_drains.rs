//! The budget allows no eviction.

use policy::cluster::{AUTOSCALERS, DEPLOYMENTS, STATEFUL_SETS};
use policy::{Finding, Findings, Level, Problem, RuleError, Words};
use serde::Serialize;
use workload::edit::Edit;
use workload::int_or_percent::{IntOrPercent, Rounding};
use workload::{FieldError, Node};

use crate::advice::{Remedy, RightLimit, count};
use crate::autoscaler::{is_left_to_autoscaler, least_replicas, scaled};
use crate::budget::{Budget, Limit};
use crate::index::{Coverage, Covering, OtherPods, names_of_workload};
use crate::view::{Protected, View};

#[derive(Serialize)]
#[serde(untagged, rename_all_fields = "camelCase")]
pub(crate) enum BlocksDrains {
    /// The budget allows no eviction, however many pods it selects.
    NoEvictions { has_limit: bool, remedy: Remedy },
    /// `needed` of `pods` selected pods must stay available.
    AllNeeded {
        needed: i64,
        pods: i64,
        is_rounded: bool,
        remedy: Remedy,
    },
    /// The budget blocks drains while an autoscaler keeps the fewest pods.
    Autoscaled { at_least: Box<Self> },
    /// Kubernetes cannot tell how many pods the budget expects, because `owner` has no scale subresource or the pods have no controller.
    NoScale {
        owner: Option<String>,
        remedy: Remedy,
    },
    /// The cluster reports it: of `healthy` pods, `needed` must stay available.
    Reported { needed: i64, healthy: i64 },
    /// The cluster reports that it cannot evaluate the budget.
    Failed { message: String },
}

impl BlocksDrains {
    fn autoscaled(self) -> Self {
        Self::Autoscaled {
            at_least: Box::new(self),
        }
    }
}

impl Words for BlocksDrains {
    fn reason(&self) -> String {
        match self {
            Self::NoEvictions {
                has_limit: true, ..
            } => "the PodDisruptionBudget allows no pod to be evicted".to_owned(),
            Self::NoEvictions {
                has_limit: false, ..
            } => "without maxUnavailable or minAvailable, no pod can be evicted".to_owned(),
            Self::AllNeeded { needed, pods, .. } if needed > pods => {
                let needed = count(*needed);
                format!(
                    "the PodDisruptionBudget requires {needed} to stay available but selects only {pods}, so no pod can be evicted"
                )
            }
            Self::AllNeeded {
                needed,
                pods,
                is_rounded,
                ..
            } => {
                let rounded = if *is_rounded { " (rounded up)" } else { "" };
                format!(
                    "the PodDisruptionBudget requires {needed}{rounded} of {pods} pods to stay available, so no pod can be evicted"
                )
            }
            Self::Autoscaled { at_least } => {
                format!("at minReplicas of the autoscaler, {}", at_least.reason())
            }
            Self::NoScale { owner, .. } => {
                let cause = match owner {
                    Some(owner) => format!("{owner} has no scale"),
                    None => "its pods have no controller".to_owned(),
                };
                format!(
                    "the PodDisruptionBudget allows no eviction: {cause}, which maxUnavailable and percentages need"
                )
            }
            Self::Reported { needed, healthy } => {
                format!(
                    "the PodDisruptionBudget reports that no pod can be evicted: {needed} of {healthy} must stay available"
                )
            }
            Self::Failed { message } => {
                format!(
                    "the PodDisruptionBudget reports that Kubernetes cannot evaluate it: {message}"
                )
            }
        }
    }

    fn why(&self) -> String {
        match self {
            Self::Failed { .. } => {
                "Kubernetes then evicts none of its pods, so drains never end".to_owned()
            }
            _ => "the drain of a node with such a pod never ends".to_owned(),
        }
    }

    fn fix(&self) -> String {
        match self {
            Self::NoEvictions { remedy, .. }
            | Self::AllNeeded { remedy, .. }
            | Self::NoScale { remedy, .. } => remedy.text(),
            Self::Autoscaled { at_least } => format!("{}, or raise minReplicas", at_least.fix()),
            Self::Reported { .. } => "use a limit that allows one eviction".to_owned(),
            Self::Failed { .. } => {
                "use minAvailable with a whole number below the number of pods".to_owned()
            }
        }
    }
}

pub(super) fn check(view: &View<'_>, findings: &mut Findings<'_>) -> Result<(), RuleError> {
    for protected in &view.ensembles() {
        // Two members that vote tolerate no failure. Their number is wrong, which is a finding of odd-replicas.
        if protected.members.votes && protected.ensemble.members == 2 {
            continue;
        }
        for covering in protected
            .budgets()
            .filter(|covering| covering.undecided == 0)
        {
            if covering.evictions() == 0 {
                findings.push(of_ensemble(protected, covering));
            } else if let Some(owner) = protected
                .set
                .unscalable()
                .or_else(|| covering.coverage.unscalable().map(OtherPods::spoken))
                .filter(|_| !covering.budget.limit.is_fixed())
            {
                findings.push(without_scale(protected, covering, owner));
            } else {
                findings.extend(of_autoscaled_set(protected, covering));
            }
        }
    }
    match view.others() {
        Some((budget, coverage)) if coverage.pods == 0 => {
            let words = reported(&view.review.object)?;
            findings.extend(words.map(|words| finding(view, budget, words, Vec::new())));
        }
        Some((budget, coverage)) => findings.extend(of_others(view, budget, coverage)),
        None => findings.extend(after_budget(view)?),
    }
    Ok(())
}

fn finding(view: &View<'_>, budget: &Budget, words: BlocksDrains, edits: Vec<Edit>) -> Finding {
    view.error_in(budget, &budget.limit_place, words, edits)
        .level(view.error_if_new())
}

/// Returns the findings about the budgets that were there before the judged Deployment or autoscaler.
fn after_budget(view: &View<'_>) -> Result<Vec<Finding>, FieldError> {
    let review = view.review;
    let is_deployment = review.kind() == DEPLOYMENTS.kind;
    let (kind, name) = match review.kind() {
        _ if is_deployment => (DEPLOYMENTS.kind, view.name),
        kind if kind == AUTOSCALERS.kind => scaled(&review.object)?,
        _ => return Ok(Vec::new()),
    };
    if kind == STATEFUL_SETS.kind {
        let protected = view.index.set(name).and_then(|set| view.protected(set));
        let findings = protected.iter().flat_map(|protected| {
            let budgets = protected.budgets().filter(|it| it.undecided == 0);
            budgets.filter_map(|covering| of_autoscaled_set(protected, covering))
        });
        return Ok(findings.collect());
    }

    let budgets = view.index.selecting(&format!("{kind} {name}"));
    let findings = budgets.filter_map(|budget| {
        let counts = matches!(budget.limit, Limit::MinAvailable(_));
        let coverage = view.index.others(&budget.name)?;
        let finding = of_others(view, budget, coverage).filter(|_| is_deployment || counts)?;
        // A wider budget may also be meant for workloads that follow.
        let selector = Problem::at(&review.object.dig("spec.selector").ok()?);
        let is_own = budget.selector_place.1 == selector
            || names_of_workload(&budget.name).contains(&Some(name));
        let may_grow = is_deployment && counts && (!is_own || is_left_to_autoscaler(review));
        Some(finding.step(may_grow).general().accepted_by("61532e83"))
    });
    Ok(findings.collect())
}

/// Returns that drains can evict no member while an autoscaler keeps the fewest.
fn of_autoscaled_set(protected: &Protected<'_>, covering: &Covering) -> Option<Finding> {
    let (view, budget, set) = (protected.view, &covering.budget, &protected.set.members);
    if !matches!(budget.limit, Limit::MinAvailable(_)) || protected.ensemble.uncovered > 0 {
        return None;
    }
    let fewer = set.replicas - least_replicas(view.review, STATEFUL_SETS.kind, &set.name)?;
    let mut coverage = covering.coverage.clone();
    (coverage.pods, coverage.scale) = (coverage.pods - fewer, coverage.scale - fewer);
    if budget.limit.evictions(coverage.pods, coverage.scale) > 0 {
        return None;
    }
    let (remedy, edits) = remedy(budget.limit, &coverage);
    let words = words(budget.limit, &coverage, remedy).autoscaled();
    Some(finding(view, budget, words, edits).accepted_by("61532e83"))
}

/// Returns that drains can evict no member.
fn of_ensemble(protected: &Protected<'_>, covering: &Covering) -> Finding {
    let (view, budget, coverage) = (protected.view, &covering.budget, &covering.coverage);
    // `minAvailable` counts all `StatefulSets` of an ensemble, so it is right as soon as all exist.
    let is_growing = (view.missing() == Level::Warning || view.review.is_one_of_a_change())
        && protected.set.is_part
        && matches!(budget.limit, Limit::MinAvailable(_));
    let (remedy, edits) = match protected.ensemble.members {
        _ if is_growing => (Remedy::Wait, Vec::new()),
        1 => (Remedy::Delete, Vec::new()),
        _ => protected.remedy(covering),
    };
    let words = words(budget.limit, coverage, remedy);
    protected.dependent(finding(view, budget, words, edits).step(is_growing))
}

/// Returns that Kubernetes cannot tell how many pods the budget expects, because their controller has no scale.
fn without_scale(protected: &Protected<'_>, covering: &Covering, owner: String) -> Finding {
    let (view, budget, pods) = (protected.view, &covering.budget, covering.coverage.pods);
    let (remedy, edits) = if pods > 1 {
        RightLimit::all_but_one(pods).replacing(budget.limit)
    } else {
        (Remedy::Delete, Vec::new())
    };
    let words = BlocksDrains::NoScale {
        owner: Some(owner),
        remedy,
    };
    finding(view, budget, words, edits)
}

/// Returns that drains can evict no pod of a Deployment, or no pod without a controller.
fn of_others(view: &View<'_>, budget: &Budget, written: &Coverage) -> Option<Finding> {
    let limit = budget.limit;
    let is_blocked = |coverage: &Coverage| {
        let needs_scale = !limit.is_fixed() && coverage.unscalable().is_some();
        needs_scale || limit.evictions(coverage.pods, coverage.scale) == 0
    };
    // Asked only if it can matter: every list of another kind is a watch that stays open.
    let may_block = matches!(limit, Limit::MinAvailable(_)) || is_blocked(written);
    if written.pods == 0 || written.is_left_alone() || !may_block {
        return None;
    }
    let least = |name: &str| least_replicas(view.review, DEPLOYMENTS.kind, name);
    let coverage = written.autoscaled(least);
    if !is_blocked(&coverage) {
        return None;
    }

    let (remedy, edits) = remedy(limit, &coverage);
    let needs_scale = limit.field().is_some() && !limit.is_fixed();
    let owner = coverage.unscalable().map(|pods| pods.spoken());
    if needs_scale && (owner.is_some() || coverage.scale == 0) {
        let words = BlocksDrains::NoScale { owner, remedy };
        return Some(finding(view, budget, words, edits));
    }
    let words = words(limit, &coverage, remedy);
    if !is_blocked(written) {
        return Some(finding(view, budget, words.autoscaled(), edits).accepted_by("61532e83"));
    }

    let finding = finding(view, budget, words, edits);
    // A Deployment that leaves its count to an autoscaler starts with one pod.
    let awaits_autoscaler = matches!(limit, Limit::MinAvailable(_))
        && matches!(&*written.others, [one] if written.scale == 1 && least(&one.name).is_none());
    Some(if awaits_autoscaler && view.judges(budget) {
        finding.depends_on(&AUTOSCALERS, None)
    } else {
        finding
    })
}

fn words(limit: Limit, coverage: &Coverage, remedy: Remedy) -> BlocksDrains {
    match limit {
        Limit::MinAvailable(limit) => BlocksDrains::AllNeeded {
            needed: limit.of(coverage.scale, Rounding::Up),
            pods: coverage.pods,
            is_rounded: matches!(limit, IntOrPercent::Percent(_)),
            remedy,
        },
        limit => BlocksDrains::NoEvictions {
            has_limit: limit.field().is_some(),
            remedy,
        },
    }
}

/// Returns the change that lets the budget of other workloads allow an eviction, and its edits.
fn remedy(limit: Limit, coverage: &Coverage) -> (Remedy, Vec<Edit>) {
    if coverage.unscalable().is_none() && coverage.uncontrolled.is_none() {
        RightLimit::ONE.replacing(limit)
    } else if coverage.pods > 1 {
        RightLimit::all_but_one(coverage.pods).replacing(limit)
    } else {
        (Remedy::Delete, Vec::new())
    }
}

/// Returns what the status of the budget says, if it allows no eviction although all pods are healthy. `kubectl get -o yaml` shows it.
pub(crate) fn reported(budget: &Node<'_>) -> Result<Option<BlocksDrains>, FieldError> {
    let status = budget.get("status")?;
    for condition in status.items_at("conditions")? {
        if condition.text_at("type")? == "DisruptionAllowed"
            && condition.text_at("reason")? == "SyncFailed"
        {
            return Ok(Some(BlocksDrains::Failed {
                message: condition.text_at("message")?.to_owned(),
            }));
        }
    }
    let number =
        |field| Ok::<_, FieldError>(i64::from(status.int32_at(field)?.unwrap_or_default()));
    let (expected, healthy) = (number("expectedPods")?, number("currentHealthy")?);
    let is_blocked = expected > 0 && healthy >= expected && number("disruptionsAllowed")? == 0;
    Ok(if is_blocked {
        Some(BlocksDrains::Reported {
            needed: number("desiredHealthy")?,
            healthy,
        })
    } else {
        None
    })
}
