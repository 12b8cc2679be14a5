//! Liveness and readiness are the same check, and liveness fails as early.

use k8s_openapi::api::core::v1::{HTTPGetAction, TCPSocketAction};
use k8s_openapi::apimachinery::pkg::util::intstr::IntOrString;
use policy::{Finding, Findings, Plain, RuleError};
use workload::FieldError;

use crate::container::ProbedContainer;
use crate::liveness::Concern;
use crate::probe::{Handler, Kind, Probe};
use crate::view::View;

const WORDS: Plain<'_> = Plain {
    reason: "restarts as soon as it is not ready: livenessProbe and readinessProbe are the same check",
    why: "a slow moment becomes a restart",
    fix: "",
};

pub(super) fn check(view: &View<'_>, findings: &mut Findings<'_>) -> Result<(), RuleError> {
    Concern::report(view, findings, |container, liveness, concern| {
        match (concern, view.probe(container, Kind::Readiness)) {
            (Concern::Similarity, Some(readiness)) => identical(container, liveness, readiness),
            _ => Ok(None),
        }
    })
}

fn identical(
    container: &ProbedContainer<'_>,
    liveness: &Probe<'_>,
    readiness: &Probe<'_>,
) -> Result<Option<Finding>, FieldError> {
    let (Some(one), Some(other)) = (liveness.handler()?, readiness.handler()?) else {
        return Ok(None);
    };
    if with_number(one.clone(), container)? != with_number(other.clone(), container)? {
        return Ok(None);
    }
    let timeouts = liveness
        .number("timeoutSeconds")?
        .zip(readiness.number("timeoutSeconds")?);
    let budgets = liveness.budget()?.zip(readiness.budget()?);
    Ok(match (timeouts, budgets) {
        (Some((timeout, of_readiness)), Some((budget, ready)))
            if timeout <= of_readiness && budget <= ready =>
        {
            container
                .too_short(liveness, ready + 1, WORDS)?
                .map(Finding::practice)
        }
        _ => None,
    })
}

/// Returns the handler with the number of its port. One probe may name the port and the other have its number.
fn with_number(
    mut handler: Handler,
    container: &ProbedContainer<'_>,
) -> Result<Handler, FieldError> {
    if let Handler::HttpGet(HTTPGetAction { port, .. })
    | Handler::TcpSocket(TCPSocketAction { port, .. }) = &mut handler
        && let IntOrString::String(name) = port
        && let Some(number) = container.port(name)?.and_then(|port| port.container_port)
    {
        *port = IntOrString::Int(number);
    }
    Ok(handler)
}
