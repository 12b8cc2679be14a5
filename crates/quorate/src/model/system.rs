//! A system: an ensemble with all its objects.

use std::collections::BTreeSet;
use std::sync::Arc;

use policy::quorum::tolerance;
use policy::{Fact, ObjectRef, Statement};
use serde::Serialize;
use sources::{Cause, Place, UnreadSource};
use workload::catalogue::{self, Model, SYSTEMS};

use crate::model::effect::{Effect, Outcome};
use crate::model::evidence::{Evidence, Source, worst};
use crate::model::survival::Survival;

/// An ensemble with all its objects.
#[derive(Debug, Clone)]
#[non_exhaustive]
pub struct System {
    /// The kind, the namespace and the name of its first object: `StatefulSet data/zk`.
    pub name: String,
    /// The name of its environment; absent if its files belong to all environments.
    pub environment: Option<String>,
    /// Its objects in the inputs.
    pub objects: Vec<SystemObject>,
    /// Its identifier in the catalogue, such as `zookeeper`.
    pub system: Option<&'static str>,
    /// Whether it was judged.
    pub status: Status,
    /// The reason why it was not judged.
    pub reason: Option<String>,
    /// Whether its members vote, if there is evidence.
    pub votes: Option<bool>,
    /// The number of its members, if that is known.
    pub members: Option<i64>,
    /// The place of its first object.
    pub place: Place,
    /// Whether it is only something that may contain systems: a release, a chart, a kustomization or a file.
    pub(crate) is_source: bool,
    /// Whether one member takes all writes, and the others are its replicas in a StatefulSet of their own.
    pub(crate) has_primary: bool,
    /// The number of its members that vote, if its operator takes the vote from some.
    pub(crate) voters: Option<i64>,
    /// For a source: the kind of the reason why it was not judged.
    pub(crate) cause: Option<Cause>,
    /// For a source: the end of Helm's error, which other charts can share.
    pub(crate) helm_error: Option<String>,
    /// For a source: whether some of its objects were judged nonetheless.
    pub(crate) is_partial: bool,
    /// For a source: the path of the command line that leads to it.
    pub(crate) checked_path: Arc<str>,
    /// The name of the chart that it installs.
    pub(crate) chart: Option<String>,
    /// The positions of its StatefulSets, or of its pods without one, among the objects of its environment.
    pub(crate) workloads: Vec<usize>,
    /// Its StatefulSets, also those that an operator stands for.
    pub(crate) sets: Vec<ObjectRef>,
    /// The Services of its members, if these are in several namespaces.
    pub(crate) services: BTreeSet<String>,
    /// The statements of the policies, each with the position of its workload. The map turns them into rows.
    pub(crate) statements: Vec<(usize, Statement)>,
    /// The disruptions that it survives. Only [`Checker::mapping`](crate::Checker::mapping) fills it.
    pub disruptions: Vec<Survival>,
}

impl From<UnreadSource> for System {
    fn from(unread: UnreadSource) -> Self {
        Self {
            chart: unread.chart,
            cause: Some(unread.reason.cause),
            helm_error: unread.reason.helm_error,
            ..Self::source(unread.name, unread.place, unread.reason.text)
        }
    }
}

/// An object of a system, with its place.
#[derive(Debug, Clone)]
#[non_exhaustive]
pub struct SystemObject {
    /// The object.
    pub object: ObjectRef,
    /// Its place.
    pub place: Place,
    /// The file, kustomization or release that deploys it.
    pub(crate) variant: Arc<str>,
}

/// Whether a system was judged.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash, Serialize)]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub enum Status {
    /// All policies have judged it.
    Judged,
    /// Nothing says whether its members vote, so it was judged as if they do not.
    NotRecognised,
    /// It could not be judged.
    NotJudged,
}

impl System {
    /// Returns an entry for something that was not judged, and may contain systems.
    pub(crate) fn source(name: String, place: Place, reason: String) -> Self {
        Self {
            name,
            environment: None,
            objects: Vec::new(),
            system: None,
            status: Status::NotJudged,
            reason: Some(reason),
            votes: None,
            members: None,
            place,
            is_source: true,
            cause: None,
            helm_error: None,
            is_partial: false,
            checked_path: Arc::default(),
            has_primary: false,
            voters: None,
            chart: None,
            workloads: Vec::new(),
            sets: Vec::new(),
            services: BTreeSet::new(),
            statements: Vec::new(),
            disruptions: Vec::new(),
        }
    }

    /// Returns whether it is a Deployment with a claim and an unknown image. No finding counts for its rows.
    pub(crate) fn is_only_named(&self) -> bool {
        self.status == Status::NotRecognised && self.workloads.is_empty()
    }

