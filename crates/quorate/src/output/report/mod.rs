//! Reports, for people and for programs.
//!
//! Texts from manifests and policies are not trusted. Reports replace characters that would move the cursor of a terminal, change
//! colours, or turn the direction of writing.

mod advice;
pub mod ci;
mod excerpt;
mod explanation;
mod failing;
mod findings;
pub mod human;
pub mod json;
pub mod junit;
pub mod map;
pub mod markdown;
pub mod nodes;
mod overview;
pub mod page;
// The suggested changes need `fix`.
#[cfg(not(target_family = "wasm"))]
pub mod sarif;
mod sources;
mod systems;

mod screen;
mod text;
mod title;

pub use explanation::policies;
pub use screen::View;
pub use text::safe;
