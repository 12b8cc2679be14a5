//! Doubts about the names and addresses by which members find each other.
//!
//! A pod of a StatefulSet has the name `POD.SERVICE.NAMESPACE.svc`, and no shorter one than `POD.SERVICE`. Source: "Stable Network ID" in
//! <https://kubernetes.io/docs/concepts/workloads/controllers/statefulset/>.

use std::collections::{BTreeMap, BTreeSet};

use policy::{Disruption, Fact, Statement};
use workload::launch::{Given, OfPod};

use super::ports::PROBES;
use super::{AUXILIARY, Subject, own_address};

/// Stands for the ordinal of the pod that reads a setting.
const OWN: &str = "_";

/// The words of settings with which a server names itself to others.
const ADVERTISING: [&str; 3] = ["advertis*", "announce", "nodename"];

/// A host in the value of a setting.
pub(super) struct Address {
    /// Empty without one.
    pub(super) scheme: String,
    pub(super) host: String,
    pub(super) port: Option<i32>,
    /// Whether it stands after `//` or `@`, or before a port. Another word can be a mere name.
    is_certain: bool,
}

/// Returns the hosts in a value. The name of the pod that reads it becomes `SET-_`.
pub(super) fn addresses(subject: &Subject<'_, '_>, value: &str) -> Vec<Address> {
    let own = format!("{}-{OWN}", subject.set);
    // A range of pods, `{0...3}`, must stay in one label.
    let mut value = value.replace("$(hostname)", &own).replace("...", "~");
    let names = subject.launch.declared_variables().map(|(name, _)| name);
    for name in names.chain(["HOSTNAME"]).take(200) {
        if subject.launch.of_pod(&format!("$({name})")) == Some(OfPod::Name) {
            for reference in [
                format!("$({name})"),
                format!("${{{name}}}"),
                format!("${name}"),
            ] {
                value = value.replace(&reference, &own);
            }
        }
    }

    let items: Vec<&str> = value.split([',', ';']).take(100).collect();
    let address = |item: &str| {
        let item = item.rsplit('=').next().unwrap_or_default();
        let (scheme, rest) = item.split_once("://").unwrap_or(("", item));
        let location = rest.split('/').next().unwrap_or_default();
        let location = location.rsplit('@').next().unwrap_or_default();
        let start = location.rfind(']').unwrap_or(0);
        // An IPv6 address without brackets has no port.
        let is_bare = start == 0 && location.contains("::");
        let end = location[start..]
            .find(':')
            .filter(|_| !is_bare)
            .map_or(location.len(), |at| start + at);
        let port = location[end..]
            .split(':')
            .nth(1)
            .and_then(|it| it.parse().ok());
        Address {
            scheme: scheme.to_lowercase(),
            host: location[..end].trim_end_matches('.').to_owned(),
            port,
            is_certain: port.is_some() || item.contains('@') || !scheme.is_empty(),
        }
    };
    let mut all: Vec<Address> = items.iter().copied().map(address).collect();
    // A directive has the port as a word of its own.
    for (address, next) in all.iter_mut().zip(items.iter().skip(1)) {
        address.port = address
            .port
            .or(next.parse().ok().filter(|port| *port > 1024));
    }
    all
}

impl Address {
    /// Returns the ordinal if it names a pod of this StatefulSet.
    pub(super) fn ordinal<'h>(&'h self, set: &str) -> Option<&'h str> {
        let (name, ordinal) = self.pod()?;
        (name == set).then_some(ordinal)
    }

    /// Returns the StatefulSet and the ordinal of the pod that it names.
    fn pod(&self) -> Option<(&str, &str)> {
        let (set, ordinal) = self.host.split('.').next()?.rsplit_once('-')?;
        let is_ordinal =
            ordinal == OWN || ordinal.starts_with('{') || ordinal.parse::<u16>().is_ok();
        is_ordinal.then_some((set, ordinal))
    }

    pub(super) fn is_loopback(&self) -> bool {
        let host = self.host.trim_matches(['[', ']', '-', '_']);
        host.starts_with("127.") || ["localhost", "local", "::1"].contains(&host)
    }
}

