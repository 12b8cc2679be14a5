//! The operator of MongoDB: <https://github.com/mongodb/mongodb-kubernetes>, `database_construction.go` for `MongoDB` and
//! `mongodbstatefulset.go` for `MongoDBCommunity`.
//!
//! It creates no budget. It prefers different nodes for the members of a `MongoDB`, but not of a `MongoDBCommunity`.

use policy::{Fact, Statement};
use serde_json::{Value, json};
use workload::edit::Edit;
use workload::{FieldError, Node, Path};

use crate::codes::{EVEN_MEMBERS, ONLY_PREFERRED, TOO_FEW_MEMBERS};
use crate::created::{Created, Pods, count, preferred_apart};
use crate::facts::Operated;
use crate::model::{Model, Operator, PLACEMENT, Summary};
use crate::neighbours::Neighbours;

/// The most members of a replica set that vote.
pub(crate) const MOST_VOTERS: i64 = 7;
/// The most shards that are judged.
const MOST_SHARDS: i64 = 256;

const FACTS: &Operated = &Operated {
    one_cluster: "the agents of the operator form the replica set",
    readiness: "the operator's probe waits until the agent has reached its goal",
    rejoins: "a new pod has the name of the old one in the replica set",
    restarts: "the agents start the members again",
};

pub(crate) fn models() -> Vec<Model> {
    let operator = Operator {
        name: "MongoDB Controllers for Kubernetes",
        repository: "https://github.com/mongodb/mongodb-kubernetes",
        version: "67a92993f",
    };
    let summary = Summary {
        members: "`spec.members` and `spec.arbiters`",
        budget: "**none**",
        apart: "**none**",
        storage: "a PVC",
    };
    let community = operator
        .model(
            ("mongodbcommunity.mongodb.com", "MongoDBCommunity"),
            summary,
            community,
        )
        .reading(&[
            "spec.additionalMongodConfig",
            "spec.arbiters",
            "spec.memberConfig",
            "spec.members",
        ])
        .not_reading("spec.automationConfig.processes", &[Fact::Tolerated]);

    let summary = Summary {
        members: "`spec.members`; for a sharded cluster, `spec.configServerCount` and `spec.mongodsPerShardCount`, for up to 256 shards",
        budget: "**none**; each shard needs its own",
        apart: "preferred",
        ..summary
    };
    let enterprise = operator
        .model(("mongodb.com", "MongoDB"), summary, create)
        .reading(&[
            "spec.additionalMongodConfig",
            "spec.configServerCount",
            "spec.configSrv.additionalMongodConfig",
            "spec.configSrvPodSpec.podTemplate",
            "spec.memberConfig",
            "spec.members",
            "spec.mongodsPerShardCount",
            "spec.persistent",
            "spec.podSpec.podTemplate",
            "spec.service",
            "spec.shard.additionalMongodConfig",
            "spec.shardCount",
            "spec.shardOverrides",
            "spec.shardPodSpec.podTemplate",
            "spec.topology",
            "spec.type",
        ])
        .not_reading("spec.shardSpecificPodSpec", PLACEMENT);
    let overridden = |model: Model| {
        let fields = ["serviceName", "template", "updateStrategy"];
        model
            .reading_below("spec.statefulSet.spec", &fields)
            .not_reading("spec.statefulSet.spec.replicas", &[Fact::Running])
    };
    vec![overridden(community), overridden(enterprise)]
}

/// The fields of `statefulSet`, by which the user overrides what the operator creates.
const OVERRIDES: &[(&str, &str)] = &[
    ("spec.template", "spec.template"),
    ("spec.updateStrategy", "spec.updateStrategy"),
];

