//! Custom resources and annotations by which a controller that Quorate does not know acts on the members.

use policy::Disruption;
use policy::fact::{Fact, Statement};
use serde_json::Map;
use workload::Node;
use workload::selector::Selector;

use crate::map::around::objects::{Around, Object, Workload};

/// The fields in which custom resources usually name a workload, and those in which they select pods.
const TARGETS: [&str; 4] = [
    "spec.targetRef.name",
    "spec.scaleTargetRef.name",
    "spec.workloadRef.name",
    "spec.target.name",
];
const SELECTORS: [&str; 5] = [
    "spec.selector.matchLabels",
    "spec.selector.labelSelectors",
    "spec.podSelector.matchLabels",
    "spec.labelSelector.matchLabels",
    "spec.workloadSelector.labels",
];

/// Parts of the names of kinds that only watch pods, fill Secrets or encrypt traffic, or that another subject judges.
const PASSIVE: [&str; 10] = [
    "Backup",
    "Monitor",
    "NetworkPolicy",
    "PeerAuthentication",
    "Scrape",
    "ScaledObject",
    "Secret",
    "Telemetry",
    "VerticalPodAutoscaler",
    "Flow",
];

/// Parts of the annotations by which a workload is scaled down or deleted at some time.
const TIMERS: [&str; 4] = [
    "downscaler/uptime",
    "downscaler/downtime",
    "janitor/ttl",
    "janitor/expires",
];

const INBOUND_POLICY: &str = "config.linkerd.io/default-inbound-policy";

pub(super) fn statements(around: &Around<'_>, workload: &Workload<'_>) -> Vec<Statement> {
    let acting = around.once("acting resources", workload.namespace, || {
        acting(around, workload.namespace)
    });
    let about_it = acting.iter().find(|it| is_about(&it.node, workload));
    let by_resource = about_it.map(|object| {
        let name = object.spoken();
        let reason = format!("Quorate does not read {name}, which is about the members");
        let settle = "check that it neither stops nor separates them";
        object.has(Statement::doubt(
            "unread-controller",
            Fact::Running,
            reason,
            settle,
        ))
    });
    let all = [by_resource, timer(workload), closed_by_mesh(workload)];
    all.into_iter().flatten().collect()
}

/// Returns the custom resources of a namespace that may act on pods.
fn acting<'a>(around: &Around<'a>, namespace: &str) -> Vec<Object<'a>> {
    // Without its definition, a custom resource that names no namespace counts as outside of all.
    let outside = (namespace == cluster::DEFAULT_NAMESPACE).then_some("");
    let namespaces = [namespace].into_iter().chain(outside);
    let positions = namespaces.filter_map(|name| around.applied.namespaces.get(name));
    let objects = positions
        .flatten()
        .map(|position| Object::at(around.applied, *position));
    let acting = objects.filter(|Object { node, identity, .. }| {
        let group = identity.api_version.split('/').next().unwrap_or_default();
        let is_custom = group.contains('.') && !group.ends_with(".k8s.io");
        let mut fields = TARGETS.iter().chain(&SELECTORS);
        is_custom
            && !PASSIVE.iter().any(|part| identity.kind.contains(part))
            && (is_for_all(node) || fields.any(|field| node.value_at(field).is_some()))
    });
    acting.collect()
}

fn is_about(object: &Node<'_>, workload: &Workload<'_>) -> bool {
    let selects = |field| {
        let selector = object.dig(field).and_then(|it| Selector::read_map(&it));
        let is_empty = selector
            .as_ref()
            .is_ok_and(|it| it.requirements().is_empty());
        !is_empty && workload.is_selected(selector)
    };
    let names_it = |field| object.text_at(field) == Ok(workload.object.name());
    is_for_all(object) || TARGETS.into_iter().any(names_it) || SELECTORS.into_iter().any(selects)
}

/// Returns whether it is a policy of Istio that limits the traffic of its whole namespace.
fn is_for_all(object: &Node<'_>) -> bool {
    let is_empty = |rule: &Node<'_>| rule.object().is_ok_and(|it| it.is_none_or(Map::is_empty));
    let rules = object.items_at("spec.rules").unwrap_or_default();
    let is_open = match object.text_at("spec.action") {
        Ok("" | "ALLOW") => rules.iter().any(is_empty),
        action => action == Ok("AUDIT"),
    };
    let targets = ["spec.selector", "spec.targetRef", "spec.targetRefs"];
    object.text_at("kind") == Ok("AuthorizationPolicy")
        && !is_open
        && targets.iter().all(|it| object.value_at(it).is_none())
}

fn timer(workload: &Workload<'_>) -> Option<Statement> {
    let annotations = workload.object.node.dig("metadata.annotations").ok()?;
    let mut keys = annotations.object().ok()??.keys();
    let key = keys.find(|key| TIMERS.contains(&key.as_str()))?;

    let reason = format!("the annotation {key} lets a controller stop all members");
    let settle = "remove the annotation";
    let statement = Statement::doubt("scheduled-stop", Fact::Running, reason, settle);
    Some(
        statement
            .during(&[Disruption::Always])
            .at(annotations.path().key(key)),
    )
}

/// Source: <https://linkerd.io/2/reference/authorization-policy/>.
fn closed_by_mesh(workload: &Workload<'_>) -> Option<Statement> {
    let annotations = workload
        .object
        .node
        .dig("spec.template.metadata.annotations");
    let policy = annotations.ok()?.entry(INBOUND_POLICY).ok()?;
    (policy.string().ok()?? == "deny").then(|| {
        let reason = "Linkerd denies all traffic to the members that no other object allows";
        let settle = "check that members and clients have access";
        Statement::doubt("mesh-denies", Fact::Running, reason, settle).at(policy.path())
    })
}
