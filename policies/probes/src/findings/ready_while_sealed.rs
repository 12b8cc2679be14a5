//! The readiness probe passes while the member waits for a person.

use policy::{Findings, Level, Plain, RuleError};
use serde_json::Value;
use workload::{FieldError, Node, health};

use crate::container::ProbedContainer;
use crate::probe::{Kind, Probe};
use crate::view::View;

const WORDS: Plain<'_> = Plain {
    reason: "has no auto-unseal, and a readinessProbe that passes while it is sealed",
    why: "updates and drains go on to the next member, until all are sealed",
    fix: "configure auto-unseal, or use a probe that fails while the server is sealed",
};

pub(super) fn check(view: &View<'_>, findings: &mut Findings<'_>) -> Result<(), RuleError> {
    view.check_containers(findings, |container| {
        let Some(probe) = view.probe(container, Kind::Readiness) else {
            return Ok(None);
        };
        let Some(field) = passing_field(container, probe)? else {
            return Ok(None);
        };
        // The seal can be in a file that the manifests do not show.
        let value = container.container.node.value().unwrap_or(&Value::Null);
        if !view.has_peers()?
            || container.pod.files_of(value).is_empty()
            || container.launch()?.missing_config_map().is_some()
        {
            return Ok(None);
        }

        let mut finding = container.error(Kind::Readiness, Kind::Readiness.path(""), WORDS, &[]);
        (finding.path, finding.problem) = (field.path(), policy::Problem::at(&field));
        Ok(Some(finding.level(Level::Warning)))
    })
}

/// Returns the field with which a probe passes before a person has unsealed the member, if nothing else unseals it.
pub(crate) fn passing_field<'a>(
    container: &ProbedContainer<'_>,
    probe: &Probe<'a>,
) -> Result<Option<Node<'a>>, FieldError> {
    let Some((system, restart)) = container
        .system
        .and_then(|system| Some((system, system.restart()?)))
    else {
        return Ok(None);
    };
    if restart.passing.is_empty() {
        return Ok(None);
    }

    let value = container.container.node.value().unwrap_or(&Value::Null);
    let field = health::fitting_field(restart.passing, &container.container, &probe.node)?;
    Ok(field.filter(|_| container.pod.manual_restart(value, system).is_some()))
}
