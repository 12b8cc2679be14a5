//! The command, as a user runs it: exit codes, both forms of the report, bad input of every kind.
#![expect(
    clippy::unwrap_used,
    reason = "clippy takes helpers of tests for other code"
)]

use std::fmt::Write as _;
use std::fs;
use std::path::Path;
use std::process::{Command, Stdio};

use serde_json::{Value, json};
use tempfile::TempDir;

use crate::support::{command, folder_of_bytes as folder, quorate, with_stdin, wrapped};

/// An object in a version that is gone: one error, whatever the policies say.
const REMOVED: &str = "apiVersion: batch/v1beta1
kind: CronJob
metadata:
  name: old
";
/// Nothing that any policy minds.
const SERVICE: &str = "apiVersion: v1\nkind: Service\nmetadata: { name: s }\n";

fn as_json(folder: &Path, arguments: &[&str]) -> (i32, Value) {
    let arguments = [&["check", "--format", "json"], arguments].concat();
    let (code, text) = quorate(folder, &arguments);
    (code, serde_json::from_str(&text).unwrap())
}

/// `file:line:column message` of each problem.
fn problems(report: &Value) -> Vec<String> {
    let place = |problem: &Value| match (&problem["line"], &problem["column"]) {
        (Value::Null, Value::Null) => problem["file"].as_str().unwrap_or("?").to_owned(),
        (line, column) => format!("{}:{line}:{column}", problem["file"].as_str().unwrap()),
    };
    let text = |problem: &Value| {
        format!(
            "{} {}",
            place(problem),
            problem["message"].as_str().unwrap()
        )
    };
    report["problems"]
        .as_array()
        .unwrap()
        .iter()
        .map(text)
        .collect()
}

/// `file: reason` of what was not judged.
fn not_judged(report: &Value) -> Vec<String> {
    let notes = report["notes"].as_array().into_iter().flatten();
    let text = |note: &Value| {
        let reason = note["message"]
            .as_str()
            .unwrap()
            .strip_prefix("skipped: ")?;
        Some(format!("{}: {reason}", note["file"].as_str().unwrap()))
    };
    notes.filter_map(text).collect()
}

#[test]
fn the_exit_code_says_what_came_of_it() {
    let folder = folder(&[
        ("good.yaml", SERVICE.as_bytes()),
        ("old.yaml", REMOVED.as_bytes()),
        ("bad.yaml", b"a: ["),
    ]);
    let code = |arguments: &[&str]| quorate(folder.path(), &[&["check"], arguments].concat()).0;
    assert_eq!(code(&["good.yaml"]), 0);
    assert_eq!(code(&["good.yaml", "old.yaml"]), 1);
    assert_eq!(code(&["bad.yaml"]), 2);
    assert_eq!(code(&["missing.yaml", "good.yaml"]), 2);
    assert_eq!(code(&["old.yaml", "bad.yaml"]), 2, "2 beats 1");
}

#[test]
fn warnings_count_only_when_asked() {
    // A system that the catalogue knows to vote, declared not to.
    let sound = fs::read_to_string(corpus::root().join("test-data/ensembles/zookeeper-sound.yaml"))
        .unwrap();
    let set = sound.replace(
        "kind: StatefulSet\nmetadata:",
        "kind: StatefulSet\nmetadata:\n  annotations: { quorate.dev/quorum: none }",
    );
    assert_ne!(set, sound);
    let folder = folder(&[("zk.yaml", set.as_bytes())]);
    let (code, report) = as_json(folder.path(), &["zk.yaml"]);
    assert_eq!(
        (code, &report["summary"]["errors"]),
        (0, &json!(0)),
        "{report:#}"
    );
    assert!(
        report["summary"]["warnings"].as_u64().unwrap() > 0,
        "{report:#}"
    );
    assert_eq!(
        quorate(folder.path(), &["check", "--fail-on", "warning", "zk.yaml"]).0,
        1
    );
}

fn read(name: &str) -> String {
    fs::read_to_string(corpus::root().join(name)).unwrap()
}

/// Returns the fenced blocks of a page that have this language.
fn blocks<'a>(page: &'a str, language: &str) -> Vec<&'a str> {
    let fence = format!("\n```{language}\n");
    page.split(&fence)
        .skip(1)
        .map(|rest| rest.split_once("```").unwrap().0)
        .collect()
}

/// Returns the lines before and after the change of each `diff` block.
fn changes(page: &str) -> Vec<(String, String)> {
    let side = |diff: &str, other: char| -> String {
        diff.lines()
            .filter(|line| !line.starts_with(other))
            .flat_map(|line| [&line[1..], "\n"])
            .collect()
    };
    blocks(page, "diff")
        .into_iter()
        .map(|diff| (side(diff, '+'), side(diff, '-')))
        .collect()
}

/// Replaces the only place of `old` in a text.
#[track_caller]
fn replace(text: &str, old: &str, new: &str) -> String {
    assert_eq!(text.matches(old).count(), 1, "{old}");
    text.replace(old, new)
}

/// Fails if the page does not have the text. Line breaks and indentation do not matter.
#[track_caller]
fn assert_quotes(page: &str, text: &str) {
    let on_one_line = |text: &str| text.split_whitespace().collect::<Vec<_>>().join(" ");
    assert!(
        on_one_line(page).contains(&on_one_line(text)),
        "the page does not have:\n{text}"
    );
}

#[test]
fn the_tutorial_quotes_the_report_and_fixes_the_manifest() {
    let page = read("docs/zookeeper.md");
    let manifest = read("test-data/ensembles/zookeeper-tutorial.yaml");
    let folder = folder(&[("zookeeper.yaml", manifest.as_bytes())]);
    let (code, report) = quorate(folder.path(), &["check", "zookeeper.yaml"]);
    assert_eq!(code, 1);
    assert_quotes(&page, &report);

    let fixed = changes(&page)
        .iter()
        .fold(manifest, |text, (before, after)| {
            replace(&text, before, after)
        });
    fs::write(folder.path().join("zookeeper.yaml"), fixed).unwrap();
    let (code, report) = quorate(
        folder.path(),
        &["check", "--fail-on", "warning", "zookeeper.yaml"],
    );
    assert_eq!(code, 0, "{report}");
    assert_quotes(&page, &report);
}

#[test]
fn the_page_of_charts_quotes_a_chart_that_passes() {
    let page = read("docs/charts.md");
    let sound = read("test-data/chart/rendered.yaml");
    let folder = folder(&[("chart.yaml", sound.as_bytes())]);
    let (code, report) = quorate(
        folder.path(),
        &["check", "--fail-on", "warning", "chart.yaml"],
    );
    assert_eq!(
        (code, report.as_str()),
        (
            0,
            "passed: default/search\n1 file, 3 objects: nothing found\n1 stateful system: checked\n"
        )
    );

    for block in blocks(&page, "yaml") {
        let (file, lines) = block.strip_prefix("# ").unwrap().split_once('\n').unwrap();
        assert!(
            read(&format!("test-data/chart/{file}")).contains(lines),
            "{file} does not have:\n{lines}"
        );
    }
}

#[test]
fn the_manual_quotes_the_reports() {
    let loose_budget = replace(
        &read("test-data/ensembles/zookeeper-sound.yaml"),
        "maxUnavailable: 1",
        "maxUnavailable: 2",
    );
    let tutorial = read("test-data/ensembles/zookeeper-tutorial.yaml");
    let broken = "test-data/ensembles/zookeeper-broken.yaml";
    let folder = folder(&[
        ("deploy/zk.yaml", loose_budget.as_bytes()),
        ("zookeeper.yaml", tutorial.as_bytes()),
        (broken, read(broken).as_bytes()),
    ]);

    for (page, arguments) in [
        ("README.md", &["map", broken][..]),
        ("docs/map.md", &["map", "deploy"]),
        ("docs/concepts.md", &["check", "-v", "zookeeper.yaml"]),
    ] {
        let (_, report) = wrapped(folder.path(), arguments);
        let text = read(page);
        let excerpt = blocks(&text, "text")[usize::from(page == "README.md")];
        assert!(report.contains(excerpt), "{page} differs from:\n{report}");
    }
}

#[test]
fn the_page_of_denials_quotes_the_policy() {
    let page = read("docs/exempt.md");
    let policy = builtin::POLICIES
        .iter()
        .find(|policy| policy.name == "odd-replicas")
        .unwrap();
    let answer = |case: &str| {
        let file = corpus::root().join("test-data/odd-replicas").join(case);
        let (world, request) = corpus::Case::read(policy.name, &file)
            .unwrap()
            .prepare()
            .unwrap();
        (policy.validate)(
            &json!({ "request": request, "settings": corpus::in_force(None) }),
            &|namespace| world.namespace(namespace),
        )
    };
    let denial = answer("denies-four-members.yaml");
    let denial = format!(
        "denied the request: {}\n",
        denial["message"].as_str().unwrap()
    );
    assert_quotes(&page, &denial);
    assert_quotes(&read("README.md"), &denial);
    let update = answer("warns-update-that-keeps-four.yaml");
    assert_quotes(
        &page,
        &format!("Warning: {}\n", update["warnings"][0].as_str().unwrap()),
    );
}

