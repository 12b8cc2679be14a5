//! The AppArmor profile is `Unconfined`.

use policy::{Finding, Findings, RuleError};
use workload::FieldError;
use workload::edit::Edit;

use crate::View;
use crate::controls::Scope;
use crate::pod::Context;
use crate::words::APPARMOR;

pub(super) fn check(view: &View<'_>, findings: &mut Findings<'_>) -> Result<(), RuleError> {
    let annotations = view.unconfined_annotations()?;
    view.restricted(Scope::All, findings, |context| {
        let mut found = unconfined(context)?;
        // The API server copies a pod's annotation to the field, so that both are one finding.
        let annotation = annotations.iter().find(|(name, _)| *name == context.name());
        if let (Some(finding), Some((_, annotation))) = (found.first_mut(), annotation) {
            finding.edits.push(Edit::remove(annotation.path()));
        }
        Ok(found)
    })
}

/// Returns the finding about the field of the pod or container.
pub(super) fn unconfined(context: &Context<'_>) -> Result<Vec<Finding>, FieldError> {
    context.one_of(
        "appArmorProfile.type",
        &["RuntimeDefault", "Localhost"],
        APPARMOR,
    )
}
