//! The map: which disruptions each system survives, by what all rules say about its objects.

use std::sync::LazyLock;

use foldhash::HashMap;
use operators::codes::{DATA_IN_EMPTY_DIR, DATA_IN_NO_VOLUME, MALFORMED};
use policy::cluster::DISRUPTION_BUDGETS;
use policy::{Disruption, Level, ObjectRef};
use serde::Serialize;
use workload::catalogue;

use crate::diagnostic::{CHECKER, Diagnostic, Note, NoteKind, Report};
use crate::system::{Status, System};

/// The events of the map, in its order. All are ordinary in the life of a cluster.
pub const DISRUPTIONS: [Disruption; 6] = [
    Disruption::NodeFails,
    Disruption::ZoneFails,
    Disruption::PodReplaced,
    Disruption::Drain,
    Disruption::Update,
    Disruption::FullRestart,
];

/// The result of one kind of disruption for a system.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
#[non_exhaustive]
pub struct Survival {
    /// The event.
    pub disruption: Disruption,
    /// The worst answer of all rules.
    #[serde(rename = "verdict")]
    pub outcome: Outcome,
    /// The reason, with the numbers.
    pub reason: String,
    /// The findings behind it, as `POLICY/CODE`.
    pub findings: Vec<String>,
}

/// Whether a system survives.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Serialize)]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub enum Outcome {
    /// A majority keeps running, and no data is lost.
    Survives,
    /// The manifests do not decide it.
    Unknown,
    /// The system stops, or loses data.
    Fails,
}

/// The events that turn each finding into a failure, by policy and code.
static DECLARED: LazyLock<HashMap<(&str, &str), &[Disruption]>> = LazyLock::new(|| {
    let declarations =
        builtin::POLICIES.iter().flat_map(|entry| (entry.declarations)().into_iter().map(|it| (entry.name, it)));
    declarations.map(|(policy, it)| ((policy, it.code), it.disruptions)).collect()
});

/// Adds to each system of an environment what it survives. `refused` are the findings about objects that the API server refuses.
pub(crate) fn add(report: &mut Report, refused: &[Diagnostic]) {
    let mut findings: HashMap<&ObjectRef, Vec<&Diagnostic>> = HashMap::default();
    for finding in report.diagnostics.iter().chain(refused) {
        findings.entry(finding.judged()).or_default().push(finding);
    }
    let mut unread: HashMap<&ObjectRef, &Note> = HashMap::default();
    for note in report.notes.iter().filter(|note| note.kind == NoteKind::NotJudged) {
        unread.extend(note.object.as_ref().map(|object| (object, note)));
    }
    for system in report.systems.iter_mut().filter(|system| !system.is_source) {
        let own: Vec<&Diagnostic> =
            system.objects.iter().filter_map(|it| findings.get(&it.object)).flatten().copied().collect();
        let unread = system.objects.iter().find_map(|it| unread.get(&it.object));
        let survival = |disruption| survival(system, disruption, &own, unread.copied());
        system.disruptions = DISRUPTIONS.map(survival).to_vec();
        system.most_on_a_node = system.most_on_a_node.filter(|_| unread.is_none()).and_then(|_| most_on_a_node(&own));
    }
}

/// Returns the most members that the rules of their StatefulSet let run on one node, if the findings about it say so.
fn most_on_a_node(findings: &[&Diagnostic]) -> Option<i64> {
    let is_about_nodes =
        |it: &&&Diagnostic| it.policy == "anti-affinity" && disruptions(it).contains(&Disruption::NodeFails);
    if findings.iter().any(|it| it.code == MALFORMED) {
        return None;
    }
    findings.iter().filter(is_about_nodes).try_fold(1, |most, it| Some(it.together?.max(most)))
}

fn survival(system: &System, disruption: Disruption, findings: &[&Diagnostic], unread: Option<&Note>) -> Survival {
    let with = |level| findings.iter().filter(move |it| it.level == level && fails_in(it, disruption)).copied();
    let of = |outcome, found: Vec<&Diagnostic>| {
        let reason = found.first().map(|finding| finding.message.clone()).unwrap_or_default();
        let mut codes: Vec<String> = found.iter().map(|it| format!("{}/{}", it.policy, it.code)).collect();
        codes.dedup();
        Survival { disruption, outcome, reason, findings: codes }
    };
    let errors: Vec<_> = with(Level::Error).collect();
    if !errors.is_empty() {
        return of(Outcome::Fails, errors);
    }
    let temporary: Vec<_> = findings.iter().copied().filter(|it| is_temporary(it)).collect();
    if disruption == Disruption::FullRestart && !temporary.is_empty() {
        return of(Outcome::Fails, temporary);
    }
    let is_copied = !temporary.is_empty()
        && system.needed().is_some_and(|needed| Some(needed) < system.members)
        && system.system.and_then(catalogue::system).is_some_and(|known| known.storage().full_copies);
    if disruption == Disruption::PodReplaced && !temporary.is_empty() && !is_copied {
        return of(Outcome::Unknown, temporary);
    }
    let warnings: Vec<_> = with(Level::Warning).filter(|it| !(is_copied && is_temporary(it))).collect();
    if !warnings.is_empty() {
        return of(Outcome::Unknown, warnings);
    }
    let (outcome, reason) = match unread {
        Some(note) => (Outcome::Unknown, note.message.clone()),
        None if is_copied && disruption == Disruption::PodReplaced => {
            (Outcome::Survives, "it copies the data from the others".to_owned())
        }
        None => without_findings(system, disruption),
    };
    Survival { disruption, outcome, reason, findings: Vec::new() }
}

