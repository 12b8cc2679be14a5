//! The kit of a Quorate policy: everything but its settings and its rule.
//!
//! A rule is a pure function from an object and its surroundings to [`Finding`]s. This crate does the rest:
//!
//! - It reads the [`request`] and the [`mod@settings`].
//! - It leaves alone the cluster's own controllers and exempt objects ([`scope`]).
//! - It gives access to the other objects of the namespace ([`cluster`]).
//! - It compares an UPDATE with the old object, and applies edits ([`evaluate`]).
//! - It writes the [`response`].
//!
//! A policy crate implements [`Policy`] for its settings and calls [`export!`]. The checker calls it with values
//! ([`Entry`]), a Wasm host with bytes ([`validate`]).

#[cfg(all(target_arch = "wasm32", not(feature = "linked")))]
#[doc(hidden)]
pub mod guest;

pub mod cluster;
mod configuration;
pub mod ensemble;
pub mod entry;
pub mod evaluate;
pub mod fact;
pub mod finding;
pub mod inspect;
mod level;
pub mod limits;
mod line;
mod mutation;
mod owner;
mod protocol;
pub mod quorum;
mod ratchet;
#[rustfmt::skip]
mod released;
pub mod request;
pub mod response;
pub mod rule;
pub mod scope;
pub mod settings;
pub mod stand_in;
mod static_pod;

use std::cell::RefCell;
use std::ptr;
use std::sync::Arc;

use quorum::Recognised;
use serde::de::DeserializeOwned;
use serde_json::{Value, json};
use workload::container::Container;
use workload::member::Members;
use workload::{FieldError, Node, kind};

pub use cluster::{Cluster, Host, LookupError, Namespace};
pub use ensemble::Ensembles;
pub use entry::{Entry, Judge};
pub use evaluate::{Configured, validate, validate_settings};
pub use fact::{Fact, Statement};
pub use finding::{Finding, Level, ObjectRef, Problem, Text, Violation};
pub use quorum::Quorum;
pub use request::Request;
pub use response::Response;
pub use rule::{Declaration, Disruption, Findings, Plain, Rule, Rules, Severity, Words};
pub use settings::{CommonSettings, Setting, SettingsError};
pub use workload::catalogue::Model;
pub use workload::kind::Operation;
pub use workload::launch::ConfigFile;

// The names that policies of earlier releases use.
pub use CommonSettings as Shared;
pub use RuleError as Fault;

/// The reason why a rule could not judge an object.
#[derive(Debug, Clone)]
pub enum RuleError {
    /// Kubernetes refuses the value of a field that the rule reads. The object is denied, with the place.
    Malformed(FieldError),
    /// The cluster could not be asked. The object is accepted with a warning.
    Lookup(LookupError),
}

impl From<FieldError> for RuleError {
    fn from(malformed: FieldError) -> Self {
        Self::Malformed(malformed)
    }
}

impl From<LookupError> for RuleError {
    fn from(error: LookupError) -> Self {
        Self::Lookup(error)
    }
}

/// A kind of request that a policy judges. `make generate` writes the rules of `metadata.yml` from these.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Target {
    /// The API group; empty for the core group.
    pub group: &'static str,
    /// The kind of the object itself, also where a subresource is meant.
    pub kind: &'static str,
    /// The plural name that `metadata.yml` and a subresource's request use.
    pub resource: &'static str,
    /// `None` for the object itself, else the subresource.
    pub subresource: Option<&'static str>,
    /// The operations.
    pub operations: &'static [Operation],
}

