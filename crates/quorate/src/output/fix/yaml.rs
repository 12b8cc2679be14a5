//! Edits the text of one YAML document. Everything else stays as it is, byte for byte.

use std::ops::Range;

use manifest::parse;
use serde_json::{Map, Value, json};
use workload::edit::{self, Edit, one_line_yaml};
use yamlpath::{Component, FeatureKind, Route};

use crate::model::yaml;

/// The reason why a file stays as it is if only its text, but not its meaning, can be changed.
const UNSAFE: &str =
    "the change would affect other parts of the file, such as an alias or a comment in braces";

/// The reason why nothing can follow the last line of a file.
const OPEN_BLOCK: &str =
    "the file ends in a block of text without a line break, and a further line would add one";

/// Returns the text of a document with these edits applied. The result is read again: it must be the edited object.
pub(crate) fn change(text: &str, edits: &[Edit]) -> Result<String, String> {
    let mut wanted = object(text)?;
    if adds_to_a_single_member(&wanted, edits) {
        return Err(
            "a single member may be meant, and several must be configured to find each other"
                .to_owned(),
        );
    }
    edit::apply(&mut wanted, edits).map_err(|error| error.to_string())?;

    let windows = text.contains("\r\n");
    let mut changed = text.replace("\r\n", "\n");
    if windows && changed.replace('\n', "\r\n") != text {
        return Err("the lines of the file have different ends".to_owned());
    }
    let ends_in_line = changed.ends_with('\n');
    for edit in edits {
        changed = patch(&changed, edit)?;
    }
    if !ends_in_line {
        changed.truncate(changed.trim_end_matches('\n').len());
    } else if !changed.ends_with('\n') {
        // A block scalar at the end takes the line break with it.
        changed.push('\n');
    }
    if windows {
        changed = changed.replace('\n', "\r\n");
    }
    if object(&changed).as_ref() != Ok(&wanted) {
        Err(UNSAFE.to_owned())
    } else if ends_in_block(text) && changed.lines().last() != text.lines().last() {
        Err(OPEN_BLOCK.to_owned())
    } else {
        Ok(changed)
    }
}

/// Returns whether a line break at the end would become a part of a value. kubectl adds it anyway, but Helm and kustomize do not.
fn ends_in_block(text: &str) -> bool {
    let read = |text: &str| yaml_serde::from_str::<Value>(text).ok();
    !text.ends_with('\n') && read(text) != read(&format!("{text}\n"))
}

/// Returns whether the edits turn one member into several. With the same configuration, these would be systems of their own.
fn adds_to_a_single_member(object: &Value, edits: &[Edit]) -> bool {
    let sets_count = edits
        .iter()
        .any(|edit| edit.path() == workload::Path::fields("spec.replicas"));
    sets_count && object["spec"]["replicas"].as_i64().unwrap_or(1) == 1
}

/// Returns the object in the text of a document, or the reason why it cannot be changed.
pub(crate) fn object(text: &str) -> Result<Value, String> {
    if text.trim_start().starts_with('{') {
        return Err("the object is written as JSON".to_owned());
    }
    let mut parsed = parse("", text.as_bytes());
    if let Some(problem) = parsed.problems.first() {
        return Err(format!("first correct this: {}", problem.message));
    }
    match (parsed.documents.pop(), parsed.documents.is_empty()) {
        (Some(document), true) if document.value.get("items").is_some() || !has_items(text) => {
            Ok(document.value)
        }
        _ => Err("the object is an item of a List".to_owned()),
    }
}

/// Returns whether the text has a field `items`, as a `List` does.
fn has_items(text: &str) -> bool {
    yaml_serde::from_str::<Value>(text).is_ok_and(|value| value.get("items").is_some())
}

