//! Checks the objects of all inputs, step by step: sources, environments, systems, findings, report.

use std::collections::BTreeMap;
use std::path::Path;
use std::sync::Arc;
use std::sync::atomic::AtomicUsize;

use operators::codes::EXEMPTED;
use policy::{Entry, Judge, Level, Namespace, SettingsError};
use rayon::prelude::*;
use serde_json::{Value, json};
use sources::{
    ChartName, Charts, Content, Input, Installation, Loaded, Loader, NotRead, NoteKind, Object,
    Place, Problem, RenderOptions, Target,
};
use workload::glob;

use crate::compare::change::Change;
use crate::config::clusters::{self, ClusterSize};
use crate::config::file::Config;
use crate::config::settled::SettledFact;
use crate::deployment::applied::{Applied, InNamespace};
use crate::deployment::deployers;
use crate::deployment::destinations;
use crate::deployment::environment::Environment;
use crate::deployment::grouping::Environments;
use crate::deployment::old_objects::OldObjects;
use crate::deployment::systems::{self, SystemFinder};
use crate::judge::foreign::Foreign;
use crate::judge::merge::{join, merge};
use crate::judge::own_findings::unknown_annotation;
use crate::judge::protect;
use crate::judge::run::PolicyRun;
use crate::map::drains::Drains;
use crate::map::{gather, small_cluster, verdict};
use crate::model::diagnostic::Diagnostic;
use crate::model::report::Report;
use crate::model::scope::Scope;
use crate::model::system::System;
use crate::model::variant;
use crate::trial::advice;
use crate::trial::deployment::{Deployments, Examiner, Filter};
use crate::trial::values::releases::{Goals, Releases, Trials};

/// The annotation `quorate.dev/exempt-POLICY` counts without further settings: it is reviewed together with the manifest.
const EXEMPT: &str = "exempt";

/// The policy with the setting `zones`.
const PLACEMENT: &str = "anti-affinity";

/// The number of objects that a thread judges together.
const BATCH: usize = 48;

type NamedPolicy = (&'static str, Box<dyn Judge>);

/// Judges manifests by policies.
#[expect(
    clippy::struct_excessive_bools,
    reason = "each is independent of the others"
)]
pub struct Checker {
    policies: Vec<NamedPolicy>,
    scope: Scope,
    finder: SystemFinder,
    /// `None` if kustomizations and charts are not rendered.
    render: Option<RenderOptions>,
    /// The objects before the change that is checked.
    old: OldObjects,
    /// Policies of others.
    foreign: Vec<Box<dyn Foreign>>,
    /// The facts that the owners of systems state. Present if the systems get what they survive.
    mapping: Option<Vec<SettledFact>>,
    /// Whether the advice of findings is tried.
    tries_advice: bool,
    /// Whether objects that cannot change the map are left out.
    only_systems: bool,
    /// Whether only the denials of a cluster are reported.
    protects: bool,
    /// The sizes of the clusters, by patterns for the names of environments.
    cluster_sizes: BTreeMap<String, ClusterSize>,
    /// The checker that computes the rows for trials, if this one makes no map.
    mapper: Option<Box<Checker>>,
    /// Whether the configuration changes the settings of policies, so that `mapper` has other findings.
    has_own_settings: bool,
    /// Whether `cluster_sizes` decide about the findings on zones, because no setting does.
    follows_zones: bool,
    /// The number of inputs that were read.
    done: Arc<AtomicUsize>,
}

impl Checker {
    /// Returns a checker with all policies of this repository, and their default settings.
    ///
    /// # Errors
    /// A policy refuses its own settings for offline checks.
    pub fn new() -> Result<Self, SettingsError> {
        Self::configured(&Config::default())
    }

    /// Returns a checker with the settings and the scope of a configuration.
    ///
    /// # Errors
    /// A policy refuses its settings.
    pub fn configured(config: &Config) -> Result<Self, SettingsError> {
        let own = Self::without_mapper(config)?;
        let mapper = Self::mapping(config)?.with_scope(own.scope);
        Ok(Self {
            mapper: Some(Box::new(mapper)),
            ..own
        })
    }

