//! A `ScaledObject` of KEDA that changes the number of members.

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
                Statement::unknown(Fact::Running, reason, settle).at(spec.path())
            }))
        })
    };
    let scalers = around.list("keda.sh/v1alpha1", "ScaledObject", workload.namespace);
    scalers.iter().flat_map(of_scaler).collect()
}
