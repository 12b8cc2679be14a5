//! The dependencies of a chart: where each is, and a copy of the chart that has them all.

use std::fs;
use std::path::{Path, PathBuf};

use serde_json::Value;
use walkdir::WalkDir;

use crate::helm::charts::{ChartName, Charts};
use crate::model::json::{list, read, text, texts};
use crate::model::paths::{entries, real};
use crate::model::unsaved;

/// The name of the file that makes a folder a chart.
pub(crate) const FILE: &str = "Chart.yaml";

/// The files that list dependencies, each with the file that locks their versions.
const LISTS: [(&str, &str); 2] = [
    (FILE, "Chart.lock"),
    ("requirements.yaml", "requirements.lock"),
];

/// The most charts inside each other.
const DEPTH: usize = 8;

/// A chart that another one uses.
pub(crate) struct Dependency {
    /// The chart, in the version that `helm dependency build` takes.
    chart: ChartName,
    /// Its item in the list of dependencies. `Null` if it only lies in the folder `charts`.
    declared: Value,
    /// Its folder, if it is not packed.
    pub(crate) folder: Option<PathBuf>,
    /// Its file, if it lies packed in the folder `charts`.
    pub(crate) packed: Option<PathBuf>,
    /// Whether it lies in the folder `charts`.
    is_vendored: bool,
}

impl Dependency {
    /// Returns the name of its values in those of the parent.
    pub(crate) fn key(&self) -> &str {
        text(&self.declared, "/alias").unwrap_or(&self.chart.name)
    }

    /// Returns whether Helm renders it if the parent has these values.
    ///
    /// Source: <https://helm.sh/docs/topics/charts/#tags-and-condition-fields-in-dependencies>.
    pub(crate) fn is_enabled(&self, values: &Value) -> bool {
        let switch = |path: &str| {
            let mut steps = path.trim().split('.');
            steps.try_fold(values, Value::get)?.as_bool()
        };
        let conditions = text(&self.declared, "/condition").unwrap_or_default();
        let by_condition = conditions.split(',').find_map(switch);

        let tags = texts(&self.declared, "/tags");
        let by_tags = tags.filter_map(|tag| values["tags"][tag].as_bool()).max();
        by_condition.or(by_tags).unwrap_or(true)
    }
}

/// Returns the dependencies of the chart in a folder.
pub(crate) fn of(folder: &Path) -> Vec<Dependency> {
    let paths = entries(&folder.join("charts")).into_iter();
    let vendored: Vec<Dependency> = paths.filter_map(vendored).collect();

    let mut all = Vec::new();
    for (file, lock) in LISTS {
        let (chart, lock) = (read(&folder.join(file)), read(&folder.join(lock)));
        for declared in list(&chart, "/dependencies") {
            let chart = locked(declared, &lock);
            let inside = vendored.iter().find(|own| own.chart.name == chart.name);
            let beside = chart.repository.strip_prefix("file://");
            all.push(Dependency {
                folder: match inside {
                    Some(inside) => inside.folder.clone(),
                    None => beside.map(|path| folder.join(path)),
                },
                packed: inside.and_then(|inside| inside.packed.clone()),
                is_vendored: inside.is_some(),
                declared: declared.clone(),
                chart,
            });
        }
    }

    for own in vendored {
        if all.iter().all(|other| other.chart.name != own.chart.name) {
            all.push(own);
        }
    }
    all
}

/// Returns the chart at a path in the folder `charts`. Helm knows it by the name in its `Chart.yaml`.
fn vendored(path: PathBuf) -> Option<Dependency> {
    let file = path.file_name()?.to_str()?;
    let name = match file.strip_suffix(".tgz") {
        // To unpack it would be slow, and `helm package` names the file after the chart.
        Some(stem) => {
            let is_version = |rest: &str| {
                let major = rest.trim_start_matches('v').split('.').next();
                major.is_some_and(|major| major.parse::<u64>().is_ok())
            };
            let mut dashes = stem.match_indices('-').map(|(at, _)| at);
            let end = dashes.find(|at| is_version(&stem[at + 1..]));
            stem[..end.unwrap_or(stem.len())].to_owned()
        }
        None => text(&read(&path.join(FILE)), "/name")?.to_owned(),
    };

    Some(Dependency {
        chart: ChartName::new("", &name, ""),
        declared: Value::Null,
        packed: path.is_file().then(|| path.clone()),
        folder: path.is_dir().then_some(path),
        is_vendored: true,
    })
}

/// Returns the chart that an item of `dependencies` names, with the version in the lock file if that is in its range.
fn locked(declared: &Value, lock: &Value) -> ChartName {
    let field = |key: &str| text(declared, key).unwrap_or_default();
    let same = list(lock, "/dependencies")
        .iter()
        .filter(|locked| locked["name"] == declared["name"]);
    let version = same
        .filter_map(|locked| text(locked, "/version"))
        .find(|version| crate::helm::version::satisfies(version, field("/version")));

    let version = version.unwrap_or(field("/version"));
    ChartName::new(field("/repository"), field("/name"), version)
}

/// Returns the dependencies of the chart that do not lie in its folder `charts`.
fn missing(folder: &Path) -> Vec<Dependency> {
    let mut all = of(folder);
    all.retain(|dependency| !dependency.is_vendored);
    all
}

