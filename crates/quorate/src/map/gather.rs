//! Collects the evidence about each system of an environment, and gives the system its rows.

use foldhash::{HashMap, HashSet};
use operators::codes::LOSES_ONLY_COPY;
use policy::{Disruption, Fact, Level, ObjectRef, Statement};
use serde_json::Value;
use sources::{Fault, Note, NoteKind, Place};
use workload::catalogue;

use crate::config::clusters::ClusterSize;
use crate::config::settled::SettledFact;
use crate::deployment::applied::Applied;
use crate::map::facts::Facts;
use crate::map::row::{Shape, missing};
use crate::map::{around, causes, created, members, room, small_cluster};
use crate::model::diagnostic::Diagnostic;
use crate::model::evidence::{Evidence, Source};
use crate::model::report::Report;
use crate::model::survival::DISRUPTIONS;
use crate::model::system::{Status, System};

/// The facts that each workload of a system must show for its own pods.
const OF_EACH_WORKLOAD: [Fact; 3] = [Fact::Readiness, Fact::Data, Fact::Rejoins];

/// The parts of the configuration that are about one environment.
pub(crate) struct Configured<'a> {
    pub(crate) size: ClusterSize,
    pub(crate) settled: Vec<&'a SettledFact>,
}

/// Adds to each system of an environment what it survives.
pub(crate) fn add_rows(report: &mut Report, applied: &Applied, configured: &Configured<'_>) {
    let faults = faults(applied);
    let mut findings: HashMap<&ObjectRef, Vec<&Diagnostic>> = HashMap::default();
    for finding in report.diagnostics.iter().chain(&faults) {
        findings.entry(finding.judged()).or_default().push(finding);
    }

    // A doubt of a model is only about some facts.
    let doubts: HashSet<String> = applied
        .doubts()
        .into_iter()
        .map(|note| note.message)
        .collect();
    let not_judged = report
        .notes
        .iter()
        .filter(|note| note.kind == NoteKind::NotJudged && !doubts.contains(&note.message));
    let sets = report.systems.iter().flat_map(|system| &system.sets);
    let sets = sets.filter_map(|set| Some((set.namespace.clone(), set.name.clone()?)));
    let gatherer = Gatherer {
        sets: sets.collect(),
        searches: around::Searches::default(),
        applied,
        configured,
        findings,
        faults: &faults,
        not_judged: not_judged
            .filter_map(|note| Some((note.object.as_ref()?, note)))
            .collect(),
    };

    for system in report.systems.iter_mut().filter(|system| !system.is_source) {
        system.disruptions = gatherer.facts(system).into_rows();
        system.statements = Vec::new();
    }
}

/// Returns the faults in the texts of the objects. Each names its object as the cluster does,
/// which may be in another namespace than the text says.
fn faults(applied: &Applied) -> Vec<Diagnostic> {
    let mut faults = Vec::new();
    for (object, identity) in applied.objects.iter().zip(&applied.identities) {
        faults.extend(object.faults.iter().map(|fault| {
            Diagnostic::from(Fault {
                object: identity.clone(),
                ..fault.clone()
            })
        }));
    }
    faults
}

/// All that is known about the objects of an environment.
struct Gatherer<'a> {
    applied: &'a Applied,
    configured: &'a Configured<'a>,
    /// The findings and the faults, by the judged object.
    findings: HashMap<&'a ObjectRef, Vec<&'a Diagnostic>>,
    faults: &'a [Diagnostic],
    searches: around::Searches,
    /// The namespaces and the names of the StatefulSets of all systems.
    sets: HashSet<(Option<String>, String)>,
    /// The notes that some rules did not run for an object.
    not_judged: HashMap<&'a ObjectRef, &'a Note>,
}

