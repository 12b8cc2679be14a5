//! Doubts about the start of a member: its identity, its heap and its files.

use policy::{Disruption, Fact, Review, Statement};
use serde_json::Value;
use workload::catalogue::{Asks, System, topic};
use workload::launch::{FileKey, Launch, OfPod, Traces};
use workload::{glob, health};

use super::Subject;

/// Options of Java 8 with which Java 17 does not start.
const OF_OLD_JAVA: [&str; 7] = [
    "MaxPermSize",
    "PrintGCDateStamps",
    "PrintGCTimeStamps",
    "UseCGroupMemoryLimitForHeap",
    "UseConcMarkSweepGC",
    "UseGCLogFileRotation",
    "UseParNewGC",
];

pub(super) fn doubts(subject: &Subject<'_, '_>) -> Vec<Statement> {
    let Subject {
        review,
        system,
        launch,
        traces,
        ..
    } = subject;
    let doubts = [
        changing_name(system, launch, traces),
        heap_above_maximum(system, traces),
        ordinal_not_listed(review, system, launch, traces),
        quoted_variable(launch, traces),
        probe_on_unknown_port(launch, traces),
        missing_file(launch),
        name_as_number(subject),
        waits_for_readiness(subject),
        hidden_without_majority(subject),
        option_of_old_java(subject),
        read_only_file(system, launch),
        changing_version(system, launch),
        expects_more_members(subject),
    ];
    doubts.into_iter().flatten().collect()
}

/// Returns the doubt if the list numbers the members, and their identity is the name of the pod.
fn name_as_number(subject: &Subject<'_, '_>) -> Option<Statement> {
    let Subject {
        system,
        launch,
        traces,
        ..
    } = subject;
    let identity = traces.proven(system.setting(topic::IDENTITY)?.names)?.found;
    let list = traces
        .values(system.joining().lists)
        .into_iter()
        .next()?
        .found;
    system
        .member_in(list.value.split_once(['=', '@'])?.0)
        .parse::<i32>()
        .ok()?;

    (launch.of_pod(&identity.value) == Some(OfPod::Name)).then(|| {
        let reason = format!(
            "{} is the name of the pod, but {} has numbers",
            identity.name.name(),
            list.name.name()
        );
        let settle = "take it from the label apps.kubernetes.io/pod-index";
        Statement::unknown(Fact::Running, reason, settle).at_place(&identity.place)
    })
}

/// Returns the doubt if a member starts, or gets its name, only after another is ready, and the port of its probe may open only with a majority.
fn waits_for_readiness(subject: &Subject<'_, '_>) -> Option<Statement> {
    let Subject { review, system, .. } = subject;
    let container = subject.launch.container();
    let probe = container.node.get("readinessProbe").ok()?;
    probe.value_at("tcpSocket")?;
    if !subject.has_peers()
        || system.joining().lists.is_empty()
        || health::fact(system, container, &probe, "").ok()?.is_some()
    {
        return None;
    }

    let service = review
        .namespace
        .get("v1", "Service", subject.service)
        .ok()?;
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
        "{cause} only after the readinessProbe passes, and its port may open only with a majority"
    );
    Some(Statement::unknown(Fact::Restarts, reason, settle).at(probe.path()))
}

/// Returns the doubt if the Service names only ready pods, and these need the majority. The finding needs proof that the members use these names.
fn hidden_without_majority(subject: &Subject<'_, '_>) -> Option<Statement> {
    let container = subject.launch.container();
    let probe = container.node.get("readinessProbe").ok()?;
    let (fact, _) = health::fact(subject.system, container, &probe, "").ok()??;
    if !subject.has_peers() || fact.asks != Asks::Quorum {
        return None;
    }

    let namespace = subject.review.namespace;
    let service = namespace.get("v1", "Service", subject.service).ok()??;
    (service["spec"]["publishNotReadyAddresses"] != true).then(|| {
        let reason =
            "a pod has a name only after the readinessProbe passes, which needs the majority";
        let settle = "set publishNotReadyAddresses in the Service";
        Statement::unknown(Fact::Restarts, reason, settle).at(probe.path())
    })
}

/// Returns the doubt if a setting has an option of Java 8. The version of Java in the image is not known.
fn option_of_old_java(subject: &Subject<'_, '_>) -> Option<Statement> {
    subject.system.reviewed()?;
    subject.given.iter().find_map(|given| {
        let option = OF_OLD_JAVA
            .iter()
            .find(|option| given.value.contains(**option))?;
        let reason = format!(
            "{} has {option}, with which Java 17 does not start",
            given.name
        );
        Some(Statement::unknown(Fact::Running, reason, "remove the option").at_place(&given.place))
    })
}

