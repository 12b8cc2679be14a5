//! The facts that all containers of a pod share. Each is found once, so that time grows only with the size of the pod.

use std::cell::{Cell, OnceCell, RefCell};
use std::rc::Rc;
use std::sync::Arc;

use serde_json::Value;

use super::answer::{Limit, Reason};
use crate::Node;
use crate::catalogue;
use crate::container::{Container, containers};
use crate::named::Named;
use crate::node::{items, text};
use crate::shell::file_name;

/// The most `ConfigMaps` that are looked up for one pod. Each look-up is a request to the API server.
const MOST_LOOKUPS: usize = 15;
/// The bytes that replaced variables may add. References to references can grow without end.
const EXPANSION_BYTES: usize = 1 << 20;
/// The bytes of files that are read. Each container can mount the same large file.
const FILE_BYTES: usize = 1 << 23;

/// The `ConfigMaps` of the namespace of a pod.
pub trait ConfigMaps {
    /// Returns the `ConfigMap` of this name. `None` if it does not exist or cannot be read.
    fn config_map(&self, name: &str) -> Option<Arc<Value>>;
}

/// A namespace whose `ConfigMaps` are not known.
#[derive(Debug)]
pub struct NoConfigMaps;

impl ConfigMaps for NoConfigMaps {
    fn config_map(&self, _name: &str) -> Option<Arc<Value>> {
        None
    }
}

/// The work that is left.
pub(super) struct Budget(Cell<usize>);

impl Budget {
    /// Takes `bytes` from the budget, and returns whether it had them.
    pub(super) fn take(&self, bytes: usize) -> bool {
        self.0.set(self.0.get().saturating_sub(bytes));
        self.0.get() > 0
    }
}

/// The containers that write to a volume before the system starts.
#[derive(Default)]
pub(super) struct Prepared {
    /// The first that writes anything.
    pub(super) writer: Option<Reason>,
    /// The first that may write something else in each pod.
    pub(super) varying_writer: Option<Reason>,
}

/// A pod, or a template of pods, with the `ConfigMaps` around it.
pub struct Pod<'a> {
    pub(super) spec: Node<'a>,
    pub(super) labels: Option<&'a Value>,
    config_maps: &'a dyn ConfigMaps,
    looked_up: RefCell<Named<Option<Arc<Value>>>>,
    pub(super) expansions: Budget,
    pub(super) reading: Budget,
    reached: Cell<Option<Limit>>,
    /// The position of each volume, by its name.
    volumes: OnceCell<Named<usize>>,
    /// By the name of a volume.
    pub(super) prepared: OnceCell<Named<Prepared>>,
    /// The names of the containers that keep running, by the last part of the repository of their image.
    by_image: OnceCell<Named<Vec<String>>>,
    /// The positions of the init containers that have files from `ConfigMaps`, by the volumes into which they can copy these.
    pub(super) copiers: OnceCell<Named<usize>>,
}

impl<'a> Pod<'a> {
    /// Returns the pod with this spec and these labels. It reads nothing yet.
    pub fn new(
        spec: Node<'a>,
        labels: Option<&'a Value>,
        config_maps: &'a dyn ConfigMaps,
    ) -> Rc<Self> {
        Rc::new(Self {
            spec,
            labels,
            config_maps,
            looked_up: RefCell::default(),
            expansions: Budget(Cell::new(EXPANSION_BYTES)),
            reading: Budget(Cell::new(FILE_BYTES)),
            reached: Cell::new(None),
            volumes: OnceCell::new(),
            prepared: OnceCell::new(),
            by_image: OnceCell::new(),
            copiers: OnceCell::new(),
        })
    }

    /// Returns its spec.
    pub fn spec(&self) -> Node<'a> {
        self.spec
    }

    /// Returns the first limit that kept Quorate from reading a part of the pod so far.
    pub fn reached_limit(&self) -> Option<Limit> {
        let has_bytes = self.reading.take(0) && self.expansions.take(0);
        self.reached.get().or((!has_bytes).then_some(Limit::Bytes))
    }

    /// Records that a part of the pod is left unread.
    pub(super) fn reach(&self, limit: Limit) {
        self.reached.set(self.reached.get().or(Some(limit)));
    }

    /// Returns the `ConfigMap` of this name, unless too many have been looked up.
    pub(super) fn config_map(&self, name: &str) -> Option<Arc<Value>> {
        let mut looked_up = self.looked_up.borrow_mut();
        if name.is_empty() || looked_up.values().len() >= MOST_LOOKUPS {
            if !name.is_empty() && looked_up.get(name).is_none() {
                self.reach(Limit::ConfigMaps);
            }
            return looked_up.get(name)?.clone();
        }
        looked_up
            .get_or_add(name, || self.config_maps.config_map(name))
            .clone()
    }

    pub(super) fn volume(&self, name: &str) -> Option<&'a Value> {
        let volumes = items(self.spec.value()?, "volumes");
        let positions = self.volumes.get_or_init(|| {
            let mut positions = Named::default();
            for (position, volume) in volumes.iter().enumerate() {
                positions.get_or_add(text(volume, "name"), || position);
            }
            positions
        });
        volumes.get(*positions.get(name)?)
    }

    /// Returns the name of another container with the same image, which has the tools to configure the system.
    pub(super) fn twin(&self, container: &Container<'_>) -> Option<&str> {
        let by_image = self.by_image.get_or_init(|| {
            let mut by_image = Named::default();
            for other in containers(&self.spec).unwrap_or_default() {
                if other.role.is_long_running() {
                    by_image
                        .get_or_add(file_name(catalogue::repository(other.image)), Vec::new)
                        .push(other.name.to_owned());
                }
            }
            by_image
        });
        let names = by_image.get(file_name(catalogue::repository(container.image)))?;
        names
            .iter()
            .take(2)
            .map(String::as_str)
            .find(|name| *name != container.name)
    }
}
