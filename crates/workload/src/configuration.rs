//! The configuration of a container that is in `ConfigMaps`.

mod format;
mod tree;

use serde_json::{Value, json};

use crate::glob;
use crate::shell::Outline;
pub(crate) use format::Format;

/// The files and variables that a container has from `ConfigMaps`.
#[derive(Debug, Default, Clone)]
pub struct Configuration {
    /// The lines of its files, as [`plain`] returns them.
    lines: Vec<String>,
    /// The variables that it has from `envFrom`, as a container writes them.
    pub(crate) variables: Vec<Value>,
    /// Its command line with the mounted scripts that it runs, if it runs any.
    pub(crate) outline: Option<Outline>,
}

impl Configuration {
    /// Returns whether it says nothing.
    pub fn is_empty(&self) -> bool {
        self.lines.is_empty() && self.variables.is_empty() && self.outline.is_none()
    }

    /// Adds a file. Some charts write a file for each setting, with the name of the setting.
    pub fn add_file(&mut self, name: &str, text: &str) {
        if !text.trim().contains('\n') {
            self.lines.push(plain(&format!("{name}={text}")));
        }
        let text = Format::of(name, text, false).simplified(text);
        self.lines.extend(text.lines().map(plain));
    }

    /// Adds a variable. A later one of the same name replaces it.
    pub fn add_variable(&mut self, name: &str, value: &str) {
        self.variables.push(json!({ "name": name, "value": value }));
    }

    /// Returns whether a line matches.
    pub(crate) fn has_line(&self, matches: impl Fn(&str) -> bool) -> bool {
        self.lines.iter().any(|line| matches(line))
    }
}

/// Returns a line without spaces and quotes, because they differ between formats and authors.
pub(crate) fn plain(line: &str) -> String {
    line.chars()
        .filter(|c| !c.is_whitespace() && !matches!(c, '"' | '\''))
        .collect()
}

pub(crate) fn is_comment(line: &str) -> bool {
    ["#", "//", ";"]
        .iter()
        .any(|mark| line.trim_start().starts_with(mark))
}

/// Returns the values that a text of unknown format, such as a script, gives a key anywhere. Commas separate them.
///
/// It knows `key = value`, `key: [a, b]`, `"key": ["a"]`, `key {`, and a list in YAML below the key.
pub fn value(text: &str, key: &str) -> Option<String> {
    let text = format::without_comments(text);
    let is_name = |c: char| c.is_ascii_alphanumeric() || matches!(c, '_' | '-' | '.');
    let (mut values, mut rest) = (Vec::new(), text.as_str());
    let mut budget = 8 * text.len();
    while let Some(start) = rest.find(is_name) {
        rest = &rest[start..];
        let end = rest.find(|c| !is_name(c)).unwrap_or(rest.len());
        let (name, after) = rest.split_at(end);
        rest = after;
        let on_line = after.trim_start_matches([' ', '\t', '"', '\'']);
        if !glob::matches(key, name) || !on_line.starts_with(['=', ':', '[', '{']) {
            continue;
        }
        let value = on_line.trim_start_matches([' ', '\t', '"', '\'', '=', ':']);
        let value = first_value(value);
        // Many keys on one line would each read the rest of it.
        let Some(left) = budget.checked_sub(value.len()) else {
            // A value with a `$` is not known.
            values.push("$UNREAD".to_owned());
            break;
        };
        budget = left;
        let value = items_of(&value.replace(['{', '}'], ","));
        if !value.is_empty() {
            values.push(if key.contains('*') {
                format!("{name}={value}")
            } else {
                value
            });
        }
    }
    (!values.is_empty()).then(|| values.join(","))
}

/// Returns the items of a value without quotes, with commas between them.
fn items_of(value: &str) -> String {
    let items = value.split(|letter: char| letter.is_whitespace() || ",;\"'".contains(letter));
    let items: Vec<&str> = items.filter(|item| !item.is_empty()).collect();
    items.join(",")
}