fn missing_file(launch: &Launch<'_>) -> Option<Statement> {
    let (path, place) = launch.missing_file()?;
    let reason = format!("the command names {path}, which the ConfigMap there does not have");
    Some(Statement::unknown(Fact::Running, reason, "name a key of the ConfigMap").at_place(place))
}

fn read_only_file(system: &System, launch: &Launch<'_>) -> Option<Statement> {
    system.reviewed().filter(|it| it.rewrites_configuration)?;
    let (path, place) = launch.read_only_file()?;
    let reason =
        format!("the server must write to {path}, but the files of a ConfigMap are read-only");
    Some(
        Statement::unknown(Fact::Running, reason, "copy the file to a volume first")
            .at_place(place),
    )
}

fn changing_version(system: &System, launch: &Launch<'_>) -> Option<Statement> {
    let container = launch.container();
    let name = container.image.rsplit('/').next()?;
    let is_latest = !name.contains([':', '@', '$']) || name.ends_with(":latest");
    (is_latest && system.reviewed().is_some() && system.is_named_by(container.image)).then(|| {
        let reason = "the image has no version, so a new pod can get one that refuses its data or the other members";
        Statement::unknown(Fact::Rejoins, reason, "name a version").at(container.node.path().field("image"))
    })
}

/// Returns the doubt if a setting counts more members than there are.
fn expects_more_members(subject: &Subject<'_, '_>) -> Option<Statement> {
    let names = subject.system.membership.iter();
    let mut values = names.flat_map(|name| subject.traces.values(&[*name]));
    values.find_map(|trace| {
        let expected = i64::from(trace.first().parse::<u8>().ok()?);
        let (name, members) = (trace.found.name.name(), subject.members);
        (expected > members).then(|| {
            let reason = format!("{name} waits for {expected} members, but there are {members}");
            Statement::unknown(Fact::Running, reason, format!("set it to {members}"))
                .at_place(&trace.found.place)
        })
    })
}

/// Returns the doubt if the identity or a directory of a member has the UID or the address of its pod.
fn changing_name(
    system: &System,
    launch: &Launch<'_>,
    traces: &Traces<'_, '_>,
) -> Option<Statement> {
    let container = launch.container();
    let identity = system.setting(topic::IDENTITY).map(|it| it.names.to_vec());
    let directories = system.kept().iter().map(|it| it.names(container.image));
    let mut values = Vec::new();
    for trace in directories
        .chain(identity)
        .flat_map(|it| traces.values(&it))
    {
        values.push(trace.found.value);
    }
    for mount in container.node.items_at("volumeMounts").ok()? {
        values.push(mount.text_at("subPathExpr").ok()?.to_owned());
    }

    container.env().ok()?.iter().find_map(|variable| {
        let field = variable.node.text_at("valueFrom.fieldRef.fieldPath").ok()?;
        let reference = format!("$({})", variable.name);
        let is_used = values.iter().any(|value| value.contains(&reference));
        let changes = ["metadata.uid", "spec.nodeName", "status.hostIP"].contains(&field)
 || traces.has_pod_address(&reference);

        (is_used && changes).then(|| {
            let reason = format!(
                "the identity or a directory of a member has {field}, which can change with each pod"
            );
            Statement::unknown(Fact::Rejoins, reason, "use metadata.name").during(&[Disruption::Always]).at(variable.node.path())
        })
    })
}

/// Returns the doubt if `-Xms` is above `-Xmx`, or differs where it must not. Of two equal options, Java takes the last.
fn heap_above_maximum(system: &System, traces: &Traces<'_, '_>) -> Option<Statement> {
    let options = system
        .setting(topic::JVM_OPTIONS)
        .map_or(&[][..], |it| it.names);
    let names = system.heap().iter().chain(options);

    names
        .flat_map(|name| traces.values(&[*name]))
        .find_map(|trace| {
            let size = |option: &str| {
                let mut words = trace.found.value.split_whitespace().rev();
                let size = words.find_map(|word| word.strip_prefix(option))?;
                let size = size.to_lowercase();
                let (number, shift) = [("k", 10), ("m", 20), ("g", 30), ("", 0)]
                    .into_iter()
                    .find_map(|(unit, shift)| Some((size.strip_suffix(unit)?, shift)))?;
                number.parse::<u64>().ok()?.checked_mul(1 << shift)
            };
            let most = size("-Xmx")?;
            let first = size("-Xms").unwrap_or(most);
            let reason = if most < 64 << 20 {
                "-Xmx is below 64m, in which the server may not start"
            } else if first > most {
                "-Xms is above -Xmx, and Java does not start with these options"
            } else if first < most && system.reviewed()?.needs_fixed_heap {
                "-Xms differs from -Xmx, and the server may refuse to start with that"
            } else {
                return None;
            };
            let statement = Statement::unknown(
                Fact::Running,
                reason,
                "give -Xms and -Xmx the same, sufficient size",
            );
            Some(statement.at_place(&trace.found.place))
        })
}

