//! Makes fixes in memory, and keeps those after which a new check is better.

use std::collections::{BTreeMap, BTreeSet, HashMap, HashSet};
use std::path::{Path, PathBuf};
use std::sync::Arc;

use anyhow::{Result, ensure};
use policy::ObjectRef;
use sources::{NoteKind, unsaved};

use crate::model::diagnostic::Diagnostic;
use crate::model::file::replace;
use crate::model::report::Report;
use crate::model::system::{Status, System};
use crate::output::fix::files::{Fixes, fixes_by};
use crate::trial::gate::real;
use crate::trial::rounds::Owners;

/// The most times that a fix may need further fixes. For example, a third member needs a budget.
const FOLLOW_UPS: usize = 4;

/// Finds the changes that fix the findings of a check.
pub struct Fixer<'a> {
    /// Whether fields may change that Kubernetes refuses to change later.
    pub is_first_install: bool,
    /// Chooses the findings to fix. A finding that a fix brings about is always fixed with it.
    pub is_wanted: &'a dyn Fn(&Diagnostic) -> bool,
    /// Checks the inputs again. Meanwhile, the sources read the new texts in place of the files.
    pub check: &'a dyn Fn() -> Result<Report>,
}

/// Changes that have passed their check. No file is written yet.
pub struct CheckedFixes {
    /// The files that change, by their real paths.
    pub files: BTreeMap<PathBuf, ChangedFile>,
    /// The findings with a fix that cannot be applied safely, each with the reason.
    pub left: Vec<(Diagnostic, String)>,
    /// The report about the new texts.
    pub report: Report,
}

/// A file with its checked fixes.
#[derive(Clone)]
pub struct ChangedFile {
    /// Its path, as in the report.
    pub name: String,
    /// The text before.
    pub old: Arc<str>,
    /// The text with the fixes.
    pub new: Arc<str>,
    /// The findings that are fixed.
    pub findings: Vec<Arc<Diagnostic>>,
}

impl ChangedFile {
    /// Replaces the file. At any moment, there is either the old one or the new one.
    ///
    /// # Errors
    /// The file cannot be written, or no longer has the old text.
    pub fn write(&self) -> Result<()> {
        let is_same = std::fs::read(&self.name).is_ok_and(|now| now == self.old.as_bytes());
        ensure!(
            is_same,
            "cannot write {}: it has changed meanwhile",
            self.name
        );
        replace(Path::new(&self.name), &self.new)
    }
}

type Files = BTreeMap<PathBuf, ChangedFile>;

/// The code, the object, the subject and the variant of a finding. Lines change while it stays the same.
type Key = (String, ObjectRef, String, Arc<str>);

/// The result of making some fixes together.
enum Attempt {
    Better(Files, Box<Report>),
    /// These findings are still there.
    Useless(Vec<Key>),
    /// The harm, by the name of the system that it is about.
    Harmful(BTreeMap<Option<String>, String>),
}

