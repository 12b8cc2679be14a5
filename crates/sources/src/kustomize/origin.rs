//! Finds the line of the resource or patch that sets a field of a built kustomization.

use std::collections::HashMap;
use std::fs;
use std::path::{Path, PathBuf};
use std::sync::Arc;

use manifest::{Document, Location, Source};
use serde_json::{Value, json};

use crate::kustomize::file::{Kustomization, ORIGIN, documents, shown};
use crate::kustomize::inflate::Inflated;
use crate::model::inflated::InflatedChart;
use crate::model::json::{first, list, name, take_annotation};
use crate::model::object::{Object, Written};
use crate::model::paths::absolute;
use crate::model::place::Place;
use crate::model::unsaved;
use crate::read::rendered::{RenderedFrom, Spot};

/// The files that a kustomization was built from.
pub(crate) struct BuiltFrom {
    given: PathBuf,
    /// The name of the kustomization's folder in reports.
    folder: String,
    /// The folder to which the annotations are relative.
    around: PathBuf,
    /// The last applied one first.
    patches: Vec<Patch>,
    /// The resources, by file.
    resources: HashMap<PathBuf, Vec<Arc<Document>>>,
    /// The rendered charts, each with the document that stands for its objects in `resources`.
    charts: Vec<(InflatedChart, Arc<Document>)>,
    /// Whether parts of the kustomization are missing.
    pub(crate) is_partial: bool,
    /// The ways in which the rendered charts may differ from the wanted ones.
    other_charts: Vec<String>,
}

impl BuiltFrom {
    pub(crate) fn new(
        given: &Path,
        folder: &Path,
        around: PathBuf,
        layers: &[Kustomization],
    ) -> Self {
        let patches = layers.iter().flat_map(|layer| patches(layer, given));
        Self {
            given: given.to_owned(),
            folder: shown(folder, given),
            around,
            patches: patches.collect(),
            resources: HashMap::new(),
            charts: Vec::new(),
            is_partial: false,
            other_charts: Vec::new(),
        }
    }

    /// Adds rendered charts. A person edits the kustomization that names them.
    pub(crate) fn with_charts(mut self, inflated: Inflated) -> Self {
        for (rendered, chart) in inflated.rendered {
            let file = &chart.kustomization;
            let all = shared_documents(file, &self.given);
            self.charts
                .extend(all.first().map(|first| (chart, Arc::clone(first))));
            self.resources.insert(rendered, all);
        }
        self.other_charts = inflated.others;
        self
    }

    /// Removes the annotations of kustomize from an object, and returns the resource that it comes from.
    fn take_resource(&mut self, object: &mut Value) -> Option<Arc<Document>> {
        let origin = first(take_annotation(object, ORIGIN)?.as_str()?);
        // Generated objects only have the file of the generator.
        let path = origin
            .get("path")
            .or(origin.get("configuredIn"))?
            .as_str()?;
        // The folder `around` is gone.
        let known = self.resources.entry(absolute(&self.around.join(path)));
        let documents = known.or_insert_with_key(|file| shared_documents(file, &self.given));
        let same = |document: &&Arc<Document>| document.value.get("kind") == object.get("kind");
        let (name, found) = (name(object), || documents.iter().filter(same));
        // Prefixes and suffixes may have changed the name.
        let found = found()
            .find(|document| self::name(&document.value) == name)
            .or_else(|| {
                found()
                    .filter(|document| name.contains(self::name(&document.value)))
                    .max_by_key(|document| self::name(&document.value).len())
            })
            .or_else(|| documents.first());
        found.cloned()
    }

