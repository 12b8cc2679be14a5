//! Finds the values of a chart that remove a finding, by rendering the release with candidates.
//!
//! `goal` says what to reach, and `content` adds the edits that a finding lacks.
//! `switches` and `blocks` propose values, which `ranking` sorts by what `template` shows.
//! `search` renders them, and `bench` judges the result. `advice` words it, and `home` finds the document to change:
//! the one with the values, or else a patch in the `overlay`.

mod advice;
mod bench;
mod blocks;
mod content;
mod goal;
mod home;
mod overlay;
mod patch;
mod ranking;
pub(crate) mod releases;
mod search;
mod setting;
mod switches;
mod template;
