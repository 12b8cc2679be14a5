//! Changes objects as a kustomization says, where this file gives exactly the result of kustomize.
//!
//! Each function returns `None` if only kustomize knows the result.

use std::path::Path;

use json_patch::{AddOperation, Patch as JsonPatch, PatchOperation, ReplaceOperation};
use serde_json::{Value, json};
use workload::glob;
use workload::kind::{pod_paths, split_api_version};

use crate::model::json::{is_custom, mapping, name, text_of as text};
use crate::model::unsaved;

/// An object, with all namespaces that it had: patches can name it by each of them.
pub(crate) struct Resource {
    pub(crate) value: Value,
    pub(crate) namespaces: Vec<String>,
}

impl Resource {
    pub(crate) fn new(value: Value) -> Self {
        let mut resource = Self {
            value,
            namespaces: Vec::new(),
        };
        resource.remember_namespace();
        resource
    }

    pub(crate) fn remember_namespace(&mut self) {
        self.namespaces.push(namespace(&self.value).to_owned());
    }

    /// Returns whether a target selects the object.
    fn is_selected(&self, target: &Value) -> Option<bool> {
        let api_version = text(&self.value, "apiVersion");
        let (group, version) = api_version.split_once('/').unwrap_or(("", api_version));
        let metadata = &self.value["metadata"];
        let is_equal = |(key, wanted): (&String, &Value)| {
            let own = match key.as_str() {
                "group" => vec![group],
                "version" => vec![version],
                "kind" => vec![text(&self.value, "kind")],
                "name" => vec![name(&self.value)],
                "namespace" => self.namespaces.iter().map(String::as_str).collect(),
                "labelSelector" => return has(&metadata["labels"], wanted.as_str()?),
                "annotationSelector" => return has(&metadata["annotations"], wanted.as_str()?),
                _ => return None,
            };
            let expression = wanted.as_str()?;
            let found = own
                .into_iter()
                .map(|text| matches(expression, text))
                .collect::<Option<Vec<_>>>()?;
            Some(expression.is_empty() || found.contains(&true))
        };
        let answers: Vec<Option<bool>> = target.as_object()?.iter().map(is_equal).collect();
        if answers.contains(&Some(false)) {
            Some(false)
        } else {
            (!answers.contains(&None)).then_some(true)
        }
    }

    /// Returns whether a patch without a target names the object.
    pub(crate) fn is_named(&self, patch: &Value) -> bool {
        let own = &self.value;
        let is_same = |key: &str| text(own, key) == text(patch, key);
        let namespace = namespace(patch);
        is_same("apiVersion")
            && is_same("kind")
            && name(own) == name(patch)
            && self.namespaces.iter().any(|known| known == namespace)
    }
}

fn namespace(object: &Value) -> &str {
    let own = text(&object["metadata"], "namespace");
    if own.is_empty() { "default" } else { own }
}

fn identity(object: &Value) -> [&str; 3] {
    [text(object, "kind"), namespace(object), name(object)]
}

/// Returns whether a regular expression matches a whole text. `None`: it is not one of the simple ones that people write.
fn matches(expression: &str, text: &str) -> Option<bool> {
    let expression = expression.trim_start_matches('^').trim_end_matches('$');
    let is_simple = expression
        .chars()
        .all(|letter| letter.is_ascii_alphanumeric() || "-.*|".contains(letter))
        && !expression.replace(".*", "").contains('*');
    let pattern = |part: &str| part.replace(".*", "*").replace('.', "?");
    is_simple.then(|| {
        expression
            .split('|')
            .any(|part| glob::matches(&pattern(part), text))
    })
}