    /// Returns the place that sets the field of an object: in the last patch that does, or else in its resource.
    fn find(&self, object: &Value, resource: Option<&Document>, pointer: &str) -> Option<Spot> {
        let mut best = resource.map(|resource| {
            // It is the kustomization, if a chart has rendered the object.
            let is_set = |field: &&str| resource.value.pointer(field).is_some();
            let followed = follow(object, &resource.value, pointer);
            let (depth, field) = match ["/helmCharts", "/generators"].into_iter().find(is_set) {
                Some(field) => (0, field),
                None => (followed.depth, &*followed.pointer),
            };
            (
                depth,
                Spot::new(resource.place().source(), resource.locate(field)),
            )
        });
        let names = [
            name(object),
            resource.map_or("", |resource| name(&resource.value)),
        ];
        let depth = |best: &Option<(usize, Spot)>| best.as_ref().map(|(depth, _)| *depth);
        let mut is_patched = false;
        // Patches repeat these fields to name their object.
        let identity = [
            "/apiVersion",
            "/kind",
            "/metadata/name",
            "/metadata/namespace",
        ];
        let is_identity = identity.contains(&pointer);
        for patch in self.patches.iter().filter(|_| !is_identity) {
            let Some((found, is_whole, spot)) = patch.find(object, &names, pointer) else {
                continue;
            };
            if Some(found) > depth(&best) || Some(found) == depth(&best) && is_whole && !is_patched
            {
                is_patched = true;
                best = Some((found, spot));
            }
        }
        best.map(|(_, spot)| spot)
    }
}

impl RenderedFrom for BuiltFrom {
    type File = Option<Arc<Document>>;

    const IS_CHART: bool = false;

    fn take_file(&mut self, object: &mut Value, _: &str) -> Option<Self::File> {
        Some(self.take_resource(object))
    }

    fn place(&self, object: &Object, resource: &Self::File, pointer: &str) -> Option<Place> {
        let spot = self.find(&object.value(), resource.as_deref(), pointer)?;
        let mut place = spot.place(object.input);
        // Other kustomizations may use the same file.
        if !Path::new(&*place.file).starts_with(&self.folder) {
            place.kustomizations.push(Arc::from(self.folder.as_str()));
        }
        Some(place)
    }

    fn layers(&self, object: &Object, resource: &Self::File) -> Vec<Written> {
        let is_kind = |document: &&Document| document.value["kind"] == object.identity.kind;
        // For a rendered chart or a generator, it is the kustomization.
        let Some(resource) = resource.as_deref().filter(is_kind) else {
            return Vec::new();
        };

        // A patch with a target may be for other objects, too, so only those that name the object count.
        let names = [
            name(&resource.value),
            object.identity.name.as_deref().unwrap_or_default(),
        ];
        let is_own = |name: &str| names.contains(&name);
        let in_files = self.patches.iter().rev().filter(|patch| {
            patch.inside.is_none()
                && (patch.target.is_null() || patch.target["name"].as_str().is_some_and(is_own))
        });
        let patches = in_files
            .flat_map(|patch| &patch.objects)
            .filter(is_kind)
            .filter(|patch| is_own(name(&patch.value)));

        let layer = |document: &Document| Written {
            file: document.source_name().into(),
            index: document.place().index(),
            value: document.value.clone(),
        };
        [resource].into_iter().chain(patches).map(layer).collect()
    }

    fn inflated_by(&self, resource: &Self::File) -> Option<(&InflatedChart, &Document)> {
        let resource = resource.as_ref()?;
        let mut charts = self.charts.iter();
        let (chart, document) = charts.find(|(_, document)| Arc::ptr_eq(document, resource))?;
        Some((chart, document))
    }

    fn is_partial(&self) -> bool {
        self.is_partial
    }

    fn remarks(&self) -> Vec<String> {
        let advice = format!("to get it, run `quorate fetch {}`", self.given.display());
        let charts = self.other_charts.iter();
        charts.map(|doubt| format!("{doubt}; {advice}")).collect()
    }
}

fn shared_documents(file: &Path, given: &Path) -> Vec<Arc<Document>> {
    let documents = documents(file, &shown(file, given));
    documents.into_iter().map(Arc::new).collect()
}

