//! The `StatefulSets` of a namespace, and the budgets that select their pods.
//!
//! The checker builds the index once for all objects of a namespace.

use std::collections::BTreeSet;
use std::sync::Arc;

use policy::cluster::{DAEMON_SETS, DEPLOYMENTS, DISRUPTION_BUDGETS, PODS, STATEFUL_SETS};
use policy::{Ensembles, Quorum, Review, RuleError, quorum, stand_in};
use serde_json::Value;
use workload::by_label::ByLabel;
use workload::controller::{Controller, WITHOUT_SCALE};
use workload::kind::split_api_version;
use workload::member::{Members, TOPOLOGY};
use workload::named::Named;
use workload::selector::{Answer, Labels, Selector};
use workload::{FieldError, Node};

use crate::budget::Budget;

/// A `StatefulSet`.
#[derive(Debug)]
pub(crate) struct StatefulSet {
    pub(crate) members: Members,
    /// The name of the first `StatefulSet` of its ensemble.
    pub(crate) ensemble: String,
    /// Whether other `StatefulSets` belong to its ensemble, or may still be created.
    pub(crate) is_part: bool,
    /// How its members decide; `None` if its annotation is invalid, which is a finding about the `StatefulSet` itself.
    pub(crate) quorum: Option<Quorum>,
    /// `spec.selector` as it is written.
    pub(crate) selector: Value,
    /// Its own labels, not those of its pods.
    labels: Labels,
    /// The kind of the controller that it stands for, if that has no subresource `scale`.
    without_scale: Option<String>,
}

impl StatefulSet {
    /// Returns the controller that this `StatefulSet` stands for, if it has no subresource `scale`.
    pub(crate) fn unscalable(&self) -> Option<String> {
        let kind = self.without_scale.as_ref()?;
        Some(format!("{kind} {}", self.members.name))
    }

    /// Reads the `StatefulSet` at `object`.
    pub(crate) fn read(
        review: &Review<'_>,
        ensembles: &Ensembles,
        object: &Node<'_>,
    ) -> Result<Self, FieldError> {
        let members = review.members_of(object)?;
        let first = ensembles.first(&members.name);
        Ok(Self {
            is_part: first.is_some() || quorum::ensemble(object)?.is_some(),
            ensemble: first.unwrap_or(&members.name).to_owned(),
            quorum: review.quorum(object).ok(),
            selector: object
                .dig("spec.selector")?
                .value()
                .cloned()
                .unwrap_or_default(),
            labels: Labels::new(&object.string_map_at("metadata.labels")?),
            without_scale: stand_in::controller_without_scale(object)?.map(str::to_owned),
            members,
        })
    }
}

/// Pods that are no members of a `StatefulSet`: those of another workload, or one without a controller.
#[derive(Debug)]
pub(crate) struct OtherPods {
    kind: &'static str,
    pub(crate) name: String,
    /// The labels of the pods.
    labels: Labels,
    /// The labels of the workload itself.
    own_labels: Labels,
    /// `spec.selector` of the workload as it is written.
    pub(crate) selector: Value,
    pods: i64,
    pub(crate) owner: Owner,
}

/// The source of the number of pods that a budget needs for `maxUnavailable` and for percentages.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Owner {
    /// A controller with the subresource `scale`.
    Scalable,
    /// A controller without it, such as a `DaemonSet`, or the node of a static pod. The disruption controller then allows no eviction, but
    /// drains leave these pods alone.
    Unscalable,
    /// Another controller without it, such as a Job. Drains evict its pods.
    UnscalableAndEvicted,
    /// The pod has no controller.
    Nobody,
}

