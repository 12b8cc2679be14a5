//! Turns the finding of a policy into one about the object that the user edits.
//!
//! For an object that an operator creates, this is the custom resource. The finding then gets
//! another path and advice, may become a warning, or is dropped.

use std::borrow::Cow;

use cluster::DEFAULT_NAMESPACE;
use operators::codes::{
    BLOCKS_DRAINS, EVEN_MEMBERS, MALFORMED, MAY_LOSE_QUORUM, MISSING_BUDGET, NO_ANTI_AFFINITY,
    ONLY_PREFERRED, OVERLAPPING_BUDGETS, TOO_FEW_MEMBERS, UNCOVERED_MEMBERS, UPDATE_LOSES_QUORUM,
    ZONE_MAJORITY,
};
use operators::{Created, LOST_DATA, NO_FIELD};
use policy::cluster::DISRUPTION_BUDGETS;
use policy::quorum::majority;
use policy::{Explanations, Fact, Finding, Level, ObjectRef};
use serde_json::Value;
use sources::Object;
use workload::edit::{Edit, instruction};
use workload::path::Segment;
use workload::selector::{Answer, Selector};
use workload::{Node, Path};

use crate::deployment::applied::Applied;
use crate::judge::immutable::steps;
use crate::model::diagnostic::{Diagnostic, Hidden};

/// The codes of findings that give the majority of all members as their reason.
const MAJORITY: [&str; 7] = [
    MISSING_BUDGET,
    MAY_LOSE_QUORUM,
    UNCOVERED_MEMBERS,
    UPDATE_LOSES_QUORUM,
    NO_ANTI_AFFINITY,
    ONLY_PREFERRED,
    ZONE_MAJORITY,
];

/// Returns a finding of a policy about the object at `judged` as the user should see it. `None` if it is no news to the user.
pub(crate) fn diagnostic(
    applied: &Applied,
    judged: usize,
    policy: &'static str,
    finding: Finding,
    explanations: Explanations,
) -> Option<Diagnostic> {
    let (position, finding) = as_written(applied, judged, policy, finding)?;
    let written = &applied.objects[position];
    if finding.creates.is_some() && written.has_unknown_neighbours() {
        // The missing part may have the object.
        return None;
    }

    let path = finding.path.pointer();
    let target = finding
        .object
        .as_ref()
        .map_or(Some(position), |other| applied.find(other));
    let (object, place) = match target {
        Some(target) => (
            applied.identities[target].clone(),
            applied.objects[target].place(&path),
        ),
        None => (finding.object.clone()?, written.place("")),
    };

    let message = if finding.code == MALFORMED {
        format!("{} {}", finding.path, finding.reason)
    } else {
        finding.reason.clone()
    };
    let (why, advice) = (finding.reasons(), advice(written, &finding));
    // Even in a cluster, the policy only warns of it.
    let is_optional = finding.is_practice && !finding.is_violation();
    let mut creates = finding.creates;
    if let Some(created) = creates
        .as_mut()
        .filter(|_| written.identity.namespace.is_none())
    {
        leave_namespace_open(created);
    }

    Some(Diagnostic {
        policy: Cow::Borrowed(policy),
        created_sets: applied.created.sets_of(judged),
        level: finding.level,
        judged: finding
            .object
            .is_some()
            .then(|| applied.identities[position].clone()),
        subject: finding.subject,
        hidden: is_optional.then_some(Hidden::OutOfScope),
        container: finding.container.map(|container| container.name),
        measure: finding.measure,
        together: finding.together,
        is_practice: finding.is_practice,
        why,
        advice,
        see: explanations.page(finding.code),
        document: applied.objects[target.unwrap_or(position)].document(),
        edits: finding.edits,
        creates,
        ..Diagnostic::error(finding.code, object, &path, place, message)
    })
}

/// Returns the advice for somebody who edits this object.
fn advice(written: &Object, finding: &Finding) -> String {
    let steps = finding
        .object
        .is_none()
        .then(|| steps(&written.identity, &finding.edits))
        .flatten();
    let advice = steps.unwrap_or_else(|| finding.advice.clone());
    if written.is_templated && (finding.creates.is_some() || finding.edits.iter().any(has_labels)) {
        // The labels hold the name of the release.
        return advice + "; in the template, use the chart's own selector labels";
    }
    advice
}

