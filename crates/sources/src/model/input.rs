//! One input of a check: a file, a folder to render, or standard input.

use std::borrow::Cow;
use std::fs::File;
use std::io::{self, ErrorKind, Read};
use std::path::{Path, PathBuf};
use std::sync::Arc;

use crate::model::note::NoteKind;
use crate::model::unsaved;

/// The name of standard input, as a path and in reports.
pub const STDIN: &str = "-";

/// The largest input in bytes: 1 GiB. Its objects take several times as much memory.
pub const MAX_SIZE: u64 = 1 << 30;

/// The endings that a file in a folder is taken by.
pub const ENDINGS: [&str; 3] = ["yaml", "yml", "json"];

/// One input of a check.
#[derive(Debug)]
pub struct Input {
    /// The name in reports.
    pub name: String,
    /// Where its text is.
    pub content: Content,
    /// The folder that the user named and that it was found in. `None` if the user named the input itself: then it must be a manifest.
    pub folder: Option<Arc<str>>,
}

/// Where the text of an input is.
#[derive(Debug)]
pub enum Content {
    /// In a file.
    File(PathBuf),
    /// In standard input.
    Stdin,
    /// Here.
    Text(Vec<u8>),
    /// Nowhere: why it cannot be read.
    Unreadable(String),
    /// In the result of rendering this folder, a kustomization or a chart.
    Folder(Renderer, PathBuf),
    /// Not read: the kind of the note about it, and the reason.
    Skipped(NoteKind, &'static str),
}

impl Input {
    /// Returns the folder of the chart, if the input is one.
    pub(crate) fn chart(&self) -> Option<&Path> {
        match &self.content {
            Content::Folder(Renderer::Helm, folder) => Some(folder),
            _ => None,
        }
    }

    /// Its bytes.
    ///
    /// # Errors
    /// Why they cannot be read, for a person.
    pub(crate) fn read(&self) -> Result<Cow<'_, [u8]>, String> {
        match &self.content {
            Content::File(path) => {
                if let Some(text) = unsaved::text(path) {
                    return Ok(Cow::Owned(text.as_bytes().to_vec()));
                }
                let file = File::open(path).map_err(|error| cannot_read(&error))?;
                // A pipe has no length; a file may grow while it is read.
                let length = file.metadata().map_or(0, |metadata| metadata.len());
                read_all(file, length).map(Cow::Owned)
            }
            Content::Stdin => read_all(io::stdin().lock(), 0).map(Cow::Owned),
            Content::Text(text) => Ok(Cow::Borrowed(text)),
            Content::Unreadable(reason) => Err(reason.clone()),
            Content::Folder(..) | Content::Skipped(..) => {
                Err("cannot be read by itself".to_owned())
            }
        }
    }
}

fn read_all(from: impl Read, length: u64) -> Result<Vec<u8>, String> {
    let too_large = || "larger than 1 GiB: split it".to_owned();
    if length > MAX_SIZE {
        return Err(too_large());
    }
    let mut bytes = Vec::with_capacity(usize::try_from(length).unwrap_or_default());
    from.take(MAX_SIZE + 1)
        .read_to_end(&mut bytes)
        .map_err(|error| cannot_read(&error))?;
    if bytes.len() as u64 > MAX_SIZE {
        Err(too_large())
    } else {
        Ok(bytes)
    }
}

pub(crate) fn cannot_read(error: &io::Error) -> String {
    match error.kind() {
        ErrorKind::NotFound => "there is no such file or directory".to_owned(),
        ErrorKind::IsADirectory => "cannot be read: it is a directory".to_owned(),
        _ => {
            let text = error.to_string();
            let reason = text
                .rsplit_once(" (os error")
                .map_or(text.as_str(), |(reason, _)| reason);
            format!("cannot be read: {reason}")
        }
    }
}

/// The folders that can be rendered.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Renderer {
    /// A folder with a `kustomization.yaml`.
    Kustomize,
    /// A folder with a `Chart.yaml`.
    Helm,
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn an_endless_or_huge_input_ends_at_the_limit() {
        assert!(
            read_all(io::empty(), MAX_SIZE + 1)
                .unwrap_err()
                .contains("1 GiB")
        );
        assert_eq!(read_all(&b"abc"[..], 1).unwrap(), b"abc");
    }
}
