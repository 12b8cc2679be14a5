//! `chart`: tests the Helm chart with Helm itself.
//!
//! The chart's folder `ci` contains the expected results:
//!
//! * `NAME-values.yaml` has values. `NAME-objects.yaml` has the objects that the chart must render from them. Fields
//!   that are not written there are not compared.
//! * `refused/NAME.yaml` has values that Helm must refuse. The first line is the reason. If NAME begins with `setting-`,
//!   the policy must refuse the settings, too.
//!
//! The chart must also meet these rules:
//!
//! * Without values, it renders the objects of `deploy/manifests`, and with `preset: strict` those of
//!   `deploy/manifests-strict`.
//! * It accepts the settings of every case of `test-data`, if the policy accepts them.
//! * It renders with the values of earlier releases, in `test-data/released`.
//! * The example of docs/charts.md, `test-data/chart`, renders to the file beside it.
//!
//! The rendered objects stay in target/chart, where `proof/tests/crd.rs` reads them as Kubewarden's own types.
//!
//! If you name a cluster with Kubewarden's custom resources, the chart is also installed, upgraded and removed there.

use std::collections::{BTreeMap, BTreeSet};
use std::path::{Path, PathBuf};
use std::process::Command;
use std::time::Duration;

use anyhow::{Context, Result, bail};
use corpus::Expect;
use fs_err as fs;
use serde_json::{Map, Value, json};

use crate::deploy::CHART;
use crate::files::{self, entries, name_of, utf8};
use crate::package::Workspace;
use crate::{process, settings, workspace};

/// The time limit for one call of Helm.
const LIMIT: Duration = Duration::from_mins(5);
/// The name of the release. The names of the objects in the plain manifests begin with it, too.
const RELEASE: &str = "quorate";
/// The namespace of the release.
const NAMESPACE: &str = "kubewarden";
/// Labels that only Helm sets.
const OF_HELM: [&str; 3] = [
    "app.kubernetes.io/instance",
    "app.kubernetes.io/managed-by",
    "helm.sh/chart",
];

/// Renders the chart with Helm, and compares the objects with the expected ones. Helm is found by the variable `HELM`,
/// or on PATH. With `--kubeconfig`, the chart is also installed in that cluster.
#[derive(clap::Args)]
pub(crate) struct Args {
    /// Fail if Helm is absent
    #[arg(long)]
    require: bool,
    /// A cluster for tests that has Kubewarden's custom resources, and no release of this chart
    #[arg(long, value_name = "FILE")]
    kubeconfig: Option<PathBuf>,
}

pub(crate) fn run(args: &Args) -> Result<()> {
    let Some(helm) = process::find("HELM", "helm")? else {
        return process::did_not_run("helm not found; set HELM, or put it on PATH", args.require);
    };
    let workspace = workspace::find()?;
    let bench = Bench {
        helm,
        chart: workspace.root.join(CHART),
        folder: workspace.target.join("chart"),
    };
    files::empty(&bench.folder)?;

    let mut failures = Vec::new();
    bench.rendered(&workspace, &mut failures)?;
    bench.refused(&mut failures)?;
    bench.settings(&workspace, &mut failures)?;
    bench.released(&workspace, &mut failures)?;
    bench.example(&workspace, &mut failures)?;
    match &args.kubeconfig {
        Some(cluster) => bench.installed(&fs::canonicalize(cluster)?, &mut failures)?,
        None => println!("  not installed anywhere: no --kubeconfig"),
    }
    if !failures.is_empty() {
        bail!("{} failures\n{}", failures.len(), failures.join("\n"));
    }
    Ok(())
}

/// Objects by kind and name, such as `ClusterRole quorate-look-ups`.
type Objects = BTreeMap<String, Value>;

struct Bench {
    helm: PathBuf,
    chart: PathBuf,
    /// The folder for the rendered objects, and for the files that Helm writes.
    folder: PathBuf,
}

