//! Releases of charts, as Flux, Argo CD, K3s and `quorate.yaml` declare them.
#![expect(
    clippy::unwrap_used,
    reason = "clippy takes helpers of tests for other code"
)]

mod cases;
mod fleet;
mod flux;
mod values;

use std::fs;
use std::io::{BufRead, BufReader, Write};
use std::net::TcpListener;
use std::path::Path;
use std::process::Command;
use std::thread;

use corpus::has_program;
use flate2::Compression;
use flate2::write::GzEncoder;
use serde_json::{Value, json};
use sha2::{Digest, Sha256};

use crate::support::{command, folder, json_of, printed};

const TEMPLATE: &str = "apiVersion: apps/v1
kind: StatefulSet
metadata: { name: '{{ .Release.Name }}' }
spec:
  replicas: {{ .Values.replicas }}
  serviceName: '{{ .Release.Name }}'
  selector: { matchLabels: { app: '{{ .Release.Name }}' } }
  template:
    metadata: { labels: { app: '{{ .Release.Name }}' } }
    spec: { containers: [{ name: zookeeper, image: 'zookeeper:3.9' }] }
";
const CHART: &str = "apiVersion: v2\nname: zk\nversion: 0.1.0\n";

/// The chart `charts/zk`, which has three members by default.
const FILES: [(&str, &str); 3] = [
    ("charts/zk/Chart.yaml", CHART),
    ("charts/zk/values.yaml", "replicas: 3\n"),
    ("charts/zk/templates/zk.yaml", TEMPLATE),
];

/// Writes the chart as `NAME-VERSION.tgz`.
fn pack(file: &Path) {
    fs::create_dir_all(file.parent().unwrap()).unwrap();
    let mut archive = tar::Builder::new(GzEncoder::new(
        fs::File::create(file).unwrap(),
        Compression::fast(),
    ));
    for (name, content) in FILES {
        let mut header = tar::Header::new_gnu();
        header.set_size(content.len() as u64);
        header.set_mode(0o644);
        archive
            .append_data(
                &mut header,
                name.trim_start_matches("charts/"),
                content.as_bytes(),
            )
            .unwrap();
    }
    archive.into_inner().unwrap().finish().unwrap();
}

fn check(folder: &Path, arguments: &[&str]) -> Value {
    let mut command = command(folder, &["check", "--format", "json"]);
    command.env("XDG_CACHE_HOME", folder.join(".cache"));
    json_of(command.args(arguments)).1
}

/// Returns `file:line namespace/name` of the findings about an even number of members.
fn even(report: &Value) -> Vec<String> {
    let findings = report["findings"]
        .as_array()
        .unwrap()
        .iter()
        .filter(|it| it["code"] == "even-members");
    let text = |value: &Value| value.as_str().unwrap_or("-").to_owned();
    let place = |it: &Value| format!("{}:{}", text(&it["file"]), it["line"]);
    let object = |it: &Value| {
        format!(
            "{}/{}",
            text(&it["object"]["namespace"]),
            text(&it["object"]["name"])
        )
    };
    findings
        .map(|it| format!("{} {}", place(it), object(it)))
        .collect()
}

fn notes(report: &Value) -> Vec<String> {
    let notes = report["notes"].as_array().into_iter().flatten();
    notes
        .map(|note| note["message"].as_str().unwrap().to_owned())
        .collect()
}

/// Returns the report about a file beside the chart.
fn with_chart(file: &str, more: &[(&str, &str)]) -> Value {
    let folder = folder(&[&FILES[..], &[("apps/app.yaml", file)], more].concat());
    check(folder.path(), &["."])
}

const HELM_RELEASE: &str = "apiVersion: helm.toolkit.fluxcd.io/v2
kind: HelmRelease
metadata: { name: keeper, namespace: data }
spec:
  chart: { spec: { chart: ./charts/zk, sourceRef: { kind: GitRepository, name: own } } }
";

