//! Temporary directories for the tests of this crate.

use std::fs;
use std::path::PathBuf;

use tempfile::TempDir;

/// A directory that is removed in the end.
pub(crate) struct Directory {
    /// Its path without links.
    pub(crate) root: PathBuf,
    _files: TempDir,
}

impl Directory {
    /// Returns a directory with these files and their texts.
    pub(crate) fn new(files: &[(&str, &str)]) -> Self {
        let guard = TempDir::new().unwrap();
        let root = fs::canonicalize(&guard).unwrap();
        let directory = Self {
            root,
            _files: guard,
        };
        for (name, text) in files {
            directory.write(name, text);
        }
        directory
    }

    pub(crate) fn write(&self, name: &str, text: &str) {
        let file = self.root.join(name);
        fs::create_dir_all(file.parent().unwrap()).unwrap();
        fs::write(file, text).unwrap();
    }

    /// Returns a path relative to the directory.
    pub(crate) fn name(&self, path: &str) -> String {
        path.replace(&format!("{}/", self.root.display()), "")
    }
}
