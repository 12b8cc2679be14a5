//! The local dependencies of a chart that cannot be rendered, each as a release of its own.

use std::fs;
use std::path::{Path, PathBuf};

use serde_json::json;

use crate::helm::dependencies;
use crate::model::json::{merge, read};
use crate::model::paths::{name_of, normal};
use crate::releases::release::{Chart, Release};
use crate::releases::values::Values;

/// The dependencies of a chart that lie in folders.
#[derive(Default)]
pub(super) struct Subcharts {
    /// Those that Helm would render, with their part of the parent's values.
    pub(super) enabled: Vec<Release>,
    /// The real paths of those that the parent's values turn off.
    pub(super) disabled: Vec<PathBuf>,
}

/// Returns the dependencies of a release's chart that lie in folders.
pub(super) fn of(release: &Release) -> Subcharts {
    let mut subcharts = Subcharts::default();
    let Chart::Folder(parent, shown) = &release.chart else {
        return subcharts;
    };
    let shown = |path: &Path| {
        let inside = path.strip_prefix(parent).unwrap_or(path);
        name_of(&normal(&Path::new(shown).join(inside)))
    };

    let file = parent.join("values.yaml");
    let defaults = fs::read(&file)
        .ok()
        .filter(|_| !release.options.replaces_defaults)
        .and_then(|text| Values::file(release.place.input, &shown(&file), text).ok());
    let all: Vec<&Values> = defaults.iter().chain(&release.values).collect();

    for dependency in dependencies::of(parent) {
        let Some(folder) = &dependency.folder else {
            continue;
        };
        let chart = read(&folder.join(dependencies::FILE));
        if chart.is_null() || chart["type"] == "library" {
            continue;
        }

        // The defaults of the dependency can have its condition, too.
        let mut merged = json!({ dependency.key(): read(&folder.join("values.yaml")) });
        for values in all.iter().filter(|values| values.value.is_object()) {
            merge(&mut merged, &values.value);
        }
        if !dependency.is_enabled(&merged) {
            subcharts.disabled.extend(fs::canonicalize(folder));
            continue;
        }

        let values = all
            .iter()
            .filter_map(|values| values.of_subchart(dependency.key()));
        let mut own = Release {
            chart: Chart::Folder(folder.clone(), shown(folder)),
            values: values.collect(),
            ..release.clone()
        };
        own.options.replaces_defaults = false;
        subcharts.enabled.push(own);
    }
    subcharts
}
