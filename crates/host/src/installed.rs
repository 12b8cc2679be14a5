//! Policies as an administrator installs them, with their modes, groups, selectors and conditions.
//!
//! They come as `.wasm` files, or as an administrator installs them: in the `policies.yml` of a policy-server, or as custom resources
//! of Kubewarden. Their decisions are those of the policy-server.

use std::collections::BTreeMap;
use std::fs;
use std::path::{Path, PathBuf};
use std::sync::Arc;
use std::sync::atomic::{AtomicBool, Ordering};

use anyhow::{Context, Result, bail, ensure};
use cluster::Cluster;
use policy::Level;
use serde::Deserialize;
use serde_json::{Map, Value};
use workload::Node;
use workload::selector::{Answer, Labels, Selector};

use crate::engine::{Engine, Limits};
use crate::error::Error;
use crate::expression::Expression;
use crate::grants::Grants;
use crate::guest::{Guest, ValidationResponse, kinds};
use crate::metadata::{ContextAwareResource, Rule};

/// Returns whether the `matchConditions` of a policy hold for a request.
pub type Conditions = Box<dyn Fn(&Value) -> Result<bool, String> + Send + Sync>;

/// Compiles CEL expressions, each with its name. The crate `quorate-conditions` has such a function.
pub type Compiler = fn(&[(&str, &str)]) -> Result<Conditions, String>;

/// A policy, or a group of policies, with its settings.
pub struct Installed {
    name: String,
    spec: Spec,
    /// The policy; for a group its members, by their names.
    members: BTreeMap<String, Guest>,
    conditions: Conditions,
    /// Whether it has exceeded its time limit. It is not asked again: it could do so for every object.
    is_stuck: AtomicBool,
}

/// An entry of `policies.yml`, or the `spec` of a custom resource.
#[derive(Debug, Default, Clone, Deserialize)]
#[serde(rename_all = "camelCase", default)]
struct Spec {
    #[serde(flatten)]
    member: Member,
    /// The mode in `policies.yml`.
    policy_mode: Option<Mode>,
    /// The mode in a custom resource.
    mode: Option<Mode>,
    allowed_to_mutate: bool,
    mutating: bool,
    message: Option<String>,
    expression: Option<Expression>,
    policies: BTreeMap<String, Member>,
    rules: Option<Vec<Rule>>,
    object_selector: Value,
    namespace_selector: Value,
    match_conditions: Vec<MatchCondition>,
    failure_policy: FailurePolicy,
    /// The namespace of an `AdmissionPolicy`, which sees no other.
    #[serde(skip)]
    own_namespace: Option<String>,
}

/// The module of a policy, and what it gets.
#[derive(Debug, Default, Clone, Deserialize)]
#[serde(rename_all = "camelCase", default)]
struct Member {
    module: String,
    settings: Option<Map<String, Value>>,
    context_aware_resources: Vec<ContextAwareResource>,
    host_capabilities: Vec<String>,
}

/// The treatment of a request if a condition of the policy has no value.
#[derive(Debug, Default, Clone, Copy, PartialEq, Eq, Deserialize)]
enum FailurePolicy {
    #[default]
    Fail,
    Ignore,
}

/// An expression that decides whether the API server asks the policy.
#[derive(Debug, Clone, Deserialize)]
struct MatchCondition {
    name: String,
    expression: String,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, Deserialize)]
#[serde(rename_all = "lowercase")]
enum Mode {
    Protect,
    Monitor,
}

