//! Finds the inputs that paths name: files, folders and standard input.

use std::collections::{HashMap, HashSet};
use std::fs;
use std::io::ErrorKind;
use std::path::{Path, PathBuf};
use std::sync::Arc;

use walkdir::{DirEntry, WalkDir};

use crate::model::input::{Content, ENDINGS, Input, Renderer, STDIN, cannot_read};
use crate::model::note::NoteKind;
use crate::model::paths::{absolute, is_hidden, name_of, or_here, real};
use crate::plan::{is_special, plan, with_targets};
use crate::read::fixture;

/// Returns the inputs that `paths` name, in their order; those of a folder by name, folders below it included.
///
/// A kustomization or a chart is one input, and its files are marked as parts. A kustomization that others refer to is only an
/// input if it is named. In folders, files that end in `.yaml`, `.yml` or `.json` are taken, except for hidden ones. A link that leads out
/// of the named paths is only followed if `follow_links` is set. A linked file or folder counts in each place that links it. A path that cannot be
/// read is an input, too, one that says so.
pub fn find(
    paths: &[PathBuf],
    follow_links: bool,
    is_excluded: &dyn Fn(&str) -> bool,
) -> Vec<Input> {
    let real = paths.iter().flat_map(fs::canonicalize);
    let roots = (!follow_links).then(|| real.collect());
    let mut search = Search {
        roots,
        ..Search::default()
    };
    for path in paths {
        if path.as_os_str() == STDIN {
            search.add(STDIN.to_owned(), Content::Stdin, PathBuf::from(STDIN), None);
        } else {
            search.path(path);
        }
    }
    // Otherwise, a file that only an excluded kustomization uses would not be checked.
    search.inputs.retain(|input| !is_excluded(&input.0.name));
    let mut inputs = plan(search.inputs, &search.named);
    for input in &mut inputs {
        // Helm reads every file of a chart, and follows its links.
        if let (Content::Folder(Renderer::Helm, folder), Some(roots)) =
            (&input.content, &search.roots)
            && WalkDir::new(folder)
                .into_iter()
                .flatten()
                .any(|entry| entry.path_is_symlink() && leads_out(entry.path(), roots))
        {
            input.content = Content::Skipped(NoteKind::NotJudged, LINK_IN_CHART);
        }
    }
    with_targets(inputs, &search.named)
}

const LINK: &str =
    "skipped: this link leads out of the checked paths; to follow it, use --follow-links";
const LINK_IN_CHART: &str = "skipped: a link in this chart leads out of the checked paths; to follow it, use --follow-links";

const MANY_LINKS: &str = "skipped: too many links lead to this directory";

/// The most places in which one folder counts. Links could lead into it along very many paths.
const MAX_PLACES: usize = 256;

/// Returns whether a link leads to something that is in none of the `roots`.
fn leads_out(link: &Path, roots: &[PathBuf]) -> bool {
    fs::canonicalize(link).is_ok_and(|real| !roots.iter().any(|root| real.starts_with(root)))
}

#[derive(Default)]
struct Search {
    /// The inputs and their real paths.
    inputs: Vec<(Input, PathBuf)>,
    /// The real paths of the folders that the user named, also by their `kustomization.yaml` or `Chart.yaml`.
    named: HashSet<PathBuf>,
    /// The positions of the inputs by their absolute paths.
    seen: HashMap<PathBuf, usize>,
    /// The real paths that links may lead to; `None` if they may lead anywhere.
    roots: Option<Vec<PathBuf>>,
}

impl Search {
    fn add(&mut self, name: String, content: Content, real: PathBuf, folder: Option<&Arc<str>>) {
        let place = absolute(Path::new(&name));
        let input = Input {
            name,
            content,
            folder: folder.cloned(),
        };
        match self.seen.get(&place) {
            // A file that the user names is judged as such, in whatever order the paths come.
            Some(known) if folder.is_none() && self.inputs[*known].0.folder.is_some() => {
                self.inputs[*known].0 = input;
            }
            Some(_) => {}
            None => {
                self.seen.insert(place, self.inputs.len());
                self.inputs.push((input, real));
            }
        }
    }

    fn unreadable(&mut self, path: &Path, reason: String) {
        let content = Content::Unreadable(reason);
        self.add(name_of(path), content, path.to_owned(), None);
    }

    fn path(&mut self, path: &Path) {
        let folder = if is_special(path) {
            path.parent()
        } else {
            Some(path)
        };
        let folder = folder.and_then(|folder| fs::canonicalize(or_here(folder)).ok());
        self.named.extend(folder);
        match fs::metadata(path) {
            Ok(metadata) if metadata.is_dir() => self.folder(path),
            Ok(_) => self.file(path, None),
            Err(error) => self.unreadable(path, cannot_read(&error)),
        }
    }

