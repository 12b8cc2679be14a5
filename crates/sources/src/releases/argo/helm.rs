//! The release of a source with a chart.
//!
//! Source: `helmTemplate` in `reposerver/repository/repository.go` of Argo CD.

use std::fs;
use std::path::PathBuf;

use cluster::DEFAULT_NAMESPACE;
use serde_json::Value;

use crate::helm::template::HelmOptions;
use crate::model::json::{list, plain, text, texts};
use crate::model::reason::{Cause, Reason};
use crate::releases::argo::source::Source;
use crate::releases::fields::Fields;
use crate::releases::release::Release;
use crate::releases::repository::{Chart, missing, paths_below};
use crate::releases::values::{Values, escape_commas};
use crate::releases::{glob, placeholder};

const FIELDS: Fields = Fields {
    read: &[
        "apiVersions",
        "fileParameters",
        "ignoreMissingValueFiles",
        "kubeVersion",
        "namespace",
        "parameters",
        "releaseName",
        "skipSchemaValidation",
        "valueFiles",
        "values",
        "valuesObject",
    ],
    without_effect: &["passCredentials", "skipCrds", "skipTests", "version"],
};

/// Returns the release of a source.
pub(super) fn release(source: &Source<'_>, chart: Chart) -> Result<Release, Reason> {
    let (application, helm) = (source.application, &source.value["helm"]);
    FIELDS.check(helm, &source.field("helm"))?;

    let mut values = value_files(source, &chart)?;
    let pointer = format!("{}/helm", source.pointer);
    let inline = Values::field(application.object, helm, &pointer, "/valuesObject");
    match (inline, text(helm, "/values")) {
        (Some(inline), _) => values.push(inline),
        (None, Some(content)) => {
            let pointer = format!("{pointer}/values");
            values.push(Values::text(application.object, &pointer, content)?);
        }
        (None, None) => {}
    }
    values.extend(parameters(source, &chart)?);

    let name = text(helm, "/releaseName").unwrap_or(application.name());
    let namespace = text(helm, "/namespace").or(application.namespace());
    Ok(Release {
        name: name.to_owned(),
        namespace: namespace.unwrap_or(DEFAULT_NAMESPACE).to_owned(),
        chart,
        values,
        options: HelmOptions {
            has_placeholders: placeholder::is_in(&helm.to_string()),
            ..HelmOptions::offline(helm)
        },
        place: application.object.place(&source.pointer),
        changes: None,
    })
}

/// The files that a name in `valueFiles` or `fileParameters` stands for.
enum Located {
    /// These files of the repository; none if it has no such file.
    Files(Vec<PathBuf>),
    /// Those with this name in the packed chart.
    Packed(String),
}

fn locate(source: &Source<'_>, chart: &Chart, name: &str) -> Result<Located, Reason> {
    let (object, repository) = (source.object(), source.application.repository);
    let elsewhere = || Cause::OtherRepository.fail(missing(name).text);

    let sources = list(source.application.value, "/spec/sources");
    let referenced = name.strip_prefix('$').and_then(|name| {
        let (reference, path) = name.split_once('/')?;
        let other = sources.iter().find(|other| other["ref"] == reference)?;
        Some((other, path))
    });
    let path = source.expand(referenced.map_or(name, |(_, path)| path));
    if placeholder::is_in(&path) {
        return Cause::Generator.fail(format!("its file {path} is not known"));
    }

    let fixed = path
        .split_inclusive('/')
        .take_while(|name| !glob::is_pattern(name));
    let (fixed, pattern) = path.split_at(fixed.map(str::len).sum());
    let found = match (referenced, chart) {
        (Some((other, _)), _)
            if !repository.is_own(object, text(other, "/repoURL").unwrap_or_default()) =>
        {
            return elsewhere();
        }
        (Some(_), _) => repository.path(object, fixed),
        (None, _) if path.contains("://") => return elsewhere(),
        (None, Chart::Named(_) | Chart::Vendored(..)) => return Ok(Located::Packed(path)),
        (None, Chart::Folder(..)) if path.starts_with('/') => repository.path(object, fixed),
        (None, Chart::Folder(folder, _)) => repository.beside(object, folder, fixed),
    };

    Ok(Located::Files(match found {
        Some(folder) if !pattern.is_empty() => {
            let paths =
                paths_below(&folder, usize::MAX).filter(|path| glob::matches_path(pattern, path));
            paths
                .filter_map(|path| repository.beside(object, &folder, &path))
                .collect()
        }
        found => Vec::from_iter(found),
    }))
}

/// Returns the values in `valueFiles`. A file that has an item of its own does not count where a glob matches it.
fn value_files(source: &Source<'_>, chart: &Chart) -> Result<Vec<Values>, Reason> {
    let (object, repository) = (source.object(), source.application.repository);
    let is_optional = source.value["helm"]["ignoreMissingValueFiles"] == true;

    let mut items = Vec::new();
    let mut named = Vec::new();
    for name in texts(&source.value, "/helm/valueFiles") {
        let located = locate(source, chart, name)?;
        if let (Located::Files(files), false) = (&located, glob::is_pattern(name)) {
            named.extend_from_slice(files);
        }
        items.push((name, located));
    }

    let mut values = Vec::new();
    for (name, located) in items {
        match located {
            Located::Packed(path) => values.push(Values::packed(object, &path, is_optional)),
            Located::Files(files) if files.is_empty() && !is_optional => return Err(missing(name)),
            Located::Files(mut files) => {
                files.retain(|file| !glob::is_pattern(name) || !named.contains(file));
                for file in files {
                    values.push(Values::read(object, &file, repository)?);
                }
            }
        }
    }
    Ok(values)
}

/// Returns the values in `parameters` and `fileParameters`.
fn parameters(source: &Source<'_>, chart: &Chart) -> Result<Vec<Values>, Reason> {
    let object = source.application.object;
    let named = |key: &'static str| {
        let items = list(&source.value["helm"], key).iter().enumerate();
        items.filter_map(move |(index, item)| {
            let pointer = format!("{}/helm{key}/{index}", source.pointer);
            Some((pointer, text(item, "/name")?, item))
        })
    };

    let mut values = Vec::new();
    for (pointer, name, parameter) in named("/parameters") {
        let given = match &parameter["value"] {
            Value::Null => String::new(),
            value => source.expand(&plain(value)),
        };
        let is_list = given.starts_with('{') && given.ends_with('}');
        let given = if is_list {
            given
        } else {
            escape_commas(&given)
        };
        let flag = if parameter["forceString"] == true {
            "--set-string"
        } else {
            "--set"
        };
        values.push(Values::set(object, pointer, flag, name, &given));
    }

    for (pointer, name, parameter) in named("/fileParameters") {
        let path = text(parameter, "/path").unwrap_or_default();
        let Located::Files(files) = locate(source, chart, path)? else {
            let field = source.field("helm.fileParameters");
            let text = format!("Quorate does not apply {field} to a packed chart");
            return Cause::UnknownField.fail(text);
        };
        let file = files.first().ok_or_else(|| missing(path))?;
        let content = fs::read_to_string(file).map_err(|_| missing(path))?;

        let argument = escape_commas(&file.to_string_lossy().replace('\\', "/"));
        values.push(Values {
            for_helm: Values::set(object, pointer.clone(), "--set-file", name, &argument).for_helm,
            ..Values::single(object, pointer, name, content.into())
        });
    }
    Ok(values)
}
