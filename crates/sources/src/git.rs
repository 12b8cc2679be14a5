//! The files of another revision, so that a check can compare with them.

use std::fs;
use std::path::{Path, PathBuf};
use std::process::Command;

use anyhow::{Context, Result, bail};
use tempfile::TempDir;

use crate::find::find;
use crate::model::input::{Content, Input};
use crate::model::paths::name_of;

/// The files of a revision, in a folder that is removed in the end.
pub struct Revision {
    /// The folder of the repository.
    repository: PathBuf,
    /// The folder with the files of the revision.
    tree: PathBuf,
    /// Removes the folder in the end.
    _files: TempDir,
}

impl Revision {
    /// Returns the files of a commit, branch or tag of the repository around the working directory. It changes nothing there.
    ///
    /// # Errors
    /// There is no repository or no such revision, or git is missing.
    pub fn read(name: &str) -> Result<Self> {
        Self::read_around(Path::new("."), name)
    }

    /// Returns the files of a commit, branch or tag of the repository around a path.
    ///
    /// # Errors
    /// See [`Revision::read`].
    pub fn read_around(path: &Path, name: &str) -> Result<Self> {
        let files = TempDir::new()?;
        let index = files.path().join("index");
        let git = |folder: &Path, arguments: &[&str]| git(&index, folder, arguments);
        let folder = path.ancestors().find(|folder| folder.is_dir());
        let folder = folder.unwrap_or(Path::new("."));
        let repository = fs::canonicalize(git(folder, &["rev-parse", "--show-toplevel"])?)?;
        let tree = format!("{name}^{{tree}}");
        let verify = ["rev-parse", "--verify", "--end-of-options", &tree];
        let tree =
            git(&repository, &verify).with_context(|| format!("there is no revision {name}"))?;
        git(&repository, &["read-tree", &tree])?;
        // Kustomizations are built in the real path.
        let tree = fs::canonicalize(files.path())?.join("tree");
        let prefix = format!("--prefix={}/", tree.display());
        git(
            &repository,
            &["checkout-index", "--all", "--force", &prefix],
        )?;
        // So that paths of the repository are found from its files.
        fs::create_dir_all(tree.join(".git"))?;
        Ok(Self {
            repository,
            tree,
            _files: files,
        })
    }

    /// Returns the inputs that `paths` name in the revision, under their names of today.
    ///
    /// # Errors
    /// A path lies outside of the repository.
    pub fn inputs(
        &self,
        paths: &[PathBuf],
        is_excluded: &dyn Fn(&str) -> bool,
    ) -> Result<Vec<Input>> {
        let mut inputs = Vec::new();
        for path in paths {
            let absolute = fs::canonicalize(path)
                .with_context(|| format!("cannot read {}", path.display()))?;
            let inside = absolute.strip_prefix(&self.repository);
            let inside =
                inside.with_context(|| format!("{} is not in the repository", path.display()))?;
            let old = self.tree.join(inside);
            if !old.exists() {
                continue;
            }
            let name_of = |found: &str| match Path::new(found).strip_prefix(&old) {
                Ok(rest) if !rest.as_os_str().is_empty() => name_of(&path.join(rest)),
                _ => name_of(path),
            };
            let mut found = find(std::slice::from_ref(&old), false, &|found| {
                is_excluded(&name_of(found))
            });
            for input in &mut found {
                input.name = name_of(&input.name);
            }
            inputs.append(&mut found);
        }
        Ok(inputs)
    }

    /// Returns the releases of today's configuration, with the files of the revision.
    ///
    /// # Errors
    /// They cannot be written.
    pub fn releases(&self, releases: Vec<Input>) -> Result<Vec<Input>> {
        let mut inputs = Vec::new();
        for (index, input) in releases.into_iter().enumerate() {
            let own = fs::canonicalize(&input.name)?;
            // A configuration from elsewhere has no older files here.
            let (Content::Text(text), Ok(inside)) =
                (&input.content, own.strip_prefix(&self.repository))
            else {
                continue;
            };
            // Its paths are relative to its folder.
            let file = self
                .tree
                .join(inside)
                .with_file_name(format!(".release-{index}"));
            file.parent().map_or(Ok(()), fs::create_dir_all)?;
            fs::write(&file, text)?;
            inputs.push(Input {
                content: Content::File(file),
                ..input
            });
        }
        Ok(inputs)
    }
}

/// Runs git with an index of its own, and returns what it prints. It must open no connection, not even for missing files.
fn git(index: &Path, folder: &Path, arguments: &[&str]) -> Result<String> {
    let mut command = Command::new("git");
    for setting in ["smudge=", "process=", "required=false"] {
        command.args(["-c", &format!("filter.lfs.{setting}")]);
    }
    command
        .args(arguments)
        .current_dir(folder)
        .env("GIT_INDEX_FILE", index)
        .env("GIT_NO_LAZY_FETCH", "1");
    let output = command.output().context("cannot run git")?;
    if !output.status.success() {
        bail!("git: {}", String::from_utf8_lossy(&output.stderr).trim());
    }
    Ok(String::from_utf8(output.stdout)?.trim_end().to_owned())
}
