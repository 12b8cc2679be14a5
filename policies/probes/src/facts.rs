//! States whether "ready" means that a member is back.

use policy::{Fact, Finding, RuleError, Statement};
use workload::catalogue::Asks;
use workload::{FieldError, health};

use crate::container::ProbedContainer;
use crate::findings::ready_while_sealed;
use crate::probe::{Kind, Probe};
use crate::view::View;
use crate::{codes, doubts};

const SETTLE: &str = "use a readinessProbe that fails until the member answers requests";

pub(crate) fn state(view: &View<'_>, findings: &[Finding]) -> Result<(), RuleError> {
    for doubt in doubts::all(view)? {
        view.review.state(doubt);
    }

    // A pod is ready if all its containers are, so the probe of each server helps.
    let main = view.main()?;
    let mut statements = Vec::new();
    for container in &view.containers {
        let is_main = Some(container.container.node.path()) == main;
        if is_main || container.system.is_some() && container.is_working()? {
            let probe = container
                .probe(Kind::Readiness)
                .or(container.probe(Kind::Startup));
            let statement = probe
                .map(|probe| of_probe(view, container, probe))
                .transpose()?;
            statements.extend(statement.map(|statement| (is_main, statement)));
        }
    }
    statements.sort_by_key(|(is_main, statement)| {
        (statement.state == policy::fact::State::Unknown, !is_main)
    });

    let reported = [codes::READINESS_CANNOT_FAIL, codes::READY_WHILE_SEALED];
    if findings
        .iter()
        .any(|finding| reported.contains(&finding.code))
    {
        return Ok(());
    }
    let statement = statements.into_iter().next().map_or_else(
        || {
            let reason =
                "without a readinessProbe, a member counts as ready as soon as its process runs";
            Statement::unknown(Fact::Readiness, reason, SETTLE).at(main.unwrap_or_default())
        },
        |(_, statement)| statement,
    );
    view.review.state(statement);
    Ok(())
}

fn of_probe(
    view: &View<'_>,
    container: &ProbedContainer<'_>,
    probe: &Probe<'_>,
) -> Result<Statement, FieldError> {
    let (field, words) = (probe.kind.field(), probe.words()?);
    let unknown =
        |reason: &str| Statement::unknown(Fact::Readiness, format!("the {field} {reason}"), SETTLE);
    let asks = container.fact(probe)?.map(|(fact, _)| fact.asks);

    let statement = if health::cannot_fail(&words, &probe.scripts.clone()?) {
        unknown("cannot fail")
    } else if health::asks_no_server(&words) {
        unknown("only looks at files or processes")
    } else if matches!(words.last(), Some(&("--version" | "--help"))) {
        unknown("does not connect to the server")
    } else if asks == Some(Asks::Member)
        && asks_for_liveness(container, probe)?
        && view.has_peers()?
    {
        unknown("passes before the member has joined")
    } else if ready_while_sealed::passing_field(container, probe)?.is_some() {
        unknown("passes while the member waits to be unsealed")
    } else if asks == Some(Asks::Primary) && view.has_peers()? {
        let reason = format!(
            "the {field} depends on the role of the member, so some are never ready, and drains and updates wait for them"
        );
        Statement::at_risk(
            Fact::Readiness,
            reason,
            "use a probe that passes on the primary and on its standbys",
        )
    } else if asks == Some(Asks::Quorum) {
        Statement::shown(
            Fact::Readiness,
            format!("the {field} passes only after the member has joined a majority"),
        )
    } else {
        let statement = Statement::shown(
            Fact::Readiness,
            format!("the {field} passes only if the member answers"),
        );
        if view.has_peers()? {
            statement.assuming("a member that passes its probe has caught up with the others")
        } else {
            statement
        }
    };
    Ok(statement.at(probe.node.path()))
}

/// Returns whether a probe requests the path for liveness of a system that has a better one for readiness.
fn asks_for_liveness(
    container: &ProbedContainer<'_>,
    probe: &Probe<'_>,
) -> Result<bool, FieldError> {
    let mut facts = container
        .system
        .iter()
        .flat_map(|system| system.health().probes);
    Ok(probe.node.text_at("httpGet.path")?.starts_with("/live")
        && facts.any(|fact| fact.asks == Asks::Quorum))
}
