//! Divides the inputs into environments: what is applied together to one cluster, and so is judged together.
//!
//! Two files are variants if both define the same workload, PodDisruptionBudget or custom resource. The part of the path in which
//! variants differ names their environments: `prod` in `prod/zk.yaml`, `sets/prod.yaml` and `zk-prod.yaml`. All files with this name in
//! their path belong to that environment, and files without such a name belong to all. So the position of a file never counts.
//!
//! Variants can differ in several ways, such as `eu` and `us`, and `dev` and `prod`. Each way is an [`Axis`], and an environment has one
//! name on each.

use std::collections::{BTreeMap, BTreeSet, HashMap, HashSet};
use std::path::Path;
use std::sync::Arc;

use cluster::DEFAULT_NAMESPACE;
use policy::ObjectRef;
use sources::{Content, Input, Object, absolute, environment};
use workload::kind::{pod_paths, split_api_version};

use crate::deployment::titles::{self, BASES, GROUPS, Word, words};

/// The most objects that environments may add by being judged together with what they share.
const MAX_SHARED: usize = 50_000;
/// The most environments that share anything.
const MAX_ENVIRONMENTS: usize = 1000;

/// The inputs of an environment, in the order of their paths.
pub(crate) type InputSet = Vec<usize>;

/// The environments of the inputs.
#[derive(Debug, Default)]
pub(crate) struct Environments {
    pub(crate) all: Vec<InputSet>,
    /// The names of inputs that do not belong to all environments.
    names: HashMap<usize, Names>,
    /// The same names as reports show them.
    titles: HashMap<usize, Vec<Word>>,
}

/// The names of a file, each on its axis.
type Names = BTreeMap<Axis, String>;
/// The group, kind, namespace and name of an object.
type ObjectKey<'a> = (&'a str, &'a str, &'a str, &'a str);
/// A way in which variants differ.
type Axis = usize;

/// A file or a rendered folder, with the objects that can have variants.
struct File<'a> {
    input: usize,
    /// The parts of its path below the folder that all files share.
    path: Vec<String>,
    objects: usize,
    keys: Vec<ObjectKey<'a>>,
    /// The environment that its deployer names.
    declared: Option<String>,
}

impl Environments {
    /// Returns the environments of the inputs. `contents` has the objects of each input.
    pub(crate) fn of(inputs: &[Input], contents: &[Vec<Arc<Object>>]) -> Self {
        let with_objects = (0..inputs.len()).filter(|input| !contents[*input].is_empty());
        let is_rendered = |input: &usize| matches!(inputs[*input].content, Content::Folder(..));
        let (rendered, plain): (Vec<usize>, Vec<usize>) = with_objects.partition(is_rendered);
        let mut names = HashMap::new();
        // The result of a kustomization or a chart is complete.
        let mut all: Vec<InputSet> = rendered.iter().map(|input| vec![*input]).collect();
        let files = files(rendered, inputs, contents);
        let mut as_variant = HashMap::new();
        for (file, mut own) in files.iter().zip(name(&files, &mut as_variant)) {
            if let (true, Some(name)) =
                (own.is_empty(), overlay(Path::new(&inputs[file.input].name)))
            {
                own.insert(0, name);
            }
            names.insert(file.input, own);
        }
        let files = self::files(plain, inputs, contents);
        let own = name(&files, &mut as_variant);
        let members: Vec<(&File, &Names)> = files.iter().zip(&own).collect();
        let first = all.len();
        combine(&members, 0, &mut all);
        let keys: HashMap<usize, &[ObjectKey]> =
            files.iter().map(|file| (file.input, &*file.keys)).collect();
        let together: Vec<InputSet> = all.drain(first..).collect();
        all.extend(
            together
                .into_iter()
                .flat_map(|environment| separate(environment, &keys)),
        );
        names.extend(files.iter().map(|file| file.input).zip(own));

        let titles = names.iter().map(|(input, names)| {
            let declared = contents[*input]
                .first()
                .and_then(|object| environment(object));
            let title = || {
                let own = as_variant.get(input).map_or(&[][..], Vec::as_slice);
                let names: Vec<&String> = names.values().collect();
                titles::of(&inputs[*input].name, is_rendered(input), &names, own)
            };
            (
                *input,
                declared.map_or_else(title, |text| {
                    vec![Word {
                        text,
                        is_shown: true,
                    }]
                }),
            )
        });
        let titles = titles.collect();
        Self { all, names, titles }
    }

