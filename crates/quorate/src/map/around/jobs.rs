//! A budget that also selects the pods of a Job, and needs the number of replicas that a Job does not have.
//!
//! While such a pod exists, also after it has ended, the budget allows no eviction: `getExpectedScale` and `failSafe` in
//! `pkg/controller/disruption/disruption.go` of Kubernetes.

use policy::cluster::DISRUPTION_BUDGETS;
use policy::fact::{Fact, Statement};
use serde_json::Value;
use workload::selector::{Answer, Labels, Selector};

use crate::map::around::objects::{Around, Object, Workload};

/// The kinds, with the labels of their pods.
const JOBS: [(&str, &str); 2] = [
    ("Job", "spec.template.metadata.labels"),
    ("CronJob", "spec.jobTemplate.spec.template.metadata.labels"),
];

pub(super) fn statements(around: &Around<'_>, workload: &Workload<'_>) -> Vec<Statement> {
    let mut jobs = Vec::new();
    for (kind, field) in JOBS {
        for job in around.list("batch/v1", kind, workload.namespace) {
            let labels = job.node.string_map_at(field).unwrap_or_default();
            jobs.push((job, Labels::new(&labels)));
        }
    }
    if jobs.is_empty() {
        return Vec::new();
    }

    // `disruption-budget` reports a budget that cannot be read.
    let of_budget = |budget: &Object<'_>| {
        let selector = Selector::read(&budget.node.dig("spec.selector").ok()?).ok()?;
        let is_fixed = budget
            .node
            .value_at("spec.minAvailable")
            .is_some_and(Value::is_number);
        if is_fixed || selector.matches(&workload.labels) == Answer::No {
            return None;
        }

        let mut jobs = jobs.iter();
        let (job, _) = jobs.find(|(_, labels)| selector.matches(labels) == Answer::Yes)?;
        let reason = format!(
            "{} also selects the pods of {}, and allows no eviction while one of them exists",
            budget.spoken(),
            job.spoken()
        );
        let fix = format!(
            "give the pods of {} labels that the PDB does not select",
            job.spoken()
        );
        let statement = Statement::at_risk(Fact::Evicted, reason, fix);
        let place = budget.node.path().field("spec").field("selector");
        Some(budget.has(statement.at(place)))
    };
    let (api_version, kind) = (DISRUPTION_BUDGETS.api_version, DISRUPTION_BUDGETS.kind);
    let budgets = around.list(api_version, kind, workload.namespace);
    budgets.iter().filter_map(of_budget).collect()
}
