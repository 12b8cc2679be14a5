//! The objects that operators create, and the fields of the custom resource that they come from.

use policy::{Fact, ObjectRef, Statement};
use serde_json::{Value, json};
use workload::path::Segment;
use workload::{FieldError, Node, Path};

use crate::codes::{
    BLOCKS_DRAINS, CANNOT_REJOIN, DATA_IN_EMPTY_DIR, DATA_IN_NO_VOLUME, EVEN_MEMBERS,
    HOLDS_NOTHING_BACK, LOSES_ONLY_COPY, MAY_LOSE_QUORUM, TOO_FEW_MEMBERS,
};
use crate::remarks::{Advice, Doubt, Refusal, Undecided};

/// The topology key of nodes.
pub(crate) const HOST: &str = "kubernetes.io/hostname";
/// The topology key of zones.
pub(crate) const ZONE: &str = "topology.kubernetes.io/zone";
/// The required anti-affinity terms of a StatefulSet.
pub(crate) const REQUIRED_TERMS: &str =
    "spec.template.spec.affinity.podAntiAffinity.requiredDuringSchedulingIgnoredDuringExecution";
/// The topology spread constraints of a StatefulSet.
pub(crate) const SPREAD: &str = "spec.template.spec.topologySpreadConstraints";

/// The prefix of the annotations of Quorate.
const PREFIX: &str = "quorate.dev/";
/// The annotation that names the ensemble of a StatefulSet.
pub(crate) const ENSEMBLE: &str = "ensemble";
/// The annotation that says how the members of a StatefulSet decide.
pub(crate) const QUORUM: &str = "quorum";

/// The volume in which the members keep their data. No volume of a user can have this name.
const DATA: &str = "data of the operator";
/// The codes of the findings that data is deleted with its pod.
pub const LOST_DATA: &[&str] = &[
    LOSES_ONLY_COPY,
    CANNOT_REJOIN,
    DATA_IN_EMPTY_DIR,
    DATA_IN_NO_VOLUME,
];

/// The codes of the findings about the limit of a budget.
pub(crate) const WRONG_LIMIT: &[&str] = &[BLOCKS_DRAINS, HOLDS_NOTHING_BACK, MAY_LOSE_QUORUM];

/// An object that an operator creates from a custom resource.
#[derive(Debug, Clone, Default)]
#[expect(
    clippy::struct_excessive_bools,
    reason = "each is independent of the others"
)]
pub struct Created {
    /// A StatefulSet, a PodDisruptionBudget or a `HorizontalPodAutoscaler`.
    pub object: Value,
    /// Whether the operator itself refuses wrong numbers of members.
    pub checks_count: bool,
    /// Whether the operator creates a `NetworkPolicy` that lets the members receive traffic from each other.
    pub admits_members: bool,
    /// Whether the pods only pass requests on. The policies judge them, but they are no system.
    pub is_proxy: bool,
    /// Whether Kubernetes updates the pods, and not the operator.
    pub is_rolled_by_kubernetes: bool,
    /// The number of members that vote, if not all do.
    pub voters: Option<i64>,
    /// The facts that the model states, with their places in the custom resource.
    pub statements: Vec<Statement>,
    /// The fields that make facts unknown.
    pub doubts: Vec<Doubt>,
    /// The terms and constraints that may select the members.
    pub undecided: Vec<Undecided>,
    /// The values that stop the operator.
    pub refusals: Vec<Refusal>,
    /// The custom resource, in the same namespace, that its own one is a part of.
    pub parent: Option<ObjectRef>,
    /// Replaces the advice of a policy that does not fit the custom resource.
    pub advice: Vec<Advice>,
    /// Whether the operator creates the object once, and never updates it.
    pub(crate) is_never_updated: bool,
    /// The labels that all members of the ensemble have.
    pub(crate) peers: Value,
    /// The part of the custom resource that describes the object.
    pub part: Path,
    /// Fields of `object`, each with the field of the custom resource that sets it. The first that fits counts.
    fields: Vec<(Path, Path)>,
    /// The fields of `object` that `parent` sets.
    inherited: Vec<Path>,
}

impl Created {
    /// Returns whether the object is a StatefulSet.
    pub fn is_set(&self) -> bool {
        self.object["kind"] == "StatefulSet"
    }

    /// Returns the field of the custom resource that sets the field at `path` of the created object.
    pub fn source(&self, path: Path) -> Option<Path> {
        let (field, source) = self
            .fields
            .iter()
            .find(|(field, _)| path.is_within(*field))?;
        let rest = path.segments().into_iter().skip(field.segments().len());
        Some(rest.fold(*source, |path, segment| match segment {
            Segment::Field(name) => path.field(name),
            Segment::Key(key) => path.key(key),
            Segment::Index(index) => path.index(index),
        }))
    }