/// Returns whether labels fit a selector such as `app=zk,tier!=test`. `None`: it is not one of the simple ones.
fn has(labels: &Value, selector: &str) -> Option<bool> {
    let fits = |part: &str| {
        let mut sides = part.trim().splitn(2, '=');
        let (key, value) = (sides.next()?, sides.next());
        let is_wanted = !key.starts_with('!') && !key.ends_with('!');
        let key = key.trim_matches(['!', ' ']);
        let value = value.map(|value| value.trim_start_matches('=').trim());
        let own = labels[key].as_str();
        let is_found = own.is_some_and(|own| value.is_none_or(|value| own == value));
        let is_plain = |letter: char| letter.is_ascii_alphanumeric() || "-_./".contains(letter);
        key.chars().all(is_plain).then_some(is_wanted == is_found)
    };
    let parts = selector.split(',').map(fits).collect::<Option<Vec<_>>>()?;
    Some(!parts.contains(&false))
}

/// Returns whether the text may have a word such as `yes` or `off` as a value. For kubectl it is a boolean, for kustomize a text.
pub(crate) fn has_words_for_booleans(text: &str) -> bool {
    const WORDS: [&str; 6] = ["y", "yes", "on", "n", "no", "off"];
    text.lines().any(|line| {
        let line = line.split(" #").next().unwrap_or_default();
        let is_flow = line.trim_start().starts_with(['[', '{'])
            || [": [", ": {", "- [", "- {"]
                .iter()
                .any(|start| line.contains(start));
        // Between brackets, one line has several values. In a sentence, they mean nothing.
        let parts: &[char] = if is_flow {
            &[',', '[', ']', '{', '}']
        } else {
            &[]
        };
        line.split(parts).any(|part| {
            let value = part
                .rsplit([' ', '\t'])
                .find(|word| !word.is_empty())
                .unwrap_or_default();
            let before = part.trim_end().trim_end_matches(value).trim_end();
            let is_value = before.ends_with([':', '-']) || before.is_empty() && is_flow;
            is_value && WORDS.iter().any(|word| value.eq_ignore_ascii_case(word))
        })
    })
}

/// One patch: an object to merge, or operations.
enum Change {
    Merge(Value),
    Operations(JsonPatch),
}

/// Returns the objects in a text. `None`: kustomize may refuse it.
pub(crate) fn plain_objects(text: &str) -> Option<Vec<Value>> {
    let parsed = manifest::parse("", text.as_bytes());
    let plain = |it: manifest::Document| it.duplicates.is_empty().then_some(it.value);
    let objects = parsed.documents.into_iter().map(plain);
    parsed.problems.is_empty().then(|| objects.collect())?
}

/// Reads the text of a patch.
fn changes(text: &str) -> Option<Vec<Change>> {
    let is_comment =
        |line: &&str| line.trim().is_empty() || line.starts_with('#') || line.trim_end() == "---";
    let first = text.lines().find(|line| !is_comment(line))?;
    let operations = if first.starts_with('[') {
        serde_json::from_str(text).ok()?
    } else if first.trim_start().starts_with("- ") {
        // Only objects are documents.
        let body: Vec<&str> = text.lines().skip_while(is_comment).collect();
        let objects = plain_objects(&format!("operations:\n{}\n", body.join("\n")))?;
        objects.first()?.get("operations")?.clone()
    } else {
        return Some(
            plain_objects(text)?
                .into_iter()
                .map(Change::Merge)
                .collect(),
        );
    };
    let operations = serde_json::from_value(operations).ok()?;
    Some(vec![Change::Operations(operations)])
}

