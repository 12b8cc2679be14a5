//! Finds the line that a person edits to change a field of a release: the value, the template, or the declaration.

use std::collections::HashMap;
use std::path::Path;
use std::sync::{Arc, OnceLock};

use manifest::Source;
use serde_json::Value;

use crate::helm::charts::Charts;
use crate::helm::contents::ChartContents;
use crate::helm::dependencies;
use crate::helm::template;
use crate::model::json::{self, is_namespaced, text_of};
use crate::model::object::Object;
use crate::model::paths::{name_of, normal};
use crate::model::place::Place;
use crate::model::unsaved;
use crate::read::rendered::RenderedFrom;
use crate::releases::release::Release;
use crate::releases::repository::Chart;
use crate::releases::values::Values;

/// The chart and the values that the objects of a release come from.
pub(crate) struct ReleaseFiles {
    release: Release,
    charts: Charts,
    /// Whether the chart is an input by itself. Its author edits its own templates, but only the values of its dependencies.
    pub(super) is_chart_itself: bool,
    /// The files of a packed chart.
    files: HashMap<String, String>,
    templates: HashMap<String, Template>,
    /// All files of the chart and its dependencies. Only a finding in a packed dependency needs them.
    contents: OnceLock<ChartContents>,
}

/// A template of a release's chart.
#[derive(Clone)]
pub(crate) struct Template {
    /// Its path in the chart.
    path: String,
    /// Its text, which is empty in a packed dependency.
    source: Arc<Source>,
    /// Whether a person can edit it.
    is_local: bool,
    /// The pointer to the values of the subchart that it belongs to.
    subchart: String,
}

impl RenderedFrom for ReleaseFiles {
    type File = Template;

    const IS_CHART: bool = true;

    /// Also puts the object into the namespace of the release.
    fn take_file(&mut self, object: &mut Value, document: &str) -> Option<Template> {
        if template::is_never_installed(object) {
            return None;
        }
        // Post renderers get the output of Helm as it is.
        if !self.is_chart_itself
            && self.release.changes.is_none()
            && object["metadata"].is_object()
            && text_of(&object["metadata"], "namespace").is_empty()
            && is_namespaced(object)
        {
            object["metadata"]["namespace"] = self.release.namespace.as_str().into();
        }
        let path = template::template_path(document).unwrap_or_default();
        if !self.templates.contains_key(path) {
            let template = self.template(path);
            self.templates.insert(path.to_owned(), template);
        }
        self.templates.get(path).cloned()
    }

    fn place(&self, object: &Object, template: &Template, pointer: &str) -> Option<Place> {
        if self.is_chart_itself && template.subchart.is_empty() {
            let spot = template::find(&object.value(), &template.source, pointer);
            return template.is_local.then(|| spot.place(object.input));
        }
        Some(self.find(&object.value(), template, pointer))
    }
}

impl ReleaseFiles {
    pub(super) fn new(release: &Release, charts: &Charts, files: HashMap<String, String>) -> Self {
        Self {
            release: release.clone(),
            charts: charts.clone(),
            contents: OnceLock::new(),
            is_chart_itself: false,
            files,
            templates: HashMap::new(),
        }
    }

    fn template(&self, path: &str) -> Template {
        let mut parts = path.split('/');
        let mut subchart = String::new();
        while let (Some("charts"), Some(name)) = (parts.next(), parts.next()) {
            subchart = format!("{subchart}/{name}");
        }
        let read = || {
            let Chart::Folder(folder, shown) = &self.release.chart else {
                return None;
            };
            let file = dependencies::template_file(folder, path);
            let name = normal(&Path::new(shown).join(file.strip_prefix(folder).ok()?));
            Some((name_of(&name), unsaved::read_to_string(file).ok()?))
        };
        let local = read();
        let is_local = local.is_some();
        let packed = || Some((String::new(), self.files.get(path)?.clone()));
        let (name, text) = local.or_else(packed).unwrap_or_default();
        Template {
            path: path.to_owned(),
            source: Arc::new(Source::new(&name, text.into())),
            is_local,
            subchart,
        }
    }

    /// Returns the place that a person edits to change a field of an object.
    fn find(&self, object: &Value, template: &Template, pointer: &str) -> Place {
        let template = &self.with_text(template);
        // To a dependency, the values of the chart around it are those of its owner.
        let is_dependency = !template.subchart.is_empty();
        let own = is_dependency.then(|| own_values(&self.release)).flatten();
        let layers: Vec<&Values> = own.iter().chain(&self.release.values).collect();

        let has_text = !template.source.text().is_empty();
        let spot = has_text.then(|| template::find(object, &template.source, pointer));
        let line = spot.as_ref().map(|spot| spot.location.line);
        let named = line.and_then(|line| Self::named(&layers, template, line, pointer));
        if let Some(place) = named.or_else(|| Self::equal(&layers, object, pointer)) {
            return place;
        }

        let declaration = &self.release.place;
        match spot.filter(|_| template.is_local) {
            Some(spot) => Place {
                file: Arc::from(spot.source.name()),
                location: Some(spot.location),
                ..declaration.clone()
            },
            // A chart that is an input by itself has no declaration.
            None => match own.filter(|_| declaration.location.is_none()) {
                Some(values) => values.place(&template.subchart),
                None => declaration.clone(),
            },
        }
    }

