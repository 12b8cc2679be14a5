//! A cluster in memory. It finds objects by kind, namespace and name.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use foldhash::HashMap;
use serde_json::{Map, Value};

use crate::convert::convert;
use crate::resources::{Identity, ObjectError, Resources, other_stored_version, split_api_version};

/// A set of objects that answers look-ups as a real cluster with these objects does.
///
/// It is built once, in linear time except for sorting the names in each namespace. Then threads can share it.
///
/// It differs from a real cluster: objects get no defaults and keep the status that they have, and every look-up sees all objects at once.
///
/// If several objects have the same kind, namespace and name, the last one counts, as if you applied them in turn.
#[derive(Debug)]
pub struct Cluster {
    resources: Resources,
    objects: Vec<Arc<Value>>,
    /// The name of each object.
    names: Vec<String>,
    index: HashMap<String, Namespaces>,
    refused: Vec<Refused>,
    replaced: Vec<usize>,
}

/// The positions of objects by effective namespace, sorted by name. For cluster-wide kinds, the namespace is empty.
type Namespaces = BTreeMap<String, Vec<usize>>;

/// An object that the cluster cannot read.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Refused {
    /// The position among the given objects.
    pub position: usize,
    /// The reason.
    pub error: ObjectError,
}

impl Cluster {
    /// Builds a cluster from these objects. Objects that it cannot read are left out, and [`Cluster::refused`] lists
    /// them.
    pub fn new(objects: impl IntoIterator<Item = Arc<Value>>) -> Self {
        Self::with_resources(Resources::built_in(), objects)
    }

    /// Builds a part of a cluster, such as a namespace. `resources` are those of the whole cluster.
    pub fn with_resources(
        mut resources: Resources,
        objects: impl IntoIterator<Item = Arc<Value>>,
    ) -> Self {
        let mut objects: Vec<Arc<Value>> = objects.into_iter().collect();
        let (mut refused, mut known) = (Vec::new(), Vec::with_capacity(objects.len()));
        for (position, object) in objects.iter().enumerate() {
            match Identity::of(object) {
                Ok(identity) => {
                    resources.learn(&identity, object);
                    known.push((position, identity));
                }
                Err(error) => refused.push(Refused { position, error }),
            }
        }
        // Only now, all definitions are known, and with them the scope of every kind.
        let mut index: HashMap<String, Namespaces> = HashMap::default();
        let (mut names, mut converted) = (vec![String::new(); objects.len()], Vec::new());
        for (position, identity) in known {
            let resource = resources.resolve(
                identity.api_version,
                identity.kind,
                identity.namespace.is_some(),
            );
            let namespace = resource.namespace_of(identity.namespace);
            let stored = other_stored_version(identity.api_version, identity.kind);
            let key = index_key(
                stored.as_deref().unwrap_or(identity.api_version),
                identity.kind,
            );
            let by_namespace = index.entry(key).or_default();
            match by_namespace.get_mut(namespace) {
                Some(positions) => positions.push(position),
                None => drop(by_namespace.insert(namespace.to_owned(), vec![position])),
            }
            names[position].push_str(identity.name.unwrap_or_default());
            converted.extend(stored.map(|stored| (position, convert(&objects[position], &stored))));
        }
        for (position, object) in converted {
            objects[position] = Arc::new(object);
        }
        let mut replaced = Vec::new();
        for positions in index.values_mut().flat_map(BTreeMap::values_mut) {
            // The sort is stable: of objects with the same name, the last one stays last.
            positions.sort_by_key(|position| &names[*position]);
            positions.dedup_by(|later, earlier| {
                // Objects without a name (`generateName`) are never the same one.
                let is_same = names[*later] == names[*earlier] && !names[*later].is_empty();
                if is_same {
                    replaced.push(std::mem::replace(earlier, *later));
                }
                is_same
            });
        }
        replaced.sort_unstable();
        Self {
            resources,
            objects,
            names,
            index,
            refused,
            replaced,
        }
    }

