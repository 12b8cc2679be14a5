//! Reads a `HelmRelease` of Flux.
//!
//! Source: <https://fluxcd.io/flux/components/helm/helmreleases/>.

use std::path::Path;
use std::sync::Arc;

use cluster::DEFAULT_NAMESPACE;
use serde_json::Value;

use crate::helm::charts::ChartName;
use crate::helm::template::HelmOptions;
use crate::model::json::{list, text, texts};
use crate::model::object::Object;
use crate::model::reason::{Cause, Reason};
use crate::releases::fields::Fields;
use crate::releases::post_render::Changes;
use crate::releases::release::{Deployed, Release};
use crate::releases::repository::{Chart, Repository, missing};
use crate::releases::values::{Values, entry, without_values_of};

/// The longest name of a release.
const MAX_NAME: usize = 53;

const SPEC: Fields = Fields {
    read: &[
        "chart",
        "chartRef",
        "commonMetadata",
        "install",
        "postRenderers",
        "releaseName",
        "targetNamespace",
        "values",
        "valuesFrom",
    ],
    without_effect: &[
        "dependsOn",
        "driftDetection",
        "healthCheckExprs",
        "interval",
        "kubeConfig",
        "maxHistory",
        "persistentClient",
        "postRenderStrategy",
        "rollback",
        "serviceAccountName",
        "storageNamespace",
        "suspend",
        "test",
        "timeout",
        "uninstall",
        "upgrade",
        "waitStrategy",
    ],
};

const CHART: Fields = Fields {
    read: &[
        "chart",
        "ignoreMissingValuesFiles",
        "sourceRef",
        "valuesFile",
        "valuesFiles",
        "version",
    ],
    without_effect: &["interval", "reconcileStrategy", "suspend", "verify"],
};

const VALUES_FROM: Fields = Fields::only(&[
    "kind",
    "literal",
    "name",
    "optional",
    "targetPath",
    "valuesKey",
]);
const POST_RENDERER: Fields = Fields::only(&["kustomize"]);
const KUSTOMIZE: Fields = Fields::only(&[
    "images",
    "patches",
    "patchesJson6902",
    "patchesStrategicMerge",
]);

/// Reads a `HelmRelease`.
pub(crate) fn read(
    object: &Arc<Object>,
    value: &Value,
    repository: &Repository<'_>,
) -> Result<Deployed, Reason> {
    let spec = &value["spec"];
    SPEC.check(spec, "spec")?;

    let mut deployed = Deployed::default();
    let (chart, mut values) = chart(object, spec, repository)?;
    let options = HelmOptions {
        replaces_defaults: !values.is_empty(),
        skips_schema: spec["install"]["disableSchemaValidation"] == true,
        skips_hooks: spec["install"]["disableHooks"] == true,
        ..HelmOptions::default()
    };
    values.extend(own_values(object, value, repository, &mut deployed.notes)?);

    let namespace = text(spec, "/targetNamespace").or(object.identity.namespace.as_deref());
    deployed.releases.push(Release {
        name: name(object, spec),
        namespace: namespace.unwrap_or(DEFAULT_NAMESPACE).to_owned(),
        chart,
        values,
        options,
        place: object.place(""),
        changes: post_renderers(object, spec)?,
    });
    Ok(deployed)
}

/// Returns the name of the release.
fn name(object: &Object, spec: &Value) -> String {
    let own = object.identity.name.as_deref().unwrap_or_default();
    let name = match (text(spec, "/releaseName"), text(spec, "/targetNamespace")) {
        (Some(name), _) => name.to_owned(),
        (None, Some(namespace)) => format!("{namespace}-{own}"),
        (None, None) => own.to_owned(),
    };

    if name.len() <= MAX_NAME {
        return name;
    }
    // Flux adds a hash, which no selector has as a fixed text.
    name.chars().take(MAX_NAME - 13).collect::<String>() + "-000000000000"
}

/// Returns the changes to the output of Helm, if there are any.
fn post_renderers(object: &Arc<Object>, spec: &Value) -> Result<Option<Arc<Changes>>, Reason> {
    let mut changes = Changes::new(object, Path::new("")).with_metadata(spec.get("commonMetadata"));
    for (index, renderer) in list(spec, "/postRenderers").iter().enumerate() {
        POST_RENDERER.check(renderer, "spec.postRenderers")?;
        KUSTOMIZE.check(&renderer["kustomize"], "spec.postRenderers.kustomize")?;
        let pointer = format!("/spec/postRenderers/{index}/kustomize");
        changes = changes.with_kustomize(&pointer, &renderer["kustomize"]);
    }
    Ok(changes.has_any().then(|| Arc::new(changes)))
}

