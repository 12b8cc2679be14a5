//! Creates the objects that a declaration describes.

use policy::quorum::majority;
use policy::{Fact, Statement};
use serde_json::{Value, json};
use workload::edit::Edit;
use workload::{FieldError, Node, Path};

use super::{
    Apart, Budget, Fields, Limit, POD_SPEC, Part, Place, Storage, Then, Tolerance, Update, When,
};
use crate::advice::Advice;

use crate::created::{Created, ENSEMBLE, HOST, Pods, WRONG_LIMIT, budget};
use crate::facts::Doubt;

/// Returns the budgets and then the StatefulSets of all parts.
pub(super) fn all(
    parts: &[Part],
    resource: &Node<'_>,
    others: &[&Value],
) -> Result<Vec<Created>, FieldError> {
    let (mut budgets, mut sets) = (Vec::<Created>::new(), Vec::new());
    for part in parts {
        for place in Place::all(part, resource, others)? {
            sets.push((part.finish)(&place, stateful_set(part, &place)?)?);

            if let Some(declared) = place.choose(part.budget)? {
                let new = (part.finish_budget)(&place, disruption_budget(declared, &place)?)?;
                // The items of a list can share one budget.
                if budgets.last().is_none_or(|last| last.object != new.object) {
                    budgets.push(new);
                }
            }
        }
    }
    budgets.append(&mut sets);
    Ok(budgets)
}

fn stateful_set(part: &Part, place: &Place<'_>) -> Result<Created, FieldError> {
    let (image, args) = part.runs;
    let pods = Pods {
        name: place.fill(part.name)?,
        selector: place.selector()?,
        container: json!({ "name": image.rsplit('/').next(), "image": image, "args": args }),
        ..Pods::default()
    };
    let mut set = pods.create(place.resource, &place.part)?;
    for field in part.members.fields {
        let (start, rest) = place.start(field);
        set.copy(start, &[("spec.replicas", rest)])?;
    }
    set.object["spec"]["replicas"] = place.members.into();

    // The user can replace any label, except those of the selector.
    set.add_labels(place.labels(part.labels)?);
    if let Some(spec) = part.placement {
        set.copy(&place.dig(spec)?, POD_SPEC)?;
    }
    copy(&mut set, place, part.fields)?;
    for (conditions, then) in part.rules {
        if place.meets(conditions)? {
            set = follow(set, place, conditions, then)?;
        }
    }
    set.add_labels(place.selector()?);

    if !part.together.is_empty() {
        let ensemble = place.fill("{kind} {name}")?;
        set = set.with_peers(place.labels(part.together)?);
        set = set.annotate(ENSEMBLE, &ensemble);
    }
    if let Some(apart) = place.choose(part.apart)? {
        keep_apart(&mut set, place, apart)?;
    }
    if let Some(storage) = place.choose(part.storage)? {
        set = store(set, place, storage)?;
    }
    if let Some(how) = place.choose(part.update)? {
        set = update(set, place, how)?;
    }
    if let Some(tolerance) = place.choose(part.tolerance)? {
        set = tolerate(set, place, tolerance);
    }
    Ok(part.shows.into_iter().fold(set, Created::operated))
}

fn copy(set: &mut Created, place: &Place<'_>, fields: Fields) -> Result<(), FieldError> {
    for (field, source) in fields {
        let (start, rest) = place.start(source);
        set.copy(start, &[(field, rest)])?;
    }
    Ok(())
}

/// Applies a rule whose conditions hold.
fn follow(
    mut set: Created,
    place: &Place<'_>,
    conditions: &[When],
    then: &Then,
) -> Result<Created, FieldError> {
    let path = match conditions.iter().find_map(When::field) {
        Some(field) => place.dig(field)?.path(),
        None => place.part.path(),
    };
    match *then {
        Then::Copy(fields) => copy(&mut set, place, fields)?,
        Then::Unread(facts) => set.doubts.push(Doubt::unread(path, facts)),
        Then::AtRisk(fact, reason, fix) => {
            set = set.state(Statement::at_risk(fact, reason, fix).at(path));
        }
        Then::ReadyTooEarly(disruptions, fix) => {
            let reason = "a new pod is ready before it has caught up with the others";
            let risk = Statement::at_risk(Fact::Readiness, reason, fix);
            set = set.state(risk.at(path).during(disruptions));
        }
        Then::Refused(reason, fix) => set = set.refused(path, reason, fix, Vec::new()),
        Then::Advise(codes, field, value) => {
            let value: Value = serde_json::from_str(value).unwrap_or_else(|_| value.into());
            let edit = Edit::set(place.dig(field)?.path(), value);
            set = set.advise_edit(codes, edit);
        }
    }
    Ok(set)
}

