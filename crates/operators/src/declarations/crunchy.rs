//! The PostgreSQL operator of Crunchy Data, and that of Percona, which is built on it. Both are read from
//! `internal/controller/postgrescluster`.
//!
//! Each pod has a StatefulSet with a random name. One StatefulSet stands for all pods of an instance set.

use super::patroni;
use super::prelude::*;

const CLUSTER_LABEL: (&str, &str) = ("postgres-operator.crunchydata.com/cluster", "{name}");
const DATA_LABEL: (&str, &str) = ("postgres-operator.crunchydata.com/data", "postgres");
const PATRONI: &str = "spec.patroni.dynamicConfiguration";
const UNATTENDED: &[policy::Fact] = &[Updated, Restarts];

const SUMMARY: Summary = Summary {
    members: "`spec.instances[].replicas`",
    budget: "one pod of each instance set stays available; no PDB for a set of one",
    apart: "preferred",
    storage: "a PVC",
};

#[rustfmt::skip]
pub(super) const CLUSTER: Declaration = Declaration {
    operator: Operator {
        name: "Crunchy Postgres Operator",
        repository: "https://github.com/CrunchyData/postgres-operator",
        version: "0fbac3062",
    },
    group: "postgres-operator.crunchydata.com",
    kind: "PostgresCluster",
    summary: SUMMARY,
    parts: &[Part {
        only_if: &[NotOn("spec.shutdown"), Lacks("PerconaPGCluster", "{name}")],
        apart: &[(&[NotOn("spec.disableDefaultPodScheduling")], Apart::Preferred)],
        unread: &[("spec.paused", UNATTENDED)],
        ..INSTANCES
    }, POOLER],
};

#[rustfmt::skip]
pub(super) const PERCONA: Declaration = Declaration {
    operator: Operator {
        name: "Percona Operator for PostgreSQL",
        repository: "https://github.com/percona/percona-postgresql-operator",
        version: "adafb34ff",
    },
    group: "pgv2.percona.com",
    kind: "PerconaPGCluster",
    summary: SUMMARY,
    parts: &[Part {
        only_if: &[NotOn("spec.pause")],
        labels: &[
            DATA_LABEL,
            ("app.kubernetes.io/name", "percona-postgresql"),
            ("app.kubernetes.io/part-of", "percona-postgresql"),
            ("app.kubernetes.io/instance", "{name}"),
            ("app.kubernetes.io/component", "pg"),
        ],
        apart: &[(ALWAYS, Apart::Preferred)],
        unread: &[("spec.unmanaged", UNATTENDED)],
        ..INSTANCES
    }, POOLER],
};

const ONE_STAYS: Budget = Budget {
    name: "{name}-set-{part}",
    default: Limit::MinAvailable(1),
    min_available: Some(".minAvailable"),
    ..BUDGET
};

#[rustfmt::skip]
const INSTANCES: Part = Part {
    at: "spec.instances[]",
    name: "{name}-{part}",
    label: set_name,
    runs: ("postgresql", &[]),
    members: Members::new(&[".replicas"], 1),
    selector: &[CLUSTER_LABEL, ("postgres-operator.crunchydata.com/instance-set", "{part}")],
    labels: &[DATA_LABEL],
    together: &[CLUSTER_LABEL, DATA_LABEL],
    fields: &[
        (LABELS, "spec.metadata.labels"),
        (LABELS, ".metadata.labels"),
        (AFFINITY, ".affinity"),
        (SPREAD, ".topologySpreadConstraints"),
    ],
    budget: &[(&[Test(has_budget)], ONE_STAYS)],
    storage: &[(ALWAYS, Storage::Claim(".dataVolumeClaimSpec"))],
    update: IN_TURN,
    tolerance: patroni::FAILOVER,
    shows: OPERATED,
    rules: &[(
        &[Mentions(PATRONI, &["synchronous_standby_names", "\"pause\":true"])],
        Then::Unread(&[Tolerated]),
    )],
    finish: |place, set| patroni::wait_for_replicas(set, &place.dig(PATRONI)?, place.total),
    ..PART
};

/// The pods of `PgBouncer`. Their budget can only block drains if the user sets its limit.
#[rustfmt::skip]
const POOLER: Part = Part {
    at: "spec.proxy.pgBouncer",
    only_if: &[Set(".minAvailable"), Test(has_budget), NotOn("spec.shutdown"), NotOn("spec.pause")],
    name: "{name}-pgbouncer",
    runs: ("pgbouncer", &[]),
    members: Members::new(&[".replicas"], 1),
    selector: &[CLUSTER_LABEL, ("postgres-operator.crunchydata.com/role", "pgbouncer")],
    fields: &[(AFFINITY, ".affinity"), (SPREAD, ".topologySpreadConstraints")],
    apart: &[(ALWAYS, Apart::Preferred)],
    budget: &[(ALWAYS, Budget { name: "{name}-pgbouncer", ..ONE_STAYS })],
    finish: |_, set| Ok(set.only_forwards()),
    ..PART
};

/// Returns the name of the instance set, or else its position.
fn set_name(place: &Place<'_>) -> Result<String, FieldError> {
    Ok(match place.part.text_at("name")? {
        "" => format!("{:02}", place.index),
        name => name.to_owned(),
    })
}

/// The operator creates no budget that would keep no pod.
fn has_budget(place: &Place<'_>) -> Result<bool, FieldError> {
    let own = place.part.get("minAvailable")?.value();
    Ok(own.map_or(place.members > 1, |own| *own != 0 && *own != "0%"))
}
