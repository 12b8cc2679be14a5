//! A script deletes the data of a member at each start.

use policy::{Findings, Level, RuleError, Words};
use serde::Serialize;
use workload::launch::Traces;

use crate::data::Server;
use crate::kept::{Home, directories};
use crate::{View, deletion};

#[derive(Serialize)]
struct StartDeletesData<'a> {
    container: &'a str,
    directory: &'a str,
    command: String,
}

impl Words for StartDeletesData<'_> {
    fn reason(&self) -> String {
        let Self {
            container,
            directory,
            command,
        } = self;
        format!(
            "container {container:?} runs `{command}` at each start, which deletes the data in {directory}"
        )
    }

    fn why(&self) -> String {
        "the volume keeps nothing, so a restart of all members loses all data".to_owned()
    }

    fn fix(&self) -> String {
        "remove the command; if a member is broken, delete its data once, by hand".to_owned()
    }
}

pub(super) fn check(view: &View<'_>, findings: &mut Findings<'_>) -> Result<(), RuleError> {
    for Server { system, launch } in view.servers()? {
        let traces = Traces::new(launch, view.members.into());
        let mut steps = traces.with_preparing().flat_map(|launch| launch.steps());
        if !steps.any(|step| step.program() == "rm") {
            continue;
        }

        // A command that deletes the directory of the image shows where the data is, too.
        let mounts = view.mounts(launch.container())?;
        for directory in directories(launch, &traces, system, false) {
            if !directory.path.is_empty()
                && matches!(directory.home(&mounts), Home::Lasting(_))
                && let Some(deletion) = deletion::find(launch, &traces, &directory.path)
                && deletion.is_certain
            {
                let (container, command) = (&deletion.container, deletion.step.short());
                let value = command.as_str().into();
                let words = StartDeletesData {
                    container: container.name,
                    directory: &directory.path,
                    command,
                };
                let finding = view.review.error_at(&deletion.step.place, value, words);
                findings.push(finding.about_container(container).level(Level::Warning));
            }
        }
    }
    Ok(())
}
