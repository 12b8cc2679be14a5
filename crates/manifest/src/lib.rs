//! Reads Kubernetes manifests as kubectl does, and remembers where each field stands.
//!
//! [`parse`] reads one input, either YAML or JSON, and returns its objects and its problems. It cuts the documents
//! apart at `---` before it reads them, so an error in one document never hides another. It opens no file, and knows no
//! kind of object except `List`.
//!
//! ```
//! let parsed = manifest::parse("zk.yaml", b"kind: StatefulSet\nspec:\n  replicas: 4\n---\nkind: [");
//! let set = &parsed.documents[0];
//! assert_eq!(set.value["spec"]["replicas"], 4);
//! assert_eq!((set.locate("/spec/replicas").line, set.locate("/spec/replicas").column), (3, 3));
//! // A missing field is located at the object that should contain it.
//! assert_eq!(set.locate("/spec/template/spec"), set.locate("/spec"));
//! assert_eq!(parsed.problems[0].line, 5);
//! ```
//!
//! # Compatibility with kubectl
//!
//! The reference is the decoder of kubectl: `YAMLOrJSONDecoder` of k8s.io/apimachinery, over sigs.k8s.io/yaml and
//! go-yaml v2. `tests/data/kubectl.jsonl` contains its results for some 1,500 texts, and a test compares them. So
//! scalars are those of YAML 1.1, as Go reads it:
//!
//! * `yes`, `on` and `y` are true.
//! * `0777`, `0o7`, `0x1F`, `0b1` and `1_000` are numbers. A number is an integer if an `i64` holds it.
//! * `1:30` and dates are texts.
//! * Keys become texts.
//! * Merge keys are merged, and overwrite the keys above them.
//!
//! This crate differs where kubectl ignores an error, or where another answer helps the user more:
//!
//! * A key that occurs twice is a [`Problem`], or comes with its document ([`parse_each`]). The document has the last
//!   value, as in kubectl.
//! * Text after `...`, and a separator with more than a comment, are problems of that document only.
//! * JSON with `//` comments is refused at the comment, even if go-yaml would read it as text.
//! * A byte order mark inside a document is a problem. So are several JSON objects if kubectl reads only the first.
//! * The event parser (`granit-parser`) follows YAML 1.2. It allows tabs where libyaml refuses them. An anchor may have
//!   any name, so `*x: 1` is an alias named `x:`. `[a:]` contains a mapping.
//!
//! `tests/data/differences.jsonl` lists every text that is read differently.
//!
//! # Bounds
//!
//! | what | bound |
//! |---|---|
//! | an input | below 4 GiB ([`MAX_SIZE`]) |
//! | nesting, also through aliases | [`MAX_DEPTH`] levels |
//! | memory that all aliases of an input add | 32 times its size and 256 KiB, at most 128 MiB |
//! | problems of an input | [`MAX_PROBLEMS`], then one that says that more follow |
//!
//! Time and memory are linear in the input. Each byte takes at most 128 bytes of memory, and far less in ordinary
//! manifests. The place of a field takes 12 bytes. Lines and columns are only computed on request.

mod build;
mod chunk;
mod document;
mod helm;
mod json;
mod list;
mod scalar;
mod source;
mod text;
mod tree;
mod yaml;

use std::ops::Range;
use std::sync::Arc;

use serde_json::Value;

use crate::build::{Budget, Builder, Built, SyntaxError};
use crate::chunk::Chunk;

pub use crate::build::MAX_DEPTH;
pub use crate::document::{Document, Duplicate, Place};
pub use crate::source::{Location, Source};

/// The largest input in bytes, because places are kept as 32 bits.
pub const MAX_SIZE: usize = u32::MAX as usize - 1;

/// The most problems that are reported for one input. After them, one more says that others follow.
pub const MAX_PROBLEMS: usize = 100;

/// An error in an input: its place, and how to correct it.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Problem {
    /// The line, from 1.
    pub line: u32,
    /// The column, from 1, in characters.
    pub column: u32,
    /// The message for the user, without a full stop.
    pub message: String,
    /// Whether the document can be read, but is a list or a plain value.
    pub is_foreign: bool,
}

