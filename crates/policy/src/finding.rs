//! The findings of a rule, with their places, levels, texts and edits.

use std::fmt;

use serde::{Deserialize, Serialize};
use serde_json::{Value, json};
use workload::container::Container;
use workload::edit::Edit;
use workload::node::shorten;
use workload::quote::Quote;
use workload::{FieldError, Node, Path};

use crate::cluster::Listed;
pub use crate::line::one_line;
use crate::quorum::Quorum;
use crate::released;

/// The weight of a finding.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
#[serde(rename_all = "lowercase")]
pub enum Level {
    /// The object is accepted with a warning.
    Warning,
    /// The object is denied.
    Error,
}

impl Level {
    /// Returns an error if the condition holds, and else a warning.
    pub fn error_if(condition: bool) -> Self {
        if condition {
            Self::Error
        } else {
            Self::Warning
        }
    }

    /// Returns the level's name, as reports write it.
    pub fn as_str(self) -> &'static str {
        match self {
            Self::Warning => "warning",
            Self::Error => "error",
        }
    }
}

/// The problem with a field, in the API server's own words: `Error.ErrorBody` in
/// `k8s.io/apimachinery/pkg/util/validation/field/errors.go`.
#[derive(Debug, Clone, PartialEq)]
pub enum Problem {
    /// It is absent and must not be.
    Required,
    /// Its value is wrong.
    Invalid(Value),
    /// It must not be set, or not be changed in this way.
    Forbidden,
    /// It may occur only once.
    Duplicate(Value),
}

impl Problem {
    /// Returns that the field at `node` is required if it is absent, else that its value is invalid.
    pub fn at(node: &Node<'_>) -> Self {
        node.value()
            .map_or(Self::Required, |value| Self::Invalid(value.clone()))
    }
}

impl fmt::Display for Problem {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Required => f.write_str("Required value"),
            Self::Invalid(value) => write!(f, "Invalid value: {}", shorten(value)),
            Self::Forbidden => f.write_str("Forbidden"),
            Self::Duplicate(value) => write!(f, "Duplicate value: {}", shorten(value)),
        }
    }
}

/// A reference to an object.
#[derive(Debug, Clone, PartialEq, Eq, Hash, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct ObjectRef {
    /// Its API version, such as `policy/v1`.
    pub api_version: String,
    /// Its kind.
    pub kind: String,
    /// Its namespace; absent for cluster-wide kinds.
    pub namespace: Option<String>,
    /// Its name; absent if the API server generates it.
    pub name: Option<String>,
}

impl ObjectRef {
    /// Returns kind and name: `StatefulSet zk`.
    pub fn spoken(&self) -> String {
        match &self.name {
            Some(name) => format!("{} {name}", self.kind),
            None => self.kind.clone(),
        }
    }
}

/// The container that a finding is about, so that the administrator can exempt it.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct AboutContainer {
    /// The container's name.
    pub name: String,
    /// The container's image.
    pub image: String,
}

/// The words of a finding. Each is one sentence without capital and full stop.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct Text {
    /// The stable code of the finding, in kebab-case.
    pub code: &'static str,
    /// The problem, with the numbers.
    pub reason: String,
    /// The failure that it causes; may be empty.
    pub why: String,
    /// The change that fixes it; may be empty.
    pub fix: String,
}

/// The numbers and names of a finding. Each policy has one enum of them, and puts them into words in one place.
///
/// Serialize it `untagged`, with `rename_all_fields = "camelCase"`: the JSON of a finding has its fields as `facts`.
pub trait Violation: Serialize {
    /// Returns the code and the words.
    fn text(&self) -> Text;
}

