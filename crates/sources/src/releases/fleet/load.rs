//! Reads the objects that one target of a bundle gets, except for those of its chart.

use std::collections::BTreeSet;
use std::path::Path;
use std::sync::{Arc, OnceLock};

use serde_json::json;

use crate::kustomize::build::RenderOptions;
use crate::model::input::{Content, Input};
use crate::model::loaded::Loaded;
use crate::model::note::{Note, NoteKind};
use crate::model::object::{Object, Origin};
use crate::model::paths::{absolute, name_of, relative};
use crate::model::place::Place;
use crate::model::reason::{Cause, Reason};
use crate::model::value::KeptValue;
use crate::releases::configured::{BUNDLE, GROUP};
use crate::releases::fleet::bundle::{Bundle, DEFAULT, Options, Target};
use crate::releases::fleet::git_repo::{self, GitRepo};
use crate::releases::fleet::manifests::{self, Reader};
use crate::releases::fleet::{fields, ignore, kustomization};
use crate::releases::post_render::Changes;
use crate::releases::repository::Repository;

/// Reads the input at `position`, if it is a target of a bundle.
pub(crate) fn load(
    inputs: &[Input],
    position: usize,
    render: Option<&RenderOptions>,
) -> Option<Loaded> {
    let (bundle, target) = target_at(inputs, position)?;
    let input = &inputs[position];
    let Some(target) = target else {
        let message = "skipped: no target gets this bundle";
        return Some(Loaded::skipped(position, input, message));
    };
    Some(load_target(position, input, &bundle, &target, render))
}

/// Applies the `GitRepo` objects among the inputs to their bundles. A bundle that none of them deploys keeps all its targets.
pub(crate) fn apply_git_repos(
    inputs: &[Input],
    loaded: &mut [Loaded],
    render: Option<&RenderOptions>,
) {
    let objects = loaded.iter().flat_map(|own| &own.objects);
    let objects =
        objects.filter(|object| (object.group(), &*object.identity.kind) == git_repo::KIND);
    let objects: Vec<&Arc<Object>> = objects.collect();
    if objects.is_empty() {
        return;
    }
    let repository = Repository::new(inputs);
    let read =
        |object: &Arc<Object>| GitRepo::new(object, &object.value()["spec"], &repository).ok();
    let git_repos: Vec<GitRepo> = objects.into_iter().filter_map(read).collect();

    for (position, input) in inputs.iter().enumerate() {
        let Some((mut bundle, Some(target))) = target_at(inputs, position) else {
            if is_ignored(input, &git_repos) {
                let message = "skipped: a .fleetignore leaves out this file";
                loaded[position] = Loaded::skipped(position, input, message);
            }
            continue;
        };
        let own: Vec<_> = git_repos
            .iter()
            .filter(|own| own.has(&bundle.folder))
            .collect();
        let overrides = bundle.own_clusters();
        let reaching = own.iter().filter(|own| {
            let mut clusters = overrides.as_ref().unwrap_or(&own.targets).iter();
            clusters.any(|clusters| bundle.may_get(clusters, &target))
        });
        let namespaces: BTreeSet<_> = reaching.map(|own| own.namespace.as_deref()).collect();

        let is_skipped = loaded[position].is_skipped;
        if namespaces.is_empty() && !own.is_empty() {
            let name = target.name.as_deref().unwrap_or(DEFAULT);
            let message = format!("skipped: no GitRepo selects a cluster of the target {name}");
            loaded[position] = Loaded::skipped(position, input, &message);
        } else if namespaces.first().is_some_and(Option::is_some) {
            // No `GitRepo` leaves the bundle in its own namespace.
            loaded[position] = Loaded::default();
        }
        loaded[position].is_skipped = is_skipped;
        for namespace in namespaces.into_iter().flatten() {
            bundle.set_namespace(namespace);
            let more = load_target(position, input, &bundle, &target, render);
            manifests::add(&mut loaded[position], more);
        }
    }
}

/// Returns whether each `GitRepo` that has a file leaves it out. A file that the user names is checked.
fn is_ignored(input: &Input, git_repos: &[GitRepo]) -> bool {
    let (Content::File(file), Some(_)) = (&input.content, &input.folder) else {
        return false;
    };
    let file = absolute(file);
    let mut answers = git_repos.iter().filter_map(|own| own.ignores(&file));
    answers.next() == Some(true) && answers.all(|is_ignored| is_ignored)
}

/// Returns the bundle of the input at `position`, and the target that this input stands for.
fn target_at(inputs: &[Input], position: usize) -> Option<(Bundle, Option<Target>)> {
    let input = &inputs[position];
    let Content::File(file) = &input.content else {
        return None;
    };
    let bundle = Bundle::read(file)?;

    let before = inputs[..position].iter().rev();
    let index = before.take_while(|other| other.name == input.name).count();
    let mut targets = bundle.targets();
    let target = index
        .checked_rem(targets.len())
        .map(|index| targets.swap_remove(index));
    Some((bundle, target))
}