impl Gatherer<'_> {
    fn facts(&self, system: &System) -> Facts {
        let mut facts = Facts::new(Shape::of(system));
        if let Some(doubt) = self.unread(system) {
            facts.add(doubt, |_| true);
        }
        if system.is_only_named() {
            return facts;
        }

        let findings = self.findings(system);
        let copied = copied_data(system, &findings);
        let may_be_cache = self.may_be_cache(system);
        for finding in &findings {
            for disruption in DISRUPTIONS {
                let evidence =
                    causes::evidence(finding, disruption, copied.is_some(), may_be_cache);
                if let Some(evidence) = evidence {
                    facts.add(evidence, |row| row == disruption);
                }
            }
        }

        let statements = self.statements(system, copied.is_some());
        for gap in self.gaps(system, &statements) {
            let (shape, fact) = (Shape::of(system), gap.fact);
            facts.add(gap, |row| shape.needs(row).contains(&fact));
        }
        if let Some(copied) = copied {
            facts.add(copied, |row| {
                matches!(
                    row,
                    Disruption::PodReplaced | Disruption::Drain | Disruption::Update
                )
            });
        }
        for (workload, statement) in statements {
            let place = self.place(workload, &statement);
            facts.state(statement, Some(place));
        }

        let size = self.configured.size;
        small_cluster::state(size, system.members, &mut facts);
        if let Some(members) = system.members {
            let zones = around::zones_of_volumes(system, self.applied, size, &self.searches);
            room::fit_advice(size, zones, members, &mut facts);
        }
        for entry in self.entries(system) {
            match entry.fact() {
                Some(fact) => facts.settle(&entry.evidence(fact)),
                None => facts.accept(entry),
            }
        }
        facts
    }

    /// Returns the entries of `facts` in the configuration that are about a system.
    fn entries(&self, system: &System) -> impl Iterator<Item = &SettledFact> {
        let all = self.configured.settled.iter().copied();
        all.filter(|entry| entry.is_about(system))
    }

    /// Returns whether the catalogue or the model of its operator says that a system may be meant to start empty.
    fn may_be_cache(&self, system: &System) -> bool {
        let known = system.system.and_then(catalogue::system);
        let sets = system
            .workloads
            .iter()
            .filter_map(|it| self.applied.created.get(*it));
        let mut advice = sets.filter_map(|(_, set)| set.advice(LOSES_ONLY_COPY));
        known.is_some_and(|known| known.storage().may_be_temporary)
            || advice.any(|it| it.may_be_right)
    }

    /// Returns all statements about a system, each with the position of the workload that it is about.
    fn statements(&self, system: &System, is_copied: bool) -> Vec<(usize, Statement)> {
        let mut all = Vec::new();
        let Some(&first) = system.workloads.first() else {
            return all;
        };

        let of_members = members::statements(system, self.applied).into_iter();
        all.extend(of_members.map(|statement| (first, statement)));

        for &workload in &system.workloads {
            let of_policies = system
                .statements
                .iter()
                .filter(|stated| stated.0 == workload);
            let of_policies = of_policies.map(|(_, statement)| statement.clone());
            let own = match self.applied.created.get(workload) {
                Some((_, set)) => {
                    created::statements(self.applied, (workload, set), is_copied, of_policies)
                }
                None => of_policies.collect(),
            };
            let own = own
                .into_iter()
                .map(|it| created::of_budget(self.applied, it));
            all.extend(own.map(|statement| (workload, statement)));
        }
        created::zones_of_sets(self.applied, &system.workloads, &mut all);
        let is_accepted = |doubt: &Statement| {
            let doubt = Evidence::new(doubt.clone(), None);
            self.entries(system).any(|entry| entry.accepts(&doubt))
        };
        created::doubt(self.applied, &system.workloads, is_accepted, &mut all);

        let (applied, size) = (self.applied, self.configured.size);
        all.extend(around::statements(system, applied, size, &self.searches));
        all
    }

    /// Returns a doubt for each workload that says nothing about a fact that another one states.
    fn gaps(&self, system: &System, statements: &[(usize, Statement)]) -> Vec<Evidence> {
        let has_pods = |workload: &&usize| self.applied.value(**workload)["spec"]["replicas"] != 0;

        let mut gaps = Vec::new();
        for fact in OF_EACH_WORKLOAD {
            let stating = statements.iter().filter(|(_, stated)| stated.fact == fact);
            let stating: Vec<usize> = stating.map(|(workload, _)| *workload).collect();

            for workload in system.workloads.iter().filter(has_pods) {
                if !stating.is_empty() && !stating.contains(workload) {
                    let mut gap = missing(fact);
                    let name = self.applied.identities[*workload].spoken();
                    gap.reason = format!("for {name}, {}", gap.reason);
                    gap.place = Some(self.applied.objects[*workload].place(""));
                    gaps.push(gap);
                }
            }
        }
        gaps
    }

    /// Returns the doubt about everything, if some rules did not run for the system.
    fn unread(&self, system: &System) -> Option<Evidence> {
        let mut objects = system.objects.iter();
        let (reason, place) = match objects.find_map(|part| self.not_judged.get(&part.object)) {
            Some(note) => (note.message.as_str(), &note.place),
            None if system.status == Status::NotJudged || system.is_only_named() => {
                (system.reason.as_deref().unwrap_or_default(), &system.place)
            }
            None => return None,
        };

        let settle = if system.is_only_named() {
            ""
        } else if system.workloads.is_empty() {
            "map the StatefulSets that it creates, as kubectl get shows them"
        } else {
            "map the manifests with the values that the cluster gets"
        };
        let statement = Statement::unknown(Fact::Running, reason, settle);
        Some(Evidence {
            source: Source::NotJudged,
            ..Evidence::new(statement, Some(place.clone()))
        })
    }

    /// Returns the findings about the objects of a system, and the faults for which the API server refuses an object that it needs.
    fn findings(&self, system: &System) -> Vec<&Diagnostic> {
        let own = system
            .objects
            .iter()
            .filter_map(|part| self.findings.get(&part.object));
        let is_needed = |fault: &&Diagnostic| {
            let needs = |workload: &usize| {
                self.applied.identities[*workload].namespace == fault.object.namespace
                    && refers_to(self.applied.value(*workload), &fault.object)
            };
            fault.level == Level::Error && system.workloads.iter().any(needs)
        };

        let refused = self.faults.iter().filter(is_needed);
        let own = own.flatten().copied();
        own.filter(|finding| !self.is_about_another(system, finding))
            .chain(refused)
            .collect()
    }

    /// Returns whether a finding is only about another system of the same custom resource. One about a proxy counts for all.
    fn is_about_another(&self, system: &System, finding: &Diagnostic) -> bool {
        let namespace = system.sets.first().and_then(|set| set.namespace.as_ref());
        let is_system = |name: &String| self.sets.contains(&(namespace.cloned(), name.clone()));
        let names = &finding.created_sets;
        !names.is_empty() && !system.has_set(names) && names.iter().all(is_system)
    }

    /// Returns the place of a statement about a workload. For an object that an operator creates, it is in the custom resource.
    fn place(&self, workload: usize, statement: &Statement) -> Place {
        let applied = self.applied;
        let beside = |object: &ObjectRef| ObjectRef {
            namespace: applied.identities[workload].namespace.clone(),
            ..object.clone()
        };
        let position = match &statement.object {
            Some(object) => applied
                .find(object)
                .or_else(|| applied.find(&beside(object))),
            None => Some(workload),
        };

        let (position, path) = match position.map(|at| (at, applied.created.get(at))) {
            Some((at, Some((_, created)))) => (
                applied.resource(at, created.holder(statement.path).is_some()),
                created.source(statement.path),
            ),
            Some((position, None)) => (position, Some(statement.path)),
            None => (applied.created.source(workload), None),
        };
        applied.objects[position].place(&path.unwrap_or_default().pointer())
    }
}

