//! Checks rules for the whole workspace that no compiler checks: links, names, cases, dependencies and licences.

#![expect(clippy::expect_used, reason = "this is how a test fails")]

use std::collections::BTreeSet;
use std::fs;
use std::path::Path;

use cargo_metadata::{DependencyKind, MetadataCommand, Package};
use corpus::{Expect, root};
use spdx::{Expression, ParseMode};

use crate::support::{folders, run};

/// Folders of `test-data` that are not the cases of a policy.
const OTHER_DATA: &[&str] = &[
    "admission-reviews",
    "changes",
    "chart",
    "demo",
    "deployers",
    "doubts",
    "ensembles",
    "fix",
    "openapi",
    "recorded",
    "released",
    "secrets",
    "strict",
    "survives",
    "systems",
    "values",
];

/// The licences that may be linked, as SPDX names them. They require no more than a notice from a distributor.
const LICENCES: [&str; 11] = [
    "0BSD",
    "Apache-2.0",
    "Apache-2.0 WITH LLVM-exception",
    "BSD-2-Clause",
    "BSD-3-Clause",
    "CC0-1.0",
    "ISC",
    "MIT",
    "Unicode-3.0",
    "Unlicense",
    "Zlib",
];

/// The crates that a policy's module may depend on. The size limit of a module covers the crates that these need.
const GUEST_CRATES: [&str; 9] = [
    "anyhow",
    "foldhash",
    "k8s-openapi",
    "kubewarden-policy-sdk",
    "quorate-policy",
    "quorate-workload",
    "serde",
    "serde_json",
    "wapc-guest",
];

/// Returns the packages that `cargo metadata` names with these options.
fn packages(options: &[&str]) -> Vec<Package> {
    let options: Vec<_> = options.iter().map(ToString::to_string).collect();
    let mut command = MetadataCommand::new();
    command.current_dir(root()).other_options(options);
    command.exec().expect("cargo metadata").packages
}

/// Returns every text file that git tracks or would track, with its name.
fn texts() -> Vec<(String, String)> {
    let args = [
        "ls-files",
        "-z",
        "--cached",
        "--others",
        "--exclude-standard",
    ];
    let listed = run(&root(), "git", &args);
    let files: BTreeSet<&str> = listed.split_terminator('\0').collect();
    assert!(files.contains("Cargo.toml"), "git lists no Cargo.toml");
    let text = |name: &str| Some((name.to_owned(), fs::read_to_string(root().join(name)).ok()?));
    files.into_iter().filter_map(text).collect()
}

/// The template of a policy and the policies of earlier releases have the links that they need in the folder `policies` of the root.
const ELSEWHERE: &str = "/policies/";

/// Fails with all errors, one on each line.
fn none(wrong: &[String]) {
    assert!(wrong.is_empty(), "\n{}\n", wrong.join("\n"));
}

#[test]
fn no_file_names_the_machine_that_it_was_written_on() {
    let homes = [
        concat!("/ro", "ot/"),
        concat!("/wo", "rk/"),
        concat!("/Us", "ers/"),
    ];
    // In a longer path or an address, this is another folder.
    let is_start =
        |before: &str| !before.ends_with(|c: char| c.is_alphanumeric() || "_.-}".contains(c));
    let names_home = |line: &str| {
        homes.iter().any(|home| {
            line.match_indices(home)
                .any(|(at, _)| is_start(&line[..at]))
        })
    };
    let mut wrong = Vec::new();
    for (name, text) in texts() {
        let lines = text
            .lines()
            .enumerate()
            .filter(|(_, line)| names_home(line));
        wrong.extend(lines.map(|(number, line)| format!("{name}:{}: {}", number + 1, line.trim())));
    }
    none(&wrong);
}

#[test]
fn every_link_of_a_page_leads_to_something_that_is_here() {
    let is_page = |name: &str| Path::new(name).extension() == Some("md".as_ref());
    let mut pages = texts();
    pages.retain(|(name, _)| is_page(name) && !name.contains(ELSEWHERE));
    // GitHub makes anchors of headings, and a page can have its own.
    let anchor = |heading: &str| {
        let words = heading.trim_start_matches('#').trim().to_lowercase();
        let mut anchor = words.replace(' ', "-");
        anchor.retain(|c| c.is_alphanumeric() || "-_".contains(c));
        anchor
    };
    let anchors = |text: &str| -> BTreeSet<String> {
        let headings = text.lines().filter(|line| line.starts_with('#'));
        let given = text.split("<a id=\"").skip(1);
        let given = given.filter_map(|rest| Some(rest.split_once('"')?.0.to_owned()));
        headings.map(anchor).chain(given).collect()
    };
    let (mut links, mut wrong) = (0, Vec::new());
    for (name, text) in &pages {
        let folder = root().join(name).with_file_name("");
        let targets = text.split("](").skip(1);
        for target in targets.filter_map(|rest| Some(rest.split_once(')')?.0)) {
            // Addresses outside this repository, and placeholders of the templates.
            if target.contains("://") || target.contains("{{") {
                continue;
            }
            links += 1;
            let (file, anchor) = target.split_once('#').unwrap_or((target, ""));
            let file = if file.is_empty() {
                root().join(name)
            } else {
                folder.join(file)
            };
            let holds = |anchor: &str| {
                fs::read_to_string(&file).is_ok_and(|text| anchors(&text).contains(anchor))
            };
            if !file.exists() || !anchor.is_empty() && !holds(anchor) {
                wrong.push(format!("{name}: {target}"));
            }
        }
    }
    assert!(links > 50, "{links} links");
    none(&wrong);
}

