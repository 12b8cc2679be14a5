//! Finds schemas of values that Helm would download.

use std::fs::File;
use std::io::Read;
use std::path::Path;

use serde_json::Value;
use walkdir::WalkDir;

use crate::helm::charts::{SIZE, each_file};

/// The most packed charts inside each other.
const DEPTH: usize = 8;

/// Returns whether a schema of a chart, packed or not, or of one of its dependencies refers to another document.
pub(crate) fn points_outside(chart: &Path) -> bool {
    let mut entries = WalkDir::new(chart).follow_links(true).into_iter().flatten();
    entries.any(|entry| {
        entry.file_type().is_file()
            && File::open(entry.path()).is_ok_and(|mut file| is_in_file(entry.path(), &mut file, 0))
    })
}

fn is_in_file(name: &Path, file: &mut dyn Read, depth: usize) -> bool {
    if name.ends_with("values.schema.json") {
        return serde_json::from_reader(std::io::BufReader::new(file))
            .is_ok_and(|schema| is_in_schema(&schema));
    }
    if name.extension().is_none_or(|ending| ending != "tgz") {
        return false;
    }
    let mut is_outside = depth == DEPTH;
    each_file(file, SIZE, |path, content| {
        is_outside = is_outside || is_in_file(Path::new(path), content, depth + 1);
    });
    is_outside
}

fn is_in_schema(schema: &Value) -> bool {
    let is_in_field = |(name, value): (&String, &Value)| match (&**name, value.as_str()) {
        ("$ref" | "$dynamicRef" | "$recursiveRef", Some(target)) => !target.starts_with('#'),
        // Helm has the schemas of the drafts.
        ("$schema", Some(draft)) => draft.split('/').nth(2) != Some("json-schema.org"),
        _ => is_in_schema(value),
    };
    match schema {
        Value::Array(items) => items.iter().any(is_in_schema),
        Value::Object(fields) => fields.iter().any(is_in_field),
        _ => false,
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::tests::Directory;

    #[test]
    fn only_a_reference_to_another_document_points_outside() {
        for (schema, is_outside) in [
            (
                r#"{ "properties": { "a": { "$ref": "http://127.0.0.1/a" } } }"#,
                true,
            ),
            (r#"{ "$schema": "http://127.0.0.1/draft" }"#, true),
            (
                r##"{ "$schema": "http://json-schema.org/schema#", "$ref": "#/$defs/a" }"##,
                false,
            ),
        ] {
            let chart = Directory::new(&[("charts/a/values.schema.json", schema)]);
            assert_eq!(points_outside(&chart.root), is_outside, "{schema}");
        }
    }
}
