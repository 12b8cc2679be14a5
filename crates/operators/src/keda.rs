//! KEDA: <https://github.com/kedacore/keda>, `controllers/keda/hpa.go`.

use serde_json::json;
use workload::{FieldError, Node};

use crate::created::{Created, new};
use crate::model::{Model, Operator, Summary};
use crate::neighbours::Neighbours;

pub(crate) fn models() -> Vec<Model> {
    let operator = Operator {
        name: "KEDA",
        repository: "https://github.com/kedacore/keda",
        version: "8b4f083ca",
    };
    let summary = Summary {
        members: "from `spec.minReplicaCount` to `spec.maxReplicaCount`, for its target",
        ..Summary::default()
    };
    let model = operator.model(("keda.sh", "ScaledObject"), summary, create);
    vec![model.reading(&[
        "spec.advanced.horizontalPodAutoscalerConfig.name",
        "spec.maxReplicaCount",
        "spec.minReplicaCount",
        "spec.scaleTargetRef",
    ])]
}

/// Returns the `HorizontalPodAutoscaler` that KEDA creates from a `ScaledObject`.
fn create(scaled: &Node<'_>, _: &Neighbours<'_>) -> Result<Vec<Created>, FieldError> {
    let name = match scaled.text_at("spec.advanced.horizontalPodAutoscalerConfig.name")? {
        "" => format!("keda-hpa-{}", scaled.text_at("metadata.name")?),
        name => name.to_owned(),
    };
    let kind = scaled
        .string_at("spec.scaleTargetRef.kind")?
        .unwrap_or("Deployment");
    let api_version = scaled
        .string_at("spec.scaleTargetRef.apiVersion")?
        .unwrap_or("apps/v1");
    let target = json!({ "apiVersion": api_version, "kind": kind, "name": scaled.text_at("spec.scaleTargetRef.name")? });
    let spec = json!({ "scaleTargetRef": target, "minReplicas": 1, "maxReplicas": 100 });
    let mut created = new(
        scaled,
        "autoscaling/v2",
        "HorizontalPodAutoscaler",
        &name,
        &spec,
    )?;
    let fields = [
        ("spec.minReplicas", "spec.minReplicaCount"),
        ("spec.maxReplicas", "spec.maxReplicaCount"),
    ];
    created.copy(scaled, &fields)?;
    Ok(vec![created])
}
