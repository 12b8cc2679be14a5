//! Computes the result of one disruption from the evidence about a system, and from nothing else.

use std::cmp::Reverse;
use std::sync::Arc;

use policy::Disruption::{
    self, Always, Drain, FullRestart, NodeFails, PodReplaced, Update, ZoneFails,
};
use policy::Fact::{
    self, Data, Evicted, OneCluster, PerNode, PerZone, Readiness, Rejoins, Restarts, Running,
    Tolerated, Updated,
};
use policy::Statement;

use crate::model::effect::{Effect, Outcome};
use crate::model::evidence::{Evidence, Source, UNREAD_FIELD, counts_losses, worst};
use crate::model::survival::{Fix, Survival};
use crate::model::system::System;

/// The finding of a row that fails without the finding of a policy. The JSON report promises that such a row has one.
const REFUTED_FACT: &str = "quorate/refuted-fact";

/// The properties of a system that decide which facts a row needs.
#[derive(Debug, Clone, Copy)]
pub(super) struct Shape {
    pub(super) members: Option<i64>,
    pub(super) votes: bool,
    /// Whether replicas follow the only member that takes writes. They do not count as members.
    pub(super) has_primary: bool,
}

impl Shape {
    pub(super) fn of(system: &System) -> Self {
        Self {
            members: system.has_primary.then_some(1).or(system.members),
            has_primary: system.has_primary,
            votes: system.votes == Some(true),
        }
    }

    /// Returns the facts that must be shown for the system to survive a disruption. The last one says best why it does.
    pub(super) fn needs(self, disruption: Disruption) -> Vec<Fact> {
        let own: &[Fact] = match disruption {
            NodeFails => &[Tolerated, PerNode],
            ZoneFails => &[Tolerated, PerZone],
            PodReplaced => &[Tolerated, Rejoins, Data],
            Drain => &[Tolerated, Readiness, Rejoins, Data, Evicted],
            Update => &[Tolerated, Readiness, Rejoins, Data, Updated],
            FullRestart => &[Restarts, Rejoins, Data],
            Always => &[],
        };
        let is_about_one_pod = |fact: &Fact| matches!(fact, Running | Rejoins | Data | Restarts);
        // Members that do not vote come back each by itself, as a single member does.
        let is_alone = self.members == Some(1)
            || !self.votes && matches!(disruption, PodReplaced | FullRestart);

        let all = [Running, OneCluster].into_iter().chain(own.iter().copied());
        all.filter(|fact| !is_alone || is_about_one_pod(fact))
            .collect()
    }
}

/// Returns the result of a disruption: the worst that a piece of evidence, a missing fact, or the count of the members gives.
pub(super) fn row(
    shape: Shape,
    disruption: Disruption,
    mut evidence: Vec<Arc<Evidence>>,
) -> Survival {
    let needs = shape.needs(disruption);
    for fact in &needs {
        if !evidence.iter().any(|known| known.fact == *fact) {
            evidence.push(Arc::new(missing(*fact)));
        }
    }

    evidence.iter_mut().for_each(offer_to_settle);

    let shortage = shortage(shape, disruption, &evidence);
    evidence.retain(|known| !known.is_shown() || needs.contains(&known.fact));
    evidence.sort_by_key(|known| known.fact);

    let doubts = evidence.iter().filter(|known| !known.is_shown());
    let mut causes: Vec<&Evidence> = doubts.map(Arc::as_ref).chain(&shortage).collect();
    causes.sort_by_key(|it| Reverse((it.effect, rank(&it.source), gravity(it))));

    let deciding = causes.first().copied().or_else(|| {
        let fact = *needs.last()?;
        let number = worst(&evidence, fact).map(|(known, _)| known);
        number.or_else(|| Some(&**evidence.iter().find(|known| known.fact == fact)?))
    });
    let deciding = deciding.cloned().unwrap_or_else(|| missing(Running));
    let outcome = deciding.effect.outcome();

    let same_outcome = causes
        .iter()
        .filter(|cause| cause.effect.outcome() == outcome);
    let mut findings: Vec<String> = same_outcome
        .filter_map(|cause| cause.finding().map(str::to_owned))
        .collect();
    findings.dedup();
    if outcome == Outcome::Fails && findings.is_empty() {
        findings.push(REFUTED_FACT.to_owned());
    }

    Survival {
        disruption,
        outcome,
        findings,
        settle: (outcome == Outcome::Unknown)
            .then(|| deciding.advice.clone())
            .filter(|advice| !advice.is_empty()),
        effect: deciding.effect,
        fact: deciding.fact,
        place: deciding.place,
        is_today: deciding.source == Source::Today,
        fixes: fixes(&causes),
        cause: match deciding.source {
            Source::Finding { identity, .. } => Some(identity),
            _ => None,
        },
        reason: deciding.reason,
        evidence,
    }
}