/// Returns what the operator creates from a `MongoDBCommunity`.
///
/// The arbiters have a StatefulSet of their own. Here they are in that of the other members: they vote, and have the same labels.
fn community(set: &Node<'_>, _: &Neighbours<'_>) -> Result<Vec<Created>, FieldError> {
    let (name, spec) = (set.text_at("metadata.name")?, set.get("spec")?);
    let (members, arbiters) = (count(&spec, "members", 0)?, count(&spec, "arbiters", 0)?);
    let service = spec.string_at("statefulSet.spec.serviceName")?;
    let pods = |name: String, app: String| Pods {
        name,
        selector: json!({ "app": app }),
        container: mongod(),
        fields: &[
            ("spec.replicas", "members"),
            ("spec.template", "statefulSet.spec.template"),
            ("spec.updateStrategy", "statefulSet.spec.updateStrategy"),
        ],
        ..Pods::default()
    };

    let service = service.map_or_else(|| format!("{name}-svc"), str::to_owned);
    let mut created = pods(name.to_owned(), service).create(set, &spec)?;
    created.object["spec"]["replicas"] = (members + arbiters).into();
    created = votes(created, &spec.get("memberConfig")?, members, arbiters)?
        .operated(FACTS)
        .rolls_as_stateful_set()
        .keeps_data(spec.path())
        .doubt_overrides(
            &spec.dig("statefulSet.spec.template.spec.containers")?,
            "mongod",
        )?;
    created = doubt_storage(created, &spec.get("additionalMongodConfig")?);
    if arbiters == 0 {
        return Ok(vec![created]);
    }

    let path = spec.get("arbiters")?.path();
    let reason =
        "the operator updates the StatefulSets of the members and of the arbiters at the same time";
    let risk = if members + arbiters < 5 {
        Statement::at_risk(
            Fact::Updated,
            reason,
            "replace the arbiters by members with data",
        )
    } else {
        Statement::number(Fact::Updated, 2, reason)
    };
    let text = format!("set spec.arbiters to {}", arbiters - 1);
    created =
        created
            .state(risk.at(path))
            .advise(&[EVEN_MEMBERS], Edit::set(path, arbiters - 1), text);

    // The output of `kubectl get` has the arbiters' own StatefulSet. This one takes its place, so that they count once.
    let name = format!("{name}-arb");
    let mut emptied = Pods {
        fields: &[],
        ..pods(name.clone(), name)
    }
    .create(set, &spec)?;
    emptied.object["spec"]["replicas"] = 0.into();
    Ok(vec![created, emptied])
}

/// A replica set of a `MongoDB`. Its fields are below `spec`.
struct ReplicaSet {
    name: String,
    service: String,
    members: &'static str,
    template: &'static str,
    configuration: &'static str,
}

impl ReplicaSet {
    /// Returns its pods, without their votes.
    fn create(self, database: &Node<'_>) -> Result<Created, FieldError> {
        let spec = database.get("spec")?;
        let pods = Pods {
            selector: json!({ "app": self.service, "controller": "mongodb-enterprise-operator", "pod-anti-affinity": self.name }),
            defaults: preferred_apart(&json!({ "pod-anti-affinity": self.name })),
            name: self.name,
            labels: json!({}),
            container: mongod(),
            fields: &[
                ("spec.replicas", self.members),
                ("spec.template", self.template),
            ],
        };
        let created = pods
            .create(database, &spec)?
            .operated(FACTS)
            .rolls_as_stateful_set();

        let persistent = spec.get("persistent")?;
        let created = if persistent.boolean()? == Some(false) {
            created.lose_data(persistent.path(), "set spec.persistent to true")
        } else {
            created.keeps_data(persistent.path())
        };
        Ok(doubt_storage(created, &spec.dig(self.configuration)?))
    }
}

/// Returns what the operator creates from a `MongoDB`.
fn create(database: &Node<'_>, _: &Neighbours<'_>) -> Result<Vec<Created>, FieldError> {
    let (name, spec) = (database.text_at("metadata.name")?, database.get("spec")?);
    let topology = spec.get("topology")?;
    if topology.string()? == Some("MultiCluster") {
        return Err(FieldError::new(
            &topology,
            "the members run in several Kubernetes clusters",
        ));
    }

    let kind = spec.text_at("type")?;
    if kind == "ShardedCluster" {
        return sharded(database);
    }
    let service = spec
        .string_at("statefulSet.spec.serviceName")?
        .or(spec.string_at("service")?);
    let set = ReplicaSet {
        name: name.to_owned(),
        service: service.map_or_else(|| format!("{name}-svc"), str::to_owned),
        members: "members",
        template: "podSpec.podTemplate",
        configuration: "additionalMongodConfig",
    };
    let mut created = set.create(database)?;
    created.copy(&spec.get("statefulSet")?, OVERRIDES)?;

    match kind {
        "ReplicaSet" => {
            let (options, members) = (spec.get("memberConfig")?, count(&spec, "members", 0)?);
            Ok(vec![votes(created, &options, members, 0)?])
        }
        "Standalone" => {
            created.object["spec"]["replicas"] = 1.into();
            created.pod()["containers"][0]["args"] = json!([]);
            Ok(vec![created.without_votes()])
        }
        _ => Err(FieldError::new(
            &spec.get("type")?,
            "must be Standalone, ReplicaSet or ShardedCluster",
        )),
    }
}

