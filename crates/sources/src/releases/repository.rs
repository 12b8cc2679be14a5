//! Finds what a release refers to: objects of the inputs, and files of the repository.

use std::collections::{BTreeSet, HashMap};
use std::fs;
use std::path::{Path, PathBuf};
use std::sync::Arc;

use serde_json::Value;
use walkdir::WalkDir;

use crate::helm::charts::ChartName;
use crate::helm::template;
use crate::model::input::{Content, Input};
use crate::model::json::text;
use crate::model::object::Object;
use crate::model::paths::{absolute, is_hidden, relative};
use crate::model::reason::{Cause, Reason};
use crate::model::value::PLACEHOLDER;

/// An object that releases can refer to, with its value.
type Referable = (Arc<Object>, Arc<Value>);

/// The inputs and the files around them.
pub(super) struct Repository<'a> {
    inputs: &'a [Input],
    /// The objects that releases refer to, by kind and name.
    objects: HashMap<(String, String), Vec<Referable>>,
    /// The absolute paths of the inputs.
    paths: BTreeSet<PathBuf>,
}

/// The chart of a release.
#[derive(Clone)]
pub(super) enum Chart {
    /// A folder of the repository, and its name in reports.
    Folder(PathBuf, String),
    /// A chart of a chart repository.
    Named(ChartName),
    /// A packed dependency in the folder `charts` of another chart, and its name.
    Vendored(PathBuf, String),
}

/// The kinds of the objects that releases refer to.
const KINDS: [&str; 8] = [
    "Bucket",
    "ConfigMap",
    "GitRepository",
    "HelmChart",
    "HelmChartConfig",
    "HelmRepository",
    "OCIRepository",
    "Secret",
];

/// Returns the absolute path of an input.
pub(super) fn path_of(input: &Input) -> PathBuf {
    match &input.content {
        Content::File(path) | Content::Folder(_, path) => absolute(path),
        _ => absolute(Path::new(&input.name)),
    }
}

/// Returns the files and folders at most `depth` levels below a folder, relative to it and sorted. Hidden ones are left out.
pub(super) fn paths_below(folder: &Path, depth: usize) -> impl Iterator<Item = String> {
    let entries = WalkDir::new(folder).min_depth(1).max_depth(depth);
    let entries = entries.sort_by_file_name().into_iter();
    let entries = entries.filter_entry(|it| !is_hidden(it.path())).flatten();
    entries.filter_map(move |entry| Some(slashed(entry.path().strip_prefix(folder).ok()?)))
}

/// Returns a path as patterns write it, on every system.
pub(super) fn slashed(path: &Path) -> String {
    path.to_string_lossy()
        .replace(std::path::MAIN_SEPARATOR, "/")
}

/// Returns the reason that a deployer names a file which does not exist.
pub(super) fn missing(name: &str) -> Reason {
    let text = format!("its file {name} is not in this repository");
    Reason::new(Cause::MissingFile, text)
}

/// Returns the name of the repository at an address.
fn name_in(address: &str) -> String {
    let address = address.trim().trim_end_matches('/');
    let mut names = address.trim_end_matches(".git").rsplit(['/', ':']);
    names.next().unwrap_or_default().to_lowercase()
}

impl<'a> Repository<'a> {
    pub(super) fn new(inputs: &'a [Input]) -> Self {
        Self {
            inputs,
            objects: HashMap::new(),
            paths: inputs.iter().map(path_of).collect(),
        }
    }

    /// Adds objects that releases can refer to.
    pub(super) fn add(&mut self, objects: &[Arc<Object>]) {
        for object in objects {
            let kind = &object.identity.kind;
            if let Some(name) = &object.identity.name
                && KINDS.contains(&kind.as_str())
            {
                let entry = self.objects.entry((kind.clone(), name.clone()));
                entry
                    .or_default()
                    .push((Arc::clone(object), object.value()));
            }
        }
    }

    /// Returns the object that `from` refers to: that of the same input, or else the nearest one.
    pub(super) fn find(
        &self,
        from: &Object,
        kind: &str,
        name: &str,
        namespace: Option<&str>,
    ) -> Option<(&Arc<Object>, &Value)> {
        let names = |input: usize| Path::new(&self.inputs[input].name).iter();
        let near = |input: usize| {
            let both = names(from.input).zip(names(input));
            both.take_while(|(a, b)| a == b).count()
        };
        // A kustomization may set the namespace later.
        let fits = |own: Option<&str>| own.is_none() || namespace.is_none() || own == namespace;
        let found = self.objects.get(&(kind.to_owned(), name.to_owned()))?;
        let found = found.iter().map(|(object, value)| (object, &**value));
        let found = found.filter(|(object, _)| fits(object.identity.namespace.as_deref()));
        found.max_by_key(|(object, _)| (object.input == from.input, near(object.input)))
    }

    /// Returns the object that a reference in `from` names by `kind`, `name` and perhaps `namespace`.
    pub(super) fn follow(
        &self,
        from: &Object,
        reference: &Value,
    ) -> Option<(&Arc<Object>, &Value)> {
        let namespace = text(reference, "/namespace").or(from.identity.namespace.as_deref());
        let (kind, name) = (text(reference, "/kind")?, text(reference, "/name")?);
        self.find(from, kind, name, namespace)
    }

    /// Returns the chart in a directory, with its name in reports.
    pub(super) fn chart(&self, from: &Object, folder: PathBuf) -> Chart {
        let shown = self.shown(from, &folder);
        Chart::Folder(folder, shown)
    }

