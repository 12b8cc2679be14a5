//! Liveness probes that restart a container which works.

use policy::{Finding, Findings, RuleError};
use serde_json::json;
use workload::FieldError;
use workload::catalogue::{Asks, Copying, Liveness, System};
use workload::edit::Edit;

use crate::container::ProbedContainer;
use crate::probe::{Handler, Kind, Probe};
use crate::settings::Want;
use crate::view::View;

/// The most important question about a liveness probe. Each has another fix, so only one rule judges the probe.
pub(crate) enum Concern {
    /// It succeeds only on the primary, or only on the others. `field` shows this.
    AsksPrimary {
        wants_replica: bool,
        system: &'static System,
        field: &'static str,
    },
    /// It fails without a majority. `field` shows this.
    AsksQuorum {
        system: &'static System,
        field: &'static str,
    },
    /// The vendor advises against it.
    NotAdvised {
        system: &'static System,
        vendor: &'static Liveness,
    },
    /// New members copy all data before they answer.
    Copying(&'static Copying),
    /// It may be the same check as the readiness probe.
    Similarity,
    /// The catalogue knows the check, and it is right.
    None,
}

impl Concern {
    fn of(
        view: &View<'_>,
        container: &ProbedContainer<'_>,
        liveness: &Probe<'_>,
    ) -> Result<Self, FieldError> {
        let Some(system) = container.system else {
            return Ok(Self::Similarity);
        };
        let fact = container.fact(liveness)?;
        if let Some((fact, field)) = fact
            && fact.asks == Asks::Primary
            && view.has_peers()?
        {
            return Ok(Self::AsksPrimary {
                wants_replica: fact.wants_replica,
                system,
                field,
            });
        }
        // If there is only one member, no other can cost it the quorum.
        if let Some((fact, field)) = fact
            && fact.asks == Asks::Quorum
            && !view.is_alone()?
        {
            return Ok(Self::AsksQuorum { system, field });
        }
        if let Some(vendor) = unwise(view, container) {
            return Ok(Self::NotAdvised { system, vendor });
        }
        Ok(match &system.health().copying {
            Some(copying) if view.has_peers()? => Self::Copying(copying),
            _ if fact.is_some() => Self::None,
            _ => Self::Similarity,
        })
    }

    /// Adds the finding that `check` returns about each liveness probe.
    pub(crate) fn report(
        view: &View<'_>,
        findings: &mut Findings<'_>,
        check: impl Fn(&ProbedContainer<'_>, &Probe<'_>, Self) -> Result<Option<Finding>, FieldError>,
    ) -> Result<(), RuleError> {
        view.check_containers(findings, |container| {
            match view.probe(container, Kind::Liveness) {
                Some(liveness) => check(container, liveness, Self::of(view, container, liveness)?),
                None => Ok(None),
            }
        })
    }
}

/// Returns the edits that make a liveness probe ask only whether the port answers. They remove the probe if the vendor advises against one.
/// If the vendor names a better probe, they set its path, or there are none.
pub(crate) fn ask_port(
    view: &View<'_>,
    container: &ProbedContainer<'_>,
    liveness: &Probe<'_>,
) -> Result<Vec<Edit>, FieldError> {
    let path = |field| Kind::Liveness.path(field);
    let right_path = container
        .advice_on_liveness()
        .and_then(|vendor| vendor.path);
    Ok(match liveness.handler()? {
        _ if unwise(view, container).is_some() => vec![Edit::remove(path(""))],
        Some(Handler::HttpGet(_)) if right_path.is_some() => {
            vec![Edit::set(path("httpGet.path"), right_path)]
        }
        Some(Handler::HttpGet(get)) if container.right_liveness().is_none() => {
            vec![
                Edit::remove(path("httpGet")),
                Edit::set(path("tcpSocket.port"), json!(get.port)),
            ]
        }
        _ => Vec::new(),
    })
}

/// Returns the vendor's advice against a liveness probe, unless the settings require one.
pub(crate) fn unwise(
    view: &View<'_>,
    container: &ProbedContainer<'_>,
) -> Option<&'static Liveness> {
    let is_required = view.settings.want(Kind::Liveness, &container.container) == Want::Required;
    container
        .advice_on_liveness()
        .filter(|vendor| !vendor.advised && !is_required)
}
