//! Builds small clusters, and records their objects and whether `kubectl drain` ends for one node after the other.

use std::time::Duration;

use anyhow::{Error, Result, bail};
use futures::{StreamExt, TryStreamExt, stream};
use serde_json::{Value, json};
use tokio::time::sleep;

use crate::api::Api;
use crate::plane::{PROGRAMS, namespace, node, with_plane};
use crate::programs::Programs;
use crate::tools::Tools;

pub const NAME: &str = "nodes";

/// The state of three nodes with three members. Unless they are crowded on the first node, anti-affinity gives each its own.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum Layout {
    Apart,
    UnreadyFirst,
    UnreadyLast,
    DaemonAndStaticPods,
    BarePod,
    TaintedFirst,
    Crowded,
    CrowdedBesideFullNodes,
    CrowdedBesideTaints,
    /// A fourth member finds no node.
    PendingMember,
    /// No controller removes the finalizer of the first pod.
    Finalizer,
    /// The first pod has the annotations for autoscalers.
    Annotated,
    /// The budget also selects a pod whose controller has no `scale`.
    OwnerWithoutScale,
    /// A fourth node is empty.
    SpareNode,
    /// The same, but each member has a volume on its own node.
    LocalVolumes,
}

impl Layout {
    fn has_spare_node(self) -> bool {
        matches!(self, Self::SpareNode | Self::LocalVolumes)
    }
}

/// Returns the clusters: a layout, and the limits of the budgets.
fn clusters() -> Vec<(Layout, Value)> {
    let one = json!({ "maxUnavailable": 1 });
    let shapes = [
        json!([one]),
        json!([one, one]),
        json!([{ "maxUnavailable": 0, "unhealthyPodEvictionPolicy": "AlwaysAllow" }]),
        json!([{ "maxUnavailable": "34%" }]),
        json!([{ "minAvailable": 0 }]),
        json!([{ "minAvailable": "67%" }]),
        json!([{}]),
    ];
    let main = [
        Layout::Apart,
        Layout::UnreadyFirst,
        Layout::UnreadyLast,
        Layout::Crowded,
    ];
    let others = [
        Layout::DaemonAndStaticPods,
        Layout::BarePod,
        Layout::TaintedFirst,
        Layout::CrowdedBesideFullNodes,
        Layout::CrowdedBesideTaints,
        Layout::PendingMember,
        Layout::Finalizer,
        Layout::Annotated,
        Layout::OwnerWithoutScale,
        Layout::SpareNode,
        Layout::LocalVolumes,
    ];
    let main = main
        .into_iter()
        .flat_map(|layout| shapes.clone().map(|budgets| (layout, budgets)));
    main.chain(others.map(|layout| (layout, json!([one]))))
        .collect()
}

pub async fn record(only: Option<&str>) -> Result<()> {
    let programs = Programs::find(&[&PROGRAMS[..], &[("kubectl", PROGRAMS[0].1)]].concat())?;
    let folder = tempfile::tempdir()?;
    with_plane(&programs, &[], async |plane| {
        let tools = &Tools::new(&programs, plane, folder.path());
        let named = clusters()
            .into_iter()
            .map(|(layout, budgets)| (format!("{layout:?} {budgets}"), layout, budgets));
        let wanted = named
            .filter(|(from, ..)| only.is_none_or(|part| from.contains(part)))
            .enumerate();
        let lines = stream::iter(wanted).map(async |(number, (from, layout, budgets))| {
            let cluster = Cluster {
                api: &plane.api,
                tools,
                name: format!("c{number}"),
            };
            cluster.build(layout, &budgets).await?;
            let objects = cluster.objects().await?;
            let mut line = json!({ "from": from, "objects": objects });
            if layout.has_spare_node() {
                line["moved"] = cluster.moves_first_pod().await?.into();
            }
            line["seen"] = cluster.drain().await?.into();
            anyhow::Ok(line.to_string())
        });
        let mut lines: Vec<String> = lines.buffered(8).try_collect().await?;
        println!("{NAME}: {}", lines.len());
        lines.insert(
            0,
            json!({ "kubernetes": plane.api.get("/version").await?["gitVersion"] }).to_string(),
        );
        super::write(NAME, &lines, only)
    })
    .await
}

/// A namespace with nodes of its own.
struct Cluster<'a> {
    api: &'a Api,
    tools: &'a Tools,
    name: String,
}

