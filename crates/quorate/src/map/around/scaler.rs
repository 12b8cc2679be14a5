//! A `HorizontalPodAutoscaler`, or a `ScaledObject` of KEDA, that changes the number of members.

use policy::cluster::AUTOSCALERS;
use policy::fact::{Fact, Statement};

use crate::map::around::objects::{Around, Object, Workload};

pub(super) fn statements(around: &Around<'_>, workload: &Workload<'_>) -> Vec<Statement> {
    let of_scaler = |scaler: &Object<'_>| {
        scaler.states(Fact::Running, || {
            let spec = scaler.node.get("spec")?;
            let is_target = spec.text_at("scaleTargetRef.name")? == workload.object.name();
            let fewest = spec
                .int32_at("idleReplicaCount")?
                .or(spec.int32_at("minReplicaCount")?);
            let keeps_all = fewest.is_some_and(|fewest| i64::from(fewest) >= workload.replicas);

            Ok((is_target && !keeps_all).then(|| {
                let reason = format!("{} can remove members", scaler.spoken());
                let settle = format!(
                    "set minReplicaCount to {}, without idleReplicaCount",
                    workload.replicas
                );
                Statement::doubt("autoscaler", Fact::Running, reason, settle).at(spec.path())
            }))
        })
    };
    let scalers = around.list("keda.sh/v1alpha1", "ScaledObject", workload.namespace);
    let autoscalers = around.list(
        AUTOSCALERS.api_version,
        AUTOSCALERS.kind,
        workload.namespace,
    );
    let shrinking = autoscalers.iter().filter_map(|it| shrinks(it, workload));
    scalers
        .iter()
        .flat_map(of_scaler)
        .chain(shrinking)
        .collect()
}

fn shrinks(autoscaler: &Object<'_>, workload: &Workload<'_>) -> Option<Statement> {
    let spec = autoscaler.node.get("spec").ok()?;
    let fewest = spec.int32_at("minReplicas").ok()?.unwrap_or(1);
    let is_target = spec.text_at("scaleTargetRef.name") == Ok(workload.object.name())
        && spec.text_at("scaleTargetRef.kind") == Ok(&workload.object.identity.kind);

    (is_target && i64::from(fewest) < workload.replicas).then(|| {
        let reason = format!("{} can remove members", autoscaler.spoken());
        let settle = format!("set minReplicas to {}", workload.replicas);
        let statement = Statement::doubt("autoscaler", Fact::Running, reason, settle);
        autoscaler.has(statement.at(spec.path()))
    })
}