    /// Returns the template with its text, also if it lies in a packed dependency.
    fn with_text(&self, template: &Template) -> Template {
        if template.subchart.is_empty() || !template.source.text().is_empty() {
            return template.clone();
        }
        let read = || contents(&self.release.chart, &self.charts);
        let text = self.contents.get_or_init(read).template(&template.path);
        Template {
            source: Arc::new(Source::new("", text.unwrap_or_default().into())),
            ..template.clone()
        }
    }

    /// Returns the place of the value that a line of the template names, if the release sets it.
    fn named(layers: &[&Values], template: &Template, line: u32, pointer: &str) -> Option<Place> {
        let text = template.source.line(line)?.trim();
        let key = text.trim_start_matches("- ").split(':').next()?;
        let tokens: Vec<&str> = pointer.split('/').skip(1).collect();
        let rest = &tokens[tokens.iter().rposition(|token| *token == key)? + 1..];
        let mut lines = vec![text];
        // A block may stand in the lines below, and its condition above.
        let around = |line: u32| {
            let text = template.source.line(line)?.trim();
            text.starts_with("{{").then_some(text)
        };
        if text.ends_with(':') {
            lines.extend((line + 1..line + 3).map_while(around));
            let above = around(line.saturating_sub(1));
            lines.extend(above.filter(|text| text.contains("with ") || text.contains("if ")));
        }
        lines.into_iter().flat_map(references).find_map(|mut at| {
            if !at.starts_with("/global/") {
                at.insert_str(0, &template.subchart);
            }
            let values = layers.iter().rfind(|it| it.value.pointer(&at).is_some())?;
            Some(values.place(&[&[&*at], rest].concat().join("/")))
        })
    }

    /// Returns the place of the only value of the release that has the name and the value of the field. Some charts set their fields in ways
    /// that no line of a template shows.
    fn equal(layers: &[&Values], object: &Value, pointer: &str) -> Option<Place> {
        let wanted = object
            .pointer(pointer)
            .filter(|value| !value.is_object() && !value.is_array())?;
        let last = |pointer: &str| pointer.rsplit('/').next().unwrap_or("").to_lowercase();
        let (field, name) = (last(pointer), json::name(object).to_lowercase());
        let mut found = Vec::new();
        for values in layers.iter().rev() {
            search(&values.value, "", &mut |pointer, value| {
                let key = last(pointer);
                let is_count = field == "replicas"
                    && ["replicacount", "nodecount", "size"].contains(&key.as_str());
                if value == wanted && (key == field || is_count) {
                    found.push((pointer.to_owned(), values));
                }
            });
            if !found.is_empty() {
                break;
            }
        }
        if found.len() > 1 {
            let is_in_name = |part: &str| name.contains(&part.to_lowercase());
            found.retain(|(pointer, _)| pointer.split('/').skip(1).any(is_in_name));
        }
        match &found[..] {
            [(pointer, values)] => Some(values.place(pointer)),
            _ => None,
        }
    }
}

/// Returns the `values.yaml` of a release's chart, if the chart is a folder of the repository.
pub(super) fn own_values(release: &Release) -> Option<Values> {
    const FILE: &str = "values.yaml";
    let Chart::Folder(folder, shown) = &release.chart else {
        return None;
    };
    let name = name_of(&Path::new(shown).join(FILE));
    let text = unsaved::read(folder.join(FILE)).ok()?;
    Values::file(release.place.input, &name, text).ok()
}

/// Reads the files of a chart, with the dependencies that lie elsewhere.
pub(super) fn contents(chart: &Chart, charts: &Charts) -> ChartContents {
    let read = || match chart {
        Chart::Folder(folder, _) => {
            let copy = tempfile::tempdir().ok()?;
            let complete = dependencies::complete(folder, copy.path(), charts).ok()?;
            Some(ChartContents::read(&complete))
        }
        Chart::Vendored(file, _) => Some(ChartContents::read(file)),
        Chart::Named(name) => Some(ChartContents::read(&charts.find(name)?.file)),
    };
    read().unwrap_or_default()
}

/// Returns the values that a line of a template names, as JSON Pointers.
fn references(line: &str) -> impl Iterator<Item = String> {
    line.split(".Values.").skip(1).map(|rest| {
        let mut words = rest.split(|it: char| !it.is_ascii_alphanumeric() && !"._".contains(it));
        let path = words.next().unwrap_or_default().trim_end_matches('.');
        format!("/{}", path.replace('.', "/"))
    })
}

/// Calls `visit` with each plain value and its JSON Pointer.
fn search<'a>(value: &'a Value, pointer: &str, visit: &mut dyn FnMut(&str, &'a Value)) {
    match value {
        Value::Object(fields) => {
            for (key, value) in fields {
                let key = workload::path::escape(key);
                search(value, &format!("{pointer}/{key}"), visit);
            }
        }
        Value::Array(_) => {}
        value => visit(pointer, value),
    }
}
