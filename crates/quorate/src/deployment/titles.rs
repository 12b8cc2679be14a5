//! The names of environments in reports. They come from the words of paths, and have only those that the owner would use.

use std::path::Path;

use sources::{ENDINGS, absolute};

/// The most words in a part of a path that can have a name.
const MAX_WORDS: usize = 12;

/// Folders and files with what all environments start from. Their names are no environments.
pub(crate) const BASES: [&str; 3] = ["base", "common", "shared"];
/// Folders that have a folder for each environment.
pub(crate) const GROUPS: [&str; 4] = ["clusters", "environments", "envs", "overlays"];

/// Words that mean an environment wherever they stand.
const STAGES: &str =
    "dev development local preprod prod production qa sandbox stage staging test testing uat";
/// Names that say how a repository is laid out.
const LAYOUT: &str = "app-of-apps applications apps argocd bootstrap charts components deploy external fleet flux helm \
                      infra infrastructure k8s kubernetes kustomize manifests platform vendor";

/// A name in the path of an input.
#[derive(Debug, Clone)]
pub(crate) struct Word {
    pub(crate) text: String,
    /// Whether reports show it. The configuration can also use the others.
    pub(crate) is_shown: bool,
}

/// Returns the `names` of an input in the order of its path, together with folders such as `prod` in `clusters/prod`.
///
/// `own` are the names that tell the input from its variants. The others only occur in its path, and may do so by chance.
/// A name in the middle of a longer one is left out: `eu` in `db-eu-copy.yaml` rarely means an environment.
pub(crate) fn of(input: &str, is_folder: bool, names: &[&String], own: &[String]) -> Vec<Word> {
    let path = sources::relative(&absolute(Path::new(".")), &absolute(Path::new(input)));
    let parts: Vec<&str> = path.iter().filter_map(|part| part.to_str()).collect();

    let mut title = Vec::new();
    for (index, part) in parts.iter().enumerate() {
        let is_file = !is_folder && index + 1 == parts.len();
        if index > 0 && GROUPS.contains(&parts[index - 1]) && !is_file && !BASES.contains(part) {
            title.push(Word {
                text: (*part).to_owned(),
                is_shown: true,
            });
            continue;
        }

        let whole = words(part).join("-");
        let is_at_an_end = |name: &str| {
            name == *part
                || format!("{whole}-").starts_with(&format!("{name}-"))
                || whole.ends_with(&format!("-{name}"))
        };
        for name in names
            .iter()
            .filter(|name| !name.is_empty() && is_at_an_end(name))
        {
            let is_meant = own.contains(name) || is_in(STAGES, name) || **name == whole && !is_file;
            title.push(Word {
                text: (*name).clone(),
                is_shown: is_meant && !is_in(LAYOUT, name),
            });
        }
    }

    // Variants need a name, even a poor one.
    if !title.iter().any(|word| word.is_shown) {
        for word in &mut title {
            word.is_shown = own.contains(&word.text);
        }
    }
    title
}

/// Returns a name with each of these words once. `None` if there are none.
pub(crate) fn joined<'a>(words: impl Iterator<Item = &'a Word>) -> Option<String> {
    let mut texts: Vec<&str> = Vec::new();
    for word in words {
        if !texts.contains(&word.text.as_str()) {
            texts.push(&word.text);
        }
    }
    (!texts.is_empty()).then(|| texts.join("/"))
}

fn is_in(list: &str, name: &str) -> bool {
    list.split(' ').any(|word| word == name)
}

/// Returns the words in a part of a path, without the ending of a file.
pub(crate) fn words(part: &str) -> Vec<String> {
    let part = ENDINGS
        .iter()
        .find_map(|ending| part.strip_suffix(ending)?.strip_suffix('.'))
        .unwrap_or(part);
    let words = part
        .split(|character: char| !character.is_alphanumeric())
        .filter(|word| !word.is_empty());
    // A name has few words. More would take long to compare.
    words.take(MAX_WORDS).map(str::to_lowercase).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Returns the name in reports of a file with its own names, and those that other files have.
    fn shown(path: &str, own: &[&str], others: &[&str]) -> String {
        let own: Vec<String> = own.iter().map(|name| (*name).to_owned()).collect();
        let others: Vec<String> = others.iter().map(|name| (*name).to_owned()).collect();
        let names: Vec<&String> = own.iter().chain(&others).collect();

        let title = of(path, false, &names, &own);
        joined(title.iter().filter(|word| word.is_shown)).unwrap_or_default()
    }

    #[test]
    fn a_title_follows_the_path() {
        assert_eq!(
            shown("aws/small/zk.yaml", &["small", "aws"], &[]),
            "aws/small"
        );
        assert_eq!(shown("clusters/north-1/apps.yaml", &[], &[]), "north-1");
        assert_eq!(shown("db/zk-prod.yaml", &[], &["prod"]), "prod");
        assert_eq!(shown("north/db.yaml", &[], &["north"]), "north");
        assert_eq!(shown("db/old-maps-db.yaml", &["maps"], &[]), "");
    }

    #[test]
    fn words_of_the_layout_and_of_chance_are_not_shown() {
        assert_eq!(
            shown("infrastructure/db/set.yaml", &[], &["infrastructure"]),
            ""
        );
        assert_eq!(
            shown("argocd/prod/apps.yaml", &["argocd", "prod"], &["apps"]),
            "prod"
        );
        assert_eq!(shown("shop/postgres-set.yaml", &[], &["postgres"]), "");
        assert_eq!(shown("vendor/zk.yaml", &["vendor"], &[]), "vendor");
    }
}
