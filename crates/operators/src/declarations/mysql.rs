//! The `MySQL` Operator of Oracle, read from `cluster_objects.py` and `operator_cluster.py` in `mysqloperator/controller/innodbcluster`.

use workload::Path;
use workload::edit::{Edit, instruction};

use super::prelude::*;
use crate::created::REQUIRED_TERMS;

const CONTAINERS: &str = "spec.podSpec.containers";
const FOLDERS: &[&str] = &[
    "datadir",
    "innodb_data_home_dir",
    "innodb_log_group_home_dir",
];

#[rustfmt::skip]
pub(super) const CLUSTER: Declaration = Declaration {
    operator: Operator {
        name: "MySQL Operator",
        repository: "https://github.com/mysql/mysql-operator",
        version: "aec777a",
    },
    group: "mysql.oracle.com",
    kind: "InnoDBCluster",
    summary: Summary {
        members: "`spec.instances`",
        budget: "one eviction at a time",
        apart: "**none**",
        storage: "a PVC",
    },
    parts: &[Part {
        runs: ("mysql/community-server", &["--group-replication"]),
        members: Members::new(&["spec.instances"], 1),
        selector: &[
            ("component", "mysqld"),
            ("tier", "mysql"),
            ("mysql.oracle.com/cluster", "{name}"),
        ],
        labels: &[
            ("mysql.oracle.com/instance-type", "group-member"),
            ("app.kubernetes.io/name", "mysql-innodbcluster-mysql-server"),
            ("app.kubernetes.io/instance", "mysql-innodbcluster-{name}-mysql-server"),
            ("app.kubernetes.io/component", "database"),
            ("app.kubernetes.io/managed-by", "mysql-operator"),
            ("app.kubernetes.io/created-by", "mysql-operator"),
        ],
        placement: Some("spec.podSpec"),
        fields: &[(LABELS, "spec.podLabels")],
        budget: &[(ALWAYS, Budget { name: "{name}-pdb", ..BUDGET })],
        storage: &[
            (&[Mentions("spec.mycnf", FOLDERS)], Storage::Unknown("spec.mycnf")),
            (&[Names("spec.podSpec.volumes", "datadir")], Storage::Unknown("spec.podSpec.volumes")),
            (OTHERWISE, Storage::Claim("spec.datadirVolumeClaimTemplate")),
        ],
        update: BY_KUBERNETES,
        shows: OPERATED,
        rules: &[
            (&[Overrides(CONTAINERS, "mysql", &["command", "args"])], Then::Unread(COMMAND)),
            (&[Overrides(CONTAINERS, "mysql", &["readinessProbe"])], Then::Unread(PROBE)),
        ],
        unread: &[("spec.podSpec.nodeName", PLACEMENT)],
        finish: advise_term,
        ..PART
    }],
};

/// The operator has no handler for a change of `spec.podSpec`.
fn advise_term(_: &Place<'_>, set: Created) -> Result<Created, FieldError> {
    let Some(terms) = set.source(Path::fields(REQUIRED_TERMS)) else {
        return Ok(set);
    };
    let edit = Edit::append(terms, set.term(HOST));
    let text = instruction(&edit)
        + "; if the cluster exists, check that its StatefulSet gets the term, because the operator may not update it";
    Ok(set.advise(&[NO_ANTI_AFFINITY], edit, text))
}
