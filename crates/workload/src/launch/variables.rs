//! The variables that the kubelet gives a container: `makeEnvironmentVariables` in `pkg/kubelet/kubelet_pods.go`.

use std::rc::Rc;

use serde_json::Value;

use super::text::{Certainty, Text};
use super::{ConfigFile, FileKey, Limit, OfPod, Place, Pod};
use crate::container::{Container, Piece, pieces};
use crate::member::{POD_INDEX, POD_NAME};
use crate::named::Named;
use crate::node::{field, items, text};
use crate::{FieldError, Node};

/// The most sources of `envFrom` that are read for one container, from the last.
pub(super) const MOST_SOURCES: usize = 8;

/// An entry of `env`.
struct Own<'a> {
    name: &'a str,
    /// Its `value`, with the variables before it replaced. Without one, a reference to the entry itself.
    text: Text<'a>,
    /// Its `valueFrom`.
    source: Option<&'a Value>,
}

/// The variables of a container before a script changes them.
pub(super) struct Variables<'a> {
    pod: Rc<Pod<'a>>,
    container: Node<'a>,
    own: Vec<Own<'a>>,
    /// The position of the last entry of each name.
    positions: Named<usize>,
    /// The last sources of `envFrom`, the latest first, because it replaces the others.
    sources: Vec<Node<'a>>,
    has_more_sources: bool,
}

impl<'a> Variables<'a> {
    pub(super) fn read(pod: &Rc<Pod<'a>>, container: &Container<'a>) -> Result<Self, FieldError> {
        let sources = container.node.items_at("envFrom")?;
        let mut variables = Self {
            pod: Rc::clone(pod),
            container: container.node,
            own: Vec::new(),
            positions: Named::default(),
            has_more_sources: sources.len() > MOST_SOURCES,
            sources: sources.into_iter().rev().take(MOST_SOURCES).collect(),
        };

        for variable in container.env()? {
            let source = variable.node.get("valueFrom")?;
            let text = if let Some(value) = &variable.value {
                variables.expand(value, variable.node.get("value")?)
            } else {
                // Reports a reference of a wrong type.
                source.text_at("configMapKeyRef.name")?;
                source.text_at("configMapKeyRef.key")?;

                let place = Place {
                    field: source,
                    file: None,
                };
                Text::new(
                    ["$(", variable.name, ")"].concat(),
                    certainty_of(source.value()),
                    &place,
                )
            };
            *variables.positions.get_or_add(variable.name, || 0) = variables.own.len();
            variables.own.push(Own {
                name: variable.name,
                text,
                source: source.value(),
            });
        }
        Ok(variables)
    }

    /// Returns the text of a field with its references `$(NAME)` replaced.
    pub(super) fn expand(&self, written: &str, field: Node<'a>) -> Text<'a> {
        let mut expanded = Text::new("", Certainty::Literal, &Place { field, file: None });
        for piece in pieces(written) {
            match piece {
                Piece::Text(text) => expanded.push(text, Certainty::Literal),
                Piece::Reference(name) => match self.referred(name) {
                    Ok(value) => expanded.push(&value.text, value.certainty),
                    Err(certainty) => expanded.push(&["$(", name, ")"].concat(), certainty),
                },
            }
        }
        expanded
    }

    /// Returns the value for a reference, at the cost of the budget. Otherwise returns the certainty of the reference itself.
    pub(super) fn referred(&self, name: &str) -> Result<Text<'a>, Certainty> {
        if !self.pod.expansions.take(0) {
            return Err(Certainty::TooLarge);
        }
        let value = self.get(name).ok_or(Certainty::Variable)?;
        self.pod
            .expansions
            .take(value.text.len())
            .then_some(value)
            .ok_or(Certainty::TooLarge)
    }

