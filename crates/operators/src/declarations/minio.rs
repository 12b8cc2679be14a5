//! The MinIO Operator, read from `pkg/resources/statefulsets/minio-statefulset.go` and `pkg/apis/minio.min.io/v2/helper.go`.
//!
//! Each pool stores its own objects, so each is a system.

use policy::Statement;

use super::prelude::*;

const DRIVES: &str = ".volumesPerServer";

#[rustfmt::skip]
pub(super) const TENANT: Declaration = Declaration {
    operator: Operator {
        name: "MinIO Operator",
        repository: "https://github.com/minio/operator",
        version: "0ee2c254",
    },
    group: "minio.min.io",
    kind: "Tenant",
    summary: Summary {
        members: "`spec.pools[].servers`, with `volumesPerServer`",
        budget: "**none**",
        apart: "**none**",
        storage: "claims",
    },
    parts: &[Part {
        at: "spec.pools[]",
        name: "{name}-{part}",
        label: pool_name,
        runs: ("minio", &["server", "https://servers"]),
        members: Members::new(&[".servers"], 0),
        selector: &[("v1.min.io/tenant", "{name}"), ("v1.min.io/pool", "{part}")],
        placement: Some("."),
        fields: &[(LABELS, "spec.poolsMetadata.labels"), (LABELS, ".labels")],
        storage: &[(ALWAYS, Storage::Claim(".volumeClaimTemplate"))],
        update: BY_KUBERNETES,
        shows: OPERATED,
        rules: &[
            (
                &[Unset("spec.readiness"), Several],
                Then::ReadyTooEarly(&[], "set spec.readiness; the operator sets no probe"),
            ),
            (
                &[Mentions("spec.env", &["MINIO_STORAGE_CLASS", "MINIO_ERASURE_SET"])],
                Then::Unread(&[Tolerated]),
            ),
            (
                &[Is("spec.podManagementPolicy", &["OrderedReady"]), Set("spec.readiness")],
                Then::Unread(&[Restarts]),
            ),
        ],
        unread: &[("spec.readiness", &[Readiness])],
        finish: code_erasures,
        also_reads: &[DRIVES],
        ..PART
    }],
};

/// Returns the name of the pool, or else one from its position.
fn pool_name(place: &Place<'_>) -> Result<String, FieldError> {
    let name = place.part.string_at("name")?;
    Ok(name.map_or_else(|| format!("ss-{}", place.index), str::to_owned))
}

/// States how many servers may be missing while each erasure set still takes writes.
fn code_erasures(place: &Place<'_>, mut set: Created) -> Result<Created, FieldError> {
    // An even number of servers is usual.
    set.checks_count = true;
    let field = place.dig(DRIVES)?;
    let (servers, drives) = (place.members, field.int32()?.map_or(1, i64::from));
    if servers < 2 {
        return Ok(set);
    }
    if servers * drives < 4 {
        let reason = "a pool of several servers needs at least 4 volumes";
        return Ok(set.refused(
            field.path(),
            reason,
            format!("set {} to 2", field.path()),
            Vec::new(),
        ));
    }
    let Some(size) = set_size(servers, drives) else {
        return Ok(set.doubt(
            &[Tolerated],
            field.path(),
            "Quorate cannot divide the volumes into erasure sets",
        ));
    };

    // `DefaultParityBlocks` of MinIO. If half of a set is parity, a write needs one drive more.
    let parity = (size / 2).min(4);
    let spare = parity - i64::from(2 * parity == size);
    let per_server = (size / servers).max(1);
    let reason = format!(
        "a write needs {} of the {size} drives of an erasure set, and each server has {per_server} of them",
        size - spare
    );
    let tolerated = Statement::number(Tolerated, spare / per_server, reason)
        .assuming("the configuration of the tenant keeps the default parity")
        .improved_by("use a pool of 4 servers or more");

    // `updateServer` in `pkg/controller/main-controller.go`.
    let at_once = Statement::at_risk(
        Updated,
        "for a new image, the operator restarts all servers at once",
        "let clients retry for some seconds",
    );
    Ok(set.state(tolerated.at(field.path())).state(at_once))
}

/// Returns the number of drives in an erasure set: the largest that spreads evenly over the servers (`getSetIndexes` of MinIO).
fn set_size(servers: i64, drives: i64) -> Option<i64> {
    let is_even =
        |size: &i64| (servers * drives) % size == 0 && (servers % size == 0 || size % servers == 0);
    (2..=16).rev().find(is_even)
}
