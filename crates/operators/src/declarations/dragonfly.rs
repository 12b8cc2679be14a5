//! The Dragonfly operator, read from `internal/resources/resources.go` and `internal/controller/dragonfly_instance.go`.

use policy::Disruption::Drain;

use super::prelude::*;

const CLAIM: &str = "spec.snapshot.persistentVolumeClaimSpec";
const SHARED_CLAIM: &str = "spec.snapshot.existingPersistentVolumeClaimName";

#[rustfmt::skip]
pub(super) const DRAGONFLY: Declaration = Declaration {
    operator: Operator {
        name: "Dragonfly operator",
        repository: "https://github.com/dragonflydb/dragonfly-operator",
        version: "b28637d",
    },
    group: "dragonflydb.io",
    kind: "Dragonfly",
    summary: Summary {
        members: "`spec.replicas`",
        budget: "one eviction at a time; no PDB if there is one pod",
        apart: "**none**",
        storage: "**memory**, unless `spec.snapshot` has a PVC",
    },
    parts: &[Part {
        runs: ("dragonfly", &[]),
        members: Members::new(&["spec.replicas"], 0),
        selector: &[
            ("app", "{name}"),
            ("app.kubernetes.io/name", "dragonfly"),
            ("app.kubernetes.io/part-of", "dragonfly"),
        ],
        placement: Some("spec"),
        fields: &[(LABELS, "spec.labels"), (LABELS, "spec.podMetadata.labels")],
        budget: &[(
            &[Several],
            Budget {
                max_unavailable: Some("spec.pdb.maxUnavailable"),
                min_available: Some("spec.pdb.minAvailable"),
                ..BUDGET
            },
        )],
        storage: &[
            (&[Mentions("spec.args", &["--dir", "--dbfilename"])], Storage::Unknown("spec.args")),
            (&[Set(CLAIM)], Storage::Claim(CLAIM)),
            (&[Set(SHARED_CLAIM)], Storage::Unknown(SHARED_CLAIM)),
            // It can be a bucket.
            (&[Set("spec.snapshot.dir")], Storage::Unknown("spec.snapshot.dir")),
            (
                OTHERWISE,
                Storage::MayBeLost(
                    CLAIM,
                    "unless it is a cache, set spec.snapshot.persistentVolumeClaimSpec and spec.snapshot.cron",
                ),
            ),
        ],
        update: IN_TURN,
        tolerance: &[(ALWAYS, Tolerance::Failover("the operator makes a replica the master"))],
        shows: OPERATED,
        rules: &[
            (
                &[NotOn("spec.enableReplicationReadinessGate"), Several],
                Then::ReadyTooEarly(&[Drain], "set spec.enableReplicationReadinessGate to true"),
            ),
            // A container of this name replaces that of the operator.
            (&[Names("spec.additionalContainers", "dragonfly")], Then::Unread(COMMAND)),
            (&[Names("spec.additionalVolumes", "df")], Then::Unread(&[Data])),
        ],
        unread: &[
            ("spec.customReadinessProbeConfigMap", PROBE),
            ("spec.snapshot.enableOnMasterOnly", &[Restarts]),
        ],
        finish: admit_members,
        also_reads: &["spec.networkPolicyEnabled", "spec.snapshot.cron"],
        ..PART
    }],
};

fn admit_members(place: &Place<'_>, mut set: Created) -> Result<Created, FieldError> {
    set.admits_members = place.dig("spec.networkPolicyEnabled")?.boolean()? != Some(false);
    Ok(set)
}
