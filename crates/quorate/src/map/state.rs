//! The nodes, pods and budgets of a running cluster.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use foldhash::HashMap;
use serde_json::Value;
use sources::{NotRead, Object};
use workload::Node;
use workload::kind::split_api_version;
use workload::member::TOPOLOGY;
use workload::selector::{Labels, Selector};

use crate::map::nodes::Name;
use crate::model::system::System;

/// The names of the resources that decide about drains.
pub(crate) const PODS: &str = "pods";
pub(crate) const BUDGETS: &str = "poddisruptionbudgets";
pub(crate) const STATEFUL_SETS: &str = "statefulsets";
pub(crate) const DEPLOYMENTS: &str = "deployments";
const VOLUMES: &str = "persistentvolumes";

/// Kubernetes removes these finalizers of a pod by itself.
const OWN_FINALIZERS: [&str; 3] = [
    "batch.kubernetes.io/job-tracking",
    "foregroundDeletion",
    "orphan",
];

/// The kind that Strimzi uses in the place of a StatefulSet.
const POD_SET: &str = "StrimziPodSet";

/// The objects that decide about drains.
#[derive(Default)]
pub(crate) struct State<'a> {
    pub(crate) nodes: BTreeMap<&'a str, NodeWithPods<'a>>,
    /// By namespace.
    pub(crate) budgets: HashMap<&'a str, Vec<Budget>>,
    /// The pods that have no node yet.
    pub(crate) pending: Vec<Pod<'a>>,
    /// The `PersistentVolumes`, by the namespace and the name of their claim.
    pub(crate) volumes: HashMap<(&'a str, &'a str), &'a Value>,
    /// The number of ready members, by the position of their system.
    pub(crate) ready: Vec<i64>,
    /// The kinds that objects refer to, but that are absent.
    absent: BTreeSet<&'static str>,
}

#[derive(Default)]
pub(crate) struct NodeWithPods<'a> {
    /// Absent if only its pods name the node.
    pub(crate) value: Option<&'a Value>,
    pub(crate) labels: Labels,
    pub(crate) pods: Vec<Pod<'a>>,
    pub(crate) zone: Option<&'a str>,
    /// Whether its kubelet does not answer.
    pub(crate) is_unreachable: bool,
    /// The keys of the taints that keep new pods away, also after `kubectl uncordon`.
    taints: Vec<&'a str>,
}

impl<'a> NodeWithPods<'a> {
    fn read(value: &'a Value) -> Self {
        let taints = value["spec"]["taints"].as_array().into_iter().flatten();
        let taints = taints
            .filter(|taint| taint["effect"] == "NoSchedule")
            .filter_map(|taint| taint["key"].as_str())
            .filter(|key| *key != "node.kubernetes.io/unschedulable");
        Self {
            value: Some(value),
            labels: labels(value),
            pods: Vec::new(),
            zone: value["metadata"]["labels"][TOPOLOGY[1]].as_str(),
            is_unreachable: readiness(value) == Some("Unknown"),
            taints: taints.collect(),
        }
    }

    /// Returns whether a taint keeps the pod from coming back.
    pub(crate) fn repels(&self, pod: &Pod<'_>) -> bool {
        self.taints.iter().any(|taint| {
            let mut tolerations = pod.value["spec"]["tolerations"]
                .as_array()
                .into_iter()
                .flatten();
            !tolerations.any(|toleration| {
                ["", taint].contains(&toleration["key"].as_str().unwrap_or_default())
            })
        })
    }
}

pub(crate) struct Pod<'a> {
    pub(crate) value: &'a Value,
    pub(crate) namespace: &'a str,
    pub(crate) name: &'a str,
    pub(crate) labels: Labels,
    pub(crate) is_ready: bool,
    /// Whether a drain leaves it alone.
    pub(crate) is_left: bool,
    pub(crate) phase: Phase,
    /// The kind and the name of its controller.
    pub(crate) owner: Option<(&'a str, &'a str)>,
    /// The position of the system that it is a member of.
    pub(crate) system: Option<usize>,
    /// Whether its controller may be a system, and was not read.
    pub(crate) lacks_owner: bool,
}

/// The stage of a pod's life. Budgets protect only running pods.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum Phase {
    Pending,
    Running,
    Terminating,
    Finished,
}

pub(crate) struct Budget {
    pub(crate) name: Name,
    pub(crate) selector: Selector,
    pub(crate) allowed: i64,
    pub(crate) required: i64,
    pub(crate) healthy: i64,
    /// Whether it also holds pods that are not ready.
    pub(crate) holds_unready: bool,
    /// The reason why the disruption controller cannot compute it.
    pub(crate) failure: Option<String>,
}

