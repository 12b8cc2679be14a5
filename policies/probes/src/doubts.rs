//! Doubts about probes that the catalogue does not know. None of them is a finding.

use policy::{Disruption, Fact, Statement};
use serde_json::Value;
use workload::catalogue::{Asks, Handler, Reviewed};
use workload::shell::{Command, Script};
use workload::{FieldError, glob};

use crate::container::ProbedContainer;
use crate::findings::ready_while_sealed;
use crate::probe::{Kind, Probe};
use crate::view::View;

/// The words for the one member that leads.
const LEADING: [&str; 4] = ["ismaster", "leader", "primary", "role:master"];
/// A probe with one of these words does not only ask for that role.
const FOLLOWING: [&str; 7] = [
    "ping",
    "follower",
    "replica",
    "secondary",
    "slave",
    "standby",
    "/status/leader",
];

/// Parts of the names of ports that open before a server takes requests.
const NOT_FOR_CLIENTS: [&str; 5] = ["election", "epmd", "jmx", "metrics", "peer"];

/// General clients, which small images lack.
const TOOLS: [&str; 7] = ["curl", "jq", "nc", "netstat", "ss", "telnet", "wget"];

/// Globs over the words of commands that ask a server whether it runs.
const ASKING: [&str; 7] = [
    "check_running",
    "health*",
    "list-peers",
    "*members",
    "ping*",
    "*ready*",
    "status",
];

/// Programs that need no answer of the server.
const HARMLESS: [&str; 10] = [
    "cat", "echo", "exec", "exit", "pgrep", "pidof", "set", "test", "timeout", "true",
];

/// Parts of the answers that each sound member gives. A pattern with alternatives counts, too.
const USUAL_ANSWERS: [&str; 12] = [
    "|", ".+", "alive", "healthy", "imok", "ok", "pong", "ready", "running", "synced", "true",
    "version",
];

/// Paths that most servers answer.
const USUAL_PATHS: [&str; 4] = ["", "/", "/metrics", "/version"];

/// A member that reads its data at the start often needs longer than this.
const SHORTEST_START_SECONDS: i64 = 20;

/// Returns the doubts about the probes of all containers, if the pod runs a system of the catalogue.
pub(crate) fn all(view: &View<'_>) -> Result<Vec<Statement>, FieldError> {
    let mut doubts = Vec::new();
    if view.containers.iter().all(|it| it.system.is_none()) {
        return Ok(doubts);
    }

    for container in &view.containers {
        for probe in &container.probes {
            let Some(problem) = problem(view, container, probe)? else {
                continue;
            };
            let name = container.container.name;
            let reason = format!("the {} of container {name:?} {problem}", probe.kind.field());
            let settle =
                "use a probe that each running member passes, as the vendor's chart has it";
            let statement = match probe.kind {
                Kind::Readiness => Statement::unknown(Fact::Readiness, reason, settle),
                _ => {
                    Statement::unknown(Fact::Rejoins, reason, settle).during(&[Disruption::Always])
                }
            };
            doubts.push(statement.at(probe.node.path()));
        }
    }
    Ok(doubts)
}

