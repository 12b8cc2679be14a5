//! The file `kustomization.yaml`: the files, folders and charts that it refers to.

use std::collections::HashSet;
use std::fs;
use std::path::{Path, PathBuf};

use manifest::Document;
use serde_json::{Value, json};

use crate::helm::template;
use crate::model::json::{self, text};
use crate::model::paths::{absolute, relative};
use crate::model::reason::{Cause, Reason};
use crate::model::unsaved;

/// The names of the file that makes a folder a kustomization.
pub const FILES: [&str; 3] = ["kustomization.yaml", "kustomization.yml", "Kustomization"];

/// The annotation by which kustomize says where an object comes from.
pub(crate) const ORIGIN: &str = "config.kubernetes.io/origin";

/// The kind of the generator that renders a chart.
const HELM_GENERATOR: &str = "HelmChartInflationGenerator";

/// The file of a kustomization.
pub(crate) struct Kustomization {
    pub(crate) file: PathBuf,
    /// Absent if it is empty or cannot be read, so that kustomize says what is wrong.
    pub(crate) document: Option<Document>,
    /// Its content after a deployer has written its own fields into it.
    pub(crate) edited: Option<Value>,
}

impl Kustomization {
    /// Returns the kustomization in a folder. Flux and others use the file name for objects of their own.
    pub(crate) fn read(folder: &Path) -> Option<Self> {
        let file = FILES
            .iter()
            .map(|name| folder.join(name))
            .find(|file| file.is_file())?;
        let document = documents(&file, "").into_iter().next();
        let group = document
            .as_ref()
            .and_then(|document| document.value.get("apiVersion")?.as_str());
        let is_ours = group.is_none_or(|group| group.starts_with("kustomize.config.k8s.io/"));
        is_ours.then_some(Self {
            file,
            document,
            edited: None,
        })
    }

    /// Returns the kustomization that a deployer writes for a folder without one.
    pub(crate) fn generated(folder: &Path, resources: &[PathBuf]) -> Self {
        let resources: Vec<_> = resources
            .iter()
            .map(|path| relative(folder, path).display().to_string())
            .collect();
        Self {
            file: folder.join(FILES[0]),
            document: None,
            edited: Some(json!({ "resources": resources })),
        }
    }

    pub(crate) fn folder(&self) -> &Path {
        self.file.parent().unwrap_or(&self.file)
    }

    pub(crate) fn value(&self) -> &Value {
        let written = self.document.as_ref().map(|document| &document.value);
        self.edited.as_ref().or(written).unwrap_or(&Value::Null)
    }

    /// Returns the items of several lists.
    pub(crate) fn lists(&self, keys: &'static [&str]) -> impl Iterator<Item = &Value> {
        keys.iter().flat_map(|key| self.list(key))
    }

    pub(crate) fn list(&self, key: &str) -> &[Value] {
        list(self.value(), key)
    }

    /// Returns whether it is a part that other kustomizations add to their own objects.
    pub(crate) fn is_component(&self) -> bool {
        self.value()["kind"] == "Component"
    }

    /// Returns the files and folders that it refers to, as written.
    pub(crate) fn references(&self) -> Vec<&str> {
        const PATHS: [&str; 9] = [
            "resources",
            "bases",
            "components",
            "crds",
            "configurations",
            "generators",
            "transformers",
            "validators",
            "patchesStrategicMerge",
        ];
        let plain = self.lists(&PATHS).filter_map(Value::as_str);
        let objects = self
            .lists(&["patches", "patchesJson6902", "replacements"])
            .chain(self.value().get("openapi"))
            .filter_map(|object| field(object, "path")?.as_str());
        let generators = self.lists(&["configMapGenerator", "secretGenerator"]);
        let inputs = generators.flat_map(generator_files);
        let values = self.list("helmCharts").iter().flat_map(chart_files);
        plain
            .chain(objects)
            .chain(inputs)
            .chain(values)
            .filter(|path| !path.contains('\n'))
            .collect()
    }

    /// Returns the existing files and folders that it refers to.
    pub(crate) fn parts(&self) -> Vec<PathBuf> {
        let paths = self.references().into_iter();
        paths
            .flat_map(|path| fs::canonicalize(self.folder().join(path)))
            .collect()
    }

    /// Returns the files that it refers to.
    pub(crate) fn files(&self) -> Vec<PathBuf> {
        let of_plugins = self.files_of_plugins();
        let mut names = self.references();
        names.extend(of_plugins.iter().map(String::as_str));
        let files = names.iter().map(|path| absolute(&self.folder().join(path)));
        files.filter(|file| file.is_file()).collect()
    }

