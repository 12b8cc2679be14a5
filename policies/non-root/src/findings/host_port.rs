//! Pods use ports of their nodes, so two of them never share a node.

use policy::{Finding, Findings, Level, RuleError, Words};
use serde::Serialize;
use workload::container::{Container, containers};
use workload::int_or_percent::{IntOrPercent, Rounding};
use workload::{FieldError, Node};

use crate::View;

/// The workloads whose pods can share a node. Those of a `DaemonSet` are made for their nodes.
const SHARING: [&str; 4] = [
    "Deployment",
    "ReplicaSet",
    "ReplicationController",
    "StatefulSet",
];

#[derive(Serialize)]
#[serde(rename_all = "camelCase")]
struct HostPort {
    /// Absent if the whole pod uses the network of its node.
    #[serde(skip_serializing_if = "Option::is_none")]
    container: Option<String>,
    /// Absent if the pods use the whole network of their nodes, and name no port.
    #[serde(skip_serializing_if = "Option::is_none")]
    port: Option<i32>,
    /// Whether a rollout only stops a pod once a new one is ready.
    #[serde(skip)]
    starts_first: bool,
}

impl Words for HostPort {
    fn reason(&self) -> String {
        match (&self.container, self.port) {
            (Some(container), Some(port)) => {
                format!("container \"{container}\" uses port {port} of its node")
            }
            (_, Some(port)) => format!("the pod uses the network of its node, with port {port}"),
            (_, None) => "the pod uses the network of its node".to_owned(),
        }
    }

    fn why(&self) -> String {
        let why = match self.port {
            None => "its ports can conflict with those of other pods on the node",
            Some(_) if self.starts_first => {
                "two pods never share a node, so a rollout that first starts an extra pod can wait for ever"
            }
            Some(_) => "two pods never share a node, so some may find none",
        };
        why.to_owned()
    }

    fn fix(&self) -> String {
        let field = if self.container.is_some() {
            "hostPort"
        } else {
            "hostNetwork"
        };
        let rollout = if self.port.is_some() && self.starts_first {
            "; if the pods need it, set maxSurge: 0 and maxUnavailable: 1"
        } else {
            ""
        };
        format!("remove {field}, and use a Service{rollout}")
    }
}

pub(super) fn check(view: &View<'_>, findings: &mut Findings<'_>) -> Result<(), RuleError> {
    // Components of the cluster need the network of their nodes.
    if !SHARING.contains(&view.review.kind()) || view.review.namespace.name() == "kube-system" {
        return Ok(());
    }
    let pod = view.review.pod_spec()?;
    let network = pod.get("hostNetwork")?;
    let (host_network, port) = (network.boolean()? == Some(true), first_port(&pod)?);
    let finding = match port {
        Some((container, port, number)) if !host_network => {
            let words = HostPort {
                container: Some(container.name.to_owned()),
                port: Some(number),
                starts_first: starts_first(view)?,
            };
            let finding = Finding::error_about(&port, words);
            finding.in_container(container.name, container.image)
        }
        port if host_network => {
            let words = HostPort {
                container: None,
                port: port.map(|(_, _, number)| number),
                starts_first: starts_first(view)?,
            };
            Finding::error_about(&network, words)
        }
        _ => return Ok(()),
    };
    findings.push(finding.level(Level::Warning).practice());
    Ok(())
}

/// Returns the first port of the node that a container uses for as long as the pod runs.
fn first_port<'a>(pod: &Node<'a>) -> Result<Option<(Container<'a>, Node<'a>, i32)>, FieldError> {
    for container in containers(pod)?
        .into_iter()
        .filter(|container| container.role.is_long_running())
    {
        for port in container.ports()? {
            if let Some(number) = port.host_port {
                return Ok(Some((container, port.node.get("hostPort")?, number)));
            }
        }
    }
    Ok(None)
}

/// Returns whether a rollout only stops a pod once a new one is ready. By default, that of a `Deployment` with up to three pods does.
fn starts_first(view: &View<'_>) -> Result<bool, FieldError> {
    let (replicas, strategy) = (
        view.review.object.int32_at("spec.replicas")?,
        view.review.object.dig("spec.strategy")?,
    );
    let limit = IntOrPercent::read(&strategy.dig("rollingUpdate.maxUnavailable")?)?
        .unwrap_or(IntOrPercent::Percent(25));
    let has_none = limit.of(replicas.unwrap_or(1).into(), Rounding::Down) == 0;
    Ok(view.review.kind() == "Deployment" && strategy.text_at("type")? != "Recreate" && has_none)
}
