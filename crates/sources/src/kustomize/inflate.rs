//! Copies kustomizations that kustomize alone cannot build here.
//!
//! Kustomize would download the charts in `helmCharts`. In a copy, they are rendered from the folder of charts.

use std::ffi::OsString;
use std::path::{Component, Path, PathBuf};
use std::{fs, io};

use serde_json::{Value, json};

use crate::helm::charts::{ChartName, Charts, unpack};
use crate::helm::dependencies;
use crate::helm::template::{self, HelmOptions};
use crate::kustomize::file::Kustomization;
use crate::model::inflated::InflatedChart;
use crate::model::json::{self, text_of, texts};
use crate::model::reason::{Cause, Reason};
use crate::model::unsaved;

/// The copies of kustomizations in which rendered charts are resources.
#[derive(Default)]
pub(crate) struct Inflated {
    /// The files of the rendered charts, as if they lay beside the kustomization, each with its entry.
    pub(crate) rendered: Vec<(PathBuf, InflatedChart)>,
    /// The ways in which the rendered charts may differ from the wanted ones.
    pub(crate) others: Vec<String>,
}

/// The reason why a chart is not rendered.
pub(crate) enum Failure {
    Missing(ChartName),
    Other(Reason),
}

impl From<io::Error> for Failure {
    fn from(error: io::Error) -> Self {
        Self::Other(format!("it cannot be copied: {error}").into())
    }
}

/// Returns the path of the copy of a file or folder.
pub(crate) fn below(around: &Path, path: &Path) -> PathBuf {
    let names = path
        .components()
        .filter(|component| matches!(component, Component::Normal(_)));
    around.join(names.collect::<PathBuf>())
}

/// Copies the kustomizations into the folder `around`, with all files that they name. Local charts must lie in the folder `repository`.
/// If the result `is_partial`, it lacks the charts that cannot be rendered.
pub(crate) fn copy(
    layers: &[Kustomization],
    around: &Path,
    repository: &Path,
    charts: &Charts,
    api_versions: &[String],
    is_partial: bool,
) -> Result<Inflated, Failure> {
    let mut inflated = Inflated::default();
    for layer in layers {
        let copy = below(around, &layer.file);
        fs::create_dir_all(copy.parent().unwrap_or(around))?;
        for file in layer.files() {
            let copy = below(around, &file);
            fs::create_dir_all(copy.parent().unwrap_or(around))?;
            unsaved::copy(&file, &copy)?;
        }
        if !layer.needs_copy() {
            match &layer.edited {
                Some(edited) => fs::write(copy, edited.to_string())?,
                None => unsaved::copy(&layer.file, &copy)?,
            }
            continue;
        }
        let mut resources = layer.list("resources").to_vec();
        for (index, chart) in layer.charts().iter().enumerate() {
            let (root, others) = (&layers[0], &mut inflated.others);
            let text = match render(root, layer, chart, repository, charts, api_versions, others) {
                Err(_) if is_partial => continue,
                text => text?,
            };
            // Kustomize refuses an empty file.
            if !text.trim_ascii().is_empty() {
                let name = format!("rendered-chart-{index}.yaml");
                fs::write(copy.with_file_name(&name), &text)?;
                let entry = InflatedChart {
                    kustomization: layer.file.clone(),
                    index,
                    local: local_chart(layer, chart, repository),
                    namespace: namespace(&layers[0], layer, chart).map(str::to_owned),
                    text,
                };
                let file = layer.file.with_file_name(&name);
                inflated.rendered.push((file, entry));
                resources.push(json!(name));
            }
        }
        let mut kustomization = layer.value().clone();
        if let Some(fields) = kustomization.as_object_mut() {
            fields.retain(|key, _| {
                !["helmCharts", "helmGlobals", "generators"].contains(&key.as_str())
            });
            fields.insert("resources".to_owned(), resources.into());
            if !layer.generators().is_empty() {
                fields.insert("generators".to_owned(), json!(layer.generators()));
            }
        }
        fs::write(copy, kustomization.to_string())?;
    }
    Ok(inflated)
}

