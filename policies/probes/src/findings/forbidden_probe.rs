//! The container has a probe that the settings forbid.

use policy::{Findings, Plain, RuleError};

use crate::probe::Kind;
use crate::settings::Want;
use crate::view::View;

pub(super) fn check(view: &View<'_>, findings: &mut Findings<'_>) -> Result<(), RuleError> {
    view.check_containers(findings, |container| {
        let kinds = container.probes.iter().map(|probe| probe.kind);
        let forbidden =
            kinds.filter(|kind| view.settings.want(*kind, &container.container) == Want::Forbidden);
        let finding = |kind: Kind| {
            let words = Plain {
                reason: &format!("has a {}, which the policy's settings forbid", kind.field()),
                why: "",
                fix: "",
            };
            container.superfluous(kind, words)
        };
        Ok(forbidden.map(finding).collect::<Vec<_>>())
    })
}
