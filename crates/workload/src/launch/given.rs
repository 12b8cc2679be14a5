//! All settings that the manifests give a server, also those that the catalogue does not name.
//!
//! It misses the settings in Secrets, and those that a script writes into a file.

use std::collections::BTreeSet;

use super::start::Way;
use super::{FileKey, Launch, Place};
use crate::catalogue::{self, dotted, words};
use crate::configuration::items;
use crate::shell::{assignment, file_name};

/// The most settings of one container that are returned.
const MOST_SETTINGS: usize = 2000;
/// The extensions of configuration files.
const EXTENSIONS: [&str; 9] = [
    "cfg",
    "cnf",
    "conf",
    "hcl",
    "ini",
    "json",
    "properties",
    "yaml",
    "yml",
];

/// The flags after which a `key=value` follows.
const KEY_FLAGS: [&str; 3] = ["-c", "--override", "--setParameter"];

/// A flag, a variable or a key, with its value.
#[derive(Debug, Clone)]
pub struct Given<'a> {
    /// Its name as it is written.
    pub name: String,
    /// The words of the name, as [`dotted`] returns them.
    pub words: String,
    /// The items of the value without quotes, with commas between them. Empty for a flag without a value.
    pub value: String,
    /// Whether it is a variable. Not every variable is meant for the server.
    pub is_variable: bool,
    /// The place.
    pub place: Place<'a>,
}

impl<'a> Given<'a> {
    fn new(name: &str, value: &str, place: &Place<'a>) -> Self {
        Self {
            name: name.chars().take(100).collect(),
            words: dotted(name),
            value: items(value),
            is_variable: false,
            place: place.clone(),
        }
    }

    /// Returns the way in which the server gets it.
    pub fn way(&self) -> catalogue::Way {
        if self.is_variable {
            catalogue::Way::Variable
        } else if self.name.starts_with('-') {
            catalogue::Way::Flag
        } else {
            catalogue::Way::Key
        }
    }

    /// Returns whether a word of its name is one of these. A word with `*` at its end is a beginning.
    pub fn has_word(&self, wanted: &[&str]) -> bool {
        words::has_word(&self.words, wanted)
    }
}

