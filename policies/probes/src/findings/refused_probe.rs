//! Kubernetes refuses the probe.

use policy::{Finding, Findings, RuleError, Words};
use serde::Serialize;

use crate::container::ProbedContainer;
use crate::probe::Kind;
use crate::validation::{Must, NUMBERS, Refused, refused_handler, refused_number};
use crate::view::View;

#[derive(Serialize)]
#[serde(untagged)]
enum RefusedProbe {
    /// Init and ephemeral containers cannot have probes.
    Impossible {
        #[serde(skip)]
        probe: Kind,
    },
    Field {
        field: String,
        must: Must,
    },
}

impl Words for RefusedProbe {
    fn reason(&self) -> String {
        let (field, must) = match self {
            Self::Impossible { probe } => {
                let probe = probe.field();
                return format!(
                    "has a {probe}, but only regular containers and sidecars (restartPolicy: Always) can have one"
                );
            }
            Self::Field { field, must } => (field, must),
        };
        let must = match must {
            Must::BeAbsent => "must not be set",
            Must::BeOne => "must be 1",
            Must::BePositive => "must be at least 1",
            Must::NotBeNegative => "must not be negative",
            Must::NotBeEmpty => "must not be empty",
            Must::BePort => "must be a port's name, or a number from 1 to 65535 without quotes",
            Must::BeScheme => "must be HTTP or HTTPS",
            Must::BeHeaderName => "must consist of letters, digits and hyphens",
            Must::BeOnlyHandler => "must be the only one of exec, httpGet, tcpSocket and grpc",
            Must::HaveHandler => "must have one of exec, httpGet, tcpSocket and grpc",
        };
        format!("has a wrong {field}: it {must}")
    }

    fn why(&self) -> String {
        "Kubernetes refuses the object".to_owned()
    }
}

pub(super) fn check(view: &View<'_>, findings: &mut Findings<'_>) -> Result<(), RuleError> {
    for container in view
        .containers
        .iter()
        .filter(|it| !it.container.role.is_long_running())
    {
        let kinds = container.probes.iter().map(|probe| probe.kind);
        findings.extend(
            kinds.map(|probe| container.superfluous(probe, RefusedProbe::Impossible { probe })),
        );
    }
    // Kubernetes refuses a pod with these, too. The other rules read them only if they need them.
    for ProbedContainer { container, .. } in &view.containers {
        findings.read(container.command())?;
        findings.read(container.ports())?;
    }
    for field in NUMBERS {
        view.check_probes(findings, |container, probe| {
            Ok(refused_number(probe, field)?
                .map(|refused| finding(container, probe.kind, &refused)))
        })?;
    }
    view.check_probes(findings, |container, probe| {
        let refused = refused_handler(probe)?;
        Ok(refused
            .iter()
            .map(|refused| finding(container, probe.kind, refused))
            .collect::<Vec<_>>())
    })
}

fn finding(container: &ProbedContainer<'_>, kind: Kind, refused: &Refused) -> Finding {
    let Refused { path, must, edit } = refused;
    let words = RefusedProbe::Field {
        field: path.to_string(),
        must: *must,
    };
    // A probe can have several such fields.
    let subject = format!("{} {path}", container.container.name);
    container
        .error(kind, *path, words, edit.as_slice())
        .about(subject)
}
