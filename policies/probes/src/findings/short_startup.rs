//! The startup probe gives less time than the liveness probe would without it.

use policy::{Findings, RuleError, Words};
use serde::Serialize;
use workload::catalogue::System;

use crate::probe::Kind;
use crate::view::View;

#[derive(Serialize)]
struct ShortStartup {
    given: i64,
    without: i64,
}

impl Words for ShortStartup {
    fn reason(&self) -> String {
        format!(
            "has {} s to start, but {} s without its startupProbe",
            self.given, self.without
        )
    }

    fn why(&self) -> String {
        "a slow start ends in a restart".to_owned()
    }
}

pub(super) fn check(view: &View<'_>, findings: &mut Findings<'_>) -> Result<(), RuleError> {
    view.check_containers(findings, |container| {
        let probes = view
            .probe(container, Kind::Startup)
            .zip(view.probe(container, Kind::Liveness));
        let Some((startup, liveness)) = probes else {
            return Ok(None);
        };
        // A server without data has nothing to read before it answers.
        if container.system.is_some_and(System::has_no_data) {
            return Ok(None);
        }
        let times = startup.seconds_to_fail()?.zip(liveness.seconds_to_fail()?);
        let Some((given, without)) = times.filter(|(given, without)| given < without) else {
            return Ok(None);
        };
        let delay = startup.number("initialDelaySeconds")?.unwrap_or_default();
        container.too_short(startup, without - delay, ShortStartup { given, without })
    })
}
