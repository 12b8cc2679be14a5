//! Kubernetes kills members without notice, and may run two with the same name.

use policy::{Finding, Findings, Plain, RuleError};
use workload::edit::Edit;

use crate::View;

/// The default of Kubernetes, in seconds.
const DEFAULT: i64 = 30;

/// "This practice is unsafe and strongly discouraged":
/// <https://kubernetes.io/docs/concepts/workloads/controllers/statefulset/#deployment-and-scaling-guarantees>.
pub(super) fn check(view: &View<'_>, findings: &mut Findings<'_>) -> Result<(), RuleError> {
    let Some(ensemble) = &view.ensemble else {
        return Ok(());
    };
    let period = ensemble
        .review
        .object
        .dig("spec.template.spec.terminationGracePeriodSeconds")?;
    if period.int64()? == Some(0) {
        let words = Plain {
            reason: "terminationGracePeriodSeconds is 0, so Kubernetes creates a new pod before the old member has stopped",
            why: "two members with the same name can run at once, and write to the same volume",
            fix: &format!(
                "set terminationGracePeriodSeconds to {DEFAULT}, or more if the member needs longer to stop"
            ),
        };
        let finding = Finding::error_about(&period, words);
        findings.push(
            finding
                .resting_on(&ensemble.quorum)
                .suggest(vec![Edit::set(period.path(), DEFAULT)]),
        );
    }
    Ok(())
}
