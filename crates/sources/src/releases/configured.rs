//! The releases in `quorate.yaml`, for charts whose values only a script knows.

use std::path::{Path, PathBuf};
use std::sync::Arc;

use cluster::DEFAULT_NAMESPACE;
use serde::{Deserialize, Serialize};
use serde_json::{Value, json};

use crate::helm::charts::ChartName;
use crate::helm::template::{self, HelmOptions};
use crate::model::object::Object;
use crate::model::paths::absolute;
use crate::model::reason::Reason;
use crate::releases::release::{Deployed, Release};
use crate::releases::repository::{Chart, Repository};
use crate::releases::values::Values;

/// The API group and the kind by which such a release is an object like those of Flux.
pub(super) const GROUP: &str = "quorate.dev";
pub(super) const KIND: &str = "Release";
/// The kind by which a target of a bundle of Fleet is such an object, too.
pub(super) const BUNDLE: &str = "Bundle";

/// A release in `quorate.yaml`.
#[derive(Debug, Clone, Serialize, Deserialize)]
#[serde(rename_all = "camelCase", deny_unknown_fields)]
pub struct ConfiguredRelease {
    name: String,
    #[serde(default)]
    namespace: Option<String>,
    /// A folder, or the name of a chart in `repository`.
    chart: String,
    #[serde(default)]
    repository: String,
    #[serde(default)]
    version: String,
    /// Files, relative to `quorate.yaml`.
    #[serde(default)]
    values: Vec<PathBuf>,
    #[serde(default)]
    environment: Option<String>,
}

impl ConfiguredRelease {
    /// Returns the paths that it names.
    pub fn paths(&self) -> impl Iterator<Item = &Path> {
        self.values
            .iter()
            .map(PathBuf::as_path)
            .chain([Path::new(&self.chart)])
    }

    /// Returns the release as an object.
    pub fn object(&self) -> Value {
        let metadata = json!({ "name": self.name, "namespace": self.namespace });
        json!({ "apiVersion": format!("{GROUP}/v1"), "kind": KIND, "metadata": metadata, "spec": self })
    }
}

/// Returns the name of the environment, if the object is a release of `quorate.yaml` or a target of Fleet that has one.
pub fn environment(object: &Object) -> Option<String> {
    if object.group() != GROUP || ![KIND, BUNDLE].contains(&&*object.identity.kind) {
        return None;
    }
    Some(object.value()["spec"]["environment"].as_str()?.to_owned())
}

/// Returns the absolute paths of `quorate.yaml` and of the files of values, if the object is a release in it.
pub fn files_of_release(object: &Object) -> Vec<PathBuf> {
    if (object.group(), object.identity.kind.as_str()) != (GROUP, KIND) {
        return Vec::new();
    }
    let configuration = Path::new(&*object.file);
    let own = ConfiguredRelease::deserialize(&object.value()["spec"]);
    let values = own.into_iter().flat_map(|own| own.values);
    let values = values.map(|name| absolute(&configuration.with_file_name(name)));
    values.chain([absolute(configuration)]).collect()
}

/// Reads a release of `quorate.yaml`.
pub(super) fn release(
    object: &Arc<Object>,
    value: &Value,
    repository: &Repository<'_>,
) -> Result<Deployed, Reason> {
    let own = ConfiguredRelease::deserialize(&value["spec"]).map_err(|error| error.to_string())?;
    let folder = repository
        .beside_input(object, Path::new(&own.chart))
        .filter(|folder| folder.join(template::FILE).is_file());
    let chart = match folder {
        Some(folder) => repository.chart(object, folder),
        None if own.chart.contains('/') => {
            return Err(format!("there is no chart in {}", own.chart).into());
        }
        None => Chart::Named(ChartName::new(&own.repository, &own.chart, &own.version)),
    };
    let mut values = Vec::new();
    for name in &own.values {
        let file = repository
            .beside_input(object, name)
            .filter(|it| it.is_file());
        let file = file.ok_or_else(|| format!("there is no file {}", name.display()))?;
        values.push(Values::read(object, &file, repository)?);
    }
    let namespace = own
        .namespace
        .unwrap_or_else(|| DEFAULT_NAMESPACE.to_owned());
    let release = Release {
        name: own.name,
        namespace,
        chart,
        values,
        place: object.place(""),
        changes: None,
        options: HelmOptions::default(),
    };
    Ok(Deployed {
        releases: vec![release],
        ..Deployed::default()
    })
}
