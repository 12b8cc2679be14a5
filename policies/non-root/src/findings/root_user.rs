//! The user is root.

use policy::{Finding, Findings, Plain, RuleError};
use serde_json::Value;
use workload::FieldError;
use workload::container::Role;
use workload::edit::Edit;

use crate::View;
use crate::controls::Scope;
use crate::pod::Context;
use crate::words::ROOT;

const NEVER_STARTS: &str = "Kubernetes does not start it, because runAsNonRoot is true";

pub(super) fn check(view: &View<'_>, findings: &mut Findings<'_>) -> Result<(), RuleError> {
    if view.allows_root {
        return Ok(());
    }
    view.each(Scope::All, findings, |context| root_user(view, context))
}

fn root_user(view: &View<'_>, context: &Context<'_>) -> Result<Vec<Finding>, FieldError> {
    if context.is_root()? != Some(true) {
        return Ok(Vec::new());
    }
    let (user, never_starts) = (context.user()?, view.pod.never_starts(context));
    let mut finding = if let Some(Value::String(_)) = user.value() {
        let words = Plain {
            reason: "must not run as ContainerAdministrator, which is root on Windows",
            why: "an attacker who takes over the process can change everything in the container",
            fix: "set runAsUserName to ContainerUser",
        };
        let words = if never_starts {
            Plain {
                why: NEVER_STARTS,
                ..words
            }
        } else {
            words
        };
        context
            .finding(&user, words)
            .suggest(vec![Edit::set(user.path(), "ContainerUser")])
    } else {
        let words = Plain {
            reason: "must not run as user 0, which is root",
            why: if never_starts { NEVER_STARTS } else { ROOT },
            fix: without_root(context)?,
        };
        context.finding(&user, words)
    };
    finding.is_practice = !never_starts;
    Ok(vec![finding])
}

/// Returns the way to do without root. Another user makes an init container fail whose command only root can run.
fn without_root(context: &Context<'_>) -> Result<&'static str, FieldError> {
    let mut words = Vec::new();
    if let Some(container) = context
        .container
        .as_ref()
        .filter(|container| container.role == Role::Init)
    {
        words.extend(container.node.strings_at("command")?);
        words.extend(container.node.strings_at("args")?);
    }
    let runs = |program| {
        words.iter().any(|text| {
            text.split([' ', '\n', '/', ';'])
                .any(|word| word == program)
        })
    };
    Ok(if runs("chown") || runs("chmod") {
        "remove this container, and set fsGroup in the pod's securityContext: Kubernetes then gives the volumes to that group"
    } else if runs("sysctl") {
        "set the kernel parameters on the nodes, and remove this container; or ask the administrator to exempt it"
    } else {
        "set runAsUser to the user that the documentation of the image names"
    })
}
