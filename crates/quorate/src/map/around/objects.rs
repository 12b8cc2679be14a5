//! A system and the objects of its environment, as the subjects read them.

use std::cell::RefCell;
use std::sync::Arc;

use cluster::DEFAULT_NAMESPACE;
use foldhash::HashMap;
use operators::Created;
use policy::fact::{Fact, Statement};
use policy::{Level, ObjectRef};
use serde_json::Value;
use workload::container::{Container, Port, containers};
use workload::member::{Members, POD_INDEX, POD_NAME, REVISION};
use workload::selector::{Answer, Labels, Selector};
use workload::{FieldError, Node, Path};

use crate::config::clusters::ClusterSize;
use crate::deployment::applied::Applied;
use crate::judge::own_findings::removed_api_version;
use crate::model::system::System;

/// A system in its environment.
pub(super) struct Around<'a> {
    pub(super) applied: &'a Applied,
    pub(super) system: &'a System,
    /// The workloads of the system.
    pub(super) workloads: &'a [Workload<'a>],
    pub(super) size: ClusterSize,
    pub(super) searches: &'a Searches,
}

/// The positions that searches found in an environment, by the name of the search and the namespace. All systems share them.
#[derive(Default)]
pub(crate) struct Searches(RefCell<HashMap<(String, String), Vec<usize>>>);

/// An object of the environment.
#[derive(Clone, Copy)]
pub(super) struct Object<'a> {
    position: usize,
    pub(super) node: Node<'a>,
    pub(super) identity: &'a ObjectRef,
}

/// A StatefulSet or a Deployment.
pub(super) struct Workload<'a> {
    pub(super) position: usize,
    pub(super) object: Object<'a>,
    pub(super) namespace: &'a str,
    pub(super) replicas: i64,
    /// The labels that each pod has.
    pub(super) labels: Labels,
    /// The spec of its pods.
    pub(super) pod: Node<'a>,
    pub(super) containers: Vec<Container<'a>>,
    /// The ports of all containers.
    pub(super) ports: Vec<Port<'a>>,
    /// The model of an operator that it comes from. A model has no resources, ports or claims, and may lack labels.
    pub(super) created: Option<&'a Created>,
    /// The part of the custom resource that describes it.
    pub(super) part: Option<Node<'a>>,
    /// The object that the user writes: the custom resource, or else the workload itself.
    pub(super) written: Object<'a>,
}

impl<'a> Around<'a> {
    /// Returns the result of a search that does not depend on the system. It runs once for each name and namespace.
    pub(super) fn once(
        &self,
        name: &str,
        namespace: &str,
        search: impl FnOnce() -> Vec<Object<'a>>,
    ) -> Vec<Object<'a>> {
        let key = (name.to_owned(), namespace.to_owned());
        if let Some(positions) = self.searches.0.borrow().get(&key) {
            return positions
                .iter()
                .map(|position| Object::at(self.applied, *position))
                .collect();
        }

