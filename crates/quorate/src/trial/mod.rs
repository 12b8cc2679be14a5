//! Tries advice before it is shown, and decides where `quorate fix` writes it.

pub(crate) mod advice;
mod change;
pub(crate) mod deployment;
mod equal;
pub(crate) mod gate;
mod overlays;
pub(crate) mod rounds;
pub(crate) mod rows;
pub(crate) mod values;
