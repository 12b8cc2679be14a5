//! Several pods of a component act at once, because they elect no leader.

use policy::{Findings, RuleError, Words};
use serde::Serialize;
use workload::FieldError;
use workload::container::{Role, containers};
use workload::edit::Edit;

use crate::View;
use crate::leader::switched_off;

#[derive(Serialize)]
struct NoLeaderElection {
    container: String,
    /// The flag or the line that switches the election off.
    setting: String,
    /// The same with the election switched on.
    #[serde(skip)]
    switched_on: String,
    /// The number of pods. Absent for a static pod: it runs on each node of the control plane.
    #[serde(skip_serializing_if = "Option::is_none")]
    pods: Option<i32>,
}

impl Words for NoLeaderElection {
    fn reason(&self) -> String {
        let Self {
            container,
            setting,
            pods,
            ..
        } = self;
        let place = match pods {
            Some(pods) => format!("{pods} pods run it"),
            None => "several control-plane nodes run it".to_owned(),
        };
        format!("container \"{container}\" elects no leader ({setting}), although {place}")
    }

    fn why(&self) -> String {
        "all of them act at once, and repeat or undo each other's changes".to_owned()
    }

    fn fix(&self) -> String {
        format!("use {}", self.switched_on)
    }
}

pub(super) fn check(view: &View<'_>, findings: &mut Findings<'_>) -> Result<(), RuleError> {
    if !runs_often(view)? {
        return Ok(());
    }
    for container in containers(&view.pod)?
        .into_iter()
        .filter(|container| container.role == Role::Regular)
    {
        let Some(off) = switched_off(&container, view)? else {
            continue;
        };
        let (true, pods) = several_pods(view)? else {
            return Ok(());
        };

        let (setting, switched_on) = match off.word.split_once('=') {
            Some((flag, _)) => (off.word.clone(), format!("{flag}=true")),
            None => (
                format!("{}: false", off.name.name()),
                format!("{}: true", off.name.name()),
            ),
        };
        // The flag may stand in a script.
        let field = off.place.field;
        let is_word = field.value().is_some_and(|word| *word == *setting);
        let edits = if is_word {
            vec![Edit::set(field.path(), switched_on.clone())]
        } else {
            Vec::new()
        };

        let words = NoLeaderElection {
            container: container.name.to_owned(),
            setting,
            switched_on,
            pods,
        };
        let finding = view
            .review
            .error_at(&off.place, false.into(), words)
            .suggest(edits);
        findings.push(finding.general().about_container(&container));
    }
    Ok(())
}

/// Returns whether there can be several pods. Looking up configuration files for all others would take long.
fn runs_often(view: &View<'_>) -> Result<bool, FieldError> {
    let replicas = view.review.object.int32_at("spec.replicas")?;
    Ok(replicas.is_some_and(|replicas| replicas > 1) || view.review.is_static_pod()?)
}

/// Returns whether there are several pods, and their number. The number of static pods is not known: each node has a file for them.
fn several_pods(view: &View<'_>) -> Result<(bool, Option<i32>), FieldError> {
    if view.review.is_static_pod()? {
        return Ok((view.review.nodes_of_static_pod()? > 1, None));
    }
    let replicas = view.review.object.int32_at("spec.replicas")?;
    Ok((replicas.is_some_and(|replicas| replicas > 1), replicas))
}