/// A finding of a rule.
///
/// Its identity is the policy, the code, the subject and, if it is another than the judged one, the object. An index in a list is
/// no part of it, so that an UPDATE that only reorders adds nothing.
#[derive(Debug, Clone, PartialEq)]
#[expect(
    clippy::struct_excessive_bools,
    reason = "each is independent of the others"
)]
pub struct Finding {
    /// The stable code, in kebab-case.
    pub code: &'static str,
    /// The part of the object that it is about, such as a container's name; empty for the object as a whole.
    pub subject: String,
    /// The severity: a greater number is worse. It is compared only between findings of the same identity or threat.
    pub measure: i64,
    /// The failure that several codes share. An UPDATE is not denied for a finding that is better than an older one with the same
    /// threat. Empty if the code says it all.
    pub threat: &'static str,
    /// The weight.
    pub level: Level,
    /// The object that `path` is in; absent for the judged one.
    pub object: Option<ObjectRef>,
    /// The place.
    pub path: Path,
    /// The problem with the value there.
    pub problem: Problem,
    /// The problem.
    pub reason: String,
    /// An assumption that the finding rests on, and how to correct it; may be empty.
    pub doubt: String,
    /// The failure that it causes; may be empty.
    pub why: String,
    /// The change that fixes it; may be empty.
    pub advice: String,
    /// Its numbers and names: an object, or `null`.
    pub facts: Value,
    /// The most members that can fail at once, if it is about their nodes or zones.
    pub together: Option<i64>,
    /// The name of the object of the same kind that this one conflicts with.
    pub conflicts_with: Option<String>,
    /// The edits of the judged object that fix it.
    pub edits: Vec<Edit>,
    /// Whether `mutate: true` applies the edits. Others are for a person to decide.
    pub is_automatic: bool,
    /// An object whose creation fixes it.
    pub creates: Option<Value>,
    /// The container that it is about.
    pub container: Option<AboutContainer>,
    /// Kubernetes refuses to change the field, so an UPDATE cannot fix it.
    pub immutable: bool,
    /// It is about good practice: the object works without it. The checker then gives a warning, also where a cluster denies.
    pub is_practice: bool,
    /// It matters for every workload. The checker hides other findings about workloads that keep no state.
    pub is_general: bool,
    /// Another object whose change can remove it.
    pub(crate) depends_on: Option<ObjectRef>,
    /// The object by itself does not have it. Only known in a dry run.
    pub(crate) needs_look_ups: bool,
    /// The request may be one step from a sound state to another.
    pub(crate) is_step: bool,
    /// The last release accepted the request, although it had the code.
    pub(crate) is_new: bool,
    /// The reason why it only warns, although the rule found an error.
    pub(crate) excuse: Option<Excuse>,
    /// The sentence that names the owner of the object; empty without an owner.
    pub(crate) owner: String,
}

/// See [`Finding::identity`].
pub(crate) type Identity<'a> = (&'static str, &'a str, Option<(&'a str, Option<&'a str>)>);

