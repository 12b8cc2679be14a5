//! The metadata of a policy: its `metadata.yml`, and the section of its module that Kubewarden reads.

mod error;
pub(crate) mod requests;
mod rules;
mod section;
#[cfg(test)]
mod tests;
mod yaml;

use std::collections::{BTreeMap, BTreeSet};

use semver::Version;
use serde::{Deserialize, Serialize};

pub(crate) use self::section::{annotate, read};

/// The metadata of one policy: the content of `io.kubewarden.metadata`.
///
/// The order of the fields is the order of the keys in the section, so it must stay as it is.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
pub(crate) struct Metadata {
    /// The protocol between host and policy. [`annotate`] sets it.
    pub(crate) protocol_version: Option<ProtocolVersion>,
    /// The requests that the policy wants to see.
    pub(crate) rules: Vec<Rule>,
    /// Facts for people and for audit reports.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub(crate) annotations: Option<BTreeMap<String, String>>,
    /// Whether the policy may change the object.
    pub(crate) mutating: bool,
    /// Whether the audit scanner may check existing objects with it.
    #[serde(default = "background_audit_default")]
    pub(crate) background_audit: bool,
    /// The way in which the host runs the module.
    #[serde(default)]
    pub(crate) execution_mode: ExecutionMode,
    /// The input of the policy: Kubernetes requests or any JSON.
    #[serde(default)]
    pub(crate) policy_type: PolicyType,
    /// The kinds that the policy looks up in the cluster.
    #[serde(default)]
    pub(crate) context_aware_resources: BTreeSet<ContextAwareResource>,
    /// The host functions that the policy calls, such as `kubernetes/list_resources_by_namespace`. They are only
    /// information for readers: the host does not check them.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub(crate) host_capabilities: Option<BTreeSet<String>>,
    /// The oldest Kubewarden that can run the policy.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub(crate) minimum_kubewarden_version: Option<Version>,
}

impl Metadata {
    pub(crate) fn annotation(&self, key: &str) -> Option<&str> {
        Some(self.annotations.as_ref()?.get(key)?)
    }
}

const fn background_audit_default() -> bool {
    true
}

/// The protocol between host and policy.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) enum ProtocolVersion {
    /// Not a waPC policy.
    Unknown,
    /// The only protocol so far.
    #[serde(rename = "v1")]
    V1,
}

/// The way in which the host runs a module.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) enum ExecutionMode {
    /// Through waPC: policies that use Kubewarden's SDK.
    #[default]
    #[serde(rename = "kubewarden-wapc")]
    KubewardenWapc,
    /// Rego, as Open Policy Agent compiles it.
    #[serde(rename = "opa")]
    Opa,
    /// Rego, with Gatekeeper's inputs.
    #[serde(rename = "gatekeeper")]
    Gatekeeper,
    /// A plain WASI program.
    #[serde(rename = "wasi")]
    Wasi,
}

/// The input that a policy judges.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "lowercase")]
pub(crate) enum PolicyType {
    /// Admission requests.
    #[default]
    Kubernetes,
    /// Any JSON.
    Raw,
}

/// A rule. Each list must contain the value of the request, or `*`.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
pub(crate) struct Rule {
    /// The API groups. The core group is the empty text.
    pub(crate) api_groups: Vec<String>,
    /// The versions of the groups.
    pub(crate) api_versions: Vec<String>,
    /// The resources: `pods`, `pods/status`, `pods/*`, `*/scale`, `*` or `*/*`. Without a slash, subresources do not
    /// match.
    pub(crate) resources: Vec<String>,
    /// The operations: `CREATE`, `UPDATE`, `DELETE`, `CONNECT` or `*`.
    pub(crate) operations: Vec<String>,
}

/// A kind that a policy may look up. Both fields must match exactly.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
pub(crate) struct ContextAwareResource {
    /// The API version, such as `policy/v1`.
    pub(crate) api_version: String,
    /// The kind, such as `PodDisruptionBudget`.
    pub(crate) kind: String,
}
