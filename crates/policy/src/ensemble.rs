//! Finds `StatefulSets` whose members form one ensemble: one for each zone, or data members and arbiters.
//!
//! The annotation [`crate::quorum::ENSEMBLE`] names the ensemble of a `StatefulSet`. Without it, `StatefulSets` of the same system
//! belong together if they share a list of members or the governing Service. If one of them is too small for an ensemble of its own,
//! the same release or a common budget suffices.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use serde_json::Value;
use workload::by_label::ByLabel;
use workload::catalogue::{self, Setting, System};
use workload::container::{Role, containers};
use workload::launch::{ConfigMaps, NoConfigMaps, Pod};
use workload::member::Members;
use workload::named::Named;
use workload::selector::Selector;
use workload::{FieldError, Node, configuration};

use crate::cluster::{DISRUPTION_BUDGETS, STATEFUL_SETS};
use crate::{Review, RuleError, quorum};

/// The beginning of the subject of findings about an ensemble.
pub const ENSEMBLE_SUBJECT: &str = "ensemble ";

/// The most volumes of a `StatefulSet` whose `ConfigMaps` are searched for a list of members. Each costs a look-up.
const MOST_VOLUMES: usize = 32;

/// Returns the subject of a finding about the ensemble of several `StatefulSets` with this name. Each of them has the finding, and the
/// checker reports it once.
pub fn ensemble_subject(name: &str) -> String {
    format!("{ENSEMBLE_SUBJECT}{name}")
}

/// The ensembles of a namespace that have several `StatefulSets`.
#[derive(Debug, Default)]
pub struct Ensembles {
    /// By the name of a `StatefulSet`, those of its ensemble.
    all: Named<Arc<Vec<Arc<Part>>>>,
    /// For a `StatefulSet` that seems to be alone, another one of the same system.
    alike: Named<Arc<Part>>,
}

/// A `StatefulSet` that may belong to an ensemble.
#[derive(Debug)]
pub struct Part {
    /// Its members.
    pub members: Members,
    /// The system that its members vote in; absent if only the annotation says that they vote.
    system: Option<&'static str>,
    /// The texts that only parts of one ensemble share.
    marks: Vec<String>,
    /// The release that it belongs to.
    release: Option<String>,
    /// The settings that list all members of its system.
    lists: &'static [Setting],
    /// The `ConfigMaps` that may list its members.
    config_maps: Vec<String>,
    /// The name of its replica set. Parts with different names are apart.
    name: Option<String>,
}

impl Part {
    /// Returns whether it has fewer than the three members that an ensemble needs.
    fn is_small(&self) -> bool {
        self.members.replicas < 3
    }

    /// Reads the `StatefulSet` at `object`; `None` if its members do not vote, or if nothing can connect it with others.
    fn read(review: &Review<'_>, object: &Node<'_>) -> Result<Option<Self>, FieldError> {
        let members = review.members_of(object)?;
        if let Some(name) = quorum::ensemble(object)? {
            let marks = vec![format!("annotation {name}")];
            return Ok(Some(Self {
                members,
                system: None,
                marks,
                release: None,
                lists: &[],
                config_maps: Vec::new(),
                name: None,
            }));
        }
        let quorum = review.quorum(object)?;
        let Some(system) = quorum.system.filter(|_| quorum.votes()) else {
            return Ok(None);
        };
        let system_id = Some(system.part_of.unwrap_or(system.id));
        let mut part = Self {
            members,
            system: system_id,
            marks: Vec::new(),
            release: None,
            lists: system.joining().lists,
            config_maps: Vec::new(),
            name: None,
        };
        for value in settings(object, system, review.namespace)? {
            if value.contains([',', ':', '.']) {
                part.marks.push(format!("members {value}"));
            } else if value.contains(|letter: char| letter.is_ascii_alphabetic()) {
                part.name = Some(value);
            }
        }
        if part
            .lists
            .iter()
            .any(|list| matches!(list, Setting::Key(_)))
        {
            for volume in object
                .items_at("spec.template.spec.volumes")?
                .iter()
                .take(MOST_VOLUMES)
            {
                part.config_maps
                    .push(volume.text_at("configMap.name")?.to_owned());
            }
        }
        let service = object.text_at("spec.serviceName")?;
        if !service.is_empty() {
            part.marks.push(format!("service {service}"));
        }
        let label = |key| part.members.labels.value(key);
        if let (Some(name), Some(instance)) = (
            label("app.kubernetes.io/name"),
            label("app.kubernetes.io/instance"),
        ) {
            part.release = Some(format!("{instance} {name}"));
        }
        for setting in system.membership {
            if let Setting::Label(key) = setting
                && let Some(value) = label(key)
            {
                part.release = Some(format!("{key} {value}"));
            }
        }
        Ok(Some(part))
    }
}

