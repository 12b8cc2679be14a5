//! This update changes something that the rules depend on, so that old and new members are not kept apart.

use policy::{Finding, Findings, RuleError, Words};
use serde::Serialize;
use workload::edit::Edit;
use workload::{FieldError, Node};

use crate::domain::{NODE, shared_during_update};
use crate::host_ports::{conflict, host_ports};
use crate::nodes::missing_affinity;
use crate::placement::Placement;
use crate::remedy::{change, instructions};
use crate::term::{Kind, Term};
use crate::view::View;
use crate::words::shorten;
use crate::zones::ZoneFlaw;

#[derive(Serialize)]
#[serde(rename_all = "camelCase")]
struct UpdateUnseen {
    #[serde(flatten)]
    change: Change,
    topology_key: String,
    #[serde(skip)]
    fix: String,
}

/// The reason why old and new members are not kept apart.
#[derive(Serialize)]
#[serde(tag = "change", rename_all = "kebab-case")]
enum Change {
    /// The update changes a label that the term selects by.
    Label { label: String },
    /// The new term does not select the old members.
    Selector,
    /// The update changes the ordinals.
    Ordinals,
    /// The update changes the host ports.
    HostPorts,
    /// The update moves the members to other nodes.
    Nodes,
}

impl Words for UpdateUnseen {
    fn reason(&self) -> String {
        let reason = match &self.change {
            Change::Label { label } => {
                return format!(
                    "this update changes the label {label}, by which the members are kept apart"
                );
            }
            Change::Selector => {
                "this update changes the selector, which then leaves out the old members"
            }
            Change::Ordinals => {
                "this update starts members with new ordinals before it stops the old ones"
            }
            Change::HostPorts => "this update changes the host ports that keep the members apart",
            Change::Nodes => {
                "this update moves the members to other nodes, and old members on the former ones are not counted"
            }
        };
        reason.to_owned()
    }

    fn why(&self) -> String {
        format!(
            "until the update is done, {}",
            shared_during_update(&self.topology_key)
        )
    }

    fn fix(&self) -> String {
        self.fix.clone()
    }
}

pub(super) fn check(view: &View<'_>, findings: &mut Findings<'_>) -> Result<(), RuleError> {
    if let Some(old) = &view.old {
        findings.add(on_nodes(view, old))?;
        findings.add(in_zones(view, old))?;
    }
    Ok(())
}

fn finding(
    view: &View<'_>,
    field: &Node<'_>,
    change: Change,
    topology_key: &str,
    edits: Vec<Edit>,
) -> Finding {
    let words = UpdateUnseen {
        change,
        topology_key: shorten(topology_key),
        fix: instructions(&edits),
    };
    view.warning(field, words, edits)
}

/// Returns that an old and a new member may share a node.
fn on_nodes<'a>(view: &View<'a>, old: &Placement<'a>) -> Result<Option<Finding>, FieldError> {
    let (placement, separators) = (&view.placement, view.separators()?);
    let ports = host_ports(&placement.pod)?;
    // An old state that cannot be read is compared with nothing.
    let Ok(old_ports) = host_ports(&old.pod) else {
        return Ok(None);
    };
    let is_apart = view.flaws()?.is_empty() && separators.iter().all(|term| term.spans_revisions());
    if !is_apart || conflict(&ports, &old_ports) || placement.is_elsewhere(old)? {
        return Ok(None);
    }
    if let Some(constraint) = separators.iter().find(|term| term.is_constraint())
        && old.moves_to(placement)
    {
        let field = constraint.node.get("minDomains")?;
        return Ok(Some(
            finding(view, &field, Change::Ordinals, NODE, view.own_term())
                .about(constraint.subject()),
        ));
    }
    let is_known = separators.iter().all(|term| term.domain.holds_nodes);
    let holds = |term: &Term<'a>| {
        term.kind == Kind::Required
            && term.spans_revisions()
            && (term.domain.holds_nodes || !is_known)
    };
    // Of an old and a new member, at least one must select the other.
    let terms = [placement.terms(holds), separators.clone()].concat();
    let (old_ones, new_ones) = (
        old.unselected(&terms, true),
        placement.unselected(&old.terms(holds), true),
    );
    if old_ones == 0 || new_ones == 0 {
        return Ok(None);
    }
    if !ports.is_empty() {
        let field = missing_affinity(&placement.pod)?;
        return Ok(Some(finding(
            view,
            &field,
            Change::HostPorts,
            NODE,
            view.own_term(),
        )));
    }
    let (before, after) = (&old.set.labels, &placement.set.labels);
    let changed = separators.iter().find_map(|term| {
        let mut keys = term
            .selector
            .requirements()
            .iter()
            .map(|requirement| &requirement.key);
        Some((
            *term,
            keys.find(|key| before.value(key) != after.value(key))?,
        ))
    });
    let (term, change) = match (changed, separators.first()) {
        (Some((term, key)), _) => (term, Change::Label { label: key.clone() }),
        // If there is one on each side, it is the same member.
        (None, Some(term)) if old_ones + new_ones > 2 => (*term, Change::Selector),
        _ => return Ok(None),
    };
    let is_added = changed.is_some_and(|(term, key)| term.match_keys.contains(&key.as_str()));
    let field = term.node.get(if is_added {
        "matchLabelKeys"
    } else {
        "labelSelector"
    })?;
    let edits = view.select_members(term, !is_added);
    Ok(Some(
        finding(view, &field, change, NODE, edits).about(term.subject()),
    ))
}

/// Returns that one zone may hold too many old and new members.
fn in_zones<'a>(view: &View<'a>, old: &Placement<'a>) -> Result<Option<Finding>, FieldError> {
    let Some(ZoneFlaw::Update(term)) = view.zone_flaw()? else {
        return Ok(None);
    };
    let (field, reason, edits) =
        if term.is_constraint() && !view.placement.counts_nodes_of(term, old) {
            let field = "nodeAffinityPolicy";
            (
                field,
                Change::Nodes,
                change(term, field, "Ignore").into_iter().collect(),
            )
        } else if term.is_constraint() && old.moves_to(&view.placement) {
            ("labelSelector", Change::Ordinals, Vec::new())
        } else {
            (
                "labelSelector",
                Change::Selector,
                view.select_members(term, true),
            )
        };
    let key = &view.settings.zone_key;
    Ok(Some(
        finding(view, &term.node.get(field)?, reason, key, edits).about(key.as_str()),
    ))
}
