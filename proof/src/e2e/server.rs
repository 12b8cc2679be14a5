//! Runs the real policy-server, with its own certificate.

use std::fs::{self, File};
use std::path::{Path, PathBuf};
use std::process::Stdio;
use std::time::{Duration, Instant};

use anyhow::{Context, Result, bail};
use base64::Engine as _;
use base64::engine::general_purpose::STANDARD;
use serde_json::{Map, Value, json};
use tempfile::TempDir;
use tokio::process::{Child, Command};
use tokio::time::sleep;

use super::hooks::{self, Endpoint};
use crate::api::{Api, Call};
use crate::plane::{Plane, free_ports, kubeconfig_of, namespace};
use crate::programs::Programs;

/// The account with the policies' role. The server uses it to look up objects.
const ACCOUNT: &str = "system:serviceaccount:kubewarden:policy-server";
/// The time limit for the start. The server first compiles each module.
const START_LIMIT: Duration = Duration::from_mins(10);

/// The file in the server's folder that trusts no signer. Without one, the server and kwctl ask Sigstore on the internet.
pub const TRUST_CONFIG: &str = "sigstore-trust.json";

pub struct Server {
    program: PathBuf,
    folder: TempDir,
    /// The entries of policies.yml.
    entries: Map<String, Value>,
    pub endpoint: Endpoint,
    running: Option<Child>,
}

impl Server {
    /// Prepares a server without policies.
    pub fn new(programs: &Programs, plane: &Plane) -> Result<Self> {
        let folder = tempfile::Builder::new()
            .prefix("quorate-server-")
            .tempdir()
            .context("a folder for the server")?;
        let made = rcgen::generate_simple_self_signed(["127.0.0.1".to_owned()])
            .context("a certificate")?;
        let certificate = made.cert.pem();
        fs::write(folder.path().join("cert.pem"), &certificate)?;
        fs::write(
            folder.path().join("key.pem"),
            made.signing_key.serialize_pem(),
        )?;
        let mut kubeconfig: Value = serde_json::from_slice(&fs::read(&plane.kubeconfig)?)?;
        kubeconfig["users"][0]["user"]["as"] = ACCOUNT.into();
        fs::write(folder.path().join("kubeconfig"), kubeconfig.to_string())?;
        // The server does not start without a certificate authority. Its own certificate has signed nothing.
        let chain = json!({ "certificates": [{ "rawBytes": STANDARD.encode(made.cert.der()) }] });
        let trust =
            json!({ "trustedRoot": { "certificateAuthorities": [{ "certChain": chain }] } });
        fs::write(folder.path().join(TRUST_CONFIG), trust.to_string())?;
        let [port] = free_ports()?;
        let endpoint = Endpoint {
            port,
            certificate: STANDARD.encode(certificate),
        };
        let program = programs.path("policy-server").to_owned();
        Ok(Self {
            program,
            folder,
            entries: Map::new(),
            endpoint,
            running: None,
        })
    }

    /// Adds the policy of this ClusterAdmissionPolicy, as Kubewarden's controller would.
    pub fn add(&mut self, policy: &str, resource: &Value) {
        let module = format!("file://{}", hooks::module_file(policy).display());
        self.entries
            .insert(hooks::id(resource), hooks::entry(resource, &module));
    }

    /// Changes the entry of a policy.
    pub fn change(&mut self, id: &str, change: impl FnOnce(&mut Value)) {
        if let Some(entry) = self.entries.get_mut(id) {
            change(entry);
        }
    }

    /// Starts the server, and waits until it is ready.
    pub async fn start(&mut self) -> Result<()> {
        eprintln!(
            "== starting policy-server with {} policies",
            self.entries.len()
        );
        fs::write(
            self.folder.path().join("policies.yml"),
            Value::Object(self.entries.clone()).to_string(),
        )?;
        let [probe] = free_ports()?;
        let arguments = format!(
            "--policies policies.yml --policies-download-dir . --sigstore-trust-config {TRUST_CONFIG} --addr 127.0.0.1 --port {} \
             --readiness-probe-port {probe} --cert-file cert.pem --key-file key.pem --workers 2 --log-level warn",
            self.endpoint.port
        );
        let log = File::create(self.folder.path().join("log"))?;
        let mut command = Command::new(&self.program);
        command
            .args(arguments.split(' '))
            .current_dir(self.folder.path())
            .env("HOME", self.folder.path());
        command
            .env("KUBECONFIG", self.kubeconfig())
            .env("NO_COLOR", "true");
        // With more threads, the server's HTTP client can send a request on a connection that still carries a watch. The
        // answer then comes only when the watch ends.
        command.env("TOKIO_WORKER_THREADS", "1");
        command
            .stdin(Stdio::null())
            .stdout(log.try_clone()?)
            .stderr(log)
            .process_group(0)
            .kill_on_drop(true);
        let child = self
            .running
            .insert(command.spawn().context("policy-server cannot be started")?);

        let file = self.folder.path().join("probe");
        fs::write(&file, kubeconfig_of("http", probe, ""))?;
        let (api, began) = (Api::connect(&file).await?, Instant::now());
        loop {
            let call = Call {
                method: "GET",
                path: "/readiness",
                ..Call::default()
            };
            if api.ask(&call).await.is_ok_and(|answer| answer.is_done()) {
                return Ok(());
            }
            let ended = child.try_wait()?;
            if ended.is_some() || began.elapsed() > START_LIMIT {
                let log = fs::read_to_string(self.folder.path().join("log"))?;
                bail!("policy-server is not ready ({ended:?}):\n{log}");
            }
            sleep(Duration::from_millis(50)).await;
        }
    }

    /// Returns the most memory that the server has used, such as `61000 kB`. Only Linux says it.
    pub fn peak_memory(&self) -> Option<String> {
        let process = self.running.as_ref()?.id()?;
        let status = fs::read_to_string(format!("/proc/{process}/status")).ok()?;
        let size = status.lines().find_map(|it| it.strip_prefix("VmHWM:"))?;
        Some(size.trim().to_owned())
    }

    /// Ends the server. [`Server::start`] starts it again.
    pub async fn stop(&mut self) -> Result<()> {
        if let Some(mut child) = self.running.take() {
            child.kill().await?;
        }
        Ok(())
    }

    /// Returns the kubeconfig that the server uses for look-ups.
    pub fn kubeconfig(&self) -> PathBuf {
        self.folder.path().join("kubeconfig")
    }

    pub fn folder(&self) -> &Path {
        self.folder.path()
    }
}

/// Creates the role of deploy/manifests, and its binding to the server's account.
pub async fn grant(plane: &Plane) -> Result<()> {
    plane
        .api
        .create(&namespace(hooks::HOME, &json!({})))
        .await?;
    for object in hooks::documents("deploy/manifests/look-ups.yaml")? {
        plane.api.create(&object).await?;
    }
    Ok(())
}