#[test]
fn wrong_usage_is_told_on_standard_error_with_code_2() {
    for arguments in [
        &[][..],
        &["check", "--no-such-option", "x"],
        &["check", "--format", "xml", "x"],
    ] {
        let output = command(Path::new("."), arguments).output().unwrap();
        assert_eq!(output.status.code(), Some(2), "{arguments:?}");
        assert_eq!(String::from_utf8_lossy(&output.stdout), "", "{arguments:?}");
        let told = String::from_utf8_lossy(&output.stderr);
        assert!(
            told.contains("Usage: quorate") || told.starts_with("error: invalid value"),
            "{arguments:?}: {told}"
        );
    }
}

#[test]
fn help_and_version_are_as_documented() {
    let (code, help) = quorate(Path::new("."), &["check", "--help"]);
    let expected = concat!(env!("CARGO_MANIFEST_DIR"), "/tests/data/check-help.txt");
    if cfg!(not(feature = "wasm")) && std::env::var("QUORATE_BLESS").is_ok_and(|bless| bless == "1")
    {
        fs::write(expected, &help).unwrap();
    }
    // The feature `wasm` adds options, and aligns the others with them.
    let plain = |help: &str| {
        let lines = help.lines().filter(|line| {
            !["--module ", "--policies ", "--policy-modules "]
                .iter()
                .any(|it| line.contains(it))
        });
        lines
            .map(|line| line.split_whitespace().collect::<Vec<_>>().join(" "))
            .collect::<Vec<_>>()
    };
    let expected = fs::read_to_string(expected).unwrap();
    assert_eq!(
        (code, plain(&help)),
        (0, plain(&expected)),
        "without the feature `wasm`, QUORATE_BLESS=1 rewrites the file"
    );
    let version = format!("quorate {}\n", env!("CARGO_PKG_VERSION"));
    assert_eq!(quorate(Path::new("."), &["--version"]), (0, version));
}

#[cfg(unix)]
#[test]
fn the_plugin_of_kubectl_is_the_command_cluster() {
    let folder = folder(&[("dump.yaml", SERVICE.as_bytes())]);
    let plugin = folder.path().join("kubectl-quorate");
    std::os::unix::fs::symlink(env!("CARGO_BIN_EXE_quorate"), &plugin).unwrap();
    let run = |arguments: &[&str]| {
        let output = Command::new(&plugin)
            .args(arguments)
            .current_dir(folder.path())
            .output()
            .unwrap();
        String::from_utf8(output.stdout).unwrap()
    };
    assert!(
        run(&["--help"]).contains("\nUsage: kubectl quorate cluster [OPTIONS]\n"),
        "{}",
        run(&["--help"])
    );
    assert!(run(&["--file", "dump.yaml"]).contains("Can each node be drained now?"));
    assert_eq!(
        run(&["cluster", "--file", "dump.yaml"]),
        run(&["--file", "dump.yaml"])
    );
}

#[test]
fn json_is_as_its_page_says() {
    let folder = folder(&[
        ("old.yaml", REMOVED.as_bytes()),
        ("values.yaml", b"replicas: 3\n"),
    ]);
    let (code, report) = as_json(folder.path(), &["old.yaml", "values.yaml"]);
    let documented: Value = serde_json::from_str(blocks(&read("docs/cli.md"), "json")[0]).unwrap();
    assert_eq!((code, report), (2, documented));

    let (code, report) = as_json(folder.path(), &["missing.yaml"]);
    let problem = json!({"file": "missing.yaml", "line": null, "column": null, "message": "there is no such file or directory"});
    assert_eq!((code, &report["problems"]), (2, &json!([problem])));
}

#[test]
fn the_systems_are_as_the_page_of_the_json_report_says() {
    let set = members(3).replace("name: zk }\nspec", "name: zk, namespace: data }\nspec");
    let budget = "apiVersion: policy/v1\nkind: PodDisruptionBudget\nmetadata: { name: zk, namespace: data }\n\
                  spec: { maxUnavailable: 1, selector: { matchLabels: { app: zk } } }\n";
    let folder = folder(&[
        ("dev/zk.yaml", set.as_bytes()),
        ("prod/zk.yaml", format!("{set}---\n{budget}").as_bytes()),
    ]);
    let (_, report) = as_json(folder.path(), &["."]);
    let documented: Value = serde_json::from_str(blocks(&read("docs/cli.md"), "json")[1]).unwrap();
    assert_eq!(
        (
            report["systems"].as_array().unwrap().len(),
            &report["systems"][1]
        ),
        (2, &documented),
        "{report:#}"
    );
    assert_eq!(
        report["systems"][0]["objects"].as_array().unwrap().len(),
        1,
        "dev has no budget"
    );
}

#[test]
fn every_system_is_listed_with_what_is_known_about_it() {
    let unknown = members(3)
        .replace("image: zookeeper", "image: shop/ledger")
        .replace("name: zk }\nspec", "name: ledger }\nspec");
    let declared = unknown.replace(
        "name: ledger }",
        "name: own, annotations: { quorate.dev/quorum: majority } }",
    );
    let variable = members(4)
        .replace("replicas: 4", "replicas: ${N}")
        .replace("name: zk }\nspec", "name: open }\nspec");
    let resources = "apiVersion: rabbitmq.com/v1beta1\nkind: RabbitmqCluster\nmetadata: { name: mq }\nspec: { replicas: 3 }\n---\n\
                     apiVersion: helm.toolkit.fluxcd.io/v2\nkind: HelmRelease\nmetadata: { name: loki }\nspec: {}\n";
    let folder = folder(&[
        (
            "a.yaml",
            [&*unknown, &declared, &variable, resources]
                .join("---\n")
                .as_bytes(),
        ),
        ("chart/Chart.yaml", b"name: c"),
        (
            "data.yaml",
            b"apiVersion: v1\nkind: Service\nmetadata: { name: s }\n",
        ),
    ]);
    let (_, report) = as_json(folder.path(), &["--no-render", "."]);
    let systems = report["systems"].as_array().unwrap().iter();
    let found: Vec<Value> = systems
        .map(|it| {
            json!([
                it["name"],
                it["system"],
                it["status"],
                it["votes"],
                it["members"],
                it["reason"].is_string()
            ])
        })
        .collect();
    let expected = [
        json!([
            "StatefulSet default/ledger",
            null,
            "notRecognised",
            null,
            3,
            true
        ]),
        json!(["StatefulSet default/own", null, "judged", true, 3, false]),
        json!([
            "StatefulSet default/open",
            "zookeeper",
            "notJudged",
            true,
            null,
            true
        ]),
        json!([
            "RabbitmqCluster default/mq",
            "rabbitmq",
            "judged",
            true,
            3,
            false
        ]),
        json!([
            "HelmRelease default/loki",
            null,
            "notJudged",
            null,
            null,
            true
        ]),
        json!(["chart chart", null, "notJudged", null, null, true]),
    ];
    assert_eq!(found, expected, "{report:#}");
}

/// Returns the human report about a manifest.
fn told(text: &str) -> String {
    let folder = folder(&[("a.yaml", text.as_bytes())]);
    quorate(folder.path(), &["check", "a.yaml"]).1
}

#[test]
fn many_workloads_that_are_not_recognised_share_their_lines() {
    let set = |number| {
        let set = members(2).replace("zookeeper", "example/web");
        set.replace("zk", &format!("web{number}"))
    };
    let text = told(&(0..12).map(set).collect::<Vec<_>>().join("---\n"));

    let lines: Vec<&str> = text.lines().take(5).collect();
    assert_eq!(
        lines[0],
        "warnings about workloads that are not recognised (-v shows the fixes):"
    );
    let names = " and 11 more: StatefulSet web0, StatefulSet web1 and 10 more: ";
    assert!(
        lines[1].contains(names) && lines[1].contains("missing-budget"),
        "{text}"
    );
    assert_eq!(lines[2..4], ["", "best practice (-v shows the fixes):"]);
    assert!(lines[4].contains(names), "{text}");
}

#[test]
fn a_key_that_many_objects_repeat_stands_once() {
    let object = |name| {
        format!(
            "apiVersion: v1\nkind: Service\nmetadata: {{ name: {name}, labels: {{ a: b, a: c }} }}\n"
        )
    };
    let folder = folder(&[
        ("a.yaml", object("a").as_bytes()),
        ("b.yaml", object("b").as_bytes()),
    ]);

    let (_, text) = quorate(folder.path(), &["check", "."]);
    assert_eq!(text.matches("/duplicate-key]").count(), 1, "{text}");
    assert!(text.contains("also: b.yaml:3:"), "{text}");
}

#[test]
fn the_closing_hint_explains_an_error() {
    let warning = "apiVersion: v1\nkind: Pod\nkind: Service\nmetadata: { name: s }\n";
    let error = "apiVersion: policy/v1beta1\nkind: PodDisruptionBudget\nmetadata: { name: b }\n";
    let text = told(&format!("{warning}---\n{error}"));
    assert!(
        text.contains("quorate explain removed-api-version\n"),
        "{text}"
    );
}

#[test]
fn all_systems_are_only_called_judged_if_no_source_is_left_out() {
    let sets = format!(
        "{}---\n{}",
        members(3),
        members(3).replace("{ name: zk }", "{ name: zk, namespace: b }")
    );
    assert!(told(&sets).ends_with("2 stateful systems: all checked\n"));

    let folder = folder(&[("a.yaml", sets.as_bytes()), ("b/Chart.yaml", b"name: b")]);
    let (_, text) = quorate(folder.path(), &["check", "--no-render", "."]);
    assert!(
        text.contains("2 stateful systems: 2 checked; 1 other input"),
        "{text}"
    );
}