    /// Returns the chart that `from` names, if it is in the directory that was found for it.
    pub(super) fn local_chart(
        &self,
        from: &Object,
        name: &str,
        found: Option<PathBuf>,
    ) -> Result<Chart, Reason> {
        let Some(folder) = found.filter(|folder| folder.join(template::FILE).is_file()) else {
            let text = format!("its chart {name} is not a directory of this repository");
            return Cause::OtherRepository.fail(text);
        };
        Ok(self.chart(from, folder))
    }

    /// Returns a folder of the repository whose files the inputs have.
    pub(super) fn checked_folder(&self, from: &Object, path: &str) -> Result<PathBuf, Reason> {
        let Some(folder) = self.path(from, path) else {
            let text = format!("its directory {path} is not in this repository");
            return Cause::OtherRepository.fail(text);
        };
        self.check_covered(from, &folder)?;
        Ok(folder)
    }

    /// Checks that the inputs have the files of a folder.
    pub(super) fn check_covered(&self, from: &Object, folder: &Path) -> Result<(), Reason> {
        if self.covers(folder) {
            return Ok(());
        }
        let shown = self.shown(from, folder);
        let text = format!(
            "its directory is not among the checked paths; to check it, run `quorate check {shown}`"
        );
        Err(Reason::new(Cause::MissingFile, text))
    }

    /// Returns an existing file or folder of the repository with the object `from`. `path` is relative to the folder of the repository.
    pub(super) fn path(&self, from: &Object, path: &str) -> Option<PathBuf> {
        let input = &self.inputs[from.input];
        let own = path_of(input);
        let root = own.ancestors().find(|folder| folder.join(".git").exists());
        let named = || {
            let folders = [".", input.folder.as_deref()?].map(|it| absolute(Path::new(it)));
            folders.into_iter().find(|folder| own.starts_with(folder))
        };
        let root = root.map(Path::to_owned).or_else(named);
        let root = root.or_else(|| own.parent().map(Path::to_owned))?;
        let path = path.trim_start_matches('/');
        // A part of a repository may lie in a folder of another one.
        let folders: Vec<_> = own
            .ancestors()
            .filter(|folder| folder.starts_with(&root))
            .collect();
        let mut paths = folders.iter().rev().map(|folder| folder.join(path));
        paths.find_map(|path| Self::inside(&root, &path))
    }

    /// Returns the absolute path if it exists and no link leads out of the folder `root`.
    fn inside(root: &Path, path: &Path) -> Option<PathBuf> {
        let real = fs::canonicalize(path).ok()?;
        real.starts_with(fs::canonicalize(root).ok()?)
            .then(|| absolute(path))
    }

    /// Returns whether an address can be that of the repository with the object `from`. A fork has another owner, but mostly the same name.
    pub(super) fn is_own(&self, from: &Object, address: &str) -> bool {
        let remotes = self.remotes(from);
        remotes.is_empty()
            || address.is_empty()
            || address.contains(['$', '{'])
            || address.contains(PLACEHOLDER)
            || remotes.contains(&name_in(address))
    }

    /// Returns whether a Git address ends in the name of the repository with the object `from`, or in that of its folder.
    pub(super) fn is_named_by(&self, from: &Object, address: &str) -> bool {
        self.names(from).contains(&name_in(address))
    }

    /// Returns whether the path of an address has the name of the repository with the object `from`, or that of its folder.
    pub(super) fn is_named_in(&self, from: &Object, address: &str) -> bool {
        let names = self.names(from);
        let mut parts = address.split('/').skip(3);
        parts.any(|part| names.contains(&part.to_lowercase()))
    }

    /// Returns the names of the remotes and of the folder of the repository with the object `from`.
    fn names(&self, from: &Object) -> Vec<String> {
        let root = self.path(from, "");
        let folder = root.and_then(|root| Some(name_in(root.file_name()?.to_str()?)));
        self.remotes(from).into_iter().chain(folder).collect()
    }

    /// Returns the names of the remotes of the repository with the object `from`.
    fn remotes(&self, from: &Object) -> Vec<String> {
        let root = self.path(from, "");
        let config = root.and_then(|root| fs::read_to_string(root.join(".git/config")).ok());
        let lines = config.iter().flat_map(|config| config.lines());
        let settings = lines.filter_map(|line| line.split_once('='));
        let addresses = settings.filter(|(key, _)| key.trim() == "url");
        addresses.map(|(_, address)| name_in(address)).collect()
    }

    /// Returns a file beside another one, such as a file with values in the folder of a chart.
    pub(super) fn beside(&self, from: &Object, folder: &Path, path: &str) -> Option<PathBuf> {
        let file = absolute(&folder.join(path));
        let root = self.path(from, "")?;
        Self::inside(&root, &file)
    }

    /// Returns an existing file or folder. `path` is relative to the folder of the input with the object `from`.
    pub(super) fn beside_input(&self, from: &Object, path: &Path) -> Option<PathBuf> {
        let path = path_of(&self.inputs[from.input]).parent()?.join(path);
        path.exists().then(|| absolute(&path))
    }

    /// Returns the name of a file or folder in reports. The files of another revision have the names of today.
    pub(super) fn shown(&self, from: &Object, path: &Path) -> String {
        let input = &self.inputs[from.input];
        let name = Path::new(&input.name);
        let today = absolute(&name.join(relative(&path_of(input), path)));
        if name.is_absolute() {
            today
        } else {
            relative(&absolute(Path::new(".")), &today)
        }
        .display()
        .to_string()
    }

    /// Returns whether the inputs have what lies in a folder.
    fn covers(&self, folder: &Path) -> bool {
        let next = self.paths.range(folder.to_owned()..).next();
        let is_inside = next.is_some_and(|path| path.starts_with(folder));
        is_inside || folder.ancestors().any(|above| self.paths.contains(above))
    }
}