impl<'a> State<'a> {
    /// Returns the nodes, pods and budgets among the objects. Without the nodes themselves, their names come from the pods.
    pub(crate) fn read(
        objects: impl Iterator<Item = (&'a Arc<Object>, &'a Arc<Value>)>,
        systems: &[System],
    ) -> Self {
        let mut owners = HashMap::default();
        let all = systems.iter().enumerate();
        for (position, system) in all.filter(|(_, system)| !system.is_source) {
            let parts = system.objects.iter().map(|part| &part.object);
            for object in parts.chain(&system.sets) {
                let (namespace, name) = (object.namespace.as_deref(), object.name.as_deref());
                owners.insert((namespace, object.kind.as_str(), name), position);
            }
        }
        let mut state = Self {
            ready: vec![0; systems.len()],
            ..Self::default()
        };
        let (mut pods, mut sets, mut present) = (Vec::new(), BTreeSet::new(), BTreeSet::new());
        for (object, value) in objects {
            let [namespace, name] = [&object.identity.namespace, &object.identity.name]
                .map(|name| name.as_deref().unwrap_or_default());
            match object.identity.kind.as_str() {
                // Longhorn has a kind of this name, too.
                "Node" if object.identity.api_version == "v1" => {
                    state.nodes.insert(name, NodeWithPods::read(value));
                }
                "Pod" => pods.push(Pod::read(namespace, name, value)),
                "PodDisruptionBudget" => {
                    let budget = Budget::read(Name::new(namespace, name), value);
                    state.budgets.entry(namespace).or_default().extend(budget);
                }
                "PersistentVolume" => {
                    present.insert(VOLUMES);
                    let claim = ["namespace", "name"].map(|field| {
                        value["spec"]["claimRef"][field]
                            .as_str()
                            .unwrap_or_default()
                    });
                    state.volumes.insert(claim.into(), value);
                }
                "StatefulSet" => {
                    present.insert(STATEFUL_SETS);
                    sets.insert((namespace, name));
                    if has_volume(&value["spec"]["template"], "configMap") {
                        state.absent.insert("configmaps");
                    }
                }
                "ConfigMap" => present.extend(["configmaps"]),
                "Kafka" => present.extend(["kafkas.kafka.strimzi.io"]),
                _ => {}
            }
        }

        for mut pod in pods {
            let find = |(kind, name)| {
                let (kind, name) = workload_of(kind, name);
                owners
                    .get(&(Some(pod.namespace), kind, Some(name)))
                    .copied()
            };
            let system = pod.owner.and_then(find).or_else(|| find(("Pod", pod.name)));
            pod.system = system.filter(|_| pod.phase != Phase::Finished);
            state.add(pod, &sets);
        }
        state.absent.retain(|kind| !present.contains(kind));
        state
    }

    /// Adds a pod to its node. `sets` are the namespaces and the names of all StatefulSets.
    fn add(&mut self, mut pod: Pod<'a>, sets: &BTreeSet<(&str, &str)>) {
        match (pod.system, pod.owner) {
            _ if pod.phase == Phase::Finished => {}
            (Some(system), _) => self.ready[system] += i64::from(pod.is_ready),
            (_, Some(("StatefulSet", name))) => {
                pod.lacks_owner = !sets.contains(&(pod.namespace, name));
                self.absent.insert(STATEFUL_SETS);
            }
            (_, Some((POD_SET, _))) => {
                pod.lacks_owner = true;
                self.absent.insert("kafkas.kafka.strimzi.io");
            }
            (_, Some((kind, _))) => {
                let owner = controller(pod.value).and_then(|owner| owner["apiVersion"].as_str());
                let group = owner.and_then(split_api_version);
                pod.lacks_owner = group.is_some_and(|(group, _)| operators::is_system(group, kind));
            }
            (None, None) => {}
        }
        if has_volume(pod.value, "persistentVolumeClaim") {
            self.absent.insert(VOLUMES);
        }

        match pod.value["spec"]["nodeName"].as_str().unwrap_or_default() {
            "" if pod.is_active() => self.pending.push(pod),
            "" => {}
            node => self.nodes.entry(node).or_default().pods.push(pod),
        }
    }