fn problem(
    view: &View<'_>,
    container: &ProbedContainer<'_>,
    probe: &Probe<'_>,
) -> Result<Option<&'static str>, FieldError> {
    let asks = container.fact(probe)?.map(|(fact, _)| fact.asks);
    let (words, path) = (probe.words()?, probe.node.text_at("httpGet.path")?);
    let text = [&words.join(" "), &probe.scripts.clone()?, path]
        .concat()
        .to_lowercase();
    let has_any = |words: &[&str]| words.iter().any(|word| text.contains(word));
    if has_any(&LEADING)
        && !has_any(&FOLLOWING)
        && asks != Some(Asks::Primary)
        && view.has_peers()?
    {
        return Ok(Some("seems to pass only on the leader"));
    }

    // The kubelet connects from the node.
    let has_host = ["httpGet.host", "tcpSocket.host"]
        .iter()
        .any(|it| probe.node.value_at(it).is_some_and(|host| *host != ""));
    if has_host && container.pod.spec().boolean_at("hostNetwork")? != Some(true) {
        return Ok(Some("has a host, so it may not ask its own pod"));
    }
    if probe.kind != Kind::Readiness && text.contains("wait_for_status=green") {
        return Ok(Some("fails while any member is missing"));
    }

    let Some(system) = container.system else {
        return Ok(None);
    };
    let mut facts = system.health().probes.iter();
    let slow = system.reviewed().map_or(&[][..], |it| it.slow_programs);
    if has_any(slow) && probe.number("timeoutSeconds")? <= Some(1) {
        return Ok(Some(
            "has one second for a program that often needs longer to start",
        ));
    }
    let review = system.reviewed();
    if let Some(problem) = review.and_then(|it| wrong_command(it, probe.kind, asks, &words, &text))
    {
        return Ok(Some(problem));
    }
    let knows_paths = facts.any(|fact| matches!(fact.handler, Handler::Http(_)));
    let is_unknown_path = system.reviewed().is_some_and(|review| {
        let is_listed = review.paths.iter().any(|it| glob::matches(it, path));
        probe.node.value_at("httpGet").is_some() && asks.is_none() && !is_listed
    });
    let is_usual = knows_paths && USUAL_PATHS.contains(&path);
    if is_for_other_protocol(container, probe)?
        || probe.node.value_at("grpc").is_some() && system.reviewed().is_some()
    {
        return Ok(Some(
            "speaks a protocol that the server may not answer on this port",
        ));
    }
    if is_for_state_transfer(container, probe)? {
        return Ok(Some(
            "asks a port that may be open only during a state transfer",
        ));
    }
    if probe.kind != Kind::Readiness && fails_while_sealed(container, probe)? {
        return Ok(Some("fails while a new pod waits to be unsealed"));
    }

    Ok(match probe.kind {
        Kind::Readiness if is_for_other_port(view, container, probe)? => {
            Some("does not ask the server itself")
        }
        Kind::Readiness if matches!(words.last(), Some(&("--version" | "--help" | "version"))) => {
            Some("does not connect to the server")
        }
        Kind::Readiness if is_unknown_path && !(knows_paths && path == "/") => {
            Some("requests a path that Quorate does not know")
        }
        Kind::Readiness
            if path.contains("live")
                && knows_paths
                && system.reviewed().is_some()
                && view.has_peers()? =>
        {
            Some("passes before the member has joined")
        }
        Kind::Readiness => None,
        _ if is_unknown_path && !is_usual => Some("requests a path that Quorate does not know"),
        Kind::Liveness if container.probe(Kind::Startup).is_some() => None,
        _ => {
            let seconds = probe.seconds_to_fail()?;
            let is_short = seconds.is_some_and(|seconds| seconds < SHORTEST_START_SECONDS);
            is_short.then_some("leaves a new pod less than 20 seconds to start")
        }
    })
}

/// Returns the fault of the command of a probe. `text` also has its scripts, in lower case.
fn wrong_command(
    review: &Reviewed,
    kind: Kind,
    asks: Option<Asks>,
    words: &[&str],
    text: &str,
) -> Option<&'static str> {
    let commands = Script::of_command(words).commands;
    let lacks = |program: &str| TOOLS.contains(&program) && !review.tools.contains(&program);
    if commands.iter().any(|command| lacks(command.program())) {
        return Some("runs a program that the image may not have");
    }
    let mut parts = text.split(|it: char| !it.is_ascii_alphanumeric() && !"-_".contains(it));
    let asks_server = parts.any(|word| ASKING.iter().any(|it| glob::matches(it, word)));
    let is_known = |command: &Command| {
        let program = command.program();
        HARMLESS.contains(&program) || program.is_empty() || glob::matches("*.sh", program)
    };
    if kind != Kind::Readiness && asks.is_none() && !asks_server && !commands.iter().all(is_known) {
        return Some("runs a command that Quorate does not know");
    }
    if asks != Some(Asks::Primary) && commands.iter().any(expects_unusual_answer) {
        return Some("looks for an answer that not every member may give");
    }
    None
}

