//! A baseline: the findings that a repository has today, so that only new ones count.

use std::collections::BTreeMap;
use std::fs;
use std::path::{Path, PathBuf};

use anyhow::{Context, Result};
use cluster::DEFAULT_NAMESPACE;
use policy::ObjectRef;
use serde::{Deserialize, Serialize};

use crate::diagnostic::{Diagnostic, Report};
use crate::input::{absolute, relative};
use crate::report::{identities, identity};

/// The findings of an earlier check, without lines: those change while the finding is the same.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Baseline {
    /// How often each finding occurs.
    findings: BTreeMap<String, Count>,
}

/// How often a finding occurs.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(untagged, expecting = "must be a number, or numbers by file")]
enum Count {
    /// In all files together. Earlier baselines have only this.
    Total(usize),
    /// In each file. Variants of an object, such as `dev` and `prod`, can have the same finding. The paths are relative to the baseline.
    InFiles(BTreeMap<PathBuf, usize>),
}

impl Count {
    /// Returns the count with other paths.
    fn map(self, path: impl Fn(&Path) -> PathBuf) -> Self {
        match self {
            Self::InFiles(files) => {
                Self::InFiles(files.into_iter().map(|(file, count)| (path(&file), count)).collect())
            }
            total @ Self::Total(_) => total,
        }
    }

    /// Counts one less for a finding in `file`. Returns whether there was one.
    fn take(&mut self, file: &Path, object: &ObjectRef) -> bool {
        let left = match self {
            Self::Total(left) => Some(left),
            Self::InFiles(files) => match files.get(file).copied().filter(|left| *left > 0) {
                Some(_) => files.get_mut(file),
                None => files.iter_mut().find(|(old, left)| **left > 0 && !mentions(old, object)).map(|(_, left)| left),
            },
        };
        let left = left.filter(|left| **left > 0);
        left.map(|left| *left -= 1).is_some()
    }
}

/// Returns whether a file still exists and has the name of the object. If not, the object is now in another file.
fn mentions(file: &Path, object: &ObjectRef) -> bool {
    let name = object.name.as_deref().unwrap_or_default();
    fs::read(file).is_ok_and(|text| String::from_utf8_lossy(&text).contains(name))
}

impl Baseline {
    /// Returns the findings of a report.
    pub fn of(report: &Report) -> Self {
        let mut baseline = Self::default();
        for diagnostic in &report.diagnostics {
            let file = absolute(Path::new(&*diagnostic.place.file));
            for name in identities(diagnostic) {
                let count = baseline.findings.entry(name).or_insert_with(|| Count::InFiles(BTreeMap::new()));
                if let Count::InFiles(files) = count {
                    *files.entry(file.clone()).or_default() += 1;
                }
            }
        }
        baseline
    }

    /// Reads a baseline.
    ///
    /// # Errors
    /// The file cannot be read, or is no baseline.
    pub fn read(file: &Path) -> Result<Self> {
        let bytes = fs::read(file).with_context(|| format!("cannot read {}", file.display()))?;
        let baseline: Self =
            serde_json::from_slice(&bytes).with_context(|| format!("{} is no baseline", file.display()))?;
        let folder = folder(file);
        Ok(baseline.map(|path| absolute(&folder.join(path))))
    }

    /// Writes the baseline.
    ///
    /// # Errors
    /// The file cannot be written.
    pub fn write(&self, file: &Path) -> Result<()> {
        let folder = folder(file);
        // With slashes, other systems can read it, too.
        let parts = |path: &Path| path.iter().map(|part| part.to_string_lossy().into_owned()).collect::<Vec<_>>();
        let baseline = self.clone().map(|path| parts(&relative(&folder, path)).join("/").into());
        let text = serde_json::to_string_pretty(&baseline)? + "\n";
        fs::write(file, text).with_context(|| format!("cannot write {}", file.display()))
    }

    fn map(self, path: impl Fn(&Path) -> PathBuf) -> Self {
        Self { findings: self.findings.into_iter().map(|(name, count)| (name, count.map(&path))).collect() }
    }

    /// Returns the number of findings.
    pub fn len(&self) -> usize {
        let count = |count: &Count| match count {
            Count::Total(count) => *count,
            Count::InFiles(files) => files.values().sum(),
        };
        self.findings.values().map(count).sum()
    }

    /// Returns whether there are no findings.
    pub fn is_empty(&self) -> bool {
        self.findings.is_empty()
    }

    /// Hides the findings that the baseline has.
    pub fn apply(mut self, report: &mut Report) {
        report.hide(|diagnostic| {
            let file = absolute(Path::new(&*diagnostic.place.file));
            // Baselines of before Quorate read `targetNamespace` and `destination` have another namespace.
            let namespace = diagnostic.object.namespace.as_ref().map(|_| DEFAULT_NAMESPACE.to_owned());
            let object = ObjectRef { namespace, ..diagnostic.object.clone() };
            let before = identity(&Diagnostic { object, ..diagnostic.clone() });
            // Some environments that had it may be gone, and older baselines name only one.
            let mut take =
                |name: &String| self.findings.get_mut(name).is_some_and(|count| count.take(&file, &diagnostic.object));
            identities(diagnostic).iter().filter(|name| take(name)).count() > 0 || take(&before)
        });
    }
}

/// Returns the absolute folder of a file.
fn folder(file: &Path) -> PathBuf {
    absolute(file).parent().map(Path::to_owned).unwrap_or_default()
}
