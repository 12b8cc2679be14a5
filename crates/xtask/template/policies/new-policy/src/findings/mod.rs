//! One file for each finding, with its page beside it.

mod short_history;

use policy::Rule;

use crate::NewPolicy;

/// The rules, in the order in which users see their findings: file, code, level, and the disruptions that cause a failure.
pub(crate) const ALL: &[Rule<NewPolicy>] = policy::rules! {
    short_history: "short-history", Error, [Update];
};
