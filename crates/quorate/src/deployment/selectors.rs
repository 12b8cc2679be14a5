//! Finds the selectors that may select the pods of an operator, by a label that its model does not know.
//!
//! A selector that selects another workload of the namespace is taken to be meant for that one.

use std::collections::{BTreeMap, HashSet};
use std::sync::Arc;

use cluster::DEFAULT_NAMESPACE;
use operators::Created;
use policy::cluster::DISRUPTION_BUDGETS;
use serde_json::Value;
use sources::Object;
use workload::Node;
use workload::by_label::ByLabel;
use workload::kind::pod_paths;
use workload::selector::{Answer, Labels, Selector};

/// Marks the undecided selectors in `created`, which has the position of each custom resource. Returns the positions of the budgets
/// that may select created pods.
pub(super) fn decide(
    objects: &[Arc<Object>],
    values: &[Arc<Value>],
    created: &mut [(usize, Created)],
) -> HashSet<usize> {
    let mut namespaces: BTreeMap<&str, (Vec<&mut Created>, Vec<usize>)> = BTreeMap::new();
    for (resource, created) in created {
        let (own, _) = namespaces
            .entry(namespace(&objects[*resource]))
            .or_default();
        own.push(created);
    }
    for (position, object) in objects.iter().enumerate() {
        if let Some((_, written)) = namespaces.get_mut(namespace(object)) {
            written.push(position);
        }
    }

    let mut undecided = HashSet::new();
    for (created, written) in namespaces.into_values() {
        let (mut sets, others): (Vec<_>, Vec<_>) = created.into_iter().partition(|it| it.is_set());
        let pods = written
            .iter()
            .filter_map(|at| pod_labels(&objects[*at], &values[*at]));
        let pods = pods.chain(sets.iter().map(|set| set.labels()));
        let pods = ByLabel::new(pods.map(Arc::new).collect(), |labels| labels);
        let selects_pods = |selector: &Selector| {
            let mut candidates = pods.candidates(selector).into_iter();
            candidates.any(|labels| selector.matches(labels) == Answer::Yes)
        };

        let budgets = written.iter().filter(|at| is_budget(&objects[**at]));
        let budgets = budgets.filter_map(|at| Some((*at, selector(&values[*at])?)));
        let (in_use, idle): (Vec<_>, Vec<_>) = budgets.partition(|(at, selector)| {
            selects_pods(selector) || operators::owner_of_budget(&values[*at]).is_some()
        });
        let of_operators = others.iter().filter_map(|other| selector(&other.object));
        let in_use: Vec<Selector> = in_use
            .into_iter()
            .map(|(_, it)| it)
            .chain(of_operators)
            .collect();

        for set in &mut sets {
            if !idle.is_empty() {
                let labels = set.labels();
                let has_budget = in_use.iter().any(|it| it.matches(&labels) == Answer::Yes);
                for (position, selector) in &idle {
                    let name = objects[*position].identity.name.as_deref();
                    if set.doubt_budget(name.unwrap_or_default(), selector, has_budget) {
                        undecided.insert(*position);
                    }
                }
            }
            set.assume_labels(selects_pods);
        }
    }
    undecided
}

/// Returns the labels of the pods of a workload.
fn pod_labels(object: &Object, value: &Value) -> Option<Labels> {
    let pod = pod_paths(object.group(), &object.identity.kind)?;
    let metadata = Node::root(value).dig(pod.metadata).ok()?;
    Some(Labels::new(&metadata.string_map_at("labels").ok()?))
}

/// Returns the selector of a budget. The policies report one that cannot be read.
pub(super) fn selector(budget: &Value) -> Option<Selector> {
    Selector::read(&Node::root(budget).dig("spec.selector").ok()?).ok()
}

pub(super) fn is_budget(object: &Object) -> bool {
    object.identity.kind == DISRUPTION_BUDGETS.kind
}

pub(super) fn namespace(object: &Object) -> &str {
    let written = object.identity.namespace.as_deref();
    written.unwrap_or(DEFAULT_NAMESPACE)
}
