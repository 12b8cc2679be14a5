//! The Redis operator of Spotahome, read from `operator/redisfailover/service` and `api/redisfailover/v1`.

use super::prelude::*;

/// The number of Redis servers lowers both budgets, also that of the sentinels.
const FEW_SERVERS: When = Is("spec.redis.replicas", &["1", "2"]);
const HAS_BUDGET: When = NotOn(".disablePodDisruptionBudget");
const OWN_LABELS: (&[When], Then) = (
    &[Unset("spec.labelWhitelist")],
    Then::Copy(&[(LABELS, "metadata.labels")]),
);
const CLAIM: &str = ".storage.persistentVolumeClaim";

#[rustfmt::skip]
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
        storage: "**`emptyDir`**, unless `spec.redis.storage` has a PVC",
    },
    parts: &[SERVERS, SENTINELS],
};

const TWO_STAY: Budget = Budget {
    name: "rfr-{name}",
    default: Limit::MinAvailable(2),
    instead: "set spec.redis.replicas to 3, or set spec.redis.disablePodDisruptionBudget to true and delete the PDB",
    ..BUDGET
};

#[rustfmt::skip]
const SERVERS: Part = Part {
    at: "spec.redis",
    name: "rfr-{name}",
    label: |_| Ok("redis".into()),
    runs: ("redis", &[]),
    members: Members::new(&[".replicas"], 3).at_least(1),
    selector: &[
        ("app.kubernetes.io/name", "{name}"),
        ("app.kubernetes.io/component", "{part}"),
        ("app.kubernetes.io/part-of", "redis-failover"),
    ],
    labels: &[("redisfailovers.databases.spotahome.com/name", "{name}")],
    placement: Some("."),
    apart: &[(&[Unset(".affinity")], Apart::Preferred)],
    budget: &[
        (&[HAS_BUDGET, FEW_SERVERS], Budget { default: Limit::MinAvailable(1), ..TWO_STAY }),
        (&[HAS_BUDGET], TWO_STAY),
    ],
    storage: &[
        (&[Set(CLAIM)], Storage::Claim(CLAIM)),
        (
            OTHERWISE,
            Storage::MayBeLost(
                CLAIM,
                "unless it is a cache, set {at}.storage.persistentVolumeClaim",
            ),
        ),
    ],
    update: IN_TURN,
    tolerance: &[(ALWAYS, Tolerance::Failover("the sentinels make a replica the master"))],
    shows: OPERATED,
    rules: &[
        OWN_LABELS,
        (&[Mentions(".customConfig", &["save", "dir "])], Then::Unread(&[Data])),
        (
            &[Mentions(".customConfig", &["min-replicas", "min-slaves", "-priority"])],
            Then::Unread(&[Tolerated]),
        ),
    ],
    unread: &[
        (".command", COMMAND),
        (".customReadinessProbe", PROBE),
        ("spec.bootstrapNode", &[OneCluster, Tolerated]),
    ],
    also_reads: &["."],
    ..PART
};

const TWO_SENTINELS: Budget = Budget {
    name: "rfs-{name}",
    instead: "run 3 Redis servers and 3 sentinels; or set spec.sentinel.disablePodDisruptionBudget to true, and replace the PDB by your own",
    ..TWO_STAY
};

/// They are a Deployment.
#[rustfmt::skip]
const SENTINELS: Part = Part {
    at: "spec.sentinel",
    only_if: &[Test(has_sentinels)],
    name: "rfs-{name}",
    label: |_| Ok("sentinel".into()),
    runs: ("redis-sentinel", &[]),
    budget: &[
        (&[HAS_BUDGET, FEW_SERVERS], Budget { default: Limit::MinAvailable(1), ..TWO_SENTINELS }),
        (&[HAS_BUDGET], TWO_SENTINELS),
    ],
    storage: &[(
        ALWAYS,
        Storage::NotNeeded("a new sentinel gets its configuration from the operator"),
    )],
    update: BY_KUBERNETES,
    tolerance: &[],
    rules: &[OWN_LABELS, (&[Mentions(".customConfig", &["quorum"])], Then::Unread(&[Tolerated]))],
    ..SERVERS
};

fn has_sentinels(place: &Place<'_>) -> Result<bool, FieldError> {
    let bootstrap = place.dig("spec.bootstrapNode")?;
    Ok(bootstrap.is_absent() || bootstrap.boolean_at("allowSentinels")? == Some(true))
}