impl Target {
    /// The creation and the changes of a StatefulSet.
    pub const STATEFUL_SETS: Self = Self {
        group: "apps",
        kind: "StatefulSet",
        resource: "statefulsets",
        subresource: None,
        operations: &[Operation::Create, Operation::Update],
    };
    /// Changes of the count through the subresource `scale`. The rule judges the StatefulSet with the new count.
    pub const STATEFUL_SET_SCALES: Self = Self {
        subresource: Some("scale"),
        operations: &[Operation::Update],
        ..Self::STATEFUL_SETS
    };
    /// Containers that are added to a running pod, as `kubectl debug` does. The request holds the whole pod.
    pub const EPHEMERAL_CONTAINERS: Self = Self {
        subresource: Some("ephemeralcontainers"),
        operations: &[Operation::Update],
        ..Self::PODS
    };
    /// Changes of the resources of a running pod. The request holds the whole pod.
    pub const RESIZES: Self = Self {
        subresource: Some("resize"),
        ..Self::EPHEMERAL_CONTAINERS
    };
    /// The creation and the changes of a Pod.
    pub const PODS: Self = Self::template("", "Pod", "pods");
    /// The creation and the changes of a Deployment.
    pub const DEPLOYMENTS: Self = Self::template("apps", "Deployment", "deployments");
    /// The creation and the changes of a `HorizontalPodAutoscaler`.
    pub const AUTOSCALERS: Self = Self::template(
        "autoscaling",
        "HorizontalPodAutoscaler",
        "horizontalpodautoscalers",
    );
    /// Every built-in kind that describes pods: those of [`workload::kind::pod_paths`].
    pub const POD_TEMPLATES: [Self; 9] = [
        Self::PODS,
        Self::template("", "PodTemplate", "podtemplates"),
        Self::template("", "ReplicationController", "replicationcontrollers"),
        Self::template("apps", "DaemonSet", "daemonsets"),
        Self::DEPLOYMENTS,
        Self::template("apps", "ReplicaSet", "replicasets"),
        Self::STATEFUL_SETS,
        Self::template("batch", "CronJob", "cronjobs"),
        Self::template("batch", "Job", "jobs"),
    ];

    const fn template(group: &'static str, kind: &'static str, resource: &'static str) -> Self {
        Self {
            group,
            kind,
            resource,
            subresource: None,
            operations: &[Operation::Create, Operation::Update],
        }
    }

    /// The kinds of [`Target::POD_TEMPLATES`] whose pods run until they are deleted: all except `CronJob` and `Job`.
    pub const LASTING_PODS: &'static [Self] = Self::POD_TEMPLATES.split_at(7).0;

    /// Returns [`Target::POD_TEMPLATES`] and one more.
    pub const fn pod_templates_and(other: Self) -> [Self; 10] {
        let mut all = [other; 10];
        let mut index = 0;
        // A constant can have no `for`.
        while index < Self::POD_TEMPLATES.len() {
            all[index] = Self::POD_TEMPLATES[index];
            index += 1;
        }
        all
    }
}

/// Explanations of findings.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq)]
pub struct Explanations {
    /// The address of a folder with a page for each finding, `CODE.md`. Policies without such pages leave it empty.
    pub pages: &'static str,
    /// Markdown with a section for each finding, under its code.
    pub text: &'static str,
    /// The policy in one sentence.
    pub about: &'static str,
}

impl Explanations {
    /// No explanations.
    pub const NONE: Self = Self {
        pages: "",
        text: "",
        about: "",
    };
    /// The explanations of the findings that every policy has. `POLICY` stands for its name.
    pub const COMMON: &'static str = include_str!("../FINDINGS.md");

    /// Returns the address of the page about a finding. Findings that every policy has share a page.
    pub fn page(&self, code: &str) -> Option<String> {
        let folder = match self.pages.rsplit_once("/findings/") {
            Some((docs, _)) if Self::is_common(code) => {
                &self.pages[..docs.len() + "/findings".len()]
            }
            _ => self.pages,
        };
        (!folder.is_empty()).then(|| format!("{folder}/{code}.md"))
    }

    /// Returns whether every policy has the finding.
    pub fn is_common(code: &str) -> bool {
        Self::COMMON
            .lines()
            .any(|line| line.strip_prefix("## ") == Some(code))
    }
}

/// A policy. The type holds its settings, [`Policy::judge`] is the rule.
pub trait Policy: Sized + DeserializeOwned + Send + Sync + 'static {
    /// The name of the policy, of its crate, its folder and its module.
    const NAME: &'static str;
    /// The requests that it judges. It accepts all others.
    const TARGETS: &'static [Target];
    /// The declarations of its own settings. [`settings!`] writes them as `Self::DECLARED`.
    const SETTINGS: &'static [Setting];
    /// Whether its findings carry edits that `mutate: true` applies.
    const MUTATES: bool = false;
    /// The settings for offline checks, as JSON. The checker sees all objects at once, so a policy can be stricter there.
    const CHECKER_SETTINGS: &'static str = "{}";
    /// The defaults that `preset: strict` changes, as JSON.
    const STRICT_SETTINGS: &'static str = "{}";
    /// The explanations of its findings.
    const EXPLANATIONS: Explanations = Explanations::NONE;
    /// Whether an error only warns if the last release of Quorate did not have its code. The setting `newErrors` can change that.
    /// Only policies that are released with Quorate set this: it knows no codes of others.
    const NEW_ERRORS_WARN: bool = false;
    /// The codes that only occur if the administrator sets a setting for them. They deny at once, also if they are new.
    const OPT_IN: &'static [&'static str] = &[];

    /// Returns the declarations of its findings. A policy without [`Rules`] explains them in [`Policy::EXPLANATIONS`].
    fn declarations() -> Vec<Declaration> {
        Vec::new()
    }

    /// Refuses settings that are valid each, but cannot work together.
    ///
    /// # Errors
    /// The setting that does not fit the others.
    fn check(&self) -> Result<(), SettingsError> {
        Ok(())
    }

    /// Returns whether the settings ask for the kind of this request, too.
    fn also_targets(&self, _request: &Request<'_>) -> bool {
        false
    }

    /// Returns the findings about an object.
    ///
    /// # Errors
    /// The object, or the cluster, cannot be read.
    fn judge(&self, review: &Review<'_>) -> Result<Vec<Finding>, RuleError>;

    /// States facts about the system of the object, by [`Review::state`]. `findings` are those of [`Policy::judge`].
    /// Only the map calls it, so it is no part of a module.
    ///
    /// # Errors
    /// The object, or the cluster, cannot be read. The policy then shows no fact.
    fn state_facts(&self, _review: &Review<'_>, _findings: &[Finding]) -> Result<(), RuleError> {
        Ok(())
    }
}

