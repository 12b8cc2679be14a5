//! Faults that an object shows by itself, without any policy.

use policy::{Level, ObjectRef};

use crate::model::place::Place;

/// A key that occurs twice, or a fault for which the API server refuses an object.
#[derive(Debug, Clone)]
pub struct Fault {
    /// The code of the finding.
    pub code: &'static str,
    /// An error if the API server refuses the object.
    pub level: Level,
    /// The object, as written.
    pub object: ObjectRef,
    /// The field, as a JSON Pointer.
    pub path: String,
    /// The place of the field.
    pub place: Place,
    /// What is wrong.
    pub message: String,
    /// The failure that it causes.
    pub why: String,
    /// The change that fixes it.
    pub advice: String,
}

impl Fault {
    /// The code for a key that is set twice.
    pub const DUPLICATE_KEY: &str = "duplicate-key";
}

/// An annotation whose key begins with `quorate.dev/`. Only the checker knows which ones exist.
#[derive(Debug, Clone)]
pub struct Annotation {
    /// The key.
    pub key: String,
    /// Whether it is in the pod template, and not in the object's own metadata.
    pub is_on_pods: bool,
    /// The object, as written.
    pub object: ObjectRef,
    /// The annotation, as a JSON Pointer.
    pub path: String,
    /// The place of the annotation.
    pub place: Place,
}
