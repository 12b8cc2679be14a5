//! Doubts about TLS and authentication that are switched on, but lack their files.

use policy::{Fact, Statement};
use serde_json::Value;
use workload::launch::Given;

use super::Subject;
use super::addresses::addresses;

pub(super) fn doubts(subject: &Subject<'_, '_>) -> Vec<Statement> {
    if subject.system.reviewed().is_none() {
        return Vec::new();
    }
    let has_secrets = has_secrets(subject);
    let all = subject.settings().filter_map(|given| {
        let statement = without_secrets(subject, given).filter(|_| !has_secrets)?;
        Some(statement.at_place(&given.place))
    });
    all.collect()
}

/// Returns the doubt if a setting demands certificates or passwords, for a pod that has none.
fn without_secrets(subject: &Subject<'_, '_>, given: &Given<'_>) -> Option<Statement> {
    let value = given.value.to_lowercase();
    let is_on =
        ["true", "yes", "on", "1"].contains(&value.as_str()) || value.starts_with("require");
    let is_switch = given.has_word(&["sasl", "ssl", "tls", "verify"])
        && !given.has_word(&["auto", "disable*", "no", "skip"]);
    let has_protocol = given.has_word(&["protocol"])
        && value
            .split([',', ':'])
            .skip(1)
            .step_by(2)
            .any(|it| it.contains("ssl") || it.contains("sasl"));
    // Some servers make their own certificates for the other members.
    let is_secure =
        |it: &super::addresses::Address| it.scheme == "https" && it.ordinal(subject.set).is_some();
    let has_url = !given.words.ends_with("cluster.addr")
        && addresses(subject, &given.value).iter().any(is_secure)
        && !subject
            .given
            .iter()
            .any(|it| it.has_word(&["auto"]) && it.has_word(&["tls"]));
    // The usual map lists all protocols under their own names.
    let is_usual_map = value.contains("ssl:ssl");

    (is_switch && is_on || has_protocol && !is_usual_map || has_url).then(|| {
        let reason = format!(
            "{} needs certificates or passwords, but the container has no Secret for them",
            given.name
        );
        Statement::unknown(Fact::Running, reason, "mount them from a Secret")
    })
}

/// Returns whether the container can have certificates or passwords: from a volume other than a claim or a `ConfigMap`, or in a setting.
fn has_secrets(subject: &Subject<'_, '_>) -> bool {
    let volumes = subject
        .review
        .pod_spec()
        .and_then(|pod| pod.items_at("volumes"))
        .unwrap_or_default();
    let mounts = subject
        .launch
        .container()
        .node
        .items_at("volumeMounts")
        .unwrap_or_default();
    let is_mounted = |volume: &&workload::Node<'_>| {
        mounts
            .iter()
            .any(|it| it.text_at("name") == volume.text_at("name"))
    };
    let mut kinds = volumes
        .iter()
        .filter(is_mounted)
        .filter_map(|it| it.value().and_then(Value::as_object))
        .flat_map(|it| it.keys());

    kinds.any(|kind| !["name", "configMap", "persistentVolumeClaim"].contains(&kind.as_str()))
        || subject.given.iter().any(|it| it.has_word(&["jaas"]))
}
