//! The liveness probe fails if the cluster has no majority.

use policy::{Findings, RuleError, Words};
use serde::Serialize;

use crate::liveness::{Concern, ask_port};
use crate::probe::Kind;
use crate::view::View;

#[derive(Serialize)]
struct AsksQuorum {
    system: &'static str,
    /// The right probe, if the vendor of the system names one.
    #[serde(skip)]
    right: Option<&'static str>,
}

impl Words for AsksQuorum {
    fn reason(&self) -> String {
        "has a livenessProbe that fails if the cluster has no majority".to_owned()
    }

    fn why(&self) -> String {
        "if the majority is lost, the members that are left are restarted again and again"
            .to_owned()
    }

    fn fix(&self) -> String {
        self.right
            .unwrap_or("check only this member, such as whether its port answers")
            .to_owned()
    }
}

pub(super) fn check(view: &View<'_>, findings: &mut Findings<'_>) -> Result<(), RuleError> {
    Concern::report(view, findings, |container, liveness, concern| {
        let Concern::AsksQuorum { system, field } = concern else {
            return Ok(None);
        };
        let right = container.right_liveness();
        let edits = ask_port(view, container, liveness)?;
        let words = AsksQuorum {
            system: system.id,
            right,
        };
        Ok(Some(container.error(
            Kind::Liveness,
            Kind::Liveness.path(field),
            words,
            &edits,
        )))
    })
}
