//! Reads the objects of a running cluster by the user's own `kubectl`. It only asks for lists.

use std::ffi::{OsStr, OsString};
use std::process::{Command, Stdio};

use anyhow::{Context, Result, bail};
use rayon::prelude::*;
use serde::Serialize;
use serde_json::{Value, json};

use crate::model::input::{Content, Input};
use crate::model::object::KindFilter;
use crate::program::on_path;

/// The built-in kinds that the rules and the analysis of drains read.
const RESOURCES: [&str; 16] = [
    "nodes",
    "pods",
    "poddisruptionbudgets.policy",
    "statefulsets.apps",
    "deployments.apps",
    "daemonsets.apps",
    "services",
    "horizontalpodautoscalers.autoscaling",
    "limitranges",
    "configmaps",
    "namespaces",
    "resourcequotas",
    "networkpolicies.networking.k8s.io",
    "persistentvolumeclaims",
    "persistentvolumes",
    "storageclasses.storage.k8s.io",
];

/// A kind of object that could not be read.
#[derive(Debug, Clone, Serialize)]
#[non_exhaustive]
pub struct NotRead {
    /// The resource, as kubectl names it: `pods`.
    pub resource: String,
    /// The reason, as kubectl gives it.
    pub reason: String,
}

impl NotRead {
    /// Returns that a resource was not read, with the reason.
    pub fn new(resource: &str, reason: &str) -> Self {
        Self {
            resource: resource.to_owned(),
            reason: reason.to_owned(),
        }
    }
}

/// The cluster to read, as for kubectl.
#[derive(Debug, Default)]
pub struct Target {
    /// The context of the kubeconfig, if it is not the current one.
    pub context: Option<OsString>,
    /// The only namespace to read.
    pub namespace: Option<OsString>,
    /// The kubeconfig, if it is not that of kubectl.
    pub kubeconfig: Option<OsString>,
}

/// The result of one run of kubectl.
struct Answer {
    text: Vec<u8>,
    /// The reason why it failed.
    failure: Option<String>,
}

/// Reads the objects of a cluster: some built-in kinds, and the `wanted` custom resources.
///
/// # Errors
/// There is no kubectl, or nothing can be read.
pub fn read(target: &Target, wanted: KindFilter, more: &[&str]) -> Result<(Input, Vec<NotRead>)> {
    let kubectl = on_path("kubectl")
        .context("kubectl is not on the PATH; with `-f FILE`, Quorate reads a dump")?;
    let run = |words: &[&str]| -> Answer {
        let mut command = Command::new(&kubectl);
        for (flag, value) in [
            ("--context", &target.context),
            ("--kubeconfig", &target.kubeconfig),
        ] {
            command.args(value.iter().flat_map(|value| [OsStr::new(flag), value]));
        }
        match command.args(words).stdin(Stdio::null()).output() {
            Ok(output) => Answer {
                failure: (!output.status.success())
                    .then(|| reason(&String::from_utf8_lossy(&output.stderr))),
                text: output.stdout,
            },
            Err(error) => Answer {
                text: Vec::new(),
                failure: Some(error.to_string()),
            },
        }
    };
    let namespace = match &target.namespace {
        Some(name) => format!("--namespace={}", name.display()),
        None => "--all-namespaces".to_owned(),
    };

    // If an aggregated API is down, kubectl fails, but still prints the resources of all other groups.
    let table = run(&["api-resources", "--no-headers", "--verbs=list"]);
    let mut resources: Vec<String> = RESOURCES.map(str::to_owned).to_vec();
    resources.extend(more.iter().map(|name| (*name).to_owned()));
    resources.extend(custom_resources(
        &String::from_utf8_lossy(&table.text),
        wanted,
    ));
    let lost = if table.text.is_empty() {
        "custom resources"
    } else {
        "some API groups"
    };
    let mut not_read = Vec::from_iter(table.failure.map(|reason| NotRead::new(lost, &reason)));

    let answers: Vec<_> = resources
        .par_iter()
        .map(|name| run(&["get", name, "--output=json", &namespace]))
        .collect();
    let mut items = Vec::new();
    for (resource, answer) in resources.into_iter().zip(answers) {
        let parse = || serde_json::from_slice::<Value>(&answer.text).map_err(|it| it.to_string());
        match answer.failure.map_or_else(parse, Err) {
            Ok(mut list) => items.append(list["items"].as_array_mut().unwrap_or(&mut Vec::new())),
            Err(reason) => not_read.push(NotRead { resource, reason }),
        }
    }
    if items.is_empty() {
        let first = not_read
            .first()
            .map_or("there are no objects", |kind| &kind.reason);
        bail!("kubectl reads nothing: {first}");
    }
    if target.namespace.is_some() {
        let reason = "a drain evicts them too, so leave out --namespace for an answer about nodes";
        not_read.push(NotRead::new("pods of other namespaces", reason));
    }

    let text = json!({ "apiVersion": "v1", "kind": "List", "items": items }).to_string();
    let input = Input {
        name: String::new(),
        content: Content::Text(text.into_bytes()),
        folder: None,
    };
    Ok((input, not_read))
}

/// Returns the error in the messages of kubectl. Lines of its log, such as `E1225 10:00:00 …`, and warnings come before it.
fn reason(messages: &str) -> String {
    let mut lines = messages
        .lines()
        .map(str::trim)
        .filter(|line| !line.is_empty());
    let error = lines
        .clone()
        .find(|line| line.starts_with("error") || line.starts_with("Error"));
    let reason = error.or(lines.next_back());
    reason.unwrap_or("it gives no reason").to_owned()
}

/// Returns the `wanted` custom resources in a table of `kubectl api-resources`.
fn custom_resources(table: &str, wanted: KindFilter) -> Vec<String> {
    let resource = |line: &str| {
        // Not all resources have a short name, which is the second column.
        let words: Vec<&str> = line.split_whitespace().collect();
        let (name, [api_version, _, kind]) = (words.first()?, words.last_chunk::<3>()?);
        let (group, _) = api_version.split_once('/')?;
        wanted(group, kind).then(|| format!("{name}.{group}"))
    };
    table.lines().filter_map(resource).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_custom_resources_of_operators_are_read() {
        let table = "pods                po         v1                        true   Pod\n\
            kafkas              k          kafka.strimzi.io/v1beta2  true   Kafka\n\
            rabbitmqclusters    rmq        rabbitmq.com/v1beta1      true   RabbitmqCluster\n\
            widgets                        example.com/v1            true   Widget\n";
        assert_eq!(
            custom_resources(table, operators::is_system),
            ["kafkas.kafka.strimzi.io", "rabbitmqclusters.rabbitmq.com"]
        );
    }

    #[test]
    fn the_page_about_clusters_names_all_resources() {
        let names = RESOURCES.map(|name| name.split('.').next().unwrap_or_default());
        let root = std::path::Path::new(env!("CARGO_MANIFEST_DIR")).join("../..");
        let page = ["docs/upgrade-nodes.md", "deploy/cronjob.yaml"]
            .map(|file| std::fs::read_to_string(root.join(file)).unwrap())
            .concat();

        // One command exports the objects by hand, the other in the CronJob.
        let command = format!("kubectl get {}", names.join(","));
        assert_eq!(page.matches(&command).count(), 2);

        let allowed: Vec<&str> = page
            .split("  resources: [")
            .skip(1)
            .filter_map(|rest| rest.split(']').next())
            .flat_map(|list| list.split(", "))
            .collect();
        for name in names {
            assert!(allowed.contains(&name), "the ClusterRole lacks {name}");
        }
    }
}
