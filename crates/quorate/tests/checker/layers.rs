//! The imports of each crate go in one direction.

#![allow(
    clippy::unwrap_used,
    reason = "a failing test panics, also in its helpers"
)]

use std::collections::{BTreeMap, BTreeSet};
use std::fs;
use std::path::Path;

use walkdir::WalkDir;

/// The modules of a crate, such as `model::report`, each with those that it imports.
type Imports = BTreeMap<String, BTreeSet<String>>;

#[test]
fn the_sources_have_layers() {
    assert_layers(
        "../sources/src",
        &[
            "model",
            "read",
            "program",
            "helm",
            "kustomize",
            "releases",
            "plan",
            "find",
            "git",
            "kubectl",
            "load",
        ],
    );
}

#[test]
fn the_checker_has_layers() {
    assert_layers(
        "src",
        &[
            "model",
            "explain",
            "config",
            "deployment",
            "judge",
            "map",
            "compare",
            "trial",
            "output",
            "checker",
        ],
    );
}

#[test]
fn the_command_has_layers() {
    assert_layers(
        "src/bin/quorate",
        &[
            "args", "terminal", "progress", "threads", "inputs", "commands",
        ],
    );
}

#[test]
fn no_crate_has_a_circle() {
    let folders =
        ["crates", "policies"].map(|folder| fs::read_dir(corpus::root().join(folder)).unwrap());
    let crates = folders
        .into_iter()
        .flatten()
        .map(|entry| entry.unwrap().path());
    let crates = crates.chain([corpus::root().join("proof")]);

    let mut circles = Vec::new();
    for root in crates
        .map(|folder| folder.join("src"))
        .filter(|root| root.is_dir())
    {
        let (mut files, mut folders) = (Imports::new(), Imports::new());
        for (module, imported) in imports(&root) {
            let top = |module: &str| module.split("::").next().unwrap().to_owned();
            // A file may use what the file that declares it defines, such as the settings in `lib.rs`.
            for other in imported.iter().filter(|other| !is_within(&module, other)) {
                files
                    .entry(module.clone())
                    .or_default()
                    .insert(other.clone());
                if top(other) != top(&module) {
                    folders.entry(top(&module)).or_default().insert(top(other));
                }
            }
        }
        let found = [files, folders]
            .map(in_circles)
            .into_iter()
            .filter(|circle| !circle.is_empty());
        circles.extend(found.map(|circle| (root.clone(), circle)));
    }
    assert!(circles.is_empty(), "{circles:#?}");
}

#[test]
fn the_sources_depend_on_no_policy() {
    let manifest = include_str!("../../../sources/Cargo.toml");
    let (dependencies, _) = manifest.split_once("[dev-dependencies]").unwrap();
    for forbidden in ["builtin", "operators", "policies/"] {
        assert!(!dependencies.contains(forbidden), "{forbidden}");
    }
}

#[test]
fn imports_in_braces_and_circles_are_found() {
    let code = "use crate::a::{b::{C, D}, e};\n/// [`crate::f`]\nlet g = crate::h::i();";
    assert_eq!(
        paths(code, "crate::"),
        ["a::b::C", "a::b::D", "a::e", "h::i"]
    );

    let imports = [("a", "b"), ("b", "c"), ("c", "b")];
    let imports = imports.map(|(from, to)| (from.to_owned(), BTreeSet::from([to.to_owned()])));
    assert!(in_circles(imports.into()).contains_key("c"));
}

/// Asserts that each layer imports only from itself and those before it, and that no files import each other.
fn assert_layers(folder: &str, layers: &[&str]) {
    let mut imports = imports(&Path::new(env!("CARGO_MANIFEST_DIR")).join(folder));
    imports.remove("");
    assert!(imports.values().flatten().count() > layers.len());

    let layer = |module: &str| {
        let name = module.split("::").next().unwrap();
        let position = layers.iter().position(|layer| *layer == name);
        assert!(
            position.is_some(),
            "{name} is no layer: add it to this test and to ARCHITECTURE.md"
        );
        position
    };
    for (module, imported) in &imports {
        let own = layer(module);
        for other in imported {
            assert!(
                layer(other) <= own,
                "{module} imports {other}, which is in a later layer"
            );
        }
    }

    let circles = in_circles(imports);
    assert!(
        circles.is_empty(),
        "these imports have a circle: {circles:#?}"
    );
}

