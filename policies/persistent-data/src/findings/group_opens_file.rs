//! `fsGroup` lets the group read a file that the system accepts only if it is private.

use policy::{Finding, Findings, RuleError, Words};
use serde::Serialize;
use workload::catalogue::is_copy_of;
use workload::edit::Edit;
use workload::launch::Traces;

use crate::View;
use crate::data::Server;
use crate::volume::Place;

const ON_ROOT_MISMATCH: &str = "OnRootMismatch";

#[derive(Serialize)]
struct GroupOpensFile<'a> {
    container: &'a str,
    file: &'static str,
    #[serde(skip)]
    what: &'static str,
}

impl Words for GroupOpensFile<'_> {
    fn reason(&self) -> String {
        let Self {
            container, what, ..
        } = self;
        format!(
            "fsGroup lets the group read the {what} of container {container:?} each time the volume is mounted"
        )
    }

    fn why(&self) -> String {
        format!(
            "the server refuses {} with that mode, so the next pod does not start",
            self.file
        )
    }

    fn fix(&self) -> String {
        format!("set securityContext.fsGroupChangePolicy of the pod to {ON_ROOT_MISMATCH}")
    }
}

pub(super) fn check(view: &View<'_>, findings: &mut Findings<'_>) -> Result<(), RuleError> {
    for Server { system, launch } in view.servers()? {
        let container = launch.container();
        let file = system.private_file();
        let Some(file) = file.filter(|file| is_copy_of(file.image, container.image)) else {
            continue;
        };
        let context = view.pod.dig("spec.securityContext")?;
        let change = context.get("fsGroupChangePolicy")?;
        if context.get("fsGroup")?.is_absent() || change.string()? == Some(ON_ROOT_MISMATCH) {
            continue;
        }

        let mounts = view.mounts(container)?;
        let place = mounts.holding(file.path).map(|mount| mount.place);
        if !matches!(place, Some(Place::Claim | Place::Shared(_))) {
            continue;
        }
        let traces = Traces::new(launch, view.members.into());
        let may_be_set = launch.missing_config_map().is_some()
            || !container.node.items_at("envFrom")?.is_empty()
            || traces
                .with_preparing()
                .any(|launch| launch.unread_script().is_some());
        if may_be_set || traces.has_any(file.unless) {
            continue;
        }

        let words = GroupOpensFile {
            container: container.name,
            file: file.path,
            what: file.what,
        };
        let finding = Finding::warning_about(&change, words).about_container(container);
        findings.push(finding.suggest(vec![Edit::set(change.path(), ON_ROOT_MISMATCH)]));
    }
    Ok(())
}