/// Loads modules, with their default settings.
///
/// # Errors
/// The first file that is no Kubewarden policy, or cannot be read.
pub fn modules(files: &[impl AsRef<Path>]) -> Result<Vec<Installed>> {
    if files.is_empty() {
        return Ok(Vec::new());
    }
    let engine = Engine::new(Limits::default());
    let load = |file: &Path| {
        let policy = Guest::load(&engine, &fs::read(file)?)?.with_settings(Map::new())?;
        let name = file.file_name().unwrap_or_default().display().to_string();
        let members = BTreeMap::from([(name.clone(), policy)]);
        // Its metadata say whether it mutates.
        let spec = Spec {
            allowed_to_mutate: true,
            ..Spec::default()
        };
        anyhow::Ok(Installed {
            name,
            spec,
            members,
            conditions: Box::new(|_| Ok(true)),
            is_stuck: AtomicBool::new(false),
        })
    };
    files
        .iter()
        .map(|file| load(file.as_ref()).with_context(|| file.as_ref().display().to_string()))
        .collect()
}

/// Loads the policies that a file installs. Modules of a registry must lie in `folder`, as `NAME.wasm`.
///
/// # Errors
/// The first policy that cannot run here, with the reason.
pub fn policies(file: &Path, folder: Option<&Path>, compile: Compiler) -> Result<Vec<Installed>> {
    let mut specs = Vec::new();
    if let Ok(entries) = fs::read_dir(file) {
        let mut files: Vec<_> = entries.flatten().map(|entry| entry.path()).collect();
        files.retain(|file| is_yaml(file));
        files.sort();
        for file in &files {
            specs.extend(specs_in(file)?);
        }
    } else {
        specs = specs_in(file)?;
    }
    ensure!(!specs.is_empty(), "{} has no policy", file.display());
    let engine = Engine::new(Limits::default());
    let load = |(name, spec): (String, Spec)| {
        Installed::new(&engine, &name, spec, folder, compile)
            .with_context(|| format!("policy {name}"))
    };
    specs.into_iter().map(load).collect()
}

pub(crate) fn is_yaml(file: &Path) -> bool {
    file.extension()
        .is_some_and(|it| it == "yaml" || it == "yml")
}

/// Returns the policies in one file, with their names.
fn specs_in(file: &Path) -> Result<Vec<(String, Spec)>> {
    let name = file.display().to_string();
    let text = fs::read(file).with_context(|| format!("cannot read {name}"))?;
    let documents = manifest::parse(&name, &text).checked(&name);
    let mut specs = Vec::new();
    for document in documents.map_err(anyhow::Error::msg)? {
        let read = |pointer: &str, value: &Value| -> Result<Spec> {
            let place = document.locate(pointer);
            Spec::deserialize(value)
                .with_context(|| format!("{name}:{}:{}: no policy", place.line, place.column))
        };
        match document.type_meta() {
            Some((api_version, kind)) if api_version.starts_with("policies.kubewarden.io/") => {
                if kind == "PolicyServer" {
                    continue;
                }
                let text = |key: &str| document.value["metadata"][key].as_str();
                let mut spec = read("/spec", &document.value["spec"])?;
                spec.allowed_to_mutate = spec.mutating;
                spec.own_namespace = kind
                    .starts_with("AdmissionPolicy")
                    .then(|| text("namespace").unwrap_or("default").to_owned());
                // The controller grants these to every policy.
                for member in spec.policies.values_mut().chain([&mut spec.member]) {
                    member.host_capabilities = vec!["*".to_owned()];
                }
                specs.push((text("name").unwrap_or_default().to_owned(), spec));
            }
            // Other objects may lie in the same file.
            Some(_) => {}
            None => {
                for (policy, entry) in document.value.as_object().into_iter().flatten() {
                    specs.push((policy.clone(), read(&format!("/{policy}"), entry)?));
                }
            }
        }
    }
    Ok(specs)
}

