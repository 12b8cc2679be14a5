//! The members use names that Kubernetes promises only for a headless Service.

use policy::{Findings, Level, Problem, RuleError, Words};
use serde::Serialize;

use crate::View;
use crate::service::Governing;

#[derive(Serialize)]
struct ServiceWithAddress {
    set: String,
    #[serde(skip)]
    name: String,
}

impl Words for ServiceWithAddress {
    fn reason(&self) -> String {
        format!(
            "the Service is not headless, but the members of StatefulSet {} use names such as {}-0.{}",
            self.set, self.set, self.name
        )
    }

    fn why(&self) -> String {
        "some DNS servers give such names only to pods of a headless Service, and then no member finds another one"
            .to_owned()
    }

    fn fix(&self) -> String {
        "set clusterIP: None; the field cannot be changed, so delete an existing Service and create it again".to_owned()
    }
}

/// `CoreDNS` also answers for other Services: `findServices` in `plugin/kubernetes/kubernetes.go`. But the specification asks for names
/// of pods only for headless ones: <https://github.com/kubernetes/dns/blob/master/docs/specification.md>.
pub(super) fn check(view: &View<'_>, findings: &mut Findings<'_>) -> Result<(), RuleError> {
    let Some(ensemble) = &view.ensemble else {
        return Ok(());
    };
    if ensemble.members.is_empty() {
        return Ok(());
    }
    if let Some(service) = ensemble.governing(Governing::has_address)? {
        let words = ServiceWithAddress {
            set: ensemble.set.name.clone(),
            name: service.name.clone(),
        };
        let mut finding = service.finding(ensemble, Level::Warning, "spec.clusterIP", words);
        // If the manifest has no address, the API server adds one.
        finding.problem = Problem::Forbidden;
        findings.push(finding);
    }
    Ok(())
}
