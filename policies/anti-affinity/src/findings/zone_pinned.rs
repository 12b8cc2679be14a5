//! A node selector or an affinity binds all members to one zone.

use policy::quorum::all_members;
use policy::{Findings, RuleError, Words};
use serde::Serialize;
use workload::edit::Edit;

use crate::domain;
use crate::remedy::instructions;
use crate::view::View;
use crate::words::{Loss, shorten};
use crate::zones::ZoneFlaw;

#[derive(Serialize)]
#[serde(rename_all = "camelCase")]
struct ZonePinned {
    is_certain: bool,
    topology_key: String,
    #[serde(flatten)]
    loss: Loss,
    #[serde(skip)]
    fix: String,
}

impl Words for ZonePinned {
    fn reason(&self) -> String {
        let run = if self.is_certain { "run" } else { "may run" };
        format!(
            "{} {run} in one {}",
            all_members(self.loss.members),
            domain::name(&self.topology_key)
        )
    }

    fn why(&self) -> String {
        self.loss.why(&domain::name(&self.topology_key))
    }

    fn fix(&self) -> String {
        if self.fix.is_empty() {
            format!(
                "allow nodes of more than one {}",
                domain::name(&self.topology_key)
            )
        } else {
            self.fix.clone()
        }
    }
}

pub(super) fn check(view: &View<'_>, findings: &mut Findings<'_>) -> Result<(), RuleError> {
    if let Some(ZoneFlaw::Pinned { pin, together }) = view.zone_flaw()? {
        let (members, mut edits) = (view.placement.set.replicas, Vec::new());
        let advice = view.before_spreading(true);
        if pin.is_removable && advice.is_none() {
            edits.push(Edit::remove(pin.node.path()));
            if together > view.tolerated() {
                edits.extend(view.spread_over_zones().1);
            }
        }
        let topology_key = shorten(&view.settings.zone_key);
        let fix = advice.unwrap_or_else(|| instructions(&edits));
        let words = ZonePinned {
            is_certain: pin.is_certain,
            topology_key,
            loss: view.loss(members),
            fix,
        };
        // Members that certainly share a zone are worse than members that may.
        findings.push(
            view.shared_zone(&pin.node, words)
                .together(members)
                .suggest(edits)
                .measure(i64::from(pin.is_certain)),
        );
    }
    Ok(())
}