    fn without_mapper(config: &Config) -> Result<Self, SettingsError> {
        let follows_zones = config.environments.values().any(|size| size.can_spread())
            && config
                .settings_of(PLACEMENT)
                .is_none_or(|own| own["zones"].is_null());
        let policies = policies(|entry| {
            let mut settings = offline_settings(entry)?;
            if follows_zones && entry.name == PLACEMENT {
                settings["zones"] = "warn".into();
            }
            settings[EXEMPT]["annotation"] = true.into();
            Ok(with_own(settings, config, entry))
        })?;
        Ok(Self {
            policies,
            scope: config.scope.unwrap_or_default(),
            finder: SystemFinder::new(config)?,
            render: Some(RenderOptions {
                charts: config.charts(),
                api_versions: config.api_versions.clone(),
                custom_resources: operators::may_matter,
            }),
            old: OldObjects::default(),
            foreign: Vec::new(),
            mapping: None,
            tries_advice: true,
            only_systems: false,
            protects: false,
            cluster_sizes: config.environments.clone(),
            mapper: None,
            follows_zones,
            has_own_settings: follows_zones
                || config.preset.is_some()
                || builtin::POLICIES
                    .iter()
                    .any(|policy| config.settings_of(policy.name).is_some()),
            done: Arc::default(),
        })
    }

    /// Returns a checker that reports what the policies deny in a cluster, if each object is created anew.
    ///
    /// The policies have the preset and the settings of the configuration, and else the defaults of a cluster.
    ///
    /// # Errors
    /// A policy refuses its settings.
    pub fn protecting(config: &Config) -> Result<Self, SettingsError> {
        Ok(Self {
            policies: policies(|entry| Ok(with_own(json!({}), config, entry)))?,
            protects: true,
            cluster_sizes: BTreeMap::new(),
            has_own_settings: true,
            ..Self::configured(config)?
        })
    }

    /// Returns a checker that also says which disruptions each system survives.
    ///
    /// Levels, suppressions and exemptions do not count, because they do not change the result of a disruption.
    ///
    /// # Errors
    /// A policy refuses its settings.
    pub fn mapping(config: &Config) -> Result<Self, SettingsError> {
        let policies = policies(|entry| {
            let mut settings = offline_settings(entry)?;
            for key in systems::EVIDENCE {
                if let Some(own) = config.settings_of(entry.name).and_then(|own| own.get(key)) {
                    set_fields(&mut settings, &json!({ key: own }));
                }
            }
            Ok(settings)
        })?;
        Ok(Self {
            policies,
            scope: Scope::All,
            mapping: Some(config.facts.clone()),
            has_own_settings: false,
            follows_zones: false,
            ..Self::without_mapper(config)?
        })
    }

    /// Returns a checker that reports the findings about these workloads.
    #[must_use]
    pub fn with_scope(self, scope: Scope) -> Self {
        let mapper = self.mapper.map(|mapper| Box::new(mapper.with_scope(scope)));
        Self {
            scope,
            mapper,
            ..self
        }
    }

    /// Returns a checker that leaves out the workloads and budgets that belong to no system. The map stays the same.
    #[must_use]
    pub fn only_systems(self) -> Self {
        Self {
            only_systems: true,
            ..self
        }
    }

    /// Returns a checker for a result that shows no advice, such as a baseline. It tries none, so its edits may do harm.
    #[must_use]
    pub fn without_advice(self) -> Self {
        Self {
            tries_advice: false,
            ..self
        }
    }

    /// Returns a checker that starts no other program: it lists kustomizations and charts as not judged.
    #[must_use]
    pub fn without_rendering(self) -> Self {
        Self {
            render: None,
            ..self
        }
    }

    /// Returns a checker that takes packed charts from this folder.
    #[must_use]
    pub fn with_charts(self, folder: &Path) -> Self {
        Self {
            render: self.render.map(|options| RenderOptions {
                charts: Charts(folder.to_owned()),
                ..options
            }),
            ..self
        }
    }

