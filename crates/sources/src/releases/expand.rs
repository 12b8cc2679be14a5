//! Renders the releases that objects declare, and then those that these releases install.

use std::collections::{BTreeSet, HashMap, HashSet};
use std::ffi::OsString;
use std::fs;
use std::path::{Path, PathBuf};
use std::sync::Arc;

use cluster::DEFAULT_NAMESPACE;
use rayon::prelude::*;
use serde_json::Value;

use crate::helm::charts::{ChartName, Charts, other_version, unpack};
use crate::helm::template;
use crate::kustomize::build::RenderOptions;
use crate::model::input::Input;
use crate::model::loaded::Loaded;
use crate::model::note::{Note, NoteKind};
use crate::model::object::Object;
use crate::model::place::Place;
use crate::program::on_path;
use crate::read::rendered::{self, NotRendered};
use crate::releases::folders::{self, ArgoFolders};
use crate::releases::installation::Installation;
use crate::releases::origin::{ChartFiles, ReleaseFiles};
use crate::releases::post_render::Changes;
use crate::releases::reason::Reason;
use crate::releases::release::{Chart, DEPTH, Deployed, Release};
use crate::releases::repository::{Repository, path_of};
use crate::releases::values::{Given, Holder, Values};
use crate::releases::{argo, configured, flux};

/// The most releases that others install.
const MAX_INSTALLED: usize = 10_000;

/// Reads what an object such as a `HelmRelease` deploys.
type ReadDeployer = fn(&Arc<Object>, &Value, &Repository<'_>) -> Result<Deployed, Reason>;

/// Returns the function that reads an object. `None` if the object deploys nothing.
fn reader_of(object: &Object) -> Option<ReadDeployer> {
    Some(match (object.group(), object.identity.kind.as_str()) {
        ("helm.toolkit.fluxcd.io", "HelmRelease") => flux::helm_release,
        ("kustomize.toolkit.fluxcd.io", "Kustomization") => flux::kustomization,
        ("argoproj.io", "Application") => argo::application,
        ("argoproj.io", "ApplicationSet") => argo::application_set,
        ("helm.cattle.io", "HelmChart") => |object, value, _| flux::k3s(object, value),
        (configured::GROUP, configured::KIND) => configured::release,
        _ => return None,
    })
}

/// The releases that the inputs declare.
pub(crate) struct Releases<'a> {
    inputs: &'a [Input],
    charts: &'a Charts,
    repository: Repository<'a>,
    /// The releases that are rendered already, so that a circle ends.
    seen: HashSet<(usize, String)>,
    /// The number of releases that others install.
    installed: usize,
    /// The folders of charts that releases use.
    used: HashSet<PathBuf>,
    /// The charts that are not in the folder of charts.
    missing: BTreeSet<ChartName>,
    /// The folders that applications deploy, with the changes of each.
    folders: ArgoFolders,
    installations: Vec<Installation>,
}

/// The charts that the inputs name.
pub(crate) struct Expanded {
    /// Those that are not in the folder of charts.
    pub(crate) missing: BTreeSet<ChartName>,
    /// Those that are rendered, each with its values.
    pub(crate) installations: Vec<Installation>,
}

/// The result of rendering all that one object deploys.
#[derive(Default)]
struct Deployment {
    loaded: Vec<Loaded>,
    folders: Vec<(PathBuf, Arc<Changes>)>,
    notes: Vec<String>,
    failures: Vec<Reason>,
    used: Vec<PathBuf>,
    missing: Vec<ChartName>,
    installations: Vec<Installation>,
}

impl Installation {
    /// Returns the objects that it yields with more values. `inputs` and `options` are those that it was loaded with.
    ///
    /// # Errors
    /// The reason why Helm does not render it.
    pub fn render(
        &self,
        inputs: &[Input],
        options: &RenderOptions,
        values: &Value,
    ) -> Result<Vec<Arc<Object>>, String> {
        let mut deployment = Deployment::default();
        let releases = Releases::new(inputs, options, Repository::new(&[]));
        releases.release(self.input, &self.with(values), DEPTH, &mut deployment);

        match deployment.failures.into_iter().next() {
            Some(failure) => Err(failure.text),
            None => Ok(deployment
                .loaded
                .into_iter()
                .flat_map(|part| part.objects)
                .collect()),
        }
    }
}

impl<'a> Releases<'a> {
    fn new(inputs: &'a [Input], options: &'a RenderOptions, repository: Repository<'a>) -> Self {
        Self {
            inputs,
            charts: &options.charts,
            repository,
            seen: HashSet::new(),
            installed: 0,
            used: HashSet::new(),
            missing: BTreeSet::new(),
            folders: ArgoFolders::new(),
            installations: Vec::new(),
        }
    }

