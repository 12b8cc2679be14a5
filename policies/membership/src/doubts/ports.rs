//! Doubts about ports: the settings, the container and its probes do not agree on their numbers, or on TLS.

use std::collections::{BTreeMap, BTreeSet};

use policy::{Fact, Statement};
use serde_json::Value;
use workload::catalogue::topic;
use workload::launch::Given;

use super::addresses::{Address, addresses};
use super::{AUXILIARY, Subject};

pub(super) const PROBES: [&str; 3] = ["startupProbe", "readinessProbe", "livenessProbe"];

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
        closed_to_probe(subject, &declared, &opened),
        unknown_listener(subject),
        listed_for_clients(subject),
        not_listed(subject),
        not_for_members(subject, &opened),
        switched_off(subject),
        other_scheme(subject),
        opened_twice(subject),
        listed_twice(subject),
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
    let reason = format!(
        "the setting {name} opens port {port}, but the container declares others, such as {closed}"
    );
    let settle = "use the same ports in the settings and in the container";
    Some(Statement::unknown(Fact::Running, reason, settle).at_place(&given.place))
}

/// Returns the doubt if a setting opens a port that another one opens, that the members use, or that the container has for something else.
fn opened_twice(subject: &Subject<'_, '_>) -> Option<Statement> {
    let opens = |it: &&Given<'_>| {
        it.has_word(&["address", "listen*", "port", "ports"])
            && !it.has_word(&[
                "advertis*",
                "announce",
                "external",
                "master",
                "primary",
                "publish*",
            ])
    };
    let ports = |given: &Given<'_>| -> Vec<i32> {
        let all = addresses(subject, &given.value).into_iter();
        let all = all.filter_map(|it| it.port).chain(given.value.parse().ok());
        all.filter(|port| *port > 1024).collect()
    };
    let settings: Vec<_> = subject.settings().filter(opens).take(64).collect();
    let declared = subject.launch.container().ports().ok()?;

    settings.iter().enumerate().find_map(|(position, given)| {
        let is_auxiliary = given.has_word(&AUXILIARY);
        let is_taken = |port: &i32| {
            let others = settings
                .iter()
                .enumerate()
                .filter(|(at, _)| *at != position);
            let mut rivals = others.map(|(_, other)| other).filter(|other| {
                let is_repeated = other.name == given.name && given.words == "listener.address";
                is_repeated || is_auxiliary && !other.has_word(&AUXILIARY)
            });
            let is_of_members = subject
                .system
                .peer_ports
                .iter()
                .any(|it| i32::from(*it) == *port);
            // A key such as `ports.grpc` has the name of its port.
            let purpose = given
                .words
                .strip_prefix("ports.")
                .and_then(|it| it.split('.').next());
            let mut names = declared
                .iter()
                .filter(|it| it.container_port == Some(*port))
                .filter_map(|it| it.name);

            rivals.any(|other| ports(other).contains(port))
                || is_of_members && (is_auxiliary || given.words.starts_with("listeners."))
                || is_auxiliary && names.clone().any(|name| name == "client")
                || purpose.is_some_and(|purpose| {
                    names.any(|name| name.starts_with("http") && !purpose.starts_with("http"))
                })
        };
        let port = ports(given).into_iter().find(is_taken)?;
        let reason = format!("{} has port {port}, which the server also uses", given.name);
        let statement = Statement::unknown(Fact::Running, reason, "give it another port");
        Some(statement.at_place(&given.place))
    })
}

