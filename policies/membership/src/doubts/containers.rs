//! Doubts about the containers of a pod: one never ends, ends too early, waits for the members, or takes the port of another.

use policy::{Disruption, Fact, Statement};
use workload::container::Role;
use workload::launch::{Launch, Step};

use super::Subject;

/// Commands that never end.
const ENDLESS: [&str; 5] = ["sleep inf", "tail -f", "tail -F", "while true", "while :"];

/// Parts of the names of images that run beside a server.
const HELPERS: [&str; 8] = [
    "beat",
    "exporter",
    "fluent",
    "promtail",
    "reloader",
    "sql-proxy",
    "telegraf",
    "vector",
];

/// Programs that connect to any server.
const GENERAL_CLIENTS: [&str; 3] = ["curl", "nc", "wget"];

/// Programs that only look up a name. It resolves before any member runs.
const RESOLVING: [&str; 5] = ["nslookup", "getent", "dig", "host", "ping"];

pub(super) fn doubts(subject: &Subject<'_, '_>) -> Vec<Statement> {
    let mut doubts = Vec::from_iter(waits_for_members(subject, subject.launch));
    for other in subject.traces.others() {
        let doubt = if other.container().role == Role::Init {
            never_ends(subject, other)
                .or_else(|| waits_for_members(subject, other))
                .or_else(|| asks_own_pod(subject, other))
        } else {
            ends(other)
                .or_else(|| same_port(subject, other))
                .or_else(|| listens_on_its_port(subject, other))
                .or_else(|| starts_after_server(subject, other))
        };
        doubts.extend(doubt);
    }
    doubts
}

/// Returns the command and the arguments as one text.
fn command(launch: &Launch<'_>) -> String {
    let node = launch.container().node;
    let lists = ["command", "args"].map(|field| node.strings_at(field).unwrap_or_default());
    lists.concat().join(" ")
}

/// Returns whether the name of an image says that its program keeps running.
fn is_helper(image: &str) -> bool {
    let name = image.rsplit('/').next().unwrap_or_default();
    HELPERS.iter().any(|it| name.contains(it))
}

fn is_client(subject: &Subject<'_, '_>, step: &Step<'_>) -> bool {
    GENERAL_CLIENTS.contains(&step.program()) || subject.lists(|it| it.clients, step.program())
}

fn never_ends(subject: &Subject<'_, '_>, init: &Launch<'_>) -> Option<Statement> {
    let (container, command) = (init.container(), command(init));
    let can_leave = command.contains("break") || command.contains("exit");
    let is_endless = ENDLESS.iter().any(|it| command.contains(it)) && !can_leave
        || command.is_empty() && container.image == subject.launch.container().image
        || container.node.value_at("ports").is_some()
        || container.node.value_at("command").is_none() && is_helper(container.image);

    is_endless.then(|| {
        let reason = format!(
            "init container {:?} does not seem to end, and the server starts only after it",
            container.name
        );
        let settle = "give it restartPolicy: Always if it is a sidecar";
        Statement::unknown(Fact::Running, reason, settle).at(container.node.path())
    })
}

/// Returns the doubt if an init container connects to its own pod, in which no server runs yet.
fn asks_own_pod(subject: &Subject<'_, '_>, init: &Launch<'_>) -> Option<Statement> {
    let is_loopback = |word: &String| {
        let host = word.rsplit("//").next().unwrap_or_default();
        let host = host.trim_start_matches("--host=");
        host.starts_with("localhost") || host.starts_with("127.0.0.1")
    };
    let connects = |step: &Step<'_>| {
        // Without a host, the client of a system asks its own pod.
        let has_host = step.words.iter().skip(1).any(|it| {
            it.contains(['.', ':', '$']) || it.starts_with("-h") || it.starts_with("--host")
        });
        let repeats =
            command(init).contains("until ") && subject.lists(|it| it.clients, step.program());
        is_client(subject, step) && step.words.iter().any(is_loopback) || repeats && !has_host
    };
    let container = init.container();
    let may_fail = command(init).contains("||") || command(init).contains('\n');
    (!may_fail && init.steps().iter().any(connects)).then(|| {
        let reason = format!(
            "init container {:?} connects to its own pod, but the server starts only after it",
            container.name
        );
        Statement::unknown(Fact::Running, reason, "run it as a Job").at(container.node.path())
    })
}

