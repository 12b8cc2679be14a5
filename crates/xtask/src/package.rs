//! Reads what Cargo knows about the policies, so that `metadata.yml` need not repeat it.

use std::collections::BTreeMap;
use std::path::{Path, PathBuf};

use anyhow::{Error, Result, anyhow, bail};

use crate::usage;

/// The maintainers' name and address, in the form that Artifact Hub reads.
const AUTHOR: &str = "The Quorate maintainers <maintainers@quorate.dev>";

/// The workspace and its policies.
#[derive(Debug)]
pub(crate) struct Workspace {
    /// The folder of the root manifest.
    pub(crate) root: PathBuf,
    /// The folder in which Cargo builds.
    pub(crate) target: PathBuf,
    /// The packages in `policies/NAME`, by name.
    pub(crate) policies: Vec<Package>,
}

/// One policy. A text is empty if the manifest does not have it.
#[derive(Debug)]
pub(crate) struct Package {
    /// The name, which is also that of its folder.
    pub(crate) name: String,
    /// The name for Cargo: `quorate-NAME`.
    pub(crate) package: String,
    /// The version.
    pub(crate) version: String,
    /// The description, in one sentence.
    pub(crate) description: String,
    /// The licence, as SPDX writes it.
    pub(crate) license: String,
    /// The repository, without `.git`: `https://github.com/OWNER/NAME`.
    pub(crate) repository: String,
    /// The folder `policies/NAME`.
    pub(crate) folder: PathBuf,
}

impl Workspace {
    pub(crate) fn policy(&self, name: &str) -> Option<&Package> {
        self.policies.iter().find(|policy| policy.name == name)
    }

    /// Returns a path relative to the root.
    pub(crate) fn shown<'a>(&self, path: &'a Path) -> std::path::Display<'a> {
        path.strip_prefix(&self.root).unwrap_or(path).display()
    }

    /// Returns the policies among the packages that `cargo metadata` describes.
    ///
    /// # Errors
    /// If a policy's folder has another name than its package.
    pub(crate) fn from_cargo_metadata(metadata: &cargo_metadata::Metadata) -> Result<Self> {
        let home = metadata.workspace_root.join("policies");
        let mut policies = Vec::new();
        for package in &metadata.packages {
            let name = package.name.trim_start_matches("quorate-").to_owned();
            let folder = package.manifest_path.parent();
            let Some(folder) = folder.filter(|folder| folder.parent() == Some(&home)) else {
                continue;
            };
            if folder.file_name() != Some(name.as_str()) {
                bail!("package `{name}`: its directory `{folder}` must have its name");
            }
            let repository = package.repository.as_deref().unwrap_or_default();
            policies.push(Package {
                name,
                package: package.name.to_string(),
                version: package.version.to_string(),
                description: package.description.clone().unwrap_or_default(),
                license: package.license.clone().unwrap_or_default(),
                repository: repository
                    .trim_end_matches('/')
                    .trim_end_matches(".git")
                    .to_owned(),
                folder: folder.into(),
            });
        }
        policies.sort_by(|a, b| a.name.cmp(&b.name));
        Ok(Self {
            root: metadata.workspace_root.clone().into(),
            target: metadata.target_directory.clone().into(),
            policies,
        })
    }
}

impl Package {
    /// Returns the file name that Cargo gives the module: dashes become underscores.
    pub(crate) fn module_file(&self) -> String {
        format!("{}.wasm", self.package.replace('-', "_"))
    }

    /// Returns the name of the policy's image, without a version: `ghcr.io/OWNER/REPOSITORY/NAME`, as Kubewarden names its own.
    ///
    /// # Errors
    /// If the repository is not on GitHub.
    pub(crate) fn image(&self) -> Result<String> {
        let project = self.repository.strip_prefix("https://github.com/");
        let project = project
            .filter(|project| project.split('/').filter(|part| !part.is_empty()).count() == 2);
        let project = project.ok_or_else(|| {
            let repository = &self.repository;
            self.unfit(&format!(
                "its repository must be https://github.com/OWNER/NAME, not `{repository}`"
            ))
        })?;
        // An image name has no capitals; an owner on GitHub may.
        Ok(format!("ghcr.io/{project}/{}", self.name).to_lowercase())
    }

    /// Returns the annotations that follow from the manifest and the README.
    ///
    /// # Errors
    /// If one of them would be empty, or the repository is not on GitHub.
    pub(crate) fn annotations(&self, readme: &str) -> Result<BTreeMap<String, String>> {
        let annotations = [
            ("title", self.name.as_str()),
            ("version", &self.version),
            ("description", self.description.trim()),
            ("license", &self.license),
            ("author", AUTHOR),
            ("source", &self.repository),
            ("url", &self.repository),
            ("ociUrl", &self.image()?),
            (
                "usage",
                &usage::for_terminal(readme, &self.repository, &self.name),
            ),
        ];
        if let Some((key, _)) = annotations
            .iter()
            .find(|(_, value)| value.trim().is_empty())
        {
            return Err(self.unfit(&format!("neither Cargo.toml nor README.md gives a {key}")));
        }
        Ok(annotations
            .map(|(key, value)| (format!("io.kubewarden.policy.{key}"), value.to_owned()))
            .into())
    }

    fn unfit(&self, reason: &str) -> Error {
        anyhow!("package `{}`: {reason}", self.name)
    }
}