#[test]
fn a_removed_version_in_a_template_needs_an_edit_and_no_flag() {
    if !has_program(&["helm"]) {
        return;
    }
    let budget = "apiVersion: policy/v1beta1\nkind: PodDisruptionBudget\nmetadata: { name: b }\n";
    let report = with_chart("", &[("charts/zk/templates/budget.yaml", budget)]).to_string();
    assert!(report.contains("\"use apiVersion: policy/v1"), "{report}");
    assert!(!report.contains("--api-versions"), "{report}");
}

#[test]
fn a_release_of_flux_is_judged_with_its_values() {
    if !has_program(&["helm"]) {
        return;
    }
    let report = with_chart(&format!("{HELM_RELEASE}  values:\n    replicas: 4\n"), &[]);
    assert_eq!(
        (even(&report), notes(&report)),
        (vec!["apps/app.yaml:7 data/keeper".to_owned()], Vec::new())
    );
    let sets = report["systems"].as_array().unwrap();
    assert_eq!(
        sets.len(),
        1,
        "the chart is skipped with its default values: {sets:#?}"
    );

    let values = "apiVersion: v1\nkind: ConfigMap\nmetadata: { name: v, namespace: data }\ndata:\n  values.yaml: |\n    # Members\n    replicas: 6\n";
    let release = format!(
        "{HELM_RELEASE}  releaseName: zoo\n  valuesFrom: [{{ kind: ConfigMap, name: v }}]\n"
    );
    let report = with_chart(&release, &[("apps/values.yaml", values)]);
    assert_eq!(even(&report), ["apps/values.yaml:7 data/zoo"]);
}

#[test]
fn a_chart_whose_schema_refers_to_another_one_is_judged() {
    if !has_program(&["helm"]) {
        return;
    }
    let schema = [(
        "charts/zk/values.schema.json",
        "{ \"$ref\": \"file:///nowhere/schema.json\" }",
    )];
    let report = with_chart(
        &format!("{HELM_RELEASE}  values: {{ replicas: 4 }}\n"),
        &schema,
    );
    assert_eq!(
        (even(&report), notes(&report)),
        (vec!["apps/app.yaml:6 data/keeper".to_owned()], Vec::new())
    );
    let schema = [(
        "charts/zk/values.schema.json",
        "{ \"properties\": { \"replicas\": { \"type\": \"string\" } } }",
    )];
    let report = with_chart(
        &format!("{HELM_RELEASE}  values: {{ replicas: 4 }}\n"),
        &schema,
    );
    assert!(
        notes(&report)[0].contains("/replicas"),
        "the value that does not fit is named: {report:#}"
    );
}

#[test]
fn applications_of_argo_cd_are_judged_with_their_values() {
    if !has_program(&["helm"]) {
        return;
    }
    let application = |source: &str| {
        format!(
            "apiVersion: argoproj.io/v1alpha1\nkind: Application\nmetadata: {{ name: keeper }}\nspec:\n  destination: {{ namespace: data }}\n  source:\n    path: charts/zk\n    helm:\n{source}"
        )
    };
    let prod = [("charts/zk/prod.yaml", "a: 1\nreplicas: 4\n")];
    for (source, place) in [
        ("      valueFiles: [prod.yaml]\n", "charts/zk/prod.yaml:2"),
        (
            "      valueFiles: [prod.yaml]\n      values: |\n        replicas: 6\n",
            "apps/app.yaml:11",
        ),
        (
            "      valuesObject:\n        replicas: 6\n",
            "apps/app.yaml:10",
        ),
        (
            "      parameters:\n      - { name: replicas, value: '8' }\n",
            "apps/app.yaml:10",
        ),
    ] {
        let report = with_chart(&application(source), &prod);
        assert_eq!(
            even(&report),
            [format!("{place} data/keeper")],
            "{source}{report:#}"
        );
    }
}