        let objects = search();
        let positions = objects.iter().map(|object| object.position).collect();
        self.searches.0.borrow_mut().insert(key, positions);
        objects
    }

    /// Returns the objects of a kind in a namespace; those outside of namespaces for the empty name.
    pub(super) fn list(&self, api_version: &str, kind: &str, namespace: &str) -> Vec<Object<'a>> {
        self.once(&format!("{api_version}/{kind}"), namespace, || {
            self.search(api_version, kind, namespace)
        })
    }

    /// Returns those objects of [`Self::list`] that have one of the `wanted` keys, without reading the others.
    ///
    /// `keys` returns the keys of each object in the list. It runs once for each kind and namespace.
    pub(super) fn list_by_keys(
        &self,
        (api_version, kind): (&str, &str),
        namespace: &str,
        keys: fn(&[Object<'a>]) -> Vec<Vec<String>>,
        wanted: impl Iterator<Item = String>,
    ) -> Vec<Object<'a>> {
        let name = |key: &str| format!("{kind} by {key}");
        self.once(&name("keys"), namespace, || {
            let all = self.list(api_version, kind, namespace);
            let mut searches = self.searches.0.borrow_mut();
            for (object, keys) in all.iter().zip(keys(&all)) {
                for key in keys {
                    let search = (name(&key), namespace.to_owned());
                    searches.entry(search).or_default().push(object.position);
                }
            }
            Vec::new()
        });

        let found = wanted.flat_map(|key| self.once(&name(&key), namespace, Vec::new));
        let mut found: Vec<_> = found.collect();
        found.sort_by_key(|object| (object.name(), object.position));
        found.dedup_by_key(|object| object.position);
        found
    }

    fn search(&self, api_version: &str, kind: &str, namespace: &str) -> Vec<Object<'a>> {
        let position = |namespace: &str, value: &Arc<Value>| {
            let name = value["metadata"]["name"].as_str()?;
            let cluster = &self.applied.cluster;
            cluster.position(api_version, kind, namespace, name)
        };
        let of = |namespace: &str| -> Vec<usize> {
            let values = self.applied.cluster.list(api_version, kind, namespace);
            values
                .filter_map(|value| position(namespace, value))
                .collect()
        };

        let mut positions = of(namespace);
        // Without its definition, a custom resource that names no namespace counts as outside of all.
        if namespace == DEFAULT_NAMESPACE {
            positions.extend(of(""));
        }
        // An object that the API server refuses neither protects nor limits anything.
        positions.retain(|position| {
            let mut faults = self.applied.objects[*position].faults.iter();
            faults.all(|fault| fault.level != Level::Error)
                && removed_api_version(self.applied, *position)
                    .is_none_or(|finding| finding.level != Level::Error)
        });
        let object = |position| Object::at(self.applied, position);
        positions.into_iter().map(object).collect()
    }

    /// Returns the object of this name.
    pub(super) fn find(
        &self,
        api_version: &str,
        kind: &str,
        namespace: &str,
        name: &str,
    ) -> Option<Object<'a>> {
        let cluster = &self.applied.cluster;
        let position = cluster.position(api_version, kind, namespace, name)?;
        Some(Object::at(self.applied, position))
    }

    /// Returns the readable StatefulSets and Deployments of a namespace, also those of other systems.
    pub(super) fn all_workloads(&self, namespace: &str) -> Vec<Workload<'a>> {
        let positions = self.applied.namespaces.get(namespace).into_iter().flatten();
        positions
            .filter(|position| !self.applied.replaced.contains(position))
            .filter_map(|position| Workload::read(self.applied, *position).ok()?)
            .collect()
    }

    /// Returns the claims in the input that the volumes of a workload name.
    pub(super) fn named_claims(&self, workload: &Workload<'_>) -> Vec<Object<'a>> {
        let claim = |volume: &Node<'_>| {
            let name = volume.text_at("persistentVolumeClaim.claimName").ok()?;
            self.find("v1", "PersistentVolumeClaim", workload.namespace, name)
        };
        let volumes = workload.pod.items_at("volumes").unwrap_or_default();
        volumes.iter().filter_map(claim).collect()
    }

    /// Returns the number of members of all workloads.
    pub(super) fn members(&self) -> i64 {
        let own = self.workloads.iter().map(|workload| workload.replicas);
        self.system.members.unwrap_or_else(|| own.sum())
    }

    /// Returns the statement that only `running` pods of a workload can run.
    pub(super) fn only(&self, running: i64, workload: &Workload<'_>, reason: String) -> Statement {
        let missing = workload.replicas - running;
        Statement::number(Fact::Running, self.members() - missing, reason)
    }
}

impl<'a> Object<'a> {
    pub(super) fn at(applied: &'a Applied, position: usize) -> Self {
        Self {
            position,
            node: Node::root(applied.value(position)),
            identity: &applied.identities[position],
        }
    }

