//! Adds the places where the members run today to the map, which otherwise shows the worst ones.

use std::collections::BTreeMap;

use policy::Disruption;

use super::state::State;
use crate::survival::Outcome;
use crate::system::System;

/// A ready member.
#[derive(Clone)]
struct Placed<'a> {
    pod: &'a str,
    node: &'a str,
    zone: Option<&'a str>,
}

pub(super) fn add(state: &State<'_>, systems: &mut [System]) {
    // A system whose pods were not found has no list.
    let mut all: BTreeMap<usize, Vec<Placed<'_>>> = BTreeMap::new();
    for (name, node) in &state.nodes {
        for pod in &node.pods {
            let Some(system) = pod.system else { continue };
            all.entry(system).or_default().extend(pod.is_ready.then_some(Placed {
                pod: pod.name,
                node: name,
                zone: node.zone,
            }));
        }
    }
    for (position, ready) in all {
        add_to(&mut systems[position], &ready);
    }
}

fn add_to(system: &mut System, ready: &[Placed<'_>]) {
    let Some((members, needed)) = system.members.zip(system.needed()) else { return };
    let number = |length: usize| i64::try_from(length).unwrap_or(i64::MAX);
    let count = number(ready.len());
    let is_enough = |lost: usize| count - number(lost) >= needed;
    let result = |pods: &[&str]| if is_enough(pods.len()) { "the others are enough" } else { "the others are too few" };
    for row in &mut system.disruptions {
        let (today, is_safe) = match row.disruption {
            Disruption::FullRestart => continue,
            _ if count < members && !is_enough(1) => {
                (format!("{count} of {members} members are ready, and {needed} must run"), false)
            }
            Disruption::NodeFails => match fullest(ready, |it| Some(it.node)) {
                Some((node, pods)) if pods.len() > 1 => {
                    (format!("{} share {node}, and {}", pods.join(" and "), result(&pods)), is_enough(pods.len()))
                }
                _ if row.outcome == Outcome::Survives || members == 1 => continue,
                _ => ("each member has a node of its own".to_owned(), true),
            },
            Disruption::ZoneFails if members > 1 => {
                let Some((zone, pods)) = fullest(ready, |it| it.zone) else { continue };
                (
                    format!("the fullest zone, {zone}, has {} of {members} members, and {}", pods.len(), result(&pods)),
                    is_enough(pods.len()),
                )
            }
            _ => continue,
        };
        if row.findings.is_empty()
            && (!is_safe || (row.disruption, row.outcome) == (Disruption::ZoneFails, Outcome::Unknown))
        {
            (row.outcome, row.reason) = (Outcome::Unknown, format!("today {today}"));
        } else {
            row.reason = format!("{}; today {today}", row.reason);
        }
    }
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