/// Returns the words after `key` in the last line of the form `key value`, separated by commas.
///
/// The key can have any case. It can also follow a slash, as in the replacement of `sed`.
pub fn directive(text: &str, key: &str) -> Option<String> {
    let mut lines = text.lines().rev().filter(|line| !is_comment(line));
    lines.find_map(|line| {
        let line = line.split_whitespace().collect::<Vec<_>>().join(" ");
        let (before, rest) = line.split_at(line.to_ascii_lowercase().find(key)?);
        let value = rest[key.len()..].strip_prefix(' ')?;
        (before.is_empty() || before.ends_with('/')).then(|| items_of(&without_commands(value)))
    })
}

/// Replaces each `$(COMMAND ARGUMENTS)` by one word, so that the words after it keep their positions.
fn without_commands(value: &str) -> String {
    let (mut text, mut depth) = (String::new(), 0_usize);
    for letter in value.chars() {
        match letter {
            '(' if depth > 0 || text.ends_with('$') => depth += 1,
            ')' => depth = depth.saturating_sub(1),
            ' ' | ',' | ';' | '"' | '\'' if depth > 0 => continue,
            _ => {}
        }
        text.push(letter);
    }
    text
}

/// Returns the value or the list at the beginning of a text.
fn first_value(text: &str) -> String {
    if let Some(list) = text.strip_prefix('[') {
        list.split(']').next().unwrap_or_default().to_owned()
    } else if let Some(items) = text
        .strip_prefix('\n')
        .filter(|items| items.trim_start().starts_with("- "))
    {
        let items = items
            .lines()
            .map_while(|line| line.trim_start().strip_prefix("- "));
        items.collect::<Vec<_>>().join(",")
    } else {
        text.lines().next().unwrap_or_default().to_owned()
    }
}

#[cfg(test)]
mod tests {
    use super::value;

    #[test]
    fn lists_of_members_are_found_in_all_formats() {
        for (text, key, expected) in [
            (
                "a=1\n# server.9=old\nserver.1=a:2888:3888;2181\nserver.2 = b:2888",
                "server.*",
                "server.1=a:2888:3888,2181,server.2=b:2888",
            ),
            (
                "controller.quorum.voters=1@a:9093,2@b:9093\n",
                "controller.quorum.voters",
                "1@a:9093,2@b:9093",
            ),
            (
                "discovery.seed_hosts: [\"es-0.es\", 'es-1.es']",
                "discovery.seed_hosts",
                "es-0.es,es-1.es",
            ),
            (
                "discovery.seed_hosts:\n  - es-0.es\n  - es-1.es\nx: y",
                "discovery.seed_hosts",
                "es-0.es,es-1.es",
            ),
            (
                "{\"server\":true,\"retry_join\":[\"a.b\",\"c.b\"],\"x\":1}",
                "retry_join",
                "a.b,c.b",
            ),
            (
                "retry_join = [\n  \"a.b\",\n  \"c.b\"\n]",
                "retry_join",
                "a.b,c.b",
            ),
            (
                "retry_join {\n leader_api_addr = \"http://v-0.v:8200\"\n}\nretry_join {\n leader_api_addr = \"http://v-1.v:8200\" }",
                "leader_api_addr",
                "http://v-0.v:8200,http://v-1.v:8200",
            ),
            (
                "cluster {\n routes [\n nats://n-0.n:6222\n nats://n-1.n:6222\n ]\n}",
                "routes",
                "nats://n-0.n:6222,nats://n-1.n:6222",
            ),
            (
                "wsrep_cluster_address = \"gcomm://\"",
                "wsrep_cluster_address",
                "gcomm://",
            ),
        ] {
            assert_eq!(value(text, key).as_deref(), Some(expected), "{text}");
        }
        for text in [
            "",
            "/*\nroutes = a\n*/",
            "# routes = a",
            "no_routes = a",
            "routes =\n[next]",
            "see routes and more",
            "routes",
        ] {
            assert_eq!(value(text, "routes"), None, "{text}");
        }
    }
}
