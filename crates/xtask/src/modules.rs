//! `modules`: builds the policies for Wasm, and annotates them.
//!
//! The same commit gives the same bytes, wherever the sources and the home of Cargo are. `cargo xtask reproducible`
//! tests this. So flags from the environment are ignored. The flags of the workspace are in `.cargo/config.toml`.

use std::path::Path;
use std::process::Command;

use anyhow::Result;
use cargo_metadata::{Metadata, MetadataCommand};

use crate::package::Workspace;
use crate::workspace::{self, GUEST};
use crate::{annotate, process};

/// Environment variables that would change the code of a module.
const FLAGS: [&str; 4] = [
    "RUSTFLAGS",
    "CARGO_ENCODED_RUSTFLAGS",
    "CARGO_BUILD_RUSTFLAGS",
    "CARGO_TARGET_WASM32_WASIP1_RUSTFLAGS",
];

/// Builds the policies of the workspace, and writes them with their metadata to target/policies.
#[derive(clap::Args)]
pub(crate) struct Args {
    /// The policies. Without a name, all policies of the workspace
    #[arg(value_name = "NAME")]
    names: Vec<String>,
}

pub(crate) fn run(args: &Args) -> Result<()> {
    let workspace = workspace::find()?;
    Build::new(&workspace).run(&args.names)?;
    annotate::run(&annotate::Args {
        names: args.names.clone(),
    })
}

/// A build of the workspace's policies.
pub(crate) struct Build<'a> {
    pub(crate) workspace: &'a Workspace,
    /// The home of Cargo, if it is not the usual one.
    pub(crate) home: Option<&'a Path>,
    /// Whether the paths of the sources are kept out of the modules.
    pub(crate) mapped: bool,
}

impl<'a> Build<'a> {
    /// Returns the build that is shipped.
    pub(crate) fn new(workspace: &'a Workspace) -> Self {
        Self {
            workspace,
            home: None,
            mapped: true,
        }
    }

    /// Builds the policies with these names. Without names, it builds all.
    pub(crate) fn run(&self, names: &[String]) -> Result<()> {
        let policies = workspace::select(self.workspace, names)?;
        let mut command = self.cargo();
        command.args(["build", "--profile", "guest", "--locked", "--target", GUEST]);
        command.arg("--target-dir").arg(&self.workspace.target);
        if self.mapped {
            command
                .arg("--config")
                .arg(crate::origin::without_origin(&self.resolved()?, GUEST));
        }
        for policy in policies {
            command.args(["--package", &policy.package]);
        }
        process::run(
            &mut command,
            &format!("the policies cannot be built for {GUEST}"),
        )
    }

    /// Returns Cargo's metadata of the policies and of all their dependencies. Cargo may have to download some first.
    pub(crate) fn resolved(&self) -> Result<Metadata> {
        let mut command = MetadataCommand::new();
        command.current_dir(&self.workspace.root);
        command.other_options(["--locked", "--filter-platform", GUEST].map(str::to_owned));
        if let Some(home) = self.home {
            command.env("CARGO_HOME", home);
        }
        Ok(command.exec()?)
    }

    fn cargo(&self) -> Command {
        let mut command = Command::new(workspace::cargo());
        command.current_dir(&self.workspace.root);
        for flags in FLAGS {
            command.env_remove(flags);
        }
        if let Some(home) = self.home {
            command.env("CARGO_HOME", home);
        }
        command
    }
}
