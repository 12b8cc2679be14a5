//! Answers the calls that a policy makes to its host, from the objects of a [`Cluster`].
//!
//! The order of the checks and the texts are those of the host (`runtimes/callback.rs` and
//! `callback_handler/kubernetes` in its policy evaluator). A cluster in memory differs in these points:
//!
//! * If the API server refuses a selector, the host waits for ever. Here, the policy gets the API server's error.
//! * A kind is known if Kubernetes 1.36 serves it or a `CustomResourceDefinition` among the objects declares it. It is
//!   also known if one of the objects has it, because a manifest with a custom resource expects it to be installed.
//! * All other kinds, and removed API versions, give `Cannot find resource`. The host uses another text if the group
//!   does not exist.
//! * Objects are listed in the requested API version, even if they were written in another one: see [`cluster::convert`].
//!   Events of `v1` and of `events.k8s.io/v1` are kept apart.
//! * Built-in objects in lists have neither `apiVersion` nor `kind`, as in the lists of an API server. The host's watch
//!   may add both later, so a policy must not rely on either.
//! * `can_i` is an error, because there are no roles and no users. "Yes" and "no" would both be a guess that decides.
//!   In a case, the key `authorized` gives the answer.
//! * Registries, the network and certificates are out of reach, because an offline check opens no connection.

use std::sync::Arc;

use cluster::Cluster;
use cluster::convert::convert;
use cluster::resources::{Origin, Resource, stored_version};
use serde::Deserialize;
use serde::de::Error as _;
use serde_json::{Map, Value, json};

use crate::grants::{Grants, OPERATIONS};
use crate::selector::{FieldSelector, LabelSelector};
use crate::view::{Masks, reflected, shown};

/// The only binding of a Kubewarden host.
const BINDING: &str = "kubewarden";

/// The reason why a call is refused or fails. The host passes the same text to the guest.
#[derive(Debug, thiserror::Error)]
pub(crate) enum CallError {
    /// The binding is not [`BINDING`].
    #[error("unknown binding: {0}")]
    UnknownBinding(String),
    /// The administrator has not granted the capability of this path.
    #[error(
        "Policy has not been granted access to the '{0}' host capability. The violation has been reported."
    )]
    CapabilityDenied(String),
    /// The namespace of operations does not exist.
    #[error("unknown namespace: {0}")]
    UnknownNamespace(String),
    /// The operation does not exist.
    #[error("unknown operation: {0}")]
    UnknownOperation(String),
    /// The payload is not the JSON that the operation expects.
    #[error("{0}")]
    Payload(#[from] serde_json::Error),
    /// The administrator has not granted look-ups of this API version and kind.
    #[error(
        "Policy has not been granted access to Kubernetes {0} resources. The violation has been reported."
    )]
    ResourceDenied(String),
    /// The call is allowed, but it has no answer.
    #[error("Callback evaluation failure: {0}")]
    Evaluation(String),
}

/// The query of both list operations. Without a namespace, it selects the objects of all namespaces.
#[derive(Deserialize)]
struct Query {
    api_version: String,
    kind: String,
    namespace: Option<String>,
    label_selector: Option<String>,
    field_selector: Option<String>,
    field_masks: Option<Masks>,
}

#[derive(Deserialize)]
struct Get {
    api_version: String,
    kind: String,
    name: String,
    namespace: Option<String>,
    /// The host requires this field. It has no effect here, because the objects never change.
    #[serde(rename = "disable_cache")]
    _disable_cache: bool,
    field_masks: Option<Masks>,
}

#[derive(Deserialize)]
struct CanI {
    subject_access_review: SubjectAccessReview,
    #[serde(rename = "disable_cache")]
    _disable_cache: bool,
}

#[derive(Deserialize)]
struct SubjectAccessReview {
    user: String,
}

/// The host of one evaluation.
#[derive(Clone, Debug)]
pub(crate) struct Host {
    pub(crate) cluster: Arc<Cluster>,
    pub(crate) grants: Grants,
    /// The answer to `can_i`. Only a case has one.
    pub(crate) is_authorized: Option<bool>,
}

impl Host {
    /// Returns a host that cannot say what a user may do.
    pub(crate) fn new(cluster: Arc<Cluster>, grants: Grants) -> Self {
        Self {
            cluster,
            grants,
            is_authorized: None,
        }
    }

