//! The probe checks another host than the pod.

use std::net::IpAddr;

use policy::{Findings, Level, Plain, RuleError};
use serde_json::json;
use workload::edit::Edit;

use crate::probe::Handler;
use crate::view::View;

pub(super) fn check(view: &View<'_>, findings: &mut Findings<'_>) -> Result<(), RuleError> {
    // On the node's network, the pod has no other address than the node's.
    if view.pod.boolean_at("hostNetwork")? == Some(true) {
        return Ok(());
    }
    view.check_probes(findings, |container, probe| {
        let Some(handler) = probe.handler()? else {
            return Ok(None);
        };
        let Some((_, Some(host))) = handler.address() else {
            return Ok(None);
        };
        let path = probe.kind.path(handler.field());
        let mut edits = vec![Edit::remove(path.field("host"))];
        // The server may choose the site by its name.
        if matches!(handler, Handler::HttpGet(_)) && host.parse::<IpAddr>().is_err() {
            edits.push(Edit::append(
                path.field("httpHeaders"),
                json!({ "name": "Host", "value": host }),
            ));
        }
        let field = probe.kind.field();
        let words = Plain {
            reason: &format!("has a {field} that checks the host {host} instead of the pod"),
            why: "the answer of another host decides about this container",
            fix: "",
        };
        let words = words.with(json!({ "host": host }));
        Ok(Some(
            container
                .error(probe.kind, path.field("host"), words, &edits)
                .level(Level::Warning),
        ))
    })
}
