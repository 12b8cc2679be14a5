//! Searches the values of all releases that have findings, and puts the advice into the report.

use std::collections::BTreeMap;
use std::sync::Arc;
use std::sync::atomic::{AtomicUsize, Ordering};

use foldhash::HashMap;
use policy::{Fact, ObjectRef};
use rayon::prelude::*;
use serde_json::Value;
use sources::{Installation, Object, RenderOptions};
use workload::edit;

use crate::model::diagnostic::Diagnostic;
use crate::model::report::Report;
use crate::model::system::System;
use crate::trial::deployment::{Deployment, Deployments, namespace};
use crate::trial::gate::Gate;
use crate::trial::rows;
use crate::trial::values::advice::{Advice, Adviser, Outcome};
use crate::trial::values::bench::{Bench, Tried};
use crate::trial::values::goal::{Aim, Goal, Topic, ZONES, spread_advice};
use crate::trial::values::home::Homes;
use crate::trial::values::patch::Patch;
use crate::trial::values::search::{Found, Search};

/// The most times that `quorate fix` renders one release again.
const THOROUGH: usize = 24;

/// The limit of the search for values, and its progress.
#[derive(Debug, Default)]
pub struct Trials {
    /// The most times that one release is rendered again.
    most: usize,
    /// Whether all trials together may render no more often than the check itself.
    is_brief: bool,
    /// The files that may get a value. Without it, these are the files in the paths of the inputs.
    gate: Option<Gate>,
    releases: AtomicUsize,
    done: AtomicUsize,
}

impl Trials {
    /// Returns a search that renders each release with findings at most `most` more times. 0 turns the search off.
    pub fn new(most: usize) -> Self {
        Self {
            most,
            ..Self::default()
        }
    }

    /// Returns a search that renders no more often than the check itself. Each release with findings gets one trial, or two if at most
    /// half of all releases have findings.
    pub fn brief() -> Self {
        Self {
            is_brief: true,
            ..Self::new(2)
        }
    }

    /// Returns the search of `quorate fix`, which tries the most values.
    pub fn thorough() -> Self {
        Self::new(THOROUGH)
    }

    /// Returns a search that prefers the files which a gate lets `quorate fix` write.
    #[must_use]
    pub fn with_gate(self, gate: Gate) -> Self {
        Self {
            gate: Some(gate),
            ..self
        }
    }

    /// Returns the most trials for one release, in a check with so many releases.
    fn most(&self, all: usize) -> usize {
        if !self.is_brief {
            return self.most;
        }
        let with_findings = self.releases.load(Ordering::Relaxed).max(1);
        self.most.min(all / with_findings)
    }

    /// Returns the number of releases that were tried, and the number of all that have findings. `None` before the search begins.
    pub fn progress(&self) -> Option<(usize, usize)> {
        let all = self.releases.load(Ordering::Relaxed);
        (all > 0).then(|| (self.done.load(Ordering::Relaxed), all))
    }
}

/// The goals of each release that has any, by its position.
pub(crate) struct Goals(BTreeMap<usize, Vec<Goal>>);

