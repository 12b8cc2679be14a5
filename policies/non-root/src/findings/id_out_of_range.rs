//! The ID of a user or a group is not one of those that the settings allow.

use policy::{Finding, Findings, RuleError, Words};
use serde::Serialize;
use workload::edit::Edit;
use workload::{FieldError, Node};

use crate::View;
use crate::ids::Field;
use crate::pod::Context;
use crate::words::lacks_setting;

#[derive(Serialize)]
struct IdOutOfRange {
    field: Field,
    id: i64,
    /// The IDs that the settings allow, in words.
    allowed: String,
    /// Whether the policy mutates, but has no ID to write in place of this one.
    #[serde(skip)]
    lacks_overwrite: bool,
}

impl Words for IdOutOfRange {
    fn reason(&self) -> String {
        let (id, name, allowed) = (self.id, self.field.name(), &self.allowed);
        format!("has the ID {id} in {name}, but the policy allows only {allowed}")
    }

    fn fix(&self) -> String {
        let fix = "use an ID that is allowed";
        if self.lacks_overwrite {
            let setting = format!("{}.overwrite", self.field.setting());
            format!("{fix}; {}", lacks_setting(&setting))
        } else {
            fix.to_owned()
        }
    }
}

pub(super) fn check(view: &View<'_>, findings: &mut Findings<'_>) -> Result<(), RuleError> {
    // Kubernetes refuses these fields on Windows.
    if view.pod.is_windows {
        return Ok(());
    }
    let is_limited = |field: &Field| view.settings.ids(*field).is_limited();

    for field in Field::INHERITED.into_iter().filter(is_limited) {
        findings.add(of_pod(view, field))?;
        for container in view.pod.judged_containers() {
            findings.add(of_container(view, container, field))?;
        }
    }
    if is_limited(&Field::SupplementalGroups) {
        findings.add(of_supplemental_groups(view))?;
    }
    Ok(())
}

/// Returns the finding about the pod's own ID, if a container runs with it or the settings overwrite it.
fn of_pod(view: &View<'_>, field: Field) -> Result<Option<Finding>, FieldError> {
    let (pod, ids) = (&view.pod.context, view.settings.ids(field));
    let Some(id) = pod.id(field)?.filter(|id| !ids.allows(*id)) else {
        return Ok(None);
    };

    let inherits =
        |container: &&Context<'_>| !container.is_ephemeral() && container.id(field) == Ok(None);
    let (exempt, judged): (Vec<_>, Vec<_>) = view
        .pod
        .containers
        .iter()
        .filter(inherits)
        .partition(|container| container.is_exempt);
    if judged.is_empty() && (ids.overwrite.is_none() || !exempt.is_empty()) {
        return Ok(None);
    }

    // An exempt container must keep the ID that it has from the pod.
    let places = if exempt.is_empty() { vec![pod] } else { judged };
    let edits = places
        .iter()
        .filter_map(|context| overwritten(view, context, field));
    let finding = out_of_range(view, pod, &pod.node.get(field.name())?, field, id);
    Ok(Some(finding.fix(edits.collect())))
}

fn of_container(
    view: &View<'_>,
    container: &Context<'_>,
    field: Field,
) -> Result<Option<Finding>, FieldError> {
    // The finding about the pod is an old one when `kubectl debug` adds a container, so it would not deny the request.
    let id = match container.id(field)? {
        None if container.is_ephemeral() => view.pod.context.id(field)?,
        own => own,
    };
    let Some(id) = id.filter(|id| !view.settings.ids(field).allows(*id)) else {
        return Ok(None);
    };

    let edit = overwritten(view, container, field).filter(|_| !container.is_ephemeral());
    let finding = out_of_range(
        view,
        container,
        &container.node.get(field.name())?,
        field,
        id,
    )
    .fix(edit.into_iter().collect());
    Ok(Some(container.advising(
        finding,
        field,
        view.settings.default_id(field),
    )))
}

fn of_supplemental_groups(view: &View<'_>) -> Result<Vec<Finding>, FieldError> {
    let (pod, field) = (&view.pod.context, Field::SupplementalGroups);
    let (list, ids) = (pod.node.get(field.name())?, view.settings.ids(field));

    let (mut findings, mut allowed) = (Vec::new(), Vec::new());
    for item in list.items()? {
        // Go reads `null` as 0.
        let id = item.int64()?.unwrap_or_default();
        if ids.allows(id) {
            allowed.push(id);
        } else {
            findings.push(out_of_range(view, pod, &item, field, id));
        }
    }

    // One edit corrects the whole list.
    if let (Some(first), Some(id)) = (findings.first_mut(), ids.overwrite) {
        if !allowed.contains(&id) {
            allowed.push(id);
        }
        first.edits = vec![Edit::set(list.path(), allowed)];
        first.is_automatic = true;
    }
    Ok(findings)
}

/// Returns the edit that writes the ID of the setting `overwrite`, if there is one.
fn overwritten(view: &View<'_>, context: &Context<'_>, field: Field) -> Option<Edit> {
    let id = view.settings.ids(field).overwrite?;
    Some(Edit::set(context.node.path().field(field.name()), id))
}

fn out_of_range(
    view: &View<'_>,
    context: &Context<'_>,
    place: &Node<'_>,
    field: Field,
    id: i64,
) -> Finding {
    let ids = view.settings.ids(field);
    let words = IdOutOfRange {
        field,
        id,
        allowed: ids.to_string(),
        lacks_overwrite: view.review.shared.mutate && ids.overwrite.is_none(),
    };
    // With the ID in the subject, an update from one wrong ID to another is a new error.
    context
        .finding(place, words)
        .about(format!("{}/{}/{id}", context.name(), field.name()))
}
