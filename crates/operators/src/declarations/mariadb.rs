//! The MariaDB operator, read from `internal/controller/mariadb_controller.go`, `pkg/builder`, `api/v1alpha1/base_types.go` and its webhook.

use super::prelude::*;

const GALERA: &str = "spec.galera.enabled";
const REPLICATION: &str = "spec.replication.enabled";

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
        storage: "a claim, unless `spec.storage.ephemeral` is set",
    },
    parts: &[
        Part {
            only_if: &[On(GALERA)],
            runs: ("mariadb-galera", &[]),
            ..SERVERS
        },
        Part {
            only_if: &[NotOn(GALERA)],
            tolerance: &[(
                ALWAYS,
                Tolerance::Failover("the operator makes a replica the primary"),
            )],
            ..SERVERS
        },
    ],
};

const HALF: Budget = Budget {
    default: Limit::MinAvailablePercent(50),
    max_unavailable: Some("spec.podDisruptionBudget.maxUnavailable"),
    min_available: Some("spec.podDisruptionBudget.minAvailable"),
    is_never_updated: true,
    ..BUDGET
};

const SERVERS: Part = Part {
    runs: ("mariadb", &[]),
    selector: &[
        ("app.kubernetes.io/name", "mariadb"),
        ("app.kubernetes.io/instance", "{name}"),
    ],
    fields: &[
        (LABELS, "spec.inheritMetadata.labels"),
        (LABELS, "spec.podMetadata.labels"),
        (ANTI_AFFINITY, "spec.affinity.podAntiAffinity"),
        (NODE_AFFINITY, "spec.affinity.nodeAffinity"),
        (SPREAD, "spec.topologySpreadConstraints"),
        (NODE_SELECTOR, "spec.nodeSelector"),
    ],
    apart: &[(
        &[
            On("spec.affinity.antiAffinityEnabled"),
            Unset("spec.affinity.podAntiAffinity"),
        ],
        Apart::Required,
    )],
    budget: &[
        (&[On(GALERA)], HALF),
        (&[On(REPLICATION)], HALF),
        (&[Set("spec.podDisruptionBudget")], HALF),
    ],
    storage: &[
        (
            &[On("spec.storage.ephemeral")],
            Storage::Lost(
                "spec.storage.ephemeral",
                "remove spec.storage.ephemeral, and set spec.storage.size",
            ),
        ),
        (
            &[Mentions("spec.myCnf", &["datadir"])],
            Storage::Unknown("spec.myCnf"),
        ),
        (
            &[Mentions("spec.volumeMounts", &["/var/lib/mysql"])],
            Storage::Unknown("spec.volumeMounts"),
        ),
        (OTHERWISE, Storage::Claim("spec.storage")),
    ],
    update: &[
        (
            &[Is("spec.updateStrategy.type", &["RollingUpdate"])],
            Update::Kubernetes(&[(
                "spec.updateStrategy.rollingUpdate",
                "spec.updateStrategy.rollingUpdate",
            )]),
        ),
        (
            &[Is("spec.updateStrategy.type", &["OnDelete", "Never"])],
            Update::ByHand,
        ),
        (OTHERWISE, Update::InTurn),
    ],
    shows: OPERATED,
    rules: &[
        // The webhook denies a change of this switch as soon as `spec.affinity` exists. A term can always be added.
        (
            &[Unset("spec.affinity")],
            Then::Advise(
                &[NO_ANTI_AFFINITY],
                "spec.affinity.antiAffinityEnabled",
                "true",
            ),
        ),
        (
            &[Off("spec.galera.recovery.enabled"), On(GALERA)],
            Then::AtRisk(
                Restarts,
                "after all members have stopped, a person must choose the one that starts first",
                "set spec.galera.recovery.enabled to true",
            ),
        ),
        (
            &[Off("spec.galera.primary.autoFailover"), On(GALERA)],
            Then::AtRisk(
                Tolerated,
                "the primary Service stays with a member that has failed",
                "set spec.galera.primary.autoFailover to true",
            ),
        ),
        (
            &[
                Off("spec.replication.primary.autoFailover"),
                On(REPLICATION),
            ],
            Then::AtRisk(
                Tolerated,
                "a person must choose a new primary",
                "set spec.replication.primary.autoFailover to true",
            ),
        ),
        (
            &[
                Set("spec.replicas"),
                Several,
                NotOn(GALERA),
                NotOn(REPLICATION),
            ],
            Then::Refused(
                "several replicas need replication or Galera",
                "set spec.replication.enabled or spec.galera.enabled to true",
            ),
        ),
        (
            &[Mentions("spec.galera.providerOptions", &["pc."])],
            Then::Unread(&[Tolerated, Restarts]),
        ),
        (
            &[Mentions(
                "spec.myCnf",
                &["pc.weight", "pc.ignore", "wsrep_cluster_address"],
            )],
            Then::Unread(&[Tolerated, OneCluster]),
        ),
        (
            &[Mentions("spec.args", &["--datadir", "--wsrep"])],
            Then::Unread(COMMAND),
        ),
        (
            &[Mentions(
                "spec.readinessProbe",
                &["exec", "httpGet", "tcpSocket"],
            )],
            Then::Unread(PROBE),
        ),
    ],
    unread: &[
        ("spec.command", COMMAND),
        ("spec.suspend", &[Tolerated, Updated, Rejoins, Restarts]),
        ("spec.multiCluster.enabled", &[OneCluster]),
        ("spec.replication.standaloneProbes", &[Readiness]),
        (
            "spec.galera.recovery.forceClusterBootstrapInPod",
            &[Restarts],
        ),
    ],
    ..PART
};
