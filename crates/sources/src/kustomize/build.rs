//! Builds a kustomization: by the built-in code where that is safe, else by kustomize.

use std::path::Path;
use std::{fs, io};

use serde_json::{Value, json};

use crate::helm::charts::{ChartName, Charts};
use crate::kustomize::file::{FILES, Kustomization, layers, layers_of, shown};
use crate::kustomize::inflate::{self, Failure, below};
use crate::kustomize::origin::BuiltFrom;
use crate::kustomize::{built_in, partial};
use crate::model::input::Input;
use crate::model::json;
use crate::model::loaded::Loaded;
use crate::model::note::Problem;
use crate::model::object::KindFilter;
use crate::model::paths::{real, relative};
use crate::model::place::Place;
use crate::model::reason::{Cause, Reason};
use crate::model::unsaved;
use crate::program::secrets::Secrets;
use crate::program::{self, arguments, run};
use crate::read::rendered;

/// The settings for rendering kustomizations, charts and releases.
#[derive(Debug, Clone)]
pub struct RenderOptions {
    /// The folder of packed charts.
    pub charts: Charts,
    /// The API versions that charts may ask for, besides those of Kubernetes.
    pub api_versions: Vec<String>,
    /// Chooses the custom resources whose fields matter. The built-in kustomize may leave out
    /// changes to all others.
    pub custom_resources: KindFilter,
}

/// Builds and reads the kustomization in a folder, for the input at `position` of all inputs.
///
/// It may read all files below `root`, or else those of its repository.
/// If the whole cannot be built, the result says so, and has the parts that can.
pub(crate) fn load(
    position: usize,
    input: &Input,
    folder: &Path,
    root: Option<&Path>,
    options: &RenderOptions,
) -> Loaded {
    let reason = match build(folder, root, options) {
        Ok((text, files)) => return rendered::load(position, input, &text, files),
        Err(reason) => reason,
    };

    let mut loaded = Loaded::not_rendered(position, input, &reason);
    loaded
        .problems
        .extend(mistake(position, input, folder, &reason));
    if let Some((text, files)) = build_partly(folder, root, options) {
        // The first note already says that the result is not complete.
        loaded.append(Loaded {
            notes: Vec::new(),
            ..rendered::load(position, input, &text, files)
        });
    }
    loaded
}

/// Returns the mistake in the text of a kustomization that cannot be built. Without a problem, the check would pass.
fn mistake(position: usize, input: &Input, given: &Path, reason: &Reason) -> Option<Problem> {
    let (mut problems, mut has_template) = (Vec::new(), false);
    for layer in layers(&fs::canonicalize(given).ok()?) {
        let text = unsaved::read_to_string(&layer.file).unwrap_or_default();
        has_template |= manifest::is_template(&text);
        let errors = manifest::parse_each("", text.as_bytes(), drop).into_iter();
        let file = Place::whole(position, shown(&layer.file, given));
        problems.extend(errors.map(|error| Problem::in_syntax(&file, error)));
    }
    // Such as a misspelt field.
    if reason.text.contains("invalid Kustomization") {
        let place = Place::whole(position, input.name.as_str());
        problems.push(Problem::at(place, &reason.text));
    }
    problems.into_iter().next().filter(|_| !has_template)
}

/// The text of a kustomization's objects, and the sources that it was made from.
pub(crate) type Built = (Vec<u8>, BuiltFrom);

/// Builds the kustomization in a folder.
fn build(given: &Path, root: Option<&Path>, options: &RenderOptions) -> Result<Built, Reason> {
    let folder = fs::canonicalize(given).map_err(|error| unreadable(given, &error))?;
    let top = Kustomization::read(&folder).ok_or("it is no kustomization")?;
    let root = root.unwrap_or_else(|| repository(&folder));
    build_from(given, top, root, options)
}

