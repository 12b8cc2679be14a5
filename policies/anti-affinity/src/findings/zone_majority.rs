//! One zone may hold more members than may fail at once.

use policy::{Findings, RuleError, Words};
use serde::Serialize;

use crate::domain;
use crate::remedy::instructions;
use crate::view::View;
use crate::words::{Loss, shorten};
use crate::zones::ZoneFlaw;

#[derive(Serialize)]
#[serde(rename_all = "camelCase")]
struct ZoneMajority {
    topology_key: String,
    #[serde(flatten)]
    loss: Loss,
    #[serde(skip)]
    fix: String,
}

impl Words for ZoneMajority {
    fn reason(&self) -> String {
        format!(
            "{} may be in one {}",
            self.loss.share(),
            domain::name(&self.topology_key)
        )
    }

    fn why(&self) -> String {
        self.loss.why(&domain::name(&self.topology_key))
    }

    fn fix(&self) -> String {
        self.fix.clone()
    }
}

pub(super) fn check(view: &View<'_>, findings: &mut Findings<'_>) -> Result<(), RuleError> {
    if let Some(ZoneFlaw::Majority { together }) = view.zone_flaw()? {
        let (members, constraint) = (view.placement.set.replicas, view.zone_constraint());
        let (field, edits) = view.spread_over_zones();
        let (fix, edits) = match view.before_spreading(false) {
            Some(advice) => (advice, Vec::new()),
            None => (instructions(&edits), edits),
        };
        let topology_key = shorten(&view.settings.zone_key);
        let words = ZoneMajority {
            topology_key,
            loss: view.loss(together),
            fix,
        };
        let finding = view
            .shared_zone(&field, words)
            .together(together)
            .measure(together - members);
        let selector = constraint.map(|constraint| constraint.node.path().field("labelSelector"));
        findings.push(if edits.iter().any(|edit| Some(edit.path()) == selector) {
            // A person decides which pods an existing constraint counts.
            finding
        } else if constraint.is_some_and(|constraint| constraint.selected < members) {
            finding.suggest(edits)
        } else {
            finding.fix(edits)
        });
    }
    Ok(())
}
