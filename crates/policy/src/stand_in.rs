//! The marks of a StatefulSet that stands for the pods of an operator.
//!
//! The checker builds such StatefulSets from custom resources. Each mark is an annotation whose key the API server refuses, so no
//! object of a cluster has one.

use workload::{FieldError, Node};

/// The number of members of the ensemble that vote, if not all do.
pub const VOTERS: &str = "voters of the operator";
/// The kind of the real controller of the pods, if it has no subresource `scale`.
pub const WITHOUT_SCALE: &str = "controller of the operator";

/// Returns the value of [`VOTERS`].
pub fn voters(set: &Node<'_>) -> Result<Option<i64>, FieldError> {
    Ok(mark(set, VOTERS)?.and_then(|voters| voters.parse().ok()))
}

/// Returns the value of [`WITHOUT_SCALE`].
pub fn controller_without_scale<'a>(set: &Node<'a>) -> Result<Option<&'a str>, FieldError> {
    mark(set, WITHOUT_SCALE)
}

fn mark<'a>(set: &Node<'a>, key: &str) -> Result<Option<&'a str>, FieldError> {
    let annotations = set.dig("metadata.annotations")?.object()?;
    Ok(annotations.and_then(|all| all.get(key)?.as_str()))
}