impl Goals {
    /// Returns the goals for the findings of a report; for a map, only for what its rows show. `None` if there is nothing to try.
    pub(crate) fn of(
        report: &Report,
        releases: &[Installation],
        trials: &Trials,
        is_map: bool,
    ) -> Option<Self> {
        if trials.most == 0 || report.diagnostics.is_empty() && !is_map {
            return None;
        }
        let mut objects: HashMap<_, Vec<(usize, &Arc<Object>)>> = HashMap::default();
        for (position, release) in releases.iter().enumerate() {
            for object in &release.objects {
                objects
                    .entry(name(&object.identity))
                    .or_default()
                    .push((position, object));
            }
        }
        let named = |object| objects.get(&name(object)).into_iter().flatten().copied();

        let mut goals: BTreeMap<usize, Vec<Goal>> = BTreeMap::new();
        for (position, finding) in report.diagnostics.iter().enumerate() {
            // The variants of a finding have it at one place.
            let has_it = |object: &Object| {
                object.input == finding.place.input
                    || !finding.others.is_empty()
                        && object.place(&finding.path).start() == finding.place.start()
            };
            let mut variants: Vec<_> = finding
                .variants()
                .flat_map(|(object, _)| named(object))
                .collect();
            if variants.is_empty() || is_map && !is_in_rows(report, finding) {
                continue;
            }
            variants.sort_by_key(|(release, _)| *release);
            variants.dedup_by_key(|(release, _)| *release);
            for (release, object) in variants.into_iter().filter(|(_, object)| has_it(object)) {
                let goal = Goal::of_finding(position, finding, object, &releases[release].objects);
                goals.entry(release).or_default().push(goal);
            }
        }

        for (position, system) in report.systems.iter().enumerate().filter(|_| is_map) {
            let Some(first) = system.objects.first() else {
                continue;
            };
            if let Some((release, object)) =
                named(&first.object).find(|(_, object)| object.input == first.place.input)
            {
                for goal in Goal::of_rows(position, system, object) {
                    goals.entry(release).or_default().push(goal);
                }
            }
        }
        (!goals.is_empty()).then_some(Self(goals))
    }
}

fn name(object: &ObjectRef) -> (&str, &str, Option<&str>) {
    (&object.kind, namespace(object), object.name.as_deref())
}

fn is_in_rows(report: &Report, finding: &Diagnostic) -> bool {
    let systems = report.systems.iter();
    let own = systems.filter(|system| {
        system
            .objects
            .iter()
            .any(|part| part.object == *finding.judged())
    });
    let mut fixes = own
        .flat_map(|system| &system.disruptions)
        .flat_map(|row| &row.fixes);
    fixes.any(|fix| fix.finding.is_some() && fix.problem == finding.message)
}

/// The releases of a check, with all that it takes to render and judge them again.
pub(crate) struct Releases<'a> {
    pub(crate) all: &'a [Installation],
    pub(crate) deployments: &'a Deployments<'a>,
    pub(crate) options: &'a RenderOptions,
    pub(crate) trials: &'a Trials,
}

