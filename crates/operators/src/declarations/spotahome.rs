//! The Redis operator of Spotahome, read from `operator/redisfailover/service` and `api/redisfailover/v1`.

use super::prelude::*;

/// The number of Redis servers lowers both budgets, also that of the sentinels.
const FEW_SERVERS: When = Is("spec.redis.replicas", &["1", "2"]);
const CLAIM: &str = "spec.redis.storage.persistentVolumeClaim";

pub(super) const FAILOVER: Declaration = Declaration {
    operator: Operator {
        name: "Spotahome Redis Operator",
        repository: "https://github.com/spotahome/redis-operator",
        version: "632aa3da",
    },
    group: "databases.spotahome.com",
    kind: "RedisFailover",
    summary: Summary {
        members: "`spec.redis.replicas` and `spec.sentinel.replicas`",
        budget: "2 pods of each stay available; 1 if there are at most 2 Redis servers",
        apart: "preferred",
        storage: "**`emptyDir`**, unless `spec.redis.storage` has a claim",
    },
    parts: &[SERVERS, SENTINELS],
};

const SERVER_BUDGET: Budget = Budget {
    name: "rfr-{name}",
    default: Limit::MinAvailable(2),
    instead: "set spec.redis.replicas to 3, or set spec.redis.disablePodDisruptionBudget to true and delete the budget",
    ..BUDGET
};

const SERVERS: Part = Part {
    at: "spec.redis",
    name: "rfr-{name}",
    runs: ("redis", &[]),
    members: Members::new(&["spec.redis.replicas"], 3).at_least(1),
    selector: &[
        ("app.kubernetes.io/name", "{name}"),
        ("app.kubernetes.io/component", "redis"),
        ("app.kubernetes.io/part-of", "redis-failover"),
    ],
    labels: &[("redisfailovers.databases.spotahome.com/name", "{name}")],
    fields: &[
        (AFFINITY, "spec.redis.affinity"),
        (SPREAD, "spec.redis.topologySpreadConstraints"),
        (NODE_SELECTOR, "spec.redis.nodeSelector"),
    ],
    apart: &[(&[Unset("spec.redis.affinity")], Apart::Preferred)],
    budget: &[
        (
            &[NotOn("spec.redis.disablePodDisruptionBudget"), FEW_SERVERS],
            Budget {
                default: Limit::MinAvailable(1),
                ..SERVER_BUDGET
            },
        ),
        (
            &[NotOn("spec.redis.disablePodDisruptionBudget")],
            SERVER_BUDGET,
        ),
    ],
    storage: &[
        (&[Set(CLAIM)], Storage::Claim(CLAIM)),
        (
            OTHERWISE,
            Storage::MayBeLost(
                CLAIM,
                "unless it is a cache, set spec.redis.storage.persistentVolumeClaim",
            ),
        ),
    ],
    update: &[(ALWAYS, Update::InTurn)],
    tolerance: &[(
        ALWAYS,
        Tolerance::Failover("the sentinels make a replica the master"),
    )],
    shows: OPERATED,
    rules: &[
        (
            &[Unset("spec.labelWhitelist")],
            Then::Copy(&[(LABELS, "metadata.labels")]),
        ),
        (
            &[Mentions("spec.redis.customConfig", &["save", "dir "])],
            Then::Unread(&[Data]),
        ),
        (
            &[Mentions(
                "spec.redis.customConfig",
                &["min-replicas", "min-slaves", "-priority"],
            )],
            Then::Unread(&[Tolerated]),
        ),
    ],
    unread: &[
        ("spec.redis.command", COMMAND),
        ("spec.redis.customReadinessProbe", PROBE),
        ("spec.bootstrapNode", &[OneCluster, Tolerated]),
    ],
    also_reads: &["spec.redis"],
    ..PART
};

const SENTINEL_BUDGET: Budget = Budget {
    name: "rfs-{name}",
    instead: "run 3 Redis servers and 3 sentinels; or set spec.sentinel.disablePodDisruptionBudget to true, and replace the budget by your own",
    ..SERVER_BUDGET
};

/// They are a Deployment.
const SENTINELS: Part = Part {
    at: "spec.sentinel",
    only_if: &[Test(|place| {
        Ok(place.dig("spec.bootstrapNode")?.is_absent()
            || place.dig("spec.bootstrapNode.allowSentinels")?.boolean()? == Some(true))
    })],
    name: "rfs-{name}",
    runs: ("redis-sentinel", &[]),
    members: Members::new(&["spec.sentinel.replicas"], 3).at_least(1),
    selector: &[
        ("app.kubernetes.io/name", "{name}"),
        ("app.kubernetes.io/component", "sentinel"),
        ("app.kubernetes.io/part-of", "redis-failover"),
    ],
    fields: &[
        (AFFINITY, "spec.sentinel.affinity"),
        (SPREAD, "spec.sentinel.topologySpreadConstraints"),
        (NODE_SELECTOR, "spec.sentinel.nodeSelector"),
    ],
    apart: &[(&[Unset("spec.sentinel.affinity")], Apart::Preferred)],
    budget: &[
        (
            &[
                NotOn("spec.sentinel.disablePodDisruptionBudget"),
                FEW_SERVERS,
            ],
            Budget {
                default: Limit::MinAvailable(1),
                ..SENTINEL_BUDGET
            },
        ),
        (
            &[NotOn("spec.sentinel.disablePodDisruptionBudget")],
            SENTINEL_BUDGET,
        ),
    ],
    storage: &[(
        ALWAYS,
        Storage::NotNeeded("a new sentinel gets its configuration from the operator"),
    )],
    update: &[(ALWAYS, Update::Kubernetes(&[]))],
    tolerance: &[],
    rules: &[
        (
            &[Unset("spec.labelWhitelist")],
            Then::Copy(&[(LABELS, "metadata.labels")]),
        ),
        (
            &[Mentions("spec.sentinel.customConfig", &["quorum"])],
            Then::Unread(&[Tolerated]),
        ),
    ],
    unread: &[
        ("spec.sentinel.command", COMMAND),
        ("spec.sentinel.customReadinessProbe", PROBE),
    ],
    also_reads: &["spec.sentinel"],
    ..SERVERS
};
