//! Releases: charts with the values of their owner, as Flux, Argo CD and K3s install them.
//!
//! The objects of a release join those of the input that declares it, so they belong to the same environment.

mod argo;
pub(crate) mod configured;
mod directory;
pub(crate) mod expand;
mod flux;
mod folders;
pub(crate) mod installation;
mod origin;
mod post_render;
mod reason;
mod release;
mod repository;
pub(crate) mod values;
mod variables;
