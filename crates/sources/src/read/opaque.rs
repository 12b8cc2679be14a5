//! Files that another program must read first: encrypted files, and those of Helmfile.
//!
//! Quorate names what they may contain. It runs no such program, because a helmfile can name any command.

use std::borrow::Cow;
use std::path::Path;

use serde_json::Value;

use crate::model::input::Input;
use crate::model::loaded::{Loaded, UnreadSource};
use crate::model::note::Problem;
use crate::model::place::Place;
use crate::model::reason::{Cause, Reason};

const GIT_CRYPT: &str = "git-crypt has encrypted it; to check it, run `git-crypt unlock` first";
const SOPS: &str =
    "SOPS has encrypted it; to check it, run `sops --decrypt FILE | quorate check -`";
const BINARY: &str = "it is not a text file";

/// Keys at the top of a helmfile that `quorate.yaml` and files of values do not have.
const KEYS: [&str; 4] = ["bases:", "helmDefaults:", "helmfiles:", "repositories:"];

/// The length of the part in which git looks for a zero byte, to tell binary files from texts.
const BEGINNING: usize = 8000;

/// Returns what is known about a file that only another program can read. `None` if it is no such file.
pub(crate) fn load(position: usize, input: &Input, bytes: &[u8]) -> Option<Loaded> {
    let place = Place::whole(position, input.name.as_str());
    if is_helmfile(&input.name, bytes) {
        return Some(helmfile(input, bytes, &place));
    }
    if input.folder.is_some() && Path::new(&input.name).extension() == Some("gotmpl".as_ref()) {
        let message = "skipped: it is a template of Helmfile without releases";
        return Some(Loaded::skipped(position, input, message));
    }

    let (cause, reason) = obstacle(bytes)?;
    let mut loaded = Loaded {
        is_skipped: true,
        ..Loaded::default()
    };
    if input.folder.is_some() {
        loaded.unread.push(UnreadSource {
            name: format!("file {}", input.name),
            place,
            reason: Reason::new(cause, reason),
            chart: None,
        });
    } else if reason == BINARY {
        // The reader of manifests names the place.
        return None;
    } else {
        loaded.problems.push(Problem::at(place, reason));
    }
    Some(loaded)
}

/// Returns why the bytes cannot be read as manifests, if another program has made them.
fn obstacle(bytes: &[u8]) -> Option<(Cause, &'static str)> {
    if bytes.starts_with(b"\0GITCRYPT\0") {
        return Some((Cause::Encrypted, GIT_CRYPT));
    }
    let is_utf16 = bytes.starts_with(b"\xff\xfe") || bytes.starts_with(b"\xfe\xff");
    if !is_utf16 && bytes[..bytes.len().min(BEGINNING)].contains(&0) {
        return Some((Cause::Other, BINARY));
    }
    // In a Secret, SOPS usually leaves the kind readable.
    let is_encrypted = |line: &str| {
        let text = line.trim_start();
        text.starts_with("kind: ENC[") || text.starts_with("\"kind\": \"ENC[")
    };
    let text = std::str::from_utf8(bytes)
        .ok()
        .filter(|text| text.contains("ENC["))?;
    text.lines()
        .any(is_encrypted)
        .then_some((Cause::Encrypted, SOPS))
}

/// Returns whether a file has a name that Helmfile reads by default, or the releases of a helmfile. `--file` takes any name.
fn is_helmfile(path: &str, bytes: &[u8]) -> bool {
    let path = Path::new(path);
    let name = path.file_name().unwrap_or_default().to_string_lossy();
    let is_default = ["helmfile.yaml", "helmfile.yml"].contains(&name.trim_end_matches(".gotmpl"))
        || path.with_file_name("").ends_with("helmfile.d");

    let text = std::str::from_utf8(bytes).unwrap_or_default();
    let has = |key: &str| text.contains(key) && text.lines().any(|line| line.starts_with(key));
    // The releases in a configuration of Quorate have no chart such as `bitnami/redis`.
    let has_foreign_chart = || {
        let mut charts = text.lines().filter_map(|line| line.split_once("chart: "));
        charts.any(|(_, chart)| {
            let chart = chart.split([' ', ',']).next().unwrap_or_default();
            chart.contains('/')
                && !path
                    .with_file_name(chart.trim_matches(['"', '\'']))
                    .exists()
        })
    };
    is_default
        || has("releases:")
            && !has("kind:")
            && !name.contains("quorate")
            && (name.contains("helmfile") || KEYS.into_iter().any(has) || has_foreign_chart())
}