/// Returns how much a source says: of causes with the same effect, the row names the highest.
fn rank(source: &Source) -> u8 {
    match source {
        Source::Manifests | Source::Owner => 0,
        Source::Finding { .. } => 1,
        Source::NotJudged => 2,
        Source::Today => 3,
    }
}

/// Returns how grave a doubt is: a harm is graver than a lack of evidence, and lost data is graver than an outage.
pub(crate) fn gravity(doubt: &Evidence) -> u8 {
    match doubt.fact {
        _ if doubt.effect != Effect::NotKnown || doubt.is_unverified() => 0,
        Data => 3,
        Running | OneCluster | Restarts => 2,
        _ => 1,
    }
}

/// Returns the harm if the disruption can leave fewer members than a write needs. A number that is not known counts as the best one.
fn shortage(shape: Shape, disruption: Disruption, evidence: &[Arc<Evidence>]) -> Option<Evidence> {
    let (placed, running) = worst(evidence, Running)?;
    let members = shape.members.unwrap_or(running);
    let limit = worst(evidence, Tolerated);
    let tolerated = limit.map_or(members - 1, |(_, tolerated)| tolerated.min(members - 1));
    let needed = members - tolerated;
    let spare = running.min(members) - needed;

    let harm = |effect, cause: &Evidence, more: String| Evidence {
        effect,
        reason: format!("{}{more}", cause.reason),
        ..cause.clone()
    };
    let too_few = |effect| match limit {
        Some((limit, _)) if running >= members => harm(effect, limit, String::new()),
        _ => harm(effect, placed, format!("; {needed} must run")),
    };

    match (disruption, spare) {
        (_, ..0) => return Some(too_few(Effect::Fails)),
        (FullRestart, _) => return None,
        _ if members == 1 => return Some(only_member(shape, disruption)),
        (PodReplaced, 0) => return Some(too_few(Effect::Pauses)),
        (_, 0) => return Some(too_few(Effect::Fails)),
        (Drain | Update, _) if running < members => {
            let more = "; drains and updates may wait for the others".to_owned();
            return Some(harm(Effect::AtRisk, placed, more));
        }
        _ => {}
    }

    let fact = shape
        .needs(disruption)
        .into_iter()
        .find(|fact| counts_losses(*fact))?;
    let (together, lost) = worst(evidence, fact).filter(|(_, lost)| *lost > spare)?;
    // Manifests only give the worst case.
    let effect = if together.source == Source::Today {
        Effect::Fails
    } else {
        Effect::AtRisk
    };
    let more = if lost < running {
        format!("; {needed} of {members} must run")
    } else {
        String::new()
    };
    Some(harm(effect, together, more))
}

fn only_member(shape: Shape, disruption: Disruption) -> Evidence {
    let (effect, reason, fix) = if disruption == PodReplaced && shape.has_primary {
        (
            Effect::ComesBack,
            "its primary comes back with its data",
            "",
        )
    } else if disruption == PodReplaced {
        (
            Effect::ComesBack,
            "its only member comes back with its data",
            "",
        )
    } else if shape.has_primary {
        let fix = "accept the pauses, or add a failover that promotes a replica";
        (Effect::Pauses, "only its primary takes writes", fix)
    } else {
        let fix = "accept the pauses, or set up replication with members that can take over";
        (Effect::Pauses, "it has only one member", fix)
    };
    Evidence {
        effect,
        ..Evidence::new(Statement::at_risk(Tolerated, reason, fix), None)
    }
}

/// Returns the doubt about a fact that nothing states.
pub(super) fn missing(fact: Fact) -> Evidence {
    let question = match fact {
        Running => "how many members run",
        OneCluster => "that the members form one cluster",
        Tolerated => "that the other members take over if one is missing",
        PerNode => "how many members can run on one node",
        PerZone => "how many members can be in one zone",
        Evicted => "how many members drains can evict at once",
        Updated => "how many members an update stops at once",
        Readiness => "that a ready pod has joined the others again",
        Data => "that all data outlives the pod",
        Rejoins => "that a new pod starts and joins again",
        Restarts => "that the system starts after all members have stopped",
    };
    let reason = format!("the manifests do not show {question}");
    Evidence::new(Statement::unknown(fact, reason, ""), None)
}

/// Adds to the advice about a doubt that the owner can settle it.
fn offer_to_settle(doubt: &mut Arc<Evidence>) {
    if doubt.effect != Effect::NotKnown || doubt.source == Source::NotJudged {
        return;
    }

    let code = doubt.code.unwrap_or(doubt.fact.unverified());
    let offer = match &doubt.setting {
        _ if doubt.is_unverified() && doubt.fact.is_number() => {
            format!("declare the fact {} in quorate.yaml", doubt.fact.name())
        }
        Some(field) if code == UNREAD_FIELD => {
            format!(
                "accept it under facts in quorate.yaml, with doubt: {code} and setting: {field}"
            )
        }
        _ => format!("accept it under facts in quorate.yaml, with doubt: {code}"),
    };
    Arc::make_mut(doubt).advice = match &*doubt.advice {
        "" => format!("find it out, and {offer}"),
        advice => format!("{advice}; or {offer}"),
    };
}

