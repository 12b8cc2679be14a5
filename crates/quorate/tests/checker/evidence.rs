//! "Survives" rests on evidence: without it, no row gets better, and the rows that rested on it stop surviving.
#![expect(
    clippy::unwrap_used,
    reason = "clippy takes helpers of tests for other code"
)]

use std::fs;
use std::path::PathBuf;

use quorate::input::{Content, Input};
use quorate::report::{json, map, page};
use quorate::{Checker, Config, Report};
use serde_json::Value;

/// The verdicts of each sound bundle, in the order of the rows: `s` for survives, `?` for unknown.
const SOUND: [(&str, &str); 10] = [
    ("control-plane", "s?ssss"),
    ("etcd", "s?ssss"),
    ("galera", "s?sss?"),
    ("kafka", "s?ssss"),
    ("mongodb", "s?ssss"),
    ("nats", "s?ssss"),
    ("rabbitmq", "s?ssss"),
    ("redis", "s?ssss"),
    ("vault", "s?sss?"),
    ("zookeeper", "s?ssss"),
];

/// A kind of evidence in a bundle.
struct Part {
    /// The fact that cannot be shown without it.
    fact: &'static str,
    /// The kinds of objects that hold it.
    kinds: &'static [&'static str],
    /// The fields that hold it, at any depth.
    fields: &'static [&'static str],
}

const PARTS: [Part; 6] = [
    Part {
        fact: "perNode",
        kinds: &[],
        fields: &["affinity", "topologySpreadConstraints"],
    },
    Part {
        fact: "evicted",
        kinds: &["PodDisruptionBudget"],
        fields: &[],
    },
    Part {
        fact: "readiness",
        kinds: &[],
        fields: &["readinessProbe", "startupProbe"],
    },
    Part {
        fact: "data",
        kinds: &[],
        fields: &["volumeMounts"],
    },
    Part {
        fact: "data",
        kinds: &[],
        fields: &["volumeClaimTemplates"],
    },
    Part {
        fact: "oneCluster",
        kinds: &["ConfigMap"],
        fields: &["command", "args", "env", "envFrom"],
    },
];

fn bundle(name: &str) -> String {
    let file = format!("test-data/ensembles/{name}-sound.yaml");
    fs::read_to_string(corpus::root().join(file)).unwrap()
}

fn mapped(config: &Config, text: &str) -> Report {
    let input = Input {
        name: "a.yaml".to_owned(),
        content: Content::Text(text.as_bytes().to_vec()),
        folder: None,
    };
    Checker::mapping(config).unwrap().check(&[input])
}

/// Returns the first system of a report as JSON.
fn system(report: &Report) -> Value {
    let mut text = Vec::new();
    json::write(report, false, &mut text).unwrap();
    serde_json::from_slice::<Value>(&text).unwrap()["systems"][0].take()
}

fn rows(text: &str) -> Vec<Value> {
    let system = system(&mapped(&Config::default(), text));
    system["disruptions"]
        .as_array()
        .cloned()
        .unwrap_or_default()
}

fn verdicts(rows: &[Value]) -> String {
    let letter = |row: &Value| match row["verdict"].as_str().unwrap() {
        "survives" => 's',
        "unknown" => '?',
        _ => 'f',
    };
    rows.iter().map(letter).collect()
}

fn evidence(row: &Value) -> &[Value] {
    row["evidence"].as_array().unwrap()
}

fn remove(value: &mut Value, fields: &[&str]) {
    match value {
        Value::Object(entries) => {
            entries.retain(|key, _| !fields.contains(&key.as_str()));
            entries.values_mut().for_each(|inner| remove(inner, fields));
        }
        Value::Array(items) => items.iter_mut().for_each(|inner| remove(inner, fields)),
        _ => {}
    }
}

/// Returns a bundle without these parts.
fn without(text: &str, parts: &[&Part]) -> String {
    let documents = manifest::parse("a.yaml", text.as_bytes()).documents;
    let mut objects: Vec<Value> = documents
        .into_iter()
        .map(|document| document.value)
        .collect();
    for part in parts {
        objects.retain(|object| !part.kinds.contains(&object["kind"].as_str().unwrap()));
        for object in &mut objects {
            remove(object, part.fields);
        }
    }

    let texts: Vec<String> = objects.iter().map(Value::to_string).collect();
    texts.join("\n---\n")
}

