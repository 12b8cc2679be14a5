//! `push-trial`: pushes target/dist to a real registry on loopback, pulls everything back as a user does, and compares.
//!
//! The registry is the one of the Distribution project. It runs in a temporary folder until the trial ends.

use std::fs;
use std::path::Path;
use std::process::Command;
use std::time::Duration;

use anyhow::{Result, bail};
use serde_json::json;

use crate::package::Workspace;
use crate::process::{self, Running};
use crate::push::Push;
use crate::{dist, workspace};

/// The time limit for the start of the registry.
const START_LIMIT: Duration = Duration::from_secs(30);

/// Tries `push` with a real registry on loopback. The variable `REGISTRY_BIN` names the registry. Otherwise, it is
/// `docker-registry` or `registry` on PATH. kwctl and Helm are found as by `push`.
#[derive(clap::Args)]
pub(crate) struct Args {
    /// Fail if a program is absent
    #[arg(long)]
    require: bool,
}

pub(crate) fn run(args: &Args) -> Result<()> {
    let registry = match process::find("REGISTRY_BIN", "docker-registry")? {
        None => process::find("REGISTRY_BIN", "registry")?,
        found => found,
    };
    let (kwctl, helm) = (
        process::find("KWCTL", "kwctl")?,
        process::find("HELM", "helm")?,
    );
    let mut absent = Vec::new();
    for (program, advice) in [
        (
            &registry,
            "the registry: set REGISTRY_BIN, or put docker-registry on PATH",
        ),
        (&kwctl, "kwctl: set KWCTL, or put it on PATH"),
        (&helm, "helm: set HELM, or put it on PATH"),
    ] {
        absent.extend(program.is_none().then(|| format!("\nABSENT: {advice}")));
    }
    let (Some(registry), Some(kwctl), Some(helm)) = (registry, kwctl, helm) else {
        return process::did_not_run(
            &format!("a program is absent{}", absent.concat()),
            args.require,
        );
    };

    let workspace = workspace::find()?;
    let folder = tempfile::tempdir()?;
    let port = process::free_port()?;
    let address = format!("127.0.0.1:{port}");
    let config = folder.path().join("registry.yml");
    let store = folder.path().join("store");
    let settings = json!({
        "version": 0.1,
        "log": { "level": "warn" },
        "storage": { "filesystem": { "rootdirectory": store } },
        "http": { "addr": address },
    });
    fs::write(&config, settings.to_string())?;
    let mut command = Command::new(&registry);
    command.arg("serve").arg(&config);
    let mut running = Running::start(command, &folder.path().join("registry.log"))?;
    running.wait_until(port, "/v2/", START_LIMIT)?;

    let push = Push::new(&workspace, kwctl, helm, &format!("{address}/trial"), true)?;
    let trial = Trial {
        workspace: &workspace,
        push: &push,
        folder: folder.path(),
    };
    let pushed = push.all()?;
    trial.modules(&pushed)?;
    trial.chart(&pushed)?;
    trial.refused()?;
    running.expect_alive()
}

struct Trial<'a> {
    workspace: &'a Workspace,
    push: &'a Push<'a>,
    folder: &'a Path,
}

