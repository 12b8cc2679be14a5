//! The operators of Percona. They require different nodes, and allow one eviction at a time. They refuse even numbers of members, unless a
//! flag says otherwise.

use serde_json::{Value, json};
use workload::edit::Edit;
use workload::{FieldError, Node};

use crate::codes::{HOLDS_NOTHING_BACK, MAY_LOSE_QUORUM, NO_ANTI_AFFINITY};
use crate::created::{
    Advice, Created, ENSEMBLE, LIMITS, Pods, QUORUM, budget, count, required_apart,
};
use crate::mongodb::MOST_VOTERS;

/// The findings that budgets allow too many evictions.
const TOO_MANY_EVICTIONS: &[&str] = &[MAY_LOSE_QUORUM, HOLDS_NOTHING_BACK];

/// Returns what the operator creates from a `PerconaXtraDBCluster`: <https://github.com/percona/percona-xtradb-cluster-operator>,
/// `pkg/apis/pxc/v1/pxc_types.go`.
pub(crate) fn xtradb(cluster: &Node<'_>, _: &[&Value]) -> Result<Vec<Created>, FieldError> {
    let name = cluster.text_at("metadata.name")?;
    let labels = json!({
        "app.kubernetes.io/name": "percona-xtradb-cluster",
        "app.kubernetes.io/instance": name,
        "app.kubernetes.io/managed-by": "percona-xtradb-cluster-operator",
        "app.kubernetes.io/part-of": "percona-xtradb-cluster",
        "app.kubernetes.io/component": "pxc",
    });
    let container = json!({ "name": "pxc", "image": "percona-xtradb-cluster" });
    let name = format!("{name}-pxc");
    let mut created = members(
        cluster,
        &cluster.dig("spec.pxc")?,
        &name,
        &name,
        &labels,
        container,
    )?;
    created[1].checks_count = !is_unsafe(cluster, "pxcSize")?;
    Ok(created.into())
}

/// Returns whether the operator accepts every number of members. `flag` is the one for this in `spec.unsafeFlags`.
fn is_unsafe(cluster: &Node<'_>, flag: &'static str) -> Result<bool, FieldError> {
    Ok(
        cluster.dig("spec.unsafeFlags")?.boolean_at(flag)? == Some(true)
            || cluster.boolean_at("spec.allowUnsafeConfigurations")? == Some(true),
    )
}

/// Returns what the operator creates from a `PerconaServerMongoDB`: <https://github.com/percona/percona-server-mongodb-operator>,
/// `pkg/apis/psmdb/v1/psmdb_defaults.go`.
pub(crate) fn mongodb(cluster: &Node<'_>, _: &[&Value]) -> Result<Vec<Created>, FieldError> {
    let mut created = Vec::new();
    for set in cluster.items_at("spec.replsets")? {
        created.extend(replica_set(
            cluster,
            &set,
            set.string_at("name")?.unwrap_or("rs0"),
            "mongod",
        )?);
    }
    let servers = cluster.dig("spec.sharding.configsvrReplSet")?;
    if cluster.boolean_at("spec.sharding.enabled")? == Some(true) && servers.is_present() {
        created.extend(replica_set(cluster, &servers, "cfg", "cfg")?);
    }
    Ok(created)
}