    /// Adds the objects of releases and charts to the inputs, which are read except for the charts.
    pub(crate) fn deploy_all(
        inputs: &'a [Input],
        options: &'a RenderOptions,
        loaded: &mut [Loaded],
    ) -> Expanded {
        let mut releases = Self::new(inputs, options, Repository::new(inputs));
        let (mut charts, others): (Vec<usize>, Vec<usize>) =
            (0..inputs.len()).partition(|position| inputs[*position].chart().is_some());

        releases.use_charts_of_helmfiles(loaded);
        folders::deploy_by_flux(inputs, options, &mut releases.repository, loaded);
        releases.expand(loaded, &others);

        // Charts come last: those that a release uses are judged with its values only.
        let mut unused = charts.clone();
        unused.retain(|position| !releases.uses(&inputs[*position]));
        releases.render_charts(loaded, &unused);
        releases.expand(loaded, &unused);
        folders::change_by_argo(inputs, &releases.folders, loaded);

        // A chart that was rendered just now may use another one.
        charts.retain(|position| releases.uses(&inputs[*position]));
        for position in charts {
            let message = "skipped: releases use this chart with their own values";
            loaded[position] =
                Loaded::only_note(position, &inputs[position], NoteKind::Skipped, message);
            loaded[position].is_used_by_releases = true;
        }
        Expanded {
            missing: releases.missing,
            installations: releases.installations,
        }
    }

    /// Marks the local charts of helmfiles as used. Only Helmfile knows their values.
    fn use_charts_of_helmfiles(&mut self, loaded: &[Loaded]) {
        for (input, own) in self.inputs.iter().zip(loaded) {
            for chart in own
                .unread
                .iter()
                .filter_map(|release| release.chart.as_deref())
            {
                self.used
                    .extend(fs::canonicalize(path_of(input).with_file_name(chart)));
            }
        }
    }

    /// Adds the objects of all releases that the inputs at these positions declare.
    fn expand(&mut self, loaded: &mut [Loaded], positions: &[usize]) {
        let mut next: Vec<Arc<Object>> = Vec::new();
        for position in positions {
            self.repository.add(&loaded[*position].objects);
            next.extend_from_slice(&loaded[*position].objects);
        }

        for depth in 0..=DEPTH {
            next.retain(|object| reader_of(object).is_some() && self.is_new(object));
            if depth > 0 {
                self.installed += next.len();
            }

            let is_too_much = depth == DEPTH || self.installed > MAX_INSTALLED;
            let deploy = |object: Arc<Object>| {
                let deployed = if is_too_much {
                    Err("too many releases install each other; is there a circle?".into())
                } else {
                    reader_of(&object)?(&object, &object.value(), &self.repository)
                };
                Some((self.deploy(object.input, deployed), object))
            };
            let deployments: Vec<_> = next.into_par_iter().filter_map(deploy).collect();

            next = Vec::new();
            for (deployment, deployer) in deployments {
                next.extend(
                    deployment
                        .loaded
                        .iter()
                        .flat_map(|part| part.objects.clone()),
                );
                self.record(&deployer, deployment, &mut loaded[deployer.input]);
            }
        }
    }

    /// Returns whether a deployer is still to be rendered. The first one stands for all that are equal.
    fn is_new(&mut self, deployer: &Object) -> bool {
        let text = format!("{} {}", deployer.identity.spoken(), deployer.value());
        self.seen.insert((deployer.input, text)) || deployer.deploys.set(Ok(())).is_err()
    }

    /// Adds the result of a deployer to its input, and tells the deployer whether anything failed.
    fn record(&mut self, deployer: &Arc<Object>, deployment: Deployment, loaded: &mut Loaded) {
        for mut installation in deployment.installations {
            installation.deployer = Some(Arc::clone(deployer));
            self.installations.push(installation);
        }
        self.used.extend(deployment.used);
        self.missing.extend(deployment.missing);
        for (folder, changes) in deployment.folders {
            self.folders.entry(folder).or_default().push(changes);
        }

        let note = |message: String| Note {
            kind: NoteKind::NotJudged,
            place: deployer.place(""),
            object: Some(deployer.identity.clone()),
            message,
        };
        loaded.notes.extend(deployment.notes.into_iter().map(note));
        for part in deployment.loaded {
            self.repository.add(&part.objects);
            loaded.append(part);
        }

        let failure = deployment.failures.into_iter().next();
        if let Some(failure) = &failure {
            // Without the name of the chart, the report can join the notes about many releases.
            let why = match failure.missing {
                Some(_) => format!(
                    "its chart is not in the folder of charts; {}",
                    self.advice(deployer.input)
                ),
                None => failure.text.clone(),
            };
            loaded.notes.push(note(format!("not judged: {why}")));
        }
        deployer
            .deploys
            .get_or_init(|| failure.map_or(Ok(()), |failure| Err(failure.text)));
    }

