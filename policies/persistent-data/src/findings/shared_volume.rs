//! All members write into the same directory of one volume.

use policy::quorum::all_members;
use policy::{Findings, Level, RuleError, Words};
use serde::Serialize;

use crate::View;
use crate::names::Names;
use crate::volume::Place;

#[derive(Serialize)]
struct SharedVolume {
    #[serde(flatten)]
    names: Names,
    members: i32,
}

impl Words for SharedVolume {
    fn reason(&self) -> String {
        let (data, volume) = (self.names.keeps_data(), &self.names.volume);
        format!(
            "{data} in the volume {volume}, which {} share",
            all_members(self.members.into())
        )
    }

    fn why(&self) -> String {
        "the members write into the same files, so they refuse to start or destroy the data"
            .to_owned()
    }

    fn fix(&self) -> String {
        self.names.fix()
    }
}

pub(super) fn check(view: &View<'_>, findings: &mut Findings<'_>) -> Result<(), RuleError> {
    for data in view.data()? {
        if matches!(data.place, Place::Shared(_)) && !data.is_divided && view.members > 1 {
            findings.push(data.finding(
                Level::Error,
                SharedVolume {
                    names: data.names(),
                    members: view.members,
                },
            ));
        }
    }
    Ok(())
}
