//! The cases of `test-data/fix`, and the law that `quorate fix` makes no row of the map worse.
#![expect(
    clippy::unwrap_used,
    reason = "clippy takes helpers of tests for other code"
)]

use std::collections::BTreeMap;
use std::fs;
use std::path::{Path, PathBuf};

use corpus::has_program;
use quorate::input::{Content, Input};
use quorate::{Checker, Config, Report, System, fix};
use rayon::prelude::*;
use serde_json::Value;
use walkdir::WalkDir;

use crate::support::{command, printed};

pub(crate) fn files(folder: &Path) -> Vec<PathBuf> {
    let entries = WalkDir::new(folder).sort_by_file_name().into_iter();
    let paths = entries.map(|entry| entry.unwrap().into_path());
    paths
        .filter(|path| path.extension().is_some_and(|ending| ending == "yaml"))
        .collect()
}

#[test]
fn each_case_is_fixed_as_its_header_says() {
    let mut headers = files(&corpus::root().join("test-data/fix"));
    headers.retain(|file| file.ends_with("quorate.yaml"));
    assert!(!headers.is_empty());

    headers.par_iter().for_each(|header| check_case(header));
}

pub(crate) fn copy_files(from: &Path, to: &Path) {
    for entry in WalkDir::new(from)
        .into_iter()
        .flatten()
        .filter(|it| it.path().is_file())
    {
        let copy = to.join(entry.path().strip_prefix(from).unwrap());
        fs::create_dir_all(copy.parent().unwrap()).unwrap();
        fs::copy(entry.path(), copy).unwrap();
    }
}

fn check_case(header: &Path) {
    let (case, copy) = (header.parent().unwrap(), tempfile::tempdir().unwrap());
    let header = fs::read_to_string(header).unwrap();
    let expected = |key| {
        header
            .lines()
            .filter_map(move |line| line.strip_prefix(key))
    };
    let needs_programs = header.contains("# chart: ") || case.join("overlays").exists();
    if needs_programs && !(has_program(&["helm"]) && has_program(&["kustomize", "kubectl"]))
        || header.contains("# link: ") && !cfg!(unix)
    {
        return;
    }

    copy_files(case, copy.path());
    fs::create_dir(copy.path().join(".git")).unwrap();
    for name in expected("# chart: ") {
        let chart = Path::new("charts").join(name);
        copy_files(
            &corpus::root().join("test-data/values").join(&chart),
            &copy.path().join(chart),
        );
    }
    #[cfg(unix)]
    for (name, target) in expected("# link: ").filter_map(|link| link.split_once(' ')) {
        std::os::unix::fs::symlink(target, copy.path().join(name)).unwrap();
    }

    let report: Value =
        serde_json::from_str(&printed(copy.path(), &["check", "--format", "json"])).unwrap();
    let arguments: Vec<_> = expected("# arguments: ")
        .flat_map(str::split_whitespace)
        .collect();
    let output = command(copy.path(), &["fix"])
        .args(&arguments)
        .output()
        .unwrap();
    let told = String::from_utf8(output.stdout).unwrap();
    let context = format!("{}\n{told}", case.display());

    let code = expected("# exit: ")
        .next()
        .map_or(0, |code| code.parse().unwrap());
    assert_eq!(output.status.code(), Some(code), "{context}");
    assert!(
        expected("# says: ").all(|text| told.contains(text)),
        "{context}"
    );

    let now = |file: &PathBuf| {
        fs::read_to_string(copy.path().join(file.strip_prefix(case).unwrap())).unwrap()
    };
    let mut changed = files(case);
    changed.retain(|file| fs::read_to_string(file).unwrap() != now(file));
    let wanted = expected("# changes: ").flat_map(str::split_whitespace);
    assert_eq!(
        changed,
        wanted.map(|file| case.join(file)).collect::<Vec<_>>(),
        "{context}"
    );
    let texts: String = changed.iter().map(now).collect();
    assert!(
        expected("# writes: ").all(|text| texts.contains(text)),
        "{context}{texts}"
    );
    assert!(
        !expected("# keeps out: ").any(|text| texts.contains(text)),
        "{context}{texts}"
    );

    for finding in report["findings"]
        .as_array()
        .unwrap()
        .iter()
        .filter(|_| arguments.is_empty())
    {
        let code = finding["code"].as_str().unwrap();
        let is_offered =
            told.contains(&format!("fixed {code}")) || expected("# offers: ").any(|it| it == code);
        assert_eq!(finding["fixable"], is_offered, "{finding}\n{context}");
    }
}