fn keep_apart(set: &mut Created, place: &Place<'_>, apart: &Apart) -> Result<(), FieldError> {
    match apart {
        Apart::Preferred => set.prefer_apart(HOST),
        Apart::Required => set.keep_members_apart(HOST),
        Apart::RequiredOver(field) => {
            let key = place.dig(field)?.string()?;
            set.keep_members_apart(key.filter(|key| !key.is_empty()).unwrap_or(HOST));
        }
    }
    Ok(())
}

fn store(set: Created, place: &Place<'_>, storage: &Storage) -> Result<Created, FieldError> {
    let path = |field| place.dig(field).map(|node| node.path());
    Ok(match *storage {
        Storage::Claim(field) => set.keeps_data(path(field)?),
        Storage::Lost(field, fix) => set.lose_data(path(field)?, place.fill(fix)?),
        Storage::MayBeLost(field, fix) => set.may_lose_data(path(field)?, place.fill(fix)?),
        Storage::NotNeeded(reason) => set.shows(Fact::Data, reason),
        Storage::Unknown(field) => {
            let reason = format!(
                "Quorate cannot tell whether {} keeps the data",
                path(field)?
            );
            set.doubt(&[Fact::Data], path(field)?, reason)
        }
    })
}

fn update(mut set: Created, place: &Place<'_>, update: &Update) -> Result<Created, FieldError> {
    Ok(match update {
        Update::InTurn => set.updates_in_turn("the operator replaces one member at a time"),
        Update::Kubernetes(fields) => {
            copy(&mut set, place, fields)?;
            set.rolls_as_stateful_set()
        }
        Update::ByHand => set.state(Statement::unknown(
            Fact::Updated,
            "the operator leaves it to you to replace the pods",
            "let the operator update the pods",
        )),
    })
}

fn tolerate(set: Created, place: &Place<'_>, tolerance: &Tolerance) -> Created {
    let set = set.without_votes();
    match *tolerance {
        _ if place.total < 2 => set,
        Tolerance::Failover(reason) => set.takes_over(place.total, reason),
        Tolerance::Copies(needed, assumption) if place.total >= needed => {
            let reason = "the other members have copies of the data of one";
            set.state(Statement::number(Fact::Tolerated, 1, reason).assuming(assumption))
        }
        Tolerance::Copies(needed, _) => set.state(Statement::unknown(
            Fact::Tolerated,
            format!("with fewer than {needed} members, it depends on the clients whether one may be missing"),
            format!("use {needed} members or more"),
        )),
        Tolerance::Unknown(reason, settle) => {
            set.state(Statement::unknown(Fact::Tolerated, reason, settle))
        }
    }
}

fn disruption_budget(declared: &Budget, place: &Place<'_>) -> Result<Created, FieldError> {
    let field = |path: Option<&'static str>| path.map(|path| place.dig(path)).transpose();
    let (max, min) = (
        field(declared.max_unavailable)?,
        field(declared.min_available)?,
    );
    let own = |node: &Option<Node<'_>>| node.as_ref().and_then(|node| node.value().cloned());
    let limit = match (own(&max), own(&min), &declared.default) {
        (Some(own), ..) => json!({ "maxUnavailable": own }),
        (_, Some(own), _) => json!({ "minAvailable": own }),
        (.., Limit::MaxUnavailable(pods)) => json!({ "maxUnavailable": pods }),
        (.., Limit::MaxUnavailablePercent(it)) => json!({ "maxUnavailable": format!("{it}%") }),
        (.., Limit::MinAvailable(pods)) => json!({ "minAvailable": pods }),
        (.., Limit::MinAvailablePercent(it)) => json!({ "minAvailable": format!("{it}%") }),
        (.., Limit::MajorityOf(size)) => {
            let size = place.dig(size)?.int32()?.map_or(place.members, i64::from);
            json!({ "minAvailable": majority(size) })
        }
    };

    let selector = match declared.selector {
        [] => place.selector()?,
        own => place.labels(own)?,
    };
    let name = place.fill(declared.name)?;
    let mut created = budget(place.resource, &name, &selector, &limit)?.set_in(&place.part, &[])?;
    for (field, source) in [("spec.maxUnavailable", &max), ("spec.minAvailable", &min)] {
        if let Some(source) = source {
            created.trace(Path::fields(field), source.path());
        }
    }
    if declared.is_never_updated {
        created = created.never_updated();
    }

    // With both fields, the edits of the policy fit.
    let edit = match (max, min) {
        (Some(_), Some(_)) => return Ok(created),
        (Some(max), None) => Edit::set(max.path(), 1),
        (None, Some(min)) => Edit::set(min.path(), (place.members - 1).max(0)),
        (None, None) if declared.instead.is_empty() => return Ok(created),
        (None, None) => {
            let advice = Advice::new(WRONG_LIMIT, place.part.path(), declared.instead);
            return Ok(created.with_advice(advice));
        }
    };
    Ok(created.advise_edit(WRONG_LIMIT, edit))
}
