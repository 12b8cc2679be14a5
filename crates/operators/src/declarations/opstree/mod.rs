//! The Redis operator of Opstree, read from `internal/k8sutils`. This file has its `Redis`, and what its other kinds share.

pub(super) mod cluster;
pub(super) mod replication;
pub(super) mod sentinel;

use super::prelude::*;

const OPERATOR: Operator = Operator {
    name: "Opstree Redis Operator",
    repository: "https://github.com/OT-CONTAINER-KIT/redis-operator",
    version: "5dd04e17",
};
const GROUP: &str = "redis.redis.opstreelabs.in";
const SIZE: &str = "spec.clusterSize";
const CLAIM: &str = "spec.storage.volumeClaimTemplate.spec.resources.requests";
const CONFIG_MAP: &str = ".redisConfig.additionalRedisConfig";
const SUMMARY: Summary = Summary {
    members: "`spec.clusterSize`",
    budget: "only with `spec.pdb.enabled`; a majority stays available",
    apart: "**none**",
    storage: "**the container**, unless `spec.storage` has a PVC",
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
const SERVERS: Part = Part {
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

const MAJORITY: Budget = Budget {
    name: "{name}-{part}",
    default: Limit::MajorityOf(SIZE),
    max_unavailable: Some(".pdb.maxUnavailable"),
    min_available: Some(".pdb.minAvailable"),
    ..BUDGET
};

const ONLY_PINGS: (&[When], Then) = (
    &[Several],
    Then::ReadyTooEarly(
        &[],
        "the default probe only sends PING, so set a readinessProbe that waits for the replication",
    ),
);
const SETTINGS: (&[When], Then) = (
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
fn relabel(place: &Place<'_>, mut set: Created) -> Result<Created, FieldError> {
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
        set = set.recommend(&[MISSING_BUDGET], own.path(), text);
    }
    Ok(set.with_peers(selector))
}
