//! Reads the files of the catalogue, checks them, and puts the systems into the order of recognition.

use std::collections::BTreeSet;
use std::fs;
use std::path::Path;

use serde::de::DeserializeOwned;
use toml::Value;

use crate::glob;
use crate::schema::{Condition, Model, Name, Place, Rule, System};

/// Returns the systems of the files in `folder`, in the order in which they are tried.
///
/// Systems that vote come first, and each system precedes those that its `before` names. The rest of the order decides nothing: a
/// container that fits two such systems is not recognised.
pub(crate) fn read(folder: &Path) -> Result<Vec<System>, String> {
    let unreadable = |error| format!("{}: {error}", folder.display());
    let mut systems = Vec::new();
    for entry in fs::read_dir(folder).map_err(unreadable)? {
        let path = entry.map_err(unreadable)?.path();
        let name = path.file_name().unwrap_or_default().to_string_lossy();
        if let Some(id) = name.strip_suffix(".toml") {
            let system = read_file(&path, id);
            systems.push(system.map_err(|problem| format!("catalogue/{name}: {problem}"))?);
        }
    }

    for system in &systems {
        check_order(system, &systems)
            .and_then(|()| check_program(system, &systems))
            .map_err(|problem| format!("catalogue/{}.toml: {problem}", system.id))?;
    }
    sorted(systems)
}

fn read_file(path: &Path, id: &str) -> Result<System, String> {
    let text = fs::read_to_string(path).map_err(|error| error.to_string())?;
    let mut system: System = parse(&text)?;
    id.clone_into(&mut system.id);

    check_sources(&system, &parse(&text)?)?;
    system.rule.iter().try_for_each(check_rule)?;
    if system.group.is_some() && system.model == Model::None {
        return Err("a system that does not vote has no groups".to_owned());
    }
    if system
        .founds
        .iter()
        .any(|it| matches!(it.name, Name::Label(_)))
    {
        return Err("`founds` needs one of flag, env and key".to_owned());
    }
    let is_relative = |place: &Place| matches!(place, Place::Path(path) if !path.starts_with('/'));
    if system.data.iter().any(|data| is_relative(&data.place)) {
        return Err("the path of a data directory must be absolute".to_owned());
    }
    Ok(system)
}

fn parse<T: DeserializeOwned>(text: &str) -> Result<T, String> {
    toml::from_str(text).map_err(|error| {
        // Cargo shows only one line of an error.
        let before = error.span().map_or("", |span| &text[..span.start]);
        format!("line {}: {}", before.split('\n').count(), error.message())
    })
}

/// Checks that the source of each fact exists, and that each source belongs to a fact.
fn check_sources(system: &System, file: &Value) -> Result<(), String> {
    let (mut cited, mut open) = (BTreeSet::new(), vec![("", file)]);
    while let Some((key, value)) = open.pop() {
        match value {
            Value::String(name) if matches!(key, "source" | "sources") => drop(cited.insert(name)),
            Value::Array(items) => open.extend(items.iter().map(|item| (key, item))),
            Value::Table(table) => open.extend(table.iter().map(|(key, it)| (key.as_str(), it))),
            _ => {}
        }
    }

    let known: BTreeSet<&String> = system.sources.keys().collect();
    if let Some(missing) = cited.difference(&known).next() {
        return Err(format!("[sources] has no entry {missing}"));
    }
    match known.difference(&cited).next() {
        Some(unused) => Err(format!("no fact cites the source {unused}")),
        None => Ok(()),
    }
}

fn check_rule(rule: &Rule) -> Result<(), String> {
    let conditions = || [&rule.all, &rule.when, &rule.unless].into_iter().flatten();
    if rule.images.is_empty() && rule.all.is_empty() && rule.when.is_empty() {
        Err("a rule without images needs conditions".to_owned())
    } else if rule.source.is_none() && conditions().next().is_some() {
        Err(format!(
            "the conditions for {:?} have no source",
            rule.images
        ))
    } else if conditions().any(|it| matches!(it, Condition::Several { several: false })) {
        Err("`several` can only be true".to_owned())
    } else {
        Ok(())
    }
}

/// Checks that only one file has the facts about a program.
fn check_program(system: &System, all: &[System]) -> Result<(), String> {
    let Some(id) = &system.same_program_as else {
        return Ok(());
    };
    if system.start.is_some() || !system.image.is_empty() || !system.setting.is_empty() {
        return Err(format!(
            "`start`, `image` and `setting` belong into {id}.toml"
        ));
    }
    let has_facts = |other: &System| other.id == *id && other.same_program_as.is_none();
    let problem = format!("`same_program_as` names {id}, which is no system with facts of its own");
    all.iter().any(has_facts).then_some(()).ok_or(problem)
}

/// Checks that the files say which system counts if two of them share an image.
fn check_order(system: &System, all: &[System]) -> Result<(), String> {
    let peers = || {
        all.iter()
            .filter(|other| other.model == system.model && other.id != system.id)
    };
    for id in &system.before {
        if peers().all(|other| other.id != *id) {
            return Err(format!(
                "`before` names {id}, which is no other system with the same model"
            ));
        }
    }

    for other in peers() {
        let is_ordered = system.before.contains(&other.id) || other.before.contains(&system.id);
        let shared = images(system).find(|own| images(other).any(|theirs| overlap(own, theirs)));
        if let (Some(image), false) = (shared, is_ordered) {
            return Err(format!(
                "{} also has the image {image}; name one system in `before` of the other",
                other.id
            ));
        }
    }
    Ok(())
}

fn images(system: &System) -> impl Iterator<Item = &String> {
    system.rule.iter().flat_map(|rule| &rule.images)
}

/// Returns whether one pattern of repositories covers the other. It misses two patterns that only overlap, such as `a*` and `*b`.
fn overlap(one: &str, other: &str) -> bool {
    let mut segments = one.rsplit('/').zip(other.rsplit('/'));
    segments.all(|(one, other)| glob::matches(one, other) || glob::matches(other, one))
}

fn sorted(mut waiting: Vec<System>) -> Result<Vec<System>, String> {
    waiting.sort_by_key(|system| (system.model == Model::None, system.id.clone()));

    let mut sorted = Vec::new();
    while let Some(first) = waiting.first() {
        let is_next = |system: &System| {
            waiting
                .iter()
                .all(|other| !other.before.contains(&system.id))
        };
        let next = waiting
            .iter()
            .position(is_next)
            .ok_or_else(|| format!("catalogue/{}.toml: `before` leads in a circle", first.id))?;
        sorted.push(waiting.remove(next));
    }
    Ok(sorted)
}
