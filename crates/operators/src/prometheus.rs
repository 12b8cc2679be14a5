//! The Prometheus operator: <https://github.com/prometheus-operator/prometheus-operator>, `pkg/prometheus/server/statefulset.go`,
//! `pkg/alertmanager/statefulset.go` and `pkg/thanos/statefulset.go`.
//!
//! It creates no budget, and keeps the pods apart only if the user says so. Without `storage`, the data is in an `emptyDir`.

use policy::Fact;
use serde_json::{Value, json};
use workload::{FieldError, Node};

use crate::created::{Created, Pods, SPREAD, count, merge};
use crate::declared::{AFFINITY, LABELS, NODE_SELECTOR, SCHEDULER};
use crate::facts::Operated;
use crate::model::{Model, Operator, Summary};
use crate::neighbours::Neighbours;

/// The label that the StatefulSets of a `Prometheus` differ in.
const SHARD: &str = "operator.prometheus.io/shard";

const FACTS: &Operated = &Operated {
    one_cluster: "all replicas have the same configuration, and none needs another",
    readiness: "the operator's probe waits until the replica has read its data",
    rejoins: "each replica starts by itself",
    restarts: "each replica starts by itself",
};

pub(crate) fn models() -> Vec<Model> {
    let operator = Operator {
        name: "Prometheus Operator",
        repository: "https://github.com/prometheus-operator/prometheus-operator",
        version: "6adcebc50",
    };
    let summary = Summary {
        members: "`spec.replicas`",
        budget: "**none**",
        apart: "**none**",
        storage: "**`emptyDir`** without `spec.storage`",
    };
    let group = "monitoring.coreos.com";
    let models = [
        operator.model((group, "Alertmanager"), summary, alertmanager),
        operator
            .model((group, "Prometheus"), summary, prometheus)
            .reading(&["spec.shards"]),
        operator
            .model((group, "ThanosRuler"), summary, thanos_ruler)
            .reading(&["spec.remoteWrite"]),
    ];
    let complete = |model: Model| {
        model
            .reading(&[
                "spec.affinity",
                "spec.containers",
                "spec.nodeSelector",
                "spec.podMetadata.labels",
                "spec.replicas",
                "spec.schedulerName",
                "spec.storage",
                "spec.topologySpreadConstraints",
                "spec.updateStrategy",
            ])
            .not_reading("spec.paused", &[Fact::Updated])
    };
    models.into_iter().map(complete).collect()
}

/// Returns what the operator creates from a `Prometheus`. One StatefulSet stands for those of all shards.
fn prometheus(resource: &Node<'_>, _: &Neighbours<'_>) -> Result<Vec<Created>, FieldError> {
    let name = resource.text_at("metadata.name")?;
    let labels = json!({ "prometheus": name, "operator.prometheus.io/name": name });
    let mut pods = create(resource, "prometheus", "prometheus", &labels)?;
    pods.add_labels(json!({ SHARD: "0" }));

    // The operator adds its labels to the selectors of these constraints.
    let selector = pods.object["spec"]["selector"].clone();
    for constraint in pods
        .constraints()
        .filter(|it| it.contains_key("additionalLabelSelectors"))
    {
        merge(
            constraint.entry("labelSelector").or_insert(Value::Null),
            selector.clone(),
        );
    }

    let (replicas, shards) = (
        count(resource, "spec.replicas", 1)?,
        count(resource, "spec.shards", 1)?,
    );
    if shards > 1 {
        pods.object["spec"]["replicas"] = (replicas * shards).into();
        let reason = format!(
            "each of the {shards} shards has its own targets, and runs in {replicas} of the pods"
        );
        let fix = format!("set spec.replicas to {}", replicas + 1);
        pods = pods.tolerates(
            replicas - 1,
            reason,
            fix,
            resource.dig("spec.shards")?.path(),
        );
    }
    Ok(vec![pods])
}

/// Returns what the operator creates from an `Alertmanager`.
fn alertmanager(resource: &Node<'_>, _: &Neighbours<'_>) -> Result<Vec<Created>, FieldError> {
    let labels = json!({ "alertmanager": resource.text_at("metadata.name")? });
    Ok(vec![create(
        resource,
        "alertmanager",
        "alertmanager",
        &labels,
    )?])
}

/// Returns what the operator creates from a `ThanosRuler`.
fn thanos_ruler(resource: &Node<'_>, _: &Neighbours<'_>) -> Result<Vec<Created>, FieldError> {
    let labels = json!({ "thanos-ruler": resource.text_at("metadata.name")? });
    Ok(vec![create(resource, "thanos-ruler", "thanos", &labels)?])
}

fn create(
    resource: &Node<'_>,
    program: &str,
    image: &str,
    labels: &Value,
) -> Result<Created, FieldError> {
    let name = resource.text_at("metadata.name")?;
    let mut selector = json!({
        "app.kubernetes.io/name": program,
        "app.kubernetes.io/instance": name,
        "app.kubernetes.io/managed-by": "prometheus-operator",
    });
    merge(&mut selector, labels.clone());
    let pods = Pods {
        name: format!("{program}-{name}"),
        selector,
        container: json!({ "name": program, "image": image }),
        fields: &[
            ("spec.replicas", "spec.replicas"),
            (LABELS, "spec.podMetadata.labels"),
            (AFFINITY, "spec.affinity"),
            (NODE_SELECTOR, "spec.nodeSelector"),
            (SCHEDULER, "spec.schedulerName"),
            (SPREAD, "spec.topologySpreadConstraints"),
            ("spec.updateStrategy", "spec.updateStrategy"),
        ],
        ..Pods::default()
    };
    let (replicas, storage) = (
        count(resource, "spec.replicas", 1)?,
        resource.dig("spec.storage")?,
    );
    let pods = pods
        .create(resource, resource)?
        .operated(FACTS)
        .rolls_as_stateful_set()
        .takes_over(replicas, "the other replicas do the same work")
        .doubt_overrides(&resource.dig("spec.containers")?, program)?;

    if program == "thanos-ruler" && !resource.items_at("spec.remoteWrite")?.is_empty() {
        return Ok(pods.shows(
            Fact::Data,
            "with remoteWrite, the ruler sends its results away, and keeps none",
        ));
    }
    // The operator takes the first of the three that is set.
    for temporary in [storage.get("emptyDir")?, storage.get("ephemeral")?] {
        if temporary.is_present() {
            let text = format!(
                "remove {}, and set spec.storage.volumeClaimTemplate",
                temporary.path()
            );
            return Ok(pods.lose_data(temporary.path(), text));
        }
    }
    Ok(if storage.get("volumeClaimTemplate")?.is_present() {
        pods.keeps_data(storage.path())
    } else {
        pods.lose_data(storage.path(), "set spec.storage.volumeClaimTemplate")
    })
}
