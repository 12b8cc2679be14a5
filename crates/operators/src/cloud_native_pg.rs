//! CloudNativePG: `pkg/specs/pods.go`, `pkg/specs/poddisruptionbudget.go` and `internal/controller/cluster_create.go`.
//!
//! The operator has a budget for the primary and one for the replicas, by a label that pods get when they run. If there are
//! replicas, the operator moves the primary away from a node that is drained. Then one budget for all pods has the same effect.

use policy::{Fact, Statement};
use serde_json::{Value, json};
use workload::edit::Edit;
use workload::{FieldError, Node, Path};

use crate::codes::{BLOCKS_DRAINS, MISSING_BUDGET, NO_ANTI_AFFINITY, ONLY_PREFERRED};
use crate::copies;
use crate::created::{Created, HOST, Pods, SPREAD, budget, count};
use crate::declared::{ANTI_AFFINITY, LABELS, NODE_AFFINITY, NODE_SELECTOR, SCHEDULER};
use crate::facts::{Doubt, Operated};
use crate::model::{Model, Operator, Summary};
use crate::neighbours::Neighbours;

const FACTS: &Operated = &Operated {
    one_cluster: "the operator lets the replicas follow the primary",
    readiness: "the operator's probe waits until PostgreSQL accepts connections",
    rejoins: "the operator gives a new pod the PVC of the old one",
    restarts: "the operator starts the instances again",
};

/// The annotations that change the pods or stop the operator. Each has the values that do not, and the facts that it can change.
const ANNOTATIONS: &[(&str, &[&str], &[Fact])] = &[
    ("cnpg.io/podPatch", &["", "[]"], PATCHED),
    (
        "cnpg.io/fencedInstances",
        &["", "[]"],
        &[Fact::Tolerated, Fact::Rejoins, Fact::Restarts],
    ),
    ("cnpg.io/reconciliationLoop", &["", "enabled"], UNATTENDED),
    (
        "cnpg.io/reconcilePodSpec",
        &["", "enabled"],
        &[Fact::Updated],
    ),
];
const POD_AFFINITY: &str = "spec.template.spec.affinity.podAffinity";
const MOST_FAILOVER_SECONDS: i64 = 120;
const LEAST_START_SECONDS: i64 = 20;
const PATCHED: &[Fact] = &[
    Fact::PerNode,
    Fact::PerZone,
    Fact::Readiness,
    Fact::Data,
    Fact::Rejoins,
];
const UNATTENDED: &[Fact] = &[
    Fact::Tolerated,
    Fact::Updated,
    Fact::Rejoins,
    Fact::Restarts,
];

pub(crate) fn models() -> Vec<Model> {
    let operator = Operator {
        name: "CloudNativePG",
        repository: "https://github.com/cloudnative-pg/cloudnative-pg",
        version: "a95a534db",
    };
    let summary = Summary {
        members: "`spec.instances`",
        budget: "one eviction at a time; no eviction if there is one instance",
        apart: "preferred",
        storage: "a PVC",
    };
    let model = operator
        .model(("postgresql.cnpg.io", "Cluster"), summary, create)
        .reading(&[
            "spec.affinity",
            "spec.enablePDB",
            "spec.failoverDelay",
            "spec.inheritedMetadata.labels",
            "spec.instances",
            "spec.nodeMaintenanceWindow",
            "spec.postgresql.synchronous",
            "spec.primaryUpdateMethod",
            "spec.schedulerName",
            "spec.topologySpreadConstraints",
        ]);
    vec![model]
}

