//! Finds other programs, and runs them for a limited time.

use std::fmt;
use std::fs::{self, File};
use std::io::{Read, Write};
use std::net::{Ipv4Addr, TcpListener, TcpStream};
use std::path::{Path, PathBuf};
use std::process::{Child, Command, ExitStatus, Stdio};
use std::thread;
use std::time::{Duration, Instant};

use anyhow::{Context, Result, bail, ensure};

/// The interval between two looks at a program: whether it has ended, or answers.
const TICK: Duration = Duration::from_millis(20);

/// The time limit for one answer.
const ANSWER_LIMIT: Duration = Duration::from_mins(1);

/// Returns the program that the variable names, or the one on `PATH`. A variable that names no file is an error.
pub(crate) fn find(variable: &str, name: &str) -> Result<Option<PathBuf>> {
    if let Some(named) = std::env::var_os(variable).filter(|value| !value.is_empty()) {
        let named = fs::canonicalize(&named).with_context(|| {
            format!("{variable} names {}, which cannot be read", named.display())
        })?;
        return Ok(Some(named));
    }
    let path = std::env::var_os("PATH").unwrap_or_default();
    Ok(on_path(std::env::split_paths(&path), name))
}

fn on_path(folders: impl Iterator<Item = PathBuf>, name: &str) -> Option<PathBuf> {
    let file = format!("{name}{}", std::env::consts::EXE_SUFFIX);
    // The programs are started in another folder.
    folders
        .filter_map(|folder| fs::canonicalize(folder.join(&file)).ok())
        .find(|path| path.is_file())
}

/// Ends a task whose program is absent. This is only an error if the program is required.
pub(crate) fn did_not_run(absent: &str, is_required: bool) -> Result<()> {
    ensure!(!is_required, "{absent}");
    println!("DID NOT RUN: {absent}");
    Ok(())
}

/// Runs a program that writes to the terminal. `failure` is the error if it does not succeed.
pub(crate) fn run(command: &mut Command, failure: &str) -> Result<()> {
    let status = command.status().with_context(|| cannot_start(command))?;
    ensure!(status.success(), "{failure}");
    Ok(())
}

/// Returns the output of a program that must succeed, without the last line break.
pub(crate) fn said(command: &mut Command) -> Result<String> {
    let output = command.output().with_context(|| cannot_start(command))?;
    let errors = String::from_utf8_lossy(&output.stderr);
    ensure!(output.status.success(), "{command:?} failed: {errors}");
    Ok(String::from_utf8(output.stdout)?.trim_end().to_owned())
}

fn cannot_start(command: &Command) -> String {
    format!("cannot start {}", command.get_program().display())
}

/// The output of a program that has ended.
pub(crate) struct Output {
    pub(crate) success: bool,
    pub(crate) stdout: String,
    pub(crate) stderr: String,
}

impl fmt::Display for Output {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(out, "{}{}", self.stdout, self.stderr)
    }
}

/// Runs the command to its end, at most for `limit`. Its output goes through files in `folder`.
pub(crate) fn output(mut command: Command, folder: &Path, limit: Duration) -> Result<Output> {
    // A pipe could fill up, because nothing reads it before the program ends.
    let (stdout, stderr) = (folder.join("stdout"), folder.join("stderr"));
    command
        .stdin(Stdio::null())
        .stdout(create(&stdout)?)
        .stderr(create(&stderr)?);
    let status = Running::spawn(command)?.wait(limit)?;
    let text = |file: &Path| -> Result<String> {
        Ok(String::from_utf8_lossy(&fs::read(file)?).into_owned())
    };
    Ok(Output {
        success: status.success(),
        stdout: text(&stdout)?,
        stderr: text(&stderr)?,
    })
}

fn create(file: &Path) -> Result<File> {
    File::create(file).with_context(|| format!("cannot write {}", file.display()))
}

/// A running program. It is killed when this value is dropped.
pub(crate) struct Running {
    child: Child,
    name: String,
    log: Option<PathBuf>,
}

impl Running {
    fn spawn(mut command: Command) -> Result<Self> {
        let name = command.get_program().display().to_string();
        let child = command.spawn().with_context(|| cannot_start(&command))?;
        Ok(Self {
            child,
            name,
            log: None,
        })
    }

    /// Starts a program, with its output in the file `log`.
    pub(crate) fn start(mut command: Command, log: &Path) -> Result<Self> {
        let file = create(log)?;
        command
            .stdin(Stdio::null())
            .stdout(file.try_clone()?)
            .stderr(file);
        let mut running = Self::spawn(command)?;
        running.log = Some(log.to_owned());
        Ok(running)
    }

