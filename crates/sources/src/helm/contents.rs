//! Reads the templates, the default values and the schema of a chart and of its dependencies.

use std::collections::BTreeMap;
use std::fs::File;
use std::io::Read;
use std::path::Path;
use std::sync::Arc;

use manifest::Source;
use serde_json::Value;
use walkdir::WalkDir;

use crate::helm::charts::{SIZE, each_file};
use crate::helm::template;
use crate::model::{json, unsaved};

/// The most charts inside each other.
const DEPTH: usize = 8;

const ENDINGS: [&str; 5] = [".yaml", ".yml", ".tpl", ".json", ".tgz"];

/// The bytes of files, by their paths in a chart.
type Files = BTreeMap<String, Vec<u8>>;

/// The text files of a chart. Files that cannot be read are missing; Helm reports them.
#[derive(Debug, Default)]
pub struct ChartContents {
    /// Its own files, by their paths in it.
    pub files: BTreeMap<String, String>,
    /// Its dependencies, by the key of their values: their alias, or else their name.
    pub dependencies: BTreeMap<String, Arc<ChartContents>>,
}

impl ChartContents {
    /// Reads a chart from its folder or its packed file.
    pub(crate) fn read(chart: &Path) -> Self {
        let mut room = SIZE;
        let files = match File::open(chart) {
            Ok(file) if chart.is_file() => unpack(file, &mut room),
            _ => read_folder(chart, &mut room),
        };
        Self::of(files, 0, &mut room)
    }

    fn of(files: Files, depth: usize, room: &mut u64) -> Self {
        let mut chart = Self::default();
        let mut inner: BTreeMap<String, Files> = BTreeMap::new();
        for (path, bytes) in files {
            match path.strip_prefix("charts/") {
                Some(_) if depth == DEPTH => {}
                Some(rest) => match rest.split_once('/') {
                    Some((folder, path)) => {
                        let files = inner.entry(folder.to_owned()).or_default();
                        files.insert(path.to_owned(), bytes);
                    }
                    None => drop(inner.insert(rest.to_owned(), unpack(&bytes[..], room))),
                },
                None => chart
                    .files
                    .extend(String::from_utf8(bytes).map(|text| (path, text))),
            }
        }

        let lists = [template::FILE, "requirements.yaml"].map(|file| chart.parse(file));
        let declared = lists
            .iter()
            .filter_map(|list| list["dependencies"].as_array());
        let declared: Vec<&Value> = declared.flatten().collect();
        for files in inner.into_values() {
            let dependency = Arc::new(Self::of(files, depth + 1, room));
            let description = dependency.parse(template::FILE);
            let Some(name) = description["name"].as_str() else {
                continue;
            };
            let entries = declared.iter().filter(|entry| entry["name"] == name);
            let aliases = entries.filter_map(|entry| entry["alias"].as_str());
            for key in aliases.chain([name]) {
                let dependency = Arc::clone(&dependency);
                chart.dependencies.insert(key.to_owned(), dependency);
            }
        }
        chart
    }

    /// Returns the mapping in one of its YAML or JSON files, or `Null`.
    pub fn parse(&self, file: &str) -> Value {
        self.files.get(file).map(json::first).unwrap_or_default()
    }

    /// Returns the text of a template. `path` is as Helm names it: `charts/keeper/templates/set.yaml`.
    pub(crate) fn template(&self, path: &str) -> Option<&str> {
        let inside = path.strip_prefix("charts/");
        match inside.and_then(|rest| rest.split_once('/')) {
            Some((key, path)) => self.dependencies.get(key)?.template(path),
            None => self.files.get(path).map(String::as_str),
        }
    }

    /// Returns the line of one of its templates that most likely writes the field of an object.
    pub fn line(&self, file: &str, object: &Value, pointer: &str) -> Option<u32> {
        let source = Arc::new(Source::new(file, self.files.get(file)?.as_str().into()));
        Some(template::find(object, &source, pointer).location.line)
    }
}

/// Returns whether a file can say something about values. Definitions of custom resources are large, and no templates.
fn is_wanted(path: &str) -> bool {
    ENDINGS.iter().any(|ending| path.ends_with(ending)) && !path.starts_with("crds/")
}

fn read_folder(folder: &Path, room: &mut u64) -> Files {
    let entries = WalkDir::new(folder).into_iter().flatten();
    let files = entries.filter(|entry| entry.file_type().is_file());
    let read = |entry: walkdir::DirEntry| {
        let path = entry.path().strip_prefix(folder).ok()?.to_str()?;
        let path = Some(path.replace('\\', "/")).filter(|path| is_wanted(path))?;
        let bytes = match unsaved::text(entry.path()) {
            Some(text) => take(text.as_bytes(), room),
            None => take(File::open(entry.path()).ok()?, room),
        };
        Some((path, bytes?))
    };
    files.filter_map(read).collect()
}

fn unpack(packed: impl Read, room: &mut u64) -> Files {
    let mut files = Files::new();
    each_file(packed, *room, |path, content| {
        if is_wanted(path) {
            files.extend(take(content, room).map(|bytes| (path.to_owned(), bytes)));
        }
    });
    files
}

/// Reads at most `room` bytes, and takes them from it.
fn take(file: impl Read, room: &mut u64) -> Option<Vec<u8>> {
    let mut bytes = Vec::new();
    file.take(*room).read_to_end(&mut bytes).ok()?;
    *room -= bytes.len() as u64;
    Some(bytes)
}
