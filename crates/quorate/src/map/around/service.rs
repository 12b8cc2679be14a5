//! Services by which members or clients do not reach the pods of a system.

use foldhash::HashMap;
use policy::Disruption;
use policy::fact::{Fact, Statement};
use serde_json::Value;
use workload::member::{POD_INDEX, POD_NAME, is_from_template};
use workload::selector::{Answer, Labels, Selector};
use workload::{FieldError, Node};

use crate::map::around::objects::{Around, Object, Workload};

/// The fault of a Service, and the change that removes it.
type Doubt = (&'static str, &'static str);

pub(super) fn statements(around: &Around<'_>, workload: &Workload<'_>) -> Vec<Statement> {
    // The model of an operator lacks labels and ports.
    if workload.created.is_some() {
        return Vec::new();
    }
    let services = related(around, workload);

    let of_service = |service: &Object<'_>| {
        // A Service that cannot be read is not known to be meant for this system.
        let (fault, settle) = doubt(around, workload, service, &services).ok()??;
        let reason = format!("{} {fault}", service.spoken());
        let statement = Statement::doubt("wrong-service", Fact::OneCluster, reason, settle)
            .during(&[Disruption::Always]);
        Some(service.has(statement.at(service.node.path().field("spec"))))
    };
    services.iter().filter_map(of_service).collect()
}

/// Returns the Services whose name or selector may fit the workload.
fn related<'a>(around: &Around<'a>, workload: &Workload<'_>) -> Vec<Object<'a>> {
    let own = workload.object.name();
    let governing = workload.object.node.text_at("spec.serviceName").ok();
    let names = beginnings(own).chain(governing);
    let labels = workload.labels.iter();

    let wanted = names
        .map(|name| format!("name {name}"))
        .chain(labels.map(|(key, value)| format!("label {key}={value}")))
        .chain([format!("beginning {own}"), "any pod".to_owned()]);
    around.list_by_keys(("v1", "Service"), workload.namespace, keys, wanted)
}

