//! The reports for a person on a terminal of 80 columns, as the files in `data/reports` show them.
#![expect(clippy::unwrap_used, reason = "helpers of tests fail as tests do")]

use std::fs;
use std::path::{Path, PathBuf};
use std::process::Command;

use tempfile::TempDir;

use crate::support::{assert_snapshot, command, folder, with_stdin};

const COLUMNS: usize = 80;

fn data() -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR")).join("tests/data/reports")
}

fn example(name: &str) -> String {
    fs::read_to_string(corpus::root().join(format!("test-data/ensembles/{name}.yaml"))).unwrap()
}

/// Returns a repository with systems of each sort in two environments.
fn repository() -> TempDir {
    let others = fs::read_to_string(data().join("others.yaml")).unwrap();
    folder(&[
        ("dev/zookeeper.yaml", &example("zookeeper-broken")),
        ("prod/zookeeper.yaml", &example("zookeeper-broken")),
        ("prod/etcd.yaml", &example("etcd-broken")),
        ("prod/kafka.yaml", &example("kafka-sound")),
        ("prod/others.yaml", &others),
    ])
}

/// Returns a command with all that it prints, and its exit code.
fn run(folder: &Path, line: &str) -> String {
    let mut command = command(folder, &line.split(' ').collect::<Vec<_>>());
    let output = command
        .env("COLUMNS", COLUMNS.to_string())
        .output()
        .unwrap();
    let errors = String::from_utf8(output.stderr).unwrap();
    // A slow machine adds lines of progress.
    let errors = errors
        .split_inclusive('\n')
        .filter(|line| line.contains("--") || line.contains(" are "));
    let (text, errors) = (
        String::from_utf8(output.stdout).unwrap(),
        errors.collect::<String>(),
    );
    format!("$ quorate {line}\n{text}{errors}{}\n", output.status)
}

#[test]
fn the_reports_are_as_written() {
    let folder = repository();
    for (name, lines) in [
        (
            "check",
            &[
                "check",
                "check -q --scope all prod/others.yaml missing.yaml",
            ][..],
        ),
        ("check-verbose", &["check -v prod/others.yaml"]),
        ("map", &["map"]),
        ("markdown", &["map --format markdown"]),
        (
            "explain",
            &["explain data-beside-volume", "explain non-root", "policies"],
        ),
        (
            "require",
            &[
                "map --format json=out --require nodeFails,drain prod/kafka.yaml prod/others.yaml",
                "map --format json=out --require zoneFails,drain prod/kafka.yaml dev",
                "map --format json=out --require node",
                "map --format xml",
            ],
        ),
    ] {
        let texts = lines
            .iter()
            .map(|line| run(folder.path(), line))
            .collect::<Vec<_>>();
        assert_snapshot(&data().join(name).with_extension("txt"), &texts.join("\n"));
    }
}

#[test]
fn a_system_that_is_skipped_meets_no_requirement() {
    let folder = folder(&[("b/Chart.yaml", "name: b")]);
    for (option, code) in [
        ("-v", "0"),
        ("--require=drain", "1"),
        ("--require-checked", "2"),
    ] {
        let text = run(folder.path(), &format!("map --no-render {option}"));
        assert!(text.trim_end().ends_with(code), "{text}");
    }
}

#[test]
fn a_change_has_the_old_and_the_new_result() {
    let folder = repository();
    for line in [
        "init -q",
        "add dev prod/kafka.yaml",
        "-c user.name=a -c user.email=a@example.com commit -qm a",
    ] {
        let mut git = Command::new("git");
        assert!(
            git.args(line.split(' '))
                .current_dir(&folder)
                .status()
                .unwrap()
                .success()
        );
    }
    let weaker = example("kafka-sound").replace("kubernetes.io/hostname", "example.com/rack");
    fs::write(folder.path().join("prod/kafka.yaml"), weaker).unwrap();
    fs::write(
        folder.path().join("dev/zookeeper.yaml"),
        example("zookeeper-sound"),
    )
    .unwrap();
    fs::remove_file(folder.path().join("prod/etcd.yaml")).unwrap();

    let texts = ["human", "markdown"]
        .map(|it| run(folder.path(), &format!("map --against HEAD --format {it}")));
    assert_snapshot(&data().join("against.txt"), &texts.join("\n"));
}

#[test]
fn colours_change_no_line() {
    let folder = repository();
    for name in ["check", "map"] {
        let colored = run(folder.path(), &format!("{name} --color=always"));
        let parts = colored.split('\u{1b}').skip(1);
        let plain = parts
            .map(|part| part.split_once('m').unwrap().1)
            .collect::<String>();
        assert!(
            plain.len() > 1000 && run(folder.path(), name).ends_with(&plain),
            "{plain}"
        );
    }
}

#[test]
fn only_a_path_or_code_is_wider_than_the_terminal() {
    for line in ["check -v ensembles", "map -v ensembles", "map ensembles"] {
        let text = run(&corpus::root().join("test-data"), line);
        assert!(text.lines().count() > 200, "{text}");
        for line in text.lines().filter(|line| line.chars().count() > COLUMNS) {
            let is_one_piece = !line.trim().contains(' ') || line.trim().starts_with('`');
            assert!(is_one_piece, "{line}");
        }
    }
}

#[test]
fn an_excerpt_of_standard_input_has_only_the_marked_field_and_its_parent_keys() {
    let budget = example("zookeeper-broken").replace(
        "  maxUnavailable: 50%",
        "  password: hunter\n  # hunter\n  maxUnavailable: 2 # hunter",
    );
    let in_flow = "{ apiVersion: policy/v1, kind: PodDisruptionBudget, metadata: { name: b }, a: hunter, a: hunter }";
    let (_, text) = with_stdin(
        &["check", "-"],
        format!("{budget}---\n{in_flow}").as_bytes(),
    );
    assert!(
        text.contains("|   maxUnavailable: 2\n") && text.contains("| ... a: …\n"),
        "{text}"
    );
    assert!(!text.contains("hunter"), "{text}");
}
