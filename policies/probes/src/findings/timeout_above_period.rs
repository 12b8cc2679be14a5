//! The probe may take longer than its period.

use policy::settings::Action;
use policy::{Findings, Level, RuleError, Words};
use serde::Serialize;
use workload::edit::Edit;

use crate::probe::Kind;
use crate::view::View;

#[derive(Serialize)]
struct TimeoutAbovePeriod {
    #[serde(skip)]
    probe: Kind,
    timeout: i64,
    period: i64,
}

impl Words for TimeoutAbovePeriod {
    fn reason(&self) -> String {
        let Self {
            probe,
            timeout,
            period,
        } = self;
        format!(
            "has a {} that runs every {period} s, but waits up to {timeout} s for an answer",
            probe.field()
        )
    }

    fn why(&self) -> String {
        "each run waits for the one before, so a failure is noticed later than the numbers say"
            .to_owned()
    }
}

pub(super) fn check(view: &View<'_>, findings: &mut Findings<'_>) -> Result<(), RuleError> {
    view.check_probes(findings, |container, probe| {
        let numbers = probe
            .number("timeoutSeconds")?
            .zip(probe.number("periodSeconds")?);
        let Some((timeout, period)) = numbers.filter(|(timeout, period)| timeout > period) else {
            return Ok(None);
        };
        let kind = probe.kind;
        let longest = view
            .settings
            .bounds
            .of(kind)
            .get("periodSeconds")
            .and_then(|bound| bound.max);
        let edit = if longest.is_some_and(|max| max < timeout) {
            Edit::set(kind.path("timeoutSeconds"), period)
        } else {
            Edit::set(kind.path("periodSeconds"), timeout)
        };
        let level = if view.settings.timeout_above_period == Action::Deny {
            Level::Error
        } else {
            Level::Warning
        };
        let words = TimeoutAbovePeriod {
            probe: kind,
            timeout,
            period,
        };
        let finding = container.error(kind, kind.path("timeoutSeconds"), words, &[edit]);
        Ok(Some(
            finding.level(level).measure(timeout - period).practice(),
        ))
    })
}
