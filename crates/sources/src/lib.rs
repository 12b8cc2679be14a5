//! Turns files, kustomizations, charts, releases and running clusters into Kubernetes objects.
//!
//! [`find`] returns the inputs that paths name, and a [`Loader`] reads them. Each [`Object`] knows
//! the file and the line that a person edits to change one of its fields. No policy runs here.

mod find;
mod git;
mod helm;
mod kubectl;
mod kustomize;
mod load;
mod model;
mod plan;
mod program;
mod read;
mod releases;
#[cfg(test)]
mod tests;

pub use find::find;
pub use git::Revision;
pub use helm::charts::{ChartName, Charts};
pub use helm::contents::ChartContents;
pub use helm::fetch::fetch;
pub use kubectl::{NotRead, Target, read as read_cluster};
pub use kustomize::build::RenderOptions;
pub use kustomize::file::{FILES as KUSTOMIZATION_FILES, files_of_kustomization, is_kustomization};
pub use load::Loader;
pub use model::fault::{Annotation, Fault};
pub use model::input::{Content, ENDINGS, Input, MAX_SIZE, Renderer, STDIN};
pub use model::json::merge;
pub use model::loaded::{Loaded, UnreadSource};
pub use model::note::{Note, NoteKind, Problem};
pub use model::object::{KindFilter, Object, Written};
pub use model::paths::{absolute, relative};
pub use model::place::Place;
pub use model::reason::{Cause, Reason};
pub use model::unsaved;
pub use model::value::PLACEHOLDER;
pub use program::TOO_SLOW;
pub use program::cleanup::private_temporary_files;
pub use releases::configured::{ConfiguredRelease, environment, files_of_release};
pub use releases::installation::{Installation, Layer};
pub use releases::skipped::may_be_skipped;
pub use releases::values::Holder;
