//! A limit is too many times its request.

use policy::{Finding, Findings, RuleError, Words};
use serde::Serialize;
use workload::quantity::Quantity;

use crate::amounts::{Amount, Amounts, List, Remedy, measure};
use crate::bounds::{Bounds, Resource};
use crate::view::{State, View};

#[derive(Serialize)]
struct WideRatio {
    #[serde(flatten)]
    amount: Amount,
    request: Quantity,
    ratio: Quantity,
}

impl Words for WideRatio {
    fn reason(&self) -> String {
        format!(
            "{}, more than {} times its request of {}",
            self.amount, self.ratio, self.request
        )
    }

    fn why(&self) -> String {
        "Kubernetes reserves only the request, so the node may not have the rest".to_owned()
    }

    fn fix(&self) -> String {
        self.amount
            .remedy
            .text("its", "raise the request or lower the limit")
    }
}

pub(super) fn check(view: &View<'_>, findings: &mut Findings<'_>) -> Result<(), RuleError> {
    view.each(findings, |amounts| {
        let is_judged =
            view.state(amounts)? == State::Complete && !view.needs_equal_amounts(amounts.resource);
        Ok(is_judged
            .then(|| wide_ratio(amounts, view.settings.bounds(amounts.resource)))
            .flatten())
    })
}

/// Returns that the limit is too many times the request. A request of 0 has no ratio.
fn wide_ratio(amounts: &Amounts<'_>, bounds: &Bounds) -> Option<Finding> {
    let (request, limit) = (
        amounts.positive(List::Requests)?,
        amounts.positive(List::Limits)?,
    );
    let (ratio, level) = bounds.ratio(amounts.resource)?;
    let thousandths = u32::try_from(ratio.milli()?).ok()?;
    if limit.times(1000) <= request.times(thousandths) {
        return None;
    }
    let measure = measure(limit)
        .saturating_mul(100)
        .checked_div(measure(request))?;
    // If the limit is above the maximum, it has to change first.
    let needed = part(limit, thousandths, amounts.resource).filter(|_| bounds.allows(limit));
    let words = |amount| WideRatio {
        amount,
        request: request.clone(),
        ratio,
    };
    let finding = amounts.finding(
        List::Limits,
        Remedy {
            limit: None,
            request: needed,
        },
        words,
    );
    Some(finding.practice().measure(measure).level(level))
}

/// Returns the smallest request that allows `limit` under a ratio in `thousandths`; `None` if it needs more than 64 bits.
fn part(limit: &Quantity, thousandths: u32, resource: Resource) -> Option<Quantity> {
    let part = (u128::try_from(limit.milli()?).ok()? * 1000).div_ceil(u128::from(thousandths));
    let part = Quantity::thousandths(u64::try_from(part).ok()?);
    Some(if resource == Resource::Cpu {
        part
    } else {
        part.rounded_up(0).in_mebibytes()
    })
}
