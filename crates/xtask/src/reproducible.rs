//! `reproducible`: builds the modules again, and compares the bytes with those of `cargo xtask modules`, which are shipped.
//!
//! The second build begins with nothing. It has a copy of the sources in another folder, and another home of Cargo.

use std::collections::BTreeMap;
use std::path::{Path, PathBuf};
use std::process::Command;
use std::time::Instant;

use anyhow::{Context, Result, bail};
use cargo_metadata::Metadata;
use fs_err as fs;
use tempfile::TempDir;
use walkdir::WalkDir;

use crate::files::copy;
use crate::modules::Build;
use crate::package::Workspace;
use crate::workspace::GUEST;
use crate::{annotate, process, workspace};

/// The place of the second build. Its name has spaces, and differs in length and depth from that of a usual clone.
const PLACE: &str = "another/place with/a longer name";
/// The folders in that place.
const SOURCES: &str = "sources";
const HOME: &str = "home";

/// Builds the modules in another directory with another home of Cargo. Fails if their bytes differ from target/policies.
#[derive(clap::Args)]
pub(crate) struct Args {
    /// Leave the paths of the sources in the modules. This must fail, which shows that a difference is found
    #[arg(long)]
    unmapped: bool,
}

/// The modules of one build, by policy.
type Modules = BTreeMap<String, Vec<u8>>;

pub(crate) fn run(args: &Args) -> Result<()> {
    let here = workspace::find()?;
    let shipped = shipped(&here)?;
    let folder = TempDir::new().context("cannot make a temporary directory")?;
    // Cargo uses the path without symbolic links.
    let root = fs::canonicalize(folder.path())?;
    let place = root.join(PLACE);
    copy_sources(&here.root, &place.join(SOURCES))?;
    copy_home(&Build::new(&here).resolved()?, &place.join(HOME))?;

    let started = Instant::now();
    let modules = built(&place, !args.unmapped)
        .with_context(|| format!("in the copy of this directory in {}", place.display()))?;
    let (count, seconds) = (modules.len(), started.elapsed().as_secs());
    let there = place.display().to_string();
    println!("built {count} modules in {there}, in {seconds} s");

    let builds = [("target/policies".to_owned(), shipped), (there, modules)];
    let mut wrong = differences(&builds);
    wrong.extend(leaks(&builds, &root));
    if !wrong.is_empty() {
        bail!("the same sources gave other bytes:\n{}", wrong.join("\n"));
    }
    for (name, bytes) in &builds[0].1 {
        println!("  {name:<24}{} bytes, the same 2 times", bytes.len());
    }
    Ok(())
}

/// Returns the modules that `cargo xtask modules` has written.
pub(crate) fn shipped(workspace: &Workspace) -> Result<Modules> {
    let mut modules = Modules::new();
    for policy in workspace::select(workspace, &[])? {
        let file = workspace
            .target
            .join(format!("policies/{}.wasm", policy.name));
        let bytes = fs::read(file).context("a module is absent; make modules builds it")?;
        modules.insert(policy.name.clone(), bytes);
    }
    Ok(modules)
}

/// Builds the modules in a place that has a copy of the sources, and of the home of Cargo.
fn built(place: &Path, mapped: bool) -> Result<Modules> {
    let mut there = workspace::at(&place.join(SOURCES))?;
    there.target = place.join("target");
    Build {
        workspace: &there,
        home: Some(&place.join(HOME)),
        mapped,
    }
    .run(&[])?;
    let mut modules = Modules::new();
    for policy in &there.policies {
        modules.insert(policy.name.clone(), annotate::annotated(&there, policy)?);
    }
    Ok(modules)
}

/// Copies the files that git tracks or would track, as they are now.
pub(crate) fn copy_sources(root: &Path, to: &Path) -> Result<()> {
    let mut git = Command::new("git");
    git.args([
        "ls-files",
        "-z",
        "--cached",
        "--others",
        "--exclude-standard",
    ]);
    for file in process::said(git.current_dir(root))?.split_terminator('\0') {
        // git also lists files that are removed, but not committed yet.
        if root.join(file).is_file() {
            copy(&root.join(file), &to.join(file))?;
        }
    }
    Ok(())
}

