//! Computes with paths, without following links.

use std::path::{Component, Path, PathBuf};

use crate::model::input::STDIN;

/// Returns the absolute path without `.` and `..`. It need not exist.
pub fn absolute(path: &Path) -> PathBuf {
    let mut normal = PathBuf::new();
    for component in std::path::absolute(path)
        .unwrap_or_else(|_| path.to_owned())
        .components()
    {
        match component {
            Component::ParentDir => drop(normal.pop()),
            component => normal.push(component),
        }
    }
    normal
}

/// Returns the path without each `..` that follows a name. A relative path stays relative.
pub(crate) fn normal(path: &Path) -> PathBuf {
    let mut normal = PathBuf::new();
    for component in path.components() {
        if component == Component::ParentDir && normal.file_name().is_some() {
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
