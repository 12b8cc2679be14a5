//! The probe may take longer than its period.

use policy::settings::Action;
use policy::{Findings, Level, Plain, RuleError};
use serde_json::json;
use workload::edit::Edit;

use crate::view::View;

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
        let level = Level::error_if(view.settings.timeout_above_period == Action::Deny);
        let field = kind.field();
        let words = Plain {
            reason: &format!(
                "has a {field} that runs every {period} s, but waits up to {timeout} s for an answer"
            ),
            why: "each run waits for the one before, so a failure is noticed later than the numbers say",
            fix: "",
        };
        let words = words.with(json!({ "timeout": timeout, "period": period }));
        let finding = container.error(kind, kind.path("timeoutSeconds"), words, &[edit]);
        Ok(Some(
            finding.level(level).measure(timeout - period).practice(),
        ))
    })
}
