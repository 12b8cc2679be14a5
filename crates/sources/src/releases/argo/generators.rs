//! The generators of an `ApplicationSet`. Each returns the parameters of its applications.
//!
//! Source: `applicationset/generators` of Argo CD.

use std::fs;
use std::path::Path;

use serde_json::{Value, json};
use workload::Node;
use workload::selector::{Answer, Labels, Selector};

use crate::model::json::{self, list, merge, plain, text, texts};
use crate::model::object::Object;
use crate::model::reason::{Cause, Reason};
use crate::releases::argo::template::{Parameters, flat};
use crate::releases::fields::Fields;
use crate::releases::repository::{Repository, paths_below};
use crate::releases::{glob, placeholder};

/// The most applications of a set.
const MAX_APPLICATIONS: usize = 1000;

/// The generators that ask a cluster or a service.
const ASKING: [&str; 5] = [
    "clusterDecisionResource",
    "clusters",
    "plugin",
    "pullRequest",
    "scmProvider",
];

const LIST: Fields = Fields::only(&["elements", "elementsYaml", "template"]);

const GIT: Fields = Fields {
    read: &[
        "directories",
        "files",
        "pathParamPrefix",
        "repoURL",
        "template",
        "values",
    ],
    without_effect: &["requeueAfterSeconds", "revision"],
};

const COMBINATION: Fields = Fields::only(&["generators", "mergeKeys", "template"]);

/// Runs the generators of one set.
pub(super) struct Generators<'a> {
    pub(super) object: &'a Object,
    pub(super) repository: &'a Repository<'a>,
    pub(super) is_go: bool,
}

/// Returns the kind of an item of `generators`, and its fields.
pub(super) fn kind(generator: &Value) -> (&str, &Value) {
    let mut fields = generator.as_object().into_iter().flatten();
    let own = fields.find(|(key, _)| *key != "selector");
    own.map_or(("", &Value::Null), |(kind, fields)| (kind.as_str(), fields))
}

