//! A member loses its data together with its pod, and cannot come back without it.

use policy::{Findings, Level, RuleError, Words};
use serde::Serialize;

use crate::View;
use crate::loss::Loss;
use crate::names::Names;

#[derive(Serialize)]
struct CannotRejoin {
    #[serde(flatten)]
    names: Names,
    #[serde(skip)]
    why: String,
}

impl Words for CannotRejoin {
    fn reason(&self) -> String {
        self.names.reason()
    }

    fn why(&self) -> String {
        self.why.clone()
    }

    fn fix(&self) -> String {
        self.names.fix_with_backup()
    }
}

pub(super) fn check(view: &View<'_>, findings: &mut Findings<'_>) -> Result<(), RuleError> {
    for (data, loss) in view.losses()? {
        if let Loss::Member(why) = loss
            && !view.is_reported_as_empty_dir(data)
        {
            findings.push(data.finding(
                Level::Error,
                CannotRejoin {
                    names: data.names(),
                    why: data.cannot_rejoin(why),
                },
            ));
        }
    }
    Ok(())
}
