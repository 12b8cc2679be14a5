//! The MariaDB operator, read from `internal/controller/mariadb_controller.go`, `pkg/builder`, `api/v1alpha1/base_types.go` and its webhook.

use policy::quorum::majority;
use workload::int_or_percent::{IntOrPercent, Rounding};

use super::prelude::*;

const GALERA: &str = "spec.galera.enabled";
const REPLICATION: &str = "spec.replication.enabled";
const SWITCH: &str = "spec.affinity.antiAffinityEnabled";
const STRATEGY: &str = "spec.updateStrategy.type";
const ROLLING: &str = "spec.updateStrategy.rollingUpdate";
const EPHEMERAL: &str = "spec.storage.ephemeral";
const CONFIG_MAP: &str = "spec.myCnfConfigMapKeyRef";
const MAXSCALE: &str = "spec.maxScaleRef";
const HEALTHY_SIZE: &str = "spec.galera.recovery.minClusterSize";

#[rustfmt::skip]
pub(super) const MARIADB: Declaration = Declaration {
    operator: Operator {
        name: "MariaDB operator",
        repository: "https://github.com/mariadb-operator/mariadb-operator",
        version: "8970edf8",
    },
    group: "k8s.mariadb.com",
    kind: "MariaDB",
    summary: Summary {
        members: "`spec.replicas`",
        budget: "half of the pods stay available, with replication or Galera; never updated",
        apart: "only with `spec.affinity.antiAffinityEnabled`",
        storage: "a PVC, unless `spec.storage.ephemeral` is set",
    },
    parts: &[
        Part { only_if: &[On(GALERA)], runs: ("mariadb-galera", &[]), ..SERVERS },
        Part { only_if: &[NotOn(GALERA)], tolerance: FAILOVER, ..SERVERS },
    ],
};

const FAILOVER: Cases<Tolerance> = &[
    (
        &[Set(MAXSCALE)],
        Tolerance::Unknown(
            "MaxScale chooses a new primary, and Quorate does not read it",
            "check that its monitor has auto_failover",
        ),
    ),
    (
        OTHERWISE,
        Tolerance::Failover("the operator makes a replica the primary"),
    ),
];

const HALF: Budget = Budget {
    default: Limit::MinAvailablePercent(50),
    max_unavailable: Some("spec.podDisruptionBudget.maxUnavailable"),
    min_available: Some("spec.podDisruptionBudget.minAvailable"),
    is_never_updated: true,
    ..BUDGET
};

