//! The only copy of the data of a system is deleted together with its pod.

use policy::{Findings, Level, Plain, RuleError};

use crate::View;
use crate::loss::Loss;
use crate::volume::Place;

const FIX_OF_DEPLOYMENT: &str = "back up the data, mount a PersistentVolumeClaim at its directory, and set spec.strategy.type to Recreate";

pub(super) fn check(view: &View<'_>, findings: &mut Findings<'_>) -> Result<(), RuleError> {
    for (data, loss) in view.losses()? {
        if loss == Loss::OnlyCopy {
            // The name `ephemeral` says that the volume is deleted with the pod. A database in a Deployment is often one for tests.
            let is_deployment = view.is_deployment();
            let is_meant = is_deployment || matches!(data.place, Place::Ephemeral(_));
            let (names, event) = (data.names(), data.event());
            let words = Plain {
                reason: &names.reason(),
                why: &format!("the next {event} deletes all data, because there is no other copy"),
                fix: if is_deployment {
                    FIX_OF_DEPLOYMENT
                } else {
                    &names.fix_with_backup()
                },
            };
            findings.push(data.finding(Level::error_if(!is_meant), words.with(names)));
        }
    }
    Ok(())
}
