//! `image`: builds the container image of the checker with `Containerfile`, and tests it.
//!
//! The image contains the checker and its licence. The checker needs no library, and the policies are part of it. This
//! command builds the image for this machine. The release workflow builds it for two platforms from the same file.

use std::io::Write as _;
use std::path::{Path, PathBuf};
use std::process::{Command, Stdio};

use anyhow::{Context, Result, bail};
use fs_err as fs;

use crate::{dist, files, process, versions, workspace};

/// The programs that can build an image, in the order in which they are tried.
const BUILDERS: [&str; 3] = ["podman", "docker", "buildah"];
/// A manifest that the checker must refuse.
const BROKEN: &str = "test-data/ensembles/zookeeper-broken.yaml";
/// A manifest that the checker must accept.
const SOUND: &str = "test-data/ensembles/zookeeper-sound.yaml";

/// Builds the image, and checks a broken and a sound manifest with it. The variable CONTAINER names the builder.
/// Otherwise, it is the first of podman, docker and buildah on PATH.
#[derive(clap::Args)]
pub(crate) struct Args {
    /// Fail if no builder is found
    #[arg(long)]
    require: bool,
    /// The name of the image. By default, it is quorate with the version
    #[arg(long, value_name = "NAME")]
    tag: Option<String>,
}

pub(crate) fn run(args: &Args) -> Result<()> {
    let workspace = workspace::find()?;
    let Some(builder) = builder()? else {
        let absent = format!(
            "no image: none of {} works here, nor is one named by CONTAINER",
            BUILDERS.join(", ")
        );
        return process::did_not_run(&absent, args.require);
    };
    let version = versions::version(&workspace)?;
    let (target, platform) = target(&dist::host(&workspace.root)?)?;
    if !dist::is_installed(&target)? {
        bail!("Rust cannot build for {target} yet: rustup target add {target}");
    }
    let binary = dist::checker(&workspace, &target, &version)?;
    let folder = workspace.target.join("image");
    files::copy(&binary, &folder.join(format!("quorate-{platform}")))?;
    files::copy(&workspace.root.join("LICENSE"), &folder.join("LICENSE"))?;

    let tag = args.tag.clone().unwrap_or(format!("quorate:{version}"));
    let buildah = builder.file_stem().is_some_and(|name| name == "buildah");
    let mut command = Command::new(&builder);
    command
        .arg("build")
        .args(buildah.then_some("--layers=false"));
    command.args(["--build-arg", &format!("TARGETARCH={platform}")]);
    command.args(["--tag", &tag, "--file"]);
    command.args([workspace.root.join("Containerfile"), folder]);
    process::run(
        &mut command,
        &format!("{} built no image", builder.display()),
    )?;
    let image = Image {
        builder: &builder,
        buildah,
        tag: &tag,
    };
    // The output counts, too, because a container that does not even start also has an exit code.
    for (file, code, word) in [(BROKEN, 1, " errors"), (SOUND, 0, "1 file")] {
        let (found, said) = image.check(&fs::read(workspace.root.join(file))?)?;
        let summary = said.lines().find(|line| line.contains(word));
        let Some(summary) = summary.filter(|_| found == Some(code)) else {
            bail!(
                "{file}: the checker in {tag} must end with {code}, and ended with {found:?}, saying:\n{said}"
            );
        };
        println!("  {file}: ended with {code}, as it must: {summary}");
    }
    println!("{tag} is there");
    Ok(())
}

/// Returns the program that builds images. The client of Docker may be there without its engine.
fn builder() -> Result<Option<PathBuf>> {
    for name in BUILDERS {
        if let Some(found) = process::find("CONTAINER", name)?
            && process::said(Command::new(&found).arg("info")).is_ok()
        {
            return Ok(Some(found));
        }
    }
    Ok(None)
}

/// Returns the target of the checker in the image, as Rust and as containers name it.
fn target(host: &str) -> Result<(String, &'static str)> {
    let arch = host.split('-').next().unwrap_or_default();
    let platform = match arch {
        "x86_64" => "amd64",
        "aarch64" => "arm64",
        _ => bail!("there is no image for {host}"),
    };
    Ok((format!("{arch}-unknown-linux-musl"), platform))
}

struct Image<'a> {
    builder: &'a Path,
    buildah: bool,
    tag: &'a str,
}

impl Image<'_> {
    /// Runs `check -` for a manifest, in a container without a network. Returns the exit code and the output.
    fn check(&self, manifest: &[u8]) -> Result<(Option<i32>, String)> {
        let mut run = Command::new(self.builder);
        if !self.buildah {
            run.args(["run", "--rm", "--interactive", "--network=none"]);
            run.args(["--read-only", self.tag, "check", "-"]);
            return fed(run, manifest);
        }
        let container = process::said(Command::new(self.builder).args(["from", self.tag]))?;
        // With this isolation, buildah also works on machines that allow no containers.
        run.args(["run", "--isolation=chroot", &container]);
        run.args(["--", "/quorate", "check", "-"]);
        let code = fed(run, manifest);
        // The result of the check matters more than a container that is not removed.
        drop(Command::new(self.builder).args(["rm", &container]).output());
        code
    }
}

/// Runs a program with this input. Returns its exit code and its output.
fn fed(mut command: Command, input: &[u8]) -> Result<(Option<i32>, String)> {
    let mut child = command
        .stdin(Stdio::piped())
        .stdout(Stdio::piped())
        .spawn()
        .context("cannot start the container")?;
    // The checker reads all input before it writes, so this cannot block. If it ends early, its exit code says more
    // than the broken pipe.
    let stdin = child.stdin.take().context("nothing can be written");
    let written = stdin?.write_all(input);
    let output = child.wait_with_output()?;
    if output.status.success() {
        written?;
    }
    let text = String::from_utf8_lossy(&output.stdout).into_owned();
    Ok((output.status.code(), text))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_image_is_for_linux_on_this_kind_of_machine() {
        assert_eq!(
            target("aarch64-apple-darwin").unwrap(),
            ("aarch64-unknown-linux-musl".to_owned(), "arm64")
        );
        assert_eq!(
            target("x86_64-unknown-linux-gnu").unwrap(),
            ("x86_64-unknown-linux-musl".to_owned(), "amd64")
        );
        assert!(target("riscv64gc-unknown-linux-gnu").is_err());
    }
}
