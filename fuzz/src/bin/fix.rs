//! Fixes arbitrary YAML. The result must be YAML again, with the same documents and the objects that the fixes add.
#![no_main]

use quorate::input::{Content, Input};
use quorate::{Checker, Scope, fix};

libfuzzer_sys::fuzz_target!(|bytes: &[u8]| {
    let Ok(text) = std::str::from_utf8(bytes) else {
        return;
    };
    let input = Input {
        name: "a.yaml".to_owned(),
        content: Content::Text(bytes.to_vec()),
        folder: None,
    };
    let checker = Checker::new()
        .expect("the default settings are right")
        .with_scope(Scope::All)
        .without_rendering();
    let report = checker.check(&[input]);
    for file in fix::fixes(&report, |_| Ok(text.to_owned())).files {
        let (before, after) = (
            manifest::parse("a", bytes),
            manifest::parse("a", file.new.as_bytes()),
        );
        assert_eq!(before.problems.len(), after.problems.len(), "{}", file.new);
        // A finding that needs several objects has them in a `List`.
        let added: usize = file
            .findings
            .iter()
            .filter_map(|finding| finding.creates.as_ref())
            .map(|created| created["items"].as_array().map_or(1, Vec::len))
            .sum();
        assert_eq!(
            before.documents.len() + added,
            after.documents.len(),
            "{}",
            file.new
        );
    }
});
