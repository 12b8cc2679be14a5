//! The pod with its containers, as the rules see it.

use std::cell::OnceCell;

use policy::{Finding, Findings, Review, RuleError};
use workload::container::containers;
use workload::{FieldError, Node, Path};

use crate::container::ProbedContainer;
use crate::probe::{Kind, Probe};
use crate::settings::{Probes, Want};

/// The seconds of `minReadySeconds` in which a member can join the others.
const ENOUGH: i32 = 10;

/// The pod with its containers.
pub struct View<'a> {
    pub(crate) settings: &'a Probes,
    pub(crate) review: &'a Review<'a>,
    pub(crate) pod: Node<'a>,
    pub(crate) containers: Vec<ProbedContainer<'a>>,
    /// The answer can need the start scripts, and only a missing probe asks for it.
    main: OnceCell<Result<Option<Path>, FieldError>>,
    /// Whether the members vote. The answer reads all containers, and rules ask it for each.
    votes: OnceCell<Result<bool, FieldError>>,
}

impl<'a> View<'a> {
    pub(crate) fn read(
        settings: &'a Probes,
        review: &'a Review<'a>,
        pod: Node<'a>,
    ) -> Result<Self, FieldError> {
        let launches = review.pod(pod, None);
        let containers = containers(&pod)?
            .into_iter()
            .map(|container| ProbedContainer::read(container, &launches, settings.pods));
        Ok(Self {
            settings,
            review,
            pod,
            containers: containers.collect::<Result<_, _>>()?,
            main: OnceCell::new(),
            votes: OnceCell::new(),
        })
    }

    /// Returns the place of the container that does the work of the pod.
    pub(crate) fn main(&self) -> Result<Option<Path>, FieldError> {
        self.main.get_or_init(|| main_of(&self.containers)).clone()
    }

    /// Adds the findings that `check` returns about each container that runs as long as the pod.
    pub(crate) fn check_containers<F: IntoIterator<Item = Finding>>(
        &self,
        findings: &mut Findings<'_>,
        check: impl Fn(&ProbedContainer<'a>) -> Result<F, FieldError>,
    ) -> Result<(), RuleError> {
        for container in &self.containers {
            if findings.read(container.runs_on())? == Some(true) {
                findings.add(check(container))?;
            }
        }
        Ok(())
    }

    /// Adds the findings that `check` returns about each probe that the settings allow.
    pub(crate) fn check_probes<F: IntoIterator<Item = Finding>>(
        &self,
        findings: &mut Findings<'_>,
        check: impl Fn(&ProbedContainer<'a>, &Probe<'a>) -> Result<F, FieldError>,
    ) -> Result<(), RuleError> {
        for kind in Kind::ALL {
            for container in &self.containers {
                let Some(probe) = self.probe(container, kind) else {
                    continue;
                };
                if findings.read(container.runs_on())? == Some(true) {
                    findings.add(check(container, probe))?;
                }
            }
        }
        Ok(())
    }

    /// Returns the probe of this kind, if the settings allow it.
    pub(crate) fn probe<'c>(
        &self,
        container: &'c ProbedContainer<'a>,
        kind: Kind,
    ) -> Option<&'c Probe<'a>> {
        container
            .probe(kind)
            .filter(|_| self.settings.want(kind, &container.container) != Want::Forbidden)
    }

    /// Returns whether other pods, Services or updates depend on this kind of probe of the container.
    ///
    /// The main container needs the probe if it votes, or if no other container has one: a pod is ready if all its containers are.
    /// Outside of `StatefulSets` a port may be one for metrics only, whatever its name. There, a pod with any probe is taken as it is.
    pub(crate) fn depends_on(
        &self,
        container: &ProbedContainer<'_>,
        kind: Kind,
    ) -> Result<bool, FieldError> {
        if self.main()? != Some(container.container.node.path()) {
            return Ok(false);
        }
        if container.votes() {
            return Ok(true);
        }
        for other in &self.containers {
            let has_probe = if self.is_set() {
                other.probe(kind).is_some()
            } else {
                !other.probes.is_empty()
            };
            if has_probe && other.is_working()? {
                return Ok(false);
            }
        }
        Ok(self.is_set() || container.receives_requests()?)
    }