/// Returns the doubt if a container has a script that ends. The kubelet restarts it, and the pod is not ready meanwhile.
fn ends(other: &Launch<'_>) -> Option<Statement> {
    let (container, command) = (other.container(), command(other));
    let steps = other.steps();
    let is_brief = |step: &Step<'_>| {
        [
            "chmod", "cp", "curl", "mv", "rm", "sed", "tar", "touch", "wget",
        ]
        .contains(&step.program())
    };
    let waits = ["sleep", "tail", "wait", "while ", "until ", "cat", ".sh"]
        .iter()
        .any(|it| command.contains(it));
    let is_known = container.node.value_at("command").is_some() && !other.runs_hidden_code();

    (is_known && !waits && steps.iter().all(is_brief) && command.contains(' ')).then(|| {
        let reason = format!(
            "container {:?} seems to end, so its pod is not ready",
            container.name
        );
        Statement::unknown(Fact::Readiness, reason, "make it an init container")
            .at(container.node.path())
    })
}

/// Returns the doubt if a sidecar among the init containers is started only when a port of the server answers.
fn starts_after_server(subject: &Subject<'_, '_>, other: &Launch<'_>) -> Option<Statement> {
    let container = other.container();
    let probe = container.node.get("startupProbe").ok()?;
    let text = probe
        .value()
        .filter(|_| container.role == Role::Sidecar)?
        .to_string();
    let mut ports = subject.launch.container().ports().ok()?.into_iter();
    let port = ports.find_map(|it| {
        it.container_port
            .filter(|port| text.contains(&port.to_string()))
    })?;

    let reason = format!(
        "sidecar {:?} waits for port {port}, but the server starts only after it",
        container.name
    );
    Some(Statement::unknown(Fact::Running, reason, "remove its startupProbe").at(probe.path()))
}

fn listens_on_its_port(subject: &Subject<'_, '_>, other: &Launch<'_>) -> Option<Statement> {
    let command = command(other).to_lowercase();
    let words = command
        .split([' ', ','])
        .filter(|word| word.contains("listen"));
    let named: Vec<i32> = words
        .filter_map(|word| word.rsplit([':', '=']).next()?.parse().ok())
        .take(16)
        .collect();
    let mut ports = subject.launch.container().ports().ok()?.into_iter();
    let port = ports.find_map(|it| it.container_port.filter(|port| named.contains(port)))?;

    let container = other.container();
    let reason = format!(
        "container {:?} listens on port {port} of the server",
        container.name
    );
    Some(
        Statement::unknown(Fact::Running, reason, "give it another port").at(container.node.path()),
    )
}

fn same_port(subject: &Subject<'_, '_>, other: &Launch<'_>) -> Option<Statement> {
    let own = subject.launch.container().ports().ok()?;
    let theirs = other.container().ports().ok()?;
    let port = theirs.iter().find(|port| {
        let mut own = own.iter();
        own.any(|it| (it.container_port, it.protocol) == (port.container_port, port.protocol))
    })?;

    let reason = format!(
        "container {:?} declares port {} of the server, and only one can listen on it",
        other.container().name,
        port.container_port?
    );
    Some(Statement::unknown(Fact::Running, reason, "give it another port").at(port.node.path()))
}

/// Returns the doubt if a container must connect to the members before the server starts.
///
/// It misses loops in mounted scripts, and programs that wait by themselves.
fn waits_for_members(subject: &Subject<'_, '_>, launch: &Launch<'_>) -> Option<Statement> {
    let is_member = |word: &String| {
        let word = word.split('?').next().unwrap_or_default();
        let host = word.rsplit(['=', '@']).next().unwrap_or_default();
        let host = host.rsplit("//").next().unwrap_or_default();
        let mut labels = host.split([':', '/', '.']).take(2);
        let is_own = |label: &str| {
            let is_for_clients = label.strip_prefix(subject.set) == Some("-client");
            !label.is_empty()
                && (label == subject.service || label == subject.set || is_for_clients)
        };
        !word.starts_with('/') && labels.any(is_own)
    };
    let (container, command) = (launch.container(), command(launch));
    let has_loop = command.contains("until ") || command.contains("while ");
    let is_init = container.role == Role::Init;

    let mut steps = launch.steps().into_iter();
    steps.find(|step| {
        let is_check = GENERAL_CLIENTS.contains(&step.program());
        // An init container with a longer script may go on after a failure.
        let is_check = is_check || is_init && !command.contains('\n') && is_client(subject, step);
        let must_pass = has_loop && (is_init || is_check)
            || is_check && !step.is_conditional && !command.contains("||");
        must_pass
            && !RESOLVING.contains(&step.program())
            && step.words.iter().skip(1).any(is_member)
    })?;

    let kind = if is_init {
        "init container"
    } else {
        "container"
    };
    let reason = format!(
        "{kind} {:?} seems to wait for {}, which answers neither at the first start nor after a full stop",
        container.name, subject.set
    );
    let statement =
        Statement::unknown(Fact::Restarts, reason, "let the server wait for the others");
    Some(
        statement
            .during(&[Disruption::Always])
            .at(container.node.path()),
    )
}
