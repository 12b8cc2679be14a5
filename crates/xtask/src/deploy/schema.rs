//! The part of the chart's `values.schema.json` that follows from the policies. The rest is written by hand.

use anyhow::{Context, Result};
use policy::Setting;
use policy::settings::SHARED;
use serde_json::{Map, Value, json};

use super::facts::Policy;
use crate::settings;

/// Returns the schema with the definitions `policies`, `members`, `settings` and `settings.POLICY` of these policies.
pub(super) fn with_policies(schema: &str, policies: &[Policy]) -> Result<String> {
    let mut schema: Value =
        serde_json::from_str(schema).context("values.schema.json cannot be read")?;
    let definitions = schema["definitions"]
        .as_object_mut()
        .context("values.schema.json has no definitions")?;
    definitions.retain(|name, _| !name.starts_with("settings"));
    definitions.insert("settings".into(), object(SHARED, settings::schema));

    let (mut all, mut members) = (Map::new(), Vec::new());
    for policy in policies {
        let name = &policy.name;
        let definition = object((policy.entry.settings)(), |setting| {
            if SHARED.contains(setting) {
                json!({ "$ref": format!("#/definitions/settings/properties/{}", setting.key) })
            } else {
                settings::schema(setting)
            }
        });
        definitions.insert(format!("settings.{name}"), definition);
        let mut properties =
            json!({ "settings": { "$ref": format!("#/definitions/settings.{name}") } });
        members.push(json!({
            "if": { "properties": { "policy": { "const": name } } },
            "then": { "properties": properties.clone() },
        }));
        if !policy.metadata.mutating {
            properties["variant"] = json!({ "const": "validating" });
        }
        let entry =
            json!({ "allOf": [{ "$ref": "#/definitions/policy" }, { "properties": properties }] });
        all.insert(name.clone(), entry);
    }
    let names: Vec<&str> = policies.iter().map(|policy| policy.name.as_str()).collect();
    definitions.insert(
        "members".into(),
        json!({ "properties": { "policy": { "enum": names } }, "allOf": members }),
    );
    definitions.insert(
        "policies".into(),
        json!({ "type": "object", "additionalProperties": false, "properties": all }),
    );
    Ok(serde_json::to_string_pretty(&schema)? + "\n")
}