/// Returns the text of one document with an edit.
fn patch(text: &str, edit: &Edit) -> Result<String, String> {
    let parsed = parse("", text.as_bytes());
    let value = &parsed.documents.first().ok_or(UNSAFE)?.value;
    // An edit is one operation, or none.
    let Some(operation) = edit::json_patch(value, std::slice::from_ref(edit))
        .map_err(text_of)?
        .pop()
    else {
        return Ok(text.to_owned());
    };
    let field = |name: &str| operation[name].as_str().unwrap_or_default();
    let (path, new) = (field("path"), &operation["value"]);
    let (parent, last) = path.rsplit_once('/').unwrap_or_default();
    let key = last.replace("~1", "/").replace("~0", "~");
    let is_list = value.pointer(parent).is_some_and(Value::is_array);
    let document = yamlpath::Document::new(text).map_err(text_of)?;
    let spliced =
        |span: Range<usize>, new: &str| [&text[..span.start], new, &text[span.end..]].concat();
    if field("op") == "remove" {
        return remove(&document, text, value, path);
    }

    let is_new = field("op") == "add";
    let place = route(value, if is_new { parent } else { path });
    let Some(feature) = document.query_exact(&place).map_err(text_of)? else {
        // Such as `securityContext:`, which has no value.
        let end = document
            .query_pretty(&place)
            .map_err(text_of)?
            .location
            .byte_span
            .1;
        let new = if is_new { &json!({ key: new }) } else { new };
        return Ok(spliced(end..end, &format!(" {}", one_line_yaml(new))));
    };
    let (start, end) = feature.location.byte_span;
    let old = &text[start..end];
    let indent = feature.location.point_span.0.1;
    if old.starts_with(['!', '&', '*', '#']) {
        return Err(UNSAFE.to_owned());
    }
    if !is_new && old.contains("${") {
        return Err("the value is a variable".to_owned());
    }
    Ok(match feature.kind() {
        FeatureKind::FlowMapping | FeatureKind::FlowSequence if is_new => {
            let entry = one_line_yaml(&if is_list {
                json!([new])
            } else {
                json!({ key: new })
            });
            // The entry without the braces around it.
            spliced(start..end, &with_entry(old, &entry[1..entry.len() - 1]))
        }
        FeatureKind::BlockMapping | FeatureKind::BlockSequence if is_new => {
            let entry = block(
                &if is_list {
                    json!([new])
                } else {
                    json!({ key: new })
                },
                indent,
            );
            let end = start + without_comments(old, indent).len();
            // A comment may follow in the same line.
            let line = text[end..]
                .find('\n')
                .filter(|_| !text[..end].ends_with('\n'))
                .map_or(end, |length| end + length + 1);
            let gap = if text[..line].ends_with('\n') {
                ""
            } else {
                "\n"
            };
            spliced(line..line, &format!("{gap}{}{entry}\n", " ".repeat(indent)))
        }
        FeatureKind::BlockMapping | FeatureKind::BlockSequence
            if new.is_object() || new.is_array() =>
        {
            let old = without_comments(old, indent);
            if old.contains('#') {
                return Err("the change would remove a comment".to_owned());
            }
            let gap = if old.ends_with('\n') { "\n" } else { "" };
            spliced(start..start + old.len(), &(block(new, indent) + gap))
        }
        _ => spliced(start..end, &like(old, new)),
    })
}

/// Returns the text of a document without the field at a JSON Pointer.
fn remove(
    document: &yamlpath::Document,
    text: &str,
    value: &Value,
    path: &str,
) -> Result<String, String> {
    let (parent, _) = path.rsplit_once('/').unwrap_or_default();
    if value.pointer(parent).is_some_and(has_one_entry) {
        // Without its last entry, a block would be null.
        let Some(feature) = document
            .query_exact(&route(value, parent))
            .map_err(text_of)?
        else {
            return Err(UNSAFE.to_owned());
        };
        let (start, end) = feature.location.byte_span;
        let old = without_comments(&text[start..end], feature.location.point_span.0.1);
        if old.contains('#') {
            return Err("the change would remove a comment".to_owned());
        }
        let empty = if value.pointer(parent).is_some_and(Value::is_array) {
            "[]"
        } else {
            "{}"
        };
        return Ok([
            text[..start].trim_end(),
            " ",
            empty,
            &text[start + old.trim_end().len()..],
        ]
        .concat());
    }

    let (start, end) = document
        .query_pretty(&route(value, path))
        .map_err(text_of)?
        .location
        .byte_span;
    let around = document
        .query_exact(&route(value, parent))
        .map_err(text_of)?;
    if around.is_some_and(|it| {
        matches!(
            it.kind(),
            FeatureKind::FlowMapping | FeatureKind::FlowSequence
        )
    }) {
        return without_entry(document, text, value, path);
    }

    // In block style, an entry has lines of its own. The caller notices if it has not.
    let first = text[..start].rfind('\n').map_or(0, |at| at + 1);
    let last = text[end..]
        .find('\n')
        .filter(|_| !text[..end].ends_with('\n'))
        .map_or(end, |length| end + length + 1);
    let old = &text[first..last];
    // Only if no value has the sign, each is the beginning of a comment.
    if value
        .pointer(path)
        .is_some_and(|old| old.to_string().contains('#'))
    {
        return Err("the change could remove a comment".to_owned());
    }
    let comments = old.split_inclusive('\n').filter_map(|line| {
        let indent = line.len() - line.trim_start().len();
        Some([&line[..indent], &line[line.find('#')?..]].concat())
    });
    Ok([&text[..first], &comments.collect::<String>(), &text[last..]].concat())
}

