//! The Redis operator of Opstree, read from `internal/k8sutils` and `internal/controller/redisreplication`.

use policy::Statement;
use workload::Path;

use super::prelude::*;

const OPERATOR: Operator = Operator {
    name: "Opstree Redis Operator",
    repository: "https://github.com/OT-CONTAINER-KIT/redis-operator",
    version: "5dd04e17",
};
const GROUP: &str = "redis.redis.opstreelabs.in";
const SIZE: &str = "spec.clusterSize";
const SUMMARY: Summary = Summary {
    members: "`spec.clusterSize`",
    budget: "only with `spec.pdb.enabled`; a majority stays available",
    apart: "**none**",
    storage: "**the container**, unless `spec.storage` is set",
};

pub(super) const STANDALONE: Declaration = Declaration {
    operator: OPERATOR,
    group: GROUP,
    kind: "Redis",
    summary: Summary {
        members: "one",
        budget: "**none**",
        ..SUMMARY
    },
    parts: &[Part {
        members: Members::new(&[], 1),
        selector: &[
            ("app", "{name}"),
            ("redis_setup_type", "standalone"),
            ("role", "standalone"),
        ],
        fields: &[(LABELS, "metadata.labels")],
        ..SERVERS
    }],
};

pub(super) const REPLICATION: Declaration = Declaration {
    operator: OPERATOR,
    group: GROUP,
    kind: "RedisReplication",
    summary: Summary {
        members: "`spec.clusterSize` and `spec.sentinel.size`",
        ..SUMMARY
    },
    parts: &[
        Part {
            selector: &[
                ("app", "{name}"),
                ("redis_setup_type", "replication"),
                ("role", "replication"),
            ],
            budget: &[(
                &[On("spec.pdb.enabled")],
                Budget {
                    name: "{name}-replication",
                    ..MAJORITY
                },
            )],
            tolerance: &[
                (
                    &[Test(has_sentinels)],
                    Tolerance::Failover("the sentinels make a replica the master"),
                ),
                (
                    OTHERWISE,
                    Tolerance::Unknown(
                        "the input has no sentinels that make a replica the master",
                        "set spec.sentinel, or check the RedisSentinel together with it",
                    ),
                ),
            ],
            ..SERVERS
        },
        Part {
            at: "spec.sentinel",
            only_if: &[Set("spec.sentinel"), Several],
            name: "{name}-s",
            members: Members::new(&["spec.sentinel.size"], 0),
            selector: &[
                ("app", "{name}-s"),
                ("redis_setup_type", "sentinel"),
                ("role", "sentinel"),
            ],
            fields: &[
                (LABELS, "metadata.labels"),
                (AFFINITY, "spec.sentinel.affinity"),
                (SPREAD, "spec.sentinel.topologySpreadConstraints"),
                (NODE_SELECTOR, "spec.sentinel.nodeSelector"),
            ],
            update: &[(ALWAYS, Update::Kubernetes(&[]))],
            finish: |place, set| need_quorum(place, set, "spec.sentinel.quorum"),
            also_reads: &["spec.sentinel.quorum"],
            ..SENTINELS
        },
    ],
};

pub(super) const SENTINEL: Declaration = Declaration {
    operator: OPERATOR,
    group: GROUP,
    kind: "RedisSentinel",
    summary: Summary {
        storage: "not needed",
        ..SUMMARY
    },
    parts: &[Part {
        name: "{name}-sentinel",
        selector: &[
            ("app", "{name}-sentinel"),
            ("redis_setup_type", "sentinel"),
            ("role", "sentinel"),
        ],
        budget: &[(
            &[On("spec.pdb.enabled")],
            Budget {
                name: "{name}-sentinel",
                ..MAJORITY
            },
        )],
        finish: |place, set| need_quorum(place, set, "spec.redisSentinelConfig.quorum"),
        also_reads: &["spec.redisSentinelConfig.quorum"],
        ..SENTINELS
    }],
};

pub(super) const CLUSTER: Declaration = Declaration {
    operator: OPERATOR,
    group: GROUP,
    kind: "RedisCluster",
    summary: Summary {
        members: "`spec.clusterSize`, or `replicas` of `spec.redisLeader` and `spec.redisFollower`",
        budget: "only with their `pdb.enabled`; a majority stays available",
        storage: "**the container**, unless `spec.storage` and `spec.persistenceEnabled` are set",
        ..SUMMARY
    },
    parts: &[
        Part {
            at: "spec.redisLeader",
            name: "{name}-leader",
            runs: ("redis-cluster", &[]),
            members: Members::new(&[SIZE, "spec.redisLeader.replicas"], 3),
            selector: &[
                ("app", "{name}-leader"),
                ("redis_setup_type", "cluster"),
                ("role", "leader"),
            ],
            fields: &[
                (LABELS, "metadata.labels"),
                (AFFINITY, "spec.redisLeader.affinity"),
                (SPREAD, "spec.redisLeader.topologySpreadConstraints"),
                (NODE_SELECTOR, "spec.redisLeader.nodeSelector"),
            ],
            budget: &[(
                &[On("spec.redisLeader.pdb.enabled")],
                Budget {
                    name: "{name}-leader",
                    max_unavailable: Some("spec.redisLeader.pdb.maxUnavailable"),
                    min_available: Some("spec.redisLeader.pdb.minAvailable"),
                    ..MAJORITY
                },
            )],
            tolerance: &[],
            finish: need_followers,
            ..SHARDS
        },
        Part {
            at: "spec.redisFollower",
            only_if: &[Test(|place| Ok(place.members > 0))],
            name: "{name}-follower",
            members: Members::new(&[SIZE, "spec.redisFollower.replicas"], 3),
            selector: &[
                ("app", "{name}-follower"),
                ("redis_setup_type", "cluster"),
                ("role", "follower"),
            ],
            fields: &[
                (LABELS, "metadata.labels"),
                (AFFINITY, "spec.redisFollower.affinity"),
                (SPREAD, "spec.redisFollower.topologySpreadConstraints"),
                (NODE_SELECTOR, "spec.redisFollower.nodeSelector"),
            ],
            budget: &[(
                &[On("spec.redisFollower.pdb.enabled")],
                Budget {
                    name: "{name}-follower",
                    max_unavailable: Some("spec.redisFollower.pdb.maxUnavailable"),
                    min_available: Some("spec.redisFollower.pdb.minAvailable"),
                    ..MAJORITY
                },
            )],
            tolerance: &[(ALWAYS, Tolerance::Copies(2, PAIRS))],
            ..SHARDS
        },
    ],
};

