//! The containers have more than the pod as a whole.

use policy::{Findings, RuleError, Words};
use serde::Serialize;
use workload::quantity::Quantity;

use crate::Qos;
use crate::amounts::{Amount, Amounts};
use crate::pod::Shortage;
use crate::view::View;

#[derive(Serialize)]
#[serde(untagged, rename_all_fields = "camelCase")]
enum AbovePod {
    /// The amount of a container is above the limit of the pod.
    Container {
        #[serde(flatten)]
        amount: Amount,
        pod_limit: Quantity,
    },
    /// The amount of the pod is below the requests of its containers together.
    Pod {
        #[serde(flatten)]
        amount: Amount,
        requested: Quantity,
    },
}

impl Words for AbovePod {
    fn reason(&self) -> String {
        match self {
            Self::Container { amount, pod_limit } => {
                format!("{amount}, more than the pod's limit of {pod_limit}")
            }
            Self::Pod { amount, requested } => {
                format!("{amount}, but its containers request {requested} together")
            }
        }
    }

    fn why(&self) -> String {
        "Kubernetes may accept the template, but refuses its pods".to_owned()
    }

    fn fix(&self) -> String {
        match self {
            Self::Container { amount, .. } => amount
                .remedy
                .text(&format!("the pod's {}", amount.resource), ""),
            Self::Pod { amount, .. } => amount.remedy.text("its", ""),
        }
    }
}

pub(super) fn check(view: &View<'_>, findings: &mut Findings<'_>) -> Result<(), RuleError> {
    view.each_of_pod(findings, |pod| {
        let remedy = pod.raised(view.settings.qos == Qos::Guaranteed);
        match pod.shortage() {
            None => Vec::new(),
            Some(Shortage::Each { limit, above }) => {
                let words = |amount| AbovePod::Container {
                    amount,
                    pod_limit: limit.clone(),
                };
                let finding =
                    |amounts: &Amounts<'_>, list| amounts.finding(list, remedy.clone(), words);
                let edits = pod.amounts.edits(&remedy);
                above
                    .into_iter()
                    .map(|(amounts, list)| finding(amounts, list).suggest(edits.clone()))
                    .collect()
            }
            Some(Shortage::Together { list, requested }) => {
                vec![
                    pod.amounts
                        .finding(list, remedy, |amount| AbovePod::Pod { amount, requested }),
                ]
            }
        }
    })
}
