//! Nodes may lack the label by which the members are kept apart.

use policy::{Findings, RuleError, Words};
use serde::Serialize;

use crate::view::View;
use crate::words::shorten;

#[derive(Serialize)]
#[serde(rename_all = "camelCase")]
struct UnknownDomain {
    topology_key: String,
    #[serde(skip)]
    fix: String,
}

impl Words for UnknownDomain {
    fn reason(&self) -> String {
        format!(
            "Quorate does not know whether every node has the label {}",
            self.topology_key
        )
    }

    fn why(&self) -> String {
        "members may share a node without this label".to_owned()
    }

    fn fix(&self) -> String {
        format!(
            "{}; or, if every node has the label, list it in the policy's setting domains",
            self.fix
        )
    }
}

pub(super) fn check(view: &View<'_>, findings: &mut Findings<'_>) -> Result<(), RuleError> {
    if let Some(term) = view
        .separators()?
        .iter()
        .find(|term| !term.domain.holds_nodes)
    {
        let (topology_key, edits) = (shorten(term.topology_key), view.own_term());
        let words = UnknownDomain {
            topology_key: topology_key.clone(),
            fix: view.own_term_advice(),
        };
        findings.push(
            view.warning(&term.node.get("topologyKey")?, words, edits)
                .about(topology_key),
        );
    }
    Ok(())
}