#[test]
fn the_objects_of_a_folder_have_the_namespace_of_its_application() {
    let set = TEMPLATE
        .replace("{{ .Release.Name }}", "zk")
        .replace("{{ .Values.replicas }}", "4");
    let specification = "{ destination: { namespace: data }, source: { path: apps } }";
    let application =
        format!("kind: Application\nmetadata: {{ name: a }}\nspec: {specification}\n");
    let all = format!(
        "kind: ApplicationSet\nmetadata: {{ name: a }}\nspec:\n  generators: [{{ git: {{ directories: [{{ path: ap* }}] }} }}]\n  template: {{ metadata: {{ name: '{{{{path.basename}}}}' }}, spec: {} }}\n",
        specification.replace("apps", "'{{path}}'")
    );
    for text in [application, all] {
        let text = format!("apiVersion: argoproj.io/v1alpha1\n{text}");
        let folder = folder(&[("apps/zk.yaml", &set), ("argo/a.yaml", &text)]);
        let report = check(folder.path(), &["."]);
        assert_eq!(
            (even(&report), notes(&report)),
            (vec!["apps/zk.yaml:5 data/zk".to_owned()], Vec::new()),
            "{text}"
        );
    }
}

#[test]
fn an_application_set_is_judged_for_each_element() {
    if !has_program(&["helm"]) {
        return;
    }
    let set = |generator: &str, name: &str| {
        format!(
            "apiVersion: argoproj.io/v1alpha1\nkind: ApplicationSet\nmetadata: {{ name: all }}\nspec:\n  generators:\n  - {generator}\n  template:\n    metadata: {{ name: '{name}' }}\n    spec:\n      destination: {{ namespace: data }}\n      source: {{ path: charts/zk, helm: {{ valueFiles: ['/values/{name}.yaml'] }} }}\n"
        )
    };
    let files = [
        ("values/a.yaml", "replicas: 4\n"),
        ("values/b.yaml", "replicas: 6\n"),
        ("env/a/x.txt", ""),
        ("env/b/x.txt", ""),
    ];
    let both = ["values/a.yaml:1 data/a", "values/b.yaml:1 data/b"];
    let mut found = even(&with_chart(
        &set("list: { elements: [{ env: a }, { env: b }] }", "{{env}}"),
        &files,
    ));
    found.sort();
    assert_eq!(found, both);
    let mut found = even(&with_chart(
        &set(
            "git: { directories: [{ path: env/* }] }",
            "{{ path.basename }}",
        ),
        &files,
    ));
    found.sort();
    assert_eq!(found, both);
    let report = with_chart(&set("clusters: {}", "{{name}}"), &files);
    assert!(
        notes(&report)[0].contains("its generator `clusters` needs a cluster"),
        "{report:#}"
    );
}

#[test]
fn a_packed_chart_is_used_and_a_missing_one_is_named() {
    let chart = |version: &str| {
        format!(
            "apiVersion: helm.cattle.io/v1\nkind: HelmChart\nmetadata: {{ name: keeper }}\nspec:\n  repo: https://charts.example.com/a\n  chart: zk\n  version: {version}\n  targetNamespace: data\n  valuesContent: |-\n    replicas: 4\n"
        )
    };
    let folder = folder(&[("apps/app.yaml", &chart("0.1.0"))]);
    let report = check(folder.path(), &["."]);
    let missing =
        "skipped: its chart is not in the chart directory; to get it, run `quorate fetch .`";
    assert_eq!(notes(&report), [missing]);
    let system = &report["systems"][0];
    assert_eq!(
        (&system["name"], &system["status"]),
        (&"HelmChart default/keeper".into(), &"notJudged".into())
    );
    let reason = system["reason"].as_str().unwrap();
    assert!(
        reason.starts_with("the chart zk 0.1.0 of https://charts.example.com/a is not in "),
        "{reason}"
    );
    if !has_program(&["helm"]) {
        return;
    }
    pack(&folder.path().join("packed/zk-0.1.0.tgz"));
    let report = check(folder.path(), &["--charts", "packed", "apps"]);
    assert_eq!(
        (even(&report), notes(&report)),
        (vec!["apps/app.yaml:10 data/keeper".to_owned()], Vec::new())
    );
    fs::write(folder.path().join("apps/app.yaml"), chart("2.0.0")).unwrap();
    fs::write(folder.path().join("quorate.yaml"), "chartsFolder: packed\n").unwrap();
    let report = check(folder.path(), &["apps"]);
    assert_eq!(even(&report).len(), 1);
    let told = "checked with version 0.1.0 of the chart zk instead of 2.0.0; to get it, run `quorate fetch apps`";
    assert_eq!(notes(&report), [told]);
}

