//! The list of members leaves out one of them.

use policy::{Finding, Findings, Review, RuleError, Words};
use serde::Serialize;
use workload::catalogue::topic;

use crate::View;
use crate::member::Member;

const WHY: &str = "a member that is not in the list does not start";

#[derive(Serialize)]
struct IncompleteList {
    container: String,
    setting: &'static str,
    members: i64,
    /// The number of members that the list names.
    listed: i64,
    /// The first member that it leaves out; absent if two members share a name or a number.
    missing: Option<String>,
    /// The name or the number that two members share.
    repeated: Option<String>,
}

impl Words for IncompleteList {
    fn reason(&self) -> String {
        let Self {
            container,
            setting,
            members,
            listed,
            ..
        } = self;
        match (&self.missing, &self.repeated) {
            (Some(missing), _) => {
                format!(
                    "container \"{container}\" names {listed} of {members} members in {setting}, without {missing}"
                )
            }
            (None, repeated) => {
                let repeated = repeated.as_deref().unwrap_or_default();
                format!(
                    "container \"{container}\" gives two members the same name or number in {setting}: {repeated}"
                )
            }
        }
    }

    fn why(&self) -> String {
        WHY.to_owned()
    }

    fn fix(&self) -> String {
        "name each member once".to_owned()
    }
}

/// The list of a pod without a workload, such as a static one, leaves out the pod itself.
#[derive(Serialize)]
struct LeavesOutItself {
    container: String,
    setting: &'static str,
    missing: String,
}

impl Words for LeavesOutItself {
    fn reason(&self) -> String {
        let Self {
            container,
            setting,
            missing,
        } = self;
        format!("container \"{container}\" has the name {missing}, but {setting} does not list it")
    }

    fn why(&self) -> String {
        WHY.to_owned()
    }

    fn fix(&self) -> String {
        "name each member once, also this one".to_owned()
    }
}

pub(super) fn check(view: &View<'_>, findings: &mut Findings<'_>) -> Result<(), RuleError> {
    for finding in view
        .single
        .iter()
        .filter_map(|member| without_itself(member, view.review))
    {
        findings.push(finding);
    }
    let Some(ensemble) = &view.ensemble else {
        return Ok(());
    };
    for list in ensemble.lists() {
        let listed = list
            .ordinals
            .iter()
            .filter(|ordinal| ensemble.has_member(**ordinal))
            .count();
        let listed = i64::try_from(listed).unwrap_or(i64::MAX);
        let first = ensemble.set.first_ordinal;
        let missing = (first..first.saturating_add(ensemble.set.replicas))
            .find(|ordinal| !list.ordinals.contains(ordinal));
        if missing.is_none() && list.repeated.is_none() {
            continue;
        }
        let words = IncompleteList {
            container: ensemble.members[list.member].container.name.to_owned(),
            setting: list.setting.name.name(),
            members: ensemble.set.replicas,
            listed,
            missing: missing.map(|ordinal| ensemble.pod(ordinal)),
            repeated: list.repeated.clone(),
        };
        let finding = ensemble.members[list.member].finding(&list.setting, view.review, words);
        findings.push(finding.measure(ensemble.set.replicas - listed));
    }
    Ok(())
}

/// Returns the finding that a member without a workload leaves out itself. Which others exist is not known.
///
/// The lists of a control plane differ: `kubeadm` writes the members that exist when a node joins, and only the own one on an upgrade.
fn without_itself(member: &Member<'_>, review: &Review<'_>) -> Option<Finding> {
    let name = member.shared_by(member.system.setting(topic::IDENTITY)?)?;
    let list = member
        .system
        .joining()
        .lists
        .iter()
        .find_map(|list| member.shared(list))?;

    // `cp-1=https://10.0.0.11:2380` or `1@db-0:9093`.
    let is_own = |entry: &str| {
        let key = entry.split(['=', '@']).next().unwrap_or_default();
        member.system.member_in(key) == name.value
    };
    if list.value.split([',', ';', ' ']).any(is_own) {
        return None;
    }

    let words = LeavesOutItself {
        container: member.container.name.to_owned(),
        setting: list.name.name(),
        missing: name.value,
    };
    Some(member.finding(&list, review, words))
}
