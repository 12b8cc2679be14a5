//! The rolling update of a Deployment starts a second database on the volume of the first.

use policy::{Finding, Findings, Plain, RuleError};
use serde_json::json;
use workload::edit::Edit;
use workload::int_or_percent::{IntOrPercent, Rounding};

use crate::View;
use crate::volume::Place;

pub(super) fn check(view: &View<'_>, findings: &mut Findings<'_>) -> Result<(), RuleError> {
    if !view.is_deployment() {
        return Ok(());
    }
    // The defaults give a surge to each rolling update, and none to `Recreate`.
    let strategy = view.review.object.dig("spec.strategy")?;
    let surge = IntOrPercent::read(&strategy.dig("rollingUpdate.maxSurge")?)?;
    let starts_second_pod = surge.is_some_and(|surge| surge.of(1, Rounding::Up) > 0);
    if !starts_second_pod || strategy.text_at("type")? == "Recreate" {
        return Ok(());
    }

    for server in view.servers()? {
        let mut all = view.data_of(server)?.into_iter();
        if let Some(data) = all.find(|it| matches!(it.place, Place::Shared(_)) && !it.is_divided) {
            let names = data.names();
            let (keeps_data, volume) = (names.keeps_data(), data.volume);
            let words = Plain {
                reason: &format!(
                    "{keeps_data} in the volume {volume}, and an update starts the new pod before the old one stops"
                ),
                why: "the new pod waits forever for the volume, or writes into the files of the old one",
                fix: "set spec.strategy to { type: Recreate }",
            };
            let edit = Edit::set(strategy.path(), json!({ "type": "Recreate" }));
            let finding = Finding::error_about(&strategy, words.with(names));
            let finding = finding.in_container(data.container.name, data.container.image);
            findings.push(finding.suggest(vec![edit]));
            break;
        }
    }
    Ok(())
}
