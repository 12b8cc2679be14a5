//! The content of a case file.

use std::collections::BTreeMap;
use std::fmt;
use std::fs;
use std::path::{Path, PathBuf};

use serde::Deserialize;
use serde_json::Value;

/// The error for a case that cannot be read.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct CaseError {
    file: PathBuf,
    problem: String,
}

impl CaseError {
    pub(crate) fn new(file: &Path, problem: impl Into<String>) -> Self {
        Self {
            file: file.to_owned(),
            problem: problem.into(),
        }
    }
}

impl fmt::Display for CaseError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}: {}", self.file.display(), self.problem)
    }
}

impl std::error::Error for CaseError {}

/// The expected answer to a request.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Deserialize)]
#[serde(rename_all = "lowercase")]
pub enum Expect {
    /// Accepted, with or without warnings.
    Accept,
    /// Denied.
    Deny,
}

/// A change through the `scale` subresource.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Scale {
    /// The count before.
    pub from: i32,
    /// The count after.
    pub to: i32,
}

/// The first document of a case.
#[derive(Debug, Clone, PartialEq, Deserialize)]
#[serde(rename_all = "camelCase", deny_unknown_fields)]
#[expect(
    clippy::struct_excessive_bools,
    reason = "each is a key of the file, absent in most"
)]
pub struct Header {
    /// The expected answer.
    pub expect: Expect,
    /// All expected findings: level, code and place. If a finding is about another object, the object stands before the
    /// place.
    #[serde(default)]
    pub findings: Vec<String>,
    /// Texts that the answer must contain: in its message, a warning, a note, or the why or advice of a finding.
    #[serde(default)]
    pub says: Vec<String>,
    /// The settings of the policy.
    #[serde(default)]
    pub settings: Option<Value>,
    /// A merge patch (RFC 7396) that turns the object into the old one. It makes the request an UPDATE.
    #[serde(default)]
    pub before: Option<Value>,
    /// Whether the request is a DELETE.
    #[serde(default)]
    pub delete: bool,
    /// The change of the count. It makes the request an UPDATE of the `scale` subresource.
    #[serde(default)]
    pub scale: Option<Scale>,
    /// The user who sends the request.
    #[serde(default)]
    pub user: Option<String>,
    /// Whether the API server allows the user what a policy asks about, such as the control of an owner.
    #[serde(default = "yes")]
    pub authorized: bool,
    /// Whether the request is a dry run.
    #[serde(default)]
    pub dry_run: bool,
    /// Whether the request has no name, as in the deletion of a collection.
    #[serde(default)]
    pub nameless: bool,
    /// Whether the policy may look up objects.
    #[serde(default = "yes")]
    pub lookups: bool,
    /// A merge patch (RFC 7396) with the changes that the policy must make to the object. If it is missing, the policy
    /// must change nothing.
    #[serde(default)]
    pub mutated: Option<Value>,
    /// The JSON Patches (RFC 6902) of all findings, by code. If several findings have one code, their patches are
    /// joined.
    ///
    /// If this key is missing, patches are not checked. If it is empty, no finding may have one.
    #[serde(default)]
    pub patches: Option<BTreeMap<String, Vec<Value>>>,
    /// The objects that the findings propose to create, by code. A missing or empty key means the same as for
    /// `patches`.
    #[serde(default)]
    pub creates: Option<BTreeMap<String, Vec<Value>>>,
    /// The numbers and names of all findings, by code. If this key is missing, they are not checked.
    #[serde(default)]
    pub facts: Option<BTreeMap<String, Vec<Value>>>,
    /// More fields of the request, merged last (RFC 7396), for requests that no API server sends.
    #[serde(default)]
    pub request: Option<Value>,
}

fn yes() -> bool {
    true
}