#[test]
fn sound_bundles_keep_their_rows_and_show_why() {
    for (name, expected) in SOUND {
        let rows = rows(&bundle(name));
        assert_eq!(verdicts(&rows), expected, "{name}: {rows:#?}");

        for row in rows.iter().filter(|row| row["verdict"] == "survives") {
            assert!(evidence(row).len() >= 4, "{name}: {row:#}");
            for known in evidence(row) {
                assert!(
                    known["state"] == "shown"
                        && known["file"] == "a.yaml"
                        && known["line"].is_u64(),
                    "{name}: {known}"
                );
            }
        }
        for row in rows.iter().filter(|row| row["verdict"] == "unknown") {
            assert!(row["settle"].is_string(), "{name}: {row:#}");
        }
    }
}

#[test]
fn without_its_evidence_no_row_survives() {
    let mut wrong = Vec::new();
    let (mut lost_rows, step) = (0, corpus::sample_step(7));
    for (name, _) in SOUND {
        let text = bundle(name);
        let (whole, sound) = (without(&text, &[]), rows(&text));
        let parts = PARTS.iter().filter(|part| without(&text, &[part]) != whole);
        let parts: Vec<&Part> = parts.collect();

        // Each part alone, and then a sample of the combinations.
        let is_tried = |subset: &usize| subset.is_power_of_two() || subset.is_multiple_of(step);
        for subset in (1..1_usize << parts.len()).filter(is_tried) {
            let taken = parts
                .iter()
                .enumerate()
                .filter(|(bit, _)| subset >> bit & 1 == 1);
            let taken: Vec<&Part> = taken.map(|(_, part)| *part).collect();

            for (before, after) in sound.iter().zip(rows(&without(&text, &taken))) {
                let cites = |row: &Value, part: &Part| {
                    let cited = evidence(row)
                        .iter()
                        .filter(|known| known["fact"] == part.fact);
                    cited
                        .map(|known| known["reason"].to_string())
                        .collect::<Vec<_>>()
                };
                // A member without a volume may get its data from the others. That is other evidence.
                let is_copied = |part: &Part| {
                    after["disruption"] != "fullRestart"
                        && cites(&after, part)
                            .iter()
                            .all(|reason| reason.contains("copies the data"))
                };
                let rested = taken
                    .iter()
                    .any(|part| !cites(before, part).is_empty() && !is_copied(part));

                if rested || before["verdict"] != "survives" {
                    lost_rows += 1;
                    if after["verdict"] == "survives" {
                        let facts: Vec<&str> = taken.iter().map(|part| part.fact).collect();
                        wrong.push(format!("{name} without {facts:?}: {}", after["disruption"]));
                    }
                }
            }
        }
    }
    assert!(wrong.is_empty(), "these survive:\n{}", wrong.join("\n"));
    assert!(lost_rows > 1000 / step, "{lost_rows}");
}

fn config(text: &str) -> anyhow::Result<Config> {
    Config::parse("quorate.yaml", text.as_bytes(), PathBuf::new())
}

#[test]
fn the_map_says_which_fact_the_owner_states() {
    let config = config(
        "facts:\n- { name: etcd, fact: perZone, value: 1, reason: one node in each zone }\n\
         - { name: other, fact: data, reason: a typo in the name }",
    )
    .unwrap();
    let report = mapped(&config, &bundle("etcd"));

    let zone = &system(&report)["disruptions"][1];
    let word = evidence(zone)
        .iter()
        .find(|known| known["source"] == "owner")
        .unwrap();
    assert_eq!(zone["verdict"], "survives");
    assert_eq!(
        (&word["file"], &word["line"]),
        (&"quorate.yaml".into(), &2.into())
    );

    let (mut text, mut html) = (Vec::new(), Vec::new());
    map::write(&report, false, &mut text).unwrap();
    page::write(&report, &mut html).unwrap();
    let line = "declared in quorate.yaml: perZone = 1 (one node in each zone)";
    assert!(String::from_utf8(text).unwrap().contains(line));
    let html = String::from_utf8(html).unwrap();
    assert!(
        html.contains(line) && html.contains("(quorate.yaml, line 2)"),
        "{html}"
    );

    let unused = config.unused_facts(&report);
    let lines: Vec<u32> = unused
        .iter()
        .map(|place| place.location.unwrap().line)
        .collect();
    assert_eq!(lines, [3]);
}

