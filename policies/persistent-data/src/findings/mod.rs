//! One file for each finding, with its page beside it.

mod cannot_rejoin;
mod data_beside_volume;
mod data_in_empty_dir;
mod data_in_no_volume;
pub(crate) mod data_on_host_path;
mod group_opens_file;
mod loses_only_copy;
mod scale_deletes_data;
mod shared_volume;
mod start_deletes_data;
mod update_shares_volume;

use policy::Rule;

use crate::{PersistentData, codes};

/// The rules, in the order in which users see their findings: file, code, level, and the disruptions that cause a failure.
pub(crate) const ALL: &[Rule<PersistentData>] = policy::rules! {
    loses_only_copy: codes::LOSES_ONLY_COPY, Error, [PodReplaced];
    cannot_rejoin: codes::CANNOT_REJOIN, Error, [PodReplaced];
    shared_volume: "shared-volume", Error, [Always];
    update_shares_volume: "update-shares-volume", Error, [Update];
    data_in_empty_dir: codes::DATA_IN_EMPTY_DIR, Error, [PodReplaced];
    data_in_no_volume: codes::DATA_IN_NO_VOLUME, Warning, [FullRestart];
    data_beside_volume: codes::DATA_BESIDE_VOLUME, Error, [FullRestart];
    start_deletes_data: "start-deletes-data", Warning, [PodReplaced];
    group_opens_file: "group-opens-file", Warning, [PodReplaced];
    data_on_host_path: "data-on-host-path", Warning, [PodReplaced];
    scale_deletes_data: "scale-deletes-data", Warning, [FullRestart];
};
