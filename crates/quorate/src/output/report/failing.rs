//! The end of a report for a person: the systems that fail, the worst first.

use std::cmp::Reverse;
use std::collections::HashMap;
use std::io::{self, Write};

use anstyle::Style;
use operators::LOST_DATA;
use policy::{Disruption, Level, ObjectRef};

use crate::map::causes::fails_in;
use crate::model::diagnostic::Diagnostic;
use crate::model::effect::Effect;
use crate::model::report::Report;
use crate::model::survival::DISRUPTIONS;
use crate::model::system::System;
use crate::output::report::text::{groups, listed};
use crate::output::report::title::{event, named};

/// The most lines of the list, so that it fits on a screen together with the counts.
const LINES: usize = 12;
/// The most environments that a line names.
const ENVIRONMENTS: usize = 4;

/// The systems of a report, by their objects in each variant.
pub(super) struct SystemIndex<'a>(HashMap<(&'a ObjectRef, &'a str), Vec<&'a System>>);

impl<'a> SystemIndex<'a> {
    pub(super) fn new(report: &'a Report) -> Self {
        let mut index: HashMap<_, Vec<_>> = HashMap::new();
        for system in report.systems.iter().filter(|system| !system.is_source) {
            for part in &system.objects {
                index
                    .entry((&part.object, &*part.variant))
                    .or_default()
                    .push(system);
            }
        }
        Self(index)
    }

    /// Returns the systems that have a finding, in all its variants.
    pub(super) fn of(&self, finding: &'a Diagnostic) -> Vec<&'a System> {
        let found = finding.variants().filter_map(|(object, variant)| {
            let judged = finding
                .judged
                .as_ref()
                .and_then(|judged| self.0.get(&(judged, &**variant)));
            judged.or_else(|| self.0.get(&(object, &**variant)))
        });
        let mut systems: Vec<&System> = found.flatten().copied().collect();

        // Of the shards of a custom resource, the report keeps only one, so no system may have these sets.
        let has_set = |system: &&System| system.has_set(&finding.created_sets);
        if systems.iter().any(has_set) {
            systems.retain(has_set);
        }
        systems
    }
}

/// A system with the disruptions in which it fails.
pub(super) struct Failure<'a> {
    system: &'a System,
    disruptions: Vec<Disruption>,
    loses_data: bool,
}

impl Failure<'_> {
    fn is_certain(&self) -> bool {
        self.disruptions.len() == DISRUPTIONS.len()
    }

    fn words(&self) -> String {
        let events: Vec<&str> = self.disruptions.iter().copied().map(event).collect();
        let when = if self.is_certain() {
            "at any time".to_owned()
        } else {
            format!("if {}", events.join(", "))
        };
        if self.loses_data {
            format!("{when}; it loses data")
        } else {
            when
        }
    }
}

/// Returns the systems that fail because of errors.
pub(super) fn by_errors(report: &Report) -> Vec<Failure<'_>> {
    let index = SystemIndex::new(report);
    let errors = report
        .diagnostics
        .iter()
        .filter(|finding| finding.level == Level::Error);
    let pairs: Vec<(&System, &Diagnostic)> = errors
        .flat_map(|error| {
            index
                .of(error)
                .into_iter()
                .map(move |system| (system, error))
        })
        .collect();

    let by_system = groups(&pairs, |(system, _)| std::ptr::from_ref::<System>(*system));
    let failures = by_system.into_iter().map(|own| Failure {
        system: own[0].0,
        disruptions: DISRUPTIONS
            .into_iter()
            .filter(|event| own.iter().any(|(_, error)| fails_in(error, *event)))
            .collect(),
        loses_data: own
            .iter()
            .any(|(_, error)| LOST_DATA.contains(&&*error.code)),
    });
    failures.collect()
}

/// Returns the systems that fail in a row of the map.
pub(super) fn by_rows(report: &Report) -> Vec<Failure<'_>> {
    let failures = report.systems.iter().map(|system| {
        let rows = system
            .disruptions
            .iter()
            .filter(|row| row.effect >= Effect::Fails);
        Failure {
            system,
            disruptions: rows.clone().map(|row| row.disruption).collect(),
            loses_data: rows.clone().any(|row| row.effect == Effect::LosesData),
        }
    });
    failures.collect()
}

/// Writes a line for each system. One that fails alike in several environments takes one line.
pub(super) fn write(
    mut failures: Vec<Failure<'_>>,
    style: Style,
    out: &mut impl Write,
) -> io::Result<()> {
    failures.retain(|failure| !failure.disruptions.is_empty());
    failures.sort_by_key(|failure| {
        // The failure of a node needs nobody to start it.
        let is_unplanned = failure.disruptions.contains(&Disruption::NodeFails);
        Reverse((
            failure.is_certain(),
            failure.loses_data,
            is_unplanned,
            failure.disruptions.len(),
            failure.system.votes,
        ))
    });
    match failures.len() {
        0 => return Ok(()),
        1 => writeln!(out, "{style}1 system fails{style:#}:")?,
        count => writeln!(
            out,
            "{style}{count} systems fail{style:#}, the worst first:"
        )?,
    }

    let lines = groups(&failures, |failure| {
        (&failure.system.name, failure.system.system, failure.words())
    });
    for alike in lines.iter().take(LINES) {
        let system = alike[0].system;
        let environments = alike
            .iter()
            .filter_map(|failure| failure.system.environment.clone());
        let environments = match listed(environments, ENVIRONMENTS) {
            names if names.is_empty() => names,
            names => format!(" in {names}"),
        };
        writeln!(
            out,
            "  {}{environments}: {}",
            named(system),
            alike[0].words()
        )?;
    }

    let more: usize = lines.iter().skip(LINES).map(Vec::len).sum();
    if more > 0 {
        writeln!(out, "  and {more} more")?;
    }
    writeln!(out)
}
