//! The RabbitMQ Cluster Operator, read from `internal/resource/statefulset.go` and `configmap.go`.

use serde_json::json;
use workload::edit::Edit;

use super::prelude::*;

const STORAGE: &str = "spec.persistence.storage";
const CLAIMS: &str = "spec.override.statefulSet.spec.volumeClaimTemplates";
const START_ORDER: &str = "spec.override.statefulSet.spec.podManagementPolicy";
const CONTAINERS: &str = "spec.override.statefulSet.spec.template.spec.containers";
const VOLUMES: &str = "spec.override.statefulSet.spec.template.spec.volumes";
const CONFIG: &str = "spec.rabbitmq.additionalConfig";

pub(super) const CLUSTER: Declaration = Declaration {
    operator: Operator {
        name: "RabbitMQ Cluster Operator",
        repository: "https://github.com/rabbitmq/cluster-operator",
        version: "06cda8e8",
    },
    group: "rabbitmq.com",
    kind: "RabbitmqCluster",
    summary: Summary {
        members: "`spec.replicas`",
        budget: "**none**",
        apart: "**none**",
        storage: "a claim, unless `spec.persistence.storage` is 0",
    },
    parts: &[Part {
        name: "{name}-server",
        runs: ("rabbitmq", &[]),
        members: Members::new(
            &["spec.replicas", "spec.override.statefulSet.spec.replicas"],
            1,
        ),
        selector: &[("app.kubernetes.io/name", "{name}")],
        labels: &[
            ("app.kubernetes.io/component", "rabbitmq"),
            ("app.kubernetes.io/part-of", "rabbitmq"),
        ],
        fields: &[
            (AFFINITY, "spec.affinity"),
            (
                AFFINITY,
                "spec.override.statefulSet.spec.template.spec.affinity",
            ),
            (
                LABELS,
                "spec.override.statefulSet.spec.template.metadata.labels",
            ),
            (
                NODE_SELECTOR,
                "spec.override.statefulSet.spec.template.spec.nodeSelector",
            ),
            ("spec.podManagementPolicy", START_ORDER),
        ],
        storage: &[
            // The operator then ignores the claims of the override, too.
            (
                &[Zero(STORAGE)],
                Storage::Lost(
                    STORAGE,
                    "set spec.persistence.storage to the size of the volumes, such as 10Gi",
                ),
            ),
            (
                &[Mentions(VOLUMES, &["\"persistence\""])],
                Storage::Unknown(VOLUMES),
            ),
            (&[Unset(CLAIMS)], Storage::Claim(STORAGE)),
            (
                &[Mentions(CLAIMS, &["\"persistence\""])],
                Storage::Claim(CLAIMS),
            ),
            (OTHERWISE, Storage::Unknown(CLAIMS)),
        ],
        update: &[(
            ALWAYS,
            Update::Kubernetes(&[(
                "spec.updateStrategy",
                "spec.override.statefulSet.spec.updateStrategy",
            )]),
        )],
        shows: OPERATED,
        rules: &[
            // The CRD rejects a pod spec without a list of containers, so advice must not begin one.
            (
                &[Set("spec.override.statefulSet.spec.template.spec")],
                Then::Copy(&[(
                    SPREAD,
                    "spec.override.statefulSet.spec.template.spec.topologySpreadConstraints",
                )]),
            ),
            (
                &[
                    Mentions(
                        CONTAINERS,
                        &["\"command\"", "\"args\"", "MNESIA", "FORCE_BOOT"],
                    ),
                    Test(changes_server),
                ],
                Then::Unread(COMMAND),
            ),
            (
                &[
                    Mentions(CONTAINERS, &["readinessProbe", "startupProbe"]),
                    Test(changes_server),
                ],
                Then::Unread(PROBE),
            ),
            (
                &[Mentions(CONFIG, &["cluster_formation"])],
                Then::Unread(&[OneCluster, Rejoins]),
            ),
            (
                &[Mentions(
                    CONFIG,
                    &["= classic", "=classic", "initial_cluster_size"],
                )],
                Then::Unread(&[Tolerated]),
            ),
            (
                &[Mentions(
                    "spec.rabbitmq.advancedConfig",
                    &["cluster_formation", "cluster_nodes"],
                )],
                Then::Unread(&[OneCluster, Rejoins]),
            ),
            (
                &[Mentions("spec.rabbitmq.envConfig", &["MNESIA", "_DIR"])],
                Then::Unread(&[Data]),
            ),
        ],
        unread: &[(
            "spec.override.statefulSet.spec.selector",
            &[PerNode, PerZone, Evicted],
        )],
        finish: add_probe,
        ..PART
    }],
};

/// Returns whether the override sets more than the resources of the container of RabbitMQ.
fn changes_server(place: &Place<'_>) -> Result<bool, FieldError> {
    let containers = place.dig(CONTAINERS)?.items()?;
    let mut containers = containers.iter().filter_map(|it| it.value());
    let fields = ["command", "args", "env", "readinessProbe", "startupProbe"];
    Ok(containers
        .any(|it| it["name"] == "rabbitmq" && fields.iter().any(|field| !it[field].is_null())))
}

/// A node opens this port only after it has found its peers, which matters if the pods start in order.
fn add_probe(place: &Place<'_>, mut set: Created) -> Result<Created, FieldError> {
    set.object["spec"]["template"]["spec"]["containers"][0]["readinessProbe"] =
        json!({ "tcpSocket": { "port": 5672 } });

    let edit = Edit::remove(place.dig(START_ORDER)?.path());
    let text = format!(
        "remove {START_ORDER}; the field of an existing StatefulSet cannot change, so also run kubectl delete statefulset {} --cascade=orphan",
        place.fill("{name}-server")?
    );
    Ok(set.advise(&[START_DEADLOCK], edit, text))
}