#[test]
fn fixtures_of_tests_are_named_but_only_judged_and_fixed_by_their_own_path() {
    let set = members(4);
    let status = "apiVersion: postgresql.cnpg.io/v1\nkind: Cluster\nmetadata: { name: db }\nstatus: { readyInstances: 3 }\n";
    let files = [
        (
            "chainsaw/chainsaw-test.yaml",
            "apiVersion: chainsaw.kyverno.io/v1alpha1\nkind: Test\n",
        ),
        ("chainsaw/zk.yaml", &set),
        (
            "kuttl/00-assert.yaml",
            "apiVersion: kuttl.dev/v1beta1\nkind: TestAssert\n",
        ),
        ("kuttl/00-install.yaml", &set),
        ("policies/tests/fixtures/zk.yaml", &set),
        ("ready.yaml", status),
        ("zk-assert.yaml", &set),
    ];
    let folder = folder(&files.map(|(name, text)| (name, text.as_bytes())));

    let (code, report) = as_json(folder.path(), &["."]);
    assert_eq!(
        (code, &report["summary"]["objects"]),
        (0, &0.into()),
        "{report:#}"
    );
    assert_eq!(
        report.to_string().matches("it is test data").count(),
        5,
        "{report:#}"
    );

    quorate(folder.path(), &["fix", "."]);
    for (name, text) in files {
        assert_eq!(fs::read_to_string(folder.path().join(name)).unwrap(), text);
    }
    for path in ["policies/tests/fixtures", "ready.yaml", "zk-assert.yaml"] {
        assert_eq!(
            as_json(folder.path(), &[path]).1["summary"]["objects"],
            1,
            "{path}"
        );
    }
}

#[test]
fn a_set_without_replicas_says_so_in_the_map() {
    let folder = folder(&[("a.yaml", members(0).as_bytes())]);
    let (_, text) = quorate(folder.path(), &["map", "a.yaml"]);
    assert!(
        text.contains("it is scaled to 0 members") && !text.contains("number of its members"),
        "{text}"
    );
}

#[test]
fn a_system_that_may_vote_is_never_left_out() {
    let release = |name: &str, chart: &str| {
        format!(
            "apiVersion: helm.toolkit.fluxcd.io/v2\nkind: HelmRelease\nmetadata: {{ name: {name} }}\n\
             spec: {{ chart: {{ spec: {{ chart: {chart} }} }} }}\n"
        )
    };
    let mut releases: Vec<String> = (0..30)
        .map(|number| release(&format!("app{number}"), "podinfo"))
        .collect();
    releases.push(release("events", "strimzi-kafka"));
    let text = told(&releases.join("---\n"));
    let line = "skipped: HelmRelease default/events, HelmRelease default/app0, HelmRelease default/app1 and 28 more: \
                their charts are not in the chart directory; to get them, run `quorate fetch a.yaml`\n\n";
    assert!(text.starts_with(line), "{text}");
}

#[test]
fn custom_resources_with_data_are_named() {
    let resources = "apiVersion: starrocks.com/v1\nkind: StarRocksCluster\nmetadata: { name: dw }\nspec: { starRocksFeSpec: { replicas: 2 } }\n---\n\
        apiVersion: apps.kubeblocks.io/v1alpha1\nkind: Cluster\nmetadata: { name: payroll, namespace: hr }\n---\n\
        apiVersion: monitoring.coreos.com/v1\nkind: ServiceMonitor\nmetadata: { name: m }\nspec: { endpoints: [] }\n";
    let expected = "skipped: check what the operator creates (kubectl get statefulsets,poddisruptionbudgets -o yaml)
  a.yaml:1: StarRocksCluster default/dw
  a.yaml:6: Cluster hr/payroll

1 file, 3 objects: nothing found in the checked objects
2 stateful systems: 2 skipped
";
    assert_eq!(told(resources), expected);
}

#[test]
fn the_releases_of_a_helmfile_and_encrypted_files_are_named() {
    let folder = folder(&[
        (
            "helmfile.yaml",
            b"releases:\n- name: keeper-prod\n  chart: ./chart\n",
        ),
        ("secret.yaml", b"\0GITCRYPT\0\x8a\x01"),
    ]);
    let expected = "skipped: release keeper-prod: only Helmfile can render it; to check it, run `helmfile --file helmfile.yaml template | quorate check -`
skipped: file secret.yaml: git-crypt has encrypted it; to check it, run `git-crypt unlock` first

0 files, 0 objects: nothing checked
no stateful system; 2 other inputs are skipped, and may have some
";
    assert_eq!(
        quorate(folder.path(), &["check", "."]),
        (0, expected.to_owned())
    );
    assert_eq!(
        quorate(folder.path(), &["check", "--format", "github", "."]),
        (0, String::new())
    );
    let (code, report) = as_json(folder.path(), &["secret.yaml"]);
    assert!(
        code == 2 && problems(&report)[0].starts_with("secret.yaml git-crypt has encrypted it"),
        "{report:#}"
    );
}

#[test]
fn inputs_with_the_same_obstacle_are_told_together() {
    let folder = folder(&[
        ("a/Chart.yaml", b"name: a"),
        ("b/Chart.yaml", b"name: b"),
        ("c/Chart.yaml", b"name: c"),
    ]);
    let (_, text) = quorate(folder.path(), &["check", "--no-render", "."]);
    let told = "skipped: chart a, chart b, chart c: --no-render is set; to check them, run `quorate check .`\n\n";
    assert!(text.starts_with(told), "{text}");
}

#[test]
fn a_folder_that_is_judged_is_not_missed() {
    let deploys = |path: &str| {
        format!(
            "apiVersion: argoproj.io/v1alpha1\nkind: Application\nmetadata: {{ name: a }}\nspec: {{ source: {{ path: {path} }} }}\n---\n\
             apiVersion: kustomize.toolkit.fluxcd.io/v1\nkind: Kustomization\nmetadata: {{ name: a }}\nspec: {{ path: ./{path} }}\n"
        )
    };
    let folder = folder(&[
        ("apps/zk/zk.yaml", SERVICE.as_bytes()),
        ("flux/a.yaml", deploys("apps/zk").as_bytes()),
    ]);
    let (_, text) = quorate(folder.path(), &["check", "."]);
    assert_eq!(
        text,
        "2 files, 3 objects: nothing found\nno stateful system\n"
    );
    fs::write(folder.path().join("flux/a.yaml"), deploys("apps/etcd")).unwrap();
    let (_, text) = quorate(folder.path(), &["check", "."]);
    assert!(
        text.ends_with("no stateful system; 2 other inputs are skipped, and may have some\n"),
        "{text}"
    );
}

#[test]
fn whoever_wants_all_systems_judged_gets_an_exit_code() {
    let release = "apiVersion: helm.cattle.io/v1\nkind: HelmChart\nmetadata: { name: zk }\nspec: { chart: zk }\n";
    let folder = folder(&[
        ("a.yaml", release.as_bytes()),
        ("b.yaml", SERVICE.as_bytes()),
    ]);
    let code = |arguments: &[&str]| {
        command(folder.path(), arguments)
            .output()
            .unwrap()
            .status
            .code()
    };
    assert_eq!(code(&["check", "a.yaml"]), Some(0));
    assert_eq!(code(&["check", "--require-judged", "a.yaml"]), Some(2));
    assert_eq!(code(&["check", "--require-judged", "b.yaml"]), Some(0));
    fs::write(folder.path().join("quorate.yaml"), "requireJudged: true").unwrap();
    assert_eq!(
        (code(&["check", "a.yaml"]), code(&["check", "b.yaml"])),
        (Some(2), Some(0))
    );
}

#[test]
fn several_sets_of_an_ensemble_are_one_system() {
    let zone = |zone: &str, members: u8| {
        let name = format!(
            "name: zk-{zone}, annotations: {{ quorate.dev/ensemble: zk, quorate.dev/quorum: majority }} }}\nspec"
        );
        self::members(members).replace("name: zk }\nspec", &name)
    };
    let folder = folder(&[
        ("a.yaml", zone("a", 2).as_bytes()),
        ("b.yaml", zone("b", 1).as_bytes()),
    ]);
    let (_, report) = as_json(folder.path(), &["."]);
    let systems = report["systems"].as_array().unwrap();
    assert_eq!(
        (systems.len(), &systems[0]["members"]),
        (1, &json!(3)),
        "{report:#}"
    );
    assert_eq!(systems[0]["objects"].as_array().unwrap().len(), 2);
}

#[test]
fn members_that_list_each_other_across_namespaces_are_one_system() {
    let zone = |zone: &str, zones: &[&str]| {
        let list: Vec<String> = zones
            .iter()
            .map(|it| format!("http://zk-0.zk.{it}.svc:2380"))
            .collect();
        let image = format!(
            "image: quay.io/coreos/etcd, args: ['--initial-cluster={}']",
            list.join(",")
        );
        let own = format!("name: zk, namespace: {zone} }}\nspec:\n  serviceName: zk");
        self::members(1)
            .replace("name: zk }\nspec:", &own)
            .replace("image: zookeeper", &image)
    };
    let members = |zones: &[&str], listed: &[&str]| -> Vec<Value> {
        let text: Vec<String> = zones.iter().map(|it| zone(it, listed)).collect();
        let folder = folder(&[("all.yaml", text.join("\n---\n").as_bytes())]);
        let (_, report) = as_json(folder.path(), &["all.yaml"]);
        report["systems"]
            .as_array()
            .unwrap()
            .iter()
            .map(|system| system["members"].clone())
            .collect()
    };
    assert_eq!(members(&["a", "b", "c"], &["a", "b", "c"]), [3]);
    // Three environments of one ensemble each.
    assert_eq!(members(&["a", "b", "c"], &[]), [1, 1, 1]);
    assert_eq!(members(&["a", "b", "c"], &["x", "y"]), [1, 1, 1]);
}