impl Trial<'_> {
    /// Returns the command with a home folder of its own, so that it stores nothing elsewhere.
    fn at_home(&self, mut command: Command) -> Command {
        let home = self.folder.join("home");
        command
            .env("HOME", &home)
            .env("XDG_CACHE_HOME", home.join(".cache"))
            .env("XDG_DATA_HOME", home.join(".local"));
        command.env("XDG_CONFIG_HOME", home.join(".config"));
        command
    }

    /// Compares the digest of each module in the registry, pulls the module and inspects it.
    fn modules(&self, pushed: &[String]) -> Result<()> {
        fs::create_dir_all(self.folder.join("home"))?;
        for (policy, reference) in workspace::select(self.workspace, &[])?.iter().zip(pushed) {
            let (name, address) = (&policy.name, self.push.policy(&policy.name));
            let mut ask = self.at_home(self.push.kwctl("digest"));
            ask.arg(&address);
            let told = self.push.said(ask)?.stdout;
            // ADDRESS:TAG@DIGEST
            let digest = |name: &str| Some(name.trim().split_once('@')?.1.to_owned());
            if digest(&told).is_none() || digest(&told) != digest(reference) {
                bail!("{name}: pushed as {reference}, but the registry has {told}");
            }
            self.same_bytes(name, &address, reference)?;
            self.inspected(name, &address)?;
            println!("  {name:<24}the same bytes and digest");
        }
        Ok(())
    }

    /// Pulls a module by tag and by digest, and compares it with the one in target/dist.
    fn same_bytes(&self, name: &str, address: &str, reference: &str) -> Result<()> {
        let wanted = dist::digest(&self.push.folder.join(format!("{name}.wasm")))?;
        let file = self.folder.join(format!("{name}.wasm"));
        for address in [address.to_owned(), format!("registry://{reference}")] {
            let mut pull = self.at_home(self.push.kwctl("pull"));
            pull.arg("--output-path").arg(&file).arg(&address);
            self.push.said(pull)?;
            let pulled = dist::digest(&file)?;
            if pulled != wanted {
                bail!("{name}: {wanted} was pushed, {pulled} was pulled from {address}");
            }
            fs::remove_file(&file)?;
        }
        // Pull it into the store, too, where kwctl finds it by its address.
        let mut pull = self.at_home(self.push.kwctl("pull"));
        pull.arg(address);
        self.push.said(pull)?;
        Ok(())
    }

    /// Checks that kwctl reads the version and the name in the pulled module.
    fn inspected(&self, name: &str, address: &str) -> Result<()> {
        let mut inspect = self.at_home(self.push.kwctl("inspect"));
        inspect.args(["--output", "yaml"]).arg(address);
        let told = self.push.said(inspect)?.stdout;
        let version = &self.push.version;
        for wanted in [
            "protocolVersion: v1",
            &format!("title: {name}"),
            &format!("version: {version}"),
        ] {
            if !told.contains(wanted) {
                bail!("{name}: kwctl inspect does not say `{wanted}`:\n{told}");
            }
        }
        Ok(())
    }

    /// Checks that the pulled chart is the one that was pushed, and that it names each module by its digest.
    fn chart(&self, pushed: &[String]) -> Result<()> {
        let mut pull = self.at_home(self.push.helm("pull"));
        pull.arg(format!("{}/quorate", self.push.charts()))
            .args(["--version", &self.push.version]);
        pull.arg("--destination").arg(self.folder);
        self.push.said(pull)?;
        let name = dist::chart_file(&self.push.version);
        let wanted = dist::digest(&self.push.folder.join(&name))?;
        let pulled = dist::digest(&self.folder.join(&name))?;
        if wanted != pulled {
            bail!("the chart: {wanted} was pushed, {pulled} was pulled");
        }
        let mut render = self.at_home(self.push.helm("template"));
        render
            .arg(self.folder.join(&name))
            .args(["--set", &format!("registry={}", self.push.registry)]);
        let rendered = self.push.said(render)?.stdout;
        let policies = workspace::select(self.workspace, &[])?;
        for (policy, reference) in policies.iter().zip(pushed) {
            if !rendered.contains(&format!("module: registry://{reference}")) {
                bail!("the chart does not name {} by its digest", policy.name);
            }
        }
        println!(
            "  {:<24}the same bytes, with the digests of the modules",
            "chart"
        );
        Ok(())
    }

    /// Checks that kwctl does not push a module without metadata.
    fn refused(&self) -> Result<()> {
        let bare = self.folder.join("bare.wasm");
        // This is the shortest valid module.
        fs::write(&bare, b"\0asm\x01\0\0\0")?;
        let mut push = self.push.kwctl("push");
        push.arg(&bare).arg(self.push.policy("bare"));
        if self.push.said(push).is_ok() {
            bail!("kwctl pushed a module without metadata");
        }
        println!("  {:<24}refused, as it must be", "a bare module");
        Ok(())
    }
}
