//! Fills the parameters of a generator into the template of an `ApplicationSet`.
//!
//! Source: `Replace` in `applicationset/utils/utils.go` of Argo CD.

use std::fmt::Write;
use std::fs;

use serde_json::{Map, Value, json};

use crate::helm::template::{self, HelmOptions};
use crate::model::json::{first, plain};
use crate::model::reason::{Cause, Reason};
use crate::releases::placeholder;

/// The words of Go templates whose result does not show that it depends on a placeholder.
const DECIDING: [&str; 9] = [
    "if", "range", "with", "eq", "ne", "ternary", "dig", "hasKey", "empty",
];

/// The actions of Go templates that are one word. In the values of a chart, they are meant for the chart.
const KEYWORDS: [&str; 4] = ["break", "continue", "else", "end"];

/// The parameters for one application.
#[derive(Clone)]
pub(super) struct Parameters {
    /// A mapping. Without Go templates, it is flat: its keys have dots, and its values are texts.
    pub(super) values: Value,
    /// Whether the set has `goTemplate: true`.
    pub(super) is_go: bool,
    /// The generator that has further parameters, which only a cluster or a service knows.
    pub(super) unknown_from: Option<String>,
}

/// A text in double braces.
struct Action<'a> {
    before: &'a str,
    /// With the spaces and dashes around it.
    inside: &'a str,
}

impl Parameters {
    /// Returns parameters with these values.
    pub(super) fn new(values: &Value, is_go: bool) -> Self {
        Self {
            values: if is_go {
                values.clone()
            } else {
                flat(values).into()
            },
            is_go,
            unknown_from: None,
        }
    }

    /// Returns a value with the parameters filled into all its texts and keys.
    pub(super) fn fill(&self, template: &Value) -> Result<Value, Reason> {
        let mut texts = Vec::new();
        map_texts(template, &mut |text| {
            texts.push(text.to_owned());
            String::new()
        });
        if !self.is_go {
            return Ok(map_texts(template, &mut |text| self.fill_plain(text)));
        }

        let values = self.with_placeholders(&texts)?;
        texts.retain(|text| fill_simple(text, &values).is_none());
        let mut by_helm = fill_by_helm(&texts, &values)?.into_iter();
        Ok(map_texts(template, &mut |text| {
            fill_simple(text, &values)
                .or_else(|| by_helm.next())
                .unwrap_or_default()
        }))
    }

    /// Fills in a text without Go templates. Braces that are no parameter stay.
    fn fill_plain(&self, text: &str) -> String {
        let (actions, rest) = actions(text);
        let mut filled = String::new();
        for Action { before, inside } in actions {
            let name = inside.trim();
            let is_name = name.starts_with(char::is_alphabetic)
                && !name.contains([' ', '$', '('])
                && !KEYWORDS.contains(&name);
            filled += before;
            let text = match self.values.get(name) {
                Some(value) => plain(value),
                None if is_name && self.unknown_from.is_some() => placeholder::of(name),
                None => format!("{{{{{inside}}}}}"),
            };
            filled += &text;
        }
        filled + rest
    }

    /// Returns the values, with a placeholder for each unknown parameter that these Go templates name.
    fn with_placeholders(&self, texts: &[String]) -> Result<Value, Reason> {
        let mut values = self.values.clone();
        if self.unknown_from.is_none() {
            return Ok(values);
        }

        for Action { inside, .. } in texts.iter().flat_map(|text| actions(text).0) {
            let code = inside.split('`').step_by(2).collect::<Vec<_>>().join(" ");
            let words = words(&code);
            let decides = words.iter().any(|word| DECIDING.contains(word));
            for start in 0..words.len() {
                let is_indexed = start > 0 && words[start - 1] == "index";
                let Some((path, _)) = path(&words[start - usize::from(is_indexed)..]) else {
                    continue;
                };
                let is_unknown = path.is_empty() || insert_placeholder(&mut values, &path);
                if is_unknown && decides {
                    let action = inside.trim_matches(['-', ' ']);
                    let text = format!("its template decides by `{action}`, which is not known");
                    return Err(Reason::new(Cause::Generator, text));
                }
            }
        }
        Ok(values)
    }
}

/// Gives a parameter a placeholder if it has no value. Returns whether it has a placeholder.
fn insert_placeholder(values: &mut Value, path: &[&str]) -> bool {
    let mut value = values;
    for key in path {
        if value.is_null() {
            *value = json!({});
        }
        if !value.is_object() {
            break;
        }
        value = &mut value[*key];
    }

    if value.is_null() {
        *value = placeholder::of(&path.join("-")).into();
    }
    placeholder::is_in(&value.to_string())
}

/// Returns the plain values in a mapping as texts, by their paths with dots.
pub(super) fn flat(mapping: &Value) -> Map<String, Value> {
    let fields = mapping.as_object().into_iter().flatten();
    let fields = fields.map(|(key, value)| (key.clone(), value));
    let items = mapping.as_array().into_iter().flatten().enumerate();

    let mut all = Map::new();
    for (key, child) in fields.chain(items.map(|(index, item)| (index.to_string(), item))) {
        for (path, value) in flat(child) {
            all.insert(format!("{key}.{path}"), value);
        }
        if !child.is_object() && !child.is_array() {
            all.insert(key, plain(child).into());
        }
    }
    all
}

