//! Keeps only the last definition of an object that several sources of one application have.
//!
//! Source: <https://argo-cd.readthedocs.io/en/stable/user-guide/multiple_sources/>.

use std::collections::{HashMap, HashSet};
use std::sync::Arc;

use crate::model::loaded::Loaded;
use crate::model::object::Object;
use crate::releases::release::Rank;

/// The objects of applications with several sources.
#[derive(Default)]
pub(super) struct Ranks(Vec<(usize, Rank, Arc<Object>)>);

impl Ranks {
    /// Gives their cluster to the objects of one source, of an application in the input at `input`.
    pub(super) fn add(&mut self, input: usize, rank: &Rank, objects: &[Arc<Object>]) {
        for object in objects {
            object.cluster.get_or_init(|| Arc::clone(&rank.cluster));
            if rank.position.is_some() {
                self.0.push((input, rank.clone(), Arc::clone(object)));
            }
        }
    }

    /// Removes the objects that a later source replaces.
    pub(super) fn remove_replaced(&self, loaded: &mut [Loaded]) {
        let key = |(input, rank, object): &(usize, Rank, Arc<Object>)| {
            let mut identity = object.identity.clone();
            object.group().clone_into(&mut identity.api_version);
            let application = (rank.application.clone(), Arc::clone(&rank.cluster));
            (*input, application, identity)
        };
        let mut last = HashMap::new();
        for entry in &self.0 {
            let position: &mut Option<usize> = last.entry(key(entry)).or_default();
            *position = entry.1.position.max(*position);
        }

        let entries = self.0.iter();
        let replaced = entries.filter(|entry| last.get(&key(entry)) != Some(&entry.1.position));
        let replaced: HashSet<_> = replaced.map(|(.., object)| Arc::as_ptr(object)).collect();
        for own in loaded.iter_mut().filter(|_| !replaced.is_empty()) {
            own.objects
                .retain(|object| !replaced.contains(&Arc::as_ptr(object)));
        }
    }
}
