//! Renders Helm charts, and finds the line of the template that writes a field of the result.

use std::collections::{BTreeSet, HashMap};
use std::ffi::OsString;
use std::fs;
use std::path::{Path, PathBuf};
use std::sync::Arc;

use cluster::resources::{KUBERNETES_VERSION, served_by_default};
use manifest::{Location, Source};
use serde_json::Value;
use walkdir::WalkDir;

use crate::helm::charts::{ChartName, Charts};
use crate::model::object::Object;
use crate::model::paths::name_of;
use crate::model::place::Place;
use crate::program::{arguments, on_path, run};
use crate::read::rendered::{NotRendered, RenderedFrom, Spot};

/// The name of the file that makes a folder a chart.
pub(crate) const FILE: &str = "Chart.yaml";

/// Returns whether a file, given by its path in a chart, is a part of the chart.
pub(crate) fn is_part(path: &Path) -> bool {
    const FILES: [&str; 3] = [FILE, "requirements.yaml", "requirements.yml"];
    const FOLDERS: [&str; 5] = ["templates", "charts", "crds", "ci", "files"];
    let mut components = path.iter().filter_map(|component| component.to_str());
    match (components.next(), components.next()) {
        (Some(file), None) => FILES.contains(&file) || file.starts_with("values"),
        (Some(folder), Some(_)) => FOLDERS.contains(&folder),
        _ => false,
    }
}

/// Returns the content of a YAML file, or `Null`. Helm reports the errors in it.
fn read(file: &Path) -> Value {
    let text = fs::read(file).unwrap_or_default();
    manifest::parse("", &text)
        .documents
        .into_iter()
        .next()
        .map(|document| document.value)
        .unwrap_or_default()
}

/// Returns the dependencies of the chart that do not lie in its folder `charts`.
fn missing_dependencies(folder: &Path) -> Vec<ChartName> {
    let vendored: Vec<String> = fs::read_dir(folder.join("charts"))
        .into_iter()
        .flatten()
        .filter_map(|entry| entry.ok()?.file_name().into_string().ok())
        .collect();
    let files = [
        read(&folder.join(FILE)),
        read(&folder.join("requirements.yaml")),
    ];
    let dependencies = files
        .iter()
        .filter_map(|value| value.get("dependencies")?.as_array())
        .flatten();
    let text = |dependency: &Value, key| {
        dependency
            .get(key)
            .and_then(Value::as_str)
            .unwrap_or_default()
            .to_owned()
    };
    let is_vendored = |name: &str| {
        let is_it = |file: &String| {
            file.strip_prefix(name)
                .is_some_and(|rest| rest.is_empty() || rest.starts_with('-'))
        };
        vendored.iter().any(is_it)
    };
    let dependencies = dependencies.map(|dependency| ChartName {
        repository: text(dependency, "repository"),
        name: text(dependency, "name"),
        version: text(dependency, "version"),
    });
    dependencies
        .filter(|chart| !is_vendored(&chart.name))
        .collect()
}

/// The most charts inside each other.
const DEPTH: usize = 8;

/// Copies the chart in a folder to `copy`, with its dependencies: those in other folders (`file://`), and packed ones.
///
/// # Errors
/// A dependency that is nowhere, or is no chart.
fn gather(folder: &Path, copy: &Path, charts: &Charts, depth: usize) -> Result<(), ChartName> {
    for entry in WalkDir::new(folder).into_iter().flatten() {
        let target = copy.join(entry.path().strip_prefix(folder).unwrap_or(entry.path()));
        // Helm reports a file that is missing.
        let _: Result<(), _> = match entry.file_type() {
            kind if kind.is_dir() => fs::create_dir_all(&target),
            kind if kind.is_file() => fs::copy(entry.path(), &target).map(drop),
            _ => Ok(()),
        };
    }
    for wanted in missing_dependencies(folder) {
        let vendored = copy.join("charts");
        if let Some(path) = wanted.repository.strip_prefix("file://") {
            let dependency =
                Some(folder.join(path)).filter(|own| depth < DEPTH && own.join(FILE).is_file());
            gather(
                &dependency.ok_or_else(|| wanted.clone())?,
                &vendored.join(&wanted.name),
                charts,
                depth + 1,
            )?;
            continue;
        }
        let packed = charts.find(&wanted).ok_or_else(|| wanted.clone())?;
        let file = packed
            .file
            .file_name()
            .map(|name| vendored.join(name))
            .unwrap_or_default();
        let _: Result<_, _> =
            fs::create_dir_all(&vendored).and_then(|()| fs::copy(&packed.file, file));
        if !packed.is_wanted {
            accept(copy, &wanted.name, &packed.version);
        }
    }
    Ok(())
}

