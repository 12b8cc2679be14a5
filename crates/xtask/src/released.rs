//! Writes the codes of the last release into the kit, so that the policies know which errors are new.

use std::collections::BTreeMap;
use std::fmt::Write as _;
use std::path::Path;

use anyhow::{Result, bail};
use fs_err as fs;

use crate::derived::{COMMAND, Derived, whole};

/// The folder with the files of former releases. Its README describes them.
const FOLDER: &str = "test-data/released";

/// Returns the file of the kit with the codes.
pub(crate) fn derived(root: &Path) -> Result<Derived> {
    let read = |name: &str| fs::read_to_string(root.join(name));
    let newest = read(&format!("{FOLDER}/newest"))?;
    let name = format!("{FOLDER}/{}/codes.txt", newest.trim());
    let wanted = source(newest.trim(), &name, &read(&name)?)?;
    Ok(whole(root, "crates/policy/src/released.rs", wanted))
}

/// Returns the source with the codes of a list that has a line `POLICY/CODE` for each.
fn source(release: &str, name: &str, list: &str) -> Result<String> {
    let mut policies: BTreeMap<&str, Vec<&str>> = BTreeMap::new();
    for (index, line) in list.lines().enumerate() {
        let is_name = |name: &str| {
            name.bytes()
                .all(|byte| byte.is_ascii_lowercase() || byte == b'-')
        };
        match line.split_once('/') {
            Some((policy, code)) if is_name(policy) && is_name(code) => {
                policies.entry(policy).or_default().push(code);
            }
            _ => bail!(
                "{name}:{}: a line must be POLICY/CODE, not {line:?}",
                index + 1
            ),
        }
    }
    // The checker is no policy of a cluster.
    policies.remove("quorate");
    if policies.is_empty() {
        bail!("{name} has no code of a policy");
    }
    let mut source = format!(
        "//! The codes of the last release. Written by `{COMMAND}`.\n\n\
         /// The name of the last release.\npub(crate) const NAME: &str = {release:?};\n\n\
         /// Returns the codes of a policy. They are empty if the last release did not have it.\n\
         pub(crate) const fn codes(policy: &str) -> &'static [&'static str] {{\n    match policy.as_bytes() {{\n"
    );
    for (policy, codes) in policies {
        // Writing to a String cannot fail. A list of texts looks alike in Rust and for `Debug`.
        let _ = writeln!(source, "        b\"{policy}\" => &{codes:?},");
    }
    source.push_str("        _ => &[],\n    }\n}\n");
    Ok(source)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn each_policy_has_its_codes_and_the_checker_has_none() {
        let source = source("r", "codes.txt", "a-b/c\na-b/d-e\nf/c\nquorate/g\n").expect("a list");
        let arms =
            "        b\"a-b\" => &[\"c\", \"d-e\"],\n        b\"f\" => &[\"c\"],\n        _ =>";
        assert!(
            source.contains(arms) && !source.contains("\"g\""),
            "{source}"
        );
    }

    #[test]
    fn a_list_that_cannot_be_right_is_refused_with_the_line() {
        let refused = |list: &str| source("r", "codes.txt", list).expect_err(list).to_string();
        assert_eq!(
            refused("a/b\nc\n"),
            "codes.txt:2: a line must be POLICY/CODE, not \"c\""
        );
        assert!(refused("a/\"b\n").starts_with("codes.txt:1: "));
        assert_eq!(refused("quorate/a\n"), "codes.txt has no code of a policy");
    }
}