/// Builds a kustomization, which a deployer may have edited. It may read all files below `root`.
///
/// `given` is its folder in reports.
pub(crate) fn build_from(
    given: &Path,
    top: Kustomization,
    root: &Path,
    options: &RenderOptions,
) -> Result<Built, Reason> {
    let (folder, is_edited) = (top.folder().to_owned(), top.edited.is_some());
    let layers = layers_of(top);
    if let Some(reason) = layers.iter().find_map(|layer| layer.missing(given)) {
        if reason.cause == Cause::MissingFile {
            let advice = "if a script creates it, run that script first";
            return reason.cause.fail(format!("{}; {advice}", reason.text));
        }
        let has_charts = layers.iter().any(|layer| !layer.charts().is_empty());
        let flag = if has_charts { "--enable-helm " } else { "" };
        return Err(reason.with_command(&format!("kustomize build {flag}{}", given.display())));
    }
    if layers.iter().any(Kustomization::needs_copy) {
        return build_copy(given, &layers, root, options, false);
    }

    let reads_all = is_inside(root, &layers);
    if let Some(text) =
        built_in::build_from(&layers[0], reads_all, &folder, options.custom_resources)
    {
        let sources = BuiltFrom::new(given, &folder, folder.clone(), &layers);
        return Ok((text, sources));
    }
    let mut files = layers
        .iter()
        .flat_map(|layer| [layer.files(), vec![layer.file.clone()]].concat());
    if is_edited || files.any(|file| unsaved::text(&file).is_some()) {
        return build_copy(given, &layers, root, options, false);
    }

    let scratch = tempfile::tempdir().map_err(|error| unreadable(given, &error))?;
    let around = fs::canonicalize(scratch.path()).map_err(|error| unreadable(given, &error))?;
    let text = run_around(&around, &folder, &layers, reads_all, given)?;
    Ok((text, BuiltFrom::new(given, &folder, around, &layers)))
}

fn unreadable(given: &Path, error: &io::Error) -> Reason {
    let command = format!("kustomize build {}", given.display());
    Reason::from(format!("it cannot be read: {error}")).with_command(&command)
}

/// Runs kustomize for the first of `layers`, which lies in `folder`.
///
/// A kustomization in the folder `around` asks for the annotations, so that no file of the user changes.
fn run_around(
    around: &Path,
    folder: &Path,
    layers: &[Kustomization],
    reads_all: bool,
    given: &Path,
) -> Result<Vec<u8>, Reason> {
    let top = &layers[0];
    let key = if top.is_component() {
        "components"
    } else {
        "resources"
    };
    let kustomization = json!({ key: [relative(around, folder)] });
    run_kustomize(around, kustomization, reads_all, &|| secrets_in(layers)).map_err(|error| {
        if error == NO_PROGRAM {
            Reason::new(Cause::NoProgram, error)
        } else if top.is_component() {
            "this component is a part of other kustomizations; check one that uses it".into()
        } else {
            // The paths of a copy mean nothing to the user.
            let error = error.replace(&*around.to_string_lossy(), "");
            let text = format!("`kustomize build {}` fails: {error}", given.display());
            Reason::new(Cause::KustomizeFails, text)
        }
    })
}

/// Returns the values in kustomizations and in their files that can be secrets.
fn secrets_in(layers: &[Kustomization]) -> Secrets {
    let mut secrets = Secrets::default();
    for layer in layers {
        secrets.add_object(layer.value());
        for file in layer.files() {
            let bytes = unsaved::read(file).unwrap_or_default();
            let text = String::from_utf8_lossy(&bytes);
            let objects = json::all(&*text);
            if objects.iter().all(|object| object.get("kind").is_none()) {
                secrets.add_text(&text);
            }
            secrets.add_object(&objects.into());
        }
    }
    secrets
}

