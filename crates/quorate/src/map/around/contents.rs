//! Contents of `ConfigMaps` and Secrets with which a server does not start: a file with wrong syntax, or a password that is too short.

use policy::fact::{Fact, Statement};
use serde::de::IgnoredAny;
use workload::{Node, catalogue};

use crate::map::around::objects::{Around, Workload};

pub(super) fn statements(around: &Around<'_>, workload: &Workload<'_>) -> Vec<Statement> {
    let system = around.system.system.and_then(catalogue::system);
    let Some(review) = system.and_then(catalogue::System::reviewed) else {
        return Vec::new();
    };

    let volumes = workload.pod.items_at("volumes").unwrap_or_default();
    let files = volumes
        .iter()
        .filter_map(|it| wrong_syntax(around, workload, it));
    let variables = workload
        .containers
        .iter()
        .flat_map(|it| it.node.items_at("env").unwrap_or_default());
    let values = variables.filter_map(|variable| {
        let (name, least) = review
            .shortest
            .iter()
            .find(|(name, _)| variable.text_at("name") == Ok(name))?;
        (length(around, workload, &variable)? < *least).then(|| {
            let reason =
                format!("{name} has fewer than {least} characters, and the server refuses it");
            Statement::unknown(Fact::Running, reason, "use a longer value").at(variable.path())
        })
    });
    files.chain(values).collect()
}

fn wrong_syntax(
    around: &Around<'_>,
    workload: &Workload<'_>,
    volume: &Node<'_>,
) -> Option<Statement> {
    let name = volume.string_at("configMap.name").ok()??;
    let map = around.find("v1", "ConfigMap", workload.namespace, name)?;
    let files = map.node.string_map_at("data").ok()?;
    let (key, _) = files.iter().find(|(key, text)| is_broken(key, text))?;

    let reason = format!(
        "{key} in {} has wrong syntax, so the server may not start",
        map.spoken()
    );
    let statement = Statement::unknown(Fact::Running, reason, "correct the file");
    Some(
        statement
            .in_object(Some(map.identity.clone()))
            .at(map.node.path().field("data").key(key)),
    )
}

/// Returns whether a file is not in the format of its extension. For formats with blocks, it only counts brackets.
fn is_broken(name: &str, text: &str) -> bool {
    // A script may still fill in a template.
    if text.trim().is_empty() || text.contains("{{") || text.contains("${") {
        return false;
    }
    match name.rsplit_once('.').map(|(_, extension)| extension) {
        Some("json") => serde_json::from_str::<IgnoredAny>(text).is_err(),
        Some("yaml" | "yml") if !text.contains("---") => {
            yaml_serde::from_str::<IgnoredAny>(text).is_err()
        }
        Some("conf" | "hcl") => {
            let lines = text.lines().map(str::trim_start);
            let code: String = lines
                .filter(|it| !it.starts_with(['#', '/', '%', ';']))
                .collect();
            let count = |bracket: char| code.matches(bracket).count();
            count('{') != count('}') || count('[') != count(']')
        }
        _ => false,
    }
}

/// Returns the number of bytes in the value of a variable, if the input shows it.
fn length(around: &Around<'_>, workload: &Workload<'_>, variable: &Node<'_>) -> Option<usize> {
    if let Some(value) = variable.string_at("value").ok()? {
        return (!value.contains('$')).then_some(value.len());
    }

    let reference = variable.dig("valueFrom.secretKeyRef").ok()?;
    let secret = around.find(
        "v1",
        "Secret",
        workload.namespace,
        reference.text_at("name").ok()?,
    )?;
    let value = |field| {
        secret
            .node
            .value_at(field)?
            .get(reference.text_at("key").ok()?)?
            .as_str()
    };
    let encoded = || Some(value("data")?.trim().trim_end_matches('=').len() * 3 / 4);
    value("stringData").map(str::len).or_else(encoded)
}