/// Returns a value in which each text and key with braces is replaced.
fn map_texts(value: &Value, replace: &mut dyn FnMut(&str) -> String) -> Value {
    match value {
        Value::String(text) if text.contains("{{") => replace(text).into(),
        Value::Array(items) => items.iter().map(|item| map_texts(item, replace)).collect(),
        Value::Object(fields) => fields
            .iter()
            .map(|(key, value)| {
                let key = if key.contains("{{") {
                    replace(key)
                } else {
                    key.clone()
                };
                (key, map_texts(value, replace))
            })
            .collect(),
        other => other.clone(),
    }
}

/// Returns the actions in a text, and the text behind the last one.
fn actions(mut text: &str) -> (Vec<Action<'_>>, &str) {
    let mut actions = Vec::new();
    while let Some((before, rest)) = text.split_once("{{")
        && let Some(end) = end_of_action(rest)
    {
        actions.push(Action {
            before,
            inside: &rest[..end],
        });
        text = &rest[end + 2..];
    }
    (actions, text)
}

/// Returns the position of the first `}}` outside of backquotes, in which people hide the templates of other programs.
fn end_of_action(text: &str) -> Option<usize> {
    let mut is_quoted = false;
    text.char_indices().find_map(|(position, letter)| {
        is_quoted ^= letter == '`';
        (!is_quoted && text[position..].starts_with("}}")).then_some(position)
    })
}

/// Returns the words of an action. A text in quotes falls apart at its spaces.
fn words(action: &str) -> Vec<&str> {
    let words = action.split(|letter: char| letter.is_whitespace() || "()|".contains(letter));
    words.filter(|word| !word.is_empty()).collect()
}

/// Returns the keys of the parameter that the first words name, as in `.a.b` or `index .a "b" 1`, and the number of these words.
fn path<'a>(words: &[&'a str]) -> Option<(Vec<&'a str>, usize)> {
    let is_indexed = words.first() == Some(&"index");
    let mut used = usize::from(is_indexed) + 1;
    let field = words
        .get(used - 1)?
        .trim_start_matches('$')
        .strip_prefix('.')?;
    let mut keys: Vec<&str> = field.split('.').filter(|key| !key.is_empty()).collect();

    for word in words[used..].iter().filter(|_| is_indexed) {
        let quoted = word
            .strip_prefix('"')
            .and_then(|rest| rest.strip_suffix('"'));
        let Some(key) = quoted.or(word.parse::<usize>().is_ok().then_some(*word)) else {
            break;
        };
        keys.push(key);
        used += 1;
    }
    Some((keys, used))
}

/// Fills in a Go template that only names parameters. `None` for any other.
fn fill_simple(text: &str, values: &Value) -> Option<String> {
    let (actions, rest) = actions(text);
    let mut filled = String::new();
    for Action { before, inside } in actions {
        let words = words(inside);
        let (path, _) = path(&words).filter(|(_, used)| *used == words.len())?;
        let value = path.iter().try_fold(values, |value, key| match value {
            Value::Array(items) => items.get(key.parse::<usize>().ok()?),
            _ => value.get(key),
        })?;
        if value.is_object() || value.is_array() || value.is_null() {
            return None;
        }
        filled += before;
        filled += &plain(value);
    }
    Some(filled + rest)
}

/// Fills in Go templates by Helm, which has the same language and nearly the same functions as Argo CD.
fn fill_by_helm(texts: &[String], values: &Value) -> Result<Vec<String>, Reason> {
    /// The function `normalize` of Argo CD.
    const NORMALIZE: &str = r#"{{ define "normalize" }}{{ regexReplaceAll "[^-a-z0-9.]" (lower .) "-" | trunc 253 | trimAll "-." }}{{ end }}"#;
    if texts.is_empty() {
        return Ok(Vec::new());
    }
    template::require_helm()?;

    let (mut definitions, mut calls) = (NORMALIZE.to_owned(), String::from("texts:\n"));
    for (index, text) in texts.iter().enumerate() {
        let (actions, rest) = actions(text);
        let _ = write!(definitions, "{{{{ define \"{index}\" }}}}");
        for Action { before, inside } in actions {
            let words = inside.split_inclusive([' ', '(', ')', '|']);
            let words = words.map(|word| match word.trim_end_matches([' ', ')', '|']) {
                "normalize" => word.replace("normalize", "include \"normalize\""),
                _ => word.to_owned(),
            });
            let _ = write!(definitions, "{before}{{{{{}}}}}", words.collect::<String>());
        }
        let _ = write!(definitions, "{rest}{{{{ end }}}}");
        let _ = writeln!(
            calls,
            "- {{{{ include \"{index}\" .Values.parameters | toJson }}}}"
        );
    }

    let render = || -> Result<Vec<u8>, Box<dyn std::error::Error>> {
        let chart = tempfile::tempdir()?;
        fs::create_dir(chart.path().join("templates"))?;
        let description = "{ apiVersion: v2, name: set, version: 1.0.0 }";
        for (name, text) in [
            (template::FILE, description),
            ("values.yaml", &json!({ "parameters": values }).to_string()),
            ("templates/_template.tpl", &definitions),
            ("templates/texts.yaml", &calls),
        ] {
            fs::write(chart.path().join(name), text)?;
        }
        let options = HelmOptions::default();
        Ok(template::run_helm(chart.path(), "set", &options, &[])?)
    };
    let failure = |error: &dyn std::fmt::Display| {
        let text = format!(
            "Quorate cannot fill in its template: {error}; to check it, run `argocd appset generate FILE`"
        );
        Reason::new(Cause::Template, text)
    };

    let output = render().map_err(|error| failure(&error))?;
    let filled = serde_json::from_value(first(output)["texts"].take());
    filled.map_err(|_| failure(&"Helm gives no result"))
}
