//! Reads an `Application` of Argo CD.
//!
//! Source: `GenerateManifests` in `reposerver/repository/repository.go` of Argo CD.

use std::path::{Path, PathBuf};
use std::sync::Arc;

use serde_json::Value;

use crate::helm::charts::ChartName;
use crate::helm::template;
use crate::kustomize::file::is_kustomization;
use crate::model::json::{self, is_set, list, text};
use crate::model::object::Object;
use crate::model::reason::{Cause, Reason};
use crate::releases::argo::directory::Directory;
use crate::releases::argo::source::{Application, Source};
use crate::releases::argo::{helm, kustomize};
use crate::releases::fields::{Fields, spoken};
use crate::releases::placeholder;
use crate::releases::post_render::Changes;
use crate::releases::release::{Deployed, Files, Folder, OWN_CLUSTER, Rank};
use crate::releases::repository::{Chart, Repository};

const SPEC: Fields = Fields {
    read: &["destination", "source", "sources"],
    without_effect: &[
        "ignoreDifferences",
        "info",
        "project",
        "revisionHistoryLimit",
        "syncPolicy",
    ],
};

const SOURCE: Fields = Fields {
    read: &[
        "chart",
        "directory",
        "helm",
        "kustomize",
        "path",
        "ref",
        "repoURL",
        "targetRevision",
    ],
    without_effect: &["name", "tagPrefix"],
};

/// Reads an `Application`.
pub(crate) fn read(
    object: &Arc<Object>,
    value: &Value,
    repository: &Repository<'_>,
) -> Result<Deployed, Reason> {
    let application = Application {
        object,
        value,
        pointer: "",
        repository,
    };
    let mut deployed = Deployed::default();
    add(application, &mut deployed);
    Ok(deployed)
}

/// Adds the releases and folders of an application, and a failure for each source that cannot be judged.
pub(super) fn add(application: Application<'_>, deployed: &mut Deployed) {
    let (spec, above) = (&application.value["spec"], application.pointer);
    if let Err(reason) = SPEC.check(spec, &spoken(&format!("{above}/spec"))) {
        return deployed.failures.push(reason);
    }

    let several = list(spec, "/sources").iter().enumerate();
    let mut sources: Vec<_> = several
        .map(|(index, source)| (source, format!("{above}/spec/sources/{index}")))
        .collect();
    if sources.is_empty() {
        sources.push((&spec["source"], format!("{above}/spec/source")));
    }
    // A source with only `ref` lends its files to the others.
    sources.retain(|(source, _)| {
        text(source, "/path").or(text(source, "/chart")).is_some() || text(source, "/ref").is_none()
    });
    if !sources.iter().any(|(source, _)| is_set(source)) {
        let reason = Reason::new(Cause::YieldsNothing, "it has no source");
        return deployed.failures.push(reason);
    }

    let has_several = sources.len() > 1;
    for (position, (value, pointer)) in sources.into_iter().enumerate() {
        let rank = Rank {
            application: application.name().to_owned(),
            cluster: cluster(&spec["destination"]).into(),
            position: has_several.then_some(position),
        };
        let source = Source {
            application,
            value: value.clone(),
            pointer,
        };
        if let Err(reason) = add_source(source, rank, deployed) {
            deployed.failures.push(reason);
        }
    }
}

/// Returns the name of a destination, or else the host of its server.
fn cluster(destination: &Value) -> &str {
    let host = text(destination, "/server").map(|address| address.trim_start_matches("https://"));
    let host = host.filter(|host| !host.starts_with("kubernetes.default.svc"));
    text(destination, "/name").or(host).unwrap_or(OWN_CLUSTER)
}

fn add_source(mut source: Source<'_>, rank: Rank, deployed: &mut Deployed) -> Result<(), Reason> {
    let chart = if let Some(chart) = packed_chart(&source.value)? {
        Chart::Named(chart)
    } else {
        let folder = folder(&source)?;
        override_by_files(&mut source, &folder);
        check_plugin(&source)?;
        let has_other_tool =
            is_set(&source.value["kustomize"]) || is_set(&source.value["directory"]);
        let has_chart = folder.join(template::FILE).is_file();
        if !has_chart
            || has_other_tool
            || is_kustomization(&folder) && source.value["helm"].is_null()
        {
            check(&source)?;
            return add_folder(&source, folder, rank, deployed);
        }
        deployed.charts.push(folder.clone());
        source.application.repository.chart(source.object(), folder)
    };

    check(&source)?;
    let release = helm::release(&source, chart)?;
    deployed.ranked.push((rank, release));
    Ok(())
}

/// Checks that Quorate knows all fields of a source.
fn check(source: &Source<'_>) -> Result<(), Reason> {
    check_plugin(source)?;
    SOURCE.check(&source.value, &spoken(&source.pointer))
}