/// Returns what the operator creates from a `Cluster`.
fn create(cluster: &Node<'_>, _: &Neighbours<'_>) -> Result<Vec<Created>, FieldError> {
    let (name, spec) = (cluster.text_at("metadata.name")?, cluster.get("spec")?);
    let instances = count(&spec, "instances", 1)?;
    let labels = json!({ "cnpg.io/cluster": name, "cnpg.io/podRole": "instance" });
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
        defaults: json!({}),
        fields: &[
            ("spec.replicas", "instances"),
            (LABELS, "inheritedMetadata.labels"),
            (NODE_AFFINITY, "affinity.nodeAffinity"),
            (POD_AFFINITY, "affinity.additionalPodAffinity"),
            (ANTI_AFFINITY, "affinity.additionalPodAntiAffinity"),
            (NODE_SELECTOR, "affinity.nodeSelector"),
            (SCHEDULER, "schedulerName"),
            (SPREAD, "topologySpreadConstraints"),
        ],
    };
    let mut pods = keep_apart(
        pods.create(cluster, &spec)?,
        &spec.get("affinity")?,
        &labels,
    )?
    .operated(FACTS)
    .keeps_data(spec.path().field("storage"))
    .updates_in_turn("the operator restarts one instance at a time, and the primary last");
    pods = standbys(pods, cluster, instances)?;
    pods.doubts.extend(unusual(&spec, instances)?);

    let annotations = cluster.dig("metadata.annotations")?;
    for (key, harmless, facts) in ANNOTATIONS {
        let field = annotations.entry(key)?;
        if !harmless.contains(&field.string()?.unwrap_or_default()) {
            pods.doubts.push(Doubt::unread(field.path(), facts));
        }
    }
    let hibernation = annotations.entry("cnpg.io/hibernation")?;
    if hibernation.string()? == Some("on") {
        return Err(FieldError::new(
            &hibernation,
            "a cluster in hibernation has no pods",
        ));
    }
    with_budget(pods, cluster, &labels, instances)
}

/// Returns the doubts about values with which a failover takes long, an instance has no time to start, or the cluster takes no writes.
fn unusual(spec: &Node<'_>, instances: i64) -> Result<Vec<Doubt>, FieldError> {
    let number = |field| -> Result<Option<i64>, FieldError> { spec.get(field)?.int64() };
    let is_late = number("failoverDelay")? > Some(MOST_FAILOVER_SECONDS);
    let is_hurried =
        number("startDelay")?.is_some_and(|seconds| (1..LEAST_START_SECONDS).contains(&seconds));
    let needs_all =
        number("minSyncReplicas")?.is_some_and(|least| least > 0 && least >= instances - 1);
    let only_follows = spec.boolean_at("replica.enabled")? == Some(true);

    let mut doubts = Vec::new();
    for (holds, field, fact) in [
        (is_late, "failoverDelay", Fact::Tolerated),
        (is_hurried, "startDelay", Fact::Rejoins),
        (needs_all, "minSyncReplicas", Fact::Tolerated),
        (only_follows, "replica", Fact::Tolerated),
    ] {
        doubts.extend(holds.then(|| Doubt::unread(spec.path().field(field), &[fact])));
    }
    Ok(doubts)
}

/// Adds the anti-affinity term of the operator.
fn keep_apart(
    mut pods: Created,
    affinity: &Node<'_>,
    labels: &Value,
) -> Result<Created, FieldError> {
    let (switch, kind, key) = (
        affinity.get("enablePodAntiAffinity")?,
        affinity.get("podAntiAffinityType")?,
        affinity.get("topologyKey")?,
    );
    if switch.boolean()? == Some(false) {
        let text = format!("set {} to true", switch.path());
        return Ok(pods.advise(&[NO_ANTI_AFFINITY], Edit::set(switch.path(), true), text));
    }
    let domain = key.string()?.filter(|key| !key.is_empty()).unwrap_or(HOST);
    if kind.string()? == Some("required") {
        pods.require_apart(labels, domain);
        return Ok(pods);
    }

    pods.prefer_apart(domain);
    let mut text = format!("set {} to required", kind.path());
    if domain != HOST {
        text = format!("if the nodes have a value of {domain} for each instance, {text}");
    }
    Ok(pods.advise(&[ONLY_PREFERRED], Edit::set(kind.path(), "required"), text))
}