/// Returns what the operator creates from a replica set: a budget and a StatefulSet for each kind of member. `SetVotes` in
/// `pkg/psmdb/mongo/mongo.go` says who votes.
fn replica_set(
    cluster: &Node<'_>,
    set: &Node<'_>,
    replica_set: &str,
    component: &str,
) -> Result<Vec<Created>, FieldError> {
    let name = cluster.text_at("metadata.name")?;
    let (arbiter, hidden, nonvoting) = (
        set.get("arbiter")?,
        set.get("hidden")?,
        set.get("nonvoting")?,
    );
    let size = |part: &Node<'_>| -> Result<i64, FieldError> {
        if part.boolean_at("enabled")? == Some(true) {
            count(part, "size", 1)
        } else {
            Ok(0)
        }
    };
    let data = count(set, "size", 1)?;
    // Otherwise, the operator accepts an arbiter only if it makes the number odd, and at least 5.
    let is_unsafe = is_unsafe(cluster, "replsetSize")?;
    let arbiters = if is_unsafe || data >= 4 && data % 2 == 0 {
        size(&arbiter)?
    } else {
        0
    };
    let hidden_members = size(&hidden)?;
    let mut voters = data + arbiters + hidden_members;
    // If the number is even, the operator takes the vote of a hidden member.
    let hidden_members_vote = hidden_members > 0 && voters % 2 == 1;
    if !hidden_members_vote {
        voters -= hidden_members;
    }
    let parts = [
        (*set, component, "", data, true),
        (arbiter, "arbiter", "-arbiter", arbiters, true),
        (
            hidden,
            "hidden",
            "-hidden",
            hidden_members,
            hidden_members_vote,
        ),
        (nonvoting, "nonVoting", "-nv", size(&nonvoting)?, false),
    ];
    let tolerated = (voters.min(MOST_VOTERS) - 1) / 2;
    // Each kind has a budget of its own, which allows one eviction.
    let evictions: i64 = parts
        .iter()
        .map(|(.., size, votes)| i64::from(*size > 0 && *votes))
        .sum();
    let mut created = Vec::new();
    for (part, component, ending, size, votes) in parts {
        if size == 0 && !ending.is_empty() {
            continue;
        }
        let labels = json!({
            "app.kubernetes.io/name": "percona-server-mongodb",
            "app.kubernetes.io/instance": name,
            "app.kubernetes.io/managed-by": "percona-server-mongodb-operator",
            "app.kubernetes.io/part-of": "percona-server-mongodb",
            "app.kubernetes.io/replset": replica_set,
            "app.kubernetes.io/component": component,
        });
        let arguments = if votes {
            json!(["--replSet"])
        } else {
            json!([])
        };
        let container =
            json!({ "name": "mongod", "image": "percona-server-mongodb", "args": arguments });
        let set_name = format!("{name}-{replica_set}{ending}");
        let budget_name = format!("{name}-{component}-{replica_set}");
        let [mut budget, mut pods] =
            members(cluster, &part, &set_name, &budget_name, &labels, container)?;
        pods.checks_count = !is_unsafe;
        if votes {
            pods = pods.annotate(
                ENSEMBLE,
                &format!("PerconaServerMongoDB {name}-{replica_set}"),
            );
            pods.voters = (voters > MOST_VOTERS).then_some(MOST_VOTERS);
        } else {
            pods = pods.annotate(QUORUM, "none");
        }
        if votes && evictions > tolerated {
            budget.advice.push(more_members(set, data, arbiters));
        } else if votes && evictions > 1 {
            let own = part.path().field("podDisruptionBudget");
            let text = format!("set {own} to {{maxUnavailable: 1}}");
            budget = budget.advise(
                TOO_MANY_EVICTIONS,
                Edit::set(own, json!({ "maxUnavailable": 1 })),
                text,
            );
        }
        created.extend([budget, pods]);
    }
    Ok(created)
}

/// Returns the advice for a replica set that has too few members for a budget of each kind.
fn more_members(set: &Node<'_>, data: i64, arbiters: i64) -> Advice {
    let (path, size) = (set.path().field("size"), data.max(3) | 1);
    let (mut changes, mut edits) = (
        vec![format!("set {path} to {size}")],
        vec![Edit::set(path, size)],
    );
    if arbiters > 0 {
        let enabled = set.path().field("arbiter").field("enabled");
        changes.push(format!("{enabled} to false"));
        edits.push(Edit::set(enabled, false));
    }
    Advice {
        codes: TOO_MANY_EVICTIONS,
        path,
        is_in_parent: false,
        text: changes.join(", and "),
        edits,
        may_be_right: false,
    }
}

/// Returns the budget and the StatefulSet of the members that `part` of the custom resource describes.
fn members(
    cluster: &Node<'_>,
    part: &Node<'_>,
    name: &str,
    budget_name: &str,
    labels: &Value,
    container: Value,
) -> Result<[Created; 2], FieldError> {
    let topology_key = part.dig("affinity.antiAffinityTopologyKey")?;
    let defaults = match topology_key.string()?.unwrap_or("kubernetes.io/hostname") {
        _ if part.dig("affinity.advanced")?.is_present() => json!({}),
        "none" => json!({}),
        key => required_apart(labels, key),
    };
    let pods = Pods {
        name: name.to_owned(),
        selector: labels.clone(),
        labels: json!({}),
        container,
        defaults,
        fields: &[
            ("spec.replicas", "size"),
            ("spec.template.spec.affinity", "affinity.advanced"),
            (
                "spec.template.spec.topologySpreadConstraints",
                "topologySpreadConstraints",
            ),
            ("spec.template.metadata.labels", "labels"),
        ],
    };
    let mut pods = pods.create(cluster, part)?;
    let storage = part.dig("volumeSpec.emptyDir")?;
    if storage.is_present() {
        let text = format!("replace {} by a persistentVolumeClaim", storage.path());
        pods = pods.lose_data(storage.path(), text, count(part, "size", 1)?);
    }
    if topology_key.is_present() && part.dig("affinity.advanced")?.is_absent() {
        let text = format!(
            "remove {}: by default, each member has its own node",
            topology_key.path()
        );
        pods = pods.advise(&[NO_ANTI_AFFINITY], Edit::remove(topology_key.path()), text);
    }
    let own = part.dig("podDisruptionBudget")?;
    let limit = if own.is_absent() {
        json!({ "maxUnavailable": 1 })
    } else {
        json!({})
    };
    Ok([
        budget(cluster, budget_name, labels, &limit, (&own, LIMITS))?,
        pods,
    ])
}