/// Checks one bad file between two good ones: the problem, and that the others are still checked.
#[track_caller]
fn bad(name: &str, content: &[u8]) -> Vec<String> {
    let folder = folder(&[
        ("a.yaml", REMOVED.as_bytes()),
        (name, content),
        ("z.yaml", SERVICE.as_bytes()),
    ]);
    let (code, report) = as_json(folder.path(), &["a.yaml", name, "z.yaml"]);
    assert_eq!(code, 2, "{report:#}");
    assert_eq!(report["findings"][0]["file"], "a.yaml", "{report:#}");
    assert!(
        report["summary"]["objects"].as_u64().unwrap() >= 2,
        "{report:#}"
    );
    problems(&report)
}

#[test]
fn bad_input_is_told_with_its_place_and_the_rest_is_checked() {
    let cases: [(&str, &[u8], &str); 6] = [
        (
            "binary.yaml",
            b"\x7fELF\x02\0\0\0",
            "binary.yaml:1:6 not a text file",
        ),
        (
            "latin.yaml",
            b"kind: Pod\n# caf\xe9\n",
            "latin.yaml:2:6 not a text file",
        ),
        (
            "tabs.yaml",
            b"kind: Pod\nspec:\n\treplicas: 4\n",
            "tabs.yaml:3:",
        ),
        (
            "half.yaml",
            b"kind: Pod\nmetadata: {name: x}\n",
            "half.yaml:1:1 not a Kubernetes object: apiVersion: Required value",
        ),
        (
            "typed.yaml",
            b"apiVersion: v1\nkind: Pod\nmetadata:\n  name: 5\n",
            "typed.yaml:4:3 not a Kubernetes object: metadata.name: Invalid type",
        ),
        (
            "list.yaml",
            b"- a\n- b\n",
            "list.yaml:1:1 a Kubernetes object is a mapping, this is a list",
        ),
    ];
    for (name, content, expected) in cases {
        let told = bad(name, content);
        assert!(
            told.len() == 1 && told[0].starts_with(expected),
            "{told:#?}\nexpected: {expected}"
        );
    }
}

#[test]
fn empty_files_and_templates_are_problems_only_if_they_are_named() {
    let template = b"apiVersion: v1\nkind: Pod\nmetadata:\n  name: {{ .Release.Name }}\n";
    let folder = folder(&[
        ("empty.yaml", b""),
        ("blank.yaml", b"\n \n"),
        ("helm.yaml", template),
    ]);
    let (code, report) = as_json(folder.path(), &["."]);
    assert_eq!((code, problems(&report)), (0, Vec::new()));
    assert_eq!(
        not_judged(&report),
        [
            "helm.yaml: this is a template; to check it, render it and run `quorate check` on the result"
        ]
    );

    let (code, report) = as_json(folder.path(), &["empty.yaml", "blank.yaml", "helm.yaml"]);
    let told = problems(&report);
    assert_eq!((code, told.len()), (2, 3), "{told:#?}");
    assert_eq!(
        told[..2],
        [
            "empty.yaml the file is empty: there is nothing to check",
            "blank.yaml the file is empty: there is nothing to check"
        ]
    );
    assert!(
        told[2].starts_with("helm.yaml:4:9 this looks like a Helm template"),
        "{told:#?}"
    );
}

#[test]
fn depth_and_aliases_are_bounded() {
    let mut deep = String::from("apiVersion: v1\nkind: Pod\nmetadata: {name: deep}\nspec: ");
    deep.extend(std::iter::repeat_n("{a: ", 1000));
    deep.extend(std::iter::repeat_n("}", 1000));
    let told = bad("deep.yaml", deep.as_bytes());
    assert!(
        told.len() == 1 && told[0].starts_with("deep.yaml:4:") && told[0].contains("levels"),
        "{told:#?}"
    );

    let mut bomb = String::from(
        "apiVersion: v1\nkind: ConfigMap\nmetadata: {name: bomb}\na0: &a0 [x, x, x, x, x, x, x, x, x]\n",
    );
    for level in 1..30 {
        let before = vec![format!("*a{}", level - 1); 9].join(", ");
        writeln!(bomb, "a{level}: &a{level} [{before}]").unwrap();
    }
    let told = bad("bomb.yaml", bomb.as_bytes());
    assert!(told.len() == 1 && told[0].contains("alias"), "{told:#?}");
}

#[cfg(unix)]
#[test]
fn what_cannot_be_opened_is_told_by_its_name() {
    let folder = folder(&[("a.yaml", REMOVED.as_bytes()), ("x.yaml/notes.txt", b"")]);
    std::os::unix::fs::symlink("gone.yaml", folder.path().join("link.yaml")).unwrap();
    let (code, report) = as_json(
        folder.path(),
        &["a.yaml", "x.yaml", "link.yaml", "missing", "."],
    );
    assert_eq!(
        problems(&report),
        [
            "x.yaml there is no manifest in this directory (.yaml, .yml or .json)",
            "link.yaml there is no such file or directory",
            "missing there is no such file or directory",
        ]
    );
    assert_eq!(
        (code, &report["summary"]["errors"]),
        (2, &json!(1)),
        "the file that is named twice is read once"
    );
}

#[cfg(target_os = "linux")]
#[test]
fn a_failing_read_is_told() {
    // Readable for everybody by its mode, and for nobody at its beginning.
    let (code, report) = as_json(Path::new("."), &["/proc/self/mem"]);
    assert_eq!(
        (code, problems(&report)),
        (
            2,
            vec!["/proc/self/mem cannot be read: Input/output error".to_owned()]
        )
    );
}

#[test]
#[cfg_attr(debug_assertions, ignore = "takes long without optimisation")]
fn a_file_of_50_mb_is_read() {
    let mut text = String::with_capacity(53 << 20);
    for number in 0.. {
        if text.len() > 50 << 20 {
            break;
        }
        writeln!(
            text,
            "---\napiVersion: v1\nkind: ConfigMap\nmetadata:\n  name: m{number}\ndata:\n  text: {}",
            "x".repeat(2000)
        )
        .unwrap();
    }
    text.push_str("---\n");
    text.push_str(REMOVED);
    let lines = text.lines().count();
    let folder = folder(&[("big.yaml", text.as_bytes())]);
    let (code, report) = as_json(folder.path(), &["big.yaml"]);
    assert_eq!((code, &report["problems"]), (1, &json!([])));
    assert_eq!(
        report["findings"][0]["line"],
        lines - REMOVED.lines().count() + 1
    );
}

#[test]
fn documents_behind_a_broken_one_are_checked() {
    let text = format!("kind: [\n---\n{REMOVED}---\n{SERVICE}");
    let folder = folder(&[("mixed.yaml", text.as_bytes())]);
    let (code, report) = as_json(folder.path(), &["mixed.yaml"]);
    assert_eq!(
        (
            code,
            &report["summary"]["objects"],
            &report["findings"][0]["line"]
        ),
        (2, &json!(2), &json!(3))
    );
}

#[test]
fn custom_resources_and_empty_documents_are_no_error() {
    let custom =
        "apiVersion: example.com/v1\nkind: Zoo\nmetadata: {name: z}\nspec: {anything: [1]}\n";
    let folder = folder(&[
        ("custom.yaml", custom.as_bytes()),
        ("documents.yaml", b"---\n---\n# nothing\n---\n"),
        ("comment.yaml", b"# switched off\n"),
    ]);
    let (code, report) = as_json(folder.path(), &["."]);
    assert_eq!(
        (code, &report["findings"], &report["problems"]),
        (0, &json!([]), &json!([]))
    );
    assert_eq!(
        (&report["summary"]["files"], &report["summary"]["objects"]),
        (&json!(3), &json!(1))
    );
}

#[test]
fn other_yaml_in_a_folder_is_passed_over_and_a_named_one_is_a_problem() {
    let folder = folder(&[
        ("values.yaml", b"replicas: 3\nkind: StatefulSet\n"),
        ("compose.yaml", b"services: {a: 1}\nservices: {b: 2}\n"),
        (
            "mixed.yaml",
            format!("{SERVICE}---\nreplicas: 3\n").as_bytes(),
        ),
    ]);
    let not = "not a Kubernetes object: it has no apiVersion and kind";
    let (code, report) = as_json(folder.path(), &["-v", "."]);
    assert_eq!((code, problems(&report)), (0, Vec::new()));
    assert_eq!(report["summary"]["files"], 1);
    let notes: Vec<_> = report["notes"]
        .as_array()
        .unwrap()
        .iter()
        .map(|note| note["file"].as_str().unwrap())
        .collect();
    assert_eq!(notes, ["compose.yaml", "mixed.yaml", "values.yaml"]);
    let (code, report) = as_json(folder.path(), &["mixed.yaml"]);
    assert_eq!(
        (code, problems(&report)),
        (2, vec![format!("mixed.yaml:5:1 {not}")])
    );
    let (code, report) = as_json(folder.path(), &["values.yaml"]);
    assert_eq!(
        (code, problems(&report)),
        (2, vec![format!("values.yaml:1:1 {not}")])
    );
}