#[test]
fn a_policy_has_one_name_everywhere() {
    let policies = folders("policies");
    assert!(policies.contains("odd-replicas"), "{policies:?}");
    let mut with_cases = folders("test-data");
    with_cases.retain(|name| !OTHER_DATA.contains(&name.as_str()));
    assert_eq!(policies, with_cases, "policies/NAME and test-data/NAME");
    let packages = packages(&["--no-deps"]);
    for policy in &policies {
        let name = format!("quorate-{policy}");
        let is_there = packages.iter().any(|package| package.name == name);
        assert!(is_there, "policies/{policy} holds another package");
    }
}

/// Without an accepted case, a policy could deny everything, and no test would fail.
#[test]
fn every_policy_has_cases_that_it_accepts_and_that_it_denies() {
    for policy in folders("policies") {
        let cases = corpus::cases(&policy).expect("cases");
        for expect in [Expect::Accept, Expect::Deny] {
            let has_one = cases.iter().any(|case| case.header.expect == expect);
            assert!(
                has_one,
                "test-data/{policy}: no case has `expect: {expect:?}`"
            );
        }
    }
}

/// Without a case, no test would notice a wrong finding.
#[test]
fn every_finding_of_a_policy_occurs_in_a_case() {
    let mut wrong = Vec::new();
    for policy in builtin::POLICIES {
        let cases = corpus::cases(policy.name).expect("cases");
        let told: BTreeSet<&str> = cases
            .iter()
            .flat_map(|case| &case.header.findings)
            .flat_map(|finding| finding.split(' '))
            .collect();
        let declarations = (policy.declarations)();
        assert!(!declarations.is_empty(), "{} has no finding", policy.name);
        let untold = declarations
            .iter()
            .filter(|finding| !told.contains(finding.code));
        wrong.extend(
            untold.map(|finding| {
                format!("test-data/{}: no case has `{}`", policy.name, finding.code)
            }),
        );
    }
    none(&wrong);
}

#[test]
fn guests_name_few_crates() {
    let (policies, mut wrong) = (folders("policies"), Vec::new());
    for package in packages(&["--no-deps"]) {
        let name = package.name.trim_start_matches("quorate-");
        if !policies.contains(name) && !["policy", "workload"].contains(&name) {
            continue;
        }
        let linked = package
            .dependencies
            .iter()
            .filter(|dependency| dependency.kind == DependencyKind::Normal);
        let others = linked.filter(|dependency| !GUEST_CRATES.contains(&dependency.name.as_str()));
        wrong.extend(others.map(|dependency| format!("{} uses {}", package.name, dependency.name)));
    }
    none(&wrong);
}

/// Checks only the dependencies for this machine, because those for other platforms are not downloaded.
#[test]
fn every_crate_has_a_licence_that_we_may_link() {
    let host = run(&root(), "rustc", &["--print", "host-tuple"]);
    let mut packages = packages(&["--locked", "--filter-platform", host.trim()]);
    assert!(packages.len() > 100, "{} packages", packages.len());
    packages.retain(|package| !may_be_linked(package.license.as_deref()));
    let line = |package: &Package| format!("{}: {:?}", package.name, package.license);
    none(&packages.iter().map(line).collect::<Vec<_>>());
}

fn may_be_linked(licence: Option<&str>) -> bool {
    // Some crates still write `A/B` for `A OR B`.
    let expression =
        licence.and_then(|licence| Expression::parse_mode(licence, ParseMode::LAX).ok());
    expression.is_some_and(|expression| {
        expression.evaluate(|licence| LICENCES.contains(&licence.to_string().as_str()))
    })
}

#[test]
fn a_licence_that_asks_more_is_refused() {
    for linked in [
        "GPL-3.0-only OR MIT",
        "MIT/Apache-2.0",
        "Apache-2.0 WITH LLVM-exception",
    ] {
        assert!(may_be_linked(Some(linked)), "{linked}");
    }
    for refused in [
        None,
        Some("GPL-3.0-only"),
        Some("MIT AND GPL-3.0-only"),
        Some("MIT WITH LLVM-exception"),
    ] {
        assert!(!may_be_linked(refused), "{refused:?}");
    }
}
