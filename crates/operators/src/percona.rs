//! The common parts of the operators of Percona. They require different nodes, and allow one eviction at a time.

use serde_json::{Value, json};
use workload::edit::Edit;
use workload::{FieldError, Node};

use crate::codes::{NO_ANTI_AFFINITY, ZONE_MAJORITY};
use crate::created::{Created, HOST, LIMITS, Pods, SPREAD, ZONE, budget, count, required_apart};
use crate::declared::{AFFINITY, LABELS, NODE_SELECTOR};

/// The topology keys of zones and regions.
pub(crate) const KEYS: [&str; 2] = [ZONE, "topology.kubernetes.io/region"];
/// Their earlier names.
pub(crate) const OLD_KEYS: [&str; 2] = [
    "failure-domain.beta.kubernetes.io/zone",
    "failure-domain.beta.kubernetes.io/region",
];

/// The fields that the models read for each [`Component`].
pub(crate) const COMPONENT: &[&str] = &[
    "affinity",
    "labels",
    "nodeSelector",
    "podDisruptionBudget",
    "size",
    "topologySpreadConstraints",
];
/// The fields that they read for a whole cluster.
pub(crate) const CLUSTER: &[&str] = &[
    "spec.allowUnsafeConfigurations",
    "spec.crVersion",
    "spec.unsafeFlags",
    "spec.updateStrategy",
];

/// Returns whether `spec.crVersion` is below 1.`minor`. Without it, the version is that of the operator.
pub(crate) fn is_before(cluster: &Node<'_>, minor: u32) -> Result<bool, FieldError> {
    let version = cluster.text_at("spec.crVersion")?.strip_prefix("1.");
    let own = version.and_then(|rest| rest.split('.').next()?.parse::<u32>().ok());
    Ok(own.is_some_and(|own| own < minor))
}

/// Returns whether the operator accepts every number of members. `flag` is the one for this in `spec.unsafeFlags`.
pub(crate) fn is_unsafe(cluster: &Node<'_>, flag: &'static str) -> Result<bool, FieldError> {
    Ok(
        cluster.dig("spec.unsafeFlags")?.boolean_at(flag)? == Some(true)
            || cluster.boolean_at("spec.allowUnsafeConfigurations")? == Some(true)
            || cluster.boolean_at("spec.pause")? == Some(true),
    )
}

/// The pods of one kind.
pub(crate) struct Component<'a> {
    pub(crate) name: String,
    pub(crate) budget_name: String,
    pub(crate) labels: Value,
    pub(crate) container: Value,
    pub(crate) size: i64,
    /// The topology keys that the operator accepts. It takes the host name in place of any other.
    pub(crate) keys: &'a [&'a str],
    /// The default of `whenUnsatisfiable`.
    pub(crate) spread: &'a str,
}

impl Component<'_> {
    /// Returns the budget and the StatefulSet that `part` of the custom resource describes.
    pub(crate) fn create(
        self,
        cluster: &Node<'_>,
        part: &Node<'_>,
    ) -> Result<[Created; 2], FieldError> {
        let (key, is_advanced) = (
            part.dig("affinity.antiAffinityTopologyKey")?,
            part.dig("affinity.advanced")?.is_present(),
        );
        let defaults = match key.string()? {
            _ if is_advanced => json!({}),
            Some("none") => json!({}),
            Some(key) if self.keys.contains(&key) => required_apart(&self.labels, key),
            _ => required_apart(&self.labels, HOST),
        };
        let pods = Pods {
            name: self.name,
            selector: self.labels.clone(),
            labels: json!({}),
            container: self.container,
            defaults,
            fields: &[
                ("spec.replicas", "size"),
                (LABELS, "labels"),
                (AFFINITY, "affinity.advanced"),
                (NODE_SELECTOR, "nodeSelector"),
                (SPREAD, "topologySpreadConstraints"),
            ],
        };
        let mut pods = pods.create(cluster, part)?;
        pods.object["spec"]["replicas"] = self.size.into();
        if cluster.text_at("spec.updateStrategy")? == "OnDelete" {
            pods.object["spec"]["updateStrategy"] = json!({ "type": "OnDelete" });
        }

        for constraint in pods.constraints() {
            if !constraint.contains_key("matchLabelKeys") {
                constraint
                    .entry("labelSelector")
                    .or_insert_with(|| json!({ "matchLabels": self.labels }));
            }
            constraint.entry("maxSkew").or_insert(1.into());
            constraint.entry("topologyKey").or_insert(HOST.into());
            constraint
                .entry("whenUnsatisfiable")
                .or_insert(self.spread.into());
        }
        if !is_advanced {
            let zone = self.keys.first().unwrap_or(&ZONE);
            let text = format!(
                "if the cluster has a zone for each member, set {} to {zone}",
                key.path()
            );
            pods = pods.recommend(&[ZONE_MAJORITY], key.path(), text);
        }
        if key.is_present() && !is_advanced {
            let text = format!(
                "remove {}: by default, each member has its own node",
                key.path()
            );
            pods = pods.advise(&[NO_ANTI_AFFINITY], Edit::remove(key.path()), text);
        }

        let own = part.dig("podDisruptionBudget")?;
        let limit = if own.is_absent() {
            json!({ "maxUnavailable": 1 })
        } else {
            json!({})
        };
        let budget = budget(cluster, &self.budget_name, &self.labels, &limit)?;
        Ok([budget.set_in(&own, LIMITS)?, pods])
    }

    /// Does the same as [`Self::create`] for pods that only pass requests on.
    pub(crate) fn create_proxies(
        self,
        cluster: &Node<'_>,
        part: &Node<'_>,
    ) -> Result<[Created; 2], FieldError> {
        let size = self.size;
        let [budget, pods] = self.create(cluster, part)?;
        Ok([
            budget.unless_alone(&part.get("podDisruptionBudget")?, size),
            pods.only_forwards(),
        ])
    }
}

/// States what becomes of the data of the members in `part`. A claim wins over the other kinds of volumes.
pub(crate) fn data(pods: Created, part: &Node<'_>) -> Result<Created, FieldError> {
    let (volume, members) = (part.get("volumeSpec")?, count(part, "size", 1)?);
    let (temporary, on_node) = (volume.get("emptyDir")?, volume.get("hostPath")?);
    let fix = |field: &Node<'_>| format!("replace {} by a persistentVolumeClaim", field.path());

    Ok(if volume.get("persistentVolumeClaim")?.is_present() {
        pods.keeps_data(volume.path())
    } else if temporary.is_present() {
        pods.lose_data(temporary.path(), fix(&temporary))
    } else if on_node.is_present() {
        pods.data_in(&volume, &fix(&on_node), members)
    } else {
        pods
    })
}