impl Finding {
    /// Returns a finding that denies the object.
    #[expect(
        clippy::needless_pass_by_value,
        reason = "a violation is made for its finding"
    )]
    pub fn error(path: Path, problem: Problem, violation: impl Violation) -> Self {
        let Text {
            code,
            reason,
            why,
            fix,
        } = violation.text();
        Self {
            code,
            subject: String::new(),
            measure: 0,
            threat: "",
            level: Level::Error,
            object: None,
            path,
            problem,
            reason,
            doubt: String::new(),
            why,
            advice: fix,
            // Only a map with keys that are no texts cannot be written.
            facts: serde_json::to_value(&violation).unwrap_or_default(),
            together: None,
            conflicts_with: None,
            edits: Vec::new(),
            is_automatic: false,
            creates: None,
            container: None,
            immutable: false,
            is_practice: false,
            is_general: false,
            depends_on: None,
            needs_look_ups: false,
            is_step: false,
            is_new: false,
            excuse: None,
            owner: String::new(),
        }
    }

    /// Returns a finding that accepts the object with a warning.
    pub fn warning(path: Path, problem: Problem, violation: impl Violation) -> Self {
        Self {
            level: Level::Warning,
            ..Self::error(path, problem, violation)
        }
    }

    /// Returns an error about the value of a field, or about its absence.
    pub fn error_about(field: &Node<'_>, violation: impl Violation) -> Self {
        Self::error(field.path(), Problem::at(field), violation)
    }

    /// Returns a warning about the value of a field, or about its absence.
    pub fn warning_about(field: &Node<'_>, violation: impl Violation) -> Self {
        Self::warning(field.path(), Problem::at(field), violation)
    }

    /// Sets the container as the part of the object that it is about. The administrator can then exempt the container.
    #[must_use]
    pub fn about_container(self, container: &Container<'_>) -> Self {
        self.about(container.name)
            .in_container(container.name, container.image)
    }

    /// Sets the part of the object that it is about.
    #[must_use]
    pub fn about(mut self, subject: impl Into<String>) -> Self {
        self.subject = subject.into();
        self
    }

    /// Sets the severity: a greater number is worse.
    #[must_use]
    pub fn measure(mut self, measure: i64) -> Self {
        self.measure = measure;
        self
    }

    /// Sets the most members that can fail at once.
    #[must_use]
    pub fn together(mut self, members: i64) -> Self {
        self.together = Some(members);
        self
    }

    /// Sets the name of the object of the same kind that this one conflicts with.
    #[must_use]
    pub fn conflicts_with(mut self, name: &str) -> Self {
        self.conflicts_with = Some(name.to_owned());
        self
    }

    /// Says that the finding assumes that the members vote, if nothing but a setting says so.
    #[must_use]
    pub fn resting_on(mut self, quorum: &Quorum) -> Self {
        self.doubt = quorum.doubt();
        self
    }

    /// Sets the edits that fix it and that `mutate: true` may apply.
    #[must_use]
    pub fn fix(mut self, edits: Vec<Edit>) -> Self {
        self.edits = edits;
        self.is_automatic = true;
        self
    }

    /// Sets the edits that fix it, but that a person should decide on.
    #[must_use]
    pub fn suggest(mut self, edits: Vec<Edit>) -> Self {
        self.edits = edits;
        self.is_automatic = false;
        self
    }

    /// Sets the object whose creation fixes it.
    #[must_use]
    pub fn create(mut self, object: Value) -> Self {
        self.creates = Some(object);
        self
    }

    /// Sets the object that the path is in, if it is not the judged one.
    #[must_use]
    pub fn at(mut self, object: Option<ObjectRef>) -> Self {
        self.depends_on.clone_from(&object);
        self.object = object;
        self
    }

    /// Sets another object whose change can remove it; without a name, one that is missing. A denial then says which to apply first,
    /// and a dry run only warns. [`Finding::at`] sets it, too.
    #[must_use]
    pub fn depends_on(mut self, kind: &Listed, name: Option<&str>) -> Self {
        self.depends_on = Some(ObjectRef {
            api_version: kind.api_version.to_owned(),
            kind: kind.kind.to_owned(),
            namespace: None,
            name: name.map(str::to_owned),
        });
        self
    }

    /// Says whether the request may be one step from a sound state to another. An error then only warns.
    #[must_use]
    pub fn step(mut self, is_step: bool) -> Self {
        self.is_step = is_step;
        self
    }

    /// Says that the release of this name accepted the request, although it had the code. Until the next release, it is a new error.
    #[must_use]
    pub fn accepted_by(mut self, release: &str) -> Self {
        self.is_new = release == released::NAME;
        self
    }

    /// Sets the level.
    #[must_use]
    pub fn level(mut self, level: Level) -> Self {
        self.level = level;
        self
    }

    /// Says that Kubernetes refuses to change the field. An UPDATE is then never denied for it, not even under `onUpdate: enforce`.
    #[must_use]
    pub fn immutable(mut self) -> Self {
        self.immutable = true;
        self
    }

    /// Says that it is about good practice: see [`Finding::is_practice`].
    #[must_use]
    pub fn practice(mut self) -> Self {
        self.is_practice = true;
        self
    }

    /// Says that it matters for every workload: see [`Finding::is_general`].
    #[must_use]
    pub fn general(mut self) -> Self {
        self.is_general = true;
        self
    }

    /// Sets the container that it is about.
    #[must_use]
    pub fn in_container(mut self, name: impl Into<String>, image: impl Into<String>) -> Self {
        self.container = Some(AboutContainer {
            name: name.into(),
            image: image.into(),
        });
        self
    }

    /// Returns whether the object had the problem before this UPDATE, and it is no worse now.
    pub fn is_kept(&self) -> bool {
        self.excuse == Some(Excuse::Kept)
    }

    /// Returns whether the rule found an error, even if it only warns.
    pub fn is_violation(&self) -> bool {
        self.is_error() || self.excuse.is_some()
    }

    pub(crate) fn is_error(&self) -> bool {
        self.level == Level::Error
    }

    /// Puts the sentence that names the owner before the advice. Edits are useless, because its controller would undo them.
    pub(crate) fn point_to_owner(&mut self, sentence: String) {
        let colon = if self.advice.is_empty() { "" } else { ": " };
        self.advice = format!("{sentence}{colon}{}", self.advice);
        self.owner = sentence;
        self.edits.clear();
    }

    /// Returns the identity of the finding: the fields that are equal if two states of an object have the same problem.
    pub(crate) fn identity(&self) -> Identity<'_> {
        let object = self
            .object
            .as_ref()
            .map(|object| (object.kind.as_str(), object.name.as_deref()));
        (self.code, &self.subject, object)
    }

    /// Returns the place and the problem in the API server's form: `spec.replicas: Invalid value: 4: must be odd`.
    pub fn message(&self) -> String {
        let object = self
            .object
            .as_ref()
            .map(|object| object.spoken() + ": ")
            .unwrap_or_default();
        let problem = match &self.problem {
            Problem::Invalid(value) => format!("Invalid value: {}", Quote::field(self.path, value)),
            other => other.to_string(),
        };
        one_line(&format!(
            "{object}{}: {problem}: {}",
            self.path, self.reason
        ))
    }

    /// Returns the assumption and the failure that it causes, on one line.
    pub fn reasons(&self) -> String {
        joined(&[&self.doubt, &self.why])
    }

    /// Returns the whole finding on one line.
    pub fn line(&self) -> String {
        let order = self.depends_on.as_ref().map(|other| match other.name {
            Some(_) => format!("if you also change {}, apply it first", other.spoken()),
            None => format!("if you also create a {}, apply it first", other.kind),
        });
        let order = order.unwrap_or_default();
        joined(&[
            &self.message(),
            &self.doubt,
            &self.why,
            &self.advice,
            &order,
        ])
    }

    /// Returns the finding on one line for a warning. The API server asks for 120 characters and may cut off a warning after 256.
    /// So a long warning leaves out the reason, and a very long one the advice; the JSON of the finding has both.
    ///
    /// An error that only warns because it is new always has its advice: the user must act before the next release.
    pub fn short_line(&self) -> String {
        let message = joined(&[&self.message(), &self.doubt]);
        let advised = joined(&[&message, &self.advice]);
        if self.excuse == Some(Excuse::New) {
            return joined(&[&advised, NEW]);
        }

        let whole = joined(&[&message, &self.why, &self.advice]);
        let fits = |text: &str, length: usize| text.chars().count() <= length;
        if fits(&whole, WARNING_LENGTH) {
            whole
        } else if fits(&advised, CUT_OFF_LENGTH) {
            advised
        } else {
            joined(&[&message, &self.owner])
        }
    }

    /// Returns the finding as JSON, for `audit_annotations`, without empty fields. `patch` is its edits as a JSON Patch.
    pub fn to_json(&self, policy: &str, patch: &[Value]) -> Value {
        let mut finding = json!({
            "policy": policy,
            "code": self.code,
            "level": self.level,
            "subject": self.subject,
            "object": self.object,
            "path": self.path.pointer(),
            "message": self.message(),
            "why": self.reasons(),
            "advice": one_line(&self.advice),
            "facts": self.facts,
            "kept": self.is_kept().then_some(true),
            "new": (self.excuse == Some(Excuse::New)).then_some(true),
            "patch": patch,
            "creates": self.creates,
        });
        if let Some(fields) = finding.as_object_mut() {
            fields.retain(|key, value| key == "path" || !is_empty(value));
        }
        finding
    }
}