impl Installed {
    fn new(
        engine: &Engine,
        name: &str,
        spec: Spec,
        folder: Option<&Path>,
        compile: Compiler,
    ) -> Result<Self> {
        let conditions = spec.match_conditions.iter();
        let conditions: Vec<_> = conditions.map(|it| (&*it.name, &*it.expression)).collect();
        let conditions = compile(&conditions).map_err(Error::Condition)?;
        let members = match &spec.expression {
            Some(expression) => {
                let unknown = expression
                    .members()
                    .find(|name| !spec.policies.contains_key(*name));
                if let Some(name) = unknown {
                    bail!("its expression names {name}, which is no policy of the group");
                }
                spec.policies.clone()
            }
            None => BTreeMap::from([(name.to_owned(), spec.member.clone())]),
        };
        let load = |(name, member): (String, Member)| {
            let file = file_of(&member.module, folder)?;
            let wasm = fs::read(&file)
                .with_context(|| format!("cannot read its module {}", file.display()))?;
            let kinds = kinds(member.context_aware_resources);
            let grants = Grants::new(&member.host_capabilities, kinds)?;
            let mut policy = Guest::load(engine, &wasm)?;
            policy.grants = grants;
            policy.rules = spec.rules.clone().unwrap_or(policy.rules);
            let settings = member.settings.unwrap_or_default();
            anyhow::Ok((name, policy.with_settings(settings)?))
        };
        let members = members.into_iter().map(load).collect::<Result<_>>()?;
        Ok(Self {
            name: name.to_owned(),
            spec,
            members,
            conditions,
            is_stuck: AtomicBool::new(false),
        })
    }

    /// Returns the name of the policy, or of the file of its module.
    pub fn name(&self) -> &str {
        &self.name
    }

    /// Returns the messages about the creation of `object`, each with its level. `cluster` answers the policy's look-ups.
    ///
    /// # Errors
    /// The module fails, or exceeds a limit.
    pub fn judge(
        &self,
        object: &Arc<Value>,
        cluster: &Arc<Cluster>,
    ) -> Result<Vec<(Level, String)>> {
        if self.is_stuck.load(Ordering::Relaxed) || !self.spec.selects(object, cluster) {
            return Ok(Vec::new());
        }
        let mut requests = self
            .members
            .values()
            .map(|policy| policy.request(object, cluster));
        let Some(request) = requests.find_map(Result::transpose).transpose()? else {
            return Ok(Vec::new());
        };
        match (self.conditions)(&request) {
            Ok(true) => {}
            Err(error) if self.spec.failure_policy != FailurePolicy::Ignore => {
                return Err(Error::Condition(error).into());
            }
            _ => return Ok(Vec::new()),
        }
        let judged = match &self.spec.expression {
            Some(expression) => self.judge_group(expression, &request, cluster),
            None => self.judge_one(&request, cluster),
        };
        let (denial, warnings) = judged.inspect_err(|error| {
            self.is_stuck
                .fetch_or(matches!(error, Error::Time(_)), Ordering::Relaxed);
        })?;
        let level = match self.spec.policy_mode.or(self.spec.mode) {
            Some(Mode::Monitor) => Level::Warning,
            _ => Level::Error,
        };
        let mut messages = Vec::from_iter(denial.map(|denial| (level, denial)));
        messages.extend(warnings.into_iter().map(|it| (Level::Warning, it)));
        Ok(messages)
    }

    /// Returns the reason for a denial, and the warnings.
    fn judge_one(
        &self,
        request: &Value,
        cluster: &Arc<Cluster>,
    ) -> Result<(Option<String>, Vec<String>), Error> {
        let Some(policy) = self.members.values().next() else {
            return Ok((None, Vec::new()));
        };
        let response = policy.validate(request, cluster)?;
        let own = response.message.as_deref();
        let own = own.unwrap_or("denied; the policy gives no reason");
        let denial = if !response.accepted {
            let message = self.spec.message.as_ref();
            Some(message.map_or(own.to_owned(), |message| format!("{message}: {own}")))
        } else if !self.spec.allowed_to_mutate && mutates(&response, request) {
            Some("the policy changes the object, but is not allowed to".to_owned())
        } else {
            None
        };
        Ok((denial, response.warnings.unwrap_or_default()))
    }

