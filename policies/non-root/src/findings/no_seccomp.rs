//! Neither the pod nor the container has a seccomp profile.

use policy::{Findings, Plain, RuleError};
use serde_json::json;

use crate::pod::Context;
use crate::words::SECCOMP;
use crate::{Profile, View};

const FIELD: &str = "seccompProfile";

const WORDS: Plain<'_> = Plain {
    reason: "must have a seccomp profile",
    why: SECCOMP,
    fix: "set seccompProfile: {type: RuntimeDefault}",
};

pub(super) fn check(view: &View<'_>, findings: &mut Findings<'_>) -> Result<(), RuleError> {
    let is_set = view.pod.context.node.get(FIELD)?.is_present();
    if is_set || view.pod.is_windows || view.settings.profile != Profile::Restricted {
        return Ok(());
    }
    let lacks = |container: &Context<'_>| Ok(container.node.get(FIELD)?.is_absent());
    view.lacking(FIELD, findings, lacks, |containers| {
        // Kubernetes refuses a profile in a privileged container.
        let is_privileged = containers
            .iter()
            .any(|container| container.is_privileged().unwrap_or_default());
        let profile = json!({ "type": "RuntimeDefault" });
        Ok((
            WORDS,
            if is_privileged {
                Vec::new()
            } else {
                view.set(FIELD, &profile, containers)
            },
        ))
    })
}
