//! `generate`: writes the files that follow from others, so that each fact has one source.
//!
//! These are the tables of policies and settings, each `questions-ui.yml`, the packages for Artifact Hub, and the files
//! in `deploy/`. The kit gets the codes of the last release. A test of `crates/workload` writes docs/catalogue.md.

use std::collections::BTreeMap;
use std::fmt::Write as _;

use anyhow::{Context, Result, bail};
use policy::settings::SHARED;

use crate::derived::{COMMAND, Derived, MARKS, between, part, present, put, whole};
use crate::metadata::requests;
use crate::package::Workspace;
use crate::{artifacthub, deploy, readme, released, settings, workspace};

/// Writes the generated files: the tables of policies and settings, questions-ui.yml, the packages for Artifact Hub, the chart and
/// the manifests.
#[derive(clap::Args)]
pub(crate) struct Args {
    /// Write nothing; fail if a file is out of date
    #[arg(long)]
    check: bool,
}

pub(crate) fn run(args: &Args) -> Result<()> {
    let workspace = workspace::find()?;
    let files = derived(&workspace)?;
    if !args.check {
        return put(&workspace, files);
    }
    for Derived { file, wanted } in &files {
        let name = workspace.shown(file);
        match (present(file)?, wanted) {
            (present, Some(wanted)) => {
                if let Some(line) = first_difference(&present.unwrap_or_default(), wanted) {
                    bail!("{name}:{line} is out of date; run: {COMMAND}");
                }
            }
            (Some(_), None) => {
                bail!("{name} is no longer generated; run: {COMMAND}")
            }
            (None, None) => {}
        }
    }
    println!("{} files are up to date", files.len());
    Ok(())
}

fn derived(workspace: &Workspace) -> Result<Vec<Derived>> {
    let root = &workspace.root;
    let mut files = vec![
        part(root, "README.md", |text| {
            between("README.md", MARKS, text, &table(workspace)?)
        })?,
        part(root, "docs/settings.md", |text| {
            let table = settings::table(SHARED);
            between("docs/settings.md", settings::MARKS, text, &table)
        })?,
        released::derived(root)?,
    ];
    for policy in &workspace.policies {
        let file = |name: &str, text: String| whole(&policy.folder, name, text);
        files.push(file("metadata.yml", requests::file(policy)?));
        files.push(file("questions-ui.yml", settings::questions(&policy.name)?));
        let readme = readme::updated(policy)?;
        files.push(file("README.md", readme.text));
        files.extend(readme.example);
    }
    files.extend(artifacthub::derived(workspace)?);
    files.extend(deploy::derived(workspace)?);
    Ok(files)
}

/// Returns a table with a row for each policy.
fn table(workspace: &Workspace) -> Result<String> {
    let mut table = "| policy | requirement | checked objects |\n|---|---|---|\n".to_owned();
    for policy in &workspace.policies {
        let name = &policy.name;
        let metadata = requests::metadata(policy, &BTreeMap::new())?;
        let kinds = metadata.annotation("io.artifacthub.resources");
        let kinds = kinds.with_context(|| {
            format!("policies/{name}/metadata.yml: io.artifacthub.resources is missing")
        })?;
        let asks = policy.description.trim();
        if asks.is_empty() || asks.contains(['|', '\n']) {
            bail!(
                "policies/{name}/Cargo.toml: the description must be one line of text without `|`"
            );
        }
        let asks = asks.strip_suffix('.').unwrap_or(asks);
        // Writing to a String cannot fail.
        let _ = writeln!(
            table,
            "| [`{name}`](policies/{name}/README.md) | {asks} | {kinds} |"
        );
    }
    Ok(table)
}

/// Returns the first line, from 1, in which the texts differ.
fn first_difference(present: &str, wanted: &str) -> Option<usize> {
    let lines = present.lines().zip(wanted.lines());
    (present != wanted).then(|| lines.take_while(|(one, other)| one == other).count() + 1)
}
