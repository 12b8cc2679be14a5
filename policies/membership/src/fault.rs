//! Reports the settings that the catalogue lists as faults of a system.

use policy::{Findings, Level, Plain};
use serde_json::json;
use workload::launch::Traces;

use crate::View;

/// Adds the faults with the code of the rule that the manifests prove.
pub(crate) fn report(view: &View<'_>, findings: &mut Findings<'_>, level: Level) {
    let Some(ensemble) = &view.ensemble else {
        return;
    };
    let code = findings.code();
    for member in &ensemble.members {
        let traces = Traces::new(&member.launch, ensemble.set.replicas);
        let faults = member.system.faults().iter();
        for fault in faults.filter(|fault| fault.code == code) {
            let Some(seen) = traces.prove(&fault.signs) else {
                continue;
            };

            let name = member.container.name;
            let words = Plain {
                reason: &format!("in container \"{name}\", {}", seen.words),
                why: fault.why,
                fix: fault.fix,
            };
            let words = words.with(json!({ "container": name, "setting": seen.name }));
            let finding = view.review.error_at(&seen.place, seen.name.into(), words);
            findings.push(finding.about_container(&member.container).level(level));
        }
    }
}

#[cfg(test)]
mod tests {
    use workload::catalogue::SYSTEMS;

    #[test]
    fn each_fault_of_the_catalogue_has_a_rule() {
        for fault in SYSTEMS.iter().flat_map(|system| system.faults()) {
            let mut rules = crate::findings::ALL.iter();
            assert!(rules.any(|rule| rule.code == fault.code), "{}", fault.code);
        }
    }
}
