//! Computes with paths. Only [`real`] and [`entries`] look at files.

use std::fs;
use std::path::{Component, Path, PathBuf};

use crate::model::input::STDIN;

/// Returns the absolute path without `.` and `..`. It need not exist.
pub fn absolute(path: &Path) -> PathBuf {
    normal(&std::path::absolute(path).unwrap_or_else(|_| path.to_owned()))
}

/// Returns the path without links, or as it is if it does not exist.
pub(crate) fn real(path: &Path) -> PathBuf {
    fs::canonicalize(path).unwrap_or_else(|_| path.to_owned())
}

/// Returns `.` for an empty path, such as the parent of a lone file name.
pub(crate) fn or_here(path: &Path) -> &Path {
    Some(path)
        .filter(|path| *path != "")
        .unwrap_or(".".as_ref())
}

/// Returns the paths in a directory, sorted. There are none if it cannot be read.
pub(crate) fn entries(folder: &Path) -> Vec<PathBuf> {
    let entries = fs::read_dir(folder).into_iter().flatten().flatten();
    let mut paths: Vec<PathBuf> = entries.map(|entry| entry.path()).collect();
    paths.sort();
    paths
}

pub(crate) fn is_hidden(path: &Path) -> bool {
    let name = path.file_name().unwrap_or_default();
    name.as_encoded_bytes().starts_with(b".")
}

/// Returns the path without each `..` that follows a name. A relative path stays relative.
pub(crate) fn normal(path: &Path) -> PathBuf {
    let mut normal = PathBuf::new();
    for component in path.components() {
        // The parent of the root is the root.
        if component == Component::ParentDir && (normal.file_name().is_some() || normal.has_root())
        {
            normal.pop();
        } else {
            normal.push(component);
        }
    }
    normal
}

/// Returns the path from a folder to a file, both absolute.
pub fn relative(from: &Path, to: &Path) -> PathBuf {
    let common = from
        .components()
        .zip(to.components())
        .take_while(|(a, b)| a == b)
        .count();
    from.components()
        .skip(common)
        .map(|_| Component::ParentDir)
        .chain(to.components().skip(common))
        .collect()
}

/// The path as it was given, without a leading `./`.
pub(crate) fn name_of(path: &Path) -> String {
    let short = path
        .strip_prefix(".")
        .ok()
        .filter(|short| !short.as_os_str().is_empty() && short.as_os_str() != STDIN);
    short.unwrap_or(path).display().to_string()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn names_are_as_given() {
        let name = |path: &str| name_of(Path::new(path));
        assert_eq!(
            ["./a/b.yaml", "a/b.yaml", "../b.yaml", "./-", "."].map(name),
            ["a/b.yaml", "a/b.yaml", "../b.yaml", "./-", "."]
        );
    }
}