#[test]
fn files_without_a_kubernetes_object_are_skipped_in_folders() {
    let files: [(&str, &[u8]); 8] = [
        ("index.yaml", b"apiVersion: v1\nentries: {}\n"),
        ("datasources.yaml", b"apiVersion: 1\ndatasources: []\n"),
        (
            "watches.yaml",
            b"- { group: example.com, version: v1, kind: Zoo }\n",
        ),
        (
            "playbook.yaml",
            b"- tasks:\n  - k8s: { definition: { apiVersion: v1, kind: Pod, metadata: {} } }\n",
        ),
        (
            "scorecard.yaml",
            b"kind: Configuration\nmetadata: { name: a }\n",
        ),
        ("text.yaml", b"only a text\n"),
        (
            "dump.json",
            b"{ \"_id\": 1 }\n{ \"_id\": ObjectId(\"5f\") }\n",
        ),
        ("broken.json", b"{ \"kind\": \n"),
    ];
    let folder = folder(&files);
    let (code, report) = as_json(folder.path(), &["-v", "."]);
    // A wrong path in a pipeline must not stay green.
    assert_eq!(
        (code, problems(&report)),
        (
            2,
            vec![". no file in this directory holds a Kubernetes object".to_owned()]
        )
    );
    let notes = report["notes"].as_array().unwrap();
    assert!(
        notes.len() == files.len()
            && notes
                .iter()
                .all(|it| it["message"] == "skipped: it holds no Kubernetes object")
    );
    for (name, _) in files {
        assert_eq!(as_json(folder.path(), &[name]).0, 2, "{name} is named");
    }

    // This seems to be an object, but kubectl cannot read it.
    fs::write(
        folder.path().join("broken.json"),
        "{ \"apiVersion\": \"v1\", \"kind\": \n",
    )
    .unwrap();
    let (code, report) = as_json(folder.path(), &["."]);
    assert_eq!((code, problems(&report).len()), (2, 1), "{report:#}");
}

#[test]
fn a_duplicate_key_is_a_warning_and_the_last_value_counts() {
    let service = "apiVersion: v1\nkind: Pod\nkind: Service\nmetadata: { name: s }\nspec:\n  type: a\n  type: b\n";
    let folder = folder(&[("s.yaml", service.as_bytes())]);
    let (code, text) = quorate(folder.path(), &["check", "s.yaml"]);
    let expected = "s.yaml:3:1: Service s
  warning: `kind` is set twice; kubectl uses only the last value [quorate/duplicate-key]
  3 | kind: Service
    | ^^^^^^^^^^^^^
  why: the other value has no effect, and kustomize refuses the file
  fix: remove the `kind` in line 2, or this one

s.yaml:7:3: Service s
  warning: `type` is set twice; kubectl uses only the last value [quorate/duplicate-key]
  5 | spec:
  6 | ...
  7 |   type: b
    |   ^^^^^^^
  why: the other value has no effect, and kustomize refuses the file
  fix: remove the `type` in line 6, or this one

1 file, 1 object: 2 warnings
to read more about a finding: quorate explain duplicate-key
no stateful system
";
    assert_eq!((code, text.as_str()), (0, expected));
}

#[test]
fn releases_that_are_not_judged_are_told_once() {
    let release = |name: usize| {
        format!(
            "apiVersion: helm.toolkit.fluxcd.io/v2\nkind: HelmRelease\nmetadata: {{ name: r{name} }}\nspec: {{}}\n"
        )
    };
    // Each folder is a world of its own.
    let files: Vec<_> = (0..6)
        .map(|number| (format!("{number}/release.yaml"), release(number % 2)))
        .collect();
    let files: Vec<(&str, &[u8])> = files
        .iter()
        .map(|(name, text)| (name.as_str(), text.as_bytes()))
        .collect();
    let folder = folder(&files);
    let (_, text) = quorate(folder.path(), &["check", "."]);
    let expected = "skipped: HelmRelease default/r0, HelmRelease default/r1: it names no chart

6 files, 6 objects: nothing found in the checked objects
no stateful system; 6 other inputs are skipped, and may have some
";
    assert_eq!(text, expected);
    let (_, text) = quorate(folder.path(), &["check", "-v", "."]);
    assert!(
        text.contains("\n  5/release.yaml:1: HelmRelease default/r1\n"),
        "{text}"
    );
}

#[test]
fn standard_input_and_lists_are_read() {
    let list = json!({"apiVersion": "v1", "kind": "List", "items": [
        {"apiVersion": "v1", "kind": "Service", "metadata": {"name": "s"}},
        {"apiVersion": "batch/v1beta1", "kind": "CronJob", "metadata": {"name": "c"}},
    ]});
    let text = serde_json::to_string_pretty(&list).unwrap();
    let (code, report) = with_stdin(&["check", "--format", "json", "-"], text.as_bytes());
    let report: Value = serde_json::from_str(&report).unwrap();
    let finding = &report["findings"][0];
    let line = text
        .lines()
        .position(|line| line.contains("batch/v1beta1"))
        .unwrap()
        + 1;
    assert_eq!(
        (code, &finding["file"], &finding["line"]),
        (1, &json!("-"), &json!(line)),
        "{report:#}"
    );
    assert_eq!(report["summary"]["objects"], 2);

    let (code, text) = with_stdin(&["check", "-v", "-"], REMOVED.as_bytes());
    assert!(
        code == 1 && text.starts_with("<stdin>:1:1: CronJob old\n  error: "),
        "{text}"
    );
    // If the program before the pipe fails, its empty output must not look sound.
    assert_eq!(with_stdin(&["check", "-"], b"").0, 2);
}

#[test]
fn namesakes_are_both_judged_and_told_on_request() {
    let removed = "apiVersion: networking.k8s.io/v1beta1\nkind: Ingress\nmetadata: { name: a }\n";
    let folder = folder(&[
        ("dev.yaml", removed.as_bytes()),
        ("prod.yaml", removed.as_bytes()),
    ]);
    let (code, report) = as_json(folder.path(), &["-v", "."]);
    let findings = report["findings"]
        .as_array()
        .unwrap()
        .iter()
        .filter(|finding| finding["policy"] == "quorate");
    let files: Vec<&str> = findings
        .map(|finding| finding["file"].as_str().unwrap())
        .collect();
    assert_eq!((code, files), (1, vec!["dev.yaml", "prod.yaml"]));
    let note = report["notes"]
        .as_array()
        .unwrap()
        .iter()
        .find(|note| note["file"] == "dev.yaml")
        .unwrap();
    assert_eq!(
        note["message"],
        "defined again in prod.yaml:1; policies look up that definition"
    );
    let (_, text) = quorate(folder.path(), &["check", "."]);
    assert!(!text.contains("note:"), "{text}");

    let more = removed.replace("name: a", "name: b");
    for file in ["dev.yaml", "prod.yaml"] {
        fs::write(folder.path().join(file), format!("{removed}---\n{more}")).unwrap();
    }
    let (_, text) = quorate(folder.path(), &["check", "-v", "."]);
    let told = "dev.yaml:1:1: note: 2 Ingress objects: defined again later; policies look up the last definition\n";
    assert!(
        text.contains(told) && text.matches("note:").count() == 1,
        "{text}"
    );
}

#[test]
fn how_a_judgement_came_about_is_told_on_request() {
    let set = "apiVersion: apps/v1
kind: StatefulSet
metadata: { name: store }
spec:
  replicas: 4
  serviceName: store
  selector: { matchLabels: { app: store } }
  template:
    metadata: { labels: { app: store } }
    spec:
      containers: [{ name: minio, image: 'minio/minio:latest', ports: [{ containerPort: 9000, hostPort: 9000 }] }]
";
    let folder = folder(&[("minio.yaml", set.as_bytes())]);
    let (_, text) = quorate(folder.path(), &["check", "-v", "minio.yaml"]);
    let told = "minio.yaml:1:1: note: StatefulSet store: its members do not vote (none), by the catalogue: the container with image minio/minio:latest is MinIO\n";
    assert_eq!(text.matches(told).count(), 1, "{text}");
    assert!(
        !quorate(folder.path(), &["check", "minio.yaml"])
            .1
            .contains("note:")
    );
}

#[test]
fn control_characters_of_the_input_never_reach_the_terminal() {
    let text = "apiVersion: policy/v1beta1 # \u{202e}reversed\nkind: PodDisruptionBudget\n\
metadata: { name: \"a\\e]0;title\\a\\n\\u009b31mb\" }\n";
    let folder = folder(&[
        ("old\u{1b}[2J.yaml", text.as_bytes()),
        ("bad\u{7}.yaml", b"apiVersion: v1\nkind: \"\\e[31m\"\na: ["),
    ]);
    for format in ["human", "json"] {
        let (code, text) = quorate(folder.path(), &["check", "-v", "--format", format, "."]);
        assert_eq!(code, 2);
        let raw = |character: char| {
            character != '\n' && (character.is_control() || character == '\u{202e}')
        };
        assert!(!text.contains(raw), "{text:?}");
        assert!(text.contains("removed-api-version"), "{text:?}");
    }
}

