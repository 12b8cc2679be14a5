//! Kustomizations: builds them, with or without the program `kustomize`.

pub(crate) mod build;
pub(crate) mod built_in;
pub(crate) mod edit;
pub(crate) mod file;
pub(crate) mod generate;
pub(crate) mod inflate;
pub(crate) mod origin;
pub(crate) mod partial;
pub(crate) mod patch;
pub(crate) mod transform;
