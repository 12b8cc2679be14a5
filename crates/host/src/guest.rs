//! Policies: modules with their settings, and with the rules and grants of their metadata.

use std::collections::BTreeMap;
use std::sync::Arc;

use cluster::Cluster;
use corpus::{Kinds, Requests};
use serde::Deserialize;
use serde::de::DeserializeOwned;
use serde_json::{Map, Value, json};

use crate::calls::Host;
use crate::engine::Engine;
use crate::error::Error;
use crate::grants::Grants;
use crate::metadata::{self, ContextAwareResource, Rule};
use crate::module::Module;
use crate::rules::{Matched, matching};

/// A policy with its settings. Clones share the code.
#[derive(Clone)]
pub(crate) struct Guest {
    pub(crate) module: Module,
    /// The requests that it gets, and the look-ups that it may make. An administrator may replace those of its metadata.
    pub(crate) rules: Vec<Rule>,
    pub(crate) grants: Grants,
    settings: Value,
}

/// The response of a policy to a request.
#[derive(Debug, Clone, PartialEq, Deserialize)]
pub(crate) struct ValidationResponse {
    /// Whether the request is allowed.
    pub(crate) accepted: bool,
    /// The reason for a rejection.
    pub(crate) message: Option<String>,
    /// The HTTP status of a rejection.
    pub(crate) code: Option<u16>,
    /// The whole object after the policy's changes, if it makes any.
    pub(crate) mutated_object: Option<Value>,
    /// Entries for the audit log.
    pub(crate) audit_annotations: Option<BTreeMap<String, String>>,
    /// Warnings for the user who sent the request.
    pub(crate) warnings: Option<Vec<String>>,
}

#[derive(Deserialize)]
struct SettingsValidationResponse {
    valid: bool,
    message: Option<String>,
}

impl Guest {
    /// Reads the content of a `.wasm` file. The policy has no settings yet.
    ///
    /// It may look up the kinds that its metadata lists under `contextAwareResources`.
    pub(crate) fn load(engine: &Engine, wasm: &[u8]) -> Result<Self, Error> {
        let metadata = metadata::read(wasm).map_err(|error| Error::Module(format!("{error:#}")))?;
        if metadata.policy_type.as_deref() == Some("raw") {
            return Err(Error::Module(
                "it is a raw policy, which does not validate Kubernetes objects".to_owned(),
            ));
        }
        Ok(Self {
            module: Module::new(engine, wasm)?,
            rules: metadata.rules,
            grants: Grants::cluster_wide(kinds(metadata.context_aware_resources)),
            settings: Value::Object(Map::new()),
        })
    }

    /// Returns the policy with these settings, which it checks.
    pub(crate) fn with_settings(self, settings: Map<String, Value>) -> Result<Self, Error> {
        let policy = Self {
            settings: Value::Object(settings),
            ..self
        };
        let nothing = Arc::new(Cluster::new([]));
        let response: SettingsValidationResponse =
            policy.call("validate_settings", &policy.settings, &nothing)?;
        if !response.valid {
            let reason = response.message.as_deref().unwrap_or("it gives no reason");
            return Err(Error::Settings(reason.to_owned()));
        }
        Ok(policy)
    }

    /// Returns the request that the policy gets when `object` is created, or `None` if its rules do not match.
    pub(crate) fn request(
        &self,
        object: &Value,
        cluster: &Cluster,
    ) -> Result<Option<Value>, Error> {
        let requests = Requests::new(cluster.resources());
        let request = requests.create(object)?;
        let request = match matching(&self.rules, &request, cluster.resources()) {
            None => return Ok(None),
            Some(Matched::AsSent) => request,
            Some(Matched::As(api_version)) => requests.sent_as(api_version).create(object)?,
        };
        Ok(Some(serde_json::to_value(request)?))
    }

    /// Returns the response to a request. `cluster` answers the look-ups of the policy.
    pub(crate) fn validate(
        &self,
        request: &Value,
        cluster: &Arc<Cluster>,
    ) -> Result<ValidationResponse, Error> {
        let payload = json!({"request": request, "settings": self.settings});
        self.call("validate", &payload, cluster)
    }

    fn call<T: DeserializeOwned>(
        &self,
        operation: &str,
        payload: &Value,
        cluster: &Arc<Cluster>,
    ) -> Result<T, Error> {
        let host = Host::new(Arc::clone(cluster), self.grants.clone());
        let response = self
            .module
            .call(operation, &serde_json::to_vec(payload)?, host)?;
        Ok(serde_json::from_slice(&response)?)
    }
}

/// Returns the kinds that the metadata of a module, or an administrator, names.
pub(crate) fn kinds(resources: impl IntoIterator<Item = ContextAwareResource>) -> Kinds {
    resources
        .into_iter()
        .map(|resource| (resource.api_version, resource.kind))
        .collect()
}
