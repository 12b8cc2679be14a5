//! Finds the inputs outside of a check that read a file which `quorate fix` would change.

use std::collections::BTreeSet;
use std::fs;
use std::path::{Path, PathBuf};

use sources::{Content, Input, Renderer, absolute, files_of_kustomization, find, relative};

use crate::trial::gate::real;

/// Without a repository, the most folders above a file in which overlays are searched.
const NEARBY: usize = 3;

/// Returns the inputs in the same repository that are not `checked`, and that read one of `files` or are deployed together with it.
pub fn other_readers(files: &[&str], checked: &[Input]) -> Vec<PathBuf> {
    let roots: BTreeSet<PathBuf> = files.iter().filter_map(|file| surroundings(file)).collect();
    let roots = Vec::from_iter(roots);
    let files: Vec<PathBuf> = files.iter().map(real).collect();

    // Each input with its files.
    let with_files = |input: Input| match input.content {
        Content::File(file) => Some((file.clone(), vec![file])),
        Content::Folder(Renderer::Kustomize, folder) => {
            let own = files_of_kustomization(&real(&folder));
            Some((folder, own))
        }
        _ => None,
    };
    let all = find(&roots, false, &|_| false).into_iter();
    let all: Vec<(PathBuf, Vec<PathBuf>)> = all.filter_map(with_files).collect();

    let has_file = |own: &[PathBuf]| own.iter().any(|file| files.contains(&real(file)));
    let direct = all.iter().filter(|(_, own)| has_file(own));
    let mut readers: BTreeSet<&PathBuf> = direct.map(|(input, _)| input).collect();
    let changed: Vec<PathBuf> = readers.iter().map(real).chain(files.clone()).collect();

    for (input, own) in &all {
        for text in own.iter().filter_map(|file| fs::read_to_string(file).ok()) {
            if names_as_values(&text, &files) {
                readers.insert(input);
            }
            let paths = deployed_paths(&text).into_iter();
            let paths = paths.flat_map(|path| roots.iter().map(move |root| real(root.join(&path))));
            for path in paths.filter(|path| changed.iter().any(|it| it.starts_with(path))) {
                let inputs = all.iter().map(|(other, _)| other);
                readers.extend(inputs.filter(|other| real(other).starts_with(&path)));
                readers.insert(input);
            }
        }
    }

    let checked: BTreeSet<PathBuf> = checked.iter().map(|input| real(&input.name)).collect();
    readers.retain(|input| !checked.contains(&real(input)));
    readers.into_iter().cloned().collect()
}

/// Returns whether a text may name one of `files` as a values file. Its path has many forms, but all end with its name.
fn names_as_values(text: &str, files: &[PathBuf]) -> bool {
    let mut names = files.iter().filter_map(|file| file.file_name()?.to_str());
    (text.contains("valueFiles") || text.contains("valuesFiles"))
        && names.any(|name| text.contains(name))
}

/// Returns the paths in the repository that the objects of Flux and Argo CD in a text deploy.
fn deployed_paths(text: &str) -> Vec<String> {
    if !text.contains("kustomize.toolkit.fluxcd.io") && !text.contains("argoproj.io") {
        return Vec::new();
    }
    let mut paths = Vec::new();
    for document in manifest::parse("", text.as_bytes()).documents {
        let spec = &document.value["spec"];
        let sources = spec["sources"].as_array().into_iter().flatten();
        let own = sources.chain([spec, &spec["source"]]);
        let own = own.filter_map(|source| source["path"].as_str());
        paths.extend(own.map(|path| path.trim_start_matches('/').to_owned()));
    }
    paths
}

/// Returns the repository of a file, or else a folder above it within the working directory.
fn surroundings(file: &str) -> Option<PathBuf> {
    let (path, here) = (absolute(Path::new(file)), absolute(Path::new(".")));
    let repository = path.ancestors().find(|folder| folder.join(".git").exists());
    let nearby = path.ancestors().skip(1).take(NEARBY);
    let root = repository.or(nearby.filter(|folder| folder.starts_with(&here)).last())?;
    Some(if Path::new(file).is_relative() {
        Path::new(".").join(relative(&here, root))
    } else {
        root.to_owned()
    })
}