/// A change that a kustomization makes to resources.
struct Patch {
    /// The kind and the name of the objects that it changes, as far as they are given.
    target: Value,
    /// Its text.
    text: Arc<Source>,
    /// The objects in it; none in a JSON patch.
    objects: Vec<Document>,
    /// The kustomization that holds the text, and the line and column of the field.
    inside: Option<(Arc<Source>, Location)>,
}

/// Returns the patches of a kustomization, the last applied one first.
fn patches(layer: &Kustomization, given: &Path) -> Vec<Patch> {
    let (Some(document), Ok(text)) = (&layer.document, unsaved::read_to_string(&layer.file)) else {
        return Vec::new();
    };
    let file = shown(&layer.file, given);
    let source = Arc::new(Source::new(&file, text.into()));
    let mut patches = Vec::new();
    let mut add = |target: Value, field: String, path: Option<&str>, text: Option<&str>| {
        let own = path.and_then(|path| {
            let path = fs::canonicalize(layer.file.parent()?.join(path)).ok()?;
            Some((shown(&path, given), unsaved::read_to_string(path).ok()?))
        });
        let inside = own
            .is_none()
            .then(|| (Arc::clone(&source), document.locate(&field)));
        let Some((name, text)) = own.or_else(|| Some((file.clone(), text?.to_owned()))) else {
            return;
        };
        let objects = manifest::parse(&name, text.as_bytes()).documents;
        patches.push(Patch {
            target,
            text: Arc::new(Source::new(&name, text.into())),
            objects,
            inside,
        });
    };
    let items = |field: &str| list(&document.value, field).iter().enumerate();
    for (index, text) in items("/patchesStrategicMerge") {
        let field = format!("/patchesStrategicMerge/{index}");
        add(Value::Null, field, text.as_str(), text.as_str());
    }
    for key in ["/patches", "/patchesJson6902"] {
        for (index, patch) in items(key) {
            let (path, text) = (patch["path"].as_str(), patch["patch"].as_str());
            let field = format!("{key}/{index}/patch");
            add(patch["target"].clone(), field, path, text);
        }
    }
    for (index, replicas) in items("/replicas") {
        // As a patch, so that it is found in the same way.
        let patch = json!({ "metadata": { "name": replicas.get("name") }, "spec": { "replicas": replicas.get("count") } });
        let field = format!("/replicas/{index}");
        add(replicas.clone(), field, None, Some(&patch.to_string()));
    }
    patches.reverse();
    patches
}

impl Patch {
    /// Returns how many steps of the pointer the patch has, whether it sets the whole field, and its place.
    fn find(&self, object: &Value, names: &[&str], pointer: &str) -> Option<(usize, bool, Spot)> {
        let is_for = |patched: &Value, metadata: &Value| {
            let is_kind = |kind: &str| object["kind"] == kind;
            // A target may have a regular expression; the value decides then.
            let is_named =
                |name: &str| names.contains(&name) || name.contains(['*', '.', '|', '[', '(']);
            patched["kind"].as_str().is_none_or(is_kind)
                && metadata["name"].as_str().is_none_or(is_named)
        };
        if !is_for(&self.target, &self.target) {
            return None;
        }
        if self.objects.is_empty() {
            let (depth, location) = operation(self.text.text(), pointer)?;
            let is_whole = depth == pointer.matches('/').count();
            return Some((depth, is_whole, self.spot(location)));
        }
        self.objects.iter().find_map(|patch| {
            if self.target.is_null() && !is_for(&patch.value, &patch.value["metadata"]) {
                return None;
            }
            let followed = follow(object, &patch.value, pointer);
            let is_whole = followed.depth == pointer.matches('/').count();
            let is_equal = object.pointer(pointer) == Some(followed.value);
            // A later patch may have replaced the value.
            if is_whole && !is_equal && !followed.value.is_object() && !followed.value.is_array() {
                return None;
            }
            let spot = self.spot(patch.locate(&followed.pointer));
            Some((followed.depth, is_whole && is_equal, spot))
        })
    }

