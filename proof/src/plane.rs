//! Runs a Kubernetes control plane with simulated nodes.
//!
//! etcd, kube-apiserver, kube-controller-manager and kube-scheduler are the real programs. kwok simulates the kubelets:
//! a bound pod is ready at once, and nothing runs in it. All of them listen on loopback.

use std::fs::{self, File};
use std::net::{Ipv4Addr, TcpListener};
use std::path::PathBuf;
use std::process::Stdio;
use std::thread;
use std::time::{Duration, Instant};

use anyhow::{Context, Error, Result, bail};
use futures::future::select_all;
use serde_json::{Value, json};
use tempfile::TempDir;
use tokio::process::{Child, Command};
use tokio::time::sleep;

use crate::api::{Api, Refusal};
use crate::programs::Programs;

const VARIABLE: &str = "QUORATE_CLUSTER_BIN";
/// The programs of a control plane, for [`Programs::find`]. They were tested with Kubernetes 1.36 and kwok 0.8.
pub const PROGRAMS: [(&str, &str); 5] = [
    ("etcd", VARIABLE),
    ("kube-apiserver", VARIABLE),
    ("kube-controller-manager", VARIABLE),
    ("kube-scheduler", VARIABLE),
    ("kwok", VARIABLE),
];

/// The time limit for events that must happen, even on a busy machine.
pub const LIMIT: Duration = Duration::from_mins(3);

/// A running control plane, and the way to reach it.
pub struct Plane {
    pub api: Api,
    pub kubeconfig: PathBuf,
}

/// Runs `work` with its own control plane, and fails at once if one of the plane's programs ends. `more` has additional
/// arguments, each with its program.
pub async fn with_plane<T>(
    programs: &Programs,
    more: &[(&str, &str)],
    work: impl AsyncFnOnce(&Plane) -> Result<T>,
) -> Result<T> {
    eprintln!("== starting a control plane");
    let folder = tempfile::Builder::new()
        .prefix("quorate-plane-")
        .tempdir()
        .context("a folder for the data")?;
    let kubeconfig = folder.path().join("kubeconfig");
    let [serving, client, peer, manager, scheduler, kwok] = free_ports()?;
    let key = rcgen::KeyPair::generate().context("a key for service accounts")?;
    let token: String = std::iter::repeat_with(fastrand::alphanumeric)
        .take(32)
        .collect();
    for (name, text) in [
        ("sa.key", key.serialize_pem()),
        ("sa.pub", key.public_key_pem()),
        (
            "tokens.csv",
            format!("{token},admin,admin,system:masters\n"),
        ),
        ("stages.yaml", include_str!("stages.yaml").to_owned()),
        ("kubeconfig", kubeconfig_of("https", serving, &token)),
    ] {
        fs::write(folder.path().join(name), text)?;
    }
    let plane = Plane {
        api: Api::connect(&kubeconfig).await?,
        kubeconfig,
    };
    let mut processes = Processes {
        children: Vec::new(),
        folder,
    };
    let more = |program: &str| {
        more.iter()
            .filter(|(of, _)| *of == program)
            .map(|(_, argument)| *argument)
            .collect::<Vec<_>>()
            .join(" ")
    };
    let (store, peers) = (
        format!("http://127.0.0.1:{client}"),
        format!("http://127.0.0.1:{peer}"),
    );
    let etcd = format!(
        "--data-dir=etcd --unsafe-no-fsync=true --listen-client-urls={store} --advertise-client-urls={store} \
         --listen-peer-urls={peers} --initial-advertise-peer-urls={peers} --initial-cluster=default={peers}"
    );
    // A new node is ready at once: without `TaintNodesByCondition`, it needs no controller for this. No watch ends
    // before the plane does.
    let api_server = format!(
        "--etcd-servers={store} --secure-port={serving} --bind-address=127.0.0.1 --cert-dir=certs \
         --service-account-key-file=sa.pub --service-account-signing-key-file=sa.key \
         --service-account-issuer=https://kubernetes.default.svc --token-auth-file=tokens.csv --authorization-mode=RBAC \
         --service-cluster-ip-range=10.0.0.0/16 --allow-privileged=true \
         --disable-admission-plugins=ServiceAccount,TaintNodesByCondition --enable-priority-and-fairness=false \
         --max-requests-inflight=4000 --max-mutating-requests-inflight=2000 --min-request-timeout=86400 {FEATURES} {}",
        more("kube-apiserver")
    );
    let of_client = "--kubeconfig=kubeconfig --authentication-kubeconfig=kubeconfig --authorization-kubeconfig=kubeconfig \
                     --bind-address=127.0.0.1 --leader-elect=false --kube-api-qps=2000 --kube-api-burst=4000";
    // A simulated node reports only once that it is ready.
    let manager = format!(
        "{of_client} --secure-port={manager} --service-account-private-key-file=sa.key --use-service-account-credentials=true \
         --concurrent-statefulset-syncs=20 --node-monitor-grace-period=24h {FEATURES} {}",
        more("kube-controller-manager")
    );
    let scheduler = format!("{of_client} --secure-port={scheduler}");
    let kwok = format!(
        "--kubeconfig=kubeconfig --manage-all-nodes=true --server-address=127.0.0.1:{kwok} --config=stages.yaml"
    );
    processes.start(programs, "etcd", &etcd)?;
    processes.start(programs, "kube-apiserver", &api_server)?;
    processes.during(answers(&plane.api, "/readyz")).await?;
    processes.start(programs, "kube-controller-manager", &manager)?;
    processes.start(programs, "kube-scheduler", &scheduler)?;
    processes.start(programs, "kwok", &kwok)?;
    // One of the controllers creates this object.
    processes
        .during(answers(
            &plane.api,
            "/api/v1/namespaces/default/configmaps/kube-root-ca.crt",
        ))
        .await?;
    processes.during(work(&plane)).await
}

