//! Label and field selectors as text, as in the query of a look-up.
//!
//! Labels follow `k8s.io/apimachinery/pkg/labels/selector.go`, and fields `k8s.io/apimachinery/pkg/fields/selector.go`,
//! both of Kubernetes 1.36.

use std::cmp::Ordering;

use serde_json::{Map, Value, json};
use workload::Node;
use workload::selector::{Answer, Labels, Selector};

/// A parsed label selector. Every requirement must hold. Without requirements, it matches everything.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct LabelSelector {
    selector: Selector,
    /// The requirements such as `j>1`, which a selector in an object cannot have.
    bounds: Vec<(String, Ordering, i64)>,
}

impl LabelSelector {
    /// Reads a selector such as `a=b,c!=d,e in (f,g),h,!i,j>1`. As in Kubernetes, a NUL ends the text.
    pub(crate) fn parse(text: &str) -> Result<Self, String> {
        let text = text.split('\0').next().unwrap_or_default().trim_ascii();
        let mut is_in_list = false;
        let terms = text.split(|letter| {
            is_in_list = letter == '(' || is_in_list && letter != ')';
            letter == ',' && !is_in_list
        });

        let (mut expressions, mut bounds) = (Vec::new(), Vec::new());
        for term in terms.filter(|_| !text.is_empty()).map(str::trim_ascii) {
            let unreadable = || format!("unable to parse requirement: {term:?}");
            let (key, operator, values) = requirement(term).ok_or_else(unreadable)?;
            let order = match operator {
                ">" => Ordering::Greater,
                "<" => Ordering::Less,
                _ => {
                    expressions.push(json!({ "key": key, "operator": operator, "values": values }));
                    continue;
                }
            };
            let bound = values.first().filter(|it| !it.starts_with(['+', '-']));
            let bound = bound.and_then(|bound| bound.parse().ok());
            bounds.push((key.to_owned(), order, bound.ok_or_else(unreadable)?));
            expressions.push(json!({ "key": key, "operator": "Exists" }));
        }

        match Selector::read(&Node::root(&json!({ "matchExpressions": expressions }))) {
            Ok(selector) => Ok(Self { selector, bounds }),
            Err(problem) => Err(format!("unable to parse requirement: {problem}")),
        }
    }

    /// Returns whether labels satisfy every requirement. They are a mapping of strings, or `None`.
    ///
    /// A null value counts as the empty string, as in the API server. Values of other types count as absent.
    pub(crate) fn matches(&self, labels: Option<&Map<String, Value>>) -> bool {
        let mut known = Labels::default();
        for (key, value) in labels.into_iter().flatten() {
            if value.is_string() || value.is_null() {
                known.set(key, value.as_str().unwrap_or_default());
            }
        }
        let is_within = |(key, order, bound): &(String, Ordering, i64)| {
            let number = known.value(key).and_then(|value| value.parse::<i64>().ok());
            number.is_some_and(|number| number.cmp(bound) == *order)
        };
        self.selector.matches(&known) == Answer::Yes && self.bounds.iter().all(is_within)
    }
}

/// Returns the key, the operator and the values of one requirement. Except for `>` and `<`, the operator is one of `matchExpressions`.
fn requirement(term: &str) -> Option<(&str, &str, Vec<&str>)> {
    if let Some(key) = term.strip_prefix('!') {
        return Some((key.trim_ascii(), "DoesNotExist", Vec::new()));
    }
    let Some(end) =
        term.find(|letter: char| "=!<>".contains(letter) || letter.is_ascii_whitespace())
    else {
        return Some((term, "Exists", Vec::new()));
    };
    let (key, rest) = (&term[..end], term[end..].trim_ascii());

    for (sign, operator) in [
        ("==", "In"),
        ("=", "In"),
        ("!=", "NotIn"),
        (">", ">"),
        ("<", "<"),
    ] {
        if let Some(value) = rest.strip_prefix(sign) {
            return Some((key, operator, vec![value.trim_ascii()]));
        }
    }
    let (word, list) = rest.strip_suffix(')')?.split_once('(')?;
    let operator = match word.trim_ascii() {
        "in" => "In",
        "notin" => "NotIn",
        _ => return None,
    };
    let values = list.split(',').map(str::trim_ascii);
    Some((key, operator, values.collect()))
}

