//! A container reserves more than the settings allow.

use policy::{Findings, RuleError, Words};
use serde::Serialize;
use workload::quantity::Quantity;

use crate::amounts::{Amount, List, Remedy, measure, of_pod};
use crate::view::{State, View};

#[derive(Serialize)]
#[serde(rename_all = "camelCase")]
struct RequestAboveMax {
    #[serde(flatten)]
    amount: Amount,
    max_request: Quantity,
    /// The request of the pod as a whole, if the container has none.
    pod_request: Option<Quantity>,
}

impl Words for RequestAboveMax {
    fn reason(&self) -> String {
        let pod = of_pod(self.pod_request.as_ref());
        format!(
            "{}{pod}; the policy allows at most {}",
            self.amount, self.max_request
        )
    }

    fn fix(&self) -> String {
        let otherwise = format!("lower the pod's request to {}", self.max_request);
        self.amount.remedy.text("its", &otherwise)
    }
}

pub(super) fn check(view: &View<'_>, findings: &mut Findings<'_>) -> Result<(), RuleError> {
    view.each(findings, |amounts| {
        let Some(max_request) = &view.settings.bounds(amounts.resource).max_request else {
            return Ok(None);
        };
        if view.state(amounts)? != State::Complete {
            return Ok(None);
        }

        let own = amounts.positive(List::Requests);
        let pod_request = view.inherited(amounts, List::Requests)?;
        let Some(request) = own
            .or(pod_request.as_ref())
            .filter(|request| *request > max_request)
        else {
            return Ok(None);
        };

        let measure = measure(request);
        let remedy = Remedy {
            request: own.map(|_| max_request.clone()),
            ..Remedy::default()
        };
        let words = |amount| RequestAboveMax {
            amount,
            max_request: max_request.clone(),
            pod_request,
        };
        Ok(Some(
            amounts
                .finding(List::Requests, remedy, words)
                .measure(measure),
        ))
    })
}