pub(super) fn doubts(subject: &Subject<'_, '_>) -> Vec<Statement> {
    if !subject.has_peers() {
        return Vec::new();
    }

    let mut doubts = Vec::from_iter(short_list(subject).or_else(|| no_service(subject)));
    doubts.extend(probes_another(subject));
    let mut namespace = None;
    for given in subject.settings().filter(|it| !it.has_word(&AUXILIARY)) {
        let is_suffix = given.words.ends_with("hostname.suffix");
        let all = addresses(
            subject,
            &[if is_suffix { "$(hostname)" } else { "" }, &given.value].concat(),
        );
        let doubt = own_address::doubt(subject, given, &all)
            .or_else(|| follows_itself(subject, given, &all))
            .or_else(|| other_range(subject, given, &all))
            .or_else(|| strangers(subject, given, &all))
            .or_else(|| unsealed_by_itself(subject, given, &all))
            .or_else(|| all.iter().find_map(|it| no_such_pod(subject, given, it)))
            .or_else(|| {
                let lists = addresses(subject, &assigned(subject, &given.value));
                lists.iter().find_map(|it| no_such_pod(subject, given, it))
            });
        doubts.extend(doubt.map(|it| it.during(&[Disruption::Always]).at_place(&given.place)));
        namespace = namespace.or_else(|| {
            let statement = all
                .iter()
                .find_map(|it| in_other_namespace(subject, given, it))?;
            let during: &[_] = if statement.is_shown() {
                &[]
            } else {
                &[Disruption::Always]
            };
            Some(statement.during(during).at_place(&given.place))
        });
    }
    namespace.into_iter().chain(doubts).collect()
}

/// Returns the doubt if the members use the names of their pods, and the input lacks the Service that gives them these names.
fn no_service(subject: &Subject<'_, '_>) -> Option<Statement> {
    let service = subject.service;
    let is_of_service = |it: &Address| {
        it.ordinal(subject.set).is_some() && it.host.split('.').nth(1) == Some(service)
    };
    if subject.has("v1", "Service", service) {
        return None;
    }

    let given = subject
        .settings()
        .find(|it| addresses(subject, &it.value).iter().any(is_of_service))?;
    let reason = format!(
        "the names in {} need the Service {service}, which is not in the input",
        given.name
    );
    Some(
        Statement::unknown(Fact::OneCluster, reason, "add the headless Service")
            .at_place(&given.place),
    )
}

/// Returns the doubt if the command of a probe asks the same pod in all members.
fn probes_another(subject: &Subject<'_, '_>) -> Option<Statement> {
    PROBES.into_iter().find_map(|field| {
        let probe = subject.launch.container().node.get(field).ok()?;
        let command = probe.strings_at("exec.command").ok()?.join(" ");
        let all = addresses(subject, &command.replace(' ', ","));
        let mut ordinals = all.iter().filter_map(|it| it.ordinal(subject.set));
        // A longer script can compare the name with its own.
        let ordinal = ordinals
            .find(|it| *it != OWN)
            .filter(|_| !command.contains('\n'))?;

        let reason = format!("the {field} of each member asks {}-{ordinal}", subject.set);
        Some(Statement::unknown(Fact::Running, reason, "let it ask its own pod").at(probe.path()))
    })
}

/// Returns the doubt if a name looks like that of a member, but no pod has it.
fn no_such_pod(
    subject: &Subject<'_, '_>,
    given: &Given<'_>,
    address: &Address,
) -> Option<Statement> {
    let Subject {
        review, service, ..
    } = subject;
    let (set, ordinal) = address.pod()?;
    let labels: Vec<&str> = address.host.split('.').collect();
    let has_own_names =
        ["dnsConfig.searches", "hostAliases"].map(|field| review.pod_spec().ok()?.value_at(field));
    let is_written = |label: &str| !label.contains(['$', '{', '}']);
    if subject.has("v1", "Service", labels[0]) || has_own_names.iter().any(Option::is_some) {
        return None;
    }

    let namespace = review.namespace.name();
    let problem = match labels[..] {
        [_, listed, ..] if set != subject.set => {
            let is_lost = listed == *service && !subject.has("apps/v1", "StatefulSet", set);
            is_lost.then(|| format!("there is no StatefulSet {set}"))
        }
        _ if set != subject.set => None,
        [_] if (address.is_certain || given.has_word(&["announce", "join", "routes", "seed*"]))
            && (ordinal != OWN || is_advertised(given) && !given.value.contains('@')) =>
        {
            Some(format!(
                "a pod is known only together with its Service {service}"
            ))
        }
        [_, listed] | [_, listed, _, "svc", ..] | [_, listed, "svc", ..]
            if listed != *service && is_written(listed) =>
        {
            Some(format!("the Service of the pods is {service}"))
        }
        [_, listed, other] if other == namespace && listed != *service && is_written(listed) => {
            Some(format!("the Service of the pods is {service}"))
        }
        [_, listed, "svc" | "cluster", ..] | [_, listed, _, "cluster", ..]
            if listed == *service =>
        {
            Some(format!(
                "the full name of a pod is POD.{service}.NAMESPACE.svc"
            ))
        }
        _ => {
            let pods = review.members().ok()?;
            let number = ordinal.parse::<i64>().ok()? - pods.first_ordinal;
            let is_absent =
                !(0..pods.replicas).contains(&number) && pods.replicas == subject.members;
            is_absent.then(|| "there is no such pod".to_owned())
        }
    }?;

    let host = address.host.replace(&format!("{set}-{OWN}"), "POD");
    let reason = format!("{} has the name {host}, but {problem}", given.name);
    let settle = format!("name the pods as {}-N.{service}", subject.set);
    Some(Statement::unknown(Fact::OneCluster, reason, settle))
}

