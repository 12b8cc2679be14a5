//! The StatefulSet keeps too few former revisions.

use policy::{Finding, Findings, RuleError, Words};
use serde::Serialize;

use crate::View;

/// The number of revisions if the manifest does not set it: `SetDefaults_StatefulSet` in `pkg/apis/apps/v1/defaults.go`.
const DEFAULT: i64 = 10;

/// The numbers and names of the finding. Its JSON has them as `facts`.
#[derive(Serialize)]
#[serde(rename_all = "camelCase")]
struct ShortHistory {
    kept: i64,
    at_least: i64,
}

impl Words for ShortHistory {
    fn reason(&self) -> String {
        format!(
            "keeps {} of the {} former revisions that the policy requires",
            self.kept, self.at_least
        )
    }

    fn why(&self) -> String {
        "you can only undo an update if its former revision is kept".to_owned()
    }

    fn fix(&self) -> String {
        format!("set spec.revisionHistoryLimit to {}", self.at_least)
    }
}

pub(super) fn check(view: &View<'_>, findings: &mut Findings<'_>) -> Result<(), RuleError> {
    let at_least = view.settings.at_least;
    let limit = view.review.object.dig("spec.revisionHistoryLimit")?;
    let kept = limit.int32()?.map_or(DEFAULT, i64::from);
    if kept < at_least {
        let finding = Finding::error_about(&limit, ShortHistory { kept, at_least });
        // A greater measure is worse, and the policy denies an update that increases it. Fewer revisions are worse, hence the minus.
        findings.push(finding.measure(-kept));
    }
    Ok(())
}