impl Problem {
    fn at(source: &Source, offset: usize, message: impl Into<String>) -> Self {
        let Location { line, column } = source.location(offset);
        Self {
            line,
            column,
            message: message.into(),
            is_foreign: false,
        }
    }
}

/// The objects and the problems of an input.
#[derive(Debug)]
pub struct Parsed {
    /// The objects, in order. Each item of a `List` is an object of its own.
    pub documents: Vec<Document>,
    /// The problems, in the order of the text.
    pub problems: Vec<Problem>,
}

impl Parsed {
    /// Returns the documents, or else the first problem as `NAME:LINE:COLUMN: message`.
    pub fn checked(self, name: &str) -> Result<Vec<Document>, String> {
        match self.problems.first() {
            Some(it) => Err(format!("{name}:{}:{}: {}", it.line, it.column, it.message)),
            None => Ok(self.documents),
        }
    }
}

/// Returns whether a text is a template of manifests: it has `{{` where YAML has a key or a value.
pub fn is_template(text: &str) -> bool {
    helm::first(text).is_some()
}

/// Reads an input. `name` is its name in findings: a path, or `-`. Keys that occur twice are problems.
pub fn parse(name: &str, text: &[u8]) -> Parsed {
    let mut documents = Vec::new();
    let problems = read(name, text, true, |document| documents.push(document));
    documents.shrink_to_fit();
    Parsed {
        documents,
        problems,
    }
}

/// Reads an input and passes on each object as soon as it is read. So not all values need to be in memory at once.
/// Returns the problems, in order. Keys that occur twice are no problems: they come with their object.
pub fn parse_each(name: &str, text: &[u8], visit: impl FnMut(Document)) -> Vec<Problem> {
    read(name, text, false, visit)
}

fn read(name: &str, text: &[u8], is_strict: bool, mut visit: impl FnMut(Document)) -> Vec<Problem> {
    if text.len() > MAX_SIZE {
        let message = "the file is larger than 4 GiB: split it".to_owned();
        return vec![Problem {
            line: 1,
            column: 1,
            message,
            is_foreign: false,
        }];
    }
    let read = match text::read(text) {
        Ok(read) => read,
        Err(not) => {
            let source = Source::new(name, Arc::from(not.before));
            return vec![Problem::at(&source, source.text().len(), not.message)];
        }
    };
    let source = Arc::new(Source::new(name, Arc::from(read.text)));
    if !source.text().contains('\n')
        && let Some(at) = source.text().find("\r---")
    {
        let message = "the lines end with carriage returns, so kubectl reads only the first document: save the file with line feeds";
        return vec![Problem::at(&source, at, message)];
    }
    let mut reader = Reader {
        budget: Budget::new(text.len()),
        broken: read.broken,
        problems: Problems {
            source: Arc::clone(&source),
            told: Vec::new(),
            untold: 0,
        },
        source,
        is_strict,
        stream: false,
        visit: &mut visit,
    };
    let text = Arc::clone(&reader.source);
    for (index, chunk) in chunk::split(text.text()).enumerate() {
        reader.chunk(index, chunk);
    }
    reader.problems.finish()
}

/// Problems with their places, up to [`MAX_PROBLEMS`].
struct Problems {
    source: Arc<Source>,
    told: Vec<Problem>,
    untold: usize,
}

impl Problems {
    fn push(&mut self, offset: usize, message: impl Into<String>) {
        self.add(Problem::at(&self.source, offset, message));
    }

    fn push_foreign(&mut self, offset: usize, message: impl Into<String>) {
        self.add(Problem {
            is_foreign: true,
            ..Problem::at(&self.source, offset, message)
        });
    }

    fn add(&mut self, problem: Problem) {
        if self.told.len() < MAX_PROBLEMS {
            self.told.push(problem);
        } else {
            self.untold += 1;
        }
    }

    fn room(&self) -> usize {
        // Room for one more than fits shows `finish` that some are left out.
        MAX_PROBLEMS + 1 - self.told.len()
    }

