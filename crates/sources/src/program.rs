//! Runs a program that renders manifests: without connections, and with limits on its time and output.

pub(crate) mod cleanup;
pub(crate) mod network;
pub(crate) mod secrets;

use std::ffi::{OsStr, OsString};
use std::fs::{self, File};
use std::io;
use std::path::{Path, PathBuf};
use std::process::{Child, Command, ExitStatus, Stdio};
use std::thread::sleep;
use std::time::{Duration, Instant};

use crate::program::cleanup::{kill_group, running};
use crate::program::secrets::Secrets;

/// The time that a program may take.
const TIME: Duration = Duration::from_secs(30);

/// The beginning of the error of a program that exceeds that time.
pub const TOO_SLOW: &str = "it takes more than";

/// The most bytes that a program may write.
const SIZE: u64 = 64 << 20;

/// The most characters of a program's error that a report shows.
const SHOWN: usize = 300;

/// Returns the file of the program on `PATH`. Relative folders do not count: they could lie among the manifests.
pub(crate) fn on_path(name: &str) -> Option<PathBuf> {
    let file = format!("{name}{}", std::env::consts::EXE_SUFFIX);
    let folders = std::env::var_os("PATH")?;
    let mut files = std::env::split_paths(&folders)
        .filter(|folder| folder.is_absolute())
        .map(|folder| folder.join(&file));
    files.find(|file| file.is_file())
}

/// Returns the program that builds kustomizations, and its command for this.
pub(crate) fn kustomize() -> Option<(PathBuf, &'static str)> {
    let kubectl = || Some((on_path("kubectl")?, "kustomize"));
    on_path("kustomize")
        .map(|program| (program, "build"))
        .or_else(kubectl)
}

/// Runs the program and returns its standard output. Everything that it writes goes to `scratch`, an empty folder.
///
/// # Errors
/// The first line of the program's error without `secrets`, or the limit that it exceeded.
pub(crate) fn run(
    program: &Path,
    arguments: &[OsString],
    scratch: &Path,
    secrets: &dyn Fn() -> Secrets,
) -> Result<Vec<u8>, String> {
    let cannot_run = |error: io::Error| format!("it cannot be run: {error}");
    let (output, errors) = (scratch.join("output"), scratch.join("errors"));
    let mut command = Command::new(program);
    command.args(arguments).stdin(Stdio::null());
    command
        .stdout(File::create(&output).map_err(cannot_run)?)
        .stderr(File::create(&errors).map_err(cannot_run)?);
    isolate(&mut command, scratch);
    let mut child = {
        let mut running = running();
        let child = network::spawn(&mut command).map_err(cannot_run)?;
        running.insert(child.id());
        child
    };
    let status = wait(&mut child, &output).inspect_err(|_| stop(&mut child));
    running().remove(&child.id());

    let status = status?;
    if status.success() {
        return fs::read(&output).map_err(cannot_run);
    }
    let errors = fs::read(&errors).map_err(cannot_run)?;
    let errors = without_scratch(&String::from_utf8_lossy(&errors));
    Err(reason(&secrets().remove_from(&errors)).unwrap_or_else(|| format!("it ends with {status}")))
}

/// Returns an error without the random names of temporary folders, so that each run gives the same report.
fn without_scratch(errors: &str) -> String {
    let prefix = tempfile::env::temp_dir().join(".tmp");
    let prefix = prefix.to_string_lossy();
    let mut parts = errors.split(&*prefix);
    let first = parts.next().unwrap_or_default().to_owned();
    parts.fold(first, |all, part| {
        all + part.trim_start_matches(char::is_alphanumeric)
    })
}

/// Takes from the program what it could connect to: clusters, repositories of charts, plugins, proxies and git.
///
/// `HOME` and `PATH` remain, because version managers need them to find the program itself.
fn isolate(command: &mut Command, scratch: &Path) {
    for (name, _) in std::env::vars_os() {
        if name.to_string_lossy().starts_with("HELM_") {
            command.env_remove(name);
        }
    }
    let nothing = scratch.join("nothing");
    for name in [
        "KUBECONFIG",
        "KUSTOMIZE_PLUGIN_HOME",
        "HELM_CACHE_HOME",
        "HELM_CONFIG_HOME",
        "HELM_DATA_HOME",
        "HELM_PLUGINS",
        "HELM_REGISTRY_CONFIG",
        "HELM_REPOSITORY_CACHE",
        "HELM_REPOSITORY_CONFIG",
    ] {
        command.env(name, &nothing);
    }
    // The discard port: nothing answers there.
    for name in ["HTTP_PROXY", "HTTPS_PROXY", "http_proxy", "https_proxy"] {
        command.env(name, "http://127.0.0.1:9");
    }
    // These programs are written in Go. They end soon, so a larger heap costs less than to tidy it up.
    command.env("GOGC", "400");
    command
        .env("KUBERC", "off")
        .env("GIT_ALLOW_PROTOCOL", "none")
        .env_remove("NO_PROXY")
        .env_remove("no_proxy");
    #[cfg(unix)]
    std::os::unix::process::CommandExt::process_group(command, 0);
}

/// Waits for the end of the program.
fn wait(child: &mut Child, output: &Path) -> Result<ExitStatus, String> {
    let started = Instant::now();
    loop {
        let status = child.try_wait().map_err(|error| error.to_string())?;
        if fs::metadata(output).is_ok_and(|metadata| metadata.len() > SIZE) {
            return Err(format!("it writes more than {} MiB", SIZE >> 20));
        }
        if let Some(status) = status {
            return Ok(status);
        }
        if started.elapsed() > TIME {
            return Err(format!("{TOO_SLOW} {} seconds", TIME.as_secs()));
        }
        sleep(Duration::from_millis(5));
    }
}

