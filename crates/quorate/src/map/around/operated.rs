//! The harmful settings of the catalogue in custom resources: in that of the system, and in those for its topics, queues and indexes.
//!
//! It finds them by their names anywhere in `spec`: as fields, as variables, and as lines of a file.

use policy::Disruption;
use policy::fact::{Fact, Statement};
use serde_json::Value;
use workload::catalogue::{self, Effect, Setting, Sign, Signs};
use workload::launch::line_in;
use workload::quote::Quote;
use workload::{configuration, glob};

use crate::map::around::objects::{Around, Object, Workload};
use crate::map::catalogued;

const ON: [&str; 4] = ["1", "on", "true", "yes"];

/// The beginning of the identifiers of some systems, and a kind that configures them after they have started.
const CONFIGURING: [(&str, &str, &str); 6] = [
    (
        "elasticsearch",
        "stackconfigpolicy.k8s.elastic.co/v1alpha1",
        "StackConfigPolicy",
    ),
    ("kafka", "kafka.strimzi.io/v1", "KafkaTopic"),
    ("kafka", "kafka.strimzi.io/v1beta2", "KafkaTopic"),
    ("rabbitmq", "rabbitmq.com/v1beta1", "Policy"),
    ("rabbitmq", "rabbitmq.com/v1beta1", "Queue"),
    ("rabbitmq", "rabbitmq.com/v1beta1", "Vhost"),
];

pub(super) fn statements(around: &Around<'_>, workload: &Workload<'_>) -> Vec<Statement> {
    let system = around.system.system.and_then(catalogue::system);
    let Some(system) = system.filter(|_| workload.created.is_some()) else {
        return Vec::new();
    };
    let own = [false, true].map(|is_parent| around.applied.resource(workload.position, is_parent));
    let mut own = own.to_vec();
    own.dedup();
    let own = own
        .into_iter()
        .map(|position| Object::at(around.applied, position));

    let kinds = CONFIGURING
        .iter()
        .filter(|(id, ..)| system.id.starts_with(id));
    let configuring =
        kinds.flat_map(|(_, version, kind)| around.list(version, kind, workload.namespace));
    let configuring = configuring.filter(|resource| may_belong_to(resource, workload));

    let pods = || pods_of_resource(around, workload);
    let mut statements = Vec::new();
    for resource in own.chain(configuring) {
        let settings = Settings::of(resource.node.value_at("spec").unwrap_or_default(), &pods);
        let placed =
            |statement: Statement, seen: &Seen| resource.has(statement.about_setting(&seen.name));
        let reason = |seen: &Seen, why| {
            format!(
                "{} has {}, so it may be that {why}",
                resource.spoken(),
                seen.words
            )
        };

        for doubt in catalogued::doubts(system, around.members()) {
            statements.extend(settings.find(&doubt.signs).map(|seen| {
                let reason = reason(&seen, doubt.why);
                placed(
                    catalogued::statement(doubt, Effect::Unknown, reason, around.members()),
                    &seen,
                )
            }));
        }
        for fault in system.faults() {
            statements.extend(settings.find(&fault.signs).map(|seen| {
                let doubt = Statement::doubt(
                    fault.code,
                    Fact::Rejoins,
                    reason(&seen, fault.why),
                    fault.fix,
                );
                placed(doubt.during(&[Disruption::Always]), &seen)
            }));
        }
    }
    statements
}

/// Returns whether the cluster that a resource names begins the name of the workload.
fn may_belong_to(resource: &Object<'_>, workload: &Workload<'_>) -> bool {
    let labels = resource
        .node
        .value_at("metadata.labels")
        .unwrap_or_default();
    let cluster = resource.node.value_at("spec.rabbitmqClusterReference.name");
    let cluster = cluster.unwrap_or(&labels["strimzi.io/cluster"]).as_str();
    cluster.is_none_or(|name| workload.object.name().starts_with(&format!("{name}-")))
}

/// Returns the number of pods that the custom resource of a workload has, in all roles.
fn pods_of_resource(around: &Around<'_>, workload: &Workload<'_>) -> i64 {
    let all = around.all_workloads(workload.namespace);
    let own = all
        .iter()
        .filter(|other| other.written.identity == workload.written.identity);
    own.map(|other| other.replicas).sum()
}

