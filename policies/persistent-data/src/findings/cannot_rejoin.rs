//! A member loses its data together with its pod, and cannot come back without it.

use policy::{Findings, Level, Plain, RuleError};

use crate::View;
use crate::loss::Loss;

pub(super) fn check(view: &View<'_>, findings: &mut Findings<'_>) -> Result<(), RuleError> {
    for (data, loss) in view.losses()? {
        if let Loss::Member(why) = loss
            && !view.is_reported_as_empty_dir(data)
        {
            let names = data.names();
            let words = Plain {
                reason: &names.reason(),
                why: &data.cannot_rejoin(why),
                fix: &names.fix_with_backup(),
            };
            findings.push(data.finding(Level::Error, words.with(names)));
        }
    }
    Ok(())
}
