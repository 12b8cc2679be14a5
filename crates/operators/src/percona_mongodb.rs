//! The Percona Operator for MongoDB: `pkg/apis/psmdb/v1/psmdb_defaults.go`, and `SetVotes` in `pkg/psmdb/mongo/mongo.go`.

use policy::quorum::tolerance;
use policy::{Disruption, Fact, Statement};
use serde_json::json;
use workload::edit::{Edit, instruction};
use workload::{FieldError, Node};

use crate::advice::Advice;
use crate::codes::{HOLDS_NOTHING_BACK, MAY_LOSE_QUORUM};
use crate::created::{Created, ENSEMBLE, QUORUM, count};
use crate::facts::Operated;
use crate::model::{Model, Operator, PLACEMENT, Summary};
use crate::mongodb::{MOST_VOTERS, doubt_storage};
use crate::neighbours::Neighbours;
use crate::percona::{CLUSTER, COMPONENT, Component, KEYS, OLD_KEYS, data, is_before, is_unsafe};

/// The findings that budgets allow too many evictions.
const TOO_MANY_EVICTIONS: &[&str] = &[MAY_LOSE_QUORUM, HOLDS_NOTHING_BACK];

const FACTS: &Operated = &Operated {
    one_cluster: "the operator forms the replica set",
    readiness: "the operator's probe waits until the member answers",
    rejoins: "a new pod has the name of the old one in the replica set",
    restarts: "a member becomes ready without the others",
};

pub(crate) fn models() -> Vec<Model> {
    let operator = Operator {
        name: "Percona Operator for MongoDB",
        repository: "https://github.com/percona/percona-server-mongodb-operator",
        version: "b15af5003",
    };
    let summary = Summary {
        members: "`size` of each replica set, of its `arbiter`, `hidden` and `nonvoting`, and of `spec.sharding.mongos`",
        budget: "one eviction at a time for each kind of member",
        apart: "required",
        storage: "`volumeSpec` decides",
    };
    let model = operator
        .model(
            ("psmdb.percona.com", "PerconaServerMongoDB"),
            summary,
            create,
        )
        .reading(CLUSTER)
        .reading(&["spec.sharding.enabled"])
        .reading_below("spec.sharding.mongos", COMPONENT)
        .not_reading("spec.pause", &[Fact::Running])
        .not_reading("spec.schedulerName", PLACEMENT)
        .not_reading("spec.unmanaged", &[Fact::OneCluster, Fact::Tolerated]);
    let with_set = |model: Model, set: &str| {
        let field = |name: &str| &*format!("{set}.{name}").leak();
        model
            .reading_below(set, COMPONENT)
            .reading_below(set, &["arbiter", "externalNodes", "hidden", "nonvoting"])
            .reading_below(set, &["configuration", "storage.engine", "volumeSpec"])
            .not_reading(field("hookScript"), &[Fact::Data, Fact::Rejoins])
            .not_reading(field("readinessProbe.exec"), &[Fact::Readiness])
            .not_reading(field("replsetOverrides"), &[Fact::Tolerated])
    };
    let sets = ["spec.replsets[]", "spec.sharding.configsvrReplSet"];
    vec![sets.into_iter().fold(model, with_set)]
}

/// Returns what the operator creates from a `PerconaServerMongoDB`.
fn create(cluster: &Node<'_>, _: &Neighbours<'_>) -> Result<Vec<Created>, FieldError> {
    let mut created = Vec::new();
    for set in cluster.items_at("spec.replsets")? {
        let name = set.string_at("name")?.unwrap_or("rs0");
        created.extend(replica_set(cluster, &set, name, "mongod")?);
    }
    if cluster.boolean_at("spec.sharding.enabled")? != Some(true) {
        return Ok(created);
    }

    let (servers, routers) = (
        cluster.dig("spec.sharding.configsvrReplSet")?,
        cluster.dig("spec.sharding.mongos")?,
    );
    if servers.is_present() {
        created.extend(replica_set(cluster, &servers, "cfg", "cfg")?);
    }
    if routers.is_present() {
        let name = format!("{}-mongos", cluster.text_at("metadata.name")?);
        let written = count(&routers, "size", 0)?;
        let size = if is_unsafe(cluster, "mongosSize")? || !is_before(cluster, 16)? {
            written
        } else {
            written.max(2)
        };
        let routing = Component {
            budget_name: name.clone(),
            name,
            container: json!({ "name": "mongos", "image": "mongos" }),
            ..component(cluster, "mongos", size)?
        };
        created.extend(routing.create_proxies(cluster, &routers)?);
    }
    Ok(created)
}