/// A sign that a custom resource has.
struct Seen {
    /// The name of the setting; empty if the sign is not about a setting.
    name: String,
    /// The sign as a part of a message.
    words: String,
}

/// The content of a `spec`.
struct Settings<'p> {
    /// Each scalar, with the keys that lead to it and dots between them. The `name` of a variable is its only key.
    fields: Vec<(String, String)>,
    /// Returns the number of members that a setting can count.
    pods: &'p dyn Fn() -> i64,
}

impl<'p> Settings<'p> {
    fn of(spec: &Value, pods: &'p dyn Fn() -> i64) -> Self {
        let (mut fields, mut open) = (Vec::new(), vec![(String::new(), spec)]);
        while let Some((path, value)) = open.pop() {
            match value {
                Value::Object(variable)
                    if let (Some(name), Some(value)) =
                        (value["name"].as_str(), variable.get("value")) =>
                {
                    open.push((format!(".{name}"), value));
                }
                Value::Object(all) => open.extend(
                    all.iter()
                        .map(|(key, value)| (format!("{path}.{key}"), value)),
                ),
                Value::Array(items) => open.extend(items.iter().map(|item| (path.clone(), item))),
                Value::String(text) => fields.push((path, text.clone())),
                Value::Bool(_) | Value::Number(_) => fields.push((path, value.to_string())),
                Value::Null => {}
            }
        }
        Self { fields, pods }
    }

    /// Returns the first sign that it has. Entries with excuses are left out, because the operator may set what excuses them.
    fn find(&self, signs: &Signs) -> Option<Seen> {
        let mut when = signs.when.iter().filter(|_| signs.unless.is_empty());
        when.find_map(|sign| self.sign(sign))
    }

    fn sign(&self, sign: &Sign) -> Option<Seen> {
        let fits =
            |globs: &[&str], value: &str| globs.iter().any(|glob| glob::matches(glob, value));
        let number = |value: &str| value.split(',').find_map(|item| item.parse::<i64>().ok());
        match sign {
            Sign::Value(names, []) => self.value(names, |_| true).map(|seen| Seen {
                words: seen.name.clone(),
                ..seen
            }),
            Sign::Value(names, globs) => self.value(names, |value| fits(globs, value)),
            Sign::On(names) => self.value(names, |value| ON.contains(&value)),
            Sign::Above(names, limit) => self.value(names, |value| number(value) > Some(*limit)),
            Sign::AboveMembers(names) => {
                self.value(names, |value| number(value) > Some((self.pods)()))
            }
            Sign::Text(globs) | Sign::Setup(globs) => {
                self.fields.iter().find_map(|(path, value)| {
                    let key = path.rsplit('.').next().unwrap_or_default();
                    let line = line_in(value, globs)
                        .or_else(|| line_in(&format!("{key}: {value}"), globs))?;
                    Some(Seen {
                        name: String::new(),
                        words: format!("`{line}`"),
                    })
                })
            }
            Sign::Image(globs) => self.value(&[Setting::Key("image")], |image| fits(globs, image)),
            Sign::All(signs) => {
                let all: Vec<Seen> = signs
                    .iter()
                    .map(|sign| self.sign(sign))
                    .collect::<Option<_>>()?;
                let words: Vec<&str> = all.iter().map(|seen| seen.words.as_str()).collect();
                Some(Seen {
                    name: all.first()?.name.clone(),
                    words: words.join(" and "),
                })
            }
            _ => None,
        }
    }

    /// Returns a setting whose value, in lower case, `is_meant` accepts. It is a field, or a line in the text of a field.
    fn value(&self, names: &[Setting], is_meant: impl Fn(&str) -> bool) -> Option<Seen> {
        names.iter().map(Setting::name).find_map(|name| {
            let ending = format!("*.{name}");
            let values = self.fields.iter().filter_map(|(path, text)| {
                if glob::matches(&ending, path) {
                    return Some(text.clone());
                }
                configuration::value(text, name).or_else(|| configuration::directive(text, name))
            });
            let value = values
                .map(|value| value.to_lowercase())
                .find(|value| is_meant(value))?;
            Some(Seen {
                name: name.to_owned(),
                words: format!("{name} = {}", Quote::deciding(&value)),
            })
        })
    }
}
