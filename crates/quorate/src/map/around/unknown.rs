//! Fields of a custom resource, and the settings that it passes on to its servers, which the catalogue does not list.

use policy::fact::{Fact, Statement};
use serde_json::Value;
use workload::Node;
use workload::catalogue::{self, Reviewed, System, Way, dotted, words};
use workload::configuration::items;
use workload::quantity::Quantity;

use crate::map::around::objects::{Around, Object, Workload};

/// The default ports of the systems whose settings an operator passes on.
#[rustfmt::skip]
const USUAL_PORTS: [u16; 19] = [
    1883, 2181, 3306, 5432, 5551, 5552, 5671, 5672, 6379, 8883, 9200, 9300, 15671, 15672, 15674, 15675, 15691, 15692, 27017,
];

/// A field without fields of its own, or a line of a file in one.
struct Leaf<'a> {
    /// The keys that lead to it, with dots between them.
    name: String,
    value: String,
    node: Node<'a>,
}

pub(super) fn statements(around: &Around<'_>, workload: &Workload<'_>) -> Vec<Statement> {
    let system = around.system.system.and_then(catalogue::system);
    let Some(system) = system.filter(|_| workload.created.is_some()) else {
        return Vec::new();
    };
    let mut positions = [false, true]
        .map(|is_parent| around.applied.resource(workload.position, is_parent))
        .to_vec();
    positions.dedup();

    let of_resource = |position| {
        let resource = Object::at(around.applied, position);
        resource.states(Fact::Running, || {
            Ok(about(around, system, &resource, resource.node.get("spec")?))
        })
    };
    positions.into_iter().flat_map(of_resource).collect()
}

fn about(
    around: &Around<'_>,
    system: &System,
    resource: &Object<'_>,
    spec: Node<'_>,
) -> Vec<Statement> {
    let Some(review) = system.reviewed() else {
        return Vec::new();
    };
    let group = resource.identity.api_version.split('/').next();
    let kind = format!("{}/{}", group.unwrap_or_default(), resource.identity.kind);
    let (holders, fields): (Vec<_>, Vec<_>) = leaves(spec, review.passed_on)
        .into_iter()
        .partition(|leaf| review.passed_on.contains(&leaf.name.as_str()));

    let room = Room::of(&fields);
    let settings = holders.iter().flat_map(|it| settings(system, it.node));
    let of_settings = settings.filter_map(|setting| doubt(review, &room, &setting));
    let mut all: Vec<Statement> = of_settings.collect();

    if let Some(known) = review.fields_of(&kind) {
        all.extend(fields.iter().filter_map(|field| {
            let unknown = field.unknown_in(known)?;
            let name = format!("spec.{}", field.name);
            Some(Statement::unknown_setting(&name, &unknown).at(field.node.path()))
        }));
    } else {
        let reason = format!("the operator reads {}", resource.spoken());
        let assumption = "the other fields of the custom resource are valid and harmless";
        all.push(Statement::number(Fact::Running, around.members(), reason).assuming(assumption));
    }
    Statement::limit_unknown_settings(all)
}

fn doubt(review: &Reviewed, room: &Room, setting: &Leaf<'_>) -> Option<Statement> {
    let Leaf { name, value, node } = setting;
    let statement = if let Some(filled) = room.filled_by(&dotted(name), value) {
        let reason = format!("{name} leaves no room in the {filled}");
        Statement::unknown(Fact::Running, reason, format!("lower {name}"))
    } else if let Some(problem) = unreachable(setting, room) {
        Statement::unknown(
            Fact::Running,
            format!("{name} {problem}"),
            format!("check {name}"),
        )
    } else {
        Statement::unknown_setting(name, &review.unknown(Way::Key, name, value)?)
    };
    Some(statement.at(node.path()))
}

