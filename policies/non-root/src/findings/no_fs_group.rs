//! The container is not root, and may be unable to write to its volume without an `fsGroup`.

use std::collections::BTreeSet;

use policy::{Finding, Findings, Level, RuleError, Words};
use serde::Serialize;
use workload::FieldError;
use workload::edit::Edit;

use crate::View;

#[derive(Serialize)]
struct NoFsGroup<'a> {
    container: &'a str,
    volume: &'a str,
    group: i64,
}

impl Words for NoFsGroup<'_> {
    fn reason(&self) -> String {
        let Self {
            container, volume, ..
        } = self;
        format!(
            "must set fsGroup, or container \"{container}\" may be unable to write to volume \"{volume}\""
        )
    }

    fn why(&self) -> String {
        "a new volume belongs to root, and fsGroup makes it writable for the containers".to_owned()
    }

    fn fix(&self) -> String {
        format!(
            "set fsGroup: {} and fsGroupChangePolicy: OnRootMismatch in the pod's securityContext",
            self.group
        )
    }
}

pub(super) fn check(view: &View<'_>, findings: &mut Findings<'_>) -> Result<(), RuleError> {
    if view.review.kind() == "StatefulSet" {
        findings.add(no_fs_group(view))
    } else {
        Ok(())
    }
}

/// Returns that a container of the StatefulSet is not root and, without an `fsGroup`, may be unable to write to a claimed volume.
pub(crate) fn no_fs_group(view: &View<'_>) -> Result<Option<Finding>, FieldError> {
    let (pod, set) = (&view.pod, &view.review.object);
    let field = pod.context.node.get("fsGroup")?;
    if pod.is_windows || field.is_present() {
        return Ok(None);
    }
    let mut claimed = BTreeSet::new();
    for claim in set.items_at("spec.volumeClaimTemplates")? {
        claimed.insert(claim.text_at("metadata.name")?);
    }
    for volume in set.items_at("spec.template.spec.volumes")? {
        if volume.get("persistentVolumeClaim")?.is_present()
            || volume.get("ephemeral")?.is_present()
        {
            claimed.insert(volume.text_at("name")?);
        }
    }
    let mut unable = None;
    for context in &pod.containers {
        let Some(container) = &context.container else {
            continue;
        };
        for mount in container.node.items_at("volumeMounts")? {
            let volume = mount.text_at("name")?;
            if !claimed.contains(&volume) || mount.boolean_at("readOnly")? == Some(true) {
                continue;
            }
            if pod.is_root(context)? == Some(false) || pod.run_as_non_root(context)? {
                unable = unable.or(Some((context, volume)));
            } else if context.is_exempt || view.allows_root {
                // Root can change the owner of the files for the other containers.
                return Ok(None);
            }
        }
    }
    let Some((context, volume)) = unable else {
        return Ok(None);
    };
    let own_group = context.node.get("runAsGroup")?.int64()?;
    let group = own_group
        .or(pod.context.node.get("runAsGroup")?.int64()?)
        .unwrap_or(1000);
    let words = NoFsGroup {
        container: context.name(),
        volume,
        group,
    };
    let finding = pod.context.finding(&field, words).level(Level::Warning);
    Ok(Some(finding.suggest(edits(view, group)?)))
}

/// Returns the edits that give the volumes of the pod to `group`.
pub(crate) fn edits(view: &View<'_>, group: i64) -> Result<Vec<Edit>, FieldError> {
    let pod = &view.pod;
    // Otherwise, each start makes all files readable for the group. Some programs, such as Erlang, then refuse their secrets.
    let policy = pod.context.node.get("fsGroupChangePolicy")?;
    let mut edits = vec![Edit::set(pod.context.node.path().field("fsGroup"), group)];
    edits.extend(
        policy
            .is_absent()
            .then(|| Edit::set(policy.path(), "OnRootMismatch")),
    );
    Ok(edits)
}
