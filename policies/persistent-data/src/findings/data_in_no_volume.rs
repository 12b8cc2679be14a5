//! A member keeps its data outside of lasting volumes, and copies it from the others after each restart.

use policy::{Findings, Level, RuleError, Words};
use serde::Serialize;

use crate::View;
use crate::loss::Loss;
use crate::names::Names;
use crate::volume::Place;

#[derive(Serialize)]
struct DataInNoVolume {
    #[serde(flatten)]
    names: Names,
}

impl Words for DataInNoVolume {
    fn reason(&self) -> String {
        self.names.reason()
    }

    fn why(&self) -> String {
        "if all members stop at once, all data is lost".to_owned()
    }

    fn fix(&self) -> String {
        self.names.fix()
    }
}

pub(super) fn check(view: &View<'_>, findings: &mut Findings<'_>) -> Result<(), RuleError> {
    for (data, loss) in view.losses()? {
        if loss == Loss::Copy && !matches!(data.place, Place::EmptyDir(_)) {
            findings.push(data.finding(
                Level::Warning,
                DataInNoVolume {
                    names: data.names(),
                },
            ));
        }
    }
    Ok(())
}