    /// Returns the files that the configurations of its built-in plugins name.
    fn files_of_plugins(&self) -> Vec<String> {
        let plugins = self.lists(&["generators", "transformers"]);
        let mut files = Vec::new();
        for plugin in plugins.flat_map(|plugin| self.generator(plugin)) {
            let lists = ["paths", "files", "envs", "additionalValuesFiles"]
                .iter()
                .flat_map(|key| list(&plugin, key));
            let replacements = list(&plugin, "replacements")
                .iter()
                .map(|item| &item["path"]);
            let paths = lists
                .chain(replacements)
                .chain([&plugin["path"], &plugin["valuesFile"]]);
            let paths = paths
                .filter_map(Value::as_str)
                .filter(|path| !path.contains('\n'));
            files.extend(paths.map(|path| without_key(path).to_owned()));
        }
        files
    }

    /// Returns the Helm charts that it renders: those in `helmCharts`, and those that generators name.
    pub(crate) fn charts(&self) -> Vec<Value> {
        let generators = self
            .lists(&["generators"])
            .flat_map(|it| self.generator(it));
        let generators = generators.filter(|object| object["kind"] == HELM_GENERATOR);
        let charts = self.list("helmCharts").iter().cloned();
        charts.chain(generators).collect()
    }

    /// Returns the objects of a generator or a transformer, which are in a file or inline.
    fn generator(&self, generator: &Value) -> Vec<Value> {
        match generator.as_str() {
            Some(text) if text.contains('\n') => json::all(text),
            Some(file) => json::all(unsaved::read(self.folder().join(file)).unwrap_or_default()),
            None => Vec::new(),
        }
    }

    /// Returns its generators without those of charts and KSOPS. The latter decrypt Secrets, and Quorate needs none.
    pub(crate) fn generators(&self) -> Vec<&Value> {
        let is_known =
            |object: &Value| object["kind"] == "ksops" || object["kind"] == HELM_GENERATOR;
        let is_left = |generator: &&Value| {
            let objects = self.generator(generator);
            objects.is_empty() || !objects.iter().all(is_known)
        };
        self.list("generators").iter().filter(is_left).collect()
    }

    /// Returns whether kustomize needs a copy that it can build without a connection and plugins.
    pub(crate) fn needs_copy(&self) -> bool {
        !self.charts().is_empty() || self.generators().len() < self.list("generators").len()
    }

    /// Returns the folder of a chart that lies beside the kustomization.
    pub(crate) fn local_chart(&self, chart: &Value) -> Option<PathBuf> {
        let home = self.value()["helmGlobals"]["chartHome"]
            .as_str()
            .unwrap_or("charts");
        let (home, name) = (self.folder().join(home), text(chart, "/name")?);

        // Kustomize keeps each version of a chart from a repository in a folder of its own. Before version 5.3, it did not.
        let version = text(chart, "/repo").and(text(chart, "/version"));
        let versioned = version.map(|version| home.join(format!("{name}-{version}")));
        let homes = versioned.into_iter().chain([home]);
        homes
            .filter_map(|home| fs::canonicalize(home.join(name)).ok())
            .find(|folder| folder.join(template::FILE).is_file())
    }

    /// Returns the reason why kustomize cannot build it by itself.
    pub(crate) fn obstacle(&self, given: &Path) -> Option<Reason> {
        if !self.charts().is_empty() {
            return Some(format!("{} renders Helm charts", shown(&self.file, given)).into());
        }
        self.missing(given)
    }

    /// Returns the reason why a build would need a connection or a missing file.
    pub(crate) fn missing(&self, given: &Path) -> Option<Reason> {
        let name = shown(&self.file, given);
        if !self.list("helmChartInflationGenerator").is_empty() {
            return Some(format!("{name} renders Helm charts").into());
        }
        self.remote(&name).or_else(|| {
            let mut paths = self.references().into_iter();
            let path = paths.find(|path| !self.folder().join(path).exists())?;
            let text = format!("{name} refers to {path}, which does not exist");
            Some(Reason::new(Cause::MissingFile, text))
        })
    }

    /// Returns the reason why a build would need a connection. `name` is the subject of its sentence.
    pub(crate) fn remote(&self, name: &str) -> Option<Reason> {
        let mut of_plugins = self.files_of_plugins();
        of_plugins.retain(|path| path.contains("://"));
        let mut paths = self.references();
        paths.extend(of_plugins.iter().map(String::as_str));
        let path = paths.into_iter().find(|path| is_remote(path))?;
        let text = format!("{name} refers to {path}, and Quorate opens no connection");
        Some(Reason::new(Cause::OtherRepository, text))
    }
}

/// Returns a field. Kustomize ignores the case of its name.
fn field<'a>(value: &'a Value, key: &str) -> Option<&'a Value> {
    let mut fields = value.as_object()?.iter();
    Some(fields.find(|(name, _)| name.eq_ignore_ascii_case(key))?.1)
}

fn list<'a>(value: &'a Value, key: &str) -> &'a [Value] {
    field(value, key)
        .and_then(Value::as_array)
        .map_or(&[], Vec::as_slice)
}

