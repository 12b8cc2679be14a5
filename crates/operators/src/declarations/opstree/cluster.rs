//! The `RedisCluster` of Opstree's operator, read from `internal/k8sutils/redis-cluster.go`.

use policy::Statement;
use serde_json::json;
use workload::selector::{Answer, Labels, Selector};
use workload::{Node, Path};

use super::{CLAIM, CONFIG_MAP, GROUP, ONLY_PINGS, OPERATOR, SERVERS, SETTINGS, SIZE, relabel};
use crate::declarations::prelude::*;

const PAIRS: &str = "a leader and its follower are not evicted together";
const PERSISTS: &str = "spec.persistenceEnabled";
const KEEPS_STATE: &str = "spec.storage.nodeConfVolume";

#[rustfmt::skip]
pub(crate) const CLUSTER: Declaration = Declaration {
    operator: OPERATOR,
    group: GROUP,
    kind: "RedisCluster",
    summary: Summary {
        members: "`spec.clusterSize`, or `replicas` of `spec.redisLeader` and `spec.redisFollower`",
        budget: "only with their `pdb.enabled`; a majority stays available",
        apart: "**none**",
        storage: "**the container**, unless `spec.storage` and `spec.persistenceEnabled` are set",
    },
    parts: &[LEADERS, FOLLOWERS],
};

#[rustfmt::skip]
const LEADERS: Part = Part {
    at: "spec.redisLeader",
    name: "{name}-{part}",
    label: |_| Ok("leader".into()),
    runs: ("redis-cluster", &[]),
    members: Members::new(&[SIZE, ".replicas"], 3),
    selector: &[("app", "{name}-{part}"), ("redis_setup_type", "cluster"), ("role", "{part}")],
    labels: &[("cluster", "{name}")],
    storage: &[
        (&[Set(CLAIM), On(PERSISTS), Set(CONFIG_MAP)], Storage::Unknown(CONFIG_MAP)),
        (&[Set(CLAIM), On(PERSISTS)], Storage::Claim("spec.storage")),
        (
            OTHERWISE,
            Storage::MayBeLost(
                PERSISTS,
                "unless it is a cache, set spec.persistenceEnabled to true, and set spec.storage.volumeClaimTemplate",
            ),
        ),
    ],
    rules: &[ONLY_PINGS, SETTINGS, (&[NotOn(KEEPS_STATE), Several], FORGETS)],
    finish: need_followers,
    ..SERVERS
};

#[rustfmt::skip]
const FOLLOWERS: Part = Part {
    at: "spec.redisFollower",
    only_if: &[Test(|place| Ok(place.members > 0))],
    label: |_| Ok("follower".into()),
    runs: ("redis", &[]),
    tolerance: &[(ALWAYS, Tolerance::Copies(2, PAIRS))],
    finish: relabel,
    ..LEADERS
};

const FORGETS: Then = Then::AtRisk(
    Rejoins,
    "a new pod has lost nodes.conf, so it knows neither its slots nor the other members",
    "set spec.storage.nodeConfVolume to true, and set spec.storage.nodeConfVolumeClaimTemplate",
);

/// States that the keys of a leader are unavailable without it, unless it has a follower elsewhere.
fn need_followers(place: &Place<'_>, set: Created) -> Result<Created, FieldError> {
    let set = relabel(place, set)?;
    let own = place.dig("spec.redisFollower.replicas")?;
    let followers = own
        .int32()?
        .or(place.dig(SIZE)?.int32()?)
        .map_or(0, i64::from);
    if followers < place.members {
        let reason = "a leader has no follower that takes over its keys";
        let fix = format!("set {} to {}", own.path(), place.members);
        return Ok(set.tolerates(0, reason, fix, own.path()));
    }

    let statement = Statement::number(Tolerated, 1, "each leader has a follower");
    let unknown = Statement::unknown(PerZone, "a leader and its follower may share a zone", "");
    let mut set = set.state(statement.assuming(PAIRS));
    if !keeps_pairs_apart(place)? {
        let name = place.fill("{name}")?;
        let fix = format!(
            "let the required anti-affinity of leaders and followers select the label cluster: {name}"
        );
        let risk = Statement::at_risk(PerNode, "a leader and its follower may share a node", fix);
        set = set.state(risk.at(place.dig(".affinity")?.path()));
    }
    Ok(set.state(unknown.at(Path::fields("spec.redisFollower"))))
}

/// Returns whether a required term of one role selects the pods of the other one.
fn keeps_pairs_apart(place: &Place<'_>) -> Result<bool, FieldError> {
    let name = place.fill("{name}")?;
    for (part, other) in [
        ("spec.redisLeader", "follower"),
        ("spec.redisFollower", "leader"),
    ] {
        let labels = json!({ "app": format!("{name}-{other}"), "cluster": name, "redis_setup_type": "cluster", "role": other });
        let labels = Labels::new(&Node::root(&labels).string_map()?);
        let terms = "affinity.podAntiAffinity.requiredDuringSchedulingIgnoredDuringExecution";
        for term in place.dig(part)?.items_at(terms)? {
            if Selector::read(&term.get("labelSelector")?)?.matches(&labels) == Answer::Yes {
                return Ok(true);
            }
        }
    }
    Ok(false)
}
