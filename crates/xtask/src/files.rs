//! Lists, reads and writes files. As with `fs_err`, each error names its path.

use std::io::ErrorKind;
use std::path::{Path, PathBuf};

use anyhow::{Context, Error, Result};
use fs_err as fs;
use serde_json::Value;

/// Returns the paths in a directory, sorted. There are none if it does not exist.
pub(crate) fn entries(folder: &Path) -> Result<Vec<PathBuf>> {
    let entries = match fs::read_dir(folder) {
        Err(error) if error.kind() == ErrorKind::NotFound => return Ok(Vec::new()),
        entries => entries?.map(|entry| Ok(entry?.path())),
    };
    let mut paths = entries.collect::<Result<Vec<_>>>()?;
    paths.sort();
    Ok(paths)
}

pub(crate) fn name_of(file: &Path) -> String {
    file.file_name().unwrap_or_default().display().to_string()
}

pub(crate) fn utf8(path: &Path) -> Result<&str> {
    path.to_str()
        .with_context(|| format!("{} is not UTF-8", path.display()))
}

/// Returns the objects in YAML. `name` names it in errors.
pub(crate) fn objects(name: &str, text: &str) -> Result<Vec<Value>> {
    let documents = manifest::parse(name, text.as_bytes()).checked(name);
    let documents = documents.map_err(Error::msg)?.into_iter();
    Ok(documents.map(|document| document.value).collect())
}

/// Writes a file, and creates its directory.
pub(crate) fn write(file: &Path, content: impl AsRef<[u8]>) -> Result<()> {
    file.parent().map_or(Ok(()), fs::create_dir_all)?;
    Ok(fs::write(file, content)?)
}

/// Copies a file, and creates the directory of the copy.
pub(crate) fn copy(from: &Path, to: &Path) -> Result<()> {
    to.parent().map_or(Ok(()), fs::create_dir_all)?;
    Ok(fs::copy(from, to).map(drop)?)
}

/// Creates a directory, or removes its content.
pub(crate) fn empty(folder: &Path) -> Result<()> {
    if folder.exists() {
        fs::remove_dir_all(folder)?;
    }
    Ok(fs::create_dir_all(folder)?)
}
