//! A container that runs a system of the catalogue.

use std::collections::BTreeSet;

use policy::Review;
use workload::catalogue::{Setting, System};
use workload::launch::{Launch, Trace, Traces};

/// A container of the judged workload that runs a system of the catalogue.
pub(super) struct Server<'s, 'a> {
    pub(super) review: &'s Review<'s>,
    pub(super) system: &'static System,
    pub(super) launch: &'s Launch<'a>,
    pub(super) traces: Traces<'s, 'a>,
    /// The name of the workload.
    pub(super) set: &'s str,
    /// The name of the Service that gives the pods their names. It is empty without such a Service.
    pub(super) service: &'s str,
    /// The number of members in all workloads of the system.
    pub(super) members: i64,
}

impl<'s, 'a> Server<'s, 'a> {
    /// Returns `None` if the catalogue does not know the system of the container.
    pub(super) fn new(
        review: &'s Review<'s>,
        launch: &'s Launch<'a>,
        members: i64,
    ) -> Option<Self> {
        let text = |field| review.object.text_at(field).unwrap_or_default();
        Some(Self {
            review,
            system: launch.system()?,
            launch,
            traces: Traces::new(launch, members),
            set: text("metadata.name"),
            service: text("spec.serviceName"),
            members,
        })
    }

    /// Returns whether it is one of several members that can find each other by the names of their pods.
    pub(super) fn has_peers(&self) -> bool {
        self.members > 1 && !self.service.is_empty()
    }

    /// Returns the values of the setting that the catalogue declares under a [`workload::catalogue::topic`].
    pub(super) fn values(&self, topic: &str) -> Vec<Trace<'a>> {
        let names = self
            .system
            .setting(topic)
            .map_or(&[][..], |setting| setting.names);
        // Each flag is a setting of its own, but a variable can replace a key.
        let groups = names.chunk_by(|name, _| !matches!(name, Setting::Flag(_)));
        groups.flat_map(|names| self.traces.values(names)).collect()
    }

    /// Returns how many pods of its workload a text names.
    pub(super) fn pods_in(&self, text: &str) -> i64 {
        let prefix = format!("{}-", self.set);
        let rests = text.split(&prefix).skip(1);
        let ordinals = rests.filter_map(|rest| rest.split(|it: char| !it.is_ascii_digit()).next());
        let ordinals: BTreeSet<_> = ordinals.filter(|ordinal| !ordinal.is_empty()).collect();
        i64::try_from(ordinals.len()).unwrap_or(i64::MAX)
    }

    /// Returns whether the namespace has this object.
    pub(super) fn has(&self, api_version: &str, kind: &str, name: &str) -> bool {
        let object = self.review.namespace.get(api_version, kind, name);
        object.is_ok_and(|object| object.is_some())
    }
}
