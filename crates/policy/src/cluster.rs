//! The other objects of a namespace.
//!
//! A [`Cluster`] answers for one namespace: by look-ups in a module ([`Lookups`]), from the manifests in the checker. Rules use it
//! through a [`Namespace`], in which the judged object has its new state.

use std::any::Any;
use std::collections::BTreeMap;
use std::sync::{Arc, Mutex, OnceLock, PoisonError};
use std::{fmt, ptr};

use serde_json::{Value, json};
use workload::Node;
use workload::kind::{Operation, split_api_version};

use crate::RuleError;
use crate::limits::MOST_LOOK_UPS;
use crate::line::one_line;
use crate::quorum::Recognised;
use crate::request::Request;

/// A kind that policies list, with the fields that they read.
///
/// `metadata` is always there; the mask prunes the rest. The objects of a list may have neither `apiVersion` nor `kind`.
#[derive(Debug, PartialEq, Eq)]
pub struct Listed {
    /// The API version.
    pub api_version: &'static str,
    /// The API group of `api_version`.
    pub group: &'static str,
    /// The kind.
    pub kind: &'static str,
    /// The fields, sorted as the host sorts them.
    pub mask: &'static [&'static str],
}

/// All disruption budgets of a namespace.
pub const DISRUPTION_BUDGETS: Listed = Listed {
    api_version: "policy/v1",
    group: "policy",
    kind: "PodDisruptionBudget",
    mask: &["spec"],
};

/// All stateful sets of a namespace, with what identifies their pods.
pub const STATEFUL_SETS: Listed = Listed {
    api_version: "apps/v1",
    group: "apps",
    kind: "StatefulSet",
    mask: &[
        "spec.ordinals",
        "spec.replicas",
        "spec.selector",
        "spec.serviceName",
        "spec.template.metadata",
        "spec.template.spec.containers.args",
        "spec.template.spec.containers.command",
        "spec.template.spec.containers.env",
        "spec.template.spec.containers.envFrom",
        "spec.template.spec.containers.image",
        "spec.template.spec.containers.name",
        "spec.template.spec.containers.ports",
        "spec.template.spec.containers.volumeMounts",
        "spec.template.spec.volumes",
        "spec.volumeClaimTemplates",
    ],
};

/// All deployments of a namespace, with the number and the labels of their pods.
pub const DEPLOYMENTS: Listed = Listed {
    api_version: "apps/v1",
    group: "apps",
    kind: "Deployment",
    mask: &["spec.replicas", "spec.selector", "spec.template.metadata"],
};

/// All daemon sets of a namespace, with the labels of their pods.
pub const DAEMON_SETS: Listed = Listed {
    api_version: "apps/v1",
    group: "apps",
    kind: "DaemonSet",
    mask: &["spec.selector", "spec.template.metadata"],
};

/// All pods of a namespace, with their nodes and what tells whether they run on.
pub const PODS: Listed = Listed {
    api_version: "v1",
    group: "",
    kind: "Pod",
    mask: &["spec.nodeName", "spec.restartPolicy", "status.phase"],
};

/// All autoscalers of a namespace.
pub const AUTOSCALERS: Listed = Listed {
    api_version: "autoscaling/v2",
    group: "autoscaling",
    kind: "HorizontalPodAutoscaler",
    mask: &[
        "spec.maxReplicas",
        "spec.minReplicas",
        "spec.scaleTargetRef",
    ],
};

/// The objects of one namespace.
pub trait Cluster: Sync {
    /// Returns all objects of a kind. They may have more fields than the mask names.
    ///
    /// # Errors
    /// The cluster cannot be asked.
    fn list(&self, listed: &'static Listed) -> Result<Vec<Arc<Value>>, LookupError>;

    /// Returns the object of this kind and name, or `None` if there is none.
    ///
    /// # Errors
    /// The cluster cannot be asked.
    fn get(
        &self,
        api_version: &str,
        kind: &str,
        name: &str,
    ) -> Result<Option<Arc<Value>>, LookupError>;

    /// Returns whether the API server allows a user this access.
    ///
    /// # Errors
    /// There is no API server, or it cannot be asked.
    fn allows(&self, _access: &Access<'_>) -> Result<bool, LookupError> {
        Err(LookupError::Unavailable {
            what: ACCESS.to_owned(),
            text: "there is no API server".to_owned(),
        })
    }

    /// Returns whether the host could not answer a look-up, also one that a rule can do without.
    fn has_failed(&self) -> bool {
        false
    }
}

/// A namespace without objects.
pub(crate) struct Empty;

impl Cluster for Empty {
    fn list(&self, _: &'static Listed) -> Result<Vec<Arc<Value>>, LookupError> {
        Ok(Vec::new())
    }

