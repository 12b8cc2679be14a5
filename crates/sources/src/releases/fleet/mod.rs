//! The bundles of Rancher Fleet: a folder with a `fleet.yaml`, deployed differently to each target.
//!
//! Each target is an input of its own, so that it can belong to its own environment.
//! The inputs of a bundle have the same path, and the order of its targets.

pub(crate) mod bundle;
pub(super) mod chart;
mod fields;
pub(super) mod git_repo;
mod ignore;
mod kustomization;
pub(crate) mod load;
mod manifests;
mod selection;
