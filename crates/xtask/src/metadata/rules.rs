//! Refuses metadata that the API server or Kubewarden would refuse later.

use super::error::Problem;
use super::{ExecutionMode, Metadata};

const OPERATIONS: [&str; 5] = ["CREATE", "UPDATE", "DELETE", "CONNECT", "*"];
const SEVERITY: &str = "io.kubewarden.policy.severity";
const SEVERITIES: [&str; 5] = ["info", "low", "medium", "high", "critical"];

impl Metadata {
    /// Returns the first problem.
    ///
    /// The checks of the rules are those of `validateRule` in Kubernetes
    /// (`pkg/apis/admissionregistration/validation/validation.go`). Only there, some depend on the order of a list.
    pub(crate) fn check(&self) -> Result<(), Problem> {
        if self.execution_mode != ExecutionMode::KubewardenWapc {
            let reason = "must be kubewarden-wapc, or absent";
            return Err(Problem::new("/executionMode", reason));
        }
        let severity = self.annotation(SEVERITY);
        if let Some(severity) = severity.filter(|severity| !SEVERITIES.contains(severity)) {
            let reason = format!("must be one of {}, not `{severity}`", SEVERITIES.join(", "));
            return Err(Problem::new(format!("/annotations/{SEVERITY}"), reason));
        }
        for (index, rule) in self.rules.iter().enumerate() {
            for (key, entries) in [
                ("apiGroups", &rule.api_groups),
                ("apiVersions", &rule.api_versions),
                ("resources", &rule.resources),
                ("operations", &rule.operations),
            ] {
                check_entries(key, entries)
                    .map_err(|reason| Problem::new(format!("/rules/{index}/{key}"), reason))?;
            }
        }
        Ok(())
    }
}

fn check_entries(key: &str, entries: &[String]) -> Result<(), String> {
    // The core API group has an empty name.
    if entries.is_empty() || key != "apiGroups" && entries.iter().any(String::is_empty) {
        return Err("must not be empty".to_owned());
    }
    let unknown = entries.iter().find(|it| !OPERATIONS.contains(&it.as_str()));
    if let Some(unknown) = unknown.filter(|_| key == "operations") {
        let known = OPERATIONS.join(", ");
        return Err(format!("must be one of {known}, not `{unknown}`"));
    }
    for (index, entry) in entries.iter().enumerate() {
        let mut others = entries[..index].iter().chain(&entries[index + 1..]);
        if let Some(wider) = others.find(|other| covers(other, entry)) {
            return Err(format!("`{wider}` covers `{entry}`: keep one of them"));
        }
    }
    Ok(())
}

/// Returns whether a rule with the entry `wide` needs no entry `narrow`. `*` stands for all resources, but for no subresource.
fn covers(wide: &str, narrow: &str) -> bool {
    match (wide.split_once('/'), narrow.split_once('/')) {
        (Some(("*", "*")), _) => true,
        (Some((resource, subresource)), Some((narrow, below))) => {
            (resource == "*" || resource == narrow) && (subresource == "*" || subresource == below)
        }
        (None, None) => wide == "*" || wide == narrow,
        _ => false,
    }
}
