//! `annotate`: writes the metadata of policies into their modules.

use std::io::ErrorKind;
use std::path::Path;

use anyhow::{Context, Result, bail};
use fs_err as fs;

use crate::files;
use crate::metadata::requests;
use crate::package::{Package, Workspace};
use crate::workspace::{self, GUEST};

/// The most KiB that a module should have, with its metadata. The policy-server compiles each module at every start. A larger module
/// usually links typed Kubernetes objects.
const MODULE_LIMIT_KIB: usize = 1024;

/// Writes target/policies/NAME.wasm from the modules that `cargo build --profile guest` has built.
#[derive(clap::Args)]
pub(crate) struct Args {
    /// The policies. Without a name, all policies of the workspace
    #[arg(value_name = "NAME")]
    pub(crate) names: Vec<String>,
}

pub(crate) fn run(args: &Args) -> Result<()> {
    let workspace = workspace::find()?;
    let policies = workspace::select(&workspace, &args.names)?;
    let out = workspace.target.join("policies");
    if args.names.is_empty() {
        remove_strangers(&out, &workspace)?;
    }
    let mut failures = Vec::new();
    for policy in policies {
        if let Err(error) = write(&workspace, policy, &out) {
            failures.push(format!("{}: {error:#}", policy.name));
        }
    }
    if !failures.is_empty() {
        bail!("{}", failures.join("\nerror: "));
    }
    Ok(())
}

fn write(workspace: &Workspace, policy: &Package, out: &Path) -> Result<()> {
    let annotated = annotated(workspace, policy)?;
    let size = kib(annotated.len());
    if annotated.len() > MODULE_LIMIT_KIB * 1024 {
        eprintln!(
            "warning: {} has {size} KiB, and a module should have at most {MODULE_LIMIT_KIB}",
            policy.name
        );
    }
    let file = out.join(format!("{}.wasm", policy.name));
    let note = if write_if_changed(&file, &annotated)? {
        ""
    } else {
        "  (unchanged)"
    };
    let file = workspace.shown(&file);
    println!("{:<24}{size:>6} KiB  {file}{note}", policy.name);
    Ok(())
}

/// Returns the module that Cargo has built, with its metadata.
pub(crate) fn annotated(workspace: &Workspace, policy: &Package) -> Result<Vec<u8>> {
    let folder = workspace.target.join(GUEST).join("guest");
    let built = folder.join(policy.module_file());
    let (shown, name) = (workspace.shown(&built), &policy.name);
    let wasm = match fs::read(&built) {
        Err(error) if error.kind() == ErrorKind::NotFound => {
            bail!("{shown} is not built yet: cargo xtask modules {name}")
        }
        read => read?,
    };
    let readme = fs::read_to_string(policy.folder.join("README.md"))?;
    let metadata = requests::metadata(policy, &policy.annotations(&readme)?)?;
    crate::metadata::annotate(&wasm, &metadata).with_context(|| format!("in {shown}"))
}

/// Removes the modules of policies that no longer exist. Programs that run all modules of the folder would still run
/// them.
fn remove_strangers(folder: &Path, workspace: &Workspace) -> Result<()> {
    for path in files::entries(folder)? {
        if let Some(name) = files::name_of(&path).strip_suffix(".wasm")
            && workspace.policy(name).is_none()
        {
            fs::remove_file(&path)?;
            let shown = workspace.shown(&path);
            println!("removed {shown}: there is no such policy");
        }
    }
    Ok(())
}

/// Writes the file, unless it already has this content. An unchanged file keeps its time, so that nothing is rebuilt
/// from it. Returns whether it wrote the file.
fn write_if_changed(file: &Path, content: &[u8]) -> Result<bool> {
    if fs::read(file).is_ok_and(|present| present == content) {
        return Ok(false);
    }
    // Writes a second file first. After an interruption, half a module would look newer than its sources.
    let unfinished = file.with_extension("unfinished");
    files::write(&unfinished, content)?;
    fs::rename(&unfinished, file)?;
    Ok(true)
}

/// Returns a size in KiB with one decimal, rounded up, so that a size above the limit never reads as the limit.
fn kib(bytes: usize) -> String {
    let tenths = bytes.saturating_mul(10).div_ceil(1024);
    format!("{}.{}", tenths / 10, tenths % 10)
}