/// Returns whether a JSON value says nothing: `null`, or an empty text, list or object.
fn is_empty(value: &Value) -> bool {
    match value {
        Value::Null => true,
        Value::String(text) => text.is_empty(),
        Value::Array(items) => items.is_empty(),
        Value::Object(fields) => fields.is_empty(),
        _ => false,
    }
}

/// The warning before an error denies.
const NEW: &str = "the next release of Quorate denies this";
/// "Limit warnings to 120 characters if possible", `k8s.io/api/admission/v1`.
const WARNING_LENGTH: usize = 120;
/// "Individual warning messages larger than 256 characters [...] may be truncated", the same file.
const CUT_OFF_LENGTH: usize = 256;

/// Returns the parts that are not empty, on one line.
fn joined(parts: &[&str]) -> String {
    let parts: Vec<String> = parts
        .iter()
        .filter(|part| !part.is_empty())
        .map(|part| one_line(part))
        .collect();
    parts.join("; ")
}

/// The reason why an error only warns.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Excuse {
    /// It is about good practice, and the checker asks.
    Practice,
    /// The object had it before this UPDATE.
    Kept,
    /// The old object could not be judged, so it may have had the error.
    MaybeKept,
    /// The request is one step from a sound state to another.
    Step,
    /// The controller of the owner sent the request, and must be able to replace its pods.
    Owner,
    /// It depends on another object, which the same change may be about to correct.
    Order,
    /// The setting `action` is `warn`.
    Action,
    /// The last release accepted the request.
    New,
}

