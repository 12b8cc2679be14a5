//! Makes the changes of all findings in the texts of their files, and writes these.

use std::cmp::Reverse;
use std::collections::BTreeMap;
use std::collections::btree_map::Entry;
use std::io;
use std::path::{Path, PathBuf};

use anyhow::Result;
use workload::edit::Edit;
use workload::path::Segment;

use crate::judge::immutable::refusal;
use crate::model::diagnostic::Diagnostic;
use crate::model::file::replace;
use crate::model::repair::{Repair, Rewrite, items};
use crate::model::report::Report;
use crate::output::fix::documents::{Part, documents};
use crate::output::fix::{text, yaml};
use crate::trial::gate::{ENCRYPTED, is_encrypted, real};

/// The reason why a file that is rendered stays as it is.
const RENDERED: &str =
    "the object is rendered from a chart, or changed by a tool such as Flux or Argo CD";

/// The changes to manifests.
#[derive(Debug, Default)]
pub struct Fixes<'a> {
    /// The files that change.
    pub files: Vec<FixedFile<'a>>,
    /// The findings with a fix that cannot be applied safely, each with the reason.
    pub left: Vec<(&'a Diagnostic, String)>,
}

/// A file with its fixes.
#[derive(Debug)]
pub struct FixedFile<'a> {
    /// Its path, as in the report.
    pub name: &'a str,
    /// The text before.
    pub old: String,
    /// The text with the fixes.
    pub new: String,
    /// The findings that are fixed.
    pub findings: Vec<&'a Diagnostic>,
}

/// Returns the changes that fix the findings of a report. `read` returns the text of a file. It changes no file.
pub fn fixes(report: &Report, read: impl Fn(&str) -> io::Result<String>) -> Fixes<'_> {
    fixes_by(&report.diagnostics, false, read)
}

/// Returns the same as [`fixes`] for objects that no cluster has yet. It also changes the fields that Kubernetes refuses to change later.
pub fn fixes_before_install(
    report: &Report,
    read: impl Fn(&str) -> io::Result<String>,
) -> Fixes<'_> {
    fixes_by(&report.diagnostics, true, read)
}

/// Returns the number of findings for which `quorate fix` has a change. It reads no file, so `fix` may still leave some of them.
pub fn writable(report: &Report) -> usize {
    let changes = report.diagnostics.iter().filter_map(changes);
    changes.flatten().count()
}

pub(super) fn fixes_by<'a>(
    findings: impl IntoIterator<Item = &'a Diagnostic>,
    is_first_install: bool,
    read: impl Fn(&str) -> io::Result<String>,
) -> Fixes<'a> {
    let changes = if is_first_install {
        changes_before_install
    } else {
        changes
    };
    // Objects are added behind the changed document. Removing an item moves the items after it, so the last ones go first.
    let mut findings = Vec::from_iter(findings);
    findings.sort_by_key(|finding| {
        (
            finding.creates.is_some(),
            removed_item(finding).map(Reverse),
        )
    });

    let (mut drafts, mut left) = (BTreeMap::new(), Vec::new());
    for finding in findings {
        let result = changes(finding).map(|changes| make(&mut drafts, finding, changes?, &read));
        if let Some(Err(reason)) = result {
            left.push((finding, reason));
        }
    }

    let files = drafts.into_values().map(Draft::finish);
    Fixes {
        files: files.filter(|file| file.new != file.old).collect(),
        left,
    }
}

/// A change, with the name of its file and the index of its document.
type Change<'a> = (&'a str, usize, Rewrite);

/// The changes that fix a finding, or the reason why they must not be made.
type Changes<'a> = Result<Vec<Change<'a>>, String>;

/// Returns the changes for an object that may exist in a cluster. `None` if the finding has no fix.
pub(super) fn changes(finding: &Diagnostic) -> Option<Changes<'_>> {
    let changes = changes_before_install(finding)?;
    let refused = refusal(&finding.object, &finding.edits).or_else(|| finding.refusal.clone());
    Some(match refused {
        Some(reason) if changes.is_ok() => Err(format!(
            "{reason}; if it is not installed yet, use --first-install"
        )),
        Some(reason) => Err(reason),
        None => changes,
    })
}

fn changes_before_install(finding: &Diagnostic) -> Option<Changes<'_>> {
    Some(match &finding.repair {
        Repair::Left(reason) => Err(reason.clone()),
        Repair::Elsewhere(changes) => Ok(changes
            .iter()
            .map(|it| (&*it.file, it.document, it.rewrite.clone()))
            .collect()),
        Repair::AsAdvised => {
            let rewrite = finding.rewrite()?;
            let change = finding
                .document
                .map(|index| vec![(&*finding.place.file, index, rewrite)]);
            change.ok_or_else(|| RENDERED.to_owned())
        }
    })
}