/// The numbers of members of a replica set.
#[derive(Clone, Copy, PartialEq, Eq)]
struct Sizes {
    data: i64,
    arbiters: i64,
}

impl Sizes {
    /// Returns the nearest numbers that the operator accepts: an odd one from 3 on, or an even one from 4 on with one arbiter.
    fn safe(self) -> Self {
        if self.arbiters > 0 && self.data >= 4 && self.data % 2 == 0 {
            Self {
                arbiters: 1,
                ..self
            }
        } else {
            Self {
                data: self.data.max(3) | 1,
                arbiters: 0,
            }
        }
    }

    /// Returns the numbers that the operator takes in silence before `crVersion` 1.16, if `is_old`, and otherwise those to advise.
    fn corrected(self, is_old: bool) -> Self {
        let data = if is_old && self.arbiters > 0 {
            self.data.max(4)
        } else {
            self.data
        };
        Self { data, ..self }.safe()
    }

    /// Says that the operator refuses these numbers for `set`.
    fn refuse(self, pods: Created, set: &Node<'_>) -> Created {
        let (safe, size, arbiter) = (
            self.safe(),
            set.path().field("size"),
            set.path().field("arbiter"),
        );
        let mut edits = Vec::new();
        if safe.data != self.data {
            edits.push(Edit::set(size, safe.data));
        }
        match safe.arbiters {
            same if same == self.arbiters => {}
            0 => edits.push(Edit::set(arbiter.field("enabled"), false)),
            one => edits.push(Edit::set(arbiter.field("size"), one)),
        }

        let reason = match self.arbiters {
            0 => format!(
                "the operator accepts only an odd size from 3 on, and the size is {}",
                self.data
            ),
            _ => format!(
                "the operator accepts only one arbiter, beside an even size from 4 on, and the size is {}",
                self.data
            ),
        };
        let advice: Vec<_> = edits.iter().map(instruction).collect();
        pods.refused(size, reason, advice.join(", and "), edits)
    }
}

/// Returns the number of members in an optional part of a replica set.
fn enabled(part: &Node<'_>) -> Result<i64, FieldError> {
    if part.boolean_at("enabled")? == Some(true) {
        count(part, "size", 1)
    } else {
        Ok(0)
    }
}

/// Returns what the operator creates from a replica set: a budget and a StatefulSet for each kind of member.
fn replica_set(
    cluster: &Node<'_>,
    set: &Node<'_>,
    replica_set: &str,
    main: &str,
) -> Result<Vec<Created>, FieldError> {
    let name = cluster.text_at("metadata.name")?;
    let (arbiter, hidden, nonvoting) = (
        set.get("arbiter")?,
        set.get("hidden")?,
        set.get("nonvoting")?,
    );
    let written = Sizes {
        data: count(set, "size", 1)?,
        arbiters: enabled(&arbiter)?,
    };
    let (is_unsafe, is_old) = (is_unsafe(cluster, "replsetSize")?, is_before(cluster, 16)?);
    let sizes = if is_unsafe {
        written
    } else {
        written.corrected(is_old)
    };

    // If the number of votes is even, the last member loses its vote. That is a hidden one, if there is any.
    let hidden_members = enabled(&hidden)?;
    let hidden_vote = hidden_members > 1 || (sizes.data + sizes.arbiters + hidden_members) % 2 == 1;
    let members = sizes.data + sizes.arbiters + if hidden_vote { hidden_members } else { 0 };
    let voters = if members > 3 {
        (members.min(MOST_VOTERS) - 1) | 1
    } else {
        members
    };

    let parts = [
        (*set, main, "", sizes.data, true),
        (arbiter, "arbiter", "-arbiter", sizes.arbiters, true),
        (hidden, "hidden", "-hidden", hidden_members, hidden_vote),
        (nonvoting, "nonVoting", "-nv", enabled(&nonvoting)?, false),
    ];
    // Each kind has a budget of its own, which allows one eviction.
    let evictions: i64 = parts
        .iter()
        .map(|(.., size, votes)| i64::from(*size > 0 && *votes))
        .sum();

    let mut created = Vec::new();
    for (part, kind, ending, size, votes) in parts {
        if size == 0 && !ending.is_empty() {
            continue;
        }
        let mut own = component(cluster, kind, size)?;
        own.labels["app.kubernetes.io/replset"] = replica_set.into();
        (own.name, own.budget_name) = (
            format!("{name}-{replica_set}{ending}"),
            format!("{name}-{kind}-{replica_set}"),
        );
        own.container["args"] = if votes {
            json!(["--replSet"])
        } else {
            json!([])
        };

        let [mut budget, mut pods] = own.create(cluster, &part)?;
        pods.checks_count = !is_unsafe;
        pods = behaviour(pods, cluster, set, &part, kind == "arbiter")?;
        if ending.is_empty() && sizes != written && !is_old {
            pods = written.refuse(pods, set);
        }
        if !votes {
            created.extend([
                budget,
                pods.annotate(QUORUM, "none")
                    .takes_over(size, "the other members do not need these"),
            ]);
            continue;
        }

        pods = pods.annotate(
            ENSEMBLE,
            &format!("PerconaServerMongoDB {name}-{replica_set}"),
        );
        if evictions > 1 {
            pods = pods.with_peers(json!({ "app.kubernetes.io/instance": name, "app.kubernetes.io/replset": replica_set }));
        }
        if voters < members {
            pods = pods.with_voters(voters);
        }
        if sizes.data <= tolerance(voters) {
            pods = pods.with_electable(
                sizes.data,
                set.path().field("size"),
                "raise size; hidden members and arbiters cannot be elected",
            );
        }
        if evictions > tolerance(voters) {
            budget
                .advice
                .push(more_members(set, sizes.data, sizes.arbiters));
        } else if evictions > 1 {
            let edit = Edit::set(
                part.path().field("podDisruptionBudget"),
                json!({ "maxUnavailable": 1 }),
            );
            budget = budget.advise_edit(TOO_MANY_EVICTIONS, edit);
        }
        created.extend([
            doubt_other_sites(budget, set)?,
            doubt_other_sites(pods, set)?,
        ]);
    }
    Ok(created)
}

