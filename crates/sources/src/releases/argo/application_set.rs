//! Reads an `ApplicationSet` of Argo CD.
//!
//! Source: <https://argo-cd.readthedocs.io/en/stable/operator-manual/applicationset/Template/>.

use std::sync::Arc;

use serde_json::Value;

use crate::model::json::{self, is_set, list, text};
use crate::model::object::Object;
use crate::model::reason::{Cause, Reason};
use crate::releases::argo::application;
use crate::releases::argo::generators::{Generators, kind};
use crate::releases::argo::source::Application;
use crate::releases::argo::template::Parameters;
use crate::releases::fields::Fields;
use crate::releases::release::Deployed;
use crate::releases::repository::Repository;

const SPEC: Fields = Fields {
    read: &["generators", "goTemplate", "template", "templatePatch"],
    without_effect: &[
        "applyNestedSelectors",
        "goTemplateOptions",
        "ignoreApplicationDifferences",
        "preservedFields",
        "strategy",
        "syncPolicy",
    ],
};

/// Reads an `ApplicationSet`. A generator that fails does not stop the others.
pub(crate) fn read(
    object: &Arc<Object>,
    value: &Value,
    repository: &Repository<'_>,
) -> Result<Deployed, Reason> {
    let spec = &value["spec"];
    SPEC.check(spec, "spec")?;
    if !is_set(&spec["generators"]) {
        return Err(Reason::new(Cause::YieldsNothing, "it has no generator"));
    }
    let generators = Generators {
        object,
        repository,
        is_go: spec["goTemplate"] == true,
    };

    let mut deployed = Deployed::default();
    for generator in list(spec, "/generators") {
        let (kind, fields) = kind(generator);
        let mut template = spec["template"].clone();
        overlay(&mut template, &fields["template"]);

        match generators.run(generator, None) {
            Ok(all) if all.is_empty() => {
                let text = format!("its generator `{kind}` makes no application");
                deployed
                    .failures
                    .push(Reason::new(Cause::YieldsNothing, text));
            }
            Ok(all) => {
                for parameters in all {
                    let filled = fill(&template, text(spec, "/templatePatch"), &parameters);
                    add(object, filled, &parameters, repository, &mut deployed);
                }
            }
            Err(reason) => deployed.failures.push(reason),
        }
    }
    Ok(deployed)
}

/// Adds one application of the set, and says if it has placeholders.
fn add(
    object: &Arc<Object>,
    filled: Result<Value, Reason>,
    parameters: &Parameters,
    repository: &Repository<'_>,
    deployed: &mut Deployed,
) {
    let (failures, sources) = (deployed.failures.len(), deployed.sources());
    match filled {
        Ok(value) => application::add(
            Application {
                object,
                value: &value,
                pointer: "/spec/template",
                repository,
            },
            deployed,
        ),
        Err(reason) => deployed.failures.push(reason),
    }

    let Some(generator) = &parameters.unknown_from else {
        return;
    };
    for Reason { cause, text, .. } in &mut deployed.failures[failures..] {
        if *cause == Cause::Generator {
            *text = format!(
                "{text}: its generator `{generator}` needs a cluster or a service; to check it, run `argocd appset generate FILE`"
            );
        }
    }

    let note = format!(
        "checked with placeholders for the parameters of its generator `{generator}`, which needs a cluster or a service"
    );
    if deployed.sources() > sources && !deployed.notes.contains(&note) {
        deployed.notes.push(note);
    }
}

/// Returns the application for some parameters.
fn fill(template: &Value, patch: Option<&str>, parameters: &Parameters) -> Result<Value, Reason> {
    let mut application = parameters.fill(template)?;
    if let Some(patch) = patch {
        let filled = parameters.fill(&patch.into())?;
        let patch = filled
            .as_str()
            .and_then(json::parse)
            .ok_or("its templatePatch gives no YAML")?;
        if patch.is_object() {
            json_patch::merge(&mut application, &patch);
        }
    }
    Ok(application)
}

/// Sets the fields of a generator's own template in that of the set. Empty fields do not count.
fn overlay(template: &mut Value, own: &Value) {
    match (template, own) {
        (Value::Object(fields), Value::Object(own)) => {
            for (key, own) in own.iter().filter(|(_, own)| is_set(own)) {
                match fields.get_mut(key).filter(|_| key != "valuesObject") {
                    Some(field) => overlay(field, own),
                    None => drop(fields.insert(key.clone(), own.clone())),
                }
            }
        }
        (template, own) if is_set(own) => template.clone_from(own),
        _ => {}
    }
}
