//! Lists the keys of a configuration file without knowing its format: properties, INI, YAML, JSON, HCL and their like.
//!
//! It misses text that spans several lines, and lists of mappings.

use super::is_comment;

/// The most sections inside each other that are part of a name.
const MOST_DEPTH: usize = 8;
/// Each key can search the rest of its line, so a hostile file must end somewhere.
const MOST_ENTRIES: usize = 2000;
const QUOTES: [char; 2] = ['"', '\''];

/// A block in braces, or the indented lines below a key of YAML.
struct Section<'t> {
    name: &'t str,
    /// `None` for braces.
    indent: Option<usize>,
}

#[derive(Default)]
struct Reader<'t> {
    sections: Vec<Section<'t>>,
    entries: Vec<(String, String)>,
    is_in_list: bool,
}

/// Returns each key with its value. A key begins with the names of its sections, as in `cluster.port`.
pub(crate) fn entries(text: &str) -> Vec<(String, String)> {
    let mut reader = Reader::default();
    let lines = text.lines();
    for line in lines.filter(|line| !is_comment(line) && !line.trim().is_empty()) {
        reader.line(line);
    }
    reader.entries
}

/// Returns the same for lines of the form `key value`.
pub(crate) fn directives(text: &str) -> Vec<(String, String)> {
    let lines = text.lines().filter(|line| !is_comment(line));
    let pairs = lines.filter_map(|line| line.trim().split_once([' ', '\t']));
    pairs
        .map(|(key, value)| (key.to_owned(), value.trim().to_owned()))
        .collect()
}

/// Returns the items of a value without quotes, with commas between them.
pub fn items(value: &str) -> String {
    let items = value.split(|letter: char| letter.is_whitespace() || ",\"'".contains(letter));
    let items: Vec<&str> = items.filter(|item| !item.is_empty()).collect();
    items.join(",")
}

impl<'t> Reader<'t> {
    fn line(&mut self, line: &'t str) {
        let mut rest = line.trim_start();
        let indent = line.len() - rest.len();
        if let Some(item) = rest.strip_prefix("- ") {
            self.add("", item);
            return;
        }

        let has_ended = |section: &mut Section<'_>| section.indent.is_some_and(|own| own >= indent);
        while self.sections.pop_if(has_ended).is_some() {}
        while !rest.is_empty() && self.entries.len() < MOST_ENTRIES {
            rest = self.part(rest.trim_start_matches([' ', '\t', ',']), indent);
        }
    }

    /// Reads one key, brace or piece of a list, and returns the text after it.
    fn part(&mut self, text: &'t str, indent: usize) -> &'t str {
        if self.is_in_list {
            let (items, rest) = text.split_once(']').unzip();
            self.is_in_list = items.is_none();
            if let Some((_, value)) = self.entries.last_mut() {
                value.extend([" ", items.unwrap_or(text)]);
            }
            return rest.unwrap_or_default();
        }
        if let Some(rest) = text.strip_prefix('}') {
            self.sections.pop();
            return rest;
        }

        let text = text.trim_start_matches(QUOTES);
        let is_name = |letter: char| letter.is_ascii_alphanumeric() || "_-.".contains(letter);
        let (name, rest) = text.split_at(text.find(|it| !is_name(it)).unwrap_or(text.len()));
        let rest = rest.trim_start_matches(QUOTES).trim_start();
        let value = rest.strip_prefix(['=', ':']).map(str::trim_start);

        // A label can stand between a name and its block: `listener "tcp" {`.
        let block = match value {
            Some(value) => value.strip_prefix('{'),
            None => rest.split_once('{').map(|(_, block)| block),
        };
        if let Some(block) = block {
            self.sections.push(Section { name, indent: None });
            return block;
        }

        match value.unwrap_or(rest) {
            _ if name.is_empty() => "",
            "" if rest.starts_with(':') => {
                let indent = Some(indent);
                self.sections.push(Section { name, indent });
                ""
            }
            list if list.starts_with('[') && !list.starts_with("[::") => {
                self.add(name, "");
                self.is_in_list = true;
                &list[1..]
            }
            value => {
                let (value, rest) = value.split_at(self.end_of(value));
                self.add(name, value);
                rest
            }
        }
    }

    /// Returns the length of the value at the beginning of a text. In braces, several keys can share a line.
    fn end_of(&self, text: &str) -> usize {
        if self.sections.last().is_none_or(|it| it.indent.is_some()) {
            return text.find(" #").unwrap_or(text.len());
        }
        let quoted = text.strip_prefix('"').and_then(|inner| inner.find('"'));
        let end = quoted.map(|length| length + 2);
        end.or(text.find([',', '}'])).unwrap_or(text.len())
    }

    fn add(&mut self, name: &str, value: &str) {
        let sections = self.sections.iter().take(MOST_DEPTH).map(|it| it.name);
        let names = sections.chain([name]).filter(|name| !name.is_empty());
        let names: Vec<String> = names.map(|it| it.chars().take(100).collect()).collect();
        self.entries.push((names.join("."), value.to_owned()));
    }
}

#[cfg(test)]
mod tests {
    use super::entries;

    #[test]
    fn keys_are_found_in_all_formats() {
        for (text, expected) in [
            (
                "[mysqld]\na.b = 1,2\n# c=3\nread_only",
                "a.b=1,2 read_only=",
            ),
            ("a:\n  b: 1\n  c:\n  - x\nd: 2", "a.b=1 a.c=x d=2"),
            (
                "{\"a\": {\"b\": \"x,y\", \"c\": 2}, \"d\": 3}",
                "a.b=x,y a.c=2 d=3",
            ),
            (
                "a \"tcp\" {\n b = \"[::]:1\"\n}\nc { d: /e }",
                "a.b=[::]:1 c.d=/e",
            ),
            ("a: [\n x:1\n y:2 ]\nb: 1", "a=x:1y:2 b=1"),
            ("}}é{[\n\"", ""),
        ] {
            let found = entries(text).into_iter();
            let found =
                found.map(|(key, value)| format!("{key}={}", value.replace([' ', '"'], "")));
            assert_eq!(found.collect::<Vec<_>>().join(" "), expected, "{text}");
        }
    }
}
