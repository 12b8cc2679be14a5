//! The words for a system and for a disruption, which all reports share.

use policy::Disruption;
use workload::catalogue::SYSTEMS;

use crate::model::system::System;
use crate::output::report::text::safe;

/// The heading of a system.
pub(super) struct Title {
    /// What it is: `ZooKeeper`.
    pub(super) kind: String,
    /// Its name, with its environment.
    pub(super) name: String,
    /// How many members it has, and how many must run.
    pub(super) members: String,
}

impl Title {
    /// Returns the kind and the name.
    pub(super) fn short(&self) -> String {
        format!("{} {}", self.kind, self.name)
    }

    /// Returns all parts on one line.
    pub(super) fn line(&self) -> String {
        format!("{}   {}   {}", self.kind, self.name, self.members)
    }
}

pub(super) fn title(system: &System) -> Title {
    let known = SYSTEMS.iter().find(|known| Some(known.id) == system.system);
    // The catalogue lacks some systems whose operator has a model.
    let operator = || {
        let object = &system.objects.first()?.object;
        let (group, _) = object.api_version.split_once('/')?;
        Some(operators::model(group, &object.kind)?.operator.name)
    };
    let kind = known.map(|known| known.name).or_else(operator);
    let kind = kind.unwrap_or("not recognised").to_owned();
    let environment = system
        .environment
        .as_ref()
        .map(|name| format!(" in {name}"))
        .unwrap_or_default();
    let sets = system
        .objects
        .iter()
        .filter(|part| part.object.kind == "StatefulSet")
        .count();
    let sets = if sets > 1 {
        format!(" in {sets} StatefulSets")
    } else {
        String::new()
    };
    let members = match (system.members, system.needed()) {
        (Some(1), _) => "1 member".to_owned(),
        (Some(members), Some(needed)) if known.is_none_or(|known| known.group.is_none()) => {
            format!("{members} members{sets}, {needed} must run")
        }
        (Some(members), _) => format!("{members} members{sets}"),
        (None, _) => "number of members not known".to_owned(),
    };
    Title {
        kind,
        name: format!("{}{environment}", safe(&system.name)),
        members,
    }
}

/// Returns the name of a system with what it is: `ZooKeeper StatefulSet data/zk`, or `Cluster shop/db (PostgreSQL)`.
pub(super) fn named(system: &System) -> String {
    let (kind, name) = (title(system).kind, safe(&system.name));
    // Only the groups of custom resources have a dot.
    let first = system.objects.first().map(|part| &part.object);
    let resource = first.filter(|object| object.api_version.contains('.'));

    let is_evident = resource.is_some_and(|object| object.kind.eq_ignore_ascii_case(&kind));
    if is_evident || system.system.is_none() {
        safe(&system.name)
    } else if resource.is_some() {
        format!("{name} ({kind})")
    } else {
        format!("{kind} {name}")
    }
}

/// Returns an event in words.
pub(super) fn event(disruption: Disruption) -> &'static str {
    match disruption {
        Disruption::NodeFails => "a node fails",
        Disruption::ZoneFails => "a zone fails",
        Disruption::PodReplaced => "a pod is replaced",
        Disruption::Drain => "nodes are drained",
        Disruption::Update => "an update runs",
        Disruption::FullRestart => "everything restarts",
        Disruption::Always => "always",
    }
}
