//! `dist`: writes the files of a release that need no network into target/dist.
//!
//! These are the annotated modules and the chart. For one target, there is also the checker: an archive, a Python
//! package, the script that installs it, and the bills of materials. If a program is absent, its files are reported as
//! absent. With `--require`, this is an error. The packages for Artifact Hub link to these file names.

use std::fmt::Write as _;
use std::io::Write as _;
use std::path::{Path, PathBuf};
use std::process::Command;
use std::time::Duration;

use anyhow::{Context, Result, bail, ensure};
use flate2::{Compression, GzBuilder};
use fs_err::{self as fs, File};
use sha2::{Digest, Sha256};
use tempfile::TempDir;

use crate::deploy::CHART;
use crate::files::{self, entries, name_of};
use crate::package::Workspace;
use crate::process::{self, said};
use crate::workspace::GUEST;
use crate::{reproducible, versions, workspace};

/// The file with the checksums, in the form that `sha256sum --check` reads.
pub(crate) const SUMS: &str = "SHA256SUMS";
/// The script that installs the checker from these files.
const INSTALL: &str = "deploy/install.sh";
/// The name of the checker's package, and of its command.
const CHECKER: &str = "quorate";
/// The time limit for one call of a program that builds nothing.
const LIMIT: Duration = Duration::from_mins(5);

/// Writes the files of a release that need no network into target/dist, and lists the absent ones.
#[derive(clap::Args)]
pub(crate) struct Args {
    /// Write only the archive and the Python package with the checker, and its bill of materials
    #[arg(long)]
    checker: bool,
    /// Write only the policies and the chart
    #[arg(long, conflicts_with = "checker")]
    policies: bool,
    /// The target of the checker. By default on Linux, it is a binary that needs no library, if Rust can build one here
    #[arg(long, value_name = "TARGET")]
    target: Option<String>,
    /// Fail if a file cannot be made
    #[arg(long)]
    require: bool,
}

pub(crate) fn run(args: &Args) -> Result<()> {
    let workspace = workspace::find()?;
    let dist = Dist {
        version: versions::version(&workspace)?,
        folder: folder(&workspace),
        workspace,
    };
    files::empty(&dist.folder)?;

    let mut absent = Vec::new();
    if !args.checker {
        dist.modules()?;
        dist.chart(&mut absent)?;
    }
    if !args.policies {
        let target = dist.target(args.target.as_deref(), &mut absent)?;
        dist.checker(&target)?;
        dist.wheel(&target, &mut absent)?;
        dist.bills(&target, args.checker, &mut absent)?;
        let script = dist.workspace.root.join(INSTALL);
        fs::copy(script, dist.folder.join("install.sh"))?;
    }
    sums(&dist.folder)?;
    for file in entries(&dist.folder)? {
        println!("  {:>11}  {}", fs::metadata(&file)?.len(), name_of(&file));
    }
    for absent in &absent {
        println!("ABSENT: {absent}");
    }
    if args.require && !absent.is_empty() {
        bail!("not all of a release could be made");
    }
    Ok(())
}

/// Returns the folder for the files of a release.
pub(crate) fn folder(workspace: &Workspace) -> PathBuf {
    workspace.target.join("dist")
}

/// Returns the name of the chart's file, as Helm names it.
pub(crate) fn chart_file(version: &str) -> String {
    format!("quorate-{version}.tgz")
}

struct Dist {
    workspace: Workspace,
    version: String,
    folder: PathBuf,
}

impl Dist {
    /// Copies the annotated modules, if all of them have this version.
    fn modules(&self) -> Result<()> {
        for (name, wasm) in reproducible::shipped(&self.workspace)? {
            let (name, version) = (format!("{name}.wasm"), &self.version);
            let metadata = crate::metadata::read(&wasm)?
                .with_context(|| format!("{name} is not annotated"))?;
            let said = metadata.annotation("io.kubewarden.policy.version");
            let said = said.unwrap_or_default();
            ensure!(
                said == version,
                "{name} says that it is {said}, not {version}"
            );
            fs::write(self.folder.join(name), wasm)?;
        }
        Ok(())
    }

    /// Returns the target of the checker.
    fn target(&self, asked: Option<&str>, absent: &mut Vec<String>) -> Result<String> {
        if let Some(asked) = asked {
            return Ok(asked.to_owned());
        }
        let host = host(&self.workspace.root)?;
        let Some(system) = host.strip_suffix("-gnu") else {
            return Ok(host);
        };
        let musl = format!("{system}-musl");
        if is_installed(&musl)? {
            return Ok(musl);
        }
        absent
            .push(format!("a checker that needs no library: rustup target add {musl}. The one for {host} needs glibc"));
        Ok(host)
    }

