//! The clusters that a target of a `GitRepo` or of a bundle selects.
//!
//! The labels of clusters are not in the repository, so only the conditions themselves can be compared.
//!
//! Source: Fleet's `internal/cmd/controller/target/matcher`.

use serde_json::Value;

use crate::model::json::{is_set, list, plain, text};

/// The conditions of a target. A cluster must meet all of them.
pub(super) struct Selection(Vec<Condition>);

#[derive(PartialEq)]
enum Condition {
    /// The name of the cluster (`None`) or one of its labels has one of these values.
    OneOf(Option<String>, Vec<String>),
    /// Another condition, as it is written. A cluster can be in several groups.
    Other(&'static str, Value),
}

impl Selection {
    /// Returns the conditions of a target. `None` if it has none, because it then matches no cluster.
    pub(super) fn of(target: &Value) -> Option<Self> {
        let mut conditions = Vec::new();
        let name = text(target, "/clusterName");
        conditions.extend(name.map(|name| Condition::OneOf(None, vec![name.to_owned()])));
        for field in ["clusterGroup", "clusterGroupSelector"] {
            if is_set(&target[field]) || target[field].is_object() {
                conditions.push(Condition::Other(field, target[field].clone()));
            }
        }

        let selector = &target["clusterSelector"];
        for (label, value) in selector["matchLabels"].as_object().into_iter().flatten() {
            conditions.push(Condition::OneOf(Some(label.clone()), vec![plain(value)]));
        }
        for expression in list(selector, "/matchExpressions") {
            conditions.push(if expression["operator"] == "In" {
                let values = list(expression, "/values").iter().map(plain);
                Condition::OneOf(Some(plain(&expression["key"])), values.collect())
            } else {
                Condition::Other("clusterSelector", expression.clone())
            });
        }
        (selector.is_object() || !conditions.is_empty()).then_some(Self(conditions))
    }

    /// Returns whether it selects every cluster.
    pub(super) fn is_all(&self) -> bool {
        self.0.is_empty()
    }

    /// Returns whether the other one certainly selects all its clusters.
    pub(super) fn is_within(&self, other: &Self) -> bool {
        let implies = |own: &Condition, wanted: &Condition| match (own, wanted) {
            (Condition::OneOf(key, values), Condition::OneOf(other, allowed)) => {
                key == other && values.iter().all(|value| allowed.contains(value))
            }
            _ => own == wanted,
        };
        let mut wanted = other.0.iter();
        wanted.all(|wanted| self.0.iter().any(|own| implies(own, wanted)))
    }

    /// Returns whether the two certainly have no cluster in common.
    pub(super) fn excludes(&self, other: &Self) -> bool {
        let contradicts = |own: &Condition, wanted: &Condition| match (own, wanted) {
            (Condition::OneOf(key, values), Condition::OneOf(other, allowed)) => {
                key == other && !values.iter().any(|value| allowed.contains(value))
            }
            _ => false,
        };
        let mut wanted = other.0.iter();
        wanted.any(|wanted| self.0.iter().any(|own| contradicts(own, wanted)))
    }
}
