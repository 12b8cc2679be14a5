//! The readiness probe waits until the whole cluster is green.

use policy::{Findings, Level, RuleError, Words};
use serde::Serialize;
use workload::catalogue::WaitsForAll;
use workload::edit::Edit;
use workload::{FieldError, health};

use crate::probe::{Handler, Kind, Probe};
use crate::view::View;

#[derive(Serialize)]
struct WaitsForGreen {
    /// The path that asks only this member.
    #[serde(skip)]
    instead: &'static str,
}

impl Words for WaitsForGreen {
    fn reason(&self) -> String {
        "has a readinessProbe that waits until the whole cluster is green".to_owned()
    }

    fn why(&self) -> String {
        "if one member is down, the cluster is yellow, and Services send no requests to the others"
            .to_owned()
    }

    fn fix(&self) -> String {
        format!("ask only this member: {}", self.instead)
    }
}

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
        Ok(Some(
            container
                .error(
                    Kind::Readiness,
                    path,
                    WaitsForGreen {
                        instead: request.instead,
                    },
                    &edits,
                )
                .level(Level::Warning),
        ))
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