/// Returns whether the edit sets labels by which something selects pods.
fn has_labels(edit: &Edit) -> bool {
    let is_selector =
        |segment: &Segment| matches!(segment, Segment::Field("selector" | "labelSelector"));
    edit.path().segments().iter().any(is_selector)
        || matches!(edit, Edit::Set { value, .. } | Edit::Append { value, .. } if value.get("labelSelector").is_some())
}

/// Removes the default namespace from an object to create, so that it is applied with the same `--namespace` as its partner.
fn leave_namespace_open(created: &mut Value) {
    if let Some(metadata) = created.get_mut("metadata").and_then(Value::as_object_mut)
        && metadata
            .get("namespace")
            .is_some_and(|namespace| namespace == DEFAULT_NAMESPACE)
    {
        metadata.remove("namespace");
    }
}

/// Returns a finding about the object at `judged` as one about the object that the user wrote, with its position.
fn as_written(
    applied: &Applied,
    judged: usize,
    policy: &str,
    mut finding: Finding,
) -> Option<(usize, Finding)> {
    let created = &applied.created;
    let target = finding
        .object
        .as_ref()
        .map_or(Some(judged), |other| applied.find(other));
    let concerned = [Some(judged), target].map(|position| Some(&created.get(position?)?.1));
    let mut concerned = concerned.into_iter().flatten();
    if concerned
        .clone()
        .any(|it| it.is_in_doubt(policy, finding.code))
    {
        return None;
    }
    if (MAJORITY.contains(&finding.code) || finding.together.is_some())
        && let Some(voters) = concerned
            .find_map(|it| it.voters)
            .or_else(|| selected_voters(applied, target?))
    {
        finding.why = format!(
            "only {voters} members vote, and {} of these must run",
            majority(voters)
        );
    }

    let is_overlapping = finding.code == OVERLAPPING_BUDGETS;
    let finding = match target.and_then(|target| Some((target, created.get(target)?))) {
        // The finding about the budget of the user says it better.
        Some(_) if is_overlapping => return None,
        Some((target, (source, created))) => {
            return Some((
                *source,
                at_source(applied, target, created, policy, finding)?,
            ));
        }
        None => match target.and_then(|target| owner(applied, target)) {
            Some(owner) => of_operator(finding, &owner)?,
            None if is_overlapping => beside_operator(applied, finding, target),
            None => finding,
        },
    };
    Some((created.source(judged), finding))
}

/// Returns the number of voters among the pods of an operator that the budget at `position` selects, if not all of them vote.
fn selected_voters(applied: &Applied, position: usize) -> Option<i64> {
    let namespace = &applied.identities[position].namespace;
    applied.created.positions().find_map(|at| {
        let (_, set) = applied.created.get(at)?;
        let voters = set
            .voters
            .filter(|_| applied.identities[at].namespace == *namespace)?;
        let selector = Node::root(applied.value(position))
            .dig("spec.selector")
            .ok()?;
        let selects = Selector::read(&selector).ok()?.matches(&set.labels()) == Answer::Yes;
        (selects && applied.identities[position].kind == DISRUPTION_BUDGETS.kind).then_some(voters)
    })
}

/// Returns the owner of the object at `position`, if it is a budget that an operator has written.
pub(crate) fn owner(applied: &Applied, position: usize) -> Option<String> {
    let is_budget = applied.identities[position].kind == DISRUPTION_BUDGETS.kind;
    is_budget.then(|| operators::owner_of_budget(applied.value(position)))?
}

/// Returns the advice about a budget that an operator has written.
pub(crate) fn ask_owner(owner: &str) -> String {
    format!(
        "the PodDisruptionBudget belongs to {owner}, so change it there; the operator undoes an edit of the PDB itself"
    )
}

/// Returns a finding about a budget that an operator without a model has written. `None` if only the operator can judge it.
fn of_operator(mut finding: Finding, owner: &str) -> Option<Finding> {
    // Operators choose their pods by role, and loosen a budget as soon as a node is cordoned.
    if finding.level == Level::Warning || finding.code == BLOCKS_DRAINS {
        return None;
    }
    finding.advice = ask_owner(owner);
    finding.edits.clear();
    Some(finding)
}

