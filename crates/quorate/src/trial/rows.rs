//! Copies changed advice into the rows of the map.

use std::sync::Arc;

use foldhash::HashMap;

use crate::model::report::Report;

/// Gives the rows of all systems the advice that the findings at `positions` have now.
pub(crate) fn update_advice(report: &mut Report, positions: &[usize]) {
    let mut by_object: HashMap<_, Vec<_>> = HashMap::default();
    for finding in positions
        .iter()
        .map(|position| &report.diagnostics[*position])
    {
        for variant in finding.variants() {
            by_object.entry(variant).or_default().push(finding);
        }
    }

    for system in &mut report.systems {
        let parts = system.objects.iter();
        for finding in parts
            .filter_map(|part| by_object.get(&(&part.object, &part.variant)))
            .flatten()
        {
            let name = format!("{}/{}", finding.policy, finding.code);
            for row in &mut system.disruptions {
                for fix in &mut row.fixes {
                    if fix.finding.as_ref() == Some(&name) && fix.problem == finding.message {
                        fix.advice.clone_from(&finding.advice);
                    }
                }
                for known in &mut row.evidence {
                    if known.finding() == Some(&name) && known.reason == finding.message {
                        Arc::make_mut(known).advice.clone_from(&finding.advice);
                    }
                }
                if row.settle.is_some() && row.reason == finding.message {
                    row.settle = Some(finding.advice.clone());
                }
            }
        }
    }
}
