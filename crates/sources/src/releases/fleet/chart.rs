//! The chart of a bundle, with the values of one target.
//!
//! Source: Fleet's `internal/bundlereader/resources.go`, and `preprocessHelmValues` in `internal/cmd/controller/target`.

use std::sync::Arc;

use cluster::DEFAULT_NAMESPACE;
use serde_json::Value;

use crate::helm::charts::ChartName;
use crate::helm::template::HelmOptions;
use crate::kustomize::generate::data_field;
use crate::model::json::{list, plain, text, texts};
use crate::model::object::Object;
use crate::model::reason::{Cause, Reason};
use crate::releases::fleet::bundle::Options;
use crate::releases::fleet::load::in_namespace;
use crate::releases::fleet::{ignore, kustomization};
use crate::releases::placeholder;
use crate::releases::post_render::Changes;
use crate::releases::release::{Deployed, Release};
use crate::releases::repository::{Chart, Repository};
use crate::releases::values::{ForHelm, Values, without_values_of};

/// The beginning of a value that Fleet replaces by a label of the cluster.
const LABEL: &str = "global.fleet.clusterLabels.";

/// Reads the release of a target.
pub(crate) fn release(
    object: &Arc<Object>,
    value: &Value,
    repository: &Repository<'_>,
) -> Result<Deployed, Reason> {
    let folder = repository
        .beside_input(object, ".".as_ref())
        .ok_or("its directory cannot be read")?;
    let target = text(value, "/spec/target").unwrap_or_default();
    let options = Options {
        file: value,
        target,
        folder: &folder,
    };
    let is_on = |field: &str| {
        let mut layers = options.layers().into_iter();
        layers.any(|layer| {
            value.pointer(&format!("{layer}/helm/{field}")) == Some(&Value::Bool(true))
        })
    };

    let mut deployed = Deployed::default();
    let mut values = own_values(object, options, repository)?;
    let has_placeholders = fill_all(&mut values, !is_on("disablePreProcess"));
    if has_placeholders {
        let note = "checked with placeholders for the values that each cluster supplies";
        deployed.notes.push(note.to_owned());
    }
    values.extend(values_from(
        object,
        options,
        repository,
        &mut deployed.notes,
    )?);

    let mut changes = Changes::new(object, &folder);
    if let Some(kustomization) = options.kustomization() {
        changes = kustomization::after_chart(changes, options, &kustomization)?;
    }

    let chart = chart(object, options, repository)?;
    let left_out = match &chart {
        Chart::Folder(chart, _) => ignore::ignored_in(&folder, chart),
        _ => Vec::new(),
    };
    deployed.releases.push(Release {
        name: options
            .text("/helm/releaseName")
            .map_or_else(|| default_name(object), str::to_owned),
        namespace: options.namespace().unwrap_or(DEFAULT_NAMESPACE).to_owned(),
        chart,
        values,
        options: HelmOptions {
            skips_schema: is_on("skipSchemaValidation"),
            has_placeholders,
            left_out,
            ..HelmOptions::default()
        },
        place: object.place(""),
        changes: Some(Arc::new(in_namespace(changes, options))),
    });
    Ok(deployed)
}

/// Returns the name of the bundle. Fleet puts the name of the `GitRepo` and the path before it, which changes no verdict.
fn default_name(object: &Object) -> String {
    placeholder::as_release_name(object.identity.name.as_deref().unwrap_or_default())
}

fn chart(
    object: &Object,
    options: Options<'_>,
    repository: &Repository<'_>,
) -> Result<Chart, Reason> {
    let name = options.text("/helm/chart").unwrap_or_default();
    let address = options.text("/helm/repo");
    let named = |(address, name): (&str, &str)| {
        let version = options.file.pointer(&options.pointer("/helm/version"));
        let version = version.filter(|version| !version.is_null()).map(plain);
        let address = address.trim_end_matches('/');
        Chart::Named(ChartName::new(address, name, &version.unwrap_or_default()))
    };

    // The address in a registry ends with the name of the chart.
    let whole = options.text("/helm/chart").or(address);
    let in_registry = whole.filter(|whole| whole.starts_with("oci://"));
    if let Some(parts) = in_registry.and_then(|it| it.trim_end_matches('/').rsplit_once('/')) {
        return Ok(named(parts));
    }
    if let Some(address) = address {
        return Ok(named((address, name)));
    }

    repository.local_chart(
        object,
        name,
        repository.beside(object, options.folder, name),
    )
}

