//! A baseline: the findings that a repository has today, so that only new ones count.

use std::collections::{BTreeMap, BTreeSet, HashMap};
use std::fs;
use std::path::{Path, PathBuf};

use anyhow::{Context, Result};
use cluster::DEFAULT_NAMESPACE;
use policy::ObjectRef;
use serde::{Deserialize, Serialize};
use sources::{absolute, relative};

use crate::model::diagnostic::{Diagnostic, identity_in};
use crate::model::file::replace;
use crate::model::report::Report;
use crate::model::variant;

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
    /// In each [`variant`]. The paths are relative to the baseline.
    InFiles(BTreeMap<PathBuf, usize>),
}

impl Count {
    /// Returns the count with other paths.
    fn map(self, path: impl Fn(&Path) -> PathBuf) -> Self {
        match self {
            Self::InFiles(files) => Self::InFiles(
                files
                    .into_iter()
                    .map(|(file, count)| (path(&file), count))
                    .collect(),
            ),
            total @ Self::Total(_) => total,
        }
    }
}

impl Baseline {
    /// Returns the findings of a report.
    pub fn of(report: &Report) -> Self {
        // A 0 tells a variant without the finding from the new place of an object that has moved.
        let mut variants: HashMap<&ObjectRef, BTreeMap<PathBuf, usize>> = HashMap::new();
        let of_systems = report
            .systems
            .iter()
            .flat_map(|system| &system.objects)
            .map(|part| (&part.object, &part.variant));
        for (object, variant) in
            of_systems.chain(report.diagnostics.iter().flat_map(Diagnostic::variants))
        {
            variants
                .entry(object)
                .or_default()
                .insert(variant::absolute(variant), 0);
        }
        let mut baseline = Self::default();
        for diagnostic in &report.diagnostics {
            for (object, variant) in diagnostic.variants() {
                let count = baseline
                    .findings
                    .entry(identity_in(diagnostic, object))
                    .or_insert_with(|| Count::InFiles(variants[object].clone()));
                if let Count::InFiles(files) = count {
                    *files.entry(variant::absolute(variant)).or_default() += 1;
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
        // An editor may have added a byte order mark, or saved it as UTF-16.
        let decoded = |error| {
            let parsed = manifest::parse("", &bytes);
            match parsed.documents.first() {
                Some(document) => serde_json::from_str(document.place().source().text()),
                None => Err(error),
            }
        };
        let baseline: Self = serde_json::from_slice(&bytes)
            .or_else(decoded)
            .with_context(|| format!("{} is no baseline", file.display()))?;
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
        let parts = |path: &Path| {
            path.iter()
                .map(|part| part.to_string_lossy().into_owned())
                .collect::<Vec<_>>()
        };
        let baseline = self
            .clone()
            .map(|path| parts(&relative(&folder, path)).join("/").into());
        let text = serde_json::to_string_pretty(&baseline)? + "\n";
        replace(file, &text)
    }

    fn map(self, path: impl Fn(&Path) -> PathBuf) -> Self {
        Self {
            findings: self
                .findings
                .into_iter()
                .map(|(name, count)| (name, count.map(&path)))
                .collect(),
        }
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
        report.hide(|finding| self.take_total(finding));
        // Objects that have moved get only what the others leave.
        for has_moved in [false, true] {
            report.hide(|finding| {
                !finding.keep_new(|finding, object, variant| {
                    !self.take(&identity_in(finding, object), variant, has_moved)
                })
            });
        }
    }

    /// Counts one less for a finding in an earlier baseline. Returns whether it had the finding for any variant.
    fn take_total(&mut self, finding: &Diagnostic) -> bool {
        let mut take = |name: &String| match self.findings.get_mut(name) {
            Some(Count::Total(left)) => take_one(left),
            _ => false,
        };
        let names: BTreeSet<String> = finding
            .variants()
            .map(|(object, _)| identity_in(finding, object))
            .collect();
        names.iter().filter(|name| take(name)).count() > 0 || take(&in_default_namespace(finding))
    }

    /// Counts one less for a finding in a variant, or in the place from which its object has moved. Returns whether there was one.
    fn take(&mut self, name: &str, variant: &str, has_moved: bool) -> bool {
        let Some(Count::InFiles(files)) = self.findings.get_mut(name) else {
            return false;
        };
        match files.get_mut(&variant::absolute(variant)) {
            Some(left) => take_one(left),
            None => has_moved && files.values_mut().any(take_one),
        }
    }
}

/// Counts one less. Returns whether there was one.
fn take_one(left: &mut usize) -> bool {
    left.checked_sub(1).map(|less| *left = less).is_some()
}

/// Returns the identity in baselines of before Quorate read `targetNamespace` and `destination`.
fn in_default_namespace(finding: &Diagnostic) -> String {
    let namespace = finding
        .object
        .namespace
        .as_ref()
        .map(|_| DEFAULT_NAMESPACE.to_owned());
    identity_in(
        finding,
        &ObjectRef {
            namespace,
            ..finding.object.clone()
        },
    )
}

/// Returns the absolute folder of a file.
fn folder(file: &Path) -> PathBuf {
    absolute(file)
        .parent()
        .map(Path::to_owned)
        .unwrap_or_default()
}
