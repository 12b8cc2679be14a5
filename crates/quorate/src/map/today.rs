//! Computes the rows of a running cluster again, with the members that are ready today and their places.

use std::collections::BTreeMap;
use std::sync::Arc;

use policy::{Disruption, Fact, Statement};

use crate::map::nodes::{Loss, NodeState};
use crate::map::row::{Shape, row};
use crate::map::state::State;
use crate::model::effect::{Effect, Outcome};
use crate::model::evidence::{Evidence, Source};
use crate::model::survival::{Fix, Survival};
use crate::model::system::System;

/// A member that has a node.
struct Placed<'a> {
    pod: &'a str,
    node: &'a str,
    zone: Option<&'a str>,
}

/// The members of a system.
#[derive(Default)]
struct Members<'a> {
    ready: Vec<Placed<'a>>,
    unready: Vec<&'a str>,
    /// Those without a node.
    pending: Vec<&'a str>,
}

/// Makes the rows about drains unknown, because the budgets could not be read.
pub(crate) fn forget_budgets(systems: &mut [System]) {
    for system in systems {
        let shape = Shape::of(system);
        let rows = system.disruptions.iter_mut();
        for drain in rows.filter(|row| row.disruption == Disruption::Drain) {
            let unknown = Statement::unknown(
                Fact::Evicted,
                "the PodDisruptionBudgets were not read",
                "allow Quorate to list poddisruptionbudgets",
            );
            let mut evidence = drain.evidence.clone();
            evidence.retain(|known| known.fact != Fact::Evicted);
            evidence.push(Evidence::new(unknown, None).into());
            *drain = row(shape, Disruption::Drain, evidence);
        }
    }
}

pub(crate) fn add(state: &State<'_>, nodes: &[NodeState], systems: &mut [System]) {
    // A system whose pods were not found has no entry.
    let mut all: BTreeMap<usize, Members<'_>> = BTreeMap::new();
    for (name, node) in &state.nodes {
        for pod in &node.pods {
            let Some(members) = pod.system.map(|system| all.entry(system).or_default()) else {
                continue;
            };
            if pod.is_ready {
                members.ready.push(Placed {
                    pod: pod.name,
                    node: name,
                    zone: node.zone,
                });
            } else {
                members.unready.push(pod.name);
            }
        }
    }
    for pod in &state.pending {
        if let Some(system) = pod.system {
            all.entry(system).or_default().pending.push(pod.name);
        }
    }

    let mut harmful: BTreeMap<&str, Vec<&str>> = BTreeMap::new();
    for node in nodes {
        for cost in node.costs.iter().filter(|cost| cost.what == Loss::Majority) {
            harmful.entry(&cost.system).or_default().push(&node.name);
        }
    }
    for (position, members) in all {
        let harmful = harmful.get(systems[position].name.as_str());
        add_to(
            &mut systems[position],
            &members,
            harmful.map_or(&[], Vec::as_slice),
        );
    }
}

/// `harmful` are the nodes whose drain costs the system its majority.
fn add_to(system: &mut System, members: &Members<'_>, harmful: &[&str]) {
    let Some(wanted) = system.members.filter(|_| system.votes.is_some()) else {
        return;
    };
    // Without votes, only the loss of all members is certain to stop it, and standbys may be unready on purpose.
    if system.votes != Some(true) && !members.ready.is_empty() && !members.unready.is_empty() {
        return;
    }

    let shape = Shape::of(system);
    // A full restart replaces all pods, whatever their state is.
    let rows = system.disruptions.iter_mut();
    for general in rows.filter(|row| row.disruption != Disruption::FullRestart) {
        let together = members
            .together(general.disruption, harmful)
            .filter(|_| wanted > 1);
        let observed = [Some(members.running(wanted)), together.clone()];
        let observed = observed.into_iter().flatten().map(|statement| Evidence {
            source: Source::Today,
            ..Evidence::new(statement, None)
        });
        let observed: Vec<_> = observed.map(Arc::new).collect();

        // An observation replaces the worst case of its fact. Doubts about new pods stay.
        let is_replaced = |known: &Evidence| match known.fact {
            Fact::Running => known.is_shown(),
            fact => observed.iter().any(|seen| seen.fact == fact),
        };
        let kept = general.evidence.iter().filter(|known| !is_replaced(known));
        let evidence = kept.chain(&observed).cloned().collect();

        let today = row(shape, general.disruption, evidence);
        *general = both(general.clone(), today, together);
        general.evidence.extend(observed);
    }
}