/// Returns the evidence that a new pod lacks data, but gets it from the other members.
fn copied_data(system: &System, findings: &[&Diagnostic]) -> Option<Evidence> {
    let loss = findings
        .iter()
        .find(|finding| causes::loses_data(finding))?;
    let can_spare_one = Some(system.majority()?) < system.members;
    let known = catalogue::system(system.system?)?;

    (can_spare_one && known.storage().full_copies).then(|| {
        let statement = Statement::shown(Fact::Data, "a new pod copies the data from the others");
        Evidence::new(statement, Some(loss.place.clone()))
    })
}

/// Returns whether the pods of a workload need an object of their namespace: their Service, or a `ConfigMap` or Secret that they mount.
fn refers_to(workload: &Value, object: &ObjectRef) -> bool {
    let Some(name) = object.name.as_deref() else {
        return false;
    };
    let spec = &workload["spec"];
    let pod = spec["template"].get("spec").unwrap_or(spec);
    let items = |list| Value::as_array(list).into_iter().flatten();
    let mounts = |volume: &str, key: &str, variables: &str| {
        let mut sources =
            items(&pod["containers"]).flat_map(|container| items(&container["envFrom"]));
        items(&pod["volumes"]).any(|mounted| mounted[volume][key] == name)
            || sources.any(|source| source[variables]["name"] == name)
    };

    match object.kind.as_str() {
        "Service" => spec["serviceName"] == name,
        "ConfigMap" => mounts("configMap", "name", "configMapRef"),
        "Secret" => mounts("secret", "secretName", "secretRef"),
        _ => false,
    }
}
