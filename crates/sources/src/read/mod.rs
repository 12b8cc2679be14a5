//! Turns the text of a file, or the output of a program, into objects.

pub(crate) mod admit;
pub(crate) mod file;
pub(crate) mod fixture;
pub(crate) mod opaque;
pub(crate) mod refused;
pub(crate) mod rendered;
pub(crate) mod stored;