/// Returns the configuration servers and the shards of a `MongoDB`. Each shard needs a budget of its own.
fn sharded(database: &Node<'_>) -> Result<Vec<Created>, FieldError> {
    let (name, spec) = (database.text_at("metadata.name")?, database.get("spec")?);
    let servers = ReplicaSet {
        name: format!("{name}-config"),
        service: format!("{name}-cs"),
        members: "configServerCount",
        template: "configSrvPodSpec.podTemplate",
        configuration: "configSrv.additionalMongodConfig",
    };
    let members = count(&spec, "configServerCount", 0)?;
    let options = spec.get("memberConfig")?;
    let mut sets = vec![votes(servers.create(database)?, &options, members, 0)?];

    for shard in 0..count(&spec, "shardCount", 0)?.min(MOST_SHARDS) {
        let shard = format!("{name}-{shard}");
        let set = ReplicaSet {
            name: shard.clone(),
            service: format!("{name}-sh"),
            members: "mongodsPerShardCount",
            template: "shardPodSpec.podTemplate",
            configuration: "shard.additionalMongodConfig",
        };
        let mut created = set.create(database)?;

        let (mut members, mut options) = (count(&spec, "mongodsPerShardCount", 0)?, options);
        for own in spec.items_at("shardOverrides")? {
            if own.strings_at("shardNames")?.contains(&shard.as_str()) {
                created.copy(
                    &own,
                    &[
                        ("spec.replicas", "members"),
                        ("spec.template", "podSpec.podTemplate"),
                    ],
                )?;
                created.copy(&own.get("statefulSet")?, OVERRIDES)?;
                created = doubt_storage(created, &own.get("additionalMongodConfig")?);
                members = count(&own, "members", members)?;
                options = Some(own.get("memberConfig")?)
                    .filter(Node::is_present)
                    .unwrap_or(options);
            }
        }
        sets.push(advise_shard(votes(created, &options, members, 0)?, name));
    }
    Ok(sets)
}

/// Makes the data unknown if the `configuration` of mongod moves it, or keeps it in memory. Its keys have several spellings.
pub(crate) fn doubt_storage(pods: Created, configuration: &Node<'_>) -> Created {
    let text = configuration
        .value()
        .map(Value::to_string)
        .unwrap_or_default();
    let Some(word) = ["inMemory", "dbPath"].iter().find(|it| text.contains(**it)) else {
        return pods;
    };
    let reason = format!("the configuration of mongod has {word}");
    pods.doubt(&[Fact::Data], configuration.path(), reason)
}

/// Adds the advice that keeps the members of each shard apart. All shards have one template, so it must name none of them.
fn advise_shard(shard: Created, name: &str) -> Created {
    let terms = "spec.shardPodSpec.podTemplate.spec.affinity.podAntiAffinity.requiredDuringSchedulingIgnoredDuringExecution";
    let term = json!({
        "labelSelector": { "matchLabels": { "app": format!("{name}-sh") } },
        "matchLabelKeys": ["pod-anti-affinity"],
        "topologyKey": "kubernetes.io/hostname",
    });
    let edit = Edit::append(Path::fields(terms), term);
    shard.advise_edit(&[ONLY_PREFERRED], edit)
}

/// States who votes and who can be elected. `options` has an item for each of the first members with data.
fn votes(
    mut set: Created,
    options: &Node<'_>,
    members: i64,
    arbiters: i64,
) -> Result<Created, FieldError> {
    let (mut voters, mut electable) = (members, members);
    for (_, own) in (0..members).zip(options.items()?) {
        let has_vote = count(&own, "votes", 1)? > 0;
        let priority = own
            .string_at("priority")?
            .and_then(|text| text.parse::<f64>().ok());
        voters -= i64::from(!has_vote);
        electable -= i64::from(!has_vote || priority.is_some_and(|priority| priority <= 0.0));
    }

    if electable < voters {
        set = set.with_electable(
            electable,
            options.path(),
            "give 3 members or more a priority above 0",
        );
    }
    if voters < members {
        let text = format!(
            "give an odd number of members a vote in {}, and at least 3",
            options.path()
        );
        set = set.recommend(&[EVEN_MEMBERS, TOO_FEW_MEMBERS], options.path(), text);
    }
    let voters = (voters + arbiters).min(MOST_VOTERS);
    Ok(if voters < members + arbiters {
        set.with_voters(voters)
    } else {
        set
    })
}

/// Returns the container of a member of a replica set.
fn mongod() -> Value {
    json!({ "name": "mongod", "image": "mongodb", "args": ["--replSet"] })
}
