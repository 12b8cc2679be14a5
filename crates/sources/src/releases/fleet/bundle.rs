//! Reads a `fleet.yaml`: its targets, and the options that each of them gets.

use std::path::{Path, PathBuf};

use manifest::Document;
use serde_json::Value;

use crate::model::json::{list, text};
use crate::model::paths::absolute;
use crate::model::unsaved;
use crate::releases::fleet::fields;
use crate::releases::fleet::ignore::is_ignored;
use crate::releases::fleet::selection::Selection;

/// The name of the target for all clusters that no customization matches.
pub(super) const DEFAULT: &str = "default";

/// A folder with a `fleet.yaml`.
pub(crate) struct Bundle {
    pub(super) folder: PathBuf,
    pub(super) document: Document,
}

/// The clusters that get the same options.
pub(crate) struct Target {
    /// Its name; absent if all clusters get the same.
    pub(super) name: Option<String>,
    /// The JSON Pointer to its customization; empty if it has none.
    pub(super) pointer: String,
}

/// The options of a bundle with those of one target.
///
/// Source: `Merge` in Fleet's `internal/cmd/controller/options`.
#[derive(Clone, Copy)]
pub(super) struct Options<'a> {
    pub(super) file: &'a Value,
    pub(super) target: &'a str,
    pub(super) folder: &'a Path,
}

/// Returns whether a file has the name that Fleet looks for.
pub(crate) fn has_name(file: &Path) -> bool {
    file.ends_with("fleet.yaml") || file.ends_with("fleet.yml")
}

impl Bundle {
    /// Returns the bundle that a file declares, if it declares one.
    pub(crate) fn read(file: &Path) -> Option<Self> {
        if !has_name(file) || !file.is_file() {
            return None;
        }
        let parsed = manifest::parse(&file.to_string_lossy(), &unsaved::read(file).ok()?);
        let document = parsed.documents.into_iter().next()?;

        let folder = absolute(file).parent()?.to_owned();
        fields::is_bundle(&document.value).then_some(Self { folder, document })
    }

    /// Returns the targets that can get objects. A cluster gets the first one that matches it.
    pub(crate) fn targets(&self) -> Vec<Target> {
        let file = &self.document.value;

        let mut targets = Vec::new();
        for (number, pointer) in self.customizations().enumerate() {
            let own = file.pointer(&pointer).unwrap_or(&Value::Null);
            let name = text(own, "/name")
                .or_else(|| text(own, "/clusterName"))
                .or_else(|| text(own, "/clusterGroup"));
            let name = name.map_or_else(|| format!("target{number:03}"), str::to_owned);

            if own["doNotDeploy"] != true {
                targets.push(Target {
                    name: Some(name),
                    pointer,
                });
            }
            if Selection::of(own).is_some_and(|own| own.is_all()) {
                return targets;
            }
        }

        // If only the targets name a chart or a kustomization, the folder is not meant for other clusters.
        let is_rendered = |target: &str| !self.options(target).is_plain();
        if is_rendered("") || !targets.iter().any(|target| is_rendered(&target.pointer)) {
            let name = (!targets.is_empty()).then(|| DEFAULT.to_owned());
            targets.push(Target {
                name,
                pointer: String::new(),
            });
        }
        targets
    }

    /// Returns the JSON Pointers to the customizations, in the order in which Fleet tries them.
    fn customizations(&self) -> impl Iterator<Item = String> {
        let fields = ["/targets", "/targetCustomizations"].into_iter();
        fields.flat_map(|field| {
            let count = list(&self.document.value, field).len();
            (0..count).map(move |index| format!("{field}/{index}"))
        })
    }

    /// Returns the clusters in `overrideTargets`, which replace those of each `GitRepo`.
    pub(super) fn own_clusters(&self) -> Option<Vec<Selection>> {
        let targets = list(&self.document.value, "/overrideTargets");
        (!targets.is_empty()).then(|| targets.iter().filter_map(Selection::of).collect())
    }

    /// Returns whether one of some clusters may get a target: it may match, and no earlier one certainly does.
    pub(super) fn may_get(&self, clusters: &Selection, target: &Target) -> bool {
        let selection = |pointer: &str| Selection::of(self.document.value.pointer(pointer)?);
        let earlier = self
            .customizations()
            .take_while(|pointer| *pointer != target.pointer);
        let mut earlier = earlier.filter_map(|pointer| selection(&pointer));

        !earlier.any(|earlier| clusters.is_within(&earlier))
            && !selection(&target.pointer).is_some_and(|own| own.excludes(clusters))
    }

    /// Puts all objects of all targets into a namespace.
    pub(super) fn set_namespace(&mut self, namespace: &str) {
        let pointers: Vec<String> = self.customizations().chain([String::new()]).collect();
        for pointer in pointers {
            if let Some(Value::Object(options)) = self.document.value.pointer_mut(&pointer) {
                options.insert("namespace".to_owned(), namespace.into());
            }
        }
    }

    /// Returns the folders of the kustomizations that its targets build.
    pub(crate) fn kustomizations(&self) -> Vec<PathBuf> {
        let targets = self.targets().into_iter();
        targets
            .filter_map(|target| self.options(&target.pointer).kustomization())
            .collect()
    }

    /// Returns whether a target gets the files of the folder as they are.
    pub(crate) fn has_plain_files(&self) -> bool {
        self.targets()
            .iter()
            .any(|target| self.options(&target.pointer).is_plain())
    }

    pub(super) fn options<'a>(&'a self, target: &'a str) -> Options<'a> {
        Options {
            file: &self.document.value,
            target,
            folder: &self.folder,
        }
    }
}

impl<'a> Options<'a> {
    /// Returns the JSON Pointers to the options. Later ones count more.
    pub(super) fn layers(self) -> Vec<&'a str> {
        let mut layers = vec!["", self.target];
        layers.dedup();
        layers
    }

    /// Returns the JSON Pointer to the option that counts.
    pub(super) fn pointer(self, field: &str) -> String {
        let own = format!("{}{field}", self.target);
        if text(self.file, &own).is_some() {
            own
        } else {
            field.to_owned()
        }
    }

    pub(super) fn text(self, field: &str) -> Option<&'a str> {
        text(self.file, &self.pointer(field))
    }

    /// Returns the namespace for objects that have none.
    pub(super) fn namespace(self) -> Option<&'a str> {
        self.text("/namespace")
            .or_else(|| self.text("/defaultNamespace"))
    }

    pub(super) fn has_chart(self) -> bool {
        let name = self.text("/helm/chart").or(self.text("/helm/repo"));
        name.is_some() || self.has_file(&self.folder.join("Chart.yaml"))
    }

    fn has_file(self, file: &Path) -> bool {
        file.is_file() && !is_ignored(self.folder, file)
    }

    /// Returns the folder of its kustomization. Fleet knows only one name for that file.
    pub(super) fn kustomization(self) -> Option<PathBuf> {
        let folder = self.text("/kustomize/dir").unwrap_or_default();
        let folder = absolute(&self.folder.join(folder.trim_start_matches('/')));
        (folder.starts_with(self.folder) && self.has_file(&folder.join("kustomization.yaml")))
            .then_some(folder)
    }

    pub(super) fn is_plain(self) -> bool {
        !self.has_chart() && self.kustomization().is_none()
    }
}