/// Applies an item of `patches` or `patchesStrategicMerge`. Objects that no rule reads only get it if this is possible.
pub(crate) fn patch(
    folder: &Path,
    patch: &Value,
    objects: &mut [&mut Resource],
    is_read: impl Fn(&Value) -> bool,
) -> Option<()> {
    let inline = patch.as_str().filter(|text| text.contains('\n'));
    let inline = patch["patch"].as_str().or(inline);
    let text = match inline {
        Some(text) => text.to_owned(),
        None => unsaved::read_to_string(folder.join(patch.get("path").unwrap_or(patch).as_str()?))
            .ok()?,
    };
    let changes = changes(&text).filter(|_| !has_words_for_booleans(&text))?;
    // These can make another object of one.
    let mut options = patch["options"].as_object().into_iter().flatten();
    if options.any(|(_, value)| *value != false) {
        return None;
    }
    let target = patch.get("target").filter(|target| !target.is_null());
    if target.is_some() && changes.len() != 1 {
        return None;
    }
    for change in changes {
        let mut is_used = target.is_some();
        for object in objects.iter_mut() {
            let is_selected = match (target, &change) {
                (Some(target), _) => object.is_selected(target),
                (None, Change::Merge(patch)) => Some(object.is_named(patch)),
                (None, Change::Operations(_)) => return None,
            };
            if is_selected == Some(false) || object.value.is_null() {
                continue;
            }
            // Kustomize refuses a patch without a target that fits two objects.
            if is_used && target.is_none() {
                return None;
            }
            is_used = true;
            let mut changed = object.value.clone();
            let result = is_selected.and_then(|_| change.apply(&mut changed));
            // Later patches can name an object by each name that it had.
            if !changed.is_null() && identity(&changed) != identity(&object.value) {
                return None;
            }
            if result.is_some() {
                object.value = changed;
            } else if is_read(&object.value) {
                return None;
            }
        }
        // Kustomize refuses a patch of an object that is not there.
        if let (false, Change::Merge(patch)) = (is_used, &change)
            && is_read(patch)
        {
            return None;
        }
    }
    Some(())
}

impl Change {
    fn apply(&self, object: &mut Value) -> Option<()> {
        match self {
            Self::Operations(operations) => operations
                .0
                .iter()
                .try_for_each(|operation| operate(object, operation)),
            // The caller removes the object.
            Self::Merge(patch) if patch.get("$patch").is_some_and(|order| order == "delete") => {
                *object = Value::Null;
                Some(())
            }
            // Kustomize removes fields that are empty, and keeps those with the word `null`.
            Self::Merge(_) if has_null(object) => None,
            Self::Merge(patch) => {
                let group = split_api_version(text(object, "apiVersion"))?.0;
                // Kustomize knows the lists of built-in kinds only.
                let lists = match (pod_paths(group, text(object, "kind")), is_custom(group)) {
                    (Some(_), _) => Lists::OfPods,
                    (None, true) => Lists::Replaced,
                    (None, false) => Lists::Unknown,
                };
                // These name the object.
                let mut patch = patch.clone();
                patch
                    .as_object_mut()?
                    .retain(|key, _| key != "apiVersion" && key != "kind");
                if let Some(metadata) = patch.get_mut("metadata").and_then(Value::as_object_mut) {
                    // Whether this removes them depends on the way in which the kustomization names the patch.
                    let is_null = |key: &str| metadata.get(key).is_some_and(Value::is_null);
                    if is_null("labels") || is_null("annotations") {
                        return None;
                    }
                    metadata.retain(|key, _| key != "name" && key != "namespace");
                }
                merge(object, &patch, lists)
            }
        }
    }
}

/// Returns whether a field is null, outside of lists.
fn has_null(value: &Value) -> bool {
    value.is_null()
        || value
            .as_object()
            .is_some_and(|fields| fields.values().any(has_null))
}

/// Applies one operation of a JSON patch. In kustomize, `replace` also adds a field to a map.
fn operate(object: &mut Value, operation: &PatchOperation) -> Option<()> {
    let mut operation = operation.clone();
    if let PatchOperation::Replace(ReplaceOperation { path, value }) = &operation
        && let Some(parent) = path.parent()
        && object
            .pointer(parent.as_str())
            .is_some_and(Value::is_object)
    {
        operation = PatchOperation::Add(AddOperation {
            path: path.clone(),
            value: value.clone(),
        });
    }
    json_patch::patch(object, &[operation]).ok()
}

/// The treatment of lists in a patch.
#[derive(Clone, Copy)]
enum Lists {
    OfPods,
    Replaced,
    Unknown,
}

