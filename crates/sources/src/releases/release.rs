//! A release, whichever deployer installs it.

use std::path::PathBuf;
use std::sync::Arc;

use crate::helm::template::HelmOptions;
use crate::model::place::Place;
use crate::model::reason::Reason;
use crate::releases::argo::directory::Directory;
use crate::releases::post_render::Changes;
use crate::releases::repository::Chart;
use crate::releases::values::Values;

/// The most releases inside each other: applications can install applications.
pub(super) const DEPTH: usize = 8;

/// The name that Argo CD has for the cluster in which it runs.
pub(super) const OWN_CLUSTER: &str = "in-cluster";

/// A chart with values that somebody installs.
#[derive(Clone)]
pub(super) struct Release {
    pub(super) name: String,
    pub(super) namespace: String,
    pub(super) chart: Chart,
    /// Its values. Later ones replace earlier ones.
    pub(super) values: Vec<Values>,
    pub(super) options: HelmOptions,
    /// The place of its declaration.
    pub(super) place: Place,
    /// The changes that the deployer makes to the objects of the chart.
    pub(super) changes: Option<Arc<Changes>>,
}

/// The things that an object such as a `HelmRelease` deploys.
#[derive(Default)]
pub(super) struct Deployed {
    pub(super) releases: Vec<Release>,
    /// The releases of applications of Argo CD.
    pub(super) ranked: Vec<(Rank, Release)>,
    /// The folders of the charts that it uses, even if its values are not known.
    pub(super) charts: Vec<PathBuf>,
    pub(super) folders: Vec<Folder>,
    /// The reasons why parts of it are not judged.
    pub(super) failures: Vec<Reason>,
    /// Remarks for the report.
    pub(super) notes: Vec<String>,
}

impl Deployed {
    /// Returns the number of its releases and folders.
    pub(super) fn sources(&self) -> usize {
        self.releases.len() + self.ranked.len() + self.folders.len()
    }
}

/// A folder of the repository that Flux or Argo CD deploys.
pub(super) struct Folder {
    pub(super) path: PathBuf,
    pub(super) changes: Arc<Changes>,
    /// The files that count if it has no kustomization.
    pub(super) files: Files,
    pub(super) rank: Option<Rank>,
}

/// The way in which a deployer chooses the files of a folder.
pub(super) enum Files {
    OfFlux {
        /// The rules in `spec.ignore` of the source.
        ignore: String,
    },
    OfArgo(Directory),
}

/// The place of a source in an application of Argo CD.
#[derive(Clone)]
pub(super) struct Rank {
    /// The name of the application.
    pub(super) application: String,
    /// The name or the address of its destination.
    pub(super) cluster: Arc<str>,
    /// The position of the source. `None` if it is the only one.
    pub(super) position: Option<usize>,
}
