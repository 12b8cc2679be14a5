//! Reads the objects that one target of a bundle gets, except for those of its chart.

use std::path::Path;
use std::sync::{Arc, OnceLock};

use serde_json::json;

use crate::kustomize::build::RenderOptions;
use crate::model::input::{Content, Input};
use crate::model::loaded::Loaded;
use crate::model::note::{Note, NoteKind};
use crate::model::object::{Object, Origin};
use crate::model::paths::{name_of, relative};
use crate::model::place::Place;
use crate::model::reason::{Cause, Reason};
use crate::model::value::KeptValue;
use crate::releases::configured::{BUNDLE, GROUP};
use crate::releases::fleet::bundle::{Bundle, Options, Target, has_name};
use crate::releases::fleet::manifests::{self, Reader};
use crate::releases::fleet::{fields, kustomization};
use crate::releases::post_render::Changes;

/// Reads the input at `position`, if it is a target of a bundle.
pub(crate) fn load(
    inputs: &[Input],
    position: usize,
    render: Option<&RenderOptions>,
) -> Option<Loaded> {
    let input = &inputs[position];
    let file = match &input.content {
        Content::File(file) if has_name(file) => file,
        _ => return None,
    };
    let bundle = Bundle::read(file)?;

    let before = inputs[..position].iter().rev();
    let index = before.take_while(|other| other.name == input.name).count();
    let targets = bundle.targets();
    if targets.is_empty() {
        let message = "skipped: no target gets this bundle";
        return Some(Loaded::only_note(
            position,
            input,
            NoteKind::Skipped,
            message,
        ));
    }
    let target = &targets[index % targets.len()];

    let deployer = Arc::new(deployer(position, input, &bundle, target));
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
            let message = format!("not judged: {}", reason.text);
            loaded.notes.push(Note::about_file(
                NoteKind::NotJudged,
                deployer.place(""),
                message,
            ));
            deployer.deploys.get_or_init(|| Err(reason));
        }
    }
    loaded.objects.insert(0, deployer);
    // The file counts once.
    loaded.is_skipped = index > 0;
    Some(loaded)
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
            return Err(Reason::new(
                Cause::MissingFile,
                format!("there is no kustomization.yaml in {folder}"),
            ));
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
    let folder = bundle
        .folder
        .file_name()
        .unwrap_or_default()
        .to_string_lossy();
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
