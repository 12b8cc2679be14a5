//! Runs modules in kwctl, which looks up objects in the control plane itself.

use std::path::Path;
use std::process::Stdio;

use anyhow::{Context, Result, ensure};
use base64::Engine as _;
use base64::engine::general_purpose::STANDARD;
use corpus::Case;
use json_patch::Patch;
use serde_json::{Value, json};
use tokio::process::Command;

use super::hooks::module_file;
use super::rules::Said;
use super::server::TRUST_CONFIG;
use crate::api::ALL_RIGHTS;

pub struct Kwctl<'a> {
    pub program: &'a Path,
    pub kubeconfig: &'a Path,
    /// The folder for its cache, and for the files that it reads.
    pub folder: &'a Path,
}

impl Kwctl<'_> {
    /// Returns how the answer of `kwctl run` to the request differs from the one of the module alone.
    pub async fn differs(
        &self,
        case: &Case,
        request: &Value,
        expected: &Said,
    ) -> Result<Option<String>> {
        let files = tempfile::tempdir_in(self.folder)?;
        let write = |name: &str, value: &Value| {
            let path = files.path().join(name);
            std::fs::write(&path, value.to_string()).map(|()| path)
        };
        // kwctl asks the control plane what the user may do. The user of a played case has all rights.
        let mut request = request.clone();
        request["userInfo"]["groups"] = json!([ALL_RIGHTS]);
        let mut command = Command::new(self.program);
        command.arg("run").arg(module_file(&case.policy));
        command
            .arg("--request-path")
            .arg(write("request.json", &request)?);
        command
            .arg("--settings-path")
            .arg(write("settings.json", &case.settings())?);
        command
            .arg("--sigstore-trust-config")
            .arg(self.folder.join(TRUST_CONFIG));
        if case.header.lookups {
            command.arg("--allow-context-aware");
        }
        command
            .env("KUBECONFIG", self.kubeconfig)
            .env("HOME", self.folder)
            .env("NO_COLOR", "true");
        let output = command
            .stdin(Stdio::null())
            .kill_on_drop(true)
            .output()
            .await
            .context("kwctl cannot be started")?;
        ensure!(
            output.status.success(),
            "kwctl run failed: {}",
            String::from_utf8_lossy(&output.stderr)
        );
        let answer: Value =
            serde_json::from_slice(&output.stdout).context("kwctl run prints no JSON")?;

        let mutated = match answer["patch"].as_str() {
            Some(patch) => {
                let mut object = request["object"].clone();
                json_patch::patch(
                    &mut object,
                    &serde_json::from_slice::<Patch>(&STANDARD.decode(patch)?)?,
                )?;
                Some(object)
            }
            None => None,
        };
        let told = Said {
            accepted: answer["allowed"] == true,
            message: answer["status"]["message"].as_str().map(str::to_owned),
            warnings: serde_json::from_value(answer["warnings"].clone()).unwrap_or_default(),
            mutated,
        };
        Ok((told != *expected)
            .then(|| format!("kwctl says {}, the module {}", json!(told), json!(expected))))
    }
}
