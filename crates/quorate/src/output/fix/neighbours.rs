//! Finds files that were not checked, and may already have the object that a fix creates.

use std::fs;
use std::path::{Path, PathBuf};

use crate::model::diagnostic::Diagnostic;
use crate::model::repair::{Repair, items};
use crate::model::report::Report;

/// Takes away the fixes that create an object which a file nearby may already have. `given` are the paths that were checked.
pub fn withhold_new_objects(report: &mut Report, given: &[PathBuf]) {
    let given = real_paths(given);
    let mut folders = std::collections::HashMap::new();
    for finding in report
        .diagnostics
        .iter_mut()
        .filter(|finding| finding.creates.is_some())
    {
        let Some(file) = named_file(finding, &given) else {
            continue;
        };
        let folder = folders.entry(file.parent().map(Path::to_owned));
        if let Some(other) = folder.or_insert_with(|| search(finding, &file, &given)) {
            let reason = format!(
                "{} may have such an object, and was not checked; give the directory",
                other.display()
            );
            finding.repair = Repair::Left(reason);
        }
    }
}

/// Returns a file beside that of the finding which may have the object that the fix would create. `given` are the paths that were checked. If
/// they name the folder, its other files are known.
pub fn unread_neighbour(finding: &Diagnostic, given: &[PathBuf]) -> Option<PathBuf> {
    let given = real_paths(given);
    search(finding, &named_file(finding, &given)?, &given)
}

type Paths = std::collections::HashSet<PathBuf>;

fn real_paths(paths: &[PathBuf]) -> Paths {
    paths
        .iter()
        .filter_map(|path| fs::canonicalize(path).ok())
        .collect()
}

/// Returns the file of a finding, if the user named it.
fn named_file(finding: &Diagnostic, given: &Paths) -> Option<PathBuf> {
    fs::canonicalize(&*finding.place.file)
        .ok()
        .filter(|file| given.contains(file))
}

fn search(finding: &Diagnostic, file: &Path, given: &Paths) -> Option<PathBuf> {
    let kind = items(finding.creates.as_ref()?)
        .first()?
        .get("kind")?
        .as_str()?;
    let is_manifest = |other: &Path| {
        other
            .extension()
            .is_some_and(|ending| ["yaml", "yml"].iter().any(|known| ending == *known))
    };
    let mut others = fs::read_dir(file.parent()?)
        .ok()?
        .flatten()
        .map(|entry| entry.path());
    let other = others.find(|other| {
        !given.contains(other)
            && is_manifest(other)
            && other.is_file()
            && fs::read_to_string(other).is_ok_and(|text| text.contains(kind))
    });
    Some(Path::new(&*finding.place.file).with_file_name(other?.file_name()?))
}