impl Bench {
    fn helm(&self, args: &[&str], values: Option<&Path>) -> Result<process::Output> {
        let mut command = Command::new(&self.helm);
        let home = self.folder.join("home");
        command
            .args(args)
            .env("HELM_CACHE_HOME", &home)
            .env("HELM_CONFIG_HOME", &home)
            .env("HELM_DATA_HOME", &home);
        command.current_dir(&self.folder);
        if let Some(values) = values {
            command.arg("--values").arg(values);
        }
        process::output(command, &self.folder, LIMIT)
    }

    /// Renders the chart into the namespace of the release.
    fn template(&self, values: Option<&Path>) -> Result<process::Output> {
        let chart = utf8(&self.chart)?;
        self.helm(
            &["template", RELEASE, chart, "--namespace", NAMESPACE],
            values,
        )
    }

    /// Returns the values files in `ci`, each with its name.
    fn values(&self) -> Result<Vec<(String, Option<PathBuf>)>> {
        let named = |file: PathBuf| {
            let name = name_of(&file).strip_suffix("-values.yaml")?.to_owned();
            Some((name, Some(file)))
        };
        let files = entries(&self.chart.join("ci"))?.into_iter();
        Ok(files.filter_map(named).collect())
    }

    /// Lints and renders the chart without values and with each file of values. Compares the objects with the expected
    /// ones.
    fn rendered(&self, workspace: &Workspace, failures: &mut Vec<String>) -> Result<()> {
        let tried = [vec![("default".to_owned(), None)], self.values()?].concat();
        for (name, values) in &tried {
            let linted = self.helm(&["lint", "--strict", utf8(&self.chart)?], values.as_deref())?;
            if !linted.success {
                failures.push(format!("{name}: helm lint:\n{linted}"));
            }
            let rendered = self.template(values.as_deref())?;
            if !rendered.success {
                failures.push(format!("{name}: helm template:\n{}", rendered.stderr));
                continue;
            }
            fs::write(self.folder.join(format!("{name}.yaml")), &rendered.stdout)?;
            let objects = objects(name, &rendered.stdout)?;
            let mut wrong = contradictions(&objects);
            wrong.extend(match name.as_str() {
                "default" => differences(&objects, &manifests(workspace, "manifests")?),
                "strict" => differences(&objects, &manifests(workspace, "manifests-strict")?),
                _ => self.unlike(name, &objects)?,
            });
            let (count, errors) = (objects.len(), wrong.len());
            println!("  {name:<20} {count} objects, {errors} wrong");
            failures.extend(wrong.into_iter().map(|wrong| format!("{name}: {wrong}")));
        }
        if tried.len() < 2 {
            failures.push(format!("{CHART}/ci has no values"));
        }
        Ok(())
    }

    /// Renders the chart with the values that users wrote for earlier releases.
    fn released(&self, workspace: &Workspace, failures: &mut Vec<String>) -> Result<()> {
        let folder = workspace.root.join("test-data/released");
        let mut count = 0;
        for release in entries(&folder)? {
            let values = release.join("chart-values.yaml");
            if !values.is_file() {
                continue;
            }
            count += 1;
            let (rendered, name) = (self.template(Some(&values))?, utf8(&values)?);
            if !rendered.success {
                failures.push(format!("{name}: helm template:\n{}", rendered.stderr));
            } else if objects(name, &rendered.stdout)?.is_empty() {
                failures.push(format!("{name}: renders no object"));
            }
        }
        println!("  {:<20} {count} values files", "released");
        if count == 0 {
            failures.push(format!("{} has no values", folder.display()));
        }
        Ok(())
    }

    /// Renders the example of docs/charts.md, and compares it with the file that the page and its test use.
    fn example(&self, workspace: &Workspace, failures: &mut Vec<String>) -> Result<()> {
        let chart = workspace.root.join("test-data/chart");
        let path = utf8(&chart)?;
        let rendered = self.helm(&["template", "search", path], None)?;
        let written = fs::read_to_string(chart.join("rendered.yaml"))?;
        if !rendered.success || rendered.stdout != written {
            let command = format!("helm template search {path} > {path}/rendered.yaml");
            failures.push(format!("{command}: not as written\n{}", rendered.stderr));
        }
        let even = self.helm(&["template", "search", path, "--set", "replicas=4"], None)?;
        if even.success {
            failures.push(format!(
                "{path} takes replicas: 4, and docs/charts.md says that it refuses them"
            ));
        }
        println!("  {:<20} of docs/charts.md", "example");
        Ok(())
    }

