//! An update stops more members at once than the ensemble tolerates.

use policy::{Finding, Findings, RuleError, Words};
use serde::Serialize;
use workload::FieldError;
use workload::edit::Edit;

use crate::advice::Members;
use crate::update::Update;
use crate::view::{Protected, View};

#[derive(Serialize)]
struct UpdateLosesQuorum {
    stopped: i64,
    ensemble: Members,
    #[serde(skip)]
    recreates: bool,
}

impl Words for UpdateLosesQuorum {
    fn reason(&self) -> String {
        let stopped = self.ensemble.share(self.stopped);
        if self.recreates {
            format!("with the strategy Recreate, each update stops {stopped} at once")
        } else {
            format!("an update can stop {stopped} at once")
        }
    }

    fn why(&self) -> String {
        format!(
            "updates ignore PodDisruptionBudgets, and {}",
            self.ensemble.why()
        )
    }

    fn fix(&self) -> String {
        let field = if self.recreates {
            "type"
        } else {
            "maxUnavailable"
        };
        format!("remove {field} from updateStrategy, so that updates stop one member at a time")
    }
}

pub(super) fn check(view: &View<'_>, findings: &mut Findings<'_>) -> Result<(), RuleError> {
    // A budget has no part in an update.
    let ensembles = if view.budget.is_none() {
        view.ensembles()
    } else {
        Vec::new()
    };
    ensembles
        .iter()
        .try_for_each(|protected| findings.add(fast_update(protected)))
}

fn fast_update(protected: &Protected<'_>) -> Result<Option<Finding>, FieldError> {
    let set = &protected.view.review.object;
    let update = Update::read(set, protected.set.members.replicas)?;
    let (node, stopped) = (update.limit, update.stopped.unwrap_or(0));

    let tolerated = protected.members.tolerated;
    if !protected.members.votes || tolerated == 0 || stopped <= tolerated {
        return Ok(None);
    }
    let words = UpdateLosesQuorum {
        stopped,
        ensemble: protected.members.clone(),
        recreates: update.recreates(),
    };
    let mut finding = Finding::error_about(&node, words).measure(stopped - tolerated);
    if update.recreates() {
        finding = finding.accepted_by("61532e83");
    }
    Ok(Some(
        finding
            .resting_on(protected.quorum)
            .suggest(vec![Edit::remove(node.path())]),
    ))
}
