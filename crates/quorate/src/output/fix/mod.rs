//! Applies the fixes of findings to the text of manifests. Everything else stays as it is, byte for byte.

mod documents;
mod files;
mod neighbours;
mod replacements;
mod text;
pub(crate) mod yaml;

pub use files::{FixedFile, Fixes, fixes, fixes_before_install};
pub use neighbours::{unread_neighbour, withhold_new_objects};
pub use replacements::{Replacement, replacements};
