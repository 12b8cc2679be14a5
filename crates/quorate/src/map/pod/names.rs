//! Doubts about the names by which members find each other, in the settings that the catalogue lists for this purpose.
//!
//! A pod of a StatefulSet has the name `POD.SERVICE.NAMESPACE.svc`, and no shorter one than `POD.SERVICE`. Source: "Stable Network ID" in
//! <https://kubernetes.io/docs/concepts/workloads/controllers/statefulset/>.

use std::collections::BTreeSet;

use policy::{Disruption, Fact, Statement};
use workload::catalogue::{Setting, Sign, topic};
use workload::launch::{Found, OfPod};

use crate::map::pod::server::Server;

/// Stands for the ordinal of the pod that reads a setting.
const OWN: &str = "_";

/// A host in the value of a setting.
struct Host {
    name: String,
    /// Whether it stands after `//` or `@`, or before a port. Another word can be a mere name.
    is_address: bool,
}

impl Host {
    /// Returns the StatefulSet and the ordinal of the pod that it names.
    fn pod(&self) -> Option<(&str, &str)> {
        let (set, ordinal) = self.name.split('.').next()?.rsplit_once('-')?;
        (ordinal == OWN || ordinal.parse::<u16>().is_ok()).then_some((set, ordinal))
    }

    /// Returns the ordinal if it names a pod of this StatefulSet.
    fn ordinal(&self, set: &str) -> Option<&str> {
        let (name, ordinal) = self.pod()?;
        (name == set).then_some(ordinal)
    }
}

pub(super) fn doubts(server: &Server<'_, '_>) -> Vec<Statement> {
    if !server.has_peers() {
        return Vec::new();
    }
    let lists = lists(server).into_iter();
    let lists = lists.flat_map(|name| server.traces.values(&[name]));
    let lists: Vec<Found<'_>> = lists.map(|trace| trace.found).collect();
    let own = [topic::OWN_NAME, topic::ADVERTISED_ADDRESSES].map(|topic| server.values(topic));
    let own = own.into_iter().flatten().map(|trace| trace.found);

    let mut doubts = Vec::from_iter(short_list(server, &lists));
    doubts.extend(probes_one_pod(server));
    for found in lists.iter().cloned().chain(own) {
        let (name, hosts) = (found.name.name(), hosts(server, &found.value));
        let first = |check: fn(&Server<'_, '_>, &str, &Host) -> Option<Statement>| {
            hosts.iter().find_map(|host| check(server, name, host))
        };
        let all = [
            first(no_such_pod).or_else(|| first(no_service)),
            first(in_other_namespace),
        ];
        doubts.extend(
            all.into_iter()
                .flatten()
                .map(|doubt| doubt.at_place(&found.place)),
        );
    }
    doubts
}

/// Returns the settings that can name other members.
fn lists(server: &Server<'_, '_>) -> Vec<Setting> {
    let mut names = server.system.membership.to_vec();
    let entries = server.system.cluster_signs().iter();
    for sign in entries.flat_map(|entry| entry.signs.when) {
        if let Sign::Value(more, _) = sign {
            names.extend(*more);
        }
    }
    names
}

/// Returns the hosts in a value. The name of the pod that reads it becomes `SET-_`.
fn hosts(server: &Server<'_, '_>, value: &str) -> Vec<Host> {
    let own = format!("{}-{OWN}", server.set);
    let host = |item: &str| {
        let item = item.rsplit('=').next().unwrap_or_default();
        let address = item.rsplit('@').next().unwrap_or_default();
        let address = address.rsplit("://").next().unwrap_or_default();
        let name = address.split([':', '/']).next().unwrap_or_default();
        let name = name.trim_end_matches('.');

        let first = name.split('.').next().unwrap_or_default();
        let variable = format!("$({})", first.trim_matches(['$', '(', ')', '{', '}']));
        let is_own = first.starts_with('$')
            && (variable == "$(hostname)" || server.launch.of_pod(&variable) == Some(OfPod::Name));
        Host {
            name: if is_own {
                name.replacen(first, &own, 1)
            } else {
                name.to_owned()
            },
            is_address: item.contains(':'),
        }
    };
    value.split([',', ';', ' ', '\n']).map(host).collect()
}

fn doubt(code: &'static str, reason: String, settle: impl Into<String>) -> Statement {
    Statement::doubt(code, Fact::OneCluster, reason, settle).during(&[Disruption::Always])
}

/// Returns the doubt if the command of a probe asks the same pod in all members.
fn probes_one_pod(server: &Server<'_, '_>) -> Option<Statement> {
    let fields = ["startupProbe", "readinessProbe", "livenessProbe"];
    fields.into_iter().find_map(|field| {
        let probe = server.launch.container().node.get(field).ok()?;
        let command = probe.strings_at("exec.command").ok()?.join(" ");
        // A longer script can compare the name with its own.
        let hosts = hosts(
            server,
            Some(&command).filter(|command| !command.contains('\n'))?,
        );
        let mut ordinals = hosts.iter().filter_map(|host| host.ordinal(server.set));
        let ordinal = ordinals.find(|ordinal| *ordinal != OWN)?;

        let reason = format!(
            "the {field} of each member asks {}-{ordinal}, and fails without that pod",
            server.set
        );
        Some(doubt("probe-asks-one-pod", reason, "let it ask its own pod").at(probe.path()))
    })
}

/// Returns the doubt if the members use the names of their pods, and the input lacks the Service that gives them these names.
fn no_service(server: &Server<'_, '_>, setting: &str, host: &Host) -> Option<Statement> {
    let service = server.service;
    host.ordinal(server.set)?;
    (host.name.split('.').nth(1) == Some(service) && !server.has("v1", "Service", service)).then(
        || {
            let reason = format!(
                "the names in {setting} need the Service {service}, which is not in the input"
            );
            let settle = "add the headless Service";
            Statement::doubt("missing-service", Fact::OneCluster, reason, settle)
        },
    )
}