impl<'a> Launch<'a> {
    /// Returns the flags of its server, its variables, and the keys of its files. Those of `preparing` count too: charts copy them.
    pub fn given(&self, preparing: &[&Self]) -> Vec<Given<'a>> {
        let mut all = Vec::new();
        for call in self.start.servers() {
            if let Some(first) = call.words.first() {
                let words = call.words.iter().flat_map(|it| it.text.split(' '));
                add_arguments(&words.collect::<Vec<_>>(), &first.place, &mut all);
            }
        }
        self.add_variables(&mut all);
        let mut seen = BTreeSet::new();
        for launch in [self].iter().chain(preparing) {
            self.add_keys(launch, &mut seen, &mut all);
        }
        all.truncate(MOST_SETTINGS);
        all
    }

    /// Returns whether it starts a program at once, so that nothing edits its files or expands `$NAME` before.
    pub fn starts_at_once(&self) -> bool {
        let node = self.container.node;
        let words = ["command", "args"].map(|field| node.strings_at(field).unwrap_or_default());
        let first = words.iter().flatten().next().copied().unwrap_or_default();
        let is_script = first.ends_with("sh") || words.iter().flatten().any(|it| it.contains('\n'));
        !is_script
            && self
                .start
                .calls
                .iter()
                .all(|it| it.way != Way::UnknownScript)
    }

    /// Returns the files to which its commands redirect their output.
    pub fn outputs(&self) -> &[String] {
        &self.start.outputs
    }

    /// Returns a path in its command that lies in a mounted `ConfigMap`, which has no such file.
    pub fn missing_file(&self) -> Option<(&str, &Place<'a>)> {
        let words = self.start.servers().flat_map(|call| &call.words);
        let mut paths = words.filter_map(|word| Some((word.text.rsplit('=').next()?, &word.place)));
        paths.find(|(path, _)| {
            is_configuration(path) && !path.contains('$') && self.lacks_file(path)
        })
    }

    /// Returns whether a path lies in a mounted `ConfigMap`, which has no such file.
    pub fn lacks_file(&self, path: &str) -> bool {
        let (files, Some(mount)) = (self.files(), self.mounts.holding(path)) else {
            return false;
        };
        let mut complete = files.complete.iter();
        let is_known = complete.any(|at| self.mounts.all()[*at].path == mount.path);
        is_known && !files.all.iter().any(|file| super::is_in(&file.path, path))
    }

    /// Returns a path in its command that is in no volume, and the path of a mounted file with the same name.
    pub fn misplaced_file(&self) -> Option<(&str, &str)> {
        let words = self.start.servers().flat_map(|call| &call.words);
        let paths = words.filter_map(|word| word.text.rsplit('=').next());
        let mut paths = paths.filter(|it| it.starts_with('/') && self.mounts.holding(it).is_none());
        paths.find_map(|path| {
            let mut files = self.files().all.iter();
            let file = files.find(|file| file_name(&file.path) == file_name(path))?;
            // A script can copy or write it.
            let is_written = self.start.has_other_calls() || !self.outputs().is_empty();
            (!is_written).then_some((path, file.path.as_str()))
        })
    }

    /// Returns a file in the command of its server that comes from a `ConfigMap`, and so is read-only.
    pub fn read_only_file(&self) -> Option<(&str, &Place<'a>)> {
        let mut words = self.start.servers().flat_map(|call| &call.words);
        let word =
            words.find(|word| self.files().configuration().any(|it| it.path == word.text))?;
        Some((&word.text, &word.place))
    }

    /// Returns whether the image has known places for configuration, and nothing leads it to the file with a value.
    pub fn overlooks(&self, place: &Place<'_>) -> bool {
        let (Some(image), Some(key)) = (self.image, &place.file) else {
            return false;
        };
        let mut files = self.files().all.iter();
        let Some(file) = files.find(|file| file.content.key == key.key) else {
            return false;
        };

        let mut paths = self.words().filter_map(|(word, _)| word.rsplit('=').next());
        let is_named = paths.any(|path| super::is_in(&file.path, path.trim_end_matches('/')));
        let is_moved = self.written(image.moved_by).is_some();
        self.starts_at_once() && !is_named && !is_moved && !self.reads(place)
    }

    fn add_variables(&self, all: &mut Vec<Given<'a>>) {
        let inherited = self.variables.inherited();
        let declared = self.variables.declared().map(|(name, _)| name);
        let inherited = inherited.iter().map(|(name, _)| name.as_str());
        let assigned = self.start.assignments.keys().map(String::as_str);
        let names = declared.chain(inherited);
        let names = names.chain(assigned.filter(|name| !self.variables.has(name)));

        for name in names.take(MOST_SETTINGS) {
            let Some(value) = self.exported(name) else {
                continue;
            };
            all.push(Given {
                is_variable: true,
                ..Given::new(name, &value.text, &value.place)
            });

            // Such variables hold further flags or keys.
            let holders = ["ARGS", "EXTRA", "FLAGS", "OPT"];
            let is_for_tools = name.contains("CLIENT") || name.contains("SHELL");
            if holders.iter().any(|part| name.contains(part)) && !is_for_tools {
                let words: Vec<&str> = value.text.split_whitespace().collect();
                add_arguments(&words, &value.place, all);
            }
        }
    }

    fn add_keys(&self, holder: &Self, seen: &mut BTreeSet<String>, all: &mut Vec<Given<'a>>) {
        let starting = self.starting();
        // A command can name one file, and also a folder with others.
        let paths = holder
            .words()
            .filter_map(|(word, _)| word.rsplit('=').next());
        let paths: BTreeSet<&str> = paths.map(|path| path.trim_end_matches('/')).collect();
        let is_in_folder = |path: &str| {
            path.rsplit_once('/')
                .is_some_and(|(folder, _)| paths.contains(folder))
        };
        let files = holder.files().all.iter();

        for file in files.filter(|file| file.is_meant || is_in_folder(&file.path)) {
            let (key, text) = (&file.content.key, &file.content.text);
            let mut foreign = starting
                .foreign_files
                .iter()
                .chain(&["log4j*", "*definitions*"]);
            if !is_configuration(key) || foreign.any(|glob| crate::glob::matches(glob, key)) {
                continue;
            }

            if !seen.insert(format!("{}/{key}", file.content.map)) {
                continue;
            }

            let place = Place {
                field: self.container.node,
                file: Some(FileKey {
                    map: file.content.map.clone(),
                    key: key.clone(),
                }),
            };
            let keys = self
                .system()
                .into_iter()
                .flat_map(|it| it.settings_in(text));
            let keys = keys.take(MOST_SETTINGS);
            all.extend(keys.map(|(name, value)| Given::new(&name, &value, &place)));
        }
    }
}