#[test]
fn the_map_advises_no_spreading_that_leaves_members_pending() {
    let set =
        fs::read_to_string(corpus::root().join("test-data/fix/too-few-nodes/store.yaml")).unwrap();
    let claim = "  volumeClaimTemplates: [{ metadata: { name: data }, spec: { storageClassName: near } }]\n  template:";
    let class = "---\napiVersion: storage.k8s.io/v1\nkind: StorageClass\nmetadata: { name: near }\nprovisioner: example.com/disk\n\
                 allowedTopologies: [{ matchLabelExpressions: [{ key: topology.kubernetes.io/zone, values: [a, b] }] }]\n";
    let with_class = set.replace("  template:", claim) + class;
    let resource = "apiVersion: postgresql.cnpg.io/v1\nkind: Cluster\nmetadata: { name: db }\nspec: { instances: 3, storage: { size: 1Gi } }\n";

    for (size, manifests, advice) in [
        ("zones: 3", &*set, "minDomains: 3"),
        ("zones: 2", &set, "the cluster has 2 of the 3 zones"),
        (
            "nodes: 2",
            &set,
            "the cluster has 2 nodes, and the members need 3 zones",
        ),
        (
            "zones: 3",
            &with_class,
            "the StorageClass allows 2 of the 3 zones",
        ),
        ("nodes: 2", resource, "first provide 3 nodes"),
    ] {
        let folder = tempfile::tempdir().unwrap();
        let config = format!("environments: {{ '*': {{ {size} }} }}");
        fs::write(folder.path().join("quorate.yaml"), config).unwrap();
        fs::write(folder.path().join("store.yaml"), manifests).unwrap();

        let map = printed(folder.path(), &["map"]);
        assert!(map.contains(advice), "{size}: {map}");
        // Two zones suffice for the resource, so its advice stays, under the condition that there are zones.
        let conditional = "if the cluster has 3 zones or more, spread the members";
        assert_eq!(
            map.contains("minDomains"),
            advice.contains("minDomains") || (manifests == resource && map.contains(conditional)),
            "{size}: {map}"
        );
    }
}

/// Returns the manifests of a case without its header, which is no object.
pub(crate) fn manifests(file: &Path) -> String {
    let text = fs::read_to_string(file).unwrap_or_default();
    match text.split_once("\n---\n") {
        Some((header, rest)) if header.lines().any(|line| line.starts_with("expect:")) => {
            rest.to_owned()
        }
        _ => text,
    }
}

pub(crate) fn input(text: &str) -> [Input; 1] {
    [Input {
        name: "case.yaml".to_owned(),
        content: Content::Text(text.into()),
        folder: None,
    }]
}

/// Returns the systems by their name and their kind. The parts of one custom resource have the same name.
fn by_name(report: &Report) -> BTreeMap<(&str, Option<&str>), Vec<&System>> {
    let mut systems = BTreeMap::<_, Vec<_>>::new();
    for system in &report.systems {
        let key = (system.name.as_str(), system.system);
        systems.entry(key).or_default().push(system);
    }
    systems
}

#[test]
fn after_fix_no_row_of_the_map_is_worse() {
    let mut cases = files(&corpus::root().join("test-data"));
    cases.extend(files(
        &Path::new(env!("CARGO_MANIFEST_DIR")).join("tests/data"),
    ));

    // In a small cluster, a wrong number of nodes or zones leaves members Pending.
    let small = "environments: { '*': { nodes: 3, zones: 2 } }\nsettings: { anti-affinity: { zones: warn } }";
    let (placement, others): (Vec<_>, Vec<_>) = cases
        .into_iter()
        .partition(|case| case.iter().any(|part| part == "anti-affinity"));
    for (config, cases) in [("scope: stateful", others), (small, placement)] {
        let config = Config::parse("quorate.yaml", config.as_bytes(), PathBuf::new()).unwrap();
        let checker = Checker::configured(&config).unwrap().without_rendering();
        let mapper = Checker::mapping(&config).unwrap().without_rendering();

        let fixed = |text: &String| {
            let report = checker.check(&input(text));
            fix::fixes(&report, |_| Ok(text.clone()))
                .files
                .pop()
                .map(|file| file.new)
        };
        let is_changed = |case: &&PathBuf| {
            let old = manifests(case);
            let before = mapper.check(&input(&old));
            if before.systems.is_empty() {
                return false;
            }
            let Some(new) = std::iter::successors(fixed(&old), fixed).take(8).last() else {
                return false;
            };
            let after = mapper.check(&input(&new));
            let (before, after) = (by_name(&before), by_name(&after));
            assert!(before.keys().eq(after.keys()), "{}", case.display());
            for (old, new) in before.values().zip(after.values()) {
                // Shards are one entry, with their worst rows, until each has a budget of its own.
                assert!(
                    old.len() == new.len() || old.len() == 1,
                    "{}",
                    case.display()
                );
                for (old, new) in old.iter().cycle().zip(new) {
                    for (old, new) in old.disruptions.iter().zip(&new.disruptions) {
                        assert!(new.outcome <= old.outcome, "{}: {new:#?}", case.display());
                    }
                }
            }
            true
        };
        let step = corpus::sample_step(8);
        assert!(cases.par_iter().step_by(step).filter(is_changed).count() > 100 / step);
    }
}