/// Returns the keys by which [`related`] finds each Service: its name, and the rarest label that it selects.
fn keys(services: &[Object<'_>]) -> Vec<Vec<String>> {
    let selector = |service| Node::string_map_at(service, "spec.selector").unwrap_or_default();
    let selectors: Vec<_> = services.iter().map(|it| selector(&it.node)).collect();
    let mut uses: HashMap<_, usize> = HashMap::default();
    for label in selectors.iter().flatten() {
        *uses.entry(label).or_default() += 1;
    }

    let keys = |(service, selector): (&Object<'_>, &Vec<(&str, &str)>)| {
        let shared = selector.iter().filter(|(key, _)| is_from_template(key));
        let label = match shared.min_by_key(|label| uses[label]) {
            Some((key, value)) => format!("label {key}={value}"),
            None => "any pod".to_owned(),
        };
        let beginnings = beginnings(service.name()).map(|name| format!("beginning {name}"));
        beginnings
            .chain([format!("name {}", service.name()), label])
            .collect()
    };
    services.iter().zip(&selectors).map(keys).collect()
}

/// Returns a name, and its parts before each dash: `zk` and `zk-headless`.
fn beginnings(name: &str) -> impl Iterator<Item = &str> {
    name.match_indices('-')
        .map(|(end, _)| &name[..end])
        .chain([name])
}

fn doubt(
    around: &Around<'_>,
    workload: &Workload<'_>,
    service: &Object<'_>,
    all: &[Object<'_>],
) -> Result<Option<Doubt>, FieldError> {
    let own = workload.object.node.text_at("spec.serviceName")?;
    let spec = service.node.get("spec")?;
    let selector = Selector::read_map(&spec.get("selector")?)?;
    let selects = selector.matches(&workload.labels);
    let is_headless = spec.text_at("clusterIP")? == "None";
    let has_peers = around.members() > 1 && !own.is_empty();

    if service.name() == own && has_peers && selects != Answer::Yes {
        return Ok(Some((
            "does not select all members, so they do not find each other by name",
            "give it the selector of the members",
        )));
    }
    if service.name() != own && is_lost(around, workload, service)? {
        return Ok(Some((
            "selects no pod, so its clients reach no member",
            "give it the selector of the members, or delete it if nothing uses it",
        )));
    }
    let single = all.iter().filter(|other| selects_one(other, workload));
    // Without votes, one pod is the primary for good.
    if around.system.votes == Some(true)
        && selects_one(service, workload)
        && i64::try_from(single.count()).is_ok_and(|it| it < workload.replicas)
    {
        return Ok(Some((
            "selects a single pod, so its clients depend on that one",
            "select all members, or add such a Service for each",
        )));
    }
    if selects != Answer::Yes {
        return Ok(None);
    }

    Ok(if is_headless {
        let is_meant = has_peers && all.iter().all(|other| other.name() != own);
        is_meant.then_some((
            "selects the members, but spec.serviceName names another one, so the pods have no names",
            "use the same name in both",
        ))
    } else {
        (spec.text_at("internalTrafficPolicy")? == "Local").then_some((
            "leads each client only to the member on its own node",
            "remove internalTrafficPolicy",
        ))
    })
}

/// Returns whether a Service selects one pod of the workload by its name or its ordinal.
fn selects_one(service: &Object<'_>, workload: &Workload<'_>) -> bool {
    let Ok(labels) = service.node.dig("spec.selector") else {
        return false;
    };
    let value = |key| labels.entry(key).ok()?.string().ok()?;
    let is_own = match value(POD_NAME) {
        Some(pod) => pod
            .rsplit_once('-')
            .is_some_and(|(set, _)| set == workload.object.name()),
        None => value(POD_INDEX).is_some(),
    };
    is_own && Selector::read_map(&labels).is_ok_and(|it| it.matches(&workload.labels) != Answer::No)
}

/// Returns whether the Service has the name and a port of the workload, and selects no pod of the namespace.
fn is_lost(
    around: &Around<'_>,
    workload: &Workload<'_>,
    service: &Object<'_>,
) -> Result<bool, FieldError> {
    let (name, own) = (service.name(), workload.object.name());
    let extends = |long: &str, short| {
        let rest = long.strip_prefix(short);
        rest.is_some_and(|rest: &str| rest.is_empty() || rest.starts_with('-'))
    };
    if !extends(name, own) && !extends(own, name) {
        return Ok(false);
    }

    let spec = service.node.get("spec")?;
    let selector = Selector::read_map(&spec.get("selector")?)?;
    let has_port = spec
        .items_at("ports")?
        .iter()
        .any(|it| is_served(it, workload));
    if selector.is_nothing() || !has_port || may_select(&selector, workload) {
        return Ok(false);
    }
    let others = around.all_workloads(workload.namespace);
    let daemons = around.list("apps/v1", "DaemonSet", workload.namespace);
    let is_for_daemon = daemons.iter().any(|set| {
        let labels = set.node.string_map_at("spec.template.metadata.labels");
        selector.matches(&Labels::new(&labels.unwrap_or_default())) != Answer::No
    });
    Ok(!is_for_daemon && !others.iter().any(|other| may_select(&selector, other)))
}

/// Returns whether a container declares the port that a port of a Service leads to.
fn is_served(port: &Node<'_>, workload: &Workload<'_>) -> bool {
    let target = port.value_at("targetPort").or(port.value_at("port"));
    workload.ports.iter().any(|declared| match target {
        Some(Value::String(name)) => declared.name == Some(name),
        Some(number) => declared.container_port.map(i64::from) == number.as_i64(),
        None => false,
    })
}

/// Returns whether the selector may match a running pod.
///
/// Pods can get more labels while they run, such as that of the leader. This takes an operator or an account of their own.
fn may_select(selector: &Selector, workload: &Workload<'_>) -> bool {
    let owners = workload.object.node.value_at("metadata.ownerReferences");
    let gets_labels = workload.has_account() || workload.created.is_some() || owners.is_some();

    let mut labels = workload.labels.clone();
    for requirement in selector.requirements() {
        if gets_labels && labels.value(&requirement.key).is_none() {
            labels.set_perhaps(&requirement.key);
        }
    }
    selector.matches(&labels) != Answer::No
}
