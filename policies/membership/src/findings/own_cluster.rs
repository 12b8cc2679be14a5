//! Each member founds a cluster of its own.

use policy::ensemble::host;
use policy::{Findings, Level, RuleError, Words};
use serde::Serialize;
use workload::catalogue::Setting;
use workload::launch::{Found, OfPod};
use workload::quote::Quote;

use crate::View;
use crate::member::Member;

#[derive(Serialize)]
struct OwnCluster {
    container: String,
    setting: &'static str,
    value: String,
    members: i64,
}

impl Words for OwnCluster {
    fn reason(&self) -> String {
        let Self {
            container,
            setting,
            value,
            members,
        } = self;
        if is_minority(value, *members) {
            return format!(
                "container \"{container}\" lets {value} of {members} members start a cluster of their own: {setting} is {value}"
            );
        }
        let is = if value.is_empty() { "set" } else { value };
        format!(
            "container \"{container}\" starts a cluster of its own in each of the {members} members: {setting} is {is}"
        )
    }

    fn why(&self) -> String {
        "the members do not join each other, and their data differs".to_owned()
    }

    fn fix(&self) -> String {
        if self.value.is_empty() {
            format!(
                "remove {}; use it only to start the first member of a new cluster",
                self.setting
            )
        } else if self.value.parse::<i64>().is_ok() {
            format!("set {} to {}", self.setting, self.members)
        } else {
            format!(
                "name the other members in {}; start only the first member of a new cluster without them",
                self.setting
            )
        }
    }
}

/// Returns whether the value is a number of several members, and two groups of this size can exist.
fn is_minority(value: &str, members: i64) -> bool {
    value
        .parse::<i64>()
        .is_ok_and(|size| (2..=members / 2).contains(&size))
}

pub(super) fn check(view: &View<'_>, findings: &mut Findings<'_>) -> Result<(), RuleError> {
    let Some(ensemble) = &view.ensemble else {
        return Ok(());
    };
    for member in &ensemble.members {
        let joining = member.system.joining();
        let founding = joining
            .founds
            .iter()
            .filter_map(|(name, value)| founds(member, name, value, ensemble.set.replicas));
        let alone = joining
            .lists
            .iter()
            .filter_map(|list| lists_itself(member, list));

        for setting in founding.chain(alone) {
            let words = OwnCluster {
                container: member.container.name.to_owned(),
                setting: setting.name.name(),
                value: Quote::addresses(&setting.value).into(),
                members: ensemble.set.replicas,
            };
            let level = Level::error_if(!is_minority(&setting.value, ensemble.set.replicas));
            findings.push(member.finding(&setting, view.review, words).level(level));
        }
    }
    Ok(())
}

/// Returns the setting if all members have it with the `value` that founds a cluster. If that is empty, it is a flag without a value.
fn founds<'a>(member: &Member<'a>, name: &Setting, value: &str, members: i64) -> Option<Found<'a>> {
    let found = member.launch.value(*name).literal();
    let found = found.filter(|_| !member.is_overridden(name))?;
    if value.is_empty() {
        return (!found.word.contains('=')).then_some(Found {
            value: String::new(),
            ..found
        });
    }

    // Such a setting is the number of members that start a cluster together.
    let is_too_few = value == "1" && is_minority(&found.value, members);
    (found.value == value || is_too_few).then_some(found)
}

/// Returns a list of members if it has a single entry, which names the pod itself by a variable.
fn lists_itself<'a>(member: &Member<'a>, list: &Setting) -> Option<Found<'a>> {
    let found = member.launch.value(*list).per_pod()?;
    let is_single = !found
        .value
        .contains(|letter: char| letter.is_ascii_whitespace() || matches!(letter, ',' | ';'));
    let pod = host(&found.value).split('.').next()?;
    (is_single && member.launch.of_pod(pod) == Some(OfPod::Name)).then_some(found)
}