/// Returns the doubt if each member takes its ordinal as its identity, but the list of members counts from another number.
fn ordinal_not_listed(
    review: &Review<'_>,
    system: &System,
    launch: &Launch<'_>,
    traces: &Traces<'_, '_>,
) -> Option<Statement> {
    // The number that a value such as `$((${HOSTNAME##*-} + 1))` adds to the ordinal.
    let offset = |value: &str| {
        if launch.of_pod(value) == Some(OfPod::Ordinal)
            || value.starts_with("${") && value.ends_with("##*-}")
        {
            return Some(0);
        }
        let (ordinal, added) = value
            .strip_prefix("$((")?
            .strip_suffix("))")?
            .split_once('+')?;
        ordinal
            .contains("##*-")
            .then_some(i32::from(added.trim().parse::<u8>().ok()?))
    };
    let identities = traces.values(system.setting(topic::IDENTITY)?.names);
    let identity = identities.first()?;
    let added = offset(&identity.found.value)?;
    if identities
        .iter()
        .any(|it| offset(&it.found.value) != Some(added))
    {
        return None;
    }

    let lists = traces.values(system.joining().lists);
    let entries = lists.first()?.found.value.split([' ', ',', '\n']);
    let numbers = entries.filter_map(|entry| {
        system
            .member_in(entry.split_once(['=', '@'])?.0)
            .parse::<i32>()
            .ok()
    });
    let lowest = numbers.min()?;
    let first = review
        .object
        .int32_at("spec.ordinals.start")
        .ok()?
        .unwrap_or(0)
        .saturating_add(added);

    (lowest != first).then(|| {
        let reason = format!(
            "the identities count from {first}, but the list of members counts from {lowest}"
        );
        Statement::unknown(
            Fact::OneCluster,
            reason,
            format!("count from {first} in the list"),
        )
        .at_place(&identity.found.place)
    })
}

/// Returns the doubt if a file has the name of the pod as a variable in quotes, and no script prepares the file.
fn quoted_variable(launch: &Launch<'_>, traces: &Traces<'_, '_>) -> Option<Statement> {
    if launch.steps().len() > 1 || traces.with_preparing().count() > 1 {
        return None;
    }
    launch.declared_variables().find_map(|(name, _)| {
        launch.of_pod(&format!("$({name})"))?;
        let quoted = format!("\"${name}\"");
        let place = traces.text(|text| text.lines().any(|line| line.trim_end().ends_with(&quoted)));
        let place = place.filter(|place| place.file.is_some())?;

        let reason = format!(
            "the configuration has {quoted} in quotes, so all members may get the same text"
        );
        Some(Statement::unknown(Fact::OneCluster, reason, "remove the quotes").at_place(&place))
    })
}

/// Returns the doubt if the command names a configuration file, and nothing configures the port of an HTTP probe.
///
/// It misses servers that find their file by themselves, and it also doubts a port that the server opens by default.
fn probe_on_unknown_port(launch: &Launch<'_>, traces: &Traces<'_, '_>) -> Option<Statement> {
    let container = launch.container();
    let ports = container.ports().ok()?;
    let mention = |number: i32| traces.text(|text| text.contains(&number.to_string()));
    let mut numbers = ports.iter().filter_map(|port| port.container_port);
    let is_configuration = |file: &FileKey| !glob::matches("*.sh", &file.key);
    let file = numbers.find_map(|number| mention(number)?.file.filter(is_configuration))?;
    launch.words().find(|(word, _)| word.ends_with(&file.key))?;

    ["startupProbe", "readinessProbe", "livenessProbe"]
        .into_iter()
        .find_map(|field| {
            let probe = container.node.get(field).ok()?;
            let number = match probe.value_at("httpGet.port")? {
                Value::String(name) => {
                    ports
                        .iter()
                        .find(|port| port.name == Some(name))?
                        .container_port?
                }
                number => i32::try_from(number.as_i64()?).ok()?,
            };
            mention(number).is_none().then(|| {
                let reason = format!(
                    "the {field} uses port {number}, which {} does not have",
                    file.key
                );
                Statement::unknown(Fact::Running, reason, "use the same port in both")
                    .at(probe.path())
            })
        })
}
