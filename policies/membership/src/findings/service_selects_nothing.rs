//! The members find each other by a Service that does not select them.

use policy::{Findings, Level, RuleError, Words};
use serde::Serialize;

use crate::View;

#[derive(Serialize)]
struct ServiceSelectsNothing<'a> {
    set: &'a str,
    key: &'a str,
    selected: &'a str,
    value: &'a str,
}

impl Words for ServiceSelectsNothing<'_> {
    fn reason(&self) -> String {
        let Self {
            key,
            selected,
            set,
            value,
        } = self;
        format!(
            "the Service selects {key}: {selected}, but the members of StatefulSet {set} have {key}: {value}"
        )
    }

    fn why(&self) -> String {
        "the members get no names in DNS, so none finds another one".to_owned()
    }

    fn fix(&self) -> String {
        let Self { key, value, .. } = self;
        format!("select {key}: {value}")
    }
}

pub(super) fn check(view: &View<'_>, findings: &mut Findings<'_>) -> Result<(), RuleError> {
    let Some(ensemble) = &view.ensemble else {
        return Ok(());
    };
    let labels = &ensemble.set.labels;
    if ensemble.members.is_empty() {
        return Ok(());
    }
    if let Some(service) = ensemble.governing(|service| service.other_label(labels).is_some())?
        && let Some((key, selected, value)) = service.other_label(labels)
    {
        let words = ServiceSelectsNothing {
            set: &ensemble.set.name,
            key,
            selected,
            value,
        };
        findings.push(service.finding(ensemble, Level::Error, "spec.selector", words));
    }
    Ok(())
}
