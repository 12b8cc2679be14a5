//! Nothing gives the members their numbers, so the image gives all the same one.

use policy::quorum::all_members;
use policy::{Finding, Findings, Problem, RuleError, Words};
use serde::Serialize;
use workload::catalogue::{Declared, topic};
use workload::launch::Answer;

use crate::View;

#[derive(Serialize)]
struct DefaultIdentity<'a> {
    container: &'a str,
    members: i64,
    /// The number of the first pod.
    first: i64,
    #[serde(skip)]
    setting: &'static Declared<'static>,
    /// The number that the image gives each member.
    #[serde(skip)]
    default: &'static str,
}

impl Words for DefaultIdentity<'_> {
    fn reason(&self) -> String {
        let Self {
            container, default, ..
        } = self;
        let variable = self.setting.variable().unwrap_or_default();
        format!(
            "container {container:?} has no {variable}, so the image gives {} the number {default}",
            all_members(self.members)
        )
    }

    fn why(&self) -> String {
        match self.setting.file {
            Some(file) => format!(
                "they do not form a cluster, unless each volume already has a file {file} with another number"
            ),
            None => "they do not form a cluster".to_owned(),
        }
    }

    fn fix(&self) -> String {
        self.setting.fix_with("first", &self.first.to_string())
    }
}

pub(super) fn check(view: &View<'_>, findings: &mut Findings<'_>) -> Result<(), RuleError> {
    let Some(ensemble) = &view.ensemble else {
        return Ok(());
    };
    for member in &ensemble.members {
        let Some(setting) = member.system.setting(topic::IDENTITY) else {
            continue;
        };
        let Answer::Default(default) = member.launch.setting(setting) else {
            continue;
        };

        let container = &member.container;
        let words = DefaultIdentity {
            container: container.name,
            members: ensemble.set.replicas,
            first: ensemble.set.first_ordinal,
            setting,
            default,
        };
        let finding =
            Finding::warning(container.node.path().field("env"), Problem::Required, words);
        findings.push(finding.about_container(container));
    }
    Ok(())
}
