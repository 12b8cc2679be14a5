//! Decides which folders are rendered, and which files are only parts of them.

use std::collections::{BTreeMap, BTreeSet, HashSet};
use std::fs;
use std::path::{Ancestors, Path, PathBuf};

use crate::helm::template;
use crate::kustomize::file::{FILES, Kustomization, is_kustomization};
use crate::model::input::{Content, Input, Renderer};
use crate::model::note::NoteKind;
use crate::model::paths::{absolute, or_here};
use crate::releases::fleet::bundle::{Bundle, has_name};

/// Returns whether a file of this name makes its folder a kustomization or a chart.
pub(crate) fn is_special(file: &Path) -> bool {
    renderer(file).is_some()
}

fn renderer(file: &Path) -> Option<Renderer> {
    let name = file.file_name()?.to_str()?;
    if name == template::FILE {
        return Some(Renderer::Helm);
    }
    FILES.contains(&name).then_some(Renderer::Kustomize)
}

/// Replaces the files of kustomizations and charts by the folders to render.
///
/// Each input comes with its real path. `named` has the real paths of the folders that the user named: these are rendered even
/// if others refer to them.
pub(crate) fn plan(inputs: Vec<(Input, PathBuf)>, named: &HashSet<PathBuf>) -> Vec<Input> {
    let folders = |wanted: Renderer| {
        let files = inputs
            .iter()
            .filter(move |(_, real)| renderer(real) == Some(wanted));
        files.filter_map(|(_, real)| real.parent().map(Path::to_owned))
    };
    let charts: BTreeSet<PathBuf> = folders(Renderer::Helm).collect();
    let mut kustomizations = Kustomizations::read(folders(Renderer::Kustomize));
    kustomizations.choose(named);

    let plan = |(input, real): (Input, PathBuf)| {
        let Some(folder) = real.parent() else {
            return input;
        };
        let is_part_of = |mut folders: Ancestors| {
            folders.any(|folder| {
                charts.contains(folder) && real.strip_prefix(folder).is_ok_and(template::is_part)
            })
        };
        let renders = match renderer(&real) {
            Some(Renderer::Helm) => {
                named.contains(folder)
                    || !kustomizations.charts.contains(folder)
                        && !folder
                            .parent()
                            .is_some_and(|parent| is_part_of(parent.ancestors()))
            }
            Some(Renderer::Kustomize) => kustomizations.chosen.contains(folder),
            None => false,
        };
        if let Some(renderer) = renderer(&real).filter(|_| renders) {
            let path = or_here(Path::new(&input.name).parent().unwrap_or(folder)).to_owned();
            return Input {
                name: path.display().to_string(),
                content: Content::Folder(renderer, path),
                ..input
            };
        }
        let is_part = input.folder.is_some() && is_part_of(folder.ancestors())
            || kustomizations.parts.contains(&real) && !is_lone_link(Path::new(&input.name))
            || kustomizations.all.contains_key(folder) && is_special(&real);
        let content = if kustomizations.unused.contains(folder) && is_special(&real) {
            Content::Skipped(NoteKind::NotJudged, UNUSED)
        } else if is_part {
            Content::Skipped(NoteKind::Skipped, PART)
        } else {
            input.content
        };
        Input { content, ..input }
    };
    inputs.into_iter().map(plan).collect()
}

/// Returns whether a file is a link outside of all kustomizations. It counts in its own place, whatever else uses its target.
fn is_lone_link(file: &Path) -> bool {
    file.is_symlink() && !absolute(file).ancestors().any(is_kustomization)
}

/// Repeats each bundle of Fleet for each of its targets, and marks the files and kustomizations that it deploys as parts.
pub(crate) fn with_targets(inputs: Vec<Input>, named: &HashSet<PathBuf>) -> Vec<Input> {
    let read = |input: &Input| match &input.content {
        Content::File(file) if has_name(file) => Some((absolute(file), Bundle::read(file)?)),
        _ => None,
    };
    let bundles: BTreeMap<PathBuf, Bundle> = inputs.iter().filter_map(read).collect();
    if bundles.is_empty() {
        return inputs;
    }

    let built: HashSet<PathBuf> = bundles.values().flat_map(Bundle::kustomizations).collect();
    let has_plain_files: BTreeMap<&Path, bool> = bundles
        .iter()
        .filter_map(|(file, bundle)| Some((file.parent()?, bundle.has_plain_files())))
        .collect();
    let is_part = |path: &Path, is_file: bool| {
        let is_named = !is_file && fs::canonicalize(path).is_ok_and(|real| named.contains(&real));
        let nearest = path
            .ancestors()
            .find_map(|folder| has_plain_files.get(folder));
        if is_file {
            nearest == Some(&true)
        } else {
            built.contains(path) && (!is_named || has_plain_files.contains_key(path))
        }
    };

    let mut planned = Vec::new();
    for mut input in inputs {
        let (path, is_file) = match &input.content {
            Content::File(file) => (absolute(file), true),
            Content::Folder(Renderer::Kustomize, folder) => (absolute(folder), false),
            _ => (PathBuf::new(), false),
        };

        if let (Some(bundle), Content::File(file)) = (bundles.get(&path), &input.content) {
            planned.extend(bundle.targets().iter().skip(1).map(|_| Input {
                name: input.name.clone(),
                content: Content::File(file.clone()),
                folder: input.folder.clone(),
            }));
        } else if input.folder.is_some() && is_part(&path, is_file) {
            input.content = Content::Skipped(NoteKind::Skipped, PART_OF_BUNDLE);
        }
        planned.push(input);
    }
    planned
}

