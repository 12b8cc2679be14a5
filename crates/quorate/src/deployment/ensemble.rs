//! Reads which ensemble a StatefulSet, a Deployment or a pod belongs to, as all policies see it.

use std::collections::BTreeSet;

use policy::{Review, RuleError};
use serde_json::Value;
use workload::Node;
use workload::catalogue::ContainerFacts;
use workload::controller::Controller;

/// The ensemble of a StatefulSet or a pod, as its manifest describes it.
#[derive(Debug)]
pub(super) struct Ensemble {
    /// The identifier of its system in the catalogue.
    pub(super) system: Option<&'static str>,
    /// Whether the members vote, if there is evidence.
    pub(super) votes: Option<bool>,
    /// The number of all members; absent if it cannot be read.
    pub(super) members: Option<i64>,
    /// The name of the first StatefulSet of the ensemble.
    pub(super) first: String,
    /// The Services of all members, if these are in several namespaces.
    pub(super) services: BTreeSet<String>,
}

/// Returns the ensemble of a StatefulSet.
pub(super) fn of_set(review: &Review<'_>) -> Result<Ensemble, RuleError> {
    // No policy judges an object whose owner cannot be read.
    Controller::of(&review.object)?;

    let ensembles = review.ensembles()?;
    let quorum = review.quorum(&review.object)?;
    let name = review.object.text_at("metadata.name")?;
    let in_other_sets: i64 = ensembles
        .others(name)
        .map(|part| part.members.replicas)
        .sum();

    Ok(Ensemble {
        // An arbiter is a part of the system that it votes in.
        system: quorum
            .system
            .map(|system| system.part_of.unwrap_or(system.id)),
        votes: quorum.is_known().then(|| quorum.votes()),
        members: review
            .members()
            .ok()
            .map(|set| set.replicas + in_other_sets),
        first: ensembles.first(name).unwrap_or(name).to_owned(),
        services: services(review, quorum.system)?,
    })
}

/// Returns the ensemble of a Deployment that runs a database: a system of the catalogue with data that must survive, or with a claim.
pub(super) fn of_deployment(review: &Review<'_>) -> Result<Option<Ensemble>, RuleError> {
    // The Deployments of an operator are parts of its custom resource.
    if Controller::of(&review.object)? == Controller::Other {
        return Ok(None);
    }
    let quorum = review.quorum(&review.object)?;
    let Some(system) = quorum.system else {
        return Ok(None);
    };

    let pod = review.object.dig("spec.template.spec")?;
    let volumes = pod.items_at("volumes")?;
    let has_volume = |source| {
        volumes
            .iter()
            .any(|volume| volume.value_at(source).is_some())
    };
    let has_disk = has_volume("persistentVolumeClaim") || quorum.votes() && has_volume("hostPath");
    let storage = system.storage();
    let is_database = has_disk || storage.is_kept() && !storage.has_alike_clients;

    let containers = pod.items_at("containers")?;
    let mut containers = containers.iter().filter_map(Node::value);
    let is_served = containers.any(|container| {
        system.is_served_by(&ContainerFacts::read(container))
            || has_disk && starts_a_server(container)
    });

    let members = review.object.int32_at("spec.replicas")?.unwrap_or(1);
    let name = review.object.text_at("metadata.name")?;
    Ok((is_database && is_served && members > 0).then(|| Ensemble {
        system: Some(system.part_of.unwrap_or(system.id)),
        votes: Some(quorum.votes()),
        members: Some(members.into()),
        // A StatefulSet can have the same name.
        first: format!("{name} Deployment"),
        services: BTreeSet::new(),
    }))
}

/// Returns whether a container only gives options to its image, or begins with a word such as `server`.
fn starts_a_server(container: &Value) -> bool {
    let lists = ["command", "args"].map(|field| container[field].as_array());
    let words = lists
        .into_iter()
        .flatten()
        .flatten()
        .filter_map(Value::as_str);
    let mut first = words.take(2).enumerate();
    first.any(|(position, word)| word.ends_with("server") || position == 0 && word.starts_with('-'))
}

/// Returns the Services of the members that the StatefulSet lists, if it is one of them and others are in other namespaces.
fn services(
    review: &Review<'_>,
    system: Option<&'static workload::catalogue::System>,
) -> Result<BTreeSet<String>, RuleError> {
    let listed = system
        .map(|system| review.listed_services(system))
        .transpose()?
        .unwrap_or_default();
    let own = format!(
        "{}.{}",
        review.object.text_at("spec.serviceName")?,
        review.namespace.name()
    );
    let has_others = listed
        .keys()
        .any(|service| service.rsplit('.').next() != Some(review.namespace.name()));
    Ok(if has_others && listed.contains_key(&own) {
        listed.into_keys().collect()
    } else {
        BTreeSet::new()
    })
}

/// Returns the ensemble of a pod that votes and has no workload, such as a static one. All such pods of a namespace that run the system
/// belong to it.
pub(super) fn of_pod(review: &Review<'_>) -> Result<Option<Ensemble>, RuleError> {
    let is_single = matches!(
        Controller::of(&review.object)?,
        Controller::Node | Controller::Nobody
    );
    let quorum = if is_single {
        review.quorum_of_pod()
    } else {
        None
    };
    let system = quorum
        .filter(|quorum| quorum.is_known() && quorum.votes())
        .and_then(|quorum| quorum.system);
    let containers = review.object.dig("spec.containers")?;
    let mut containers = containers
        .value()
        .and_then(Value::as_array)
        .into_iter()
        .flatten()
        .map(ContainerFacts::read);
    let Some(system) =
        system.filter(|system| containers.any(|container| system.is_served_by(&container)))
    else {
        return Ok(None);
    };
    // The files of one node do not say whether there are others.
    let members = if review.is_static_pod()? {
        review.nodes_of_static_pod()?
    } else {
        1
    };
    let system = system.part_of.unwrap_or(system.id);
    Ok(Some(Ensemble {
        first: format!("pods of {system}"),
        system: Some(system),
        votes: Some(true),
        members: Some(members.into()),
        services: BTreeSet::new(),
    }))
}