#[test]
fn a_kustomization_renders_its_charts_from_the_folder() {
    let chart = "- { name: zk, repo: 'https://charts.example.com/a', version: 0.1.0, releaseName: keeper, valuesFile: values.yaml }\n";
    let folder = folder(&[
        (".git/HEAD", ""),
        (
            "base/kustomization.yaml",
            &format!("namespace: data\nhelmCharts:\n{chart}"),
        ),
        ("base/values.yaml", "replicas: 4\n"),
        (
            "prod/kustomization.yaml",
            "resources: [../base]\nnameSuffix: -prod\n",
        ),
    ]);
    let missing = "skipped: the chart zk 0.1.0 of https://charts.example.com/a is not in the chart directory; to get it, run `quorate fetch prod`";
    assert_eq!(notes(&check(folder.path(), &["."])), [missing]);
    if !has_program(&["helm"]) || !has_program(&["kustomize", "kubectl"]) {
        return;
    }
    pack(&folder.path().join("packed/zk-0.1.0.tgz"));
    let judged = || check(folder.path(), &["--charts", "packed", "."]);
    let report = judged();
    assert_eq!(
        (even(&report), notes(&report)),
        (
            vec!["base/kustomization.yaml:2 data/keeper-prod".to_owned()],
            Vec::new()
        )
    );

    let inline = chart.replace(
        "valuesFile: values.yaml",
        "valuesFile: values.yaml, valuesInline: { replicas: 5 }",
    );
    fs::write(
        folder.path().join("base/kustomization.yaml"),
        format!("helmCharts:\n{inline}"),
    )
    .unwrap();
    assert_eq!(even(&judged()), [""; 0], "inline values come last");
    let other = inline.replace("version: 0.1.0", "version: 2.0.0");
    fs::write(
        folder.path().join("base/kustomization.yaml"),
        format!("helmCharts:\n{other}"),
    )
    .unwrap();
    let told = "checked with version 0.1.0 of the chart zk instead of 2.0.0; to get it, run `quorate fetch prod`";
    assert_eq!(notes(&judged()), [told]);
    let four = chart.replace("releaseName: keeper", "releaseName: rest");
    let lost = "- { name: lost, repo: 'https://charts.example.com/a' }\n";
    fs::write(
        folder.path().join("base/kustomization.yaml"),
        format!("helmCharts:\n{four}{lost}"),
    )
    .unwrap();
    assert_eq!(
        even(&judged()),
        ["base/kustomization.yaml:1 default/rest-prod"],
        "the other chart is judged"
    );
    let flag = inline.replace("releaseName: keeper", "releaseName: --post-renderer=sh");
    fs::write(
        folder.path().join("base/kustomization.yaml"),
        format!("helmCharts:\n{flag}"),
    )
    .unwrap();
    assert!(notes(&judged())[0].contains("`--post-renderer=sh` is no name for a release of Helm"));
}

#[test]
fn a_generator_of_a_kustomization_renders_its_chart() {
    if !has_program(&["helm"]) {
        return;
    }
    let generator = "apiVersion: builtin
kind: HelmChartInflationGenerator
metadata: { name: zk }
name: zk
repo: https://charts.example.com/a
version: 0.1.0
releaseName: keeper
valuesInline: { replicas: 4 }
";
    let folder = folder(&[
        (".git/HEAD", ""),
        (
            "zk/kustomization.yaml",
            "namespace: data\ngenerators: [chart.yaml]\n",
        ),
        ("zk/chart.yaml", generator),
    ]);
    pack(&folder.path().join("packed/zk-0.1.0.tgz"));
    let report = check(folder.path(), &["--charts", "packed", "."]);
    assert_eq!(
        (even(&report), notes(&report)),
        (
            vec!["zk/kustomization.yaml:2 data/keeper".to_owned()],
            Vec::new()
        )
    );
}