#[test]
fn a_reader_that_goes_away_is_no_failure() {
    let mut text = String::new();
    for number in 0..3000 {
        writeln!(
            text,
            "---\napiVersion: batch/v1beta1\nkind: CronJob\nmetadata: {{ name: c{number} }}"
        )
        .unwrap();
    }
    let folder = folder(&[("many.yaml", text.as_bytes())]);
    for (arguments, code) in [(["check", "many.yaml"], 1), (["completions", "bash"], 0)] {
        let mut command = command(folder.path(), &arguments);
        let mut child = command
            .stdout(Stdio::piped())
            .stderr(Stdio::piped())
            .spawn()
            .unwrap();
        drop(child.stdout.take());
        let output = child.wait_with_output().unwrap();
        assert_eq!(
            (
                output.status.code(),
                String::from_utf8_lossy(&output.stderr).as_ref()
            ),
            (Some(code), "")
        );
    }
}

#[test]
fn the_report_is_the_same_in_every_run() {
    let files: Vec<(String, String)> = (0..40)
        .map(|file| {
            let budgets = (0..5).map(|number| REMOVED.replace("old", &format!("b{file}-{number}")));
            (
                format!("{file}.yaml"),
                budgets.collect::<Vec<_>>().join("---\n"),
            )
        })
        .collect();
    let files: Vec<(&str, &[u8])> = files
        .iter()
        .map(|(name, text)| (name.as_str(), text.as_bytes()))
        .collect();
    let folder = folder(&files);
    let first = quorate(folder.path(), &["check", "."]);
    assert!(
        first.1.contains("40 files, 200 objects: 200 errors"),
        "{}",
        first.1
    );
    for _ in 0..3 {
        assert_eq!(quorate(folder.path(), &["check", "."]), first);
    }
}

/// A StatefulSet of ZooKeeper with this number of members, which has no anti-affinity.
fn members(replicas: u8) -> String {
    format!(
        "apiVersion: apps/v1\nkind: StatefulSet\nmetadata: {{ name: zk }}\nspec:\n  replicas: {replicas} # members\n  \
         selector: {{ matchLabels: {{ app: zk }} }}\n  template:\n    metadata: {{ labels: {{ app: zk }} }}\n    spec:\n      \
         containers: [{{ name: zk, image: zookeeper }}]\n"
    )
}

/// Returns the codes of the findings in a report.
fn codes(folder: &Path, arguments: &[&str]) -> Vec<String> {
    let (_, report) = as_json(folder, arguments);
    let findings = report["findings"].as_array().unwrap().iter();
    findings
        .map(|finding| finding["code"].as_str().unwrap().to_owned())
        .collect()
}

/// Returns two overlays of one base, each with its namespace and this number of members.
fn overlays(dev: u8, prod: u8) -> TempDir {
    let overlay = |namespace: &str, replicas: u8| {
        format!(
            "namespace: {namespace}\nresources: [../base]\nreplicas: [{{ name: zk, count: {replicas} }}]\n"
        )
    };
    folder(&[
        ("base/kustomization.yaml", b"resources: [zk.yaml]"),
        ("base/zk.yaml", members(3).as_bytes()),
        ("dev/kustomization.yaml", overlay("dev", dev).as_bytes()),
        ("prod/kustomization.yaml", overlay("prod", prod).as_bytes()),
    ])
}

#[test]
fn a_small_overlay_does_not_hide_the_errors_of_another() {
    let folder = overlays(1, 3);
    let (_, report) = as_json(folder.path(), &["."]);
    let missing = report["findings"]
        .as_array()
        .unwrap()
        .iter()
        .find(|it| it["code"] == "missing-readiness")
        .unwrap();
    assert_eq!(
        (&missing["level"], &missing["object"]["namespace"]),
        (&"error".into(), &"prod".into()),
        "{report:#}"
    );
}

#[test]
fn a_suppression_for_one_overlay_does_not_count_for_another() {
    let folder = overlays(3, 3);
    let configure = |namespaces: &[&str]| {
        let rows = namespaces.iter().map(|it| {
            format!("- {{ finding: anti-affinity, namespace: {it}, reason: one node }}\n")
        });
        fs::write(
            folder.path().join("quorate.yaml"),
            format!("suppress:\n{}", rows.collect::<String>()),
        )
        .unwrap();
        let codes = codes(folder.path(), &["."]);
        assert!(
            !codes.contains(&"unused-suppression".to_owned()),
            "{codes:?}"
        );
        codes.contains(&"no-anti-affinity".to_owned())
    };
    assert!(configure(&["dev"]) && configure(&["prod"]));
    assert!(!configure(&["dev", "prod"]));
}

#[test]
fn old_findings_stay_known_without_the_first_overlay() {
    let folder = overlays(3, 3);
    let (_, told) = quorate(
        folder.path(),
        &["check", "--write-baseline", "baseline.json", "."],
    );
    fs::remove_dir_all(folder.path().join("dev")).unwrap();
    assert!(
        codes(folder.path(), &["--baseline", "baseline.json", "."]).is_empty(),
        "{told}"
    );
}

#[test]
fn a_configuration_sets_levels_and_suppresses_findings() {
    let folder = folder(&[
        ("a/zk.yaml", members(4).as_bytes()),
        ("old/zk.yaml", b"kind: ["),
    ]);
    let configure = |text: &str| fs::write(folder.path().join("quorate.yaml"), text).unwrap();
    configure(
        "exclude: [old]\nlevels: { disruption-budget: 'off', odd-replicas/even-members: error, non-root: 'off', persistent-data: 'off', \
         probes: 'off', resource-limits: 'off' }\nsuppress:\n\
         - { finding: no-anti-affinity, name: z*, path: a, reason: one node, until: 2999-01-01 }\n",
    );
    assert_eq!(codes(folder.path(), &["."]), ["even-members"]);
    // It counts in folders below, too.
    assert_eq!(
        codes(&folder.path().join("a"), &["zk.yaml"]),
        ["even-members"]
    );

    configure(
        "suppress:\n- { finding: no-anti-affinity, reason: one node, until: 2020-01-01 }\n- { finding: declared-not-voting, reason: a }\n",
    );
    let all = codes(folder.path(), &["a", "."]);
    assert!(
        all.contains(&"no-anti-affinity".to_owned())
            && all.contains(&"expired-suppression".to_owned()),
        "{all:?}"
    );
    fs::remove_dir_all(folder.path().join("old")).unwrap();
    assert_eq!(
        codes(folder.path(), &["."]).last().unwrap(),
        "unused-suppression"
    );
    // This one is about a finding that only the scope hides.
    configure("suppress:\n- { finding: even-members, reason: a }\n");
    assert!(!codes(folder.path(), &["."]).contains(&"unused-suppression".to_owned()));
    configure("levels: { no-anti-affinity: off }\n");
    assert!(!codes(folder.path(), &["."]).contains(&"no-anti-affinity".to_owned()));

    for (text, problem) in [
        ("scoop: all", "quorate.yaml:1:1: unknown field `scoop`"),
        (
            "settings:\n  odd-replicas:\n    min: five",
            "quorate.yaml:3:5: min: ",
        ),
        (
            "levels: { even: error }",
            "quorate.yaml:1:11: there is no finding even",
        ),
        (
            "suppress:\n- { finding: even-members, reason: '' }",
            "quorate.yaml:2:28: a suppression needs a reason",
        ),
        (
            "a: b\n---\nc: d",
            "quorate.yaml:3:1: a configuration is one document",
        ),
        ("levels: { even-member: off }", "did you mean even-members?"),
        (
            "exclude: tests",
            "quorate.yaml:1:1: exclude must be a list, not \"tests\"",
        ),
        (
            "suppress:\n- { finding: even-members, reason: a, until: 30/06/2027 }",
            "until must be a day such as 2027-06-30, not 30/06/2027",
        ),
    ] {
        configure(text);
        let output = command(folder.path(), &["check", "a"]).output().unwrap();
        let told = String::from_utf8_lossy(&output.stderr).into_owned();
        assert!(
            output.status.code() == Some(2) && told.contains(problem),
            "{told}"
        );
    }
}

#[test]
fn a_cluster_with_one_node_has_no_findings_about_lost_nodes() {
    let folder = folder(&[
        ("prod/zk.yaml", members(3).as_bytes()),
        ("edge/zk.yaml", members(3).as_bytes()),
    ]);
    let found = |configuration: &str| {
        fs::write(folder.path().join("quorate.yaml"), configuration).unwrap();
        let (_, report) = as_json(folder.path(), &["."]);
        let findings = report["findings"].as_array().unwrap().iter();
        let lost = findings
            .filter(|it| it["code"] == "no-anti-affinity" || it["code"] == "missing-budget");
        lost.map(|it| {
            it["file"]
                .as_str()
                .unwrap()
                .split('/')
                .next()
                .unwrap()
                .to_owned()
        })
        .collect::<Vec<_>>()
    };
    assert_eq!(found(""), ["edge", "edge", "prod", "prod"]);
    assert_eq!(
        found("environments: { edge: { nodes: 1 }, prod: { nodes: 3 } }"),
        ["prod", "prod"]
    );
    assert_eq!(found("environments: { '*': { nodes: 1 } }"), [""; 0]);
}