    /// Returns the number of inputs that the checker has read, and then of the releases that it has rendered. It grows during a check.
    pub fn done(&self) -> Arc<AtomicUsize> {
        Arc::clone(&self.done)
    }

    /// Returns the folder of packed charts.
    pub fn charts(&self) -> Option<&Path> {
        Some(&self.render.as_ref()?.charts.0)
    }

    /// Returns the charts that the inputs name, and that are not in the folder of packed charts.
    pub fn missing_charts(&self, inputs: &[Input]) -> Vec<ChartName> {
        self.loader().missing_charts(inputs).into_iter().collect()
    }

    /// Checks the objects of the inputs. Objects that are applied together are judged as if they were in one cluster.
    pub fn check(&self, inputs: &[Input]) -> Report {
        let (contents, report) = self.load(inputs);
        self.check_loaded(inputs, &contents, report, |_| {})
    }

    /// Checks the change from the inputs `old` to the inputs `new`. It reports only findings that are new or worse. Findings about
    /// updates count, too, such as the removal of several members at once.
    pub fn check_change(self, old: &[Input], new: &[Input]) -> Report {
        self.check_with_trials(Some(old), new, &Trials::default(), |_| {})
    }

    /// Checks the inputs, or with `old` the change, and then tries values for the findings in releases of charts.
    ///
    /// Before the trials, `hide` removes the findings that are not worth any, such as those of a baseline.
    pub fn check_with_trials(
        mut self,
        old: Option<&[Input]>,
        inputs: &[Input],
        trials: &Trials,
        hide: impl FnOnce(&mut Report),
    ) -> Report {
        let known = old.map(|old| {
            let change = Change { old, new: inputs };
            let (contents, report) = self.load(old);
            let before =
                self.judge_loaded(old, &contents, &Environments::of(old, &contents), report);
            self.old = change.old_objects(&contents, &self.policies);
            (change, before)
        });

        let (loaded, releases) = self.loader().load_with_installations(inputs);
        let (contents, report) = Self::sorted_out(inputs, loaded);
        let mut report = self.check_loaded(inputs, &contents, report, |report| {
            if let Some((change, before)) = known {
                change.hide_known(&before, report);
            }
            hide(report);
        });

        self.try_values(inputs, &contents, &releases, trials, &mut report);
        report
    }

    /// Gives the findings in releases the advice for their owners.
    fn try_values(
        &self,
        inputs: &[Input],
        contents: &[Vec<Arc<Object>>],
        releases: &[Installation],
        trials: &Trials,
        report: &mut Report,
    ) {
        report.point_to_values(releases);
        let goals = Goals::of(report, releases, trials, self.mapping.is_some());
        let (Some(goals), Some(options)) = (goals, &self.render) else {
            return;
        };
        let deployments = Deployments {
            inputs,
            contents,
            environments: &Environments::of(inputs, contents),
            examiner: self,
        };
        let releases = Releases {
            all: releases,
            deployments: &deployments,
            options,
            trials,
        };
        releases.advise(goals, report);
    }

    /// Checks a running cluster, and finds out whether its nodes can be drained. `not_read` are the kinds that the user may not read. For a
    /// dump it is `None`.
    pub fn check_cluster(&self, input: Input, not_read: Option<Vec<NotRead>>) -> (Report, Drains) {
        let inputs = [input];
        // The drains need all values once more.
        let loader = Loader {
            is_compact: false,
            ..self.loader()
        };
        let (contents, report) = Self::sorted_out(&inputs, loader.load(&inputs));
        let mut report = self.check_loaded(&inputs, &contents, report, |_| {});

        let drains = Drains::new(&contents[0], &mut report.systems, not_read);
        (report, drains)
    }