/// Returns the values in the bundle. Files count more than `values`, and the target counts more than the bundle.
fn own_values(
    object: &Arc<Object>,
    options: Options<'_>,
    repository: &Repository<'_>,
) -> Result<Vec<Values>, Reason> {
    let names_chart = text(options.file, "/helm/chart")
        .or_else(|| text(options.file, "/helm/repo"))
        .is_some();

    let mut values = Vec::new();
    for layer in options.layers() {
        let field = format!("{layer}/helm/values");
        values.extend(Values::field(object, options.file, "", &field));
        // Fleet reads the files at the top only beside the name of a chart.
        if layer.is_empty() && !names_chart {
            continue;
        }

        for name in texts(options.file, &format!("{layer}/helm/valuesFiles")) {
            let file = repository.beside(object, options.folder, name);
            let Some(file) = file.filter(|file| file.is_file()) else {
                return Cause::MissingFile.fail(format!("there is no file {name}"));
            };
            values.push(Values::read(object, &file, repository)?);
        }
    }
    Ok(values)
}

/// Returns the values of `valuesFrom`. It adds a note for each that is not in the manifests.
fn values_from(
    object: &Object,
    options: Options<'_>,
    repository: &Repository<'_>,
    notes: &mut Vec<String>,
) -> Result<Vec<Values>, Reason> {
    let layers = options.layers().into_iter();
    let sources = layers.flat_map(|layer| list(options.file, &format!("{layer}/helm/valuesFrom")));

    let mut values = Vec::new();
    for source in sources {
        for (kind, field) in [("ConfigMap", "configMapKeyRef"), ("Secret", "secretKeyRef")] {
            let Some(name) = text(&source[field], "/name") else {
                continue;
            };
            let key = text(&source[field], "/key").unwrap_or("values.yaml");
            let data = data_field(kind);
            let namespace = text(&source[field], "/namespace").or(options.namespace());
            let found = repository.find(object, kind, name, namespace);
            match found.and_then(|(found, value)| Some((found, value[data][key].as_str()?))) {
                Some((found, text)) => {
                    values.push(Values::text(found, &format!("/{data}/{key}"), text)?);
                }
                None => notes.push(without_values_of(kind, name)),
            }
        }
    }
    Ok(values)
}

/// Puts placeholders where the values refer to the cluster. Returns whether there are any.
fn fill_all(all: &mut [Values], has_templates: bool) -> bool {
    let mut has_placeholders = false;
    for values in all {
        let mut filled = values.value.clone();
        fill(&mut filled, has_templates);
        if filled != values.value {
            let text = filled.to_string();
            has_placeholders |= placeholder::is_in(&text);
            values.for_helm = ForHelm::File(text.into_bytes());
            values.value = filled;
        }
    }
    has_placeholders
}

fn fill(value: &mut Value, has_templates: bool) {
    match value {
        Value::Array(items) => items.iter_mut().for_each(|item| fill(item, has_templates)),
        Value::Object(fields) => fields
            .values_mut()
            .for_each(|field| fill(field, has_templates)),
        Value::String(text) => match text.strip_prefix(LABEL) {
            Some(label) => *text = placeholder::of(label),
            None if has_templates => *text = without_templates(text),
            None => {}
        },
        _ => {}
    }
}

/// Replaces each `${ … }` by a placeholder. A text in backticks stands for itself.
fn without_templates(text: &str) -> String {
    let mut filled = String::new();
    let mut rest = text;
    while let Some((before, inside)) = rest.split_once("${") {
        let literal = inside
            .trim_start()
            .strip_prefix('`')
            .and_then(|quoted| quoted.split_once('`'));
        let Some((action, after)) = literal.map_or(inside, |(_, after)| after).split_once('}')
        else {
            break;
        };
        filled.push_str(before);
        match literal {
            Some((literal, _)) => filled += literal,
            None => filled += &placeholder::of(action),
        }
        rest = after;
    }
    filled + rest
}
