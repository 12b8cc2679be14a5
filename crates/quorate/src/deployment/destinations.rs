//! Divides an environment whose applications of Argo CD deploy the same object to several clusters.

use std::collections::{BTreeSet, HashMap, HashSet};
use std::sync::Arc;

use sources::Object;

use crate::deployment::environment::Environment;
use crate::model::diagnostic::Diagnostic;
use crate::model::report::Report;

/// The most objects that may be judged again for further clusters.
const MAX_SHARED: usize = 50_000;

/// Judges an environment, once for each cluster if it has several. Then the `environment` of a system is the name of its cluster.
///
/// Objects without a destination are in all clusters.
pub(crate) fn judge_each(
    environment: &Environment,
    judge: impl Fn(&Environment) -> Report,
) -> Report {
    let clusters = clusters(&environment.objects);
    if clusters.is_empty() {
        return judge(environment);
    }

    let mut all = Report::default();
    let mut known = HashSet::new();
    let fact = |finding: &Diagnostic| {
        (
            finding.object.clone(),
            finding.place.start(),
            finding.message.clone(),
        )
    };
    for cluster in clusters {
        let objects = environment.objects.iter();
        let objects = objects.filter(|object| object.cluster().is_none_or(|own| own == cluster));
        let part = Environment::new(&[0], &[objects.cloned().collect()]);
        let mut report = judge(&part);

        let own = part
            .objects
            .iter()
            .filter(|object| object.cluster().is_some());
        let own: HashSet<_> = own.map(|object| &object.identity).collect();
        for system in &mut report.systems {
            if system.objects.iter().any(|part| own.contains(&part.object)) {
                system.environment = Some(cluster.to_owned());
            }
        }

        report
            .diagnostics
            .retain(|finding| !known.contains(&fact(finding)));
        known.extend(report.diagnostics.iter().map(fact));
        all.diagnostics.append(&mut report.diagnostics);
        all.systems.append(&mut report.systems);
        all.notes.append(&mut report.notes);
        all.problems.append(&mut report.problems);
    }
    all
}

/// Returns the clusters of some objects, if two of them get an object with the same name.
fn clusters(objects: &[Arc<Object>]) -> BTreeSet<&str> {
    let mut first = HashMap::new();
    let (mut clusters, mut has_variants, mut shared) = (BTreeSet::new(), false, 0);
    for object in objects {
        let Some(cluster) = object.cluster() else {
            shared += 1;
            continue;
        };
        clusters.insert(cluster);
        has_variants |= *first.entry(&object.identity).or_insert(cluster) != cluster;
    }

    if !has_variants || shared * (clusters.len() - 1) > MAX_SHARED {
        clusters.clear();
    }
    clusters
}