impl OtherPods {
    /// Reads a workload, or a pod, which has its pods' labels at `labels`.
    fn read(
        object: &Node<'_>,
        kind: &'static str,
        labels: &'static str,
        owner: Owner,
    ) -> Result<Self, FieldError> {
        Ok(Self {
            kind,
            name: object.text_at("metadata.name")?.to_owned(),
            labels: Labels::new(&object.string_map_at(labels)?),
            own_labels: Labels::new(&object.string_map_at("metadata.labels")?),
            selector: object
                .dig("spec.selector")?
                .value()
                .cloned()
                .unwrap_or_default(),
            // A pod has no such field.
            pods: object.int32_at("spec.replicas")?.unwrap_or(1).into(),
            owner,
        })
    }

    /// Reads a pod as its controller, if that is known to have no subresource `scale`. The pod of a Job soon ends, so it
    /// does not count as available. It blocks the budget until it is deleted.
    fn without_scale(pod: &Node<'_>) -> Option<Self> {
        let owners = pod.items_at("metadata.ownerReferences").ok()?;
        let is_controller = |owner: &&Node<'_>| owner.boolean_at("controller") == Ok(Some(true));
        let owner = owners.iter().find(is_controller)?;
        let (group, _) = split_api_version(owner.text_at("apiVersion").ok()?)?;
        let kind = (group, owner.text_at("kind").ok()?);
        let (_, kind) = WITHOUT_SCALE.into_iter().find(|it| *it == kind)?;

        let pods = Self::read(pod, kind, "metadata.labels", Owner::UnscalableAndEvicted).ok()?;
        Some(Self {
            name: owner.text_at("name").ok()?.to_owned(),
            pods: (kind != JOB).into(),
            ..pods
        })
    }

    /// Returns kind and name: `Deployment web`.
    pub(crate) fn spoken(&self) -> String {
        format!("{} {}", self.kind, self.name)
    }

    pub(crate) fn is_static_pod(&self) -> bool {
        self.kind == STATIC_POD
    }

    fn is_selected_by(&self, selector: &Selector) -> bool {
        let mut labels = self.labels.clone();
        for key in TOPOLOGY {
            labels.set_perhaps(key);
        }
        selector.matches(&labels) == Answer::Yes
    }
}

const JOB: &str = "Job";

/// The kind of a static pod in texts.
const STATIC_POD: &str = "static Pod";

/// Returns the controller of a pod that keeps running, or `None` if the pod ends: no budget counts it then.
fn controller<'a>(pod: &Node<'a>) -> Result<Option<Controller<'a>>, FieldError> {
    let ends = match pod.string_at("status.phase")? {
        Some(phase) => matches!(phase, "Succeeded" | "Failed"),
        None => pod
            .string_at("spec.restartPolicy")?
            .is_some_and(|policy| policy != "Always"),
    };
    if ends {
        Ok(None)
    } else {
        Controller::of(pod).map(Some)
    }
}

/// A running member of a `StatefulSet`, with its real labels.
struct Member {
    set: String,
    labels: Labels,
}

impl Member {
    fn read(pod: &Node<'_>) -> Option<Self> {
        let Ok(Some(Controller::StatefulSet(set))) = controller(pod) else {
            return None;
        };
        Some(Self {
            set: set.to_owned(),
            labels: Labels::new(&pod.string_map_at("metadata.labels").ok()?),
        })
    }
}

/// The members of a `StatefulSet` that a budget selects.
#[derive(Debug)]
struct Selected {
    set: Arc<StatefulSet>,
    /// How many the budget certainly selects.
    members: i64,
    /// How many more it may select.
    undecided: i64,
    /// Whether it selects them by a label that they get only while they run.
    is_by_role: bool,
}

/// All pods that a budget selects.
#[derive(Debug, Clone, Default)]
pub(crate) struct Coverage {
    pub(crate) pods: i64,
    /// The number of pods that their controllers want, selected or not.
    pub(crate) scale: i64,
    /// How many of `pods` have a controller.
    pub(crate) controlled: i64,
    /// The name of a selected pod without a controller.
    pub(crate) uncontrolled: Option<String>,
    /// The workloads that are no `StatefulSets`, and the pods without a controller.
    pub(crate) others: Vec<Arc<OtherPods>>,
}