/// Returns the sound etcd with more flags.
fn with_flags(flags: impl IntoIterator<Item = String>) -> String {
    let flags: Vec<String> = flags
        .into_iter()
        .map(|flag| format!("- {flag}\n        "))
        .collect();
    let text = bundle("etcd");
    assert_eq!(text.matches("- --data-dir").count(), 1);
    text.replace("- --data-dir", &(flags.concat() + "- --data-dir"))
}

fn verdicts_with(config: &Config, text: &str) -> String {
    verdicts(
        system(&mapped(config, text))["disruptions"]
            .as_array()
            .unwrap(),
    )
}

const SLOW_ELECTION: &str = "--election-timeout=50000";
const NO_FSYNC: &str = "--unsafe-no-fsync";

#[test]
fn the_owner_accepts_one_doubt_and_no_other() {
    let config =
        config("facts:\n- { name: etcd, doubt: slow-failover, reason: the sites are far apart }")
            .unwrap();
    let slow = with_flags([SLOW_ELECTION.to_owned()]);
    assert_eq!(verdicts(&rows(&slow)), "??ssss");
    assert!(
        rows(&slow)[0]["settle"]
            .as_str()
            .unwrap()
            .ends_with("with doubt: slow-failover")
    );
    assert_eq!(verdicts_with(&config, &slow), "s?ssss");

    let (report, mut text) = (mapped(&config, &slow), Vec::new());
    map::write(&report, false, &mut text).unwrap();
    let line = "quorate.yaml: slow-failover is accepted (the sites are far apart)";
    assert_eq!(String::from_utf8(text).unwrap().matches(line).count(), 1);
    assert!(config.unused_facts(&report).is_empty());
    assert_eq!(
        config.unused_facts(&mapped(&config, &bundle("etcd"))).len(),
        1
    );

    let both = with_flags([SLOW_ELECTION, NO_FSYNC].map(str::to_owned));
    assert_eq!(verdicts_with(&config, &both), "s?sss?");
}

#[test]
fn a_setting_is_accepted_only_by_its_full_name() {
    let slow = with_flags([SLOW_ELECTION.to_owned()]);
    for (setting, expected) in [
        ("election-timeout", "s?ssss"),
        ("'*'", "??ssss"),
        ("--our-flag", "??ssss"),
    ] {
        let config = config(&format!(
            "facts:\n- {{ name: etcd, setting: {setting}, reason: r }}"
        ))
        .unwrap();
        assert_eq!(verdicts_with(&config, &slow), expected);
        assert!(config.unused_facts(&mapped(&config, &slow)).is_empty());
    }
}

#[test]
fn a_wrong_fact_in_the_configuration_is_an_error_with_its_place() {
    for (entry, error) in [
        ("fact: data", "missing field `reason`"),
        ("reason: r", "needs either fact, or doubt or setting"),
        (
            "fact: data, setting: a, reason: r",
            "needs either fact, or doubt or setting",
        ),
        (
            "setting: a, value: 1, reason: r",
            "accepts each value of a setting",
        ),
        ("doubt: '', reason: r", "doubt needs a name"),
        ("fact: data, reason: ' '", "a fact needs a reason"),
        ("fact: perNode, reason: r", "perNode needs a value"),
        ("fact: perNode, value: 0, reason: r", "must be at least 1"),
        ("fact: data, value: 1, reason: r", "data is no number"),
        (
            "fact: tolerated, value: -1, reason: r",
            "value must be a whole number",
        ),
        (
            "fact: per-node, reason: r",
            "fact must be one of running, oneCluster",
        ),
    ] {
        let found = config(&format!("facts:\n- {{ name: a, {entry} }}")).unwrap_err();
        let found = found.to_string();
        assert!(
            found.starts_with("quorate.yaml:2:") && found.contains(error),
            "{found}"
        );
    }
}