/// Returns the file of a template, given by the path that Helm writes above its objects. Helm names dependencies there by their aliases.
pub(crate) fn template_file(folder: &Path, path: &str) -> PathBuf {
    let in_dependency = || {
        let (key, rest) = path.strip_prefix("charts/")?.split_once('/')?;
        let dependency = of(folder).into_iter().find(|own| own.key() == key)?;
        Some(template_file(&dependency.folder?, rest))
    };
    in_dependency().unwrap_or_else(|| folder.join(path))
}

/// Returns the dependencies of a chart that must be downloaded.
pub(crate) fn wanted(folder: &Path, charts: &Charts) -> Vec<ChartName> {
    let mut wanted = Vec::new();
    let mut folders = vec![(folder.to_owned(), 0)];
    while let Some((folder, depth)) = folders.pop() {
        for Dependency { chart, folder, .. } in missing(&folder) {
            match folder {
                Some(folder) if depth < DEPTH => folders.push((folder, depth + 1)),
                Some(_) => {}
                None if charts.has(&chart) => {}
                None => wanted.push(chart),
            }
        }
    }
    wanted
}

/// Returns the folder with the chart and all its dependencies. `copy` is an empty folder for it, if it needs a copy.
///
/// # Errors
/// A dependency that is nowhere.
pub(crate) fn complete(folder: &Path, copy: &Path, charts: &Charts) -> Result<PathBuf, ChartName> {
    let source = real(folder);
    if missing(&source).is_empty() && !unsaved::is_in(&source) {
        return Ok(source);
    }
    gather(&source, copy, charts, 0)?;
    Ok(copy.to_owned())
}

/// Copies the files of a chart. Helm follows links, and reports a file that is missing.
pub(crate) fn copy_files(folder: &Path, copy: &Path) {
    let entries = WalkDir::new(folder).follow_links(true);
    for entry in entries.into_iter().flatten() {
        let target = copy.join(entry.path().strip_prefix(folder).unwrap_or(entry.path()));
        let _: Result<(), _> = match entry.file_type() {
            kind if kind.is_dir() => fs::create_dir_all(&target),
            kind if kind.is_file() => unsaved::copy(entry.path(), &target),
            _ => Ok(()),
        };
    }
}

/// Copies the chart in a folder to `copy`, with its dependencies: those in other folders (`file://`), and packed ones.
///
/// # Errors
/// A dependency that is nowhere, or is no chart.
fn gather(folder: &Path, copy: &Path, charts: &Charts, depth: usize) -> Result<(), ChartName> {
    copy_files(folder, copy);

    let vendored = copy.join("charts");
    for Dependency { chart, folder, .. } in missing(folder) {
        if let Some(folder) = folder {
            // The name becomes a path in the copy.
            let is_name = Path::new(&chart.name).file_name() == Some(chart.name.as_ref());
            if depth >= DEPTH || !is_name || !folder.join(FILE).is_file() {
                return Err(chart);
            }
            gather(&folder, &vendored.join(&chart.name), charts, depth + 1)?;
            continue;
        }

        let packed = charts.find(&chart).ok_or_else(|| chart.clone())?;
        let file = vendored.join(packed.file.file_name().unwrap_or_default());
        let _: Result<_, _> =
            fs::create_dir_all(&vendored).and_then(|()| fs::copy(&packed.file, file));
        if !packed.is_wanted {
            accept(copy, &chart.name, &packed.version);
        }
    }
    Ok(())
}

/// Changes the copy of a chart so that it takes this version of a dependency. Otherwise Helm ignores the dependency's condition.
fn accept(copy: &Path, name: &str, version: &str) {
    for file in LISTS.map(|(file, _)| copy.join(file)) {
        let mut chart = read(&file);
        let dependencies = chart.get_mut("dependencies").and_then(Value::as_array_mut);
        for dependency in dependencies.into_iter().flatten() {
            if dependency["name"] == name {
                dependency["version"] = version.into();
            }
        }
        if !chart.is_null() {
            let _: Result<(), _> = fs::write(file, chart.to_string());
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::tests::Directory;

    #[test]
    fn dependencies_in_other_folders_are_copied_into_the_chart() {
        let folder = Directory::new(&[("app/charts/etcd-1.0.0.tgz", "")]);
        let depend = |chart: &str, list: &str| {
            folder.write(
                &format!("{chart}/{FILE}"),
                &format!("dependencies: [{list}]"),
            );
        };
        depend(
            "app",
            "{ name: tools, repository: 'file://../tools' }, { name: etcd }",
        );
        depend("tools", "{ name: common, repository: 'file://../common' }");
        depend("common", "");
        let [app, copy, packed] = ["app", "copy", "packed"].map(|name| folder.root.join(name));
        let charts = Charts(packed);
        let gather = || gather(&app, &copy, &charts, 0).map_err(|missing| missing.name);
        let common = copy.join("charts/tools/charts/common");
        assert_eq!(gather(), Ok(()));
        assert!(common.join(FILE).is_file());
        assert!(copy.join("charts/etcd-1.0.0.tgz").is_file());
        depend(
            "common",
            "{ name: remote, repository: 'https://a.example' }",
        );
        assert_eq!(gather(), Err("remote".to_owned()));
        folder.write("packed/remote-1.0.0.tgz", "");
        assert_eq!(gather(), Ok(()));
        assert!(common.join("charts/remote-1.0.0.tgz").is_file());
        depend("common", "{ name: app, repository: 'file://../app' }");
        assert!(gather().is_err(), "a circle ends");
    }
}
