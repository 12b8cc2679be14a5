//! The pod as a whole has resources, but neither cpu nor memory, and Kubernetes ignores those of its containers.

use policy::{Finding, Findings, RuleError, Words};
use serde::Serialize;
use workload::edit::Edit;

use crate::Qos;
use crate::bounds::Resource;
use crate::view::{State, View};

#[derive(Serialize)]
#[serde(rename_all = "camelCase")]
struct EmptyPodResources {
    needs_guaranteed: bool,
}

impl Words for EmptyPodResources {
    fn reason(&self) -> String {
        "the pod's own resources have neither cpu nor memory, so the pod is BestEffort".to_owned()
    }

    fn why(&self) -> String {
        "Kubernetes evicts BestEffort pods first, whatever their containers request".to_owned()
    }

    fn fix(&self) -> String {
        let fix = if self.needs_guaranteed {
            "set the pod's cpu and memory, each with a limit that equals its request"
        } else {
            "remove the pod's own resources"
        };
        fix.to_owned()
    }
}

pub(super) fn check(view: &View<'_>, findings: &mut Findings<'_>) -> Result<(), RuleError> {
    let needs_guaranteed = view.settings.qos == Qos::Guaranteed;
    // Otherwise, the pod would be BestEffort anyway.
    let has_or_needs_some = || {
        let mut containers = view
            .containers
            .iter()
            .flatten()
            .filter(|it| Resource::OF_PODS.contains(&it.resource));
        containers.any(|amounts| !amounts.is_empty() || view.state(amounts) != Ok(State::Complete))
    };
    if view.pod.is_present() && view.is_pod_empty() && (needs_guaranteed || has_or_needs_some()) {
        let place = view.pod.path();
        let finding = Finding::error_about(&view.pod, EmptyPodResources { needs_guaranteed });
        findings.push(if needs_guaranteed {
            finding
        } else {
            finding.suggest(vec![Edit::remove(place)])
        });
    }
    Ok(())
}