    fn finish(mut self) -> Vec<Problem> {
        self.told
            .sort_by_key(|problem| (problem.line, problem.column));
        if self.untold > 0 {
            let (line, column) = self
                .told
                .last()
                .map_or((1, 1), |last| (last.line, last.column));
            let message = "more errors follow; correct these first".to_owned();
            let is_foreign = self.told.iter().all(|problem| problem.is_foreign);
            self.told.push(Problem {
                line,
                column,
                message,
                is_foreign,
            });
        }
        self.told
    }
}

struct Reader<'a, V> {
    source: Arc<Source>,
    budget: Budget,
    broken: Vec<usize>,
    problems: Problems,
    /// Whether keys that occur twice are problems.
    is_strict: bool,
    /// Whether the input began with several JSON objects. After them, kubectl expects only more JSON objects.
    stream: bool,
    visit: &'a mut V,
}

/// A document that could be read, and the keys that occur twice in it.
struct Read {
    built: Option<Built>,
    duplicates: Vec<build::Repeated>,
}

impl<V: FnMut(Document)> Reader<'_, V> {
    fn chunk(&mut self, index: usize, chunk: Chunk) {
        let source = Arc::clone(&self.source);
        let Chunk {
            range,
            bad_separator,
        } = chunk;
        let text = &*text::with_line_feeds(&source.text()[range.clone()]);
        if let Some(at) = bad_separator {
            let message = "a line that begins with `---` separates documents and may hold nothing else but a comment: \
                           kubectl reads no further here, put the rest on the next line";
            self.problems.push(at, message);
            return;
        }
        if self.stream {
            let message = "kubectl refuses `---` after several JSON objects: put one between all of them, or nowhere";
            self.problems.push(range.start, message);
            self.stream = false;
        }
        let hole = self.broken.partition_point(|at| *at < range.start);
        if let Some(at) = self.broken.get(hole).filter(|at| range.contains(at)) {
            self.problems.push(
                *at,
                "not a text file: this is not UTF-8 (save the file as UTF-8)",
            );
            return;
        }
        if is_blank(text) {
            return;
        }
        let mut at = range.start;
        let begins = text.trim_start_matches('\u{feff}').trim_start();
        if begins.starts_with('{') {
            at = range.end - begins.len();
            match self.json(index, &range, at) {
                Some(rest) => at = rest,
                None => return,
            }
        }
        match self.yaml(at..range.end) {
            Ok(read) => self.object(index, &range, read),
            Err(fault) => self.refuse(&range, fault),
        }
    }

    /// Reads JSON objects as long as there are some. Returns where YAML continues, or `None` if nothing is left to
    /// read.
    fn json(&mut self, index: usize, range: &Range<usize>, mut at: usize) -> Option<usize> {
        let source = Arc::clone(&self.source);
        let text = &source.text()[..range.end];
        let start = at;
        loop {
            let mut builder = Builder::new(&mut self.budget, self.problems.room());
            match json::read(text, at, &mut builder) {
                Ok(end) => {
                    let duplicates = std::mem::take(&mut builder.duplicates);
                    let built = builder.finish();
                    self.object(index, range, Read { built, duplicates });
                    at = json::skip(text, end);
                }
                // Text that begins like JSON may still be YAML, such as `{a: 1}`, or a list with one comma too many.
                Err(fault) if fault.syntax => {
                    let looks_like_json = text[json::skip(text, at + 1)..].starts_with('"');
                    match self.yaml(at..range.end) {
                        Ok(read) => self.object(index, range, read),
                        Err(other) if !looks_like_json => self.refuse(range, other),
                        _ => self.refuse(range, fault),
                    }
                    return None;
                }
                Err(fault) => {
                    self.refuse(range, fault);
                    return None;
                }
            }
            match text.as_bytes().get(at) {
                None => return None,
                Some(b'{') if index == 0 => self.stream = true,
                // Once kubectl reads YAML, it uses only the first value between two separators.
                Some(b'{') => self
                    .problems
                    .push(at, "kubectl ignores this object: put `---` before it"),
                // kubectl tries to read the rest as YAML.
                Some(_) => {
                    let own_line = text[start..at].ends_with('\n');
                    match self.yaml(at..range.end) {
                        Ok(Read { built: None, .. }) => {}
                        Ok(read)
                            if own_line
                                && read
                                    .built
                                    .as_ref()
                                    .is_some_and(|built| built.value.is_object()) =>
                        {
                            self.object(index, range, read);
                        }
                        _ => {
                            let message = "this follows a complete JSON object: remove it, or put `---` before it";
                            self.problems.push(at, message);
                        }
                    }
                    return None;
                }
            }
        }
    }

    fn yaml(&mut self, range: Range<usize>) -> Result<Read, SyntaxError> {
        let text = &*text::with_line_feeds(&self.source.text()[range.clone()]);
        if let Some((at, character)) = text::forbidden(text) {
            let message = format!(
                "the control character U+{:04X} is not allowed: remove it",
                u32::from(character)
            );
            return Err(SyntaxError::new(range.start + at, message));
        }
        let mut builder = Builder::new(&mut self.budget, self.problems.room());
        yaml::read(text, range.start, &mut builder)?;
        let duplicates = std::mem::take(&mut builder.duplicates);
        Ok(Read {
            built: builder.finish(),
            duplicates,
        })
    }

    /// Passes on the object, or each object of a list. Reports keys that occur twice, and values that are no objects.
    fn object(&mut self, index: usize, range: &Range<usize>, read: Read) {
        let mut duplicates = Vec::new();
        for duplicate in read.duplicates {
            let first = self.source.location(duplicate.first).line;
            let key = scalar::shorten(&duplicate.key);
            if !self.is_strict {
                duplicates.push(Duplicate {
                    key,
                    pointer: duplicate.pointer,
                    ignored: first,
                });
                continue;
            }
            let second = self.source.location(duplicate.second).line;
            let message = format!(
                "the key `{key}` is here a second time (line {second}), it was set in line {first}: kubectl silently keeps the last, remove one"
            );
            self.problems.push(duplicate.second, message);
        }
        let Some(Built { value, tree }) = read.built else {
            return;
        };
        let at = tree.offset(0);
        match &value {
            Value::Object(_) => {}
            Value::Null => return,
            Value::Array(_) => {
                let message = "a Kubernetes object is a mapping, this is a list: make it `kind: List` with `apiVersion: v1` and these as `items`, \
                               or separate the objects by `---`";
                return self.problems.push_foreign(at, message);
            }
            other => {
                let text = &self.source.text()[range.clone()];
                if let Some(template) = helm::first(text) {
                    return self.problems.push(range.start + template, helm::ADVICE);
                }
                let what = what(other);
                let message = format!(
                    "a Kubernetes object is a mapping (`apiVersion: ...`, `kind: ...`), this is {what}"
                );
                return self.problems.push_foreign(at, message);
            }
        }
        let place = Place::new(
            Arc::clone(&self.source),
            Arc::new(tree),
            0,
            index,
            range.clone(),
        );
        let problems = &mut self.problems;
        list::expand(
            Document::new(value, duplicates, place),
            self.visit,
            &mut |at, message| {
                problems.push(at, message);
            },
        );
    }

    fn refuse(&mut self, range: &Range<usize>, fault: SyntaxError) {
        let text = &self.source.text()[range.clone()];
        match helm::first(text) {
            Some(at) => self.problems.push(range.start + at, helm::ADVICE),
            None if text.contains("{{") && text.contains("}}") => {
                let message = format!(
                    "{} (if this is a Helm template, render it first with `helm template`)",
                    fault.message
                );
                self.problems.push(fault.at, message);
            }
            None => self.problems.push(fault.at, fault.message),
        }
    }
}

/// Returns whether a document has only comments and spaces, so that no parser needs to read it. Tabs are left to the
/// parser.
fn is_blank(text: &str) -> bool {
    text.lines().all(|line| {
        let line = line.trim_start_matches(' ');
        line.is_empty() || line.starts_with('#') && text::forbidden(line).is_none()
    })
}

/// Describes a value in a message.
fn what(value: &Value) -> String {
    match value {
        Value::Null => "nothing (null)".to_owned(),
        Value::Bool(bool) => format!("`{bool}`"),
        Value::Number(number) => format!("the number {number}"),
        Value::String(_) => "a text".to_owned(),
        Value::Array(_) => "a list".to_owned(),
        Value::Object(_) => "a mapping".to_owned(),
    }
}