#[test]
fn releases_of_the_configuration_are_judged() {
    if !has_program(&["helm"]) {
        return;
    }
    let configuration = "releases:\n- { name: a, chart: charts/zk, values: [a.yaml], environment: dev }\n- { name: a, chart: charts/zk, values: [b.yaml], environment: prod }\n";
    let files = [
        ("quorate.yaml", configuration),
        ("a.yaml", "replicas: 3\n"),
        ("b.yaml", "replicas: 4\n"),
    ];
    let folder = folder(&[&FILES[..], &files].concat());
    let report = check(folder.path(), &["."]);
    assert_eq!(
        (even(&report), notes(&report)),
        (vec!["b.yaml:1 default/a".to_owned()], Vec::new())
    );
    let environments: Vec<&Value> = report["systems"]
        .as_array()
        .unwrap()
        .iter()
        .map(|it| &it["environment"])
        .collect();
    assert_eq!(environments, ["dev", "prod"]);
    assert_eq!(
        report["summary"]["problems"], 0,
        "the folder has a chart that is used"
    );
}

/// Commits all files of a folder.
fn commit(folder: &Path) {
    let person = ["-c", "user.name=a", "-c", "user.email=a@example.com"];
    for arguments in [
        &["init", "--quiet"][..],
        &["add", "."],
        &["commit", "--quiet", "--message", "a"],
    ] {
        let status = Command::new("git")
            .args(person)
            .args(arguments)
            .current_dir(folder)
            .status()
            .unwrap();
        assert!(status.success());
    }
}

#[test]
fn old_findings_of_a_configured_release_are_not_new() {
    if !has_program(&["helm"]) {
        return;
    }
    let configuration = "releases:\n- { name: a, chart: ../charts/zk, values: [a.yaml] }\n";
    let files = [
        ("etc/quorate.yaml", configuration),
        ("etc/a.yaml", "replicas: 4\n"),
    ];
    let folder = folder(&[&FILES[..], &files].concat());
    commit(folder.path());
    let arguments = ["--config", "etc/quorate.yaml", "."];
    assert_eq!(
        even(&check(folder.path(), &arguments)),
        ["etc/a.yaml:1 default/a"]
    );
    let change = ["--against", "HEAD", "--config", "etc/quorate.yaml", "."];
    assert_eq!(even(&check(folder.path(), &change)), Vec::<String>::new());
    fs::write(
        folder.path().join("etc/quorate.yaml"),
        configuration.replace("a.yaml", "b.yaml"),
    )
    .unwrap();
    fs::write(folder.path().join("etc/b.yaml"), "replicas: 6\n").unwrap();
    assert_eq!(
        even(&check(folder.path(), &change)),
        ["etc/b.yaml:1 default/a"]
    );
}

#[test]
fn a_chart_of_a_helmfile_is_not_judged_with_its_default_values() {
    let helmfile = "releases:\n- { name: keeper, chart: charts/zk, values: [prod.yaml] }\n";
    let folder = folder(&[&FILES[..], &[("helmfile.yaml", helmfile)]].concat());
    let report = check(folder.path(), &["."]);
    let systems = report["systems"]
        .as_array()
        .unwrap()
        .iter()
        .map(|system| &system["name"]);
    assert_eq!(
        systems.collect::<Vec<_>>(),
        ["release keeper"],
        "{report:#}"
    );
}

#[test]
fn a_release_that_cannot_be_rendered_says_why() {
    let release = |more: &str| format!("{HELM_RELEASE}{more}");
    for (file, reason) in [
        (
            release("").replace("./charts/zk", "./nowhere"),
            "its chart ./nowhere is not a directory of this repository",
        ),
        (
            release("").replace("chart: ./charts/zk, ", ""),
            "it names no chart",
        ),
        (
            release("  releaseName: --post-renderer=x\n"),
            "`--post-renderer=x` is no name for a release of Helm",
        ),
    ] {
        let report = with_chart(&file, &[]);
        assert!(
            notes(&report).iter().any(|note| note.contains(reason)),
            "{reason}: {report:#}"
        );
    }
    let chart = "apiVersion: helm.cattle.io/v1\nkind: HelmChart\nmetadata: { name: a }\nspec:\n  chart: zk\n  valuesContent: |\n    a: [\n";
    let report = with_chart(chart, &[]);
    assert!(
        notes(&report)[0].contains("the values in spec.valuesContent are no YAML: line "),
        "{report:#}"
    );
}