/// Merges a patch into a value.
///
/// Source: `yaml/merge2/merge2.go` and `yaml/walk` in kyaml.
fn merge(value: &mut Value, patch: &Value, lists: Lists) -> Option<()> {
    let (Value::Object(fields), Value::Object(patch)) = (value, patch) else {
        return None;
    };
    for (key, new) in patch {
        // These give orders, such as `$patch`.
        if key.starts_with('$') {
            return None;
        }
        match (fields.get_mut(key), new) {
            (_, Value::Null) => drop(fields.remove(key)),
            (Some(old @ Value::Object(_)), Value::Object(_)) => merge(old, new, lists)?,
            (Some(Value::Array(old)), Value::Array(new)) => merge_list(key, old, new, lists)?,
            (None | Some(Value::Null), Value::Object(_)) => {
                let mut own = json!({});
                merge(&mut own, new, lists)?;
                fields.insert(key.clone(), own);
            }
            (Some(Value::Object(_) | Value::Array(_)), _)
            | (Some(_), Value::Object(_) | Value::Array(_)) => {
                return None;
            }
            _ => drop(fields.insert(key.clone(), new.clone())),
        }
    }
    Some(())
}

fn merge_list(name: &str, old: &mut Vec<Value>, new: &[Value], lists: Lists) -> Option<()> {
    let keys: &[&str] = match (lists, name) {
        (Lists::Unknown, _) | (Lists::OfPods, "finalizers" | "ownerReferences") => return None,
        (
            Lists::OfPods,
            "containers"
            | "initContainers"
            | "ephemeralContainers"
            | "volumes"
            | "env"
            | "imagePullSecrets",
        ) => &["name"],
        (Lists::OfPods, "volumeMounts") => &["mountPath"],
        (Lists::OfPods, "volumeDevices") => &["devicePath"],
        (Lists::OfPods, "hostAliases") => &["ip"],
        (Lists::OfPods, "topologySpreadConstraints") => &["topologyKey", "whenUnsatisfiable"],
        (Lists::OfPods, "ports") => &["containerPort", "protocol"],
        _ => &[],
    };
    if keys.is_empty() {
        *old = new.to_vec();
        return Some(());
    }
    // Kustomize loses fields if only one of two ports of the same number has a protocol.
    let has_protocol = |port: &Value| port.get("protocol").is_some();
    let loses = |one: &Value, other: &Value| {
        one.get("containerPort") == other.get("containerPort")
            && has_protocol(one) != has_protocol(other)
    };
    if name == "ports" && new.iter().any(|one| old.iter().any(|it| loses(one, it))) {
        return None;
    }
    let part = |item: &Value, key: &str| {
        item.get(key)
            .cloned()
            .or_else(|| (key == "protocol").then_some(Value::Null))
    };
    let identity = |item: &Value| {
        keys.iter()
            .map(|key| part(item, key))
            .collect::<Option<Vec<Value>>>()
    };
    let mut rest: Vec<(Vec<Value>, Value)> = Vec::new();
    for item in old.iter() {
        let identity = identity(item).filter(|own| rest.iter().all(|(other, _)| other != own))?;
        rest.push((identity, item.clone()));
    }
    // Items of the patch come first.
    let mut merged = Vec::new();
    for item in new {
        let identity = identity(item)?;
        let position = rest.iter().position(|(other, _)| *other == identity);
        let mut own = position.map_or_else(|| json!({}), |position| rest.remove(position).1);
        merge(&mut own, item, lists)?;
        merged.push(own);
    }
    merged.extend(rest.into_iter().map(|(_, item)| item));
    *old = merged;
    Some(())
}

/// Sets the number of replicas of the workloads that an item of `replicas` names.
pub(crate) fn replicas<'a>(
    item: &Value,
    objects: impl Iterator<Item = &'a mut Value>,
) -> Option<()> {
    const KINDS: [&str; 4] = [
        "Deployment",
        "ReplicationController",
        "ReplicaSet",
        "StatefulSet",
    ];
    let mut is_used = false;
    for object in objects.filter(|object| name(object) == text(item, "name")) {
        if KINDS.contains(&text(object, "kind")) {
            object["spec"]
                .as_object_mut()?
                .insert("replicas".to_owned(), item.get("count")?.clone());
            is_used = true;
        }
    }
    is_used.then_some(())
}

