//! A setting tells the system how many members decide, and that number is no majority of the members.

use policy::quorum::majority;
use policy::{Finding, Findings, Level, Review, RuleError, Words};
use serde::Serialize;
use workload::FieldError;
use workload::catalogue::{settings_of, topic};
use workload::container::containers;

use crate::view::View;

#[derive(Serialize)]
struct WrongMajority {
    #[serde(skip)]
    setting: &'static str,
    size: i64,
    right: i64,
    members: i64,
}

impl Words for WrongMajority {
    fn reason(&self) -> String {
        let Self {
            setting,
            size,
            right,
            members,
        } = self;
        format!("{setting} is {size}, but a majority of {members} members is {right}")
    }

    fn why(&self) -> String {
        if self.size < self.right {
            "if the members lose contact, each part elects a master, and writes are lost".to_owned()
        } else {
            "the system stops although a majority is running".to_owned()
        }
    }

    fn fix(&self) -> String {
        format!("set {} to {}", self.setting, self.right)
    }
}

pub(super) fn check(view: &View<'_>, findings: &mut Findings<'_>) -> Result<(), RuleError> {
    // Only a `StatefulSet` has containers.
    let count = view.count().filter(|_| view.review.kind() == "StatefulSet");
    count.map_or(Ok(()), |count| findings.add(of_set(view.review, count.now)))
}

/// Returns that the setting is no majority of `members`.
fn of_set(review: &Review<'_>, members: i64) -> Result<Option<Finding>, FieldError> {
    let spec = review.object.dig("spec.template.spec")?;
    let pod = review.pod(spec, None);
    for container in containers(&spec)? {
        // The image and its version decide, so that the setting also counts if only an annotation says that the members vote.
        let mut settings = settings_of(topic::MAJORITY);
        let Some((system, setting)) = settings.find(|(_, setting)| setting.is_of(container.image))
        else {
            continue;
        };
        let Some(found) = pod
            .launch_as(&container, Some(system))?
            .setting(setting)
            .literal()
        else {
            continue;
        };
        let right = majority(members);
        let Some(size) = found
            .value
            .trim()
            .parse()
            .ok()
            .filter(|size| *size != right)
        else {
            return Ok(None);
        };

        let words = WrongMajority {
            setting: setting.what,
            size,
            right,
            members,
        };
        let level = Level::error_if(size < right);
        let finding = review
            .error_at(&found.place, size.into(), words)
            .level(level);
        return Ok(Some(finding.in_container(container.name, container.image)));
    }
    Ok(None)
}
