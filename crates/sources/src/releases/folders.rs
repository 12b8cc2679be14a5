//! The folders of the repository that Flux or Argo CD deploy.
//!
//! Their objects join the input that declares the deployer, as the cluster gets them. So a folder can be in several environments.
//! Only a folder that is the single source of a single `Application` keeps its objects, and with them the name of its environment.

use std::collections::{BTreeMap, HashMap, HashSet};
use std::path::{Path, PathBuf};
use std::sync::Arc;

use manifest::Location;
use policy::ObjectRef;
use rayon::prelude::*;

use crate::kustomize::build::RenderOptions;
use crate::model::input::Input;
use crate::model::json::is_custom;
use crate::model::loaded::Loaded;
use crate::model::note::NoteKind;
use crate::model::object::Object;
use crate::model::reason::{Cause, Reason};
use crate::releases::folder_build::{Builder, Job, Outcome};
use crate::releases::parts::Index;
use crate::releases::ranks::Ranks;
use crate::releases::release::{DEPTH, Files, Folder, OWN_CLUSTER};
use crate::releases::repository::{Repository, path_of};
use crate::releases::skipped;

/// The most objects that folders may add by being deployed more than once.
const MAX_COPIES: usize = 100_000;

/// Returns the folders that an object deploys.
pub(super) type FoldersOf = fn(&Arc<Object>, &Repository<'_>) -> Vec<Folder>;

/// Tells a deployer from others, and stays the same if another one changes it: its place and its name.
pub(super) type Declaration = ((Arc<str>, Option<Location>), Option<String>);

pub(super) fn declaration(deployer: &Object) -> Declaration {
    (deployer.place("").start(), deployer.identity.name.clone())
}

/// The progress of deploying folders.
pub(super) struct Folders<'a> {
    inputs: &'a [Input],
    folders_of: FoldersOf,
    index: Index<'a>,
    builder: Builder<'a>,
    /// The deployers that are done, with their inputs, so that a circle ends.
    seen: HashSet<(usize, ObjectRef)>,
    /// The number of deployers of each folder.
    users: HashMap<PathBuf, usize>,
    /// The inputs whose objects a deployer has taken.
    taken: HashSet<usize>,
    /// Those of them that have given their objects away. They may have got some back since.
    emptied: HashSet<usize>,
    /// The inputs that a deployer leaves out, each with the name of that deployer.
    left_out: BTreeMap<usize, String>,
    /// The same for inputs in folders that it does not enter.
    not_entered: BTreeMap<usize, String>,
    /// The number of objects in folders that were deployed before.
    copies: usize,
    /// The deployed objects that no input has yet.
    results: Vec<Arc<Object>>,
    /// The reasons why deployers are not judged as a whole.
    pub(super) failures: HashMap<Declaration, Reason>,
}

impl<'a> Folders<'a> {
    /// Prepares to deploy folders. `loaded` has the objects of the inputs as they were read.
    pub(super) fn new(
        inputs: &'a [Input],
        options: &'a RenderOptions,
        loaded: &[Loaded],
        folders_of: FoldersOf,
    ) -> Self {
        Self {
            inputs,
            folders_of,
            index: Index::new(inputs),
            builder: Builder::new(inputs, options, loaded),
            seen: HashSet::new(),
            users: HashMap::new(),
            taken: HashSet::new(),
            emptied: HashSet::new(),
            left_out: BTreeMap::new(),
            not_entered: BTreeMap::new(),
            copies: 0,
            results: Vec::new(),
            failures: HashMap::new(),
        }
    }

    /// Deploys the folders of these objects, and then those of the deployers in them that are `wanted`. Returns the deployed objects.
    pub(super) fn deploy(
        &mut self,
        objects: &[Arc<Object>],
        wanted: &dyn Fn(&Object) -> bool,
        repository: &mut Repository<'_>,
        ranks: &mut Ranks,
        loaded: &mut [Loaded],
    ) -> Vec<Arc<Object>> {
        let mut waiting = self.with_inputs(objects, repository);
        while !waiting.is_empty() {
            let mut next = take_outermost(&mut waiting);
            for _ in 0..DEPTH {
                next = self.deploy_round(next, repository, ranks, loaded);
                repository.add(&next);
                next.retain(|object| wanted(object));
            }
            // Another one has deployed these, with its changes.
            waiting.retain(|(deployer, _)| {
                let is_own = |object: &Arc<Object>| Arc::ptr_eq(object, deployer);
                !self.taken.contains(&deployer.input)
                    || !self.builder.objects[deployer.input].iter().any(is_own)
            });
        }
        self.hand_over(loaded)
    }

