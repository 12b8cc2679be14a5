//! The cases of `test-data/survives` and `test-data/doubts`: the map gives the verdicts that the header of each case names.
#![expect(
    clippy::unwrap_used,
    reason = "clippy takes helpers of tests for other code"
)]

use std::cell::LazyCell;
use std::fs;
use std::path::{Path, PathBuf};

use corpus::systems::{Change, changed};
use jiff::civil::Date;
use quorate::input::find;
use quorate::report::{json, map};
use quorate::{CONFIG_FILE, Checker, Config, Report};
use serde::Deserialize;
use serde_json::Value;

/// A case of `test-data/doubts`.
#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct Changed {
    bundle: String,
    #[serde(default)]
    changes: Vec<Change>,
    /// More objects.
    #[serde(default)]
    adds: String,
}

fn cases(folder: &str) -> Vec<PathBuf> {
    let wanted = std::env::var("QUORATE_CASE").unwrap_or_default();
    let entries = fs::read_dir(corpus::root().join("test-data").join(folder)).unwrap();
    let mut cases: Vec<PathBuf> = entries.map(|entry| entry.unwrap().path()).collect();

    cases.retain(|case| {
        let name = case.file_name().unwrap().to_string_lossy();
        name != "README.md" && name.contains(&wanted)
    });
    cases.sort();
    cases
}

/// Returns the map and the check of a case. A case that is a folder has a configuration.
fn reports(case: &Path) -> (Report, Report) {
    let config = case
        .is_dir()
        .then(|| Config::read(&case.join(CONFIG_FILE)).unwrap());
    let (config, paths) = (config.unwrap_or_default(), [case.to_owned()]);
    let mut inputs = find(&paths, false, &|file| config.excludes(&[], file));
    inputs.extend(config.releases(&paths));

    let map = Checker::mapping(&config).unwrap().check(&inputs);
    let mut check = Checker::configured(&config).unwrap().check(&inputs);
    config.apply(&mut check, Date::MIN, true);
    (map, check)
}

fn items<'a>(object: &'a Value, field: &str) -> impl Iterator<Item = &'a Value> + use<'a> {
    object[field].as_array().into_iter().flatten()
}

/// Returns how the map differs from a line such as `zk nodeFails,drain fails|unknown`.
fn wrong_verdicts(map: &Value, expected: &str) -> Vec<String> {
    let [name, disruptions, verdicts] = expected.split_whitespace().collect::<Vec<_>>()[..] else {
        return vec!["write SYSTEM DISRUPTIONS VERDICTS".to_owned()];
    };
    let has_name =
        |system: &&Value| system["name"].as_str().unwrap().rsplit('/').next() == Some(name);
    let Some(system) = items(map, "systems").find(has_name) else {
        return vec!["there is no such system".to_owned()];
    };

    let mut wrong = Vec::new();
    for disruption in disruptions.split(',') {
        let rows: Vec<&Value> = items(system, "disruptions")
            .filter(|row| disruption == "all" || row["disruption"] == disruption)
            .collect();
        if rows.is_empty() {
            wrong.push(format!("there is no row {disruption}"));
        }
        for row in rows {
            if !verdicts.split('|').any(|verdict| row["verdict"] == verdict) {
                let (disruption, verdict) = (&row["disruption"], &row["verdict"]);
                wrong.push(format!("{disruption} is {verdict}: {}", row["reason"]));
            }
        }
    }
    wrong
}

/// Returns the breaches of the law that a row fails if, and only if, the check has an error for it.
fn disagreements(map: &Value, check: &Value) -> Vec<String> {
    let name = |it: &Value| format!("{}/{}", it["policy"], it["code"]).replace('"', "");
    let errors: Vec<&Value> = items(check, "findings")
        .filter(|it| it["level"] == "error")
        .collect();
    let rows = items(map, "systems").flat_map(|system| items(system, "disruptions"));
    let failing: Vec<&Value> = rows.filter(|row| row["verdict"] == "fails").collect();
    let names = |row: &Value, error: &Value| items(row, "findings").any(|it| *it == name(error));

    let objects = || items(map, "systems").flat_map(|system| items(system, "objects"));
    let is_of_system = |error: &Value| {
        objects().any(|it| {
            ["kind", "name"]
                .iter()
                .all(|key| it[key] == error["object"][key])
        })
    };
    let without_error = failing
        .iter()
        .filter(|row| !errors.iter().any(|error| names(row, error)));
    let without_row = errors
        .iter()
        .filter(|error| is_of_system(error) && !failing.iter().any(|row| names(row, error)));
    without_error
        .map(|row| format!("{} fails without an error", row["disruption"]))
        .chain(without_row.map(|error| format!("no row fails for {}", name(error))))
        .collect()
}

