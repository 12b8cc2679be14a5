//! Runs Kubewarden policies of others, as the policy-server does. Only this crate contains a Wasm engine.
//!
//! [`modules`] and [`policies`] load policies, and [`Installed::judge`] asks one about an object. [`cases::test`] runs cases
//! against a module.
//!
//! ```
//! use std::sync::Arc;
//!
//! use cluster::Cluster;
//! use serde_json::json;
//!
//! # let folder = tempfile::tempdir()?;
//! # let file = folder.path().join("no-pods.wasm");
//! # std::fs::write(&file, wat::parse_file("src/tests/no-pods.wat")?)?;
//! let policies = host::modules(&[file])?;
//! let pod = Arc::new(json!({"apiVersion": "v1", "kind": "Pod", "metadata": {"name": "web"}}));
//! let messages = policies[0].judge(&pod, &Arc::new(Cluster::new([Arc::clone(&pod)])))?;
//! assert_eq!(messages[0].1, "use a Deployment");
//! # Ok::<(), Box<dyn std::error::Error>>(())
//! ```
//!
//! Modules are not trusted: each evaluation has an instance of its own with limits on time and memory, no files, no network and no environment.
//! Policies that speak waPC (Rust, TinyGo, AssemblyScript) and WASI programs (Go, JavaScript) run. Policies in Rego do not.
//!
//! Policies compare the texts of errors. So these texts are those of Kubernetes 1.36 and of the Kubewarden host
//! (`crates/policy-evaluator` in kubewarden/kubewarden-controller, 1.36).

mod calls;
pub mod cases;
mod engine;
mod error;
mod expression;
mod grants;
mod guest;
mod installed;
mod memory;
mod metadata;
mod module;
mod rules;
mod selector;
mod state;
#[cfg(test)]
mod tests;
mod view;
mod wapc;
mod wasi;

pub use installed::{Compiler, Conditions, Installed, modules, policies};
pub use module::{Answer, judge};
