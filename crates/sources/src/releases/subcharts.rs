//! The local dependencies of a chart that cannot be rendered, each as a release of its own.

use std::fs;
use std::path::{Path, PathBuf};

use serde_json::json;

use crate::helm::charts::unpack;
use crate::helm::dependencies;
use crate::model::json::{first, merge, read};
use crate::model::paths::{absolute, name_of, normal};
use crate::model::unsaved;
use crate::releases::release::Release;
use crate::releases::repository::Chart;
use crate::releases::values::Values;

/// The files of a dependency that decide whether Helm renders it.
const FILES: [&str; 2] = [dependencies::FILE, "values.yaml"];

/// The dependencies of a chart that lie in the repository.
#[derive(Default)]
pub(super) struct Subcharts {
    /// Those that Helm would render, with their part of the parent's values.
    pub(super) enabled: Vec<Release>,
    /// The real paths of those that the parent's values turn off.
    pub(super) disabled: Vec<PathBuf>,
}

/// Returns the dependencies of a release's chart that lie in the repository.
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
    let defaults = unsaved::read(&file)
        .ok()
        .filter(|_| !release.options.replaces_defaults)
        .and_then(|text| Values::file(release.place.input, &shown(&file), text).ok());
    let all: Vec<&Values> = defaults.iter().chain(&release.values).collect();

    for dependency in dependencies::of(parent) {
        let (chart, [metadata, defaults]) = match (&dependency.folder, &dependency.packed) {
            (Some(folder), _) => {
                let chart = Chart::Folder(folder.clone(), shown(folder));
                (chart, FILES.map(|name| read(&folder.join(name))))
            }
            (None, Some(file)) => {
                let files = unpack(file);
                let content = FILES.map(|name| files.get(name).map(first).unwrap_or_default());
                (Chart::Vendored(absolute(file), shown(file)), content)
            }
            (None, None) => continue,
        };
        if metadata.is_null() || metadata["type"] == "library" {
            continue;
        }

        // The defaults of the dependency can have its condition, too.
        let mut merged = json!({ dependency.key(): defaults });
        for values in all.iter().filter(|values| values.value.is_object()) {
            merge(&mut merged, &values.value);
        }
        if !dependency.is_enabled(&merged) {
            subcharts
                .disabled
                .extend(dependency.folder.iter().flat_map(fs::canonicalize));
            continue;
        }

        let values = all
            .iter()
            .filter_map(|values| values.of_subchart(dependency.key()));
        let mut own = Release {
            chart,
            values: values.collect(),
            ..release.clone()
        };
        own.options.replaces_defaults = false;
        own.options.left_out.clear();
        // A packed chart has no file to edit, and a chart that is an input by itself has no declaration.
        if dependency.folder.is_none() && own.place.location.is_none() {
            let values = own.values.first().map(|values| values.place(""));
            own.place = values.unwrap_or(own.place);
        }
        subcharts.enabled.push(own);
    }
    subcharts
}
