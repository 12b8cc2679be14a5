//! Doubts about the address on which a server listens, and the one that it tells the others.

use policy::{Fact, Statement};
use workload::launch::Given;

use super::Subject;
use super::addresses::{Address, is_advertised};
use super::ports::PROBES;

/// The endings of the names of settings for the addresses on which a server takes clients.
#[rustfmt::skip]
const FOR_CLIENTS: [&str; 7] = [
    "bind.address", "bind.ip", "client", "client.addr", "client.port.address", "listen.client.urls", "listener.address",
];

/// Returns the first doubt about a setting with these addresses.
pub(super) fn doubt(
    subject: &Subject<'_, '_>,
    given: &Given<'_>,
    all: &[Address],
) -> Option<Statement> {
    only_loopback(subject, given, all)
        .or_else(|| same_for_all(subject, given, all))
        .or_else(|| listens_on_a_name(subject, given, all))
        .or_else(|| not_on_loopback(subject, given, all))
        .or_else(|| of_the_node(subject, given, all))
}

/// Returns the doubt if a server listens on a port only on loopback, or tells others to find it there.
fn only_loopback(
    subject: &Subject<'_, '_>,
    given: &Given<'_>,
    all: &[Address],
) -> Option<Statement> {
    let is_own = given.has_word(&["address", "bind*", "http", "listen*"])
        || given.words.ends_with("network.host");
    if !is_own
        && !is_advertised(given)
        && !given.has_word(&["join", "route*", "seed*", "servers", "voters"])
    {
        return None;
    }

    let ports = subject.launch.container().ports().ok()?;
    let is_declared = |port| ports.iter().any(|it| it.container_port == port);
    let mut others = all.iter().filter(|it| !it.is_loopback());
    let is_alone = |address: &&Address| {
        let mut others = others.clone();
        is_declared(address.port) && !others.any(|other| other.port == address.port)
    };
    let is_closed = all
        .iter()
        .filter(|it| it.is_loopback())
        .any(|it| is_alone(&it))
        || !given.value.is_empty() && others.next().is_none();

    // The script of an image edits a file of defaults.
    let is_default = given
        .place
        .file
        .as_ref()
        .is_some_and(|it| it.key.contains("default"));
    (is_closed && !is_default).then(|| {
        let reason = format!(
            "{} has only a loopback address, which no other pod reaches",
            given.name
        );
        Statement::unknown(Fact::OneCluster, reason, "use an address of the pod")
    })
}

/// Returns the doubt if all members tell the others the same address.
fn same_for_all(
    subject: &Subject<'_, '_>,
    given: &Given<'_>,
    all: &[Address],
) -> Option<Statement> {
    let is_name = |address: &Address| {
        let host = address.host.to_lowercase();
        let is_switch = ["", "true", "false", "yes", "no"].contains(&host.as_str());
        !is_switch && host.parse::<i64>().is_err()
    };
    let is_bound_to_one = given.has_word(&["bind*", "listen*"])
        && all.iter().any(|it| it.ordinal(subject.set).is_some());
    let is_shared = (is_advertised(given) || is_bound_to_one)
        && !given.has_word(&["client*", "port"])
        && !given.value.contains(['$', '`', '{'])
        && !subject.is_placeholder(given)
        && all.iter().any(is_name)
        && subject.review.members().ok()?.replicas > 1;

    is_shared.then(|| {
        let reason = format!("{} is the same for all members", given.name);
        Statement::unknown(Fact::OneCluster, reason, "take it from the name of the pod")
    })
}

/// Returns the doubt if a server is to listen on a URL with the name of a pod or of a Service. It may accept only an IP address.
fn listens_on_a_name(
    subject: &Subject<'_, '_>,
    given: &Given<'_>,
    all: &[Address],
) -> Option<Statement> {
    let is_name = |it: &Address| {
        it.scheme.starts_with("http")
            && (it.host.starts_with(subject.set) || it.host.contains(subject.service))
    };
    (given.has_word(&["listen"]) && all.iter().any(is_name)).then(|| {
        let reason = format!(
            "{} has a name, but a server may listen only on an IP address",
            given.name
        );
        Statement::unknown(Fact::Running, reason, "listen on 0.0.0.0")
    })
}

/// Returns the doubt if a server takes clients only on the address of its pod, and a probe runs a client without that address.
fn not_on_loopback(
    subject: &Subject<'_, '_>,
    given: &Given<'_>,
    all: &[Address],
) -> Option<Statement> {
    let is_for_clients = FOR_CLIENTS.iter().any(|it| given.words.ends_with(it));
    let is_of_pod = |it: &Address| {
        subject.traces.has_pod_address(&it.host) || it.ordinal(subject.set).is_some()
    };
    if !is_for_clients && given.name.trim_start_matches("--") != "bind"
        || !all.iter().all(is_of_pod)
    {
        return None;
    }

    let container = subject.launch.container().node;
    let field = PROBES.into_iter().find(|field| {
        let command = container
            .get(field)
            .and_then(|it| it.strings_at("exec.command"));
        command.is_ok_and(|words| !words.is_empty() && !words.concat().contains('$'))
    })?;
    let reason = format!(
        "with {}, the server does not listen on loopback, where the {field} may ask it",
        given.name
    );
    Some(Statement::unknown(
        Fact::Running,
        reason,
        "also listen on 127.0.0.1",
    ))
}

/// Returns the doubt if a server tells others only the address of its node, on which it has no port.
fn of_the_node(subject: &Subject<'_, '_>, given: &Given<'_>, all: &[Address]) -> Option<Statement> {
    let container = subject.launch.container();
    let is_on_node = subject.review.pod_spec().ok()?.boolean_at("hostNetwork") == Ok(Some(true))
        || container
            .ports()
            .ok()?
            .iter()
            .any(|port| port.host_port.is_some());
    if !is_advertised(given) || is_on_node {
        return None;
    }

    let variables = container.env().ok()?;
    let is_of_node = |address: &Address| {
        variables.iter().any(|variable| {
            let field = variable.node.text_at("valueFrom.fieldRef.fieldPath");
            matches!(field, Ok("status.hostIP" | "spec.nodeName"))
                && address.host.trim_matches(['$', '(', ')', '{', '}']) == variable.name
        })
    };
    all.iter().all(is_of_node).then(|| {
        let reason = format!(
            "{} has the address of the node, on which the pod has no port",
            given.name
        );
        Statement::unknown(
            Fact::OneCluster,
            reason,
            "use the address or the name of the pod",
        )
    })
}
