//! The version of the system does not know the path that the probe asks for.

use policy::{Findings, RuleError, Words};
use serde::Serialize;
use workload::edit::Edit;

use super::missing_readiness::joined;
use crate::probe::Kind;
use crate::view::View;

#[derive(Serialize)]
struct UnknownPath {
    system: &'static str,
    /// The first versions that know the path, one for each line of releases.
    since: &'static [&'static str],
    #[serde(skip)]
    probe: Kind,
    /// The right probe of this version, if the catalogue knows one.
    #[serde(skip)]
    right: Option<String>,
}

impl Words for UnknownPath {
    fn reason(&self) -> String {
        let Self { system, probe, .. } = self;
        format!(
            "has a {} that always fails: this version of {system} does not know the path",
            probe.field()
        )
    }

    fn why(&self) -> String {
        self.probe.failure().to_owned()
    }

    fn fix(&self) -> String {
        let right = self
            .right
            .as_ref()
            .map(|right| format!("{right}, or "))
            .unwrap_or_default();
        format!("{right}use at least version {}", self.since.join(" or "))
    }
}

pub(super) fn check(view: &View<'_>, findings: &mut Findings<'_>) -> Result<(), RuleError> {
    view.check_probes(findings, |container, probe| {
        let (Some(system), Some((fact, field))) = (container.system, container.fact(probe)?) else {
            return Ok(None);
        };
        let image = container.container.image;
        if !fact.is_unknown_to(system, image) {
            return Ok(None);
        }
        let path = probe.kind.path(field);
        let other = joined(system, image)
            .filter(|_| probe.kind != Kind::Liveness && field == "httpGet.path");
        let edits: Vec<Edit> = other
            .map(|other| Edit::set(path, other))
            .into_iter()
            .collect();
        let right = match other {
            Some(other) => Some(format!("ask for {other}")),
            None => container
                .right_liveness()
                .filter(|_| probe.kind == Kind::Liveness)
                .map(str::to_owned),
        };
        let words = UnknownPath {
            system: system.name,
            since: fact.since,
            probe: probe.kind,
            right,
        };
        Ok(Some(container.error(probe.kind, path, words, &edits)))
    })
}
