//! A member keeps its data on its node, but can move to another one.

use policy::{Findings, Level, Plain, RuleError};
use workload::{FieldError, Node};

use crate::View;
use crate::volume::Place;

/// Labels that all nodes of a usual cluster share.
const COMMON: [&str; 4] = [
    "kubernetes.io/os",
    "kubernetes.io/arch",
    "beta.kubernetes.io/os",
    "beta.kubernetes.io/arch",
];

pub(super) fn check(view: &View<'_>, findings: &mut Findings<'_>) -> Result<(), RuleError> {
    if view.is_static || is_tied(&view.pod.get("spec")?)? {
        return Ok(());
    }
    for data in view.data()? {
        if matches!(data.place, Place::HostPath(_))
            && (view.votes(data) || !data.system.storage().may_be_temporary)
        {
            let names = data.names();
            let (keeps_data, volume, fix) = (names.keeps_data(), data.volume, names.fix());
            let words = Plain {
                reason: &format!(
                    "{keeps_data} in the hostPath {volume}, but the pod can move to another node"
                ),
                why: "the data stays on the old node, so the member starts without it",
                fix: &format!("{fix}; or tie the pods to their nodes by a nodeSelector"),
            };
            findings.push(data.finding(Level::Warning, words.with(names)));
        }
    }
    Ok(())
}

/// Returns whether the pods with this spec can only run on chosen nodes.
pub(crate) fn is_tied(pod: &Node<'_>) -> Result<bool, FieldError> {
    let is_choice = |key: &str| !COMMON.contains(&key);
    if !pod.text_at("nodeName")?.is_empty()
        || pod
            .string_map_at("nodeSelector")?
            .iter()
            .any(|(key, _)| is_choice(key))
    {
        return Ok(true);
    }
    let required =
        pod.dig("affinity.nodeAffinity.requiredDuringSchedulingIgnoredDuringExecution")?;
    for term in required.items_at("nodeSelectorTerms")? {
        for list in ["matchExpressions", "matchFields"] {
            for expression in term.items_at(list)? {
                if is_choice(expression.text_at("key")?) {
                    return Ok(true);
                }
            }
        }
    }
    Ok(false)
}
