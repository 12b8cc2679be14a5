//! A member has a volume, but its image writes data to another directory.

use std::collections::BTreeSet;

use policy::{Finding, Findings, RuleError, Words};
use serde::Serialize;
use workload::FieldError;
use workload::catalogue::topic;
use workload::container::Role;
use workload::launch::{Answer, Traces, is_in};

use crate::View;
use crate::data::Server;
use crate::kept::{Home, directories};

#[derive(Serialize)]
struct DataBesideVolume<'a> {
    container: &'a str,
    data: &'a str,
    directory: &'a str,
    #[serde(skip)]
    fix: String,
}

impl Words for DataBesideVolume<'_> {
    fn reason(&self) -> String {
        let Self {
            container,
            data,
            directory,
            ..
        } = self;
        format!(
            "container {container:?} has a volume, but keeps its {data} in {directory}, which is deleted with the pod"
        )
    }

    fn why(&self) -> String {
        "if all members stop at once, confirmed writes are lost".to_owned()
    }

    fn fix(&self) -> String {
        self.fix.clone()
    }
}

pub(super) fn check(view: &View<'_>, findings: &mut Findings<'_>) -> Result<(), RuleError> {
    // Other findings are about data that is in no lasting volume at all.
    let lost = view
        .data()
        .unwrap_or_default()
        .iter()
        .filter(|data| data.place.is_temporary());
    let reported: BTreeSet<&str> = lost.map(|data| data.container.name).collect();
    for server in view.servers()? {
        let container = server.launch.container();
        if container.role == Role::Regular {
            findings.add(match second_directory(view, server) {
                Ok(None) if !reported.contains(container.name) => outside(view, server),
                found => found,
            })?;
        }
    }
    Ok(())
}

/// Returns that the image keeps a second directory, such as that of a log, outside of all volumes.
fn second_directory<'a>(
    view: &View<'a>,
    server: &Server<'a>,
) -> Result<Option<Finding>, FieldError> {
    let Server { system, launch } = server;
    let Some(setting) = system.setting(topic::SECOND_DIRECTORY) else {
        return Ok(None);
    };
    let Answer::Default(directory) = launch.setting(setting) else {
        return Ok(None);
    };

    // Several members without a list have their configuration from elsewhere.
    let lists = system.joining().lists;
    if view.members > 1 && !lists.is_empty() && launch.written(lists).is_none() {
        return Ok(None);
    }

    let container = launch.container();
    let mounts = container.node.get("volumeMounts")?;
    for mount in mounts.items()? {
        let path = mount.text_at("mountPath")?.trim_end_matches('/');
        if is_in(directory, path) || is_in(path, directory) {
            return Ok(None);
        }
    }
    let Some(volume) = view.mounts(container)?.own_volume() else {
        return Ok(None);
    };

    let words = DataBesideVolume {
        container: container.name,
        data: setting.what,
        directory,
        fix: setting.fix_with("volume", volume),
    };
    let finding = Finding::warning_about(&mounts, words);
    Ok(Some(finding.about_container(container)))
}

/// Returns that a directory which the manifests prove is outside the claim, or hidden by a `VOLUME` of the image.
fn outside<'a>(view: &View<'a>, server: &Server<'a>) -> Result<Option<Finding>, FieldError> {
    let Server { system, launch } = server;
    let container = launch.container();
    let mounts = view.mounts(container)?;
    let volume = mounts.lasting().next();
    let Some(volume) = mounts.own_volume().or(volume.filter(|_| view.members == 1)) else {
        return Ok(None);
    };
    if system.kept().is_empty() {
        return Ok(None);
    }

    let traces = Traces::new(launch, view.members.into());
    for directory in directories(launch, &traces, system, true) {
        let (what, path) = (directory.kept.what, &directory.path);
        let home = directory.home(&mounts);
        let fix = match home {
            Home::Hidden(hiding) => format!(
                "back up the data, and mount the volume at {hiding}; the image declares that directory as a VOLUME, which hides a mount above it"
            ),
            Home::Temporary => format!(
                "back up the data, and mount the volume that is at {volume} so that it contains {path}, or move the {what} into it"
            ),
            Home::Lasting(_) | Home::Partly => continue,
        };
        let words = DataBesideVolume {
            container: container.name,
            data: what,
            directory: path,
            fix,
        };
        let mounts = container.node.get("volumeMounts")?;
        let finding = match home {
            Home::Hidden(_) => Finding::error_about(&mounts, words).accepted_by("61532e83"),
            _ => Finding::warning_about(&mounts, words),
        };
        return Ok(Some(finding.about_container(container)));
    }
    Ok(None)
}