    pub(super) fn name(&self) -> &'a str {
        self.identity.name.as_deref().unwrap_or_default()
    }

    /// Returns its kind and name for a sentence: `the ResourceQuota team`.
    pub(super) fn spoken(&self) -> String {
        format!("the {} {}", self.identity.kind, self.name())
    }

    /// Returns a statement whose place is in this object.
    pub(super) fn has(&self, statement: Statement) -> Statement {
        statement.in_object(Some(self.identity.clone()))
    }

    /// Returns the statements that `read` makes about fields of this object. If it cannot read one, `fact` is unknown.
    pub(super) fn states<S: IntoIterator<Item = Statement>>(
        &self,
        fact: Fact,
        read: impl FnOnce() -> Result<S, FieldError>,
    ) -> Vec<Statement> {
        let statements = match read() {
            Ok(statements) => Vec::from_iter(statements),
            Err(error) => vec![unreadable(fact, &error)],
        };
        statements.into_iter().map(|it| self.has(it)).collect()
    }
}

impl<'a> Workload<'a> {
    /// Reads the object at `position`, if it is a StatefulSet or a Deployment.
    pub(super) fn read(applied: &'a Applied, position: usize) -> Result<Option<Self>, FieldError> {
        let object = Object::at(applied, position);
        let kind = object.identity.kind.as_str();
        let is_built_in = object.node.text_at("apiVersion") == Ok("apps/v1");
        if !is_built_in || !["StatefulSet", "Deployment"].contains(&kind) {
            return Ok(None);
        }

        let Members {
            replicas,
            mut labels,
            ..
        } = Members::read(&object.node)?;
        if kind == "StatefulSet" {
            for key in [POD_NAME, POD_INDEX, REVISION] {
                labels.set_unknown(key);
            }
        }

        let pod = object.node.dig("spec.template.spec")?;
        let containers = containers(&pod)?;
        let mut ports = Vec::new();
        for container in &containers {
            ports.extend(container.ports()?);
        }
        let namespace = object.identity.namespace.as_deref();
        let created = applied.created.get(position).map(|(_, created)| created);
        let written = Object::at(applied, applied.created.source(position));
        Ok(Some(Self {
            position,
            object,
            namespace: namespace.unwrap_or(DEFAULT_NAMESPACE),
            replicas,
            labels,
            pod,
            containers,
            ports,
            created,
            part: created.and_then(|it| described_by(&written.node, it)),
            written,
        }))
    }

    /// Returns whether a selector certainly matches its pods.
    pub(super) fn is_selected(&self, selector: Result<Selector, FieldError>) -> bool {
        selector.is_ok_and(|selector| selector.matches(&self.labels) == Answer::Yes)
    }

    /// Returns whether its pods have another `ServiceAccount` than the default one.
    pub(super) fn has_account(&self) -> bool {
        !matches!(self.pod.text_at("serviceAccountName"), Ok("" | "default"))
    }

    /// Returns the assumption that `limit` admits the pods of an operator, whose fields are not known.
    pub(super) fn assumed_to_pass(&self, around: &Around<'_>, limit: &Object<'_>) -> Statement {
        let reason = format!(
            "the operator writes the pods that {} checks",
            limit.spoken()
        );
        let assumption = format!("{} admits the pods of the operator", limit.spoken());
        around
            .only(self.replicas, self, reason)
            .assuming(assumption)
    }
}

/// Returns the part of a custom resource with the resources and the claims of a workload. `None` if an override may replace them.
fn described_by<'a>(resource: &Node<'a>, created: &Created) -> Option<Node<'a>> {
    let part = resource.follow(created.part).ok()?;
    if !created.part.is_within(Path::fields("spec.override")) {
        return Some(part);
    }
    let containers = part.items_at("template.spec.containers").ok()?;
    let replaces = part.value_at("volumeClaimTemplates").is_some()
        || containers
            .iter()
            .any(|it| it.value_at("resources").is_some());
    resource.get("spec").ok().filter(|_| !replaces)
}

/// Returns the statement that a field cannot be read.
pub(super) fn unreadable(fact: Fact, error: &FieldError) -> Statement {
    let reason = format!("Quorate cannot use {}: {}", error.path, error.problem);
    Statement::doubt("unreadable-field", fact, reason, "correct the field").at(error.path)
}