impl Generators<'_> {
    /// Returns the parameters of each application that a generator makes. The second one of a matrix can use those of the `first`.
    pub(super) fn run(
        &self,
        generator: &Value,
        first: Option<&Parameters>,
    ) -> Result<Vec<Parameters>, Reason> {
        let (kind, fields) = kind(generator);
        let mut fields = fields.clone();
        // These can also name the generator's own parameters.
        let values = fields
            .as_object_mut()
            .and_then(|fields| fields.remove("values"));
        if let Some(first) = first.filter(|_| !matches!(kind, "matrix" | "merge")) {
            fields = first.fill(&fields)?;
        }

        let mut found = match kind {
            "list" => self.list(&fields)?,
            "git" => self.git(&fields)?,
            "matrix" => self.matrix(&fields, first)?,
            "merge" => self.merge(&fields, first)?,
            _ if ASKING.contains(&kind) => vec![Parameters {
                unknown_from: Some(kind.to_owned()),
                ..self.parameters(&json!({}))
            }],
            _ => {
                let text = format!("Quorate does not know its generator `{kind}`");
                return Cause::UnknownField.fail(text);
            }
        };

        for parameters in found.iter_mut().filter(|_| values.is_some()) {
            let all = first.map_or_else(|| parameters.clone(), |first| joined(parameters, first));
            let filled = all.fill(&json!({ "values": values }))?;
            merge(&mut parameters.values, &self.parameters(&filled).values);
        }
        if !generator["selector"].is_null() {
            select(&mut found, &generator["selector"])?;
        }
        within_limit(found)
    }

    fn parameters(&self, values: &Value) -> Parameters {
        Parameters::new(values, self.is_go)
    }

    fn list(&self, fields: &Value) -> Result<Vec<Parameters>, Reason> {
        LIST.check(fields, "list")?;
        let mut elements = list(fields, "/elements").to_vec();
        if let Some(yaml) = text(fields, "/elementsYaml") {
            let Some(Value::Array(more)) = json::parse(yaml) else {
                return Cause::Generator.fail("its elementsYaml gives no list");
            };
            elements.extend(more);
        }
        Ok(elements.iter().map(|it| self.parameters(it)).collect())
    }

    fn git(&self, fields: &Value) -> Result<Vec<Parameters>, Reason> {
        GIT.check(fields, "git")?;
        let address = text(fields, "/repoURL").unwrap_or_default();
        let is_own = self.repository.is_own(self.object, address);
        let Some(root) = self.repository.path(self.object, "").filter(|_| is_own) else {
            let text = format!("its generator `git` reads another repository, {address}");
            return Cause::OtherRepository.fail(text);
        };

        let directories = list(fields, "/directories");
        if !directories.is_empty() {
            let paths = matching(&root, directories, glob::matches_path)?.into_iter();
            let folders = paths.filter(|path| root.join(path).is_dir());
            return Ok(folders.map(|it| self.of_path(fields, &it, None)).collect());
        }

        // By default a `*` matches a `/`, too. Argo CD can be set to read `**/` as any number of folders.
        let matches = |pattern: &str, path: &str| {
            glob::matches(pattern, path) || glob::matches_path(pattern, path)
        };
        let mut found = Vec::new();
        for path in matching(&root, list(fields, "/files"), matches)? {
            let file = self.repository.beside(self.object, &root, &path);
            let Some(content) = file.and_then(|file| fs::read_to_string(file).ok()) else {
                continue;
            };
            let items =
                match json::parse(&content).ok_or_else(|| format!("its file {path} is no YAML"))? {
                    Value::Array(items) => items,
                    Value::Null => vec![json!({})],
                    item => vec![item],
                };

            let (folder, name) = path.rsplit_once('/').unwrap_or((".", &path));
            let of_path = self.of_path(fields, folder, Some(name));
            for item in items {
                found.push(joined(&self.parameters(&item), &of_path));
            }
        }
        Ok(found)
    }

    /// Returns the parameters for a folder, or for a file in it.
    fn of_path(&self, fields: &Value, folder: &str, file: Option<&str>) -> Parameters {
        let name = folder.rsplit('/').next().unwrap_or_default();
        let mut names = json!({ "basename": name, "basenameNormalized": normalized(name) });
        if let Some(file) = file {
            names["filename"] = file.into();
            names["filenameNormalized"] = normalized(file).into();
        }

        let segments: Vec<&str> = folder.split('/').collect();
        let values = if self.is_go {
            merge(&mut names, &json!({ "path": folder, "segments": segments }));
            json!({ "path": names })
        } else {
            let mut values = flat(&json!({ "path": names }));
            values.insert("path".to_owned(), folder.into());
            for (index, name) in segments.into_iter().enumerate() {
                values.insert(format!("path[{index}]"), name.into());
            }
            values.into()
        };
        match text(fields, "/pathParamPrefix") {
            Some(prefix) => self.parameters(&json!({ prefix: values })),
            None => self.parameters(&values),
        }
    }

    fn matrix(
        &self,
        fields: &Value,
        before: Option<&Parameters>,
    ) -> Result<Vec<Parameters>, Reason> {
        COMBINATION.check(fields, "matrix")?;
        let [first, second] = list(fields, "/generators") else {
            return Err("Argo CD refuses a matrix that has not exactly two generators".into());
        };

        let mut found = Vec::new();
        for first in self.run(first, before)? {
            let known = before.map_or_else(|| first.clone(), |before| joined(&first, before));
            let seconds = self.run(second, Some(&known))?;
            found.extend(seconds.iter().map(|second| joined(second, &first)));
            found = within_limit(found)?;
        }
        Ok(found)
    }

    fn merge(
        &self,
        fields: &Value,
        before: Option<&Parameters>,
    ) -> Result<Vec<Parameters>, Reason> {
        COMBINATION.check(fields, "merge")?;
        let [base, others @ ..] = list(fields, "/generators") else {
            return Ok(Vec::new());
        };
        let key = |parameters: &Parameters| -> Vec<Value> {
            texts(fields, "/mergeKeys")
                .map(|key| parameters.values[key].clone())
                .collect()
        };

        let mut found = self.run(base, before)?;
        let unknown = found.iter().find(|own| own.unknown_from.is_some()).cloned();
        for other in others {
            for more in self.run(other, before)? {
                let mut is_used = false;
                let is_same =
                    |own: &&mut Parameters| more.unknown_from.is_none() && key(own) == key(&more);
                for own in found.iter_mut().filter(is_same) {
                    *own = joined(own, &more);
                    is_used = true;
                }

                // A cluster or a service may give the keys that match.
                if let (false, Some(unknown)) = (is_used, &unknown) {
                    found.push(joined(unknown, &more));
                } else if more.unknown_from.is_some() {
                    let both: Vec<_> = found.iter().map(|own| joined(own, &more)).collect();
                    found.extend(both);
                }
                found = within_limit(found)?;
            }
        }
        Ok(found)
    }
}

