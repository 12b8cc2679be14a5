//! Finds the values of a chart that remove a finding, by rendering the release with candidates.
//!
//! `goal` says what to reach. `switches` and `blocks` propose values, which `ranking` sorts by what `template` shows.
//! `search` renders them, and `bench` judges the result. `advice` words it, and `home` finds the document to change.

mod advice;
mod bench;
mod blocks;
mod goal;
mod home;
mod patch;
mod ranking;
pub(crate) mod releases;
mod search;
mod setting;
mod switches;
mod template;