#[test]
fn a_thousand_releases_without_a_chart_have_one_note() {
    let release = |number: usize| {
        format!(
            "---\napiVersion: helm.cattle.io/v1\nkind: HelmChart\nmetadata: {{ name: a{number} }}\nspec: {{ chart: zk }}\n"
        )
    };
    let file: String = (0..1000).map(release).collect();
    let folder = folder(&[("all.yaml", &file)]);
    let report = check(folder.path(), &["all.yaml"]);
    assert_eq!(report["systems"].as_array().unwrap().len(), 1000);
    let told = "1000 HelmChart objects: skipped: its chart is not in the chart directory; to get it, run `quorate fetch all.yaml`";
    assert_eq!(notes(&report), [told]);
}

#[test]
fn an_application_deploys_only_the_files_that_its_directory_chooses() {
    let even = TEMPLATE.replace("{{ .Values.replicas }}", "4");
    let set = |name: &str| even.replace("{{ .Release.Name }}", name);
    let application = "apiVersion: argoproj.io/v1alpha1
kind: Application
metadata: { name: zk }
spec: { destination: { namespace: data }, source: { path: zk, directory: { exclude: 'test-*' } } }
";
    let folder = folder(&[
        ("app.yaml", application),
        ("zk/a.yaml", &set("a")),
        ("zk/test-b.yaml", &set("b")),
        ("zk/other/c.yaml", &set("c")),
    ]);
    let report = check(folder.path(), &["."]);
    assert_eq!(
        self::even(&report),
        ["zk/a.yaml:5 data/a", "zk/other/c.yaml:5 default/c"]
    );
    let named = check(folder.path(), &["app.yaml", "zk/test-b.yaml"]);
    assert_eq!(self::even(&named), ["zk/test-b.yaml:5 default/b"]);
}

#[test]
fn applications_in_a_circle_end() {
    if !has_program(&["helm"]) {
        return;
    }
    let application = "apiVersion: argoproj.io/v1alpha1\nkind: Application\nmetadata: { name: all }\nspec: { source: { path: all } }\n";
    let folder = folder(&[
        ("app.yaml", application),
        ("all/Chart.yaml", &CHART.replace("zk", "all")),
        (
            "all/templates/zk.yaml",
            &TEMPLATE.replace("{{ .Values.replicas }}", "4"),
        ),
        ("all/templates/all.yaml", application),
    ]);
    let report = check(folder.path(), &["."]);
    assert_eq!(even(&report), ["all/templates/zk.yaml:5 default/all"]);
}

#[test]
fn local_subcharts_of_a_chart_that_fails_are_judged() {
    if !has_program(&["helm"]) {
        return;
    }
    let folder = folder(&[
        ("app/Chart.yaml", &CHART.replace("zk", "app")),
        ("app/templates/a.yaml", "{{ fail \"no host\" }}"),
        ("app/charts/zk/Chart.yaml", CHART),
        ("app/charts/zk/values.yaml", "replicas: 4\n"),
        ("app/charts/zk/templates/zk.yaml", TEMPLATE),
    ]);
    let report = check(folder.path(), &["."]);
    assert_eq!(
        even(&report),
        ["app/charts/zk/templates/zk.yaml:5 default/release-name"]
    );
    assert!(notes(&report)[0].contains("no host"), "{report:#}");
}