impl Coverage {
    fn new(selector: &Selector, selected: &[Selected], others: &ByLabel<OtherPods>) -> Self {
        let mut coverage = Self::default();
        for Selected { set, members, .. } in selected.iter().filter(|selected| selected.members > 0)
        {
            coverage.pods += members;
            coverage.controlled += members;
            coverage.scale += set.members.replicas;
        }
        for other in others
            .candidates(selector)
            .into_iter()
            .filter(|other| other.is_selected_by(selector))
        {
            coverage.add(other, other.pods);
            coverage.others.push(Arc::clone(other));
        }
        coverage
    }

    /// Returns the first workload whose pods Kubernetes cannot count for a budget.
    pub(crate) fn unscalable(&self) -> Option<&OtherPods> {
        self.others
            .iter()
            .find(|pods| matches!(pods.owner, Owner::Unscalable | Owner::UnscalableAndEvicted))
            .map(|pods| &**pods)
    }

    /// Returns whether drains leave all pods alone, because they belong to `DaemonSets` or are static.
    pub(crate) fn is_left_alone(&self) -> bool {
        let is_unscalable = |pods: &Arc<OtherPods>| pods.owner == Owner::Unscalable;
        self.pods > 0 && self.uncontrolled.is_none() && self.others.iter().all(is_unscalable)
    }

    fn add(&mut self, other: &OtherPods, pods: i64) {
        self.pods += pods;
        if other.owner == Owner::Nobody {
            self.uncontrolled.get_or_insert_with(|| other.name.clone());
        } else {
            self.controlled += pods;
            self.scale += pods;
        }
    }

    /// Returns the pods if `replicas` tells how many an autoscaler wants of a Deployment at least.
    pub(crate) fn autoscaled(&self, replicas: impl Fn(&str) -> Option<i64>) -> Self {
        let mut coverage = Self::default();
        for other in &self.others {
            let autoscaled = if other.owner == Owner::Scalable {
                replicas(&other.name)
            } else {
                None
            };
            coverage.add(other, autoscaled.unwrap_or(other.pods));
        }
        Self {
            others: self.others.clone(),
            ..coverage
        }
    }
}

/// A budget that selects members of an ensemble.
#[derive(Debug)]
pub(crate) struct Covering {
    pub(crate) budget: Arc<Budget>,
    /// All pods that it selects, members or not.
    pub(crate) coverage: Coverage,
    /// Of each `StatefulSet` of the ensemble, the number of selected members and of replicas.
    selected: Vec<(i64, i64)>,
    /// How many more members it may select.
    pub(crate) undecided: i64,
    /// Whether it selects members by a label that they get only while they run.
    pub(crate) is_by_role: bool,
}

impl Covering {
    fn new(budget: &Arc<Budget>, coverage: &Coverage) -> Self {
        Self {
            budget: Arc::clone(budget),
            coverage: coverage.clone(),
            selected: Vec::new(),
            undecided: 0,
            is_by_role: false,
        }
    }

    /// Returns how many members of the ensemble the budget certainly selects.
    pub(crate) fn members(&self) -> i64 {
        self.selected.iter().map(|(members, _)| members).sum()
    }

    /// Returns how many of the pods in `coverage` can be evicted at once.
    pub(crate) fn evictions(&self) -> i64 {
        self.budget
            .limit
            .evictions(self.coverage.pods, self.coverage.scale)
    }

    /// Returns how many members can be gone at once before Kubernetes replaces the first.
    pub(crate) fn evictions_before_replacement(&self) -> i64 {
        let Coverage { pods, scale, .. } = self.coverage;
        self.budget
            .limit
            .evictions_before_replacement(pods, scale, self.selected.clone())
    }
}

/// `StatefulSets` whose members form one ensemble, and the budgets that select these members.
#[derive(Debug, Default)]
pub(crate) struct Ensemble {
    pub(crate) sets: Vec<Arc<StatefulSet>>,
    /// The number of members of all `sets`.
    pub(crate) members: i64,
    /// How many members no budget selects.
    pub(crate) uncovered: i64,
    /// The budgets, sorted by name.
    pub(crate) budgets: Vec<Covering>,
    /// The first two budgets that select the same member.
    pub(crate) overlap: Option<(Arc<Budget>, Arc<Budget>)>,
}

