//! Removes the values of the input from the error of a program. Helm and kustomize quote them, also those of Secrets.

use std::cmp::Reverse;
use std::collections::BTreeSet;

use serde_json::Value;
use workload::quote::Quote;

/// The fields of manifests and kustomizations in which people keep secrets.
const FIELDS: [&str; 9] = [
    "args",
    "command",
    "data",
    "literals",
    "patch",
    "stringData",
    "value",
    "values",
    "valuesInline",
];

/// The words of Helm and kustomize by which Quorate knows their errors. Inputs have them too, such as `kind: Kustomization` in a patch.
const OWN_WORDS: [&str; 6] = [
    "Error",
    "error",
    "invalid",
    "Kustomization",
    "loading",
    "schema",
];

/// A shorter value is no secret, and could be any word of the error.
const SHORTEST: usize = 4;

/// A value of this length is no part of another word by chance.
const UNIQUE: usize = 12;

/// The values that a program gets, and that its error must not show.
#[derive(Default)]
pub(crate) struct Secrets(BTreeSet<String>);

impl Secrets {
    /// Adds all values in a text: of YAML, or of lines such as `NAME=value`.
    pub(crate) fn add_text(&mut self, text: &str) {
        let documents = manifest::parse("", text.as_bytes()).documents;
        if documents.is_empty() {
            text.lines().for_each(|line| self.add_line(line));
        }
        for document in documents {
            self.add(&document.value);
        }
    }

    /// Adds the values of an object that can be secrets.
    pub(crate) fn add_object(&mut self, object: &Value) {
        match object {
            Value::Array(items) => items.iter().for_each(|item| self.add_object(item)),
            Value::Object(fields) => {
                for (name, value) in fields {
                    if FIELDS.contains(&name.as_str()) {
                        self.add(value);
                    } else {
                        self.add_object(value);
                    }
                }
            }
            _ => {}
        }
    }

    fn add(&mut self, value: &Value) {
        match value {
            Value::Array(items) => items.iter().for_each(|item| self.add(item)),
            Value::Object(fields) => fields.values().for_each(|value| self.add(value)),
            Value::String(text) => text.lines().for_each(|line| self.add_line(line)),
            Value::Number(number) => self.add_line(&number.to_string()),
            Value::Null | Value::Bool(_) => {}
        }
    }

    fn add_line(&mut self, line: &str) {
        let value = line.split_once(['=', ':']).map_or("", |(_, value)| value);
        for text in [line, value].map(|text| text.trim().trim_matches(['"', '\''])) {
            // Go escapes a text as JSON does.
            let escaped = Value::from(text).to_string();
            let forms = [text, &escaped[1..escaped.len() - 1]];
            // If YAML or a template reads a password as its own syntax, the error has only a part of it.
            let has_syntax = !text.contains(' ') && text.contains(['*', '&', '!', '{']);
            let parts = text.split(|letter: char| !letter.is_alphanumeric());
            let forms = forms.into_iter().chain(parts.filter(|_| has_syntax));
            let is_secret = |form: &&str| form.len() >= SHORTEST && !OWN_WORDS.contains(form);
            self.0.extend(forms.filter(is_secret).map(str::to_owned));
        }
    }

    /// Returns an error without these values, and without the credentials of addresses.
    pub(super) fn remove_from(&self, error: &str) -> String {
        let mut secrets: Vec<_> = self.0.iter().filter(|it| error.contains(*it)).collect();
        secrets.sort_by_key(|secret| Reverse(secret.len()));

        let is_in_name = |letter: char| letter.is_alphanumeric() || "-_/".contains(letter);
        let mut error = error.to_owned();
        for secret in secrets {
            let (mut rest, mut copied) = (String::new(), 0);
            for (start, _) in error.match_indices(secret.as_str()) {
                let (before, after) = (&error[..start], &error[start + secret.len()..]);
                let is_in_path = before.ends_with('/') && after.starts_with(['/', '.'])
                    || after.starts_with('/');
                let is_word = !before.ends_with(is_in_name) && !after.starts_with(is_in_name);
                if is_word || secret.len() >= UNIQUE && !is_in_path {
                    rest.extend([&error[copied..start], "…"]);
                    copied = start + secret.len();
                }
            }
            error = rest + &error[copied..];
        }
        // kustomize also prints a line that is no UTF-8 as the numbers of its bytes.
        if let Some((start, _)) = error.split_once("line [")
            && error.contains("invalid utf8")
        {
            error = format!("{start}a line is not UTF-8");
        }
        Quote::addresses(&error).into()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn an_error_keeps_its_place_and_loses_the_values() {
        let mut secrets = Secrets::default();
        secrets.add_text("name: store\npassword: 'hun\"ter'\npin: 4711\nreplicas: 3");
        secrets.add_text("TOKEN=0123456789abcdef");
        assert_eq!(
            secrets.remove_from(
                "store/templates/a.yaml:3: at '/password': \"hun\\\"ter\", 4711 and x0123456789abcdef are wrong"
            ),
            "store/templates/a.yaml:3: at '/password': \"…\", … and x… are wrong"
        );
    }

    #[test]
    fn an_error_keeps_the_words_that_tell_its_kind() {
        let mut secrets = Secrets::default();
        secrets.add_object(&serde_json::json!({ "patch": "kind: Kustomization\nlevel: Error" }));
        let error = "Error: invalid Kustomization: json: unknown field";
        assert_eq!(secrets.remove_from(error), error);
    }
}