/// Returns the lines of the header that do not hold.
fn faults(case: &Path) -> Vec<String> {
    let file = if case.is_dir() {
        case.join("quorate.yaml")
    } else {
        case.to_owned()
    };
    let text = fs::read_to_string(file).unwrap();
    let header = text.lines().map_while(|line| line.strip_prefix('#'));

    let json = |report: &Report| -> Value {
        let mut text = Vec::new();
        json::write(report, false, &mut text).unwrap();
        serde_json::from_slice(&text).unwrap()
    };
    let reports = reports(case);
    let (map, check) = (json(&reports.0), json(&reports.1));
    // Long lines of the report are wrapped.
    let printed = LazyCell::new(|| {
        let mut text = Vec::new();
        map::write_with_evidence(&reports.0, false, &mut text).unwrap();
        let printed = String::from_utf8(text).unwrap();
        printed.split_whitespace().collect::<Vec<_>>().join(" ")
    });
    let levels = |code: &str| -> Vec<&Value> {
        assert!(check["findings"].is_array(), "{}", case.display());
        let findings = items(&check, "findings").filter(|finding| finding["code"] == code);
        findings.map(|finding| &finding["level"]).collect()
    };
    let unless = |holds: bool| Vec::from_iter((!holds).then(|| "does not hold".to_owned()));

    let (mut faults, mut expectations) = (disagreements(&map, &check), 0);
    for (key, value) in header.filter_map(|line| line.trim().split_once(": ")) {
        let wrong = match key {
            "verdict" => wrong_verdicts(&map, value),
            "says" => unless(printed.contains(value)),
            "never says" => unless(!printed.is_empty() && !printed.contains(value)),
            "finding" => {
                let (level, code) = value.split_once(' ').unwrap_or_default();
                unless(levels(code).iter().any(|found| **found == level))
            }
            "no finding" => unless(levels(value).is_empty()),
            _ => continue,
        };
        expectations += 1;
        faults.extend(wrong.iter().map(|wrong| format!("{key}: {value}: {wrong}")));
    }

    if expectations == 0 {
        faults.push("the header expects nothing".to_owned());
    }
    faults
}

fn assert_all_hold(cases: &[PathBuf]) {
    let is_filtered = std::env::var_os("QUORATE_CASE").is_some();
    assert!(!cases.is_empty() || is_filtered);

    let mut wrong = Vec::new();
    for case in cases {
        let name = case.file_name().unwrap().to_string_lossy();
        wrong.extend(faults(case).iter().map(|fault| format!("{name}: {fault}")));
    }
    assert!(wrong.is_empty(), "\n{}", wrong.join("\n"));
}

#[test]
fn each_case_has_the_verdicts_of_its_header() {
    assert_all_hold(&cases("survives"));
}

#[test]
fn each_change_to_a_sound_bundle_has_the_verdicts_of_its_header() {
    let folder = tempfile::tempdir().unwrap();
    let write = |case: &PathBuf| {
        let text = fs::read_to_string(case).unwrap();
        let Changed {
            bundle,
            changes,
            adds,
        } = yaml_serde::from_str(&text).unwrap();
        let header: Vec<&str> = text.lines().take_while(|it| it.starts_with('#')).collect();
        let manifests = changed(&bundle, &changes).unwrap();

        let file = folder.path().join(case.file_name().unwrap());
        fs::write(
            &file,
            format!("{}\n\n{manifests}---\n{adds}", header.join("\n")),
        )
        .unwrap();
        file
    };
    assert_all_hold(&cases("doubts").iter().map(write).collect::<Vec<_>>());
}