    fn file(&mut self, path: &Path, folder: Option<&Arc<str>>) {
        // A pipe of the shell (`/dev/fd/63`) is readable and has no path of its own.
        let content = Content::File(path.to_owned());
        self.add(name_of(path), content, real(path), folder);
    }

    fn folder(&mut self, folder: &Path) {
        let name: Arc<str> = Arc::from(name_of(folder));
        let mut entered: HashMap<PathBuf, usize> = HashMap::new();
        let mut skipped = Vec::new();
        let entries = WalkDir::new(folder)
            .follow_links(true)
            .sort_by_file_name()
            .into_iter()
            .filter_entry(|entry| {
                let reason = self.reason_to_skip(entry).or_else(|| {
                    let link = entry.path_is_symlink() && entry.file_type().is_dir();
                    let real = link.then(|| fs::canonicalize(entry.path()))?.ok()?;
                    let places = entered.entry(real).or_default();
                    *places += 1;
                    (*places > MAX_PLACES).then_some((NoteKind::NotJudged, MANY_LINKS))
                });
                if let Some((kind, reason)) = reason {
                    skipped.push((entry.path().to_owned(), kind, reason));
                }
                reason.is_none()
            });
        let mut files = Vec::new();
        for entry in entries {
            match entry {
                Ok(entry) if entry.file_type().is_dir() || !is_manifest(entry.path()) => {}
                Ok(entry) => files.push(Ok(entry.into_path())),
                // The folder that the circle leads back to is read already.
                Err(error) if error.loop_ancestor().is_some() => {}
                Err(error) => {
                    let path = error.path().unwrap_or(folder);
                    let link =
                        fs::symlink_metadata(path).is_ok_and(|metadata| metadata.is_symlink());
                    if is_hidden(path) || link && !is_manifest(path) {
                        continue;
                    }
                    let reason = match error.io_error() {
                        Some(error) if link && error.kind() == ErrorKind::NotFound => {
                            "cannot be read: it is a link to nothing".to_owned()
                        }
                        Some(error) => cannot_read(error),
                        None => "cannot be read".to_owned(),
                    };
                    files.push(Err((path.to_owned(), reason)));
                }
            }
        }
        let is_minor = |(_, kind, _): &(PathBuf, NoteKind, &str)| *kind == NoteKind::Skipped;
        if files.is_empty() && skipped.iter().all(is_minor) {
            let reason = "there is no manifest in this directory (.yaml, .yml or .json)";
            self.unreadable(folder, reason.to_owned());
        }
        for file in files {
            match file {
                Ok(path) => self.file(&path, Some(&name)),
                Err((path, reason)) => self.unreadable(&path, reason),
            }
        }
        for (path, kind, reason) in skipped {
            let content = Content::Skipped(kind, reason);
            self.add(name_of(&path), content, path, Some(&name));
        }
    }

    /// Returns why something in a folder is not read, with the kind of the note about it.
    fn reason_to_skip(&self, entry: &DirEntry) -> Option<(NoteKind, &'static str)> {
        let (kind, path) = (entry.file_type(), entry.path());
        if entry.depth() == 0 || !kind.is_dir() && !is_manifest(path) {
            return None;
        }
        if is_hidden(path) {
            return Some((NoteKind::Skipped, "skipped: it is hidden"));
        }
        let is_fixture = if kind.is_dir() {
            fixture::is_folder(path)
        } else {
            fixture::is_file(path)
        };
        if is_fixture {
            return Some((NoteKind::NotJudged, fixture::NOTE));
        }
        let roots = self.roots.as_ref().filter(|_| entry.path_is_symlink());
        if roots.is_some_and(|roots| leads_out(path, roots)) {
            return Some((NoteKind::NotJudged, LINK));
        }
        // To read a pipe or a device may never end.
        let is_special_file = !kind.is_dir() && !kind.is_file();
        is_special_file.then_some((
            NoteKind::NotJudged,
            "skipped: it is a pipe, a socket or a device",
        ))
    }
}