/// Returns the changes that remove the causes, which are sorted from the worst.
fn fixes(causes: &[&Evidence]) -> Vec<Fix> {
    let has_finding = |cause: &Evidence| {
        causes.iter().any(|other| {
            other.finding().is_some() && other.fact == cause.fact && other.effect >= cause.effect
        })
    };

    let mut fixes = Vec::new();
    for (position, cause) in causes.iter().enumerate() {
        // A system that Quorate does not know would have a doubt for each fact.
        let is_minor_doubt = cause.is_unverified() && cause.place.is_none() && position > 0;
        let fix = Fix::new(&cause.reason, cause.advice.clone());
        match &cause.source {
            Source::Finding { name, why, .. } => fixes.push(Fix {
                finding: Some(name.clone()),
                why: why.clone(),
                ..fix
            }),
            _ if is_minor_doubt || fix.advice.is_empty() || has_finding(cause) => {}
            _ => fixes.push(fix),
        }
    }
    fixes
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::model::survival::DISRUPTIONS;

    const SHAPE: Shape = Shape {
        members: Some(5),
        votes: true,
        has_primary: false,
    };

    /// Returns all facts that a row needs for five members, of which two may be missing.
    fn sound(disruption: Disruption) -> Vec<Arc<Evidence>> {
        let statement = |fact| match fact {
            Running => Statement::number(fact, 5, "five run"),
            Tolerated => Statement::number(fact, 2, "two may fail"),
            _ if counts_losses(fact) => Statement::number(fact, 1, "one at once"),
            _ => Statement::shown(fact, "it is so"),
        };
        let facts = SHAPE.needs(disruption).into_iter();
        facts
            .map(|fact| Evidence::new(statement(fact), None).into())
            .collect()
    }

    fn with(disruption: Disruption, more: &[Statement]) -> Effect {
        let mut evidence = sound(disruption);
        evidence.extend(
            more.iter()
                .map(|more| Evidence::new(more.clone(), None).into()),
        );
        row(SHAPE, disruption, evidence).effect
    }

    #[test]
    fn a_row_survives_only_with_all_its_facts() {
        for disruption in DISRUPTIONS {
            let all = sound(disruption);
            for taken in 0..1_u32 << all.len() {
                let kept = all
                    .iter()
                    .enumerate()
                    .filter(|(bit, _)| taken >> bit & 1 == 0);
                let kept = kept.map(|(_, known)| known.clone()).collect();
                let row = row(SHAPE, disruption, kept);

                let expected = if taken == 0 {
                    Effect::Survives
                } else {
                    Effect::NotKnown
                };
                assert_eq!(row.effect, expected, "{row:#?}");
                assert_eq!(row.settle.is_some(), taken != 0);
            }
        }
    }

    #[test]
    fn refuted_beats_unknown_which_beats_shown() {
        let unknown = Statement::unknown(Data, "a script deletes files", "");
        let refuted = Statement::refuted(Data, "it is in memory", "");

        assert_eq!(
            with(Update, std::slice::from_ref(&unknown)),
            Effect::NotKnown
        );
        assert_eq!(with(Update, &[unknown, refuted]), Effect::LosesData);
    }

    #[test]
    fn the_worst_numbers_count_from_the_running_members() {
        let number = |fact, number| Statement::number(fact, number, "");
        for (disruption, more, expected) in [
            (NodeFails, vec![number(PerNode, 2)], Effect::Survives),
            (NodeFails, vec![number(PerNode, 3)], Effect::AtRisk),
            (NodeFails, vec![number(Running, 4)], Effect::Survives),
            (
                NodeFails,
                vec![number(Running, 4), number(PerNode, 2)],
                Effect::AtRisk,
            ),
            (NodeFails, vec![number(Running, 3)], Effect::Fails),
            (NodeFails, vec![number(Tolerated, 0)], Effect::Fails),
            (
                NodeFails,
                vec![number(Tolerated, 4), number(PerNode, 3)],
                Effect::AtRisk,
            ),
            (Drain, vec![number(Running, 4)], Effect::AtRisk),
            (PodReplaced, vec![number(Tolerated, 0)], Effect::Pauses),
            (
                FullRestart,
                vec![number(Tolerated, 2), number(Running, 3)],
                Effect::Survives,
            ),
            (
                FullRestart,
                vec![number(Tolerated, 2), number(Running, 2)],
                Effect::Fails,
            ),
        ] {
            assert_eq!(with(disruption, &more), expected, "{disruption:?} {more:?}");
        }
    }
}
