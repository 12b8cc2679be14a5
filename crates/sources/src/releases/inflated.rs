//! The charts in `helmCharts` of a kustomization, as releases that can be rendered with other values.
//!
//! A trial renders only the chart. Its differences are then made in the built objects, unless the kustomization has changed the same field.

use std::collections::HashMap;
use std::path::{Path, PathBuf};
use std::sync::{Arc, OnceLock};

use cluster::DEFAULT_NAMESPACE;
use manifest::Document;
use policy::ObjectRef;
use serde_json::Value;

use crate::helm::charts::Charts;
use crate::helm::template::HelmOptions;
use crate::kustomize::inflate::named;
use crate::model::inflated::InflatedChart;
use crate::model::input::{Content, Input};
use crate::model::json::{self, list};
use crate::model::object::Object;
use crate::model::paths::{name_of, normal, relative};
use crate::model::place::Place;
use crate::model::unsaved;
use crate::read::rendered;
use crate::releases::origin::ReleaseFiles;
use crate::releases::release::Release;
use crate::releases::repository::Chart;
use crate::releases::values::{Holder, Values};

/// Returns the release of each chart that has rendered some of these objects, with these objects.
pub(super) fn releases(objects: &[Arc<Object>]) -> Vec<(Release, Vec<Arc<Object>>)> {
    let mut charts: Vec<(&InflatedChart, &Document, Vec<Arc<Object>>)> = Vec::new();
    for object in objects {
        let Some((chart, document)) = inflated_by(object) else {
            continue;
        };
        match charts.iter_mut().find(|known| std::ptr::eq(known.0, chart)) {
            Some((_, _, own)) => own.push(Arc::clone(object)),
            None => charts.push((chart, document, vec![Arc::clone(object)])),
        }
    }
    let with_release = |(chart, document, own): (_, _, Vec<Arc<Object>>)| {
        Some((release(own.first()?.input, chart, document)?, own))
    };
    charts.into_iter().filter_map(with_release).collect()
}

fn inflated_by(object: &Object) -> Option<(&InflatedChart, &Document)> {
    object.origin.as_ref()?.inflated_by()
}

/// Returns `None` for the chart of a generator, and if `valuesInline` does not override the file of values.
fn release(input: usize, chart: &InflatedChart, kustomization: &Document) -> Option<Release> {
    let pointer = format!("/helmCharts/{}", chart.index);
    let entry = kustomization.value.pointer(&pointer)?;
    let text = |key: &str| json::text(entry, &format!("/{key}"));
    if text("valuesMerge").is_some_and(|mode| mode != "override") {
        return None;
    }

    let place = Place::whole(input, kustomization.source_name()).at(kustomization.locate(&pointer));
    let folder = chart.kustomization.parent()?;
    let shown = |path: &Path| name_of(&normal(&Path::new(&*place.file).with_file_name(path)));
    let file = |name: &str| {
        let text = unsaved::read(folder.join(name)).ok()?;
        Values::file(input, &shown(Path::new(name)), text).ok()
    };

    let mut values = Vec::new();
    if let Some(name) = text("valuesFile") {
        values.push(file(name)?);
    }
    values.push(inline(entry, &pointer, place.clone()));
    for name in list(entry, "/additionalValuesFiles") {
        values.push(file(name.as_str()?)?);
    }

    let namespace = chart.namespace.as_deref().unwrap_or(DEFAULT_NAMESPACE);
    Some(Release {
        name: text("releaseName").unwrap_or("release-name").to_owned(),
        namespace: namespace.to_owned(),
        chart: match &chart.local {
            Some(local) => Chart::Folder(local.clone(), shown(&relative(folder, local))),
            None => Chart::Named(named(entry)),
        },
        values,
        options: HelmOptions::offline(entry),
        place,
        changes: None,
    })
}

/// Returns `valuesInline` of the entry at `pointer`, also if it is absent.
fn inline(entry: &Value, pointer: &str, place: Place) -> Values {
    let holder = Holder::Inline(Arc::clone(&place.file), format!("{pointer}/valuesInline"));
    Values::new(entry["valuesInline"].clone(), holder, move |_| {
        place.clone()
    })
}

