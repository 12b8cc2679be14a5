//! A system on the page: its disruptions, its findings, and its members on their nodes.

use std::iter;

use cluster::DEFAULT_NAMESPACE;
use policy::ObjectRef;

use crate::model::diagnostic::{Diagnostic, identity};
use crate::model::effect::Effect;
use crate::model::evidence::Evidence;
use crate::model::report::Report;
use crate::model::survival::Survival;
use crate::model::system::System;
use crate::output::report::advice::{self, Part};
use crate::output::report::map::{assumptions, fact, fixes};
use crate::output::report::page::finding::FindingView;
use crate::output::report::page::place::PlaceView;
use crate::output::report::text::{safe, sentence};
use crate::output::report::title::{Title, event, names, title};

/// The most members in the picture of a system.
const PICTURED: i64 = 12;

pub(super) struct SystemView {
    /// The target of links to it.
    pub(super) id: String,
    pub(super) title: Title,
    /// Its name without its kind.
    pub(super) name: String,
    pub(super) place: Option<PlaceView>,
    pub(super) rows: Vec<RowView>,
    /// The assumptions and the facts from the configuration, each with its label.
    pub(super) conditions: Vec<(String, String)>,
    pub(super) findings: Vec<FindingView>,
    pub(super) risks: Vec<Risk>,
    pub(super) picture: Option<Picture>,
}

/// The result of one disruption.
pub(super) struct RowView {
    pub(super) event: &'static str,
    /// The CSS class of the result.
    pub(super) class: &'static str,
    pub(super) result: String,
    pub(super) reason: String,
    /// The finding that is the reason.
    pub(super) finding_id: Option<String>,
    pub(super) evidence: Vec<EvidenceView>,
}

/// A fact that a row is computed from.
pub(super) struct EvidenceView {
    pub(super) fact: String,
    pub(super) reason: String,
    pub(super) place: Option<PlaceView>,
}

/// A weakness about which a check has no finding, such as a single member.
pub(super) struct Risk {
    pub(super) problem: String,
    pub(super) fix: Vec<Part>,
}

/// The members on their nodes, in the worst placement that the manifests allow.
pub(super) struct Picture {
    pub(super) caption: String,
    /// The names of the members on each node.
    pub(super) nodes: Vec<Vec<String>>,
}

impl SystemView {
    pub(super) fn new(report: &Report, system: &System, id: String) -> Self {
        let findings: Vec<&Diagnostic> = report
            .diagnostics
            .iter()
            .filter(|finding| concerns(finding, system))
            .collect();
        let finding_id = |number: usize| format!("{id}-{number}");

        let rows = system.disruptions.iter().map(|row| {
            let cause = findings
                .iter()
                .position(|finding| row.cause == Some(identity(finding)));
            RowView::new(row, cause.map(finding_id))
        });
        let views = findings
            .iter()
            .enumerate()
            .map(|(number, finding)| FindingView::new(finding, finding_id(number)));
        let risks = fixes(system)
            .into_iter()
            .filter(|fix| fix.finding.is_none());
        let risks = risks.map(|fix| Risk {
            problem: safe(&sentence(&fix.problem)),
            fix: advice::parts(&fix.advice),
        });

        Self {
            title: title(system),
            name: names(&[system], 1),
            place: PlaceView::new(&system.place),
            rows: rows.collect(),
            conditions: assumptions(&[system], true)
                .into_iter()
                .map(|(label, text)| (label, safe(&text)))
                .collect(),
            findings: views.collect(),
            risks: risks.collect(),
            picture: Picture::new(system),
            id,
        }
    }
}

impl RowView {
    fn new(row: &Survival, finding_id: Option<String>) -> Self {
        Self {
            event: event(row.disruption),
            class: match row.effect {
                Effect::Survives => "survives",
                Effect::ComesBack | Effect::Pauses => "pauses",
                Effect::NotKnown => "unknown",
                Effect::AtRisk => "at-risk",
                Effect::Fails | Effect::LosesData => "fails",
            },
            result: row.words(),
            reason: safe(&row.reason),
            finding_id,
            evidence: row
                .evidence
                .iter()
                .map(|it| EvidenceView::new(it))
                .collect(),
        }
    }
}

impl EvidenceView {
    fn new(known: &Evidence) -> Self {
        Self {
            fact: fact(known),
            reason: safe(&known.reason),
            place: known.place.as_ref().and_then(PlaceView::new),
        }
    }
}

impl Picture {
    fn new(system: &System) -> Option<Self> {
        let members = system
            .members
            .filter(|members| (2..=PICTURED).contains(members))?;
        // The picture names the pods of one StatefulSet.
        let together = system.most_on_a_node().filter(|_| system.sets.len() == 1)?;

        let worst = "The worst that the manifests allow";
        let caption = match together {
            1 => "Each member has a node of its own.".to_owned(),
            _ if together == members => format!("{worst}: one node has all members."),
            _ => format!("{worst}: one node has {together} of {members} members."),
        };

        // Operators choose the names of their pods.
        let set = system
            .objects
            .first()
            .map(|first| &first.object)
            .filter(|object| object.kind == "StatefulSet");
        let member = |ordinal: i64| match set.and_then(|set| set.name.as_deref()) {
            Some(set) => safe(&format!("{set}-{ordinal}")),
            None => format!("member {}", ordinal + 1),
        };
        let shared = (0..together).map(member).collect();
        let alone = (together..members).map(|ordinal| vec![member(ordinal)]);

        Some(Self {
            caption,
            nodes: iter::once(shared).chain(alone).collect(),
        })
    }
}

/// Returns whether the map of the system names the finding, and it is about one of its objects.
pub(super) fn concerns(finding: &Diagnostic, system: &System) -> bool {
    // A fault in the text names its object as written, which may be without a namespace.
    fn key(object: &ObjectRef) -> (&str, &str, Option<&str>) {
        let namespace = object.namespace.as_deref().unwrap_or(DEFAULT_NAMESPACE);
        (&object.kind, namespace, object.name.as_deref())
    }

    let name = format!("{}/{}", finding.policy, finding.code);
    let mut fixes = system.disruptions.iter().flat_map(|row| &row.fixes);
    fixes.any(|fix| fix.finding.as_ref() == Some(&name))
        && system
            .objects
            .iter()
            .any(|part| key(&part.object) == key(finding.judged()))
}
