//! A member keeps its data outside of lasting volumes, and copies it from the others after each restart.

use policy::{Findings, Level, Plain, RuleError};

use crate::View;
use crate::loss::Loss;
use crate::volume::Place;

pub(super) fn check(view: &View<'_>, findings: &mut Findings<'_>) -> Result<(), RuleError> {
    for (data, loss) in view.losses()? {
        if loss == Loss::Copy && !matches!(data.place, Place::EmptyDir(_)) {
            let names = data.names();
            let words = Plain {
                reason: &names.reason(),
                why: "if all members stop at once, all data is lost",
                fix: &names.fix(),
            };
            findings.push(data.finding(Level::Warning, words.with(names)));
        }
    }
    Ok(())
}
