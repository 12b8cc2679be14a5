//! The Redis operator of Opstree, read from `internal/k8sutils` and `internal/controller/redisreplication`.

use policy::Statement;

use super::prelude::*;
use crate::advice::Advice;

pub(super) const OPERATOR: Operator = Operator {
    name: "Opstree Redis Operator",
    repository: "https://github.com/OT-CONTAINER-KIT/redis-operator",
    version: "5dd04e17",
};
pub(super) const GROUP: &str = "redis.redis.opstreelabs.in";
pub(super) const SIZE: &str = "spec.clusterSize";
pub(super) const CLAIM: &str = "spec.storage.volumeClaimTemplate.spec";
pub(super) const CONFIG_MAP: &str = ".redisConfig.additionalRedisConfig";
const SUMMARY: Summary = Summary {
    members: "`spec.clusterSize`",
    budget: "only with `spec.pdb.enabled`; a majority stays available",
    apart: "**none**",
    storage: "**the container**, unless `spec.storage` has a claim",
};

#[rustfmt::skip]
pub(super) const STANDALONE: Declaration = Declaration {
    operator: OPERATOR,
    group: GROUP,
    kind: "Redis",
    summary: Summary { members: "one", budget: "**none**", ..SUMMARY },
    parts: &[Part {
        members: Members::new(&[], 1),
        selector: &[("app", "{name}"), ("redis_setup_type", "standalone"), ("role", "standalone")],
        placement: None,
        budget: &[],
        ..SERVERS
    }],
};

#[rustfmt::skip]
pub(super) const REPLICATION: Declaration = Declaration {
    operator: OPERATOR,
    group: GROUP,
    kind: "RedisReplication",
    summary: Summary { members: "`spec.clusterSize` and `spec.sentinel.size`", ..SUMMARY },
    parts: &[
        Part {
            label: |_| Ok("replication".into()),
            selector: &[("app", "{name}"), ("redis_setup_type", "{part}"), ("role", "{part}")],
            tolerance: FAILOVER,
            ..SERVERS
        },
        Part {
            at: "spec.sentinel",
            only_if: &[Set("."), Several],
            label: |_| Ok("s".into()),
            members: Members::new(&[".size"], 0),
            budget: &[],
            update: BY_KUBERNETES,
            finish: |place, set| need_quorum(place, set, ".quorum"),
            also_reads: &[".quorum"],
            ..SENTINELS
        },
    ],
};

#[rustfmt::skip]
pub(super) const SENTINEL: Declaration = Declaration {
    operator: OPERATOR,
    group: GROUP,
    kind: "RedisSentinel",
    summary: Summary { storage: "not needed", ..SUMMARY },
    parts: &[SENTINELS],
};

#[rustfmt::skip]
pub(super) const SERVERS: Part = Part {
    runs: ("redis", &[]),
    members: Members::new(&[SIZE], 3),
    placement: Some("."),
    fields: &[(LABELS, "metadata.labels")],
    budget: &[(&[On(".pdb.enabled"), Test(keeps_labels)], MAJORITY)],
    storage: &[
        (&[Set(CLAIM), Set(CONFIG_MAP)], Storage::Unknown(CONFIG_MAP)),
        (&[Set(CLAIM)], Storage::Claim("spec.storage")),
        (
            &[Mentions("spec.storage.volumeMount.mountPath", &["\"/data"])],
            Storage::Unknown("spec.storage"),
        ),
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
        Update::Kubernetes(&[("spec.updateStrategy", "spec.kubernetesConfig.updateStrategy")]),
    )],
    shows: OPERATED,
    rules: &[ONLY_PINGS, SETTINGS],
    unread: &[(".readinessProbe.exec", &[Readiness]), (CONFIG_MAP, &[Tolerated])],
    finish: relabel,
    ..PART
};

#[rustfmt::skip]
const SENTINELS: Part = Part {
    name: "{name}-{part}",
    label: |_| Ok("sentinel".into()),
    runs: ("redis-sentinel", &[]),
    selector: &[("app", "{name}-{part}"), ("redis_setup_type", "sentinel"), ("role", "sentinel")],
    storage: &[(
        ALWAYS,
        Storage::NotNeeded("a new sentinel gets its configuration from the operator"),
    )],
    rules: &[],
    unread: &[],
    finish: |place, set| need_quorum(place, set, "spec.redisSentinelConfig.quorum"),
    also_reads: &["spec.redisSentinelConfig.quorum"],
    ..SERVERS
};

const MAJORITY: Budget = Budget {
    name: "{name}-{part}",
    default: Limit::MajorityOf(SIZE),
    max_unavailable: Some(".pdb.maxUnavailable"),
    min_available: Some(".pdb.minAvailable"),
    ..BUDGET
};

const FAILOVER: Cases<Tolerance> = &[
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
];

pub(super) const ONLY_PINGS: (&[When], Then) = (
    &[Several],
    Then::ReadyTooEarly(
        &[],
        "the default probe only sends PING, so set a readinessProbe that waits for the replication",
    ),
);
pub(super) const SETTINGS: (&[When], Then) = (
    &[Mentions(
        "spec.redisConfig.dynamicConfig",
        &["save", "appendonly", "min-replicas"],
    )],
    Then::Unread(&[Data, Tolerated]),
);

/// Returns whether the pods have the labels that the budget of the operator selects.
fn keeps_labels(place: &Place<'_>) -> Result<bool, FieldError> {
    let (own, selector) = (place.dig("metadata.labels")?, place.selector()?);
    for key in ["app", "role"] {
        if own
            .entry(key)?
            .value()
            .is_some_and(|value| *value != selector[key])
        {
            return Ok(false);
        }
    }
    Ok(true)
}

/// The labels of the custom resource replace even those by which the StatefulSet selects its pods: `GetRedisLabels`.
pub(super) fn relabel(place: &Place<'_>, mut set: Created) -> Result<Created, FieldError> {
    let (own, mut selector) = (place.dig("metadata.labels")?, place.selector()?);
    for (key, value) in own.string_map()? {
        if let Some(label) = selector.get_mut(key) {
            *label = value.into();
        }
    }
    set.object["spec"]["selector"]["matchLabels"] = selector.clone();
    set.add_labels(selector.clone());

    if place.dig(".pdb.enabled")?.boolean()? == Some(true) && !keeps_labels(place)? {
        let text = "create a PodDisruptionBudget of your own; that of the operator selects no pods, because metadata.labels replaces their label app or role";
        set = set.with_advice(Advice::new(&[MISSING_BUDGET], own.path(), text));
    }
    Ok(set.with_peers(selector))
}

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
    let (set, field) = (relabel(place, set)?, place.dig(field)?);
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