#[test]
fn init_writes_a_configuration_that_works() {
    let folder = folder(&[("zk.yaml", members(4).as_bytes())]);
    let before = codes(folder.path(), &["zk.yaml"]);
    assert_eq!(
        quorate(folder.path(), &["init"]),
        (0, "wrote quorate.yaml\n".to_owned())
    );
    assert_eq!(codes(folder.path(), &["zk.yaml"]), before);
    let page = read("docs/configuration.md");
    let examples = blocks(&page, "yaml");
    // The second one names a chart that is not here.
    assert_eq!(examples.len(), 6);
    fs::write(
        folder.path().join("quorate.yaml"),
        [
            examples[0],
            examples[2],
            examples[3],
            examples[4].trim_start_matches("facts:"),
            examples[5],
        ]
        .concat(),
    )
    .unwrap();
    let after = codes(folder.path(), &["zk.yaml"]);
    let turned_off: Vec<&String> = before.iter().filter(|code| !after.contains(code)).collect();
    assert_eq!(
        turned_off,
        ["missing-limit", "missing-request"],
        "as the examples on the page say"
    );
    fs::write(folder.path().join("quorate.yaml"), "").unwrap();
    assert_eq!(
        command(folder.path(), &["init"])
            .output()
            .unwrap()
            .status
            .code(),
        Some(2),
        "the file exists"
    );
}

#[test]
fn a_baseline_accepts_old_findings_in_moved_files() {
    let folder = folder(&[("zk.yaml", members(4).as_bytes())]);
    let (code, told) = quorate(
        folder.path(),
        &["check", "--write-baseline", "old.json", "zk.yaml"],
    );
    assert!(
        code == 0 && told.ends_with("findings to old.json\n"),
        "{told}"
    );
    fs::rename(
        folder.path().join("zk.yaml"),
        folder.path().join("moved.yaml"),
    )
    .unwrap();
    fs::write(folder.path().join("quorate.yaml"), "baseline: old.json\n").unwrap();
    assert_eq!(
        quorate(folder.path(), &["check", "moved.yaml"]).0,
        0,
        "the configuration names the baseline"
    );
    fs::remove_file(folder.path().join("quorate.yaml")).unwrap();
    assert!(codes(folder.path(), &["--baseline", "old.json", "moved.yaml"]).is_empty());
    let removed = format!("{}---\n{REMOVED}", members(4));
    fs::write(folder.path().join("moved.yaml"), removed).unwrap();
    assert_eq!(
        codes(folder.path(), &["--baseline", "old.json", "moved.yaml"]),
        ["removed-api-version"]
    );
}

#[test]
fn a_baseline_counts_for_each_variant_alone() {
    let (broken, sound) = (members(4), members(5));
    let folder = folder(&[
        ("dev/zk.yaml", broken.as_bytes()),
        ("prod/zk.yaml", sound.as_bytes()),
        ("ci/README", b""),
    ]);
    quorate(
        folder.path(),
        &["check", "--write-baseline", "ci/old.json", "."],
    );
    let even = |paths: &[&str]| {
        let codes = codes(
            folder.path(),
            &[&["--baseline", "ci/old.json"], paths].concat(),
        );
        codes.iter().filter(|code| *code == "even-members").count()
    };
    assert_eq!(even(&["."]), 0);
    fs::write(folder.path().join("prod/zk.yaml"), &broken).unwrap();
    assert_eq!(
        (even(&["."]), even(&["prod"])),
        (1, 1),
        "dev had the finding, but not prod"
    );
    fs::write(folder.path().join("dev/zk.yaml"), &sound).unwrap();
    assert_eq!(even(&["."]), 1);
    // The object moves out of a file that stays.
    fs::write(folder.path().join("dev/zk.yaml"), "").unwrap();
    fs::write(folder.path().join("dev/moved.yaml"), &broken).unwrap();
    assert_eq!((even(&["dev"]), even(&["prod"])), (0, 1));
}

#[test]
fn a_finding_of_one_overlay_hides_none_of_another() {
    let (base, plain) = (members(4), b"resources: [../base]\n");
    let folder = folder(&[
        ("base/zk.yaml", base.as_bytes()),
        ("base/kustomization.yaml", b"resources: [zk.yaml]\n"),
        ("dev/kustomization.yaml", plain),
        (
            "prod/kustomization.yaml",
            b"resources: [../base]\nreplicas: [{ name: zk, count: 3 }]\n",
        ),
    ]);
    let here = folder.path();
    for words in [
        "init -q",
        "add .",
        "-c user.name=a -c user.email=a@example.com commit -qm a",
    ] {
        assert!(
            Command::new("git")
                .args(words.split(' '))
                .current_dir(here)
                .status()
                .unwrap()
                .success()
        );
    }
    quorate(here, &["check", "--write-baseline", "old.json"]);
    assert!(
        codes(here, &["--baseline", "old.json", "base/zk.yaml"]).is_empty(),
        "the same object in another way"
    );
    fs::write(here.join("prod/kustomization.yaml"), plain).unwrap();
    for [flag, old] in [["--baseline", "old.json"], ["--against", "HEAD"]] {
        let (_, told) = quorate(here, &["check", flag, old, "--format", "github"]);
        assert!(
            told.contains("in the kustomization prod: 4 members survive")
                && !told.contains("kustomization dev"),
            "{told}"
        );
    }
}

#[test]
fn a_baseline_is_read_in_the_encodings_of_windows() {
    let folder = folder(&[("zk.yaml", members(4).as_bytes())]);
    let file = folder.path().join("old.json");
    quorate(
        folder.path(),
        &["check", "--write-baseline", "old.json", "zk.yaml"],
    );
    let text = format!("\u{feff}{}", fs::read_to_string(&file).unwrap());

    let utf16: Vec<u8> = text.encode_utf16().flat_map(u16::to_le_bytes).collect();
    for bytes in [text.into_bytes(), utf16] {
        fs::write(&file, bytes).unwrap();
        let (code, _) = quorate(
            folder.path(),
            &["check", "--baseline", "old.json", "zk.yaml"],
        );
        assert_eq!(code, 0);
    }
}

#[test]
fn an_unreadable_input_leaves_the_baseline_alone() {
    let folder = folder(&[("zk.yaml", b"kind: ["), ("old.json", b"as before")]);
    let mut command = Command::new(env!("CARGO_BIN_EXE_quorate"));
    command
        .args(["check", "--write-baseline", "old.json", "zk.yaml"])
        .current_dir(folder.path());
    assert_eq!(command.output().unwrap().status.code(), Some(2));
    assert_eq!(
        fs::read(folder.path().join("old.json")).unwrap(),
        b"as before"
    );
}

#[test]
fn a_change_is_checked_against_a_revision() {
    let folder = folder(&[("zk/zk.yaml", members(7).as_bytes())]);
    let git = |arguments: &[&str]| {
        let identity = ["-c", "user.name=a", "-c", "user.email=a@example.com"];
        let output = Command::new("git")
            .args(identity)
            .args(arguments)
            .current_dir(folder.path())
            .output()
            .unwrap();
        assert!(
            output.status.success(),
            "{}",
            String::from_utf8_lossy(&output.stderr)
        );
    };
    git(&["init", "--quiet"]);
    git(&["add", "."]);
    git(&["commit", "--quiet", "--message", "a"]);
    let change = |replicas| {
        fs::write(folder.path().join("zk/zk.yaml"), members(replicas)).unwrap();
        codes(folder.path(), &["--against", "HEAD", "zk"])
    };
    assert!(change(7).is_empty(), "nothing changed");
    assert_eq!(change(8), ["even-members"]);
    // No state alone shows this.
    assert_eq!(change(3), ["big-step-down"]);
    assert_eq!(
        codes(&folder.path().join("zk"), &["--against", "HEAD", "."]),
        ["big-step-down"]
    );
    let file = folder.path().join("zk/zk.yaml");
    assert_eq!(
        codes(
            &std::env::temp_dir(),
            &["--against", "HEAD", file.to_str().unwrap()]
        ),
        ["big-step-down"]
    );
    let output = command(folder.path(), &["check", "--against", "nothing", "zk"])
        .output()
        .unwrap();
    assert!(
        String::from_utf8_lossy(&output.stderr)
            .starts_with("quorate: there is no revision nothing")
    );
}

#[test]
fn fix_also_makes_the_changes_that_follow_from_others() {
    let folder = folder(&[("zk.yaml", members(2).as_bytes())]);
    let (_, told) = quorate(folder.path(), &["fix", "zk.yaml"]);
    assert!(told.contains("fixed too-few-members"), "{told}");
    // Only three members need a budget.
    assert!(told.contains("fixed missing-budget\n"), "{told}");
    let (_, told) = quorate(folder.path(), &["fix", "zk.yaml"]);
    assert!(told.contains("0 fixed, "), "{told}");
}

#[test]
fn fix_adds_no_second_budget_beside_one_that_it_has_not_read() {
    let budget = b"apiVersion: policy/v1\nkind: PodDisruptionBudget\nmetadata: { name: own }\n\
        spec: { maxUnavailable: 1, selector: { matchLabels: { app: zk } } }\n";
    let folder = folder(&[("zk.yaml", members(4).as_bytes()), ("budget.yaml", budget)]);
    let (_, told) = quorate(folder.path(), &["fix", "zk.yaml"]);
    assert!(
        told.contains("left missing-budget: budget.yaml may have such an object"),
        "{told}"
    );
    assert!(!codes(folder.path(), &["."]).contains(&"overlapping-budgets".to_owned()));
}

