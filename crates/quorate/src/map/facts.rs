//! The evidence about one system, sorted by the disruptions that it is about.

use std::collections::BTreeSet;
use std::sync::Arc;

use policy::Disruption::{
    self, Always, Drain, FullRestart, NodeFails, PodReplaced, Update, ZoneFails,
};
use policy::{Fact, Statement};
use sources::Place;

use crate::config::settled::SettledFact;
use crate::map::row::{Shape, missing, row};
use crate::model::effect::Effect;
use crate::model::evidence::{Evidence, Source, counts_losses};
use crate::model::survival::{DISRUPTIONS, Survival};

/// The evidence about one system.
#[derive(Debug, Clone)]
pub(super) struct Facts {
    shape: Shape,
    rows: [(Disruption, Vec<Arc<Evidence>>); DISRUPTIONS.len()],
}

impl Facts {
    /// Returns the facts of a system about which nothing is known.
    pub(super) fn new(shape: Shape) -> Self {
        Self {
            shape,
            rows: DISRUPTIONS.map(|disruption| (disruption, Vec::new())),
        }
    }

    /// Adds evidence to the rows that `concerns` chooses.
    pub(super) fn add(&mut self, evidence: Evidence, concerns: impl Fn(Disruption) -> bool) {
        let evidence = Arc::new(evidence);
        for (disruption, all) in &mut self.rows {
            // The workloads of a system mostly say the same.
            let is_same = |known: &Arc<Evidence>| {
                (known.fact, known.effect) == (evidence.fact, evidence.effect)
                    && (known.number, &known.source) == (evidence.number, &evidence.source)
                    && known.reason == evidence.reason
            };
            if concerns(*disruption) && !all.iter().any(is_same) {
                all.push(Arc::clone(&evidence));
            }
        }
    }

    /// Adds a statement to the rows that it names, or else to those that need its fact.
    pub(super) fn state(&mut self, statement: Statement, place: Option<Place>) {
        let during = statement.during;
        let evidence = Evidence::new(statement, place);

        // A fault also counts in rows that need no proof of the fact because the members do not vote.
        let shape = Shape {
            votes: self.shape.votes || evidence.effect > Effect::NotKnown,
            ..self.shape
        };
        let (fact, is_shown) = (evidence.fact, evidence.is_shown());
        self.add(evidence, |disruption| match during {
            // Each row compares this number with that of the running members.
            [] if fact == Fact::Tolerated && is_shown => true,
            [] => shape.needs(disruption).contains(&fact),
            _ if is_shown => during.contains(&disruption),
            _ => includes(during, disruption),
        });
    }

    /// Replaces the evidence about a fact in one row.
    pub(super) fn replace(&mut self, disruption: Disruption, evidence: &Evidence) {
        for (_, all) in self.rows.iter_mut().filter(|row| row.0 == disruption) {
            all.retain(|known| known.fact != evidence.fact);
            all.push(Arc::new(evidence.clone()));
        }
    }

    /// Returns the evidence of one row.
    pub(super) fn of_row(&mut self, disruption: Disruption) -> &mut [Arc<Evidence>] {
        let row = self.rows.iter_mut().find(|row| row.0 == disruption);
        row.map_or(&mut [], |(_, all)| all)
    }

    /// Lets the word of the owner replace doubts, risks and worst cases. It does not replace what the manifests prove.
    pub(super) fn settle(&mut self, word: &Evidence) {
        let gives_way = |known: &Arc<Evidence>| match known.effect {
            _ if known.fact != word.fact || known.source == Source::NotJudged => false,
            Effect::Survives => counts_losses(known.fact),
            effect => effect <= Effect::AtRisk,
        };
        for (disruption, all) in &mut self.rows {
            let is_needed = self.shape.needs(*disruption).contains(&word.fact);
            if is_needed || all.iter().any(gives_way) {
                all.retain(|known| !gives_way(known));
                all.push(Arc::new(word.clone()));
            }
        }
    }

    /// Removes the doubts that the owner accepts. If a doubt only says that nothing shows a fact, the word of the owner shows it.
    pub(super) fn accept(&mut self, entry: &SettledFact) {
        for (disruption, all) in &mut self.rows {
            let needs = self.shape.needs(*disruption).into_iter();
            let absent = needs.filter(|fact| all.iter().all(|known| known.fact != *fact));
            let absent: Vec<_> = absent.map(missing).map(Arc::new).collect();

            // No word replaces a number.
            let is_accepted = |known: &Evidence| {
                entry.accepts(known) && !(known.is_unverified() && known.fact.is_number())
            };
            let accepted = all.iter().chain(&absent).filter(|known| is_accepted(known));
            let facts = accepted.map(|known| {
                if known.is_unverified() {
                    known.fact
                } else {
                    Fact::Running
                }
            });
            let facts: BTreeSet<Fact> = facts.collect();

            all.retain(|known| !is_accepted(known));
            all.extend(facts.into_iter().map(|fact| entry.evidence(fact).into()));
        }
    }

    pub(super) fn into_rows(self) -> Vec<Survival> {
        let rows = self.rows.into_iter();
        rows.map(|(disruption, evidence)| row(self.shape, disruption, evidence))
            .collect()
    }
}

/// Returns whether a fault that shows in one of `named` shows in this disruption.
pub(super) fn includes(named: &[Disruption], disruption: Disruption) -> bool {
    let replaces_pods = match disruption {
        PodReplaced | Drain | Update | FullRestart => true,
        NodeFails | ZoneFails | Always => false,
    };
    named.contains(&disruption)
        || named.contains(&Always)
        || replaces_pods && named.contains(&PodReplaced)
}
