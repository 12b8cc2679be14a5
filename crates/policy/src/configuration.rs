//! Connects [`workload::launch`] with the `ConfigMaps` of the namespace, and its places with findings.

use std::rc::Rc;
use std::sync::Arc;

use serde_json::Value;
use workload::catalogue::System;
use workload::launch::{ConfigFile, ConfigMaps, Place, Pod};
use workload::{Node, Path};

use crate::{Finding, Namespace, ObjectRef, Problem, Review, Statement, Words};

impl ConfigMaps for Namespace<'_> {
    fn config_map(&self, name: &str) -> Option<Arc<Value>> {
        self.find("ConfigMap", name)
    }
}

impl Statement {
    /// Sets the place to that of a value: a field of the judged object, or an entry of a `ConfigMap`.
    #[must_use]
    pub fn at_place(self, place: &Place<'_>) -> Self {
        match &place.file {
            Some(file) => self.in_config_map(&file.map, &file.key),
            None => self.at(place.field.path()),
        }
    }
}

impl Review<'_> {
    /// Returns the pod with this spec and these labels, which answers what its containers run with. Keep it for all containers.
    pub fn pod<'p>(&'p self, spec: Node<'p>, labels: Option<&'p Value>) -> Rc<Pod<'p>> {
        Pod::new(spec, labels, self.namespace)
    }

    /// Returns the judged pod, or the template of the pods of the judged workload, with its labels.
    ///
    /// # Errors
    /// The spec or the labels have a wrong type.
    pub fn judged_pod(&self) -> Result<Rc<Pod<'_>>, workload::FieldError> {
        let labels = self.object.value_at("spec.template.metadata.labels");
        let labels = labels.or_else(|| self.object.value_at("metadata.labels"));
        Ok(self.pod(self.pod_spec()?, labels))
    }

    /// Returns the number of members of the judged workload, with those of other `StatefulSets` or static pods of its ensemble.
    ///
    /// # Errors
    /// The object, or the cluster, cannot be read.
    pub fn all_members(&self) -> Result<i64, crate::RuleError> {
        if self.is_static_pod()? {
            return Ok(self.nodes_of_static_pod()?.into());
        }
        let own = i64::from(self.object.int32_at("spec.replicas")?.unwrap_or(1));
        if self.kind() != crate::cluster::STATEFUL_SETS.kind {
            return Ok(own);
        }

        let ensembles = self.ensembles()?;
        let others = ensembles.others(self.object.text_at("metadata.name")?);
        Ok(own + others.map(|part| part.members.replicas).sum::<i64>())
    }

    /// Returns an error about a value at `place`: a field of the judged object, or an entry of a `ConfigMap`.
    pub fn error_at(&self, place: &Place<'_>, value: Value, words: impl Words) -> Finding {
        let Some(file) = &place.file else {
            return Finding::error_about(&place.field, words);
        };

        let namespace = Some(self.namespace.name()).filter(|name| !name.is_empty());
        let object = ObjectRef {
            api_version: "v1".to_owned(),
            kind: "ConfigMap".to_owned(),
            namespace: namespace.map(str::to_owned),
            name: Some(file.map.clone()),
        };
        Finding::error(
            Path::fields("data").key(&file.key),
            Problem::Invalid(value),
            words,
        )
        .at(Some(object))
    }

    /// Returns the system that a container of `pod` runs. `labels` are those of the pod. For several containers, [`Self::pod`] is quicker.
    pub fn system_of(
        &self,
        container: &Value,
        pod: &Value,
        labels: Option<&Value>,
    ) -> Option<&'static System> {
        self.pod(Node::root(pod), labels).system_of(container)
    }

    /// Returns the configuration files that a container of `pod` has from `ConfigMaps`.
    pub fn config_files(&self, container: &Value, pod: &Value) -> Vec<ConfigFile> {
        self.pod(Node::root(pod), None).files_of(container)
    }

    /// Returns the variables that a container has by `envFrom`, by name, as far as they are known. The first of a name counts.
    pub fn config_variables(&self, container: &Value) -> Vec<(String, ConfigFile)> {
        self.pod(Node::root(&Value::Null), None)
            .variables_of(container)
    }
}