/// A request with the expected answer.
#[derive(Debug, Clone, PartialEq)]
pub struct Case {
    /// The name of the policy.
    pub policy: String,
    /// The name of the file, or the README and the line of the example.
    pub name: String,
    /// The file in which the expected findings can be rewritten. Examples of a README have no such file.
    pub file: Option<PathBuf>,
    /// The details of the request, and the expected answer.
    pub header: Header,
    /// The object in the request.
    pub object: Value,
    /// The other objects in the cluster.
    pub others: Vec<Value>,
}

impl Case {
    /// Reads a case file.
    ///
    /// # Errors
    /// The file cannot be read, or is not a valid case.
    pub fn read(policy: &str, file: &Path) -> Result<Self, CaseError> {
        let text = fs::read(file).map_err(|error| CaseError::new(file, error.to_string()))?;
        let mut documents = documents(file, &text)?.into_iter();
        let header = documents
            .next()
            .ok_or_else(|| CaseError::new(file, "there is no header"))?;
        let header = serde_path_to_error::deserialize(header).map_err(|error| {
            CaseError::new(file, format!("header: {}: {}", error.path(), error.inner()))
        })?;
        let object = documents
            .next()
            .ok_or_else(|| CaseError::new(file, "there is no object after the header"))?;
        Ok(Self {
            policy: policy.to_owned(),
            name: file
                .file_name()
                .map(|name| name.to_string_lossy().into_owned())
                .unwrap_or_default(),
            file: Some(file.to_owned()),
            header,
            object,
            others: documents.collect(),
        })
    }
}

/// Returns the examples in a README. They are fenced blocks that begin with `yaml accept` or `yaml deny`, followed by
/// the codes of all findings. Settings may follow as JSON: `yaml deny even-members {"min": 5}`.
pub(crate) fn examples(policy: &str, file: &Path) -> Result<Vec<Case>, CaseError> {
    let text = fs::read_to_string(file).map_err(|error| CaseError::new(file, error.to_string()))?;
    let mut cases = Vec::new();
    let mut lines = text.lines().enumerate();
    while let Some((number, line)) = lines.next() {
        let Some(info) = line.strip_prefix("```yaml ") else {
            continue;
        };
        let name = format!("README.md:{}", number + 1);
        let block: Vec<&str> = lines
            .by_ref()
            .map(|(_, line)| line)
            .take_while(|line| *line != "```")
            .collect();
        let (words, settings) = match info.find('{') {
            Some(start) => (&info[..start], Some(&info[start..])),
            None => (info, None),
        };
        let settings = settings
            .map(serde_json::from_str)
            .transpose()
            .map_err(|error| CaseError::new(file, format!("{name}: settings: {error}")))?;
        let mut words = words.split_whitespace();
        let expect = match words.next() {
            Some("accept") => Expect::Accept,
            Some("deny") => Expect::Deny,
            other => {
                return Err(CaseError::new(
                    file,
                    format!("{name}: {other:?} is neither accept nor deny"),
                ));
            }
        };
        let mut documents = documents(file, block.join("\n").as_bytes())?.into_iter();
        let object = documents
            .next()
            .ok_or_else(|| CaseError::new(file, format!("{name}: the example is empty")))?;
        cases.push(Case {
            policy: policy.to_owned(),
            name,
            file: None,
            header: Header {
                authorized: true,
                expect,
                findings: words.map(str::to_owned).collect(),
                says: Vec::new(),
                settings,
                before: None,
                delete: false,
                scale: None,
                user: None,
                dry_run: false,
                nameless: false,
                lookups: true,
                mutated: None,
                patches: None,
                creates: None,
                facts: None,
                request: None,
            },
            object,
            others: documents.collect(),
        });
    }
    Ok(cases)
}

pub(crate) fn documents(file: &Path, text: &[u8]) -> Result<Vec<Value>, CaseError> {
    let parsed = manifest::parse(&file.display().to_string(), text);
    if let Some(problem) = parsed.problems.first() {
        return Err(CaseError::new(
            file,
            format!("line {}: {}", problem.line, problem.message),
        ));
    }
    Ok(parsed
        .documents
        .into_iter()
        .map(|document| document.value)
        .collect())
}
