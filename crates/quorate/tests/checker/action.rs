//! The script of the GitHub action that writes the summary of a pull request, with a local repository in place of GitHub.
#![cfg(unix)]
#![expect(
    clippy::unwrap_used,
    reason = "clippy takes helpers of tests for other code"
)]

use std::fs;
use std::path::Path;
use std::process::Command;

use serde_json::Value;

#[track_caller]
fn git(folder: &Path, arguments: &[&str]) -> String {
    let identity = ["-c", "user.name=a", "-c", "user.email=a@example.com"];
    let output = Command::new("git")
        .args(identity)
        .args(arguments)
        .current_dir(folder)
        .output()
        .unwrap();
    assert!(
        output.status.success(),
        "{arguments:?}: {}",
        String::from_utf8_lossy(&output.stderr)
    );
    String::from_utf8(output.stdout).unwrap().trim().to_owned()
}

/// Returns the script of a step of the action.
fn script(step: &str) -> String {
    let action =
        fs::read_to_string(corpus::root().join(".github/actions/check/action.yml")).unwrap();
    let action: Value = yaml_serde::from_str(&action).unwrap();
    let steps = action["runs"]["steps"].as_array().unwrap();
    steps.iter().find(|it| it["id"] == step).unwrap()["run"]
        .as_str()
        .unwrap()
        .to_owned()
}

#[test]
fn the_summary_shows_what_a_pull_request_does() {
    let folder = tempfile::tempdir().unwrap();
    let (github, runner, home) = (
        folder.path().join("github"),
        folder.path().join("runner"),
        folder.path().join("home"),
    );
    fs::create_dir_all(github.join("deploy")).unwrap();
    fs::create_dir_all(home.join(".cargo/bin")).unwrap();
    std::os::unix::fs::symlink(
        env!("CARGO_BIN_EXE_quorate"),
        home.join(".cargo/bin/quorate"),
    )
    .unwrap();
    let sound = fs::read_to_string(corpus::root().join("test-data/ensembles/zookeeper-sound.yaml"))
        .unwrap();
    let file = github.join("deploy/zk.yaml");
    git(&github, &["init", "--quiet", "--initial-branch", "main"]);
    for (branch, text) in [
        ("main", &sound),
        (
            "change",
            &sound.replace("maxUnavailable: 1", "maxUnavailable: 2"),
        ),
    ] {
        git(&github, &["checkout", "--quiet", "-B", branch]);
        fs::write(&file, text).unwrap();
        git(&github, &["add", "."]);
        git(&github, &["commit", "--quiet", "--message", branch]);
    }
    git(&github, &["checkout", "--quiet", "main"]);
    git(
        &github,
        &[
            "merge",
            "--quiet",
            "--no-ff",
            "--message",
            "merge",
            "change",
        ],
    );
    // As actions/checkout does it.
    let address = format!("file://{}", github.display());
    git(
        folder.path(),
        &["clone", "--quiet", "--depth", "1", &address, "runner"],
    );

    let summary = folder.path().join("summary.md");
    let mut bash = Command::new("bash");
    bash.args([
        "--noprofile",
        "--norc",
        "-eo",
        "pipefail",
        "-c",
        &script("summary"),
    ])
    .current_dir(&runner);
    bash.env("HOME", &home)
        .env("PATHS", "deploy")
        .env("GITHUB_STEP_SUMMARY", &summary);
    let output = bash
        .env("GITHUB_SHA", git(&runner, &["rev-parse", "HEAD"]))
        .output()
        .unwrap();
    assert!(
        output.status.success(),
        "{}",
        String::from_utf8_lossy(&output.stderr)
    );
    let page = "https://github.com/quorate/quorate/blob/v0.1.0/docs/findings/disruption-budget/may-lose-quorum.md";
    let expected = format!(
        "### What this change does to your systems

| system | disruption | before | now | reason |
|---|---|---|---|---|
| Apache ZooKeeper StatefulSet default/zookeeper | nodes are drained | survives | fails | the PodDisruptionBudget allows 2 of 3 members to be evicted at once ([may-lose-quorum]({page})) |
"
    );
    assert_eq!(fs::read_to_string(summary).unwrap(), expected);
}
