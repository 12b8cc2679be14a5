//! A member keeps its data on its node, but can move to another one.

use policy::{Findings, Level, RuleError, Words};
use serde::Serialize;
use workload::{FieldError, Node};

use crate::View;
use crate::names::Names;
use crate::volume::Place;

/// Labels that all nodes of a usual cluster share.
const COMMON: [&str; 4] = [
    "kubernetes.io/os",
    "kubernetes.io/arch",
    "beta.kubernetes.io/os",
    "beta.kubernetes.io/arch",
];

#[derive(Serialize)]
struct DataOnHostPath {
    #[serde(flatten)]
    names: Names,
}

impl Words for DataOnHostPath {
    fn reason(&self) -> String {
        let (data, volume) = (self.names.keeps_data(), &self.names.volume);
        format!("{data} in the hostPath {volume}, but the pod can move to another node")
    }

    fn why(&self) -> String {
        "the data stays on the old node, so the member starts without it".to_owned()
    }

    fn fix(&self) -> String {
        let fix = self.names.fix();
        format!("{fix}; or tie the pods to their nodes by a nodeSelector")
    }
}

pub(super) fn check(view: &View<'_>, findings: &mut Findings<'_>) -> Result<(), RuleError> {
    if view.is_static || is_tied(&view.pod.get("spec")?)? {
        return Ok(());
    }
    for data in view.data()? {
        if matches!(data.place, Place::HostPath(_))
            && (view.votes(data) || !data.system.storage().may_be_temporary)
        {
            findings.push(data.finding(
                Level::Warning,
                DataOnHostPath {
                    names: data.names(),
                },
            ));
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
