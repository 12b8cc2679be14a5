//! Writes YAML that Kubernetes reads as the same value.

use serde_json::Value;

/// Makes `yaml_serde` put a text in double quotes, where it appears as [`ESCAPED`].
const MARK: char = '\u{1}';
const ESCAPED: &str = "\\x01\"";

/// Returns a value in block style. `yaml_serde` alone writes YAML 1.2, in which `yes` and `1_000` are texts.
pub(crate) fn block(value: &Value) -> String {
    let text = yaml_serde::to_string(&marked(value)).unwrap_or_default();
    text.replace(ESCAPED, "\"")
}

fn marked(value: &Value) -> Value {
    match value {
        Value::String(text) => mark(text).into(),
        Value::Array(items) => items.iter().map(marked).collect(),
        Value::Object(fields) => fields
            .iter()
            .map(|(name, value)| (mark(name), marked(value)))
            .collect(),
        _ => value.clone(),
    }
}

/// Marks a word that kubectl reads as something else.
fn mark(text: &str) -> String {
    let is_word = text
        .chars()
        .all(|letter| letter.is_ascii_alphanumeric() || "+-._".contains(letter));
    let read = is_word.then(|| {
        manifest::parse("", format!("a: {text}").as_bytes())
            .documents
            .pop()
    });
    match read.flatten() {
        Some(document) if document.value["a"] != text => format!("{text}{MARK}"),
        _ => text.to_owned(),
    }
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;

    #[test]
    fn kubernetes_reads_a_block_as_the_same_value() {
        let value = json!({ "a": [{ "on": "yes", "b": [[1], []] }, "x: y\nz"], "c": { "d": {}, "e": null } });
        let read = manifest::parse("", block(&value).as_bytes());
        assert_eq!(read.documents[0].value, value);
    }

    #[test]
    fn only_words_with_another_meaning_get_quotes() {
        let value = json!({ "on": ["yes", "1_000", "0777", "", "1Gi", "a\nb\n", true] });
        assert_eq!(
            block(&value),
            "\"on\":\n- \"yes\"\n- \"1_000\"\n- \"0777\"\n- \"\"\n- 1Gi\n- |\n  a\n  b\n- true\n"
        );
    }
}