/// Returns the finding that a budget of the user selects the same pods as another one. If that is the budget of an operator, only the
/// first one can be deleted.
fn beside_operator(applied: &Applied, mut finding: Finding, target: Option<usize>) -> Finding {
    let namespace = target.and_then(|target| applied.identities[target].namespace.clone());
    let other = ObjectRef {
        api_version: "policy/v1".to_owned(),
        kind: "PodDisruptionBudget".to_owned(),
        namespace: Some(namespace.unwrap_or_else(|| DEFAULT_NAMESPACE.to_owned())),
        name: finding.conflicts_with.clone(),
    };
    if let Some((source, created)) = applied
        .find(&other)
        .and_then(|other| applied.created.get(other))
    {
        let resource = applied.identities[*source].spoken();
        finding.reason = format!(
            "the PodDisruptionBudget selects pods of {resource}, for which the operator creates one, too"
        );
        finding.advice =
            "delete this PodDisruptionBudget; the operator would create its own again".into();
        finding.level = Level::Error;
        if let Some(advice) = created.advice(OVERLAPPING_BUDGETS) {
            finding.advice.clone_from(&advice.text);
            finding.level = if advice.may_be_right {
                Level::Warning
            } else {
                Level::Error
            };
        }
    }
    finding
}

/// Returns a finding about the created object at `position` as one about the custom resource that it comes from.
fn at_source(
    applied: &Applied,
    position: usize,
    created: &Created,
    policy: &str,
    mut finding: Finding,
) -> Option<Finding> {
    let has_field = |is_in_parent, path: Path| {
        let resource = Node::root(applied.value(applied.resource(position, is_in_parent)));
        resource.follow(path).is_ok_and(|node| node.is_present())
    };
    let (path, mut is_in_parent) = (
        created.source(finding.path),
        created.holder(finding.path).is_some(),
    );
    let is_written = path.is_some_and(|path| has_field(is_in_parent, path));

    if finding.code == ONLY_PREFERRED && !is_written {
        // The preference is the operator's own.
        finding.level = Level::Warning;
        finding.reason =
            "the operator only prefers different nodes: the scheduler may still put several members on one node".into();
    }
    if applied.identities[position].kind == DISRUPTION_BUDGETS.kind && !is_written {
        // No field of the custom resource shows that there is a budget at all.
        finding.doubt = "the operator creates this PodDisruptionBudget".into();
    }
    if LOST_DATA.contains(&finding.code) {
        finding.reason = "the data of each member is deleted with its pod".into();
    }

    if let Some(advice) = created.advice(finding.code) {
        (finding.path, is_in_parent) = (advice.path, advice.is_in_parent);
        finding.advice.clone_from(&advice.text);
        finding.edits.clone_from(&advice.edits);
        finding.creates = None;
        if advice.may_be_right {
            finding.level = Level::Warning;
        }
    } else {
        if let Some(edit) = finding.edits.first() {
            is_in_parent = created.holder(edit.path()).is_some();
        }
        finding.path = path.unwrap_or_else(|| Path::fields("spec"));
        move_edits(&mut finding, created, policy, |path| {
            has_field(is_in_parent, path)
        });
    }

    finding.advice += &created.after_change();
    finding.object =
        is_in_parent.then(|| applied.identities[applied.resource(position, true)].clone());
    Some(finding)
}

/// Turns the edits of a created object into those of its custom resource, and the advice with them.
fn move_edits(
    finding: &mut Finding,
    created: &Created,
    policy: &str,
    has_field: impl Fn(Path) -> bool,
) {
    let had_edits = !finding.edits.is_empty();
    let edits = finding.edits.iter().map(|edit| {
        let path = created.source(edit.path())?;
        Some(match edit {
            Edit::Set { value, .. } => Edit::set(path, value.clone()),
            Edit::Append { value, .. } => Edit::append(path, value.clone()),
            Edit::Remove { .. } => Edit::remove(path),
        })
    });
    finding.edits = edits.collect::<Option<Vec<_>>>().unwrap_or_default();
    finding
        .edits
        .retain(|edit| !matches!(edit, Edit::Remove { path } if !has_field(*path)));

    if created.voters.is_some() && [EVEN_MEMBERS, TOO_FEW_MEMBERS].contains(&finding.code) {
        // The edit is about all members.
        finding.edits.clear();
        finding.advice = "give an odd number of members a vote, and at least 3".into();
    } else if !finding.edits.is_empty() {
        let instructions: Vec<_> = finding.edits.iter().map(instruction).collect();
        finding.advice = instructions.join(", and ");
    } else if finding.creates.is_some() {
        finding.advice = "create this PodDisruptionBudget; the operator creates none".into();
    } else if had_edits {
        finding.advice = match policy {
            "anti-affinity" if finding.code == ZONE_MAJORITY => {
                created.advice_to_separate(Fact::PerZone)
            }
            "anti-affinity" => created.advice_to_separate(Fact::PerNode),
            _ => NO_FIELD.to_owned(),
        };
    }
}