/// Returns the chart, and the values that take the place of its defaults.
fn chart(
    object: &Arc<Object>,
    spec: &Value,
    repository: &Repository<'_>,
) -> Result<(Chart, Vec<Values>), Reason> {
    let reference = &spec["chartRef"];
    if reference.is_null() {
        let spec = &spec["chart"]["spec"];
        return described_chart(object, spec, "spec.chart.spec", repository);
    }

    let kind = text(reference, "/kind").unwrap_or_default();
    let name = text(reference, "/name").unwrap_or_default();
    let (holder, source) = repository.follow(object, reference).ok_or_else(|| {
        let text = format!("the {kind} {name} of its chart is not in the checked files");
        Reason::new(Cause::MissingFile, text)
    })?;
    if kind == "HelmChart" {
        return described_chart(holder, &source["spec"], "the HelmChart's spec", repository);
    }

    let address =
        text(source, "/spec/url").ok_or_else(|| format!("the {kind} {name} has no url"))?;
    let field = |key: &str| text(&source["spec"]["ref"], key);
    let version = match (field("/digest"), field("/semver"), field("/tag")) {
        (Some(digest), _, tag) => format!("{}@{digest}", tag.unwrap_or_default()),
        (None, range, tag) => range.or(tag).unwrap_or_default().to_owned(),
    };
    let chart = ChartName::in_registry(address, &version);
    Ok((Chart::Named(chart), Vec::new()))
}

/// Returns the chart and the files of values in the specification of a `HelmChart`. `path` names that in messages.
fn described_chart(
    object: &Arc<Object>,
    spec: &Value,
    path: &str,
    repository: &Repository<'_>,
) -> Result<(Chart, Vec<Values>), Reason> {
    CHART.check(spec, path)?;
    let name = text(spec, "/chart").ok_or("it names no chart")?;
    let source = repository.follow(object, &spec["sourceRef"]);
    let address = source
        .and_then(|(_, source)| text(source, "/spec/url"))
        .unwrap_or_default();
    let files = text(spec, "/valuesFile")
        .into_iter()
        .chain(texts(spec, "/valuesFiles"));
    let is_optional = spec["ignoreMissingValuesFiles"] == true;

    let kind = text(spec, "/sourceRef/kind");
    if !matches!(kind, Some("GitRepository" | "Bucket")) {
        let chart =
            ChartName::in_repository(address, name, text(spec, "/version").unwrap_or_default());
        let values = files.map(|file| Values::packed(object, file, is_optional));
        return Ok((Chart::Named(chart), values.collect()));
    }

    let is_own = repository.is_own(object, address);
    let folder = repository.path(object, name).filter(|_| is_own);
    let chart = repository.local_chart(object, name, folder)?;

    let mut values = Vec::new();
    for name in files {
        match repository.path(object, name) {
            Some(file) => values.push(Values::read(object, &file, repository)?),
            None if is_optional => {}
            None => return Err(missing(name)),
        }
    }
    Ok((chart, values))
}

/// Returns `valuesFrom` and `values`. For each reference that cannot be read, it adds a note.
///
/// Source: `ChartValuesFromReferences` in <https://github.com/fluxcd/pkg>.
fn own_values(
    object: &Arc<Object>,
    value: &Value,
    repository: &Repository<'_>,
    notes: &mut Vec<String>,
) -> Result<Vec<Values>, Reason> {
    let inline = &value["spec"]["values"];
    let (mut before, mut after) = (Vec::new(), Vec::new());

    for reference in list(value, "/spec/valuesFrom") {
        VALUES_FROM.check(reference, "spec.valuesFrom")?;
        let key = text(reference, "/valuesKey").unwrap_or("values.yaml");
        let found = repository.follow(object, reference);
        let content = found.and_then(|(holder, value)| Some((holder, entry(value, key)?)));

        let Some((holder, (pointer, content))) = content else {
            let is_encrypted = found.is_some_and(|(_, value)| value.get("sops").is_some());
            if reference["optional"] != true || is_encrypted {
                let kind = text(reference, "/kind").unwrap_or("object");
                let name = text(reference, "/name").unwrap_or_default();
                notes.push(without_values_of(kind, name));
            }
            continue;
        };
        let Some(path) = text(reference, "/targetPath") else {
            before.push(Values::text(holder, &pointer, &content)?);
            continue;
        };

        let is_quoted = ['"', '\'']
            .iter()
            .any(|quote| content.starts_with(*quote) && content.ends_with(*quote));
        let single = if reference["literal"] == true {
            content.into()
        } else if is_quoted {
            content.trim_matches(['"', '\'']).into()
        } else if let Some(items) = content
            .strip_prefix('{')
            .and_then(|rest| rest.strip_suffix('}'))
        {
            items.split(',').map(typed).collect()
        } else {
            typed(&content)
        };
        let values = Values::single(holder, pointer, path, single);

        // Flux writes a nested value into the mappings of `values` themselves, so it replaces an inline one.
        match path.split_once('.') {
            Some((first, _)) if inline[first].is_object() => after.push(values),
            _ => before.push(values),
        }
    }

    before.extend(Values::field(object, value, "", "/spec/values"));
    before.append(&mut after);
    Ok(before)
}

/// Returns a text with the type that `--set` gives it.
fn typed(text: &str) -> Value {
    let value = serde_json::from_str::<Value>(text).ok();
    let value = value.filter(|value| value.is_i64() || value.is_boolean() || value.is_null());
    value.unwrap_or_else(|| text.into())
}