/// States the facts about the members in `part` of the replica set `set`.
fn behaviour(
    pods: Created,
    cluster: &Node<'_>,
    set: &Node<'_>,
    part: &Node<'_>,
    is_arbiter: bool,
) -> Result<Created, FieldError> {
    let pods = match cluster.text_at("spec.updateStrategy")? {
        "" | "SmartUpdate" => {
            pods.updates_in_turn("the operator restarts one member at a time, and the primary last")
        }
        _ => pods.rolls_as_stateful_set(),
    };
    let pods = pods.operated(FACTS);
    if is_arbiter {
        return Ok(pods.shows(Fact::Data, "an arbiter keeps no data"));
    }

    let engine = set.dig("storage.engine")?;
    if engine.string()? == Some("inMemory") {
        let reason = "the storage engine inMemory keeps no data on a disk";
        let loss = Statement::refuted(Fact::Data, reason, format!("remove {}", engine.path()));
        let copied = Statement::shown(Fact::Data, "a new pod copies the data from the others");
        return Ok(pods
            .state(loss.during(&[Disruption::FullRestart]).at(engine.path()))
            .state(copied));
    }
    Ok(doubt_storage(
        data(pods, part)?,
        &part.get("configuration")?,
    ))
}

/// Makes the votes unknown if members at other sites have some.
fn doubt_other_sites(created: Created, set: &Node<'_>) -> Result<Created, FieldError> {
    let others = set.get("externalNodes")?;
    for other in others.items()? {
        if count(&other, "votes", 0)? > 0 {
            let reason =
                "members at other sites vote, too, and the input does not show whether they run";
            return Ok(created.doubt(&[Fact::Tolerated], others.path(), reason));
        }
    }
    Ok(created)
}

/// Returns the pods of one kind, without their names.
fn component(cluster: &Node<'_>, kind: &str, size: i64) -> Result<Component<'static>, FieldError> {
    Ok(Component {
        name: String::new(),
        budget_name: String::new(),
        labels: json!({
            "app.kubernetes.io/name": "percona-server-mongodb",
            "app.kubernetes.io/instance": cluster.text_at("metadata.name")?,
            "app.kubernetes.io/managed-by": "percona-server-mongodb-operator",
            "app.kubernetes.io/part-of": "percona-server-mongodb",
            "app.kubernetes.io/component": kind,
        }),
        container: json!({ "name": "mongod", "image": "percona-server-mongodb" }),
        size,
        keys: if is_before(cluster, 16)? {
            &OLD_KEYS
        } else {
            &KEYS
        },
        spread: "DoNotSchedule",
    })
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
    Advice::new(TOO_MANY_EVICTIONS, path, changes.join(", and ")).with_edits(edits)
}