    /// Returns the place in the file that a person edits.
    fn spot(&self, own: Location) -> Spot {
        let Some((source, field)) = &self.inside else {
            return Spot::new(&self.text, own);
        };
        let indent = |text: &str| text.len() - text.trim_start_matches(' ').len();
        let inner = self.text.line(own.line).unwrap_or_default();
        // The text of a block (`patch: |-`) begins in the line below its key. An item of a list is located at the text itself.
        let location = [field.line + own.line, field.line + own.line - 1]
            .into_iter()
            .find_map(|line| {
                let outer = source
                    .line(line)
                    .filter(|outer| outer.trim() == inner.trim())?;
                let deeper = indent(outer).saturating_sub(indent(inner));
                Some(Location {
                    line,
                    column: own.column + u32::try_from(deeper).ok()?,
                })
            });
        Spot::new(source, location.unwrap_or(*field))
    }
}

/// Returns the place of the operation of a JSON patch that sets the field or one above it, and the depth of that field.
pub(crate) fn operation(patch: &str, pointer: &str) -> Option<(usize, Location)> {
    let lines = (1..).zip(patch.lines());
    let paths = lines.flat_map(|(line, text)| {
        let words =
            text.split(|character: char| character.is_whitespace() || "\"',{}".contains(character));
        words
            .filter(|word| word.starts_with('/'))
            .map(move |word| (line, text, word))
    });
    let above = |path: &str| {
        pointer
            .strip_prefix(path)
            .is_some_and(|rest| rest.is_empty() || rest.starts_with('/'))
    };
    let (line, text, path) = paths
        .filter(|(.., path)| above(path))
        .max_by_key(|(.., path)| path.len())?;
    let column = u32::try_from(text.len() - text.trim_start_matches([' ', '-']).len() + 1).ok()?;
    Some((path.matches('/').count(), Location { line, column }))
}

/// A field of a source that belongs to a field of the result.
pub(crate) struct Followed<'a> {
    /// The pointer to it; shorter than that of the result if the source does not have the field.
    pub(crate) pointer: String,
    pub(crate) depth: usize,
    pub(crate) value: &'a Value,
}

/// Follows a pointer into the result of a build through one of its sources. Items of lists can have other positions there.
pub(crate) fn follow<'a>(result: &Value, source: &'a Value, pointer: &str) -> Followed<'a> {
    let mut followed = Followed {
        pointer: String::new(),
        depth: 0,
        value: source,
    };
    let mut end = 0;
    for token in pointer.split('/').skip(1) {
        end += token.len() + 1;
        let result = result.pointer(&pointer[..end]);
        let token = match followed.value.as_array() {
            Some(items) => position(items, result)
                .map_or_else(|| token.to_owned(), |position| position.to_string()),
            None => token.to_owned(),
        };
        let Some(value) = followed.value.pointer(&format!("/{token}")) else {
            break;
        };
        followed.value = value;
        followed.depth += 1;
        followed.pointer = format!("{}/{token}", followed.pointer);
    }
    followed
}

