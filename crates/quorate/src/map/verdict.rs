//! Gives a check the same answer as the map: each row that fails has an error, and each finding that the map advises is shown.

use foldhash::{HashMap, HashSet};
use policy::{Fact, Level};

use crate::map::causes::{self, fails_in};
use crate::model::diagnostic::{Diagnostic, Hidden, identity};
use crate::model::effect::Outcome;
use crate::model::evidence::{Evidence, Source};
use crate::model::survival::Survival;
use crate::model::system::System;

/// The code of the error about a row that fails without the finding of a policy.
const REFUTED_FACT: &str = "refuted-fact";

/// Raises the `findings` for which a row fails to errors, and adds an error for each other failure.
///
/// The rows ignore exemptions, so they can name a finding that `findings` lack. It is not reported again.
pub(crate) fn align<'s>(
    systems: impl Iterator<Item = &'s mut System>,
    findings: &mut Vec<Diagnostic>,
) {
    let mut by_object: HashMap<_, Vec<usize>> = HashMap::default();
    for (position, finding) in findings.iter().enumerate() {
        by_object
            .entry(finding.judged().clone())
            .or_default()
            .push(position);
    }

    for system in systems.filter(|system| !system.objects.is_empty()) {
        let own = system
            .objects
            .iter()
            .filter_map(|part| by_object.get(&part.object));
        let mut own: Vec<usize> = own.flatten().copied().collect();
        show_advised(system, &own, findings);

        let mut rows = std::mem::take(&mut system.disruptions);
        let errors = rows
            .iter()
            .flat_map(|row| &row.evidence)
            .filter(|known| is_error(known));
        let errors: Vec<_> = errors.cloned().collect();
        for row in rows.iter_mut().filter(|row| row.outcome == Outcome::Fails) {
            let mut proofs: Vec<_> = row.evidence.iter().filter(|it| is_error(it)).collect();
            if proofs.is_empty() && row.cause.is_none() {
                // Two members that vote survive no zone, for the same reason that they survive no node.
                proofs.extend(errors.iter().find(|error| error.fact == row.fact));
            }

            let is_meant = |finding: &Diagnostic| match proofs[..] {
                [] => is_cause(finding, row),
                _ => {
                    finding.level == Level::Error
                        && proofs.iter().any(|it| it.reason == finding.message)
                }
            };
            let mut meant = own.clone();
            meant.retain(|position| is_meant(&findings[*position]));
            if meant.is_empty() && proofs.is_empty() && row.cause.is_none() {
                meant.push(findings.len());
                own.push(findings.len());
                findings.push(refuted_fact(system, row));
            }

            for position in meant {
                let finding = &mut findings[position];
                finding.level = Level::Error;
                finding.failures.push(row.disruption);
                if row.cause.is_none() {
                    row.findings = vec![format!("{}/{}", finding.policy, finding.code)];
                }
            }
        }
        system.disruptions = rows;
    }
}

fn is_error(evidence: &Evidence) -> bool {
    matches!(evidence.source, Source::Finding { is_error: true, .. })
        && evidence.effect.outcome() == Outcome::Fails
}

/// Returns whether a finding reports the fault for which a row fails.
fn is_cause(finding: &Diagnostic, row: &Survival) -> bool {
    match &row.cause {
        Some(cause) => identity(finding) == *cause,
        None if finding.code == REFUTED_FACT => finding.subject == row.fact.name(),
        // Several findings are about each other fact, so a warning may name another fault.
        None => {
            matches!(row.fact, Fact::PerZone | Fact::Tolerated)
                && (fails_in(finding, row.disruption) || !finding.failures.is_empty())
                && causes::fact(finding, row.disruption) == row.fact
        }
    }
}

/// Shows the findings at `own` that a row names, also if the scope leaves them out.
fn show_advised(system: &System, own: &[usize], findings: &mut [Diagnostic]) {
    let fixes = system.disruptions.iter().flat_map(|row| &row.fixes);
    let advised: HashSet<&str> = fixes.map(|fix| &*fix.problem).collect();
    for position in own {
        let finding = &mut findings[*position];
        // A custom resource can stand for several systems.
        let is_own = finding.created_sets.is_empty() || system.has_set(&finding.created_sets);
        if is_own
            && finding.hidden == Some(Hidden::OutOfScope)
            && advised.contains(&*finding.message)
        {
            finding.hidden = None;
        }
    }
}

fn refuted_fact(system: &System, row: &Survival) -> Diagnostic {
    let object = system.objects[0].object.clone();
    let place = row.place.clone().unwrap_or_else(|| system.place.clone());
    let fix = row.fixes.iter().find(|fix| fix.problem == row.reason);
    Diagnostic {
        subject: row.fact.name().to_owned(),
        created_sets: system
            .sets
            .iter()
            .filter_map(|set| set.name.clone())
            .collect(),
        why: "the system takes no writes, or loses data".to_owned(),
        advice: fix.map(|fix| fix.advice.clone()).unwrap_or_default(),
        ..Diagnostic::error(REFUTED_FACT, object, "", place, row.reason.clone())
    }
}
