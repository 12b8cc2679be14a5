//! Talks to the client of a system: `proof/systems/client.py`, with the functions of `proof/systems/NAME.py`.

use std::io::{BufRead, BufReader, Write};
use std::process::{Child, ChildStdout, Command, Stdio};

use anyhow::{Context, Result};
use serde_json::Value;

use super::image::Image;
use super::pods::Pods;

pub struct Client {
    child: Child,
    answers: BufReader<ChildStdout>,
}

impl Client {
    pub fn start(system: &str, image: &Image, pods: &Pods) -> Result<Self> {
        let mut child = Command::new(&image.bwrap)
            .args(["--dev-bind", "/", "/"])
            .args(pods.resolver())
            .args(["python3", "-B"])
            .arg(corpus::root().join("proof/systems/client.py"))
            .arg(system)
            .args(pods.ordinals().iter().map(|ordinal| pods.host(*ordinal)))
            .stdin(Stdio::piped())
            .stdout(Stdio::piped())
            .spawn()?;
        let answers = BufReader::new(child.stdout.take().context("the client has no output")?);
        Ok(Self { child, answers })
    }

    /// Calls a function, given as a list of its name and its arguments. The inner error is that of the system.
    pub fn call(&mut self, call: &Value) -> Result<Result<Value, String>> {
        let input = self.child.stdin.as_mut();
        writeln!(input.context("the client has no input")?, "{call}")?;

        let mut answer = String::new();
        self.answers.read_line(&mut answer)?;
        serde_json::from_str(&answer).context("the client has ended")
    }
}

impl Drop for Client {
    /// Closes its input, which ends it.
    fn drop(&mut self) {
        drop(self.child.wait());
    }
}
