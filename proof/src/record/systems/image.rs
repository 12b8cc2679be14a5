//! Stands in for the container image of a system: the real programs of this machine, and the scripts around them.

use std::collections::BTreeMap;
use std::os::unix::fs::PermissionsExt;
use std::path::{Path, PathBuf};
use std::process::Command;
use std::{env, fs};

use anyhow::{Context, Error, Result, ensure};
use serde::Deserialize;
use tempfile::TempDir;

use crate::programs::Programs;

/// The folders of this machine that programs need.
const SHARED: [&str; 6] = ["/usr", "/bin", "/sbin", "/lib", "/lib64", "/sys"];

/// The same in `/etc`, by the beginning of their names. The rest of `/etc` stays free for the mounts of a pod.
const SHARED_SETTINGS: [&str; 4] = ["alternatives", "java", "ld.so", "passwd"];

/// A file `proof/systems/NAME.yaml`. The README beside it describes the fields.
#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Description {
    pub image: String,
    pub patience: u64,
    #[serde(default)]
    pub startup: u64,
    #[serde(default)]
    pub entrypoint: Vec<String>,
    #[serde(default)]
    env: BTreeMap<String, String>,
    programs: Vec<String>,
    #[serde(default)]
    jars: bool,
    version: String,
    files: BTreeMap<String, String>,
}

pub struct Image {
    pub description: Description,
    pub bwrap: PathBuf,
    /// The arguments of bubblewrap that build the file system.
    mounts: Vec<[PathBuf; 3]>,
    _files: TempDir,
}

impl Image {
    pub fn load(system: &str, bwrap: &Path, folder: &Path) -> Result<Self> {
        let file = format!("proof/systems/{system}.yaml");
        let description: Description = corpus::systems::yaml(&file).map_err(Error::msg)?;

        let mut mounts = Vec::new();
        let mut mount = |how: &str, from: &Path, to: &Path| {
            mounts.push([how.into(), from.to_owned(), to.to_owned()]);
        };
        for path in SHARED.map(Path::new) {
            mount("--ro-bind-try", path, path);
        }
        for entry in fs::read_dir("/etc")? {
            let entry = entry?;
            let name = entry.file_name().to_string_lossy().into_owned();
            if SHARED_SETTINGS.iter().any(|start| name.starts_with(start)) {
                mount("--ro-bind-try", &entry.path(), &entry.path());
            }
        }

        for name in &description.programs {
            let variable = name.to_uppercase().replace('-', "_");
            let found = Programs::find(&[(name.clone().leak(), &variable)])?;
            let program = found.path(name);
            // The libraries of PREFIX/bin/NAME are in PREFIX/lib.
            let prefix = program.ancestors().take(3).filter(|up| *up != "/").last();
            let prefix = prefix.unwrap_or(program);
            mount("--ro-bind", prefix, prefix);
            mount("--symlink", program, &Path::new("/real").join(name));
        }
        if description.jars {
            let jars = env::var_os("QUORATE_JARS")
                .context("set QUORATE_JARS to the folder with the jars of proof/systems/pom.xml")?;
            mount("--ro-bind", Path::new(&jars), Path::new("/jars"));
        }

        let files = tempfile::tempdir_in(folder)?;
        for (index, (path, text)) in description.files.iter().enumerate() {
            let file = files.path().join(index.to_string());
            fs::write(&file, text)?;
            fs::set_permissions(&file, fs::Permissions::from_mode(0o755))?;
            mount("--ro-bind", &file, Path::new(path));
        }
        Ok(Self {
            description,
            bwrap: bwrap.to_owned(),
            mounts,
            _files: files,
        })
    }

    /// Returns the beginning of a command that runs in a new container. All that it writes outside its volumes ends with it.
    pub fn container(&self) -> Command {
        let mut command = Command::new(&self.bwrap);
        command
            .args(["--proc", "/proc", "--dev", "/dev", "--dir", "/tmp"])
            .args(self.mounts.iter().flatten())
            .args(["--chdir", "/"])
            .env_clear()
            .env("PATH", "/image:/usr/bin:/bin")
            .envs(&self.description.env);
        command
    }

    pub fn version(&self) -> Result<String> {
        let script = &self.description.version;
        let output = self.container().args(["sh", "-c", script]).output()?;
        let version = String::from_utf8(output.stdout)?.trim().to_owned();
        let error = String::from_utf8_lossy(&output.stderr);
        ensure!(!version.is_empty(), "{script}: {error}");
        Ok(version)
    }
}