/// Features that not every version has by default. Without the first, a set is updated one by one, whatever its `maxUnavailable` is.
/// Without the second, the API server drops the `restartPolicy` of a container.
const FEATURES: &str = "--feature-gates=MaxUnavailableStatefulSet=true,ContainerRestartRules=true";

/// Waits until the server answers a GET of the path with an object.
async fn answers(api: &Api, path: &str) -> Result<()> {
    let began = Instant::now();
    loop {
        match api.get(path).await {
            Ok(_) => return Ok(()),
            Err(refusal) if began.elapsed() > LIMIT => bail!("{path}: {refusal}"),
            Err(_) => sleep(Duration::from_millis(100)).await,
        }
    }
}

/// The programs that run, with the folder that they write into.
struct Processes {
    children: Vec<(&'static str, Child)>,
    folder: TempDir,
}

impl Processes {
    fn start(&mut self, programs: &Programs, name: &'static str, arguments: &str) -> Result<()> {
        let log = File::create(self.log(name))?;
        let mut command = Command::new(programs.path(name));
        command
            .args(arguments.split_whitespace())
            .current_dir(self.folder.path())
            .stdin(Stdio::null())
            .stdout(log.try_clone()?)
            .stderr(log);
        // The programs get an interrupt from the keyboard only through us. More memory saves time for garbage
        // collection.
        command.process_group(0).env("GOGC", "400");
        self.children.push((
            name,
            command
                .spawn()
                .with_context(|| format!("{name} cannot be started"))?,
        ));
        Ok(())
    }

    fn log(&self, name: &str) -> PathBuf {
        self.folder.path().join(format!("{name}.log"))
    }

    /// Does the work, unless one of the programs ends meanwhile.
    async fn during<T>(&mut self, work: impl Future<Output = Result<T>>) -> Result<T> {
        tokio::select! {
            done = work => done,
            why = self.ended() => Err(why),
        }
    }

    /// Waits until one of the programs ends, and returns the end of its log.
    async fn ended(&mut self) -> Error {
        let ends = self
            .children
            .iter_mut()
            .map(|(_, child)| Box::pin(child.wait()));
        let (status, index, _) = select_all(ends).await;
        let name = self.children[index].0;
        let log = fs::read_to_string(self.log(name)).unwrap_or_default();
        let lines: Vec<&str> = log.lines().collect();
        let last = lines[lines.len().saturating_sub(8)..].join("\n  ");
        Error::msg(format!("{name} ended ({status:?}):\n  {last}"))
    }
}

impl Drop for Processes {
    /// Ends the programs before their folder is removed.
    fn drop(&mut self) {
        for (_, child) in self.children.iter_mut().rev() {
            drop(child.start_kill());
        }
        while self
            .children
            .iter_mut()
            .any(|(_, child)| matches!(child.try_wait(), Ok(None)))
        {
            thread::sleep(Duration::from_millis(10));
        }
    }
}

/// Returns a kubeconfig for a server on loopback, which may have a self-signed certificate.
pub fn kubeconfig_of(scheme: &str, port: u16, token: &str) -> String {
    let cluster = json!({ "server": format!("{scheme}://127.0.0.1:{port}"), "insecure-skip-tls-verify": true });
    json!({
        "apiVersion": "v1", "kind": "Config", "current-context": "proof",
        "clusters": [{ "name": "proof", "cluster": cluster }],
        "users": [{ "name": "admin", "user": { "token": token } }],
        "contexts": [{ "name": "proof", "context": { "cluster": "proof", "user": "admin" } }],
    })
    .to_string()
}

pub fn namespace(name: &str, labels: &Value) -> Value {
    json!({ "apiVersion": "v1", "kind": "Namespace", "metadata": { "name": name, "labels": labels } })
}

/// Returns a node with room for everything, as its kubelet and the node controller would leave it.
pub fn node(name: &str, labels: &Value) -> Value {
    let room = json!({ "cpu": "1k", "memory": "1Ti", "pods": "1k" });
    let mut node = json!({
        "apiVersion": "v1", "kind": "Node",
        "metadata": { "name": name, "labels": {
            "kubernetes.io/hostname": name, "kubernetes.io/os": "linux", "beta.kubernetes.io/os": "linux",
        } },
        "status": {
            "allocatable": room, "capacity": room,
            "conditions": [{ "type": "Ready", "status": "True", "reason": "KubeletReady" }],
        },
    });
    if labels.is_object() {
        json_patch::merge(&mut node["metadata"]["labels"], labels);
    }
    node
}

/// Returns ports that are free now. All are taken at once, so that they differ.
pub fn free_ports<const N: usize>() -> Result<[u16; N]> {
    let taken = std::array::from_fn::<_, N, _>(|_| TcpListener::bind((Ipv4Addr::LOCALHOST, 0)));
    let mut ports = [0; N];
    for (port, listener) in ports.iter_mut().zip(taken) {
        *port = listener
            .context("no free port on loopback")?
            .local_addr()?
            .port();
    }
    Ok(ports)
}

/// Creates an object, unless one with its name exists.
pub async fn ensure(api: &Api, object: &Value) -> Result<(), Refusal> {
    match api.create(object).await {
        Err(refusal) if refusal.reason != "AlreadyExists" => Err(refusal),
        _ => Ok(()),
    }
}