    /// Returns the name of their environment in reports. It has only words that the owner has chosen for it.
    pub(crate) fn title(&self, inputs: impl Iterator<Item = usize>) -> Option<String> {
        let words = inputs.filter_map(|input| self.titles.get(&input)).flatten();
        titles::joined(words.filter(|word| word.is_shown))
    }

    /// Returns the same with the other names in their paths.
    pub(crate) fn long_title(&self, inputs: impl Iterator<Item = usize>) -> Option<String> {
        titles::joined(inputs.filter_map(|input| self.titles.get(&input)).flatten())
    }

    /// Returns the name of the environment that these inputs belong to; `None` if they belong to all.
    pub(crate) fn name(&self, inputs: impl Iterator<Item = usize>) -> Option<String> {
        let names: Names = inputs
            .filter_map(|input| self.names.get(&input))
            .flatten()
            .map(|(a, b)| (*a, b.clone()))
            .collect();
        let names: Vec<String> = names
            .into_values()
            .filter(|name| !name.is_empty())
            .collect();
        (!names.is_empty()).then(|| names.join("/"))
    }
}

/// Returns the name of a folder in one that has a folder for each environment.
fn overlay(path: &Path) -> Option<String> {
    let name = |path: &Path| {
        path.file_name()
            .map(|name| name.to_string_lossy().into_owned())
    };
    let parent = name(path.parent()?)?;
    name(path).filter(|_| GROUPS.contains(&parent.as_str()))
}

/// Returns the files in the order of their paths.
fn files<'a>(
    positions: Vec<usize>,
    inputs: &[Input],
    contents: &'a [Vec<Arc<Object>>],
) -> Vec<File<'a>> {
    let mut files: Vec<File> = positions
        .into_iter()
        .map(|input| {
            let path = absolute(Path::new(&inputs[input].name));
            let mut path: Vec<String> = path
                .iter()
                .map(|part| part.to_string_lossy().into_owned())
                .collect();
            let last = path.pop();
            path.retain(|part| !GROUPS.contains(&part.as_str()));
            let declared = contents[input]
                .first()
                .and_then(|object| environment(object));
            path.extend(declared.clone());
            path.extend(last);
            let keys = contents[input]
                .iter()
                .filter_map(|object| key(object))
                .collect();
            File {
                input,
                path,
                objects: contents[input].len(),
                keys,
                declared,
            }
        })
        .collect();
    files.sort_by(|a, b| (&a.path, a.input).cmp(&(&b.path, b.input)));
    if let [first, .., last] = &files[..] {
        let common = first
            .path
            .iter()
            .zip(&last.path)
            .take_while(|(a, b)| a == b)
            .count();
        for file in &mut files {
            file.path.drain(..common.min(file.path.len()));
        }
    }
    // Most objects are defined once, and divide nothing.
    let mut seen = foldhash::HashSet::default();
    let repeated: HashSet<ObjectKey> = files
        .iter()
        .flat_map(|file| &file.keys)
        .filter(|key| !seen.insert(**key))
        .copied()
        .collect();
    for file in &mut files {
        file.keys.retain(|key| repeated.contains(key));
        file.keys.sort_unstable();
        file.keys.dedup();
    }
    files
}

/// Returns what identifies an object if it can have variants: a workload, a budget or a custom resource.
fn key(object: &Object) -> Option<ObjectKey<'_>> {
    let ObjectRef {
        api_version,
        kind,
        namespace,
        name,
    } = &object.identity;
    let (group, _) = split_api_version(api_version)?;
    let is_custom = group.contains('.') && !group.ends_with(".k8s.io");
    let is_budget = (group, kind.as_str()) == ("policy", "PodDisruptionBudget");
    let divides = is_custom || is_budget || pod_paths(group, kind).is_some();
    let namespace = namespace.as_deref().unwrap_or(DEFAULT_NAMESPACE);
    name.as_deref()
        .filter(|_| divides)
        .map(|name| (group, kind.as_str(), namespace, name))
}

