//! Recognises the assertions and fixtures of tests. Nobody deploys them, and many are wrong on purpose.
//!
//! A folder named `test` is often an environment, and `10-errors.yaml` may hold error pages. So the name of a file never hides its folder.

use std::fs;
use std::path::Path;

use serde_json::Value;

use crate::model::paths::entries;

/// The note about such a file, folder or document.
pub(crate) const NOTE: &str = "skipped: it is test data; to check it, name it";

/// Folders that only tests use.
const FOLDERS: [&str; 5] = [
    "__fixtures__",
    "kubetest",
    "test-fixtures",
    "testdata",
    "testfixtures",
];
/// Folders that only tests use if they are in `test` or `tests`.
const IN_TESTS: [&str; 4] = ["chainsaw", "e2e", "fixtures", "kuttl"];
/// The API groups and the kinds that declare a test.
const TESTS: [(&str, &str); 5] = [
    ("chainsaw.kyverno.io/", "Test"),
    ("cli.kyverno.io/", "Test"),
    ("kuttl.dev/", "TestAssert"),
    ("kuttl.dev/", "TestStep"),
    ("test.gatekeeper.sh/", "Suite"),
];

/// Returns whether a folder belongs to a test, by its name or by an object of a test tool in it.
pub(crate) fn is_folder(folder: &Path) -> bool {
    let is_in_tests = matches!(folder.parent().map(name), Some("test" | "tests"));
    if FOLDERS.contains(&name(folder)) || is_in_tests && IN_TESTS.contains(&name(folder)) {
        return true;
    }

    let files = entries(folder);
    // A test can lie beside the kustomization or the chart that it tests.
    let is_deployed = |file: &Path| matches!(stem(file), "kustomization" | "Chart" | "fleet");
    !files.iter().any(|file| is_deployed(file)) && files.iter().any(|file| declares_test(file))
}

/// Returns whether the name of a file is that of an assertion or of an expected output.
pub(crate) fn is_file(file: &Path) -> bool {
    let stem = stem(file);
    let is_assertion = |word| matches!(word, Some("assert" | "asserts"));

    is_assertion(stem.split(['-', '_', '.']).next())
        || is_assertion(stem.rsplit(['-', '_', '.']).next())
        || stem
            .rsplit_once('.')
            .is_some_and(|(_, last)| last == "golden")
        || is_step_of_kuttl(stem)
}

/// Returns whether a document has a status and no content. A test compares it with an object of a cluster.
pub(crate) fn is_assertion(document: &Value) -> bool {
    let mut fields = document.as_object().into_iter().flatten();
    document["kind"].is_string()
        && document["status"]
            .as_object()
            .is_some_and(|it| !it.is_empty())
        && fields.all(|(key, _)| ["apiVersion", "kind", "metadata", "status"].contains(&&**key))
}

/// Returns whether a file has a name that a test tool looks for, and one of its objects.
fn declares_test(file: &Path) -> bool {
    let has_name = matches!(stem(file), "chainsaw-test" | "kyverno-test" | "suite")
        || stem(file).starts_with(|letter: char| letter.is_ascii_digit());
    if !has_name || !file.is_file() {
        return false;
    }

    let text = fs::read_to_string(file).unwrap_or_default();
    TESTS.iter().any(|(group, kind)| {
        let is_kind = |line: &str| line.strip_prefix("kind:").map(str::trim) == Some(kind);
        text.contains(group) && text.lines().any(is_kind)
    })
}

/// Returns whether a name is like `01-assert` or `01-errors`. A longer name counts only for `assert`.
fn is_step_of_kuttl(stem: &str) -> bool {
    stem.split_once('-').is_some_and(|(step, rest)| {
        // Pages about HTTP errors have names such as `404-errors`.
        let is_step =
            (1..=2).contains(&step.len()) && step.bytes().all(|digit| digit.is_ascii_digit());
        is_step && (matches!(rest, "assert" | "errors") || rest.starts_with("assert-"))
    })
}

fn name(path: &Path) -> &str {
    path.file_name()
        .and_then(|name| name.to_str())
        .unwrap_or_default()
}

/// Returns the name of a YAML file without its ending. It is empty for other files.
fn stem(file: &Path) -> &str {
    let name = name(file);
    let stem = name
        .strip_suffix(".yaml")
        .or_else(|| name.strip_suffix(".yml"));
    stem.unwrap_or_default()
}
