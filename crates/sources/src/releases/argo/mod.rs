//! Argo CD: its `Application` and its `ApplicationSet`.

pub(super) mod application;
pub(super) mod application_set;
pub(super) mod directory;
mod generators;
mod helm;
mod kustomize;
mod source;
mod template;