/// Answers each request on a port of its own by the text that `answer` returns for its path. Returns the address.
fn serve(answer: impl Fn(&str, &str) -> Option<Vec<u8>> + Send + 'static) -> String {
    let server = TcpListener::bind("127.0.0.1:0").unwrap();
    let address = server.local_addr().unwrap().to_string();
    let own = address.clone();
    thread::spawn(move || {
        for stream in server.incoming().flatten() {
            let mut lines = BufReader::new(&stream).lines().map_while(Result::ok);
            let request = lines.next().unwrap_or_default();
            lines.take_while(|line| !line.is_empty()).for_each(drop);
            let path = request.split(' ').nth(1).unwrap_or_default();
            let (status, body) =
                answer(&own, path).map_or(("404 Not Found", Vec::new()), |body| ("200 OK", body));
            let kind = if path.contains("/manifests/") {
                MANIFEST
            } else {
                "application/octet-stream"
            };
            let head = format!(
                "HTTP/1.1 {status}\r\nContent-Type: {kind}\r\nContent-Length: {}\r\nConnection: close\r\n\r\n",
                body.len()
            );
            drop((&stream).write_all(&[head.as_bytes(), &body].concat()));
        }
    });
    address
}

const MANIFEST: &str = "application/vnd.oci.image.manifest.v1+json";

/// Runs `quorate fetch`, and returns its output.
fn fetch(folder: &Path) -> String {
    let mut command = command(folder, &["fetch", "--charts", "packed"]);
    for variable in ["HELM_CACHE_HOME", "HELM_CONFIG_HOME", "HELM_DATA_HOME"] {
        command.env(variable, folder.join(".helm"));
    }
    let output = command.output().unwrap();
    let told = String::from_utf8_lossy(&output.stdout);
    assert!(
        output.status.success(),
        "{told}{}",
        String::from_utf8_lossy(&output.stderr)
    );
    told.into_owned()
}

/// Fetches the charts of a release of Flux, and returns the report about it with them.
fn fetched(folder: &Path, kind: &str, url: &str) -> Value {
    let release = HELM_RELEASE
        .replace("./charts/zk", "zk, version: 0.1.x")
        .replace("GitRepository, name: own", "HelmRepository, name: r");
    let release = format!(
        "apiVersion: source.toolkit.fluxcd.io/v1\nkind: HelmRepository\nmetadata: {{ name: r, namespace: data }}\nspec: {{ {kind}url: '{url}' }}\n---\n{release}  values: {{ replicas: 4 }}\n"
    );
    fs::write(folder.join("app.yaml"), release).unwrap();
    let told = fetch(folder);
    assert!(
        told.starts_with(&format!("fetched zk 0.1.x of {url}\n1 fetched, 0 failed")),
        "{told}"
    );
    check(folder, &["--charts", "packed", "."])
}

#[test]
fn fetch_downloads_the_charts_that_check_needs() {
    if !has_program(&["helm"]) {
        return;
    }
    let folder = folder(&[]);
    pack(&folder.path().join("served.tgz"));
    let chart = fs::read(folder.path().join("served.tgz")).unwrap();
    let address = serve(move |address, path| {
        let index = format!(
            "apiVersion: v1\nentries:\n  zk:\n  - {{ apiVersion: v2, name: zk, version: 0.1.0, urls: ['http://{address}/zk-0.1.0.tgz'] }}\n"
        );
        Some(if path.contains("index.yaml") {
            index.into_bytes()
        } else {
            chart.clone()
        })
    });
    let report = fetched(folder.path(), "", &format!("http://{address}"));
    assert_eq!(
        (even(&report), notes(&report)),
        (vec!["app.yaml:11 data/keeper".to_owned()], Vec::new())
    );
}

