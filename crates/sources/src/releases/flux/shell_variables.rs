//! Finds the variables of a start script that Flux replaces before the shell sees them.

use policy::Level;
use serde_json::Value;
use workload::path::escape;

use crate::model::fault::Fault;
use crate::model::json::{list, text};
use crate::model::object::Object;

/// The variables by which a member usually learns its name.
const OF_POD: [&str; 2] = ["HOSTNAME", "POD_NAME"];

/// A text that a container may run.
struct Script<'a> {
    pointer: String,
    text: &'a str,
    /// The variables that its container gets.
    variables: Vec<&'a str>,
}

/// Returns a fault for each script of a StatefulSet or `ConfigMap` that uses a variable of the pod, which Flux does not know.
///
/// `is_set` says whether Flux has a value for a name. If the list `is_complete`, the fault of a StatefulSet is an error.
/// This misses scripts in the values of a release.
pub(super) fn faults(
    object: &Object,
    written: &Value,
    is_set: &dyn Fn(&str) -> bool,
    is_complete: bool,
) -> Vec<Fault> {
    let is_workload = object.identity.kind == "StatefulSet";
    let scripts = match object.identity.kind.as_str() {
        "StatefulSet" => commands(written),
        "ConfigMap" => files(written),
        _ => return Vec::new(),
    };

    let fault = |script: Script<'_>| {
        let is_of_shell = |name: &str| {
            OF_POD.contains(&name)
                || script.variables.contains(&name)
                || is_workload && assigns(script.text, name)
        };
        let (name, expression) =
            expressions(script.text).find(|(name, _)| is_of_shell(name) && !is_set(name))?;
        let is_identity = OF_POD.contains(&name);
        let is_proven = is_workload && is_complete && is_identity;

        Some(Fault {
            code: "substituted-variable",
            level: if is_proven {
                Level::Error
            } else {
                Level::Warning
            },
            object: object.identity.clone(),
            place: object.place(&script.pointer),
            path: script.pointer.clone(),
            message: format!(
                "Flux replaces ${{{expression}}} before the pod starts, and has no value for {name}"
            ),
            why: if is_identity {
                "all members get the same text in place of their own name".to_owned()
            } else {
                format!("the script never sees the value that {name} has in the pod")
            },
            advice: format!(
                "write $${{{expression}}}, or add the annotation kustomize.toolkit.fluxcd.io/substitute: disabled"
            ),
        })
    };
    scripts.into_iter().filter_map(fault).collect()
}

/// Returns the commands and arguments of all containers.
fn commands(set: &Value) -> Vec<Script<'_>> {
    let mut scripts = Vec::new();
    for kind in ["initContainers", "containers"] {
        let above = format!("/spec/template/spec/{kind}");
        for (position, container) in list(set, &above).iter().enumerate() {
            let variables = list(container, "/env")
                .iter()
                .filter_map(|variable| text(variable, "/name"));
            for field in ["/command", "/args"] {
                let words = list(container, field).iter().enumerate();
                scripts.extend(words.map(|(index, word)| Script {
                    pointer: format!("{above}/{position}{field}/{index}"),
                    text: word.as_str().unwrap_or_default(),
                    variables: variables.clone().collect(),
                }));
            }
        }
    }
    scripts
}

/// Returns the entries of a `ConfigMap`.
fn files(config_map: &Value) -> Vec<Script<'_>> {
    let entries = config_map["data"].as_object().into_iter().flatten();
    let scripts = entries.map(|(key, value)| Script {
        pointer: format!("/data/{}", escape(key)),
        text: value.as_str().unwrap_or_default(),
        variables: Vec::new(),
    });
    scripts.collect()
}

/// Returns the name and the whole expression of each `${…}` that is not escaped.
fn expressions(script: &str) -> impl Iterator<Item = (&str, &str)> {
    script
        .split("$$")
        .flat_map(|part| part.split("${").skip(1))
        .filter_map(|rest| {
            let (expression, _) = rest.split_once('}')?;
            let mut words =
                expression.split(|letter: char| !letter.is_ascii_alphanumeric() && letter != '_');
            Some((words.next().filter(|name| !name.is_empty())?, expression))
        })
}

/// Returns whether a script sets a variable itself.
fn assigns(script: &str, name: &str) -> bool {
    let mut words = script.split(|letter: char| letter.is_whitespace() || letter == ';');
    words.any(|word| {
        let value = word
            .strip_prefix(name)
            .and_then(|rest| rest.strip_prefix('='));
        // `A=${A:=1}` hands a variable of Flux over to the script.
        value.is_some_and(|value| !value.contains(&format!("${{{name}")))
    })
}
