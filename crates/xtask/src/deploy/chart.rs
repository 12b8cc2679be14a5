//! Derives the parts of the Helm chart that depend on the policies.

use std::fmt::Write as _;
use std::path::Path;

use anyhow::{Context, Result};
use fs_err as fs;
use serde_json::{Map, json};

use super::facts::{Policy, rules};
use super::schema;
use crate::derived::{COMMAND, Derived, MARKS, between, part, whole};
use crate::{settings, yaml};

/// The folder of the chart.
pub(crate) const CHART: &str = "deploy/helm/quorate";

pub(super) fn derived(root: &Path, policies: &[Policy]) -> Result<Vec<Derived>> {
    // All policies have the version of the workspace.
    let version = policies
        .first()
        .map_or("0.0.0", |policy| policy.version.as_str());
    let marks = ("# policies:begin", "# policies:end");
    let table = table(policies)?;
    let chart_schema = fs::read_to_string(root.join(CHART).join("values.schema.json"))
        .context("the chart has no schema")?;
    Ok(vec![
        whole(
            root,
            "docs/quorate.schema.json",
            schema::of_checker(&chart_schema, policies)?,
        ),
        part(root, &format!("{CHART}/Chart.yaml"), |text| {
            versioned(text, version)
        })?,
        whole(root, &format!("{CHART}/policies.yaml"), facts(policies)?),
        part(root, &format!("{CHART}/values.yaml"), |text| {
            between("values.yaml", marks, text, &values(policies))
        })?,
        part(root, &format!("{CHART}/values.schema.json"), |text| {
            schema::with_policies(text, policies)
        })?,
        part(root, &format!("{CHART}/README.md"), |text| {
            between("the chart's README.md", MARKS, text, &table)
        })?,
    ])
}

/// Returns the data for the templates: all facts that differ between policies.
fn facts(policies: &[Policy]) -> Result<String> {
    let mut facts = Map::new();
    for policy in policies {
        let fact = json!({
            "version": policy.version,
            "severity": policy.severity()?,
            "category": policy.category()?,
            "mutates": policy.metadata.mutating,
            "backgroundAudit": policy.metadata.background_audit,
            "rules": policy.metadata.rules,
            "contextAwareResources": policy.look_ups(),
            "grants": rules(&policy.grants()?),
        });
        facts.insert(policy.name.clone(), fact);
    }
    Ok(format!(
        "# The rules and permissions of the policies. Written by {COMMAND} from their metadata.yml.\n{}",
        yaml::write(&facts)?
    ))
}

/// Returns the values: an entry for each policy, with the keys that most people change.
fn values(policies: &[Policy]) -> String {
    let mut text = String::new();
    for policy in policies {
        // Writing to a String cannot fail.
        let _ = writeln!(text, "  {}:\n    enabled: true", policy.name);
        if policy.metadata.mutating {
            text.push_str("    variant: validating\n");
        }
        text.push_str("    settings: {}\n");
    }
    text + "  "
}

/// Returns Chart.yaml with this version, for both the chart and the policies that it installs.
fn versioned(text: &str, version: &str) -> Result<String> {
    let mut found = 0;
    let lines: Vec<String> = text
        .lines()
        .map(|line| match line.split_once(':') {
            Some((key @ ("version" | "appVersion"), _)) => {
                found += 1;
                format!("{key}: {version}")
            }
            _ => line.to_owned(),
        })
        .collect();
    (found == 2)
        .then(|| lines.join("\n") + "\n")
        .context("Chart.yaml must have one version and one appVersion")
}

/// Returns the table for the chart's README, with the variants, look-ups and settings of each policy.
fn table(policies: &[Policy]) -> Result<String> {
    let mut table =
        "| policy | severity | variants | lookups | own settings |\n|---|---|---|---|---|\n"
            .to_owned();
    for policy in policies {
        let variants = if policy.metadata.mutating {
            "validating, mutating, both"
        } else {
            "validating"
        };
        let kinds = policy.metadata.context_aware_resources.iter();
        let look_ups = listed(kinds.map(|resource| resource.kind.clone()));
        let settings = settings::own(policy.entry).into_iter();
        let settings = listed(settings.map(|setting| format!("`{}`", setting.key)));
        let name = &policy.name;
        let _ = writeln!(
            table,
            "| [`{name}`](https://github.com/quorate/quorate/blob/main/policies/{name}/README.md) | {} | {variants} | {look_ups} | {settings} |",
            policy.severity()?,
        );
    }
    Ok(table)
}

/// Returns the items for a cell of the table.
fn listed(items: impl Iterator<Item = String>) -> String {
    let items: Vec<String> = items.collect();
    if items.is_empty() {
        "none".to_owned()
    } else {
        items.join(", ")
    }
}
