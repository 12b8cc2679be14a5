//! CloudNativePG.

use serde_json::{Value, json};
use workload::edit::Edit;
use workload::{FieldError, Node, Path};

use crate::codes::{BLOCKS_DRAINS, NO_ANTI_AFFINITY, ONLY_PREFERRED};
use crate::created::{Created, Pods, budget, count, required_apart};

/// Returns what CloudNativePG creates from a `Cluster`: <https://github.com/cloudnative-pg/cloudnative-pg>,
/// `pkg/specs/poddisruptionbudget.go` and `pkg/specs/pods.go`.
///
/// The operator has a budget for the primary and one for the replicas, by a label that pods get when they run. If there are
/// replicas, the operator moves the primary away from a node that is drained. Then one budget for all pods has the same effect.
pub(crate) fn cloud_native(cluster: &Node<'_>, _: &[&Value]) -> Result<Vec<Created>, FieldError> {
    let name = cluster.text_at("metadata.name")?;
    let instances = count(cluster, "spec.instances", 1)?;
    let labels = json!({ "cnpg.io/cluster": name, "cnpg.io/podRole": "instance" });
    let affinity = cluster.dig("spec.affinity")?;
    let is_apart = affinity.boolean_at("enablePodAntiAffinity")? != Some(false);
    let pods = Pods {
        // There is no StatefulSet, and one of the cluster's name may belong to something else.
        name: format!("{name}-instances"),
        selector: labels.clone(),
        labels: json!({
            "app.kubernetes.io/name": "postgresql",
            "app.kubernetes.io/instance": name,
            "app.kubernetes.io/component": "database",
            "app.kubernetes.io/managed-by": "cloudnative-pg",
        }),
        container: json!({ "name": "postgres", "image": "postgresql" }),
        // The default is a preference. Replicas do not vote, so it is enough.
        defaults: if is_apart {
            required_apart(&labels, "kubernetes.io/hostname")
        } else {
            json!({})
        },
        fields: &[
            ("spec.replicas", "spec.instances"),
            (
                "spec.template.spec.affinity.podAntiAffinity",
                "spec.affinity.additionalPodAntiAffinity",
            ),
            (
                "spec.template.spec.topologySpreadConstraints",
                "spec.topologySpreadConstraints",
            ),
        ],
    };
    let enable = Edit::set(affinity.path().field("enablePodAntiAffinity"), true);
    let text = "set spec.affinity.enablePodAntiAffinity to true";
    let mut pods = pods
        .create(cluster, cluster)?
        .advise(&[NO_ANTI_AFFINITY], enable, text);
    let kind = affinity.get("podAntiAffinityType")?;
    if is_apart && kind.string()? != Some("required") {
        let text = format!("set {} to required", kind.path());
        pods = pods.advise(&[ONLY_PREFERRED], Edit::set(kind.path(), "required"), text);
        pods.only_prefers = affinity
            .value_at("additionalPodAntiAffinity.requiredDuringSchedulingIgnoredDuringExecution")
            .is_none();
    }

    let is_in_maintenance =
        cluster.boolean_at("spec.nodeMaintenanceWindow.inProgress")? == Some(true);
    let has_budget = cluster.boolean_at("spec.enablePDB")? != Some(false)
        && !(instances == 1 && is_in_maintenance);
    let disable = Edit::set(Path::fields("spec.enablePDB"), false);
    Ok(if !has_budget {
        vec![pods]
    } else if instances == 1 {
        let limit = json!({ "minAvailable": 1 });
        let budget = budget(
            cluster,
            &format!("{name}-primary"),
            &labels,
            &limit,
            (cluster, &[]),
        )?;
        let text = "set spec.enablePDB to false, and accept that a drain interrupts the database; or set spec.instances to 3";
        vec![budget.advise(&[BLOCKS_DRAINS], disable, text), pods]
    } else {
        vec![
            budget(
                cluster,
                name,
                &labels,
                &json!({ "maxUnavailable": 1 }),
                (cluster, &[]),
            )?,
            pods,
        ]
    })
}