/// Returns the schema of `quorate.yaml`. `chart` is the schema of the chart, which has the definition of a selector.
pub(super) fn of_checker(chart: &str, policies: &[Policy]) -> Result<String> {
    let chart: Value = serde_json::from_str(chart).context("values.schema.json cannot be read")?;
    let of = |policy: &Policy| object((policy.entry.settings)(), settings::schema);
    let settings: Map<_, _> = policies
        .iter()
        .map(|it| (it.name.clone(), of(it)))
        .collect();
    let text = |description: &str| json!({ "type": "string", "description": description });
    let suppression = json!({
        "type": "object",
        "additionalProperties": false,
        "required": ["finding", "reason"],
        "properties": {
            "finding": text("POLICY/CODE, CODE, or POLICY for all its findings."),
            "kind": text("A pattern for the kind of the object."),
            "namespace": text("A pattern for the namespace of the object."),
            "name": text("A pattern for the name of the object."),
            "container": text("A pattern for the name of the container."),
            "path": text("A pattern for the file or its directory."),
            "reason": text("Why you accept the finding."),
            "until": { "type": "string", "format": "date", "description": "The last day on which the suppression counts." },
        },
    });
    let release = json!({
        "type": "object",
        "additionalProperties": false,
        "required": ["name", "chart"],
        "properties": {
            "name": text("The name of the release."),
            "namespace": text("Its namespace."),
            "chart": text("The directory of the chart, or its name in the repository."),
            "repository": text("The address of the chart repository."),
            "version": text("The version of the chart."),
            "values": { "type": "array", "items": text("A values file, relative to quorate.yaml.") },
            "environment": text("The environment that the release belongs to."),
        },
    });
    let schema = json!({
        "$schema": "http://json-schema.org/draft-07/schema#",
        "title": "The configuration of quorate",
        "type": "object",
        "additionalProperties": false,
        "definitions": { "selector": chart["definitions"]["selector"] },
        "properties": {
            "preset": { "enum": ["default", "strict"], "description": "The set of defaults. strict enforces six basic rules for every StatefulSet." },
            "scope": { "enum": ["stateful", "all"], "description": "The workloads to check." },
            "failOn": { "enum": ["error", "warning"], "description": "The lowest level that makes the exit code 1." },
            "requireJudged": { "type": "boolean", "description": "Whether the exit code is 2 if a stateful system is skipped." },
            "exclude": { "type": "array", "items": text("A file or directory that is not checked.") },
            "settings": { "type": "object", "additionalProperties": false, "properties": settings },
            "levels": {
                "type": "object",
                "additionalProperties": { "enum": ["off", false, "warning", "error"] },
                "description": "The level of findings, by POLICY/CODE, CODE or POLICY.",
            },
            "suppress": { "type": "array", "items": suppression, "description": "Findings that you accept." },
            "environments": {
                "type": "object",
                "additionalProperties": {
                    "type": "object",
                    "additionalProperties": false,
                    "properties": {
                        "nodes": { "type": "integer", "minimum": 1, "description": "The number of nodes." },
                        "zones": { "type": "integer", "minimum": 1, "description": "The number of zones." },
                    },
                },
                "description": "Facts about the clusters, by patterns for the names of environments.",
            },
            "facts": { "type": "array", "items": stated_fact(), "description": "Facts about systems that the manifests do not show. Only the map uses them." },
            "baseline": text("The file with the findings that a repository had when it began, relative to quorate.yaml."),
            "apiVersions": { "type": "array", "items": { "type": "string" }, "description": "The API versions that charts may ask for, besides those of Kubernetes." },
            "chartsFolder": text("The directory with packed charts, relative to quorate.yaml."),
            "releases": { "type": "array", "items": release, "description": "Releases that no manifest declares." },
        },
    });
    Ok(serde_json::to_string_pretty(&schema)? + "\n")
}

/// Returns the schema of an object with these settings. The chart sets `mutate` itself, by the variant of a policy.
fn object<'a>(
    settings: impl IntoIterator<Item = &'a Setting>,
    schema: impl Fn(&Setting) -> Value,
) -> Value {
    let settings = settings
        .into_iter()
        .filter(|setting| setting.key != "mutate");
    let properties: Map<String, Value> = settings
        .map(|setting| (setting.key.to_owned(), schema(setting)))
        .collect();
    json!({ "type": "object", "additionalProperties": false, "properties": properties })
}

/// Returns the schema of an entry of `facts` in `quorate.yaml`.
fn stated_fact() -> Value {
    let pattern =
        |of: &str| json!({ "type": "string", "description": format!("A pattern for {of}.") });
    let facts = [
        "running",
        "oneCluster",
        "tolerated",
        "perNode",
        "perZone",
        "evicted",
        "updated",
        "readiness",
        "data",
        "rejoins",
        "restarts",
    ];

    json!({
        "type": "object",
        "additionalProperties": false,
        "required": ["name", "reason"],
        "properties": {
            "name": pattern("the name of the system's first object"),
            "kind": pattern("the kind of the system's first object"),
            "namespace": pattern("the namespace"),
            "environment": pattern("the name of the environment"),
            "fact": { "enum": facts, "description": "The fact. An entry has either this, or doubt or setting." },
            "doubt": { "type": "string", "description": "The code of a doubt that you accept, as the map prints it." },
            "setting": { "type": "string", "description": "The name of a setting or a field whose doubts you accept." },
            "value": { "type": "integer", "minimum": 0, "description": "The number of members, if the fact is a number." },
            "reason": { "type": "string", "minLength": 1, "description": "How you know. The map prints it." },
        },
    })
}