    /// Returns each deployer of folders with the inputs that it deploys, and counts the deployers of each folder.
    fn with_inputs(
        &mut self,
        objects: &[Arc<Object>],
        repository: &Repository<'_>,
    ) -> Vec<(Arc<Object>, Vec<usize>)> {
        let all: Vec<Vec<Folder>> = objects
            .par_iter()
            .map(|object| (self.folders_of)(object, repository))
            .collect();
        for folder in all.iter().flatten() {
            *self.users.entry(folder.path.clone()).or_default() += 1;
        }

        let mut deployers = Vec::new();
        for (object, folders) in objects.iter().zip(all).filter(|(_, it)| !it.is_empty()) {
            let mut inputs = Vec::new();
            for folder in folders {
                inputs.extend(self.job(folder, repository).parts.inputs());
            }
            deployers.push((Arc::clone(object), inputs));
        }
        deployers
    }

    fn job(&self, folder: Folder, repository: &Repository<'_>) -> Job {
        let by = &folder.changes.by;
        let root = repository.path(by, "").unwrap_or(folder.path.clone());
        let is_deployed = |path: &Path| self.users.contains_key(path);
        let parts = self.index.parts(&folder, &root, &is_deployed);

        let is_free =
            |input: Option<usize>| input.is_some_and(|input| !self.taken.contains(&input));
        let stays = matches!(folder.files, Files::OfArgo(_))
            && matches!(&folder.rank, Some(rank) if rank.position.is_none())
            && self.users.get(&folder.path).is_none_or(|count| *count == 1)
            && parts.deployed.iter().all(|part| is_free(part.input));
        Job {
            home: (!stays).then_some(by.input),
            folder,
            parts,
            root,
        }
    }

    /// Deploys the folders of these objects. Returns the objects in those folders.
    fn deploy_round(
        &mut self,
        mut deployers: Vec<Arc<Object>>,
        repository: &Repository<'_>,
        ranks: &mut Ranks,
        loaded: &mut [Loaded],
    ) -> Vec<Arc<Object>> {
        deployers.retain(|object| {
            let mut identity = object.identity.clone();
            // An application that deploys itself gives itself a namespace.
            identity
                .namespace
                .take_if(|_| identity.kind != "Kustomization");
            self.seen.insert((object.input, identity))
        });
        let folders = deployers
            .par_iter()
            .flat_map_iter(|object| (self.folders_of)(object, repository));
        let jobs: Vec<Job> = folders.map(|folder| self.job(folder, repository)).collect();

        self.read_parts(&jobs, loaded);
        let outcomes: Vec<Outcome> = jobs
            .par_iter()
            .with_max_len(1)
            .map(|job| self.builder.run(job))
            .collect();

        let mut deployed = Vec::new();
        for (job, outcome) in jobs.iter().zip(outcomes) {
            let objects = self.record(job, outcome, repository, loaded);
            if let Some(rank) = &job.folder.rank {
                ranks.add(job.folder.changes.by.input, rank, &objects);
            }
            self.results.extend_from_slice(&objects);
            deployed.extend(objects);
        }
        deployed
    }

    /// Reads the parts whose objects no input has, each once.
    fn read_parts(&mut self, jobs: &[Job], loaded: &mut [Loaded]) {
        let mut missing = BTreeMap::new();
        for job in jobs.iter().filter(|job| !job.is_edited()) {
            let parts = job.parts.deployed.iter();
            let parts = parts.filter(|part| self.builder.must_read(job, part));
            missing.extend(parts.map(|part| (&part.path, (job, part))));
        }
        let read: Vec<_> = missing
            .into_par_iter()
            .map(|(_, (job, part))| (job, part, self.builder.read_part(job, part)))
            .collect();

        for (job, part, mut content) in read {
            self.builder
                .read
                .insert(part.path.clone(), std::mem::take(&mut content.objects));
            let home = &mut loaded[part.input.unwrap_or(job.folder.changes.by.input)];
            if part.input.is_some() {
                forget_failure(home);
            }
            home.unread.append(&mut content.unread);
            home.append(content);
        }
    }

    /// Notes what a job has taken, left out and failed at. Returns its objects.
    fn record(
        &mut self,
        job: &Job,
        mut outcome: Outcome,
        repository: &Repository<'_>,
        loaded: &mut [Loaded],
    ) -> Vec<Arc<Object>> {
        let Job { folder, parts, .. } = job;
        let (by, name) = (&folder.changes.by, folder.changes.name());
        self.left_out
            .extend(parts.left_out.iter().map(|input| (*input, name.clone())));
        self.not_entered
            .extend(parts.not_entered.iter().map(|input| (*input, name.clone())));

        let components = folder.changes.components();
        for input in components.filter_map(|it| self.index.unused_component(&it)) {
            let message = format!("skipped: only a component of the {name}");
            loaded[input] = Loaded::skipped(input, &self.inputs[input], &message);
        }

        let taken_before = self.taken.len();
        self.taken.extend(parts.inputs());
        if self.taken.len() == taken_before {
            self.copies += outcome.objects.len();
        }

        let is_too_much = self.copies > MAX_COPIES && self.taken.len() == taken_before;
        let failure = if is_too_much {
            let text = format!(
                "directories that are deployed several times have more than {MAX_COPIES} objects"
            );
            Some(text.into())
        } else if parts.deployed.is_empty() && !parts.has_others {
            let shown = repository.shown(by, &folder.path);
            let text = format!("it deploys no file of its directory {shown}");
            Some(Reason::new(Cause::YieldsNothing, text))
        } else {
            outcome.failure
        };
        if let Some(failure) = failure {
            self.failures.entry(declaration(by)).or_insert(failure);
        }
        if is_too_much {
            return Vec::new();
        }

        let built = parts.deployed.iter().filter(|_| outcome.is_whole);
        for input in built.filter_map(|part| part.input.filter(|_| part.is_kustomization)) {
            forget_failure(&mut loaded[input]);
        }
        let notes = skipped::remove(&mut outcome.objects, by.group());
        outcome.read.notes.extend(notes);
        loaded[by.input].append(outcome.read);
        loaded[by.input].faults.extend(folder.changes.take_faults());
        outcome.objects
    }

