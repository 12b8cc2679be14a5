//! States that one new pod, and all of them, start again, unless a start waits for the system itself.

use policy::{Disruption, Fact, Statement};
use serde_json::Value;
use workload::catalogue::{Asks, topic};
use workload::container::{Role, containers};
use workload::launch::{Launch, MOST_CONTAINERS, Pod, Step};
use workload::{Node, glob, health};

use crate::map::pod::server::Server;

/// Programs that connect to any server.
const GENERAL_CLIENTS: [&str; 3] = ["curl", "nc", "wget"];

/// Programs that only look up a name. It resolves before any member runs.
const RESOLVING: [&str; 5] = ["nslookup", "getent", "dig", "host", "ping"];

pub(super) fn statements(server: &Server<'_, '_>, pod: &Pod<'_>) -> Vec<Statement> {
    let container = server.launch.container().node;
    let restart = pod.manual_restart(container.value().unwrap_or(&Value::Null), server.system);

    let reason =
        "a new pod starts with the same settings, and no script takes it out of the system";
    let mut rejoins = Statement::shown(Fact::Rejoins, reason);
    let each_pod = restart.and_then(|restart| restart.each_pod);
    rejoins.assumes.extend(each_pod.map(str::to_owned));

    let restarts = match restart {
        Some(restart) => {
            let reason = format!("it keeps its data, but {}", restart.why);
            Statement::at_risk(Fact::Restarts, reason, restart.fix)
        }
        None => Statement::shown(
            Fact::Restarts,
            "the members start from their data without your help",
        ),
    };

    let mut statements = vec![rejoins.at(container.path()), restarts.at(container.path())];

    let preparing = server.traces.with_preparing();
    statements.extend(preparing.filter_map(|launch| waits_for_members(server, launch)));
    statements.extend(needs_own_address(server));
    if server.has_peers() {
        statements.extend(waits_for_readiness(server, pod));
        statements.extend(hidden_without_majority(server));
    }
    // This comes last, because the pod is read only on demand.
    statements.extend(unread(server, pod).map(|doubt| doubt.at(container.path())));
    statements
}

/// Returns the doubt if a part of the pod is not read.
fn unread(server: &Server<'_, '_>, pod: &Pod<'_>) -> Option<Statement> {
    let all = containers(&server.review.pod_spec().ok()?).ok()?;
    let script = server
        .traces
        .with_preparing()
        .find_map(Launch::unread_script);
    let missing = server.launch.missing_config_map();
    let (code, reason, settle) = if let Some(limit) = pod.reached_limit() {
        (
            "size-limit",
            format!("the pod has {limit}"),
            "check that the rest changes neither the members nor the data",
        )
    } else if let Some(reason) = script {
        (
            "unread-script",
            format!("Quorate cannot follow the start of a pod: {reason}"),
            "put the script into a ConfigMap of the input, as a shell script",
        )
    } else if all.len() > MOST_CONTAINERS {
        (
            "unread-containers",
            format!("Quorate reads only the first {MOST_CONTAINERS} containers of a pod"),
            "check that the others change neither the members nor the data",
        )
    } else {
        let map = missing?;
        (
            "missing-config-map",
            format!("the ConfigMap {map} can change how a pod starts, and is not in the input"),
            "add it to the input",
        )
    };
    Some(Statement::doubt(code, Fact::Rejoins, reason, settle).during(&[Disruption::Always]))
}

/// Returns whether a word, such as a URL or a flag, has the name of a member or of their Service as its host.
fn names_members(server: &Server<'_, '_>, word: &str) -> bool {
    let word = word.split('?').next().unwrap_or_default();
    let host = word.rsplit(['=', '@']).next().unwrap_or_default();
    let host = host.rsplit("//").next().unwrap_or_default();
    let mut labels = host.split([':', '/', '.']).take(2);
    let is_own = |label: &str| {
        let is_for_clients = matches!(label.strip_prefix(server.set), Some("-client" | "-active"));
        !label.is_empty() && (label == server.service || label == server.set || is_for_clients)
    };
    !word.starts_with('/') && labels.any(is_own)
}