    fn get(&self, _: &str, _: &str, _: &str) -> Result<Option<Arc<Value>>, LookupError> {
        Ok(None)
    }
}

/// The subject of a question about an [`Access`], for messages.
const ACCESS: &str = "the permissions of a user";

/// An action that a user may be allowed, as a `SubjectAccessReview` describes it.
#[derive(Debug, Clone, Copy)]
pub struct Access<'a> {
    /// The name of the user.
    pub user: &'a str,
    /// The groups of the user.
    pub groups: &'a [&'a str],
    /// The verb, such as `update`.
    pub verb: &'a str,
    /// The API group of the resource.
    pub group: &'a str,
    /// The plural name of the resource.
    pub resource: &'a str,
    /// The subresource, such as `status`.
    pub subresource: &'a str,
    /// Whether the question is about all namespaces, and not only about this one.
    pub is_cluster_wide: bool,
}

/// A look-up failed.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum LookupError {
    /// The administrator does not let this policy see the kind.
    NotGranted {
        /// The object or the kind that was asked for, such as `policy/v1 PodDisruptionBudget`.
        what: String,
    },
    /// The host could not answer.
    Unavailable {
        /// The object or the kind that was asked for.
        what: String,
        /// The host's own text.
        text: String,
    },
    /// Another object than the judged one has a field that Kubernetes refuses: the field, and what it must be.
    Malformed(String),
}

impl fmt::Display for LookupError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::NotGranted { what } => write!(
                f,
                "this policy may not look up {what}; grant it: add the kind to contextAwareResources of the policy, and set hostCapabilities: [\"kubernetes/*\"] in the policies.yml of the policy-server"
            ),
            Self::Unavailable { what, text } => {
                write!(f, "{what} cannot be looked up: {}", one_line(text))
            }
            Self::Malformed(text) => {
                write!(
                    f,
                    "another object of the namespace cannot be read: {}",
                    one_line(text)
                )
            }
        }
    }
}

impl std::error::Error for LookupError {}

fn name_of(object: &Value) -> &str {
    object
        .pointer("/metadata/name")
        .and_then(Value::as_str)
        .unwrap_or_default()
}

/// Returns whether `object` has been deleted and only waits for its finalizers.
pub fn is_being_deleted(object: &Value) -> bool {
    Node::root(object)
        .value_at("metadata.deletionTimestamp")
        .is_some()
}

/// The identity of the judged object, and its state after the request.
struct Judged<'a> {
    group: &'a str,
    kind: &'a str,
    name: &'a str,
    /// Absent on DELETE.
    object: Option<&'a Value>,
    /// Most requests need no copy, because no rule looks up the kind.
    copy: OnceLock<Option<Arc<Value>>>,
}

impl Judged<'_> {
    fn shared(&self) -> Option<Arc<Value>> {
        let copy = || self.object.cloned().map(Arc::new);
        self.copy.get_or_init(copy).clone()
    }
}

/// The objects of the judged object's namespace, as they will be once the request is done.
pub struct Namespace<'a> {
    cluster: &'a dyn Cluster,
    name: &'a str,
    /// Takes the place of the object of its name. Absent if the cluster has the new state already, as in the checker.
    judged: Option<Judged<'a>>,
    /// One index of each type.
    indexes: Mutex<Vec<Arc<dyn Any + Send + Sync>>>,
    /// The facts about its listed StatefulSets, by the address of each. The object is kept, so that no other one gets its address.
    sets: OnceLock<BTreeMap<usize, ListedSet>>,
}

type ListedSet = (Arc<Value>, Box<Recognised>);

impl fmt::Debug for Namespace<'_> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_struct("Namespace")
            .field("name", &self.name)
            .finish_non_exhaustive()
    }
}

impl<'a> Namespace<'a> {
    /// Returns the namespace `name`, in which the cluster holds each object in its new state.
    pub fn new(cluster: &'a dyn Cluster, name: &'a str) -> Self {
        Self {
            cluster,
            name,
            judged: None,
            indexes: Mutex::default(),
            sets: OnceLock::new(),
        }
    }

    /// Returns the namespace of the request, with `object` in the place of what the cluster holds under its name.
    pub fn with(cluster: &'a dyn Cluster, request: &Request<'a>, object: &'a Value) -> Self {
        let is_delete = request.operation == Operation::Delete;
        let judged = Judged {
            group: request.target_group(),
            kind: request.target_kind(),
            name: request.name_of(),
            object: (!is_delete).then_some(object),
            copy: OnceLock::new(),
        };
        Self {
            judged: Some(judged),
            ..Self::new(cluster, request.namespace_of())
        }
    }

