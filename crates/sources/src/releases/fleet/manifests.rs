//! The plain files of a bundle, with the overlays of a target.
//!
//! Source: Fleet's `internal/helmdeployer/render` and `internal/bundlereader/loaddirectory.go`.

use std::collections::BTreeMap;
use std::fs;
use std::path::{Path, PathBuf};
use std::sync::Arc;

use manifest::Document;
use serde_json::{Value, json};
use walkdir::{DirEntry, WalkDir};

use crate::kustomize::build::{self, RenderOptions};
use crate::kustomize::origin::{follow, operation};
use crate::kustomize::patch::patch;
use crate::model::input::{Content, ENDINGS, Input, Renderer};
use crate::model::json::{self, texts};
use crate::model::loaded::Loaded;
use crate::model::object::{Object, Origin};
use crate::model::paths::{absolute, is_hidden, or_here};
use crate::model::place::Place;
use crate::model::reason::{Cause, Reason};
use crate::model::unsaved;
use crate::read::file;
use crate::read::stored::{as_stored, identity};
use crate::releases::fleet::bundle::{Options, has_name};
use crate::releases::fleet::ignore::is_ignored;

const OVERLAYS: &str = "overlays";

/// Reads files and kustomizations of a bundle for the input of one target.
pub(super) struct Reader<'a> {
    pub(super) position: usize,
    pub(super) input: &'a Input,
    /// Returns the name of a path in reports.
    pub(super) name: &'a dyn Fn(&Path) -> String,
    pub(super) render: Option<&'a RenderOptions>,
}

impl Reader<'_> {
    fn part(&self, path: &Path, content: Content) -> Input {
        let folder = self.input.folder.as_deref().unwrap_or(&self.input.name);
        let name = (self.name)(path);
        Input {
            name: or_here(name.trim_end_matches('/').as_ref())
                .display()
                .to_string(),
            content,
            folder: Some(folder.into()),
        }
    }

    pub(super) fn file(&self, path: &Path) -> Loaded {
        let input = self.part(path, Content::File(path.to_owned()));
        file::load(self.position, &input, false)
    }

    pub(super) fn kustomization(&self, folder: &Path) -> Loaded {
        let content = Content::Folder(Renderer::Kustomize, folder.to_owned());
        let input = self.part(folder, content);
        // The places in the result begin with the path as it is given.
        let given = Some(Path::new(&input.name)).filter(|given| absolute(given) == folder);
        let given = given.unwrap_or(folder);

        let load = |options| build::load(self.position, &input, given, None, options);
        self.render.map(load).unwrap_or_default()
    }
}

/// Adds a part with its problems, and with the sources that it could not read.
pub(super) fn add(all: &mut Loaded, mut part: Loaded) {
    all.problems.append(&mut part.problems);
    all.unread.append(&mut part.unread);
    all.append(part);
}

/// Reads the files. A file of an overlay replaces the one of the same name; `NAME_patch.yaml` patches it.
pub(super) fn load(options: Options<'_>, reader: &Reader<'_>) -> Result<Loaded, Reason> {
    let all = files(options.folder);
    let mut chosen: BTreeMap<PathBuf, Loaded> = BTreeMap::new();
    for file in all.iter().filter(|file| !file.starts_with(OVERLAYS)) {
        chosen.insert(file.clone(), reader.file(&options.folder.join(file)));
    }

    for layer in options.layers() {
        for overlay in texts(options.file, &format!("{layer}/yaml/overlays")) {
            let overlay = Path::new(OVERLAYS).join(overlay);
            let own = all.iter().filter_map(|file| {
                Some((options.folder.join(file), file.strip_prefix(&overlay).ok()?))
            });
            let (patches, others): (Vec<_>, Vec<_>) =
                own.partition(|(_, inside)| patched_file(inside).is_some());

            for (file, inside) in others {
                chosen.insert(inside.to_owned(), reader.file(&file));
            }
            for (file, inside) in patches {
                let name = (reader.name)(&file);
                let base = patched_file(inside).and_then(|base| chosen.get_mut(&base));
                let missing =
                    || Reason::new(Cause::MissingFile, format!("{name} has no file to patch"));
                apply(&file, &name, base.ok_or_else(missing)?)?;
            }
        }
    }

    let mut loaded = Loaded::default();
    for part in chosen.into_values() {
        add(&mut loaded, part);
    }
    Ok(loaded)
}

