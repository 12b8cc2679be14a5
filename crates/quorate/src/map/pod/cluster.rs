//! Looks for evidence that the members form one system.

use policy::cluster::STATEFUL_SETS;
use policy::{Fact, Review, Statement};
use workload::catalogue::{Setting, System, topic};
use workload::launch::{Launch, Trace, Traces};
use workload::{FieldError, Path};

use crate::map::pod::server::Server;

/// Returns the statement that the members form one system, or the doubt about it.
pub(super) fn statement(server: &Server<'_, '_>) -> Result<Option<Statement>, FieldError> {
    let review = server.review;
    let owners = review.object.dig("metadata.ownerReferences")?;
    let is_operated = review.kind() == STATEFUL_SETS.kind && !owners.items()?.is_empty();

    let evidence = evidence(review, server.launch, &server.traces)?;
    let statement = match evidence {
        Some(statement) => statement,
        None if is_operated => Statement::shown(Fact::OneCluster, "an operator owns the members")
            .assuming("the operator joins the members")
            .at(owners.path()),
        // The first of several workloads may found the system, and the others name it.
        None if review.object.int32_at("spec.replicas")?.unwrap_or(1) == 1 => return Ok(None),
        None => no_evidence(Some(server.system), server.launch.container().node.path()),
    };
    Ok(Some(statement))
}

/// Returns the doubts about the list of members and their identities.
pub(super) fn doubts(server: &Server<'_, '_>) -> Result<Vec<Statement>, FieldError> {
    let Server { system, traces, .. } = server;
    let replicas = server.review.object.int32_at("spec.replicas")?.unwrap_or(1);
    let mut doubts = Vec::from_iter(expects_more_members(server));
    if replicas > 1 {
        doubts.extend(short_list(server, replicas));
        doubts.extend(one_identity(system, traces));
    }
    Ok(doubts)
}

/// Returns the doubt if a setting counts more members than there are.
fn expects_more_members(server: &Server<'_, '_>) -> Option<Statement> {
    let names = server.system.membership.iter();
    let mut values = names.flat_map(|name| server.traces.values(&[*name]));
    values.find_map(|trace| {
        let expected = i64::from(trace.first().parse::<u8>().ok()?);
        let (name, members) = (trace.found.name.name(), server.members);
        (expected > members).then(|| {
            let reason = format!("{name} waits for {expected} members, but there are {members}");
            let settle = format!("set it to {members}");
            Statement::doubt("waits-for-more-members", Fact::OneCluster, reason, settle)
                .at_place(&trace.found.place)
        })
    })
}

/// Returns the statement that a container finds the other members, or the doubt about it. `None` without any evidence.
pub(super) fn evidence(
    review: &Review<'_>,
    launch: &Launch<'_>,
    traces: &Traces<'_, '_>,
) -> Result<Option<Statement>, FieldError> {
    let set = review.object.text_at("metadata.name")?;
    let Some(system) = launch.system() else {
        return Ok(names_pods(traces, set));
    };

    let shown = |name: &str| {
        Statement::shown(
            Fact::OneCluster,
            format!("{name} tells the members how to find each other"),
        )
    };
    let by_sign = system.cluster_signs().iter().find_map(|entry| {
        let seen = traces.find(&entry.signs)?;
        let statement = match entry.assumes {
            _ if launch.overlooks(&seen.place) && traces.with_preparing().count() == 1 => {
                let reason = format!(
                    "the server does not seem to read the file with {}",
                    seen.name
                );
                let settle =
                    "name the file in the command, or mount it where the image looks for it";
                Statement::unknown(Fact::OneCluster, reason, settle)
            }
            Some(step) => Statement::shown(
                Fact::OneCluster,
                format!("{} prepares the members to be joined", seen.name),
            )
            .assuming(step),
            None => shown(&seen.name),
        };
        Some(statement.at_place(&seen.place))
    });
    if !system.cluster_signs().is_empty() {
        return Ok(by_sign);
    }

    let mut values = system
        .membership
        .iter()
        .flat_map(|name| traces.values(&[*name]));
    let by_list = values.find(|trace| names_others(system, trace));
    let by_list = by_list.map(|trace| shown(trace.found.name.name()).at_place(&trace.found.place));
    let has_list = !system.joining().lists.is_empty();
    Ok(by_list.or_else(|| names_pods(traces, set).filter(|_| !has_list)))
}

/// Returns the statement that nothing shows one system.
pub(super) fn no_evidence(system: Option<&System>, place: Path) -> Statement {
    let signs = system.map_or(&[][..], System::cluster_signs);
    let in_signs = signs
        .iter()
        .flat_map(|entry| entry.signs.when)
        .find_map(|sign| match sign {
            workload::catalogue::Sign::Value(names, _) => names.first(),
            _ => None,
        });
    let settle = match in_signs.or_else(|| system?.membership.first()) {
        Some(setting) => format!(
            "name the members in {}, in the container or in a ConfigMap",
            setting.name()
        ),
        None => "name the other members in the container or in a ConfigMap".to_owned(),
    };
    let reason = "nothing in the manifests tells the members how to find each other";
    Statement::unknown(Fact::OneCluster, reason, settle).at(place)
}

fn names_others(system: &System, trace: &Trace<'_>) -> bool {
    let (joining, found) = (system.joining(), &trace.found);
    let is_list = joining.lists.contains(&found.name);
    let founds = joining
        .founds
        .iter()
        .any(|(_, value)| *value == found.value);
    !founds && (!is_list || found.value.trim().contains([',', ' ', '\n', '$']))
}

/// Returns the statement that the container names a pod of its own workload, as in `db-0.db` or `db-{0...3}`.
fn names_pods(traces: &Traces<'_, '_>, set: &str) -> Option<Statement> {
    let prefix = format!("{set}-");
    let place = traces.text(|text| {
        let mut rests = text.split(&prefix).skip(1);
        rests.any(|rest| rest.starts_with(|letter: char| letter.is_ascii_digit() || letter == '{'))
    })?;
    let statement = Statement::shown(
        Fact::OneCluster,
        "the configuration names the pods of other members",
    );
    Some(statement.at_place(&place))
}

/// Returns the doubt if a list that must have all members lacks one. A script may complete it, so this is no finding.
fn short_list(server: &Server<'_, '_>, replicas: i32) -> Option<Statement> {
    let is_complete = |Trace { found, .. }: &Trace<'_>| {
        found.value.contains('$') || server.pods_in(&found.value) >= replicas.into()
    };
    let lists = server.traces.values(server.system.joining().lists);
    let list = lists.first().filter(|_| !lists.iter().any(is_complete))?;

    let name = list.found.name.name();
    let reason = format!("{name} does not name all {replicas} pods");
    let settle = format!("name each pod in {name}");
    let statement = Statement::doubt("short-list", Fact::OneCluster, reason, settle);
    Some(statement.at_place(&list.found.place))
}

/// Returns the doubt if the manifests show only one identity for all members. In files, it is often a placeholder.
fn one_identity(system: &System, traces: &Traces<'_, '_>) -> Option<Statement> {
    let values = traces.values(system.setting(topic::IDENTITY)?.names);
    let first = &values.first()?.found;
    let is_shared = values.iter().all(|trace| trace.found.value == first.value)
        && !first.value.contains(['$', '`'])
        && !matches!(first.name, Setting::Key(_));

    let name = first.name.name();
    let reason = format!("{name} seems to be the same for all members");
    let settle = format!("take {name} from the name of the pod");
    let statement = Statement::doubt("shared-identity", Fact::OneCluster, reason, settle);
    is_shared.then(|| statement.at_place(&first.place))
}
