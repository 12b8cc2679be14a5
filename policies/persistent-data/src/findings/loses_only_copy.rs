//! The only copy of the data of a system is deleted together with its pod.

use policy::{Findings, Level, RuleError, Words};
use serde::Serialize;

use crate::View;
use crate::loss::Loss;
use crate::names::Names;
use crate::volume::Place;

#[derive(Serialize)]
struct LosesOnlyCopy {
    #[serde(flatten)]
    names: Names,
    #[serde(skip)]
    why: String,
    #[serde(skip)]
    is_deployment: bool,
}

impl Words for LosesOnlyCopy {
    fn reason(&self) -> String {
        self.names.reason()
    }

    fn why(&self) -> String {
        self.why.clone()
    }

    fn fix(&self) -> String {
        if self.is_deployment {
            return "back up the data, mount a PersistentVolumeClaim at its directory, and set spec.strategy.type to Recreate".to_owned();
        }
        self.names.fix_with_backup()
    }
}

pub(super) fn check(view: &View<'_>, findings: &mut Findings<'_>) -> Result<(), RuleError> {
    for (data, loss) in view.losses()? {
        if loss == Loss::OnlyCopy {
            // The name `ephemeral` says that the volume is deleted with the pod. A database in a Deployment is often one for tests.
            let is_deployment = view.is_deployment();
            let level = if is_deployment || matches!(data.place, Place::Ephemeral(_)) {
                Level::Warning
            } else {
                Level::Error
            };
            let why = format!(
                "the next {} deletes all data, because there is no other copy",
                data.event()
            );
            findings.push(data.finding(
                level,
                LosesOnlyCopy {
                    names: data.names(),
                    why,
                    is_deployment,
                },
            ));
        }
    }
    Ok(())
}