fn load_target(
    position: usize,
    input: &Input,
    bundle: &Bundle,
    target: &Target,
    render: Option<&RenderOptions>,
) -> Loaded {
    let deployer = Arc::new(deployer(position, input, bundle, target));
    let options = bundle.options(&target.pointer);
    let name = |path: &Path| {
        name_of(&Path::new(&input.name).with_file_name(relative(&bundle.folder, path)))
    };
    let reader = Reader {
        position,
        input,
        name: &name,
        render,
    };

    let mut loaded = Loaded::default();
    match objects(&deployer, options, &reader) {
        // Its chart is rendered together with all other releases.
        Ok(own) if options.has_chart() => loaded = own,
        Ok(own) => {
            loaded = own;
            deployer.deploys.get_or_init(|| Ok(()));
        }
        Err(reason) => {
            let message = format!("skipped: {}", reason.text);
            let note = Note::about_file(NoteKind::NotJudged, deployer.place(""), message);
            loaded.notes.push(note);
            deployer.deploys.get_or_init(|| Err(reason));
        }
    }
    loaded.objects.insert(0, deployer);
    // The file counts once.
    let first = bundle.targets().into_iter().next();
    loaded.is_skipped = first.is_some_and(|first| first.pointer != target.pointer);
    loaded
}

/// Source: `DetermineStyle` in Fleet's `internal/bundlereader`.
fn objects(
    deployer: &Arc<Object>,
    options: Options<'_>,
    reader: &Reader<'_>,
) -> Result<Loaded, Reason> {
    fields::check(options.file, &options.layers())?;
    if reader.render.is_none() && !options.is_plain() {
        return Err(Reason::new(Cause::NotRendered, "--no-render is set"));
    }

    if let Some(file) = options
        .kustomization()
        .and_then(|it| ignore::needed_by(options.folder, &it))
    {
        let file = (reader.name)(&file);
        let text = format!("its kustomization needs {file}, which a .fleetignore leaves out");
        return Cause::MissingFile.fail(text);
    }

    let mut changes = Changes::new(deployer, options.folder);
    let mut loaded = match (options.kustomization(), options.text("/kustomize/dir")) {
        (Some(folder), _) if options.has_chart() => {
            changes = kustomization::after_chart(changes, options, &folder)?;
            kustomization::beside_chart(&folder, reader)
        }
        (Some(folder), _) => reader.kustomization(&folder),
        // Fleet then deploys the chart alone.
        (None, _) if options.has_chart() => Loaded::default(),
        (None, Some(folder)) => {
            return Cause::MissingFile.fail(format!("there is no kustomization.yaml in {folder}"));
        }
        (None, None) => manifests::load(options, reader)?,
    };

    let changes = Arc::new(in_namespace(changes, options));
    let mut failures = Vec::new();
    loaded.objects = changes.apply(&loaded.objects, reader.position, &mut failures);
    let note =
        |failure: Reason| Note::about_file(NoteKind::NotJudged, deployer.place(""), failure.text);
    loaded.notes.extend(failures.into_iter().map(note));
    Ok(loaded)
}

/// Adds `namespace`, which all objects get, or else `defaultNamespace`.
pub(super) fn in_namespace(changes: Changes, options: Options<'_>) -> Changes {
    if options.text("/namespace").is_some() {
        return changes.with_namespace(&options.pointer("/namespace"), options.namespace());
    }
    let field = options.pointer("/defaultNamespace");
    changes
        .with_namespace(&field, options.namespace())
        .keeping_namespaces()
}

/// Returns a target as an object like those of Flux. It has the fields of the file, at their lines.
fn deployer(position: usize, input: &Input, bundle: &Bundle, target: &Target) -> Object {
    let options = bundle.options(&target.pointer);
    let folder = bundle.folder.file_name().unwrap_or_default();
    let folder = folder.to_string_lossy();
    let identity = policy::ObjectRef {
        api_version: format!("{GROUP}/v1"),
        kind: BUNDLE.to_owned(),
        namespace: options.namespace().map(str::to_owned),
        name: Some(options.file["name"].as_str().unwrap_or(&folder).to_owned()),
    };

    let mut value = options.file.clone();
    value["apiVersion"] = json!(identity.api_version);
    value["kind"] = json!(BUNDLE);
    value["metadata"] = json!({ "name": identity.name, "namespace": identity.namespace });
    value["spec"] = json!({ "environment": target.name, "target": target.pointer, "chart": options.text("/helm/chart") });

    Object {
        input: position,
        file: input.name.as_str().into(),
        identity,
        is_templated: false,
        faults: Vec::new(),
        deploys: OnceLock::new(),
        cluster: OnceLock::new(),
        value: KeptValue::Tree(Arc::new(value)),
        with_variables: None,
        fields: bundle.document.place().clone(),
        origin: Some(Box::new(AtTarget(target.pointer.clone()))),
    }
}

/// Puts an object as a whole at the line of its target, which has this JSON Pointer.
struct AtTarget(String);

impl Origin for AtTarget {
    fn place(&self, object: &Object, pointer: &str) -> Place {
        let pointer = if pointer.is_empty() { &self.0 } else { pointer };
        object.input_place().at(object.fields.locate(pointer))
    }
}