/// Renders a chart as kustomize does.
///
/// Source: `api/internal/builtins/HelmChartInflationGenerator.go`, and `api/internal/target/kusttarget_configplugin.go` for the namespace.
fn render(
    root: &Kustomization,
    layer: &Kustomization,
    chart: &Value,
    repository: &Path,
    charts: &Charts,
    api_versions: &[String],
    other_charts: &mut Vec<String>,
) -> Result<Vec<u8>, Failure> {
    let text = |key: &str| text_of(chart, key);
    let (scratch, folder) = (tempfile::tempdir()?, layer.folder());
    let release = json::text(chart, "/releaseName").unwrap_or("release-name");
    if !template::is_release(release) {
        let text = format!("`{release}` is no name for a release of Helm");
        return Err(Failure::Other(text.into()));
    }
    let source = if let Some(local) = local_chart(layer, chart, repository) {
        dependencies::complete(&local, &scratch.path().join("chart"), charts)
            .map_err(Failure::Missing)?
    } else {
        let wanted = named(chart);
        let packed = charts
            .find(&wanted)
            .ok_or_else(|| Failure::Missing(wanted.clone()))?;
        other_charts.extend(packed.doubt(&wanted));
        packed.file
    };
    let mut values = Vec::from_iter(json::text(chart, "/valuesFile").map(|name| folder.join(name)));
    if let Some(inline) = chart.get("valuesInline") {
        let file = scratch.path().join("values.yaml");
        fs::write(&file, inline.to_string())?;
        match text("valuesMerge") {
            "replace" => values = vec![file],
            // The file wins. Without `valuesFile`, that is the chart's own.
            "merge" if values.is_empty() => {
                let defaults = scratch.path().join("defaults.yaml");
                let text = unsaved::read_to_string(source.join("values.yaml")).ok();
                let text = text.or_else(|| unpack(&source).remove("values.yaml"));
                fs::write(&defaults, text.unwrap_or_default())?;
                values = vec![file, defaults];
            }
            "merge" => values.insert(0, file),
            _ => values.push(file),
        }
    }
    values.extend(texts(chart, "/additionalValuesFiles").map(|file| folder.join(file)));
    let mut arguments: Vec<OsString> = Vec::new();
    // Otherwise the pods of tests are resources, and a patch may name them.
    if chart["skipTests"] == true {
        arguments.push("--skip-tests".into());
    }
    if let Some(namespace) = namespace(root, layer, chart) {
        arguments.push(format!("--namespace={namespace}").into());
    }
    for (number, file) in values.iter().enumerate() {
        let copy = scratch.path().join(format!("{number}.yaml"));
        unsaved::copy(file, &copy)?;
        arguments.extend(["--values".into(), copy.into()]);
    }
    if !text("nameTemplate").is_empty() {
        let text = "Quorate does not apply helmCharts.nameTemplate, which can change its objects";
        return Err(Failure::Other(Reason::new(Cause::UnknownField, text)));
    }
    let options = HelmOptions::offline(chart).serving(api_versions);
    template::run_helm(&source, release, &options, &arguments).map_err(|error| {
        let name = text("name");
        let text = format!("`helm template` fails for the chart {name}: {error}");
        Failure::Other(Reason::new(Cause::HelmFails, text))
    })
}

fn local_chart(layer: &Kustomization, chart: &Value, repository: &Path) -> Option<PathBuf> {
    let folder = layer.local_chart(chart);
    folder.filter(|folder| folder.starts_with(repository) || folder.starts_with(layer.folder()))
}

fn namespace<'a>(
    root: &'a Kustomization,
    layer: &'a Kustomization,
    chart: &'a Value,
) -> Option<&'a str> {
    let fields = [chart, layer.value(), root.value()].into_iter();
    let mut names = fields.filter_map(|fields| fields["namespace"].as_str());
    names.find(|name| !name.is_empty())
}

/// Returns the name of a chart in a repository.
pub(crate) fn named(chart: &Value) -> ChartName {
    let text = |key: &str| text_of(chart, key);
    ChartName::new(text("repo"), text("name"), text("version"))
}