    /// Returns the differences between the rendered objects and the expected ones of `name`.
    fn unlike(&self, name: &str, objects: &Objects) -> Result<Vec<String>> {
        let file = self.chart.join(format!("ci/{name}-objects.yaml"));
        let mut wrong = Vec::new();
        for (key, wanted) in self::objects(&name_of(&file), &fs::read_to_string(&file)?)? {
            match (objects.get(&key), wanted.get("absent")) {
                (None, Some(_)) => {}
                (Some(_), Some(_)) => wrong.push(format!("there is {key}")),
                (None, None) => wrong.push(format!("there is no {key}")),
                (Some(found), None) => wrong.extend(missing(&wanted, found, &format!("{key}: "))),
            }
        }
        Ok(wrong)
    }

    /// Checks that Helm refuses the values in `refused`, for the right reason.
    fn refused(&self, failures: &mut Vec<String>) -> Result<()> {
        let files = entries(&self.chart.join("ci/refused"))?;
        for file in &files {
            let name = name_of(file);
            let text = fs::read_to_string(file)?;
            let reason = text.lines().next().and_then(|line| line.strip_prefix("# "));
            let reason =
                reason.with_context(|| format!("{name} must say first what Helm says of it"))?;
            let refused = self.template(Some(file))?;
            if refused.success {
                failures.push(format!("{name}: was accepted"));
            } else if !refused.stderr.contains(reason) {
                failures.push(format!("{name}: not refused for `{reason}`:\n{refused}"));
            }
            if name.starts_with("setting-") && policies_accept(&name, &text)? {
                failures.push(format!("{name}: the policy accepts these settings"));
            }
        }
        println!("  {:<20} {} values files", "refused", files.len());
        if files.is_empty() {
            failures.push("there are no values to be refused".to_owned());
        }
        Ok(())
    }

    /// Checks that the chart accepts the settings of all cases. The cases of a policy are members of one group, so one
    /// call of Helm is enough.
    fn settings(&self, workspace: &Workspace, failures: &mut Vec<String>) -> Result<()> {
        let mut groups = Map::new();
        let mut count = 0;
        for policy in &workspace.policies {
            let mut members = Map::new();
            for case in corpus::cases(&policy.name)? {
                let Some(Value::Object(mut settings)) = case.header.settings else {
                    continue;
                };
                // If a denial has no finding, the policy refuses the settings.
                if case.header.expect == Expect::Deny && case.header.findings.is_empty() {
                    continue;
                }
                settings.remove("mutate");
                let member = json!({ "policy": policy.name, "settings": settings });
                members.insert(format!("case{}", members.len()), member);
            }
            count += members.len();
            if !members.is_empty() {
                let group =
                    json!({ "expression": "case0()", "message": "cases", "members": members });
                groups.insert(policy.name.clone(), group);
            }
        }
        let values = self.folder.join("settings.json");
        fs::write(&values, json!({ "groups": groups }).to_string())?;
        let taken = self.template(Some(&values))?;
        println!("  {:<20} {count} cases", "settings");
        if !taken.success {
            failures.push(format!("the settings of a case are refused:\n{taken}"));
        }
        if count == 0 {
            failures.push("no case has settings".to_owned());
        }
        Ok(())
    }

