//! A field with IDs is missing, though the settings require it.

use policy::{Finding, Findings, Problem, RuleError, Words};
use serde::Serialize;
use workload::FieldError;
use workload::edit::Edit;

use crate::View;
use crate::ids::Field;
use crate::pod::Context;
use crate::words::lacks_setting;

#[derive(Serialize)]
struct MissingId {
    field: Field,
    /// An ID that the settings allow, if they name one.
    id: Option<i64>,
    #[serde(skip)]
    mutates: bool,
}

impl Words for MissingId {
    fn reason(&self) -> String {
        format!("must set {}", self.field.name())
    }

    fn why(&self) -> String {
        "otherwise the image decides, and the policy cannot check the ID".to_owned()
    }

    fn fix(&self) -> String {
        let name = self.field.name();
        match (self.id, self.field) {
            (Some(id), Field::SupplementalGroups) => format!("set {name}: [{id}]"),
            (Some(id), _) => format!("set {name}: {id}"),
            (None, field) if self.mutates => format!(
                "set {name} in the securityContext; {}",
                lacks_setting(&format!("{}.ranges", field.setting()))
            ),
            (None, _) => format!("set {name} in the securityContext"),
        }
    }
}

pub(super) fn check(view: &View<'_>, findings: &mut Findings<'_>) -> Result<(), RuleError> {
    // Kubernetes refuses these fields on Windows.
    if view.pod.is_windows {
        return Ok(());
    }
    let is_required = |field: &Field| view.settings.ids(*field).is_required();

    for field in Field::INHERITED.into_iter().filter(is_required) {
        for container in view.pod.judged_containers() {
            findings.add(of_container(view, container, field))?;
        }
    }

    let (pod, field) = (&view.pod.context, Field::SupplementalGroups);
    if is_required(&field) && pod.node.items_at(field.name())?.is_empty() {
        findings.push(missing(view, pod, field)?);
    }
    Ok(())
}

fn of_container(
    view: &View<'_>,
    container: &Context<'_>,
    field: Field,
) -> Result<Option<Finding>, FieldError> {
    if container.id(field)?.is_some() || view.pod.context.id(field)?.is_some() {
        return Ok(None);
    }
    missing(view, container, field).map(Some)
}

fn missing(view: &View<'_>, context: &Context<'_>, field: Field) -> Result<Finding, FieldError> {
    let place = context.node.get(field.name())?;
    let id = view.settings.default_id(field);
    let words = MissingId {
        field,
        id,
        mutates: view.review.shared.mutate,
    };
    let edit = id
        .filter(|_| !context.is_ephemeral())
        .map(|id| match field {
            Field::SupplementalGroups => Edit::set(place.path(), vec![id]),
            _ => Edit::set(place.path(), id),
        });

    let mut finding = context
        .finding(&place, words)
        .about(format!("{}/{}", context.name(), field.name()))
        .fix(edit.into_iter().collect());
    finding.problem = Problem::Required;
    Ok(context.advising(finding, field, id))
}
