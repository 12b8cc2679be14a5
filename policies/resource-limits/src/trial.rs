//! Tries the edits of findings, so that the policy gives only advice that works.

use std::collections::{BTreeMap, BTreeSet};

use policy::{Finding, Level, Review, rule};
use workload::complete::complete_in_place;
use workload::{Node, edit};

use crate::ResourceLimits;
use crate::codes::HEAP_WITHOUT_ROOM;

/// The fixes that are tried alone. Each trial judges the whole pod, so their number must not grow with the pod.
const SINGLE_TRIALS: usize = 8;

/// The code and the subject of a finding.
type Identity = (&'static str, String);

/// Replaces the advice of findings whose edits do not work: a new request, limit or heap may not fit the rest of the pod.
pub(crate) fn keep_what_works(
    policy: &ResourceLimits,
    review: &Review<'_>,
    findings: &mut [Finding],
) {
    let has_edits = |finding: &Finding| !finding.edits.is_empty();
    let fixed: Vec<&Finding> = findings
        .iter()
        .filter(|finding| has_edits(finding))
        .collect();
    if fixed.is_empty() {
        return;
    }
    let trial = Trial {
        policy,
        review,
        before: findings.iter().map(identity).collect(),
    };
    let together = trial.obstacles(&fixed);
    if together.as_ref().is_some_and(Vec::is_empty) {
        return;
    }

    let by_container: BTreeMap<_, _> = together
        .iter()
        .flatten()
        .map(|obstacle| (container_of(obstacle), obstacle))
        .collect();
    for (index, finding) in findings
        .iter_mut()
        .filter(|finding| has_edits(finding))
        .enumerate()
    {
        if index < SINGLE_TRIALS {
            match trial.obstacles(&[finding]).as_deref() {
                Some([]) => {}
                obstacles => withdraw(finding, obstacles.and_then(<[_]>::first)),
            }
            continue;
        }
        // The trial of all fixes decides about the rest. An obstacle in another container does not concern this one.
        let obstacle = by_container
            .get(&container_of(finding))
            .or(by_container.get(&None))
            .copied();
        if obstacle.is_some() || together.is_none() {
            withdraw(finding, obstacle);
        }
    }
}

/// Removes the edits of a finding. Its advice then names the finding that they would cause.
fn withdraw(finding: &mut Finding, obstacle: Option<&Finding>) {
    finding.edits.clear();
    if let Some(facts) = finding.facts.as_object_mut() {
        facts.remove("remedy");
    }
    finding.advice = match obstacle {
        Some(Finding { reason, advice, .. }) if finding.is_automatic => format!(
            "set amounts of your own, because the policy's defaults do not fit: with them, {reason} ({advice})"
        ),
        Some(Finding { reason, .. }) => {
            format!("choose amounts that fit each other: if you correct only this one, {reason}")
        }
        None => "choose a request, a limit and a heap that fit each other".to_owned(),
    };
}

struct Trial<'a> {
    policy: &'a ResourceLimits,
    review: &'a Review<'a>,
    /// The findings of the pod before any edit.
    before: BTreeSet<Identity>,
}

impl Trial<'_> {
    /// Returns the findings that speak against the edits of `fixed`: those of `fixed` that stay, and new harmful ones. Returns `None`
    /// if the edits do not fit the object.
    fn obstacles(&self, fixed: &[&Finding]) -> Option<Vec<Finding>> {
        let review = self.review;
        // The judged state may also be the one before the request, or one with the defaults of the settings.
        let is_received = review.request.completed_object() == review.object.value();
        let object = if is_received {
            review.request.object
        } else {
            review.object.value()
        };
        let mut object = object.cloned().unwrap_or_default();
        for finding in fixed {
            edit::apply(&mut object, &finding.edits).ok()?;
        }
        complete_in_place(review.group(), review.kind(), &mut object);

        let mut trial = *review;
        trial.object = Node::root(&object);
        let mut after = rule::judge(self.policy, &trial).ok()?;

        let fixed: BTreeSet<Identity> = fixed.iter().copied().map(identity).collect();
        after.retain(|finding| {
            // A heap from `envFrom` is only a warning, but the kernel kills the container all the same.
            let is_harmful = finding.level == Level::Error || finding.code == HEAP_WITHOUT_ROOM;
            let identity = identity(finding);
            fixed.contains(&identity) || (is_harmful && !self.before.contains(&identity))
        });
        Some(after)
    }
}

fn identity(finding: &Finding) -> Identity {
    (finding.code, finding.subject.clone())
}

/// Returns the name of the container that a finding is about; `None` for the pod as a whole.
fn container_of(finding: &Finding) -> Option<&str> {
    finding
        .container
        .as_ref()
        .map(|container| container.name.as_str())
}
