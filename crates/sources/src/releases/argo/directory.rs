//! Chooses the files of a folder that an `Application` of Argo CD deploys.

use std::fs;
use std::path::Path;

use serde_json::Value;

use crate::model::json::text;
use crate::model::reason::Reason;
use crate::releases::fields::Fields;
use crate::releases::glob;
use crate::releases::repository::{paths_below, slashed};

const FIELDS: Fields = Fields {
    read: &["exclude", "include", "recurse"],
    // A folder with files of Jsonnet is not judged.
    without_effect: &["jsonnet"],
};

/// The field `directory` of a source. Without it, Argo CD deploys the files in the folder itself.
///
/// Source: `getPotentiallyValidManifests` in `reposerver/repository/repository.go`.
pub(crate) struct Directory {
    is_recursive: bool,
    include: Option<String>,
    exclude: Option<String>,
}

/// The use of a file by an application.
#[derive(Debug, PartialEq, Eq)]
pub(crate) enum Choice {
    Deployed,
    /// A pattern or a marker leaves it out.
    LeftOut,
    /// It lies in a folder inside, which another application may deploy.
    Elsewhere,
}

impl Directory {
    /// Reads the field. `path` names it in messages.
    pub(super) fn new(field: &Value, path: &str) -> Result<Self, Reason> {
        FIELDS.check(field, path)?;
        Ok(Self {
            is_recursive: field["recurse"] == true,
            include: text(field, "/include").map(str::to_owned),
            exclude: text(field, "/exclude").map(str::to_owned),
        })
    }

    /// Returns the first file of Jsonnet that the application deploys from a directory.
    pub(super) fn jsonnet(&self, folder: &Path) -> Option<String> {
        let depth = if self.is_recursive { usize::MAX } else { 1 };
        let mut files = paths_below(folder, depth).filter(|file| file.ends_with(".jsonnet"));
        files.find(|file| self.choice(file.as_ref()) == Choice::Deployed)
    }

    /// Returns what happens to a file. `path` is relative to the folder of the application.
    pub(crate) fn choice(&self, path: &Path) -> Choice {
        let matches = |pattern: &String| glob::matches(pattern, &slashed(path));

        if path.iter().count() > 1 && !self.is_recursive {
            Choice::Elsewhere
        } else if self.exclude.iter().any(matches) || !self.include.iter().all(matches) {
            Choice::LeftOut
        } else {
            Choice::Deployed
        }
    }
}

/// Returns whether a file has the marker that makes Argo CD leave it out.
pub(crate) fn has_marker(file: &Path) -> bool {
    fs::read_to_string(file).is_ok_and(|text| text.contains("+argocd:skip-file-rendering"))
}
