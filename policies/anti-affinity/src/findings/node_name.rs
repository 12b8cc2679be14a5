//! `nodeName` puts all members on one node.

use policy::quorum::all_members;
use policy::{Findings, Problem, RuleError, Words};
use serde::Serialize;
use workload::edit::Edit;

use crate::view::View;
use crate::words::{Loss, shorten};

#[derive(Serialize)]
struct NodeName {
    node: String,
    #[serde(flatten)]
    loss: Loss,
}

impl Words for NodeName {
    fn reason(&self) -> String {
        format!(
            "nodeName puts {} on the node {}, without the scheduler",
            all_members(self.loss.members),
            self.node
        )
    }

    fn why(&self) -> String {
        self.loss.why("node")
    }

    fn fix(&self) -> String {
        "remove nodeName".to_owned()
    }
}

pub(super) fn check(view: &View<'_>, findings: &mut Findings<'_>) -> Result<(), RuleError> {
    let node_name = view.placement.pod.get("nodeName")?;
    if let Some(node) = node_name.string()?.filter(|name| !name.is_empty()) {
        let words = NodeName {
            node: shorten(node),
            loss: view.loss(view.placement.set.replicas),
        };
        let mut finding = view
            .error(&node_name, words)
            .together(view.placement.set.replicas)
            .suggest(vec![Edit::remove(node_name.path())]);
        finding.problem = Problem::Forbidden;
        findings.push(finding);
    }
    Ok(())
}