    fn loader(&self) -> Loader<'_> {
        Loader {
            render: self.render.as_ref(),
            // Policies of others may look up anything, so all values are needed at once.
            is_compact: self.foreign.is_empty(),
            done: &self.done,
        }
    }

    /// Returns the objects of each input, and a report of what the files themselves show.
    fn load(&self, inputs: &[Input]) -> (Vec<Vec<Arc<Object>>>, Report) {
        Self::sorted_out(inputs, self.loader().load(inputs))
    }

    /// Separates the objects of each input from what the files themselves show.
    fn sorted_out(inputs: &[Input], all: Vec<Loaded>) -> (Vec<Vec<Arc<Object>>>, Report) {
        let mut report = Report {
            problems: folders_without_objects(inputs, &all),
            ..Report::default()
        };

        let mut contents = Vec::with_capacity(inputs.len());
        for loaded in all {
            report.summary.files += usize::from(!loaded.is_skipped);
            report.summary.objects += loaded.objects.len();
            let is_partial = loaded
                .objects
                .iter()
                .any(|object| object.deploys.get().is_none());
            let unread = loaded.unread.into_iter().map(System::from);
            report.systems.extend(unread.map(|source| System {
                is_partial,
                ..source
            }));
            report.problems.extend(loaded.problems);
            report.notes.extend(loaded.notes);
            report
                .diagnostics
                .extend(loaded.faults.into_iter().map(Into::into));
            report.diagnostics.extend(
                loaded
                    .annotations
                    .into_iter()
                    .filter_map(unknown_annotation),
            );
            contents.push(loaded.objects);
        }
        (contents, report)
    }

    /// Judges the objects of the inputs, and tries the advice of the findings that `hide` leaves.
    fn check_loaded(
        &self,
        inputs: &[Input],
        contents: &[Vec<Arc<Object>>],
        report: Report,
        hide: impl FnOnce(&mut Report),
    ) -> Report {
        let environments = Environments::of(inputs, contents);
        let mut report = self.judge_loaded(inputs, contents, &environments, report);
        hide(&mut report);

        if self.tries_advice {
            let deployments = Deployments {
                inputs,
                contents,
                environments: &environments,
                examiner: self,
            };
            advice::try_all(&deployments, &mut report);
        }
        report
    }

    /// Judges the objects of the inputs. `report` says what happened when they were read.
    fn judge_loaded(
        &self,
        inputs: &[Input],
        contents: &[Vec<Arc<Object>>],
        environments: &Environments,
        mut report: Report,
    ) -> Report {
        let deployed = deployers::deployed(contents);
        report
            .notes
            .extend(deployers::not_judged(contents, &deployed));

        let variants: Vec<Arc<str>> = inputs
            .iter()
            .zip(contents)
            .map(|(input, objects)| variant::name(input, objects))
            .collect();
        report.name_variants(&variants);

        let judge = |members: &Vec<usize>| {
            let name = self.configured_name(environments, members);

            let environment = Environment::new(members, contents);
            let mut report = destinations::judge_each(&environment, |part| {
                self.judge_environment(part, name.as_deref())
            });
            report.name_variants(&variants);
            report
        };
        let reports = environments.all.par_iter().map(judge).collect();
        merge(inputs, environments, reports, &mut report);

        report
            .systems
            .retain(|system| !deployed.contains(&system.place.start()));
        for source in report.systems.iter_mut().filter(|system| system.is_source) {
            let input = &inputs[source.place.input];
            source.checked_path = input
                .folder
                .clone()
                .unwrap_or_else(|| input.name.as_str().into());
        }
        for finding in &mut report.diagnostics {
            if finding.level == Level::Error && is_left_out(&inputs[finding.place.input]) {
                finding.level = Level::Warning;
            }
            let input = finding.place.input;
            if matches!(inputs[input].content, Content::Stdin | Content::Text(_)) {
                finding.source = contents[input].first().map(|it| Arc::clone(it.source()));
            }
        }
        if self.protects {
            let is_of_policy = |name: &str| self.policies.iter().any(|(own, _)| *own == name);
            let findings = &mut report.diagnostics;
            findings.retain(|it| it.level == Level::Error && is_of_policy(&it.policy));
        }
        report.finish()
    }

    /// Returns the name by which the configuration knows an environment: its title, unless more patterns match a longer name.
    fn configured_name(&self, environments: &Environments, inputs: &[usize]) -> Option<String> {
        let full = environments.name(inputs.iter().copied());
        let long = environments.long_title(inputs.iter().copied());
        let title = environments.title(inputs.iter().copied());

        let matches = |name: &Option<String>| {
            let sizes = self
                .cluster_sizes
                .keys()
                .filter(|pattern| glob::matches(pattern, name.as_deref().unwrap_or_default()));
            let facts = self.settled(name.as_deref());
            sizes.count() + facts.count()
        };
        // Of equal ones, the last counts.
        [full, long, title]
            .into_iter()
            .max_by_key(matches)
            .flatten()
    }

    /// Returns the facts that the configuration declares for an environment.
    fn settled(&self, name: Option<&str>) -> impl Iterator<Item = &SettledFact> {
        let mapper = self.mapper.as_deref().unwrap_or(self);
        let all = mapper.mapping.iter().flatten();
        all.filter(move |fact| fact.is_in(name))
    }

    /// Returns the systems and the findings of one environment, with the map if it is wanted.
    fn judge_environment(&self, environment: &Environment, name: Option<&str>) -> Report {
        let answer = |objects| {
            let applied = Applied::new(environment, objects, &self.policies);
            if self.protects {
                return joined(self.judge(&applied, &|_| true));
            }
            let mut report = self.judge_with_rows(&applied, name, &|_| true);
            let Some(mapper) = &self.mapper else {
                verdict::align(report.systems.iter_mut(), &mut report.diagnostics);
                return report;
            };

            // Exemptions and settings change findings, but not the rows.
            let is_exempt = |finding: &Diagnostic| finding.code == EXEMPTED;
            let differs = self.has_own_settings || report.diagnostics.iter().any(is_exempt);
            let mut mapped =
                differs.then(|| mapper.judge_with_rows(&applied, name, &|_| true).systems);
            let systems = mapped.as_mut().unwrap_or(&mut report.systems).iter_mut();
            verdict::align(systems, &mut report.diagnostics);
            for system in &mut report.systems {
                system.disruptions = Vec::new();
            }
            report
        };

        // Only a few namespaces at a time have their values in memory.
        let parts = environment.in_parts();
        if parts.len() > 1 && self.foreign.is_empty() {
            let reports: Vec<Report> = parts.into_par_iter().map(answer).collect();
            // A system with members in several namespaces needs all of them for its rows.
            let mut systems = reports.iter().flat_map(|report| &report.systems);
            if systems.all(|system| system.services.is_empty()) {
                return joined(reports);
            }
        }
        answer(environment.objects.clone())
    }

    /// Returns the findings about some objects, and their systems with the rows that follow from these findings.
    fn judge_with_rows(
        &self,
        applied: &Applied,
        name: Option<&str>,
        is_judged: Filter<'_>,
    ) -> Report {
        let size = self.size(name);
        let mut report = joined(self.judge(applied, is_judged));
        small_cluster::remove_findings(size, self.follows_zones, &mut report);

        let settled = self.settled(name).collect();
        gather::add_rows(&mut report, applied, &gather::Configured { size, settled });
        report
    }

    /// Returns the systems, findings and notes about some objects, in parts that may repeat each other.
    fn judge(&self, applied: &Applied, is_judged: Filter<'_>) -> Vec<Report> {
        let namespaces = applied.namespaces.par_iter();
        let (systems, findings): (Vec<_>, Vec<_>) = namespaces
            .map(|(name, positions)| {
                let mut positions = positions.clone();
                positions.retain(|at| is_judged(&applied.objects[applied.created.source(*at)]));
                self.judge_namespace(applied, name, &positions)
            })
            .unzip();

        let mut systems: Vec<System> = systems.into_iter().flatten().collect();
        systems.extend(systems::custom_resources(applied, &systems));
        let notes = applied.unreadable().chain(applied.doubts());
        let notes = notes.chain(applied.duplicates()).collect();

        let mut reports = vec![Report {
            notes,
            systems,
            ..Report::default()
        }];
        reports.extend(findings.into_iter().flatten());
        reports
    }

    /// Returns the systems among the objects at `positions`, and a report about each object.
    fn judge_namespace(
        &self,
        applied: &Applied,
        name: &str,
        positions: &[usize],
    ) -> (Vec<System>, Vec<Report>) {
        let cluster = InNamespace {
            cluster: &applied.cluster,
            name,
        };
        let namespace = Namespace::new(&cluster, name);
        let mut systems = self
            .finder
            .systems(applied, &cluster, &namespace, positions);

        if self.protects {
            let report = protect::denials(&self.policies, applied, &cluster, &namespace, positions);
            return (systems, vec![report]);
        }

        // The system of each workload.
        let mut mapped = BTreeMap::new();
        for (index, system) in systems.iter().enumerate() {
            mapped.extend(system.workloads.iter().map(|workload| (*workload, index)));
        }

        let run = PolicyRun {
            policies: &self.policies,
            foreign: &self.foreign,
            scope: self.scope,
            old: &self.old,
            applied,
            cluster: &cluster,
            namespace: &namespace,
            needs_facts: &|position| mapped.contains_key(&position),
            more_facts: crate::map::pod::state,
        };
        let of_systems = self
            .only_systems
            .then(|| systems::affecting(&systems, applied, positions));
        let batches = of_systems.as_deref().unwrap_or(positions).par_chunks(BATCH);
        let (reports, statements): (Vec<_>, Vec<_>) =
            batches.map(|batch| run.objects(batch)).unzip();

        for stated in statements.into_iter().flatten() {
            systems[mapped[&stated.0]].statements.push(stated);
        }
        (systems, reports.into_iter().flatten().collect())
    }
}

