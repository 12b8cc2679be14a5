//! Doubts about the identity of a member: it changes with the pod, is the same in all pods, or is not in the list of members.

use policy::{Disruption, Fact, Statement};
use workload::catalogue::topic;
use workload::container::EnvVar;
use workload::launch::{OfPod, Trace};

use crate::map::pod::server::Server;

const UID: &str = "metadata.uid";

pub(super) fn doubts(server: &Server<'_, '_>) -> Vec<Statement> {
    let mut doubts = Vec::from_iter(changes_with_pod(server));
    if server.has_peers() {
        doubts.extend(shared_name(server));
        doubts.extend(own_cluster_name(server));
        doubts.extend(ordinal_not_listed(server));
    }
    doubts
}

/// Returns the field of the pod that a variable takes its value from, or an empty text.
fn field<'a>(variable: &EnvVar<'a>) -> &'a str {
    let field = variable.node.text_at("valueFrom.fieldRef.fieldPath");
    field.unwrap_or_default()
}

/// Returns whether a value refers to a variable, with the syntax of the kubelet or of a shell.
fn refers_to(value: &str, variable: &EnvVar<'_>) -> bool {
    let is_name = |letter: char| letter.is_ascii_alphanumeric() || letter == '_';
    value.split('$').skip(1).any(|rest| {
        let after = rest
            .trim_start_matches(['(', '{'])
            .strip_prefix(variable.name);
        after.is_some_and(|after| !after.starts_with(is_name))
    })
}

/// Returns the doubt if the identity or a directory of a member has the UID, the address or the node of its pod.
fn changes_with_pod(server: &Server<'_, '_>) -> Option<Statement> {
    let container = server.launch.container();
    let kept = server.system.kept().iter();
    let directories = kept.flat_map(|kept| server.traces.values(&kept.names(container.image)));
    let stored = directories.chain(server.values(topic::IDENTITY));
    let mut stored: Vec<String> = stored.map(|trace| trace.found.value).collect();
    for mount in container.node.items_at("volumeMounts").ok()? {
        stored.push(mount.text_at("subPathExpr").ok()?.to_owned());
    }
    // Many systems learn a new address of a member, but none a new name.
    let names = server.values(topic::OWN_NAME);

    let variables = container.env().ok()?;
    let variable = variables.iter().find(|variable| {
        let changes = [UID, "spec.nodeName", "status.hostIP"].contains(&field(variable))
            || server
                .traces
                .has_pod_address(&format!("$({})", variable.name));
        let is_in_name = |name: &Trace<'_>| refers_to(&name.found.value, variable);
        changes && stored.iter().any(|value| refers_to(value, variable))
            || field(variable) == UID && names.iter().any(is_in_name)
    })?;

    let reason = format!(
        "the identity or a directory of a member has {}, which can change with each pod",
        field(variable)
    );
    let settle = "use metadata.name";
    let doubt = Statement::doubt("changing-identity", Fact::Rejoins, reason, settle);
    Some(doubt.during(&[Disruption::Always]).at(variable.node.path()))
}

/// Returns the doubt if all members start with the same name or address. A value that is not certain is often a placeholder.
fn shared_name(server: &Server<'_, '_>) -> Option<Statement> {
    let names = server.values(topic::OWN_NAME);
    let is_shared =
        |trace: &&Trace<'_>| trace.is_certain && !trace.found.value.contains(['$', '`', '{']);
    let found = &names.iter().find(is_shared)?.found;

    (server.review.members().ok()?.replicas > 1).then(|| {
        let reason = format!("{} is the same for all members", found.name.name());
        let settle = "take it from the name of the pod";
        Statement::doubt("shared-identity", Fact::OneCluster, reason, settle)
            .during(&[Disruption::Always])
            .at_place(&found.place)
    })
}

/// Returns the doubt if a name that all members must share has a field that differs between the pods.
fn own_cluster_name(server: &Server<'_, '_>) -> Option<Statement> {
    let mut variables = server.launch.container().env().ok()?;
    variables.retain(|variable| [UID, "metadata.name", "status.podIP"].contains(&field(variable)));
    let differs = |trace: &&Trace<'_>| {
        // A shell can cut the ordinal off the name of the pod.
        let value = &trace.found.value;
        !value.contains('%') && variables.iter().any(|variable| refers_to(value, variable))
    };
    let names = server.values(topic::CLUSTER_NAME);
    let found = &names.iter().find(differs)?.found;

    let reason = format!("{} differs between the pods", found.name.name());
    let settle = "give all members the same value";
    let doubt = Statement::doubt("other-cluster-name", Fact::OneCluster, reason, settle);
    Some(doubt.during(&[Disruption::Always]).at_place(&found.place))
}

/// Returns the doubt if each member takes its ordinal as its identity, but the list of members counts from another number.
fn ordinal_not_listed(server: &Server<'_, '_>) -> Option<Statement> {
    let identities = server.values(topic::IDENTITY);
    let identity = &identities.first()?.found;
    let added = added_to_ordinal(server, &identity.value)?;
    let mut others = identities.iter();
    if others.any(|other| added_to_ordinal(server, &other.found.value) != Some(added)) {
        return None;
    }

    let lists = server.traces.values(server.system.joining().lists);
    let entries = lists.first()?.found.value.split([' ', ',', '\n']);
    let numbers = entries.filter_map(|entry| {
        let (member, _) = entry.split_once(['=', '@'])?;
        server.system.member_in(member).parse::<i64>().ok()
    });
    let lowest = numbers.min()?;
    let first = server.review.members().ok()?.first_ordinal + i64::from(added);

    (lowest != first).then(|| {
        let reason = format!(
            "the identities count from {first}, but the list of members counts from {lowest}"
        );
        let settle = format!("count from {first} in the list");
        Statement::doubt("unlisted-member", Fact::OneCluster, reason, settle)
            .at_place(&identity.place)
    })
}

/// Returns the number that a value such as `$((${HOSTNAME##*-} + 1))` adds to the ordinal of the pod.
fn added_to_ordinal(server: &Server<'_, '_>, value: &str) -> Option<u8> {
    if server.launch.of_pod(value) == Some(OfPod::Ordinal)
        || value.starts_with("${") && value.ends_with("##*-}")
    {
        return Some(0);
    }
    let sum = value.strip_prefix("$((")?.strip_suffix("))")?;
    let (ordinal, added) = sum.split_once('+')?;
    added
        .trim()
        .parse()
        .ok()
        .filter(|_| ordinal.contains("##*-"))
}