/// Changes the images that an item of `images` names.
///
/// Source: `api/filters/imagetag`.
pub(crate) fn image(item: &Value, value: &mut Value) -> Option<()> {
    if item.get("tagSuffix").is_some() {
        return None;
    }
    match value {
        Value::Array(items) => items.iter_mut().try_for_each(|inner| image(item, inner)),
        Value::Object(fields) => fields.iter_mut().try_for_each(|(key, value)| {
            image(item, value)?;
            if key != "containers" && key != "initContainers" {
                return Some(());
            }
            let containers = value.as_array_mut().into_iter().flatten();
            for image in containers.filter_map(|container| container.get_mut("image")) {
                *image = renamed(item, image.as_str()?)?.into();
            }
            Some(())
        }),
        _ => Some(()),
    }
}

fn renamed(item: &Value, image: &str) -> Option<String> {
    let (name, digest) = image
        .split_once('@')
        .map_or((image, None), |(name, digest)| (name, Some(digest)));
    let (name, tag) = match name.rsplit_once(':') {
        Some((name, tag)) if !tag.contains('/') => (name, Some(tag)),
        _ => (name, None),
    };
    // For kustomize, the name is a regular expression, and it can have a tag.
    let wanted = text(item, "name");
    if name != wanted {
        let is_plain = |letter: char| letter.is_ascii_alphanumeric() || "-_./:@".contains(letter);
        let may_match = !wanted.chars().all(is_plain)
            || [name, image.split('@').next()?, image]
                .iter()
                .any(|own| glob::matches(&wanted.replace('.', "?"), own));
        return (!may_match).then(|| image.to_owned());
    }
    let given = |key: &str| match item.get(key) {
        None | Some(Value::Null) => Some(None),
        Some(Value::String(text)) => Some(Some(text.as_str()).filter(|text| !text.is_empty())),
        // Kustomize reads `1.10` as a text.
        Some(_) => None,
    };
    let name = given("newName")?.unwrap_or(name);
    let (tag, digest) = match (given("newTag")?, given("digest")?) {
        (None, None) => (tag, digest),
        new => new,
    };
    let part = |sign: &str, text: Option<&str>| {
        text.map_or_else(String::new, |text| format!("{sign}{text}"))
    };
    Some(format!("{name}{}{}", part(":", tag), part("@", digest)))
}

/// Adds annotations to an object and to its pods.
pub(crate) fn annotate(annotations: &Value, object: &mut Value) -> Option<()> {
    add(object, "annotations", annotations, true)
}

/// Adds the labels of an item of `labels` to an object. `None`: they change selectors, too.
pub(crate) fn label(item: &Value, object: &mut Value) -> Option<()> {
    let is_known = |(key, value): (&String, &Value)| match key.as_str() {
        "pairs" | "includeTemplates" => true,
        "includeSelectors" => *value == false,
        _ => false,
    };
    if !item.as_object()?.iter().all(is_known) {
        return None;
    }
    let includes_templates = item.get("includeTemplates") == Some(&Value::Bool(true));
    if includes_templates && object["spec"].get("volumeClaimTemplates").is_some() {
        return None;
    }
    add(object, "labels", item.get("pairs")?, includes_templates)
}

/// Adds fields to the metadata of an object and, if wanted, to that of its pods.
fn add(object: &mut Value, key: &str, more: &Value, includes_templates: bool) -> Option<()> {
    let group = split_api_version(text(object, "apiVersion"))?.0;
    let pod = pod_paths(group, text(object, "kind"))
        .filter(|_| includes_templates)
        .map(|paths| paths.metadata);
    for path in std::iter::once("metadata").chain(pod) {
        mapping(object, path.split('.').chain([key]))?.extend(more.as_object()?.clone());
    }
    Some(())
}
