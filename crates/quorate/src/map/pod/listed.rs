//! The harmful settings and commands that the catalogue lists for a system, as `[[doubt]]` and `[[fault]]`.

use policy::cluster::STATEFUL_SETS;
use policy::{Fact, Statement};
use serde_json::Value;
use workload::catalogue::{Doubt, Effect, Sign};
use workload::launch::{Step, Traces};

use crate::map::catalogued;
use crate::map::pod::server::Server;
use crate::map::pod::setup;

pub(super) fn statements(server: &Server<'_, '_>) -> Vec<Statement> {
    let doubts = catalogued::doubts(server.system, server.members);
    let doubts =
        doubts.filter_map(|doubt| in_pod(server, doubt).or_else(|| in_setup(server, doubt)));
    doubts.chain(faults(server)).collect()
}

/// Returns the faults, also those that raise no finding for lack of proof.
fn faults(server: &Server<'_, '_>) -> Vec<Statement> {
    let faults = server.system.faults().iter().filter(|_| server.members > 1);
    let statements = faults.filter_map(|fault| {
        let seen = server.traces.find(&fault.signs)?;
        let statement = if seen.is_certain {
            Statement::at_risk(Fact::Rejoins, seen.so(fault.why), fault.fix)
        } else {
            let reason = seen.so(&format!("it may be that {}", fault.why));
            Statement::doubt(fault.code, Fact::Rejoins, reason, fault.fix)
        };
        Some(statement.at_place(&seen.place))
    });
    statements.collect()
}

fn in_pod(server: &Server<'_, '_>, doubt: &Doubt) -> Option<Statement> {
    let mut seen = server.traces.find(&doubt.signs)?;
    // The number can count members with other roles, which are in other StatefulSets.
    if matches!(doubt.signs.when, [Sign::AboveMembers(_)]) {
        let pods = pods_with_image(server).max(server.members);
        seen = Traces::new(server.launch, pods).find(&doubt.signs)?;
    }

    let effect = if seen.is_certain {
        doubt.effect
    } else {
        Effect::Unknown
    };
    let statement = catalogued::statement(doubt, effect, seen.so(doubt.why), server.members);
    Some(statement.about_setting(&seen.name).at_place(&seen.place))
}

/// Returns the number of pods in the StatefulSets of the namespace that have the image of the server.
fn pods_with_image(server: &Server<'_, '_>) -> i64 {
    let image = server.launch.container().image;
    let has_image = |set: &Value| {
        let containers = set["spec"]["template"]["spec"]["containers"].as_array();
        containers.is_some_and(|all| all.iter().any(|container| container["image"] == image))
    };
    let sets = server.review.namespace.list(&STATEFUL_SETS);
    let sets = sets.iter().flatten().filter(|set| has_image(set));
    sets.map(|set| set["spec"]["replicas"].as_i64().unwrap_or(1))
        .sum()
}

/// Returns a doubt whose sign is in a Job or a `ConfigMap` that sets up the system.
fn in_setup(server: &Server<'_, '_>, doubt: &Doubt) -> Option<Statement> {
    let excuses = doubt.signs.unless.iter().find_map(|sign| match sign {
        Sign::Setup(globs) => Some(*globs),
        _ => None,
    });
    let (words, object) = doubt.signs.when.iter().find_map(|sign| match sign {
        Sign::Setup(globs) => {
            let (line, object) = setup::line(server.review, globs, excuses.unwrap_or_default())?;
            Some((format!("the setup has `{line}`"), object))
        }
        Sign::Runs(patterns) | Sign::FoundsWithFewer(patterns) => {
            let fits = |step: &Step<'_>| {
                patterns.iter().any(|pattern| step.runs(pattern))
                    && (matches!(sign, Sign::Runs(_)) || lacks_pods(server, step))
            };
            let (command, job) = setup::command(server.review, fits)?;
            let name = job.name.as_deref().unwrap_or_default();
            Some((format!("the {} {name} runs `{command}`", job.kind), job))
        }
        _ => None,
    })?;

    let reason = format!("{words}, so {}", doubt.why);
    let statement = catalogued::statement(doubt, Effect::Unknown, reason, server.members);
    Some(statement.in_object(Some(object)))
}

/// Returns whether a command names fewer pods than the system has, and computes no further ones.
fn lacks_pods(server: &Server<'_, '_>, step: &Step<'_>) -> bool {
    let command = step.words.join(" ");
    !command.contains(['$', '+']) && server.pods_in(&command) < server.members
}