    /// Answers one call of a policy. `binding`, `namespace` and `operation` are those of waPC, such as `kubewarden`, `kubernetes` and
    /// `get_resource`.
    pub(crate) fn call(
        &self,
        binding: &str,
        namespace: &str,
        operation: &str,
        payload: &[u8],
    ) -> Result<Arc<[u8]>, CallError> {
        if binding != BINDING {
            return Err(CallError::UnknownBinding(binding.to_owned()));
        }
        if namespace == "tracing" {
            // Log lines are for the authors of a policy, not for its users.
            return if operation == "log" {
                Ok(Arc::default())
            } else {
                Err(CallError::UnknownOperation(operation.to_owned()))
            };
        }
        let path = format!("{namespace}/{operation}");
        if !self.grants.allows_capability(&path) {
            return Err(CallError::CapabilityDenied(path));
        }
        let answer = match (namespace, operation) {
            ("kubernetes", "list_resources_by_namespace") => {
                let query: Query = serde_json::from_slice(payload)?;
                if query.namespace.is_none() {
                    return Err(serde_json::Error::missing_field("namespace").into());
                }
                self.list(&query, &self.discover(&query.api_version, &query.kind)?)
            }
            ("kubernetes", "list_resources_all") => {
                let mut query: Query = serde_json::from_slice(payload)?;
                query.namespace = None;
                self.list(&query, &self.discover(&query.api_version, &query.kind)?)
            }
            ("kubernetes", "get_resource") => {
                let get: Get = serde_json::from_slice(payload)?;
                self.get(&get, &self.discover(&get.api_version, &get.kind)?)
            }
            ("kubernetes", "can_i") => {
                let request: CanI = serde_json::from_slice(payload)?;
                let user = request.subject_access_review.user;
                match self.is_authorized {
                    Some(allowed) => Ok(json!({ "allowed": allowed })),
                    None => Err(format!(
                        "{path} cannot be answered offline: there is no API server to ask what {user:?} may do"
                    )),
                }
            }
            ("oci" | "net" | "crypto", _) if OPERATIONS.contains(&path.as_str()) => Err(format!(
                "{path} cannot be answered offline: this host opens no connection"
            )),
            ("kubernetes" | "oci" | "net" | "crypto", _) => {
                return Err(CallError::UnknownOperation(operation.to_owned()));
            }
            _ => return Err(CallError::UnknownNamespace(namespace.to_owned())),
        };
        Ok(serde_json::to_vec(&answer.map_err(CallError::Evaluation)?)?.into())
    }

    fn list(&self, query: &Query, resource: &Resource) -> Result<Value, String> {
        let (api_version, kind) = (&query.api_version, &query.kind);
        if query.namespace.is_some() && !resource.namespaced {
            return Err(format!(
                "resource {api_version}/{kind} is cluster wide. Cannot search for it inside of a namespace"
            ));
        }
        let labels = LabelSelector::parse(query.label_selector.as_deref().unwrap_or_default())?;
        let fields = FieldSelector::parse(query.field_selector.as_deref().unwrap_or_default())?;

        let mut items = Vec::new();
        for (namespace, object) in
            self.cluster
                .of_kind(api_version, kind, query.namespace.as_deref())
        {
            let metadata = object.get("metadata").unwrap_or(&Value::Null);
            if fields.matches(metadata["name"].as_str().unwrap_or_default(), namespace)
                && labels.matches(metadata["labels"].as_object())
            {
                let mut item = in_version(object, api_version, kind);
                // In the lists of an API server, items of built-in kinds have no type.
                if resource.origin == Origin::BuiltIn {
                    item.retain(|key, _| key != "apiVersion" && key != "kind");
                }
                items.push(reflected(shown(
                    item,
                    namespace,
                    query.field_masks.as_ref(),
                )));
            }
        }
        let mut list =
            json!({ "apiVersion": api_version, "kind": format!("{kind}List"), "metadata": {} });
        list["items"] = items.into();
        Ok(list)
    }

    fn get(&self, get: &Get, resource: &Resource) -> Result<Value, String> {
        let (api_version, kind, name) = (&get.api_version, &get.kind, &get.name);
        let namespace = match (resource.namespaced, &get.namespace) {
            (false, _) => "",
            (true, Some(namespace)) => namespace,
            (true, None) => {
                return Err(format!(
                    "Resource {api_version}/{kind} is namespaced, but no namespace was provided"
                ));
            }
        };
        let found = self.cluster.find(api_version, kind, namespace, name);
        let Some(found) = found
            .and_then(|it| it.as_object())
            .filter(|_| !name.is_empty())
        else {
            return Err(format!(
                "Cannot find {api_version}/{kind} named '{name}' inside of namespace '{:?}'",
                get.namespace
            ));
        };
        let object = in_version(found, api_version, kind);
        Ok(shown(object, namespace, get.field_masks.as_ref()))
    }

    /// Returns the resource that discovery would find, if the policy may look it up.
    fn discover(&self, api_version: &str, kind: &str) -> Result<Resource, CallError> {
        let name = format!("{api_version}/{kind}");
        if !self.grants.allows_resource(api_version, kind) {
            return Err(CallError::ResourceDenied(name));
        }
        let resource = self.cluster.resources().served(api_version, kind);
        resource.ok_or_else(|| CallError::Evaluation(format!("Cannot find resource {name}")))
    }
}

/// Returns an object in the requested API version.
fn in_version(object: &Map<String, Value>, api_version: &str, kind: &str) -> Map<String, Value> {
    let mut object = object.clone();
    if stored_version(api_version, kind).is_some_and(|stored| stored != api_version)
        && let Value::Object(converted) = convert(&object.clone().into(), api_version)
    {
        object = converted;
    }
    object.insert("apiVersion".to_owned(), api_version.into());
    object
}
