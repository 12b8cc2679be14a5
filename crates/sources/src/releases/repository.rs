//! Finds what a release refers to: objects of the inputs, and files of the repository.

use std::collections::{BTreeSet, HashMap};
use std::fs;
use std::path::{Path, PathBuf};
use std::sync::Arc;

use serde_json::Value;
use walkdir::WalkDir;

use crate::model::input::{Content, Input};
use crate::model::json::text;
use crate::model::object::Object;
use crate::model::paths::{absolute, relative};
use crate::model::reason::{Cause, Reason};
use crate::model::value::PLACEHOLDER;

/// An object that releases can refer to.
struct Referable {
    object: Arc<Object>,
    value: Arc<Value>,
}

/// The inputs and the files around them.
pub(super) struct Repository<'a> {
    inputs: &'a [Input],
    /// The objects that releases refer to, by kind and name.
    objects: HashMap<(String, String), Vec<Referable>>,
    /// The absolute paths of the inputs.
    paths: BTreeSet<PathBuf>,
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
    let entries = WalkDir::new(folder)
        .min_depth(1)
        .max_depth(depth)
        .sort_by_file_name()
        .into_iter();
    let entries =
        entries.filter_entry(|entry| !entry.file_name().as_encoded_bytes().starts_with(b"."));
    entries.flatten().filter_map(move |entry| {
        let path = entry.path().strip_prefix(folder).ok()?.to_str()?;
        Some(path.replace(std::path::MAIN_SEPARATOR, "/"))
    })
}

/// Returns the name of the repository at an address.
fn name_in(address: &str) -> String {
    let address = address
        .trim()
        .trim_end_matches('/')
        .trim_end_matches(".git");
    address
        .rsplit(['/', ':'])
        .next()
        .unwrap_or_default()
        .to_lowercase()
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
                let same_name = self
                    .objects
                    .entry((kind.clone(), name.clone()))
                    .or_default();
                same_name.push(Referable {
                    object: Arc::clone(object),
                    value: object.value(),
                });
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
        let near = |input: usize| {
            let (own, other) = (
                Path::new(&self.inputs[from.input].name),
                Path::new(&self.inputs[input].name),
            );
            own.iter()
                .zip(other.iter())
                .take_while(|(a, b)| a == b)
                .count()
        };
        // A kustomization may set the namespace later.
        let fits = |own: Option<&str>| own.is_none() || namespace.is_none() || own == namespace;
        let found = self
            .objects
            .get(&(kind.to_owned(), name.to_owned()))?
            .iter()
            .map(|found| (&found.object, &*found.value));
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
        self.find(
            from,
            text(reference, "/kind")?,
            text(reference, "/name")?,
            namespace,
        )
    }

    /// Returns a folder of the repository whose files the inputs have.
    pub(super) fn checked_folder(&self, from: &Object, path: &str) -> Result<PathBuf, Reason> {
        let Some(folder) = self.path(from, path) else {
            return Err(Reason::new(
                Cause::OtherRepository,
                format!("its folder {path} is not in this repository"),
            ));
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
            "its folder is not among the checked paths; to check it, run `quorate check {shown}`"
        );
        Err(Reason::new(Cause::MissingFile, text))
    }

    /// Returns an existing file or folder of the repository with the object `from`. `path` is relative to the folder of the repository.
    pub(super) fn path(&self, from: &Object, path: &str) -> Option<PathBuf> {
        let input = &self.inputs[from.input];
        let own = path_of(input);
        let root = own
            .ancestors()
            .find(|folder| folder.join(".git").exists())
            .map(Path::to_owned);
        let named = || {
            [".", input.folder.as_deref()?]
                .map(|folder| absolute(Path::new(folder)))
                .into_iter()
                .find(|folder| own.starts_with(folder))
        };
        let root = root
            .or_else(named)
            .or_else(|| own.parent().map(Path::to_owned))?;
        let path = path.trim_start_matches('/');
        // A part of a repository may lie in a folder of another one.
        let mut folders: Vec<&Path> = own
            .ancestors()
            .filter(|folder| folder.starts_with(&root))
            .collect();
        folders.reverse();
        folders
            .into_iter()
            .find_map(|folder| Self::inside(&root, &folder.join(path)))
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
        address
            .split('/')
            .skip(3)
            .any(|part| names.contains(&part.to_lowercase()))
    }

    /// Returns the names of the remotes and of the folder of the repository with the object `from`.
    fn names(&self, from: &Object) -> Vec<String> {
        let root = self.path(from, "");
        let folder = root.and_then(|root| Some(name_in(root.file_name()?.to_str()?)));
        self.remotes(from).into_iter().chain(folder).collect()
    }

    /// Returns the names of the remotes of the repository with the object `from`.
    fn remotes(&self, from: &Object) -> Vec<String> {
        let config = self
            .path(from, "")
            .and_then(|root| fs::read_to_string(root.join(".git/config")).ok());
        let lines = config.iter().flat_map(|config| config.lines());
        let addresses = lines.filter_map(|line| {
            line.trim()
                .strip_prefix("url")?
                .trim_start()
                .strip_prefix('=')
        });
        addresses.map(name_in).collect()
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
        let is_inside = self
            .paths
            .range(folder.to_owned()..)
            .next()
            .is_some_and(|path| path.starts_with(folder));
        is_inside || folder.ancestors().any(|above| self.paths.contains(above))
    }
}
