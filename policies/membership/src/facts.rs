//! States whether the members form one system, how many may be missing, and whether they come back.

use policy::cluster::STATEFUL_SETS;
use policy::{Disruption, Fact, Review, RuleError, Statement};
use serde_json::Value;
use workload::catalogue::{About, Doubt, Effect, Model, Sign, System};
use workload::container::{Role, containers};
use workload::launch::{Launch, Pod, Traces};

use crate::{cluster, doubts, setup, spare};

const BESIDE_ZONES: &[Disruption] = &[Disruption::NodeFails, Disruption::Drain, Disruption::Update];

/// A container that runs a system of the catalogue.
struct Server<'s, 'a> {
    review: &'s Review<'s>,
    system: &'static System,
    launch: &'s Launch<'a>,
    traces: Traces<'s, 'a>,
    members: i64,
}

pub(crate) fn state(review: &Review<'_>) -> Result<(), RuleError> {
    let pod = review.judged_pod()?;
    let launches = pod.servers()?;
    if launches.is_empty() {
        return unknown_system(review);
    }

    let members = review.all_members()?;
    for launch in &launches {
        let Some(system) = launch.system() else {
            continue;
        };
        let server = Server {
            review,
            system,
            launch,
            traces: Traces::new(launch, members),
            members,
        };
        server.doubts();
        for doubt in doubts::about(review, launch, &launches, &server.traces, members) {
            review.state(doubt);
        }
        server.comes_back(&pod);
        if members > 1 {
            server.faults();
            let mut systems = launches.iter().filter_map(Launch::system);
            server.tolerated(systems.any(|it| it.model == Model::Majority));
            // Helpers beside the server, such as a collector of metrics, need no other members.
            if launches.len() == 1
                || system.model == Model::Majority
                || !system.cluster_signs().is_empty()
            {
                server.one_cluster()?;
            }
        }
    }
    Ok(())
}

/// States what a StatefulSet shows whose image the catalogue does not know.
fn unknown_system(review: &Review<'_>) -> Result<(), RuleError> {
    if review.kind() != STATEFUL_SETS.kind {
        return Ok(());
    }
    let spec = review.pod_spec()?;
    let all = containers(&spec)?;
    let Some(container) = all.iter().find(|container| container.role == Role::Regular) else {
        return Ok(());
    };

    for (fact, question) in [
        (Fact::Rejoins, "a new pod joins again"),
        (Fact::Restarts, "it starts after a full stop"),
    ] {
        let reason = format!("Quorate does not know the image, nor whether {question}");
        let statement = Statement::unknown(fact, reason, "");
        review.state(statement.at(container.node.path().field("image")));
    }

    let members = review.all_members()?;
    if members > 1 {
        let pod = review.pod(spec, None);
        let launch = pod.launch_as(container, None)?;
        let evidence = cluster::evidence(review, &launch, &Traces::new(&launch, members))?;
        review.state(evidence.unwrap_or_else(|| cluster::no_evidence(None, container.node.path())));
    }
    Ok(())
}

impl Server<'_, '_> {
    fn one_cluster(&self) -> Result<(), RuleError> {
        let review = self.review;
        let owners = review.object.dig("metadata.ownerReferences")?;
        let is_operated = review.kind() == STATEFUL_SETS.kind && !owners.items()?.is_empty();

        let mut statement = match cluster::evidence(review, self.launch, &self.traces)? {
            Some(statement) => statement,
            None if is_operated => {
                Statement::shown(Fact::OneCluster, "an operator owns the members")
                    .assuming("the operator joins the members")
                    .at(owners.path())
            }
            // The first of several workloads may found the system, and the others name it.
            None if review.object.int32_at("spec.replicas")?.unwrap_or(1) == 1 => return Ok(()),
            None => cluster::no_evidence(Some(self.system), self.launch.container().node.path()),
        };
        let assumptions = self.system.assumptions().iter();
        statement
            .assumes
            .extend(assumptions.map(|text| (*text).to_owned()));
        review.state(statement);
        Ok(())
    }

    /// States the faults, also those that raise no finding for lack of proof.
    fn faults(&self) {
        for fault in self.system.faults() {
            if let Some(seen) = self.traces.find(&fault.signs) {
                let statement = if seen.is_certain {
                    Statement::at_risk(Fact::Rejoins, seen.so(fault.why), fault.fix)
                } else {
                    let reason = seen.so(&format!("it may be that {}", fault.why));
                    Statement::unknown(Fact::Rejoins, reason, fault.fix)
                };
                self.review.state(statement.at_place(&seen.place));
            }
        }
    }