/// Returns the position of the item with the same name, or of the equal one. `None`: nothing tells them apart.
fn position(items: &[Value], item: Option<&Value>) -> Option<usize> {
    let item = item?;
    let Some(name) = item.get("name") else {
        return items.iter().position(|other| other == item);
    };
    let named = items
        .iter()
        .position(|other| other.get("name") == Some(name));
    // Behind the end, so that the search ends here.
    named.or(Some(items.len()))
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::kustomize::file::layers;
    use crate::tests::Directory;

    const RESOURCE: &str = "apiVersion: apps/v1
kind: StatefulSet
metadata: { name: zk }
spec:
  replicas: 3
  template:
    spec:
      containers:
      - name: zk
        image: zookeeper:3.9
";

    /// An object as kustomize writes it, with a container that a patch has put in front.
    const BUILT: &str = "apiVersion: apps/v1
kind: StatefulSet
metadata:
  annotations:
    config.kubernetes.io/origin: |
      path: ../base/zk.yaml
  name: prod-zk
spec:
  replicas: 5
  template:
    spec:
      containers:
      - name: sidecar
        image: sidecar:1
      - name: zk
        image: zookeeper:3.9
";

    /// Returns `file:line:column` of fields in [`BUILT`], for an overlay of these files.
    fn places<const N: usize>(overlay: &[(&str, &str)], pointers: [&str; N]) -> [String; N] {
        let files = [
            ("base/kustomization.yaml", "resources: [zk.yaml]"),
            ("base/zk.yaml", RESOURCE),
        ];
        let folder = Directory::new(&[&files, overlay].concat());
        let (prod, around) = (folder.root.join("prod"), folder.root.join("around"));
        let mut sources = BuiltFrom::new(&prod, &prod, around, &layers(&prod));
        let mut object = first(BUILT);
        let resource = sources.take_resource(&mut object).unwrap();
        // The annotations are gone.
        assert_eq!(object["metadata"], json!({ "name": "prod-zk" }));
        pointers.map(|pointer| {
            let spot = sources.find(&object, Some(&resource), pointer).unwrap();
            let Location { line, column } = spot.location;
            format!("{}:{line}:{column}", folder.name(spot.source.name()))
        })
    }

    #[test]
    fn a_field_is_found_in_the_patch_that_sets_it_or_else_in_the_resource() {
        let patch = "kind: StatefulSet
metadata: { name: zk }
spec:
  replicas: 5
  template: { spec: { containers: [{ name: sidecar, image: 'sidecar:1' }] } }
";
        let overlay = [
            (
                "prod/kustomization.yaml",
                "namePrefix: prod-\nresources: [../base]\npatches: [{ path: more.yaml }]",
            ),
            ("prod/more.yaml", patch),
        ];
        let pointers = [
            "/spec/replicas",
            "/spec/template/spec/containers/0/image",
            "/spec/template/spec/containers/1/image",
            "/spec/podManagementPolicy",
            "/metadata/name",
            "",
        ];
        let expected = [
            "prod/more.yaml:4:3",
            "prod/more.yaml:5:53",
            "base/zk.yaml:10:9",
            "base/zk.yaml:4:1",
            "base/zk.yaml:3:13",
            "base/zk.yaml:1:1",
        ];
        assert_eq!(places(&overlay, pointers), expected);
    }

    #[test]
    fn every_form_of_a_patch_is_read() {
        let place = |kustomization: &str| {
            let list = "- op: replace\n  path: /spec/replicas\n  value: 5\n";
            let overlay = [
                ("prod/kustomization.yaml", kustomization),
                ("prod/list.yaml", list),
            ];
            places(&overlay, ["/spec/replicas"]).concat()
        };
        let target = "target: { kind: StatefulSet, name: zk }";
        let in_file = format!("resources: [../base]\npatches:\n- path: list.yaml\n  {target}\n");
        assert_eq!(place(&in_file), "prod/list.yaml:2:3");
        let inline = "resources: [../base]\npatches:\n- patch: |-\n    - op: replace\n      path: /spec/replicas\n      value: 5\n";
        assert_eq!(
            place(&format!("{inline}  {target}\n")),
            "prod/kustomization.yaml:5:7"
        );
        let merged = "patchesStrategicMerge:\n- |-\n  kind: StatefulSet\n  metadata: { name: zk }\n  spec: { replicas: 5 }\n";
        assert_eq!(
            place(&format!("resources: [../base]\n{merged}")),
            "prod/kustomization.yaml:6:11"
        );
        let replicas = "resources: [../base]\nreplicas:\n- { name: zk, count: 5 }\n";
        assert_eq!(place(replicas), "prod/kustomization.yaml:3:3");
        // A patch of another object, and one whose value is not that of the result.
        let other = "target: { kind: StatefulSet, name: pzoo }";
        assert_eq!(place(&format!("{inline}  {other}\n")), "base/zk.yaml:5:3");
        assert_eq!(place(&replicas.replace('5', "7")), "base/zk.yaml:5:3");
    }
}
