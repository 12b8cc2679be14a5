//! The variables that Flux replaces in the objects that it deploys.
//!
//! Source: `kustomize/kustomize_varsub.go` and `envsubst` in <https://github.com/fluxcd/pkg>.

use std::collections::{HashMap, HashSet};

use serde_json::{Map, Value};

use crate::model::fault::Fault;
use crate::model::json::{plain, scalar};
use crate::model::object::Object;
use crate::model::place::Place;
use crate::releases::flux::shell_variables;
use crate::releases::glob;

/// The most variables inside each other.
const DEPTH: usize = 16;

/// The variables that Flux replaces (`postBuild`).
#[derive(Default)]
pub(crate) struct Variables {
    known: HashMap<String, (String, Place)>,
    /// The names of those in Secrets. Their values would end up in reports, so they are not read.
    secret: HashSet<String>,
    /// Whether there can be others, in an object that is not among the inputs.
    pub(super) has_others: bool,
}

impl Variables {
    /// Adds the texts in a field of an object. They replace earlier ones.
    pub(super) fn add(&mut self, holder: &Object, value: &Value, field: &str) {
        let entries = value.pointer(field).and_then(Value::as_object);
        for (name, value) in entries.into_iter().flatten() {
            let place = holder.place(&format!("{field}/{}", workload::path::escape(name)));
            self.known
                .insert(name.clone(), (plain(value).replace('\n', ""), place));
        }
    }

    /// Adds the names of the variables in a Secret. They replace earlier ones.
    pub(super) fn add_secret(&mut self, secret: &Value) {
        let entries = ["data", "stringData"].map(|field| secret[field].as_object());
        for name in entries.into_iter().flatten().flat_map(Map::keys) {
            self.known.remove(name);
            self.secret.insert(name.clone());
        }
    }

    pub(super) fn is_empty(&self) -> bool {
        self.known.is_empty() && self.secret.is_empty() && !self.has_others
    }

    /// Returns the place of the first variable in a text whose value is known.
    pub(crate) fn place(&self, text: &str) -> Option<Place> {
        let mut names = text.split("${").skip(1).map(|rest| split_name(rest).0);
        names.find_map(|name| Some(self.known.get(name)?.1.clone()))
    }

    /// Returns the faults of an object in whose scripts Flux replaces variables of the shell. `written` is its value before that.
    pub(crate) fn faults(&self, object: &Object, written: &Value) -> Vec<Fault> {
        let is_set = |name: &str| self.known.contains_key(name) || self.secret.contains(name);
        shell_variables::faults(object, written, &is_set, !self.has_others)
    }

    /// Returns the value with the variables replaced. `None`: it has none.
    pub(crate) fn fill(&self, value: &Value) -> Option<Value> {
        has_variables(value).then(|| self.filled(value))
    }

    fn filled(&self, value: &Value) -> Value {
        match value {
            Value::String(text) if has_variables(value) => {
                let filled = self.expand(text, DEPTH);
                // Flux replaces the variables in the YAML of the object, so a text without quotes can get another type.
                if needs_quotes(text) {
                    filled.into()
                } else {
                    scalar(&filled)
                }
            }
            Value::Array(items) => items.iter().map(|item| self.filled(item)).collect(),
            Value::Object(fields) => {
                let field =
                    |(key, value): (&String, &Value)| (self.expand(key, DEPTH), self.filled(value));
                Value::Object(fields.iter().map(field).collect())
            }
            other => other.clone(),
        }
    }

    /// Returns a text with the variables replaced. Those whose value is unknown stay, unless they have a default.
    fn expand(&self, text: &str, depth: usize) -> String {
        let mut filled = String::new();
        let mut rest = text;
        while let Some((before, after)) = rest.split_once('$') {
            filled += before;
            let inside = after.strip_prefix('{').filter(|_| depth > 0);
            let Some(inside) = inside else {
                filled.push('$');
                rest = after.strip_prefix('$').unwrap_or(after);
                continue;
            };
            let Some(end) = end_of_variable(inside) else {
                return filled + "$" + after;
            };

            let expression = &inside[..end];
            let value = self.evaluate(expression, depth - 1);
            filled += &value.unwrap_or_else(|| format!("${{{expression}}}"));
            rest = &inside[end + 1..];
        }
        filled + rest
    }

    /// Returns the value of what stands between the braces. `None` if it is unknown, or if Flux refuses it.
    fn evaluate(&self, expression: &str, depth: usize) -> Option<String> {
        let value = |name: &str| match self.known.get(name) {
            Some((value, _)) => Some(value.as_str()),
            None => {
                (!name.is_empty() && !self.has_others && !self.secret.contains(name)).then_some("")
            }
        };
        if let Some(name) = expression.strip_prefix('#') {
            return Some(value(name)?.len().to_string());
        }

        let (name, function) = split_name(expression);
        // Unlike a shell, Flux takes `:?` and `:+` for defaults, too.
        let mut operators = [":=", ":-", ":?", ":+", "="].iter();
        match operators.find_map(|operator| function.strip_prefix(operator)) {
            Some(default) => {
                let own = value(name).filter(|value| !value.is_empty());
                Some(own.map_or_else(|| self.expand(default, depth), str::to_owned))
            }
            None => apply(&self.expand(function, depth), value(name)?),
        }
    }
}

