//! The objects that operators create from the custom resources of the inputs.
//!
//! They join the cluster, so that the policies judge them together with all other objects. `judge/translate.rs` turns a finding about one of them
//! into one about its custom resource. The report mentions them nowhere else.

use std::collections::{BTreeMap, BTreeSet, HashMap, HashSet};
use std::sync::Arc;

use cluster::DEFAULT_NAMESPACE;
use operators::codes::{CACHE_WITHOUT_ROOM, HEAP_WITHOUT_ROOM, MALFORMED, START_DEADLOCK};
use operators::{Created, Neighbours};
use policy::cluster::Listed;
use policy::request::Kind;
use policy::{Finding, Judge, LookupError, ObjectRef, Request, Response};
use serde_json::Value;
use sources::Object;
use workload::complete::complete_in_place;
use workload::kind::split_api_version;
use workload::selector::Answer;
use workload::{FieldError, Node, Path};

use crate::deployment::environment::has_operator;
use crate::deployment::selectors::{self, is_budget, namespace};
use crate::model::diagnostic::CHECKER;

/// The policies that judge what operators create. Operators decide the rest of the pods themselves.
const POLICIES: [&str; 4] = [
    "anti-affinity",
    "disruption-budget",
    "odd-replicas",
    "persistent-data",
];

/// The policies of which only some findings count, because a custom resource sets only the order of starts and the memory.
const IN_PART: [(&str, &[&str]); 2] = [
    ("probes", &[START_DEADLOCK]),
    ("resource-limits", &[HEAP_WITHOUT_ROOM, CACHE_WITHOUT_ROOM]),
];

