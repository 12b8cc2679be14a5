//! `bench-data`: writes manifests for measurements. The same arguments always give the same manifests.

use std::num::NonZeroUsize;
use std::path::{Path, PathBuf};

use anyhow::{Result, ensure};
use serde_json::{Value, json};

use crate::files;

/// The number of files for all bundles.
const FILES: usize = 100;

/// Writes bundles of a service, a disruption budget and a set of three voting members.
#[derive(clap::Args)]
pub(crate) struct Args {
    /// The number of bundles
    #[arg(long, value_name = "N")]
    bundles: NonZeroUsize,
    /// The directory to write to; it must be empty, or not exist
    #[arg(long, value_name = "DIR")]
    out: PathBuf,
    /// The number of bundles in each namespace
    #[arg(long, value_name = "N", default_value = "10")]
    per_namespace: NonZeroUsize,
    /// The percentage of broken bundles. In turn, they have four members, no budget, or an anti-affinity that selects
    /// nothing
    #[arg(long, value_name = "PERCENT", default_value_t = 0, value_parser = clap::value_parser!(u8).range(..=100))]
    broken: u8,
}

pub(crate) fn run(args: &Args) -> Result<()> {
    let out = args.out.display();
    ensure!(files::entries(&args.out)?.is_empty(), "{out} is not empty");
    let bundles = Bundles {
        count: args.bundles.get(),
        per_namespace: args.per_namespace.get(),
        broken: usize::from(args.broken),
    };
    let (files, bytes) = bundles.write(&args.out)?;
    println!(
        "{} bundles in {files} files, {bytes} bytes, in {out}",
        args.bundles
    );
    Ok(())
}

/// The bundles to write.
#[derive(Clone, Copy)]
pub(crate) struct Bundles {
    pub(crate) count: usize,
    pub(crate) per_namespace: usize,
    /// The percentage of broken bundles.
    pub(crate) broken: usize,
}

/// The error in a broken bundle.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Flaw {
    EvenMembers,
    NoBudget,
    AffinitySelectsNothing,
}

impl Bundles {
    /// Writes the files into `folder`. Returns the number of files, and the number of their bytes.
    pub(crate) fn write(self, folder: &Path) -> Result<(usize, usize)> {
        let per_file = self.count.div_ceil(FILES);
        let (mut files, mut bytes) = (0, 0);
        for first in (0..self.count).step_by(per_file) {
            let text: String = (first..self.count.min(first + per_file))
                .map(|number| self.bundle(number))
                .collect();
            files::write(&folder.join(format!("bundles-{files:03}.yaml")), &text)?;
            files += 1;
            bytes += text.len();
        }
        Ok((files, bytes))
    }

    fn flaw(self, number: usize) -> Option<Flaw> {
        // This spreads them evenly: a bundle is broken if its number, times the percentage, passes the next hundred.
        let passed = |number: usize| number * self.broken / 100;
        let nth = passed(number);
        (passed(number + 1) > nth).then(|| {
            [
                Flaw::EvenMembers,
                Flaw::NoBudget,
                Flaw::AffinitySelectsNothing,
            ][nth % 3]
        })
    }

    /// Returns the YAML of one bundle.
    pub(crate) fn bundle(self, number: usize) -> String {
        let flaw = self.flaw(number);
        let name = format!("zk-{number}");
        let namespace = format!("team-{}", number / self.per_namespace);
        let (replicas, budget, selected) = match flaw {
            Some(Flaw::EvenMembers) => ("4", BUDGET, &*name),
            Some(Flaw::NoBudget) => ("3", "", &*name),
            Some(Flaw::AffinitySelectsNothing) => ("3", BUDGET, "zookeeper"),
            None => ("3", BUDGET, &*name),
        };
        format!("{SERVICE}{budget}{SET}")
            .replace("{name}", &name)
            .replace("{namespace}", &namespace)
            .replace("{replicas}", replicas)
            .replace("{selected}", selected)
    }
}

