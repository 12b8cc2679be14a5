//! The readiness probe waits until the whole cluster is green.

use policy::{Findings, Level, Plain, RuleError};
use workload::catalogue::WaitsForAll;
use workload::edit::Edit;
use workload::{FieldError, health};

use crate::probe::{Handler, Kind, Probe};
use crate::view::View;

pub(super) fn check(view: &View<'_>, findings: &mut Findings<'_>) -> Result<(), RuleError> {
    let has_peers = findings.read(view.has_peers())?.unwrap_or_default();
    view.check_containers(findings, |container| {
        let Some(probe) = view.probe(container, Kind::Readiness).filter(|_| has_peers) else {
            return Ok(None);
        };
        let Some((field, request)) = waits(probe)? else {
            return Ok(None);
        };
        let path = Kind::Readiness.path(field);
        let edits = if field == "httpGet.path" {
            vec![Edit::set(path, request.instead)]
        } else {
            Vec::new()
        };
        let words = Plain {
            reason: "has a readinessProbe that waits until the whole cluster is green",
            why: "if one member is down, the cluster is yellow, and Services send no requests to the others",
            fix: &format!("ask only this member: {}", request.instead),
        };
        let finding = container.error(Kind::Readiness, path, words, &edits);
        Ok(Some(finding.level(Level::Warning)))
    })
}

/// Returns the field that says that the probe always waits, and the request that does.
fn waits(probe: &Probe<'_>) -> Result<Option<(&'static str, &'static WaitsForAll)>, FieldError> {
    let (field, words) = match probe.handler()? {
        Some(Handler::HttpGet(get)) => ("httpGet.path", get.path.as_deref().into_iter().collect()),
        _ => ("exec.command", probe.words()?),
    };
    Ok(health::waits_for_all(&words).map(|request| (field, request)))
}