fn is_manifest(path: &Path) -> bool {
    let ending = path.extension().unwrap_or_default();
    let is_known = |known: &&str| ending.eq_ignore_ascii_case(known);
    ENDINGS.iter().any(is_known) || ending == "gotmpl" || is_special(path)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::tests::Directory;

    fn inputs(folder: &Directory, paths: &[&str]) -> Vec<Input> {
        let paths: Vec<PathBuf> = paths.iter().map(|path| folder.root.join(path)).collect();
        find(&paths, false, &|_| false)
    }

    fn names(folder: &Directory, paths: &[&str]) -> Vec<String> {
        let mut read = inputs(folder, paths);
        read.retain(|input| !matches!(input.content, Content::Skipped(..)));
        read.iter().map(|input| folder.name(&input.name)).collect()
    }

    fn folder<const N: usize>(files: [&str; N]) -> Directory {
        Directory::new(&files.map(|file| (file, "")))
    }

    fn is_read(input: &Input) -> bool {
        matches!(input.content, Content::File(_))
    }

    #[test]
    fn a_folder_gives_its_manifests_by_name() {
        let manifests = ["a.yaml", "b.yml", "c.JSON", "sub/d.yaml", "x.yaml/e.yaml"];
        let folder = folder(["x.txt", "yaml", ".hidden.yaml", ".git/a.yaml"]);
        for file in manifests.iter().rev() {
            folder.write(file, "");
        }
        assert_eq!(names(&folder, &[""]), manifests);
        // A file that the user names is read, whatever its name is.
        assert_eq!(names(&folder, &["x.txt", ".git"]), ["x.txt", ".git/a.yaml"]);
    }

    #[test]
    fn a_file_is_read_once_in_the_order_of_the_paths() {
        let folder = folder(["a.yaml", "b.yaml"]);
        let paths = ["b.yaml", "", "a.yaml", "./b.yaml"];
        assert_eq!(names(&folder, &paths), ["b.yaml", "a.yaml"]);
    }

    #[test]
    fn what_cannot_be_read_is_an_input_that_says_so() {
        let folder = folder(["empty/x.txt"]);
        let reason = |path: &str| inputs(&folder, &[path])[0].read().unwrap_err();
        assert_eq!(reason("missing"), "there is no such file or directory");
        let empty = "there is no manifest in this directory (.yaml, .yml or .json)";
        assert_eq!(reason("empty"), empty);
    }

    #[cfg(unix)]
    #[test]
    fn links_are_followed_and_circles_end() {
        use std::os::unix::fs::symlink;
        let folder = folder(["real/a.yaml"]);
        symlink(&folder.root, folder.root.join("real/circle")).unwrap();
        symlink("real", folder.root.join("again")).unwrap();
        symlink("nowhere.yaml", folder.root.join("dangling.yaml")).unwrap();
        symlink("nowhere", folder.root.join("dangling")).unwrap();
        let found = ["again/a.yaml", "dangling.yaml", "real/a.yaml"];
        assert_eq!(names(&folder, &[""]), found);
        let reason = inputs(&folder, &[""])[1].read().unwrap_err();
        assert_eq!(reason, "cannot be read: it is a link to nothing");
    }

    #[cfg(unix)]
    #[test]
    fn links_out_of_the_paths_and_special_files_are_skipped_with_a_note() {
        use std::os::unix::{fs::symlink, net::UnixListener};
        let (other, folder) = (folder(["secret.yaml"]), folder(["a.yaml", ".hidden.yaml"]));
        let (outside, inside) = (&other.root, &folder.root);
        symlink(outside.join("secret.yaml"), inside.join("link.yaml")).unwrap();
        symlink(outside, inside.join("links")).unwrap();
        let _socket = UnixListener::bind(inside.join("socket.yaml")).unwrap();
        assert_eq!(names(&folder, &[""]), ["a.yaml"]);
        let is_shown =
            |input: &Input| matches!(input.content, Content::Skipped(NoteKind::NotJudged, _));
        assert_eq!(
            inputs(&folder, &[""]).into_iter().filter(is_shown).count(),
            3
        );

        let read = |paths: &[PathBuf], follow_links| {
            let inputs = find(paths, follow_links, &|_| false);
            inputs.into_iter().filter(is_read).count()
        };
        // The file, and the linked one in both places.
        assert_eq!(read(std::slice::from_ref(inside), true), 3);
        // Both paths are named: the link leads to one of them.
        assert_eq!(read(&[inside.clone(), outside.clone()], false), 4);
    }

    #[test]
    fn a_named_file_is_judged_as_such_in_any_order() {
        let folder = folder(["a.yaml", "b.yaml", ".c.yaml"]);
        for paths in [["", "a.yaml", ".c.yaml"], [".c.yaml", "a.yaml", ""]] {
            let inputs = inputs(&folder, &paths);
            let is_named = |input: &&Input| input.folder.is_none() && is_read(input);
            assert_eq!(inputs.iter().filter(is_named).count(), 2);
            assert_eq!(inputs.len(), 3);
        }
    }
}
