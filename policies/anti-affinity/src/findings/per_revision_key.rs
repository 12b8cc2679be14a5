//! The rule keeps only members of the same revision apart.

use policy::{Finding, Findings, Plain, RuleError};
use serde_json::json;
use workload::FieldError;

use crate::domain::{NODE, shared_during_update};
use crate::remedy::instructions;
use crate::term::Term;
use crate::view::View;
use crate::words::shorten;
use crate::zones::ZoneFlaw;

pub(super) fn check(view: &View<'_>, findings: &mut Findings<'_>) -> Result<(), RuleError> {
    findings.add(on_nodes(view))?;
    findings.add(in_zones(view))
}

/// Returns that members of different revisions may share a node.
fn on_nodes(view: &View<'_>) -> Result<Option<Finding>, FieldError> {
    let separators = view.separators()?;
    let term = separators.into_iter().find(|term| !term.spans_revisions());
    term.map(|term| finding(view, term, NODE)).transpose()
}

/// Returns that too many members of different revisions may be in one zone.
fn in_zones(view: &View<'_>) -> Result<Option<Finding>, FieldError> {
    let Some(ZoneFlaw::OneRevision(term)) = view.zone_flaw()? else {
        return Ok(None);
    };
    finding(view, term, &view.settings.zone_key).map(Some)
}

fn finding<'a>(
    view: &View<'a>,
    term: &Term<'a>,
    topology_key: &str,
) -> Result<Finding, FieldError> {
    let edits = view.select_members(term, false);
    let topology_key = shorten(topology_key);
    let words = Plain {
        reason: "matchLabelKeys selects only members of the same revision",
        why: &format!("during an update, {}", shared_during_update(&topology_key)),
        fix: &instructions(&edits),
    };
    let words = words.with(json!({ "topologyKey": topology_key }));
    Ok(view
        .warning(&term.node.get("matchLabelKeys")?, words, edits)
        .about(term.subject()))
}
