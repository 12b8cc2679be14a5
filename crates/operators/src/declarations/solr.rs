//! The Solr Operator, read from `solr_util.go`, `solr_pod_disruption.go` and `zk_util.go` in `controllers/util`.
//!
//! Without `spec.zookeeperRef.connectionInfo`, it also creates a `ZookeeperCluster` for the operator of Pravega.

use policy::Disruption::Drain;
use serde_json::{Value, json};

use super::prelude::*;
use super::zookeeper::{DECISIVE_KEYS, DEFAULT_BUDGET};

const CLAIM: &str = "spec.dataStorage.persistent";
const MAX_UNAVAILABLE: &str = "spec.updateStrategy.managed.maxPodsUnavailable";

pub(super) const CLOUD: Declaration = Declaration {
    operator: Operator {
        name: "Solr Operator",
        repository: "https://github.com/apache/solr-operator",
        version: "ed5c5c7d",
    },
    group: "solr.apache.org",
    kind: "SolrCloud",
    summary: Summary {
        members: "`spec.replicas`, and `spec.zookeeperRef.provided.replicas`",
        budget: "25% of the Solr pods, and one ZooKeeper server at a time",
        apart: "**none** for Solr, preferred for ZooKeeper",
        storage: "**`emptyDir`** for both, unless `spec.dataStorage.persistent` is set",
    },
    parts: &[SOLR, ZOOKEEPER],
};

const SOLR: Part = Part {
    name: "{name}-solrcloud",
    runs: ("solr", &[]),
    members: Members::new(&["spec.replicas"], 3),
    selector: &[("solr-cloud", "{name}"), ("technology", "solr-cloud")],
    fields: &[
        (LABELS, "metadata.labels"),
        (LABELS, "spec.customSolrKubeOptions.podOptions.labels"),
        (AFFINITY, "spec.customSolrKubeOptions.podOptions.affinity"),
        (
            SPREAD,
            "spec.customSolrKubeOptions.podOptions.topologySpreadConstraints",
        ),
        (
            NODE_SELECTOR,
            "spec.customSolrKubeOptions.podOptions.nodeSelector",
        ),
    ],
    budget: &[(
        &[NotOff("spec.availability.podDisruptionBudget.enabled")],
        Budget {
            name: "{name}-solrcloud",
            default: Limit::MaxUnavailablePercent(25),
            max_unavailable: Some(MAX_UNAVAILABLE),
            ..BUDGET
        },
    )],
    storage: &[
        (&[Set(CLAIM)], Storage::Claim(CLAIM)),
        (
            &[Set("spec.dataStorage.ephemeral.hostPath")],
            Storage::Unknown("spec.dataStorage.ephemeral.hostPath"),
        ),
        (
            OTHERWISE,
            Storage::MayBeLost(
                CLAIM,
                "unless you can index everything again, set spec.dataStorage.persistent",
            ),
        ),
    ],
    update: &[
        (
            &[Is("spec.updateStrategy.method", &["StatefulSet"])],
            Update::Kubernetes(&[]),
        ),
        (
            &[Is("spec.updateStrategy.method", &["Manual"])],
            Update::ByHand,
        ),
        // Several pods restart together only if they have no shard in common.
        (OTHERWISE, Update::InTurn),
    ],
    tolerance: &[(
        ALWAYS,
        Tolerance::Copies(2, "each shard has 2 replicas or more"),
    )],
    shows: OPERATED,
    rules: &[
        (
            &[Several],
            Then::ReadyTooEarly(
                &[Drain],
                "wait for the replicas to recover before you drain the next node",
            ),
        ),
        (
            &[Is("spec.updateStrategy.method", &["StatefulSet"])],
            Then::ReadyTooEarly(&[], "set spec.updateStrategy.method to Managed"),
        ),
        (
            &[
                Set("spec.updateStrategy.managed.maxShardReplicasUnavailable"),
                Test(|place| {
                    Ok(place
                        .dig("spec.updateStrategy.managed.maxShardReplicasUnavailable")?
                        .value()
                        != Some(&json!(1)))
                }),
            ],
            Then::Unread(&[Updated]),
        ),
    ],
    finish: fill_selectors,
    ..PART
};