/// Returns the dependencies of a chart that must be downloaded.
pub(crate) fn wanted(folder: &Path, charts: &Charts) -> Vec<ChartName> {
    let mut wanted = Vec::new();
    let mut folders = vec![(folder.to_owned(), 0)];
    while let Some((folder, depth)) = folders.pop() {
        for chart in missing_dependencies(&folder) {
            match chart.repository.strip_prefix("file://") {
                Some(path) if depth < DEPTH => folders.push((folder.join(path), depth + 1)),
                Some(_) => {}
                None if charts.find(&chart).is_some_and(|packed| packed.is_wanted) => {}
                None => wanted.push(chart),
            }
        }
    }
    wanted
}

/// Changes the copy of a chart so that it takes this version of a dependency. Otherwise Helm ignores the dependency's condition.
fn accept(copy: &Path, name: &str, version: &str) {
    for file in [FILE, "requirements.yaml"].map(|file| copy.join(file)) {
        let mut chart = read(&file);
        let dependencies = chart.get_mut("dependencies").and_then(Value::as_array_mut);
        for dependency in dependencies
            .into_iter()
            .flatten()
            .filter(|field| field.get("name").is_some_and(|field| field == name))
        {
            dependency["version"] = version.into();
        }
        if !chart.is_null() {
            let _: Result<(), _> = fs::write(file, chart.to_string());
        }
    }
}

/// Returns the folder with the chart and all its dependencies. `copy` is an empty folder for it, if it needs a copy.
///
/// # Errors
/// A dependency that is nowhere.
pub(crate) fn complete(folder: &Path, copy: &Path, charts: &Charts) -> Result<PathBuf, ChartName> {
    let source = fs::canonicalize(folder).unwrap_or_else(|_| folder.to_owned());
    if missing_dependencies(&source).is_empty() {
        return Ok(source);
    }
    gather(&source, copy, charts, 0)?;
    Ok(copy.to_owned())
}

/// Runs `helm template` for a chart, given by its folder or its packed file.
///
/// # Errors
/// Helm is missing, or its error.
pub(crate) fn run_helm(chart: &Path, release: &str, more: &[OsString]) -> Result<Vec<u8>, String> {
    let helm = on_path("helm").ok_or_else(|| NO_HELM.to_owned())?;
    let scratch = tempfile::tempdir().map_err(|error| error.to_string())?;
    let mut arguments = arguments(&[&"template", &release, &chart, &"--include-crds"]);
    // Otherwise charts write API versions for the Kubernetes that was current when Helm was built.
    arguments.extend(
        [
            "--kube-version",
            KUBERNETES_VERSION,
            "--api-versions",
            &served(),
        ]
        .map(OsString::from),
    );
    arguments.extend(more.iter().cloned());
    let result = run(&helm, &arguments, scratch.path());
    // The schemas of some charts refer to others in the network.
    if result
        .as_ref()
        .is_err_and(|error| error.contains("schema") && error.contains("failing loading"))
    {
        arguments.push("--skip-schema-validation".into());
        return run(&helm, &arguments, scratch.path());
    }
    result
}

pub(crate) const NO_HELM: &str = "helm is not on the PATH; install it";