impl Ensemble {
    /// Counts the members and those without a budget, and finds a member with two.
    fn compare_budgets(&mut self) {
        self.members = self.sets.iter().map(|set| set.members.replicas).sum();
        let selectors: Vec<&Selector> = self
            .budgets
            .iter()
            .map(|covering| &covering.budget.selector)
            .collect();
        for group in self
            .sets
            .iter()
            .flat_map(|set| set.members.groups_for(&selectors))
        {
            let labels = &group.labels;
            let answers = |answer| {
                let budgets = self.budgets.iter().map(|covering| &covering.budget);
                budgets.filter(move |budget| budget.selector.matches(labels) == answer)
            };
            let mut selecting = answers(Answer::Yes);
            match (selecting.next(), selecting.next()) {
                (Some(first), Some(second)) if self.overlap.is_none() => {
                    self.overlap = Some((Arc::clone(first), Arc::clone(second)));
                }
                (None, _) if answers(Answer::Unknown).next().is_none() => {
                    self.uncovered += group.count;
                }
                _ => {}
            }
        }
    }
}

/// The `StatefulSets` of a namespace, and the budgets that select their pods.
#[derive(Debug)]
pub(crate) struct Index {
    sets: Named<Arc<StatefulSet>>,
    by_pod_labels: ByLabel<StatefulSet>,
    ensembles: Named<Ensemble>,
    budgets: Named<Meaning>,
    /// For each workload that is no `StatefulSet`, the budgets that select its pods.
    selecting: Named<Vec<Arc<Budget>>>,
    /// By the name of a `StatefulSet`, the first budget that was probably meant for it, but selects none of its pods.
    misses: Named<Arc<Budget>>,
    /// The selectors of budgets that cannot be read otherwise. Such a budget may be right as soon as it is corrected.
    unreadable: Vec<Selector>,
    readable: Vec<Arc<Budget>>,
}

/// The workloads that a budget is for.
#[derive(Debug, Default)]
struct Meaning {
    /// The names of the `StatefulSets` that it concerns.
    concerned: BTreeSet<String>,
    /// All pods that it selects, if none of them is a member of a `StatefulSet`.
    others: Option<Coverage>,
    /// The workload that it was probably meant for, if it selects nothing.
    missed: Option<Arc<OtherPods>>,
}

