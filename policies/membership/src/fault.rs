//! Reports the settings that the catalogue lists as faults of a system.

use policy::{Findings, Level, Words};
use serde::Serialize;
use workload::launch::Traces;

use crate::View;

#[derive(Serialize)]
struct Fault<'a> {
    container: &'a str,
    /// The setting or the command.
    setting: String,
    #[serde(skip)]
    seen: String,
    #[serde(skip)]
    why: &'static str,
    #[serde(skip)]
    fix: &'static str,
}

impl Words for Fault<'_> {
    fn reason(&self) -> String {
        format!("in container \"{}\", {}", self.container, self.seen)
    }

    fn why(&self) -> String {
        self.why.to_owned()
    }

    fn fix(&self) -> String {
        self.fix.to_owned()
    }
}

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

            let (name, image) = (member.container.name, member.container.image);
            let value = seen.name.as_str().into();
            let words = Fault {
                container: name,
                setting: seen.name,
                seen: seen.words,
                why: fault.why,
                fix: fault.fix,
            };
            let finding = view.review.error_at(&seen.place, value, words);
            findings.push(finding.about(name).in_container(name, image).level(level));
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