/// Returns the literal values of the settings that say who the members of `system` are.
fn settings(
    set: &Node<'_>,
    system: &'static System,
    maps: &dyn ConfigMaps,
) -> Result<Vec<String>, FieldError> {
    let names = system
        .membership
        .iter()
        .filter(|name| matches!(name, Setting::Flag(_) | Setting::Env(_)));
    let spec = set.dig("spec.template.spec")?;
    let pod = Pod::new(spec, None, maps);

    let mut values = Vec::new();
    for container in containers(&spec)? {
        if container.role == Role::Regular && names.clone().next().is_some() {
            let launch = pod.launch_as(&container, Some(system))?;
            let found = names
                .clone()
                .filter_map(|name| launch.written(&[*name])?.literal());
            values.extend(found.map(|found| found.value));
        }
    }
    Ok(values)
}

impl Review<'_> {
    /// Returns the same as [`listed_services`] for the judged `StatefulSet`, also if the list is in a `ConfigMap`.
    ///
    /// # Errors
    /// A container cannot be read.
    pub fn listed_services(
        &self,
        system: &'static System,
    ) -> Result<BTreeMap<String, i64>, FieldError> {
        Ok(services_in(&settings(
            &self.object,
            system,
            self.namespace,
        )?))
    }

    /// Returns the same as [`listed_elsewhere`] for the judged `StatefulSet`, also if the list is in a `ConfigMap`.
    ///
    /// # Errors
    /// A container cannot be read.
    pub fn listed_elsewhere(&self, system: &'static System) -> Result<i64, FieldError> {
        Ok(members_outside(
            &self.listed_services(system)?,
            self.namespace.name(),
        ))
    }
}

/// Returns how many members the `StatefulSet` at `set` lists in other namespaces. `system` is the one that its members vote in.
///
/// Some ensembles have a release in each zone, and each release has a namespace of its own.
///
/// # Errors
/// A container cannot be read.
pub fn listed_elsewhere(
    set: &Node<'_>,
    system: &System,
    namespace: &str,
) -> Result<i64, FieldError> {
    Ok(members_outside(&listed_services(set, system)?, namespace))
}

fn members_outside(services: &BTreeMap<String, i64>, namespace: &str) -> i64 {
    let elsewhere = services
        .iter()
        .filter(|(service, _)| service.rsplit('.').next() != Some(namespace));
    elsewhere.map(|(_, members)| members).sum()
}

/// Returns the Services of the members that the `StatefulSet` at `set` lists with a namespace, as `SERVICE.NAMESPACE`, and how many members
/// each has. `system` is the one that its members vote in.
///
/// # Errors
/// A container cannot be read.
pub fn listed_services(
    set: &Node<'_>,
    system: &System,
) -> Result<BTreeMap<String, i64>, FieldError> {
    let Some(system) = catalogue::system(system.id) else {
        return Ok(BTreeMap::new());
    };
    Ok(services_in(&settings(set, system, &NoConfigMaps)?))
}

/// Returns the Services in lists of members, and how many members each has.
fn services_in(values: &[String]) -> BTreeMap<String, i64> {
    let entries = values.iter().flat_map(|value| value.split([',', ';', ' ']));
    let has_namespace = |host: &&str| host.bytes().filter(|byte| *byte == b'.').nth(1).is_some();
    let hosts: BTreeSet<&str> = entries.map(host).filter(has_namespace).collect();
    let mut services = BTreeMap::new();
    for host in hosts {
        // `POD.SERVICE.NAMESPACE`, perhaps with `.svc` and the domain of the cluster.
        let mut parts = host.split('.').skip(1);
        if let (Some(service), Some(namespace)) = (parts.next(), parts.next())
            && parts.next().is_none_or(|part| part == "svc")
        {
            *services
                .entry(format!("{service}.{namespace}"))
                .or_default() += 1;
        }
    }
    services
}

