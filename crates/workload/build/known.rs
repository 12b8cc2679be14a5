//! Reads the files in `catalogue/settings`, and writes the statics that `src/catalogue/known.rs` declares.

use std::fs;
use std::path::Path;

use crate::dotted::dotted;
use crate::files;
use crate::schema::{Known, KnownSettings};

/// Returns a static for each file in `folder`.
pub(crate) fn statics(folder: &Path) -> Result<String, String> {
    let unreadable = |error| format!("{}: {error}", folder.display());
    let mut all = Vec::new();
    for entry in fs::read_dir(folder).map_err(unreadable)? {
        let path = entry.map_err(unreadable)?.path();
        let name = path.file_name().unwrap_or_default().to_string_lossy();
        if let Some(id) = name.strip_suffix(".toml") {
            let code = files::parse(&path).and_then(|file| list(id, &file));
            all.push(code.map_err(|problem| format!("catalogue/settings/{name}: {problem}"))?);
        }
    }
    // A folder has no order, but a build must be reproducible.
    all.sort();
    Ok(all.concat())
}

/// Returns the name of the static for a file.
pub(crate) fn name(id: &str) -> String {
    format!("KNOWN_{}", id.to_uppercase().replace('-', "_"))
}

fn list(id: &str, file: &KnownSettings) -> Result<String, String> {
    files::check_sources(&file.sources, file.known.iter().map(|it| &it.source))?;

    let mut entries = Vec::new();
    for known in &file.known {
        let values = values(known)?;
        for name in &known.of {
            let words = name.trim_start_matches(['$', '-']);
            let way = name.chars().take(1).filter(|it| "$-".contains(*it));
            entries.push((way.collect::<String>() + &dotted(words), values.clone()));
        }
    }
    entries.sort();
    entries.dedup();

    let code = |are_globs: bool| {
        let entries = entries.iter();
        let entries = entries.filter(|(name, _)| name.contains('*') == are_globs);
        let entries = entries.map(|(name, values)| format!("({name:?}, {values})"));
        entries.collect::<Vec<_>>().join(", ")
    };
    Ok(format!(
        "static {}: KnownSettings = KnownSettings {{ prefixes: &{:?}, names: &[{}], globs: &[{}] }};\n",
        name(id),
        file.prefixes,
        code(false),
        code(true)
    ))
}

fn values(known: &Known) -> Result<String, String> {
    let (forms, is_list) = match (&known.is[..], &known.each[..]) {
        (forms @ [_, ..], []) => (forms, false),
        ([], forms @ [_, ..]) => (forms, true),
        _ => return Err(format!("the entry for {:?} needs `is` or `each`", known.of)),
    };
    Ok(format!(
        "&Values {{ forms: &{forms:?}, is_list: {is_list} }}"
    ))
}