/// Returns the manifests in a bundle, relative to its folder. Charts and other bundles in it are no part of it.
fn files(folder: &Path) -> Vec<PathBuf> {
    let is_taken = |entry: &DirEntry| {
        let is_apart = ["fleet.yaml", "fleet.yml", "Chart.yaml"]
            .iter()
            .any(|file| entry.path().join(file).is_file());
        let path = entry.path();
        entry.depth() == 0 || !(is_apart || is_hidden(path) || is_ignored(folder, path))
    };
    let is_manifest = |file: &Path| {
        let ending = file.extension().unwrap_or_default();
        // Fleet refuses a link that leads out of the bundle.
        is_inside(file, folder) && !has_name(file) && ENDINGS.iter().any(|known| ending == *known)
    };

    let entries = WalkDir::new(folder).sort_by_file_name().into_iter();
    let entries = entries.filter_entry(is_taken).flatten();
    entries
        .filter(|entry| is_manifest(entry.path()))
        .filter_map(|entry| Some(entry.path().strip_prefix(folder).ok()?.to_owned()))
        .collect()
}

/// Returns whether a path leads to a file in a directory, also after all links are followed.
pub(super) fn is_inside(file: &Path, folder: &Path) -> bool {
    let real = [file, folder].map(fs::canonicalize);
    matches!(real, [Ok(file), Ok(folder)] if file.is_file() && file.starts_with(&folder))
}

/// Returns the file that a patch is for, if the file is a patch.
fn patched_file(file: &Path) -> Option<PathBuf> {
    let (name, ending) = file.file_name()?.to_str()?.split_once("_patch.")?;
    Some(file.with_file_name(format!("{name}.{ending}")))
}

/// Applies a JSON patch or a merge patch. Fleet keeps only the first object of a patched file.
fn apply(file: &Path, name: &str, base: &mut Loaded) -> Result<(), Reason> {
    let fails =
        |error: String| Reason::from(format!("the patch {name} cannot be applied: {error}"));
    let text = unsaved::read_to_string(file).map_err(|error| fails(error.to_string()))?;
    let changes = json::parse(&text).ok_or_else(|| fails("it is no YAML".to_owned()))?;
    let Some(object) = base.objects.first().cloned() else {
        return Ok(());
    };

    let value = as_stored(patched(&object, changes).map_err(fails)?);
    let identity = identity(&value).map_err(|error| fails(error.to_string()))?;
    let origin = Patched {
        before: Arc::clone(&object),
        file: name.into(),
        document: manifest::parse(name, text.as_bytes())
            .documents
            .into_iter()
            .next(),
        text,
    };
    base.objects = vec![Arc::new(Object {
        origin: Some(Box::new(origin)),
        ..object.creates(identity, Arc::new(value))
    })];
    Ok(())
}

fn patched(object: &Object, mut changes: Value) -> Result<Value, String> {
    let mut value = Value::clone(&object.value());
    if changes.is_array() {
        let operations: json_patch::Patch =
            serde_json::from_value(changes).map_err(|error| error.to_string())?;
        json_patch::patch(&mut value, &operations).map_err(|error| error.to_string())?;
        return Ok(value);
    }

    // A strategic merge differs only for lists in the kinds of Kubernetes.
    if !has_list(&changes) || json::is_custom(object.group()) {
        json_patch::merge(&mut value, &changes);
        return Ok(value);
    }
    let metadata = json!({ "name": value["metadata"]["name"] });
    let identity =
        json!({ "apiVersion": value["apiVersion"], "kind": value["kind"], "metadata": metadata });
    json::merge(&mut changes, &identity);
    let fields = json!({ "patches": [{ "patch": changes.to_string(), "target": { "kind": value["kind"] } }] });
    let result = patch(&[value], &fields, Path::new(""))?.pop();
    result
        .map(|(_, value)| value)
        .ok_or_else(|| "it deletes the object".to_owned())
}

fn has_list(value: &Value) -> bool {
    value.is_array()
        || value
            .as_object()
            .is_some_and(|fields| fields.values().any(has_list))
}

/// An object after the patch of an overlay.
struct Patched {
    before: Arc<Object>,
    file: Arc<str>,
    text: String,
    /// The patch, unless it is a list of operations.
    document: Option<Document>,
}

impl Origin for Patched {
    fn place(&self, object: &Object, pointer: &str) -> Place {
        let value = object.value();
        if pointer.is_empty() || value.pointer(pointer) == self.before.value().pointer(pointer) {
            return self.before.place(pointer);
        }

        let location = match &self.document {
            Some(document) => {
                Some(document.locate(&follow(&value, &document.value, pointer).pointer))
            }
            None => operation(&self.text, pointer).map(|(_, location)| location),
        };
        Place {
            location,
            ..Place::whole(object.input, Arc::clone(&self.file))
        }
    }
}
