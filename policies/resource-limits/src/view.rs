//! The resources of a pod and its containers, as the rules see them.

use policy::{Finding, Findings, Review, RuleError, Words};
use workload::container::{Container, Role};
use workload::quantity::Quantity;
use workload::{FieldError, Node};

use crate::amounts::{Amount, Amounts, List, Remedy};
use crate::bounds::Resource;
use crate::{LimitRange, Qos, ResourceLimits};

/// The resources of a pod and its containers.
pub struct View<'a> {
    pub(crate) settings: &'a ResourceLimits,
    pub(crate) review: &'a Review<'a>,
    /// The spec of the pod.
    pub(crate) spec: Node<'a>,
    /// The `resources` of the pod as a whole.
    pub(crate) pod: Node<'a>,
    /// Each resource of each container, or the amount that cannot be read.
    pub(crate) containers: Vec<Result<Amounts<'a>, FieldError>>,
}

/// The first fault of a container's request and limit. Others would be about an amount that has to change anyway.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum State {
    RequestAboveLimit,
    NoLimit {
        lacks_request: bool,
    },
    NoRequest,
    /// It has all amounts that it needs.
    Complete,
}

impl<'a> View<'a> {
    /// Adds what `check` finds about each resource of each container.
    pub(crate) fn each(
        &self,
        findings: &mut Findings<'_>,
        mut check: impl FnMut(&Amounts<'a>) -> Result<Option<Finding>, FieldError>,
    ) -> Result<(), RuleError> {
        let mut found = |amounts: &Result<Amounts<'a>, FieldError>| {
            check(amounts.as_ref().map_err(Clone::clone)?)
        };
        self.containers
            .iter()
            .try_for_each(|amounts| findings.add(found(amounts)))
    }

    /// Adds what `check` finds about each container with a memory limit: its own, or a lower one of the pod as a whole.
    pub(crate) fn each_memory_limit(
        &self,
        findings: &mut Findings<'_>,
        check: impl Fn(&Container<'a>, &Quantity) -> Result<Option<Finding>, FieldError>,
    ) -> Result<(), RuleError> {
        let pod = self.pod(Resource::Memory).ok();
        let pod_limit = pod.as_ref().and_then(|pod| pod.positive(List::Limits));
        self.each(findings, |amounts| {
            let limits = amounts.positive(List::Limits).into_iter().chain(pod_limit);
            match (amounts.resource, &amounts.container, limits.min()) {
                (Resource::Memory, Some(container), Some(limit)) => check(container, limit),
                _ => Ok(None),
            }
        })
    }

    /// Returns the amounts of the pod as a whole.
    pub(crate) fn pod(&self, resource: Resource) -> Result<Amounts<'a>, FieldError> {
        Amounts::read(&self.pod, None, resource)
    }

    /// Returns the amount of the pod as a whole, if the container has none of its own in `list`.
    pub(crate) fn inherited(
        &self,
        amounts: &Amounts<'_>,
        list: List,
    ) -> Result<Option<Quantity>, FieldError> {
        if amounts.positive(list).is_some() {
            return Ok(None);
        }
        Ok(self.pod(amounts.resource)?.positive(list).cloned())
    }

    /// Returns whether the pod as a whole has neither cpu nor memory.
    pub(crate) fn is_pod_empty(&self) -> bool {
        let is_empty = |resource| self.pod(resource).is_ok_and(|amounts| amounts.is_empty());
        self.pod.is_absent() || Resource::OF_PODS.into_iter().all(is_empty)
    }

    /// Returns whether a container needs a limit that equals its request, so that the pod is Guaranteed. If the pod as a whole has
    /// resources, those decide (`ComputePodQOS` in `pkg/apis/core/v1/helper/qos/qos.go`).
    pub(crate) fn needs_equal_amounts(&self, resource: Resource) -> bool {
        self.settings.qos == Qos::Guaranteed
            && Resource::OF_PODS.contains(&resource)
            && self.pod.is_absent()
    }

    /// Returns the first fault of a container's amounts.
    pub(crate) fn state(&self, amounts: &Amounts<'_>) -> Result<State, FieldError> {
        if amounts.is_request_above_limit() {
            return Ok(State::RequestAboveLimit);
        }
        let (resource, bounds) = (amounts.resource, self.settings.bounds(amounts.resource));
        let needs_guaranteed = self.needs_equal_amounts(resource);
        // The QoS class counts init containers, too.
        let role = amounts
            .container
            .as_ref()
            .filter(|_| !needs_guaranteed)
            .map_or(Role::Regular, |it| it.role);
        let is_completed_later =
            self.settings.limit_range == LimitRange::Assumed && self.review.kind() != "Pod";
        let lacks = |list, is_needed: bool| {
            let is_completed = is_completed_later && amounts.get(list).is_none();
            let lacks_own = is_needed && !is_completed && amounts.positive(list).is_none();
            Ok(lacks_own && self.pod(resource)?.positive(list).is_none())
        };
        let lacks_request = lacks(List::Requests, bounds.needs_request(resource, role))?;
        let lacks_limit = lacks(
            List::Limits,
            bounds.needs_limit(resource, role) || needs_guaranteed,
        )?;
        Ok(match (lacks_limit, lacks_request) {
            (true, _) => State::NoLimit { lacks_request },
            (false, true) => State::NoRequest,
            (false, false) => State::Complete,
        })
    }

    /// Returns the finding that the amount in `list` is missing. Its fix is to add the defaults of the settings.
    pub(crate) fn missing<W: Words>(
        &self,
        amounts: &Amounts<'_>,
        list: List,
        lacks_request: bool,
        words: impl FnOnce(Amount) -> W,
    ) -> Finding {
        let (bounds, lacks_limit) = (self.settings.bounds(amounts.resource), list == List::Limits);
        // A 0 that somebody has written stays.
        let limit = bounds
            .default
            .clone()
            .filter(|_| lacks_limit && amounts.limit.is_none());
        let adds_request =
            lacks_request && amounts.request.is_none() && (limit.is_some() || !lacks_limit);
        let request = bounds.default_request.clone().filter(|_| adds_request);
        let mut finding = amounts
            .finding(list, Remedy { limit, request }, words)
            .practice();
        finding.is_automatic = true;

        if self.review.shared.mutate && amounts.get(list).is_none() && finding.edits.is_empty() {
            let setting = if lacks_limit {
                "default"
            } else {
                "defaultRequest"
            };
            finding.advice = format!(
                "{}; the policy cannot do it for you, because its setting {}.{setting} is not set",
                finding.advice,
                amounts.resource.key()
            );
        }
        finding.measure(if lacks_limit && lacks_request { 3 } else { 2 })
    }
}