/// Returns the host in an entry of a list of members, such as `zk-0=http://zk-0.zk:2380` or `1@kafka-0.kafka:9093`.
pub fn host(entry: &str) -> &str {
    let entry = entry.trim_end_matches(['=', '@', '/']);
    let address = &entry[entry
        .bytes()
        .rposition(|byte| matches!(byte, b'=' | b'@' | b'/'))
        .map_or(0, |at| at + 1)..];
    &address[..address
        .bytes()
        .position(|byte| byte == b':')
        .unwrap_or(address.len())]
}

/// Returns whether a file in the `ConfigMap` has one of these lists of members. A `ConfigMap` that cannot be looked up has none.
fn lists_members(review: &Review<'_>, name: &str, lists: &[Setting]) -> bool {
    let map = review.namespace.find("ConfigMap", name);
    let files = map.as_ref().and_then(|map| map.get("data")?.as_object());
    let has_list = |text: &str| {
        let keys = lists.iter().filter(|list| matches!(list, Setting::Key(_)));
        keys.filter_map(|key| configuration::value(text, key.name()))
            .any(|list| list.contains(':'))
    };
    files
        .into_iter()
        .flatten()
        .filter_map(|(_, text)| text.as_str())
        .any(has_list)
}

impl Ensembles {
    /// Returns the ensembles of the namespace of `review`.
    ///
    /// # Errors
    /// The `StatefulSets` cannot be looked up.
    pub(crate) fn read(review: &Review<'_>) -> Result<Self, RuleError> {
        let sets = review.namespace.list(&STATEFUL_SETS)?;
        if sets.len() < 2 {
            return Ok(Self::default());
        }
        // A `StatefulSet` that cannot be read is a finding about that one.
        let part = |set: &Arc<Value>| {
            Part::read(review, &Node::root(set))
                .ok()
                .flatten()
                .map(Arc::new)
        };
        let mut groups = Groups::new(sets.iter().filter_map(part).collect());
        let mut first: Named<usize> = Named::default();
        let parts = groups.parts.clone();
        for (position, part) in parts.iter().enumerate() {
            let mut first = |mark: &str| {
                *first.get_or_add(
                    &[part.system.unwrap_or_default(), " ", mark].concat(),
                    || position,
                )
            };
            for mark in &part.marks {
                groups.join(position, first(mark));
            }
            if let Some(release) = &part.release {
                groups.join_if_small(position, first(release));
            }
        }
        if groups.has_several_of_one_system() {
            for (position, part) in parts.iter().enumerate() {
                for map in part.config_maps.iter().filter(|map| !map.is_empty()) {
                    let other = *first.get_or_add(&format!("config map {map}"), || position);
                    if other != position && lists_members(review, map, part.lists) {
                        groups.join(position, other);
                    }
                }
            }
            if parts.iter().any(|part| part.is_small()) {
                // Only the grouping depends on budgets, so a failed look-up means none.
                groups.join_by_budgets(
                    &review
                        .namespace
                        .list(&DISRUPTION_BUDGETS)
                        .unwrap_or_default(),
                );
            }
        }
        Ok(groups.finish())
    }

    /// Returns the other `StatefulSets` of the ensemble of the `StatefulSet` `name`.
    pub fn others<'e>(&'e self, name: &'e str) -> impl Iterator<Item = &'e Part> {
        self.parts(name)
            .iter()
            .map(|part| &**part)
            .filter(move |part| part.members.name != name)
    }

    /// Returns the name of the first `StatefulSet` of the ensemble of `name`, which identifies the ensemble. `None` if it is alone.
    pub fn first(&self, name: &str) -> Option<&str> {
        self.parts(name)
            .iter()
            .map(|part| part.members.name.as_str())
            .min()
    }

    /// Returns another `StatefulSet` of the same system, if nothing shows whether it belongs to the ensemble of `name`.
    pub fn alike(&self, name: &str) -> Option<&str> {
        self.alike.get(name).map(|part| part.members.name.as_str())
    }

    fn parts(&self, name: &str) -> &[Arc<Part>] {
        self.all.get(name).map_or(&[], |parts| parts.as_slice())
    }
}

