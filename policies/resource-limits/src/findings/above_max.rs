//! A container can use more than the maximum.

use policy::{Findings, RuleError, Words};
use serde::Serialize;
use workload::quantity::Quantity;

use crate::amounts::{Amount, List, Remedy, measure, of_pod};
use crate::view::{State, View};

#[derive(Serialize)]
#[serde(rename_all = "camelCase")]
struct AboveMax {
    #[serde(flatten)]
    amount: Amount,
    max: Quantity,
    /// The limit of the pod as a whole, if the container has none.
    pod_limit: Option<Quantity>,
}

impl Words for AboveMax {
    fn reason(&self) -> String {
        let pod = of_pod(self.pod_limit.as_ref());
        format!(
            "{}{pod}; the policy allows at most {}",
            self.amount, self.max
        )
    }

    fn fix(&self) -> String {
        self.amount.remedy.text("its", "")
    }
}

/// Compares as `maxConstraint` in `plugin/pkg/admission/limitranger/admission.go` does.
pub(super) fn check(view: &View<'_>, findings: &mut Findings<'_>) -> Result<(), RuleError> {
    view.each(findings, |amounts| {
        let Some(max) = &view.settings.bounds(amounts.resource).max else {
            return Ok(None);
        };
        if view.state(amounts)? != State::Complete {
            return Ok(None);
        }
        let pod_limit = view.inherited(amounts, List::Limits)?;
        let limit = amounts.positive(List::Limits).or(pod_limit.as_ref());
        let list = if limit.is_some() {
            List::Limits
        } else {
            List::Requests
        };
        let Some(amount) = limit
            .or(amounts.request.as_ref())
            .filter(|amount| *amount > max)
        else {
            return Ok(None);
        };
        let measure = measure(amount);
        let remedy = Remedy {
            limit: limit.map(|_| max.clone()),
            request: amounts
                .request
                .as_ref()
                .filter(|request| *request > max)
                .map(|_| max.clone()),
        };
        let words = |amount| AboveMax {
            amount,
            max: max.clone(),
            pod_limit,
        };
        Ok(Some(amounts.finding(list, remedy, words).measure(measure)))
    })
}