/// Returns the doubt if the address of a member has two ports, and they are the same.
fn listed_twice(subject: &Subject<'_, '_>) -> Option<Statement> {
    let given = subject.settings().find(|given| {
        let mut ports = subject.system.peer_ports.iter();
        ports.any(|port| given.value.contains(&format!(":{port}:{port}")))
    })?;
    let reason = format!("{} gives a member the same port twice", given.name);
    Some(Statement::unknown(Fact::Running, reason, "use two ports").at_place(&given.place))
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
        let of_members = all.iter().filter(|it| {
            it.ordinal(subject.set).is_some() && it.host.split('.').nth(1) == Some(subject.service)
        });
        // A replica names its primary, whatever the host is.
        let of_primary = given.value.rsplit(',').next()?.parse().ok();
        let of_primary = of_primary.filter(|_| given.has_word(&["replicaof", "slaveof"]));
        let mut ports = of_members.filter_map(|it| it.port).chain(of_primary);
        let port = ports.find(|port| !known.contains(port))?;

        let reason = format!(
            "{} has port {port}, on which no member seems to listen",
            given.name
        );
        let statement = Statement::unknown(Fact::OneCluster, reason, "use a port of the container");
        Some(statement.at_place(&given.place))
    })
}

/// Returns the doubt if a probe connects to a port that nothing else names, that is not open to it, or that is for members.
fn closed_to_probe(
    subject: &Subject<'_, '_>,
    declared: &BTreeSet<i32>,
    opened: &BTreeMap<i32, &Given<'_>>,
) -> Option<Statement> {
    let container = subject.launch.container();
    let is_named = |port: i32| {
        let mut others = subject
            .traces
            .others()
            .iter()
            .flat_map(|it| it.container().ports().unwrap_or_default());
        declared.contains(&port)
            || opened.contains_key(&port)
            || others.any(|it| it.container_port == Some(port))
            || subject
                .traces
                .text(|text| text.contains(&port.to_string()))
                .is_some()
    };
    subject.system.reviewed().filter(|_| !declared.is_empty())?;

    PROBES.into_iter().find_map(|field| {
        let probe = container.node.get(field).ok()?;
        let command = probe.strings_at("exec.command").ok()?.join(" ");
        let marks = [
            "localhost:",
            "localhost ",
            "127.0.0.1:",
            "127.0.0.1 ",
            " -p ",
            "--port ",
            "--port=",
        ];
        let in_command = marks.into_iter().filter_map(|mark| {
            let rest = command.split_once(mark)?.1;
            rest.split(|it: char| !it.is_ascii_digit())
                .next()?
                .parse()
                .ok()
        });
        let in_fields = ["tcpSocket.port", "httpGet.port", "grpc.port"]
            .map(|it| number(subject, probe.value_at(it)));
        let for_members = in_fields[1].filter(|port| {
            subject
                .system
                .peer_ports
                .iter()
                .any(|it| i32::from(*it) == *port)
        });
        let of_leader = subject.system.reviewed()?.leader_ports;
        let closed = for_members
            .or(in_fields[0].filter(|port| of_leader.iter().any(|it| i32::from(*it) == *port)));
        // The kubelet connects to the address of the pod.
        let is_on_node =
            subject.review.pod_spec().ok()?.boolean_at("hostNetwork") == Ok(Some(true));
        let on_loopback = in_fields.into_iter().flatten().find(|port| {
            let all = opened
                .get(port)
                .map(|it| addresses(subject, &it.value))
                .unwrap_or_default();
            let mut own = all.iter().filter(|it| it.port == Some(*port)).peekable();
            !is_on_node && own.peek().is_some() && own.all(Address::is_loopback)
        });
        let mut ports = in_fields.into_iter().flatten().chain(in_command);

        let port = closed
            .or(on_loopback)
            .or_else(|| ports.find(|port| !is_named(*port)))?;
        let reason = format!("the {field} uses port {port}, on which the server may not answer it");
        Some(
            Statement::unknown(
                Fact::Running,
                reason,
                "use a port for clients or for monitoring",
            )
            .at(probe.path()),
        )
    })
}

/// Returns the number of the port of a probe, which can be the name of one.
fn number(subject: &Subject<'_, '_>, port: Option<&Value>) -> Option<i32> {
    match port? {
        Value::String(name) => {
            let ports = subject.launch.container().ports().ok()?;
            ports
                .iter()
                .find(|it| it.name == Some(name))?
                .container_port
        }
        number => i32::try_from(number.as_i64()?).ok(),
    }
}