const PAIRS: &str =
    "a leader and its follower are on different nodes, and are not evicted together";

const MAJORITY: Budget = Budget {
    default: Limit::MajorityOf(SIZE),
    max_unavailable: Some("spec.pdb.maxUnavailable"),
    min_available: Some("spec.pdb.minAvailable"),
    ..BUDGET
};

const SERVERS: Part = Part {
    runs: ("redis", &[]),
    members: Members::new(&[SIZE], 3),
    fields: &[
        (LABELS, "metadata.labels"),
        (AFFINITY, "spec.affinity"),
        (SPREAD, "spec.topologySpreadConstraints"),
        (NODE_SELECTOR, "spec.nodeSelector"),
    ],
    storage: &[
        (&[Set("spec.storage")], Storage::Claim("spec.storage")),
        (
            OTHERWISE,
            Storage::MayBeLost(
                "spec.storage",
                "unless it is a cache, set spec.storage.volumeClaimTemplate",
            ),
        ),
    ],
    update: &[(
        ALWAYS,
        Update::Kubernetes(&[(
            "spec.updateStrategy",
            "spec.kubernetesConfig.updateStrategy",
        )]),
    )],
    shows: OPERATED,
    rules: &[
        (
            &[Several],
            Then::ReadyTooEarly(
                &[],
                "the default probe only sends PING, so set a readinessProbe that waits for the replication",
            ),
        ),
        (
            &[Mentions(
                "spec.redisConfig.dynamicConfig",
                &["save", "appendonly", "min-replicas"],
            )],
            Then::Unread(&[Data, Tolerated]),
        ),
    ],
    unread: &[
        ("spec.readinessProbe.exec", &[Readiness]),
        ("spec.redisConfig.additionalRedisConfig", &[Tolerated]),
    ],
    ..PART
};

const SENTINELS: Part = Part {
    runs: ("redis-sentinel", &[]),
    storage: &[(
        ALWAYS,
        Storage::NotNeeded("a new sentinel gets its configuration from the operator"),
    )],
    rules: &[],
    unread: &[],
    ..SERVERS
};

const SHARDS: Part = Part {
    labels: &[("cluster", "{name}")],
    storage: &[
        (
            &[Set("spec.storage"), On("spec.persistenceEnabled")],
            Storage::Claim("spec.storage"),
        ),
        (
            OTHERWISE,
            Storage::MayBeLost(
                "spec.persistenceEnabled",
                "unless it is a cache, set spec.persistenceEnabled to true, and set spec.storage.volumeClaimTemplate",
            ),
        ),
    ],
    unread: &[
        ("spec.redisLeader.readinessProbe.exec", &[Readiness]),
        ("spec.redisFollower.readinessProbe.exec", &[Readiness]),
    ],
    ..SERVERS
};

fn has_sentinels(place: &Place<'_>) -> Result<bool, FieldError> {
    let name = place.resource.text_at("metadata.name")?;
    let mut sentinels = place.neighbours("RedisSentinel");
    Ok(place.dig("spec.sentinel.size")?.int32()? > Some(0)
        || sentinels.any(|it| it["spec"]["redisSentinelConfig"]["redisReplicationName"] == name))
}

/// States that a failover needs the number of sentinels in `field`, if that is more than their majority.
fn need_quorum(
    place: &Place<'_>,
    set: Created,
    field: &'static str,
) -> Result<Created, FieldError> {
    let field = place.dig(field)?;
    let quorum = field
        .string()?
        .and_then(|text| text.parse::<i32>().ok())
        .map_or(2, i64::from);
    let majority = policy::quorum::majority(place.members);
    if quorum <= majority {
        return Ok(set);
    }
    let reason = format!("a failover needs {quorum} sentinels");
    let statement = Statement::number(Tolerated, (place.members - quorum).max(0), reason);
    Ok(set.state(
        statement
            .improved_by(format!("set {} to {majority}", field.path()))
            .at(field.path()),
    ))
}

/// States that the keys of a leader are unavailable without it, unless it has a follower elsewhere.
fn need_followers(place: &Place<'_>, set: Created) -> Result<Created, FieldError> {
    let own = place.dig("spec.redisFollower.replicas")?;
    let followers = own
        .int32()?
        .or(place.dig(SIZE)?.int32()?)
        .map_or(0, i64::from);
    if followers < place.members {
        let statement = Statement::number(
            Tolerated,
            0,
            "a leader has no follower that takes over its keys",
        );
        let fix = format!("set {} to {}", own.path(), place.members);
        return Ok(set.state(statement.improved_by(fix).at(own.path())));
    }

    let statement = Statement::number(Tolerated, 1, "each leader has a follower");
    let unknown = Statement::unknown(PerZone, "a leader and its follower may share a zone", "");
    Ok(set
        .state(statement.assuming(PAIRS))
        .state(unknown.at(Path::fields("spec.redisFollower"))))
}
