//! Compares findings with a baseline or another revision, and objects before and after a change.

pub(crate) mod baseline;
pub(crate) mod change;
pub(crate) mod standing;