/// The code of the finding that a field has a value that Kubernetes refuses.
pub const MALFORMED: &str = "malformed";
/// The code of the finding that the object exempts itself.
pub const EXEMPTED: &str = "exempted";

/// The findings of the kit itself.
#[derive(Debug, Serialize)]
#[serde(untagged, rename_all_fields = "camelCase")]
pub(crate) enum KitViolation<'a> {
    /// A field that the rule reads has a value that Kubernetes refuses.
    Malformed {
        problem: &'a str,
        /// Whether the value is that of an annotation of Quorate, which Kubernetes does not check.
        is_ours: bool,
    },
    /// The object exempts itself.
    Exempted { policy: &'a str },
    /// The object exempts itself without a reason.
    ExemptionWithoutReason,
    /// The object exempts itself, but the administrator does not allow that.
    ExemptionNotAllowed,
}

impl Violation for KitViolation<'_> {
    fn text(&self) -> Text {
        let (code, reason, fix) = match self {
            Self::Malformed {
                problem,
                is_ours: true,
            } => (MALFORMED, (*problem).to_owned(), "correct the annotation"),
            Self::Malformed {
                problem,
                is_ours: false,
            } => (
                MALFORMED,
                (*problem).to_owned(),
                "correct the field; the API server refuses this value, too",
            ),
            Self::Exempted { policy } => (
                EXEMPTED,
                format!("{policy} skips this object: it exempts itself"),
                "",
            ),
            Self::ExemptionWithoutReason => (
                "exemption-without-reason",
                "an exemption without a reason has no effect".to_owned(),
                "write the reason as the annotation's value",
            ),
            Self::ExemptionNotAllowed => (
                "exemption-not-allowed",
                "this annotation has no effect here".to_owned(),
                "remove the annotation, or ask the administrator to set exempt.annotation: true in the policy's settings",
            ),
        };
        Text {
            code,
            reason,
            why: String::new(),
            fix: fix.to_owned(),
        }
    }
}