/// Builds a copy of a kustomization with rendered Helm charts; if it `is_partial`, without those that cannot be rendered.
fn build_copy(
    given: &Path,
    layers: &[Kustomization],
    root: &Path,
    options: &RenderOptions,
    is_partial: bool,
) -> Result<Built, Reason> {
    let command = format!("kustomize build --enable-helm {}", given.display());
    let top = layers.first().ok_or("it is no kustomization")?;
    // Kustomize must be allowed to read any file of a copy. It could itself read those beside each kustomization.
    if !is_inside(root, layers) && !layers.iter().all(reads_own_files) {
        let reason = Reason::from("it refers to files outside of its repository");
        return Err(reason.with_command(&command));
    }

    let scratch = tempfile::tempdir().map_err(|error| unreadable(given, &error))?;
    let around = fs::canonicalize(scratch.path()).map_err(|error| unreadable(given, &error))?;
    let (charts, api_versions) = (&options.charts, &options.api_versions);
    let inflated = inflate::copy(layers, &around, root, charts, api_versions, is_partial);
    let inflated = inflated.map_err(|failure| match failure {
        Failure::Missing(chart) => {
            let text = format!(
                "the chart {chart} is not in the chart directory; to get it, run `quorate fetch {}`",
                given.display()
            );
            Reason::new(Cause::MissingChart, text)
        }
        Failure::Other(reason) => reason.with_command(&command),
    })?;

    let (folder, copy) = (top.folder(), below(&around, top.folder()));
    let text = match built_in::build(&copy, true, &around, options.custom_resources) {
        Some(text) => text,
        None => run_around(&around, &copy, layers, true, given)?,
    };
    let file_system = folder.ancestors().last().unwrap_or(folder).to_owned();
    let mut sources = BuiltFrom::new(given, folder, file_system, layers);
    sources.is_partial = is_partial;
    Ok((text, sources.with_charts(inflated)))
}

/// Returns the charts that the kustomization in a folder renders, and that are not in the folder of charts.
pub(crate) fn wanted(folder: &Path, charts: &Charts) -> Vec<ChartName> {
    let mut wanted = Vec::new();
    for layer in layers(&real(folder)) {
        let mut own = layer.charts();
        own.retain(|chart| layer.local_chart(chart).is_none());
        wanted.extend(own.iter().map(inflate::named));
    }
    wanted.retain(|chart| !charts.has(chart));
    wanted
}

/// Builds the parts of a kustomization that can be built although the whole cannot.
fn build_partly(given: &Path, root: Option<&Path>, options: &RenderOptions) -> Option<Built> {
    let folder = fs::canonicalize(given).ok()?;
    let mut layers = layers(&folder);
    // If kustomize itself refuses it, the author's intention is not known.
    layers.iter().find_map(|layer| layer.obstacle(given))?;

    let has_all_workloads = partial::lacks_only_secrets(&layers);
    partial::remove_obstacles(&mut layers)?;
    let root = root.unwrap_or_else(|| repository(&folder));
    let (text, mut files) = build_copy(given, &layers, root, options, true).ok()?;
    files.is_partial = !has_all_workloads;
    Some((text, files))
}

/// Returns whether all files that a kustomization names lie in its own folder.
fn reads_own_files(layer: &Kustomization) -> bool {
    let mut files = layer.files().into_iter();
    files.all(|file| fs::canonicalize(file).is_ok_and(|real| real.starts_with(layer.folder())))
}

/// Returns whether all files that these kustomizations name lie below `root`, so that kustomize may read them.
///
/// Flux and Argo CD may read files beside the kustomization, too. Files of the same repository are no secret.
fn is_inside(root: &Path, layers: &[Kustomization]) -> bool {
    layers
        .iter()
        .flat_map(Kustomization::parts)
        .all(|part| part.starts_with(root))
}

/// Returns the root of the repository that a folder belongs to, or else the folder itself.
fn repository(folder: &Path) -> &Path {
    folder
        .ancestors()
        .find(|folder| folder.join(".git").exists())
        .unwrap_or(folder)
}

const NO_PROGRAM: &str = "neither kustomize nor kubectl is on the PATH; install one of them";

/// Writes a kustomization to the folder `around`, and builds it.
pub(crate) fn run_kustomize(
    around: &Path,
    mut kustomization: Value,
    reads_all: bool,
    secrets: &dyn Fn() -> Secrets,
) -> Result<Vec<u8>, String> {
    let (program, command) = program::kustomize().ok_or(NO_PROGRAM)?;
    kustomization["buildMetadata"] = json!(["originAnnotations"]);
    fs::write(around.join(FILES[0]), kustomization.to_string())
        .map_err(|error| error.to_string())?;
    let mut arguments = arguments(&[&command, &around]);
    if reads_all {
        arguments.extend(["--load-restrictor".into(), "LoadRestrictionsNone".into()]);
    }
    run(&program, &arguments, around, secrets)
}