/// Checks that no plugin renders a source. Otherwise its chart or kustomization stays an input of its own.
fn check_plugin(source: &Source<'_>) -> Result<(), Reason> {
    // Even an empty mapping selects a plugin.
    if !source.value["plugin"].is_object() {
        return Ok(());
    }
    let command = format!("argocd app manifests {}", source.application.name());
    let text = format!("its plugin did not run ({})", source.field("plugin"));
    Err(Reason::new(Cause::Plugin, text).with_command(&command))
}

/// Returns the chart of a source that is in a chart repository or a registry.
fn packed_chart(source: &Value) -> Result<Option<ChartName>, Reason> {
    let address = text(source, "/repoURL").unwrap_or_default();
    let version = Some(&source["targetRevision"]).filter(|version| is_set(version));
    let version = version.map(json::plain).unwrap_or_default();
    let path = text(source, "/path").unwrap_or(".");

    let chart = match text(source, "/chart") {
        Some(name) if address.contains("://") || address.is_empty() => {
            ChartName::in_repository(address, name, &version)
        }
        // Argo CD leaves out the scheme of a registry.
        Some(name) => ChartName::in_repository(&format!("oci://{address}"), name, &version),
        None if address.starts_with("oci://") && matches!(path, "." | "./") => {
            ChartName::in_registry(address, &version)
        }
        None => return Ok(None),
    };
    if placeholder::is_in(&chart.to_string()) {
        return Cause::Generator.fail(format!("its chart {chart} is not known"));
    }
    Ok(Some(chart))
}

/// Returns the folder of a source in this repository.
fn folder(source: &Source<'_>) -> Result<PathBuf, Reason> {
    let (object, repository) = (source.object(), source.application.repository);
    let address = text(&source.value, "/repoURL").unwrap_or_default();
    let path = text(&source.value, "/path").unwrap_or(".");
    if placeholder::is_in(path) {
        return Cause::Generator.fail(format!("its directory {path} is not known"));
    }

    let is_own = if address.starts_with("oci://") {
        repository.is_named_in(object, address)
    } else {
        repository.is_own(object, address)
    };
    match repository.path(object, path) {
        Some(folder) if is_own => Ok(folder),
        None if repository.is_named_by(object, address) => {
            Cause::MissingFile.fail(format!("its directory {path} does not exist"))
        }
        _ => {
            let text = format!("its directory {path} is not in this repository, but in {address}");
            Cause::OtherRepository.fail(text)
        }
    }
}

/// Applies the files in the folder of a source that override its fields.
fn override_by_files(source: &mut Source<'_>, folder: &Path) {
    let (object, repository) = (source.application.object, source.application.repository);
    let own = format!(".argocd-source-{}.yaml", source.application.name());
    for name in [".argocd-source.yaml", &own] {
        let file = repository.beside(object, folder, name);
        if let Some(patch) = file.as_deref().map(json::read).filter(Value::is_object) {
            json_patch::merge(&mut source.value, &patch);
        }
    }
}

/// Adds a source with a kustomization or plain manifests.
fn add_folder(
    source: &Source<'_>,
    path: PathBuf,
    rank: Rank,
    deployed: &mut Deployed,
) -> Result<(), Reason> {
    let application = source.application;
    let given = text(&source.value, "/path").unwrap_or(".");
    application
        .repository
        .checked_folder(source.object(), given)?;

    let namespace = format!("{}/spec/destination/namespace", application.pointer);
    let mut changes = Changes::new(application.object, &path)
        .with_namespace(&namespace, application.namespace())
        .keeping_namespaces();
    let directory = Directory::new(&source.value["directory"], &source.field("directory"))?;

    if is_kustomization(&path) {
        kustomize::check_load_restrictions(application, &path)?;
        let pointer = format!("{}/kustomize", source.pointer);
        changes = changes.with_edits(&pointer, kustomize::edits(source)?);
    } else if let Some(tool) = ["helm", "kustomize"]
        .iter()
        .find(|tool| is_set(&source.value[tool]))
    {
        let field = source.field(tool);
        let text = format!("it has {field}, but its directory {given} has only plain files");
        deployed
            .failures
            .push(Reason::new(Cause::MissingFile, text));
    } else if let Some(file) = directory.jsonnet(&path) {
        let reason = Reason::new(Cause::Template, format!("Quorate does not evaluate {file}"));
        let command = format!("argocd app manifests {}", application.name());
        deployed.failures.push(reason.with_command(&command));
    }

    deployed.folders.push(Folder {
        path,
        changes: Arc::new(changes),
        files: Files::OfArgo(directory),
        rank: Some(rank),
    });
    Ok(())
}