    /// Returns [`Self::parent`] if it has the field that [`Self::source`] returns for `path`.
    pub fn holder(&self, path: Path) -> Option<&ObjectRef> {
        let is_inherited = self.inherited.iter().any(|field| path.is_within(*field));
        self.parent.as_ref().filter(|_| is_inherited)
    }

    /// Returns whether the field of the custom resource at `path` belongs to a part, such as a node pool, that describes this object.
    pub(crate) fn is_described_by(&self, path: Path) -> bool {
        // The part of a budget is mostly a field beside those of its pods.
        let around = self.part.split_last().filter(|_| !self.is_set());
        match around {
            Some((around, Segment::Field(_))) => path.is_within(around),
            _ => path.is_within(self.part),
        }
    }

    /// Says that `part` of the custom resource describes the object, and copies `fields` from there.
    pub(crate) fn set_in(
        mut self,
        part: &Node<'_>,
        fields: &[(&str, &'static str)],
    ) -> Result<Self, FieldError> {
        self.part = part.path();
        self.copy(part, fields)?;
        Ok(self)
    }

    /// Returns the spec of the pods of a StatefulSet.
    pub(crate) fn pod(&mut self) -> &mut Value {
        &mut self.object["spec"]["template"]["spec"]
    }

    /// Gives the object an annotation of Quorate.
    pub(crate) fn annotate(self, key: &str, value: &str) -> Self {
        self.mark(&format!("{PREFIX}{key}"), value)
    }

    /// Gives the object an annotation.
    pub(crate) fn mark(mut self, key: &str, value: &str) -> Self {
        self.object["metadata"]["annotations"][key] = value.into();
        self
    }

    /// Says that the members vote together with those of other StatefulSets of `ensemble`. `path` is the number of members here, `total` that of
    /// all, and `parts` the name of what the custom resource calls a StatefulSet.
    pub(crate) fn in_ensemble(
        mut self,
        ensemble: &str,
        path: Path,
        total: i64,
        parts: &str,
    ) -> Self {
        self = self.annotate(ENSEMBLE, ensemble);
        let text = format!(
            "give the {parts} {} voting members together",
            total.max(3) | 1
        );
        self.with_advice(Advice::new(&[EVEN_MEMBERS, TOO_FEW_MEMBERS], path, text))
    }

    /// Says that the data of each member is deleted with its pod, because of the field at `path`.
    pub(crate) fn lose_data(mut self, path: Path, text: impl Into<String>) -> Self {
        let volume = json!({ "name": DATA, "emptyDir": {} });
        list(&mut self.pod()["volumes"]).push(volume);

        let advice = Advice::new(LOST_DATA, path, text);
        let reason = "the data of each member is deleted with its pod";
        let risk = Statement::at_risk(Fact::Data, reason, &advice.text);
        self.state(risk.at(path)).with_advice(advice)
    }

    /// Says that the field of the custom resource at `source` sets `field` of the object.
    pub(crate) fn trace(&mut self, field: Path, source: Path) {
        self.fields.insert(0, (field, source));
    }

    /// Does the same as [`Self::copy`], but `part` is in [`Self::parent`].
    pub(crate) fn inherit(
        &mut self,
        part: &Node<'_>,
        fields: &[(&str, &'static str)],
    ) -> Result<(), FieldError> {
        let paths = fields.iter().map(|(field, _)| Path::fields(field));
        self.inherited.extend(paths);
        self.copy(part, fields)
    }

    /// Copies `fields` from `part` of the custom resource, and remembers where they come from. Each has its name in the created
    /// object first. If several set the same field, the last one wins; a new value belongs to the first one.
    pub(crate) fn copy(
        &mut self,
        part: &Node<'_>,
        fields: &[(&str, &'static str)],
    ) -> Result<(), FieldError> {
        let mut absent = Vec::new();
        for (field, source) in fields {
            let (field, source) = (Path::fields(field), part.dig(source)?);
            if let Some(value) = source.value() {
                let wrap = |value, segment| match segment {
                    Segment::Field(name) | Segment::Key(name) => json!({ name: value }),
                    Segment::Index(_) => value,
                };
                let nested = field.segments().into_iter().rev().fold(value.clone(), wrap);
                merge(&mut self.object, nested);
                self.fields.insert(0, (field, source.path()));
            } else {
                absent.push((field, source.path()));
            }
        }
        self.fields.append(&mut absent);
        Ok(())
    }
}

/// The pods that an operator creates for a custom resource.
#[derive(Default)]
pub(crate) struct Pods<'a> {
    /// The name of their StatefulSet.
    pub(crate) name: String,
    /// The labels by which the StatefulSet selects them.
    pub(crate) selector: Value,
    /// Their other labels.
    pub(crate) labels: Value,
    /// The container by which the catalogue recognises the system.
    pub(crate) container: Value,
    /// The operator's own pod spec. The fields of the user override it.
    pub(crate) defaults: Value,
    /// Fields of the StatefulSet, each with the field of the custom resource that sets it.
    pub(crate) fields: &'a [(&'a str, &'static str)],
}

impl Pods<'_> {
    /// Returns the StatefulSet that `part` of the custom resource `resource` describes. Without a count, it has one member.
    ///
    /// Its members vote with those of no other StatefulSet, unless the operator says so.
    pub(crate) fn create(
        self,
        resource: &Node<'_>,
        part: &Node<'_>,
    ) -> Result<Created, FieldError> {
        let spec =
            json!({ "replicas": 1, "podManagementPolicy": "Parallel", "template": { "spec": {} } });
        let mut created = new(resource, "apps/v1", "StatefulSet", &self.name, &spec)?;
        merge(created.pod(), self.defaults);
        created.copy(part, self.fields)?;
        (created.part, created.peers) = (part.path(), self.selector.clone());

        let mut labels = self.selector.clone();
        merge(&mut labels, self.labels);
        let mut container = self.container;
        container["volumeMounts"] = json!([{ "name": DATA, "mountPath": "/" }]);
        let template =
            json!({ "metadata": { "labels": labels }, "spec": { "containers": [container] } });
        merge(
            &mut created.object,
            json!({ "spec": { "selector": { "matchLabels": self.selector }, "template": template } }),
        );
        Ok(created.annotate(
            ENSEMBLE,
            &format!("{} {}", resource.text_at("kind")?, self.name),
        ))
    }
}

/// Returns the PodDisruptionBudget that an operator creates for the pods with the labels `selector`, if it is not `null`.
pub(crate) fn budget(
    resource: &Node<'_>,
    name: &str,
    selector: &Value,
    limit: &Value,
) -> Result<Created, FieldError> {
    let mut created = new(resource, "policy/v1", "PodDisruptionBudget", name, limit)?;
    if !selector.is_null() {
        created.object["spec"]["selector"] = json!({ "matchLabels": selector });
    }
    Ok(created)
}

/// The limits of a budget, for operators that let the user write them as in a PodDisruptionBudget.
pub(crate) const LIMITS: &[(&str, &str)] = &[
    ("spec.maxUnavailable", "maxUnavailable"),
    ("spec.minAvailable", "minAvailable"),
];

/// Returns an object in the namespace of `resource`.
pub(crate) fn new(
    resource: &Node<'_>,
    api_version: &str,
    kind: &str,
    name: &str,
    spec: &Value,
) -> Result<Created, FieldError> {
    let mut object = json!({ "apiVersion": api_version, "kind": kind, "metadata": { "name": name }, "spec": spec });
    if let Some(namespace) = resource.string_at("metadata.namespace")? {
        object["metadata"]["namespace"] = namespace.into();
    }
    // Exemptions, and how the members decide.
    for (key, value) in resource.string_map_at("metadata.annotations")? {
        if key.starts_with(PREFIX) {
            object["metadata"]["annotations"][key] = value.into();
        }
    }
    let metadata = Path::fields("metadata");
    Ok(Created {
        object,
        fields: vec![(metadata, metadata)],
        ..Created::default()
    })
}

/// Changes `object` as operators merge the template of a user into their own. Lists are replaced.
pub(crate) fn merge(object: &mut Value, patch: Value) {
    match (object, patch) {
        (_, Value::Null) => {}
        (Value::Object(fields), Value::Object(patch)) => {
            for (name, value) in patch {
                merge(fields.entry(name).or_insert(Value::Null), value);
            }
        }
        (object, patch) => *object = patch,
    }
}

/// Returns the affinity of an operator that prefers nodes without another pod with these labels.
pub(crate) fn preferred_apart(labels: &Value) -> Value {
    let term = json!({ "labelSelector": { "matchLabels": labels }, "topologyKey": HOST });
    let preference = json!([{ "weight": 100, "podAffinityTerm": term }]);
    json!({ "affinity": { "podAntiAffinity": { "preferredDuringSchedulingIgnoredDuringExecution": preference } } })
}

/// Returns the affinity of an operator that requires domains of `topology_key` without another pod with these labels.
pub(crate) fn required_apart(labels: &Value, topology_key: &str) -> Value {
    let terms =
        json!([{ "labelSelector": { "matchLabels": labels }, "topologyKey": topology_key }]);
    json!({ "affinity": { "podAntiAffinity": { "requiredDuringSchedulingIgnoredDuringExecution": terms } } })
}

/// Returns a count, or `default` if it is absent.
pub(crate) fn count(part: &Node<'_>, field: &'static str, default: i64) -> Result<i64, FieldError> {
    Ok(part.int32_at(field)?.map_or(default, i64::from))
}

/// Returns the list in `value`, and creates it if it is missing.
pub(crate) fn list(value: &mut Value) -> &mut Vec<Value> {
    match value {
        Value::Array(items) => items,
        other => {
            *other = Value::Array(Vec::new());
            list(other)
        }
    }
}
