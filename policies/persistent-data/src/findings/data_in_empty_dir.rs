//! A member keeps its data in a volume that is deleted with the pod.

use policy::{Findings, Level, RuleError, Words};
use serde::Serialize;

use crate::View;
use crate::loss::Loss;
use crate::names::Names;
use crate::volume::Place;

#[derive(Serialize)]
#[serde(rename_all = "camelCase")]
struct DataInEmptyDir {
    #[serde(flatten)]
    names: Names,
    members: i32,
    cannot_rejoin: bool,
    #[serde(skip)]
    why: String,
}

impl Words for DataInEmptyDir {
    fn reason(&self) -> String {
        self.names.reason()
    }

    fn why(&self) -> String {
        self.why.clone()
    }

    fn fix(&self) -> String {
        if self.cannot_rejoin {
            self.names.fix_with_backup()
        } else {
            self.names.fix()
        }
    }
}

pub(super) fn check(view: &View<'_>, findings: &mut Findings<'_>) -> Result<(), RuleError> {
    for (data, loss) in view.losses()? {
        let (level, why) = match loss {
            _ if !matches!(data.place, Place::EmptyDir(_)) => continue,
            Loss::Member(why) if view.is_reported_as_empty_dir(data) => {
                (Level::Error, data.cannot_rejoin(why))
            }
            Loss::Copy if view.members > 1 => (
                Level::Warning,
                "if all members stop at once, all data is lost".to_owned(),
            ),
            Loss::Copy => (
                Level::Warning,
                format!("a {} deletes all data of this member", data.event()),
            ),
            Loss::OnlyCopy | Loss::Member(_) => continue,
        };
        let cannot_rejoin = level == Level::Error;
        let words = DataInEmptyDir {
            names: data.names(),
            members: view.members,
            cannot_rejoin,
            why,
        };
        findings.push(data.finding(level, words));
    }
    Ok(())
}
