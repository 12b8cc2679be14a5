//! A container has a lower limit than the settings allow.

use policy::{Findings, RuleError, Words};
use serde::Serialize;
use workload::quantity::Quantity;

use crate::amounts::{Amount, List, Remedy, measure, of_pod};
use crate::view::{State, View};

#[derive(Serialize)]
#[serde(rename_all = "camelCase")]
struct LimitBelowMin {
    #[serde(flatten)]
    amount: Amount,
    min_limit: Quantity,
    /// The limit of the pod as a whole, if the container has none.
    pod_limit: Option<Quantity>,
}

impl Words for LimitBelowMin {
    fn reason(&self) -> String {
        let pod = of_pod(self.pod_limit.as_ref());
        format!(
            "{}{pod}; the policy requires at least {}",
            self.amount, self.min_limit
        )
    }

    fn fix(&self) -> String {
        let otherwise = format!("raise the pod's limit to {}", self.min_limit);
        self.amount.remedy.text("its", &otherwise)
    }
}

pub(super) fn check(view: &View<'_>, findings: &mut Findings<'_>) -> Result<(), RuleError> {
    view.each(findings, |amounts| {
        let Some(min_limit) = &view.settings.bounds(amounts.resource).min_limit else {
            return Ok(None);
        };
        if view.state(amounts)? != State::Complete {
            return Ok(None);
        }

        let own = amounts.positive(List::Limits);
        let pod_limit = view.inherited(amounts, List::Limits)?;
        let Some(limit) = own
            .or(pod_limit.as_ref())
            .filter(|limit| *limit < min_limit)
        else {
            return Ok(None);
        };

        let measure = -measure(limit);
        let remedy = Remedy {
            limit: own.map(|_| min_limit.clone()),
            ..Remedy::default()
        };
        let words = |amount| LimitBelowMin {
            amount,
            min_limit: min_limit.clone(),
            pod_limit,
        };
        Ok(Some(
            amounts
                .finding(List::Limits, remedy, words)
                .measure(measure),
        ))
    })
}
