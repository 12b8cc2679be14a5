//! `new`: writes a small policy that works, as the start of another one.

use std::path::Path;

use anyhow::{Context, Result, bail};
use fs_err as fs;

use crate::workspace;

/// The names of the policy in the template.
const NAME: &str = "new-policy";
const TYPE: &str = "NewPolicy";
const TITLE: &str = "New policy";

/// The longest name of a policy. Longer ones make image names and columns that nobody can read.
const LONGEST_NAME: usize = 40;

/// Returns the place and the text of a file of the template.
macro_rules! template {
    ($path:literal) => {
        ($path, include_str!(concat!("../template/", $path)))
    };
}

const FILES: [(&str, &str); 11] = [
    template!("policies/new-policy/Cargo.toml"),
    template!("policies/new-policy/FINDINGS.md"),
    template!("policies/new-policy/README.md"),
    template!("policies/new-policy/metadata.yml"),
    template!("policies/new-policy/src/lib.rs"),
    template!("policies/new-policy/src/findings/mod.rs"),
    template!("policies/new-policy/src/findings/short_history.rs"),
    template!("policies/new-policy/src/findings/short_history.md"),
    template!("test-data/new-policy/accepts-the-default.yaml"),
    template!("test-data/new-policy/accepts-the-fewest-revisions.yaml"),
    template!("test-data/new-policy/denies-too-few-revisions.yaml"),
];

/// Writes a new policy with an example rule and two cases, and adds it to the list of policies
#[derive(clap::Args)]
pub(crate) struct Args {
    /// The name of the policy: lower-case words joined by dashes, such as `odd-replicas`
    name: String,
}

pub(crate) fn run(args: &Args) -> Result<()> {
    let name = args.name.as_str();
    let root = workspace::find()?.root;
    check_name(name, &root)?;

    let type_name: String = name.split('-').map(capitalised).collect();
    let title = capitalised(&name.replace('-', " "));
    for (path, template) in FILES {
        let text = template
            .replace(NAME, name)
            .replace(TYPE, &type_name)
            .replace(TITLE, &title);
        write(&root, &path.replace(NAME, name), &text)?;
    }
    let dependency = format!(
        "{name} = {{ package = \"quorate-{name}\", version = \"{}\", path = \"../../policies/{name}\" }}",
        env!("CARGO_PKG_VERSION")
    );
    let mark = "path = \"../../policies/";
    add_line(&root, "crates/builtin/Cargo.toml", mark, &dependency)?;
    let entry = format!(
        "    Entry::of::<{}::{type_name}>(),",
        name.replace('-', "_")
    );
    add_line(&root, "crates/builtin/src/lib.rs", "Entry::of::<", &entry)?;
    println!(
        "\nNext: \"Add a policy\" in CONTRIBUTING.md. To run the cases: cargo test --profile quick -p quorate-{name}"
    );
    Ok(())
}

fn write(root: &Path, path: &str, text: &str) -> Result<()> {
    crate::files::write(&root.join(path), text)?;
    println!("wrote {path}");
    Ok(())
}

/// Adds a line to the sorted lines of a file that have `mark`.
fn add_line(root: &Path, path: &str, mark: &str, line: &str) -> Result<()> {
    let text = fs::read_to_string(root.join(path))?;
    let mut lines: Vec<&str> = text.lines().collect();
    let before = lines
        .iter()
        .rposition(|other| other.contains(mark) && *other < line);
    let after = lines.iter().position(|other| other.contains(mark));
    let at = before
        .map(|before| before + 1)
        .or(after)
        .with_context(|| format!("{path} has no line with `{mark}`"))?;
    lines.insert(at, line);
    write(root, path, &(lines.join("\n") + "\n"))
}

/// Refuses a name that Cargo or Kubernetes does not accept, or that is in use.
fn check_name(name: &str, root: &Path) -> Result<()> {
    let is_letter = |letter: char| letter.is_ascii_lowercase() || letter.is_ascii_digit();
    let is_word = |word: &str| !word.is_empty() && word.chars().all(is_letter);
    if !name.split('-').all(is_word) || !name.starts_with(|first: char| first.is_ascii_lowercase())
    {
        bail!(
            "`{name}`: a policy's name must be lower-case words joined by dashes, such as `odd-replicas`"
        );
    }
    if name.len() > LONGEST_NAME {
        bail!(
            "`{name}` is too long: {} characters, at most {LONGEST_NAME}",
            name.len()
        );
    }
    if name.ends_with("-policy") {
        bail!("`{name}`: leave out `-policy`, because everything in policies/ is one");
    }
    // `cargo test -p NAME` cannot tell two crates of one name apart.
    let lock = fs::read_to_string(root.join("Cargo.lock"))?;
    let entry = format!("name = \"quorate-{name}\"");
    if lock.lines().any(|line| line == entry) {
        bail!("`{name}` is in use: Cargo.lock has a crate of that name");
    }
    for folder in ["policies", "test-data"] {
        if root.join(folder).join(name).exists() {
            bail!("`{name}` is in use: {folder}/{name} exists");
        }
    }
    Ok(())
}

pub(crate) fn capitalised(word: &str) -> String {
    let mut letters = word.chars();
    let first = letters.next().into_iter().flat_map(char::to_uppercase);
    first.chain(letters).collect()
}
