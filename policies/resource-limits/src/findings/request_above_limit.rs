//! A request is above its limit.

use policy::{Finding, Findings, RuleError, Words};
use serde::Serialize;
use workload::quantity::Quantity;

use crate::amounts::{Amount, Amounts, List, Remedy};
use crate::view::View;

#[derive(Serialize)]
struct RequestAboveLimit {
    #[serde(flatten)]
    amount: Amount,
    limit: Quantity,
}

impl Words for RequestAboveLimit {
    fn reason(&self) -> String {
        format!("{}, more than its limit of {}", self.amount, self.limit)
    }

    fn why(&self) -> String {
        "Kubernetes refuses such a pod".to_owned()
    }

    fn fix(&self) -> String {
        self.amount.remedy.text("its", "")
    }
}

pub(super) fn check(view: &View<'_>, findings: &mut Findings<'_>) -> Result<(), RuleError> {
    view.each(findings, |amounts| {
        Ok(above_limit(
            amounts,
            view.settings.bounds(amounts.resource).max.as_ref(),
        ))
    })?;
    view.each_of_pod(findings, |pod| {
        above_limit(&pod.amounts, None).filter(|_| pod.shortage().is_none())
    })
}

fn above_limit(amounts: &Amounts<'_>, max: Option<&Quantity>) -> Option<Finding> {
    if !amounts.is_request_above_limit() {
        return None;
    }
    let (request, limit) = (amounts.request.as_ref()?, amounts.limit.clone()?);
    let allowed = max.filter(|max| request > max);
    let remedy = Remedy {
        limit: Some(allowed.unwrap_or(request).clone()),
        request: allowed.cloned(),
    };
    let words = |amount| RequestAboveLimit { amount, limit };
    Some(amounts.finding(List::Requests, remedy, words))
}