    /// Returns the note that another version of a chart is used.
    fn other_version(&self, input: usize, wanted: &ChartName) -> Option<String> {
        let version = self.charts.find(wanted)?.version;
        Some(format!(
            "{}; {}",
            other_version(wanted, &version),
            self.advice(input)
        ))
    }

    /// Returns the command that gets the missing charts of an input.
    fn advice(&self, input: usize) -> String {
        let input = &self.inputs[input];
        format!(
            "to get it, run `quorate fetch {}`",
            input.folder.as_deref().unwrap_or(&input.name)
        )
    }

    /// Renders what an object of an input deploys.
    fn deploy(&self, input: usize, deployed: Result<Deployed, Reason>) -> Deployment {
        let mut deployment = Deployment::default();
        let deployed = match deployed {
            Ok(deployed) => deployed,
            Err(reason) => {
                deployment.failures.push(reason);
                return deployment;
            }
        };
        deployment.notes = deployed.notes;
        deployment.folders = deployed.folders;
        deployment.failures = deployed.failures;
        for release in deployed.releases {
            self.release(input, &release, 0, &mut deployment);
        }
        deployment
    }

    /// Renders a release. If that fails, its local subcharts are rendered by themselves.
    fn release(&self, input: usize, release: &Release, depth: usize, deployment: &mut Deployment) {
        match self.render(input, release, deployment) {
            Ok(mut loaded) => {
                if let Chart::Folder(folder, _) = &release.chart {
                    deployment.used.extend(fs::canonicalize(folder));
                }

                if let Some(changes) = &release.changes {
                    loaded.objects = changes.apply(&loaded.objects, input, &mut deployment.notes);
                }
                // A dependency that is rendered by itself has other names for its values.
                if depth == 0 {
                    deployment.installations.push(Installation {
                        deployer: None,
                        objects: loaded.objects.clone(),
                        input,
                        release: release.clone(),
                    });
                }
                deployment.loaded.push(loaded);
            }
            Err(reason) => {
                deployment.missing.extend(reason.missing.clone());
                deployment.failures.push(reason);
                let subcharts = if depth < DEPTH {
                    subcharts(release)
                } else {
                    Vec::new()
                };
                for subchart in subcharts {
                    self.release(input, &subchart, depth + 1, deployment);
                }
            }
        }
    }

    fn render(
        &self,
        input: usize,
        release: &Release,
        deployment: &mut Deployment,
    ) -> Result<Loaded, Reason> {
        if !template::is_release(&release.name) {
            return Err(format!("`{}` is no name for a release of Helm", release.name).into());
        }
        let io =
            |error: std::io::Error| Reason::from(format!("its chart cannot be copied: {error}"));
        let scratch = tempfile::tempdir().map_err(io)?;
        let missing = |chart: ChartName| {
            let reason = format!(
                "the chart {chart} is not in the folder of charts; {}",
                self.advice(input)
            );
            Reason {
                text: reason,
                missing: Some(chart),
            }
        };
        let mut files = HashMap::new();
        let (chart, shown) = match &release.chart {
            Chart::Folder(folder, shown) => {
                let copy = scratch.path().join("chart");
                let wanted = template::wanted(folder, self.charts);
                deployment.missing.extend(wanted.iter().cloned());
                let chart = template::complete(folder, &copy, self.charts).map_err(missing)?;
                deployment.notes.extend(
                    wanted
                        .iter()
                        .filter_map(|chart| self.other_version(input, chart)),
                );
                (chart, shown.clone())
            }
            Chart::Named(wanted) => {
                let packed = self
                    .charts
                    .find(wanted)
                    .ok_or_else(|| missing(wanted.clone()))?;
                if !packed.is_wanted {
                    deployment.missing.push(wanted.clone());
                    deployment.notes.extend(self.other_version(input, wanted));
                }
                files = unpack(&packed.file);
                (packed.file, wanted.name.clone())
            }
        };
        let mut arguments: Vec<OsString> =
            vec![format!("--namespace={}", release.namespace).into()];
        for (number, values) in release.values.iter().enumerate() {
            match &values.given {
                Given::File(text) => {
                    let file = scratch.path().join(format!("{number}.yaml"));
                    fs::write(&file, text).map_err(io)?;
                    arguments.extend(["--values".into(), file.into()]);
                }
                Given::Packed(name) => {
                    let text = files
                        .get(name)
                        .ok_or_else(|| format!("its chart has no file {name}"))?;
                    let file = scratch.path().join(format!("{number}.yaml"));
                    fs::write(&file, text).map_err(io)?;
                    arguments.extend(["--values".into(), file.into()]);
                }
                Given::Argument(argument) => arguments.push(argument.into()),
            }
        }
        if on_path("helm").is_none() {
            return Err(template::NO_HELM.to_owned().into());
        }
        let text = template::run_helm(&chart, &release.name, &arguments).map_err(|error| {
            let command = format!(
                "helm template {} {shown} --values FILE | quorate check -",
                release.name
            );
            format!(
                "`helm template` fails for the chart {shown}: {error}; to check it, run `{command}`"
            )
        })?;
        let folder = match &release.chart {
            Chart::Folder(folder, shown) => Some((folder.clone(), shown.clone())),
            Chart::Named(_) => None,
        };
        let files = ReleaseFiles::new(release, self.charts, folder, files);
        Ok(rendered::load(input, &self.inputs[input], &text, files))
    }