fn within_limit(found: Vec<Parameters>) -> Result<Vec<Parameters>, Reason> {
    if found.len() > MAX_APPLICATIONS {
        return Err(format!("it makes more than {MAX_APPLICATIONS} applications").into());
    }
    Ok(found)
}

/// Returns the parameters of both. Those of `winner` replace the others.
fn joined(other: &Parameters, winner: &Parameters) -> Parameters {
    let mut both = other.clone();
    merge(&mut both.values, &winner.values);
    both.unknown_from = both.unknown_from.or_else(|| winner.unknown_from.clone());
    both
}

/// Keeps the parameters that a selector matches, and those that are not known.
fn select(found: &mut Vec<Parameters>, selector: &Value) -> Result<(), Reason> {
    let selector = Selector::read(&Node::root(selector))
        .map_err(|it| format!("its selector cannot be read: {} {}", it.path, it.problem))?;
    found.retain(|parameters| {
        let mut labels = Labels::default();
        for (key, value) in flat(&parameters.values) {
            labels.set(&key, plain(&value));
        }
        parameters.unknown_from.is_some() || selector.matches(&labels) != Answer::No
    });
    Ok(())
}

/// Returns the paths of a repository that one item matches and none excludes, relative to its root.
fn matching(
    root: &Path,
    items: &[Value],
    matches: fn(&str, &str) -> bool,
) -> Result<Vec<String>, Reason> {
    let patterns = |is_excluded: bool| {
        let items = items
            .iter()
            .filter(move |item| (item["exclude"] == true) == is_excluded);
        items.filter_map(|item| Some(text(item, "/path")?.trim_start_matches("./")))
    };

    let mut found = Vec::new();
    for pattern in patterns(false) {
        if placeholder::is_in(pattern) {
            let text = format!("the path {pattern} of its generator `git` is not known");
            return Cause::Generator.fail(text);
        }
        // Only the folders below the fixed part of the pattern need to be read.
        let names = pattern
            .split_inclusive('/')
            .take_while(|name| name.ends_with('/') && !glob::is_pattern(name));
        let fixed: String = names.collect();
        if fixed.starts_with('/') || fixed.split('/').any(|name| name == "..") {
            continue;
        }

        let start = root.join(&fixed);
        let paths = paths_below(&start, usize::MAX).map(|path| format!("{fixed}{path}"));
        found.extend(paths.filter(|path| matches(pattern, path)));
    }

    found.retain(|path| !patterns(true).any(|pattern| matches(pattern, path)));
    found.sort();
    found.dedup();
    Ok(found)
}

/// Returns a name with only the characters that the name of an object can have.
fn normalized(name: &str) -> String {
    let name = name.to_lowercase().replace(
        |letter: char| !letter.is_ascii_alphanumeric() && letter != '.',
        "-",
    );
    name.trim_matches(['-', '.']).to_owned()
}
