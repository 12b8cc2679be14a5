//! The settings of a policy: its own, and those that all policies share, in one flat object.
//!
//! Each setting is declared once, in [`settings!`](crate::settings!). Reading, `questions-ui.yml`, the tables in the documentation and the schema of
//! the Helm chart follow from that declaration.

use std::fmt;

use serde::Deserialize;
use serde::de::DeserializeOwned;
use serde_json::{Map, Value};
use workload::catalogue::Model;
use workload::node::shorten;
use workload::quantity::Quantity;
use workload::selector::Selector;
use workload::{FieldError, Node};

use crate::Policy;

/// The declaration of a setting.
#[derive(Debug, PartialEq, Eq)]
pub struct Setting {
    /// The key.
    pub key: &'static str,
    /// The label of its field in a form.
    pub label: &'static str,
    /// Its meaning, in one or two sentences.
    pub help: &'static str,
    /// Its type and its default.
    pub kind: Kind,
}

/// The type of a setting, with its default. `None` means that the setting has no value unless it is set.
#[derive(Debug, PartialEq, Eq)]
pub enum Kind {
    /// `true` or `false`.
    Boolean(bool),
    /// A whole number from `min` to `max`.
    Integer {
        /// The default.
        default: Option<i64>,
        /// The least number.
        min: i64,
        /// The greatest number.
        max: i64,
    },
    /// Any text.
    Text(Option<&'static str>),
    /// A text that must be set.
    RequiredText,
    /// A quantity of Kubernetes above 0, such as `500m` or `1Gi`.
    Quantity,
    /// One of several names; the first is the default.
    Choice(&'static [&'static str]),
    /// One of several names, or none of them.
    OptionalChoice(&'static [&'static str]),
    /// A list of texts, empty by default.
    Texts,
    /// A list of texts with this default.
    TextsOr(&'static [&'static str]),
    /// A label selector of Kubernetes.
    Selector,
    /// An object with these fields.
    Object(&'static [Setting]),
    /// A list of objects with these fields, empty by default.
    Objects(&'static [Setting]),
}

impl Setting {
    /// Returns the declaration of the setting `key`.
    pub const fn new(
        key: &'static str,
        label: &'static str,
        kind: Kind,
        help: &'static str,
    ) -> Self {
        Self {
            key,
            label,
            help,
            kind,
        }
    }
}

/// Declares settings: a type with a field for each, and its constant `DECLARED` for [`Policy::SETTINGS`].
///
/// The comment of a field is the text that users read. `setting` has its key, its label in a form, and its type with the default.
///
/// ```
/// use policy::settings::Kind;
///
/// policy::settings! {
///     /// The settings.
///     pub struct OddReplicas {
///         /// Allows a scale to 0.
///         #[setting("allowZero", "Allow zero", Kind::Boolean(true))]
///         allow_zero: bool,
///     }
/// }
/// assert_eq!(OddReplicas::DECLARED[0].help, "Allows a scale to 0.");
/// ```
#[macro_export]
macro_rules! settings {
    ($(
        $(#[$attribute:meta])*
        $visibility:vis struct $name:ident {$(
            $(#[doc = $help:literal])+
            #[setting($key:literal, $label:literal, $kind:expr)]
            $(#[$more:meta])*
            $own:vis $field:ident: $type:ty,
        )*}
    )+) => {$(
        #[derive(Debug, ::serde::Deserialize)]
        $(#[$attribute])*
        $visibility struct $name {$(
            $(#[doc = $help])+
            #[serde(rename = $key)]
            $(#[$more])*
            $own $field: $type,
        )*}

        impl $name {
            pub(crate) const DECLARED: &'static [$crate::Setting] =
                &[$($crate::Setting::new($key, $label, $kind, concat!($($help),+).trim_ascii_start())),*];
        }
    )+};
}

/// The key of the setting that says which objects a policy lists. A module reads it before all others.
pub(crate) const LOOK_UPS: &str = "lookUps";
/// The value of [`LOOK_UPS`] for the objects of all namespaces.
pub(crate) const OF_CLUSTER: &str = "cluster";

/// The account with which Flux applies a `Kustomization`.
pub const FLUX: &str = "system:serviceaccount:flux-system:kustomize-controller";

/// The settings that all policies share.
pub const SHARED: &[Setting] = CommonSettings::DECLARED;

/// The key of the setting that chooses the defaults of the others.
pub const PRESET: &str = "preset";

/// The one shared setting that only policies with edits have.
const MUTATE: &str = "mutate";

/// The one shared setting that only the policies of Quorate have.
const NEW_ERRORS: &str = "newErrors";

/// Returns the declarations of all settings of the policy `P`, its own first.
pub fn declared<P: Policy>() -> impl Iterator<Item = &'static Setting> {
    let has = |setting: &&Setting| {
        (P::MUTATES || setting.key != MUTATE)
            && (P::NEW_ERRORS_WARN || setting.key != NEW_ERRORS)
            && P::SETTINGS.iter().all(|own| own.key != setting.key)
    };
    P::SETTINGS.iter().chain(SHARED.iter().filter(has))
}

/// A setting has a wrong value.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct SettingsError {
    /// The setting, such as `exempt.namespaces`; empty for the settings as a whole.
    pub key: String,
    /// The reason, with the values that are allowed.
    pub problem: String,
}

impl SettingsError {
    /// Returns the error of the setting `key`.
    pub fn new(key: impl Into<String>, problem: impl Into<String>) -> Self {
        Self {
            key: key.into(),
            problem: problem.into(),
        }
    }
}

impl fmt::Display for SettingsError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let separator = if self.key.is_empty() { "" } else { "." };
        write!(f, "settings{separator}{}: {}", self.key, self.problem)
    }
}

impl std::error::Error for SettingsError {}

impl From<FieldError> for SettingsError {
    fn from(malformed: FieldError) -> Self {
        let key = if malformed.path.is_root() {
            String::new()
        } else {
            malformed.path.to_string()
        };
        Self::new(
            key,
            format!("Invalid value: {}: {}", malformed.found, malformed.problem),
        )
    }
}

/// A set of defaults.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Deserialize)]
#[serde(rename_all = "lowercase")]
pub enum Preset {
    /// Only faults that the manifests prove are errors.
    #[default]
    Default,
    /// Every StatefulSet must follow the rules, whatever it runs.
    Strict,
}

/// The workloads that a policy checks.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Deserialize)]
#[serde(rename_all = "lowercase")]
pub enum Scope {
    /// All.
    #[default]
    All,
    /// Those that `quorate check` checks by default.
    Stateful,
}

/// The effect of an error.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Deserialize)]
#[serde(rename_all = "lowercase")]
pub enum Action {
    /// The object is denied.
    #[default]
    Deny,
    /// The object is accepted with a warning.
    Warn,
}

/// The errors for which an UPDATE is denied.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Deserialize)]
#[serde(rename_all = "lowercase")]
pub enum OnUpdate {
    /// The findings that the UPDATE adds or makes worse.
    #[default]
    Ratchet,
    /// All.
    Enforce,
}

/// The treatment of objects that a controller creates.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Deserialize)]
#[serde(rename_all = "lowercase")]
pub enum OwnedObjects {
    /// Errors are warnings.
    #[default]
    Warn,
    /// They are judged like other objects.
    Enforce,
    /// They are not checked.
    Ignore,
}

/// The effect of the annotation by which a workload says how its members decide.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Deserialize)]
#[serde(rename_all = "lowercase")]
pub enum Declarations {
    /// The annotation decides.
    #[default]
    Trust,
    /// The annotation has no effect.
    Ignore,
}

settings! {
    /// A system that the administrator names.
    #[derive(Clone, PartialEq)]
    pub struct SystemSetting {
        /// `majority` if the members vote, `none` if they do not.
        #[setting("model", "Model", Kind::Choice(&["majority", "none"]))]
        pub model: Model,
        /// Patterns for images, one of which a container must have.
        #[setting("images", "Images", Kind::Texts)]
        pub images: Vec<String>,
        /// A label selector for the labels of the StatefulSet.
        #[setting("selector", "Selector", Kind::Selector)]
        pub selector: Option<Selector>,
    }
}

settings! {
    /// Objects and containers that the administrator exempts.
    #[derive(Clone, Default, PartialEq)]
    pub struct Exempt {
        /// Patterns for namespaces whose objects are not checked.
        #[setting("namespaces", "Namespaces", Kind::Texts)]
        pub namespaces: Vec<String>,
        /// Patterns for the names of objects that are not checked.
        #[setting("names", "Names", Kind::Texts)]
        pub names: Vec<String>,
        /// A label selector for objects that are not checked.
        #[setting("labels", "Labels", Kind::Selector)]
        pub labels: Option<Selector>,
        /// Patterns for the names of containers that are not checked, such as injected sidecars.
        #[setting("containers", "Containers", Kind::Texts)]
        pub containers: Vec<String>,
        /// Patterns for the images of containers that are not checked.
        #[setting("images", "Images", Kind::Texts)]
        pub images: Vec<String>,
        /// Patterns for the names of users whose requests are not checked.
        #[setting("users", "Users", Kind::Texts)]
        pub users: Vec<String>,
        /// Lets an object exempt itself with the annotation `quorate.dev/exempt-POLICY: reason`. The policy then answers with a
        /// warning that holds the reason.
        #[setting("annotation", "By annotation", Kind::Boolean(false))]
        pub annotation: bool,
    }
}

settings! {
    /// The settings that all policies share.
    #[derive(Clone, PartialEq)]
    pub struct CommonSettings {
        /// The set of defaults. `strict` requires an odd count, a PodDisruptionBudget, anti-affinity, non-root, probes and limits of every
        /// StatefulSet, also if Quorate does not know its image. Settings that you set yourself take precedence.
        #[setting("preset", "Preset", Kind::Choice(&["default", "strict"]))]
        pub preset: Preset,
        /// The workloads to check. `stateful` checks only StatefulSets and the systems that Quorate recognises, as `quorate check`
        /// does by default. `all` also checks other workloads and Jobs.
        #[setting("scope", "Scope", Kind::Choice(&["all", "stateful"]))]
        pub scope: Scope,
        /// The effect of an error. `deny` denies the request. `warn` accepts it with a warning, and the audit still fails.
        #[setting("action", "Action", Kind::Choice(&["deny", "warn"]))]
        pub action: Action,
        /// Your own last line for each denial, such as where to ask for help.
        #[setting("message", "Message", Kind::Text(None))]
        pub message: Option<String>,
        /// The errors for which an update is denied. `ratchet` denies only errors that the update adds or makes worse; older
        /// ones are warnings. `enforce` denies all of them, except in fields that Kubernetes does not let anybody change.
        #[setting("onUpdate", "On update", Kind::Choice(&["ratchet", "enforce"]))]
        pub on_update: OnUpdate,
        /// The effect of an error that is new in this release of Quorate. `warn` accepts the request with a warning, so that an
        /// upgrade denies nothing that was accepted before. `deny` treats it like other errors, and so does the next release.
        #[setting("newErrors", "New errors", Kind::Choice(&["warn", "deny"]))]
        pub new_errors: Action,
        /// Applies the edits that fix errors. The policy needs `mutating: true` in its own resource, too; without it,
        /// Kubewarden denies each request that the policy would change.
        #[setting("mutate", "Mutate", Kind::Boolean(false))]
        pub mutate: bool,
        /// The treatment of objects that a controller creates. `warn` turns errors into warnings that name the owner. `enforce`
        /// checks them like other objects. `ignore` does not check them.
        #[setting("ownedObjects", "Owned objects", Kind::Choice(&["warn", "enforce", "ignore"]))]
        pub owned_objects: OwnedObjects,
        /// Patterns for the user names of operators, such as `system:serviceaccount:kafka:strimzi-cluster-operator`. The policy
        /// treats all their objects as owned, whatever the owner references are.
        #[setting("operators", "Operators", Kind::Texts)]
        pub operators: Vec<String>,
        /// Patterns for the user names of tools that apply workloads before their PodDisruptionBudgets and stop at the first
        /// error, as Flux does. If an object that they apply later can correct an error, the error only warns.
        #[setting("fixedOrder", "Tools with a fixed order", Kind::TextsOr(&[FLUX]))]
        pub fixed_order: Vec<String>,
        /// Objects and containers that the policy does not check. In a pattern, `*` matches any text.
        #[setting("exempt", "Exempt", Kind::Object(Exempt::DECLARED))]
        pub exempt: Exempt,
        /// The treatment of StatefulSets that Quorate does not recognise. `none` treats their pods as pods that do not vote,
        /// `majority` as members that do.
        #[setting("unknown", "Unknown systems", Kind::Choice(&["none", "majority"]))]
        pub unknown: Model,
        /// The effect of the annotation `quorate.dev/quorum` on a StatefulSet. `ignore` disregards it.
        #[setting("declarations", "Declarations", Kind::Choice(&["trust", "ignore"]))]
        pub declarations: Declarations,
        /// Systems that the catalogue does not know, or knows differently. A StatefulSet belongs to the first system of which
        /// an image or the selector matches.
        #[setting("systems", "Systems", Kind::Objects(SystemSetting::DECLARED))]
        pub systems: Vec<SystemSetting>,
        /// The objects that a policy lists to check another one. `namespace` lists those of its namespace. `cluster` lists
        /// those of all namespaces, so that the policy server keeps one connection for each kind, and not one for each kind and
        /// namespace.
        #[setting("lookUps", "Lookups", Kind::Choice(&["namespace", OF_CLUSTER]))]
        pub look_ups: String,
    }
}

impl CommonSettings {
    /// Returns whether every StatefulSet must follow the rules, also if its members do not vote.
    pub fn is_strict(&self) -> bool {
        self.preset == Preset::Strict
    }
}

/// Returns the settings with the defaults of `preset: strict`, or `None` if they have another preset.
fn with_strict_defaults<P: Policy>(settings: &Value) -> Option<Value> {
    if settings[PRESET] != "strict" {
        return None;
    }

    let mut strict: Value = serde_json::from_str(P::STRICT_SETTINGS).ok()?;
    strict[NEW_ERRORS] = "deny".into();
    for (key, value) in settings.as_object()? {
        if !value.is_null() {
            strict[key] = value.clone();
        }
    }
    Some(strict)
}

/// Reads the policy's own settings and the shared ones from one object. An absent or `null` setting has its default.
///
/// # Errors
/// The first setting with a wrong value or an unknown key, and what is allowed.
pub fn read<P: Policy>(settings: &Value) -> Result<(P, CommonSettings), SettingsError> {
    let root = Node::root(settings);
    let given = root.object().map_err(|_| {
        SettingsError::new("", format!("must be an object, not {}", shorten(settings)))
    })?;
    let known: Vec<&str> = P::SETTINGS
        .iter()
        .chain(SHARED)
        .map(|setting| setting.key)
        .collect();
    if let Some(key) = given
        .into_iter()
        .flatten()
        .map(|(key, _)| key)
        .find(|key| !known.contains(&key.as_str()))
    {
        return Err(SettingsError::new(key.as_str(), unknown_key(key, &known)));
    }

    let strict = with_strict_defaults::<P>(settings);
    let root = Node::root(strict.as_ref().unwrap_or(settings));
    let policy: P = typed(P::SETTINGS, &root)?;
    // A policy of others may have its own setting of a name that is shared by now.
    let mut common = root.value().cloned().unwrap_or_default();
    if let Some(fields) = common.as_object_mut() {
        fields.retain(|key, _| P::SETTINGS.iter().all(|own| own.key != key));
    }
    let shared: CommonSettings = typed(SHARED, &Node::root(&common))?;
    if shared.mutate && !P::MUTATES {
        return Err(SettingsError::new(
            MUTATE,
            "this policy has no edits to apply; set it to false",
        ));
    }
    let selects_all = |labels: &Selector| !labels.is_nothing() && labels.requirements().is_empty();
    if shared.exempt.labels.as_ref().is_some_and(selects_all) {
        let mut keys = settings["exempt"]["labels"]
            .as_object()
            .into_iter()
            .flatten();
        let problem = if keys.any(|(key, _)| !key.starts_with("match")) {
            "is a label selector, so write the labels below matchLabels"
        } else {
            "selects every object, so the policy would check nothing; remove it, or name a label"
        };
        return Err(SettingsError::new("exempt.labels", problem));
    }
    for (index, system) in shared.systems.iter().enumerate() {
        if system.images.is_empty() && system.selector.is_none() {
            return Err(SettingsError::new(
                format!("systems[{index}]"),
                "must have images, a selector, or both",
            ));
        }
    }
    policy.check()?;
    Ok((policy, shared))
}

/// Returns the declared settings at `node` as a type whose fields are these settings.
pub(crate) fn typed<T: DeserializeOwned>(
    declared: &[Setting],
    node: &Node<'_>,
) -> Result<T, SettingsError> {
    let complete = Value::Object(fields(declared, node)?);
    Ok(T::deserialize(Node::root(&complete))?)
}

/// Returns the declared settings at `node`, with their defaults.
fn fields(declared: &[Setting], node: &Node<'_>) -> Result<Map<String, Value>, FieldError> {
    let mut fields = Map::new();
    for setting in declared {
        fields.insert(
            setting.key.to_owned(),
            setting.value(&node.get(setting.key)?)?,
        );
    }
    Ok(fields)
}

impl Setting {
    /// Returns the value at `node`, or the default if there is none.
    fn value(&self, node: &Node<'_>) -> Result<Value, FieldError> {
        let given = node.value().cloned();
        Ok(match &self.kind {
            Kind::Boolean(default) => node.boolean()?.unwrap_or(*default).into(),
            Kind::Integer { default, min, max } => match node.int64()? {
                Some(number) if number < *min => {
                    return Err(FieldError::new(node, &format!("must be at least {min}")));
                }
                Some(number) if number > *max => {
                    return Err(FieldError::new(node, &format!("must be at most {max}")));
                }
                number => number.or(*default).into(),
            },
            Kind::Text(default) => node.string()?.or(*default).into(),
            Kind::RequiredText => match node.string()? {
                Some(text) => text.into(),
                None => return Err(FieldError::new(node, "must be a string")),
            },
            Kind::Quantity => match Quantity::of(node)? {
                Some(amount) if amount.is_zero() || amount.is_negative() => {
                    return Err(FieldError::new(node, "must be more than 0"));
                }
                _ => given.unwrap_or_default(),
            },
            Kind::Choice(names) | Kind::OptionalChoice(names) => match node.value() {
                Some(Value::String(name)) if names.contains(&name.as_str()) => name.as_str().into(),
                None if matches!(self.kind, Kind::Choice(_)) => names.first().copied().into(),
                None => Value::Null,
                Some(_) => {
                    return Err(FieldError::new(
                        node,
                        &format!("must be one of {}", names.join(", ")),
                    ));
                }
            },
            Kind::TextsOr(default) if given.is_none() => default.iter().copied().collect(),
            Kind::Texts | Kind::TextsOr(_) => {
                for item in node.items()? {
                    if item.string()?.is_none() {
                        return Err(FieldError::new(&item, "must be a string"));
                    }
                }
                given.unwrap_or_else(|| Value::Array(Vec::new()))
            }
            Kind::Selector => {
                Selector::read(node)?;
                given.unwrap_or_default()
            }
            Kind::Object(declared) => Value::Object(object(declared, node)?),
            Kind::Objects(declared) => {
                let items = node.items()?;
                let item = |item: Node<'_>| {
                    if item.is_absent() {
                        return Err(FieldError::new(&item, "must be an object"));
                    }
                    Ok(Value::Object(object(declared, &item)?))
                };
                Value::Array(items.into_iter().map(item).collect::<Result<_, _>>()?)
            }
        })
    }
}

/// Returns the fields of a nested object. Other keys are refused.
fn object(declared: &[Setting], node: &Node<'_>) -> Result<Map<String, Value>, FieldError> {
    let known: Vec<&str> = declared.iter().map(|setting| setting.key).collect();
    for (key, value) in node.object()?.into_iter().flatten() {
        if !known.contains(&key.as_str()) {
            let unknown = Node::at(value, node.path().field(key));
            return Err(FieldError::new(&unknown, &unknown_key(key, &known)));
        }
    }
    fields(declared, node)
}

fn unknown_key(key: &str, known: &[&str]) -> String {
    let nearest = known.iter().map(|name| (distance(key, name), name)).min();
    match nearest {
        Some((distance, name)) if distance <= 2.max(name.len() / 3) => {
            format!("unknown key; did you mean {name}?")
        }
        _ => format!("unknown key; the keys are {}", known.join(", ")),
    }
}

/// Returns how many bytes must be changed, added or removed to get from one name to the other. Letter case does not count.
fn distance(from: &str, to: &str) -> usize {
    // A hostile key must not cost more than a real one.
    let from = from.as_bytes().get(..64).unwrap_or(from.as_bytes());
    let mut row: Vec<usize> = (0..=from.len()).collect();
    for (line, letter) in to.bytes().enumerate() {
        let (mut diagonal, mut left) = (line, line + 1);
        if let Some(first) = row.first_mut() {
            *first = left;
        }
        for (above, other) in row.iter_mut().skip(1).zip(from) {
            let replaced = diagonal + usize::from(!letter.eq_ignore_ascii_case(other));
            diagonal = *above;
            left = replaced.min(diagonal + 1).min(left + 1);
            *above = left;
        }
    }
    row.last().copied().unwrap_or_default()
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;
    use crate::{Finding, Review, RuleError, Target};

    #[derive(Debug, Deserialize)]
    #[serde(rename_all = "camelCase")]
    struct Example {
        max_replicas: Option<i32>,
        names: Vec<String>,
    }

    impl Policy for Example {
        const NAME: &'static str = "example";
        const STRICT_SETTINGS: &'static str = r#"{"maxReplicas": 9}"#;
        const TARGETS: &'static [Target] = &[];
        const SETTINGS: &'static [Setting] = &[
            Setting::new(
                "maxReplicas",
                "",
                Kind::Integer {
                    default: None,
                    min: 1,
                    max: i64::MAX,
                },
                "",
            ),
            Setting::new("names", "", Kind::Texts, ""),
        ];

        fn check(&self) -> Result<(), SettingsError> {
            match self.max_replicas {
                Some(1) if self.names.len() > 1 => {
                    Err(SettingsError::new("maxReplicas", "is less than the names"))
                }
                _ => Ok(()),
            }
        }

        fn judge(&self, _: &Review<'_>) -> Result<Vec<Finding>, RuleError> {
            Ok(Vec::new())
        }
    }

    fn refused(settings: &Value) -> String {
        read::<Example>(settings).unwrap_err().to_string()
    }

    #[test]
    fn own_and_shared_settings_live_in_one_object() {
        let (own, shared) = read::<Example>(
            &json!({ "maxReplicas": 7, "action": "warn", "unknown": "none", "names": null }),
        )
        .unwrap();
        assert_eq!((own.max_replicas, own.names.len()), (Some(7), 0));
        assert_eq!((shared.action, shared.unknown), (Action::Warn, Model::None));
        let (_, defaults) = read::<Example>(&Value::Null).unwrap();
        assert_eq!(
            (defaults.action, defaults.unknown, defaults.systems),
            (Action::Deny, Model::None, vec![])
        );
    }

    #[test]
    fn an_unknown_key_is_refused_by_name_with_the_nearest() {
        assert_eq!(
            refused(&json!({ "maxreplica": 7 })),
            "settings.maxreplica: unknown key; did you mean maxReplicas?"
        );
        assert_eq!(
            refused(&json!({ "acton": "warn" })),
            "settings.acton: unknown key; did you mean action?"
        );
        assert!(
            refused(&json!({ "completelyDifferent": 7 }))
                .contains("the keys are maxReplicas, names, preset")
        );
        assert!(refused(&json!({ "x".repeat(100_000): 7 })).contains("unknown key"));
        assert!(
            refused(&json!({ "exempt": { "namespace": [] } }))
                .starts_with("settings.exempt.namespace: Invalid value: []: unknown key; did you mean namespaces?")
        );
    }

    #[test]
    fn a_wrong_value_is_told_with_its_key_and_what_is_allowed() {
        assert_eq!(
            refused(&json!({ "action": "block" })),
            "settings.action: Invalid value: \"block\": must be one of deny, warn"
        );
        assert_eq!(
            refused(&json!({ "maxReplicas": 0.5 })),
            "settings.maxReplicas: Invalid value: 0.5: must be a whole number"
        );
        assert_eq!(
            refused(&json!({ "maxReplicas": 0 })),
            "settings.maxReplicas: Invalid value: 0: must be at least 1"
        );
        assert_eq!(
            refused(&json!({ "names": ["a", 1] })),
            "settings.names[1]: Invalid value: 1: must be a string"
        );
        assert!(
            refused(&json!({ "exempt": { "labels": { "matchLabels": { "a": 1 } } } }))
                .starts_with("settings.exempt.labels")
        );
        assert!(
            refused(&json!({ "systems": [{ "model": "none" }] }))
                .starts_with("settings.systems[0]: must have images")
        );
        assert!(refused(&json!([])).contains("must be an object"));
        assert!(refused(&json!({ "mutate": true })).contains("no edits to apply"));
        let both = json!({ "maxReplicas": 1, "names": ["a", "b"] });
        assert_eq!(
            refused(&both),
            "settings.maxReplicas: is less than the names"
        );
    }

    #[test]
    fn labels_without_match_labels_are_told_what_they_lack() {
        let refusal = refused(&json!({ "exempt": { "labels": { "tier": "test" } } }));
        assert!(
            refusal.ends_with("write the labels below matchLabels"),
            "{refusal}"
        );
        assert!(refused(&json!({ "exempt": { "labels": {} } })).contains("selects every object"));
    }

    #[test]
    fn the_strict_preset_changes_only_defaults() {
        let read = |settings: Value| {
            let (own, shared) = read::<Example>(&settings).unwrap();
            (own.max_replicas, shared.new_errors)
        };
        assert_eq!(read(json!({ "preset": "default" })), (None, Action::Warn));
        assert_eq!(
            read(json!({ "preset": "strict", "maxReplicas": null })),
            (Some(9), Action::Deny)
        );
        assert_eq!(
            read(json!({ "preset": "strict", "maxReplicas": 5, "newErrors": "warn" })),
            (Some(5), Action::Warn)
        );
    }

    #[test]
    fn distances() {
        assert_eq!(distance("", "abc"), 3);
        assert_eq!(distance("action", "Action"), 0);
        assert_eq!(distance("kitten", "sitting"), 3);
    }
}