/// Returns the releases of a helmfile, whose objects are unknown.
fn helmfile(input: &Input, bytes: &[u8], place: &Place) -> Loaded {
    let text = String::from_utf8_lossy(bytes);
    let parsed = manifest::parse(&input.name, without_templates(&text).as_bytes());
    let mut documents = parsed.documents.iter();
    let has_environments = documents.any(|document| {
        let environments = document.value["environments"].as_object();
        environments.is_some_and(|all| all.keys().any(|name| name != "default"))
    });
    let environment = if has_environments {
        " --environment NAME"
    } else {
        ""
    };
    let reason = Reason::new(Cause::Helmfile, "only Helmfile can render it").with_command(
        &format!("helmfile --file {}{environment} template", input.name),
    );

    let mut loaded = Loaded {
        is_skipped: true,
        ..Loaded::default()
    };
    for document in &parsed.documents {
        let releases = document.value.get("releases").and_then(Value::as_array);
        for (index, release) in releases.into_iter().flatten().enumerate() {
            let text = |field: &str| release.get(field).and_then(Value::as_str);
            let Some(name) = text("name").filter(|_| release["installed"] != false) else {
                continue;
            };
            let namespace = text("namespace")
                .map(|namespace| format!("{namespace}/"))
                .unwrap_or_default();
            loaded.unread.push(UnreadSource {
                name: format!("release {namespace}{name}"),
                place: place
                    .clone()
                    .at(document.locate(&format!("/releases/{index}"))),
                reason: reason.clone(),
                chart: text("chart").map(str::to_owned),
            });
        }
    }

    // It may name other helmfiles, or make its releases by a template.
    if loaded.unread.is_empty() {
        loaded.unread.push(UnreadSource {
            name: format!("helmfile {}", input.name),
            place: place.clone(),
            reason,
            chart: None,
        });
    }
    loaded
}

/// Returns the text of a helmfile with `…` for each value that a template sets. Lines with nothing but templates are empty.
fn without_templates(text: &str) -> Cow<'_, str> {
    if !text.contains("{{") {
        return Cow::Borrowed(text);
    }
    let mut plain = String::with_capacity(text.len());
    let mut rest = text;
    while let Some((before, (template, after))) = rest
        .split_once("{{")
        .and_then(|(a, b)| Some((a, b.split_once("}}")?)))
    {
        let start = before.rsplit('\n').next().unwrap_or_default();
        let end = after.lines().next().unwrap_or_default();
        let is_alone = start.trim().is_empty() && end.trim().is_empty();
        plain.push_str(before);
        plain.push_str(if is_alone { "" } else { "…" });
        // The lines keep their numbers.
        plain.extend(template.matches('\n'));
        rest = after;
    }
    Cow::Owned(plain + rest)
}

#[cfg(test)]
mod tests {
    use std::sync::Arc;

    use super::*;
    use crate::model::input::Content;

    fn systems(name: &str, text: &[u8]) -> Vec<String> {
        let input = Input {
            name: name.to_owned(),
            content: Content::Text(text.to_owned()),
            folder: Some(Arc::from(".")),
        };
        let name = |source: &UnreadSource| match source.place.location {
            Some(location) => format!("{}:{}", source.name, location.line),
            None => source.name.clone(),
        };
        let loaded = load(0, &input, text).unwrap_or_default();
        loaded.unread.iter().map(name).collect()
    }

    #[test]
    fn the_releases_of_a_helmfile_are_named() {
        let text = b"environments:\n  prod: {}\n---\nreleases:\n{{- range .Values.sites }}\n- name: kafka-{{ . }}\n  \
            namespace: data\n  chart: a/kafka\n{{ end }}\n- { name: old, installed: false }\n- name: \"{{ .Values.b }}\"\n";
        assert_eq!(
            systems("a/helmfile.yaml.gotmpl", text),
            ["release data/kafka-…:6", "release …:11"]
        );
        assert_eq!(
            systems("helmfile.d/db.yaml", b"releases: [{ name: db }]"),
            ["release db:1"]
        );
        for text in [&b"releases: [\n"[..], b"helmfiles: [a/helmfile.yaml]"] {
            assert_eq!(systems("helmfile.yaml", text), ["helmfile helmfile.yaml"]);
        }
        assert!(systems("values/db.yaml", b"releases: [{ name: db }]").is_empty());
    }

    #[test]
    fn encrypted_files_are_named() {
        for text in [
            &b"\0GITCRYPT\0\x8a"[..],
            b"\x7fELF\x02\0",
            b"apiVersion: ENC[a]\nkind: ENC[b]\nsops: {}\n",
        ] {
            assert_eq!(systems("a.yaml", text), ["file a.yaml"]);
        }
        let secret = b"apiVersion: v1\nkind: Secret\ndata: { a: 'ENC[b]' }\nsops: {}\n";
        assert!(systems("a.yaml", secret).is_empty());
    }
}
