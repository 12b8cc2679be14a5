//! Divides changes into rounds. A round has one finding code for each system, so that harm to a system has one cause.

use std::cmp::Reverse;
use std::collections::BTreeMap;

use foldhash::HashMap;
use policy::ObjectRef;

use crate::model::diagnostic::Diagnostic;
use crate::model::system::System;
use crate::trial::deployment::namespace;

/// The kind, the namespace and the name of an object.
type Key<'a> = (&'a str, &'a str, Option<&'a str>);

/// For each object of a system, the name of that system; `None` if it belongs to several.
pub(crate) struct Owners<'a>(HashMap<Key<'a>, Option<&'a str>>);

impl<'a> Owners<'a> {
    pub(crate) fn of(systems: &'a [System]) -> Self {
        let mut owners = HashMap::default();
        for system in systems {
            let name = Some(system.name.as_str());
            for part in &system.objects {
                let owner = owners.entry(key(&part.object)).or_insert(name);
                if *owner != name {
                    *owner = None;
                }
            }
        }
        Self(owners)
    }

    /// Returns the changes of a namespace in rounds, with the errors of each system first. `target` returns the object that a change
    /// edits, and the finding that it is for.
    pub(super) fn rounds<'b, T: Copy>(
        &'b self,
        changes: &[T],
        target: impl Fn(T) -> (&'b ObjectRef, &'b Diagnostic),
    ) -> Vec<Vec<T>> {
        // If one change may concern any system, all count as one.
        let are_apart = changes
            .iter()
            .all(|change| self.affected(target(*change).0).is_some());

        let mut by_system: BTreeMap<_, BTreeMap<_, Vec<T>>> = BTreeMap::new();
        for change in changes {
            let (object, Diagnostic { level, code, .. }) = target(*change);
            let system = self.affected(object).filter(|_| are_apart);
            let by_code = by_system.entry(system).or_default();
            by_code
                .entry((Reverse(*level), code))
                .or_default()
                .push(*change);
        }

        let mut rounds: Vec<Vec<T>> = Vec::new();
        for by_code in by_system.into_values() {
            rounds.resize_with(rounds.len().max(by_code.len()), Vec::new);
            for (round, changes) in rounds.iter_mut().zip(by_code.into_values()) {
                round.extend(changes);
            }
        }
        rounds
    }

    /// Returns the name of the system of an object, if it belongs to exactly one.
    pub(super) fn system<'b>(&'b self, object: &'b ObjectRef) -> Option<&'b str> {
        let owners: &HashMap<Key<'b>, Option<&'b str>> = &self.0;
        *owners.get(&key(object))?
    }

    /// Returns the name of the only system or workload that a change to an object concerns. It misses selectors that match the pods of
    /// another system only after the change.
    pub(crate) fn affected<'b>(&'b self, object: &'b ObjectRef) -> Option<&'b str> {
        let owners: &HashMap<Key<'b>, Option<&'b str>> = &self.0;
        match owners.get(&key(object)) {
            Some(owner) => *owner,
            None if object.kind == "PodDisruptionBudget" => None,
            None => object.name.as_deref(),
        }
    }
}

fn key(object: &ObjectRef) -> Key<'_> {
    (&object.kind, namespace(object), object.name.as_deref())
}