    /// Returns the namespace's name.
    pub fn name(&self) -> &'a str {
        self.name
    }

    /// Returns the objects of a kind, without those that are being deleted. Objects that have just been created may be missing:
    /// look-ups lag behind the API server.
    ///
    /// # Errors
    /// The cluster cannot be asked.
    pub fn list(&self, listed: &'static Listed) -> Result<Vec<Arc<Value>>, LookupError> {
        let judged = self
            .judged
            .as_ref()
            .filter(|judged| (judged.group, judged.kind) == (listed.group, listed.kind));
        let mut objects = self.cluster.list(listed)?;
        let is_judged =
            |object: &Value| judged.is_some_and(|judged| name_of(object) == judged.name);
        objects.retain(|object| !is_being_deleted(object) && !is_judged(object));
        objects.extend(judged.and_then(Judged::shared));
        if *listed == STATEFUL_SETS {
            let entry =
                |set: &Arc<Value>| (Arc::as_ptr(set).addr(), (Arc::clone(set), Box::default()));
            self.sets
                .get_or_init(|| objects.iter().map(entry).collect());
        }
        Ok(objects)
    }

    /// Returns the facts that policies have found about a StatefulSet, if [`Self::list`] has returned it.
    pub(crate) fn recognised(&self, set: &Value) -> Option<&Recognised> {
        Some(&self.sets.get()?.get(&ptr::from_ref(set).addr())?.1)
    }

    /// Returns the object of this kind and name, or `None` if there is none.
    ///
    /// # Errors
    /// The cluster cannot be asked.
    pub fn get(
        &self,
        api_version: &str,
        kind: &str,
        name: &str,
    ) -> Result<Option<Arc<Value>>, LookupError> {
        let group = split_api_version(api_version).map_or("", |(group, _)| group);
        match &self.judged {
            Some(judged) if (judged.group, judged.kind, judged.name) == (group, kind, name) => {
                Ok(judged.shared())
            }
            _ => self.cluster.get(api_version, kind, name),
        }
    }

    /// Returns the object of the core API with a name that a manifest has. `None` if it does not exist, or if the policy may not read it.
    pub fn find(&self, kind: &str, name: &str) -> Option<Arc<Value>> {
        // The API server checks names only after mutating policies, and clients put them into a path.
        let is_name = !name.is_empty()
            && name
                .bytes()
                .all(|b| b.is_ascii_alphanumeric() || matches!(b, b'-' | b'.'));
        is_name.then(|| self.get("v1", kind, name).ok().flatten())?
    }

    /// Returns the result of `read` for the namespace. The checker judges all objects of a namespace with one `Namespace`, so `read`
    /// runs only once. Use it for everything that compares objects with each other.
    ///
    /// `read` must not call `index` itself.
    ///
    /// # Errors
    /// Those of `read`.
    pub fn index<T: Any + Send + Sync>(
        &self,
        read: impl FnOnce(&Self) -> Result<T, RuleError>,
    ) -> Result<Arc<T>, RuleError> {
        let mut indexes = self.indexes.lock().unwrap_or_else(PoisonError::into_inner);
        if let Some(known) = indexes
            .iter()
            .find_map(|index| Arc::clone(index).downcast().ok())
        {
            return Ok(known);
        }
        let index = Arc::new(read(self)?);
        indexes.push(index.clone());
        Ok(index)
    }
}

/// The Kubewarden host, as far as a policy calls it.
pub trait Host: Sync {
    /// Calls `operation` of `namespace` in the binding `kubewarden`.
    ///
    /// # Errors
    /// The host's own text.
    fn call(&self, namespace: &str, operation: &str, payload: &[u8]) -> Result<Vec<u8>, String>;
}

/// The objects that answer a look-up: for the look-up of a single object, one or none.
type Answer = Result<Vec<Arc<Value>>, LookupError>;

/// The objects of one namespace, looked up through the host. Each question is asked once.
///
/// Every different list (kind, namespace, selector, mask) makes the host open a watch that it never closes. So a list has no selector,
/// and the one mask of its kind. It is of one namespace, or always of all.
pub struct Lookups<'a> {
    host: &'a dyn Host,
    namespace: &'a str,
    lists_cluster: bool,
    /// The answers so far, with the text of the question.
    answers: Mutex<BTreeMap<String, Answer>>,
}

impl<'a> Lookups<'a> {
    /// Returns the objects of `namespace` as `host` tells them.
    pub fn new(host: &'a dyn Host, namespace: &'a str) -> Self {
        Self {
            host,
            namespace,
            lists_cluster: false,
            answers: Mutex::default(),
        }
    }

