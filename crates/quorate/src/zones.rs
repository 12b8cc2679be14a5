//! Finds the systems that survive the failure of a zone. A check ignores zones by default, so the map asks the policy again.

use policy::quorum::majority;
use policy::{Judge, SettingsError};
use serde_json::json;

use crate::applied::{Applied, InNamespace};
use crate::judge::request;
use crate::system::System;

/// The policy `anti-affinity` with its rules about zones.
pub(crate) struct Zones(Box<dyn Judge>);

impl Zones {
    pub(crate) fn new() -> Result<Self, SettingsError> {
        // Only the answers about systems that vote are used.
        let policy = builtin::POLICIES.iter().find(|policy| policy.name == "anti-affinity");
        let policy = policy.ok_or_else(|| SettingsError::new("", "the map needs the policy anti-affinity"))?;
        Ok(Self((policy.configure)(&json!({ "zones": "warn", "unknown": "majority" }))?))
    }

    /// Returns whether no zone can get more members of the system than may fail.
    pub(crate) fn separate(&self, system: &System, applied: &Applied) -> bool {
        let [set] = system.sets.as_slice() else { return false };
        // The policy counts the majority of all members, which is not enough for groups.
        let is_majority =
            system.members.is_some_and(|members| members > 2 && system.needed() == Some(majority(members)));
        let Some(position) = applied.find(set).filter(|_| is_majority) else { return false };
        let pod = &applied.value(position)["spec"]["template"]["spec"];
        if pod["affinity"].is_null() && pod["topologySpreadConstraints"].is_null() {
            return false;
        }
        let cluster = InNamespace { cluster: &applied.cluster, name: set.namespace.as_deref().unwrap_or_default() };
        let response = self.0.evaluate(&request(applied, position), &cluster);
        // The rules leave a note if they run.
        !response.notes.is_empty() && response.findings.is_empty()
    }
}
