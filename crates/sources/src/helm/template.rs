//! Renders Helm charts, and finds the line of the template that writes a field of the result.

use std::ffi::OsString;
use std::path::{Path, PathBuf};
use std::sync::Arc;
use std::{fs, io};

use cluster::resources::KUBERNETES_VERSION;
use manifest::{Location, Source};
use serde_json::Value;

use crate::helm::capabilities::{as_in_cluster, served};
use crate::helm::charts::{Charts, extract};
use crate::helm::dependencies;
use crate::helm::schema;
use crate::model::json::{is_set, name, plain, read, text_of, texts};
use crate::model::paths::entries;
use crate::model::reason::{Cause, Reason};
use crate::program::network;
use crate::program::secrets::Secrets;
use crate::program::{arguments, on_path, run};
use crate::read::rendered::Spot;

pub(crate) use crate::helm::dependencies::FILE;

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

/// The settings of a release besides its values.
#[derive(Clone, Default, PartialEq, Eq, Hash)]
#[expect(
    clippy::struct_excessive_bools,
    reason = "each is an independent switch of a deployer"
)]
pub(crate) struct HelmOptions {
    /// The version of Kubernetes, if the deployer names one.
    pub(crate) kube_version: Option<String>,
    /// The API versions that the cluster serves besides those of Kubernetes.
    pub(crate) api_versions: Vec<String>,
    /// Whether the deployer runs `helm template`, which also offers removed API versions to the chart.
    pub(crate) is_offline: bool,
    pub(crate) skips_schema: bool,
    pub(crate) skips_hooks: bool,
    /// Whether the values take the place of the chart's `values.yaml`.
    pub(crate) replaces_defaults: bool,
    /// The files of the chart that Helm does not get, by their paths in it.
    pub(crate) left_out: Vec<PathBuf>,
    /// Whether values can be placeholders for parameters that are not known.
    pub(crate) has_placeholders: bool,
}

impl HelmOptions {
    /// Returns the options in a mapping of Argo CD or kustomize, which have the same names for them.
    pub(crate) fn offline(fields: &Value) -> Self {
        Self {
            kube_version: fields
                .get("kubeVersion")
                .filter(|version| is_set(version))
                .map(plain),
            api_versions: texts(fields, "/apiVersions").map(str::to_owned).collect(),
            is_offline: true,
            skips_schema: fields["skipSchemaValidation"] == true,
            skips_hooks: fields["skipHooks"] == true,
            ..Self::default()
        }
    }

    /// Adds API versions that the cluster serves.
    pub(crate) fn serving(mut self, api_versions: &[String]) -> Self {
        self.api_versions.extend_from_slice(api_versions);
        self
    }

    fn arguments(&self) -> Vec<String> {
        // Otherwise charts write API versions for the Kubernetes that was current when Helm was built.
        let version = self.kube_version.as_deref().unwrap_or(KUBERNETES_VERSION);
        let mut arguments = vec![format!("--kube-version={version}")];

        let versions = [served()].into_iter().chain(self.api_versions.clone());
        arguments.extend(versions.map(|versions| format!("--api-versions={versions}")));
        if self.skips_schema || self.has_placeholders {
            arguments.push("--skip-schema-validation".to_owned());
        }
        if self.skips_hooks {
            arguments.push("--no-hooks".to_owned());
        }
        arguments
    }
}

/// Runs `helm template` for a chart, given by its folder or its packed file.
///
/// # Errors
/// Helm is missing, or its error.
pub(crate) fn run_helm(
    chart: &Path,
    release: &str,
    options: &HelmOptions,
    more: &[OsString],
) -> Result<Vec<u8>, String> {
    let helm = on_path("helm").ok_or_else(|| NO_HELM.to_owned())?;
    let scratch = tempfile::tempdir().map_err(|error| error.to_string())?;
    let defaults = options.replaces_defaults.then(|| "values.yaml".into());
    let left_out: Vec<_> = options.left_out.iter().cloned().chain(defaults).collect();
    let chart = without(chart, &left_out, &scratch.path().join("chart"))
        .map_err(|error| error.to_string())?;

    let mut arguments = arguments(&[&"template", &release, &chart, &"--include-crds"]);
    arguments.extend(options.arguments().into_iter().map(OsString::from));
    arguments.extend(more.iter().cloned());
    if !network::is_denied(&helm) && schema::points_outside(&chart) {
        arguments.push("--skip-schema-validation".into());
    }
    let secrets = || values_in(&[more, &[chart.join("values.yaml").into()]].concat());
    let output = match run(&helm, &arguments, scratch.path(), &secrets) {
        // The schemas of some charts refer to others in the network.
        Err(error) if error.contains("schema") && error.contains("failing loading") => {
            arguments.push("--skip-schema-validation".into());
            run(&helm, &arguments, scratch.path(), &secrets)?
        }
        result => result?,
    };
    let output = with_sources(&output);
    Ok(if options.is_offline {
        output
    } else {
        as_in_cluster(output, &chart)
    })
}

