//! A budget that allows no eviction, because the readiness probe passes only on the primary.

use policy::{Finding, Findings, RuleError, Words};
use serde::Serialize;
use workload::catalogue::Asks;
use workload::container::{Role, containers};
use workload::{FieldError, Path, health};

use crate::view::{Protected, View};

#[derive(Serialize)]
struct OnlyPrimaryIsReady<'a> {
    container: &'a str,
    budget: &'a str,
}

impl Words for OnlyPrimaryIsReady<'_> {
    fn reason(&self) -> String {
        let Self { container, budget } = self;
        format!(
            "the readinessProbe of container {container:?} passes only on the primary, so PodDisruptionBudget {budget} allows no eviction"
        )
    }

    fn why(&self) -> String {
        "the standbys never count as ready, which blocks drains".to_owned()
    }

    fn fix(&self) -> String {
        "use a readinessProbe that also passes on a standby".to_owned()
    }
}

pub(super) fn check(view: &View<'_>, findings: &mut Findings<'_>) -> Result<(), RuleError> {
    if view.budget.is_some() {
        return Ok(());
    }

    for protected in &view.ensembles() {
        findings.add(judge(protected))?;
    }
    Ok(())
}

/// Returns the finding about the judged `StatefulSet` if a budget needs its only ready pod.
///
/// Without a budget, the rule reports nothing, because some people route requests to the primary by readiness.
fn judge(protected: &Protected<'_>) -> Result<Option<Finding>, FieldError> {
    let (review, members) = (protected.view.review, protected.set.members.replicas);
    let needs_a_pod = protected.budgets().find(|covering| {
        covering.coverage.pods == members && (1..members).contains(&covering.evictions())
    });
    let Some(covering) = needs_a_pod else {
        return Ok(None);
    };

    let pod = review.judged_pod()?;
    for container in containers(&review.pod_spec()?)? {
        let probe = container.node.get("readinessProbe")?;
        let probed = container
            .node
            .value()
            .filter(|_| container.role == Role::Regular && probe.is_present());
        let Some(system) = probed.and_then(|container| pod.system_of(container)) else {
            continue;
        };
        if let Some((fact, field)) = health::fact(system, &container, &probe, "")?
            && fact.asks == Asks::Primary
            && !fact.wants_replica
        {
            let field = probe.follow(Path::fields(field))?;
            let words = OnlyPrimaryIsReady {
                container: container.name,
                budget: &covering.budget.name,
            };
            let finding = Finding::error_about(&field, words);
            return Ok(Some(finding.about_container(&container)));
        }
    }
    Ok(None)
}
