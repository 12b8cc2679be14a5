//! Flux: its `HelmRelease` and its `Kustomization`.

pub(super) mod helm_release;
pub(super) mod ignore;
pub(super) mod kustomization;
mod shell_variables;
pub(super) mod variables;