/// The policies of the checker, with their names.
pub(crate) type Policies = [(&'static str, Box<dyn Judge>)];

/// The objects that operators create. In the cluster, they follow those of the inputs.
#[derive(Default)]
pub(crate) struct CreatedObjects {
    /// The number of objects in the inputs.
    first: usize,
    /// Each with the position of its custom resource.
    created: Vec<(usize, Created)>,
    /// The positions of objects in the inputs that operators have created: the output of `kubectl get` has them.
    existing: HashSet<usize>,
    /// The positions in `created` of the objects that the inputs have, too.
    exported: HashSet<usize>,
    /// By the position of a created StatefulSet: those of the workloads in the inputs that have its pods under other names.
    renamed: HashMap<usize, Vec<usize>>,
    /// The positions of the budgets that may select created pods, by a label that no model knows.
    undecided: HashSet<usize>,
    /// The positions of custom resources that cannot be read, each with the field.
    pub(crate) unreadable: Vec<(usize, FieldError)>,
}

/// Adds the objects that operators create to those of the inputs.
///
/// If `policies` cannot read an object, nothing of its custom resource is added: only the operator knows what it makes of the field.
pub(crate) fn add(
    objects: &mut Vec<Arc<Object>>,
    values: &mut Vec<Arc<Value>>,
    configurations: &[Arc<Value>],
    policies: &Policies,
) -> CreatedObjects {
    let mut all = CreatedObjects {
        first: objects.len(),
        ..CreatedObjects::default()
    };
    let resources = custom_resources(objects, values, configurations);
    if resources.is_empty() {
        return all;
    }
    let builtin = objects
        .iter()
        .enumerate()
        .filter(|(_, object)| ["apps", "policy"].contains(&object.group()));
    let builtin: HashMap<_, _> = builtin
        .map(|(position, object)| (key(object), position))
        .collect();
    let owned = owned_workloads(objects, values);
    let (mut added, mut modelled) = (Vec::new(), HashSet::new());
    for (position, object) in objects
        .iter()
        .enumerate()
        .filter(|(_, object)| has_operator(object))
    {
        let created = operators::create(&values[position], &resources[namespace(object)]);
        let created = created.and_then(|created| readable(created, &values[position], policies));
        let created = created.unwrap_or_else(|malformed| {
            all.unreadable.push((position, malformed));
            Vec::new()
        });
        let is_taken = |created: &Created| {
            let new = object_of(&created.object, object);
            let existing = builtin
                .get(&key(&new))
                .filter(|_| new.identity.kind == "StatefulSet");
            existing.is_some_and(|existing| !is_export(&values[*existing], created, object))
        };
        if created.iter().any(is_taken)
            && let Ok(name) = Node::root(&values[position]).dig("metadata.name")
        {
            // Examples show a system with an operator beside the same one without.
            let problem =
                "a StatefulSet in the manifests has the name of the one that the operator creates";
            all.unreadable
                .push((position, FieldError::new(&name, problem)));
            continue;
        }
        if created.iter().any(Created::is_set) {
            modelled.insert((namespace(object), object.identity.spoken()));
        }
        for created in created {
            let new = object_of(&created.object, object);
            if let Some(existing) = builtin.get(&key(&new)) {
                let value = &values[*existing];
                let owner = operators::owner_of_budget(value);
                if !is_export(value, &created, object) && owner != Some(object.identity.spoken()) {
                    // The user wrote an object of this name, and the operator does not replace it.
                    continue;
                }
                all.existing.insert(*existing);
                all.exported.insert(all.created.len());
            }
            let renamed = renamed(&created, object, &owned);
            if !renamed.is_empty() {
                all.existing.extend(&renamed);
                all.exported.insert(all.created.len());
                all.renamed.insert(all.first + all.created.len(), renamed);
            }
            added.push(Arc::new(new));
            all.created.push((position, created));
        }
    }

    for (position, budget) in objects.iter().enumerate().filter(|(_, it)| is_budget(it)) {
        let owner = operators::owner_of_budget(&values[position]);
        let is_modelled = owner.is_some_and(|owner| modelled.contains(&(namespace(budget), owner)));
        if is_modelled && all.existing.insert(position) {
            // The budgets of the model stand for all that the operator has. No policy looks up an object of this group.
            Arc::make_mut(&mut values[position])["apiVersion"] = "replaced.quorate.dev/v1".into();
        }
    }

    all.undecided = selectors::decide(objects, values, &mut all.created);
    for (object, (_, created)) in added.into_iter().zip(&mut all.created) {
        complete_in_place(object.group(), &object.identity.kind, &mut created.object);
        values.push(Arc::new(created.object.clone()));
        objects.push(object);
    }
    all
}

/// Returns the created objects if the policies can read all of them. The error names the field of the custom resource.
fn readable(
    created: Vec<Created>,
    resource: &Value,
    policies: &Policies,
) -> Result<Vec<Created>, FieldError> {
    let resource = Node::root(resource);
    for object in &created {
        let text = |field| {
            object
                .object
                .get(field)
                .and_then(Value::as_str)
                .unwrap_or_default()
        };
        let (group, version) = split_api_version(text("apiVersion")).unwrap_or_default();
        let kind = Kind {
            group,
            version,
            kind: text("kind"),
        };
        let mut request = Request::create(kind, Some(DEFAULT_NAMESPACE), CHECKER, &object.object);
        request.is_offline = true;
        let resources = Path::fields("spec.template.spec.containers")
            .index(0)
            .field("resources");
        let mut findings = policies.iter().flat_map(|(name, policy)| {
            let is_whole = POLICIES.contains(name);
            let is_asked = is_whole || *name == "resource-limits";
            let findings = is_asked.then(|| policy.evaluate(&request, &Alone).findings);
            let findings = findings.into_iter().flatten();
            findings.filter(move |finding| is_whole || finding.path.is_within(resources))
        });
        // The annotations of Quorate are the user's own.
        let is_found = |finding: &Finding| {
            finding.code == MALFORMED
                && !finding.path.is_within(Path::fields("metadata.annotations"))
        };
        if let Some(finding) = findings.find(is_found) {
            let source = object
                .source(finding.path)
                .and_then(|path| resource.follow(path).ok());
            // The operator names everything else after the custom resource.
            let named = || resource.dig("metadata.name");
            let source = source.filter(Node::is_present).map_or_else(named, Ok)?;
            return Err(FieldError::new(&source, &finding.reason));
        }
    }
    Ok(created)
}

/// A cluster without other objects.
struct Alone;

impl policy::Cluster for Alone {
    fn list(&self, _: &'static Listed) -> Result<Vec<Arc<Value>>, LookupError> {
        Ok(Vec::new())
    }

    fn get(&self, _: &str, _: &str, _: &str) -> Result<Option<Arc<Value>>, LookupError> {
        Ok(None)
    }
}

/// Returns the custom resources of each namespace that operators create objects from, and the configurations of operators. Of several
/// definitions, the last one counts.
fn custom_resources<'a>(
    objects: &'a [Arc<Object>],
    values: &'a [Arc<Value>],
    configurations: &'a [Arc<Value>],
) -> HashMap<&'a str, Neighbours<'a>> {
    let mut by_name = BTreeMap::new();
    for (object, value) in objects
        .iter()
        .zip(values)
        .filter(|(object, _)| has_operator(object))
    {
        by_name.insert((namespace(object), object.group(), key(object)), &**value);
    }
    let mut resources: HashMap<_, Vec<_>> = HashMap::new();
    for ((namespace, ..), value) in by_name {
        resources.entry(namespace).or_default().push(value);
    }
    let neighbours = |(namespace, mut all): (_, Vec<_>)| {
        all.extend(configurations.iter().map(|value| &**value));
        (namespace, Neighbours::new(all))
    };
    resources.into_iter().map(neighbours).collect()
}

/// Returns a created object with the place of its custom resource.
fn object_of(created: &Value, resource: &Object) -> Object {
    let text = |pointer| {
        created
            .pointer(pointer)
            .and_then(Value::as_str)
            .unwrap_or_default()
            .to_owned()
    };
    let identity = ObjectRef {
        api_version: text("/apiVersion"),
        kind: text("/kind"),
        namespace: resource.identity.namespace.clone(),
        name: Some(text("/metadata/name")),
    };
    // The cluster has the value of a created object.
    resource.creates(identity, Arc::default())
}

/// Returns whether `existing` is the object that the operator of `resource` has made of `created`.
fn is_export(existing: &Value, created: &Created, resource: &Object) -> bool {
    // Some operators name no owner, or one between. Only an object from a cluster has a `uid`.
    let is_from_cluster = !existing["metadata"]["uid"].is_null();
    is_owned_by(existing, &resource.identity) || is_from_cluster && has_pods_of(existing, created)
}

/// Returns whether the selector of the StatefulSet `created` matches the pods of `workload`.
fn has_pods_of(workload: &Value, created: &Created) -> bool {
    let labels = &workload["spec"]["template"]["metadata"]["labels"];
    let selector = created.object["spec"]["selector"]["matchLabels"].as_object();
    created.is_set()
        && selector.is_some_and(|all| all.iter().all(|(key, value)| labels[key] == *value))
}

/// The workloads of the inputs with their positions, by their namespace and the name of their owner.
type Owned<'a> = HashMap<(&'a str, &'a str), Vec<(usize, &'a Value)>>;