impl Fixer<'_> {
    /// Returns the changes for the findings of a report.
    ///
    /// # Errors
    /// The error of a check.
    pub fn run(&self, mut report: Report) -> Result<CheckedFixes> {
        let (mut files, mut search) = (Files::new(), Search::default());
        loop {
            let owners = Owners::of(&report.systems);
            let open = report.diagnostics.iter();
            let open = open.filter(|it| (self.is_wanted)(it) && search.refusal(it).is_none());
            let fixes = self.fixes(&files, open);
            let batch = search.batch(&fixes, &owners);
            if batch.is_empty() {
                let refused = report.diagnostics.iter();
                let refused = refused.filter_map(|it| Some((it, search.refusal(it)?.clone())));
                let left = fixes.left.into_iter().chain(refused);
                return Ok(CheckedFixes {
                    files,
                    left: left.map(|(it, reason)| (it.clone(), reason)).collect(),
                    report,
                });
            }

            match self.attempt(files.clone(), &report, &batch)? {
                Attempt::Better(changed, after) => {
                    (files, report) = (changed, *after);
                    search.most = search.most.map(|most| most.saturating_mul(2));
                }
                Attempt::Useless(keys) => {
                    let reason = "the finding is still there after the change";
                    let reasons = keys.into_iter().map(|key| (key, reason.to_owned()));
                    search.refused.extend(reasons);
                }
                Attempt::Harmful(harms) => search.narrow(&batch, &owners, harms),
            }
        }
    }

    fn fixes<'f>(
        &self,
        files: &Files,
        findings: impl IntoIterator<Item = &'f Diagnostic>,
    ) -> Fixes<'f> {
        fixes_by(findings, self.is_first_install, |name| {
            match files.get(&real(name)) {
                Some(file) => Ok(file.new.to_string()),
                None => std::fs::read_to_string(name),
            }
        })
    }

    /// Fixes some findings of a report, and then those that appear.
    fn attempt(&self, mut files: Files, before: &Report, batch: &[&Diagnostic]) -> Result<Attempt> {
        let known = counts(before);
        let fixes = self.fixes(&files, batch.iter().copied());
        add(&mut files, fixes);

        let mut round = 0;
        loop {
            let texts = files
                .iter()
                .map(|(path, file)| (path.clone(), Arc::clone(&file.new)));
            let after = unsaved::with(&texts.collect(), self.check)?;
            if let Some(harm) = loss(before, &after) {
                return Ok(Attempt::Harmful([(None, harm)].into()));
            }

            let now = counts(&after);
            let is_new =
                |finding: &&Diagnostic| keys(finding).any(|key| now.get(&key) > known.get(&key));
            let new: Vec<_> = after.diagnostics.iter().filter(is_new).collect();
            if new.is_empty() {
                let mut kept: Vec<Key> = batch.iter().map(|finding| key(finding)).collect();
                kept.retain(|key| now.get(key) >= known.get(key));
                return Ok(if kept.is_empty() {
                    Attempt::Better(files, Box::new(after))
                } else {
                    Attempt::Useless(kept)
                });
            }

            let fixes = self.fixes(&files, new.iter().copied());
            if fixes.files.is_empty() || round == FOLLOW_UPS {
                let owners = Owners::of(&after.systems);
                let harm = |it: &&Diagnostic| {
                    let (object, system) = (it.object.spoken(), owners.affected(it.judged()));
                    let harm = format!("{object} has the finding {}: {}", it.code, it.message);
                    (system.map(str::to_owned), harm)
                };
                // Of several findings of a system, the first counts.
                return Ok(Attempt::Harmful(new.iter().rev().map(harm).collect()));
            }
            add(&mut files, fixes);
            round += 1;
        }
    }
}

/// The search for the fixes that do harm. A check is the cost, so each tries as many fixes as possible.
#[derive(Default)]
struct Search {
    /// The fixes that are useless or harmful, each with the reason.
    refused: HashMap<Key, String>,
    /// The fixes after which their own system was worse. The fix of another system can still prove to be the cause.
    suspected: HashMap<Key, String>,
    /// The systems that were worse after several fixes, and now get one at a time.
    harmed: HashSet<String>,
    /// The most fixes for one check, after harm that no system explains.
    most: Option<usize>,
}

impl Search {
    fn refusal(&self, finding: &Diagnostic) -> Option<&String> {
        let key = key(finding);
        self.refused.get(&key).or(self.suspected.get(&key))
    }

    /// Returns the findings whose fixes the next check tries.
    fn batch<'f>(&self, fixes: &Fixes<'f>, owners: &Owners<'_>) -> Vec<&'f Diagnostic> {
        let mut taken = HashSet::new();
        let all = fixes.files.iter().flat_map(|file| &file.findings).copied();
        let batch = all.filter(|it| match owners.affected(it.judged()) {
            Some(system) if self.harmed.contains(system) => taken.insert(system),
            _ => true,
        });
        batch.take(self.most.unwrap_or(usize::MAX)).collect()
    }