    /// Returns whether a release uses the chart of an input.
    fn uses(&self, input: &Input) -> bool {
        let is_used =
            |folder| fs::canonicalize(folder).is_ok_and(|folder| self.used.contains(&folder));
        !self.used.is_empty() && input.chart().is_some_and(is_used)
    }

    /// Renders the charts at these positions with their default values.
    fn render_charts(&mut self, loaded: &mut [Loaded], positions: &[usize]) {
        let render = |position: &usize| {
            let folder = self.inputs[*position].chart()?;
            Some((
                *position,
                self.chart(*position, folder),
                template::wanted(folder, self.charts),
            ))
        };
        let charts: Vec<_> = positions.par_iter().filter_map(render).collect();

        for (position, (content, installation), missing) in charts {
            self.installations.extend(installation);
            loaded[position] = content;
            self.missing.extend(missing);
        }
    }

    /// Renders the chart of an input. If that fails, its local subcharts are rendered by themselves.
    fn chart(&self, position: usize, folder: &Path) -> (Loaded, Option<Installation>) {
        let input = &self.inputs[position];
        let mut release = Release {
            name: "release-name".to_owned(),
            namespace: DEFAULT_NAMESPACE.to_owned(),
            chart: Chart::Folder(folder.to_owned(), input.name.clone()),
            values: Vec::new(),
            changes: None,
            place: Place::whole(position, input.name.as_str()),
        };

        let mut loaded = match template::template(folder, self.charts) {
            Ok((text, mut own)) => {
                release.name.clone_from(&own.release);
                let folder = Some((folder.to_owned(), input.name.clone()));
                let dependencies = ReleaseFiles::new(&release, self.charts, folder, HashMap::new());

                let tested = own.test_values.take();
                let tested = tested.and_then(|text| Values::file(position, "", text).ok());
                release.values.extend(tested.map(|values| Values {
                    holder: Holder::Chart,
                    ..values
                }));

                let loaded =
                    rendered::load(position, input, &text, ChartFiles { own, dependencies });
                let installation = Installation {
                    deployer: None,
                    objects: loaded.objects.clone(),
                    input: position,
                    release,
                };
                return (loaded, Some(installation));
            }
            Err(NotRendered(reason)) => Loaded::not_rendered(position, input, &reason),
        };

        let mut deployment = Deployment::default();
        for subchart in subcharts(&release) {
            self.release(position, &subchart, 1, &mut deployment);
        }

        for part in deployment.loaded {
            loaded.append(part);
        }
        (loaded, None)
    }
}

/// Returns the charts in the folder `charts` of a release's chart, each as a release with its part of the values.
fn subcharts(release: &Release) -> Vec<Release> {
    let Chart::Folder(folder, shown) = &release.chart else {
        return Vec::new();
    };
    let entries = fs::read_dir(folder.join("charts"))
        .into_iter()
        .flatten()
        .flatten();
    let mut folders: Vec<PathBuf> = entries
        .map(|entry| entry.path())
        .filter(|path| path.join(template::FILE).is_file())
        .collect();
    folders.sort();
    let subchart = |folder: PathBuf| {
        let name = folder.file_name()?.to_str()?.to_owned();
        let shown = Path::new(shown)
            .join("charts")
            .join(&name)
            .display()
            .to_string();
        let values = release
            .values
            .iter()
            .filter_map(|values| values.of_subchart(&name))
            .collect();
        Some(Release {
            chart: Chart::Folder(folder, shown),
            values,
            ..release.clone()
        })
    };
    folders.into_iter().filter_map(subchart).collect()
}