/// Returns the path in `key=path`, which gives the entry of a generator another name.
fn without_key(file: &str) -> &str {
    file.split_once('=')
        .filter(|(key, _)| !key.contains("://"))
        .map_or(file, |(_, path)| path)
}

/// Returns the files that an item of `configMapGenerator` or `secretGenerator` reads.
pub(crate) fn generator_files(item: &Value) -> impl Iterator<Item = &str> {
    let lists = ["files", "envs"]
        .into_iter()
        .flat_map(|key| list(item, key));
    let files = lists.chain(item.get("env")).filter_map(Value::as_str);
    files.map(without_key)
}

/// Returns the files of values of an item of `helmCharts`.
pub(crate) fn chart_files(chart: &Value) -> impl Iterator<Item = &str> {
    let files = list(chart, "additionalValuesFiles").iter();
    let files = files
        .chain(chart.get("valuesFile"))
        .filter_map(Value::as_str);
    files.filter(|file| !file.is_empty())
}

/// Returns whether kustomize could take the path for an address, even if a file of this name exists.
///
/// Source: `extractHost` in `api/internal/git/repospec.go`.
pub(crate) fn is_remote(path: &str) -> bool {
    path.contains([':', '?', '@']) || path.to_ascii_lowercase().starts_with("github.com")
}

/// Returns the objects in a file. Parts that cannot be read are left out: kustomize reports them.
pub(crate) fn documents(file: &Path, name: &str) -> Vec<Document> {
    unsaved::read(file)
        .map(|text| manifest::parse(name, &text).documents)
        .unwrap_or_default()
}

/// Returns the name of a file in reports: relative to the working directory if the `given` path is.
pub(crate) fn shown(real: &Path, given: &Path) -> String {
    let here = std::env::current_dir()
        .and_then(fs::canonicalize)
        .ok()
        .filter(|_| given.is_relative());
    here.map_or_else(|| real.to_owned(), |here| relative(&here, real))
        .display()
        .to_string()
}

/// Returns the kustomization in the folder and all that it is made of, in the order in which their changes count.
pub(crate) fn layers(folder: &Path) -> Vec<Kustomization> {
    Kustomization::read(folder)
        .map(layers_of)
        .unwrap_or_default()
}

/// Returns a kustomization and all that it is made of.
pub(crate) fn layers_of(top: Kustomization) -> Vec<Kustomization> {
    let mut seen = HashSet::from([top.folder().to_owned()]);
    let mut layers = vec![top];
    let mut next = 0;
    while let Some(layer) = layers.get(next) {
        let bases: Vec<_> = layer
            .parts()
            .into_iter()
            .filter(|part| part.is_dir() && seen.insert(part.clone()))
            .collect();
        layers.extend(bases.iter().filter_map(|base| Kustomization::read(base)));
        next += 1;
    }
    layers
}

/// Returns all files that the kustomization in a folder is built from.
pub fn files_of_kustomization(folder: &Path) -> Vec<PathBuf> {
    let own = |layer: Kustomization| [layer.files(), vec![layer.file]].concat();
    layers(folder).into_iter().flat_map(own).collect()
}

/// Returns whether a folder is a kustomization.
pub fn is_kustomization(folder: &Path) -> bool {
    Kustomization::read(folder).is_some()
}

/// Returns the reason why the kustomization in a folder cannot be built here.
pub(crate) fn obstacle(folder: &Path) -> Option<Reason> {
    layers(folder)
        .iter()
        .find_map(|layer| layer.obstacle(folder))
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::tests::Directory;

    #[test]
    fn what_needs_more_than_the_files_here_is_not_built() {
        let obstacle = |kustomization: &str| {
            let folder = Directory::new(&[(FILES[0], kustomization), ("github.com/o/r/a", "")]);
            obstacle(&folder.root).map(|reason| reason.text)
        };
        for remote in [
            "https://example.com/a.yaml",
            "github.com/o/r",
            "git@example.com:o/r",
            "o/r?ref=v1",
        ] {
            let reason = obstacle(&format!("resources: ['{remote}']")).unwrap();
            assert!(
                reason.contains(remote) && reason.contains("opens no connection"),
                "{reason}"
            );
        }
        let ends = |kustomization, end| assert!(obstacle(kustomization).unwrap().ends_with(end));
        for kustomization in [
            "Patches: [{ Path: 'http://127.0.0.1/a' }]",
            "transformers: [\"kind: PatchTransformer\\npath: http://127.0.0.1/a\"]",
            "generators: [\"kind: ConfigMapGenerator\\nfiles: [a=http://127.0.0.1/a]\"]",
        ] {
            ends(kustomization, "opens no connection");
        }
        let secret = "secretGenerator: [{ name: s, envs: [.env] }]";
        ends(secret, ".env, which does not exist");
        ends("helmCharts: [{ name: zookeeper }]", "renders Helm charts");
        assert_eq!(
            obstacle("configMapGenerator: [{ name: c, files: [k=kustomization.yaml] }]"),
            None
        );
    }
}
