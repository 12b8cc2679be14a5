//! A container lacks a limit, so it can take what others need.

use policy::{Findings, RuleError, Words};
use serde::Serialize;

use crate::amounts::{Amount, List};
use crate::bounds::Resource;
use crate::view::{State, View};

#[derive(Serialize)]
#[serde(rename_all = "camelCase")]
struct MissingLimit {
    #[serde(flatten)]
    amount: Amount,
    lacks_request: bool,
    /// Always `false`, for readers of the JSON: if the pod must be Guaranteed, the finding is `not-guaranteed`.
    needs_guaranteed: bool,
}

impl Words for MissingLimit {
    fn reason(&self) -> String {
        format!(
            "{}{}",
            self.amount,
            if self.lacks_request {
                " and no request"
            } else {
                ""
            }
        )
    }

    fn why(&self) -> String {
        let why = match self.amount.resource {
            Resource::Cpu => "it can use all processors of its node",
            Resource::Memory => {
                "it can use all memory of its node, and the kernel then kills any process there"
            }
            Resource::EphemeralStorage => "its logs and files can fill the disk of its node",
        };
        why.to_owned()
    }

    fn fix(&self) -> String {
        self.amount.remedy.text(
            "its",
            "set the limit to the most that the container may need",
        )
    }
}

pub(super) fn check(view: &View<'_>, findings: &mut Findings<'_>) -> Result<(), RuleError> {
    view.each(findings, |amounts| match view.state(amounts)? {
        State::NoLimit { lacks_request } if !view.needs_equal_amounts(amounts.resource) => {
            let words = |amount| MissingLimit {
                amount,
                lacks_request,
                needs_guaranteed: false,
            };
            Ok(Some(view.missing(
                amounts,
                List::Limits,
                lacks_request,
                words,
            )))
        }
        _ => Ok(None),
    })
}
