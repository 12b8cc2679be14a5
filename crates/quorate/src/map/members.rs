//! The statements that follow from the members of a system alone: their number, their votes, and the kind of their workload.

use policy::cluster::PODS;
use policy::quorum::majority;
use policy::{Fact, Statement};
use workload::controller::Controller;
use workload::{Node, Path, catalogue};

use crate::deployment::applied::Applied;
use crate::model::system::System;

/// Returns the statements about a system. Their places are in its first workload.
pub(super) fn statements(system: &System, applied: &Applied) -> Vec<Statement> {
    let mut statements = Vec::new();
    let Some(members) = system.members else {
        return statements;
    };
    if members <= 0 {
        let fix = "check it with the number of members that it runs with";
        return vec![Statement::unknown(
            Fact::Running,
            "it is scaled to 0 members",
            fix,
        )];
    }

    let replicas = Path::fields("spec.replicas");
    let running = match members {
        1 => Statement::number(Fact::Running, 1, "it has 1 member"),
        _ => Statement::number(Fact::Running, members, format!("it has {members} members"))
            .assuming("the cluster has room for all members")
            .assuming("their volumes fail independently"),
    };
    let mut running = running.assuming("its servers start with these settings");
    let known = system.system.and_then(catalogue::system);
    let copies = known
        .filter(|_| members > 1)
        .map(catalogue::System::assumptions);
    running
        .assumes
        .extend(copies.into_iter().flatten().map(|text| (*text).to_owned()));
    statements.push(running.at(replicas));
    statements.extend(votes(system, members).map(|statement| statement.at(replicas)));

    let is_static = |position: &usize| {
        applied.identities[*position].kind == PODS.kind
            && Controller::of(&Node::root(applied.value(*position))) == Ok(Controller::Node)
    };
    if system.workloads.iter().all(is_static) {
        statements.extend(static_pods());
    }

    if !system.services.is_empty() {
        let reason = "its members are in several namespaces, and Quorate does not compare their nodes and PDBs";
        let facts = [Fact::PerNode, Fact::PerZone, Fact::Evicted, Fact::Updated];
        statements.extend(facts.map(|fact| Statement::unknown(fact, reason, "")));
    }
    statements
}

/// Returns how many members the votes can do without. Settings of the system may lower the number.
fn votes(system: &System, members: i64) -> Option<Statement> {
    if members == 1 {
        return None;
    }
    if system.votes.is_none() {
        return Some(Statement::unknown(
            Fact::Tolerated,
            "nothing says whether its members vote",
            "add the annotation quorate.dev/quorum with the value majority or none",
        ));
    }

    let needed = system.majority()?;
    let (reason, fix) = match system.voters {
        Some(voters) => (
            format!(
                "only {voters} of {members} members vote, and {} of these must run",
                majority(voters)
            ),
            "give 3 members or more a vote",
        ),
        None => (
            format!("the votes need {needed} of {members} members"),
            "use 3 members or more",
        ),
    };
    let statement = Statement::number(Fact::Tolerated, members - needed, reason);
    Some(if needed == members {
        statement.improved_by(fix)
    } else {
        statement
    })
}

/// The kubelet of each node starts one static pod from a file. No budget and no controller limits how many stop at once.
fn static_pods() -> [Statement; 3] {
    let in_turn = |fact, reason| {
        Statement::number(fact, 1, reason).assuming("you maintain one of their nodes at a time")
    };
    [
        Statement::number(Fact::PerNode, 1, "each static pod has a node of its own"),
        in_turn(Fact::Evicted, "a static pod stops only with its node"),
        in_turn(
            Fact::Updated,
            "a static pod changes only with the file on its node",
        ),
    ]
}