/// Renders the chart in a folder with its default values. Returns the text and the templates.
pub(crate) fn template(
    folder: &Path,
    charts: &Charts,
) -> Result<(Vec<u8>, Templates), NotRendered> {
    let chart = read(&folder.join(FILE));
    let text = |key: &str| chart.get(key).and_then(Value::as_str);
    let mut templates = Templates::new(folder);
    if text("type") == Some("library") {
        return Ok((Vec::new(), templates));
    }
    let given = folder.display();
    let not = |reason: String| NotRendered::new(&reason, &format!("helm template {given}"));
    let copy = tempfile::tempdir().map_err(|error| not(format!("it cannot be copied: {error}")))?;
    let source = complete(folder, copy.path(), charts).map_err(|missing| {
        let reason = format!(
            "the dependency {missing} is not in {}",
            folder.join("charts").display()
        );
        NotRendered(format!("{reason}; to get it, run `quorate fetch {given}`"))
    })?;
    if on_path("helm").is_none() {
        return Err(NotRendered(NO_HELM.to_owned()));
    }
    // Many charts name their objects after the release alone if it has the chart's name.
    let name = text("name")
        .filter(|name| is_release(name))
        .unwrap_or("release-name");
    name.clone_into(&mut templates.release);
    // Some charts need values. Those of the chart's own tests do.
    let error = match run_helm(&source, name, &[]) {
        Ok(text) => return Ok((text, templates)),
        Err(error) => error,
    };
    let render = |values: &PathBuf| {
        templates.test_values = fs::read(values).ok();
        run_helm(&source, name, &["--values".into(), values.into()]).ok()
    };
    match test_values(&source).iter().find_map(render) {
        Some(text) => Ok((text, templates)),
        None => Err(NotRendered(format!(
            "`helm template {given}` fails: {error}; if it needs values, run `helm template {given} --values FILE | quorate check -`"
        ))),
    }
}

/// Returns what a current API server serves, as charts ask for it: `apps/v1,apps/v1/StatefulSet` and so on.
fn served() -> String {
    let names = served_by_default()
        .flat_map(|(version, kind)| [version.to_owned(), format!("{version}/{kind}")]);
    names
        .collect::<BTreeSet<_>>()
        .into_iter()
        .collect::<Vec<_>>()
        .join(",")
}

/// Returns whether Helm accepts the name for a release.
pub(crate) fn is_release(name: &str) -> bool {
    let is_plain = |character: char| character.is_ascii_lowercase() || character.is_ascii_digit();
    name.len() <= 53
        && name.starts_with(is_plain)
        && name.ends_with(is_plain)
        && name
            .chars()
            .all(|character| is_plain(character) || character == '-')
}

/// Returns the files of values with which the chart is tested (`ct install`), by name.
fn test_values(folder: &Path) -> Vec<PathBuf> {
    let entries = fs::read_dir(folder.join("ci"))
        .into_iter()
        .flatten()
        .filter_map(|entry| Some(entry.ok()?.path()));
    let mut files: Vec<PathBuf> = entries
        .filter(|file| file.to_string_lossy().ends_with("-values.yaml"))
        .collect();
    files.sort();
    files
}

/// Returns whether the object belongs to `helm test`.
pub(crate) fn is_test(object: &Value) -> bool {
    let hook = object
        .pointer("/metadata/annotations/helm.sh~1hook")
        .and_then(Value::as_str);
    hook.is_some_and(|hook| hook.split(',').any(|hook| hook.trim().starts_with("test")))
}

/// Returns the path in the chart of the template that a document of the result comes from, by the comment that Helm puts above it.
pub(crate) fn template_path(document: &str) -> Option<&str> {
    let source = document
        .lines()
        .find_map(|line| line.strip_prefix("# Source: "))?;
    // The first folder is the name of the chart.
    Some(source.split_once('/')?.1)
}

/// The templates of a chart.
pub(crate) struct Templates {
    folder: PathBuf,
    files: HashMap<String, Arc<Source>>,
    /// The name of the release that they were rendered for.
    pub(crate) release: String,
    /// The text of the values that they were rendered with, if the defaults are not enough.
    pub(crate) test_values: Option<Vec<u8>>,
}

impl Templates {
    /// Returns the templates of the chart in a folder.
    fn new(folder: &Path) -> Self {
        Self {
            folder: folder.to_owned(),
            files: HashMap::new(),
            release: String::new(),
            test_values: None,
        }
    }

    /// Returns the template that a document of the result comes from.
    fn of(&mut self, document: &str) -> Option<Arc<Source>> {
        let path = template_path(document)?;
        let file = self.files.entry(path.to_owned()).or_insert_with(|| {
            let file = self.folder.join(path);
            // A packed dependency has no file for the template.
            let text = fs::read_to_string(&file).unwrap_or_default();
            Arc::new(Source::new(&name_of(&file), text.into()))
        });
        Some(Arc::clone(file))
    }
}

