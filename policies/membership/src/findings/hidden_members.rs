//! The members find each other only when they are ready, and are ready only when they have found each other.

use policy::{Findings, Level, RuleError, Words};
use serde::Serialize;
use workload::{FieldError, health};

use crate::{Ensemble, View};

#[derive(Serialize)]
struct HiddenMembers {
    #[serde(skip)]
    probe: &'static str,
    set: String,
    /// Whether no member becomes ready without the others.
    #[serde(skip)]
    is_certain: bool,
}

impl Words for HiddenMembers {
    fn reason(&self) -> String {
        let Self { probe, set, .. } = self;
        format!(
            "the Service hides the members of StatefulSet {set} until they are ready, but their {probe} needs the other members"
        )
    }

    fn why(&self) -> String {
        let why = if self.is_certain {
            "after a full stop, no member finds another one by its name, so none becomes ready"
        } else {
            "a member that is not ready cannot be reached by its name, which can keep it from coming back"
        };
        why.to_owned()
    }

    fn fix(&self) -> String {
        "set publishNotReadyAddresses: true in the Service".to_owned()
    }
}

/// A pod has no record in DNS before it is ready, unless its Service publishes it:
/// <https://kubernetes.io/docs/concepts/services-networking/dns-pod-service/#pod-s-hostname-and-subdomain-fields>.
pub(super) fn check(view: &View<'_>, findings: &mut Findings<'_>) -> Result<(), RuleError> {
    let Some(ensemble) = &view.ensemble else {
        return Ok(());
    };
    let Some((probe, is_certain)) = needs_others(ensemble)? else {
        return Ok(());
    };
    let service = match ensemble.governing(|service| !service.publishes_all())? {
        None => ensemble.hiding(),
        governing => governing,
    };
    let Some(service) = service else {
        return Ok(());
    };
    let words = HiddenMembers {
        probe,
        set: ensemble.set.name.clone(),
        is_certain,
    };
    let level = Level::error_if(is_certain);
    findings.push(service.finding(ensemble, level, "spec.publishNotReadyAddresses", words));
    Ok(())
}

/// Returns the first probe that a member must pass to become ready and that asks others, and whether even the first member needs them.
fn needs_others(ensemble: &Ensemble<'_>) -> Result<Option<(&'static str, bool)>, FieldError> {
    let mut first = None;
    for member in &ensemble.members {
        for name in ["startupProbe", "readinessProbe"] {
            let fact = health::fact(
                member.system,
                &member.container,
                &member.container.node.get(name)?,
                "",
            )?;
            match fact {
                Some((fact, _)) if fact.needs_others() => return Ok(Some((name, true))),
                Some((fact, _)) if fact.passes_alone => first = first.or(Some((name, false))),
                _ => {}
            }
        }
    }
    Ok(first)
}
