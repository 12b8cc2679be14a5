//! The settings of a system that Quorate knows, each with the values that are harmless or that a rule judges.
//!
//! The files in `catalogue/settings` list them. The map doubts all others.

use super::{dotted, form};
use crate::glob;

/// One file of `catalogue/settings`.
///
/// A name is [`dotted`], after `$` if it is only a variable, or after `-` if it is only a flag.
#[derive(Debug)]
pub struct KnownSettings {
    /// A variable or a key with such a prefix sets the key of the remaining words.
    pub(super) prefixes: &'static [&'static str],
    /// Sorted by name.
    pub(super) names: &'static [(&'static str, &'static Values)],
    /// The names with `*`.
    pub(super) globs: &'static [(&'static str, &'static Values)],
}

/// The known values of a setting.
#[derive(Debug)]
pub(super) struct Values {
    pub(super) forms: &'static [&'static str],
    /// Whether each item of a list must fit one of the forms, instead of the whole value.
    pub(super) is_list: bool,
}

/// The way in which a server gets a setting.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Way {
    /// A word of its command that begins with `-`.
    Flag,
    /// A variable of its environment.
    Variable,
    /// A key of a file, or a `key=value` in a command.
    Key,
}

/// The part of a setting that Quorate does not know.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum Unknown {
    /// No list has the name.
    Name,
    /// The value has none of the listed forms. It holds them in words, such as `1gb to 64gb`, unless one has a wildcard.
    Value(Vec<String>),
}

impl KnownSettings {
    /// Returns the part of a setting that it does not list. The items of `value` have commas between them.
    pub fn unknown(&self, way: Way, name: &str, value: &str) -> Option<Unknown> {
        unknown(&[self], way, name, value)
    }

    fn values_of(&self, name: &str) -> impl Iterator<Item = &'static Values> {
        let first = self.names.partition_point(|(listed, _)| *listed < name);
        let same = self.names[first..].iter();
        let same = same.take_while(move |(listed, _)| *listed == name);
        let globs = self.globs.iter();
        let globs = globs.filter(move |(glob, _)| glob::matches(glob, name));
        same.chain(globs).map(|(_, values)| *values)
    }

    /// Returns the names under which a setting can be listed.
    fn names_for(&self, way: Way, name: &str) -> Vec<String> {
        let words = dotted(name);
        let own = match way {
            Way::Key => vec![words],
            Way::Flag => vec![format!("-{words}"), words],
            // Some images take a variable with dots as a key.
            Way::Variable if name.contains('.') => vec![format!("${words}"), words],
            Way::Variable => vec![format!("${words}")],
        };
        let keys = self.prefixes.iter().filter_map(|it| name.strip_prefix(it));
        keys.map(dotted).chain(own).collect()
    }
}

impl Values {
    fn has(&self, value: &str) -> bool {
        let fits = |value: &str| {
            form::is_reference(value) || self.forms.iter().any(|it| form::fits(it, value))
        };
        if self.is_list {
            form::is_reference(value) || value.split(',').all(fits)
        } else {
            fits(value)
        }
    }
}

/// Returns the part of a setting that none of the lists has. The items of `value` have commas between them.
pub(super) fn unknown(
    lists: &[&KnownSettings],
    way: Way,
    name: &str,
    value: &str,
) -> Option<Unknown> {
    let mut all = Vec::new();
    for list in lists {
        for name in list.names_for(way, name) {
            all.extend(list.values_of(&name));
        }
        if all.iter().any(|values| values.has(value)) {
            return None;
        }
    }

    if all.is_empty() {
        return Some(Unknown::Name);
    }
    let forms = all.iter().flat_map(|values| values.forms);
    Some(Unknown::Value(
        forms
            .map(|it| form::spoken(it))
            .collect::<Option<_>>()
            .unwrap_or_default(),
    ))
}
