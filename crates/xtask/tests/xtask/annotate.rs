//! Runs `cargo xtask annotate` in a small workspace.

#![expect(clippy::unwrap_used, reason = "this is how a test fails")]

use std::collections::BTreeMap;
use std::fs;

use crate::support::{Folder, has};

const METADATA: &str =
    "rules: []\nmutating: false\nannotations: { io.kubewarden.policy.severity: high }\n";
const MODULE: &str = "target/wasm32-wasip1/guest/odd_one.wasm";
const ANNOTATED: &str = "target/policies/odd-one.wasm";

/// Returns a module that has `padding` extra bytes.
fn module(padding: usize) -> Vec<u8> {
    let text = format!(
        r#"(module
            (memory (export "memory") 9)
            (func (export "__guest_call") (param i32 i32) (result i32) i32.const 1)
            (func (export "wapc_init"))
            (data (i32.const 0) "{}"))"#,
        "x".repeat(padding)
    );
    wat::parse_str(text).unwrap()
}

/// Returns a workspace with the policy `odd-one`, which is already built.
fn workspace() -> Folder {
    let folder = Folder::workspace("odd-one", "1.2.3");
    folder.write("policies/odd-one/metadata.yml", METADATA);
    folder.write("policies/odd-one/README.md", "# odd-one\n");
    folder.write(MODULE, module(0));
    folder
}

#[test]
fn a_policy_gets_what_its_folder_and_its_manifest_say() {
    let folder = workspace();
    let said = folder.succeeds("annotate");
    assert!(
        said.starts_with("odd-one ") && said.ends_with("KiB  target/policies/odd-one.wasm\n"),
        "{said}"
    );

    let annotated = fs::read(folder.join(ANNOTATED)).unwrap();
    assert!(annotated.starts_with(&module(0)));
    let text = String::from_utf8_lossy(&annotated);
    let section: serde_json::Value =
        serde_json::from_str(text.split_once("io.kubewarden.metadata").unwrap().1).unwrap();
    let annotations: BTreeMap<String, String> =
        serde_json::from_value(section["annotations"].clone()).unwrap();
    let expected = [
        (
            "author",
            "The Quorate maintainers <maintainers@quorate.dev>",
        ),
        ("description", "Members are odd."),
        ("license", "Apache-2.0"),
        ("ociUrl", "ghcr.io/owner/name/odd-one"),
        ("severity", "high"),
        ("source", "https://github.com/Owner/name"),
        ("title", "odd-one"),
        ("url", "https://github.com/Owner/name"),
        ("usage", "# odd-one\n"),
        ("version", "1.2.3"),
    ];
    let expected =
        expected.map(|(key, value)| (format!("io.kubewarden.policy.{key}"), value.to_owned()));
    assert_eq!(annotations.into_iter().collect::<Vec<_>>(), expected);
}

#[test]
fn a_second_run_writes_nothing() {
    let folder = workspace();
    folder.succeeds("annotate");
    let modified = || {
        folder
            .join(ANNOTATED)
            .metadata()
            .unwrap()
            .modified()
            .unwrap()
    };
    let before = modified();
    let said = folder.succeeds("annotate odd-one");
    assert!(said.ends_with("(unchanged)\n"), "{said}");
    assert_eq!(modified(), before);

    folder.write("policies/odd-one/README.md", "# changed\n");
    let said = folder.succeeds("annotate");
    assert!(!said.contains("unchanged"), "{said}");
    assert_eq!(folder.names("target/policies"), ["odd-one.wasm"]);
}

#[test]
fn the_modules_of_removed_policies_go_and_other_files_stay() {
    let folder = workspace();
    folder.write("target/policies/gone.wasm", "");
    folder.write("target/policies/notes.txt", "");

    folder.succeeds("annotate odd-one");
    assert!(folder.join("target/policies/gone.wasm").exists());
    let said = folder.succeeds("annotate");
    assert!(said.contains("removed target/policies/gone.wasm"), "{said}");
    assert_eq!(
        folder.names("target/policies"),
        ["notes.txt", "odd-one.wasm"]
    );
}

#[test]
fn a_module_above_the_limit_is_written_with_a_warning() {
    let folder = workspace();
    // The largest module without a warning, then one byte more.
    folder.write(MODULE, module(300_000));
    folder.succeeds("annotate");
    let with_300_000 = fs::read(folder.join(ANNOTATED)).unwrap().len();
    let fitting = 300_000 + 1024 * 1024 - with_300_000;

    folder.write(MODULE, module(fitting));
    let said = folder.succeeds("annotate");
    assert!(said.contains(" 1024.0 KiB"), "{said}");

    folder.write(MODULE, module(fitting + 1));
    let (code, said, errors) = folder.xtask("annotate");
    let warning = "warning: odd-one has 1024.1 KiB, and a module should have at most 1024\n";
    assert_eq!((code, errors.as_str()), (Some(0), warning), "{said}");
}

#[test]
fn what_is_missing_or_wrong_is_named() {
    let (metadata, readme) = (
        "policies/odd-one/metadata.yml",
        "policies/odd-one/README.md",
    );
    let not_built = format!("{MODULE} is not built yet: cargo xtask modules odd-one");
    let broken = format!("in {MODULE}: broken WebAssembly module");
    let line = format!("{metadata}:2:");
    let cases: [(&str, Option<&[u8]>, &str); 6] = [
        (MODULE, None, &not_built),
        (MODULE, Some(b"\0asm\x01\0"), &broken),
        (metadata, None, metadata),
        (metadata, Some(b"rules: []\nmutatin: true\n"), &line),
        (readme, None, readme),
        (readme, Some(b"\xff"), readme),
    ];
    for (file, content, words) in cases {
        let folder = workspace();
        match content {
            Some(content) => folder.write(file, content),
            None => fs::remove_file(folder.join(file)).unwrap(),
        }
        let errors = folder.fails("annotate", words);
        assert!(errors.starts_with("error: odd-one: "), "{errors}");
        assert!(!folder.join(ANNOTATED).exists(), "{file}");
    }
}

#[test]
fn one_bad_policy_does_not_hide_another() {
    let folder = workspace();
    folder.package("policies/bad-one", "1.2.3");
    folder.package("policies/worse-one", "1.2.3");
    let (code, said, errors) = folder.xtask("annotate");
    assert_eq!(code, Some(1));
    assert!(said.starts_with("odd-one "), "{said}");
    has(&errors, &["error: bad-one: ", "error: worse-one: "]);
}

#[test]
fn an_unknown_name_or_a_place_without_policies_is_an_error() {
    let folder = workspace();
    let unknown = "error: there is no policy `odd-on`; there are: odd-one\n";
    assert_eq!(folder.fails("annotate odd-on", unknown), unknown);

    folder.write("Cargo.toml", "[workspace]\nmembers = [\"crates/*\"]\n");
    folder.fails("annotate", "error: there is no policy in ");
    Folder::new().fails("annotate", "`cargo metadata` exited with an error");
}