/// Ends the program, and on Unix also the programs that it started.
fn stop(child: &mut Child) {
    kill_group(child.id());
    // It may have ended by itself.
    let _ = child.kill();
    let _ = child.wait();
}

/// Returns the first line that names an error, without warnings and the words that all errors begin with.
fn reason(errors: &str) -> Option<String> {
    let is_error =
        |line: &&str| line.to_ascii_lowercase().starts_with("error") || line.contains("err=\"");
    let lines = || {
        errors
            .lines()
            .map(str::trim)
            .filter(|line| !line.is_empty() && !line.starts_with('#'))
    };
    // kubectl writes long errors in the lines below.
    let below = lines().skip_while(|line| !line.ends_with("err=<")).nth(1);
    let line = below
        .or_else(|| lines().find(is_error))
        .or_else(|| lines().next())?;
    // Helm lists the values that do not fit a schema in the next lines.
    let list = lines()
        .skip_while(|other| *other != line)
        .collect::<Vec<_>>()
        .join(" ");
    // Helm 4 writes the place of an error in a template, and below it the calls that lead to the cause.
    let below = errors
        .lines()
        .skip_while(|other| other.trim() != line)
        .skip(1);
    let calls = below.take_while(|other| !other.trim().is_empty());
    let cause = calls.filter(|other| other.starts_with("  ")).last();
    let with_cause = cause.map(|cause| format!("{line}: {}", cause.trim()));
    let line = if line.ends_with(':') {
        &list
    } else {
        with_cause.as_deref().unwrap_or(line)
    };
    // kubectl writes some errors as log entries.
    let text = line
        .split_once("err=\"")
        .map_or(line, |(_, text)| text.trim_end_matches('"'));
    let text = text
        .strip_prefix("Error: ")
        .or_else(|| text.strip_prefix("error: "))
        .unwrap_or(text);
    // kustomize repeats the path of each base before the error itself.
    let text = without_frame(text, "recursed accumulation of path '").unwrap_or(text);
    let text = without_frame(text, "couldn't make target for path '").unwrap_or(text);
    Some(shortened(text))
}

/// Returns the beginning and the end of a long error. The place comes first, and the cause last.
fn shortened(text: &str) -> String {
    let letters: Vec<char> = text.chars().collect();
    if letters.len() <= SHOWN {
        return text.to_owned();
    }
    let ends = [&letters[..SHOWN / 2], &letters[letters.len() - SHOWN / 2..]];
    ends.map(String::from_iter).join(" ... ")
}

/// Returns the text behind the last path that `frame` introduces.
fn without_frame<'a>(text: &'a str, frame: &str) -> Option<&'a str> {
    Some(text.rsplit_once(frame)?.1.split_once("': ")?.1)
}

/// Returns the arguments as the program gets them.
pub(crate) fn arguments(texts: &[&dyn AsRef<OsStr>]) -> Vec<OsString> {
    texts.iter().map(|text| text.as_ref().to_owned()).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_reason_is_the_first_error_without_its_frame() {
        let told = |errors: &str| reason(errors).unwrap();
        assert_eq!(
            told("# Warning: 'bases' is deprecated.\nError: no such chart\nmore"),
            "no such chart"
        );
        assert_eq!(
            told("E1217 21:23:32 run.go:72] \"command failed\" err=\"no matches for Id x\"\n"),
            "no matches for Id x"
        );
        assert_eq!(
            told(
                "E1223 00:21:02.021649   14138 run.go:72] \"command failed\" err=<\n\tno such file\n >\n"
            ),
            "no such file"
        );
        assert_eq!(
            told(
                "Error: accumulating resources: accumulation err='from '../a': must be a file': recursed accumulation of path '/a': no matches for Id x"
            ),
            "no matches for Id x"
        );
        assert_eq!(
            told(
                "Error: accumulation err='from '../a': must be a file': couldn't make target for path '/a': invalid Kustomization"
            ),
            "invalid Kustomization"
        );
        assert_eq!(
            told("Error: values do not fit:\nzk:\n- replicas: got string\n"),
            "values do not fit: zk: - replicas: got string"
        );
        assert_eq!(
            told(
                "Error: zk/a.yaml:1:13\n  executing \"a\" at <.b>:\n    nil pointer\n\nUse --debug"
            ),
            "zk/a.yaml:1:13: nil pointer"
        );
        let long = told(&format!(
            "Error: a.yaml:1: {}nil pointer",
            "error calling tpl: ".repeat(99)
        ));
        assert!(
            long.starts_with("a.yaml:1: ")
                && long.ends_with("nil pointer")
                && long.len() < 2 * SHOWN
        );
        assert_eq!(reason("\n# Warning\n"), None);
    }

    #[cfg(unix)]
    #[test]
    fn a_program_gives_its_output_or_its_error() {
        let run = |script: &str| {
            let (scratch, arguments) = (tempfile::tempdir().unwrap(), arguments(&[&"-c", &script]));
            run(
                "/bin/sh".as_ref(),
                &arguments,
                scratch.path(),
                &Secrets::default,
            )
        };
        assert_eq!(run("echo a; echo warning >&2").unwrap(), b"a\n");
        assert_eq!(run("echo 'error: no' >&2; exit 1").unwrap_err(), "no");
        assert!(run("exit 3").unwrap_err().contains('3'));
        assert!(
            run("test -e \"$KUBECONFIG\" || test -e \"$HELM_REPOSITORY_CONFIG\"").is_err(),
            "there is no configuration"
        );
        let started = Instant::now();
        assert_eq!(run("yes & yes").unwrap_err(), "it writes more than 64 MiB");
        assert!(started.elapsed() < TIME, "it is stopped early");
    }
}