    fn wait(&mut self, limit: Duration) -> Result<ExitStatus> {
        let start = Instant::now();
        loop {
            if let Some(status) = self.child.try_wait()? {
                return Ok(status);
            }
            if start.elapsed() > limit {
                bail!("{} did not end in {} s", self.name, limit.as_secs());
            }
            thread::sleep(TICK);
        }
    }

    /// Waits until the port answers 200 to a GET of the path.
    pub(crate) fn wait_until(&mut self, port: u16, path: &str, limit: Duration) -> Result<()> {
        let start = Instant::now();
        loop {
            self.expect_alive()?;
            // An error means that the program does not listen yet.
            if answers(port, path).is_ok_and(|is_ok| is_ok) {
                return Ok(());
            }
            if start.elapsed() > limit {
                let (name, seconds) = (&self.name, limit.as_secs());
                bail!("{name} was not ready in {seconds} s:\n{}", self.said());
            }
            thread::sleep(TICK);
        }
    }

    /// Fails if the program has ended.
    pub(crate) fn expect_alive(&mut self) -> Result<()> {
        match self.child.try_wait()? {
            None => Ok(()),
            Some(status) => bail!("{} ended with {status}:\n{}", self.name, self.said()),
        }
    }

    fn said(&self) -> String {
        self.log
            .as_ref()
            .and_then(|log| fs::read_to_string(log).ok())
            .unwrap_or_default()
    }
}

impl Drop for Running {
    fn drop(&mut self) {
        // Both fail if the program has already ended.
        drop(self.child.kill());
        drop(self.child.wait());
    }
}

/// Returns a port that is free now.
pub(crate) fn free_port() -> Result<u16> {
    Ok(TcpListener::bind((Ipv4Addr::LOCALHOST, 0))
        .context("cannot listen on loopback")?
        .local_addr()?
        .port())
}

/// Returns whether the port answers 200 to a GET of the path.
fn answers(port: u16, path: &str) -> Result<bool> {
    let mut stream = TcpStream::connect((Ipv4Addr::LOCALHOST, port))?;
    stream.set_read_timeout(Some(ANSWER_LIMIT))?;
    write!(
        stream,
        "GET {path} HTTP/1.0\r\nHost: 127.0.0.1:{port}\r\n\r\n"
    )?;
    let mut answer = String::new();
    stream.read_to_string(&mut answer)?;
    Ok(answer.split(' ').nth(1) == Some("200"))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_program_is_found_by_the_folders_in_turn() {
        let folder = tempfile::tempdir().unwrap();
        let (empty, full) = (folder.path().join("empty"), folder.path().join("full"));
        fs::create_dir_all(&empty).unwrap();
        fs::create_dir_all(full.join("sub")).unwrap();
        let file = full.join(format!("tool{}", std::env::consts::EXE_SUFFIX));
        fs::write(&file, "").unwrap();
        let folders = || [empty.clone(), full.clone()].into_iter();
        assert_eq!(
            on_path(folders(), "tool"),
            Some(fs::canonicalize(&file).unwrap())
        );
        assert_eq!(on_path(folders(), "sub"), None);
        assert_eq!(on_path(folders(), "none"), None);
    }

    #[test]
    #[cfg(unix)]
    fn what_takes_too_long_is_ended() {
        let folder = tempfile::tempdir().unwrap();
        let mut command = Command::new("sleep");
        command.arg("60");
        let start = Instant::now();
        let error = output(command, folder.path(), Duration::from_millis(100))
            .err()
            .unwrap()
            .to_string();
        assert!(error.contains("did not end"), "{error}");
        assert!(start.elapsed() < Duration::from_secs(30));
    }

    #[test]
    #[cfg(unix)]
    fn what_a_program_says_is_kept_apart() {
        let folder = tempfile::tempdir().unwrap();
        let mut command = Command::new("sh");
        command.args(["-c", "echo answer; echo hint >&2; exit 1"]);
        let said = output(command, folder.path(), ANSWER_LIMIT).unwrap();
        assert_eq!(
            (said.success, said.stdout.as_str(), said.stderr.as_str()),
            (false, "answer\n", "hint\n")
        );
    }

    #[test]
    #[cfg(unix)]
    fn a_server_that_ends_is_told_with_what_it_said() {
        let folder = tempfile::tempdir().unwrap();
        let mut command = Command::new("sh");
        command.args(["-c", "echo no policy; exit 3"]);
        let mut running = Running::start(command, &folder.path().join("log")).unwrap();
        let port = free_port().unwrap();
        let error = running
            .wait_until(port, "/", Duration::from_secs(30))
            .unwrap_err()
            .to_string();
        assert!(error.contains("no policy"), "{error}");
    }
}
