//! The recording `systems`: what real databases do when members stop, return and lose their disks.
//!
//! The cases are in `test-data/systems`. No code here knows a system: each has two files in `proof/systems`.

mod client;
mod image;
mod pods;
mod steps;
mod workload;

use std::env;
use std::path::Path;
use std::time::Instant;

use anyhow::{Context, Error, Result};
use corpus::systems::{self, Run};

use crate::programs::Programs;
use image::Image;

pub const NAME: &str = "systems";

/// Holds the scratch folder, and tells the recorder that it already runs in its own network.
const FOLDER: &str = "QUORATE_SYSTEMS_FOLDER";

/// Runs the cases whose names contain `only`, or else those whose record is out of date. Returns whether all could be run.
///
/// The recorder starts itself again in a network that has only loopback. No other program can reach the servers there, and
/// all of them end with the recorder.
pub async fn record(only: Option<&str>) -> Result<bool> {
    let programs = Programs::find(&[("bwrap", "BWRAP")])?;
    let bwrap = programs.path("bwrap");
    if let Some(folder) = env::var_os(FOLDER) {
        return record_inside(bwrap, Path::new(&folder), only);
    }

    let folder = tempfile::tempdir()?;
    let status = tokio::process::Command::new(bwrap)
        .args(["--dev-bind", "/", "/", "--proc", "/proc"])
        .args(["--unshare-net", "--unshare-pid", "--die-with-parent"])
        .arg(env::current_exe()?)
        .args(["record", NAME])
        .args(only.map(|part| format!("--case={part}")))
        .env(FOLDER, folder.path())
        .kill_on_drop(true)
        .status()
        .await?;
    anyhow::ensure!(status.success(), "the recording {NAME} is not complete");
    Ok(true)
}

fn record_inside(bwrap: &Path, folder: &Path, only: Option<&str>) -> Result<bool> {
    let mut cases = systems::cases().map_err(Error::msg)?;
    let mut runs = systems::runs().map_err(Error::msg)?;
    runs.retain(|name, _| cases.iter().any(|case| case.name == *name));
    systems::write(&runs)?;

    cases.retain(|case| only.is_none_or(|part| case.name.contains(part)));
    if cases.is_empty() {
        println!("{NAME}: no case has such a name");
    }

    let mut is_whole = true;
    for case in cases {
        let digest = case.digest().map_err(Error::msg)?;
        let is_current = runs.get(&case.name).is_some_and(|run| run.digest == digest);
        if is_current && only.is_none() {
            continue;
        }

        println!("{}", case.name);
        let began = Instant::now();
        let observed = Image::load(&case.system, bwrap, folder).and_then(|image| {
            Ok(Run {
                case: case.name.clone(),
                digest,
                version: image.version().context("asking for the version")?,
                seen: steps::observe(&case, &image, folder)?,
            })
        });
        match observed {
            Ok(run) => {
                println!("  {} in {:.0?}", run.version, began.elapsed());
                runs.insert(case.name, run);
                systems::write(&runs)?;
            }
            Err(error) => {
                println!("  failed: {error:#}");
                is_whole = false;
            }
        }
    }
    Ok(is_whole)
}
