//! The files of a repository that Flux leaves out of its artifact.
//!
//! Source: <https://fluxcd.io/flux/components/source/gitrepositories/#excluding-files>.

use std::collections::HashMap;
use std::fs;
use std::path::{Path, PathBuf};

use crate::releases::glob;

use crate::releases::repository::slashed;
/// The rules in the files `.sourceignore`, and then those in `spec.ignore` of the source. They are written as in `.gitignore`.
pub(crate) struct Ignore<'a> {
    root: &'a Path,
    of_source: &'a str,
    /// The text of the file `.sourceignore` in each folder that was asked about.
    files: HashMap<PathBuf, String>,
}

impl<'a> Ignore<'a> {
    pub(crate) fn new(root: &'a Path, of_source: &'a str) -> Self {
        Self {
            root,
            of_source,
            files: HashMap::new(),
        }
    }

    /// Returns whether Flux leaves out a file. The last rule that matches it, or a folder above it, decides.
    pub(crate) fn has(&mut self, file: &Path) -> bool {
        let above = file.ancestors().skip(1);
        let mut folders = above.take_while(|folder| folder.starts_with(self.root));

        let by_source = decide(self.of_source, self.root, file);
        let by_file = |folder: &Path| {
            let read = || fs::read_to_string(folder.join(".sourceignore")).unwrap_or_default();
            let rules = self.files.entry(folder.to_owned()).or_insert_with(read);
            decide(rules, folder, file)
        };
        by_source.or_else(|| folders.find_map(by_file)) == Some(true)
    }
}

/// Returns whether the rules of a folder leave out a file. `None` if none matches it.
fn decide(rules: &str, folder: &Path, file: &Path) -> Option<bool> {
    let path = slashed(file.strip_prefix(folder).ok()?);

    let rules = rules.lines().rev().map(str::trim_end);
    let mut rules = rules.filter(|rule| !rule.is_empty() && !rule.starts_with('#'));
    rules.find_map(|rule| {
        let pattern = rule.strip_prefix('!').unwrap_or(rule);
        let start = if pattern.trim_end_matches('/').contains('/') {
            ""
        } else {
            "**/"
        };
        let end = if pattern.ends_with('/') {
            "/*/**"
        } else {
            "/**"
        };

        let pattern = format!("{start}{}{end}", pattern.trim_matches('/'));
        glob::matches_path(&pattern, &path).then(|| !rule.starts_with('!'))
    })
}
