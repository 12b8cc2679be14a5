//! The words that the findings about data share.

use serde::Serialize;

use crate::data::Data;
use crate::volume::Place;

impl Data<'_> {
    /// Returns the event that replaces its pod. Drains leave static pods alone, but the kubelet replaces such a pod if its file changes.
    pub(crate) fn event(&self) -> &'static str {
        if self.is_static {
            "change of its file"
        } else {
            "drain"
        }
    }

    /// Returns that the member cannot come back after that event, for a reason from the catalogue.
    pub(crate) fn cannot_rejoin(&self, reason: &str) -> String {
        format!("after a {}, {reason}", self.event())
    }

    /// Returns the names of the place.
    pub(crate) fn names(&self) -> Names {
        Names {
            container: self.container.name.to_owned(),
            directory: self.directory.clone(),
            volume: self.volume.to_owned(),
            variable: self.variable,
            is_ephemeral: matches!(self.place, Place::Ephemeral(_)),
            is_static: self.is_static,
        }
    }
}

/// The names of a container with data, of its directory and of its volume.
#[derive(Serialize)]
#[serde(rename_all = "camelCase")]
pub(crate) struct Names {
    container: String,
    #[serde(skip_serializing_if = "String::is_empty")]
    directory: String,
    #[serde(skip_serializing_if = "String::is_empty")]
    pub(crate) volume: String,
    #[serde(skip)]
    variable: Option<&'static str>,
    #[serde(skip)]
    is_ephemeral: bool,
    #[serde(skip)]
    is_static: bool,
}

impl Names {
    /// Returns that the container keeps its data somewhere.
    pub(crate) fn keeps_data(&self) -> String {
        let Self {
            container,
            directory,
            ..
        } = self;
        let directory = if directory.is_empty() {
            String::new()
        } else {
            format!(" ({directory})")
        };
        format!("container {container:?} keeps its data{directory}")
    }

    /// Returns that Kubernetes deletes the data together with the pod.
    pub(crate) fn reason(&self) -> String {
        let (data, volume) = (self.keeps_data(), &self.volume);
        if volume.is_empty() {
            return format!("{data} in no persistent volume, so it is deleted with the pod");
        }
        let kind = if self.is_ephemeral {
            "ephemeral volume"
        } else {
            "emptyDir"
        };
        format!("{data} in the {kind} {volume}, which is deleted with the pod")
    }

    /// Returns the same change for members that cannot copy the data from each other.
    pub(crate) fn fix_with_backup(&self) -> String {
        format!(
            "{}; the new volumes are empty, so back up existing data first, and restore it",
            self.fix()
        )
    }

    /// Returns the change that gives each member a volume of its own.
    pub(crate) fn fix(&self) -> String {
        let Self {
            directory, volume, ..
        } = self;
        if self.is_static {
            let place = if directory.is_empty() {
                "the data directory"
            } else {
                directory
            };
            return format!("mount a volume of the type hostPath at {place}");
        }
        if let Some(variable) = self.variable {
            return format!(
                "set {variable} to a directory inside a volume of spec.volumeClaimTemplates, such as /data/logs in one at /data"
            );
        }
        if !volume.is_empty() {
            return format!(
                "remove the volume {volume} from spec.template, and declare it in spec.volumeClaimTemplates"
            );
        }
        let place = if directory.is_empty() {
            "the data directory"
        } else {
            directory
        };
        format!("declare a volume in spec.volumeClaimTemplates, and mount it at {place}")
    }
}
