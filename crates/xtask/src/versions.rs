//! `versions`: checks that all files name the same version of the project.
//!
//! The root Cargo.toml sets the version, and `cargo xtask generate` copies it to other files. This command checks these
//! copies. It also checks CHANGELOG.md and the tag of a release, which are written by hand.

use std::path::Path;

use anyhow::{Context, Result, bail, ensure};
use fs_err as fs;
use serde_json::Value;

use crate::package::Workspace;
use crate::{changelog, files, workspace};

/// Fails if the files do not name the same version: the packages, the files for Artifact Hub and Helm, the manifests
/// and CHANGELOG.md.
#[derive(clap::Args)]
pub(crate) struct Args {
    /// The tag of a release, such as v0.1.0. Then CHANGELOG.md must have the day of the release
    #[arg(long, value_name = "TAG")]
    tag: Option<String>,
}

pub(crate) fn run(args: &Args) -> Result<()> {
    let workspace = workspace::find()?;
    let version = version(&workspace)?;
    let mut wrong = packages(&version)?;
    wrong.extend(derived(&workspace, &version)?);
    wrong.extend(history(&workspace.root, &version, args.tag.as_deref())?);
    if !wrong.is_empty() {
        bail!("Cargo.toml says {version}, but\n  {}", wrong.join("\n  "));
    }
    let tag = args
        .tag
        .as_ref()
        .map(|tag| format!(", the tag {tag} too"))
        .unwrap_or_default();
    println!("all say {version}{tag}");
    Ok(())
}

/// Returns the version of the policies, which is that of the workspace.
pub(crate) fn version(workspace: &Workspace) -> Result<String> {
    let policy = workspace
        .policies
        .first()
        .context("there is no policy whose version could be that of the project")?;
    Ok(policy.version.clone())
}

/// Returns the packages that have another version.
fn packages(version: &str) -> Result<Vec<String>> {
    let packages = workspace::described(Path::new("."))?.packages.into_iter();
    let others = packages.filter(|package| package.version.to_string() != version);
    Ok(others
        .map(|package| format!("the package {} is {}", package.name, package.version))
        .collect())
}

/// Returns the places in derived files that name another version.
fn derived(workspace: &Workspace, version: &str) -> Result<Vec<String>> {
    let mut wrong = Vec::new();
    let mut check = |file: &str, field: &str, pointer: &str, wanted: &str| {
        let objects = files::objects(file, &fs::read_to_string(workspace.root.join(file))?)?;
        ensure!(!objects.is_empty(), "{file} is empty");
        let said = objects.iter().map(|object| text(object, pointer));
        for said in said.filter(|said| said != wanted) {
            wrong.push(format!("{file}: {field} is {said}, not {wanted}"));
        }
        Ok(())
    };
    let chart = "deploy/helm/quorate/Chart.yaml";
    check(chart, "version", "/version", version)?;
    check(chart, "appVersion", "/appVersion", version)?;
    for policy in &workspace.policies {
        let (name, image) = (&policy.name, format!("{}:v{version}", policy.image()?));
        let file = format!("artifacthub/{name}/artifacthub-pkg.yml");
        check(&file, "version", "/version", version)?;
        check(&file, "image", "/containersImages/0/image", &image)?;
        let file = format!("deploy/manifests/{name}.yaml");
        check(
            &file,
            "module",
            "/spec/module",
            &format!("registry://{image}"),
        )?;
    }
    Ok(wrong)
}

fn text(object: &Value, pointer: &str) -> String {
    match object.pointer(pointer) {
        Some(Value::String(text)) => text.clone(),
        Some(other) => other.to_string(),
        None => "absent".to_owned(),
    }
}

/// Returns the differences between the version and those in CHANGELOG.md and in the tag.
fn history(root: &Path, version: &str, tag: Option<&str>) -> Result<Vec<String>> {
    let text = fs::read_to_string(root.join("CHANGELOG.md"))?;
    let section = changelog::section(&text, version)?;
    let mut wrong = Vec::new();
    let newest = text.split("\n## ").nth(1).unwrap_or_default();
    let newest = newest.lines().next().unwrap_or_default();
    if !newest.starts_with(&format!("{version} ")) {
        wrong.push(format!("CHANGELOG.md has `## {newest}` on top"));
    }
    if let Some(tag) = tag {
        if tag != format!("v{version}") {
            wrong.push(format!("the tag is {tag}, not v{version}"));
        }
        if !section.released {
            wrong.push(format!(
                "CHANGELOG.md says that {version} is not released yet"
            ));
        }
        if section.changes.is_empty() {
            wrong.push(format!("CHANGELOG.md names no change of {version}"));
        }
    }
    Ok(wrong)
}
