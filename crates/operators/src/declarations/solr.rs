//! The Solr Operator, read from `solr_util.go`, `solr_pod_disruption.go` and `zk_util.go` in `controllers/util`.
//!
//! Without `spec.zookeeperRef.connectionInfo`, it also creates a `ZookeeperCluster` for the operator of Pravega.

use policy::Disruption::Drain;

use super::prelude::*;
use super::zookeeper::{DECISIVE_SETTINGS, DEFAULT_BUDGET, OWN_BUDGET};

const CLAIM: &str = "spec.dataStorage.persistent";
const HOST_PATH: &str = "spec.dataStorage.ephemeral.hostPath";
const METHOD: &str = "spec.updateStrategy.method";
const PER_SHARD: &str = "spec.updateStrategy.managed.maxShardReplicasUnavailable";
const START_ORDER: &str = "spec.customSolrKubeOptions.statefulSetOptions.podManagementPolicy";
const ENSEMBLE: &str = "{name}-solrcloud-zookeeper";

#[rustfmt::skip]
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

#[rustfmt::skip]
const SOLR: Part = Part {
    name: "{name}-solrcloud",
    runs: ("solr", &[]),
    members: Members::new(&["spec.replicas"], 3),
    selector: &[("solr-cloud", "{name}"), ("technology", "solr-cloud")],
    placement: Some("spec.customSolrKubeOptions.podOptions"),
    fields: &[
        (LABELS, "metadata.labels"),
        (LABELS, "spec.customSolrKubeOptions.podOptions.labels"),
    ],
    budget: &[(&[NotOff("spec.availability.podDisruptionBudget.enabled")], QUARTER)],
    storage: &[
        (&[Set(CLAIM)], Storage::Claim(CLAIM)),
        (&[Set(HOST_PATH)], Storage::Unknown(HOST_PATH)),
        (
            OTHERWISE,
            Storage::MayBeLost(
                CLAIM,
                "unless you can index everything again, set spec.dataStorage.persistent",
            ),
        ),
    ],
    update: &[
        (&[Is(METHOD, &["StatefulSet"])], Update::Kubernetes(&[])),
        (&[Is(METHOD, &["Manual"])], Update::ByHand),
        // Several pods restart together only if they have no shard in common.
        (OTHERWISE, Update::InTurn),
    ],
    tolerance: &[(ALWAYS, Tolerance::Copies(2, "each shard has 2 replicas or more"))],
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
            &[Is(METHOD, &["StatefulSet"])],
            Then::ReadyTooEarly(&[], "set spec.updateStrategy.method to Managed"),
        ),
        (&[Set(PER_SHARD), IsNot(PER_SHARD, &["1"])], Then::Unread(&[Updated])),
        (&[Is(START_ORDER, &["OrderedReady"]), Several], Then::Unread(&[Restarts])),
    ],
    finish: fill_selectors,
    ..PART
};

const QUARTER: Budget = Budget {
    name: "{name}-solrcloud",
    default: Limit::MaxUnavailablePercent(25),
    max_unavailable: Some("spec.updateStrategy.managed.maxPodsUnavailable"),
    ..BUDGET
};

#[rustfmt::skip]
const ZOOKEEPER: Part = Part {
    at: "spec.zookeeperRef.provided",
    only_if: &[Unset("spec.zookeeperRef.connectionInfo"), Lacks("ZookeeperCluster", ENSEMBLE)],
    name: ENSEMBLE,
    runs: ("zookeeper", &[]),
    members: Members::new(&[".replicas"], 3).at_least(1),
    selector: &[("app", ENSEMBLE)],
    labels: &[("kind", "ZookeeperMember"), ("solr-cloud", "{name}"), ("technology", "zookeeper")],
    placement: Some(".zookeeperPodPolicy"),
    fields: &[(LABELS, ".labels"), (LABELS, ".zookeeperPodPolicy.labels")],
    apart: &[(&[Unset(".zookeeperPodPolicy.affinity")], Apart::Preferred)],
    budget: &[
        (&[Zero(".maxUnavailableReplicas")], Budget { name: ENSEMBLE, ..DEFAULT_BUDGET }),
        (OTHERWISE, Budget { name: ENSEMBLE, ..OWN_BUDGET }),
    ],
    storage: &[
        (&[Set(".persistence")], Storage::Claim(".persistence")),
        (&[Set(CLAIM), Unset(".ephemeral")], Storage::Claim(CLAIM)),
        (OTHERWISE, Storage::Lost(".persistence", "set {at}.persistence")),
    ],
    update: BY_KUBERNETES,
    shows: OPERATED,
    rules: &[DECISIVE_SETTINGS],
    ..PART
};

/// A topology spread constraint without a selector gets that of the StatefulSet.
fn fill_selectors(_: &Place<'_>, mut set: Created) -> Result<Created, FieldError> {
    let selector = set.object["spec"]["selector"].clone();
    for constraint in set.constraints() {
        constraint
            .entry("labelSelector")
            .or_insert_with(|| selector.clone());
    }
    Ok(set)
}