/// Parts that are being joined into ensembles.
struct Groups {
    parts: Vec<Arc<Part>>,
    /// For each part an earlier part of its group, or itself.
    parents: Vec<usize>,
    /// The name of the replica set of a group, at the position of its first part.
    names: Vec<Option<String>>,
}

impl Groups {
    fn new(parts: Vec<Arc<Part>>) -> Self {
        Self {
            parents: (0..parts.len()).collect(),
            names: parts.iter().map(|part| part.name.clone()).collect(),
            parts,
        }
    }

    /// Returns the first part of the group of the part at `position`.
    fn root(&mut self, mut position: usize) -> usize {
        while self.parents[position] != position {
            self.parents[position] = self.parents[self.parents[position]];
            position = self.parents[position];
        }
        position
    }

    /// Joins the groups of two parts if one part is small.
    fn join_if_small(&mut self, one: usize, other: usize) {
        if self.parts[one].is_small() || self.parts[other].is_small() {
            self.join(one, other);
        }
    }

    /// Joins the groups of two parts, unless their replica sets have different names.
    fn join(&mut self, one: usize, other: usize) {
        let (one, other) = (self.root(one), self.root(other));
        let (first, second) = (one.min(other), one.max(other));
        let second_name = self.names[second].take();
        match (&self.names[first], &second_name) {
            (Some(name), Some(other)) if first != second && name != other => {
                self.names[second] = second_name;
            }
            (None, _) => {
                self.names[first] = second_name;
                self.parents[second] = first;
            }
            _ => self.parents[second] = first,
        }
    }

    fn has_several_of_one_system(&mut self) -> bool {
        let mut roots: Named<usize> = Named::default();
        (0..self.parts.len()).any(|position| {
            let root = self.root(position);
            let system = self.parts[position].system;
            system.is_some_and(|system| *roots.get_or_add(system, || root) != root)
        })
    }

    /// Joins the parts that one budget selects, if it selects only members of one system.
    fn join_by_budgets(&mut self, budgets: &[Arc<Value>]) {
        let mut positions: Named<usize> = Named::default();
        for (position, part) in self.parts.iter().enumerate() {
            positions.get_or_add(&part.members.name, || position);
        }
        let by_label = ByLabel::new(self.parts.clone(), |part| &part.members.labels);
        for budget in budgets {
            let selector = Node::root(budget)
                .dig("spec.selector")
                .and_then(|selector| Selector::read(&selector));
            let Ok(selector) = selector else { continue };
            let mut selected = by_label.candidates(&selector);
            selected.retain(|part| part.members.count(&selector) == (part.members.replicas, 0));
            let Some(first) = selected.first() else {
                continue;
            };
            if first.system.is_some() && selected.iter().all(|part| part.system == first.system) {
                let selected: Vec<_> = selected
                    .iter()
                    .map(|part| positions.get(&part.members.name))
                    .collect();
                for pair in selected.windows(2) {
                    if let [Some(one), Some(other)] = pair {
                        self.join_if_small(**one, **other);
                    }
                }
            }
        }
    }

    fn finish(mut self) -> Ensembles {
        let mut groups: Vec<Vec<Arc<Part>>> = vec![Vec::new(); self.parts.len()];
        for position in 0..self.parts.len() {
            let root = self.root(position);
            groups[root].push(Arc::clone(&self.parts[position]));
        }
        let mut ensembles = Ensembles::default();
        let mut last: Named<Arc<Part>> = Named::default();
        for group in groups {
            if let ([part], Some(system)) =
                (group.as_slice(), group.first().and_then(|part| part.system))
            {
                let before = last.get_or_add(system, || Arc::clone(part));
                if !Arc::ptr_eq(before, part) && (before.name.is_none() || part.name.is_none()) {
                    ensembles
                        .alike
                        .get_or_add(&before.members.name, || Arc::clone(part));
                    ensembles
                        .alike
                        .get_or_add(&part.members.name, || Arc::clone(before));
                }
                *before = Arc::clone(part);
            } else if group.len() > 1 {
                let group = Arc::new(group);
                for part in group.iter() {
                    ensembles
                        .all
                        .get_or_add(&part.members.name, || Arc::clone(&group));
                }
            }
        }
        ensembles
    }
}
