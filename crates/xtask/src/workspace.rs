//! Finds the workspace and its policies. This asks Cargo, which knows inherited fields and another target folder.

use std::ffi::OsString;
use std::path::Path;

use anyhow::{Context, Result, bail};
use cargo_metadata::{Metadata, MetadataCommand};

use crate::package::{Package, Workspace};

/// The target for which policies are compiled.
pub(crate) const GUEST: &str = "wasm32-wasip1";

/// Returns the Cargo to call. Cargo sets its own path for the programs that it runs. If you start xtask by hand, it is
/// `cargo`.
pub(crate) fn cargo() -> OsString {
    std::env::var_os("CARGO").unwrap_or_else(|| "cargo".into())
}

/// Returns what Cargo knows about the packages of the workspace around a folder, without their dependencies.
pub(crate) fn described(folder: &Path) -> Result<Metadata> {
    Ok(MetadataCommand::new()
        .current_dir(folder)
        .no_deps()
        .exec()?)
}

/// Returns the workspace around the current folder.
pub(crate) fn find() -> Result<Workspace> {
    at(Path::new("."))
}

/// Returns the workspace around another folder.
pub(crate) fn at(folder: &Path) -> Result<Workspace> {
    Workspace::from_cargo_metadata(&described(folder)?)
}

/// Returns the policies with these names. Without names, it returns all.
pub(crate) fn select<'a>(workspace: &'a Workspace, names: &[String]) -> Result<Vec<&'a Package>> {
    if names.is_empty() {
        if workspace.policies.is_empty() {
            bail!(
                "there is no policy in {}",
                workspace.root.join("policies").display()
            );
        }
        return Ok(workspace.policies.iter().collect());
    }
    let select = |name: &String| {
        let known = workspace
            .policies
            .iter()
            .map(|it| &*it.name)
            .collect::<Vec<_>>()
            .join(", ");
        let unknown = format!("there is no policy `{name}`; there are: {known}");
        workspace.policy(name).context(unknown)
    };
    names.iter().map(select).collect()
}