impl Examiner for Checker {
    fn examine(
        &self,
        environment: &Environment,
        name: Option<&str>,
        objects: Vec<Arc<Object>>,
        is_judged: Filter<'_>,
    ) -> (Report, Applied) {
        let mapper = self.mapper.as_deref().unwrap_or(self);
        let applied = Applied::new(environment, objects, &mapper.policies);
        let mut report = mapper.judge_with_rows(&applied, name, is_judged);
        if self.has_own_settings {
            report.diagnostics = self.judge_with_rows(&applied, name, is_judged).diagnostics;
        }
        (report, applied)
    }

    fn name(&self, environments: &Environments, inputs: &[usize]) -> Option<String> {
        self.configured_name(environments, inputs)
    }

    fn size(&self, name: Option<&str>) -> ClusterSize {
        clusters::of(&self.cluster_sizes, name)
    }
}

#[cfg(feature = "wasm")]
impl Checker {
    /// Adds the Kubewarden policies in these `.wasm` files, with their default settings.
    ///
    /// # Errors
    /// The first file that is no such policy, or cannot be read.
    pub fn with_modules(self, files: &[impl AsRef<Path>]) -> anyhow::Result<Self> {
        Ok(self.with_foreign(host::modules(files)?))
    }

    /// Adds the policies that this file installs: a `policies.yml`, or custom resources of Kubewarden. Modules of a registry must lie
    /// in `folder`.
    ///
    /// # Errors
    /// The first policy that cannot run here.
    pub fn with_policies(self, file: &Path, folder: Option<&Path>) -> anyhow::Result<Self> {
        Ok(self.with_foreign(host::policies(file, folder, conditions::compile)?))
    }

