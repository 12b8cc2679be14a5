//! The operator of Percona for Galera: `pkg/apis/pxc/v1/pxc_types.go` and `pkg/pxc/statefulset.go`.

use policy::{Disruption, Fact, Statement};
use serde_json::json;
use workload::edit::Edit;
use workload::{FieldError, Node, Path};

use crate::created::{Created, count};
use crate::model::{Model, Operator, PLACEMENT, Summary};
use crate::neighbours::Neighbours;
use crate::percona::{CLUSTER, COMPONENT, Component, KEYS, OLD_KEYS, data, is_before, is_unsafe};

const ONE_CLUSTER: &str = "each member finds the others through their Service";
const READINESS: &str = "the operator's probe waits until the member is in the primary component";
const REJOINS: &str = "a new pod gets what it lacks from the other members";

pub(crate) fn models() -> Vec<Model> {
    let operator = Operator {
        name: "Percona Operator for XtraDB Cluster",
        repository: "https://github.com/percona/percona-xtradb-cluster-operator",
        version: "b3b0b10a7",
    };
    let summary = Summary {
        members: "`size` of `spec.pxc`, `spec.haproxy` and `spec.proxysql`",
        budget: "one eviction at a time",
        apart: "required",
        storage: "`volumeSpec` decides",
    };
    let model = operator
        .model(("pxc.percona.com", "PerconaXtraDBCluster"), summary, create)
        .reading(CLUSTER)
        .reading_below("spec.pxc", COMPONENT)
        .reading_below("spec.pxc", &["autoRecovery", "configuration", "volumeSpec"])
        .reading_below("spec.haproxy", COMPONENT)
        .reading_below("spec.proxysql", COMPONENT)
        .reading(&["spec.haproxy.enabled", "spec.proxysql.enabled"])
        .not_reading("spec.pause", &[Fact::Running])
        .not_reading("spec.pxc.hookScript", &[Fact::Data, Fact::Rejoins])
        .not_reading("spec.pxc.schedulerName", PLACEMENT);
    vec![model]
}

/// Returns what the operator creates from a `PerconaXtraDBCluster`.
fn create(cluster: &Node<'_>, _: &Neighbours<'_>) -> Result<Vec<Created>, FieldError> {
    let ([budget, mut members], mut proxies) = (members(cluster)?, Vec::new());
    for name in ["haproxy", "proxysql"] {
        let part = cluster.get("spec")?.get(name)?;
        if part.boolean_at("enabled")? == Some(true) {
            let (written, is_unsafe) = (count(&part, "size", 0)?, is_unsafe(cluster, "proxySize")?);
            let size = if is_unsafe { written } else { written.max(2) };
            let [budget, pods] = component(cluster, name, size)?.create_proxies(cluster, &part)?;
            let reason =
                format!("the operator needs 2 pods of {name} or more, and the size is {written}");
            proxies.extend([budget, refuse_size(pods, cluster, &part, size, &reason)?]);
            if size == 1 {
                members = members.state(only_proxy(name, part.get("size")?.path()));
            }
        }
    }
    Ok([budget, members].into_iter().chain(proxies).collect())
}

/// Returns the statement that all clients depend on the one pod of a proxy. `size` is the number of its pods.
fn only_proxy(name: &str, size: Path) -> Statement {
    let reason = format!("clients reach the members through a single pod of {name}");
    let during = &[
        Disruption::NodeFails,
        Disruption::ZoneFails,
        Disruption::Drain,
        Disruption::Update,
    ];
    Statement::at_risk(Fact::Running, reason, format!("set {size} to 2"))
        .during(during)
        .at(size)
}

/// Returns the budget and the StatefulSet of the members of Galera.
fn members(cluster: &Node<'_>) -> Result<[Created; 2], FieldError> {
    let part = cluster.dig("spec.pxc")?;
    let (written, is_unsafe) = (count(&part, "size", 0)?, is_unsafe(cluster, "pxcSize")?);
    let size = if is_unsafe {
        written
    } else {
        written.clamp(3, 5) | 1
    };

    let [budget, mut pods] = component(cluster, "pxc", size)?.create(cluster, &part)?;
    pods.checks_count = !is_unsafe;
    let reason = format!("the operator accepts only 3 or 5 members, and the size is {written}");
    pods = refuse_size(pods, cluster, &part, size, &reason)?;
    pods = data(pods, &part)?
        .shows(Fact::OneCluster, ONE_CLUSTER)
        .shows(Fact::Readiness, READINESS)
        .shows(Fact::Rejoins, REJOINS)
        .rolls_as_stateful_set();

    let configuration = part.get("configuration")?;
    let text = configuration.string()?.unwrap_or_default();
    if let Some(option) = ["pc.weight", "pc.ignore_quorum", "pc.ignore_sb"]
        .into_iter()
        .find(|it| text.contains(it))
    {
        pods = pods.doubt(
            &[Fact::Tolerated],
            configuration.path(),
            format!("the option {option} changes the votes"),
        );
    }

    let recovery = part.get("autoRecovery")?;
    pods = if recovery.boolean()? == Some(false) {
        let reason = "autoRecovery is off, so after a crash of all members you must choose the one that starts";
        let fix = format!("remove {}", recovery.path());
        pods.state(Statement::at_risk(Fact::Restarts, reason, fix).at(recovery.path()))
    } else {
        pods.shows(
            Fact::Restarts,
            "the operator starts the member with the newest data first",
        )
    };
    Ok([budget, pods])
}

/// Says that the operator refuses the size of `part`, if it is not `right`. Before `crVersion` 1.15, it corrects the size in silence.
fn refuse_size(
    pods: Created,
    cluster: &Node<'_>,
    part: &Node<'_>,
    right: i64,
    reason: &str,
) -> Result<Created, FieldError> {
    if count(part, "size", 0)? == right || is_before(cluster, 15)? {
        return Ok(pods);
    }
    let path = part.get("size")?.path();
    Ok(pods.refused(
        path,
        reason,
        format!("set {path} to {right}"),
        vec![Edit::set(path, right)],
    ))
}

fn component(
    cluster: &Node<'_>,
    component: &str,
    size: i64,
) -> Result<Component<'static>, FieldError> {
    let name = cluster.text_at("metadata.name")?;
    let image = if component == "pxc" {
        "percona-xtradb-cluster"
    } else {
        component
    };
    Ok(Component {
        name: format!("{name}-{component}"),
        budget_name: format!("{name}-{component}"),
        labels: json!({
            "app.kubernetes.io/name": "percona-xtradb-cluster",
            "app.kubernetes.io/instance": name,
            "app.kubernetes.io/managed-by": "percona-xtradb-cluster-operator",
            "app.kubernetes.io/part-of": "percona-xtradb-cluster",
            "app.kubernetes.io/component": component,
        }),
        container: json!({ "name": component, "image": image }),
        size,
        keys: &[KEYS[0], KEYS[1], OLD_KEYS[0], OLD_KEYS[1]],
        spread: "ScheduleAnyway",
    })
}