    /// Returns a variable. It skips sources of `envFrom` that cannot be read: see [`Self::may_be_hidden`].
    pub(super) fn get(&self, name: &str) -> Option<Text<'a>> {
        let Some(own) = self.own(name) else {
            return self.sources.iter().find_map(|source| {
                let value = source.value()?;
                let key = name.strip_prefix(text(value, "prefix"))?;
                self.entry(field(value, "configMapRef")?, key, *source)
            });
        };
        let reference = own
            .source
            .and_then(|source| field(source, "configMapKeyRef"));
        let entry = reference.and_then(|reference| {
            self.entry(reference, text(reference, "key"), own.text.place.field)
        });
        entry.or_else(|| Some(own.text.clone()))
    }

    /// Returns whether `env` or a readable source has a variable.
    pub(super) fn has(&self, name: &str) -> bool {
        self.own(name).is_some()
            || self
                .sources
                .iter()
                .any(|source| self.source_has(source, name) == Some(true))
    }

    /// Returns whether a source of `envFrom` that cannot be read may set a variable.
    pub(super) fn may_be_hidden(&self, name: &str) -> bool {
        if self.own(name).is_some() {
            return false;
        }
        let mut answers = self
            .sources
            .iter()
            .map(|source| self.source_has(source, name));
        answers
            .find(|has| *has != Some(false))
            .map_or(self.has_more_sources, |has| has.is_none())
    }

    /// Returns whether a source of `envFrom` has a variable. `None` if that is not known.
    fn source_has(&self, source: &Node<'_>, name: &str) -> Option<bool> {
        let source = source.value()?;
        let Some(key) = name.strip_prefix(text(source, "prefix")) else {
            return Some(false);
        };
        let map = self
            .pod
            .config_map(text(field(source, "configMapRef")?, "name"))?;
        Some(
            field(&map, "data")
                .and_then(|data| field(data, key))
                .is_some(),
        )
    }

    fn own(&self, name: &str) -> Option<&Own<'a>> {
        self.own.get(*self.positions.get(name)?)
    }

    /// Returns an entry of the `ConfigMap` that `reference` names.
    fn entry(&self, reference: &Value, key: &str, at: Node<'a>) -> Option<Text<'a>> {
        let name = text(reference, "name");
        let map = self.pod.config_map(name)?;
        let value = field(field(&map, "data")?, key)?.as_str()?;
        let file = FileKey {
            map: name.to_owned(),
            key: key.to_owned(),
        };
        let place = Place {
            field: at,
            file: Some(file),
        };
        Some(if self.pod.reading.take(value.len()) {
            Text::new(value, Certainty::Literal, &place)
        } else {
            Text::new(["$(", key, ")"].concat(), Certainty::TooLarge, &place)
        })
    }

    /// Returns the field of the pod that a variable has. The runtime sets `HOSTNAME`.
    pub(super) fn of_pod(&self, name: &str) -> Option<OfPod> {
        let Some(own) = self.own(name) else {
            let is_set = |field| {
                self.pod
                    .spec
                    .value_at(field)
                    .is_some_and(|value| *value != false)
            };
            let is_other = ["hostNetwork", "setHostnameAsFQDN", "hostnameOverride"]
                .into_iter()
                .any(is_set);
            return (name == "HOSTNAME" && !is_other).then_some(OfPod::Name);
        };
        match field_path(own.source) {
            path if path == "metadata.name" || path.contains(POD_NAME) => Some(OfPod::Name),
            path => path.contains(POD_INDEX).then_some(OfPod::Ordinal),
        }
    }

    /// Returns whether a variable has the IP address of the pod.
    pub(super) fn is_pod_address(&self, name: &str) -> bool {
        self.own(name)
            .is_some_and(|own| field_path(own.source).starts_with("status.podIP"))
    }

    /// Returns the entries of `env` that no later one replaces.
    fn effective(&self) -> impl Iterator<Item = &Own<'a>> {
        let all = self.own.iter().enumerate();
        all.filter(|(position, own)| self.positions.get(own.name) == Some(position))
            .map(|(_, own)| own)
    }

    pub(super) fn declared(&self) -> impl Iterator<Item = (&'a str, bool)> {
        self.effective().map(|own| (own.name, own.source.is_none()))
    }

    pub(super) fn values(&self) -> impl Iterator<Item = &str> {
        self.effective().map(|own| own.text.text.as_str())
    }

    pub(super) fn inherited(&self) -> Vec<(String, ConfigFile)> {
        self.container.value().map_or_else(Vec::new, |container| {
            inherited(&self.pod, items(container, "envFrom"))
        })
    }
}

/// Returns the variables of those sources of `envFrom` that can be read. The first of a name counts.
pub(super) fn inherited(pod: &Pod<'_>, sources: &[Value]) -> Vec<(String, ConfigFile)> {
    if sources.len() > MOST_SOURCES {
        pod.reach(Limit::ConfigMaps);
    }
    let mut variables = Vec::new();
    for source in sources.iter().rev().take(MOST_SOURCES) {
        let name = field(source, "configMapRef").map_or("", |reference| text(reference, "name"));
        let Some(map) = pod.config_map(name) else {
            continue;
        };
        let prefix = text(source, "prefix");
        for (key, value) in map["data"].as_object().into_iter().flatten() {
            let value = value.as_str().unwrap_or_default();
            if !pod.reading.take(64 + prefix.len() + value.len()) {
                return variables;
            }
            let entry = ConfigFile {
                map: name.to_owned(),
                key: key.clone(),
                text: value.to_owned(),
            };
            variables.push(([prefix, key].concat(), entry));
        }
    }
    variables
}

fn field_path(source: Option<&Value>) -> &str {
    source
        .and_then(|source| field(source, "fieldRef"))
        .map_or("", |reference| text(reference, "fieldPath"))
}

/// Returns what is known about a variable with this `valueFrom`.
fn certainty_of(source: Option<&Value>) -> Certainty {
    match field_path(source) {
        "metadata.name" | "metadata.uid" | "status.podIP" => Certainty::PerPod,
        "metadata.namespace" => Certainty::Shared,
        path if path.contains(POD_INDEX) || path.contains(POD_NAME) => Certainty::PerPod,
        _ => Certainty::Variable,
    }
}
