//! Joins what was found about all objects, and then in all environments. Each fact is reported once.

use std::hash::Hash;
use std::sync::Arc;

use foldhash::{HashMap, HashSet};
use operators::codes::{BUDGET_SELECTS_NOTHING, MALFORMED};
use policy::ensemble::ENSEMBLE_SUBJECT;
use serde_json::{Value, json};
use sources::{Content, Input, Place};

use crate::deployment::grouping::Environments;
use crate::model::diagnostic::Diagnostic;
use crate::model::report::Report;

/// Adds what was found about the objects of one environment to its report.
pub(crate) fn join(reports: Vec<Report>, all: &mut Report) {
    let mut known: HashMap<_, usize> = HashMap::default();
    for report in reports {
        all.systems.extend(report.systems);
        all.notes.extend(report.notes);
        all.problems.extend(report.problems);
        for mut diagnostic in report.diagnostics {
            // All StatefulSets of an ensemble have its findings.
            let object = Some((
                diagnostic.object.clone(),
                diagnostic.place.file.clone(),
                diagnostic.place.location,
            ))
            .filter(|_| !diagnostic.subject.starts_with(ENSEMBLE_SUBJECT));
            // All policies that read a malformed field report it.
            let policy = Some(diagnostic.policy.clone()).filter(|_| diagnostic.code != MALFORMED);
            let Diagnostic {
                code,
                subject,
                path,
                ..
            } = &diagnostic;
            let fact = (policy, code.clone(), subject.clone(), path.clone(), object);
            let mut other = known.get(&fact).map(|at| &mut all.diagnostics[*at]);
            if let Some(other) = &mut other {
                other.created_sets.append(&mut diagnostic.created_sets);
                diagnostic.created_sets.clone_from(&other.created_sets);
                // This budget is in no system. Only the request for the workload says which system has the finding.
                if diagnostic.code == BUDGET_SELECTS_NOTHING {
                    other.judged = other.judged.take().or(diagnostic.judged.take());
                    diagnostic.judged.clone_from(&other.judged);
                }
            }
            match other {
                Some(other) if other.policy != diagnostic.policy => {
                    other.also_by.push(diagnostic.policy);
                }
                // Each shard of a custom resource needs a budget of its own.
                Some(other) if other.creates.is_some() && diagnostic.creates.is_some() => {
                    other.level = other.level.max(diagnostic.level);
                    create_both(other, diagnostic);
                }
                // Both a budget and its workload report a misfit. The higher level counts.
                Some(other)
                    if (other.level, other.fixable())
                        >= (diagnostic.level, diagnostic.fixable()) => {}
                Some(other) => *other = diagnostic,
                None => {
                    known.insert(fact, all.diagnostics.len());
                    all.diagnostics.push(diagnostic);
                }
            }
        }
    }
}

/// Lets the fix of a finding also create the object of another one.
fn create_both(finding: &mut Diagnostic, other: Diagnostic) {
    let (Some(own), Some(more)) = (&mut finding.creates, other.creates) else {
        return;
    };
    if let Some(items) = own.get_mut("items").and_then(Value::as_array_mut) {
        items.push(more);
    } else if *own != more {
        *own = json!({ "apiVersion": "v1", "kind": "List", "items": [own.take(), more] });
        finding.advice = "create these PodDisruptionBudgets; the operator creates none".into();
    }
}

/// Adds what was found in the environments to the report, each fact once.
///
/// A finding about a file that several environments share counts only if all of them have it. Otherwise, only one variant lacks something.
/// Kustomizations do not share files in this sense, because each may change them.
pub(crate) fn merge(
    inputs: &[Input],
    environments: &Environments,
    reports: Vec<Report>,
    report: &mut Report,
) {
    let mut sharers: HashMap<usize, usize> = HashMap::default();
    for input in environments.all.iter().flatten() {
        *sharers.entry(*input).or_default() += 1;
    }
    // By fact: the positions of its findings, the last environment that has it, and the number of such environments.
    let mut facts: HashMap<_, (Vec<usize>, usize, usize)> = HashMap::default();
    let mut found: Vec<Option<Diagnostic>> = Vec::new();
    let (mut told, mut systems) = (HashSet::default(), HashMap::default());
    for (environment, own) in reports.into_iter().enumerate() {
        for diagnostic in own.diagnostics {
            let (positions, last, count) =
                facts
                    .entry(fact(&diagnostic, inputs))
                    .or_insert((Vec::new(), environment, 0));
            if *count == 0 || *last != environment {
                *count += 1;
            }
            *last = environment;
            if *count == 1 {
                positions.push(found.len());
                found.push(Some(diagnostic));
            } else {
                for position in positions.iter() {
                    if let Some(first) = &mut found[*position] {
                        first.merge(diagnostic.clone());
                    }
                }
            }
        }
        for mut system in own.systems {
            let cluster = system.environment.take();
            let in_cluster = |title: Option<String>| match (title, &cluster) {
                (Some(title), Some(cluster)) => Some(format!("{title}/{cluster}")),
                (title, cluster) => title.or_else(|| cluster.clone()),
            };
            // Two environments can have the same title.
            system.environment = in_cluster(environments.long_title(system.inputs()));
            let (first, position) = *systems
                .entry(system.identity())
                .or_insert((environment, report.systems.len()));
            system.environment = in_cluster(environments.title(system.inputs()));

            match report.systems.get_mut(position) {
                None => report.systems.push(system),
                // The shards of one custom resource are one system, which has the worst result of any.
                Some(known) if first == environment => {
                    for (row, other) in known.disruptions.iter_mut().zip(system.disruptions) {
                        if other.effect > row.effect {
                            *row = other;
                        }
                    }
                }
                Some(_) => {}
            }
        }
        let is_new = |place: Option<&Place>, message: &str, told: &mut HashSet<_>| {
            told.insert((
                place.map(|place| (Arc::clone(&place.file), place.location)),
                message.to_owned(),
            ))
        };
        report.problems.extend(
            own.problems
                .into_iter()
                .filter(|problem| is_new(problem.place.as_ref(), &problem.message, &mut told)),
        );
        report.notes.extend(
            own.notes
                .into_iter()
                .filter(|note| is_new(Some(&note.place), &note.message, &mut told)),
        );
    }
    for (positions, _, count) in facts.into_values() {
        let findings = positions
            .into_iter()
            .filter_map(|position| found[position].take());
        report.diagnostics.extend(findings.filter(|finding| {
            sharers
                .get(&finding.place.input)
                .is_none_or(|all| count >= *all)
        }));
    }
}

/// Returns the part of a finding that is the same in all environments that have it.
fn fact(diagnostic: &Diagnostic, inputs: &[Input]) -> impl Eq + Hash + use<> {
    let Diagnostic {
        policy,
        code,
        path,
        place,
        object,
        message,
        ..
    } = diagnostic;
    // Kustomizations and targets may give the same line other numbers or names. Then each is a fact of its own.
    let is_rendered = inputs.get(place.input).is_some_and(|input| {
        matches!(input.content, Content::Folder(..)) || *input.name != *diagnostic.variant
    });
    let own = if is_rendered {
        Ok(message.clone())
    } else {
        Err(object.clone())
    };
    (
        policy.clone(),
        code.clone(),
        path.clone(),
        Arc::clone(&place.file),
        place.location,
        own,
    )
}