impl Index {
    /// Reads the namespace. If `counts_pods`, pods count with their real labels, and pods without a controller count under a budget.
    pub(crate) fn read(
        review: &Review<'_>,
        ensembles: &Ensembles,
        counts_pods: bool,
    ) -> Result<Self, RuleError> {
        let all_sets = review.namespace.list(&STATEFUL_SETS)?;
        let all_budgets = review.namespace.list(&DISRUPTION_BUDGETS)?;
        let sets = readable(&all_sets, |set| {
            StatefulSet::read(review, ensembles, set).ok()
        });
        let mut budgets = readable(&all_budgets, |budget| Budget::read(budget).ok());
        budgets.sort_by(|one, other| one.name.cmp(&other.name));

        let mut index = Self {
            sets: Named::default(),
            by_pod_labels: ByLabel::new(sets.clone(), |set| &set.members.labels),
            ensembles: Named::default(),
            budgets: Named::default(),
            selecting: Named::default(),
            misses: Named::default(),
            unreadable: all_budgets
                .iter()
                .filter(|_| budgets.len() < all_budgets.len())
                .filter_map(|budget| selector_of_unreadable(&Node::root(budget)))
                .collect(),
            readable: budgets.clone(),
        };
        for set in &sets {
            index.sets.get_or_add(&set.members.name, || Arc::clone(set));
            index
                .ensembles
                .get_or_add(&set.ensemble, Ensemble::default)
                .sets
                .push(Arc::clone(set));
        }
        let pods = if counts_pods && !budgets.is_empty() {
            review.namespace.list(&PODS)?
        } else {
            Vec::new()
        };
        let members = ByLabel::new(readable(&pods, Member::read), |member| &member.labels);
        let select = |budget: Arc<Budget>| {
            let mut selected = index.selected(&budget.selector);
            if selected.is_empty() {
                selected = index.selected_by_role(&budget.selector, &members);
            }
            (selected, budget)
        };
        let selections: Vec<(Vec<Selected>, Arc<Budget>)> =
            budgets.into_iter().map(select).collect();
        let needs_all = counts_pods || review.kind() != STATEFUL_SETS.kind;
        let others = index.other_pods(review, &selections, &pods, needs_all)?;
        let others = ByLabel::new(others, |pods| &pods.labels);
        for (selected, budget) in &selections {
            let mut meaning = Meaning::default();
            let coverage = Coverage::new(&budget.selector, selected, &others);
            if selected.is_empty() && coverage.pods == 0 {
                for set in index.missed(budget) {
                    index
                        .misses
                        .get_or_add(&set.members.name, || Arc::clone(budget));
                    meaning.concerned.insert(set.members.name.clone());
                }
                if meaning.concerned.is_empty() {
                    meaning.missed = missed_others(budget, others.all());
                }
            }
            for one in selected {
                index.cover(one, budget, &coverage, &mut meaning);
            }
            // Several pods have the name of one controller, and different budgets may select them.
            let is_whole = |pods: &&Arc<OtherPods>| pods.owner != Owner::UnscalableAndEvicted;
            for pods in coverage.others.iter().filter(is_whole) {
                index
                    .selecting
                    .get_or_add(&pods.spoken(), Vec::new)
                    .push(Arc::clone(budget));
            }
            meaning.others = selected.is_empty().then_some(coverage);
            index.budgets.get_or_add(&budget.name, || meaning);
        }
        index.claim_budget_without_selector(&selections);
        index
            .ensembles
            .values_mut()
            .iter_mut()
            .for_each(Ensemble::compare_budgets);
        Ok(index)
    }

    /// Notes that the budget selects these members of an ensemble.
    fn cover(
        &mut self,
        selected: &Selected,
        budget: &Arc<Budget>,
        coverage: &Coverage,
        meaning: &mut Meaning,
    ) {
        let Selected {
            set,
            members,
            undecided,
            is_by_role,
        } = selected;
        let ensemble = self.ensembles.get_or_add(&set.ensemble, Ensemble::default);
        if ensemble
            .budgets
            .last()
            .is_none_or(|last| !Arc::ptr_eq(&last.budget, budget))
        {
            meaning
                .concerned
                .extend(ensemble.sets.iter().map(|set| set.members.name.clone()));
            ensemble.budgets.push(Covering::new(budget, coverage));
        }
        if let Some(covering) = ensemble.budgets.last_mut() {
            covering.selected.push((*members, set.members.replicas));
            covering.undecided += undecided;
            covering.is_by_role |= is_by_role;
        }
    }

    /// Gives the one budget without a selector to the one ensemble without a budget: it was probably meant for it.
    fn claim_budget_without_selector(&mut self, selections: &[(Vec<Selected>, Arc<Budget>)]) {
        let is_free = |budget: &&Arc<Budget>| {
            let meaning = self.budgets.get(&budget.name);
            budget.selector.is_nothing()
                && meaning.is_none_or(|meaning| meaning.concerned.is_empty())
        };
        let mut free = selections.iter().map(|(_, budget)| budget).filter(is_free);
        let votes = |ensemble: &Ensemble| {
            ensemble
                .sets
                .iter()
                .any(|set| set.quorum.as_ref().is_some_and(Quorum::votes))
                && !ensemble
                    .sets
                    .iter()
                    .any(|set| self.misses.get(&set.members.name).is_some())
        };
        let mut bare = self
            .ensembles
            .values()
            .iter()
            .filter(|ensemble| ensemble.budgets.is_empty() && votes(ensemble));
        if let (Some(budget), None, Some(ensemble), None) =
            (free.next(), free.next(), bare.next(), bare.next())
        {
            let meaning = self.budgets.get_or_add(&budget.name, Meaning::default);
            for set in &ensemble.sets {
                self.misses
                    .get_or_add(&set.members.name, || Arc::clone(budget));
                meaning.concerned.insert(set.members.name.clone());
            }
            meaning.missed = None;
        }
    }