    fn doubts(&self) {
        for doubt in self.system.doubts() {
            // Most are about the other members.
            if self.members == 1 && !matches!(doubt.about, About::Running | About::Data) {
                continue;
            }
            let statement = self.traces.find(&doubt.signs).map(|seen| {
                let effect = if seen.is_certain {
                    doubt.effect
                } else {
                    Effect::Unknown
                };
                lowered(doubt, effect, seen.so(doubt.why)).at_place(&seen.place)
            });
            let Some(statement) = statement.or_else(|| self.in_setup(doubt)) else {
                continue;
            };

            let is_copied = doubt.needs_full_restart && self.members > 1;
            let during: &[_] = if is_copied {
                &[Disruption::FullRestart]
            } else {
                &[]
            };
            self.review.state(statement.during(during));
        }
    }

    /// Returns a doubt whose sign is in the setup of the system.
    fn in_setup(&self, doubt: &Doubt) -> Option<Statement> {
        let globs = |signs: &[Sign]| {
            signs.iter().find_map(|sign| match sign {
                Sign::Setup(globs) => Some(*globs),
                _ => None,
            })
        };
        let excuses = globs(doubt.signs.unless).unwrap_or_default();
        let (line, object) = setup::line(self.review, globs(doubt.signs.when)?, excuses)?;

        let reason = format!("the setup has `{line}`, so {}", doubt.why);
        Some(lowered(doubt, Effect::Unknown, reason).in_object(Some(object)))
    }

    /// `has_voters` is whether a server of the pod votes, such as a Sentinel.
    fn tolerated(&self, has_voters: bool) {
        let needs_failover = self.system.reviewed().is_some_and(|it| it.needs_failover);
        for limit in spare::limits(self.launch, &self.traces, self.members, false) {
            let statement = match limit.spare {
                // Copies to spare do not show that a replica takes over.
                Some(1..) if needs_failover && !has_voters => continue,
                Some(spare) if spare > 0 || limit.is_certain => {
                    let during = if limit.knows_zones && spare > 0 {
                        BESIDE_ZONES
                    } else {
                        &[]
                    };
                    Statement::number(Fact::Tolerated, spare, limit.reason)
                        .improved_by(limit.fix)
                        .during(during)
                }
                Some(_) => {
                    let reason = format!(
                        "{}, unless a script or a hidden file changes that",
                        limit.reason
                    );
                    Statement::unknown(Fact::Tolerated, reason, limit.fix)
                }
                None => Statement::unknown(
                    Fact::Tolerated,
                    limit.reason,
                    "write them into the container or a ConfigMap",
                ),
            };
            self.review.state(match &limit.found {
                Some(found) => statement.at_place(&found.place),
                None => statement.at(self.launch.container().node.path()),
            });
        }
    }

    /// States that one new pod, and all of them, start again.
    fn comes_back(&self, pod: &Pod<'_>) {
        let container = self.launch.container();
        let state = |statement: Statement| self.review.state(statement.at(container.node.path()));
        let value = container.node.value().unwrap_or(&Value::Null);
        let restart = pod.manual_restart(value, self.system);

        let unread = self.traces.with_preparing().find_map(Launch::unread_script);
        let settle = "put the script into a ConfigMap of the input, as a shell script";
        state(if let Some(reason) = unread {
            Statement::unknown(
                Fact::Rejoins,
                format!("Quorate cannot follow the start of a pod: {reason}"),
                settle,
            )
            .during(&[Disruption::Always])
        } else if let Some(map) = self.launch.missing_config_map() {
            let reason =
                format!("the ConfigMap {map} can change how a pod starts, and is not in the input");
            Statement::unknown(Fact::Rejoins, reason, "add it to the input")
                .during(&[Disruption::Always])
        } else {
            let reason =
                "a new pod starts with the same settings, and no script takes it out of the system";
            let mut statement = Statement::shown(Fact::Rejoins, reason);
            statement.assumes.extend(
                restart
                    .and_then(|restart| restart.each_pod)
                    .map(str::to_owned),
            );
            statement
        });

        state(match restart {
            Some(restart) => Statement::at_risk(
                Fact::Restarts,
                format!("it keeps its data, but {}", restart.why),
                restart.fix,
            ),
            None => Statement::shown(
                Fact::Restarts,
                "the members start from their data without your help",
            ),
        });
    }
}

fn lowered(doubt: &Doubt, effect: Effect, reason: String) -> Statement {
    let fact = doubt.about.into();
    match effect {
        Effect::Unknown => Statement::unknown(fact, reason, doubt.fix),
        Effect::AtRisk => Statement::at_risk(fact, reason, doubt.fix),
        Effect::Refuted => Statement::refuted(fact, reason, doubt.fix),
    }
}