/// Returns the text of a document without an entry of a flow mapping or a flow list, and without its comma.
fn without_entry(
    document: &yamlpath::Document,
    text: &str,
    value: &Value,
    path: &str,
) -> Result<String, String> {
    let route = route(value, path);
    let entry = document
        .query_exact(&route)
        .map_err(text_of)?
        .ok_or(UNSAFE)?;
    let (mut start, end) = entry.location.byte_span;
    if let Ok(key) = document.query_key_only(&route) {
        start = key.location.byte_span.0;
    }
    if text[start..end].contains('#') {
        return Err("the change would remove a comment".to_owned());
    }
    Ok(match text[end..].trim_start().strip_prefix(',') {
        Some(rest) => [&text[..start], rest.trim_start()].concat(),
        None => [text[..start].trim_end().trim_end_matches(','), &text[end..]].concat(),
    })
}

fn has_one_entry(value: &Value) -> bool {
    value
        .as_object()
        .map(Map::len)
        .or_else(|| value.as_array().map(Vec::len))
        == Some(1)
}

/// Returns the text of a block without the comments at its end that have less indentation: they belong to the next field.
fn without_comments(mut block: &str, indent: usize) -> &str {
    while let Some((before, last)) = block.trim_end_matches('\n').rsplit_once('\n') {
        let text = last.trim_start();
        if !text.is_empty() && (!text.starts_with('#') || last.len() - text.len() >= indent) {
            break;
        }
        block = &block[..=before.len()];
    }
    let lines = block.trim_end_matches('\n').len();
    &block[..block.len().min(lines + 1)]
}

/// Returns a value in block style. The first line begins at this column already.
fn block(value: &Value, column: usize) -> String {
    let indented = format!("\n{}", " ".repeat(column));
    yaml::block(value).trim_end().replace('\n', &indented)
}

fn text_of(error: impl std::fmt::Display) -> String {
    format!("the text cannot be changed: {error}")
}

/// Returns a flow list or a flow mapping with one more entry.
fn with_entry(old: &str, entry: &str) -> String {
    let (inside, close) = old.split_at(old.len() - 1);
    let (entries, space) = inside.split_at(inside.trim_end().len());
    let separator = match entries.chars().last() {
        Some('[' | '{') => "",
        Some(',') => " ",
        _ => ", ",
    };
    [entries, separator, entry, space, close].concat()
}

/// Returns a scalar with the quotes of the old one.
fn like(old: &str, new: &Value) -> String {
    match new {
        Value::String(text) if old.starts_with('\'') => format!("'{}'", text.replace('\'', "''")),
        Value::String(_) if old.starts_with('"') => new.to_string(),
        _ => one_line_yaml(new),
    }
}

/// Returns the route to the value at a JSON Pointer.
fn route(value: &Value, pointer: &str) -> Route<'static> {
    let (mut value, mut steps) = (Some(value), Vec::new());
    for step in pointer.split('/').skip(1) {
        let name = step.replace("~1", "/").replace("~0", "~");
        let index = value
            .filter(|value| value.is_array())
            .and_then(|_| name.parse::<usize>().ok());
        value = value
            .and_then(|value| index.map_or_else(|| value.get(&name), |index| value.get(index)));
        steps.push(index.map_or_else(|| Component::from(name), Component::from));
    }
    Route::from(steps)
}

/// Returns the text of a document with an object as a new document behind it.
pub(crate) fn add(text: &str, object: &Value) -> Result<String, String> {
    if text.trim_start().starts_with('{') {
        return Err("the object is written as JSON".to_owned());
    }
    let line_end = if text.contains("\r\n") { "\r\n" } else { "\n" };
    if ends_in_block(text) {
        return Err(OPEN_BLOCK.to_owned());
    }
    let yaml = format!("---\n{}", yaml::block(object)).replace('\n', line_end);
    if parse("", yaml.as_bytes())
        .documents
        .pop()
        .is_none_or(|read| read.value != *object)
    {
        return Err("the new object cannot be written as YAML".to_owned());
    }
    let gap = if text.ends_with('\n') || text.is_empty() {
        ""
    } else {
        line_end
    };
    Ok([text, gap, &yaml].concat())
}

#[cfg(test)]
mod tests {
    use workload::Path;

    use super::*;

    const SET: &str = "# A comment.\nkind: \"StatefulSet\"   # quoted\nspec:\n    replicas: 4 # even\n\n    template:\n      \
                       spec: {hostname: a}\n      list: [a, b]\n      block:\n      - a\n";

    #[track_caller]
    fn check(text: &str, edit: Edit, old: &str, new: &str) {
        assert_eq!(text.matches(old).count(), 1);
        assert_eq!(change(text, &[edit]).unwrap(), text.replace(old, new));
    }

