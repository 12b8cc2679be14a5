//! The container has a probe that the settings forbid.

use policy::{Findings, RuleError, Words};
use serde::Serialize;

use crate::probe::Kind;
use crate::settings::Want;
use crate::view::View;

#[derive(Serialize)]
struct ForbiddenProbe {
    #[serde(skip)]
    probe: Kind,
}

impl Words for ForbiddenProbe {
    fn reason(&self) -> String {
        format!(
            "has a {}, which the policy's settings forbid",
            self.probe.field()
        )
    }
}

pub(super) fn check(view: &View<'_>, findings: &mut Findings<'_>) -> Result<(), RuleError> {
    view.check_containers(findings, |container| {
        let kinds = container.probes.iter().map(|probe| probe.kind);
        let forbidden =
            kinds.filter(|kind| view.settings.want(*kind, &container.container) == Want::Forbidden);
        Ok(forbidden
            .map(|probe| container.superfluous(probe, ForbiddenProbe { probe }))
            .collect::<Vec<_>>())
    })
}
