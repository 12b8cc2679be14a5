//! The model of a kind of custom resource: its source, the fields that it reads, and those that it does not.

use policy::Fact;
use serde_json::Value;
use workload::path::Segment;
use workload::{FieldError, Node, Path};

use crate::created::Created;
use crate::neighbours::Neighbours;

/// An operator, in the version whose source was read.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Operator {
    /// Its name.
    pub name: &'static str,
    /// The address of its source.
    pub repository: &'static str,
    /// The commit or the tag.
    pub version: &'static str,
}

/// The defaults of an operator, as cells of a table in Markdown.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq)]
pub struct Summary {
    /// The fields with the number of members.
    pub members: &'static str,
    /// Its PodDisruptionBudget.
    pub budget: &'static str,
    /// Its anti-affinity.
    pub apart: &'static str,
    /// The place of the data.
    pub storage: &'static str,
}

/// A field of the custom resource that a model does not read.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Unread {
    /// Its path from the root, with `[]` for each item of a list: `spec.nodePools[].additionalConfig`.
    pub path: &'static str,
    /// The facts that it can change.
    pub facts: Vec<Fact>,
}

/// The facts that another command of the container can change.
pub(crate) const COMMAND: &[Fact] = &[Fact::OneCluster, Fact::Data, Fact::Rejoins, Fact::Restarts];

/// The facts about the nodes and zones of the members.
pub const PLACEMENT: &[Fact] = &[Fact::PerNode, Fact::PerZone];

/// All facts.
pub const EVERYTHING: &[Fact] = &[
    Fact::Running,
    Fact::OneCluster,
    Fact::Tolerated,
    Fact::PerNode,
    Fact::PerZone,
    Fact::Evicted,
    Fact::Updated,
    Fact::Readiness,
    Fact::Data,
    Fact::Rejoins,
    Fact::Restarts,
];

impl Unread {
    /// Returns the field at `path`, which can change `facts`.
    pub fn new(path: &'static str, facts: &[Fact]) -> Self {
        Self {
            path,
            facts: facts.to_vec(),
        }
    }

    /// Returns the places where `resource` sets the field. Null, `false` and an empty value do not count.
    pub(crate) fn places(&self, resource: &Node<'_>) -> Result<Vec<Path>, FieldError> {
        let mut steps = self.path.split("[].");
        let mut fields = vec![resource.dig(steps.next().unwrap_or_default())?];
        for step in steps {
            let mut below = Vec::new();
            for list in fields {
                for item in list.items()? {
                    below.push(item.dig(step)?);
                }
            }
            fields = below;
        }

        fields.retain(|field| field.value().is_some_and(is_set));
        Ok(fields.iter().map(Node::path).collect())
    }
}

fn is_set(value: &Value) -> bool {
    match value {
        Value::Null => false,
        Value::Bool(is_on) => *is_on,
        Value::Number(_) => true,
        Value::String(text) => !text.is_empty(),
        Value::Array(items) => !items.is_empty(),
        Value::Object(fields) => !fields.is_empty(),
    }
}

/// Returns what an operator creates from a custom resource.
pub(crate) type Create =
    Box<dyn Fn(&Node<'_>, &Neighbours<'_>) -> Result<Vec<Created>, FieldError> + Send + Sync>;

/// The knowledge about one kind of custom resource.
pub struct Model {
    /// Its operator.
    pub operator: Operator,
    /// Its API group.
    pub group: &'static str,
    /// Its kind.
    pub kind: &'static str,
    /// The defaults, for the manual.
    pub summary: Summary,
    /// The fields that the model reads or advises, written like [`Unread::path`]. Each stands for all fields below it, too.
    pub reads: Vec<&'static str>,
    /// The fields that can change a fact, and that the model does not read.
    pub unread: Vec<Unread>,
    pub(crate) create: Create,
}

impl Operator {
    /// Returns the model of one of its kinds, which reads no fields yet.
    pub(crate) fn model(
        self,
        (group, kind): (&'static str, &'static str),
        summary: Summary,
        create: impl Fn(&Node<'_>, &Neighbours<'_>) -> Result<Vec<Created>, FieldError>
        + Send
        + Sync
        + 'static,
    ) -> Model {
        Model {
            operator: self,
            group,
            kind,
            summary,
            reads: Vec::new(),
            unread: Vec::new(),
            create: Box::new(create),
        }
    }
}

impl Model {
    /// Adds to [`Self::reads`].
    pub(crate) fn reading(mut self, fields: &[&'static str]) -> Self {
        self.reads.extend(fields);
        self
    }

    /// Adds the fields of a part to [`Self::reads`]. Models are made once, and last as long as the program.
    pub(crate) fn reading_below(mut self, part: &str, fields: &[&str]) -> Self {
        let paths = fields.iter().map(|field| format!("{part}.{field}"));
        self.reads.extend(paths.map(|path| &*path.leak()));
        self
    }

    /// Adds to [`Self::unread`].
    pub(crate) fn not_reading(mut self, path: &'static str, facts: &[Fact]) -> Self {
        self.unread.push(Unread::new(path, facts));
        self
    }

    /// Returns whether advice may name the field at `path`: it is in [`Self::reads`] or [`Self::unread`], or below one of these.
    pub fn declares(&self, path: Path) -> bool {
        let mut pattern = String::new();
        for segment in path.segments() {
            match segment {
                Segment::Field(name) | Segment::Key(name) if pattern.is_empty() => pattern += name,
                Segment::Field(name) | Segment::Key(name) => pattern.extend([".", name]),
                Segment::Index(_) => pattern += "[]",
            }
        }

        let unread = self.unread.iter().map(|field| &field.path);
        let mut rests = (self.reads.iter().chain(unread)).filter_map(|it| pattern.strip_prefix(it));
        rests.any(|rest| rest.is_empty() || rest.starts_with(['.', '[']))
    }

    /// Returns what the operator creates, with a doubt for each field that is set and not read.
    pub(crate) fn run(
        &self,
        resource: &Node<'_>,
        others: &Neighbours<'_>,
    ) -> Result<Vec<Created>, FieldError> {
        let mut all = (self.create)(resource, others)?;
        for field in &self.unread {
            for path in field.places(resource)? {
                // A field of one node pool changes only the objects of that pool.
                let is_of_a_part = all.iter().any(|it| it.is_set() && it.is_described_by(path));
                for created in &mut all {
                    if !is_of_a_part || created.is_described_by(path) {
                        created
                            .doubts
                            .push(crate::Doubt::unread(path, &field.facts));
                    }
                }
            }
        }
        Ok(all)
    }
}
