//! An object of an input, with the places of its fields.

use std::borrow::Cow;
use std::sync::{Arc, OnceLock};

use policy::ObjectRef;
use serde_json::Value;
use workload::kind::split_api_version;

use crate::model::fault::Fault;
use crate::model::inflated::InflatedChart;
use crate::model::input::STDIN;
use crate::model::note::{Note, NoteKind};
use crate::model::place::Place;
use crate::model::reason::Reason;
use crate::model::value::KeptValue;

/// Chooses kinds of objects by their API group and their kind.
pub type KindFilter = fn(group: &str, kind: &str) -> bool;

/// An object of an input.
pub struct Object {
    /// The position of the input.
    pub input: usize,
    /// The name of the input.
    pub file: Arc<str>,
    /// Its API version, kind, namespace and name, as written.
    pub identity: ObjectRef,
    /// Whether a chart has rendered the object.
    pub is_templated: bool,
    /// The faults in its text. Its value is as if they were corrected.
    pub faults: Vec<Fault>,
    /// For an object that deploys others, such as a `HelmRelease`: whether these were read, or the
    /// reason why not.
    pub deploys: OnceLock<Result<(), Reason>>,
    /// The destination of the application of Argo CD that deploys it.
    pub(crate) cluster: OnceLock<Arc<str>>,
    pub(crate) value: KeptValue,
    /// The value before its variables got their defaults, if it has variables.
    pub(crate) with_variables: Option<Arc<Value>>,
    /// The places of its fields in the text that it was read from.
    pub(crate) fields: manifest::Place,
    /// Present if a person does not edit that text, or if a deployer has changed the object.
    pub(crate) origin: Option<Box<dyn Origin>>,
}

/// A document that kustomize builds an object from: its resource, or a strategic merge patch in a file of its own.
#[derive(Debug, Clone)]
pub struct Written {
    /// The name of the file in reports.
    pub file: Arc<str>,
    /// The index of the document in the file.
    pub index: usize,
    /// The document as it is written.
    pub value: Value,
}

/// The files that a rendered or changed object comes from.
pub(crate) trait Origin: Send + Sync {
    /// Returns the place that a person edits to change the field at a JSON Pointer.
    fn place(&self, object: &Object, pointer: &str) -> Place;

    /// Returns the index of a document in a file, if an edit of that document changes the object.
    fn document(&self) -> Option<usize> {
        None
    }

    /// See [`Object::layers`].
    fn layers(&self, _: &Object) -> Vec<Written> {
        Vec::new()
    }

    /// Returns the entry of `helmCharts` that has rendered the object, and the document of its kustomization.
    fn inflated_by(&self) -> Option<(&InflatedChart, &manifest::Document)> {
        None
    }

    /// Returns whether other objects of the same origin could not be rendered.
    fn is_partial(&self) -> bool {
        false
    }
}

impl Object {
    /// Returns the object as an API server stores it: in today's API version, with defaults.
    ///
    /// If the loader has made the object compact, each call builds the value anew.
    pub fn value(&self) -> Arc<Value> {
        self.value.get()
    }

    /// Returns the same as compact JSON.
    pub fn json(&self) -> Cow<'_, str> {
        self.value.json()
    }

    /// Returns the name or the address of its cluster, if an application of Argo CD deploys it.
    pub fn cluster(&self) -> Option<&str> {
        self.cluster.get().map(|name| &**name)
    }

    /// Returns its API group, which is empty for the core group.
    pub fn group(&self) -> &str {
        split_api_version(&self.identity.api_version).map_or("", |(group, _)| group)
    }

    /// Returns the place that a person edits to change the field at a JSON Pointer.
    pub fn place(&self, pointer: &str) -> Place {
        match &self.origin {
            Some(origin) => Place {
                input: self.input,
                ..origin.place(self, pointer)
            },
            None => self.input_place().at(self.fields.locate(pointer)),
        }
    }

    /// Returns the text that it was read from.
    pub fn source(&self) -> &Arc<manifest::Source> {
        self.fields.source()
    }

    /// Returns the place of its input as a whole.
    pub(crate) fn input_place(&self) -> Place {
        Place::whole(self.input, Arc::clone(&self.file))
    }

    /// Returns a note about the object.
    pub(crate) fn note(&self, kind: NoteKind, message: impl Into<String>) -> Note {
        Note {
            object: Some(self.identity.clone()),
            ..Note::about_file(kind, self.place(""), message)
        }
    }

    /// Returns the index of its document in the file, if a person edits that file.
    pub fn document(&self) -> Option<usize> {
        match &self.origin {
            Some(origin) => origin.document(),
            None => (&*self.file != STDIN).then(|| self.fields.index()),
        }
    }

    /// Returns the resource of the object and then its patches, if kustomize builds it from a plain file.
    pub fn layers(&self) -> Vec<Written> {
        self.origin
            .as_ref()
            .map(|origin| origin.layers(self))
            .unwrap_or_default()
    }

    /// Returns whether other objects of the same kustomization are unknown.
    pub fn has_unknown_neighbours(&self) -> bool {
        self.origin
            .as_ref()
            .is_some_and(|origin| origin.is_partial())
    }

    /// Returns an object that an operator creates from this one. It belongs to the same input.
    #[must_use]
    pub fn creates(&self, identity: ObjectRef, value: Arc<Value>) -> Self {
        Self {
            input: self.input,
            file: Arc::clone(&self.file),
            identity,
            is_templated: self.is_templated,
            faults: Vec::new(),
            deploys: OnceLock::new(),
            cluster: OnceLock::new(),
            value: KeptValue::Tree(value),
            with_variables: None,
            fields: self.fields.clone(),
            origin: None,
        }
    }
}