fn owned_workloads<'a>(objects: &'a [Arc<Object>], values: &'a [Arc<Value>]) -> Owned<'a> {
    let mut owned = Owned::new();
    for (position, (object, value)) in objects.iter().zip(values).enumerate() {
        if ["StatefulSet", "Deployment"].contains(&object.identity.kind.as_str())
            && let Some(owner) = value["metadata"]["ownerReferences"][0]["name"].as_str()
        {
            let workloads = owned.entry((namespace(object), owner)).or_default();
            workloads.push((position, &**value));
        }
    }
    owned
}

/// Returns the positions of the workloads that have the pods of the StatefulSet `set` under another name or kind.
fn renamed(set: &Created, resource: &Object, owned: &Owned<'_>) -> Vec<usize> {
    let name = resource.identity.name.as_deref().unwrap_or_default();
    let is_renamed = |workload: &Value| {
        let is_same = set.object["kind"] == workload["kind"]
            && set.object["metadata"]["name"] == workload["metadata"]["name"];
        !is_same && has_pods_of(workload, set) && is_export(workload, set, resource)
    };
    let workloads = owned
        .get(&(namespace(resource), name))
        .into_iter()
        .flatten();
    workloads
        .filter_map(|(position, workload)| is_renamed(workload).then_some(*position))
        .collect()
}