    /// Makes the next batch smaller, or leaves out a fix that is to blame.
    fn narrow(
        &mut self,
        batch: &[&Diagnostic],
        owners: &Owners<'_>,
        harms: BTreeMap<Option<String>, String>,
    ) {
        let reason = |harm: &str| format!("after the change, {harm}");
        if let ([culprit], Some(harm)) = (batch, harms.values().next()) {
            self.suspected.retain(|_, known| *known != reason(harm));
            self.refused.insert(key(culprit), reason(harm));
            return;
        }

        let mut is_explained = false;
        for (system, harm) in harms.into_iter().filter_map(|it| Some((it.0?, it.1))) {
            let is_own = |it: &&&Diagnostic| owners.affected(it.judged()) == Some(&system);
            match batch.iter().filter(is_own).collect::<Vec<_>>()[..] {
                [] => continue,
                [suspect] => drop(self.suspected.insert(key(suspect), reason(&harm))),
                _ => drop(self.harmed.insert(system)),
            }
            is_explained = true;
        }
        if !is_explained {
            self.most = Some(batch.len() / 2);
        }
    }
}

fn add(files: &mut Files, fixes: Fixes<'_>) {
    for fixed in fixes.files {
        let file = files
            .entry(real(fixed.name))
            .or_insert_with(|| ChangedFile {
                name: fixed.name.to_owned(),
                old: fixed.old.into(),
                new: Arc::default(),
                findings: Vec::new(),
            });
        file.new = fixed.new.into();
        file.findings
            .extend(fixed.findings.into_iter().cloned().map(Arc::new));
    }
}

/// Returns the key of a finding in each variant that has it.
fn keys(finding: &Diagnostic) -> impl Iterator<Item = Key> {
    finding
        .variants()
        .map(|(object, variant)| key_in(finding, object, variant))
}

/// Returns the key of a finding in the variant that its fix is for.
fn key(finding: &Diagnostic) -> Key {
    key_in(finding, &finding.object, &finding.variant)
}

fn key_in(finding: &Diagnostic, object: &ObjectRef, variant: &Arc<str>) -> Key {
    (
        finding.code.to_string(),
        object.clone(),
        finding.subject.clone(),
        Arc::clone(variant),
    )
}

fn counts(report: &Report) -> HashMap<Key, usize> {
    let mut counts = HashMap::new();
    for key in report.diagnostics.iter().flat_map(keys) {
        *counts.entry(key).or_default() += 1;
    }
    counts
}

/// Returns what could be read or built only before a change.
fn loss(before: &Report, after: &Report) -> Option<String> {
    if after.problems.len() > before.problems.len() {
        let is_old = |message: &String| before.problems.iter().any(|old| old.message == *message);
        let mut messages = after.problems.iter().map(|problem| &problem.message);
        let message = messages
            .find(|message| !is_old(message))
            .cloned()
            .unwrap_or_default();
        return Some(format!("an input cannot be read: {message}"));
    }

    let is_unread = |system: &&System| system.status == Status::NotJudged;
    let cause = |system: &System| (system.name.clone(), system.place.input, system.cause);
    let unread: BTreeSet<_> = before.systems.iter().filter(is_unread).map(cause).collect();
    if let Some(system) = after
        .systems
        .iter()
        .filter(is_unread)
        .find(|it| !unread.contains(&cause(it)))
    {
        let reason = system.reason.as_deref().unwrap_or_default();
        return Some(format!("{} no longer builds: {reason}", system.name));
    }

    for kind in [NoteKind::NotJudged, NoteKind::Duplicate] {
        let old = before.notes.iter().filter(|note| note.kind == kind);
        let inputs: BTreeSet<usize> = old.map(|note| note.place.input).collect();
        let mut new = after.notes.iter().filter(|note| note.kind == kind);
        if let Some(note) = new.find(|note| !inputs.contains(&note.place.input)) {
            return Some(format!(
                "{} has this note: {}",
                note.place.file, note.message
            ));
        }
    }

    let name = |system: &System| (system.name.clone(), system.place.input);
    let kept: BTreeSet<_> = after.systems.iter().map(name).collect();
    let gone = before
        .systems
        .iter()
        .find(|it| !it.is_source && !kept.contains(&name(it)))?;
    Some(format!("{} is gone", gone.name))
}
