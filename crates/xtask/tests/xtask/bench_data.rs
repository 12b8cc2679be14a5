//! Tests that `cargo xtask bench-data` writes the manifests that it promises.

use crate::support::Folder;

/// Returns the texts of the written files.
fn written(args: &str) -> Vec<String> {
    let folder = Folder::new();
    folder.succeeds(&format!("bench-data {args} --out data"));
    let read = |name: String| folder.read(&format!("data/{name}"));
    folder.names("data").into_iter().map(read).collect()
}

fn count(files: &[String], text: &str) -> usize {
    files.iter().map(|file| file.matches(text).count()).sum()
}

#[test]
fn bundles_are_as_many_and_as_big_as_said() {
    let files = written("--bundles 1000");
    assert_eq!(files.len(), 100);
    for kind in ["Service", "PodDisruptionBudget", "StatefulSet"] {
        assert_eq!(count(&files, &format!("kind: {kind}\n")), 1000, "{kind}");
    }
    // Ten bundles of three objects.
    assert_eq!(count(&files, "namespace: team-0\n"), 30);
    assert_eq!(count(&files, "namespace: team-99\n"), 30);
    let bytes = files.concat().len();
    assert!(
        (2_800_000..3_000_000).contains(&bytes),
        "2.9 KB each, but {bytes} for 1000"
    );
    assert_eq!(count(&files, "{"), 0, "a placeholder is left");
}

#[test]
fn every_set_has_a_name_of_its_own() {
    let files = written("--bundles 7 --per-namespace 7");
    assert_eq!(files.len(), 7);
    assert_eq!(count(&files, "namespace: team-0\n"), 21);
    for number in 0..7 {
        assert_eq!(count(&files, &format!("serviceName: zk-{number}\n")), 1);
    }
}

#[test]
fn the_same_is_written_every_time() {
    let args = "--bundles 120 --broken 30";
    assert_eq!(written(args), written(args));
}

#[test]
fn as_many_are_broken_as_asked_in_three_ways() {
    let files = written("--bundles 100 --broken 30");
    assert_eq!(count(&files, "replicas: 4\n"), 10);
    assert_eq!(count(&files, "kind: PodDisruptionBudget\n"), 90);
    assert_eq!(count(&files, "instance: zookeeper\n"), 10);
}

#[test]
fn a_folder_with_something_in_it_is_left_alone() {
    let folder = Folder::new();
    folder.write("mine", "mine");
    folder.fails("bench-data --bundles 1 --out .", "is not empty\n");
    assert_eq!(folder.names(""), ["mine"]);
}

#[test]
fn none_and_more_than_all_are_refused() {
    let folder = Folder::new();
    for args in ["--bundles 0 --broken 1", "--bundles 1 --broken 101"] {
        let (code, ..) = folder.xtask(&format!("bench-data {args} --out data"));
        assert_eq!(code, Some(2), "{args}");
        assert!(!folder.join("data").exists());
    }
}