#[test]
fn fetch_downloads_charts_from_a_registry() {
    if !has_program(&["helm"]) {
        return;
    }
    let folder = folder(&[]);
    pack(&folder.path().join("served.tgz"));
    let chart = fs::read(folder.path().join("served.tgz")).unwrap();
    let config = b"{\"apiVersion\":\"v2\",\"name\":\"zk\",\"version\":\"0.1.0\"}".to_vec();
    let digest = |bytes: &[u8]| {
        let digits = Sha256::digest(bytes)
            .into_iter()
            .flat_map(|byte| [byte >> 4, byte & 15]);
        let hash: String = digits
            .filter_map(|digit| char::from_digit(digit.into(), 16))
            .collect();
        format!("sha256:{hash}")
    };
    let part = |kind: &str, bytes: &[u8]| json!({ "mediaType": format!("application/vnd.cncf.helm.{kind}"), "digest": digest(bytes), "size": bytes.len() });
    let manifest = json!({
        "schemaVersion": 2,
        "mediaType": MANIFEST,
        "config": part("config.v1+json", &config),
        "layers": [part("chart.content.v1.tar+gzip", &chart)],
    });
    let blobs =
        [manifest.to_string().into_bytes(), config, chart].map(|bytes| (digest(&bytes), bytes));
    let pinned = blobs[0].0.clone();
    let address = serve(move |_, path| match path {
        "/v2/charts/zk/tags/list" => {
            Some(b"{\"name\":\"charts/zk\",\"tags\":[\"0.1.0\",\"0.2.0\"]}".to_vec())
        }
        "/v2/charts/zk/manifests/0.1.0" | "/v2/one/zk/manifests/0.1.0" => Some(blobs[0].1.clone()),
        "/v2/one/zk/tags/list" => {
            Some(b"{\"name\":\"one/zk\",\"tags\":[\"0.1.0\",\"latest\"]}".to_vec())
        }
        path => blobs
            .iter()
            .find(|(digest, _)| path.ends_with(digest.as_str()))
            .map(|(_, bytes)| bytes.clone()),
    });
    let report = fetched(
        folder.path(),
        "type: oci, ",
        &format!("oci://{address}/charts"),
    );
    assert_eq!(
        (even(&report), notes(&report)),
        (vec!["app.yaml:11 data/keeper".to_owned()], Vec::new())
    );

    for reference in [
        json!({ "tag": "latest" }),
        json!({ "digest": pinned, "tag": "0.2.0" }),
        json!({ "tag": format!("0.1.0@{pinned}") }),
    ] {
        let source = json!({
            "apiVersion": "source.toolkit.fluxcd.io/v1",
            "kind": "OCIRepository",
            "metadata": { "name": "zk" },
            "spec": { "url": format!("oci://{address}/one/zk"), "ref": reference },
        });
        let (start, _) = HELM_RELEASE.split_once("  chart:").unwrap();
        let release = format!(
            "{start}  chartRef: {{ kind: OCIRepository, name: zk }}\n  values: {{ replicas: 4 }}\n---\n{source}\n"
        );
        let folder = self::folder(&[("app.yaml", &release)]);

        fetch(folder.path());
        let report = check(folder.path(), &["--charts", "packed", "."]);
        assert_eq!(
            (even(&report), notes(&report)),
            (vec!["app.yaml:6 data/keeper".to_owned()], Vec::new()),
            "{reference}"
        );
    }
}

#[test]
fn reports_for_gitlab_tell_namespaces_apart_and_have_plain_paths() {
    let set = TEMPLATE
        .replace("{{ .Values.replicas }}", "4")
        .replace("{{ .Release.Name }}", "zk");
    let of = |namespace: &str| {
        set.replacen(
            "metadata: { ",
            &format!("metadata: {{ namespace: {namespace}, "),
            1,
        )
    };
    let folder = folder(&[(
        "mein cluster/zürich.yaml",
        &format!("{}---\n{}", of("a"), of("b")),
    )]);
    let report = |format: &str| printed(folder.path(), &["check", "--format", format, "."]);

    let junit = report("junit");
    let names: Vec<&str> = junit
        .lines()
        .filter(|line| line.contains("<testcase "))
        .collect();
    assert!(
        names.iter().any(|name| name.contains("even-members (b")),
        "{junit}"
    );
    assert_eq!(
        names.len(),
        std::collections::HashSet::<_>::from_iter(&names).len()
    );

    let gitlab: Value = serde_json::from_str(&report("gitlab")).unwrap();
    assert_eq!(gitlab[0]["location"]["path"], "mein cluster/zürich.yaml");
}
