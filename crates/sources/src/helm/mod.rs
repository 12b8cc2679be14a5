//! Charts: finds, downloads and renders them.

pub(crate) mod charts;
pub(crate) mod contents;
pub(crate) mod fetch;
pub(crate) mod template;
