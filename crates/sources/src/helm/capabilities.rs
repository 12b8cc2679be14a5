//! Tells charts which API versions a current cluster serves.

use std::collections::BTreeSet;
use std::fs;
use std::path::Path;

use cluster::resources::{removed, served_by_default};
use walkdir::WalkDir;

use crate::helm::charts::unpack;

/// Returns what a current API server serves, as charts ask for it: `apps/v1,apps/v1/StatefulSet` and so on.
pub(crate) fn served() -> String {
    let names = served_by_default()
        .flat_map(|(version, kind)| [version.to_owned(), format!("{version}/{kind}")]);
    let names: BTreeSet<String> = names.collect();
    Vec::from_iter(names).join(",")
}

/// Returns the output of `helm template` with the API versions that the chart writes in a cluster.
///
/// `helm template` tells a chart that removed versions such as `policy/v1beta1` are served, and no flag changes that.
/// If the chart asks for such a version, its objects get the successor. Without a successor, they are left out.
/// This misses other fields that depend on the answer, and questions in a packed dependency of a packed chart.
pub(crate) fn as_in_cluster(output: Vec<u8>, chart: &Path) -> Vec<u8> {
    let text = String::from_utf8_lossy(&output);
    let mut questions = None;
    let mut documents = Vec::new();
    for document in text.split("\n---\n") {
        let version = field(document, "apiVersion:");
        let removed = removed(version, field(document, "kind:")).filter(|_| {
            let questions = questions.get_or_insert_with(|| self::questions(chart));
            questions.contains(&format!("Has \"{version}\""))
        });

        match removed.map(|removed| removed.replacement) {
            None => documents.push(document.to_owned()),
            Some(None) => {}
            Some(Some(successor)) => {
                let line = |line: &str| match line.strip_prefix("apiVersion:") {
                    Some(_) => format!("apiVersion: {successor}\n"),
                    None => line.to_owned(),
                };
                documents.push(document.split_inclusive('\n').map(line).collect());
            }
        }
    }

    match questions {
        Some(_) => documents.join("\n---\n").into_bytes(),
        None => output,
    }
}

/// Returns the value of a field at the top of a document.
fn field<'a>(document: &'a str, key: &str) -> &'a str {
    let value = document.lines().find_map(|line| line.strip_prefix(key));
    value.unwrap_or_default().trim().trim_matches(['"', '\''])
}

/// Returns the lines in which a chart, packed or not, asks for API versions.
fn questions(chart: &Path) -> String {
    let files = WalkDir::new(chart).follow_links(true).into_iter().flatten();
    let texts = files
        .filter(|file| file.file_type().is_file())
        .flat_map(|file| match file.path().extension() {
            Some(ending) if ending == "tgz" => unpack(file.path()).into_values().collect(),
            _ => Vec::from_iter(fs::read_to_string(file.path())),
        });

    let mut questions = String::new();
    for text in texts {
        questions.extend(text.lines().filter(|line| line.contains("APIVersions.Has")));
    }
    questions
}
