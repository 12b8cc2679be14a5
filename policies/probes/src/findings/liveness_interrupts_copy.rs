//! The liveness probe fails while a new member still copies its data.

use policy::{Finding, Findings, Level, RuleError, Words};
use serde::Serialize;
use serde_json::json;
use workload::catalogue::Copying;
use workload::edit::Edit;
use workload::{FieldError, health};

use crate::container::ProbedContainer;
use crate::liveness::Concern;
use crate::probe::{Handler, Kind, Probe, runs};
use crate::view::View;

/// The seconds that a startup probe gives a member to copy all data.
const COPY_TIME: i64 = 3600;
/// A liveness probe that waits for so many seconds at first was made for slow starts.
const LONG_WAIT: i64 = 600;

#[derive(Serialize)]
struct InterruptsCopy {
    /// The time from the start of the container until the probe has failed.
    seconds: i64,
}

impl Words for InterruptsCopy {
    fn reason(&self) -> String {
        let seconds = self.seconds;
        format!(
            "has a livenessProbe that fails after {seconds} s, even while a new member still copies its data"
        )
    }

    fn why(&self) -> String {
        "if the copy takes longer, the member is restarted again and again and never joins"
            .to_owned()
    }
}

pub(super) fn check(view: &View<'_>, findings: &mut Findings<'_>) -> Result<(), RuleError> {
    Concern::report(
        view,
        findings,
        |container, liveness, concern| match concern {
            Concern::Copying(copying) if container.probe(Kind::Startup).is_none() => {
                interrupts_copy(container, liveness, copying)
            }
            _ => Ok(None),
        },
    )
}

fn interrupts_copy(
    container: &ProbedContainer<'_>,
    liveness: &Probe<'_>,
    copying: &Copying,
) -> Result<Option<Finding>, FieldError> {
    let Some(handler) = liveness.handler()? else {
        return Ok(None);
    };
    let fails = !matches!(handler, Handler::Exec(_))
        || health::fails_while_copying(&liveness.words()?, &liveness.scripts.clone()?, copying);
    let seconds = liveness
        .seconds_to_fail()?
        .filter(|seconds| fails && *seconds < LONG_WAIT);
    let numbers = liveness
        .number("periodSeconds")?
        .zip(liveness.number("timeoutSeconds")?);
    let (Some(seconds), Some((period, timeout))) = (seconds, numbers) else {
        return Ok(None);
    };
    let period = period.max(timeout);
    let mut startup =
        json!({ "periodSeconds": period, "failureThreshold": runs(COPY_TIME, period) });
    startup[handler.field()] = json!(liveness.node.get(handler.field())?.value());
    if timeout > 1 {
        startup["timeoutSeconds"] = timeout.into();
    }
    let edit = Edit::set(Kind::Startup.path(""), startup);
    let finding = container.error(
        Kind::Liveness,
        Kind::Liveness.path(""),
        InterruptsCopy { seconds },
        &[edit],
    );
    Ok(Some(finding.level(Level::Warning)))
}