    /// Builds the checker for the target, and packs it with the licence, the README and the changelog.
    fn checker(&self, target: &str) -> Result<()> {
        let binary = checker(&self.workspace, target, &self.version)?;
        let name = format!("{CHECKER}-v{}-{target}", self.version);
        let file = File::create(self.folder.join(format!("{name}.tar.gz")))?;
        // The archive has no date and no owner, so the same binary gives the same archive.
        let mut archive = tar::Builder::new(GzBuilder::new().write(file, Compression::best()));
        let texts = ["LICENSE", "README.md", "CHANGELOG.md"];
        let texts = texts.map(|name| (self.workspace.root.join(name), 0o644));
        for (file, mode) in [(binary, 0o755)].into_iter().chain(texts) {
            let content = fs::read(&file)?;
            let mut header = tar::Header::new_ustar();
            header.set_size(content.len() as u64);
            header.set_mode(mode);
            archive.append_data(&mut header, format!("{name}/{}", name_of(&file)), &*content)?;
        }
        Ok(archive.into_inner()?.finish()?.flush()?)
    }

    /// Packs the checker for pip and uv. `pyproject.toml` describes the package.
    fn wheel(&self, target: &str, absent: &mut Vec<String>) -> Result<()> {
        let Some(maturin) = process::find("MATURIN", "maturin")? else {
            let advice = "pip install maturin, or name the program by MATURIN";
            absent.push(format!("the Python package: {advice}"));
            return Ok(());
        };
        // With the same options, Cargo takes what it has built for the archive.
        let mut command = Command::new(maturin);
        command
            .current_dir(&self.workspace.root)
            .args(["build", "--quiet", "--out"])
            .arg(&self.folder)
            .args(OPTIONS);
        if target != host(&self.workspace.root)? {
            command.args(["--target", target]);
        }
        if target.ends_with("-musl") {
            // The program needs no library, so it runs on every Linux.
            command.args(["--compatibility", "manylinux2014", "musllinux_1_1"]);
        }
        process::run(
            &mut command,
            &format!("maturin made no package for {target}"),
        )
    }

    /// Writes a bill of materials for the checker and, unless `checker_alone` is set, for each module. It lists the
    /// linked crates and those that build them.
    ///
    /// cargo-cyclonedx writes beside each manifest, so it runs in a copy.
    fn bills(&self, target: &str, checker_alone: bool, absent: &mut Vec<String>) -> Result<()> {
        if said(Command::new(workspace::cargo()).args(["cyclonedx", "--version"])).is_err() {
            absent
                .push("the bills of materials: cargo install --locked cargo-cyclonedx".to_owned());
            return Ok(());
        }
        let copy = TempDir::new()?;
        let root = copy.path();
        reproducible::copy_sources(&self.workspace.root, root)?;
        let checker = format!("{CHECKER}-v{}-{target}", self.version);
        let mut asked = vec![(target, vec![(format!("crates/{CHECKER}"), checker)])];
        if !checker_alone {
            let names = self.workspace.policies.iter().map(|policy| &policy.name);
            let policies = names.map(|name| (format!("policies/{name}"), name.clone()));
            asked.push((GUEST, policies.collect()));
        }
        for (target, packages) in asked {
            let mut command = Command::new(workspace::cargo());
            command.current_dir(root).args(["cyclonedx", "--quiet"]);
            command.args(["--format", "json", "--spec-version", "1.5"]);
            command.args(["--all", "--target", target, "--override-filename", "bill"]);
            command.env("SOURCE_DATE_EPOCH", self.day()?);
            let made = process::output(command, copy.path(), LIMIT)?;
            ensure!(made.success, "cargo cyclonedx: {made}");
            for (package, name) in packages {
                let text = fs::read_to_string(root.join(&package).join("bill.json"))?;
                let text = placeless(&text, &package, &self.version)?;
                fs::write(self.folder.join(format!("{name}.cdx.json")), text)?;
            }
        }
        Ok(())
    }

    /// Returns the time of the last commit, in seconds since 1970. So the bills of one commit are the same on any day.
    fn day(&self) -> Result<String> {
        if let Ok(day) = std::env::var("SOURCE_DATE_EPOCH") {
            return Ok(day);
        }
        let mut git = Command::new("git");
        git.args(["log", "-1", "--format=%ct"]);
        said(git.current_dir(&self.workspace.root))
    }

    /// Packs the chart with Helm.
    fn chart(&self, absent: &mut Vec<String>) -> Result<()> {
        let Some(helm) = process::find("HELM", "helm")? else {
            absent.push("the chart: helm is not on PATH, nor named by HELM".to_owned());
            return Ok(());
        };
        let scratch = TempDir::new()?;
        let mut command = Command::new(helm);
        command.arg("package").arg(self.workspace.root.join(CHART));
        command.arg("--destination").arg(&self.folder);
        let made = process::output(command, scratch.path(), LIMIT)?;
        let file = self.folder.join(chart_file(&self.version));
        ensure!(made.success && file.is_file(), "helm package: {made}");
        Ok(())
    }
}

