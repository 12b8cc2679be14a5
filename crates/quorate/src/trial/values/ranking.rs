//! Sorts the values of a chart by how likely each sets one field of one object.

use std::cmp::Reverse;

use serde_json::Value;

use crate::trial::values::goal::Goal;
use crate::trial::values::setting::{Key, Setting, get, is_empty};
use crate::trial::values::template::Template;

/// The most values with a fitting name that are tried.
const MOST: usize = 3;

/// The distance in lines up to which a value counts as that of a field.
const NEAR: u32 = 6;

/// The values of a chart, seen from one goal.
pub(super) struct Ranking<'a> {
    pub(super) template: &'a Template<'a>,
    /// The values that the template gets now.
    values: Value,
    /// The line of the template that writes the field.
    line: Option<u32>,
    /// The names of the object, of its component and of its template, as one word.
    names: String,
    container: String,
    /// The section of the values that places the pods of the template, such as `server`.
    section: &'a [String],
}

impl<'a> Ranking<'a> {
    pub(super) fn new(template: &'a Template<'a>, of_release: &Value, goal: &Goal) -> Self {
        let text = |value: &Value| value.as_str().unwrap_or_default().to_owned();
        let metadata = &goal.value["metadata"];
        let component = text(&metadata["labels"]["app.kubernetes.io/component"]);
        let names = text(&metadata["name"]) + &component + template.file();
        let container = goal
            .container()
            .map(|(_, container)| text(&container["name"]));

        let keys = template
            .references
            .iter()
            .filter_map(|(key, _)| key.split_last());
        let mut placing =
            keys.filter(|(name, _)| ["nodeSelector", "tolerations"].contains(&name.as_str()));
        Self {
            template,
            values: template.values(of_release),
            line: template.line(&goal.value, &goal.pointer),
            names: word(&names),
            container: word(&container.unwrap_or_default()),
            section: placing.next().map_or(&[], |(_, section)| section),
        }
    }

    /// Returns the value that the template gets now, or `Null`.
    pub(super) fn value(&self, key: &[String]) -> &Value {
        get(&self.values, key).unwrap_or(&Value::Null)
    }

    /// Returns the likeliest keys that `fits` accepts. It gets the last name of each as a [`word`], and the whole key.
    pub(super) fn best(&self, fits: impl Fn(&str, &Key) -> bool) -> Vec<&'a Key> {
        let keys = self.template.keys.iter();
        let fitting = keys.filter(|key| key.last().is_some_and(|name| fits(&word(name), key)));
        let mut scored: Vec<_> = fitting.map(|key| (self.score(key), key)).collect();

        scored.retain(|(score, _)| *score >= 0);
        scored.sort_by_key(|(score, key)| (Reverse(*score), key.len()));
        scored.into_iter().take(MOST).map(|(_, key)| key).collect()
    }

    /// Returns whether the line that writes the field reads this value.
    pub(super) fn is_on_the_line(&self, key: &Key) -> bool {
        let mut references = self.template.references.iter();
        references.any(|(read, line)| read == key && line.is_some() && *line == self.line)
    }

    fn score(&self, key: &[String]) -> i32 {
        let of_sections = (1..key.len()).map(|length| self.section_score(&key[..length]));
        let is_in_section = !self.section.is_empty() && key.starts_with(self.section);
        self.reading_score(key) + of_sections.sum::<i32>() + 4 * i32::from(is_in_section)
    }

    /// Returns how directly the template reads a value.
    fn reading_score(&self, key: &[String]) -> i32 {
        let is_named = key
            .last()
            .is_some_and(|name| self.template.text.contains(&format!(".{name}")));
        let score = |(read, line): &(Key, Option<u32>)| match line.zip(self.line) {
            Some((line, field)) if read.starts_with(key) && line.abs_diff(field) <= NEAR => 12,
            _ if read.starts_with(key) => 5 + 3 * i32::from(line.is_some()),
            // As in `{{ with .Values.server }}{{ .affinity }}`.
            _ if key.starts_with(read) && is_named => 4,
            _ => 0,
        };
        self.template
            .references
            .iter()
            .map(score)
            .max()
            .unwrap_or(0)
    }

    /// Returns how well a section of the values, such as `sentinel`, fits the object.
    fn section_score(&self, section: &[String]) -> i32 {
        let name = section.last().map(|name| word(name)).unwrap_or_default();
        let mut references = self.template.references.iter();
        if name == self.container {
            4
        } else if self.names.contains(&name) {
            2
        } else if self.value(section)["enabled"] == false && !name.contains("affinity") {
            -8
        } else if references.any(|(read, _)| read.starts_with(section)) {
            0
        } else {
            -4
        }
    }

    /// Returns a setting, with a number as text if the schema only allows text.
    pub(super) fn setting(&self, key: Key, value: impl Into<Value>) -> Setting {
        let value = match value.into() {
            Value::Number(number) if self.template.rule(&key)["type"] == "string" => {
                number.to_string().into()
            }
            value => value,
        };
        Setting { key, value }
    }

    /// Returns whether a setting changes anything.
    pub(super) fn changes(&self, setting: &Setting) -> bool {
        let now = self.value(&setting.key);
        *now != setting.value && !(is_empty(now) && is_empty(&setting.value))
    }
}

/// Returns only the letters and digits of a name, in lower case.
pub(super) fn word(name: &str) -> String {
    let letters = name.chars().filter(char::is_ascii_alphanumeric);
    letters.map(|letter| letter.to_ascii_lowercase()).collect()
}