/// Returns the result of a string function of bash, such as `##*-`, for a value. `None` if Flux has no such function.
fn apply(function: &str, value: &str) -> Option<String> {
    const OPERATORS: [&str; 13] = [
        "##", "#", "%%", "%", "//", "/#", "/%", "/", ":", ",,", ",", "^^", "^",
    ];
    if function.is_empty() {
        return Some(value.to_owned());
    }
    let (operator, argument) = OPERATORS
        .iter()
        .find_map(|operator| Some((*operator, function.strip_prefix(operator)?)))?;

    let mut cuts = (0..=value.len()).filter_map(|at| value.split_at_checked(at));
    let has_prefix =
        |(start, _): &(&str, &str)| !start.is_empty() && glob::matches_text(argument, start);
    let has_suffix = |(_, end): &(&str, &str)| !end.is_empty() && glob::matches_text(argument, end);
    let (first, others) = value.split_at(value.chars().next().map_or(0, char::len_utf8));
    let (old, new) = argument.split_once('/').unwrap_or((argument, ""));

    Some(match operator {
        "#" => cuts.find(has_prefix).map_or(value, |cut| cut.1).to_owned(),
        "##" => cuts.rfind(has_prefix).map_or(value, |cut| cut.1).to_owned(),
        "%" => cuts.rfind(has_suffix).map_or(value, |cut| cut.0).to_owned(),
        "%%" => cuts.find(has_suffix).map_or(value, |cut| cut.0).to_owned(),
        "/" => value.replacen(old, new, 1),
        "//" => value.replace(old, new),
        "/#" => value
            .strip_prefix(old)
            .map_or_else(|| value.to_owned(), |end| format!("{new}{end}")),
        "/%" => value
            .strip_suffix(old)
            .map_or_else(|| value.to_owned(), |start| format!("{start}{new}")),
        ":" => substring(value, argument).unwrap_or(value).to_owned(),
        "," => first.to_lowercase() + others,
        ",," => value.to_lowercase(),
        "^" => first.to_uppercase() + others,
        _ => value.to_uppercase(),
    })
}

/// Returns the part of a value that `POSITION` or `POSITION:LENGTH` names.
fn substring<'a>(value: &'a str, range: &str) -> Option<&'a str> {
    let (position, length) = match range.split_once(':') {
        Some((position, length)) => (position, length.parse().ok()?),
        None => (range, value.len()),
    };
    let rest = value
        .get(position.parse::<usize>().ok()?..)
        .unwrap_or_default();
    Some(rest.get(..length).unwrap_or(rest))
}

fn has_variables(value: &Value) -> bool {
    let is_in = |text: &str| text.contains("${") || text.contains("$$");
    match value {
        Value::String(text) => is_in(text),
        Value::Array(items) => items.iter().any(has_variables),
        Value::Object(fields) => fields
            .iter()
            .any(|(key, value)| is_in(key) || has_variables(value)),
        _ => false,
    }
}

/// Returns whether YAML has a text in quotes or as a block.
fn needs_quotes(text: &str) -> bool {
    text.starts_with(|first| " #,[]{}&*!|>'\"%@`".contains(first))
        || text.starts_with("- ")
        || text.ends_with([':', ' '])
        || ["\n", ": ", " #"].iter().any(|part| text.contains(part))
}

/// Returns the name at the beginning of an expression, and the rest.
fn split_name(expression: &str) -> (&str, &str) {
    let end = expression.find(|letter: char| !(letter.is_ascii_alphanumeric() || letter == '_'));
    expression.split_at(end.unwrap_or(expression.len()))
}

/// Returns the position of the brace that ends a variable. Its default can have variables, too.
fn end_of_variable(text: &str) -> Option<usize> {
    let mut depth = 0;
    for (position, letter) in text.char_indices() {
        match letter {
            '{' if text[..position].ends_with('$') => depth += 1,
            '}' if depth == 0 => return Some(position),
            '}' => depth -= 1,
            _ => {}
        }
    }
    None
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;

    /// The known variables are compared with Flux in `test-data/deployers`.
    #[test]
    fn a_variable_without_a_known_value_stays() {
        let mut variables = Variables::default();
        variables.add_secret(&json!({ "stringData": { "S": "ENC[]" } }));
        let fill = |variables: &Variables, text: &str| variables.fill(&json!(text)).unwrap();

        assert_eq!(fill(&variables, "a${S}${M}"), "a${S}");
        assert_eq!(fill(&variables, "${S:=3}"), 3);
        assert_eq!(fill(&variables, "${M[@]} ${M"), "${M[@]} ${M");
        assert_eq!(variables.fill(&json!({ "a": ["$b", 1] })), None);

        variables.has_others = true;
        assert_eq!(fill(&variables, "a${M##*-}"), "a${M##*-}");
    }
}
