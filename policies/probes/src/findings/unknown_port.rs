//! No port of the container has the name that the probe uses.

use std::cell::LazyCell;
use std::collections::BTreeMap;

use k8s_openapi::apimachinery::pkg::util::intstr::IntOrString;
use policy::{Findings, RuleError, Words};
use serde::Serialize;
use serde_json::Value;
use workload::edit::Edit;

use crate::probe::Kind;
use crate::view::View;

#[derive(Serialize)]
struct UnknownPort {
    #[serde(skip)]
    probe: Kind,
    port: String,
}

impl Words for UnknownPort {
    fn reason(&self) -> String {
        format!(
            "has a {} for port \"{}\", but no port with this name",
            self.probe.field(),
            self.port
        )
    }

    fn why(&self) -> String {
        let consequence = match self.probe {
            Kind::Liveness => "nothing restarts the container",
            Kind::Readiness => "the container never becomes ready",
            Kind::Startup => "the container never counts as started",
        };
        format!("the probe never runs, so {consequence}")
    }

    fn fix(&self) -> String {
        "use the number of the port".to_owned()
    }
}

/// The kubelet looks for the name only in the container (`ResolveContainerPort` in `pkg/probe/util.go`). Without a port, the probe has no
/// result (`doProbe` in `pkg/kubelet/prober/worker.go`).
pub(super) fn check(view: &View<'_>, findings: &mut Findings<'_>) -> Result<(), RuleError> {
    let numbers = LazyCell::new(|| numbers_by_name(view));
    view.check_probes(findings, |container, probe| {
        let Some(handler) = probe.handler()? else {
            return Ok(None);
        };
        let Some((IntOrString::String(port), _)) = handler.address() else {
            return Ok(None);
        };
        let is_name = port.bytes().any(|byte| !byte.is_ascii_digit());
        if !is_name || container.port(&port)?.is_some() {
            return Ok(None);
        }
        let path = probe.kind.path(handler.field()).field("port");
        let ports = container.container.ports()?;
        let names: Vec<&str> = ports.iter().filter_map(|port| port.name).collect();
        let elsewhere = numbers.get(port.as_str());
        let right = match (elsewhere, names.as_slice()) {
            (Some(number), _) => number.map(Value::from),
            (None, [only]) => Some((*only).into()),
            _ => None,
        };
        let edit = right.map(|right| Edit::set(path, right));
        Ok(Some(container.error(
            probe.kind,
            path,
            UnknownPort {
                probe: probe.kind,
                port,
            },
            edit.as_slice(),
        )))
    })
}

/// Returns the number of each named port of the pod. If several containers have the name, the first one counts.
fn numbers_by_name<'a>(view: &View<'a>) -> BTreeMap<&'a str, Option<i32>> {
    let mut numbers = BTreeMap::new();
    for other in &view.containers {
        for port in other.container.ports().unwrap_or_default() {
            if let Some(name) = port.name {
                numbers.entry(name).or_insert(port.container_port);
            }
        }
    }
    numbers
}
