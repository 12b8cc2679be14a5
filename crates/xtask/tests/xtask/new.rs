//! Runs `cargo xtask new` in a small workspace. The template itself is a member of the real workspace, so its own tests
//! run with the others.

#![expect(clippy::unwrap_used, reason = "this is how a test fails")]

use std::fs;

use corpus::root;

use crate::support::{Folder, has};

const LISTS: [&str; 2] = ["crates/builtin/Cargo.toml", "crates/builtin/src/lib.rs"];

/// Returns a folder with a workspace that has the real list of policies.
fn workspace() -> Folder {
    let folder = Folder::new();
    folder.write("test-data/ensembles/a.yaml", "");
    folder.write("Cargo.toml", "[workspace]\nresolver = \"3\"\n");
    for file in LISTS.into_iter().chain(["Cargo.lock"]) {
        folder.write(file, fs::read(root().join(file)).unwrap());
    }
    folder
}

#[test]
fn a_new_policy_has_its_name_everywhere_and_is_listed() {
    for (name, type_name) in [
        ("aa-first", "AaFirst"),
        ("named-members", "NamedMembers"),
        ("zz-last", "ZzLast"),
    ] {
        let folder = workspace();
        let said = folder.succeeds(&format!("new {name}"));
        let files: Vec<&str> = said
            .lines()
            .filter_map(|line| line.strip_prefix("wrote "))
            .collect();
        assert_eq!(files.len(), 13, "{said}");
        for file in &files {
            let written = folder.read(file);
            for left in ["new-policy", "NewPolicy", "New policy"] {
                assert!(!written.contains(left), "{file} has {left}");
            }
        }
        let rule = folder.read(&format!("policies/{name}/src/lib.rs"));
        has(&rule, &[&format!("pub struct {type_name} {{")]);

        let entry = format!("Entry::of::<{}::{type_name}>(),", name.replace('-', "_"));
        let dependency = format!(
            "{name} = {{ package = \"quorate-{name}\", version = \"{}\", path = \"../../policies/{name}\" }}",
            env!("CARGO_PKG_VERSION")
        );
        for (file, mark, line) in [
            (LISTS[0], "policies/", dependency),
            (LISTS[1], "Entry::of", entry),
        ] {
            let list = folder.read(file);
            let entries: Vec<&str> = list
                .lines()
                .map(str::trim)
                .filter(|line| line.contains(mark))
                .collect();
            assert!(
                entries.is_sorted() && entries.contains(&line.as_str()),
                "{list}"
            );
            let before = fs::read_to_string(root().join(file)).unwrap();
            assert_eq!(list.lines().count(), before.lines().count() + 1, "{list}");
        }
    }
}

#[test]
fn a_bad_name_is_refused_with_the_reason() {
    let folder = workspace();
    let long = "very-".repeat(9) + "long";
    for (name, reason) in [
        ("", "lower-case words joined by dashes"),
        ("Odd-Members", "lower-case words joined by dashes"),
        ("odd_members", "lower-case words joined by dashes"),
        ("odd--members", "lower-case words joined by dashes"),
        ("../odd-members", "lower-case words joined by dashes"),
        ("3-members", "lower-case words joined by dashes"),
        (&long, "too long: 49 characters, at most 40"),
        ("odd-members-policy", "leave out `-policy`"),
        ("odd-replicas", "Cargo.lock has a crate of that name"),
        ("ensembles", "test-data/ensembles exists"),
    ] {
        folder.fails(&format!("new {name}"), reason);
    }
}