/// Returns a Kafka of Strimzi with this number of node pools. The first has the controllers.
pub(crate) fn kafka(pools: usize) -> String {
    let pool = |number| {
        let role = if number == 0 { "controller" } else { "broker" };
        json!({
            "apiVersion": "kafka.strimzi.io/v1", "kind": "KafkaNodePool",
            "metadata": { "name": format!("pool-{number}"), "labels": { "strimzi.io/cluster": "events" } },
            "spec": { "replicas": 3, "roles": [role], "storage": { "type": "persistent-claim", "size": "1Gi" } },
        })
    };
    let kafka = json!({ "apiVersion": "kafka.strimzi.io/v1", "kind": "Kafka", "metadata": { "name": "events" }, "spec": { "kafka": {} } });
    let items: Vec<Value> = (0..pools).map(pool).chain([kafka]).collect();
    json!({ "apiVersion": "v1", "kind": "List", "items": items }).to_string()
}

/// Returns a running cluster, as `kubectl get --output=json` writes it. Each workload has four pods, and each fourth one is a ZooKeeper.
pub(crate) fn cluster(nodes: usize, pods: usize) -> Result<String> {
    let node = |number: usize| {
        let images: Vec<_> = (0..50)
            .map(|image| json!({ "names": [format!("registry.example.com/app-{image}:1.4.2")], "sizeBytes": 1 }))
            .collect();
        json!({
            "apiVersion": "v1", "kind": "Node", "metadata": { "name": format!("node-{number}"), "uid": format!("node-{number}") },
            "status": { "conditions": [{ "type": "Ready", "status": "True" }], "images": images },
        })
    };
    let workloads = (0..pods / 4).flat_map(|number| workload(number, nodes));
    let items: Vec<Value> = (0..nodes).map(node).chain(workloads).collect();
    Ok(serde_json::to_string_pretty(
        &json!({ "apiVersion": "v1", "kind": "List", "items": items }),
    )?)
}

/// Returns a workload with its budget and its pods.
fn workload(number: usize, nodes: usize) -> Vec<Value> {
    let (name, namespace) = (format!("app-{number}"), format!("team-{}", number / 25));
    let (kind, image) = if number.is_multiple_of(4) {
        ("StatefulSet", "zookeeper:3.9.2")
    } else {
        ("Deployment", "registry.example.com/app:1.4.2")
    };
    let metadata = |name: &str| json!({ "name": name, "namespace": namespace, "uid": name, "labels": { "app": name } });
    let environment: Vec<_> = (0..10)
        .map(
            |name| json!({ "name": format!("SETTING_{name}"), "value": "a value of usual length" }),
        )
        .collect();
    let probe = |path: &str| json!({ "httpGet": { "path": path, "port": "http", "scheme": "HTTP" }, "periodSeconds": 10, "failureThreshold": 3 });
    let spec = json!({
        "serviceAccountName": name, "schedulerName": "default-scheduler", "restartPolicy": "Always",
        "securityContext": { "runAsNonRoot": true, "runAsUser": 1000, "fsGroup": 1000 },
        "containers": [{
            "name": "main", "image": image, "imagePullPolicy": "IfNotPresent", "env": environment,
            "ports": [{ "name": "http", "containerPort": 8080, "protocol": "TCP" }],
            "readinessProbe": probe("/ready"), "livenessProbe": probe("/live"),
            "resources": { "requests": { "cpu": "100m", "memory": "256Mi" }, "limits": { "memory": "256Mi" } },
            "volumeMounts": [{ "name": "data", "mountPath": "/data" }, { "name": "config", "mountPath": "/etc/app" }],
        }],
        "tolerations": [{ "key": "node.kubernetes.io/not-ready", "operator": "Exists", "effect": "NoExecute", "tolerationSeconds": 300 }],
        "volumes": [{ "name": "config", "configMap": { "name": name, "defaultMode": 420 } }],
    });
    let selector = json!({ "matchLabels": { "app": name } });
    let budget = json!({
        "apiVersion": "policy/v1", "kind": "PodDisruptionBudget", "metadata": metadata(&name),
        "spec": { "maxUnavailable": 1, "selector": selector },
        "status": { "disruptionsAllowed": 1, "currentHealthy": 4, "desiredHealthy": 3, "expectedPods": 4 },
    });
    let set = json!({
        "apiVersion": "apps/v1", "kind": kind, "metadata": metadata(&name),
        "spec": {
            "replicas": 4, "serviceName": name, "selector": selector,
            "template": { "metadata": { "labels": { "app": name } }, "spec": spec },
            "volumeClaimTemplates": [{ "metadata": { "name": "data" }, "spec": {} }],
        },
    });
    let pod = |ordinal: usize| {
        let mut spec = spec.clone();
        spec["nodeName"] = format!("node-{}", (number * 4 + ordinal) % nodes).into();
        let mut metadata = metadata(&format!("{name}-{ordinal}"));
        metadata["labels"] = json!({ "app": name });
        let owner = if kind == "Deployment" {
            "ReplicaSet"
        } else {
            kind
        };
        metadata["ownerReferences"] = json!([{ "apiVersion": "apps/v1", "kind": owner, "name": name, "uid": name, "controller": true }]);
        let condition = |kind: &str| json!({ "type": kind, "status": "True", "lastTransitionTime": "2026-11-01T00:00:10Z" });
        let conditions = ["Initialized", "Ready", "ContainersReady", "PodScheduled"].map(condition);
        json!({
            "apiVersion": "v1", "kind": "Pod", "metadata": metadata, "spec": spec,
            "status": {
                "phase": "Running", "podIP": "10.1.2.3", "hostIP": "10.0.0.1",
                "conditions": conditions,
                "containerStatuses": [{ "name": "main", "image": image, "ready": true, "restartCount": 0, "started": true }],
            },
        })
    };
    [set, budget].into_iter().chain((0..4).map(pod)).collect()
}

