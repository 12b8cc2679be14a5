//! `deploy/krew.sh` with the archives that the release workflow builds.
#![cfg(unix)]

use std::collections::BTreeSet;
use std::fs;
use std::process::Command;

use crate::support::{Folder, objects, told};

#[test]
fn the_manifest_for_krew_has_each_archive_of_a_release() {
    let root = corpus::root();
    let workflow = fs::read_to_string(root.join(".github/workflows/release.yml")).unwrap();
    let others = workflow
        .lines()
        .filter_map(|line| line.split_once(", target: ")?.1.strip_suffix(" }"));
    let targets: BTreeSet<&str> = others.chain(["x86_64-unknown-linux-musl"]).collect();
    assert_eq!(targets.len(), 5);

    let folder = Folder::new();
    for target in &targets {
        folder.write(&format!("quorate-v1.2.3-{target}.tar.gz"), "abc");
    }
    let mut script = Command::new(root.join("deploy/krew.sh"));
    let (code, said, errors) = told(script.arg(&*folder).arg("https://a.example"));
    assert_eq!(code, Some(0), "{errors}");
    let manifest = &objects(&said)[0];
    assert_eq!(manifest["spec"]["version"], "v1.2.3");
    let platforms = manifest["spec"]["platforms"].as_array().unwrap();
    let addresses: BTreeSet<String> = platforms
        .iter()
        .map(|it| it["uri"].as_str().unwrap().to_owned())
        .collect();
    let expected = targets
        .iter()
        .map(|target| format!("https://a.example/quorate-v1.2.3-{target}.tar.gz"));
    assert_eq!(addresses, expected.collect());
    for platform in platforms {
        assert_eq!(
            platform["sha256"],
            "ba7816bf8f01cfea414140de5dae2223b00361a396177a9cb410ff61f20015ad"
        );
        let is_windows = platform["selector"]["matchLabels"]["os"] == "windows";
        assert_eq!(
            platform["bin"],
            if is_windows { "quorate.exe" } else { "quorate" }
        );
        assert_eq!(
            platform["files"][0]["from"],
            format!("*/{}", platform["bin"].as_str().unwrap())
        );
    }

    fs::remove_file(folder.join("quorate-v1.2.3-aarch64-apple-darwin.tar.gz")).unwrap();
    assert_ne!(told(&mut script).0, Some(0), "an archive is missing");
}