    /// Installs the chart with each file of values. Then installs it without values, upgrades it and removes it.
    fn installed(&self, kubeconfig: &Path, failures: &mut Vec<String>) -> Result<()> {
        let there = ["--kubeconfig", utf8(kubeconfig)?, "--namespace", NAMESPACE];
        let mut call = |what: &str, args: &[&str], values: Option<&Path>| -> Result<()> {
            let done = self.helm(&[args, &there].concat(), values)?;
            let result = if done.success { "done" } else { "FAILED" };
            println!("  {what:<20} {result}");
            if !done.success {
                failures.push(format!("{what}:\n{done}"));
            }
            Ok(())
        };
        let chart = utf8(&self.chart)?;
        let install = ["install", RELEASE, chart, "--create-namespace"];
        let uninstall = ["uninstall", RELEASE, "--wait"];
        for (name, values) in self.values()? {
            call(&format!("install {name}"), &install, values.as_deref())?;
            call(&format!("uninstall {name}"), &uninstall, None)?;
        }
        call("install", &install, None)?;
        for (what, value) in [
            ("to protect", "mode=protect"),
            ("one policy less", "policies.non-root.enabled=false"),
            ("warn only", "settings.action=warn"),
        ] {
            let upgrade = ["upgrade", RELEASE, chart, "--reuse-values", "--set", value];
            call(what, &upgrade, None)?;
        }
        call("uninstall", &uninstall, None)
    }
}

/// Returns whether each policy accepts its own settings in these values.
fn policies_accept(name: &str, values: &str) -> Result<bool> {
    let parsed = manifest::parse(name, values.as_bytes());
    let policies = parsed.documents.first();
    let policies = policies.and_then(|values| values.value["policies"].as_object());
    for (policy, values) in policies.with_context(|| format!("{name} has no policies"))? {
        if (settings::policy(policy)?.configure)(&values["settings"]).is_err() {
            return Ok(false);
        }
    }
    Ok(true)
}

/// Returns the objects of a text. None may occur twice.
fn objects(name: &str, text: &str) -> Result<Objects> {
    let mut objects = Objects::new();
    for object in files::objects(name, text)? {
        let text = |pointer: &str| {
            let text = object.pointer(pointer).and_then(Value::as_str);
            text.with_context(|| format!("{name}: an object without {pointer}"))
        };
        let key = format!("{} {}", text("/kind")?, text("/metadata/name")?);
        if objects.insert(key.clone(), object).is_some() {
            bail!("{name}: {key} is there twice");
        }
    }
    Ok(objects)
}

/// Returns the objects of the plain manifests in this folder of `deploy`.
fn manifests(workspace: &Workspace, folder: &str) -> Result<Objects> {
    let mut all = Objects::new();
    for file in entries(&workspace.root.join("deploy").join(folder))? {
        all.extend(objects(&name_of(&file), &fs::read_to_string(&file)?)?);
    }
    Ok(all)
}

/// Returns the differences between the rendered objects and the plain ones, except for the labels that only Helm sets.
fn differences(rendered: &Objects, plain: &Objects) -> Vec<String> {
    let mut wrong = Vec::new();
    let keys: BTreeSet<_> = rendered.keys().chain(plain.keys()).collect();
    for key in keys {
        match (rendered.get(key).cloned(), plain.get(key)) {
            (Some(mut rendered), Some(plain)) => {
                if let Some(Value::Object(labels)) = rendered.pointer_mut("/metadata/labels") {
                    labels.retain(|label, _| !OF_HELM.contains(&label.as_str()));
                }
                let place = format!("plain manifests: {key}: ");
                wrong.extend(missing(plain, &rendered, &place));
                wrong.extend(missing(&rendered, plain, &place));
            }
            (Some(_), None) => wrong.push(format!("only the chart has {key}")),
            (None, _) => wrong.push(format!("the chart has no {key}")),
        }
    }
    wrong
}

/// Returns the parts of `wanted` that are different in `found`. A list must be the same, but an object may have more
/// fields.
fn missing(wanted: &Value, found: &Value, path: &str) -> Vec<String> {
    match (wanted, found) {
        (Value::Object(wanted), Value::Object(_)) => wanted
            .iter()
            .flat_map(|(key, value)| missing(value, &found[key], &format!("{path}/{key}")))
            .collect(),
        (Value::Array(wanted), Value::Array(found)) if wanted.len() == found.len() => {
            let pairs = wanted.iter().zip(found).enumerate();
            pairs
                .flat_map(|(at, (wanted, found))| missing(wanted, found, &format!("{path}/{at}")))
                .collect()
        }
        _ if wanted == found => Vec::new(),
        _ => vec![format!("{path} is {found}, not {wanted}")],
    }
}