impl RenderedFrom for Templates {
    type File = Option<Arc<Source>>;

    const IS_CHART: bool = true;

    fn take_file(&mut self, object: &mut Value, document: &str) -> Option<Self::File> {
        (!is_test(object)).then(|| self.of(document))
    }

    fn place(&self, object: &Object, template: &Self::File, pointer: &str) -> Option<Place> {
        Some(find(&object.value(), template.as_ref()?, pointer).place(object.input))
    }
}

/// Returns the place in the template that most likely writes the field: the deepest key of the pointer that it has.
pub(crate) fn find(object: &Value, template: &Arc<Source>, pointer: &str) -> Spot {
    let text = |pointer: &str| {
        object
            .pointer(pointer)
            .and_then(Value::as_str)
            .unwrap_or_default()
    };
    let lines = lines(template.text(), text("/kind"), text("/metadata/name"));
    let mut block = &lines[..];
    let mut found = block
        .iter()
        .find(|line| line.text.starts_with("apiVersion:"))
        .or_else(|| block.first());
    let mut end = 0;
    for token in pointer.split('/').skip(1) {
        end += token.len() + 1;
        let Some(column) = block.first().map(|line| line.column) else {
            break;
        };
        let mut children = block
            .iter()
            .enumerate()
            .filter(|(_, line)| line.column == column);
        let child = if block[0].is_item() {
            let name = object
                .pointer(&pointer[..end])
                .and_then(|item| item.get("name")?.as_str());
            let items: Vec<_> = children.filter(|(_, line)| line.is_item()).collect();
            let is_named = |(at, _): &&(usize, &Line)| {
                name.is_some_and(|name| {
                    block
                        .get(at + 1)
                        .is_some_and(|line| line.text == format!("name: {name}"))
                })
            };
            items
                .iter()
                .find(is_named)
                .or_else(|| items.get(token.parse::<usize>().ok()?))
                .copied()
        } else {
            let key = token.replace("~1", "/").replace("~0", "~") + ":";
            children.find(|(_, line)| line.text.starts_with(&key))
        };
        let Some((at, line)) = child else { break };
        found = Some(line);
        let rest = &block[at + 1..];
        // Items may stand in the column of the key that holds them.
        let is_inside = |other: &Line| {
            other.column > line.column
                || other.column == line.column && other.is_item() && !line.is_item()
        };
        block = &rest[..rest
            .iter()
            .position(|other| !is_inside(other))
            .unwrap_or(rest.len())];
    }
    let location = found.map_or(Location { line: 1, column: 1 }, |line| Location {
        line: line.number,
        column: line.column,
    });
    Spot {
        location,
        source: Arc::clone(template),
    }
}

/// A line of a template that has YAML. One with `- key:` counts twice: as an item, and as the key in it.
struct Line<'a> {
    number: u32,
    column: u32,
    text: &'a str,
}

impl Line<'_> {
    fn is_item(&self) -> bool {
        self.text.is_empty()
    }
}

/// Returns the lines of the document that writes an object of this kind. If several do, the name decides. Without such a document, it
/// returns all lines.
fn lines<'a>(template: &'a str, kind: &str, name: &str) -> Vec<Line<'a>> {
    let mut documents = vec![Vec::new()];
    for (number, whole) in (1..).zip(template.lines()) {
        let mut text = whole.trim_start_matches(' ');
        if text.starts_with("---") {
            documents.push(Vec::new());
        }
        let Some(document) = documents.last_mut() else {
            continue;
        };
        if text.is_empty()
            || text.starts_with("{{")
            || text.starts_with('#')
            || text.starts_with("---")
        {
            continue;
        }
        let column = |text: &str| u32::try_from(whole.len() - text.len() + 1).unwrap_or(1);
        while let Some(rest) = text.strip_prefix("- ") {
            document.push(Line {
                number,
                column: column(text),
                text: "",
            });
            text = rest.trim_start_matches(' ');
        }
        document.push(Line {
            number,
            column: column(text),
            text: text.trim_end(),
        });
    }
    let (kind, name) = (format!("kind: {kind}"), format!("name: {name}"));
    let is_of_kind = |document: &Vec<Line>| {
        document
            .iter()
            .any(|line| line.column == 1 && line.text == kind)
    };
    let has_name = |document: &Vec<Line>| {
        document
            .iter()
            .any(|line| line.column == 3 && line.text == name)
    };
    let named = documents
        .iter()
        .position(|document| is_of_kind(document) && has_name(document));
    match named.or_else(|| documents.iter().position(is_of_kind)) {
        Some(position) => documents.swap_remove(position),
        None => documents.into_iter().flatten().collect(),
    }
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;

    const TEMPLATE: &str = "{{- if .Values.enabled }}