/// Returns the imports of all modules of a crate, without those of tests. The name of its root is empty.
fn imports(root: &Path) -> Imports {
    let mut code = BTreeMap::new();
    for entry in WalkDir::new(root) {
        let file = entry.unwrap().into_path();
        if file.extension().is_none_or(|ending| ending != "rs") {
            continue;
        }

        let path = file.strip_prefix(root).unwrap().with_extension("");
        let names = path.iter().map(|name| name.to_str().unwrap());
        let names: Vec<&str> = names
            .filter(|name| !["mod", "lib", "main"].contains(name))
            .collect();
        if !names.contains(&"bin") && !names.contains(&"tests") {
            code.insert(names.join("::"), fs::read_to_string(&file).unwrap());
        }
    }

    let mut imports = Imports::new();
    for (module, text) in &code {
        let text = text.split("#[cfg(test)]").next().unwrap();
        let parent = module.rsplit_once("::").map_or("", |(parent, _)| parent);
        let beside = paths(text, "super::")
            .into_iter()
            .map(|path| joined(parent, &path));

        let all = paths(text, "crate::").into_iter().chain(beside);
        let all = all
            .map(|path| home(&code, &path))
            .filter(|other| other != module);
        imports.insert(module.clone(), all.collect());
    }
    imports
}

/// Returns the module that defines the item at `path`, also if its parent exports it.
fn home(code: &BTreeMap<String, String>, path: &str) -> String {
    let (module, text) = code
        .iter()
        .rfind(|(module, _)| is_within(path, module))
        .unwrap();
    let rest = path[module.len()..].trim_start_matches(':');
    let item = format!("::{}", rest.split("::").next().unwrap());

    let exported = paths(text, "use ")
        .into_iter()
        .filter(|path| path.ends_with(&item));
    let mut children = exported.map(|path| joined(module, path.split("::").next().unwrap()));
    children
        .find(|child| code.contains_key(child))
        .unwrap_or(module.clone())
}

fn joined(module: &str, path: &str) -> String {
    format!("{module}::{path}")
        .trim_start_matches(':')
        .to_owned()
}

fn is_within(path: &str, module: &str) -> bool {
    module.is_empty() || format!("{path}::").starts_with(&format!("{module}::"))
}

/// Returns the paths that follow `beginning`, such as `crate::`.
fn paths(code: &str, beginning: &str) -> Vec<String> {
    let lines: Vec<&str> = code
        .lines()
        .filter(|line| !line.trim_start().starts_with("//"))
        .collect();

    let mut paths = Vec::new();
    for rest in lines.join(" ").split(beginning).skip(1) {
        // The path before each open brace.
        let mut prefixes: Vec<String> = Vec::new();
        let mut path = String::new();
        for character in rest.chars() {
            if character.is_alphanumeric() || "_:".contains(character) {
                path.push(character);
            } else if character == '{' && (path.is_empty() || path.ends_with("::")) {
                prefixes.push(std::mem::take(&mut path));
            } else {
                if !path.is_empty() {
                    paths.push(prefixes.concat() + &std::mem::take(&mut path));
                }
                if character == '}' {
                    prefixes.pop();
                }
                if prefixes.is_empty() {
                    break;
                }
            }
        }
    }
    paths
}

/// Returns the modules that are in a circle, or import from one.
fn in_circles(mut imports: Imports) -> Imports {
    loop {
        let left: BTreeSet<String> = imports.keys().cloned().collect();
        imports.retain(|_, imported| !imported.is_disjoint(&left));
        if imports.len() == left.len() {
            return imports;
        }
    }
}
