//! Fields of a `Cluster` that contradict each other. Source: `internal/webhook/v1/cluster_webhook.go`.
//!
//! They are doubts, because the rules of the webhook differ between versions.

use policy::{Fact, Statement};
use serde_json::Value;
use workload::catalogue::words::disk_size;
use workload::quantity::Quantity;
use workload::{FieldError, Node, glob};

use crate::pod::named;

/// Globs over `FixedConfigurationParameters` of `pkg/postgres/configuration.go`, each with the value that the operator writes into a `Cluster`.
#[rustfmt::skip]
const FIXED: [(&str, &str); 23] = [
    ("archive_command", ""), ("archive_mode", "on"), ("cluster_name", ""), ("data_directory", ""), ("data_sync_retry", ""),
    ("*_file", ""), ("hot_standby", "true"), ("listen_addresses", "*"), ("log_destination", "csvlog"),
    ("log_directory", "/controller/log"), ("log_file_mode", ""), ("log_filename", "postgres"), ("log_rotation_*", "0"),
    ("log_truncate_on_rotation", "false"), ("logging_collector", "on"), ("port", "5432"), ("restart_after_crash", "false"),
    ("shared_preload_libraries", ""), ("ssl", "on"), ("ssl_prefer_server_ciphers", ""), ("synchronous_standby_names", ""),
    ("syslog_*", ""), ("unix_socket_*", ""),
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
const NEEDING: [(&str, &str); 4] = [
    ("postgresql.synchronous", "postgresql.synchronous.method"),
    ("postgresql.synchronous", "postgresql.synchronous.number"),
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
    let source = spec.string_at("bootstrap.recovery.source")?;
    let lacks_source = match source.or(spec.string_at("bootstrap.pg_basebackup.source")?) {
        Some(name) => named(&spec.get("externalClusters")?, name)?.is_none(),
        None => false,
    };
    let is_reserved = |it: &Node<'_>| {
        it.text_at("name")
            .is_ok_and(|name| name.starts_with("pg_") || name == "postgres")
    };
    let has_reserved = |field| {
        spec.items_at(field)
            .unwrap_or_default()
            .iter()
            .any(is_reserved)
    };
    let owner = spec.string_at("bootstrap.initdb.owner")?.unwrap_or("app");
    let owner = named(&spec.dig("managed.roles")?, owner)?;
    let lacks_size = |field| {
        let storage = spec.value_at(field);
        storage.is_some_and(|it| it["size"].is_null() && it["pvcTemplate"]["resources"].is_null())
    };
    let backup = spec
        .value_at("backup.barmanObjectStore")
        .and_then(Value::as_object);

    #[rustfmt::skip]
    let problems = [
        (lacks_size("storage"), "storage", "has no size"),
        (lacks_size("walStorage"), "walStorage", "has no size"),
        (number("minSyncReplicas")? > most || most >= instances.max(1), "maxSyncReplicas", "does not fit the number of replicas"),
        (lacks_source, "bootstrap", "names a source that spec.externalClusters lacks"),
        (has_reserved("tablespaces"), "tablespaces", "has a reserved name"),
        (has_reserved("managed.roles"), "managed.roles", "has a reserved name"),
        (owner.is_some_and(|it| it.boolean_at("login") != Ok(Some(true))), "managed.roles", "does not let the owner log in"),
        (backup.is_some_and(|it| !it.keys().any(|key| key.ends_with("Credentials"))), "backup", "has no credentials"),
    ];
    let problem = problems
        .into_iter()
        .find_map(|(holds, field, problem)| holds.then_some((field, problem)));
    Ok(problem
        .or(wrong_parameter(spec, instances).map(|problem| ("postgresql.parameters", problem))))
}

/// Returns the fault of parameters that do not fit each other, or the resources.
fn wrong_parameter(spec: &Node<'_>, instances: i64) -> Option<&'static str> {
    let parameters = spec.value_at("postgresql.parameters")?;
    let size = |name: &str| disk_size("wal", parameters[name].as_str()?);
    let bytes = |field| Quantity::of_value(spec.value_at(field)?).ok()?.whole();
    let most = size("max_wal_size").unwrap_or(1 << 30);

    if size("min_wal_size").unwrap_or(80 << 20) >= most {
        Some("has no max_wal_size above min_wal_size")
    } else if bytes("walStorage.size").is_some_and(|room| size("max_wal_size") >= Some(room)) {
        Some("has a max_wal_size that fills spec.walStorage")
    } else if bytes("resources.requests.memory")
        .is_some_and(|room| size("shared_buffers") > Some(room))
    {
        Some("has shared_buffers above the request for memory")
    } else {
        let is_off = ["off", "false"]
            .iter()
            .any(|it| parameters["wal_log_hints"] == *it);
        (is_off && instances > 1).then_some("switches off wal_log_hints, which replicas need")
    }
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