    /// Returns whether the map says that it fails or loses data in some disruption.
    pub(crate) fn fails(&self) -> bool {
        let mut rows = self.disruptions.iter();
        rows.any(|row| row.outcome == Outcome::Fails)
    }

    /// Returns whether it has a StatefulSet with one of these names.
    pub(crate) fn has_set(&self, names: &[String]) -> bool {
        let mut own = self.sets.iter().filter_map(|set| set.name.as_ref());
        own.any(|name| names.contains(name))
    }

    /// Returns whether its members vote, or whether its name or its chart says that they may: `HelmRelease data/kafka`.
    pub(crate) fn may_vote(&self) -> bool {
        self.votes
            .unwrap_or_else(|| self.is_named_like(|system| system.model == Model::Majority))
    }

    /// Returns whether its name or its chart is that of a system in the catalogue.
    pub(crate) fn has_known_name(&self) -> bool {
        self.is_named_like(|_| true)
    }

    fn is_named_like(&self, is_wanted: fn(&catalogue::System) -> bool) -> bool {
        let texts = [Some(&self.name), self.chart.as_ref()]
            .into_iter()
            .flatten();
        let texts: Vec<String> = texts.map(|name| name.to_lowercase()).collect();

        // Many names have a second part, as in `redis-cluster`.
        let wanted = SYSTEMS.iter().filter(|system| is_wanted(system));
        let mut words = wanted.filter_map(|system| system.id.split('-').next());
        words.any(|word| word.len() > 2 && texts.iter().any(|text| text.contains(word)))
    }

    /// Returns how many members must run for it to take writes, if that is known.
    pub(crate) fn needed(&self) -> Option<i64> {
        match worst(self.about_a_node(), Fact::Tolerated) {
            Some((_, tolerated)) => Some((self.members? - tolerated).max(1)),
            None => self.majority(),
        }
    }

    /// Returns the most members that can run on one node, if that is known.
    pub(crate) fn most_on_a_node(&self) -> Option<i64> {
        let is_doubt = |known: &Arc<Evidence>| {
            known.source == Source::NotJudged
                || known.fact == Fact::PerNode && known.effect == Effect::NotKnown
        };
        let (_, together) = worst(self.about_a_node(), Fact::PerNode)?;
        (!self.about_a_node().any(is_doubt)).then_some(together.min(self.members?))
    }

    /// Returns the evidence about the failure of a node that holds in general.
    fn about_a_node(&self) -> impl Iterator<Item = &Arc<Evidence>> {
        let row = self.disruptions.first().into_iter();
        row.flat_map(|row| &row.evidence)
            .filter(|known| known.source != Source::Today)
    }

    /// Returns the conditions that manifests cannot show, and that a "survives" rests on.
    pub fn assumes(&self) -> Vec<&str> {
        let rows = self.disruptions.iter();
        let surviving = rows.filter(|row| row.outcome == Outcome::Survives);

        let mut assumes = Vec::new();
        for known in surviving.flat_map(|row| &row.evidence) {
            for assumption in &known.assumes {
                if !assumes.contains(&assumption.as_str()) {
                    assumes.push(assumption.as_str());
                }
            }
        }
        assumes
    }

    /// Returns the facts that its owner states in the configuration.
    pub(crate) fn settled(&self) -> Vec<&Evidence> {
        let mut settled = Vec::new();
        for known in self.disruptions.iter().flat_map(|row| &row.evidence) {
            let is_same =
                |other: &&Evidence| (&other.place, &other.reason) == (&known.place, &known.reason);
            if known.source == Source::Owner && !settled.iter().any(is_same) {
                settled.push(&**known);
            }
        }
        settled
    }

    /// Returns how many members must run, if they vote. Where groups of them vote on a part of the data each, every group needs its majority.
    pub(crate) fn majority(&self) -> Option<i64> {
        let members = self.members.filter(|_| self.votes == Some(true))?;
        let group = self
            .system
            .and_then(catalogue::system)
            .and_then(|known| known.group);
        let group = self.voters.or(group.map(i64::from));
        Some(members - tolerance(group.map_or(members, |group| members.min(group))))
    }

    /// Returns the positions of the inputs that it comes from.
    pub(crate) fn inputs(&self) -> impl Iterator<Item = usize> {
        self.objects
            .iter()
            .map(|object| object.place.input)
            .chain([self.place.input])
    }

    /// Returns what tells it apart from all others.
    pub(crate) fn identity(&self) -> impl Eq + std::hash::Hash + use<> {
        let objects: Vec<_> = self
            .objects
            .iter()
            .map(|part| (part.object.clone(), part.place.start()))
            .collect();
        (
            self.name.clone(),
            self.environment.clone(),
            self.system,
            self.place.start(),
            objects,
        )
    }
}
