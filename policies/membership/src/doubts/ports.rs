//! Doubts about ports: the settings, the container and its probes do not agree on their numbers, or on TLS.

use std::collections::{BTreeMap, BTreeSet};

use policy::{Fact, Statement};
use serde_json::Value;
use workload::launch::Given;

use super::addresses::addresses;
use super::{AUXILIARY, Subject};

const PROBES: [&str; 3] = ["startupProbe", "readinessProbe", "livenessProbe"];

pub(super) fn doubts(subject: &Subject<'_, '_>) -> Vec<Statement> {
    let ports = subject.launch.container().ports().unwrap_or_default();
    let declared = ports
        .iter()
        .filter_map(|port| port.container_port)
        .collect();
    let opened = opened(subject);

    let doubts = [
        moved(subject, &declared, &opened),
        closed_to_members(subject, &declared, &opened),
        other_scheme(subject),
    ];
    doubts.into_iter().flatten().collect()
}

/// Returns the ports on which settings tell the server to listen.
fn opened<'s, 'a>(subject: &'s Subject<'_, 'a>) -> BTreeMap<i32, &'s Given<'a>> {
    let mut opened = BTreeMap::new();
    for given in subject.settings() {
        if given.has_word(&["advertis*", "announce", "external", "master"]) {
            continue;
        }
        if given.has_word(&["port", "ports", "http", "listeners"]) {
            opened.extend(given.value.parse().ok().map(|port| (port, given)));
        }
        if given.has_word(&["address", "listen*"]) {
            let all = addresses(subject, &given.value);
            opened.extend(all.iter().filter_map(|it| Some((it.port?, given))));
        }
    }
    opened.retain(|port, _| *port > 1024);
    opened
}

/// Returns the doubt if the server listens on a port that the pod does not declare, and nothing opens one that it does declare.
fn moved(
    subject: &Subject<'_, '_>,
    declared: &BTreeSet<i32>,
    opened: &BTreeMap<i32, &Given<'_>>,
) -> Option<Statement> {
    let others = subject.traces.others().iter();
    let others = others.flat_map(|other| other.container().ports().unwrap_or_default());
    let of_others: BTreeSet<i32> = others.filter_map(|port| port.container_port).collect();
    let (port, given) = opened.iter().find(|(port, given)| {
        !declared.contains(port) && !of_others.contains(port) && !given.has_word(&AUXILIARY)
    })?;

    let ports = subject.launch.container().ports().ok()?;
    let mut served = ports.iter().filter(|port| {
        let name = port.name.unwrap_or_default();
        !["jmx", "metrics", "prom"]
            .iter()
            .any(|word| name.contains(word))
    });
    let closed = served.find_map(|it| it.container_port.filter(|it| !opened.contains_key(it)))?;

    let name = &given.name;
    let reason =
        format!("{name} has port {port}, but the container declares {closed} and not {port}");
    let settle = "use the same ports in the settings and in the container";
    Some(Statement::unknown(Fact::Running, reason, settle).at_place(&given.place))
}

/// Returns the doubt if the address of a member has a port that nothing else names.
fn closed_to_members(
    subject: &Subject<'_, '_>,
    declared: &BTreeSet<i32>,
    opened: &BTreeMap<i32, &Given<'_>>,
) -> Option<Statement> {
    let others = subject.traces.others().iter();
    let others = others.flat_map(|other| other.container().ports().unwrap_or_default());
    let mut known: BTreeSet<i32> = others.filter_map(|port| port.container_port).collect();
    known.extend(subject.system.peer_ports.iter().copied().map(i32::from));
    known.extend(declared.iter().chain(opened.keys()));
    if declared.is_empty() || !subject.has_peers() {
        return None;
    }

    subject.settings().find_map(|given| {
        let all = addresses(subject, &given.value);
        let mut of_members = all.iter().filter(|it| {
            it.ordinal(subject.set).is_some() && it.host.split('.').nth(1) == Some(subject.service)
        });
        let port = of_members.find_map(|it| it.port.filter(|port| !known.contains(port)))?;

        let reason = format!(
            "{} has port {port}, on which no member seems to listen",
            given.name
        );
        let statement = Statement::unknown(Fact::OneCluster, reason, "use a port of the container");
        Some(statement.at_place(&given.place))
    })
}

/// Returns the doubt if one port is used with and without TLS, or if only a probe speaks of TLS.
fn other_scheme(subject: &Subject<'_, '_>) -> Option<Statement> {
    let mut uses = Vec::new();
    for given in subject.settings() {
        for address in addresses(subject, &given.value) {
            let is_own = given.has_word(&["listen*"]) || address.ordinal(subject.set).is_some();
            if let Some(port) = address.port.filter(|_| is_own) {
                uses.push((port, address.scheme, given.name.clone()));
            }
        }
    }

    let container = subject.launch.container();
    let ports = container.ports().ok()?;
    for field in PROBES {
        let request = container.node.get(field).ok()?.get("httpGet").ok()?;
        let port = match request.value_at("port") {
            Some(Value::String(name)) => {
                let mut ports = ports.iter();
                ports
                    .find(|it| it.name == Some(name))
                    .and_then(|it| it.container_port)
            }
            number => number.and_then(|it| i32::try_from(it.as_i64()?).ok()),
        };
        let is_secure = request.text_at("scheme") == Ok("HTTPS");
        if is_secure && !mentions_tls(subject) {
            let reason = format!("the {field} uses HTTPS, but no setting gives the server TLS");
            let statement =
                Statement::unknown(Fact::Running, reason, "use the scheme of the server");
            return Some(statement.at(request.path()));
        }
        let scheme = if is_secure { "https" } else { "http" };
        uses.extend(port.map(|port| (port, scheme.to_owned(), format!("the {field}"))));
    }

    let with = |scheme: &'static str| uses.iter().filter(move |it| it.1 == scheme);
    with("https").find_map(|(port, _, secure)| {
        let (_, _, plain) = with("http").find(|other| other.0 == *port)?;
        let reason = format!("{secure} uses port {port} with TLS, and {plain} without");
        let statement = Statement::unknown(Fact::Running, reason, "use the same scheme in both");
        Some(statement.at(container.node.path()))
    })
}

/// Returns whether anything in the pod speaks of TLS, other than to switch it off. A Secret can hold any setting.
fn mentions_tls(subject: &Subject<'_, '_>) -> bool {
    let words = ["cert*", "https", "ssl", "tls"];
    let by_setting = subject.given.iter().any(|given| {
        let is_off = given.has_word(&["disable*"]) != ["false", "no", "0"].contains(&&*given.value);
        given.has_word(&words) && !is_off
            || given.value.contains("https://") && !given.words.ends_with("cluster.addr")
    });
    let volumes = subject
        .review
        .pod_spec()
        .and_then(|pod| pod.items_at("volumes"));
    let is_secret = |volume: &workload::Node<'_>| {
        ["secret", "projected", "csi"]
            .into_iter()
            .any(|kind| volume.value_at(kind).is_some())
    };
    by_setting || volumes.is_ok_and(|volumes| volumes.iter().any(is_secret))
}