/// Returns the doubt if a setting refers to a listener by a name that the list of listeners does not have.
fn unknown_listener(subject: &Subject<'_, '_>) -> Option<Statement> {
    let is_list = |it: &&Given<'_>| it.words.ends_with("listeners") && it.value.contains("://");
    let lists: Vec<&Given<'_>> = subject.settings().filter(is_list).collect();
    let is_reference = |it: &&Given<'_>| {
        ["listener.name", "listener.names"]
            .iter()
            .any(|end| it.words.ends_with(end))
    };
    let has_map = |name: &str| {
        let mut maps = subject
            .settings()
            .filter(|it| it.words.ends_with("protocol.map"));
        maps.all(|map| {
            map.value.contains('$')
                || map
                    .value
                    .split(',')
                    .any(|it| it.split(':').next() == Some(name))
        })
    };

    let own = lists.iter().find(|it| !it.has_word(&["advertised"]))?;
    let names = |list: &Given<'_>| -> Vec<String> {
        list.value
            .split(',')
            .filter_map(|it| Some(it.split_once("://")?.0.to_owned()))
            .collect()
    };
    // A server of one role lacks the listener of the other role.
    let has_all_roles = subject
        .settings()
        .any(|it| it.has_word(&["roles"]) && it.value.contains(','));
    let references = subject
        .settings()
        .filter(is_reference)
        .filter(|_| has_all_roles);
    let mut used = references.map(|it| (it.value.clone(), it)).chain(
        lists
            .iter()
            .flat_map(|list| names(list).into_iter().map(move |name| (name, *list))),
    );

    let (name, given) = used.find(|(name, _)| {
        !name.contains(['$', ',']) && (!names(own).contains(name) || !has_map(name))
    })?;
    let reason = format!(
        "{} has the listener {name}, which the other settings for listeners lack",
        given.name
    );
    Some(
        Statement::unknown(Fact::Running, reason, "use the same names in all of them")
            .at_place(&given.place),
    )
}

/// Returns the doubt if the list of members has a port that the servers advertise to their clients.
fn listed_for_clients(subject: &Subject<'_, '_>) -> Option<Statement> {
    let setting = subject.system.setting(topic::ADVERTISED_ADDRESSES)?;
    let advertised = subject
        .traces
        .values(setting.names)
        .into_iter()
        .next()?
        .found
        .value;
    let entries = advertised
        .split(',')
        .filter(|it| setting.except.is_none_or(|except| !it.starts_with(except)));
    let for_clients: Vec<_> = entries
        .flat_map(|it| addresses(subject, it))
        .filter_map(|it| it.port)
        .collect();

    let list = subject
        .traces
        .values(subject.system.joining().lists)
        .into_iter()
        .next()?
        .found;
    let port = addresses(subject, &list.value)
        .iter()
        .find_map(|it| it.port.filter(|it| for_clients.contains(it)))?;
    let reason = format!("{} has port {port}, which is for clients", list.name.name());
    Some(
        Statement::unknown(Fact::OneCluster, reason, "use the port for members")
            .at_place(&list.place),
    )
}

/// Returns the doubt if a server tells its peers a port that the list of members does not have.
fn not_listed(subject: &Subject<'_, '_>) -> Option<Statement> {
    let list = subject
        .traces
        .values(subject.system.joining().lists)
        .into_iter()
        .next()?
        .found;
    let mut told = subject
        .settings()
        .filter(|it| it.has_word(&["advertis*"]) && it.has_word(&["peer"]));
    told.find_map(|given| {
        let port = addresses(subject, &given.value).first()?.port?;
        (!list.value.contains(&format!(":{port}")) && !list.value.contains('$')).then(|| {
            let reason = format!(
                "{} has port {port}, which {} does not have",
                given.name,
                list.name.name()
            );
            Statement::unknown(Fact::OneCluster, reason, "use the same port in both")
                .at_place(&given.place)
        })
    })
}

