//! Operators of PostgreSQL, whose members do not vote.

use serde_json::{Value, json};
use workload::edit::Edit;
use workload::{FieldError, Node, Path};

use crate::codes::BLOCKS_DRAINS;
use crate::created::{Created, Pods, budget, count};

/// Returns what the operator of Zalando creates from a `postgresql` with one instance: <https://github.com/zalando/postgres-operator>,
/// `pkg/cluster/k8sres.go`.
///
/// Its budget is for the primary, by a label that pods get when they run. With more instances the budget blocks no drain, and the
/// operator's own configuration decides the rest.
pub(crate) fn zalando(cluster: &Node<'_>, _: &[&Value]) -> Result<Vec<Created>, FieldError> {
    let name = cluster.text_at("metadata.name")?;
    if count(cluster, "spec.numberOfInstances", 0)? != 1 {
        return Ok(Vec::new());
    }
    let labels = json!({ "application": "spilo", "cluster-name": name });
    let pods = Pods {
        name: name.to_owned(),
        selector: labels.clone(),
        labels: json!({}),
        container: json!({ "name": "postgres", "image": "spilo" }),
        defaults: json!({}),
        fields: &[("spec.replicas", "spec.numberOfInstances")],
    };
    let limit = json!({ "minAvailable": 1 });
    let budget = budget(
        cluster,
        &format!("postgres-{name}-pdb"),
        &labels,
        &limit,
        (cluster, &[]),
    )?;
    let more = Edit::set(Path::fields("spec.numberOfInstances"), 2);
    let text = "set spec.numberOfInstances to 2, so that another pod can take over; or set enable_pod_disruption_budget to false in \
                the operator's configuration";
    let mut budget = budget.advise(&[BLOCKS_DRAINS], more, text);
    // The operator's configuration can switch the budget off.
    budget
        .advice
        .iter_mut()
        .for_each(|advice| advice.may_be_right = true);
    Ok(vec![budget, pods.create(cluster, cluster)?])
}