/// Returns whether an error with this code only warns by default, because the last release did not have it.
pub(crate) fn is_new<P: Policy>(code: &str) -> bool {
    let released = const { released::codes(P::NAME) };
    P::NEW_ERRORS_WARN && !released.contains(&code) && !P::OPT_IN.contains(&code)
}

/// The object that a rule judges, with its surroundings. To judge another state of the object, copy it and replace `object`.
#[derive(Debug, Clone, Copy)]
pub struct Review<'a> {
    /// The request. Its `object` is the received one, without defaults.
    pub request: &'a Request<'a>,
    /// The settings that all policies share.
    pub shared: &'a CommonSettings,
    /// The object, completed as the API server would complete it. On DELETE, the deleted one. For a scale, the scaled object with
    /// the new count.
    pub object: Node<'a>,
    /// The object before an UPDATE. Absent if it is malformed, or if `object` itself is the old state.
    pub old: Option<Node<'a>>,
    /// The objects of the namespace, as they will be once the request is done.
    pub namespace: &'a Namespace<'a>,
    notes: &'a RefCell<Notes>,
}

/// The remarks of a rule that are no findings.
#[derive(Debug, Default)]
pub(crate) struct Notes {
    explanations: Vec<String>,
    not_judged: Option<String>,
    statements: Vec<Statement>,
}