const PART: &str = "skipped: only a part of a kustomization or a chart";
const PART_OF_BUNDLE: &str = "skipped: only a part of a bundle of Fleet";
const UNUSED: &str = "skipped: no kustomization uses this component; to check it, name it";

/// The kustomizations among the inputs, and those that they refer to.
#[derive(Default)]
struct Kustomizations {
    /// By folder: the files and folders that the kustomization refers to.
    all: BTreeMap<PathBuf, Vec<PathBuf>>,
    /// The files and folders that any kustomization refers to.
    parts: HashSet<PathBuf>,
    /// The folders to build.
    chosen: BTreeSet<PathBuf>,
    /// The components that no other refers to.
    unused: HashSet<PathBuf>,
    /// The local charts that kustomizations render with their own values.
    charts: HashSet<PathBuf>,
}

impl Kustomizations {
    fn read(folders: impl Iterator<Item = PathBuf>) -> Self {
        let mut found = Self::default();
        let mut next: Vec<PathBuf> = folders.collect();
        while let Some(folder) = next.pop() {
            if found.all.contains_key(&folder) {
                continue;
            }
            let Some(kustomization) = Kustomization::read(&folder) else {
                continue;
            };
            for chart in kustomization.charts() {
                found.charts.extend(kustomization.local_chart(&chart));
            }

            let own = kustomization.parts();
            next.extend(own.iter().filter(|part| part.is_dir()).cloned());
            found.parts.extend(own.iter().cloned());
            if kustomization.is_component() {
                found.unused.insert(folder.clone());
            }
            found.all.insert(folder, own);
        }
        found.unused.retain(|folder| !found.parts.contains(folder));
        found
    }

    /// Chooses the folders to build: the named ones, those that no other refers to, and one of each circle.
    fn choose(&mut self, named: &HashSet<PathBuf>) {
        self.unused.retain(|folder| !named.contains(folder));
        let mut reached = HashSet::new();
        let is_top = |folder: &&PathBuf| named.contains(*folder) || !self.parts.contains(*folder);
        let (top, others): (Vec<&PathBuf>, Vec<&PathBuf>) = self.all.keys().partition(is_top);
        for folder in top.into_iter().chain(others) {
            if (is_top(&folder) || !reached.contains(folder)) && !self.unused.contains(folder) {
                self.chosen.insert(folder.clone());
            }
            let mut next = vec![folder];
            while let Some(folder) = next.pop() {
                if reached.insert(folder) {
                    next.extend(self.all.get(folder).into_iter().flatten());
                }
            }
        }
    }
}

#[cfg(test)]
mod tests {
    use crate::find::find;
    use crate::model::input::{Content, Input};
    use crate::tests::Directory;

    /// Returns the inputs that are not parts: files by name, folders to render with a slash.
    fn planned(files: &[(&str, &str)], paths: &[&str]) -> Vec<String> {
        let folder = Directory::new(files);
        let paths: Vec<_> = paths.iter().map(|path| folder.root.join(path)).collect();
        let name = |input: &Input| match input.content {
            Content::Skipped(..) => None,
            Content::Folder(..) => Some(folder.name(&input.name) + "/"),
            _ => Some(folder.name(&input.name)),
        };
        find(&paths, false, &|_| false)
            .iter()
            .filter_map(name)
            .collect()
    }

    #[test]
    fn only_kustomizations_that_no_other_uses_are_built() {
        let files = [
            ("base/kustomization.yaml", "resources: [zk.yaml]"),
            ("base/zk.yaml", ""),
            ("base/unused.yaml", ""),
            (
                "dev/Kustomization",
                "resources: [../base]\npatches: [{ path: ../patches/dev.yaml }]",
            ),
            ("patches/dev.yaml", ""),
            ("patches/lone.yaml", ""),
            ("prod/kustomization.yml", "resources: [../base]"),
            (
                "flux/kustomization.yaml",
                "apiVersion: kustomize.toolkit.fluxcd.io/v1",
            ),
        ];
        assert_eq!(
            planned(&files, &["."]),
            [
                "./base/unused.yaml",
                "./dev/",
                "./flux/kustomization.yaml",
                "./patches/lone.yaml",
                "./prod/"
            ]
        );
        assert_eq!(
            planned(&files, &["base", "dev/Kustomization"]),
            ["base/", "base/unused.yaml", "dev/"],
            "a named one is built"
        );
        assert_eq!(planned(&files, &["base/zk.yaml"]), ["base/zk.yaml"]);
    }

    #[test]
    fn kustomizations_in_a_circle_are_not_lost() {
        let files = [
            ("a/kustomization.yaml", "resources: [../b]"),
            ("b/kustomization.yaml", "resources: [../a]"),
        ];
        assert_eq!(planned(&files, &["."]), ["./a/"]);
    }

    #[test]
    fn a_chart_is_one_input_with_the_charts_in_it() {
        let files = [
            ("zk/Chart.yaml", ""),
            ("zk/values-prod.yaml", ""),
            ("zk/templates/a.yaml", ""),
            ("zk/charts/sub/Chart.yaml", ""),
            ("zk/charts/sub/templates/b.yaml", ""),
            ("zk/examples/c.yaml", ""),
        ];
        assert_eq!(planned(&files, &["."]), ["./zk/", "./zk/examples/c.yaml"]);
        assert_eq!(planned(&files, &["zk/charts/sub"]), ["zk/charts/sub/"]);
        assert_eq!(
            planned(&files, &["zk/templates/a.yaml"]),
            ["zk/templates/a.yaml"]
        );
    }
}
