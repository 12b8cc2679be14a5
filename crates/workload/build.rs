//! Turns the files in `catalogue` into the statics that `src/catalogue.rs` includes.
//!
//! A module must not parse text when it starts; and a row with a fact that has no source must not build. The sources themselves
//! are for the documentation, so the statics leave them out.

use std::path::Path;
use std::process::ExitCode;
use std::{env, fs};

#[path = "build/entries.rs"]
mod entries;
#[path = "build/files.rs"]
mod files;
#[path = "src/glob.rs"]
#[allow(unreachable_pub, reason = "the library exports it")]
mod glob;
#[path = "build/rust.rs"]
mod rust;
#[path = "build/schema.rs"]
#[allow(dead_code, reason = "what only the tests read")]
mod schema;
#[path = "build/statics.rs"]
mod statics;

fn main() -> ExitCode {
    println!("cargo::rerun-if-changed=catalogue");
    match generate() {
        Ok(()) => ExitCode::SUCCESS,
        Err(problem) => {
            println!("cargo::error={problem}");
            ExitCode::FAILURE
        }
    }
}

fn generate() -> Result<(), String> {
    let folder = env::var("CARGO_MANIFEST_DIR").map_err(|error| error.to_string())?;
    let output = env::var("OUT_DIR").map_err(|error| error.to_string())?;
    let systems = files::read(&Path::new(&folder).join("catalogue"))?;
    let code = statics::all(&systems);
    fs::write(Path::new(&output).join("catalogue.rs"), code).map_err(|error| error.to_string())
}