impl Releases<'_> {
    /// Tries values for all goals, and replaces the advice of their findings and rows.
    pub(crate) fn advise(&self, Goals(mut goals): Goals, report: &mut Report) {
        self.trials.releases.store(goals.len(), Ordering::Relaxed);

        // A release that several environments share is tried in the smallest, so that its values fit all.
        let environments = &self.deployments.environments.all;
        let size = |position: &usize| {
            let examiner = self.deployments.examiner;
            let name = examiner.name(self.deployments.environments, &environments[*position]);
            let size = examiner.size(name.as_deref());
            [size.nodes, size.zones].map(|count| count.unwrap_or(u32::MAX))
        };
        let environment_of = |goals: &[Goal]| {
            let input = goals.first()?.object.input;
            let own =
                (0..environments.len()).filter(|position| environments[*position].contains(&input));
            own.min_by_key(size)
        };
        let mut deployments = BTreeMap::new();
        for environment in goals.values().filter_map(|goals| environment_of(goals)) {
            deployments
                .entry(environment)
                .or_insert_with(|| self.deployments.get(&environments[environment]));
        }

        let work: Vec<_> = self
            .all
            .iter()
            .enumerate()
            .map(|(position, release)| (release, goals.remove(&position).unwrap_or_default()))
            .collect();
        let search = |(release, goals): (_, Vec<Goal>)| {
            let deployment =
                environment_of(&goals).and_then(|environment| deployments.get(&environment));
            (
                release,
                deployment
                    .map(|deployment| self.search(release, deployment, goals))
                    .unwrap_or_default(),
            )
        };
        let releases: Vec<_> = work.into_par_iter().with_max_len(1).map(search).collect();

        let mut adviser = Adviser {
            releases: &releases,
            homes: Homes::new(
                self.trials
                    .gate
                    .clone()
                    .unwrap_or_else(|| Gate::around(self.deployments.inputs)),
            ),
            is_thorough: self.trials.most >= THOROUGH,
        };
        let mut advised = Vec::new();
        for (release, outcomes) in &releases {
            for outcome in outcomes {
                match &outcome.goal.aim {
                    // The report shows a finding for its first variant. `fix` comes to the others in its next rounds.
                    Aim::Finding(position, finding)
                        if advised.contains(position)
                            || finding.place.input != outcome.goal.object.input => {}
                    Aim::Finding(position, _) => {
                        if let Some(advice) = adviser.advise(release, outcome) {
                            advise_finding(&mut report.diagnostics[*position], advice);
                            advised.push(*position);
                        }
                    }
                    // The map already says what the cluster lacks.
                    Aim::Spread { .. } if outcome.has_objection() => {}
                    Aim::Spread { system, fact, .. } => {
                        if let Some(advice) = adviser.advise(release, outcome) {
                            advise_rows(&mut report.systems[*system], *fact, &advice);
                        }
                    }
                }
            }
        }
        rows::update_advice(report, &advised);
    }

    fn search(
        &self,
        release: &Installation,
        deployment: &Deployment<'_>,
        mut goals: Vec<Goal>,
    ) -> Vec<Outcome> {
        let bench = Bench::new(deployment, &release.objects, &goals);
        goals.retain(|goal| bench.sees(goal));
        goals.sort_by_key(|goal| goal.topic);

        let chart = release.contents(self.options);
        let render = |values: &Value| release.render(self.deployments.inputs, self.options, values);
        let most = self.trials.most(self.all.len());
        let found = Search::new(release, &chart, &goals, &bench).run(most, &render);
        self.trials.done.fetch_add(1, Ordering::Relaxed);

        let outcome = |(goal, found): (Goal, Found)| Outcome {
            patch: match found {
                Found::Values(_) => None,
                _ if goal.topic == Topic::Practice => None,
                _ => working_patch(&bench, &goal, release),
            },
            goal,
            found,
        };
        goals.into_iter().zip(found).map(outcome).collect()
    }
}

/// Returns a patch of the rendered object that reaches a goal and does no harm. Its trial needs no rendering.
fn working_patch(bench: &Bench<'_>, goal: &Goal, release: &Installation) -> Option<(Patch, Tried)> {
    goal.edits.iter().find_map(|edits| {
        let mut value = Value::clone(&goal.value);
        edit::apply(&mut value, edits).ok()?;
        let patch = Patch::new(&goal.value, edits, release.name_in_chart(&goal.object))?;

        let trial = bench.trial_with(&goal.object, value);
        (trial.reaches(goal) && !trial.is_harmful()).then(|| (patch, trial.tried(goal)))
    })
}

/// Replaces the fix for the rendered object with that for the release.
fn advise_finding(finding: &mut Diagnostic, advice: Advice) {
    finding.advice = advice.text;
    finding.repair = advice.repair;
    finding.refusal = advice.refusal;
    finding.needs = advice.needs;
    finding.values = advice.values;
    finding.edits.clear();
    if !advice.has_object {
        finding.creates = None;
    }
}

fn advise_rows(system: &mut System, fact: Fact, advice: &Advice) {
    let Some(old) = spread_advice(system, fact).map(str::to_owned) else {
        return;
    };
    let new = match fact {
        Fact::PerZone => format!("if the cluster has {ZONES} zones or more, {}", advice.text),
        _ => advice.text.clone(),
    };

    for row in &mut system.disruptions {
        let of_fixes = row.fixes.iter_mut().map(|fix| &mut fix.advice);
        let of_evidence = row.evidence.iter_mut().filter(|known| known.advice == old);
        let of_evidence = of_evidence.map(|known| &mut Arc::make_mut(known).advice);
        for text in of_fixes
            .chain(of_evidence)
            .chain(&mut row.settle)
            .filter(|text| **text == old)
        {
            text.clone_from(&new);
        }
    }
}