    /// Moves the deployed objects from their own inputs to those that get them. Returns them.
    fn hand_over(&mut self, loaded: &mut [Loaded]) -> Vec<Arc<Object>> {
        // The objects of releases that were rendered meanwhile stay.
        for &input in self.taken.iter().filter(|it| self.emptied.insert(**it)) {
            let own = self.builder.objects[input].iter();
            let own: HashSet<_> = own.map(Arc::as_ptr).collect();
            let objects = &mut loaded[input].objects;
            objects.retain(|object| !own.contains(&Arc::as_ptr(object)));
        }

        // Of two that deploy the same folder to the same place, the last one counts.
        let mut seen = HashSet::new();
        let results = std::mem::take(&mut self.results).into_iter().rev();
        let results = results.filter(|object| {
            let cluster = object.cluster().filter(|name| *name != OWN_CLUSTER);
            let document = (
                object.input,
                Arc::clone(&object.file),
                object.fields.index(),
            );
            seen.insert((
                document,
                object.identity.clone(),
                cluster.map(str::to_owned),
            ))
        });

        let mut objects: Vec<Arc<Object>> = results.collect();
        objects.reverse();
        for object in &objects {
            loaded[object.input].objects.push(Arc::clone(object));
        }
        objects
    }

    /// Skips the files that deployers leave out and no other one takes. A file that the user names is judged.
    pub(super) fn skip_left_out(self, loaded: &mut [Loaded]) {
        // Something that Quorate does not see may deploy a folder inside. Without a system of its own, it could only protect those above it.
        let objects = |input: usize| self.builder.objects[input].iter();
        let is_system =
            |it: &Arc<Object>| it.identity.kind == "StatefulSet" || is_custom(it.group());
        let folder = |input: usize| path_of(&self.inputs[input]).parent().map(Path::to_owned);
        let inputs = self.not_entered.keys().copied();
        let with_systems = inputs.filter(|input| objects(*input).any(is_system));
        let with_systems: HashSet<PathBuf> = with_systems.filter_map(folder).collect();

        let not_entered = self.not_entered.iter().filter(|(input, _)| {
            objects(**input).any(|object| object.group() == "policy")
                && !folder(**input).is_some_and(|folder| with_systems.contains(&folder))
        });
        let reason = ", because it lacks directory.recurse";
        let not_entered = not_entered.map(|entry| (entry, NoteKind::NotJudged, reason));
        let left_out = self.left_out.iter().map(|it| (it, NoteKind::Skipped, ""));

        for ((&position, name), kind, reason) in left_out.chain(not_entered) {
            let (input, objects) = (&self.inputs[position], &loaded[position].objects);
            let deploys = objects.iter().any(|object| object.deploys.get().is_some());
            let message = format!("skipped: the {name} does not deploy this file{reason}");
            if input.folder.is_some() && !self.taken.contains(&position) && !deploys {
                loaded[position] = Loaded::only_note(position, input, kind, &message);
            }
        }
    }
}

/// Removes and returns the deployers that no other one deploys; of a circle, the first. Each comes with the inputs that it deploys.
fn take_outermost(waiting: &mut Vec<(Arc<Object>, Vec<usize>)>) -> Vec<Arc<Object>> {
    let mut deployed_by: HashMap<usize, Vec<Arc<Object>>> = HashMap::new();
    for (deployer, inputs) in &*waiting {
        for input in inputs {
            let deployers = deployed_by.entry(*input).or_default();
            deployers.push(Arc::clone(deployer));
        }
    }

    let is_outermost = |(object, _): &mut (Arc<Object>, Vec<usize>)| {
        let mut deployers = deployed_by.get(&object.input).into_iter().flatten();
        deployers.all(|deployer| Arc::ptr_eq(deployer, object))
    };
    let outermost: Vec<_> = waiting
        .extract_if(.., is_outermost)
        .map(|(object, _)| object)
        .collect();
    if outermost.is_empty() {
        vec![waiting.remove(0).0]
    } else {
        outermost
    }
}

/// Removes the note that a kustomization cannot be built by itself, because it was built for its deployer.
fn forget_failure(loaded: &mut Loaded) {
    if !loaded.unread.is_empty() {
        *loaded = Loaded {
            objects: std::mem::take(&mut loaded.objects),
            ..Loaded::default()
        };
    }
}