    /// Returns whether a budget that cannot be read may be the one for the members of `set`.
    pub(crate) fn may_have_budget(&self, set: &StatefulSet) -> bool {
        self.unreadable
            .iter()
            .any(|selector| set.members.count(selector) != (0, 0))
    }

    /// Returns whether a budget may select pods with these labels.
    pub(crate) fn has_budget_for(&self, labels: &Labels) -> bool {
        let mut budgets = self.readable.iter();
        budgets.any(|budget| budget.selector.matches(labels) != Answer::No)
    }

    /// Returns the ensemble of `set`.
    pub(crate) fn ensemble(&self, set: &StatefulSet) -> Option<&Ensemble> {
        self.ensembles.get(&set.ensemble)
    }

    /// Returns the first budget that was probably meant for the `StatefulSet` of this name, but selects none of its pods.
    pub(crate) fn miss(&self, set: &str) -> Option<&Budget> {
        self.misses.get(set).map(|budget| &**budget)
    }

    /// Returns all pods that the budget of this name selects, if none of them is a member of a `StatefulSet`.
    pub(crate) fn others(&self, budget: &str) -> Option<&Coverage> {
        self.budgets.get(budget)?.others.as_ref()
    }

    /// Returns the workload that the budget of this name was probably meant for, if it selects nothing.
    pub(crate) fn missed_other(&self, budget: &str) -> Option<&OtherPods> {
        self.budgets.get(budget)?.missed.as_deref()
    }

    /// Returns another budget that selects pods of a workload that the budget `name` selects, and that workload.
    pub(crate) fn overlap(&self, name: &str) -> Option<(&str, &OtherPods)> {
        self.others(name)?.others.iter().find_map(|pods| {
            let other = self.selecting(&pods.spoken()).find(|it| it.name != name)?;
            Some((other.name.as_str(), &**pods))
        })
    }