/// Returns the doubt if the file of all members makes them replicas of one of their own pods.
fn follows_itself(
    subject: &Subject<'_, '_>,
    given: &Given<'_>,
    all: &[Address],
) -> Option<Statement> {
    let is_shared =
        given.place.file.is_some() && ["replicaof", "slaveof"].contains(&given.name.as_str());
    let is_edited = subject.traces.with_preparing().count() > 1;
    let names_own_pod = all.first()?.ordinal(subject.set).is_some();
    (is_shared && !is_edited && names_own_pod && subject.launch.reads(&given.place)).then(|| {
        let reason = format!(
            "{} also applies to the pod that it names, so no member may be the primary",
            given.name
        );
        Statement::unknown(
            Fact::OneCluster,
            reason,
            "let a start script choose the role",
        )
    })
}

/// Returns the doubt if a name has the Service of the members, or one like their workload, in another namespace than theirs.
///
/// If the manifests name no namespace, it returns an assumption.
fn in_other_namespace(
    subject: &Subject<'_, '_>,
    given: &Given<'_>,
    address: &Address,
) -> Option<Statement> {
    let namespace = subject.review.namespace.name();
    let labels = address
        .host
        .split('.')
        .skip(usize::from(address.ordinal(subject.set).is_some()));
    let ([service, other] | [service, other, "svc", ..]) = labels.collect::<Vec<_>>()[..] else {
        return None;
    };

    let is_own = service == subject.service || service == subject.set;
    let is_host = address.is_certain || address.host.contains(".svc");
    if !is_own || !is_host || other == namespace || other == "svc" || other.contains(['$', '{']) {
        return None;
    }

    let reason = format!("{} names the namespace {other}", given.name);
    // Helm and kubectl can give the objects their namespace.
    if subject
        .review
        .object
        .value_at("metadata.namespace")
        .is_none()
    {
        let statement = Statement::number(Fact::Running, subject.members, reason);
        return Some(statement.assuming(format!("you install it in the namespace {other}")));
    }
    let reason = format!("{reason}, but the members are in {namespace}");
    Some(Statement::unknown(
        Fact::OneCluster,
        reason,
        "use the same namespace in both",
    ))
}

/// Returns the doubt if a range such as `{0...3}` is not that of the pods.
fn other_range(subject: &Subject<'_, '_>, given: &Given<'_>, all: &[Address]) -> Option<Statement> {
    let pods = subject.review.members().ok()?;
    let (first, last) = (pods.first_ordinal, pods.first_ordinal + pods.replicas - 1);
    let ordinals = all.iter().filter_map(|it| it.ordinal(subject.set));
    let ranges: Vec<&str> = ordinals.filter(|it| it.starts_with('{')).collect();
    // Several pools of one StatefulSet have a range each.
    let is_single = subject
        .given
        .iter()
        .filter(|it| it.value.contains("..."))
        .count()
        == 1;
    let [range] = ranges[..] else { return None };

    (is_single && range != format!("{{{first}~{last}}}")).then(|| {
        let reason = format!(
            "{} names the pods {}",
            given.name,
            range.replace('~', "...")
        );
        Statement::unknown(
            Fact::OneCluster,
            reason,
            format!("name the pods {{{first}...{last}}}"),
        )
    })
}

/// Returns the doubt if a list of members names only pods and Services of the cluster that the input does not have.
fn strangers(subject: &Subject<'_, '_>, given: &Given<'_>, all: &[Address]) -> Option<Statement> {
    let is_stranger = |address: &Address| {
        let labels: Vec<&str> = address.host.split('.').collect();
        let is_inside = labels.len() <= 2 || labels.contains(&"svc");
        let is_name = labels[0].starts_with(|it: char| it.is_ascii_lowercase())
            && !address.host.contains(['$', '{', '_']);
        let is_known = match address.pod() {
            Some((set, _)) => subject.has("apps/v1", "StatefulSet", set),
            None => ["localhost", "true", "false"].contains(&labels[0]),
        };
        is_inside && is_name && !is_known && !subject.has("v1", "Service", labels[0])
    };

    let is_lost = is_list(subject, given)
        && !given.has_word(&["auto", "dn", "providers", "tls"])
        && all.iter().all(is_stranger);
    (is_lost).then(|| {
        let reason = format!(
            "{} names {}, which is not in the input",
            given.name, all[0].host
        );
        Statement::unknown(
            Fact::OneCluster,
            reason,
            "name the pods of the members, or their Service",
        )
    })
}