/// Returns the contradictions in a rendering. No values may cause any.
fn contradictions(objects: &Objects) -> Vec<String> {
    let mut wrong = Vec::new();
    let list = |value: &Value| value.as_array().cloned().unwrap_or_default();
    for (key, object) in objects {
        let (spec, selector) = (&object["spec"], &object["spec"]["namespaceSelector"]);
        let mut report = |what: &str| wrong.push(format!("{key}: {what}"));
        if !key.starts_with("ClusterAdmissionPolicy") {
            continue;
        }
        if (spec["mutating"] == true) != (spec["settings"]["mutate"] == true) {
            report("spec.mutating and spec.settings.mutate must say the same");
        }
        if selector.get("matchLabels").is_some() {
            report("the controller drops matchLabels");
        }
        if !list(&selector["matchExpressions"][0]["values"]).contains(&NAMESPACE.into()) {
            report("the namespace of the policy server must be left out");
        }
        if list(&spec["rules"]).is_empty() {
            report("there are no rules");
        }
        for rule in list(&spec["rules"]) {
            let has_subresource = rule["resources"].to_string().contains('/');
            if has_subresource && list(&rule["operations"]).contains(&"CREATE".into()) {
                report(
                    "the audit scanner cannot list a subresource: it must be in a rule without CREATE",
                );
            }
        }
    }
    wrong
}

#[cfg(test)]
mod tests {
    use super::*;

    fn policy(spec: &Value) -> Objects {
        let object =
            json!({ "kind": "ClusterAdmissionPolicy", "metadata": { "name": "x" }, "spec": spec });
        Objects::from([("ClusterAdmissionPolicy x".into(), object)])
    }

    #[test]
    fn what_contradicts_itself_is_told() {
        let selector = json!({ "matchExpressions": [{ "values": ["kubewarden"] }] });
        let rules = json!([{ "resources": ["statefulsets"], "operations": ["CREATE"] }]);
        let sound = json!({ "mutating": true, "settings": { "mutate": true }, "namespaceSelector": selector, "rules": rules });
        assert_eq!(contradictions(&policy(&sound)), [""; 0]);
        for (key, value, told) in [
            ("mutating", json!(false), "must say the same"),
            ("settings", json!({}), "must say the same"),
            (
                "namespaceSelector",
                json!({ "matchLabels": {} }),
                "drops matchLabels",
            ),
            (
                "namespaceSelector",
                json!({ "matchExpressions": [{ "values": ["a"] }] }),
                "must be left out",
            ),
            ("rules", json!([]), "no rules"),
            (
                "rules",
                json!([{ "resources": ["pods/resize"], "operations": ["UPDATE", "CREATE"] }]),
                "without CREATE",
            ),
        ] {
            let mut broken = sound.clone();
            broken[key] = value;
            let wrong = contradictions(&policy(&broken));
            assert!(
                wrong.iter().any(|wrong| wrong.contains(told)),
                "{key}: {wrong:?}"
            );
        }
    }

    #[test]
    fn what_differs_is_told_with_its_place() {
        let found = json!({ "a": { "b": [1, { "c": 2 }], "d": 3 } });
        let missing = |wanted: Value| missing(&wanted, &found, "").join("\n");
        let in_list = |list: Value| missing(json!({ "a": { "b": list } }));
        assert_eq!(in_list(json!([1, { "c": 2 }])), "");
        assert_eq!(in_list(json!([1, { "c": 3 }])), "/a/b/1/c is 2, not 3");
        assert_eq!(in_list(json!([1])), "/a/b is [1,{\"c\":2}], not [1]");
        assert_eq!(missing(json!({ "e": 1 })), "/e is null, not 1");

        let one = policy(&json!({ "a": 1 }));
        let other = policy(&json!({ "a": 1, "b": 2 }));
        assert_eq!(differences(&one, &one), [""; 0]);
        assert_eq!(differences(&one, &other).len(), 1);
        assert_eq!(differences(&other, &one).len(), 1);
        assert_eq!(
            differences(&one, &Objects::new()),
            ["only the chart has ClusterAdmissionPolicy x"]
        );
    }
}