/// The objects of a chart before the kustomization has changed them. They are read when the first trial needs them.
#[derive(Default)]
pub(super) struct Unchanged(OnceLock<Vec<Arc<Object>>>);

impl Unchanged {
    fn all(&self, release: &Release, built: &Object) -> &[Arc<Object>] {
        self.0.get_or_init(|| {
            let text = inflated_by(built).map_or(&[][..], |(chart, _)| &chart.text);
            let input = Input {
                name: built.file.to_string(),
                content: Content::Text(Vec::new()),
                folder: None,
            };
            let files = ReleaseFiles::new(release, &Charts(PathBuf::new()), HashMap::new());
            rendered::load(built.input, &input, text, files).objects
        })
    }

    /// Returns the object of the chart that a built one comes from. Prefixes and suffixes may have changed its name.
    pub(super) fn source(&self, release: &Release, built: &Object) -> Option<&Object> {
        let all = self.all(release, built).iter();
        let fitting = all.filter(|object| {
            object.identity.kind == built.identity.kind && name(built).contains(name(object))
        });
        fitting
            .max_by_key(|object| name(object).len())
            .map(|object| &**object)
    }

    /// Returns the `built` objects as they would be if the chart rendered `new`.
    ///
    /// It misses a patch that sets a field to the value that the chart gives it now, and patches for objects that are new.
    pub(super) fn rebuilt(
        &self,
        release: &Release,
        built: &[Arc<Object>],
        new: &[Arc<Object>],
    ) -> Vec<Arc<Object>> {
        let is_same = |one: &Object, other: &Object| {
            one.identity.kind == other.identity.kind && name(one) == name(other)
        };
        let changed = |object: &Arc<Object>| {
            let Some(old) = self.source(release, object) else {
                return Some(Arc::clone(object));
            };
            let new = new.iter().find(|new| is_same(new, old))?;
            let value = merged(&object.value(), &old.value(), &new.value());
            let changed = object.creates(object.identity.clone(), Arc::new(value));
            Some(Arc::new(changed))
        };
        let mut all: Vec<_> = built.iter().filter_map(changed).collect();

        let Some(first) = built.first() else {
            return all;
        };
        let old = self.all(release, first);
        let namespace = built.iter().find_map(|it| it.identity.namespace.clone());
        let is_added = |new: &&Arc<Object>| !old.iter().any(|old| is_same(old, new));
        for object in new.iter().filter(is_added) {
            let identity = ObjectRef {
                namespace: namespace.clone(),
                ..object.identity.clone()
            };
            let mut value = Value::clone(&object.value());
            if let Some(metadata) = value.get_mut("metadata").and_then(Value::as_object_mut) {
                match &namespace {
                    Some(name) => metadata.insert("namespace".to_owned(), name.as_str().into()),
                    None => metadata.remove("namespace"),
                };
            }
            all.push(Arc::new(first.creates(identity, Arc::new(value))));
        }
        all
    }
}

fn name(object: &Object) -> &str {
    object.identity.name.as_deref().unwrap_or_default()
}

/// Returns `built` with the differences between `old` and `new`. Where both have changed `old`, `built` wins.
fn merged(built: &Value, old: &Value, new: &Value) -> Value {
    match (built, old, new) {
        _ if old == new => built.clone(),
        _ if built == old => new.clone(),
        (Value::Object(own), _, Value::Object(more)) => {
            let added = more.keys().filter(|name| !own.contains_key(*name));
            let field =
                |name: &String| (name.clone(), merged(&built[name], &old[name], &new[name]));
            let fields = own.keys().chain(added).map(field);
            fields.filter(|(_, value)| !value.is_null()).collect()
        }
        (Value::Array(built), Value::Array(old), Value::Array(new))
            if built.len() == old.len() && old.len() == new.len() =>
        {
            let items = built.iter().zip(old).zip(new);
            items
                .map(|((built, old), new)| merged(built, old, new))
                .collect()
        }
        _ => built.clone(),
    }
}