    fn with_foreign(mut self, policies: Vec<host::Installed>) -> Self {
        self.foreign.extend(
            policies
                .into_iter()
                .map(|policy| Box::new(policy) as Box<dyn Foreign>),
        );
        self
    }
}

/// Reads the objects of a running cluster by the user's own `kubectl`.
///
/// # Errors
/// There is no kubectl, or nothing can be read.
pub fn read_cluster(target: &Target) -> anyhow::Result<(Input, Vec<NotRead>)> {
    sources::read_cluster(target, operators::is_system, &[])
}

/// Does the same as [`read_cluster`], and also reads the kinds that only the policies of a cluster check.
///
/// # Errors
/// There is no kubectl, or nothing can be read.
pub fn read_cluster_with_jobs(target: &Target) -> anyhow::Result<(Input, Vec<NotRead>)> {
    let more = [
        "jobs.batch",
        "cronjobs.batch",
        "replicasets.apps",
        "replicationcontrollers",
        "podtemplates",
    ];
    sources::read_cluster(target, operators::is_system, &more)
}

/// Returns all policies of this repository, each with the settings that a function returns for it.
fn policies(
    settings: impl Fn(&Entry) -> Result<Value, SettingsError>,
) -> Result<Vec<NamedPolicy>, SettingsError> {
    let configure = |entry: &Entry| Ok((entry.name, (entry.configure)(&settings(entry)?)?));
    builtin::POLICIES.iter().map(configure).collect()
}