/// Returns whether the finding says that the data of each member is deleted with its pod.
fn is_temporary(finding: &Diagnostic) -> bool {
    [DATA_IN_EMPTY_DIR, DATA_IN_NO_VOLUME].contains(&&*finding.code)
}

/// Returns whether the fault becomes a failure in this event. A drain, an update and a full restart replace pods, too.
pub(crate) fn fails_in(finding: &Diagnostic, disruption: Disruption) -> bool {
    // A preference for different nodes is good practice, but it guarantees nothing.
    if finding.is_practice && finding.together.is_none() {
        return false;
    }
    // The API server refuses such a field, so the system does not run. About annotations, only Quorate complains.
    if finding.code == MALFORMED && !finding.path.starts_with("/metadata/annotations") {
        return finding.level == Level::Error;
    }
    // The API server refuses the object. Without its budget, a system only suffers from drains; without anything else, it does not run.
    if finding.policy == CHECKER {
        let is_budget = finding.object.kind == DISRUPTION_BUDGETS.kind;
        return finding.level == Level::Error && (!is_budget || disruption == Disruption::Drain);
    }
    let declared = disruptions(finding);
    let replaces_pods = matches!(disruption, Disruption::Drain | Disruption::Update | Disruption::FullRestart);
    declared.contains(&disruption)
        || replaces_pods && declared.contains(&Disruption::PodReplaced)
        // A mere warning about everything says nothing about one event.
        || finding.level == Level::Error && declared.contains(&Disruption::Always)
}

/// Returns the events that turn the fault into a failure.
pub(crate) fn disruptions(finding: &Diagnostic) -> &'static [Disruption] {
    DECLARED.get(&(&*finding.policy, &*finding.code)).copied().unwrap_or_default()
}

/// Returns the answer if no rule has found a fault, with its reason.
fn without_findings(system: &System, disruption: Disruption) -> (Outcome, String) {
    let unknown = |reason: &str| (Outcome::Unknown, reason.to_owned());
    if system.status == Status::NotJudged {
        return unknown(system.reason.as_deref().unwrap_or_default());
    }
    let members = system.members.unwrap_or_default();
    let spare = members - system.needed().unwrap_or(members);
    let has_sets = system.sets.len() > 1;
    match (disruption, system.votes) {
        (Disruption::ZoneFails, _) if system.spans_zones => {
            (Outcome::Survives, format!("a zone has at most {spare} of {members} members"))
        }
        (Disruption::ZoneFails, _) => unknown("no rule is known that spreads it over zones"),
        (Disruption::PodReplaced | Disruption::FullRestart, _) if system.has_volumes => {
            (Outcome::Survives, "each member has a volume of its own".to_owned())
        }
        (Disruption::PodReplaced | Disruption::FullRestart, _) => unknown("Quorate does not know where its data is"),
        _ if !system.services.is_empty() => {
            unknown("its members are in several namespaces, and Quorate does not compare their nodes and budgets")
        }
        (_, None) => unknown("nothing says whether its members vote"),
        (_, Some(_)) if members == 0 => unknown("the number of its members is not known"),
        (_, Some(_)) if members == 1 => unknown("it has only one member, and stops until that runs again"),
        (_, Some(true)) if spare == 0 => (Outcome::Unknown, format!("none of its {members} members may be missing")),
        (_, Some(false)) => unknown("its members do not vote, so Quorate does not know how many must run"),
        (Disruption::NodeFails, _) if has_sets => unknown("members of its different StatefulSets may share a node"),
        // An operator takes one set after the other.
        (Disruption::Update, _) if has_sets && system.objects.iter().any(|it| it.object.kind == "StatefulSet") => {
            unknown("its StatefulSets do not wait for each other, so update one at a time")
        }
        (Disruption::NodeFails, _) => (Outcome::Survives, format!("{spare} of {members} members may fail")),
        (Disruption::Update, _) if system.is_updated_by_hand => {
            (Outcome::Survives, "OnDelete replaces no pod; delete one at a time".to_owned())
        }
        (Disruption::Update, _) => (Outcome::Survives, "one member at a time".to_owned()),
        (_, _) => (Outcome::Survives, format!("at least {} of {members} members keep running", members - spare)),
    }
}