#[test]
fn fix_changes_the_manifest_so_that_nothing_is_found() {
    let folder = folder(&[("zk.yaml", members(4).as_bytes())]);
    let file = folder.path().join("zk.yaml");
    let (code, diff) = quorate(folder.path(), &["fix", "--diff", "zk.yaml"]);
    assert!(
        code == 0 && diff.contains("-  replicas: 4 # members\n+  replicas: 5 # members\n"),
        "{diff}"
    );
    assert_eq!(
        fs::read_to_string(&file).unwrap(),
        members(4),
        "--diff changes no file"
    );
    let (code, told) = quorate(folder.path(), &["fix", "zk.yaml"]);
    assert!(
        code == 0 && told.contains("zk.yaml: StatefulSet zk: fixed missing-budget\n"),
        "{told}"
    );
    let left = codes(folder.path(), &["zk.yaml"]);
    assert!(
        left.iter().all(|code| told
            .lines()
            .any(|line| line.contains(" left: ") && line.contains(code))),
        "{told}"
    );
    assert!(
        !left.iter().any(
            |code| ["even-members", "missing-budget", "no-anti-affinity"].contains(&code.as_str())
        ),
        "{left:?}"
    );
}

#[test]
fn a_field_that_cannot_change_is_left_with_the_steps() {
    let set = "apiVersion: apps/v1
kind: StatefulSet
metadata: { name: etcd, namespace: infra }
spec:
  replicas: 3
  selector: { matchLabels: { app: etcd } }
  template:
    metadata: { labels: { app: etcd } }
    spec:
      containers:
      - name: etcd
        image: quay.io/coreos/etcd:v3.5.21
        ports: [{ name: client, containerPort: 2379 }]
        readinessProbe: { httpGet: { path: /readyz, port: client } }
";
    let folder = folder(&[("etcd.yaml", set.as_bytes())]);
    let (_, told) = quorate(folder.path(), &["fix", "etcd.yaml"]);
    assert!(
        told.contains("left start-deadlock: Kubernetes refuses to change spec.podManagementPolicy"),
        "{told}"
    );
    assert!(
        told.contains("kubectl delete statefulset etcd --namespace infra --cascade=orphan"),
        "{told}"
    );
    let (_, diff) = quorate(
        folder.path(),
        &["fix", "etcd.yaml", "--diff", "--first-install"],
    );
    assert!(diff.contains("+  podManagementPolicy: Parallel"), "{diff}");
    assert!(
        !fs::read_to_string(folder.path().join("etcd.yaml"))
            .unwrap()
            .contains("podManagementPolicy")
    );
}

#[test]
fn a_malformed_field_is_one_error() {
    let folder = folder(&[(
        "zk.yaml",
        members(4)
            .replace("replicas: 4", "replicas: \"4\"")
            .as_bytes(),
    )]);
    let malformed = |arguments: &[&str]| -> Vec<String> {
        let (_, report) = as_json(folder.path(), arguments);
        let findings = report["findings"]
            .as_array()
            .unwrap()
            .iter()
            .filter(|finding| finding["code"] == "malformed");
        let text = |value: &Value| value.as_str().unwrap().to_owned();
        findings
            .map(|finding| text(&finding["policy"]) + ": " + &text(&finding["message"]))
            .collect()
    };
    assert_eq!(
        malformed(&["zk.yaml"]),
        ["anti-affinity: spec.replicas must be a whole number without quotes"]
    );
    // The other policies still report it.
    fs::write(
        folder.path().join("quorate.yaml"),
        "levels: { anti-affinity: 'off' }",
    )
    .unwrap();
    assert_eq!(
        malformed(&["zk.yaml"]),
        ["disruption-budget: spec.replicas must be a whole number without quotes"]
    );
}

#[test]
fn a_variable_is_named_with_its_place() {
    let folder = folder(&[(
        "zk.yaml",
        members(4)
            .replace("replicas: 4", "replicas: ${MEMBERS}")
            .as_bytes(),
    )]);
    let (_, text) = quorate(folder.path(), &["check", "zk.yaml"]);
    let told = "skipped: spec.replicas is ${MEMBERS}\n  zk.yaml:1: StatefulSet default/zk\n";
    assert!(
        text.matches(told).count() == 1 && !text.contains("did not run"),
        "{text}"
    );
    let limit = members(3).replace(
        "image: zookeeper",
        "image: zookeeper, resources: { limits: { memory: '${MEMORY}' } }",
    );
    fs::write(folder.path().join("zk.yaml"), limit).unwrap();
    let (_, text) = quorate(folder.path(), &["check", "zk.yaml"]);
    assert!(
        text.contains(
            "resources.limits[memory] is ${MEMORY}: the rules that need it did not run\n"
        ),
        "{text}"
    );
    assert!(!text.contains("malformed"), "{text}");
}

#[test]
fn quoted_placeholders_are_no_malformed_fields() {
    for name in [
        "{{ .Values.name }}",
        "{{{NAME}}}",
        "zk-${NAME}",
        "$(NAME)",
        "$NAME",
        "%NAME%",
        "<name>",
        "__NAME__",
        "@NAME@",
    ] {
        let folder = folder(&[(
            "zk.yaml",
            members(4)
                .replace("app: zk", &format!("app: \"{name}\""))
                .as_bytes(),
        )]);
        let (_, text) = quorate(folder.path(), &["check", "zk.yaml"]);
        assert!(
            !text.contains("malformed") && text.contains(&format!("[app] is {name}\n")),
            "{text}"
        );
    }
    let folder = folder(&[(
        "zk.yaml",
        members(4).replace("app: zk", "app: a b").as_bytes(),
    )]);
    assert!(
        quorate(folder.path(), &["check", "zk.yaml"])
            .1
            .contains("malformed")
    );
}

#[test]
fn only_advice_about_labels_speaks_of_the_labels_of_a_chart() {
    let set = "# Source: zk/templates/zk.yaml
apiVersion: apps/v1
kind: StatefulSet
metadata: { name: zk }
spec:
  replicas: 3
  selector: { matchLabels: { app: zk } }
  template:
    metadata: { labels: { app: zk } }
    spec:
      nodeSelector: { topology.kubernetes.io/zone: a }
      topologySpreadConstraints:
      - { topologyKey: topology.kubernetes.io/zone, maxSkew: 1, minDomains: 3, whenUnsatisfiable: DoNotSchedule, labelSelector: { matchLabels: { app: zk } } }
      containers: [{ name: zk, image: zookeeper }]
";
    let configuration = b"settings: { anti-affinity: { zones: require } }";
    let folder = folder(&[("zk.yaml", set.as_bytes()), ("quorate.yaml", configuration)]);
    let (_, report) = as_json(folder.path(), &["zk.yaml"]);
    let advice = |code: &str| {
        let mut findings = report["findings"].as_array().unwrap().iter();
        findings.find(|finding| finding["code"] == code).unwrap()["advice"]
            .as_str()
            .unwrap()
            .to_owned()
    };
    assert!(
        !advice("zone-pinned").contains("selector labels"),
        "{}",
        advice("zone-pinned")
    );
    assert!(
        advice("missing-budget").contains("selector labels"),
        "{}",
        advice("missing-budget")
    );
}

#[test]
fn the_tests_of_junit_have_different_names() {
    let both = format!("{REMOVED}  namespace: a\n---\n{REMOVED}  namespace: b\n");
    let folder = folder(&[("jobs.yaml", both.as_bytes())]);
    let (_, text) = quorate(folder.path(), &["check", "--format", "junit", "."]);
    for namespace in ["a", "b"] {
        let name = format!("CronJob old: quorate/removed-api-version ({namespace}");
        assert!(text.contains(&name), "{text}");
    }
}

#[test]
fn each_format_goes_to_its_file() {
    let folder = folder(&[("a,b.yaml", REMOVED.as_bytes())]);
    let arguments = [
        "check",
        "--format",
        "github",
        "--format",
        "sarif=a.sarif",
        "--format",
        "junit=a.xml",
        "--format",
        "gitlab=a.json",
        ".",
    ];
    let (code, text) = quorate(folder.path(), &arguments);
    let command = "::error title=quorate/removed-api-version,file=a%2Cb.yaml,line=1,col=1::CronJob old: Kubernetes 1.25";
    assert!(code == 1 && text.starts_with(command), "{text}");
    let read = |name: &str| fs::read_to_string(folder.path().join(name)).unwrap();
    let sarif: Value = serde_json::from_str(&read("a.sarif")).unwrap();
    let result = &sarif["runs"][0]["results"][0];
    assert_eq!(
        result["locations"][0]["physicalLocation"]["artifactLocation"]["uri"],
        "a%2Cb.yaml"
    );
    let rules = sarif["runs"][0]["tool"]["driver"]["rules"]
        .as_array()
        .unwrap();
    assert!(rules.iter().any(|rule| rule["id"] == result["ruleId"]));
    let level = |id: &str| {
        &rules.iter().find(|it| it["id"] == id).unwrap()["defaultConfiguration"]["level"]
    };
    assert_eq!(
        (
            level("disruption-budget/blocks-drains"),
            level("anti-affinity/own-scheduler")
        ),
        (&json!("error"), &json!("warning"))
    );
    assert!(
        read("a.xml").contains(r#"tests="1" skipped="0" errors="0" failures="1""#),
        "{}",
        read("a.xml")
    );
    let gitlab: Value = serde_json::from_str(&read("a.json")).unwrap();
    assert_eq!(
        gitlab[0]["location"],
        json!({ "path": "a,b.yaml", "lines": { "begin": 1 } })
    );
}
