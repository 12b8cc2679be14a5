//! The template allows too few nodes or zones for its own rules, so some members are never placed.

use policy::{Findings, RuleError, Words};
use serde::Serialize;

use crate::capacity::{Shortage, Topology};
use crate::view::View;

#[derive(Serialize)]
struct PendingMembers {
    members: i64,
    placed: i64,
    #[serde(skip)]
    shortage: Shortage,
}

impl Words for PendingMembers {
    fn reason(&self) -> String {
        self.shortage.reason.clone()
    }

    fn why(&self) -> String {
        "the other members stay Pending, so the system tolerates fewer failures and updates never finish"
            .to_owned()
    }

    fn fix(&self) -> String {
        self.shortage.fix.clone()
    }
}

pub(super) fn check(view: &View<'_>, findings: &mut Findings<'_>) -> Result<(), RuleError> {
    if let Some(shortage) = view.placement.shortage(Topology::default())? {
        let field = view.object.follow(shortage.path)?;
        let (members, placed) = (view.placement.set.replicas, shortage.placed);
        let words = PendingMembers {
            members,
            placed,
            shortage,
        };
        findings.push(view.error(&field, words).measure(members - placed));
    }
    Ok(())
}