impl Review<'_> {
    /// Returns the group of the judged object.
    pub fn group(&self) -> &str {
        self.request.target_group()
    }

    /// Returns the kind of the judged object: for a scale, of the scaled object.
    pub fn kind(&self) -> &str {
        self.request.target_kind()
    }

    /// Returns whether the object of this kind and name is the judged one.
    pub fn judges(&self, listed: &cluster::Listed, name: &str) -> bool {
        (self.group(), self.kind(), self.request.name_of()) == (listed.group, listed.kind, name)
    }

    /// Returns the spec of the pods that the judged object describes; absent if its kind describes none.
    pub fn pod_spec(&self) -> Result<Node<'_>, FieldError> {
        match kind::pod_paths(self.group(), self.kind()) {
            Some(paths) => self.object.dig(paths.spec),
            None => Ok(Node::root(&Value::Null)),
        }
    }

    /// Returns whether the administrator exempts the container. The kit drops findings about such a container. A finding about
    /// several containers must leave it out itself.
    pub fn is_exempt(&self, container: &Container<'_>) -> bool {
        scope::is_exempt_container(container.name, container.image, self.shared)
    }

    /// Returns whether the request deletes the judged object.
    pub fn is_delete(&self) -> bool {
        self.request.operation == Operation::Delete
    }

    /// Returns whether the request creates the judged object.
    pub fn is_create(&self) -> bool {
        self.request.operation == Operation::Create
    }

    /// Returns whether more objects of the same change may follow. The checker and the audit scanner see all at once.
    pub fn is_one_of_a_change(&self) -> bool {
        !self.request.is_offline && !self.request.is_audit()
    }

    /// Returns how the members of the StatefulSet at `set` decide, and how that is known.
    pub fn quorum(&self, set: &Node<'_>) -> Result<Quorum, FieldError> {
        quorum::of(
            set,
            self.shared,
            self.namespace,
            self.recognised(set).unwrap_or(&Recognised::default()),
        )
    }

    /// Returns the members of the judged StatefulSet.
    pub fn members(&self) -> Result<Members, FieldError> {
        self.members_of(&self.object)
    }

    /// Returns the members of the StatefulSet at `set`.
    pub fn members_of(&self, set: &Node<'_>) -> Result<Members, FieldError> {
        let read = || Members::read(set);
        self.recognised(set)
            .map_or_else(read, |known| known.members.get_or_init(read).clone())
    }

    /// Returns the facts that policies have found about `set`, if it is listed or is the object of the request.
    fn recognised(&self, set: &Node<'_>) -> Option<&Recognised> {
        let set = set.value()?;
        let own =
            || ptr::eq(set, self.request.completed_object()?).then_some(&self.request.recognised);
        self.namespace.recognised(set).or_else(own)
    }

    /// Returns how the members of an ensemble decide, if the judged object is a pod that belongs to it without a `StatefulSet`. `None` if a
    /// field cannot be read.
    pub fn quorum_of_pod(&self) -> Option<Quorum> {
        // A pod has the fields of a template. The number of members is not known.
        let pod = self.object.value()?;
        let set = json!({ "metadata": pod.get("metadata"), "spec": { "replicas": null, "template": pod } });
        self.quorum(&Node::root(&set)).ok()
    }

    /// Returns the ensembles of the namespace that have several `StatefulSets`.
    ///
    /// # Errors
    /// The `StatefulSets` cannot be looked up.
    pub fn ensembles(&self) -> Result<Arc<Ensembles>, RuleError> {
        self.namespace.index(|_| Ensembles::read(self))
    }

    /// Adds an explanation that is no finding, such as how a system was recognised. `quorate check -v` shows it.
    pub fn note(&self, text: impl Into<String>) {
        let text = text.into();
        let notes = &mut self.notes.borrow_mut().explanations;
        if !notes.contains(&text) {
            notes.push(text);
        }
    }

    /// Adds a statement about the system of the judged object. It has no effect unless the map asks: see [`fact`].
    pub fn state(&self, statement: Statement) {
        if self.request.asks_for_facts() {
            self.notes.borrow_mut().statements.push(statement);
        }
    }

    /// Says that the rule cannot judge the object, and why. The checker lists such objects, since silence means that all is well.
    pub fn not_judged(&self, reason: impl Into<String>) {
        self.notes.borrow_mut().not_judged = Some(reason.into());
    }
}

/// Returns the [`Explanations`] in the file `FINDINGS.md` of this crate, which has the policy of this name.
#[macro_export]
macro_rules! explanations {
    ($policy:literal) => {
        $crate::Explanations {
            pages: concat!(
                env!("CARGO_PKG_REPOSITORY"),
                "/blob/v",
                env!("CARGO_PKG_VERSION"),
                "/docs/findings/",
                $policy
            ),
            text: include_str!(concat!(env!("CARGO_MANIFEST_DIR"), "/FINDINGS.md")),
            about: env!("CARGO_PKG_DESCRIPTION"),
        }
    };
}

/// Exports a policy from its Wasm module: `policy::export!(TypeOfTheSettings);`
#[cfg(not(feature = "linked"))]
#[macro_export]
macro_rules! export {
    ($policy:ty) => {
        /// Called by the host after it has made an instance.
        #[cfg(target_arch = "wasm32")]
        #[expect(
            unsafe_code,
            reason = "the name is the protocol's, so it must not be mangled"
        )]
        #[unsafe(no_mangle)]
        pub extern "C" fn wapc_init() {
            $crate::guest::register::<$policy>();
        }
    };
}

/// Exports nothing: the program calls the policy itself.
#[cfg(feature = "linked")]
#[macro_export]
macro_rules! export {
    ($policy:ty) => {};
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_kinds_that_describe_pods_are_those_whose_pods_are_found() {
        for target in Target::POD_TEMPLATES {
            assert!(
                kind::pod_paths(target.group, target.kind).is_some(),
                "{}",
                target.kind
            );
            assert_eq!(target.resource, format!("{}s", target.kind.to_lowercase()));
        }
        let ending: Vec<_> = Target::POD_TEMPLATES
            .iter()
            .filter(|kind| !Target::LASTING_PODS.contains(kind))
            .collect();
        assert!(
            ending.iter().all(|target| target.group == "batch") && ending.len() == 2,
            "{ending:?}"
        );
        let more = Target::pod_templates_and(Target::RESIZES);
        assert_eq!(
            (&more[..9], more[9]),
            (&Target::POD_TEMPLATES[..], Target::RESIZES)
        );
    }
}