/// Returns the names of each file. `as_variant` gets those that tell an input from its variants.
fn name(files: &[File<'_>], as_variant: &mut HashMap<usize, Vec<String>>) -> Vec<Names> {
    let mut definers: BTreeMap<ObjectKey, Vec<usize>> = BTreeMap::new();
    for (position, file) in files
        .iter()
        .enumerate()
        .filter(|(_, file)| file.declared.is_none())
    {
        file.keys
            .iter()
            .for_each(|key| definers.entry(*key).or_default().push(position));
    }
    let mut naming = Naming {
        own: vec![Vec::new(); files.len()],
        ..Naming::default()
    };
    naming.declare(files);
    // Many objects have the same variants.
    let variants: BTreeSet<&Vec<usize>> =
        definers.values().filter(|files| files.len() > 1).collect();
    for variants in variants {
        let is_part = |position: &usize| is_part(*position, files, &definers);
        naming.tell_apart(files, variants, 0, &is_part);
    }
    for (file, own) in files
        .iter()
        .zip(&naming.own)
        .filter(|(_, own)| !own.is_empty())
    {
        as_variant.insert(
            file.input,
            own.iter().map(|(_, name)| name.clone()).collect(),
        );
    }
    (0..files.len())
        .map(|position| naming.names(position, &files[position].path))
        .collect()
}

/// Returns whether another file defines again all that this one shares, and more. Then it is a copy of several files, such as `all.yaml`, and
/// these belong together.
fn is_part(
    position: usize,
    files: &[File<'_>],
    definers: &BTreeMap<ObjectKey<'_>, Vec<usize>>,
) -> bool {
    let own = &files[position].keys;
    let mut others = own
        .iter()
        .filter_map(|key| definers.get(key))
        .flatten()
        .filter(|other| **other != position);
    let Some(whole) = others.next() else {
        return false;
    };
    files[*whole].keys.len() > own.len() && others.all(|other| other == whole)
}

/// The names that tell variants apart.
#[derive(Default)]
struct Naming {
    /// By file, the names that it got as a variant.
    own: Vec<Vec<(Axis, String)>>,
    /// The axis of each name.
    axes: HashMap<String, Axis>,
    /// For each axis an earlier one that it was joined with, or itself.
    joined: Vec<Axis>,
}

impl Naming {
    /// Puts the names that deployers give on one axis.
    fn declare(&mut self, files: &[File<'_>]) {
        let axis = self.joined.len();
        for (position, file) in files.iter().enumerate() {
            if let Some(name) = &file.declared {
                self.joined.resize(axis + 1, axis);
                self.own[position].push((axis, name.clone()));
                self.axes.insert(name.clone(), axis);
            }
        }
    }

    /// Names variants by the first part of their paths in which they differ, and those with the same part by the next one.
    fn tell_apart(
        &mut self,
        files: &[File<'_>],
        variants: &[usize],
        depth: usize,
        is_part: &dyn Fn(&usize) -> bool,
    ) {
        let mut groups: BTreeMap<Option<&String>, Vec<usize>> = BTreeMap::new();
        for variant in variants {
            groups
                .entry(files[*variant].path.get(depth))
                .or_default()
                .push(*variant);
        }
        if groups.len() > 1 {
            let is_file = |position: &usize| files[*position].path.len() <= depth + 1;
            let has_folders = !variants.iter().all(is_file);
            let parts = groups.iter().map(|(part, members)| {
                let is_base = members
                    .iter()
                    .all(|part| has_folders && is_file(part) || is_part(part));
                (part.map_or("", String::as_str), is_base)
            });
            let names = differences(&parts.collect::<Vec<_>>());
            let axis = self.axis(&names);
            for (members, name) in groups.values().zip(&names) {
                for member in members {
                    self.own[*member].push((axis, name.clone()));
                }
            }
            self.axes.extend(
                names
                    .into_iter()
                    .filter(|name| !name.is_empty())
                    .map(|name| (name, axis)),
            );
        }
        for (part, members) in groups {
            if part.is_some() && members.len() > 1 {
                self.tell_apart(files, &members, depth + 1, is_part);
            }
        }
    }

    /// Returns the axis of these names. If they were on several, these become one.
    fn axis(&mut self, names: &[String]) -> Axis {
        let known: BTreeSet<Axis> = names
            .iter()
            .filter_map(|name| self.axes.get(name))
            .map(|position| self.root(*position))
            .collect();
        let Some(first) = known.first().copied() else {
            self.joined.push(self.joined.len());
            return self.joined.len() - 1;
        };
        for axis in known {
            self.joined[axis] = first;
        }
        first
    }

    fn root(&self, mut axis: Axis) -> Axis {
        while self.joined[axis] != axis {
            axis = self.joined[axis];
        }
        axis
    }

    /// Returns the names of a file: those that it got as a variant, and those in its path. The last part of the path counts first.
    fn names(&self, position: usize, path: &[String]) -> Names {
        let mut names = Names::new();
        for (axis, name) in self.own[position].iter().rev() {
            names
                .entry(self.root(*axis))
                .or_insert_with(|| name.clone());
        }
        for part in path.iter().rev().filter(|_| !self.axes.is_empty()) {
            let words = words(part);
            let runs = (0..words.len())
                .flat_map(|from| (from + 1..=words.len()).map(move |to| (from, to)));
            for run in runs.map(|(from, to)| words[from..to].join("-")) {
                if let Some(axis) = self.axes.get(&run) {
                    names.entry(self.root(*axis)).or_insert(run);
                }
            }
        }
        names
    }
}

/// Returns the words in which each of these parts of paths differs from the others. The name of a base is empty.
fn differences(parts: &[(&str, bool)]) -> Vec<String> {
    let all: Vec<Vec<String>> = parts.iter().map(|(part, _)| words(part)).collect();
    let is_base = |position: usize| {
        parts[position].1 || matches!(&all[position][..], [word] if BASES.contains(&word.as_str()))
    };
    let variants: Vec<&Vec<String>> = (0..parts.len())
        .filter(|position| !is_base(*position))
        .map(|position| &all[position])
        .collect();
    let (mut before, mut after) = (0, 0);
    if let [first, others @ ..] = &variants[..]
        && !others.is_empty()
    {
        let shortest = variants
            .iter()
            .map(|words| words.len())
            .min()
            .unwrap_or_default();
        let is_common = |at: &dyn Fn(&Vec<String>) -> usize| {
            others
                .iter()
                .all(|other| other[at(other)] == first[at(first)])
        };
        before = (0..shortest).take_while(|at| is_common(&|_| *at)).count();
        after = (0..shortest - before)
            .take_while(|at| is_common(&|words| words.len() - 1 - at))
            .count();
    }
    let name = |position: usize| {
        if is_base(position) {
            String::new()
        } else {
            all[position][before..all[position].len() - after].join("-")
        }
    };
    let names: Vec<String> = (0..parts.len()).map(name).collect();
    let is_unique = names.iter().collect::<HashSet<_>>().len() == names.len();
    if is_unique {
        names
    } else {
        parts.iter().map(|(part, _)| (*part).to_owned()).collect()
    }
}

/// Adds the environments of these files, which have a common folder `depth` levels below the root.
fn combine(files: &[(&File<'_>, &Names)], depth: usize, all: &mut Vec<InputSet>) {
    if files.is_empty() {
        return;
    }
    if let Some(environments) = together(files) {
        all.extend(environments);
        return;
    }
    // There would be too many copies of what the environments share. So each folder is on its own.
    let mut folders: BTreeMap<Option<&String>, Vec<(&File, &Names)>> = BTreeMap::new();
    for (file, names) in files {
        let folder = file.path.get(depth).filter(|_| file.path.len() > depth + 1);
        folders.entry(folder).or_default().push((file, names));
    }
    if folders.len() == 1 && folders.contains_key(&None) {
        let mut variants: BTreeMap<&Names, InputSet> = BTreeMap::new();
        for (file, names) in files {
            variants.entry(names).or_default().push(file.input);
        }
        all.extend(variants.into_values());
        return;
    }
    for (folder, files) in folders {
        combine(&files, depth + usize::from(folder.is_some()), all);
    }
}

/// Returns the environments of these files. Each file is in all those that have its names. `None` if they would be too large.
fn together(files: &[(&File<'_>, &Names)]) -> Option<Vec<InputSet>> {
    let mut seen = HashSet::new();
    let mut variants: Vec<&Names> = files
        .iter()
        .map(|(_, names)| *names)
        .filter(|names| seen.insert(*names))
        .collect();
    if variants.len() > MAX_ENVIRONMENTS {
        return None;
    }
    variants.sort_by_key(|names| std::cmp::Reverse(names.len()));
    let mut environments: Vec<Names> = Vec::new();
    for names in &variants {
        let fits = |environment: &&mut Names| {
            names
                .iter()
                .all(|(axis, name)| environment.get(axis).is_none_or(|own| own == name))
        };
        if environments
            .iter()
            .any(|environment| has_all(environment, names))
        {
            continue;
        }
        match environments.iter_mut().find(fits) {
            Some(environment) => environment.extend((*names).clone()),
            None => environments.push((*names).clone()),
        }
    }
    // Each environment has a variant of everything. If none has its name, any will do.
    let mut last = Names::new();
    for names in &environments {
        last.extend(names.clone());
    }
    for environment in &mut environments {
        for (axis, name) in &last {
            environment.entry(*axis).or_insert_with(|| name.clone());
        }
    }
    let places = |names: &Names| {
        (0..environments.len())
            .filter(|position| has_all(&environments[*position], names))
            .collect()
    };
    let places: HashMap<&Names, Vec<usize>> = variants
        .iter()
        .map(|names| (*names, places(names)))
        .collect();
    let size = |copies: bool| -> usize {
        files
            .iter()
            .map(|(file, names)| {
                if copies {
                    file.objects * places[names].len()
                } else {
                    file.objects
                }
            })
            .sum()
    };
    if size(true) > size(false) + MAX_SHARED {
        return None;
    }
    let mut members = vec![InputSet::new(); environments.len()];
    for (file, names) in files {
        places[names]
            .iter()
            .for_each(|place| members[*place].push(file.input));
    }
    Some(members)
}

/// Divides an environment in which several files define the same object: the names of variants do not always tell them apart. The other
/// files belong to each part. `keys` has the objects of each file that can have variants.
fn separate(environment: InputSet, keys: &HashMap<usize, &[ObjectKey<'_>]>) -> Vec<InputSet> {
    let keys = |input: &usize| keys.get(input).copied().unwrap_or_default();
    let mut seen = HashSet::new();
    let repeated: HashSet<&ObjectKey> = environment
        .iter()
        .flat_map(keys)
        .filter(|key| !seen.insert(*key))
        .collect();
    let mut parts: Vec<(HashSet<&ObjectKey>, InputSet)> = Vec::new();
    for input in environment.iter().filter(|_| !repeated.is_empty()) {
        let own: HashSet<&ObjectKey> = keys(input)
            .iter()
            .filter(|key| repeated.contains(key))
            .collect();
        match parts
            .iter_mut()
            .find(|(defined, _)| defined.is_disjoint(&own))
        {
            _ if own.is_empty() => {}
            Some((defined, part)) => {
                defined.extend(own);
                part.push(*input);
            }
            None => parts.push((own, vec![*input])),
        }
    }
    if parts.is_empty() {
        return vec![environment];
    }
    let is_shared = |input: &&usize| keys(input).iter().all(|key| !repeated.contains(key));
    let shared: InputSet = environment.iter().filter(is_shared).copied().collect();
    let whole = |(_, part): (_, InputSet)| {
        let mut part = [part, shared.clone()].concat();
        part.sort_by_key(|input| environment.iter().position(|other| other == input));
        part
    };
    parts.into_iter().map(whole).collect()
}

/// Returns whether an environment has all these names.
fn has_all(environment: &Names, names: &Names) -> bool {
    names
        .iter()
        .all(|(axis, name)| environment.get(axis) == Some(name))
}

#[cfg(test)]
mod tests {
    use super::*;
    use sources::Loader;

    fn object(api_version: &str, kind: &str, name: &str) -> String {
        format!(
            "---\napiVersion: {api_version}\nkind: {kind}\nmetadata: {{ name: {name} }}\nspec: {{ selector: {{}}, template: {{}} }}\n"
        )
    }

    /// Returns the objects that a word stands for: `zk` and `etcd` are StatefulSets, `budget` is the one of `zk`, and all others are
    /// configurations.
    fn text(words: &str) -> String {
        let object = |word: &str| match word {
            "budget" => object("policy/v1", "PodDisruptionBudget", "zk"),
            "zk" | "etcd" => object("apps/v1", "StatefulSet", word),
            _ => object("v1", "ConfigMap", word),
        };
        words.split(' ').map(object).collect()
    }

    /// Returns each environment with the names of its files, and with its own name in front if it has one.
    fn environments(files: &[(&str, &str)]) -> Vec<String> {
        let input = |(name, words): &(&str, &str)| Input {
            name: (*name).to_owned(),
            content: Content::Text(text(words).into_bytes()),
            folder: Some(Arc::from(".")),
        };
        let inputs: Vec<Input> = files.iter().map(input).collect();
        let loader = Loader {
            render: None,
            is_compact: false,
            done: &0.into(),
        };
        let loaded = loader.load(&inputs).into_iter();
        let contents: Vec<_> = loaded.map(|loaded| loaded.objects).collect();
        let environments = Environments::of(&inputs, &contents);
        let show = |all: &InputSet| {
            let name = environments
                .name(all.iter().copied())
                .map(|name| name + ": ")
                .unwrap_or_default();
            name + &all
                .iter()
                .map(|at| files[*at].0)
                .collect::<Vec<_>>()
                .join(" ")
        };
        environments.all.iter().map(show).collect()
    }

    /// Layouts as people keep them: each with its files and what they define, and the environments.
    /// A layout: its name, its files with their text, and the environments.
    type Layout = (
        &'static str,
        &'static [(&'static str, &'static str)],
        &'static [&'static str],
    );
    const LAYOUTS: &[Layout] = &[
        (
            "a folder for each environment",
            &[
                ("dev/pdb.yaml", "budget"),
                ("dev/zk.yaml", "zk"),
                ("ns.yaml", "a"),
                ("prod/zk.yaml", "zk"),
            ],
            &[
                "dev: dev/pdb.yaml dev/zk.yaml ns.yaml",
                "prod: ns.yaml prod/zk.yaml",
            ],
        ),
        (
            "a folder for each kind, in which one environment is missing",
            &[
                ("budgets/prod.yaml", "budget"),
                ("budgets/staging.yaml", "budget"),
                ("sets/dev.yaml", "zk"),
                ("sets/prod.yaml", "zk"),
                ("sets/staging.yaml", "zk"),
            ],
            &[
                "prod: budgets/prod.yaml sets/prod.yaml",
                "staging: budgets/staging.yaml sets/staging.yaml",
                "dev: sets/dev.yaml",
            ],
        ),
        (
            "files with the environment at the end",
            &[
                ("pdb-prod.yaml", "budget"),
                ("zk-dev.yaml", "zk"),
                ("zk-prod.yml", "zk"),
            ],
            &["prod: pdb-prod.yaml zk-prod.yml", "dev: zk-dev.yaml"],
        ),
        (
            "files with the environment in front",
            &[
                ("dev.zk.yaml", "zk"),
                ("prod.pdb.yaml", "budget"),
                ("prod.zk.yaml", "zk"),
            ],
            &["dev: dev.zk.yaml", "prod: prod.pdb.yaml prod.zk.yaml"],
        ),
        (
            "overlays",
            &[
                ("base/pdb.yaml", "budget"),
                ("base/zk.yaml", "zk"),
                ("overlays/dev/zk.yaml", "zk"),
                ("overlays/prod/zk.yaml", "zk"),
            ],
            &[
                "base/pdb.yaml base/zk.yaml",
                "dev: base/pdb.yaml overlays/dev/zk.yaml",
                "prod: base/pdb.yaml overlays/prod/zk.yaml",
            ],
        ),
        (
            "a file, and one that replaces it in production",
            &[
                ("pdb.yaml", "budget"),
                ("prod/zk.yaml", "zk"),
                ("zk.yaml", "zk"),
            ],
            &["prod: pdb.yaml prod/zk.yaml", "pdb.yaml zk.yaml"],
        ),
        (
            "the same with flat files",
            &[
                ("pdb.yaml", "budget"),
                ("zk-prod.yaml", "zk"),
                ("zk.yaml", "zk"),
            ],
            &["prod: pdb.yaml zk-prod.yaml", "pdb.yaml zk.yaml"],
        ),
        (
            "a file with all objects beside their own files",
            &[
                ("all.yaml", "zk budget"),
                ("pdb.yaml", "budget"),
                ("zk.yaml", "zk"),
            ],
            &["all: all.yaml", "pdb.yaml zk.yaml"],
        ),
        (
            "regions with environments",
            &[
                ("eu/dev/zk.yaml", "zk"),
                ("eu/prod/zk.yaml", "zk"),
                ("pdb/prod.yaml", "budget"),
                ("us/prod/zk.yaml", "zk"),
            ],
            &[
                "eu/dev: eu/dev/zk.yaml",
                "eu/prod: eu/prod/zk.yaml pdb/prod.yaml",
                "us/prod: pdb/prod.yaml us/prod/zk.yaml",
            ],
        ),
        (
            "variants of different systems, whose names have nothing to do with each other",
            &[
                ("common/c.yaml", "a"),
                ("etcd/3.yaml", "etcd"),
                ("etcd/5.yaml", "etcd"),
                ("etcd/7.yaml", "etcd"),
                ("zk/dev/zk.yaml", "zk"),
                ("zk/prod/zk.yaml", "zk"),
            ],
            &[
                "3/dev: common/c.yaml etcd/3.yaml zk/dev/zk.yaml",
                "5/prod: common/c.yaml etcd/5.yaml zk/prod/zk.yaml",
                "7/prod: common/c.yaml etcd/7.yaml zk/prod/zk.yaml",
            ],
        ),
        (
            "a variant whose name is a part of another one",
            &[
                ("zk-1-node-test.yaml", "zk budget"),
                ("zk-1-node.yaml", "zk"),
                ("zk-3-nodes-test.yaml", "zk budget"),
                ("zk-3-nodes.yaml", "zk"),
            ],
            &[
                "1-node: zk-1-node-test.yaml",
                "1-node: zk-1-node.yaml",
                "3-nodes: zk-3-nodes-test.yaml",
                "3-nodes: zk-3-nodes.yaml",
            ],
        ),
        (
            "several objects of one name in one file",
            &[("a.yaml", "zk zk"), ("b.yaml", "budget")],
            &["a.yaml b.yaml"],
        ),
        (
            "files of different systems",
            &[("a.yaml", "zk c"), ("b.yaml", "etcd c")],
            &["a.yaml b.yaml"],
        ),
    ];

    #[test]
    fn files_are_judged_together_as_they_are_applied() {
        for (layout, files, expected) in LAYOUTS {
            assert_eq!(environments(files), *expected, "{layout}");
            let turned: Vec<_> = files.iter().rev().copied().collect();
            assert_eq!(
                environments(&turned),
                *expected,
                "{layout}: the order of the arguments does not matter"
            );
        }
    }

    #[test]
    fn many_variants_share_little() {
        let variants = (0..400).map(|number| (format!("v/{number}.yaml"), "zk"));
        let others = (0..400).map(|number| (format!("o/x{number}.yaml"), "a"));
        let files: Vec<(String, &str)> = variants.chain(others).collect();
        let files: Vec<(&str, &str)> = files
            .iter()
            .map(|(name, words)| (name.as_str(), *words))
            .collect();
        let environments = environments(&files);
        assert_eq!(environments.len(), 401);
        assert!(
            environments
                .iter()
                .map(|names| names.split(' ').count())
                .sum::<usize>()
                <= 3 * files.len()
        );
    }
}
