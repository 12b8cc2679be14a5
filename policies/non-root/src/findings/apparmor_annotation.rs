//! An annotation switches AppArmor off. It was used before there was a field.

use policy::{Findings, Plain, RuleError};
use workload::edit::Edit;
use workload::{FieldError, Node};

use crate::findings::apparmor::unconfined;
use crate::words::APPARMOR;
use crate::{Profile, View};

pub(super) fn check(view: &View<'_>, findings: &mut Findings<'_>) -> Result<(), RuleError> {
    if view.settings.profile != Profile::Restricted {
        return Ok(());
    }
    for (name, annotation) in view.unconfined_annotations()? {
        let container = view
            .pod
            .containers
            .iter()
            .find(|container| container.name() == name);
        // Then the field is the finding.
        let is_known = container
            .is_some_and(|container| unconfined(container).is_ok_and(|found| !found.is_empty()));
        if !is_known {
            let words = Plain {
                fix: "remove the annotation",
                ..APPARMOR
            };
            let finding = container
                .unwrap_or(&view.pod.context)
                .finding(&annotation, words)
                .about(name);
            findings.push(finding.suggest(vec![Edit::remove(annotation.path())]));
        }
    }
    Ok(())
}

impl<'a> View<'a> {
    /// Returns the annotations that switch AppArmor off, each with the name of its container.
    pub(super) fn unconfined_annotations(&self) -> Result<Vec<(&'a str, Node<'a>)>, FieldError> {
        let mut unconfined = Vec::new();
        for (key, profile) in self.annotations.string_map()? {
            let Some(name) = key.strip_prefix("container.apparmor.security.beta.kubernetes.io/")
            else {
                continue;
            };
            if !matches!(profile, "" | "runtime/default") && !profile.starts_with("localhost/") {
                unconfined.push((name, self.annotations.entry(key)?));
            }
        }
        Ok(unconfined)
    }
}
