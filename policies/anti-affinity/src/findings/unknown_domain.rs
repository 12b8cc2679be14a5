//! Nodes may lack the label by which the members are kept apart.

use policy::{Findings, Plain, RuleError};
use serde_json::json;

use crate::view::View;
use crate::words::shorten;

pub(super) fn check(view: &View<'_>, findings: &mut Findings<'_>) -> Result<(), RuleError> {
    if let Some(term) = view
        .separators()?
        .iter()
        .find(|term| !term.domain.holds_nodes)
    {
        let (topology_key, edits) = (shorten(term.topology_key), view.own_term());
        let advice = view.own_term_advice();
        let words = Plain {
            reason: &format!(
                "Quorate does not know whether every node has the label {topology_key}"
            ),
            why: "members may share a node without this label",
            fix: &format!(
                "{advice}; or, if every node has the label, list it in the policy's setting domains"
            ),
        };
        let words = words.with(json!({ "topologyKey": topology_key }));
        findings.push(
            view.warning(&term.node.get("topologyKey")?, words, edits)
                .about(topology_key),
        );
    }
    Ok(())
}