/// Returns the fault of a setting that listens on loopback or on another port, or that reads a file which nothing mounts.
fn unreachable(setting: &Leaf<'_>, room: &Room) -> Option<&'static str> {
    let (name, value) = (dotted(&setting.name), &setting.value);
    let has_word = |wanted| words::has_word(&name, wanted);
    let is_loopback = value.starts_with("127.") || value.starts_with("localhost");
    if is_loopback && has_word(&["bind*", "host", "listen*"]) && !has_word(&words::AUXILIARY) {
        return Some("has only a loopback address, which no other pod reaches");
    }

    let is_port = name.starts_with("listeners.tcp") || name.rsplit('.').next() == Some("port");
    let port = value.rsplit(':').next()?.parse::<u16>().ok();
    if is_port && port.is_some_and(|port| !USUAL_PORTS.contains(&port)) {
        return Some("moves a port that the Services and probes of the operator may use");
    }

    let mut mounts = room.mounts.iter();
    let is_read =
        value.starts_with('/') && has_word(&["cacertfile", "certfile", "definitions", "keyfile"]);
    (is_read
        && !room.has_certificates
        && !mounts.any(|it| value.starts_with(it) || it.starts_with(value)))
    .then_some("names a file that is in no volume")
}

impl Leaf<'_> {
    /// Returns the part of a field that a list lacks. Each item of a list must be known.
    fn unknown_in(&self, known: &catalogue::KnownSettings) -> Option<catalogue::Unknown> {
        let unknown = |value: &Value| known.unknown(Way::Key, &self.name, &text(value));
        match self.node.value()? {
            Value::Array(all) => all.iter().find_map(unknown),
            value => unknown(value),
        }
    }
}

/// Returns the settings in a field that the operator passes on: a map, the text of a file, or a list of its lines.
fn settings<'a>(system: &System, holder: Node<'a>) -> Vec<Leaf<'a>> {
    let file = match holder.value() {
        Some(Value::String(file)) => file.clone(),
        Some(Value::Array(lines)) => {
            let lines: Vec<&str> = lines.iter().filter_map(Value::as_str).collect();
            lines.join("\n")
        }
        _ => return leaves(holder, &[]),
    };
    let leaf = |(name, value): (String, String)| Leaf {
        name,
        value: items(&value),
        node: holder,
    };
    system.settings_in(&file).into_iter().map(leaf).collect()
}

/// Returns the scalars and lists of scalars below `root`, and the fields that `whole` names. Positions in lists are no part of a name.
fn leaves<'a>(root: Node<'a>, whole: &[&str]) -> Vec<Leaf<'a>> {
    let (mut leaves, mut open) = (Vec::new(), vec![(String::new(), root)]);
    while let Some((name, node)) = open.pop() {
        let is_whole = whole.contains(&name.as_str());
        match node.value() {
            None | Some(Value::Null) => {}
            Some(Value::Object(fields)) if !is_whole => {
                open.extend(fields.keys().rev().filter_map(|key| {
                    let inner =
                        [name.as_str(), if name.is_empty() { "" } else { "." }, key].concat();
                    Some((inner.chars().take(200).collect(), node.entry(key).ok()?))
                }));
            }
            Some(Value::Array(all)) if !is_whole && all.iter().all(Value::is_object) => {
                let all = node.items().unwrap_or_default().into_iter().rev();
                open.extend(all.map(|item| (name.clone(), item)));
            }
            Some(value) => {
                let value = text(value);
                leaves.push(Leaf { name, value, node });
            }
        }
    }
    leaves
}

/// Returns a value as the lists of the catalogue write it.
fn text(value: &Value) -> String {
    match value {
        Value::String(text) => items(text),
        Value::Array(all) => all.iter().map(text).collect::<Vec<_>>().join(","),
        Value::Object(_) => String::new(),
        _ => value.to_string(),
    }
}

/// The memory, the volumes and the files that a custom resource gives its servers.
struct Room {
    mounts: Vec<String>,
    has_certificates: bool,
    /// The largest limit, in bytes.
    memory: Option<i64>,
    /// The largest volume, in bytes.
    volume: Option<i64>,
}

impl Room {
    fn of(fields: &[Leaf<'_>]) -> Self {
        let largest = |endings: &[&str]| {
            let all = fields.iter().filter(|field| {
                let name = field.name.to_lowercase();
                endings.iter().any(|ending| name.ends_with(ending))
            });
            all.filter_map(|field| Quantity::of(&field.node).ok()??.whole())
                .max()
        };
        let mounts = fields.iter().filter(|it| it.name.ends_with("mountPath"));
        Self {
            mounts: mounts.take(64).map(|it| it.value.clone()).collect(),
            has_certificates: fields.iter().any(|it| it.name.starts_with("tls.")),
            memory: largest(&["limits.memory"]),
            volume: largest(&["storage", "storage.size"]),
        }
    }

    /// Returns the words for the room that a setting takes whole.
    fn filled_by(&self, name: &str, value: &str) -> Option<&'static str> {
        if self.memory.is_some() && words::buffer_size(name, value) >= self.memory {
            Some("memory limit")
        } else {
            (self.volume.is_some() && words::disk_size(name, value) >= self.volume)
                .then_some("volume")
        }
    }
}
