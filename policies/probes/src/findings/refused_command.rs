//! The server refuses the command that the probe sends.

use policy::{Findings, Plain, RuleError};
use serde_json::json;
use workload::catalogue::topic;
use workload::edit::Edit;
use workload::launch::Answer;
use workload::{FieldError, Path, health};

use crate::container::ProbedContainer;
use crate::probe::Kind;
use crate::view::View;

pub(super) fn check(view: &View<'_>, findings: &mut Findings<'_>) -> Result<(), RuleError> {
    view.check_containers(findings, |container| {
        let Some(system) = container.system else {
            return Ok(None);
        };
        let Some(refusable) = &system.health().refusable else {
            return Ok(None);
        };

        // One variable corrects all probes of the container.
        for kind in Kind::ALL {
            if let Some(probe) = view.probe(container, kind)
                && health::needs_answer(&probe.words()?, refusable)
                && let Some(edit) = allow(container, refusable.command)?
            {
                let (field, name, command) = (kind.field(), system.name, refusable.command);
                let words = Plain {
                    reason: &format!(
                        "has a {field} that always fails: {name} refuses the command {command}"
                    ),
                    why: kind.failure(),
                    fix: "",
                };
                let path = kind.path("exec.command");
                return Ok(Some(container.error(kind, path, words, &[edit])));
            }
        }
        Ok(None)
    })
}

/// Returns the edit that allows a command, if the server refuses it for certain.
///
/// It misses a list in a configuration file or a script, and images whose default the catalogue does not know.
fn allow(container: &ProbedContainer<'_>, command: &str) -> Result<Option<Edit>, FieldError> {
    let setting = container
        .system
        .and_then(|system| system.setting(topic::ALLOWED_COMMANDS));
    let setting = setting.filter(|setting| setting.default_of(container.container.image).is_some());
    let Some((setting, name)) = setting.and_then(|setting| Some((setting, setting.variable()?)))
    else {
        return Ok(None);
    };

    let env = container.container.node.path().field("env");
    let allowed = match container.launch()?.setting(setting) {
        Answer::Default(list) => list.to_owned(),
        Answer::Literal(found)
            if found.place.file.is_none() && found.place.field.path().is_within(env) =>
        {
            found.value
        }
        _ => return Ok(None),
    };
    if allowed.contains(command) || allowed.contains('*') {
        return Ok(None);
    }

    let value = format!("{allowed},{command}");
    let variables = container.container.env()?;
    Ok(Some(
        match variables.iter().rposition(|variable| variable.name == name) {
            Some(index) => Edit::set(Path::fields("env").index(index).field("value"), value),
            None => Edit::append(Path::fields("env"), json!({ "name": name, "value": value })),
        },
    ))
}