/// Returns the output of Helm with the name of its template in each document.
///
/// After a document that a value turns off, Helm puts a separator between that comment and the object.
fn with_sources(output: &[u8]) -> Vec<u8> {
    let mut lines: Vec<&[u8]> = output.split_inclusive(|byte| *byte == b'\n').collect();
    lines.dedup_by(|line, before| {
        line.trim_ascii_end() == b"---" && before.starts_with(b"# Source: ")
    });
    lines.concat()
}

/// Returns the values that these arguments give to Helm.
fn values_in(arguments: &[OsString]) -> Secrets {
    let mut secrets = Secrets::default();
    for argument in arguments {
        let text = argument.to_string_lossy();
        match text.split_once('=') {
            Some((flag, value)) if flag.starts_with("--set") => secrets.add_text(value),
            _ => secrets.add_text(&fs::read_to_string(argument).unwrap_or_default()),
        }
    }
    secrets
}

/// Returns a chart, packed or not, without some of its files. If it needs a copy for that, it writes one to `folder`.
fn without(chart: &Path, files: &[PathBuf], folder: &Path) -> io::Result<PathBuf> {
    let copy = if files.is_empty() {
        chart.to_owned()
    } else if chart.is_dir() {
        dependencies::copy_files(chart, folder);
        folder.to_owned()
    } else {
        extract(chart, folder)?
    };
    let files = files.iter().map(|file| copy.join(file));
    files
        .filter(|it| it.exists())
        .try_for_each(fs::remove_file)?;
    Ok(copy)
}

const NO_HELM: &str = "helm is not on the PATH; install it";

/// Checks that Helm is installed.
pub(crate) fn require_helm() -> Result<(), Reason> {
    on_path("helm")
        .map(drop)
        .ok_or_else(|| Reason::new(Cause::NoProgram, NO_HELM))
}

/// A chart that was rendered without the values of a release.
#[derive(Default)]
pub(crate) struct WithDefaults {
    pub(crate) text: Vec<u8>,
    /// The name of the release that it was rendered for.
    pub(crate) release: String,
    /// The text of the values that it was rendered with, if the defaults are not enough.
    pub(crate) test_values: Option<Vec<u8>>,
}

/// Renders the chart in a folder with its default values.
pub(crate) fn template(
    folder: &Path,
    charts: &Charts,
    api_versions: &[String],
) -> Result<WithDefaults, Reason> {
    let chart = read(&folder.join(FILE));
    if chart["type"] == "library" {
        return Ok(WithDefaults::default());
    }
    let given = folder.display();
    let not = |reason: String| Reason::from(reason).with_command(&format!("helm template {given}"));
    let copy = tempfile::tempdir().map_err(|error| not(format!("it cannot be copied: {error}")))?;
    let source = dependencies::complete(folder, copy.path(), charts).map_err(|missing| {
        let charts = folder.join("charts");
        let text = format!(
            "the dependency {missing} is not in {}; to get it, run `quorate fetch {given}`",
            charts.display()
        );
        Reason::new(Cause::MissingChart, text)
    })?;
    require_helm()?;
    let options = HelmOptions::default().serving(api_versions);
    // Many charts name their objects after the release alone if it has the chart's name.
    let name = chart["name"].as_str().filter(|name| is_release(name));
    let name = name.unwrap_or("release-name");
    let render = |values: Option<&PathBuf>| {
        let more = values.map(|file| arguments(&[&"--values", file]));
        run_helm(&source, name, &options, &more.unwrap_or_default()).map(|text| WithDefaults {
            text,
            release: name.to_owned(),
            test_values: values.and_then(|file| fs::read(file).ok()),
        })
    };
    render(None).or_else(|error| {
        // Some charts need values. Those of the chart's own tests (`ct install`) do.
        let mut files = entries(&source.join("ci"));
        files.retain(|file| file.to_string_lossy().ends_with("-values.yaml"));
        let text = format!(
            "`helm template {given}` fails: {error}; if it needs values, run `helm template {given} --values FILE | quorate check -`"
        );
        let tested = files.iter().find_map(|file| render(Some(file)).ok());
        tested.ok_or_else(|| Reason::helm_fails(&error, text))
    })
}

