//! No report and no answer of a policy has a secret of the input, and names stay text.
#![expect(clippy::unwrap_used, reason = "helpers of tests fail as tests do")]

use std::path::Path;

use corpus::has_program;
use rayon::prelude::*;
use serde_json::{Value, json};

use crate::fix::{files, manifests};
use crate::support::{command, folder};

const MARKER: &str = "Zq7Pw9xK2mVb4RtY";

/// Puts the marker into the commands, variables, probes and configuration files in a value, and keeps their meaning.
fn plant(key: &str, value: &mut Value) {
    let in_addresses = |text: &str| text.replace("://", &format!("://user:{MARKER}@"));
    match (key, &mut *value) {
        ("command" | "args", Value::Array(words)) => {
            let is_script = words
                .last()
                .and_then(Value::as_str)
                .is_some_and(|it| it.contains(' '));
            for word in &mut *words {
                plant("script", word);
            }
            if key == "args" && !is_script {
                words.push(format!("--login={MARKER}").into());
            }
        }
        ("script", Value::String(text)) => {
            let word = |word: &str| {
                let name = word.trim_end_matches(' ');
                let is_client = ["ctl", "-cli", "admin", "mongosh", "curl", "mysql"]
                    .iter()
                    .any(|it| name.ends_with(it));
                if is_client && name != word {
                    format!("{word}-p{MARKER} ")
                } else {
                    word.to_owned()
                }
            };
            *text = in_addresses(text).split_inclusive(' ').map(word).collect();
        }
        ("value", Value::String(text)) if text.starts_with('-') => {
            *text = format!("-Dlogin={MARKER} {text}");
        }
        ("value", Value::String(text)) => *text = in_addresses(text),
        ("httpGet", Value::Object(fields)) => {
            fields
                .entry("httpHeaders")
                .or_insert(json!([{ "name": "Authorization", "value": MARKER }]));
        }
        ("data", Value::Object(files)) => {
            for (name, file) in files {
                plant("script", file);
                if let Some(text) = file.as_str().filter(|_| name.starts_with("redis")) {
                    *file = format!("requirepass {MARKER}\n{text}").into();
                }
            }
        }
        (_, Value::Array(items)) => {
            for item in items.iter_mut() {
                plant("", item);
            }
            if key == "env" {
                items.push(json!({ "name": "LOGIN", "value": MARKER }));
            }
        }
        (_, Value::Object(fields)) => fields
            .iter_mut()
            .for_each(|(name, value)| plant(name, value)),
        _ => {}
    }
}

/// Returns all that each command prints about a folder, in all formats.
fn outputs(inputs: &Path, more: &[&str]) -> Vec<(String, String)> {
    let reports = folder(&[]);
    let formats = ["json", "sarif", "junit", "github", "gitlab"];
    let to_files = formats.map(|format| {
        format!(
            "--format={format}={}",
            reports.path().join(format).display()
        )
    });
    let mut check = vec!["check", "-v", "--scope=all", "--format=human"];
    check.extend(to_files.iter().map(String::as_str));

    let others = [
        "map -v",
        "map --format=json",
        "map --format=html",
        "map --format=markdown",
        "fix",
    ];
    let others = others
        .iter()
        .chain(more)
        .map(|line| line.split(' ').collect());
    let run = |arguments: Vec<&str>| {
        let output = command(inputs, &arguments).output().unwrap();
        let text = String::from_utf8([output.stdout, output.stderr].concat()).unwrap();
        assert!(!text.starts_with("error: "), "{text}");
        (arguments.join(" "), text)
    };
    let mut all: Vec<_> = [check].into_iter().chain(others).map(run).collect();
    let read = |format: &str| {
        (
            format.to_owned(),
            std::fs::read_to_string(reports.path().join(format)).unwrap(),
        )
    };
    all.extend(formats.map(read));
    all
}