    /// Returns the same, with the lists of all namespaces if `is_wanted`. The host then needs only one watch for each kind.
    #[must_use]
    pub fn from_lists_of_cluster(self, is_wanted: bool) -> Self {
        Self {
            lists_cluster: is_wanted,
            ..self
        }
    }

    /// Returns the host's answer as JSON.
    fn ask(&self, operation: &str, payload: &Value, what: &str) -> Result<Value, LookupError> {
        let unavailable = |text: String| LookupError::Unavailable {
            what: what.to_owned(),
            text,
        };
        let answer = self
            .host
            .call("kubernetes", operation, payload.to_string().as_bytes())
            .map_err(|text| {
                // The protocol has no other way to tell: `runtimes/callback.rs` of the policy evaluator.
                if text.contains("has not been granted access") {
                    LookupError::NotGranted {
                        what: what.to_owned(),
                    }
                } else {
                    unavailable(text)
                }
            })?;
        serde_json::from_slice(&answer)
            .map_err(|error| unavailable(format!("the answer cannot be read: {error}")))
    }

    /// Returns the known answer, or asks for it.
    fn once(&self, question: String, ask: impl FnOnce(&str) -> Answer) -> Answer {
        let mut answers = self.answers.lock().unwrap_or_else(PoisonError::into_inner);
        if let Some(answer) = answers.get(&question) {
            return answer.clone();
        }
        if answers.len() >= MOST_LOOK_UPS {
            return Err(LookupError::Unavailable {
                what: question,
                text: format!("this request needs more than {MOST_LOOK_UPS} lookups"),
            });
        }

        let answer = ask(&question);
        answers.insert(question, answer.clone());
        answer
    }
}

impl Cluster for Lookups<'_> {
    fn list(&self, listed: &'static Listed) -> Result<Vec<Arc<Value>>, LookupError> {
        self.once(format!("{} {}", listed.api_version, listed.kind), |what| {
            let mut payload = json!({
                "api_version": listed.api_version,
                "kind": listed.kind,
                "label_selector": null,
                "field_selector": null,
                "field_masks": listed.mask,
            });
            let mut answer = if self.lists_cluster {
                self.ask("list_resources_all", &payload, what)?
            } else {
                payload["namespace"] = self.namespace.into();
                self.ask("list_resources_by_namespace", &payload, what)?
            };
            let Some(Value::Array(items)) = answer.get_mut("items").map(Value::take) else {
                let text = "the answer has no items".to_owned();
                return Err(LookupError::Unavailable {
                    what: what.to_owned(),
                    text,
                });
            };
            let is_near = |item: &Value| {
                !self.lists_cluster || item["metadata"]["namespace"] == self.namespace
            };
            Ok(items.into_iter().filter(is_near).map(Arc::new).collect())
        })
    }

    fn get(
        &self,
        api_version: &str,
        kind: &str,
        name: &str,
    ) -> Result<Option<Arc<Value>>, LookupError> {
        let answer = self.once(format!("{api_version} {kind} {name}"), |what| {
            let payload = json!({
                "api_version": api_version,
                "kind": kind,
                "name": name,
                "namespace": self.namespace,
                "disable_cache": true,
            });
            match self.ask("get_resource", &payload, what) {
                Ok(object) => Ok(vec![Arc::new(object)]),
                // `callback_handler/kubernetes/client.rs` of the host. Without the name the kind itself is unknown.
                Err(LookupError::Unavailable { text, .. })
                    if text.contains("Cannot find ") && text.contains(" named '") =>
                {
                    Ok(Vec::new())
                }
                Err(error) => Err(error),
            }
        });
        Ok(answer?.pop())
    }

    fn allows(&self, access: &Access<'_>) -> Result<bool, LookupError> {
        let attributes = json!({
            "verb": access.verb,
            "group": access.group,
            "resource": access.resource,
            "subresource": access.subresource,
            "namespace": (!access.is_cluster_wide).then_some(self.namespace),
        });
        let payload = json!({
            "subject_access_review": {
                "user": access.user,
                "groups": access.groups,
                "resource_attributes": attributes,
            },
            "disable_cache": false,
        });

        Ok(self.ask("can_i", &payload, ACCESS)?["allowed"] == true)
    }

    fn has_failed(&self) -> bool {
        let answers = self.answers.lock().unwrap_or_else(PoisonError::into_inner);
        let mut answers = answers.values();
        answers.any(|answer| matches!(answer, Err(LookupError::Unavailable { .. })))
    }
}