#[rustfmt::skip]
const SERVERS: Part = Part {
    runs: ("mariadb", &[]),
    selector: &[("app.kubernetes.io/name", "mariadb"), ("app.kubernetes.io/instance", "{name}")],
    fields: &[
        (LABELS, "spec.inheritMetadata.labels"),
        (LABELS, "spec.podMetadata.labels"),
        (ANTI_AFFINITY, "spec.affinity.podAntiAffinity"),
        (NODE_AFFINITY, "spec.affinity.nodeAffinity"),
        (SPREAD, "spec.topologySpreadConstraints"),
        (NODE_SELECTOR, "spec.nodeSelector"),
    ],
    apart: &[(&[On(SWITCH), Unset("spec.affinity.podAntiAffinity")], Apart::Required)],
    budget: &[
        (&[On(GALERA)], HALF),
        (&[On(REPLICATION)], HALF),
        (&[Set("spec.podDisruptionBudget")], HALF),
    ],
    storage: &[
        (
            &[On(EPHEMERAL)],
            Storage::Lost(EPHEMERAL, "remove spec.storage.ephemeral, and set spec.storage.size"),
        ),
        (&[Mentions("spec.myCnf", &["datadir"])], Storage::Unknown("spec.myCnf")),
        (&[Set(CONFIG_MAP), Unset("spec.myCnf")], Storage::Unknown(CONFIG_MAP)),
        (
            &[Mentions("spec.volumeMounts", &["/var/lib/mysql"])],
            Storage::Unknown("spec.volumeMounts"),
        ),
        (OTHERWISE, Storage::Claim("spec.storage")),
    ],
    update: &[
        (&[Is(STRATEGY, &["RollingUpdate"])], Update::Kubernetes(&[(ROLLING, ROLLING)])),
        (&[Is(STRATEGY, &["OnDelete", "Never"])], Update::ByHand),
        (OTHERWISE, Update::InTurn),
    ],
    shows: OPERATED,
    rules: &[
        // The webhook denies a change of this switch as soon as `spec.affinity` exists. A term can always be added.
        (&[Unset("spec.affinity")], Then::Advise(&[NO_ANTI_AFFINITY], SWITCH, "true")),
        // The switch is on by default only if `recovery` is absent as a whole.
        (
            &[NotOn("spec.galera.recovery.enabled"), Set("spec.galera.recovery"), On(GALERA)],
            NO_RECOVERY,
        ),
        (&[Set(HEALTHY_SIZE), On(GALERA), Test(recovers_too_early)], EARLY_RECOVERY),
        (&[Off("spec.galera.primary.autoFailover"), On(GALERA), Unset(MAXSCALE)], FIXED_SERVICE),
        (
            &[Off("spec.replication.primary.autoFailover"), On(REPLICATION), Unset(MAXSCALE)],
            NO_FAILOVER,
        ),
        (&[Set("spec.replicas"), Several, NotOn(GALERA), NotOn(REPLICATION)], UNRELATED_REPLICAS),
        (&[Set(CONFIG_MAP), Unset("spec.myCnf"), On(GALERA)], Then::Unread(&[OneCluster])),
        (
            &[Mentions("spec.galera.providerOptions", &["pc."])],
            Then::Unread(&[Tolerated, Restarts]),
        ),
        (
            &[Mentions("spec.myCnf", &["pc.weight", "pc.ignore", "wsrep_cluster_address"])],
            Then::Unread(&[Tolerated, OneCluster]),
        ),
        (&[Mentions("spec.args", &["--datadir", "--wsrep"])], Then::Unread(COMMAND)),
        (
            &[Mentions("spec.readinessProbe", &["exec", "httpGet", "tcpSocket"])],
            Then::Unread(PROBE),
        ),
    ],
    unread: &[
        ("spec.command", COMMAND),
        ("spec.suspend", &[Tolerated, Updated, Rejoins, Restarts]),
        ("spec.maintenance.enabled", &[OneCluster]),
        ("spec.multiCluster.enabled", &[OneCluster]),
        ("spec.replication.standaloneProbes", &[Readiness]),
        ("spec.galera.recovery.forceClusterBootstrapInPod", &[Restarts]),
    ],
    ..PART
};

const NO_RECOVERY: Then = Then::AtRisk(
    Restarts,
    "after all members have stopped, a person must choose the one that starts first",
    "set spec.galera.recovery.enabled to true",
);
const EARLY_RECOVERY: Then = Then::AtRisk(
    Tolerated,
    "if too few members are left, the operator restarts the healthy ones, too",
    "remove spec.galera.recovery.minClusterSize",
);
const FIXED_SERVICE: Then = Then::AtRisk(
    Tolerated,
    "the primary Service stays with a member that has failed",
    "set spec.galera.primary.autoFailover to true",
);
const NO_FAILOVER: Then = Then::AtRisk(
    Tolerated,
    "a person must choose a new primary",
    "set spec.replication.primary.autoFailover to true",
);
const UNRELATED_REPLICAS: Then = Then::Refused(
    "several replicas need replication or Galera",
    "set spec.replication.enabled or spec.galera.enabled to true",
);

/// Returns whether the operator takes a cluster that still has its majority for a broken one.
fn recovers_too_early(place: &Place<'_>) -> Result<bool, FieldError> {
    let size = IntOrPercent::read(&place.dig(HEALTHY_SIZE)?)?;
    Ok(size.is_some_and(|size| size.of(place.members, Rounding::Up) > majority(place.members)))
}