/// A parsed field selector.
///
/// In Kubernetes, every kind has its own fields. Offline, only the two fields that all kinds have are supported:
/// `metadata.name` and `metadata.namespace`.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct FieldSelector {
    terms: Vec<Term>,
}

#[derive(Clone, Debug, PartialEq, Eq)]
struct Term {
    is_namespace: bool,
    equals: bool,
    value: String,
}

impl FieldSelector {
    /// Reads a selector such as `metadata.name=a,metadata.namespace!=b`.
    pub(crate) fn parse(text: &str) -> Result<Self, String> {
        let mut selector = Self::default();
        // A backslash protects a comma.
        let mut is_escaped = false;
        let parts = text.split(|letter| {
            let is_separator = letter == ',' && !is_escaped;
            is_escaped = letter == '\\' && !is_escaped;
            is_separator
        });
        for part in parts.filter(|part| !part.is_empty()) {
            let (field, equals, value) = split_term(part)
                .ok_or_else(|| format!("invalid selector: '{text}'; can't understand '{part}'"))?;
            let value = unescape(value)?;
            let is_namespace = match field {
                "metadata.name" => false,
                "metadata.namespace" => true,
                _ => {
                    return Err(format!(
                        "field label not supported: {field} (offline, only metadata.name and metadata.namespace are)"
                    ));
                }
            };
            selector.terms.push(Term {
                is_namespace,
                equals,
                value,
            });
        }
        Ok(selector)
    }

    /// Returns whether the selector matches an object with this name and namespace. For cluster-wide kinds, the
    /// namespace is empty.
    pub(crate) fn matches(&self, name: &str, namespace: &str) -> bool {
        self.terms.iter().all(|term| {
            let found = if term.is_namespace { namespace } else { name };
            (found == term.value) == term.equals
        })
    }
}

/// Splits a term into the field, whether the value must be equal, and the value as written.
fn split_term(term: &str) -> Option<(&str, bool, &str)> {
    let (field, value) = term.split_once('=')?;
    Some(match field.strip_suffix('!') {
        Some(field) => (field, false, value),
        None => (field, true, value.strip_prefix('=').unwrap_or(value)),
    })
}

fn unescape(value: &str) -> Result<String, String> {
    let invalid = |reason: String| Err(format!("invalid field selector: {reason}"));
    let mut plain = String::with_capacity(value.len());
    let mut characters = value.chars();
    while let Some(c) = characters.next() {
        match c {
            '\\' => match characters.next() {
                Some(escaped @ ('\\' | ',' | '=')) => plain.push(escaped),
                other => {
                    let other = String::from_iter(other);
                    return invalid(format!("invalid escape sequence: \\{other}"));
                }
            },
            ',' | '=' => return invalid(format!("unescaped character in value: {}", u32::from(c))),
            other => plain.push(other),
        }
    }
    Ok(plain)
}

#[cfg(test)]
mod tests {
    use proptest::prelude::*;
    use serde_json::json;

    use super::*;

    /// A Kubernetes 1.36.3 API server refuses each of these.
    #[test]
    fn label_selectors_are_refused_as_the_api_server_does() {
        let long = "a".repeat(79);
        let (long_key, long_value) = (format!("{long}=b"), format!("a={long}"));
        for selector in [
            "a b",
            "=a",
            "a=b=c",
            "a in b",
            "a in (b",
            "a in (b c)",
            "a,",
            "!a=b",
            "a=b!c",
            ",a",
            "a ! b",
            "!",
            "(a)",
            "a,,b",
            "a=<b",
            "/a",
            "a>x",
            "-a",
            "A.b/c=d",
            "a in (-,-x)",
            "a/b/c=d",
            &long_key,
            &long_value,
        ] {
            assert!(LabelSelector::parse(selector).is_err(), "{selector}");
        }
    }

