//! The files that a `.fleetignore` keeps out of a bundle. Fleet drops them before it renders a chart or builds a kustomization.
//!
//! Source: `GetContent` in Fleet's `internal/bundlereader/loaddirectory.go`.

use std::fs;
use std::path::{Path, PathBuf};

use workload::glob;

use crate::kustomize::file::files_of_kustomization;
use crate::model::paths::real;
use crate::releases::repository::paths_below;

/// Returns whether a `.fleetignore` in a bundle has a pattern for the name of a path, or for that of a directory above it.
pub(super) fn is_ignored(bundle: &Path, path: &Path) -> bool {
    let above = path.ancestors().skip(1);
    above.take_while(|it| it.starts_with(bundle)).any(|folder| {
        let list = fs::read_to_string(folder.join(".fleetignore")).unwrap_or_default();
        let mut lines = list.lines().filter(|line| !line.starts_with('#'));
        lines.any(|line| {
            let mut between = path.ancestors().take_while(|inner| *inner != folder);
            between.any(|inner| matches(line.trim_end(), inner))
        })
    })
}

fn matches(pattern: &str, path: &Path) -> bool {
    let name = path.file_name().unwrap_or_default().to_string_lossy();
    match pattern.strip_suffix("/*") {
        Some(wanted) => wanted == name && path.is_dir(),
        None => glob::matches(pattern, &name),
    }
}

/// Returns the ignored files of a chart in a bundle, by their paths in the chart.
pub(super) fn ignored_in(bundle: &Path, chart: &Path) -> Vec<PathBuf> {
    let is_left_out = |file: &Path| file.is_file() && is_ignored(bundle, file);
    let paths = paths_below(chart, usize::MAX).map(PathBuf::from);
    paths.filter(|it| is_left_out(&chart.join(it))).collect()
}

/// Returns an ignored file that a kustomization in a bundle refers to. Fleet cannot build it then.
pub(super) fn needed_by(bundle: &Path, kustomization: &Path) -> Option<PathBuf> {
    let (root, files) = (real(bundle), files_of_kustomization(&real(kustomization)));
    let file = files.iter().find(|file| is_ignored(&root, file))?;
    Some(bundle.join(file.strip_prefix(&root).ok()?))
}