    /// Returns the budgets that select the pods of a workload that is no `StatefulSet`, such as `Deployment web`.
    pub(crate) fn selecting(&self, workload: &str) -> impl Iterator<Item = &Budget> + use<'_> {
        let budgets = self.selecting.get(workload).into_iter().flatten();
        budgets.map(|budget| &**budget)
    }

    /// Returns a name for a new budget of the `StatefulSet` `set`: its own, unless another budget has it.
    pub(crate) fn free_name(&self, set: &str) -> String {
        let numbered = (2..).map(|number: u32| format!("{set}-pdb-{number}"));
        let mut names = [set.to_owned(), format!("{set}-pdb")]
            .into_iter()
            .chain(numbered);
        names
            .find(|name| self.budgets.get(name).is_none())
            .unwrap_or_default()
    }

    /// Returns the `StatefulSet` of this name, unless it has no members.
    pub(crate) fn set(&self, name: &str) -> Option<&StatefulSet> {
        self.sets
            .get(name)
            .map(|set| &**set)
            .filter(|set| set.members.replicas > 0)
    }

    /// Returns the `StatefulSets` with members that the budget of this name concerns. These are all sets of each ensemble that it selects
    /// members of, and the sets that it was probably meant for.
    pub(crate) fn concerned(&self, budget: &str) -> impl Iterator<Item = &StatefulSet> {
        self.budgets
            .get(budget)
            .into_iter()
            .flat_map(|it| &it.concerned)
            .filter_map(|name| self.set(name))
    }

    /// Returns the `StatefulSets` of which `selector` selects more members than `other` does.
    pub(crate) fn selected_by_more(
        &self,
        selector: &Selector,
        other: &Selector,
    ) -> impl Iterator<Item = &StatefulSet> {
        let sets = self.sets.values().iter().map(|set| &**set);
        sets.filter(|set| set.members.count(selector).0 > set.members.count(other).0)
    }

    fn selected(&self, selector: &Selector) -> Vec<Selected> {
        let candidates = self
            .by_pod_labels
            .candidates(selector)
            .into_iter()
            .map(|set| {
                let (members, undecided) = set.members.count(selector);
                Selected {
                    set: Arc::clone(set),
                    members,
                    undecided,
                    is_by_role: false,
                }
            });
        candidates
            .filter(|selected| selected.members + selected.undecided > 0)
            .collect()
    }

    /// Returns the `StatefulSets` whose pods `selector` selects by a label that an operator sets while they run, such as `role: master`.
    /// The labels are those of `pods`. Without pods, a label that is called a role counts as one that a pod may get.
    fn selected_by_role(&self, selector: &Selector, pods: &ByLabel<Member>) -> Vec<Selected> {
        let mut found: Vec<Selected> = Vec::new();
        for pod in pods
            .candidates(selector)
            .into_iter()
            .filter(|pod| selector.matches(&pod.labels) == Answer::Yes)
        {
            let known = found
                .iter_mut()
                .find(|selected| selected.set.members.name == pod.set);
            match (known, self.sets.get(&pod.set)) {
                (Some(selected), _) => selected.members += 1,
                (None, Some(set)) => {
                    found.push(Selected {
                        set: Arc::clone(set),
                        members: 1,
                        undecided: 0,
                        is_by_role: true,
                    });
                }
                (None, None) => {}
            }
        }
        let Some(rest) = selector.without_roles().filter(|_| found.is_empty()) else {
            return found;
        };
        let has_role = |set: &StatefulSet| {
            selector
                .roles()
                .any(|role| set.members.labels.value(&role.key).is_some())
        };
        let mut selected = self.selected(&rest);
        selected.retain(|selected| selected.members > 0 && !has_role(&selected.set));
        for selected in &mut selected {
            (selected.members, selected.undecided, selected.is_by_role) =
                (0, selected.members, true);
        }
        selected
    }

    /// Returns the `StatefulSets` that `budget` was probably meant for, although it selects none of their pods. It has their name, or
    /// selects their own labels instead of the labels of their pods.
    fn missed(&self, budget: &Budget) -> Vec<Arc<StatefulSet>> {
        let (names, selector) = (names_of_workload(&budget.name), &budget.selector);
        let requires_label = selector.requires_label();
        let is_meant = |set: &&Arc<StatefulSet>| {
            let has_labels = || requires_label && selector.matches(&set.labels) == Answer::Yes;
            // Operators add this word to the name of their custom resource.
            let name = set.members.name.as_str();
            let short = name.strip_suffix("-server").unwrap_or(name);
            names.contains(&Some(name)) || names.contains(&Some(short)) || has_labels()
        };
        self.sets
            .values()
            .iter()
            .filter(is_meant)
            .cloned()
            .collect()
    }

    /// Returns the other pods that may count under a budget. Each kind that is looked up is a watch that stays open, so only the needed
    /// kinds are. A budget that selects no member matters unless a `StatefulSet` is judged (`needs_all`), or if it seems to be meant for one.
    fn other_pods(
        &self,
        review: &Review<'_>,
        selections: &[(Vec<Selected>, Arc<Budget>)],
        pods: &[Arc<Value>],
        needs_all: bool,
    ) -> Result<Vec<Arc<OtherPods>>, RuleError> {
        // For an ensemble of several `StatefulSets`, the advice is a number of pods.
        let needs_others = |(selected, budget): &(Vec<Selected>, Arc<Budget>)| {
            let is_sure = |selected: &Selected| selected.members > 0;
            (selected.is_empty() && (needs_all || !self.missed(budget).is_empty()))
                || selected.iter().any(|it| {
                    is_sure(it) && (budget.limit.depends_on_other_pods() || it.set.is_part)
                })
        };
        let mut others = Vec::new();
        if selections.iter().any(needs_others) {
            let labels = "spec.template.metadata.labels";
            for (listed, owner) in [
                (&DEPLOYMENTS, Owner::Scalable),
                (&DAEMON_SETS, Owner::Unscalable),
            ] {
                let read = |it: &Node<'_>| OtherPods::read(it, listed.kind, labels, owner).ok();
                others.extend(readable(&review.namespace.list(listed)?, read));
            }
        }
        let read = |pod: &Node<'_>| {
            let (kind, owner) = match controller(pod) {
                Ok(Some(Controller::Nobody)) => ("Pod", Owner::Nobody),
                Ok(Some(Controller::Node)) => (STATIC_POD, Owner::Unscalable),
                // A `StatefulSet` of the same name stands for the pods of an operator.
                _ => {
                    let is_new =
                        |it: &OtherPods| it.kind == JOB || self.sets.get(&it.name).is_none();
                    return OtherPods::without_scale(pod).filter(is_new);
                }
            };
            OtherPods::read(pod, kind, "metadata.labels", owner).ok()
        };
        others.extend(
            readable(pods, read)
                .into_iter()
                .filter(|pod| !self.adopts(&pod.name)),
        );
        Ok(others)
    }

    /// Returns whether a `StatefulSet` adopts the pod of this name, if the pod has no controller.
    fn adopts(&self, pod: &str) -> bool {
        let set = pod
            .rsplit_once('-')
            .and_then(|(name, _)| self.sets.get(name));
        set.is_some_and(|set| set.members.is_named(pod))
    }
}

