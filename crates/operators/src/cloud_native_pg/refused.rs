//! Fields of a `Cluster` that contradict each other. Source: `internal/webhook/v1/cluster_webhook.go`.
//!
//! They are doubts, because the rules of the webhook differ between versions.

use policy::{Fact, Statement};
use workload::catalogue::words::disk_size;
use workload::{FieldError, Node, glob};

use crate::pod::named;

/// Globs over `FixedConfigurationParameters` of `pkg/postgres/configuration.go`, each with the value that the operator writes into a `Cluster`.
#[rustfmt::skip]
const FIXED: [(&str, &str); 23] = [
    ("archive_command", ""), ("archive_mode", "on"), ("cluster_name", ""), ("data_directory", ""), ("data_sync_retry", ""),
    ("*_file", ""), ("hot_standby", ""), ("listen_addresses", ""), ("log_destination", "csvlog"), ("log_directory", "/controller/log"),
    ("log_file_mode", ""), ("log_filename", "postgres"), ("log_rotation_*", "0"), ("log_truncate_on_rotation", "false"),
    ("logging_collector", "on"), ("port", ""), ("restart_after_crash", ""), ("shared_preload_libraries", ""), ("ssl", ""),
    ("synchronous_standby_names", ""), ("syslog_*", ""), ("unix_socket_*", ""), ("wal_log_hints", "on"),
];

/// Pairs of fields that exclude each other.
const EXCLUSIVE: [(&str, &str); 6] = [
    ("bootstrap.pg_basebackup", "bootstrap.initdb"),
    ("bootstrap.recovery", "bootstrap.initdb"),
    (
        "certificates.serverAltDNSNames",
        "certificates.serverTLSSecret",
    ),
    ("imageCatalogRef", "imageName"),
    ("maxSyncReplicas", "postgresql.synchronous"),
    ("minSyncReplicas", "postgresql.synchronous"),
];
/// Pairs in which the first field needs the second.
const NEEDING: [(&str, &str); 2] = [
    (
        "certificates.replicationTLSSecret",
        "certificates.clientCASecret",
    ),
    (
        "certificates.serverTLSSecret",
        "certificates.serverCASecret",
    ),
];

/// Returns the doubts about the `spec` of a `Cluster`.
pub(super) fn doubts(spec: &Node<'_>, instances: i64) -> Result<Vec<Statement>, FieldError> {
    // The API server writes 0 into some fields.
    let is_set = |field| spec.value_at(field).is_some_and(|value| *value != 0);
    let exclusive = EXCLUSIVE
        .into_iter()
        .filter(|(one, other)| is_set(one) && is_set(other));
    let needing = NEEDING
        .into_iter()
        .filter(|(one, other)| is_set(one) && !is_set(other));
    let mut problems: Vec<_> = exclusive
        .map(|(one, other)| (one, format!("is set together with spec.{other}")))
        .chain(needing.map(|(one, other)| (one, format!("needs spec.{other}"))))
        .collect();
    problems.extend(others(spec, instances)?.map(|(field, problem)| (field, problem.to_owned())));

    let mut doubts = Vec::from_iter(fixed_parameter(spec)?);
    for (field, problem) in problems {
        let reason = format!("spec.{field} {problem}, so the cluster may not work");
        let statement = Statement::unknown(Fact::Running, reason, format!("correct spec.{field}"));
        doubts.push(statement.at(spec.dig(field)?.path()));
    }
    Ok(doubts)
}

/// Returns the first field with a value that does not fit the others, and its fault.
fn others(
    spec: &Node<'_>,
    instances: i64,
) -> Result<Option<(&'static str, &'static str)>, FieldError> {
    let number = |field| -> Result<i64, FieldError> { Ok(spec.get(field)?.int64()?.unwrap_or(0)) };
    let most = number("maxSyncReplicas")?;
    let parameters = spec.value_at("postgresql.parameters").unwrap_or_default();
    let size = |name: &str| disk_size("wal", parameters[name].as_str()?);
    let source = spec.string_at("bootstrap.recovery.source")?;
    let lacks_source = match source.or(spec.string_at("bootstrap.pg_basebackup.source")?) {
        Some(name) => named(&spec.get("externalClusters")?, name)?.is_none(),
        None => false,
    };
    let is_reserved = |it: &Node<'_>| it.text_at("name").is_ok_and(|name| name.starts_with("pg_"));
    let owner = spec.string_at("bootstrap.initdb.owner")?.unwrap_or("app");
    let owner = named(&spec.dig("managed.roles")?, owner)?;

    let has_size = ["storage.size", "storage.pvcTemplate"]
        .iter()
        .any(|it| spec.value_at(it).is_some());
    let problems = [
        (
            spec.value_at("storage").is_some() && !has_size,
            "storage",
            "has no size",
        ),
        (
            number("minSyncReplicas")? > most || most >= instances.max(1),
            "maxSyncReplicas",
            "does not fit the number of replicas",
        ),
        (
            size("max_wal_size").is_some_and(|most| size("min_wal_size") >= Some(most)),
            "postgresql.parameters",
            "has no max_wal_size above min_wal_size",
        ),
        (
            lacks_source,
            "bootstrap",
            "names a source that spec.externalClusters lacks",
        ),
        (
            spec.items_at("tablespaces")
                .unwrap_or_default()
                .iter()
                .any(is_reserved),
            "tablespaces",
            "has a reserved name",
        ),
        (
            owner.is_some_and(|it| it.boolean_at("login") != Ok(Some(true))),
            "managed.roles",
            "does not let the owner of the database log in",
        ),
    ];
    Ok(problems
        .into_iter()
        .find_map(|(holds, field, problem)| holds.then_some((field, problem))))
}

/// Returns the doubt about a parameter that the operator sets itself. Its webhook refuses another value.
fn fixed_parameter(spec: &Node<'_>) -> Result<Option<Statement>, FieldError> {
    let parameters = spec.dig("postgresql.parameters")?;
    let mut all = parameters.object()?.into_iter().flatten();
    let fixed = all.find(|(name, value)| {
        let default = FIXED.iter().find(|(fixed, _)| glob::matches(fixed, name));
        default.is_some_and(|(_, default)| value.as_str() != Some(default))
    });
    Ok(fixed.map(|(name, _)| {
        let reason = format!("the operator sets {name} itself, and may refuse the Cluster");
        Statement::unknown(Fact::Running, reason, format!("remove {name}"))
            .at(parameters.path().key(name))
    }))
}