const SERVICE: &str = "---
apiVersion: v1
kind: Service
metadata:
  name: {name}
  namespace: {namespace}
  labels:
    app.kubernetes.io/name: zookeeper
    app.kubernetes.io/instance: {name}
spec:
  clusterIP: None
  publishNotReadyAddresses: true
  selector:
    app.kubernetes.io/instance: {name}
  ports:
  - name: client
    port: 2181
  - name: server
    port: 2888
  - name: leader-election
    port: 3888
";

const BUDGET: &str = "---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: {name}
  namespace: {namespace}
spec:
  maxUnavailable: 1
  selector:
    matchLabels:
      app.kubernetes.io/instance: {name}
";

const SET: &str = r#"---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: {name}
  namespace: {namespace}
  labels:
    app.kubernetes.io/name: zookeeper
    app.kubernetes.io/instance: {name}
spec:
  replicas: {replicas}
  serviceName: {name}
  podManagementPolicy: Parallel
  selector:
    matchLabels:
      app.kubernetes.io/instance: {name}
  template:
    metadata:
      labels:
        app.kubernetes.io/name: zookeeper
        app.kubernetes.io/instance: {name}
    spec:
      terminationGracePeriodSeconds: 60
      securityContext:
        runAsNonRoot: true
        runAsUser: 1000
        fsGroup: 1000
        seccompProfile:
          type: RuntimeDefault
      affinity:
        podAntiAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
          - topologyKey: kubernetes.io/hostname
            labelSelector:
              matchLabels:
                app.kubernetes.io/instance: {selected}
      containers:
      - name: zookeeper
        image: zookeeper:3.9.3
        ports:
        - name: client
          containerPort: 2181
        - name: server
          containerPort: 2888
        - name: leader-election
          containerPort: 3888
        env:
        - name: ZOO_SERVERS
          value: server.0={name}-0.{name}:2888:3888;2181 server.1={name}-1.{name}:2888:3888;2181 server.2={name}-2.{name}:2888:3888;2181
        - name: ZOO_MY_ID
          valueFrom:
            fieldRef:
              fieldPath: metadata.labels['apps.kubernetes.io/pod-index']
        - name: ZOO_DATA_LOG_DIR
          value: /data
        - name: ZOO_4LW_COMMANDS_WHITELIST
          value: srvr,ruok
        resources:
          requests:
            cpu: 500m
            memory: 2Gi
          limits:
            memory: 2Gi
        readinessProbe:
          exec:
            command: ["sh", "-c", "echo ruok | nc localhost 2181 | grep imok"]
          timeoutSeconds: 5
        livenessProbe:
          tcpSocket:
            port: client
          timeoutSeconds: 5
        securityContext:
          allowPrivilegeEscalation: false
          capabilities:
            drop: ["ALL"]
        volumeMounts:
        - name: data
          mountPath: /data
  volumeClaimTemplates:
  - metadata:
      name: data
    spec:
      accessModes: ["ReadWriteOnce"]
      resources:
        requests:
          storage: 10Gi
"#;