apiVersion: v1
kind: Service
metadata:
  name: zk
{{- end }}
---
# The members.
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: {{ .Release.Name }}
spec:
  {{- if .Values.parallel }}
  podManagementPolicy: Parallel
  {{- end }}
  replicas: {{ .Values.replicas }}
  template:
    spec:
      containers:
      {{- range .Values.sidecars }}
      - name: {{ .name }}
      {{- end }}
      - name: zk
        resources:
          limits: {{ .Values.limits }}
      volumes:
        - name: data
";

    #[test]
    fn a_field_is_found_by_the_keys_of_its_path() {
        let template = Arc::new(Source::new("t.yaml", TEMPLATE.into()));
        let object = json!({ "kind": "StatefulSet", "spec": { "template": { "spec": { "containers": [
            { "name": "a" }, { "name": "b" }, { "name": "zk", "resources": {} },
        ] } } } });
        let place = |pointer: &str| {
            let Location { line, column } = find(&object, &template, pointer).location;
            (line, column)
        };
        assert_eq!(place(""), (9, 1));
        assert_eq!(place("/spec/replicas"), (17, 3));
        assert_eq!(place("/spec/podManagementPolicy"), (15, 3));
        assert_eq!(place("/spec/template/spec/containers/0"), (22, 7));
        assert_eq!(
            place("/spec/template/spec/containers/2/resources/limits/memory"),
            (26, 11)
        );
        assert_eq!(place("/spec/template/spec/volumes/0/name"), (28, 11));
        assert_eq!(place("/spec/template/spec/affinity"), (19, 5));
    }

    #[test]
    fn dependencies_in_other_folders_are_copied_into_the_chart() {
        let folder = tempfile::tempdir().unwrap();
        let write = |file: &str, text: &str| {
            let file = folder.path().join(file);
            fs::create_dir_all(file.parent().unwrap()).unwrap();
            fs::write(file, text).unwrap();
        };
        write(
            "app/Chart.yaml",
            "dependencies: [{ name: tools, repository: 'file://../tools' }, { name: etcd }]",
        );
        write("app/charts/etcd-1.0.0.tgz", "");
        write(
            "tools/Chart.yaml",
            "dependencies: [{ name: common, repository: 'file://../common' }]",
        );
        write("common/Chart.yaml", "name: common");
        let copy = folder.path().join("copy");
        let charts = Charts(folder.path().join("packed"));
        let gather = || {
            gather(&folder.path().join("app"), &copy, &charts, 0).map_err(|missing| missing.name)
        };
        assert_eq!(gather(), Ok(()));
        assert!(copy.join("charts/tools/charts/common/Chart.yaml").is_file());
        assert!(copy.join("charts/etcd-1.0.0.tgz").is_file());
        write(
            "common/Chart.yaml",
            "dependencies: [{ name: remote, repository: 'https://charts.example.com' }]",
        );
        assert_eq!(gather(), Err("remote".to_owned()));
        write("packed/remote-1.0.0.tgz", "");
        assert_eq!(gather(), Ok(()));
        assert!(
            copy.join("charts/tools/charts/common/charts/remote-1.0.0.tgz")
                .is_file()
        );
        write(
            "common/Chart.yaml",
            "dependencies: [{ name: app, repository: 'file://../app' }]",
        );
        assert!(gather().is_err(), "a circle ends");
    }

    #[test]
    fn pods_of_helm_test_are_recognised() {
        let hook = |hook: &str| {
            is_test(&json!({ "metadata": { "annotations": { "helm.sh/hook": hook } } }))
        };
        assert_eq!(
            ["test", "post-install, test-success", "pre-install"].map(hook),
            [true, true, false]
        );
    }
}
