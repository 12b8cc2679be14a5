//! A request is below the minimum, or a memory limit is so small that its unit must be wrong.

use policy::{Findings, RuleError, Words};
use serde::Serialize;
use workload::quantity::Quantity;

use crate::amounts::{Amount, List, Remedy, measure, of_pod};
use crate::bounds::{Resource, is_tiny};
use crate::view::{State, View};

#[derive(Serialize)]
#[serde(rename_all = "camelCase")]
struct BelowMin {
    #[serde(flatten)]
    amount: Amount,
    /// The minimum of the settings; absent if the memory limit is tiny.
    #[serde(skip_serializing_if = "Option::is_none")]
    min: Option<Quantity>,
    /// The request of the pod as a whole, if the container has none.
    #[serde(skip_serializing_if = "Option::is_none")]
    pod_request: Option<Quantity>,
}

impl Words for BelowMin {
    fn reason(&self) -> String {
        match &self.min {
            Some(min) => format!(
                "{}{}; the policy requires at least {min}",
                self.amount,
                of_pod(self.pod_request.as_ref())
            ),
            None => format!("{}, less than half a mebibyte", self.amount),
        }
    }

    fn why(&self) -> String {
        let why = "no process starts with so little; a number alone means bytes, and m means thousandths of a byte";
        if self.min.is_none() {
            why.to_owned()
        } else {
            String::new()
        }
    }

    fn fix(&self) -> String {
        let fix = match self.min {
            Some(_) if self.pod_request.is_some() => {
                "raise the pod's request to the minimum, and its limit if it is lower"
            }
            Some(_) => "raise the request to the minimum, and the limit if it is lower",
            None => "use the suffix Mi for mebibytes",
        };
        fix.to_owned()
    }
}

pub(super) fn check(view: &View<'_>, findings: &mut Findings<'_>) -> Result<(), RuleError> {
    view.each(findings, |amounts| {
        if view.state(amounts)? != State::Complete {
            return Ok(None);
        }
        let limit = amounts
            .positive(List::Limits)
            .filter(|_| amounts.resource == Resource::Memory);
        let tiny = limit.filter(|limit| is_tiny(limit));
        // `minConstraint` in `plugin/pkg/admission/limitranger/admission.go`.
        let min = view.settings.bounds(amounts.resource).min.as_ref();
        let pod_request = match (tiny, &amounts.request, min) {
            (None, None, Some(_)) => view.inherited(amounts, List::Requests)?,
            _ => None,
        };
        let request = amounts.request.as_ref().or(pod_request.as_ref());

        let (list, amount, min) = match (tiny, request, min) {
            (Some(limit), ..) => (List::Limits, limit, None),
            (None, Some(request), Some(min)) if request < min => {
                (List::Requests, request, Some(min.clone()))
            }
            _ => return Ok(None),
        };
        let measure = -measure(amount);
        let words = |amount| BelowMin {
            amount,
            min,
            pod_request,
        };
        Ok(Some(
            amounts
                .finding(list, Remedy::default(), words)
                .measure(measure),
        ))
    })
}
