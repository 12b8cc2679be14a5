//! Finds the files and kustomizations that a deployer takes from a folder.

use std::collections::{BTreeMap, HashSet};
use std::path::{Path, PathBuf};

use crate::helm::template;
use crate::kustomize::file::{FILES, is_kustomization};
use crate::model::input::{Content, Input, Renderer};
use crate::model::note::NoteKind;
use crate::model::paths::is_hidden;
use crate::releases::argo::directory::{Choice, has_marker};
use crate::releases::flux::ignore::Ignore;
use crate::releases::release::{Files, Folder};
use crate::releases::repository::path_of;

/// A file or a kustomization that a deployer takes.
pub(super) struct Part {
    pub(super) path: PathBuf,
    pub(super) is_kustomization: bool,
    /// Its position among the inputs. `None` if it is not read by itself, because a kustomization uses it.
    pub(super) input: Option<usize>,
}

/// The content of a folder, as one deployer sees it.
#[derive(Default)]
pub(super) struct Parts {
    pub(super) deployed: Vec<Part>,
    /// The inputs that a pattern or their ending excludes.
    pub(super) left_out: Vec<usize>,
    /// The inputs in folders that the deployer does not enter.
    pub(super) not_entered: Vec<usize>,
    /// Whether the deployer also takes files that are judged in another way.
    pub(super) has_others: bool,
}

impl Parts {
    /// Returns the positions of the deployed inputs.
    pub(super) fn inputs(&self) -> impl Iterator<Item = usize> {
        self.deployed.iter().filter_map(|part| part.input)
    }
}

/// The inputs by their paths.
pub(super) struct Index<'a> {
    inputs: &'a [Input],
    positions: BTreeMap<PathBuf, usize>,
    /// The folders of the kustomizations among the inputs, and of their bases.
    kustomizations: HashSet<PathBuf>,
}

impl<'a> Index<'a> {
    pub(super) fn new(inputs: &'a [Input]) -> Self {
        let positions: BTreeMap<PathBuf, usize> = inputs.iter().map(path_of).zip(0..).collect();
        let folder = |(path, position): (&PathBuf, &usize)| match inputs[*position].content {
            Content::Folder(Renderer::Kustomize, _) => Some(path.clone()),
            Content::Skipped(..) if FILES.iter().any(|name| path.ends_with(name)) => {
                path.parent().map(Path::to_owned)
            }
            _ => None,
        };

        Self {
            inputs,
            kustomizations: positions.iter().filter_map(folder).collect(),
            positions,
        }
    }

    /// Returns the parts of a folder in the repository at `root`. `is_deployed` says whether a deployer has a folder as its own.
    ///
    /// Without a `kustomization.yaml`, Flux takes all YAML files and the kustomizations below the folder.
    pub(super) fn parts(
        &self,
        folder: &Folder,
        root: &Path,
        is_deployed: &dyn Fn(&Path) -> bool,
    ) -> Parts {
        let mut parts = Parts::default();
        if is_kustomization(&folder.path) {
            parts.deployed.push(self.kustomization(&folder.path));
            return parts;
        }

        let (mut ignore, directory) = match &folder.files {
            Files::OfFlux { ignore } => (Ignore::new(root, ignore), None),
            Files::OfArgo(directory) => (Ignore::new(root, ""), Some(directory)),
        };
        let below = self.positions.range(folder.path.clone()..);
        for (path, &position) in below.take_while(|(path, _)| path.starts_with(&folder.path)) {
            let inside = path.strip_prefix(&folder.path).unwrap_or(path);
            let mut between = path.ancestors().take(inside.iter().count());
            let kustomization = between
                .clone()
                .filter(|above| self.kustomizations.contains(*above))
                .last();

            let choice = match (directory, kustomization) {
                (Some(directory), _) if kustomization.is_some() || between.any(is_deployed) => {
                    parts.has_others |= directory.choice(inside) == Choice::Deployed;
                    continue;
                }
                (Some(directory), _) => match directory.choice(inside) {
                    Choice::Deployed if path.is_file() && has_marker(path) => Choice::LeftOut,
                    choice => choice,
                },
                // Its own file decides what is deployed.
                (None, Some(own)) => {
                    let part = self.kustomization(own);
                    if ignore.has(&own.join(FILES[0])) {
                        parts.left_out.extend(part.input);
                    } else if parts.deployed.last().is_none_or(|last| last.path != own) {
                        parts.deployed.push(part);
                    }
                    continue;
                }
                (None, None) if is_yaml(path) && !ignore.has(path) => Choice::Deployed,
                (None, None) => Choice::LeftOut,
            };

            let input =
                matches!(self.inputs[position].content, Content::File(_)).then_some(position);
            match choice {
                Choice::Deployed
                    if input.is_some()
                        || self.is_part_of_kustomization(position, path, &folder.path) =>
                {
                    parts.deployed.push(Part {
                        path: path.clone(),
                        is_kustomization: false,
                        input,
                    });
                }
                Choice::Deployed => parts.has_others = true,
                Choice::LeftOut => parts.left_out.extend(input),
                Choice::Elsewhere => parts.not_entered.extend(input),
            }
        }
        parts
    }

    /// Returns the input that says of the component in a folder that no kustomization uses it.
    pub(super) fn unused_component(&self, folder: &Path) -> Option<usize> {
        let mut files = FILES.iter().map(|name| folder.join(name));
        let position = *files.find_map(|file| self.positions.get(&file))?;
        let content = &self.inputs[position].content;
        matches!(content, Content::Skipped(NoteKind::NotJudged, _)).then_some(position)
    }

    fn kustomization(&self, path: &Path) -> Part {
        let is_built = |position: &usize| {
            let content = &self.inputs[*position].content;
            matches!(content, Content::Folder(Renderer::Kustomize, _))
        };
        Part {
            path: path.to_owned(),
            is_kustomization: true,
            input: self.positions.get(path).copied().filter(is_built),
        }
    }

    /// Returns whether a file in a folder is only skipped because a kustomization elsewhere uses it.
    fn is_part_of_kustomization(&self, position: usize, file: &Path, folder: &Path) -> bool {
        let above = file.ancestors().skip(1);
        let mut above = above.take_while(|above| above.starts_with(folder));
        let content = &self.inputs[position].content;
        matches!(content, Content::Skipped(NoteKind::Skipped, _))
            && !is_hidden(file)
            && file.is_file()
            && !above.any(|above| above.join(template::FILE).is_file())
    }
}

fn is_yaml(file: &Path) -> bool {
    file.extension()
        .is_some_and(|ending| ending == "yaml" || ending == "yml")
}