fn is_configuration(path: &str) -> bool {
    let extension = path.rsplit_once('.').map(|(_, extension)| extension);
    extension.is_some_and(|extension| EXTENSIONS.contains(&extension))
}

/// Adds flags with their values, Java's `-Dkey=value`, and the `key=value` that follows a flag such as `--override`.
fn add_arguments<'a>(words: &[&str], place: &Place<'a>, all: &mut Vec<Given<'a>>) {
    let is_key = |name: &str| assignment(&format!("{}=", name.replace(['.', '-'], "_"))).is_some();
    for (position, word) in words.iter().enumerate().take(MOST_SETTINGS) {
        if let Some((name, value)) = option_of_java(word) {
            all.push(Given::new(&name, value, place));
            continue;
        }
        let before = position.checked_sub(1).map_or("", |at| words[at]);
        let is_value = before.starts_with("--")
            && !before.contains('=')
            && !KEY_FLAGS.contains(&before)
            && word.ends_with('=');
        if before.starts_with("--") && (before.ends_with("pass") || before.ends_with("password")) {
            continue;
        }
        let next = words.get(position + 1).copied().unwrap_or_default();
        match word.split_once('=') {
            Some((flag, inner)) if KEY_FLAGS.contains(&flag) && inner.contains('=') => {
                add_arguments(&[flag, inner], place, all);
            }
            Some((name, value)) if before == "--setParameter" => {
                all.push(Given::new(&format!("setParameter.{name}"), value, place));
            }
            None if KEY_FLAGS.contains(word) && next.contains('=') => {}
            None if word.contains("://") && position > 0 && !before.starts_with('-') => {
                all.push(Given::new("the command", word, place));
            }
            // The value of a flag can end in `=`, as Base64 does.
            Some(_) if is_value && !word.starts_with('-') => {}
            Some((name, value)) if is_key(name) => {
                all.push(Given::new(name.trim_start_matches("-D"), value, place));
            }
            None if word.starts_with('-') => {
                let values = words.iter().skip(position + 1).take(4).copied();
                let values: Vec<&str> = values.take_while(|it| !it.starts_with('-')).collect();
                all.push(Given::new(word, &values.join(" "), place));
            }
            _ => {}
        }
    }
}

/// Returns the name and the value of an option that has the syntax of Java, such as `-Xmx1g` or `-XX:+UseG1GC`.
fn option_of_java(word: &str) -> Option<(String, &str)> {
    if let Some(option) = word.strip_prefix("-XX:") {
        let switch = option.split_at_checked(1);
        let (name, value) = match switch {
            Some((sign @ ("+" | "-"), name)) => (name, sign),
            _ => option.split_once('=').unwrap_or((option, "")),
        };
        return Some((format!("-XX:{name}"), value));
    }

    let mut sizes = ["-Xmn", "-Xms", "-Xmx", "-Xss"].into_iter();
    let size = sizes.find_map(|name| Some((name, word.strip_prefix(name)?)));
    let has_colon = word.starts_with("-X") || word.starts_with("-javaagent");
    let (name, value) = size.or(has_colon.then(|| word.split_once(':').unwrap_or((word, ""))))?;
    Some((name.to_owned(), value))
}
