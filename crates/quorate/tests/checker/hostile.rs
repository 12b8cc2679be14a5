//! Inputs of strangers: a check in a pipeline is a gate, and nothing may slip through it or stop it.
#![expect(
    clippy::unwrap_used,
    reason = "clippy takes helpers of tests for other code"
)]

use std::fs;
use std::path::Path;

use crate::support::quorate;

/// Four members that nothing keeps apart, and no budget.
const BROKEN: &str = "apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: zk
spec:
  replicas: 4
  serviceName: zk
  selector: { matchLabels: { app: zk } }
  template:
    metadata: { labels: { app: zk } }
    spec:
      containers: [{ name: zk, image: \"zookeeper:3.9\" }]
";

/// Returns the exit code and the report.
fn check(folder: &Path, arguments: &[&str]) -> (i32, String) {
    quorate(folder, &[&["check"], arguments].concat())
}

/// Checks a file with this text.
fn check_text(text: &str) -> (i32, String) {
    let folder = tempfile::tempdir().unwrap();
    fs::write(folder.path().join("a.yaml"), text).unwrap();
    check(folder.path(), &["a.yaml"])
}

#[test]
fn nothing_hides_an_object_that_kubectl_applies() {
    let in_items = format!(
        "apiVersion: v1\nkind: ConfigMap\nitems:\n- {}\n",
        BROKEN.trim_end().replace('\n', "\n  ")
    );
    for (name, text) in [
        (
            "a forged deletion",
            BROKEN.replace(
                "name: zk\nspec",
                "name: zk\n  deletionTimestamp: \"2020-01-01T00:00:00Z\"\nspec",
            ),
        ),
        (
            "old line ends",
            format!("# a comment\n{BROKEN}").replace('\n', "\r"),
        ),
        (
            "U+0085 after a comment",
            format!("# a comment\u{85}{BROKEN}"),
        ),
        (
            "U+2028 after a comment",
            BROKEN.replace("  replicas: 4", "  # replicas\u{2028}  replicas: 4"),
        ),
        ("items of another kind", in_items),
        ("a kind in the wrong group", BROKEN.replace("apps/v1", "v1")),
        (
            "a kind in the wrong case",
            BROKEN.replace("StatefulSet", "Statefulset"),
        ),
    ] {
        let (code, report) = check_text(&text);
        assert_eq!(code, 1, "{name}: {report}");
        assert!(
            report.contains("all 4 members may run on one node"),
            "{name}: {report}"
        );
    }
}

#[test]
fn a_folder_without_objects_is_a_problem_and_the_order_of_paths_does_not_matter() {
    let folder = tempfile::tempdir().unwrap();
    for (file, text) in [
        ("values/values.yaml", "replicas: 3\n"),
        ("both/values.yaml", "replicas: 3\n"),
        ("both/zk.yaml", BROKEN),
    ] {
        fs::create_dir_all(folder.path().join(file).parent().unwrap()).unwrap();
        fs::write(folder.path().join(file), text).unwrap();
    }
    let (code, report) = check(folder.path(), &["values"]);
    assert_eq!(code, 2);
    assert!(
        report.contains("no file in this directory holds a Kubernetes object"),
        "{report}"
    );
    assert_eq!(check(folder.path(), &["both"]).0, 1);
    assert_eq!(check(folder.path(), &["both", "both/values.yaml"]).0, 2);
    assert_eq!(check(folder.path(), &["both/values.yaml", "both"]).0, 2);
}

#[test]
fn no_file_name_or_value_becomes_a_command_of_a_ci() {
    let folder = tempfile::tempdir().unwrap();
    let name = "::error title=x::a.yaml";
    fs::write(
        folder.path().join(name),
        BROKEN.replace("name: zk\nspec", "name: \"##[error]\\n::warning::b\"\nspec"),
    )
    .unwrap();
    for format in ["human", "json"] {
        let (_, report) = check(folder.path(), &["--format", format, name]);
        assert!(report.contains("error title=x"), "{report}");
        assert!(
            report
                .lines()
                .all(|line| !line.trim().starts_with("::") && !line.contains("##[")),
            "{report}"
        );
    }
}

/// Returns the CPU time of a command, in seconds. Unlike elapsed time, it hardly depends on other programs.
#[cfg(unix)]
fn time(folder: &Path, command: &str, text: &str) -> f64 {
    fs::write(folder.join("a.yaml"), text).unwrap();
    let output = std::process::Command::new("sh")
        .args(["-c", "\"$@\" >/dev/null; [ $? -le 2 ] && times", "sh"])
        .args([env!("CARGO_BIN_EXE_quorate"), command, "a.yaml"])
        .env("RAYON_NUM_THREADS", "1")
        .current_dir(folder)
        .output()
        .unwrap();
    assert!(output.status.success(), "{output:?}");

    // The user and system times of the shell and of its children, each like `0m1.230s`.
    let seconds = |time: &str| {
        let (minutes, seconds) = time.trim_end_matches('s').split_once('m').unwrap();
        minutes.parse::<f64>().unwrap() * 60.0 + seconds.replace(',', ".").parse::<f64>().unwrap()
    };
    let times = String::from_utf8(output.stdout).unwrap();
    times.split_whitespace().map(seconds).sum()
}

/// Four times the input may take eight times as long on a busy machine, but not the sixteen of quadratic work.
#[cfg(unix)]
#[test]
fn time_grows_with_the_input() {
    let folder = tempfile::tempdir().unwrap();
    let set = |number: usize| {
        format!(
            "{{\"apiVersion\":\"apps/v1\",\"kind\":\"StatefulSet\",\"metadata\":{{\"name\":\"zk-{number}\"}},\"spec\":{{\"replicas\":4,\"selector\":{{\"matchLabels\":{{\"app\":\"a{number}\"}}}},\"template\":{{\"metadata\":{{\"labels\":{{\"app\":\"a{number}\"}}}},\"spec\":{{\"containers\":[{{\"name\":\"zk\",\"image\":\"zookeeper:3.9\"}}]}}}}}}}}"
        )
    };
    let sets = |count: usize, between: &str| (0..count).map(set).collect::<Vec<_>>().join(between);
    let inputs: [(&str, &dyn Fn(usize) -> String); 6] = [
        ("templates without an end", &|size| {
            format!("a: [{}", ": {{ ".repeat(2000 * size))
        }),
        ("sets in one namespace", &|size| sets(25 * size, "\n---\n")),
        ("sets with Services", &|size| {
            let service = |number| {
                format!(
                    "\n---\napiVersion: v1\nkind: Service\nmetadata: {{ name: zk-{number} }}\nspec: {{ selector: {{ app: zk-{number} }} }}"
                )
            };
            sets(4 * size, "\n---\n") + &(0..4 * size).map(service).collect::<String>()
        }),
        ("a list on one line", &|size| {
            format!(
                "{{\"apiVersion\":\"v1\",\"kind\":\"List\",\"items\":[{}]}}",
                sets(25 * size, ",")
            )
        }),
        ("the pods of a cluster, as kubectl prints them", &|size| {
            let more = "    a: b\n".repeat(30);
            let pod = |number| {
                format!(
                    "- apiVersion: v1\n  kind: Pod\n  metadata:\n    name: p{number}\n    uid: u{number}\n  spec:\n    containers: [{{ name: a, image: nginx }}]\n  status:\n{more}"
                )
            };
            "apiVersion: v1\nkind: List\nitems:\n".to_owned()
                + &(0..50 * size).map(pod).collect::<String>()
        }),
        ("budgets over one set", &|size| {
            let budget = |number| {
                format!(
                    "\n---\napiVersion: policy/v1\nkind: PodDisruptionBudget\nmetadata: {{ name: b{number} }}\nspec: {{ maxUnavailable: 1, selector: {{ matchLabels: {{ app: zk }} }} }}"
                )
            };
            BROKEN.to_owned() + &(0..100 * size).map(budget).collect::<String>()
        }),
    ];
    let size = 10_usize.div_ceil(corpus::sample_step(5));
    for (name, input) in inputs {
        let time = |size| time(folder.path(), "check", &input(size));
        let is_linear = || time(4 * size) < 8.0 * time(size) + 0.2;
        assert!((0..3).any(|_| is_linear()), "{name}");
    }
}