/// Copies the downloaded packages to a new home of Cargo, so that Cargo does not download them again. It unpacks them
/// itself, and downloads the missing ones.
fn copy_home(resolved: &Metadata, to: &Path) -> Result<()> {
    let from = match std::env::var_os("CARGO_HOME").filter(|home| !home.is_empty()) {
        Some(home) => PathBuf::from(home),
        None => std::env::home_dir()
            .context("there is no home directory, and so none of Cargo")?
            .join(".cargo"),
    };
    for file in ["config.toml", "config"] {
        if from.join(file).is_file() {
            copy(&from.join(file), &to.join(file))?;
        }
    }
    let packages = resolved.packages.iter();
    let packages: Vec<_> = packages
        .map(|it| format!("{}-{}", it.name, it.version))
        .collect();
    for folder in ["registry/index", "registry/cache"] {
        // If the folder does not exist, Cargo downloads everything.
        for file in WalkDir::new(from.join(folder)).into_iter().flatten() {
            let name = file.file_name().to_string_lossy();
            let package = name.strip_suffix(".crate");
            let is_wanted = package.is_none_or(|name| packages.iter().any(|it| it == name));
            if file.file_type().is_file() && is_wanted {
                copy(file.path(), &to.join(file.path().strip_prefix(&from)?))?;
            }
        }
    }
    Ok(())
}

/// Returns the differences between two builds.
fn differences([(first, modules), (place, other)]: &[(String, Modules); 2]) -> Vec<String> {
    let mut wrong = Vec::new();
    for name in modules.keys().filter(|name| !other.contains_key(*name)) {
        wrong.push(format!("{name}: there is none in {place}"));
    }
    for (name, found) in other {
        match modules.get(name) {
            None => wrong.push(format!(
                "{name}: there is one in {place}, and none in {first}"
            )),
            Some(wanted) if wanted == found => {}
            Some(wanted) => {
                let at = wanted.iter().zip(found).take_while(|(a, b)| a == b).count();
                let (wanted, found) = (wanted.len(), found.len());
                wrong.push(format!(
                    "{name}: {wanted} bytes in {first}, {found} in {place}; they differ from byte {at} on"
                ));
            }
        }
    }
    wrong
}

/// Returns the modules that contain the path of their build.
fn leaks(builds: &[(String, Modules)], root: &Path) -> Vec<String> {
    let root = root.display().to_string();
    let holds = |bytes: &[u8]| String::from_utf8_lossy(bytes).contains(&root);
    let mut wrong = Vec::new();
    for (place, modules) in builds {
        for (name, _) in modules.iter().filter(|(_, bytes)| holds(bytes)) {
            wrong.push(format!(
                "{name}: the one of {place} names a path below {root} (for {GUEST})"
            ));
        }
    }
    wrong
}

#[cfg(test)]
mod tests {
    use super::*;

    fn build(place: &str, modules: &[(&str, &str)]) -> (String, Modules) {
        let module = |&(name, bytes): &(&str, &str)| (name.into(), bytes.into());
        (place.to_owned(), modules.iter().map(module).collect())
    }

    #[test]
    fn a_difference_is_told_with_its_place() {
        let shipped = build("here", &[("a", "same"), ("b", "left")]);
        assert_eq!(differences(&[shipped.clone(), shipped.clone()]), [""; 0]);
        let wrong = differences(&[shipped, build("there", &[("a", "sane"), ("c", "")])]);
        assert_eq!(
            wrong,
            [
                "b: there is none in there",
                "a: 4 bytes in here, 4 in there; they differ from byte 2 on",
                "c: there is one in there, and none in here"
            ]
        );
    }

    #[test]
    fn a_path_in_a_module_is_told() {
        let builds = [build(
            "here",
            &[("a", "x/tmp/q/one/lib.rs"), ("b", "/cargo/lib.rs")],
        )];
        assert_eq!(leaks(&builds, Path::new("/tmp/q")).len(), 1);
        assert_eq!(leaks(&builds, Path::new("/tmp/r")), [""; 0]);
    }
}
