//! The container has no readiness probe.

use policy::{Findings, RuleError, Words};
use serde::Serialize;
use workload::catalogue::{Asks, Handler, System};

use crate::missing;
use crate::probe::Kind;
use crate::view::View;

#[derive(Serialize)]
struct MissingReadiness {
    /// The HTTP path that a member of the system answers once it has joined the others.
    joined: Option<&'static str>,
    /// Whether such a probe would keep the `StatefulSet` from starting: see the rule `start_deadlock`.
    #[serde(skip)]
    is_ordered: bool,
    /// Whether the members find each other by their names, which they get only when they are ready, or if the Service publishes them.
    #[serde(skip)]
    has_peers: bool,
}

impl Words for MissingReadiness {
    fn reason(&self) -> String {
        "has no readinessProbe, so it counts as ready as soon as it runs".to_owned()
    }

    fn why(&self) -> String {
        "updates and drains go on to the next pod before this one can answer".to_owned()
    }

    fn fix(&self) -> String {
        let Some(path) = self.joined else {
            let needs = if self.is_ordered {
                "; it also needs podManagementPolicy: Parallel"
            } else {
                ""
            };
            return format!(
                "add a readinessProbe that succeeds once the container can answer{needs}"
            );
        };
        let needs = match self {
            Self {
                is_ordered: true, ..
            } => {
                "; it also needs podManagementPolicy: Parallel, and publishNotReadyAddresses: true in the Service of the members"
            }
            Self {
                has_peers: true, ..
            } => "; it also needs publishNotReadyAddresses: true in the Service of the members",
            _ => "",
        };
        format!(
            "add a readinessProbe that checks whether the member has joined, such as {path}{needs}"
        )
    }
}

pub(super) fn check(view: &View<'_>, findings: &mut Findings<'_>) -> Result<(), RuleError> {
    missing::report(view, findings, Kind::Readiness, |container| {
        let joined = container
            .system
            .and_then(|system| joined(system, container.container.image));
        // If the StatefulSet cannot be read, the rule `start_deadlock` says so.
        MissingReadiness {
            joined,
            is_ordered: (joined.is_some() || container.system.is_some_and(starts_with_others))
                && view.votes_in_order().unwrap_or_default(),
            has_peers: view.has_peers().unwrap_or_default(),
        }
    })
}

/// Returns whether a member that can answer may have needed the others to start.
fn starts_with_others(system: &System) -> bool {
    system
        .health()
        .probes
        .iter()
        .any(|fact| fact.asks == Asks::Peers)
}

/// Returns the HTTP path that a member of the system answers once it has joined the others: right for readiness, and wrong for
/// liveness.
pub(super) fn joined(system: &System, image: &str) -> Option<&'static str> {
    let known = system
        .health()
        .probes
        .iter()
        .filter(|fact| !fact.is_unknown_to(system, image));
    let path = known
        .into_iter()
        .find_map(|fact| match (fact.asks, fact.handler) {
            (Asks::Quorum, Handler::Http(pattern)) => {
                Some(pattern.strip_suffix('*').unwrap_or(pattern))
            }
            _ => None,
        });
    // A pattern that leaves a value open is no path.
    path.filter(|path| !path.ends_with('='))
}