/// Returns whether Helm accepts the name for a release.
pub(crate) fn is_release(name: &str) -> bool {
    let is_plain = |character: char| character.is_ascii_lowercase() || character.is_ascii_digit();
    let is_label = |label: &str| {
        label.starts_with(is_plain)
            && label.ends_with(is_plain)
            && label.chars().all(|it| is_plain(it) || it == '-')
    };
    name.len() <= 53 && name.split('.').all(is_label)
}

/// Returns whether an installed release lacks the object: it is a hook of `helm test`, of a removal or of a rollback, or
/// a budget that Helm deletes after its hook.
///
/// Source: <https://helm.sh/docs/topics/charts_hooks/#the-available-hooks>.
pub(crate) fn is_never_installed(object: &Value) -> bool {
    let annotations = &object["metadata"]["annotations"];
    let hook = annotations["helm.sh/hook"].as_str();
    let installs =
        |hook: &str| hook.trim().ends_with("-install") || hook.trim().ends_with("-upgrade");
    let is_deleted = object["kind"] == "PodDisruptionBudget"
        && text_of(annotations, "helm.sh/hook-delete-policy").contains("hook-succeeded");
    hook.is_some_and(|hooks| is_deleted || !hooks.split(',').any(installs))
}

/// Returns the path in the chart of the template that a document of the result comes from, by the comment that Helm puts above it.
pub(crate) fn template_path(document: &str) -> Option<&str> {
    let source = document
        .lines()
        .skip_while(|line| !line.starts_with("# Source: "))
        .map_while(|line| line.strip_prefix("# Source: "))
        .last()?;
    // The first folder is the name of the chart.
    Some(source.split_once('/')?.1)
}

/// Returns the place in the template that most likely writes the field: the deepest key of the pointer that it has.
pub(crate) fn find(object: &Value, template: &Arc<Source>, pointer: &str) -> Spot {
    let lines = lines(template.text(), text_of(object, "kind"), name(object));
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
            let item = object.pointer(&pointer[..end]);
            let name = item.and_then(|item| Some(format!("name: {}", item["name"].as_str()?)));
            let mut items = children.filter(|(_, line)| line.is_item());
            let is_named = |(at, _): &(usize, &Line)| {
                name.is_some() && block.get(at + 1).map(|line| line.text) == name.as_deref()
            };
            let named = items.clone().find(is_named);
            named.or_else(|| items.nth(token.parse().ok()?))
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
        block = &rest[..rest.iter().take_while(|other| is_inside(other)).count()];
    }
    let location = found.map_or(Location { line: 1, column: 1 }, |line| Location {
        line: line.number,
        column: line.column,
    });
    Spot::new(template, location)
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
        if text.is_empty() || ["{{", "#", "---"].iter().any(|it| text.starts_with(it)) {
            continue;
        }
        let line = |rest: &str, text: &'a str| Line {
            number,
            column: u32::try_from(whole.len() - rest.len() + 1).unwrap_or(1),
            text,
        };
        while let Some(rest) = text.strip_prefix("- ") {
            document.push(line(text, ""));
            text = rest.trim_start_matches(' ');
        }
        document.push(line(text, text.trim_end()));
    }
    let (kind, name) = (format!("kind: {kind}"), format!("name: {name}"));
    let has = |lines: &[Line], start| lines.iter().any(|line| (line.column, line.text) == start);
    let is_of_kind = |document: &Vec<Line>| has(document, (1, &*kind));
    let is_named = |document: &Vec<Line>| is_of_kind(document) && has(document, (3, &*name));
    let named = documents.iter().position(is_named);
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
    fn hooks_that_no_installation_runs_are_left_out() {
        let hook = |hook: &str| {
            is_never_installed(&json!({ "metadata": { "annotations": { "helm.sh/hook": hook } } }))
        };
        assert!(hook("test") && hook("pre-delete"));
        assert!(!hook("post-install, test-success") && !hook("pre-install"));
    }
}
