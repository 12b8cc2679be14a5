//! `push`: pushes the modules and the chart of target/dist to a registry, with `deploy/push.sh`.

use std::path::PathBuf;
use std::process::Command;
use std::time::Duration;

use anyhow::{Context, Result, bail};
use fs_err as fs;
use tempfile::TempDir;

use crate::package::Workspace;
use crate::process;
use crate::{dist, versions, workspace};

/// The time limit for one call. kwctl first tries to reach the Sigstore repository, which never answers in some
/// networks.
const LIMIT: Duration = Duration::from_mins(10);

/// Pushes the files of target/dist. The variables KWCTL and HELM name the programs. Otherwise, they are found on PATH.
/// Both use the logins in the configuration of Docker.
#[derive(clap::Args)]
pub(crate) struct Args {
    /// The registry, as HOST/PATH. The packages for Artifact Hub name ghcr.io/quorate/quorate
    #[arg(value_name = "REGISTRY")]
    registry: String,
    /// Use HTTP, as for a registry on loopback
    #[arg(long)]
    plain_http: bool,
}

pub(crate) fn run(args: &Args) -> Result<()> {
    let workspace = workspace::find()?;
    let find = |variable, name| {
        process::find(variable, name)?.with_context(|| format!("{name} not found; set {variable}"))
    };
    let push = Push::new(
        &workspace,
        find("KWCTL", "kwctl")?,
        find("HELM", "helm")?,
        &args.registry,
        args.plain_http,
    )?;
    let pushed = push.all()?;
    let list = workspace.target.join("pushed.txt");
    fs::write(&list, pushed.join("\n") + "\n")?;
    println!("{}", pushed.join("\n"));
    Ok(())
}

/// A registry, and the files to push.
pub(crate) struct Push<'a> {
    workspace: &'a Workspace,
    kwctl: PathBuf,
    helm: PathBuf,
    pub(crate) registry: String,
    plain_http: bool,
    pub(crate) version: String,
    pub(crate) folder: PathBuf,
    pub(crate) scratch: TempDir,
}

impl<'a> Push<'a> {
    pub(crate) fn new(
        workspace: &'a Workspace,
        kwctl: PathBuf,
        helm: PathBuf,
        registry: &str,
        plain_http: bool,
    ) -> Result<Self> {
        let registry = registry.trim_end_matches('/').to_owned();
        let host = registry.split('/').next().unwrap_or_default();
        if host.is_empty() || registry.contains("://") || registry != registry.to_lowercase() {
            bail!(
                "`{registry}` is no registry: HOST/PATH is wanted, in small letters and without a scheme"
            );
        }
        let scratch = TempDir::new()?;
        let sources = if plain_http {
            serde_json::json!({ "insecure_sources": [host] })
        } else {
            serde_json::json!({})
        };
        fs::write(scratch.path().join(SOURCES), sources.to_string())?;
        let (folder, version) = (dist::folder(workspace), versions::version(workspace)?);
        Ok(Self {
            workspace,
            kwctl,
            helm,
            registry,
            plain_http,
            version,
            folder,
            scratch,
        })
    }

    /// Returns the name of a policy in the registry.
    pub(crate) fn policy(&self, name: &str) -> String {
        format!("registry://{}/{name}:v{}", self.registry, self.version)
    }

    /// Returns the address of the charts.
    pub(crate) fn charts(&self) -> String {
        format!("oci://{}/charts", self.registry)
    }

    /// Returns a call of kwctl that knows the registry.
    pub(crate) fn kwctl(&self, verb: &str) -> Command {
        let mut command = Command::new(&self.kwctl);
        command
            .arg(verb)
            .arg("--sources-path")
            .arg(self.scratch.path().join(SOURCES))
            .env("NO_COLOR", "true");
        command
    }

    /// Returns a call of Helm that knows the registry.
    pub(crate) fn helm(&self, verb: &str) -> Command {
        let mut command = Command::new(&self.helm);
        command
            .arg(verb)
            .args(self.plain_http.then_some("--plain-http"));
        command
    }

    /// Returns the output of a command that must succeed.
    pub(crate) fn said(&self, command: Command) -> Result<process::Output> {
        let shown = format!("{command:?}");
        let output = process::output(command, self.scratch.path(), LIMIT)?;
        if !output.success {
            bail!("{shown} failed:\n{output}");
        }
        Ok(output)
    }

    /// Pushes the modules and the chart, and returns their names with the digests.
    pub(crate) fn all(&self) -> Result<Vec<String>> {
        let mut command = Command::new("bash");
        command
            .arg(self.workspace.root.join("deploy/push.sh"))
            .arg(&self.registry)
            .arg(&self.folder);
        command.env("KWCTL", &self.kwctl).env("HELM", &self.helm);
        if self.plain_http {
            command.env("PLAIN_HTTP", "1");
        }
        let pushed = self.said(command)?.stdout;
        Ok(pushed.lines().map(str::to_owned).collect())
    }
}

/// The file that tells kwctl how to reach the registry.
const SOURCES: &str = "sources.json";