/// Returns the workload that `budget` was probably meant for, although the budget selects none of its pods.
///
/// Such a workload has the budget's name, or the budget selects the labels of the workload instead of those of its pods.
fn missed_others(budget: &Budget, workloads: &[Arc<OtherPods>]) -> Option<Arc<OtherPods>> {
    let names = names_of_workload(&budget.name);
    let requires_label = budget.selector.requires_label();
    let is_meant = |pods: &&Arc<OtherPods>| {
        let has_labels =
            || requires_label && budget.selector.matches(&pods.own_labels) == Answer::Yes;
        pods.owner == Owner::Scalable && (names.contains(&Some(pods.name.as_str())) || has_labels())
    };
    workloads.iter().find(is_meant).cloned()
}

/// Returns the selector of a budget that cannot be read; everything if not even the selector can be.
fn selector_of_unreadable(budget: &Node<'_>) -> Option<Selector> {
    Budget::read(budget).err()?;
    let selector = budget
        .dig("spec.selector")
        .and_then(|selector| Selector::read(&selector));
    Some(selector.unwrap_or_else(|_| Selector::everything()))
}

/// Returns the names of workloads that a budget of this name was probably meant for.
pub(crate) fn names_of_workload(budget: &str) -> [Option<&str>; 3] {
    // A longer word comes before those that it ends with.
    const WORDS: [&str; 6] = [
        "pod-disruption-budget",
        "poddisruptionbudget",
        "disruption-budget",
        "disruptionbudget",
        "budget",
        "pdb",
    ];
    [
        Some(budget),
        WORDS
            .iter()
            .find_map(|word| budget.strip_suffix(word)?.strip_suffix('-')),
        WORDS
            .iter()
            .find_map(|word| budget.strip_prefix(word)?.strip_prefix('-')),
    ]
}

/// Returns what `read` makes of the objects, without those that it cannot read.
fn readable<T>(objects: &[Arc<Value>], read: impl Fn(&Node<'_>) -> Option<T>) -> Vec<Arc<T>> {
    objects
        .iter()
        .filter_map(|object| read(&Node::root(object)))
        .map(Arc::new)
        .collect()
}