    #[test]
    fn label_selectors_match_as_kubernetes_does() {
        let labels = json!({"app": "zk", "tier": "db", "empty": "", "null": null, "number": 7, "n": "10", "in": "a"});
        let matches = |text| {
            LabelSelector::parse(text)
                .unwrap()
                .matches(labels.as_object())
        };
        for selector in [
            "",
            " ",
            "app=zk",
            "app==zk",
            "app = zk , tier = db",
            "app in (zk, x)",
            "app notin (x)",
            "app",
            "!gone",
            "app!=x",
            "gone!=x",
            "gone notin (x)",
            "empty=",
            "empty in ()",
            "empty in (,x)",
            "null=",
            "n>9",
            "n<11",
            "in=a",
            "in in (a)",
            "!number",
        ] {
            assert!(matches(selector), "{selector}");
        }
        for selector in [
            "app=x",
            "app!=zk",
            "!app",
            "gone",
            "gone=",
            "gone in (x)",
            "app notin (zk)",
            "app=zk,tier=x",
            "n>10",
            "n<10",
            "app>1",
            "gone>1",
            "empty!=",
            "empty notin (,)",
            "number",
            "number=7",
        ] {
            assert!(!matches(selector), "{selector}");
        }
        assert!(LabelSelector::parse("!a").unwrap().matches(None));
        assert!(!LabelSelector::parse("a").unwrap().matches(None));
    }

    /// Each text on the right is the answer of the API server to the selector on the left.
    #[test]
    fn field_selector_errors_read_as_the_api_servers() {
        let told = |text| FieldSelector::parse(text).unwrap_err();
        assert_eq!(
            told("metadata.name"),
            "invalid selector: 'metadata.name'; can't understand 'metadata.name'"
        );
        assert_eq!(
            told("metadata.name=a=b"),
            "invalid field selector: unescaped character in value: 61"
        );
        assert_eq!(
            told("metadata.name=a\\x"),
            "invalid field selector: invalid escape sequence: \\x"
        );
        assert!(told("foo=bar").starts_with("field label not supported: foo"));
        assert!(told("=a").starts_with("field label not supported: "));
        let odd = "metadata.name in (a)";
        assert_eq!(
            told(odd),
            format!("invalid selector: '{odd}'; can't understand '{odd}'")
        );
    }

    #[test]
    fn field_selectors_compare_name_and_namespace() {
        let matches = |text: &str| FieldSelector::parse(text).unwrap().matches("a", "b");
        for text in [
            "",
            ",",
            "metadata.name=a,",
            "metadata.name==a",
            "metadata.name!=x,metadata.namespace=b",
        ] {
            assert!(matches(text), "{text}");
        }
        for text in [
            "metadata.name=b",
            "metadata.name!=a",
            "metadata.namespace=a",
            "metadata.name=a\\,b",
        ] {
            assert!(!matches(text), "{text}");
        }
        assert!(
            FieldSelector::parse("metadata.name=a\\,b")
                .unwrap()
                .matches("a,b", "")
        );
    }

    proptest! {
        #[test]
        fn no_text_makes_the_parsers_panic(text in "[ -~\\t\\n\\u{0}é(]{0,40}") {
            let labels = LabelSelector::parse(&text);
            if let Ok(selector) = labels {
                // A selector without requirements matches everything.
                prop_assert!(!selector.selector.requirements().is_empty() || selector.matches(None));
            }
            if let Ok(selector) = FieldSelector::parse(&text) {
                prop_assert!(!selector.terms.is_empty() || selector.matches("", ""));
            }
        }
    }
}
