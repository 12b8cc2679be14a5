//! A generated file, and how it is written.

use std::io::ErrorKind;
use std::path::{Path, PathBuf};

use anyhow::{Result, bail};
use fs_err as fs;

use crate::package::Workspace;

/// The command that writes the files.
pub(crate) const COMMAND: &str = "cargo xtask generate";
/// The lines before and after the table of policies on a page.
pub(crate) const MARKS: (&str, &str) = ("<!-- policies:begin -->", "<!-- policies:end -->");

/// Writes the files that are out of date, and removes those that must not exist.
pub(crate) fn put(workspace: &Workspace, files: Vec<Derived>) -> Result<()> {
    let (count, mut changed) = (files.len(), 0);
    for Derived { file, wanted } in files {
        if present(&file)? == wanted {
            continue;
        }
        changed += 1;
        let name = workspace.shown(&file);
        if let Some(wanted) = wanted {
            crate::files::write(&file, wanted)?;
            println!("wrote {name}");
        } else {
            fs::remove_file(&file)?;
            // The folder stays if it has other files.
            match file.parent().map(fs::remove_dir) {
                Some(Ok(())) => println!("removed {name} and its directory"),
                _ => println!("removed {name}; its directory has other files"),
            }
        }
    }
    if changed == 0 {
        println!("{count} files are up to date");
    }
    Ok(())
}

/// A generated file.
pub(crate) struct Derived {
    pub(crate) file: PathBuf,
    /// The text; `None` if the file must not exist.
    pub(crate) wanted: Option<String>,
}

/// Returns the text of a file, or `None` if the file does not exist.
pub(crate) fn present(file: &Path) -> Result<Option<String>> {
    match fs::read_to_string(file) {
        Err(error) if error.kind() == ErrorKind::NotFound => Ok(None),
        text => Ok(Some(text?)),
    }
}

/// Returns a file that is replaced as a whole.
pub(crate) fn whole(root: &Path, name: &str, wanted: String) -> Derived {
    Derived {
        file: root.join(name),
        wanted: Some(wanted),
    }
}

/// Returns a file of which only a part is replaced.
pub(crate) fn part(
    root: &Path,
    name: &str,
    replace: impl FnOnce(&str) -> Result<String>,
) -> Result<Derived> {
    let present = fs::read_to_string(root.join(name))?;
    Ok(whole(root, name, replace(&present)?))
}

/// Returns the text with `part` between the marks.
pub(crate) fn between(
    file: &str,
    (begin, end): (&str, &str),
    text: &str,
    part: &str,
) -> Result<String> {
    let marks = |mark: &str| {
        text.match_indices(mark)
            .map(|(at, _)| at)
            .collect::<Vec<_>>()
    };
    match (marks(begin).as_slice(), marks(end).as_slice()) {
        ([at], [to]) if at < to => Ok(format!("{}{begin}\n{part}{}", &text[..*at], &text[*to..])),
        _ => bail!("{file} must have the line `{begin}` and, below it, `{end}`, once each"),
    }
}
