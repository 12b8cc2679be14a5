//! The container has no liveness probe.

use policy::{Findings, RuleError, Words};
use serde::Serialize;

use crate::missing;
use crate::probe::Kind;
use crate::view::View;

#[derive(Serialize)]
struct MissingLiveness {
    system: Option<&'static str>,
    /// The right probe, if the vendor of the system names one.
    #[serde(skip)]
    right: Option<&'static str>,
}

impl Words for MissingLiveness {
    fn reason(&self) -> String {
        "has no livenessProbe".to_owned()
    }

    fn why(&self) -> String {
        "if the container hangs, nothing restarts it".to_owned()
    }

    fn fix(&self) -> String {
        match self.right {
            Some(right) => format!("add a livenessProbe: {right}"),
            None => "add a livenessProbe that checks only this container, not the services it uses"
                .to_owned(),
        }
    }
}

pub(super) fn check(view: &View<'_>, findings: &mut Findings<'_>) -> Result<(), RuleError> {
    missing::report(view, findings, Kind::Liveness, |container| {
        MissingLiveness {
            system: container.system.map(|system| system.id),
            right: container.right_liveness(),
        }
    })
}
