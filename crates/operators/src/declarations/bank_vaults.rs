//! The Vault operator of Bank-Vaults, read from `pkg/controller/vault/vault_controller.go` and `pkg/apis/vault/v1alpha1/vault_types.go`.
//!
//! The members vote only with Raft. A sidecar unseals each of them.

use serde_json::{Value, json};

use super::prelude::*;

const RAFT: &str = "spec.config.storage.raft";
const HA_RAFT: &str = "spec.config.ha_storage.raft";
const CONTAINER: &str = "spec.vaultContainerSpec";
const TOPOLOGY_KEY: &str = "spec.podAntiAffinity";
const CLAIMS: &str = "spec.volumeClaimTemplates";
/// The other storages in `HAStorageTypes`.
#[rustfmt::skip]
const WITH_LOCK: [&str; 8] = ["dynamodb", "etcd", "gcs", "mysql", "oci", "postgresql", "spanner", "zookeeper"];
const MOUNTS: &str = "spec.volumeMounts";

#[rustfmt::skip]
pub(super) const VAULT: Declaration = Declaration {
    operator: Operator {
        name: "Bank-Vaults",
        repository: "https://github.com/bank-vaults/vault-operator",
        version: "76407678",
    },
    group: "vault.banzaicloud.com",
    kind: "Vault",
    summary: Summary {
        members: "`spec.size`",
        budget: "**none**",
        apart: "only with `spec.podAntiAffinity`",
        storage: "**the container**, unless a PVC is mounted or the storage is elsewhere",
    },
    parts: &[
        Part { only_if: &[Test(uses_raft)], ..SERVERS },
        Part { only_if: &[Unset(RAFT), Unset(HA_RAFT)], tolerance: STANDBYS, ..SERVERS },
    ],
};

const STANDBYS: Cases<Tolerance> = &[(
    ALWAYS,
    Tolerance::Failover("a standby takes the lock in the storage"),
)];

#[rustfmt::skip]
const SERVERS: Part = Part {
    runs: ("hashicorp/vault", &[]),
    members: Members::new(&["spec.size"], 1),
    selector: &[("app.kubernetes.io/name", "vault"), ("vault_cr", "{name}")],
    fields: &[
        (LABELS, "spec.vaultLabels"),
        (AFFINITY, "spec.affinity"),
        (NODE_SELECTOR, "spec.nodeSelector"),
    ],
    apart: &[(
        &[Unset("spec.affinity"), IsNot(TOPOLOGY_KEY, &[""])],
        Apart::RequiredOver(TOPOLOGY_KEY),
    )],
    storage: &[
        (
            &[Set("spec.config.storage.inmem")],
            Storage::Lost("spec.config.storage", "use another storage than inmem"),
        ),
        (
            &[Unset(RAFT), Unset("spec.config.storage.file")],
            Storage::NotNeeded("the data is in a storage outside the pods"),
        ),
        (&[Test(|place| is_mounted_from(place, CLAIMS))], Storage::Claim(CLAIMS)),
        (&[Test(|place| is_mounted_from(place, "spec.volumes"))], Storage::Unknown("spec.volumes")),
        (&[Mentions(CONTAINER, &["volumeMounts"])], Storage::Unknown(CONTAINER)),
        (
            &[Mentions("spec.vaultPodSpec", &["volumeMounts"])],
            Storage::Unknown("spec.vaultPodSpec"),
        ),
        (
            &[Mentions("spec.config.storage", &["${"]), Set(MOUNTS)],
            Storage::Unknown("spec.config.storage"),
        ),
        (
            OTHERWISE,
            Storage::Lost(
                CLAIMS,
                "add a PVC to spec.volumeClaimTemplates, and mount it at the path of the storage in spec.volumeMounts",
            ),
        ),
    ],
    update: BY_KUBERNETES,
    shows: OPERATED,
    rules: &[
        // `spec.affinity` replaces the two shorter fields.
        (&[Unset("spec.affinity")], Then::Copy(&[(NODE_AFFINITY, "spec.nodeAffinity")])),
        (
            &[Unset("spec.affinity"), Unset(TOPOLOGY_KEY)],
            Then::Advise(&[NO_ANTI_AFFINITY], TOPOLOGY_KEY, HOST),
        ),
        (
            &[Set("spec.vaultPodSpec")],
            Then::Copy(&[(SPREAD, "spec.vaultPodSpec.topologySpreadConstraints")]),
        ),
        (
            &[Set("spec.size"), Several, Test(lacks_lock)],
            Then::Refused(
                "several members need a storage with high availability",
                "use the storage raft, or set spec.size to 1",
            ),
        ),
        (&[Mentions(CONTAINER, &["\"command\"", "\"args\""])], Then::Unread(COMMAND)),
        (&[Mentions(CONTAINER, &["readinessProbe"])], Then::Unread(PROBE)),
    ],
    unread: &[
        ("spec.vaultPodSpec.affinity", PLACEMENT),
        ("spec.raftLeaderAddress", &[Running, OneCluster, Tolerated]),
    ],
    finish: add_variable,
    also_reads: &["spec.config", "spec.volumes"],
    ..PART
};

fn uses_raft(place: &Place<'_>) -> Result<bool, FieldError> {
    Ok(place.dig(RAFT)?.is_present() || place.dig(HA_RAFT)?.is_present())
}

/// Returns whether the storage has no lock by which the members choose the active one.
fn lacks_lock(place: &Place<'_>) -> Result<bool, FieldError> {
    let has_lock = |(kind, settings): (&String, &Value)| {
        let switch = &settings["ha_enabled"];
        kind == "raft"
            || kind == "consul"
            || WITH_LOCK.contains(&kind.as_str())
                && !(switch.is_null() || *switch == false || *switch == "false")
    };
    let storages = place.dig("spec.config.storage")?.object()?;
    Ok(place.dig("spec.config.ha_storage")?.is_absent()
        && !storages.into_iter().flatten().any(has_lock))
}

/// Returns whether the folder of the storage is on a volume in `list`. The deepest mount above the folder counts.
fn is_mounted_from(place: &Place<'_>, list: &'static str) -> Result<bool, FieldError> {
    let storage = place.dig("spec.config.storage")?;
    let folder = storage
        .string_at("raft.path")?
        .or(storage.string_at("file.path")?);
    let folder = format!("{}/", folder.unwrap_or_default());

    let mut above = Vec::new();
    for mount in place.dig(MOUNTS)?.items()? {
        let path = format!("{}/", mount.text_at("mountPath")?.trim_end_matches('/'));
        if folder.starts_with(&path) {
            above.push((path.len(), mount.text_at("name")?));
        }
    }
    let Some((_, name)) = above.into_iter().max() else {
        return Ok(false);
    };
    let volumes = place.dig(list)?.items()?;
    let mut volumes = volumes.iter().filter_map(|volume| volume.value());
    Ok(volumes.any(|it| {
        (it["name"] == name && it["emptyDir"].is_null()) || it["metadata"]["name"] == name
    }))
}

/// The catalogue tells the two kinds of Vault apart by their variables.
fn add_variable(place: &Place<'_>, mut set: Created) -> Result<Created, FieldError> {
    let variable = if uses_raft(place)? {
        json!({ "name": "VAULT_RAFT_NODE_ID", "value": "vault" })
    } else {
        json!({ "name": "VAULT_LOCAL_CONFIG", "value": "storage \"other\" {}" })
    };
    set.pod()["containers"][0]["env"] = json!([variable]);
    Ok(set)
}
