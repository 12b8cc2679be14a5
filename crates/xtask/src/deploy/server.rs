//! Writes the `policies.yml` for a policy-server that you start by hand.
//!
//! The server accepts only absolute paths, which a file in a repository cannot have. So
//! `deploy/policy-server/policies.yml` has a placeholder, and `cargo xtask policies-yml` replaces it.

use std::path::{Path, PathBuf};

use anyhow::{Context, Result, ensure};
use fs_err as fs;
use policy::settings::Preset;
use serde_json::{Map, json};

use super::facts::{PRESETS, Policy, TIMEOUT, suffix};
use crate::derived::{COMMAND, Derived, whole};
use crate::{files, workspace, yaml};

/// The folder of the files with the placeholder.
const TEMPLATES: &str = "deploy/policy-server";
/// The placeholder for the folder of the modules.
const MODULES: &str = "@MODULES@";

/// Writes policies.yml and policies-strict.yml, which start a policy-server with all policies. They are the files of
/// deploy/policy-server with the absolute paths of the modules.
#[derive(clap::Args)]
pub(crate) struct Args {
    /// The directory of the annotated modules. By default, it is target/policies. The files are written there, too
    #[arg(long, value_name = "DIR")]
    modules: Option<PathBuf>,
}

pub(crate) fn run(args: &Args) -> Result<()> {
    let workspace = workspace::find()?;
    let default = workspace.target.join("policies");
    let modules = fs::canonicalize(args.modules.as_ref().unwrap_or(&default))
        .context("there are no modules; make modules builds them")?;
    let mut absent: Vec<_> = workspace
        .policies
        .iter()
        .map(|policy| &*policy.name)
        .collect();
    absent.retain(|name| !modules.join(format!("{name}.wasm")).is_file());
    let (folder, absent) = (files::utf8(&modules)?, absent.join(", "));
    ensure!(
        absent.is_empty(),
        "{folder} has no module of {absent}; make modules builds it"
    );
    for name in PRESETS.map(file_name) {
        let template = fs::read_to_string(workspace.root.join(TEMPLATES).join(&name))?;
        let text = format!("# Written from {TEMPLATES}/{name}.\n") + &filled(&template, folder);
        let file = modules.join(name);
        // An unchanged file keeps its time, so that nothing is rebuilt because of it.
        if fs::read_to_string(&file).is_ok_and(|present| present == text) {
            println!("{} is there already", file.display());
            continue;
        }
        fs::write(&file, text)?;
        println!("wrote {}", file.display());
    }
    Ok(())
}

fn file_name(preset: Preset) -> String {
    format!("policies{}.yml", suffix(preset))
}

/// Returns the template with the folder instead of the placeholder. Characters with a meaning in a URL are escaped.
fn filled(template: &str, folder: &str) -> String {
    let folder = folder
        .replace('%', "%25")
        .replace(' ', "%20")
        .replace('#', "%23")
        .replace('?', "%3F")
        .replace('"', "%22");
    let body: Vec<String> = template
        .lines()
        .filter(|line| !line.starts_with('#'))
        .map(|line| line.replace(MODULES, &folder))
        .collect();
    body.join("\n") + "\n"
}

/// Returns the template, with an entry for each policy.
pub(super) fn derived(root: &Path, policies: &[Policy], preset: Preset) -> Result<Derived> {
    let mut entries = Map::new();
    for policy in policies {
        let mut entry = json!({
            "module": format!("file://{MODULES}/{}.wasm", policy.name),
            "policyMode": "protect",
            "allowedToMutate": false,
            "timeoutEvalSeconds": TIMEOUT,
            "settings": policy.settings(preset),
        });
        // By default, a server allows no look-ups, whatever a module requests. It does not accept `null` instead of a
        // list.
        if !policy.metadata.context_aware_resources.is_empty() {
            entry["contextAwareResources"] = policy.look_ups();
        }
        if let Some(capabilities) = &policy.metadata.host_capabilities {
            entry["hostCapabilities"] = json!(capabilities);
        }
        entries.insert(policy.name.clone(), entry);
    }
    let name = file_name(preset);
    let text = format!(
        "# Every policy for a policy-server without Kubewarden's controller. The server wants absolute paths: `make modules` fills them in\n\
         # for {MODULES} and writes target/policies/{name}; docs/install.md says how to start it. Written by {COMMAND}.\n{}",
        yaml::write(&entries)?
    );
    Ok(whole(root, &format!("{TEMPLATES}/{name}"), text))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_mark_is_replaced_by_an_address() {
        let filled = filled(
            "# About.\nx:\n  module: file://@MODULES@/x.wasm\n",
            "/a b/c#1",
        );
        assert_eq!(filled, "x:\n  module: file:///a%20b/c%231/x.wasm\n");
    }
}