/// Returns the doubt if a container must connect to the members before the server starts.
///
/// It misses loops in mounted scripts, and programs that wait by themselves.
fn waits_for_members(server: &Server<'_, '_>, launch: &Launch<'_>) -> Option<Statement> {
    let container = launch.container();
    let words =
        ["command", "args"].map(|field| container.node.strings_at(field).unwrap_or_default());
    let command = words.concat().join(" ");
    let has_loop = command.contains("until ") || command.contains("while ");
    let is_init = container.role == Role::Init;

    let must_pass = |step: &Step<'_>| {
        let mut clients = server.system.clients().iter();
        let is_client = clients.any(|client| glob::matches(client, step.program()));
        // An init container with a longer script may go on after a failure.
        let is_check = GENERAL_CLIENTS.contains(&step.program())
            || is_init && is_client && !command.contains('\n');
        has_loop && (is_init || is_check)
            || is_check && !step.is_conditional && !command.contains("||")
    };
    launch.steps().iter().find(|step| {
        let mut arguments = step.words.iter().skip(1);
        must_pass(step)
            && !RESOLVING.contains(&step.program())
            && arguments.any(|word| names_members(server, word))
    })?;

    let kind = if is_init {
        "init container"
    } else {
        "container"
    };
    let reason = format!(
        "{kind} {:?} seems to wait for {}, which does not answer after a full stop",
        container.name, server.set
    );
    let settle = "let the server wait for the others";
    Some(
        Statement::doubt("waits-for-itself", Fact::Restarts, reason, settle)
            .at(container.node.path()),
    )
}

/// Returns the doubt if a server needs another system to start, and has the address of its own one for that.
fn needs_own_address(server: &Server<'_, '_>) -> Option<Statement> {
    let values = server.values(topic::NEEDED_ADDRESS);
    let found = values.iter().map(|trace| &trace.found).find(|found| {
        let mut urls = found.value.split(',').filter(|item| item.contains("://"));
        urls.any(|url| names_members(server, url))
    })?;
    let reason = format!(
        "{} names the system itself, which cannot answer after a full stop",
        found.name.name()
    );
    let settle = "name another system";
    let doubt = Statement::doubt("waits-for-itself", Fact::Restarts, reason, settle);
    Some(doubt.at_place(&found.place))
}

/// Returns the doubt if a member starts, or gets its name, only after another is ready, and its probe is not known to pass alone.
fn waits_for_readiness(server: &Server<'_, '_>, pod: &Pod<'_>) -> Option<Statement> {
    let Server { review, system, .. } = server;
    let container = server.launch.container();
    let probe = container
        .node
        .get("readinessProbe")
        .ok()
        .filter(Node::is_present)?;
    let command = probe.strings_at("exec.command").ok()?;
    let scripts = pod.files_of_command(container.node.value()?, &command);
    let scripts: Vec<&str> = scripts.iter().map(|file| &*file.text).collect();

    // The members must start together if they have a fixed list, or if one waits for its peers.
    let has_list = !system.joining().lists.is_empty();
    let starts_together = system
        .health()
        .probes
        .iter()
        .any(|it| it.asks == Asks::Peers);
    let is_known = health::fact(system, container, &probe, &scripts.join("\n"))
        .ok()?
        .is_some();
    if !has_list && !starts_together || is_known || health::asks_no_server(&command) {
        return None;
    }

    let service = review.namespace.get("v1", "Service", server.service).ok()?;
    let (cause, settle) = if review.object.text_at("spec.podManagementPolicy") != Ok("Parallel") {
        ("the next pod starts", "set podManagementPolicy to Parallel")
    } else if service?["spec"]["publishNotReadyAddresses"] == true {
        return None;
    } else {
        (
            "a pod has a name",
            "set publishNotReadyAddresses in the Service",
        )
    };
    let reason = format!(
        "{cause} only after the readinessProbe passes, and Quorate does not know whether it passes without the other members"
    );
    Some(Statement::doubt("waits-for-readiness", Fact::Restarts, reason, settle).at(probe.path()))
}

/// Returns the doubt if the Service names only ready pods, and these need the majority. The finding needs proof that the members use these names.
fn hidden_without_majority(server: &Server<'_, '_>) -> Option<Statement> {
    let container = server.launch.container();
    let probe = container.node.get("readinessProbe").ok()?;
    let (fact, _) = health::fact(server.system, container, &probe, "").ok()??;
    if fact.asks != Asks::Quorum {
        return None;
    }

    let namespace = server.review.namespace;
    let service = namespace.get("v1", "Service", server.service).ok()??;
    (service["spec"]["publishNotReadyAddresses"] != true).then(|| {
        let reason =
            "a pod has a name only after the readinessProbe passes, which needs the majority";
        let settle = "set publishNotReadyAddresses in the Service";
        Statement::doubt("hidden-members", Fact::Restarts, reason, settle).at(probe.path())
    })
}
