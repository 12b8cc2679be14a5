//! Reads a `GitRepo` of Fleet: the folders that it deploys, to which clusters, and into which namespace.
//!
//! Source: `GitRepoSpec` in Fleet's `pkg/apis/fleet.cattle.io/v1alpha1`, and `CreateBundles` in `internal/cmd/cli/apply`.

use std::fs;
use std::path::{Path, PathBuf};
use std::sync::Arc;

use serde_json::{Value, json};

use crate::helm::template;
use crate::model::json::{list, text, texts};
use crate::model::object::Object;
use crate::model::reason::{Cause, Reason};
use crate::releases::fields::Fields;
use crate::releases::fleet::bundle::has_name;
use crate::releases::fleet::ignore::is_ignored;
use crate::releases::fleet::selection::Selection;
use crate::releases::glob;
use crate::releases::post_render::Changes;
use crate::releases::release::{Deployed, Files, Folder};
use crate::releases::repository::{Repository, paths_below};

/// Its API group and its kind.
pub(crate) const KIND: (&str, &str) = ("fleet.cattle.io", "GitRepo");

const SPEC: Fields = Fields {
    read: &["bundles", "paths", "repo", "targetNamespace", "targets"],
    without_effect: &[
        "branch",
        "caBundle",
        "clientSecretName",
        "correctDrift",
        "deleteNamespace",
        "disablePolling",
        "forceSyncGeneration",
        "helmRepoURLRegex",
        "helmSecretName",
        "helmSecretNameForPaths",
        "imageScanCommit",
        "imageScanInterval",
        "insecureSkipTLSVerify",
        "keepResources",
        "ociRegistrySecret",
        "paused",
        "pollingInterval",
        "revision",
        "serviceAccount",
        "webhookSecret",
    ],
};

const BUNDLE: Fields = Fields::only(&["base"]);

/// A `GitRepo` of this repository.
pub(super) struct GitRepo {
    /// The folders that it deploys, with all bundles in them.
    pub(super) folders: Vec<PathBuf>,
    pub(super) targets: Vec<Selection>,
    /// The namespace of all objects.
    pub(super) namespace: Option<String>,
}

impl GitRepo {
    pub(super) fn new(
        object: &Object,
        spec: &Value,
        repository: &Repository<'_>,
    ) -> Result<Self, Reason> {
        SPEC.check(spec, "spec")?;
        let address = text(spec, "/repo").unwrap_or_default();
        if !repository.is_own(object, address) {
            let text = format!("its bundles are not in this repository, but in {address}");
            return Err(Reason::new(Cause::OtherRepository, text));
        }

        let mut paths = Vec::new();
        for (index, bundle) in list(spec, "/bundles").iter().enumerate() {
            BUNDLE.check(bundle, &format!("spec.bundles[{index}]"))?;
            paths.push(text(bundle, "/base").unwrap_or("."));
        }
        if paths.is_empty() {
            paths.extend(texts(spec, "/paths"));
        }
        if paths.is_empty() {
            paths.push(".");
        }

        let found = paths
            .iter()
            .flat_map(|path| folders(object, path, repository));
        let folders: Vec<PathBuf> = found.collect();
        if folders.is_empty() {
            let text = format!(
                "no directory of this repository matches {}",
                paths.join(", ")
            );
            return Err(Reason::new(Cause::YieldsNothing, text));
        }

        let default = [json!({ "clusterGroup": "default" })];
        let targets = Some(list(spec, "/targets")).filter(|targets| !targets.is_empty());
        let targets = targets.unwrap_or(&default).iter();
        Ok(Self {
            folders,
            targets: targets.filter_map(Selection::of).collect(),
            namespace: text(spec, "/targetNamespace").map(str::to_owned),
        })
    }

    /// Returns whether it deploys the bundle in a folder.
    pub(super) fn has(&self, bundle: &Path) -> bool {
        let real = fs::canonicalize(bundle).unwrap_or_default();
        self.folders.iter().any(|folder| real.starts_with(folder))
    }

    /// Returns whether a `.fleetignore` in its folders leaves out a file. `None` if they do not have the file.
    pub(super) fn ignores(&self, file: &Path) -> Option<bool> {
        let real = fs::canonicalize(file.parent()?)
            .ok()?
            .join(file.file_name()?);
        let folder = self.folders.iter().find(|it| real.starts_with(it))?;
        // A bundle inside has only its own lists.
        let mut above = real.ancestors().take_while(|it| it.starts_with(folder));
        let bundle = above.find(|above| above.join("fleet.yaml").is_file());
        Some(is_ignored(bundle.unwrap_or(folder), &real))
    }
}

/// Returns the real paths of the folders that a pattern matches. Many repositories choose the bundles of a cluster by links.
fn folders(object: &Object, pattern: &str, repository: &Repository<'_>) -> Vec<PathBuf> {
    let mut names: Vec<&str> = pattern.split('/').collect();
    names.retain(|name| !["", "."].contains(name));
    let fixed = names.iter().take_while(|it| !glob::is_pattern(it)).count();

    let mut found = Vec::from_iter(repository.path(object, &names[..fixed].join("/")));
    for name in &names[fixed..] {
        let children = |folder: &PathBuf| {
            let own = paths_below(folder, 1).filter(|own| glob::matches(name, own));
            own.filter_map(|own| repository.beside(object, folder, &own))
                .collect::<Vec<_>>()
        };
        found = found
            .iter()
            .flat_map(children)
            .flat_map(fs::canonicalize)
            .collect();
        found.sort();
        found.dedup();
    }
    let found = found.iter().flat_map(fs::canonicalize);
    found.filter(|folder| folder.is_dir()).collect()
}

/// Returns the folders that have no `fleet.yaml`, and that get another namespace. All others are inputs as they are.
pub(crate) fn read(
    object: &Arc<Object>,
    value: &Value,
    repository: &Repository<'_>,
) -> Result<Deployed, Reason> {
    let GitRepo {
        folders, namespace, ..
    } = GitRepo::new(object, &value["spec"], repository)?;

    let mut deployed = Deployed::default();
    for path in folders {
        repository.check_covered(object, &path)?;
        let is_plain = || {
            let mut files = paths_below(&path, usize::MAX).map(PathBuf::from);
            !files.any(|file| has_name(&file) || file.ends_with(template::FILE))
        };
        if namespace.is_some() && is_plain() {
            let changes = Changes::new(object, &path)
                .with_namespace("/spec/targetNamespace", namespace.as_deref());
            deployed.folders.push(Folder {
                path,
                changes: Arc::new(changes),
                files: Files::OfFlux {
                    ignore: String::new(),
                },
                rank: None,
            });
        }
    }
    Ok(deployed)
}