    /// Counts the objects at these positions as replaced, so that no look-up finds them. Others stand for them under another name.
    #[must_use]
    pub fn without(mut self, replaced: &BTreeSet<usize>) -> Self {
        if !replaced.is_empty() {
            for positions in self.index.values_mut().flat_map(BTreeMap::values_mut) {
                positions.retain(|position| !replaced.contains(position));
            }
            self.replaced.extend(replaced);
            self.replaced.sort_unstable();
            self.replaced.dedup();
        }
        self
    }

    /// Returns the built-in resources, and the custom ones of these objects.
    pub fn resources(&self) -> &Resources {
        &self.resources
    }

    /// Returns the objects that could not be read.
    pub fn refused(&self) -> &[Refused] {
        &self.refused
    }

    /// Returns the positions of objects that a later one with the same kind, namespace and name replaces, in order.
    pub fn replaced(&self) -> &[usize] {
        &self.replaced
    }

    /// Returns all objects in the order in which they were given, each in the API version in which the cluster keeps it.
    pub fn objects(&self) -> &[Arc<Value>] {
        &self.objects
    }

    /// Returns the position of the object of this name. `namespace` is empty for kinds outside of namespaces.
    pub fn position(
        &self,
        api_version: &str,
        kind: &str,
        namespace: &str,
        name: &str,
    ) -> Option<usize> {
        let positions = self.namespaces_of(api_version, kind)?.get(namespace)?;
        let at = positions
            .binary_search_by(|position| self.names[*position].as_str().cmp(name))
            .ok()?;
        Some(positions[at])
    }

    /// Returns the object of this name, in the API version in which the cluster keeps it. `namespace` is empty for kinds outside of
    /// namespaces.
    pub fn find(
        &self,
        api_version: &str,
        kind: &str,
        namespace: &str,
        name: &str,
    ) -> Option<&Arc<Value>> {
        Some(&self.objects[self.position(api_version, kind, namespace, name)?])
    }

    /// Returns the objects of a kind in a namespace, sorted by name.
    pub fn list(
        &self,
        api_version: &str,
        kind: &str,
        namespace: &str,
    ) -> impl Iterator<Item = &Arc<Value>> {
        let positions = self
            .namespaces_of(api_version, kind)
            .and_then(|namespaces| namespaces.get(namespace));
        positions
            .into_iter()
            .flatten()
            .map(|position| &self.objects[*position])
    }

    fn namespaces_of(&self, api_version: &str, kind: &str) -> Option<&Namespaces> {
        let stored = other_stored_version(api_version, kind);
        self.index
            .get(&index_key(stored.as_deref().unwrap_or(api_version), kind))
    }

    /// Returns the objects of a kind in one namespace or in all, sorted by namespace and name. Each comes with its
    /// effective namespace.
    pub fn of_kind<'a>(
        &'a self,
        api_version: &str,
        kind: &str,
        namespace: Option<&'a str>,
    ) -> impl Iterator<Item = (&'a str, &'a Map<String, Value>)> {
        let kinds = self.namespaces_of(api_version, kind);
        let all = kinds
            .filter(|_| namespace.is_none())
            .into_iter()
            .flatten()
            .map(|(ns, positions)| (ns.as_str(), positions));
        let one = kinds
            .zip(namespace)
            .and_then(|(kinds, ns)| kinds.get(ns).map(|positions| (ns, positions)));
        all.chain(one).flat_map(move |(ns, positions)| {
            positions
                .iter()
                .filter_map(move |position| Some((ns, self.objects[*position].as_object()?)))
        })
    }
}