    /// Returns whether the pods are those of a `StatefulSet`, which updates and evicts its members one after the other.
    pub(crate) fn is_set(&self) -> bool {
        self.review.kind() == "StatefulSet"
    }

    /// Returns whether the pods are those of a `StatefulSet` with more than one member.
    pub(crate) fn has_peers(&self) -> Result<bool, FieldError> {
        Ok(self.is_set()
            && self
                .review
                .object
                .int32_at("spec.replicas")?
                .is_some_and(|replicas| replicas > 1))
    }

    /// Returns whether the manifest says that there is only one pod.
    pub(crate) fn is_alone(&self) -> Result<bool, FieldError> {
        let replicas = self.review.object.int32_at("spec.replicas")?;
        Ok(if self.is_set() {
            !self.has_peers()?
        } else {
            replicas.is_some_and(|replicas| replicas < 2)
        })
    }

    /// Returns whether an update stops the next member as soon as the process of this one runs.
    ///
    /// The container has no readiness probe. Then Kubernetes takes it as ready once its startup probe has succeeded.
    pub(crate) fn updates_at_once(
        &self,
        container: &ProbedContainer<'_>,
    ) -> Result<bool, FieldError> {
        let spec = self.review.object.get("spec")?;
        let replicas = if self.is_set() {
            spec.int32_at("replicas")?.unwrap_or(1)
        } else {
            0
        };
        // Fewer members have no majority to lose.
        if replicas < 3 || !container.votes() || container.probe(Kind::Startup).is_some() {
            return Ok(false);
        }
        let strategy = spec.get("updateStrategy")?;
        let partition = strategy.int32_at("rollingUpdate.partition")?.unwrap_or(0);
        let first = spec.int32_at("ordinals.start")?.unwrap_or(0);
        let is_rolling = strategy.text_at("type")? != "OnDelete"
            && partition < first.saturating_add(replicas - 1);
        let waits = spec.int32_at("minReadySeconds")?.unwrap_or(0) >= ENOUGH;
        Ok(is_rolling && !waits && self.votes()?)
    }

    /// Returns whether the members vote, but each one starts only when those before it are ready.
    pub(crate) fn votes_in_order(&self) -> Result<bool, FieldError> {
        let set = &self.review.object;
        let is_ordered = set.text_at("spec.podManagementPolicy")? != "Parallel";
        Ok(self.has_peers()? && is_ordered && self.votes()?)
    }

    fn votes(&self) -> Result<bool, FieldError> {
        let read = || Ok(self.review.quorum(&self.review.object)?.votes());
        self.votes.get_or_init(read).clone()
    }
}

/// Returns whether the pod runs until it is deleted. One regular container that always restarts is enough, but a sidecar is not: it
/// ends with the others.
pub(crate) fn is_lasting(pod: &Node<'_>) -> Result<bool, FieldError> {
    if pod.text_at("restartPolicy")? == "Always" {
        return Ok(true);
    }
    for container in pod.items_at("containers")? {
        if container.text_at("restartPolicy")? == "Always" {
            return Ok(true);
        }
    }
    Ok(false)
}

/// Returns the first container that votes, else the first one that receives requests, else the first one.
fn main_of(containers: &[ProbedContainer<'_>]) -> Result<Option<Path>, FieldError> {
    for preference in 1..=3 {
        for container in containers {
            let is_preferred = match preference {
                1 => container.votes(),
                2 => container.receives_requests()?,
                _ => true,
            };
            if is_preferred && container.is_working()? {
                return Ok(Some(container.container.node.path()));
            }
        }
    }
    Ok(None)
}