/// Returns the doubt if a list of members has a port that is neither a usual one for members, nor set as one.
fn not_for_members(
    subject: &Subject<'_, '_>,
    opened: &BTreeMap<i32, &Given<'_>>,
) -> Option<Statement> {
    let usual = subject.system.peer_ports;
    let is_for_members = |port: &i32| {
        usual.iter().any(|it| i32::from(*it) == *port)
            || opened.get(port).is_some_and(|it| {
                it.has_word(&["cluster", "peer", "transport", "wsrep"])
                    || usual.len() == 1 && it.words.ends_with("port.number")
            })
    };
    let is_list = |it: &&Given<'_>| {
        it.has_word(&["routes", "seed"])
            || ["initial.cluster", "cluster.address"]
                .iter()
                .any(|end| it.words.ends_with(end))
    };

    subject.settings().filter(is_list).find_map(|given| {
        let ports = addresses(subject, &given.value)
            .into_iter()
            .filter_map(|it| it.port);
        let port = ports
            .into_iter()
            .find(|port| !usual.is_empty() && !is_for_members(port))?;
        let reason = format!(
            "{} has port {port}, which does not seem to be for members",
            given.name
        );
        Some(
            Statement::unknown(Fact::OneCluster, reason, "use the port for members")
                .at_place(&given.place),
        )
    })
}

/// Returns the doubt if a setting closes a port that the container declares under that name, or the main one.
fn switched_off(subject: &Subject<'_, '_>) -> Option<Statement> {
    let ports = subject.launch.container().ports().ok()?;
    let has_tls_port = subject
        .given
        .iter()
        .any(|it| it.has_word(&["tls", "ssl"]) && it.has_word(&["port", "listeners"]));
    let given = subject.settings().find(|given| {
        let is_off = ["0", "-1", "none"].contains(&given.value.as_str())
            && given.has_word(&["port", "ports", "listeners"]);
        let mut names = given
            .words
            .split('.')
            .filter(|word| !["port", "ports", "listeners", "tcp"].contains(word));
        is_off
            && match (names.next(), names.next()) {
                (None, _) => !has_tls_port,
                (name, None) => ports.iter().any(|port| port.name == name),
                _ => false,
            }
    })?;

    let reason = format!(
        "{} closes a port that clients or probes may need",
        given.name
    );
    Some(
        Statement::unknown(
            Fact::Running,
            reason,
            "open the port, or remove it from the container",
        )
        .at_place(&given.place),
    )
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
    for field in PROBES {
        let request = container.node.get(field).ok()?.get("httpGet").ok()?;
        let port = number(subject, request.value_at("port"));
        let is_secure = request.text_at("scheme") == Ok("HTTPS");
        let command = container
            .node
            .get(field)
            .ok()?
            .strings_at("exec.command")
            .ok()?
            .join(" ");
        let asks_securely = !command.contains('\n')
            && ["--tls", "--ssl ", "https://"]
                .iter()
                .any(|it| command.contains(it));
        if (is_secure || asks_securely) && !mentions_tls(subject) {
            let reason = format!("the {field} uses TLS, but no setting gives it to the server");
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

/// Returns whether anything in the pod speaks of TLS, other than to switch it off.
fn mentions_tls(subject: &Subject<'_, '_>) -> bool {
    let words = ["cert*", "https", "ssl", "tls"];
    let by_setting = subject.given.iter().any(|given| {
        let is_off = given.has_word(&["disable*"]) != ["false", "no", "0"].contains(&&*given.value);
        given.has_word(&words) && !is_off
            || given.value.contains("https://") && !given.words.ends_with("cluster.addr")
    });
    let mounts = subject
        .launch
        .container()
        .node
        .items_at("volumeMounts")
        .unwrap_or_default();
    let has_certificates = |mount: &workload::Node<'_>| {
        let text = ["name", "mountPath"]
            .map(|field| mount.text_at(field).unwrap_or_default())
            .concat();
        ["cert", "ssl", "tls", "secret"]
            .iter()
            .any(|word| text.contains(word))
    };
    by_setting || mounts.iter().any(has_certificates)
}