/// Returns the text of a document after a change, or the reason why it cannot be made.
pub(super) fn rewritten(text: &str, rewrite: &Rewrite) -> Result<String, String> {
    match rewrite {
        Rewrite::Edit(edits) => text::change(text, edits),
        Rewrite::Inside(path, edits) => text::change_inside(text, *path, edits),
        Rewrite::Add(new) => items(new)
            .iter()
            .try_fold(text.to_owned(), |text, new| yaml::add(&text, new)),
    }
}

/// Returns whether a change only adds a patch that the document already has. Otherwise, each round would add it again.
fn has_patch(text: &str, rewrite: &Rewrite) -> bool {
    let Rewrite::Edit(edits) = rewrite else {
        return false;
    };
    let [Edit::Append { path, value }] = &edits[..] else {
        return false;
    };
    let is_patch = value.get("patch").is_some() || value.get("kustomize").is_some();
    let documents = is_patch.then(|| manifest::parse("", text.as_bytes()).documents);
    let mut lists = documents
        .iter()
        .flatten()
        .filter_map(|it| it.value.pointer(&path.pointer())?.as_array());
    lists.any(|list| list.contains(value))
}

/// A file while it is changed.
struct Draft<'a> {
    name: &'a str,
    old: String,
    parts: BTreeMap<usize, Part>,
    /// The new texts of documents, by their indexes.
    texts: BTreeMap<usize, String>,
    /// The changes that were made to each document.
    made: BTreeMap<usize, Vec<Rewrite>>,
    findings: Vec<&'a Diagnostic>,
}

/// Makes all changes of a finding, or none. `drafts` has each file by its real path, because links give a file several names.
fn make<'a>(
    drafts: &mut BTreeMap<PathBuf, Draft<'a>>,
    finding: &'a Diagnostic,
    changes: Vec<Change<'a>>,
    read: impl Fn(&str) -> io::Result<String>,
) -> Result<(), String> {
    let mut texts: BTreeMap<(&str, usize), String> = BTreeMap::new();
    for (name, index, rewrite) in &changes {
        let draft = match drafts.entry(real(name)) {
            Entry::Occupied(draft) => draft.into_mut(),
            Entry::Vacant(place) => {
                let old =
                    read(name).map_err(|error| format!("the file cannot be read: {error}"))?;
                if is_encrypted(&old) {
                    return Err(format!("{name} {ENCRYPTED}"));
                }
                let parts = documents(&old);
                place.insert(Draft {
                    name,
                    old,
                    parts,
                    texts: BTreeMap::new(),
                    made: BTreeMap::new(),
                    findings: Vec::new(),
                })
            }
        };
        let part = draft.parts.get(index).ok_or("the file has changed")?;
        if part.objects > 1 {
            return Err("the object is an item of a List".to_owned());
        }

        let old = &draft.old[part.range.clone()];
        let text = texts
            .get(&(*name, *index))
            .or(draft.texts.get(index))
            .map_or(old, String::as_str);
        // Several overlays can need the same change.
        if draft
            .made
            .get(index)
            .is_some_and(|made| made.contains(rewrite))
        {
            continue;
        }
        if matches!(rewrite, Rewrite::Add(_)) {
            yaml::object(old)?;
        }
        if has_patch(old, rewrite) {
            return Err("the file already has this patch, but something overrides it".to_owned());
        }
        let text = rewritten(text, rewrite)?;
        texts.insert((name, *index), text);
    }

    for (position, (name, index, rewrite)) in changes.into_iter().enumerate() {
        let Some(draft) = drafts.get_mut(&real(name)) else {
            continue;
        };
        draft
            .texts
            .extend(texts.remove(&(name, index)).map(|text| (index, text)));
        draft.made.entry(index).or_default().push(rewrite);
        if position == 0 {
            draft.findings.push(finding);
        }
    }
    Ok(())
}

impl<'a> Draft<'a> {
    fn finish(self) -> FixedFile<'a> {
        let (mut new, mut copied) = (String::new(), 0);
        for (index, text) in &self.texts {
            let range = &self.parts[index].range;
            new.extend([&self.old[copied..range.start], text.as_str()]);
            copied = range.end;
        }
        new.push_str(&self.old[copied..]);
        FixedFile {
            name: self.name,
            old: self.old,
            new,
            findings: self.findings,
        }
    }
}

/// Returns the item of a list that the fix removes.
fn removed_item(finding: &Diagnostic) -> Option<workload::Path> {
    let is_item = |path: workload::Path| matches!(path.split_last(), Some((_, Segment::Index(_))));
    finding.edits.iter().find_map(|edit| match edit {
        Edit::Remove { path } if is_item(*path) => Some(*path),
        _ => None,
    })
}

impl FixedFile<'_> {
    /// Replaces the file. At any moment, there is either the old one or the new one.
    ///
    /// # Errors
    /// The file cannot be written.
    pub fn write(&self) -> Result<()> {
        replace(Path::new(self.name), &self.new)
    }
}