    #[test]
    fn an_edit_changes_its_place_only() {
        let path = |path: &str| Path::fields(path);
        for text in [
            SET.to_owned(),
            SET.replace('\n', "\r\n"),
            SET.trim_end().to_owned(),
        ] {
            check(
                &text,
                Edit::set(path("spec.replicas"), 5),
                "replicas: 4",
                "replicas: 5",
            );
            check(
                &text,
                Edit::set(path("spec.template.spec.hostname"), "b"),
                "hostname: a",
                "hostname: b",
            );
            check(
                &text,
                Edit::append(path("spec.template.list"), "c"),
                "[a, b]",
                "[a, b, c]",
            );
            check(
                &text,
                Edit::set(path("spec.template.spec.x"), json!({ "b": 1 })),
                "{hostname: a}",
                "{hostname: a, x: {b: 1}}",
            );
            check(
                &text,
                Edit::remove(path("spec.replicas")),
                "replicas: 4 # even",
                "# even",
            );
            check(
                &text,
                Edit::remove(path("spec.template.list").index(0)),
                "[a, b]",
                "[b]",
            );
            check(
                &text,
                Edit::remove(path("spec.template.list").index(1)),
                "[a, b]",
                "[a]",
            );
        }
        let with_more = change(
            SET,
            &[Edit::set(
                path("spec.template.affinity.a"),
                json!({ "b": [1] }),
            )],
        )
        .unwrap();
        assert!(with_more.starts_with(SET), "{with_more}");
    }

    #[test]
    fn the_last_line_keeps_its_end() {
        let edit = Edit::set(Path::fields("a"), "new");
        check("a: |-\n  old\n", edit, "|-\n  old", "new");
    }

    #[test]
    fn a_single_member_stays_alone() {
        let edit = [Edit::set(Path::fields("spec.replicas"), 3)];
        for (text, is_changed) in [
            ("spec: { replicas: 1 }\n", false),
            ("spec: { x: 1 }\n", false),
            ("spec: { replicas: 2 }\n", true),
        ] {
            assert_eq!(change(text, &edit).is_ok(), is_changed, "{text}");
        }
    }

    #[test]
    fn a_block_without_its_last_entry_stays_empty() {
        for (text, path, new) in [
            (
                "a: 1\nb:\n  c:\n    d: 1\n# e\ne: 2\n",
                "b.c.d",
                "a: 1\nb:\n  c: {}\n# e\ne: 2\n",
            ),
            ("b:\n    c: 1", "b.c", "b: {}"),
            ("b: { c: 1 } # why\n", "b.c", "b: {} # why\n"),
        ] {
            assert_eq!(
                change(text, &[Edit::remove(Path::fields(path))]).as_deref(),
                Ok(new)
            );
        }
        let commented = "b:\n  # why\n  c: 1 # why\nd: 1\n";
        assert!(change(commented, &[Edit::remove(Path::fields("b.c"))]).is_err());
    }

    #[test]
    fn a_new_object_follows_its_own() {
        assert_eq!(
            add("kind: A\n", &json!({ "kind": "D" })).unwrap(),
            "kind: A\n---\nkind: D\n"
        );
        assert_eq!(
            add("kind: A\r\nx: 1", &json!({ "kind": "D" })).unwrap(),
            "kind: A\r\nx: 1\r\n---\r\nkind: D\r\n"
        );
    }

    #[test]
    fn comments_stay_with_the_next_field() {
        let text = "a:\n  b: 1\n  # more of a\n\n# about c\nc: |\n  # text\n";
        let changed = change(
            text,
            &[
                Edit::set(Path::fields("a.d"), 2),
                Edit::set(Path::fields("e"), 3),
            ],
        )
        .unwrap();
        assert_eq!(
            changed,
            "a:\n  b: 1\n  # more of a\n  d: 2\n\n# about c\nc: |\n  # text\ne: 3\n"
        );
    }

    #[test]
    fn tags_variables_and_comments_stay() {
        for text in [
            "kind: A\nx: !!int 4\n",
            "kind: A\nx: &a # b\n  y: 1\n",
            "kind: A\nx: ${X:=4}\n",
            "kind: A\nx:\n  y: 1\n  # why\n  w: 1\n",
        ] {
            assert!(
                change(text, &[Edit::set(Path::fields("x"), json!({ "z": 1 }))]).is_err(),
                "{text}"
            );
        }
    }

    #[test]
    fn json_and_lists_stay() {
        let edit = [Edit::set(Path::fields("x"), 2)];
        for (text, reason) in [
            ("{\"kind\": \"A\"}", "JSON"),
            ("kind: List\nitems:\n- kind: A\n", "an item of a List"),
            ("kind: A\nx: 1\nx: 3\n", "first correct"),
        ] {
            let error = change(text, &edit).unwrap_err();
            assert!(error.contains(reason), "{error}");
        }
    }

    #[test]
    fn a_value_that_an_alias_shares_stays() {
        let text = "kind: A\nx: &a { b: 1 }\ny: *a\n";
        let edit = Edit::set(Path::fields("x.b"), 2);
        assert_eq!(change(text, &[edit]), Err(UNSAFE.to_owned()));
    }
}