/// States how many instances may be missing: all but the primary and the standbys that each write waits for. The operator
/// ignores `minSyncReplicas` while too few standbys are ready.
fn standbys(pods: Created, cluster: &Node<'_>, instances: i64) -> Result<Created, FieldError> {
    let mut pods = pods.takes_over(instances, "the operator promotes a replica");
    if instances < 2 {
        return Ok(pods);
    }
    if cluster.text_at("spec.primaryUpdateMethod")? != "switchover" {
        let restart = Statement::number(
            Fact::Updated,
            1,
            "the primary restarts without a switchover",
        );
        pods = pods.state(restart.assuming("clients wait while an update restarts the primary"));
    }

    let synchronous = cluster.dig("spec.postgresql.synchronous")?;
    if synchronous.is_absent() && cluster.int32_at("spec.maxSyncReplicas")? < Some(1) {
        pods = pods.copies_later("spec.postgresql.synchronous is not set");
    } else if synchronous.is_absent() || synchronous.text_at("dataDurability")? == "preferred" {
        pods = pods.copies_later("while no standby is ready, commits wait for none");
    }

    // `docs/src/failover.md`: a standby that is left must be sure to have each commit.
    let annotations = cluster.dig("metadata.annotations")?;
    let needs_quorum = match annotations
        .entry("alpha.cnpg.io/failoverQuorum")?
        .string()?
    {
        Some(text) => ["1", "t", "true"].contains(&text.to_lowercase().as_str()),
        None => synchronous.boolean_at("failoverQuorum")? == Some(true),
    };
    if let Some(number) = synchronous.int32_at("number")?.filter(|_| needs_quorum) {
        let reason = format!(
            "with failoverQuorum, the operator promotes a replica only if at most {number} of the instances are missing"
        );
        pods = pods.tolerates(number.into(), reason, "", synchronous.path());
    }

    // The map itself names the copies that leave none to spare.
    for own in copies::standbys(cluster, &[])? {
        if let Some(tolerated @ 1..) = own.tolerated {
            pods = pods.tolerates(
                tolerated,
                format!("the Cluster {}", own.reason),
                "",
                own.path,
            );
        }
    }
    Ok(pods)
}

/// Returns the pods with their budget, if the operator creates one.
fn with_budget(
    mut pods: Created,
    cluster: &Node<'_>,
    labels: &Value,
    instances: i64,
) -> Result<Vec<Created>, FieldError> {
    let (name, switch) = (
        cluster.text_at("metadata.name")?,
        Path::fields("spec.enablePDB"),
    );
    let window = cluster.dig("spec.nodeMaintenanceWindow")?;
    let reuses_claims = window.boolean_at("reusePVC")? != Some(false);
    let is_lifted = reuses_claims && window.boolean_at("inProgress")? == Some(true);
    if cluster.boolean_at("spec.enablePDB")? == Some(false) {
        return Ok(vec![pods.advise(
            &[MISSING_BUDGET],
            Edit::remove(switch),
            "remove spec.enablePDB, so that the operator creates its PDBs",
        )]);
    }

    if instances > 1 {
        if is_lifted && instances > 2 {
            let reason = "during the maintenance window, the replicas have no PDB";
            let fix = "drain one node at a time, and then set spec.nodeMaintenanceWindow.inProgress to false";
            pods = pods.state(Statement::at_risk(Fact::Evicted, reason, fix).at(window.path()));
        }
        let budget = budget(cluster, name, labels, &json!({ "maxUnavailable": 1 }))?;
        return Ok(vec![budget, pods]);
    }
    if is_lifted {
        return Ok(vec![pods]);
    }

    let name = format!("{name}-primary");
    let budget = budget(cluster, &name, labels, &json!({ "minAvailable": 1 }))?;
    let budget = if reuses_claims {
        let text = "set spec.enablePDB to false, and accept that a drain interrupts the database; or set spec.instances to 3";
        budget.advise(&[BLOCKS_DRAINS], Edit::set(switch, false), text)
    } else {
        let text = "set spec.instances to 3; keep the PDB, because with reusePVC: false an eviction deletes the only copy of the data";
        budget.advise(
            &[BLOCKS_DRAINS],
            Edit::set(Path::fields("spec.instances"), 3),
            text,
        )
    };
    Ok(vec![budget, pods])
}