/// Returns whether a probe sends HTTP to a port that the catalogue only opens, or passes over one that is named `monitor`.
fn is_for_other_protocol(
    container: &ProbedContainer<'_>,
    probe: &Probe<'_>,
) -> Result<bool, FieldError> {
    let number = |name: &str| -> Result<Option<i64>, FieldError> {
        Ok(container
            .port(name)?
            .and_then(|port| port.container_port)
            .map(i64::from))
    };
    let asked: Option<i64> = match probe.node.value_at("httpGet.port") {
        Some(Value::String(name)) => number(name)?,
        port => port.and_then(Value::as_i64),
    };
    let Some(asked) = asked else { return Ok(false) };

    let mut facts = container.system.iter().flat_map(|it| it.health().probes);
    let is_plain =
        facts.any(|fact| matches!(fact.handler, Handler::Port(port) if i64::from(port) == asked));
    Ok(is_plain || number("monitor")?.is_some_and(|monitor| monitor != asked))
}

/// Returns whether a probe connects to a port that is named after a state transfer. It misses ports with other names.
fn is_for_state_transfer(
    container: &ProbedContainer<'_>,
    probe: &Probe<'_>,
) -> Result<bool, FieldError> {
    let Some(asked) = probe.node.value_at("tcpSocket.port") else {
        return Ok(false);
    };
    Ok(container.container.ports()?.into_iter().any(|port| {
        let name = port.name.unwrap_or_default();
        let is_asked = asked == name || port.container_port.is_some_and(|number| *asked == number);
        is_asked && (name.contains("transfer") || ["ist", "sst"].contains(&name))
    }))
}

/// Returns whether each new pod needs a person before it answers the probe.
fn fails_while_sealed(
    container: &ProbedContainer<'_>,
    probe: &Probe<'_>,
) -> Result<bool, FieldError> {
    let restart = container.container.node.value().zip(container.system);
    let restart = restart.and_then(|(value, system)| container.pod.manual_restart(value, system));
    Ok(restart.is_some_and(|it| it.each_pod.is_some())
        && ready_while_sealed::passing_field(container, probe)?.is_none())
}

fn expects_unusual_answer(command: &Command) -> bool {
    let words = command
        .call()
        .iter()
        .skip(1)
        .map(|word| word.text.to_lowercase());
    let patterns: Vec<String> = words.filter(|word| !word.starts_with('-')).collect();
    let is_usual = |pattern: &String| {
        USUAL_ANSWERS.iter().any(|it| pattern.contains(it))
            || pattern.trim_matches([':', ' ']) == "mode"
    };
    let has = |wanted: &str| command.call().iter().any(|word| word.text == wanted);
    let has_other_case = (has("IMOK") || has("pong")) && !has("-i") && !has("-qi") && !has("-iq");
    command.program() == "grep"
        && patterns.len() == 1
        && (has_other_case || !patterns.iter().any(is_usual))
}

/// Returns whether a probe only opens a port that is not for clients, or asks one that only another container declares.
fn is_for_other_port(
    view: &View<'_>,
    container: &ProbedContainer<'_>,
    probe: &Probe<'_>,
) -> Result<bool, FieldError> {
    let socket = probe.node.value_at("tcpSocket.port");
    let Some(asked) = socket.or(probe.node.value_at("httpGet.port")) else {
        return Ok(false);
    };
    let name_in = |container: &ProbedContainer<'_>| -> Result<Option<String>, FieldError> {
        let mut ports = container.container.ports()?.into_iter();
        let port = ports.find(|port| match asked {
            Value::String(name) => port.name == Some(name),
            number => number.as_i64() == port.container_port.map(i64::from),
        });
        Ok(port.map(|port| port.name.unwrap_or_default().to_owned()))
    };

    if let Some(name) = name_in(container)? {
        // A server without a port for clients has no better one.
        let has_client_port = container.container.ports()?.iter().any(|port| {
            !NOT_FOR_CLIENTS
                .iter()
                .any(|it| port.name.unwrap_or_default().contains(it))
        });
        return Ok(socket.is_some()
            && has_client_port
            && NOT_FOR_CLIENTS.iter().any(|it| name.contains(it)));
    }
    for other in view.containers.iter().filter(|it| it.system.is_none()) {
        if name_in(other)?.is_some() {
            return Ok(true);
        }
    }
    Ok(false)
}
