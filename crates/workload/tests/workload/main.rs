//! The tests of facts about Kubernetes objects, and of the catalogue.

mod catalogue;
mod complete;
mod edit;
mod launch;
mod page;
mod quantity;
mod shell;

// The build script reads the catalogue with these.
#[path = "../../build/files.rs"]
mod files;
#[path = "../../build/schema.rs"]
#[allow(dead_code, reason = "what only the build script reads")]
mod schema;

use workload::glob;
