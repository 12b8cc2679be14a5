//! A limit is missing or is not the request, so the pod is not Guaranteed.

use policy::{Finding, Findings, RuleError, Words};
use serde::Serialize;

use crate::Qos;
use crate::amounts::{Amount, Amounts, List, Remedy};
use crate::view::{State, View};

#[derive(Serialize)]
#[serde(untagged, rename_all_fields = "camelCase")]
enum NotGuaranteed {
    NoLimit {
        #[serde(flatten)]
        amount: Amount,
        lacks_request: bool,
        /// Always `true`: see the finding `missing-limit`.
        needs_guaranteed: bool,
    },
    Unequal(Amount),
}

impl Words for NotGuaranteed {
    fn reason(&self) -> String {
        match self {
            Self::NoLimit { amount, .. } => amount.to_string(),
            Self::Unequal(amount) => format!("{amount}, which must equal its request"),
        }
    }

    fn why(&self) -> String {
        "only pods whose limits equal their requests are Guaranteed, and evicted last".to_owned()
    }

    fn fix(&self) -> String {
        let (Self::NoLimit { amount, .. } | Self::Unequal(amount)) = self;
        amount
            .remedy
            .text("its", "set its limit and request to the same amount")
    }
}

pub(super) fn check(view: &View<'_>, findings: &mut Findings<'_>) -> Result<(), RuleError> {
    if view.settings.qos != Qos::Guaranteed {
        return Ok(());
    }
    view.each(findings, |amounts| {
        let is_judged = view.needs_equal_amounts(amounts.resource);
        Ok(match view.state(amounts)? {
            State::NoLimit { lacks_request } if is_judged => {
                let words = |amount| NotGuaranteed::NoLimit {
                    amount,
                    lacks_request,
                    needs_guaranteed: true,
                };
                Some(view.missing(amounts, List::Limits, lacks_request, words))
            }
            // Without a limit, a LimitRange adds both.
            State::Complete if is_judged => amounts.positive(List::Limits).and_then(|limit| {
                unequal(
                    amounts,
                    view.settings.bounds(amounts.resource).allows(limit),
                )
            }),
            _ => None,
        })
    })?;
    view.each_of_pod(findings, |pod| {
        let is_judged = pod.shortage().is_none() && !pod.amounts.is_request_above_limit();
        is_judged.then(|| unequal(&pod.amounts, true)).flatten()
    })
}

/// Returns that the limit is not the request. If the limit may not stay, the fix names no amount.
fn unequal(amounts: &Amounts<'_>, limit_may_stay: bool) -> Option<Finding> {
    let remedy = match (
        amounts.positive(List::Requests),
        amounts.positive(List::Limits),
    ) {
        (Some(request), Some(limit)) if request == limit => return None,
        _ if !limit_may_stay => Remedy::default(),
        (_, Some(limit)) => Remedy {
            limit: None,
            request: Some(limit.clone()),
        },
        (request, None) => Remedy {
            limit: request.cloned(),
            request: None,
        },
    };
    Some(
        amounts
            .finding(List::Limits, remedy, NotGuaranteed::Unequal)
            .practice()
            .measure(1),
    )
}