fn is_owned_by(object: &Value, resource: &ObjectRef) -> bool {
    let owners = object
        .pointer("/metadata/ownerReferences")
        .and_then(Value::as_array);
    let has =
        |owner: &Value, field, text: Option<&str>| owner.get(field).and_then(Value::as_str) == text;
    owners.into_iter().flatten().any(|owner| {
        has(owner, "kind", Some(&resource.kind)) && has(owner, "name", resource.name.as_deref())
    })
}

/// Returns what identifies an object of a group.
fn key(object: &Object) -> (String, String, Option<String>) {
    (
        namespace(object).to_owned(),
        object.identity.kind.clone(),
        object.identity.name.clone(),
    )
}

impl CreatedObjects {
    /// Returns a created object, with the position of its custom resource. `None` if the object at `position` is one of the inputs.
    pub(crate) fn get(&self, position: usize) -> Option<&(usize, Created)> {
        self.created.get(position.checked_sub(self.first)?)
    }

    /// Returns whether the object at `position` is one of the inputs that an operator has created.
    pub(crate) fn exists(&self, position: usize) -> bool {
        self.existing.contains(&position)
    }

    /// Returns the positions of the workloads in the inputs that the created StatefulSet at `position` stands for under another name.
    /// For example, some operators create a StatefulSet for each pod.
    pub(crate) fn renamed(&self, position: usize) -> &[usize] {
        self.renamed.get(&position).map_or(&[], Vec::as_slice)
    }

    /// Returns the same for all StatefulSets. Policies must not find these workloads, or their pods would count twice.
    pub(crate) fn all_renamed(&self) -> BTreeSet<usize> {
        self.renamed.values().flatten().copied().collect()
    }

    /// Returns the names of the StatefulSets that a finding about the object at `position` concerns, if an operator creates it.
    pub(crate) fn sets_of(&self, position: usize) -> Vec<String> {
        let Some((source, object)) = self.get(position) else {
            return Vec::new();
        };
        let name = |set: &Created| Some(set.object["metadata"]["name"].as_str()?.to_owned());
        if object.is_set() {
            return Vec::from_iter(name(object));
        }

        // The StatefulSets of a custom resource follow their budgets.
        let selector = selectors::selector(&object.object);
        let later = self.created[position - self.first..].iter();
        let sets = later
            .take_while(|(other, _)| other == source)
            .map(|(_, set)| set);
        let is_selected = |set: &&Created| {
            set.is_set()
                && selector
                    .as_ref()
                    .is_some_and(|it| it.matches(&set.labels()) != Answer::No)
        };
        sets.filter(is_selected).filter_map(name).collect()
    }

    /// Returns the position of the custom resource of a created object. For any other object, this is its own position.
    pub(crate) fn source(&self, position: usize) -> usize {
        self.get(position).map_or(position, |(source, _)| *source)
    }

    /// Returns whether `policy` judges the object at `position`. For an object that an operator has created, the findings of some
    /// policies are those about the custom resource.
    pub(crate) fn is_judged_by(&self, position: usize, policy: &str) -> bool {
        let is_whole = POLICIES.contains(&policy);
        match self.get(position) {
            Some((_, created)) if is_whole => !(created.checks_count && policy == "odd-replicas"),
            // The real StatefulSet shows its probes and its memory better.
            Some((_, created)) => {
                created.is_set()
                    && !self.exported.contains(&(position - self.first))
                    && IN_PART.iter().any(|(name, _)| *name == policy)
            }
            None if self.undecided.contains(&position) => policy != "disruption-budget",
            None => !(is_whole && self.exists(position)),
        }
    }

    /// Returns the part of the response of `policy` that is true for the real objects of an operator.
    pub(crate) fn narrow(&self, position: usize, policy: &str, mut response: Response) -> Response {
        let in_part = IN_PART.iter().find(|(name, _)| *name == policy);
        let Some((_, codes)) = in_part.filter(|_| self.get(position).is_some()) else {
            return response;
        };

        // Operators replace the default heap of an image.
        let is_true = |it: &Finding| codes.contains(&it.code) && it.facts["isDefault"] != true;
        response.findings.retain(is_true);
        Response {
            findings: response.findings,
            explanations: response.explanations,
            ..Response::default()
        }
    }

    /// Returns the positions of the created objects.
    pub(crate) fn positions(&self) -> std::ops::Range<usize> {
        self.first..self.first + self.created.len()
    }
}