/// Returns the key for objects of one group and kind. Objects in different versions of it are kept together.
fn index_key(api_version: &str, kind: &str) -> String {
    let (group, _) = split_api_version(api_version);
    [group, "/", kind].concat()
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;

    fn object(
        api_version: &str,
        kind: &str,
        namespace: Option<&str>,
        name: &str,
        mark: i32,
    ) -> Arc<Value> {
        let mut object = json!({"apiVersion": api_version, "kind": kind, "metadata": {"name": name}, "spec": {"mark": mark}});
        if let Some(namespace) = namespace {
            object["metadata"]["namespace"] = json!(namespace);
        }
        Arc::new(object)
    }

    fn names(
        cluster: &Cluster,
        api_version: &str,
        kind: &str,
        namespace: Option<&str>,
    ) -> Vec<String> {
        let found = cluster.of_kind(api_version, kind, namespace);
        found
            .map(|(ns, o)| format!("{ns}/{}", o["metadata"]["name"].as_str().unwrap()))
            .collect()
    }

    #[test]
    fn objects_are_found_by_kind_namespace_and_name() {
        let cluster = Cluster::new([
            object("apps/v1", "StatefulSet", Some("b"), "z", 1),
            object("apps/v1", "StatefulSet", Some("b"), "a", 2),
            object("apps/v1", "StatefulSet", None, "d", 3),
            object("apps/v1", "StatefulSet", Some("default"), "c", 4),
            object("v1", "Node", None, "n", 5),
            object("other.io/v1", "StatefulSet", Some("b"), "q", 6),
        ]);
        assert_eq!(
            names(&cluster, "apps/v1", "StatefulSet", None),
            ["b/a", "b/z", "default/c", "default/d"]
        );
        assert_eq!(
            names(&cluster, "apps/v1", "StatefulSet", Some("b")),
            ["b/a", "b/z"]
        );
        assert!(names(&cluster, "apps/v1", "StatefulSet", Some("gone")).is_empty());
        assert_eq!(names(&cluster, "v1", "Node", None), ["/n"]);
        assert_eq!(
            cluster.find("apps/v1", "StatefulSet", "b", "z").unwrap()["spec"]["mark"],
            1
        );
        assert_eq!(cluster.find("apps/v1", "StatefulSet", "b", "c"), None);
        assert_eq!(
            cluster.find("v1", "Node", "", "n").unwrap()["spec"]["mark"],
            5
        );
        assert_eq!(
            cluster
                .find("other.io/v1", "StatefulSet", "b", "q")
                .unwrap()["spec"]["mark"],
            6
        );
    }

    #[test]
    fn the_later_of_two_namesakes_counts() {
        let cluster = Cluster::new([
            object("v1", "Service", None, "s", 1),
            object("v1", "Service", Some("default"), "s", 2),
            object("v1", "Service", Some("other"), "s", 3),
            object("policy/v1beta1", "PodDisruptionBudget", None, "b", 4),
            object("policy/v1", "PodDisruptionBudget", None, "b", 5),
            object("v1", "Pod", None, "", 6),
            object("v1", "Pod", None, "", 7),
        ]);
        assert_eq!(cluster.replaced(), [0, 3]);
        assert_eq!(
            cluster.find("v1", "Service", "default", "s").unwrap()["spec"]["mark"],
            2
        );
        assert_eq!(
            cluster
                .find("policy/v1", "PodDisruptionBudget", "default", "b")
                .unwrap()["spec"]["mark"],
            5
        );
        assert_eq!(names(&cluster, "v1", "Pod", None).len(), 2);
    }

    #[test]
    fn what_cannot_be_read_is_listed_and_the_rest_is_there() {
        let cluster = Cluster::new([
            Arc::new(json!([])),
            object("v1", "Pod", None, "p", 1),
            Arc::new(json!({"kind": "Pod"})),
        ]);
        let positions: Vec<_> = cluster.refused().iter().map(|r| r.position).collect();
        assert_eq!(positions, [0, 2]);
        assert_eq!(
            cluster.refused()[1].error,
            ObjectError::Missing {
                field: "apiVersion"
            }
        );
        assert_eq!(names(&cluster, "v1", "Pod", None), ["default/p"]);
    }

    #[test]
    fn a_definition_after_its_objects_still_says_where_they_live() {
        let definition = json!({"apiVersion": "apiextensions.k8s.io/v1", "kind": "CustomResourceDefinition", "metadata": {"name": "z"},
            "spec": {"group": "e.com", "scope": "Namespaced", "names": {"kind": "Zoo", "plural": "zoos"},
                "versions": [{"name": "v1", "served": true}]}});
        let cluster = Cluster::new([
            object("e.com/v1", "Zoo", None, "a", 1),
            Arc::new(definition),
        ]);
        assert_eq!(names(&cluster, "e.com/v1", "Zoo", None), ["default/a"]);
    }
}
