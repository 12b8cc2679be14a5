//! The readiness probe of a member succeeds whatever happens.

use policy::{Findings, Level, Plain, RuleError};
use workload::health;

use crate::probe::Kind;
use crate::view::View;

const WORDS: Plain<'_> = Plain {
    reason: "has a readinessProbe whose command always succeeds",
    why: "updates and drains go on to the next member before this one is back",
    fix: "end the command with a check of the server, without `|| true` or `exit 0` after it",
};

pub(super) fn check(view: &View<'_>, findings: &mut Findings<'_>) -> Result<(), RuleError> {
    view.check_containers(findings, |container| {
        // A startup probe also keeps a new pod from being ready.
        let is_needed = container.votes() && container.probe(Kind::Startup).is_none();
        let Some(probe) = view.probe(container, Kind::Readiness).filter(|_| is_needed) else {
            return Ok(None);
        };
        if !health::cannot_fail(&probe.words()?, &probe.scripts.clone()?) || !view.has_peers()? {
            return Ok(None);
        }

        let path = Kind::Readiness.path("exec.command");
        let finding = container.error(Kind::Readiness, path, WORDS, &[]);
        Ok(Some(finding.level(Level::Warning)))
    })
}
