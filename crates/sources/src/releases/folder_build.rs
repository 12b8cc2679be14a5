//! Builds a folder as its deployer does: once, with the deployer's fields written into its kustomization.

use std::collections::HashMap;
use std::path::{Path, PathBuf};
use std::sync::Arc;

use crate::kustomize::build::{self, RenderOptions};
use crate::kustomize::file::Kustomization;
use crate::model::input::{Content, Input, Renderer};
use crate::model::loaded::Loaded;
use crate::model::object::Object;
use crate::model::paths::{absolute, or_here, real, relative};
use crate::model::reason::Reason;
use crate::read::{file, rendered};
use crate::releases::parts::{Part, Parts};
use crate::releases::release::Folder;

/// A folder with all that is needed to build it.
pub(super) struct Job {
    pub(super) folder: Folder,
    pub(super) parts: Parts,
    /// The root of its repository. The deployer may read all files below it.
    pub(super) root: PathBuf,
    /// The input that gets the objects. `None` if each part keeps its own.
    pub(super) home: Option<usize>,
}

impl Job {
    /// Returns whether the deployer's fields must be written into a kustomization. For plain files, it is the same to patch their objects.
    pub(super) fn is_edited(&self) -> bool {
        let mut parts = self.parts.deployed.iter();
        parts.any(|part| part.is_kustomization) && self.folder.changes.needs_build()
    }

    fn home_of(&self, part: &Part) -> usize {
        self.home
            .or(part.input)
            .unwrap_or(self.folder.changes.by.input)
    }
}

/// The result of a job.
#[derive(Default)]
pub(super) struct Outcome {
    pub(super) objects: Vec<Arc<Object>>,
    /// The faults and notes of what was read only for this job.
    pub(super) read: Loaded,
    /// Whether all parts were built, even those that cannot be built by themselves.
    pub(super) is_whole: bool,
    pub(super) failure: Option<Reason>,
}

/// Builds the folders of deployers.
pub(super) struct Builder<'a> {
    inputs: &'a [Input],
    options: &'a RenderOptions,
    /// The objects of each input, before any deployer has changed them.
    pub(super) objects: Vec<Vec<Arc<Object>>>,
    /// For each input, whether it could not be built by itself.
    has_failed: Vec<bool>,
    /// The objects of parts that were read for a deployer.
    pub(super) read: HashMap<PathBuf, Vec<Arc<Object>>>,
}

impl<'a> Builder<'a> {
    pub(super) fn new(inputs: &'a [Input], options: &'a RenderOptions, loaded: &[Loaded]) -> Self {
        Self {
            inputs,
            options,
            objects: loaded.iter().map(|own| own.objects.clone()).collect(),
            has_failed: loaded.iter().map(|own| !own.unread.is_empty()).collect(),
            read: HashMap::new(),
        }
    }

    /// Returns whether a part is no input, or is one that may have failed only because it reads files outside of its folder.
    pub(super) fn must_read(&self, job: &Job, part: &Part) -> bool {
        // In a clone, each kustomization may read the whole repository anyway.
        let may_succeed = |input: usize| {
            part.is_kustomization && self.has_failed[input] && !job.root.join(".git").exists()
        };
        !self.read.contains_key(&part.path) && part.input.is_none_or(may_succeed)
    }

    /// Reads a part without the fields of its deployer. If that fails, the result says so.
    pub(super) fn read_part(&self, job: &Job, part: &Part) -> Loaded {
        let (home, given) = (job.home_of(part), self.given(job, &part.path));
        let input = |content| Input {
            name: given.display().to_string(),
            content,
            folder: Some(Arc::from(".")),
        };

        if part.is_kustomization {
            let input = input(Content::Folder(Renderer::Kustomize, given.clone()));
            build::load(home, &input, &given, Some(&real(&job.root)), self.options)
        } else {
            file::load(home, &input(Content::File(given.clone())), false)
        }
    }

    /// Returns the objects of a folder as its deployer applies them.
    pub(super) fn run(&self, job: &Job) -> Outcome {
        let mut outcome = Outcome::default();
        let (changes, parts) = (&job.folder.changes, &job.parts.deployed);
        let cannot_build = |part: &Part| {
            part.input.is_some_and(|input| self.has_failed[input])
                && !self.must_read(job, part)
                && !self.read.contains_key(&part.path)
        };

        if job.is_edited() && !parts.iter().any(cannot_build) {
            match self.build_edited(job) {
                Ok((home, mut built)) => {
                    let objects = std::mem::take(&mut built.objects);
                    outcome.objects = changes.apply_after_build(&objects, home);
                    outcome.is_whole = true;
                    // An input has reported its faults already.
                    if parts.iter().any(|part| self.must_read(job, part)) {
                        outcome.read = built;
                    }
                    return outcome;
                }
                // The parts that can be built are judged nevertheless.
                Err(reason) => outcome.failure = Some(reason),
            }
        }

        let mut by_home: Vec<(usize, Vec<Arc<Object>>)> = Vec::new();
        for part in parts {
            let objects = match (self.read.get(&part.path), part.input) {
                (Some(objects), _) => objects.clone(),
                (None, Some(input)) => self.objects[input].clone(),
                (None, None) => self.read_part(job, part).objects,
            };
            match by_home.last_mut() {
                Some((home, all)) if *home == job.home_of(part) => all.extend(objects),
                _ => by_home.push((job.home_of(part), objects)),
            }
        }

        let mut failures = Vec::new();
        for (home, objects) in by_home {
            outcome
                .objects
                .extend(changes.apply(&objects, home, &mut failures));
        }
        outcome.failure = outcome.failure.take().or(failures.into_iter().next());
        outcome
    }

    /// Builds the folder with the deployer's fields. Returns the input that gets the objects, and these.
    fn build_edited(&self, job: &Job) -> Result<(usize, Loaded), Reason> {
        let (parts, folder) = (&job.parts.deployed, real(&job.folder.path));
        let mut top = Kustomization::read(&folder).unwrap_or_else(|| {
            let resources: Vec<PathBuf> = parts.iter().map(|part| real(&part.path)).collect();
            Kustomization::generated(&folder, &resources)
        });
        top.edited = Some(job.folder.changes.written_into(top.value()));

        let given = self.given(job, &job.folder.path);
        let (text, files) = build::build_from(&given, top, &real(&job.root), self.options)?;
        let first = parts.first().ok_or("it has no files")?;
        let home = job.home_of(first);
        let name = first.input.unwrap_or(home);
        Ok((home, rendered::load(home, &self.inputs[name], &text, files)))
    }

    /// Returns a path as the user would give it: relative, if that of the deployer's input is.
    fn given(&self, job: &Job, path: &Path) -> PathBuf {
        match &self.inputs[job.folder.changes.by.input].content {
            Content::File(own) | Content::Folder(_, own) if own.is_absolute() => path.to_owned(),
            _ => or_here(&relative(&absolute(Path::new(".")), path)).to_owned(),
        }
    }
}