/// Returns the settings of a policy outside of a cluster.
fn offline_settings(entry: &Entry) -> Result<Value, SettingsError> {
    let mut settings: Value = serde_json::from_str(entry.checker_settings)
        .map_err(|error| SettingsError::new("", format!("{}: {error}", entry.name)))?;
    settings["newErrors"] = "deny".into();
    Ok(settings)
}

/// Returns the settings of a policy with the preset and the settings of the configuration.
fn with_own(mut settings: Value, config: &Config, entry: &Entry) -> Value {
    settings[policy::settings::PRESET] = json!(config.preset);
    if let Some(own) = config.settings_of(entry.name) {
        set_fields(&mut settings, own);
    }
    settings
}

/// Returns the reports about the parts of an environment as one.
fn joined(parts: Vec<Report>) -> Report {
    let mut report = Report::default();
    join(parts, &mut report);
    report.systems = systems::join_namespaces(report.systems);
    report
}

/// Sets the fields of `more` in `settings`. Fields of objects are set one by one.
fn set_fields(settings: &mut Value, more: &Value) {
    match (settings, more) {
        (_, Value::Null) => {}
        (Value::Object(fields), Value::Object(more)) => {
            for (name, value) in more {
                set_fields(fields.entry(name.clone()).or_insert(Value::Null), value);
            }
        }
        (settings, more) => *settings = more.clone(),
    }
}

/// Returns whether a file lies beside a kustomization, and neither this one nor another uses it. Probably nobody deploys it.
fn is_left_out(input: &Input) -> bool {
    let Content::File(file) = &input.content else {
        return false;
    };
    input.folder.is_some() && file.parent().is_some_and(sources::is_kustomization)
}

/// Returns a problem for each folder in which no file holds objects: a wrong path must not look like manifests without faults.
fn folders_without_objects(inputs: &[Input], loaded: &[Loaded]) -> Vec<Problem> {
    let is_foreign = |loaded: &Loaded| {
        loaded.is_skipped
            && !loaded.is_used_by_releases
            && loaded.unread.is_empty()
            && loaded
                .notes
                .iter()
                .all(|note| note.kind == NoteKind::Skipped)
    };

    let mut folders: BTreeMap<&str, Vec<usize>> = BTreeMap::new();
    for (position, input) in inputs.iter().enumerate() {
        if let Some(folder) = &input.folder {
            folders.entry(folder).or_default().push(position);
        }
    }
    folders.retain(|_, files| files.iter().all(|file| is_foreign(&loaded[*file])));
    if !folders.is_empty() {
        let objects = loaded.iter().flat_map(|loaded| &loaded.objects);
        let configured: Vec<_> = objects
            .flat_map(|object| sources::files_of_release(object))
            .collect();
        folders.retain(|folder, _| {
            let folder = sources::absolute(Path::new(folder));
            !configured.iter().any(|file| file.starts_with(&folder))
        });
    }

    let problem = |(folder, files): (&str, Vec<usize>)| Problem {
        place: Some(Place::whole(files[0], folder)),
        message: "no file in this directory holds a Kubernetes object".to_owned(),
    };
    folders.into_iter().map(problem).collect()
}
