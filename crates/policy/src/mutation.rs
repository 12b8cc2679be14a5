//! Applies the edits of errors to the object of a request, and says what has changed.

use std::cmp::Reverse;

use serde_json::Value;
use workload::edit::{self, Edit};
use workload::kind::{self, Operation};
use workload::node::shorten;
use workload::path::Segment;
use workload::quote::Quote;
use workload::{Node, Path};

use crate::finding::{Excuse, Finding, one_line};
use crate::level::{Circumstances, has_edits};
use crate::request::Request;

/// The most changes that an answer names. The API server drops warnings beyond 4,096 characters.
const MOST_CHANGES: usize = 20;

/// Returns the received object with the edits of its errors, and a warning for each change. Returns `None` if nothing changes.
pub(crate) fn apply(
    policy: &str,
    findings: &[Finding],
    new: &Value,
    circumstances: &Circumstances<'_>,
) -> Option<(Value, Vec<String>)> {
    let (request, old) = (circumstances.request, circumstances.old);
    // For the scanner, an object that needs a change has failed.
    let changes = circumstances.shared.mutate
        && matches!(request.operation, Operation::Create | Operation::Update)
        && !request.is_scale()
        && !request.is_audit();
    let received = request.object.filter(|_| changes)?;

    let is_due = |finding: &&Finding| {
        let is_deferred = matches!(
            finding.excuse,
            Some(Excuse::Order | Excuse::Action | Excuse::New)
        );
        finding.is_automatic && (finding.is_error() || is_deferred)
    };
    let may_change = |finding: &&Finding| {
        let restarts_pods = |edit: &Edit| is_in_kept_template(request, edit, new, old);
        request.operation == Operation::Create
            || !(finding.immutable || finding.edits.iter().any(restarts_pods))
            || old.is_some_and(|old| has_edits(old, finding))
    };
    let due = findings.iter().filter(is_due).filter(may_change);
    let edits = in_safe_order(due.flat_map(|it| it.edits.iter().cloned()).collect());
    let mut mutated = received.clone();
    edit::apply(&mut mutated, &edits).ok()?;
    if mutated == *received {
        return None;
    }

    let named = edits.iter().take(MOST_CHANGES);
    let mut warnings: Vec<String> = named
        .map(|edit| one_line(&format!("{policy} {}", describe(edit, received))))
        .collect();
    if let Some(more @ 1..) = edits.len().checked_sub(MOST_CHANGES) {
        warnings.push(format!("{policy} changed {more} more fields"));
    }
    Some((mutated, warnings))
}

/// Returns the change as a sentence without subject: `changed spec.replicas from 4 to 5`.
fn describe(edit: &Edit, received: &Value) -> String {
    let before = Node::root(received).follow(edit.path()).ok();
    match (edit, before.and_then(|node| node.value())) {
        (Edit::Set { path, value }, Some(before)) => {
            let (before, after) = (Quote::field(*path, before), in_words(value));
            format!("changed {path} from {before} to {after}")
        }
        (Edit::Set { path, value }, None) => format!("set {path} to {}", in_words(value)),
        (Edit::Append { path, value }, _) => format!("added {} to {path}", in_words(value)),
        (Edit::Remove { path }, _) => format!("removed {path}"),
    }
}

/// Returns a new value for a sentence. An object is named by its fields: `an entry with type "RuntimeDefault"`.
fn in_words(value: &Value) -> String {
    let field = |(name, value): (&String, &Value)| match value {
        Value::Object(_) | Value::Array(_) => name.clone(),
        _ => format!("{name} {}", shorten(value)),
    };
    match value {
        Value::Object(fields) if !fields.is_empty() => {
            let fields: Vec<_> = fields.iter().map(field).collect();
            format!("an entry with {}", fields.join(" and "))
        }
        Value::Array(items) if !items.is_empty() => {
            let items: Vec<_> = items.iter().map(in_words).collect();
            items.join(", ")
        }
        _ => shorten(value),
    }
}

/// Returns whether `edit` would change a pod template that this UPDATE leaves as it was, and so restart every pod.
fn is_in_kept_template(
    request: &Request<'_>,
    edit: &Edit,
    new: &Value,
    old: Option<&Value>,
) -> bool {
    let Some(pod) = kind::pod_paths(request.target_group(), request.target_kind()) else {
        return false;
    };
    let places = [pod.spec, pod.metadata];
    let is_part = places
        .map(Path::fields)
        .iter()
        .any(|it| edit.path().is_within(*it) || it.is_within(edit.path()));
    let is_equal = |old: &Value| {
        places
            .iter()
            .all(|it| Node::root(old).value_at(it) == Node::root(new).value_at(it))
    };
    is_part && (request.has_fixed_pod() || old.is_some_and(is_equal))
}

/// Returns the edits in an order in which none changes the meaning of another: items leave their lists last, and from the end.
fn in_safe_order(edits: Vec<Edit>) -> Vec<Edit> {
    let removes_item = |edit: &Edit| {
        matches!(
            (edit.path().split_last(), edit),
            (Some((_, Segment::Index(_))), Edit::Remove { .. })
        )
    };
    let (mut removals, mut ordered): (Vec<Edit>, Vec<Edit>) =
        edits.into_iter().partition(removes_item);
    removals.sort_by_key(|edit| Reverse(edit.path()));
    ordered.extend(removals);
    ordered.dedup();
    ordered
}