    /// Returns the kinds that a dump may lack: nothing shows whether the cluster has none.
    pub(crate) fn missing(&self) -> Vec<NotRead> {
        let has_pods = self.nodes.values().any(|node| !node.pods.is_empty());
        let missing = [
            (!has_pods).then_some(PODS),
            self.budgets.is_empty().then_some(BUDGETS),
        ];
        let missing = missing
            .into_iter()
            .flatten()
            .chain(self.absent.iter().copied());
        let reason = "the file has none, so they are not known";
        missing.map(|name| NotRead::new(name, reason)).collect()
    }
}

/// Returns the workload that stands for the controller of a pod among the objects of a system.
fn workload_of<'a>(kind: &'a str, name: &'a str) -> (&'a str, &'a str) {
    match (kind, name.rsplit_once('-')) {
        (POD_SET, _) => ("StatefulSet", name),
        // The ReplicaSet of a Deployment has its name and a hash.
        ("ReplicaSet", Some((deployment, _))) => ("Deployment", deployment),
        _ => (kind, name),
    }
}

/// Returns the condition of this type in the status of an object.
fn condition<'a>(object: &'a Value, name: &str) -> Option<&'a Value> {
    let conditions = object["status"]["conditions"].as_array()?;
    conditions
        .iter()
        .find(|condition| condition["type"] == name)
}

/// Returns the status of the condition `Ready` of a node or a pod.
fn readiness(object: &Value) -> Option<&str> {
    condition(object, "Ready")?["status"].as_str()
}

/// Returns the reference to the controller of a pod.
fn controller(pod: &Value) -> Option<&Value> {
    let owners = pod["metadata"]["ownerReferences"].as_array()?;
    owners.iter().find(|owner| owner["controller"] == true)
}

/// Returns whether a pod, or a template of pods, has a volume of this type.
fn has_volume(pod: &Value, source: &str) -> bool {
    let mut volumes = pod["spec"]["volumes"].as_array().into_iter().flatten();
    volumes.any(|volume| volume.get(source).is_some())
}

fn labels(object: &Value) -> Labels {
    let labels = Node::root(object).string_map_at("metadata.labels");
    Labels::new(&labels.unwrap_or_default())
}

impl<'a> Pod<'a> {
    fn read(namespace: &'a str, name: &'a str, value: &'a Value) -> Self {
        let text = |object: &'a Value, field| Node::root(object).text_at(field).unwrap_or_default();
        let metadata = &value["metadata"];
        let phase = match text(value, "status.phase") {
            "Succeeded" | "Failed" => Phase::Finished,
            _ if !metadata["deletionTimestamp"].is_null() => Phase::Terminating,
            "Pending" => Phase::Pending,
            _ => Phase::Running,
        };

        let controller = controller(value);
        let is_daemon = controller
            .is_some_and(|owner| owner["kind"] == "DaemonSet" && owner["apiVersion"] == "apps/v1");
        let is_mirror = !metadata["annotations"]["kubernetes.io/config.mirror"].is_null();
        Self {
            value,
            namespace,
            name,
            labels: labels(value),
            is_ready: phase == Phase::Running && readiness(value) == Some("True"),
            is_left: is_mirror || is_daemon,
            phase,
            owner: controller.map(|owner| (text(owner, "kind"), text(owner, "name"))),
            system: None,
            lacks_owner: false,
        }
    }

    /// Returns whether it has neither finished nor been deleted.
    pub(crate) fn is_active(&self) -> bool {
        matches!(self.phase, Phase::Pending | Phase::Running)
    }

    /// Returns a finalizer that another controller must remove before the pod disappears.
    pub(crate) fn finalizer(&self) -> Option<&'a str> {
        let finalizers = self.value["metadata"]["finalizers"].as_array()?.iter();
        finalizers
            .filter_map(Value::as_str)
            .find(|finalizer| !OWN_FINALIZERS.contains(finalizer))
    }
}

impl Budget {
    fn read(name: Name, value: &Value) -> Option<Self> {
        let node = Node::root(value);
        let number = |field| node.value_at(field).and_then(Value::as_i64).unwrap_or(0);
        let required = number("status.desiredHealthy");
        let healthy = number("status.currentHealthy");
        let allows_unready = value["spec"]["unhealthyPodEvictionPolicy"] == "AlwaysAllow";
        let failed =
            condition(value, "DisruptionAllowed").filter(|it| it["reason"] == "SyncFailed");
        Some(Self {
            name,
            selector: Selector::read(&node.dig("spec.selector").ok()?).ok()?,
            allowed: number("status.disruptionsAllowed"),
            required,
            healthy,
            holds_unready: !allows_unready && (healthy < required || required == 0),
            failure: failed.map(|it| it["message"].as_str().unwrap_or("SyncFailed").to_owned()),
        })
    }
}