    /// Evaluates the expression of a group. Like the policy-server, it asks only the members that the expression needs.
    fn judge_group(
        &self,
        expression: &Expression,
        request: &Value,
        cluster: &Arc<Cluster>,
    ) -> Result<(Option<String>, Vec<String>), Error> {
        let mut causes = BTreeMap::new();
        let mut ask = |name: &str| -> Result<bool, Error> {
            let Some(policy) = self.members.get(name) else {
                return Ok(false);
            };
            let response = policy.validate(request, cluster)?;
            let cause = if !response.accepted {
                response.message.unwrap_or_default()
            } else if mutates(&response, request) {
                "mutation is not allowed inside of policy group".to_owned()
            } else {
                return Ok(true);
            };
            causes.insert(name.to_owned(), cause);
            Ok(false)
        };
        if expression.evaluate(&mut ask)? {
            return Ok((None, Vec::new()));
        }
        let causes = causes
            .into_iter()
            .map(|(name, cause)| format!("{name}: {cause}"));
        let lines: Vec<String> = self.spec.message.iter().cloned().chain(causes).collect();
        Ok((Some(lines.join("\n")), Vec::new()))
    }
}

impl Spec {
    /// Returns whether the selectors of the policy select the object. Labels of a namespace count if the input has it.
    fn selects(&self, object: &Value, cluster: &Cluster) -> bool {
        let metadata = &object["metadata"];
        let namespace = metadata["namespace"].as_str().unwrap_or("default");
        let (name, around) = if object["apiVersion"] == "v1" && object["kind"] == "Namespace" {
            (metadata["name"].as_str().unwrap_or_default(), object)
        } else {
            let found = cluster.find("v1", "Namespace", "", namespace);
            (namespace, found.map_or(&Value::Null, |found| found))
        };
        let mut of_namespace = labels(around);
        of_namespace.set("kubernetes.io/metadata.name", name);

        self.own_namespace.as_ref().is_none_or(|it| it == namespace)
            && matches(&self.object_selector, &labels(object))
            && matches(&self.namespace_selector, &of_namespace)
    }
}

fn labels(object: &Value) -> Labels {
    let labels = Node::root(object).string_map_at("metadata.labels");
    Labels::new(&labels.unwrap_or_default())
}

/// Returns whether a selector matches labels. Without a selector, it does.
fn matches(selector: &Value, labels: &Labels) -> bool {
    let Ok(selector) = Selector::read(&Node::root(selector)) else {
        return true;
    };
    selector.requirements().is_empty() || selector.matches(labels) == Answer::Yes
}

/// Returns whether the response changes the object of the request.
fn mutates(response: &ValidationResponse, request: &Value) -> bool {
    response
        .mutated_object
        .as_ref()
        .is_some_and(|mutated| *mutated != request["object"])
}

/// Returns the file of a module. Quorate opens no connection, so it takes those of a registry from a folder.
fn file_of(module: &str, folder: Option<&Path>) -> Result<PathBuf> {
    if let Some(path) = module.strip_prefix("file://") {
        return Ok(PathBuf::from(path));
    }
    let name = module.rsplit('/').next().unwrap_or_default();
    let name = name.split(['@', ':']).next().unwrap_or_default();
    let folder = folder.with_context(|| {
        format!(
            "its module {module} is not here; pull it, and name its directory with --policy-modules"
        )
    })?;
    Ok(folder.join(format!("{}.wasm", name.trim_end_matches(".wasm"))))
}

#[test]
fn a_namespace_whose_labels_are_no_mapping_has_only_its_name() {
    let namespace = serde_json::json!({"apiVersion": "v1", "kind": "Namespace", "metadata": {"name": "a", "labels": ["b"]}});
    let spec = Spec {
        namespace_selector: serde_json::json!({"matchLabels": {"kubernetes.io/metadata.name": "a"}}),
        ..Spec::default()
    };
    assert!(spec.selects(&namespace, &Cluster::new([])));
}