#[track_caller]
fn assert_no_marker(outputs: &[(String, String)]) {
    let mut leaks = Vec::new();
    for (name, text) in outputs {
        // Some messages are cut, or in lower case.
        let (text, beginning) = (text.to_ascii_lowercase(), MARKER[..5].to_ascii_lowercase());
        for (at, _) in text.match_indices(&beginning).take(3) {
            leaks.push(format!(
                "{name}: {}",
                &text[text.floor_char_boundary(at.saturating_sub(150))..at]
            ));
        }
    }
    assert!(leaks.is_empty(), "{leaks:#?}");
}

#[test]
fn no_report_quotes_commands_variables_or_configuration() {
    let folders = [
        "doubts",
        "membership",
        "persistent-data",
        "probes",
        "resource-limits",
        "survives",
    ];
    let cases = folders
        .iter()
        .flat_map(|name| files(&corpus::root().join("test-data").join(name)));
    let mut objects = Vec::new();
    for (number, case) in cases.enumerate().step_by(corpus::sample_step(12)) {
        let text = manifests(&case);
        for mut object in manifest::parse("", text.as_bytes())
            .documents
            .into_iter()
            .map(|it| it.value)
        {
            if object["metadata"].is_object() && text.len() < 10_000 {
                plant("", &mut object);
                object["metadata"]["namespace"] = format!("case-{number}").into();
                objects.push(yaml_serde::to_string(&object).unwrap());
            }
        }
    }
    let text = objects.join("---\n");
    assert!(text.matches(MARKER).count() > 50);

    let inputs = folder(&[("all.yaml", &text)]);
    assert_no_marker(&outputs(
        inputs.path(),
        &["cluster -f all.yaml", "cluster -f all.yaml --format=json"],
    ));
}

#[test]
fn no_answer_of_a_policy_quotes_them() {
    let answers = builtin::POLICIES.par_iter().flat_map_iter(|policy| {
        let cases = corpus::cases(policy.name).unwrap().into_iter();
        cases.step_by(corpus::sample_step(4)).map(|case| {
            let (world, mut request) = case.prepare().unwrap();
            plant("", &mut request);
            let payload = json!({ "request": request, "settings": case.settings() });
            let mut answer = (policy.validate)(&payload, &|namespace| world.namespace(namespace));
            // The API server gets its own object back.
            answer["mutated_object"].take();
            (case.name, answer.to_string())
        })
    });
    let answers: Vec<_> = answers.collect();
    assert!(
        answers
            .iter()
            .any(|(_, answer)| answer.contains("Invalid value"))
    );
    assert_no_marker(&answers);
}

#[test]
fn no_report_quotes_values_addresses_or_literals() {
    if !has_program(&["helm"]) || !has_program(&["kustomize", "kubectl"]) {
        return;
    }
    let inputs = folder(&[]);
    crate::fix::copy_files(&corpus::root().join("test-data/secrets"), inputs.path());
    let outputs = outputs(inputs.path(), &[]);
    assert!(
        outputs
            .iter()
            .any(|(_, text)| text.contains("the token … is old")),
        "{outputs:#?}"
    );
    assert_no_marker(&outputs);
}

#[cfg(unix)]
#[test]
fn names_of_environments_and_files_stay_text() {
    let set = include_str!("../../../../test-data/fix/only-one-finding/store.yaml");
    let odd = "a\u{1b}[31m\u{fffe}##[group]\n::warning::b";
    let inputs = folder(&[
        (
            &format!("environments/{odd}/{odd}.yaml"),
            &set.replace("name: store }", "name: \"a\\e[31m\\uFFFE\" }"),
        ),
        ("environments/prod/store.yaml", set),
        (&format!("environments/{odd}/store.yaml"), set),
    ]);
    let diff = String::from_utf8(
        command(inputs.path(), &["fix", "--diff"])
            .output()
            .unwrap()
            .stdout,
    )
    .unwrap();
    for (name, text) in outputs(inputs.path(), &[])
        .into_iter()
        .chain([("diff".to_owned(), diff)])
    {
        let is_json = text.starts_with(['{', '[']);
        let is_command = text
            .lines()
            .any(|line| line.trim_start().starts_with("::warning::b"))
            || text.contains("##[");
        assert!(
            is_json || !is_command && !text.contains(['\u{1b}', '\u{fffe}']),
            "{name}: {text}"
        );
    }
}