/// Returns a bill without the temporary folder in which it was made. Cargo names a package of the workspace by its
/// path.
fn placeless(bill: &str, package: &str, version: &str) -> Result<String> {
    const SCHEME: &str = "path+file://";
    let end = bill
        .find(&format!("/{package}#{version}"))
        .with_context(|| format!("the bill does not name {package}"))?;
    let start = bill[..end]
        .rfind(SCHEME)
        .with_context(|| format!("the bill does not say where {package} is"))?;
    Ok(bill.replace(&bill[start..end], &format!("{SCHEME}/quorate")))
}

/// The options of Cargo for the checker of a release. It can run the modules of others.
const OPTIONS: [&str; 4] = ["--release", "--locked", "--features", "wasm"];

/// Builds the checker for the target. If this machine can run it, its version is checked.
pub(crate) fn checker(workspace: &Workspace, target: &str, version: &str) -> Result<PathBuf> {
    let host = host(&workspace.root)?;
    let mut command = Command::new(workspace::cargo());
    command
        .current_dir(&workspace.root)
        .args(["build", "--package", CHECKER])
        .args(OPTIONS);
    let mut folder = workspace.target.clone();
    if target != host {
        command.args(["--target", target]);
        folder.push(target);
    }
    process::run(
        &mut command,
        &format!("the checker cannot be built for {target}"),
    )?;
    let ending = if target.contains("windows") {
        ".exe"
    } else {
        ""
    };
    let binary = folder.join("release").join(format!("{CHECKER}{ending}"));
    let system = |target: &str| target.replace("-musl", "-gnu");
    if system(target) == system(&host) {
        let told = said(Command::new(&binary).arg("--version"))?;
        let (file, wanted) = (binary.display(), format!("{CHECKER} {version}"));
        ensure!(told == wanted, "{file} calls itself {told}, not {wanted}");
    }
    Ok(binary)
}

/// Returns the target of this machine, as Rust names it.
pub(crate) fn host(root: &Path) -> Result<String> {
    let mut rustc = Command::new("rustc");
    said(rustc.args(["--print", "host-tuple"]).current_dir(root))
}

/// Returns whether Rust can build for the target.
pub(crate) fn is_installed(target: &str) -> Result<bool> {
    let mut rustc = Command::new("rustc");
    rustc.args(["--print", "target-libdir", "--target", target]);
    Ok(Path::new(&said(&mut rustc)?).is_dir())
}

/// Returns the SHA-256 digest of some bytes, as hexadecimal digits.
pub(crate) fn sha256(bytes: impl AsRef<[u8]>) -> String {
    let digits = Sha256::digest(bytes).into_iter();
    digits
        .map(|byte| format!("{byte:02x}"))
        .collect::<Vec<_>>()
        .concat()
}

/// Returns the SHA-256 digest of a file.
pub(crate) fn digest(file: &Path) -> Result<String> {
    Ok(sha256(fs::read(file)?))
}

/// Writes the checksums of all files in the folder.
fn sums(folder: &Path) -> Result<()> {
    let mut sums = String::new();
    for file in entries(folder)?.iter().filter(|file| !file.ends_with(SUMS)) {
        writeln!(sums, "{}  {}", digest(file)?, name_of(file))?;
    }
    ensure!(!sums.is_empty(), "{} is empty", folder.display());
    Ok(fs::write(folder.join(SUMS), sums)?)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_bill_names_no_folder_of_the_machine() {
        let bill = r#"{"a":"path+file:///C:/t/x/crates/quorate#1.2.3","b":["path+file:///C:/t/x/crates/cluster#1.2.3"]}"#;
        assert_eq!(
            placeless(bill, "crates/quorate", "1.2.3").unwrap(),
            bill.replace("/C:/t/x", "/quorate")
        );
        assert!(placeless(bill, "crates/quorate", "1.2.4").is_err());
        assert!(placeless(bill, "policies/none", "1.2.3").is_err());
    }

    #[test]
    fn checksums_name_every_file_but_themselves() {
        let folder = TempDir::new().unwrap();
        assert!(sums(folder.path()).is_err(), "nothing is no release");
        fs::write(folder.path().join("b"), "").unwrap();
        fs::write(folder.path().join("a"), "abc").unwrap();
        for _ in 0..2 {
            sums(folder.path()).unwrap();
            assert_eq!(
                fs::read_to_string(folder.path().join(SUMS)).unwrap(),
                "ba7816bf8f01cfea414140de5dae2223b00361a396177a9cb410ff61f20015ad  a\n\
                 e3b0c44298fc1c149afbf4c8996fb92427ae41e4649b934ca495991b7852b855  b\n"
            );
        }
    }
}
