//! The liveness probe succeeds only on the primary.

use policy::{Findings, RuleError, Words};
use serde::Serialize;

use crate::liveness::{Concern, ask_port};
use crate::probe::Kind;
use crate::view::View;

#[derive(Serialize)]
struct AsksPrimary {
    system: &'static str,
    #[serde(skip)]
    wants_replica: bool,
}

impl Words for AsksPrimary {
    fn reason(&self) -> String {
        let result = if self.wants_replica {
            "fails"
        } else {
            "succeeds only"
        };
        format!("has a livenessProbe that {result} on the primary")
    }

    fn why(&self) -> String {
        let members = if self.wants_replica {
            "each new primary is"
        } else {
            "all other members are"
        };
        format!("{members} restarted again and again")
    }

    fn fix(&self) -> String {
        "check whether this member works, such as whether its port answers".to_owned()
    }
}

pub(super) fn check(view: &View<'_>, findings: &mut Findings<'_>) -> Result<(), RuleError> {
    Concern::report(view, findings, |container, liveness, concern| {
        let Concern::AsksPrimary {
            wants_replica,
            system,
            field,
        } = concern
        else {
            return Ok(None);
        };
        let edits = ask_port(view, container, liveness)?;
        let words = AsksPrimary {
            system: system.id,
            wants_replica,
        };
        Ok(Some(container.error(
            Kind::Liveness,
            Kind::Liveness.path(field),
            words,
            &edits,
        )))
    })
}
