//! The list of members has another name or number for a member than the member itself.

use policy::{Findings, RuleError, Words};
use serde::Serialize;
use workload::catalogue::topic;
use workload::launch::OfPod;

use crate::View;
use crate::list::key;

#[derive(Serialize)]
struct WrongIdentity<'a> {
    pod: &'a str,
    identity: &'a str,
    own: &'a str,
    setting: &'a str,
    listed: &'a str,
}

impl Words for WrongIdentity<'_> {
    fn reason(&self) -> String {
        let Self {
            pod,
            own,
            identity,
            setting,
            listed,
        } = self;
        format!("{pod} has {own} as its {identity}, but {setting} lists it as {listed}")
    }

    fn why(&self) -> String {
        "a member that does not find itself in the list does not start".to_owned()
    }

    fn fix(&self) -> String {
        let Self {
            pod, own, setting, ..
        } = self;
        format!("list {pod} as {own} in {setting}, and the other members likewise")
    }
}

pub(super) fn check(view: &View<'_>, findings: &mut Findings<'_>) -> Result<(), RuleError> {
    let Some(ensemble) = &view.ensemble else {
        return Ok(());
    };
    for list in ensemble
        .lists()
        .iter()
        .filter(|list| list.repeated.is_none())
    {
        let member = &ensemble.members[list.member];
        let Some(identity) = member.launch.topic(topic::IDENTITY).per_pod() else {
            continue;
        };
        let Some(source) = member.launch.of_pod(&identity.value) else {
            continue;
        };

        for (ordinal, entry) in list
            .entries
            .iter()
            .filter(|(ordinal, _)| ensemble.has_member(*ordinal))
        {
            let Some(listed) = key(entry).map(|key| member.system.member_in(key)) else {
                continue;
            };
            let pod = ensemble.pod(*ordinal);
            let own = match source {
                // The start script of an image may take the number from the name.
                OfPod::Name if listed.parse::<i64>().is_ok() => continue,
                OfPod::Name => pod.clone(),
                OfPod::Ordinal => ordinal.to_string(),
            };

            if listed != own {
                let words = WrongIdentity {
                    pod: &pod,
                    identity: identity.name.name(),
                    own: &own,
                    setting: list.setting.name.name(),
                    listed,
                };
                findings.push(member.finding(&list.setting, view.review, words));
                break;
            }
        }
    }
    Ok(())
}