impl Cluster<'_> {
    async fn kubectl(&self, line: &str) -> Result<String> {
        self.tools
            .kubectl(&format!("--namespace={} {line}", self.name), "")
            .await
            .map_err(Error::msg)
    }

    async fn build(&self, layout: Layout, budgets: &Value) -> Result<()> {
        let Self { api, name, .. } = self;
        let own = json!({ "cluster": name });
        let object = |api_version: &str, kind: &str, called: &str, spec: Value| json!({ "apiVersion": api_version, "kind": kind, "metadata": { "name": called, "namespace": name, "labels": own }, "spec": spec });
        let pod = json!({ "nodeSelector": own, "containers": [{ "name": "c", "image": "zookeeper:3.9" }] });
        let workload = |kind: &str, app: &str| {
            let template =
                json!({ "metadata": { "labels": { "app": app, "cluster": name } }, "spec": pod });
            object(
                "apps/v1",
                kind,
                app,
                json!({ "selector": { "matchLabels": { "app": app } }, "template": template }),
            )
        };
        let is_crowded = matches!(
            layout,
            Layout::Crowded | Layout::CrowdedBesideFullNodes | Layout::CrowdedBesideTaints
        );
        api.create(&namespace(name, &own)).await?;
        for number in 0..3 {
            let mut node = node(&format!("{name}-{number}"), &own);
            node["spec"]["unschedulable"] = (is_crowded && number > 0).into();
            if layout == Layout::CrowdedBesideFullNodes && number > 0 {
                node["status"]["allocatable"]["pods"] = "0".into();
            }
            api.create(&node).await?;
        }
        let mut set = workload("StatefulSet", "zk");
        let selector = set["spec"]["selector"].clone();
        json_patch::merge(
            &mut set["spec"],
            &json!({ "replicas": 3, "podManagementPolicy": "Parallel" }),
        );
        if !is_crowded {
            set["spec"]["template"]["spec"]["affinity"]["podAntiAffinity"]["requiredDuringSchedulingIgnoredDuringExecution"] =
                json!([{ "topologyKey": "kubernetes.io/hostname", "labelSelector": selector }]);
        }
        if layout == Layout::LocalVolumes {
            set["spec"]["volumeClaimTemplates"] = self.local_volumes().await?;
        }
        api.create(&set).await?;
        self.kubectl("rollout status statefulset/zk --timeout=3m")
            .await?;
        self.kubectl(&format!("uncordon --selector=cluster={name}"))
            .await?;
        if layout.has_spare_node() {
            api.create(&node(&format!("{name}-3"), &own)).await?;
        }
        let mut single = object("v1", "Pod", "single", pod.clone());
        single["spec"]["nodeName"] = format!("{name}-0").into();
        self.disturb(layout, single, &workload("DaemonSet", "agent"))
            .await?;

        // The controller of budgets must see the last change of a pod.
        sleep(Duration::from_secs(2)).await;
        for (number, limit) in budgets.as_array().into_iter().flatten().enumerate() {
            let mut budget = object(
                "policy/v1",
                "PodDisruptionBudget",
                &format!("zk-{number}"),
                limit.clone(),
            );
            budget["spec"]["selector"] = selector.clone();
            api.create(&budget).await?;
        }
        // A budget that cannot be computed gets this condition, too, but no observedGeneration.
        self.kubectl("wait pdb --all --for=jsonpath={.status.conditions[*].type}=DisruptionAllowed --timeout=3m")
            .await
            .map(drop)
    }

    /// Changes the running cluster as the layout says. `single` is a pod for the first node.
    async fn disturb(&self, layout: Layout, mut single: Value, daemons: &Value) -> Result<()> {
        let Self { api, name, .. } = self;
        let patch_first = async |metadata: Value| {
            let (pod, patch) = (self.pod_on(0).await?, json!({ "metadata": metadata }));
            self.kubectl(&format!("patch {pod} --patch={patch}")).await
        };
        match layout {
            Layout::UnreadyFirst => self.make_unready(0).await?,
            Layout::UnreadyLast => self.make_unready(2).await?,
            Layout::BarePod => drop(api.create(&single).await?),
            Layout::DaemonAndStaticPods => {
                single["metadata"]["annotations"]["kubernetes.io/config.mirror"] = "a".into();
                api.create(&single).await?;
                api.create(daemons).await?;
                self.kubectl("rollout status daemonset/agent --timeout=3m")
                    .await?;
            }
            Layout::TaintedFirst => drop(
                self.kubectl(&format!("taint nodes {name}-0 a:NoSchedule"))
                    .await?,
            ),
            Layout::CrowdedBesideTaints => {
                self.kubectl(&format!("taint nodes {name}-1 {name}-2 a:NoSchedule"))
                    .await?;
            }
            Layout::PendingMember => drop(self.kubectl("scale statefulset/zk --replicas=4").await?),
            Layout::Finalizer => {
                drop(patch_first(json!({ "finalizers": ["example.com/keep"] })).await?);
            }
            Layout::Annotated => {
                let annotations = json!({
                    "karpenter.sh/do-not-disrupt": "true",
                    "cluster-autoscaler.kubernetes.io/safe-to-evict": "false",
                });
                patch_first(json!({ "annotations": annotations })).await?;
            }
            Layout::OwnerWithoutScale => {
                single["metadata"]["labels"]["app"] = "zk".into();
                single["metadata"]["ownerReferences"] = json!([
                    { "apiVersion": "example.com/v1", "kind": "Worker", "name": "worker", "uid": name, "controller": true },
                ]);
                api.create(&single).await?;
            }
            Layout::Apart
            | Layout::Crowded
            | Layout::CrowdedBesideFullNodes
            | Layout::SpareNode
            | Layout::LocalVolumes => {}
        }
        Ok(())
    }

    /// Creates a volume on each node for one member, and returns the templates of their claims.
    async fn local_volumes(&self) -> Result<Value> {
        let name = &self.name;
        let size = json!({ "storage": "1Gi" });
        for number in 0..3 {
            let node = format!("{name}-{number}");
            let term = json!({ "matchExpressions": [{ "key": "kubernetes.io/hostname", "operator": "In", "values": [node] }] });
            let volume = json!({
                "apiVersion": "v1", "kind": "PersistentVolume", "metadata": { "name": node, "labels": { "cluster": name } },
                "spec": {
                    "capacity": size, "accessModes": ["ReadWriteOnce"], "storageClassName": "", "local": { "path": "/data" },
                    "claimRef": { "namespace": name, "name": format!("data-zk-{number}") },
                    "nodeAffinity": { "required": { "nodeSelectorTerms": [term] } },
                },
            });
            self.api.create(&volume).await?;
        }
        let claim = json!({ "accessModes": ["ReadWriteOnce"], "storageClassName": "", "resources": { "requests": size } });
        Ok(json!([{ "metadata": { "name": "data" }, "spec": claim }]))
    }

    /// Drains the first node, and returns whether its pod then runs on another one. Afterwards, all members are ready again.
    async fn moves_first_pod(&self) -> Result<bool> {
        let (node, pod) = (format!("{}-0", self.name), self.pod_on(0).await?);
        self.kubectl(&format!("drain {node} --timeout=3m")).await?;
        self.kubectl(&format!("wait {pod} --for=create --timeout=3m"))
            .await?;
        let ready = format!("wait {pod} --for=condition=Ready");
        let has_moved = self
            .kubectl(&format!("{ready} --timeout=30s"))
            .await
            .is_ok();
        self.kubectl(&format!("uncordon {node}")).await?;
        self.kubectl(&format!("{ready} --timeout=3m")).await?;
        Ok(has_moved)
    }

    async fn pod_on(&self, node: u8) -> Result<String> {
        let selector = format!("spec.nodeName={}-{node}", self.name);
        self.kubectl(&format!(
            "get pods --output=name --field-selector={selector}"
        ))
        .await
    }

    async fn make_unready(&self, node: u8) -> Result<()> {
        let pod = self.pod_on(node).await?;
        let status =
            json!({ "status": { "conditions": [{ "type": "Ready", "status": "False" }] } });
        self.kubectl(&format!(
            "patch {pod} --subresource=status --patch={status}"
        ))
        .await
        .map(drop)
    }

    async fn objects(&self) -> Result<Value> {
        let list = self
            .kubectl(&format!(
                "get nodes,pods,pdb,sts,ds,pv --selector=cluster={} --output=json",
                self.name
            ))
            .await?;
        Ok(serde_json::from_str::<Value>(&list)?["items"].take())
    }

    /// Returns whether each drain ends, up to the first one that does not.
    async fn drain(&self) -> Result<Vec<bool>> {
        let mut ended = Vec::new();
        while ended.len() < 3 && !ended.contains(&false) {
            let node = format!("{}-{}", self.name, ended.len());
            let result = self
                .kubectl(&format!(
                    "drain {node} --ignore-daemonsets --delete-emptydir-data --timeout=40s"
                ))
                .await;
            let is_held = |error: &Error| {
                [
                    "disruption budget",
                    "PodDisruptionBudget",
                    "--force",
                    "to terminate",
                ]
                .iter()
                .any(|it| error.to_string().contains(it))
            };
            match result {
                Err(error) if !is_held(&error) => bail!(error),
                result => ended.push(result.is_ok()),
            }
            self.kubectl(&format!("uncordon {node}")).await?;
        }
        Ok(ended)
    }
}