/// Returns the doubt if a server needs its own system for the key to its data.
fn unsealed_by_itself(
    subject: &Subject<'_, '_>,
    given: &Given<'_>,
    all: &[Address],
) -> Option<Statement> {
    let is_own = |address: &Address| {
        let mut labels = address.host.split('.').take(2);
        address.is_certain && labels.any(|label| label == subject.service || label == subject.set)
    };
    (given.has_word(&["seal"]) && all.iter().any(is_own)).then(|| {
        let reason = format!(
            "{} names the system itself, which cannot answer after a full stop",
            given.name
        );
        Statement::unknown(Fact::Restarts, reason, "keep the key in another system")
    })
}

fn is_list(subject: &Subject<'_, '_>, given: &Given<'_>) -> bool {
    let has_members = given.has_word(&["join", "nodes", "routes", "seed*", "servers", "voters"])
        || given.words.ends_with("cluster.address")
        || given.has_word(&["formation"]) && given.words.ends_with("service.name");
    has_members && subject.system.reviewed().is_some()
}

pub(super) fn is_advertised(given: &Given<'_>) -> bool {
    let endings = [
        "node.address",
        "node.name",
        "node.id",
        "cluster.addr",
        "publish.host",
    ];
    given.has_word(&ADVERTISING) || endings.iter().any(|it| given.words.ends_with(it))
}

/// Returns the doubt if a list of members names only one or two of the pods. They may be the ones that are missing.
fn short_list(subject: &Subject<'_, '_>) -> Option<Statement> {
    // The entries of one list can be keys with a number each.
    let mut lists: BTreeMap<&str, (&Given<'_>, BTreeSet<String>)> = BTreeMap::new();
    for given in subject.settings().filter(|it| is_list(subject, it)) {
        let name = given.words.trim_end_matches(|it: char| it.is_ascii_digit());
        let (_, ordinals) = lists.entry(name).or_insert((given, BTreeSet::new()));
        let all = addresses(subject, &assigned(subject, &given.value));
        ordinals.extend(
            all.iter()
                .filter_map(|it| Some(it.ordinal(subject.set)?.to_owned())),
        );
    }

    let replicas = subject.review.members().ok()?.replicas;
    let enough = usize::try_from(replicas.min(3)).ok()?;
    let (given, ordinals) = lists.values().find(|(given, ordinals)| {
        let are_numbers = ordinals.iter().all(|it| it.parse::<u16>().is_ok());
        let is_empty_list = ordinals.is_empty()
            && assigned(subject, &given.value)
                .split(',')
                .any(|it| it.ends_with("://"))
            && given.value.contains('$');
        are_numbers && (1..enough).contains(&ordinals.len()) || is_empty_list
    })?;
    let reason = format!(
        "{} names only {} of {replicas} pods",
        given.name,
        ordinals.len()
    );
    Some(Statement::unknown(Fact::OneCluster, reason, "name each pod").at_place(&given.place))
}

/// Returns all lists that a script can choose for a value such as `$members` or `gcomm://$other`. Returns `value` if it computes them.
fn assigned(subject: &Subject<'_, '_>, value: &str) -> String {
    let assignments = subject
        .launch
        .words()
        .filter(|(word, _)| !word.starts_with('-'));
    let values = assignments.filter_map(|(word, _)| word.split_once('='));
    let scheme = value
        .split_once("://")
        .map(|(scheme, _)| format!("{scheme}://"));
    let values = values.filter(|(name, assigned)| match &scheme {
        Some(scheme) => assigned.starts_with(scheme),
        None => value.trim_matches(['$', '{', '}']) == *name,
    });
    let values: Vec<&str> = values.map(|(_, assigned)| assigned).collect();

    let is_computed = |list: &&str| {
        list.contains("-$") || list.contains("$(") || list.contains("//$") && !list.contains('.')
    };
    if !value.contains('$') || values.is_empty() || values.iter().any(is_computed) {
        value.to_owned()
    } else {
        values.join(",")
    }
}
