//! The RabbitMQ Cluster Operator, read from `internal/resource/statefulset.go` and `configmap.go`.

use serde_json::json;
use workload::edit::Edit;

use super::prelude::*;
use crate::created::{ZONE, merge};
use crate::pod::named;

const STORAGE: &str = "spec.persistence.storage";
const CLAIMS: &str = ".volumeClaimTemplates";
const CONTAINERS: &str = ".template.spec.containers";
const CONFIG: &str = "spec.rabbitmq.additionalConfig";
const ERLANG: &str = "spec.rabbitmq.advancedConfig";
const VARIABLES: &str = "spec.rabbitmq.envConfig";
const PAUSED: &str = "metadata.labels[rabbitmq.com/pauseReconciliation]";
const NO_SPREAD: &str =
    "metadata.annotations[rabbitmq.com/disable-default-topology-spread-constraints]";

#[rustfmt::skip]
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
        storage: "a PVC, unless `spec.persistence.storage` is 0",
    },
    parts: &[SERVERS],
};

#[rustfmt::skip]
const SERVERS: Part = Part {
    at: "spec.override.statefulSet.spec",
    name: "{name}-server",
    runs: ("rabbitmq", &[]),
    members: Members::new(&["spec.replicas", ".replicas"], 1),
    selector: &[("app.kubernetes.io/name", "{name}")],
    labels: &[
        ("app.kubernetes.io/component", "rabbitmq"),
        ("app.kubernetes.io/part-of", "rabbitmq"),
    ],
    fields: &[
        (AFFINITY, "spec.affinity"),
        (AFFINITY, ".template.spec.affinity"),
        (LABELS, ".template.metadata.labels"),
        (NODE_SELECTOR, ".template.spec.nodeSelector"),
        (SCHEDULER, ".template.spec.schedulerName"),
        ("spec.podManagementPolicy", ".podManagementPolicy"),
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
            &[Names(".template.spec.volumes", "persistence")],
            Storage::Unknown(".template.spec.volumes"),
        ),
        (&[Test(covers_data)], Storage::Unknown(CONTAINERS)),
        (&[Unset(CLAIMS)], Storage::Claim(STORAGE)),
        (&[Names(CLAIMS, "persistence")], Storage::Claim(CLAIMS)),
        (OTHERWISE, Storage::Unknown(CLAIMS)),
    ],
    update: &[(ALWAYS, Update::Kubernetes(&[("spec.updateStrategy", ".updateStrategy")]))],
    shows: OPERATED,
    rules: &[
        // The CRD rejects a pod spec without a list of containers, so advice must not begin one.
        (
            &[Set(".template.spec")],
            Then::Copy(&[(SPREAD, ".template.spec.topologySpreadConstraints")]),
        ),
        (&[Overrides(CONTAINERS, "rabbitmq", &["command", "args"])], Then::Unread(COMMAND)),
        (
            &[Overrides(CONTAINERS, "rabbitmq", &["readinessProbe", "startupProbe"])],
            Then::Unread(PROBE),
        ),
        (&[Mentions(CONTAINERS, &["MNESIA", "FORCE_BOOT"])], Then::Unread(COMMAND)),
        (&[Mentions(CONFIG, &["cluster_formation"])], Then::Unread(&[OneCluster, Rejoins])),
        (
            &[Mentions(CONFIG, &["= classic", "=classic", "initial_cluster_size"])],
            Then::Unread(&[Tolerated]),
        ),
        (
            &[Mentions(ERLANG, &["cluster_formation", "cluster_nodes"])],
            Then::Unread(&[OneCluster, Rejoins]),
        ),
        (&[Mentions(VARIABLES, &["MNESIA", "_DIR"])], Then::Unread(&[Data])),
        (
            &[Mentions(VARIABLES, &["$(", "`"])],
            Then::Refused(
                "envConfig must not run a command",
                "replace $(…) and `…` by their values",
            ),
        ),
        (&[Is("spec.tls.disableNonTLSListeners", &["true"]), Unset("spec.tls.secretName")], Then::Unread(&[OneCluster])),
        (&[Is(PAUSED, &["true"])], Then::Unread(&[Updated])),
    ],
    unread: &[(".selector", &[PerNode, PerZone, Evicted]), (".template.spec.nodeName", PLACEMENT)],
    finish: complete_pods,
    ..PART
};

/// Returns whether the override mounts another volume than the claim at the data folder.
fn covers_data(place: &Place<'_>) -> Result<bool, FieldError> {
    let Some(server) = named(&place.dig(CONTAINERS)?, "rabbitmq")? else {
        return Ok(false);
    };
    for mount in server.items_at("volumeMounts")? {
        let is_on_data = mount
            .text_at("mountPath")?
            .starts_with("/var/lib/rabbitmq/mnesia");
        if is_on_data && mount.text_at("name")? != "persistence" {
            return Ok(true);
        }
    }
    Ok(false)
}

fn complete_pods(place: &Place<'_>, mut set: Created) -> Result<Created, FieldError> {
    // A node opens this port only after it has found its peers, which matters if the pods start in order.
    set.pod()["containers"][0]["readinessProbe"] = json!({ "tcpSocket": { "port": 5672 } });

    // A constraint about zones is merged into that of the operator, which has a selector.
    if place.dig(NO_SPREAD)?.string()? != Some("true") {
        let own = set.object["spec"]["selector"].clone();
        for constraint in set
            .constraints()
            .filter(|it| it.get("topologyKey").is_some_and(|key| key == ZONE))
        {
            let mut selector = own.clone();
            merge(
                &mut selector,
                constraint.remove("labelSelector").unwrap_or_default(),
            );
            constraint.insert("labelSelector".to_owned(), selector);
        }
    }

    let order = place.dig(".podManagementPolicy")?.path();
    let text = format!(
        "remove {order}; the field of an existing StatefulSet cannot change, so also run kubectl delete statefulset {} --cascade=orphan",
        place.fill("{name}-server")?
    );
    Ok(set.advise(&[START_DEADLOCK], Edit::remove(order), text))
}
