//! Runs the cases of users against a Kubewarden module. They have the form of those in `test-data`.

use std::fs;
use std::path::{Path, PathBuf};

use anyhow::{Context, Result, ensure};
use corpus::{Case, World};
use serde_json::{Map, Value, json};
use walkdir::WalkDir;

use crate::engine::{Engine, Limits};
use crate::error::Error;
use crate::guest::Guest;
use crate::installed::is_yaml;

/// A case that has run.
pub struct Tested {
    /// The file of the case.
    pub file: PathBuf,
    /// All differences from the expected answer, a line for each; `None` if there are none.
    pub failure: Option<String>,
}

/// Runs the cases in these files and folders against a module.
///
/// # Errors
/// The first file that cannot be read: the module, or a case.
pub fn test(module: &Path, paths: &[PathBuf]) -> Result<Vec<Tested>> {
    let name = module.display().to_string();
    let engine = Engine::new(Limits::default());
    let load = || anyhow::Ok(Guest::load(&engine, &fs::read(module)?)?);
    let policy = load().with_context(|| name.clone())?;
    let mut tested = Vec::new();
    for file in files(paths)? {
        let case = Case::read(&name, &file)?;
        let failure = run(&case, &policy).err();
        tested.push(Tested { file, failure });
    }
    Ok(tested)
}

/// Returns the files, and all YAML files of the folders.
fn files(paths: &[PathBuf]) -> Result<Vec<PathBuf>> {
    let mut files = Vec::new();
    for path in paths {
        let before = files.len();
        for entry in WalkDir::new(path).sort_by_file_name() {
            let entry = entry?;
            if entry.file_type().is_file() && (is_yaml(entry.path()) || entry.depth() == 0) {
                files.push(entry.into_path());
            }
        }
        ensure!(files.len() > before, "{} has no cases", path.display());
    }
    Ok(files)
}

/// Runs a case. The error lists all differences from the expected answer.
fn run(case: &Case, policy: &Guest) -> Result<(), String> {
    let settings = match &case.header.settings {
        None => Map::new(),
        Some(Value::Object(settings)) => settings.clone(),
        Some(_) => return Err("  settings must be a mapping\n".to_owned()),
    };
    let refusal = match policy.clone().with_settings(settings) {
        Ok(_) => None,
        // A case about wrong settings names the reason. In any other, they are a mistake.
        Err(Error::Settings(reason)) if !case.header.says.is_empty() => {
            Some(json!({ "accepted": false, "message": reason }).to_string())
        }
        Err(error) => return Err(format!("  {error}\n")),
    };
    case.run_with(
        policy.grants.kinds().clone(),
        &|payload: &[u8], world: &World| match &refusal {
            Some(answer) => Ok(answer.clone().into_bytes()),
            None => policy
                .module
                .validate(payload, world)
                .map_err(|error| format!("  {error}\n")),
        },
    )
}