const ZOOKEEPER: Part = Part {
    at: "spec.zookeeperRef.provided",
    only_if: &[
        Unset("spec.zookeeperRef.connectionInfo"),
        Test(is_not_created_yet),
    ],
    name: "{name}-solrcloud-zookeeper",
    runs: ("zookeeper", &[]),
    members: Members::new(&["spec.zookeeperRef.provided.replicas"], 3).at_least(1),
    selector: &[("app", "{name}-solrcloud-zookeeper")],
    labels: &[
        ("kind", "ZookeeperMember"),
        ("solr-cloud", "{name}"),
        ("technology", "zookeeper"),
    ],
    fields: &[
        (LABELS, "spec.zookeeperRef.provided.labels"),
        (
            LABELS,
            "spec.zookeeperRef.provided.zookeeperPodPolicy.labels",
        ),
        (
            AFFINITY,
            "spec.zookeeperRef.provided.zookeeperPodPolicy.affinity",
        ),
        (
            SPREAD,
            "spec.zookeeperRef.provided.zookeeperPodPolicy.topologySpreadConstraints",
        ),
        (
            NODE_SELECTOR,
            "spec.zookeeperRef.provided.zookeeperPodPolicy.nodeSelector",
        ),
    ],
    apart: &[(
        &[Unset(
            "spec.zookeeperRef.provided.zookeeperPodPolicy.affinity",
        )],
        Apart::Preferred,
    )],
    budget: &[
        (
            &[Zero("spec.zookeeperRef.provided.maxUnavailableReplicas")],
            Budget {
                name: "{name}-solrcloud-zookeeper",
                ..DEFAULT_BUDGET
            },
        ),
        (
            OTHERWISE,
            Budget {
                name: "{name}-solrcloud-zookeeper",
                max_unavailable: Some("spec.zookeeperRef.provided.maxUnavailableReplicas"),
                ..DEFAULT_BUDGET
            },
        ),
    ],
    storage: &[
        (
            &[Set("spec.zookeeperRef.provided.persistence")],
            Storage::Claim("spec.zookeeperRef.provided.persistence"),
        ),
        (
            &[Set(CLAIM), Unset("spec.zookeeperRef.provided.ephemeral")],
            Storage::Claim(CLAIM),
        ),
        (
            OTHERWISE,
            Storage::Lost(
                "spec.zookeeperRef.provided.persistence",
                "set spec.zookeeperRef.provided.persistence",
            ),
        ),
    ],
    update: &[(ALWAYS, Update::Kubernetes(&[]))],
    shows: OPERATED,
    rules: &[(
        &[Mentions(
            "spec.zookeeperRef.provided.config.additionalConfig",
            DECISIVE_KEYS,
        )],
        Then::Unread(&[Tolerated, Data]),
    )],
    ..PART
};

/// Returns whether the input lacks the `ZookeeperCluster`, which is judged by itself.
fn is_not_created_yet(place: &Place<'_>) -> Result<bool, FieldError> {
    let name = place.fill("{name}-solrcloud-zookeeper")?;
    Ok(place
        .neighbours("ZookeeperCluster")
        .all(|it| it["metadata"]["name"] != name))
}

/// A topology spread constraint without a selector gets that of the StatefulSet.
fn fill_selectors(_: &Place<'_>, mut set: Created) -> Result<Created, FieldError> {
    let selector = set.object["spec"]["selector"].clone();
    if let Some(Value::Array(constraints)) = set
        .object
        .pointer_mut("/spec/template/spec/topologySpreadConstraints")
    {
        for constraint in constraints.iter_mut().filter_map(Value::as_object_mut) {
            constraint
                .entry("labelSelector")
                .or_insert_with(|| selector.clone());
        }
    }
    Ok(set)
}
