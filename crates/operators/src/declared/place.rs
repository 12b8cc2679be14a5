//! The place in a custom resource that a part describes, and the conditions on its fields.

use serde_json::{Map, Value};
use workload::quantity::Quantity;
use workload::{FieldError, Node};

use super::{Cases, Labels, Part};
use crate::pod::named;

/// A condition. Anything that needs more logic is a [`When::Test`].
pub(crate) enum When {
    /// The field is present.
    Set(&'static str),
    /// The field is absent.
    Unset(&'static str),
    /// The field is `true`.
    On(&'static str),
    /// The field is absent or `false`.
    NotOn(&'static str),
    /// The field is `false`.
    Off(&'static str),
    /// The field is absent or `true`.
    NotOff(&'static str),
    /// The field has one of these values, in any case of letters.
    Is(&'static str, &'static [&'static str]),
    /// The field is absent, or has none of these values.
    IsNot(&'static str, &'static [&'static str]),
    /// The field is a quantity of zero.
    Zero(&'static str),
    /// One of these words is anywhere in the field or below it.
    Mentions(&'static str, &'static [&'static str]),
    /// The list has an item with this name.
    Names(&'static str, &'static str),
    /// In the list, the item with this name sets one of these fields.
    Overrides(&'static str, &'static str, &'static [&'static str]),
    /// The namespace has no custom resource of this kind and name. Such a resource is judged by itself.
    Lacks(&'static str, &'static str),
    /// The part has more than one pod.
    Several,
    /// The function returns `true`.
    Test(fn(&Place<'_>) -> Result<bool, FieldError>),
}

impl When {
    /// Returns the field that the condition is about.
    pub(super) fn field(&self) -> Option<&'static str> {
        match self {
            Self::Set(field)
            | Self::Unset(field)
            | Self::On(field)
            | Self::NotOn(field)
            | Self::Off(field)
            | Self::NotOff(field)
            | Self::Is(field, _)
            | Self::IsNot(field, _)
            | Self::Zero(field)
            | Self::Mentions(field, _)
            | Self::Names(field, _)
            | Self::Overrides(field, ..) => Some(field),
            Self::Lacks(..) | Self::Several | Self::Test(_) => None,
        }
    }

    fn holds(&self, place: &Place<'_>) -> Result<bool, FieldError> {
        let switch = |field| place.dig(field)?.boolean();
        let text = |field| {
            let value = place.dig(field)?.value();
            Ok::<_, FieldError>(value.map_or_else(String::new, |value| match value {
                Value::String(text) => text.clone(),
                other => other.to_string(),
            }))
        };
        Ok(match *self {
            Self::Set(field) => place.dig(field)?.is_present(),
            Self::Unset(field) => place.dig(field)?.is_absent(),
            Self::On(field) => switch(field)? == Some(true),
            Self::NotOn(field) => switch(field)? != Some(true),
            Self::Off(field) => switch(field)? == Some(false),
            Self::NotOff(field) => switch(field)? != Some(false),
            Self::Is(field, values) => {
                let text = text(field)?;
                values.iter().any(|value| value.eq_ignore_ascii_case(&text))
            }
            Self::IsNot(field, values) => !Self::Is(field, values).holds(place)?,
            Self::Zero(field) => Quantity::of(&place.dig(field)?)?.is_some_and(|it| it.is_zero()),
            Self::Mentions(field, words) => {
                let text = text(field)?;
                words.iter().any(|word| text.contains(word))
            }
            Self::Names(list, name) => named(&place.dig(list)?, name)?.is_some(),
            Self::Overrides(list, name, fields) => named(&place.dig(list)?, name)?
                .is_some_and(|item| fields.iter().any(|field| item.value_at(field).is_some())),
            Self::Lacks(kind, name) => {
                let name = place.fill(name)?;
                let mut others = place.neighbours(kind);
                others.all(|other| other["metadata"]["name"] != name)
            }
            Self::Several => place.members > 1,
            Self::Test(test) => test(place)?,
        })
    }
}

/// The field of a custom resource that describes one StatefulSet.
pub(crate) struct Place<'a> {
    pub(crate) resource: &'a Node<'a>,
    /// The other custom resources of the namespace, and the configurations of operators.
    pub(crate) others: &'a [&'a Value],
    /// The field itself.
    pub(crate) part: Node<'a>,
    /// Its position in its list.
    pub(crate) index: usize,
    /// The number of its pods.
    pub(crate) members: i64,
    /// The number of pods in the whole system.
    pub(crate) total: i64,
    label: String,
    selector: Labels,
}

impl<'a> Place<'a> {
    /// Returns the places at which `resource` has the pods of `part`.
    pub(super) fn all(
        part: &Part,
        resource: &'a Node<'a>,
        others: &'a [&'a Value],
    ) -> Result<Vec<Self>, FieldError> {
        let nodes = match part.at.strip_suffix("[]") {
            Some(list) => resource.items_at(list)?,
            None => vec![resource.dig(part.at)?],
        };

        let mut places = Vec::new();
        for (index, node) in nodes.into_iter().enumerate() {
            let mut place = Self {
                resource,
                others,
                part: node,
                index,
                members: part.members.default,
                total: 0,
                label: String::new(),
                selector: part.selector,
            };
            for field in part.members.fields {
                let number = place.dig(field)?.int32()?.map(i64::from);
                let number = number.filter(|number| *number >= part.members.least);
                place.members = number.unwrap_or(place.members);
            }
            place.label = (part.label)(&place)?;
            if place.meets(part.only_if)? {
                places.push(place);
            }
        }

        let sum = places.iter().map(|place| place.members).sum();
        for place in &mut places {
            place.total = if part.together.is_empty() {
                place.members
            } else {
                sum
            };
        }
        Ok(places)
    }

    /// Returns the node from which `path` starts, and the rest of the path.
    pub(super) fn start(&self, path: &'static str) -> (&Node<'a>, &'static str) {
        match path.strip_prefix('.') {
            Some(rest) => (&self.part, rest),
            None => (self.resource, path),
        }
    }

    /// Returns the field at `path`.
    pub(crate) fn dig(&self, path: &'static str) -> Result<Node<'a>, FieldError> {
        let (start, rest) = self.start(path);
        match rest.strip_suffix(']').and_then(|it| it.split_once('[')) {
            Some((map, key)) => start.dig(map)?.entry(key),
            None if rest.is_empty() => Ok(*start),
            None => start.dig(rest),
        }
    }

    /// Returns whether all conditions hold.
    pub(super) fn meets(&self, conditions: &[When]) -> Result<bool, FieldError> {
        for condition in conditions {
            if !condition.holds(self)? {
                return Ok(false);
            }
        }
        Ok(true)
    }

    /// Returns the outcome of the first case that holds.
    pub(super) fn choose<T>(&self, cases: Cases<T>) -> Result<Option<&'static T>, FieldError> {
        for (conditions, outcome) in cases {
            if self.meets(conditions)? {
                return Ok(Some(outcome));
            }
        }
        Ok(None)
    }

    /// Returns `template` with the value of each `{field}`.
    pub(crate) fn fill(&self, template: &'static str) -> Result<String, FieldError> {
        let (mut text, mut rest) = (String::new(), template);
        let at = self.part.path().to_string();
        while let Some((before, after)) = rest.split_once('{')
            && let Some((field, after)) = after.split_once('}')
        {
            text += before;
            text += match field {
                "at" => &at,
                "name" => self.resource.text_at("metadata.name")?,
                "part" => &self.label,
                _ => self.dig(field)?.string()?.unwrap_or_default(),
            };
            rest = after;
        }
        Ok(text + rest)
    }

    /// Returns the labels with their values filled in.
    pub(crate) fn labels(&self, labels: Labels) -> Result<Value, FieldError> {
        let filled = labels
            .iter()
            .map(|(key, value)| Ok(((*key).to_owned(), self.fill(value)?.into())));
        filled.collect::<Result<Map<_, _>, _>>().map(Value::Object)
    }

    /// Returns the labels by which the StatefulSet selects its pods.
    pub(crate) fn selector(&self) -> Result<Value, FieldError> {
        self.labels(self.selector)
    }

    /// Returns the other objects of a kind in the namespace of the custom resource.
    pub(crate) fn neighbours(&self, kind: &'a str) -> impl Iterator<Item = &'a Value> {
        let namespace = |object: &'a Value| {
            let namespace = object["metadata"]["namespace"].as_str();
            namespace.unwrap_or("default")
        };
        let own = self.resource.value().map(namespace);
        let all = self.others.iter().copied();
        all.filter(move |other| other["kind"] == kind && Some(namespace(other)) == own)
    }
}
