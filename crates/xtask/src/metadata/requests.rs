//! The part of `metadata.yml` that follows from `TARGETS` and `MUTATES` of a policy.

use std::collections::BTreeMap;
use std::fmt::Write as _;

use anyhow::Result;
use cluster::Resources;
use fs_err as fs;
use policy::{Entry, Target};

use super::Metadata;
use crate::derived::between;
use crate::package::Package;
use crate::settings;

const MARKS: (&str, &str) = (
    "# `make generate` writes this part from `TARGETS` and `MUTATES`.",
    "# The generated part ends here.",
);

/// Returns the metadata of a policy, with these additional annotations.
pub(crate) fn metadata(
    policy: &Package,
    annotations: &BTreeMap<String, String>,
) -> Result<Metadata> {
    let name = format!("policies/{}/metadata.yml", policy.name);
    let text = file(policy)?;
    Ok(Metadata::from_yaml(&name, text.as_bytes(), annotations)?)
}

/// Returns the `metadata.yml` of a policy with that part written anew. Policies of earlier releases have no such part.
pub(crate) fn file(policy: &Package) -> Result<String> {
    let name = format!("policies/{}/metadata.yml", policy.name);
    let text = fs::read_to_string(policy.folder.join("metadata.yml"))?;
    if !text.contains(MARKS.0) {
        return Ok(text);
    }
    between(&name, MARKS, &text, &part(settings::policy(&policy.name)?)?)
}

fn part(policy: &Entry) -> Result<String> {
    let resources = Resources::built_in();
    // A subresource needs its own rule: the audit scanner cannot list it, and skips rules without CREATE.
    let rule_of = |target: &Target| {
        let served = resources.equivalents(target.group, "v1", target.kind);
        let mut versions: Vec<_> = served.iter().map(|it| it.version.to_string()).collect();
        versions.sort();
        (
            target.group,
            versions,
            target.subresource,
            target.operations,
        )
    };
    let mut text = "rules:\n".to_owned();
    for targets in policy.targets.chunk_by(|a, b| rule_of(a) == rule_of(b)) {
        let (group, versions, subresource, operations) = rule_of(&targets[0]);
        let group = if group.is_empty() { "\"\"" } else { group };
        let below = subresource.map_or(String::new(), |name| format!("/{name}"));
        let names: Vec<_> = targets
            .iter()
            .map(|it| format!("{}{below}", it.resource))
            .collect();
        let operations: Vec<_> = operations
            .iter()
            .map(|operation| operation.as_str())
            .collect();
        writeln!(text, "- apiGroups: [{group}]")?;
        writeln!(text, "  apiVersions: [{}]", versions.join(", "))?;
        writeln!(text, "  resources: [{}]", names.join(", "))?;
        writeln!(text, "  operations: [{}]", operations.join(", "))?;
    }
    let whole = policy.targets.iter().filter(|it| it.subresource.is_none());
    let kinds = whole
        .map(|target| target.kind)
        .collect::<Vec<_>>()
        .join(", ");
    writeln!(text, "mutating: {}", policy.mutates)?;
    writeln!(text, "annotations:\n  io.artifacthub.resources: {kinds}")?;
    Ok(text)
}