/// Returns whether the malformed field is in `object`, and not in another object that the rule has read.
pub(crate) fn is_in(object: &Node<'_>, malformed: &FieldError) -> bool {
    let found = object
        .follow(malformed.path)
        .map(|node| Quote::field(malformed.path, node.value().unwrap_or(&Value::Null)));
    found.is_ok_and(|found| found.as_str() == malformed.found)
}

/// Returns the finding that a field of `object` has a value that Kubernetes refuses.
pub(crate) fn malformed(malformed: &FieldError, object: &Node<'_>) -> Finding {
    let found = object
        .follow(malformed.path)
        .ok()
        .and_then(|node| node.value().cloned())
        .unwrap_or_default();
    let is_ours = found.is_string()
        && malformed
            .path
            .is_within(Path::fields("metadata.annotations"));
    let violation = KitViolation::Malformed {
        problem: &malformed.problem,
        is_ours,
    };
    Finding::error(malformed.path, Problem::Invalid(found), violation)
        .about(malformed.path.to_string())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[derive(Serialize)]
    #[serde(untagged, rename_all_fields = "camelCase")]
    enum Example {
        Even {
            members: i64,
            why: &'static str,
            fix: String,
        },
    }

    impl Violation for Example {
        fn text(&self) -> Text {
            let Self::Even { members, why, fix } = self;
            Text {
                code: "even",
                reason: format!("has {members} members"),
                why: (*why).to_owned(),
                fix: fix.clone(),
            }
        }
    }

    fn even(why: &'static str, fix: &str) -> Finding {
        let violation = Example::Even {
            members: 4,
            why,
            fix: fix.to_owned(),
        };
        Finding::error(
            Path::fields("spec.replicas"),
            Problem::Invalid(json!(4)),
            violation,
        )
    }

    #[test]
    fn a_line_has_the_api_servers_form() {
        let finding = even(
            "four members survive one failure, as three members do, and cost one machine more",
            "set it to 5",
        );
        assert_eq!(
            finding.line(),
            "spec.replicas: Invalid value: 4: has 4 members; four members survive one failure, as three members do, and cost one \
             machine more; set it to 5"
        );
        assert_eq!(
            finding.short_line(),
            "spec.replicas: Invalid value: 4: has 4 members; set it to 5"
        );
    }

    #[test]
    fn a_warning_drops_the_why_beyond_120_characters_and_the_advice_beyond_256() {
        let short = even("4 do as 3", "");
        assert_eq!(short.short_line(), short.line());
        let long = even("why", &"x".repeat(120));
        assert_eq!(
            long.short_line(),
            format!("{}; {}", long.message(), "x".repeat(120))
        );
        let cut_off = even("why", &"x".repeat(256));
        assert_eq!(cut_off.short_line(), cut_off.message());
        let doubtful = Finding {
            doubt: "assumed".to_owned(),
            ..cut_off
        };
        assert!(
            doubtful.short_line().ends_with("; assumed"),
            "an assumption is never left out"
        );
    }

    #[test]
    fn another_object_is_named_first() {
        let budget = ObjectRef {
            api_version: "policy/v1".to_owned(),
            kind: "PodDisruptionBudget".to_owned(),
            namespace: Some("a".to_owned()),
            name: Some("zk\n-pdb".to_owned()),
        };
        let finding = even("", "").at(Some(budget));
        assert!(
            finding
                .message()
                .starts_with("PodDisruptionBudget zk -pdb: spec.replicas: "),
            "and on one line"
        );
    }

    #[test]
    fn one_line_has_no_control_character_of_any_kind() {
        assert_eq!(one_line("a\nb\u{7f}c\u{85}dé"), "a b c dé");
        assert_eq!(one_line("Ünï\u{ad}cødé ok"), "Ünï\u{ad}cødé ok");
    }
}