/// Returns the row that says first what is true today, and then what the objects allow. Its verdict is the general one, except that
/// it does not survive if it would fail today.
fn both(general: Survival, today: Survival, together: Option<Statement>) -> Survival {
    let in_general = match general.outcome {
        Outcome::Survives => String::new(),
        _ => format!("; in general, {}", general.reason),
    };
    let survives_both = general.outcome == Outcome::Survives && today.outcome == Outcome::Survives;

    if !today.is_today || survives_both || general.effect == Effect::LosesData {
        return match together.filter(|_| !survives_both) {
            Some(seen) => Survival {
                reason: format!("today {}{in_general}", seen.reason),
                ..general
            },
            None => general,
        };
    }

    // All rows have the same advice about members that are not ready.
    let repairs = today
        .evidence
        .iter()
        .filter(|seen| seen.source == Source::Today);
    let repairs = repairs
        .filter(|seen| !seen.advice.is_empty())
        .map(|seen| Fix::new(&format!("today {}", seen.reason), seen.advice.clone()));
    Survival {
        outcome: general.outcome.max(today.outcome.min(Outcome::Unknown)),
        reason: format!("today {}{in_general}", today.reason),
        settle: general.settle.or(today.settle),
        effect: today.effect,
        is_today: true,
        cause: None,
        fixes: repairs.chain(general.fixes).collect(),
        ..general
    }
}

impl Members<'_> {
    /// Returns how many of the `wanted` members are ready.
    fn running(&self, wanted: i64) -> Statement {
        let ready = number(self.ready.len());
        let reason = format!("{ready} of {wanted} members are ready");
        let statement = Statement::number(Fact::Running, ready, reason);
        if ready >= wanted {
            return statement;
        }

        let names = match &[&self.unready[..], &self.pending].concat()[..] {
            [] => "the missing member".to_owned(),
            names => names.join(", "),
        };
        statement.improved_by(format!(
            "repair {names} before any drain or update; kubectl describe pod shows the cause"
        ))
    }

    /// Returns how many ready members the disruption stops at once, if the pods show that.
    fn together(&self, disruption: Disruption, harmful: &[&str]) -> Option<Statement> {
        let (fact, domain, (place, pods)) = match disruption {
            Disruption::NodeFails => (
                Fact::PerNode,
                "node",
                fullest(&self.ready, |member| Some(member.node))?,
            ),
            Disruption::ZoneFails => (
                Fact::PerZone,
                "zone",
                fullest(&self.ready, |member| member.zone)?,
            ),
            Disruption::Drain if !harmful.is_empty() => {
                let reason = format!("the drain of {} costs the majority", harmful.join(" or "));
                return Some(Statement::refuted(Fact::Evicted, reason, ""));
            }
            _ => return None,
        };

        let reason = match pods[..] {
            [_] => format!("each member has a {domain} of its own"),
            _ => format!("{} share {place}", pods.join(" and ")),
        };
        Some(Statement::number(fact, number(pods.len()), reason))
    }
}

fn number(count: usize) -> i64 {
    i64::try_from(count).unwrap_or(i64::MAX)
}

/// Returns the place with the most members, and their names. `None` if the place of one is not known.
fn fullest<'a>(
    members: &[Placed<'a>],
    place: impl Fn(&Placed<'a>) -> Option<&'a str>,
) -> Option<(&'a str, Vec<&'a str>)> {
    let mut places: BTreeMap<&str, Vec<&str>> = BTreeMap::new();
    for member in members {
        places.entry(place(member)?).or_default().push(member.pod);
    }
    places.into_iter().rev().max_by_key(|(_, pods)| pods.len())
}
