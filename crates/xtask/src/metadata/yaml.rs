//! Reads a `metadata.yml`.

use std::collections::BTreeMap;

use serde_json::Value;
use serde_path_to_error::Segment;
use workload::path::escape;

use super::Metadata;
use super::error::{Error, Problem};

impl Metadata {
    /// Returns the content of a `metadata.yml` with the `derived` annotations, which follow from Cargo.toml and README.md.
    ///
    /// kwctl ignores a key that it does not know, such as `mutatign`. Here it is an error.
    ///
    /// # Errors
    /// [`Error::Metadata`] names the place of the first problem; `file` is only for that.
    pub(crate) fn from_yaml(
        file: &str,
        text: &[u8],
        derived: &BTreeMap<String, String>,
    ) -> Result<Self, Error> {
        let documents = manifest::parse(file, text).checked(file);
        let documents = documents.map_err(Error::Metadata)?;
        let [document] = documents.as_slice() else {
            let message = format!("{file}: must be one YAML document, not {}", documents.len());
            return Err(Error::Metadata(message));
        };
        from_value(&document.value, derived).map_err(|problem| {
            let at = document.locate(&problem.field);
            Error::Metadata(format!("{file}:{}:{}: {problem}", at.line, at.column))
        })
    }
}

fn from_value(document: &Value, derived: &BTreeMap<String, String>) -> Result<Metadata, Problem> {
    let mut unknown = None;
    let mut ignored = |path: serde_ignored::Path<'_>| {
        unknown = unknown.take().or_else(|| Some(pointer_to_key(&path)));
    };
    let read =
        serde_path_to_error::deserialize(serde_ignored::Deserializer::new(document, &mut ignored));
    // A misspelt key explains a missing one, so it comes first.
    if let Some(key) = unknown {
        return Err(Problem::new(key, "Kubewarden does not know this key"));
    }
    let mut metadata: Metadata =
        read.map_err(|error| Problem::new(pointer(error.path()), error.inner().to_string()))?;
    let annotations = metadata.annotations.get_or_insert_default();
    for (key, value) in derived {
        if annotations.insert(key.clone(), value.clone()).is_some() {
            let reason = "is derived from Cargo.toml and README.md: remove this line";
            return Err(Problem::new(format!("/annotations/{key}"), reason));
        }
    }
    metadata.check()?;
    Ok(metadata)
}

/// Returns the JSON Pointer of a value that cannot be read.
fn pointer(path: &serde_path_to_error::Path) -> String {
    path.iter()
        .map(|segment| match segment {
            Segment::Map { key } => format!("/{}", escape(key)),
            Segment::Seq { index } => format!("/{index}"),
            Segment::Enum { .. } | Segment::Unknown => String::new(),
        })
        .collect()
}

/// Returns the JSON Pointer of a key that nothing reads.
fn pointer_to_key(path: &serde_ignored::Path<'_>) -> String {
    use serde_ignored::Path;
    match path {
        Path::Root => String::new(),
        Path::Map { parent, key } => format!("{}/{}", pointer_to_key(parent), escape(key)),
        Path::Seq { parent, index } => format!("{}/{index}", pointer_to_key(parent)),
        Path::Some { parent }
        | Path::NewtypeStruct { parent }
        | Path::NewtypeVariant { parent } => pointer_to_key(parent),
    }
}
