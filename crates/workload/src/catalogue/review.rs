//! The settings and commands of a system that Quorate knows. The map doubts the others.

use super::known::{self, KnownSettings, Unknown, Way};
use super::{REVIEWS, System};
use crate::configuration::entries::{directives, entries};
use crate::glob;

/// The result of going through the settings and the commands of a system.
#[derive(Debug)]
#[expect(
    clippy::struct_excessive_bools,
    reason = "each is independent of the others"
)]
pub struct Reviewed {
    /// The names of the variables that its servers and their images read; globs.
    pub(super) variables: &'static [&'static str],
    pub(super) settings: &'static [&'static KnownSettings],
    /// The fields in `spec` in which operators take the settings of its servers.
    pub passed_on: &'static [&'static str],
    /// The known fields of custom resources, by `GROUP/KIND`.
    pub(super) resources: &'static [(&'static str, &'static KnownSettings)],
    /// Globs over the paths or the file names of its servers, and of the start scripts of its images.
    pub programs: &'static [&'static str],
    /// The folders of its images that no volume may hide.
    pub folders: &'static [&'static str],
    /// The files that its images have or write. A `ConfigMap` at their folder must have them.
    pub needed_files: &'static [&'static str],
    /// The mebibytes below which a memory limit causes a doubt.
    pub least_memory: u32,
    /// Globs over the programs that connect to a server.
    pub clients: &'static [&'static str],
    /// The variables with which such a program finds its server.
    pub client_variables: &'static [&'static str],
    /// Globs over the places in its images to which a server can write without a volume.
    pub writable: &'static [&'static str],
    /// Its official images whose `sh` is dash, unless they are based on Alpine or UBI.
    pub with_dash: &'static [&'static str],
    /// Globs over its images whose user is a number other than 0.
    pub numeric_user: &'static [&'static str],
    /// Globs over its images whose server refuses to run as root.
    pub refuses_root: &'static [&'static str],
    /// The ports that only the leader opens.
    pub leader_ports: &'static [u16],
    /// Whether its images that are based on Alpine have bash.
    pub bash_on_alpine: bool,
    /// Whether the folder for the data must exist before a server starts.
    pub needs_data_folder: bool,
    /// Whether a replica takes over only if another program promotes it.
    pub needs_failover: bool,
    /// Globs over commands in lower case.
    pub(super) commands: &'static [&'static str],
    /// The paths that each running member answers, beside those of its known probes; globs.
    pub paths: &'static [&'static str],
    /// The variables without which a server does not start, each with the least length of its value.
    pub shortest: &'static [(&'static str, usize)],
    /// The general clients, such as `curl`, that its images have.
    pub tools: &'static [&'static str],
    /// The clients that often need more than a second to start.
    pub slow_programs: &'static [&'static str],
    /// Whether a server refuses to start unless it can write to its configuration file.
    pub rewrites_configuration: bool,
    /// Whether a server refuses to start unless `-Xms` equals `-Xmx`.
    pub needs_fixed_heap: bool,
}

impl Reviewed {
    /// Returns whether the system reads a variable of this name.
    pub fn has_variable(&self, name: &str) -> bool {
        self.variables.iter().any(|it| glob::matches(it, name))
    }

    /// Returns the part of a setting that Quorate does not know. The items of `value` have commas between them.
    pub fn unknown(&self, way: Way, name: &str, value: &str) -> Option<Unknown> {
        known::unknown(self.settings, way, name, value)
    }

    /// Returns the known fields of a custom resource. `kind` is `GROUP/KIND`.
    pub fn fields_of(&self, kind: &str) -> Option<&'static KnownSettings> {
        let mut all = self.resources.iter();
        all.find_map(|(listed, fields)| (*listed == kind).then_some(*fields))
    }

    /// Returns whether a command leaves the members and the data as they are.
    pub fn is_harmless_command(&self, command: &str) -> bool {
        let command = command.to_lowercase();
        self.commands.iter().any(|it| glob::matches(it, &command))
    }
}

impl System {
    /// Returns whether its files have lines of the form `key value`.
    pub fn has_directives(&self) -> bool {
        self.starting().has_directives
    }

    /// Returns each key of one of its configuration files, with its value.
    pub fn settings_in(&self, file: &str) -> Vec<(String, String)> {
        if self.has_directives() {
            directives(file)
        } else {
            entries(file)
        }
    }

    /// Returns its known settings and commands. `None` if nobody has listed them, so that no setting is in doubt.
    pub fn reviewed(&self) -> Option<&'static Reviewed> {
        REVIEWS[self.position].as_ref()
    }
}