/// Returns the doubt if a name looks like that of a member, but no pod has it.
fn no_such_pod(server: &Server<'_, '_>, setting: &str, host: &Host) -> Option<Statement> {
    let (review, service) = (server.review, server.service);
    let (set, ordinal) = host.pod()?;
    let labels: Vec<&str> = host.name.split('.').collect();
    let pod = review.pod_spec().ok()?;
    let has_own_names = pod
        .value_at("dnsConfig.searches")
        .or(pod.value_at("hostAliases"));
    if server.has("v1", "Service", labels[0]) || has_own_names.is_some() {
        return None;
    }

    let is_other = |listed: &str| listed != service && !listed.contains(['$', '{', '}']);
    let problem = match labels[..] {
        [_, listed, ..] if set != server.set => {
            let is_lost = listed == service && !server.has("apps/v1", "StatefulSet", set);
            is_lost.then(|| format!("the input has no StatefulSet {set}"))?
        }
        _ if set != server.set => return None,
        [_] if host.is_address => {
            format!("a pod is known only together with its Service {service}")
        }
        [_, listed] | [_, listed, _, "svc", ..] | [_, listed, "svc", ..] if is_other(listed) => {
            format!("the Service of the pods is {service}")
        }
        [_, listed, namespace] if namespace == review.namespace.name() && is_other(listed) => {
            format!("the Service of the pods is {service}")
        }
        [_, listed, "svc" | "cluster", ..] | [_, listed, _, "cluster", ..] if listed == service => {
            format!("the full name of a pod is POD.{service}.NAMESPACE.svc")
        }
        _ => {
            let pods = review.members().ok()?;
            let number = ordinal.parse::<i64>().ok()? - pods.first_ordinal;
            let is_absent =
                !(0..pods.replicas).contains(&number) && pods.replicas == server.members;
            is_absent.then(|| "there is no such pod".to_owned())?
        }
    };

    let name = host.name.replace(&format!("{set}-{OWN}"), "POD");
    let reason = format!("{setting} has the name {name}, but {problem}");
    let settle = format!("name the pods as {}-N.{service}", server.set);
    Some(doubt("unknown-peer", reason, settle))
}

/// Returns the doubt if a name has the Service of the members in another namespace than theirs.
///
/// If the manifests name no namespace, it returns an assumption.
fn in_other_namespace(server: &Server<'_, '_>, setting: &str, host: &Host) -> Option<Statement> {
    let namespace = server.review.namespace.name();
    let labels = host.name.split('.');
    let labels: Vec<&str> = labels
        .skip(usize::from(host.ordinal(server.set).is_some()))
        .collect();
    let ([service, other] | [service, other, "svc", ..]) = labels[..] else {
        return None;
    };

    let is_own = service == server.service || service == server.set;
    let is_host = host.is_address || host.name.contains(".svc");
    if !is_own || !is_host || other == namespace || other == "svc" || other.contains(['$', '{']) {
        return None;
    }

    let reason = format!("{setting} names the namespace {other}");
    // Helm and kubectl can give the objects their namespace.
    if server
        .review
        .object
        .value_at("metadata.namespace")
        .is_none()
    {
        let statement = Statement::number(Fact::Running, server.members, reason);
        return Some(statement.assuming(format!("you install it in the namespace {other}")));
    }
    let reason = format!("{reason}, but the members are in {namespace}");
    Some(doubt(
        "other-namespace",
        reason,
        "use the same namespace in both",
    ))
}

/// Returns the doubt if the lists name only one or two of the pods. A new pod finds no member if these are the missing ones.
fn short_list(server: &Server<'_, '_>, lists: &[Found<'_>]) -> Option<Statement> {
    // Replicas name only their primary, and a list that must be complete has its own check.
    if server.system.needs_failover()
        || server.system.has_no_data()
        || !server.system.joining().lists.is_empty()
    {
        return None;
    }
    let mut values: Vec<&str> = lists.iter().map(|found| found.value.as_str()).collect();
    // A flag can be repeated for each member.
    if lists
        .iter()
        .any(|found| matches!(found.name, Setting::Flag(_)))
    {
        let words = server.launch.words().map(|(word, _)| word);
        values.extend(words.filter(|word| word.contains(server.set) && !word.contains('$')));
    }

    let mut ordinals = BTreeSet::new();
    for host in values.into_iter().flat_map(|value| hosts(server, value)) {
        let first = host.name.split('.').next().unwrap_or_default();
        match host.ordinal(server.set) {
            Some(ordinal) if ordinal != OWN => drop(ordinals.insert(ordinal.to_owned())),
            // A Service or a script can lead to all members.
            _ if first.contains('$') || server.has("v1", "Service", first) => return None,
            _ => {}
        }
    }

    let replicas = server.review.members().ok()?.replicas;
    let enough = usize::try_from(replicas.min(3)).ok()?;
    let found = lists
        .iter()
        .find(|found| found.value.contains(server.set))?;
    // Members that do not vote learn about the others from any one.
    let votes = server.system.model == workload::catalogue::Model::Majority;
    (votes && (1..enough).contains(&ordinals.len())).then(|| {
        let name = found.name.name().trim_end_matches('*');
        let named = ordinals.len();
        let reason = format!("{name} names only {named} of {replicas} pods");
        Statement::doubt("short-list", Fact::OneCluster, reason, "name each pod")
            .at_place(&found.place)
    })
}
