//! Renders the releases that objects declare, and then those that these releases install.

use std::collections::{BTreeSet, HashMap, HashSet};
use std::fs;
use std::path::{Path, PathBuf};
use std::sync::Arc;
use std::sync::atomic::{AtomicUsize, Ordering};

use cluster::DEFAULT_NAMESPACE;
use rayon::prelude::*;
use serde_json::Value;

use crate::helm::charts::{ChartName, Charts, has_remote_schema, unpack};
use crate::helm::dependencies;
use crate::helm::renderings::{HelmValues, Rendering, Renderings};
use crate::helm::template::{self, HelmOptions};
use crate::kustomize::build::RenderOptions;
use crate::model::input::Input;
use crate::model::json;
use crate::model::loaded::Loaded;
use crate::model::note::{Note, NoteKind};
use crate::model::object::Object;
use crate::model::paths::name_of;
use crate::model::place::Place;
use crate::model::reason::{Cause, Reason};
use crate::model::unsaved;
use crate::read::rendered;
use crate::releases::folders::{Declaration, Folders, declaration};
use crate::releases::installation::Installation;
use crate::releases::origin::ReleaseFiles;
use crate::releases::placeholder::{self, Probe};
use crate::releases::post_render::Changes;
use crate::releases::ranks::Ranks;
use crate::releases::release::{DEPTH, Deployed, Folder, Rank, Release};
use crate::releases::repository::{Chart, Repository, path_of, paths_below};
use crate::releases::values::{ForHelm, Holder, Values};
use crate::releases::{argo, configured, fleet, flux, k3s, skipped, subcharts};

/// The most releases that others install.
const MAX_INSTALLED: usize = 10_000;

/// Reads what an object such as a `HelmRelease` deploys.
type ReadDeployer = fn(&Arc<Object>, &Value, &Repository<'_>) -> Result<Deployed, Reason>;

/// Returns the function that reads an object. `None` if the object deploys nothing.
fn reader_of(object: &Object) -> Option<ReadDeployer> {
    Some(match (object.group(), object.identity.kind.as_str()) {
        ("helm.toolkit.fluxcd.io", "HelmRelease") => flux::helm_release::read,
        ("kustomize.toolkit.fluxcd.io", "Kustomization") => flux::kustomization::read,
        ("argoproj.io", "Application") => argo::application::read,
        ("argoproj.io", "ApplicationSet") => argo::application_set::read,
        ("helm.cattle.io", "HelmChart") => k3s::read,
        fleet::git_repo::KIND => fleet::git_repo::read,
        (configured::GROUP, configured::KIND) => configured::release,
        (configured::GROUP, configured::BUNDLE) if object.deploys.get().is_none() => {
            fleet::chart::release
        }
        _ => return None,
    })
}

/// Returns whether an object can deploy folders of the repository.
fn deploys_folders(object: &Object) -> bool {
    const GROUPS: [&str; 3] = [
        "argoproj.io",
        "fleet.cattle.io",
        "kustomize.toolkit.fluxcd.io",
    ];
    reader_of(object).is_some() && GROUPS.contains(&object.group())
}

/// Returns the folders that an object deploys. Its failures are reported together with its releases.
fn folders_of(object: &Arc<Object>, repository: &Repository<'_>) -> Vec<Folder> {
    let deployed =
        reader_of(object).and_then(|read| read(object, &object.value(), repository).ok());
    deployed.unwrap_or_default().folders
}

/// The progress of rendering the releases that the inputs declare.
pub(crate) struct Expansion<'a> {
    inputs: &'a [Input],
    charts: &'a Charts,
    api_versions: &'a [String],
    repository: Repository<'a>,
    /// The releases that are rendered already, so that a circle ends.
    seen: HashSet<(usize, String)>,
    /// The number of releases that others install.
    installed: usize,
    /// The folders of charts that releases use.
    used: HashSet<PathBuf>,
    /// The charts that are not in the folder of charts.
    pub(crate) missing: BTreeSet<ChartName>,
    /// The deployers that are done, each with the reason why it is not judged as a whole.
    done: HashMap<Declaration, Result<(), Reason>>,
    /// The reasons why the folders of deployers are not judged as a whole.
    folder_failures: HashMap<Declaration, Reason>,
    /// The applications that charts have rendered, and whose folders are still to be deployed.
    rendered_applications: Vec<Arc<Object>>,
    ranks: Ranks,
    /// Counts the releases and charts that are rendered.
    progress: Option<&'a AtomicUsize>,
    /// The charts that are rendered, each with its values.
    pub(crate) installations: Vec<Installation>,
    renderings: Renderings,
}

/// The result of rendering all that one object deploys.
#[derive(Default)]
struct Output {
    loaded: Vec<Loaded>,
    /// The objects of each source of an application.
    ranked: Vec<(Rank, Vec<Arc<Object>>)>,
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
        let mut output = Output::default();
        let expansion = Expansion::new(inputs, options, Repository::new(&[]));
        expansion.release(self.input, &self.with(values), DEPTH, &mut output);

        if let Some(failure) = output.failures.into_iter().next() {
            return Err(failure.text);
        }

        let parts = output.loaded.into_iter();
        let objects: Vec<_> = parts.flat_map(|part| part.objects).collect();
        Ok(match &self.unchanged {
            Some(unchanged) => unchanged.rebuilt(&self.release, &self.objects, &objects),
            None => objects,
        })
    }
}

impl<'a> Expansion<'a> {
    fn new(inputs: &'a [Input], options: &'a RenderOptions, repository: Repository<'a>) -> Self {
        Self {
            inputs,
            charts: &options.charts,
            api_versions: &options.api_versions,
            repository,
            seen: HashSet::new(),
            installed: 0,
            progress: None,
            used: HashSet::new(),
            missing: BTreeSet::new(),
            done: HashMap::new(),
            folder_failures: HashMap::new(),
            rendered_applications: Vec::new(),
            ranks: Ranks::default(),
            installations: Vec::new(),
            renderings: Renderings::default(),
        }
    }

    /// Adds the objects of releases and charts to the inputs, which are read except for the charts.
    pub(crate) fn deploy_all(
        inputs: &'a [Input],
        options: &'a RenderOptions,
        loaded: &mut [Loaded],
        progress: &'a AtomicUsize,
    ) -> Self {
        let mut expansion = Self::new(inputs, options, Repository::new(inputs));
        expansion.progress = Some(progress);
        let (mut charts, others): (Vec<usize>, Vec<usize>) =
            (0..inputs.len()).partition(|position| inputs[*position].chart().is_some());

        expansion.use_charts_of_helmfiles(loaded);
        for own in &*loaded {
            expansion.repository.add(&own.objects);
        }

        let deployers = objects_at(loaded, &others).filter(|object| deploys_folders(object));
        let deployers: Vec<_> = deployers.collect();
        let mut folders = Folders::new(inputs, options, loaded, folders_of);
        folders.deploy(
            &deployers,
            &deploys_folders,
            &mut expansion.repository,
            &mut expansion.ranks,
            loaded,
        );
        expansion.folder_failures = std::mem::take(&mut folders.failures);
        expansion.expand(objects_at(loaded, &others).collect(), loaded);
        expansion.deploy_rendered_applications(&mut folders, loaded);

        // Charts come last: those that a release uses are judged with its values only.
        let mut unused = charts.clone();
        unused.retain(|position| !expansion.uses(&inputs[*position]));
        expansion.render_charts(loaded, &unused);
        let rendered: Vec<_> = objects_at(loaded, &unused).collect();
        expansion.repository.add(&rendered);
        expansion.keep_applications(&rendered);
        expansion.expand(rendered, loaded);
        expansion.deploy_rendered_applications(&mut folders, loaded);

        folders.skip_left_out(loaded);
        expansion.ranks.remove_replaced(loaded);

        // A chart that was rendered just now may use another one.
        charts.retain(|position| expansion.uses(&inputs[*position]));
        for position in charts {
            let message = "skipped: releases use this chart with their own values";
            loaded[position] = Loaded::skipped(position, &inputs[position], message);
            loaded[position].is_used_by_releases = true;
        }
        for own in &*loaded {
            let inflated = Installation::of_kustomizations(&own.objects);
            expansion.installations.extend(inflated);
        }
        expansion
    }

    fn advance(&self) {
        if let Some(progress) = self.progress {
            progress.fetch_add(1, Ordering::Relaxed);
        }
    }

    /// Marks the local charts of helmfiles as used. Only Helmfile knows their values.
    fn use_charts_of_helmfiles(&mut self, loaded: &[Loaded]) {
        for (input, own) in self.inputs.iter().zip(loaded) {
            for chart in own.unread.iter().filter_map(|it| it.chart.as_deref()) {
                let folder = path_of(input).with_file_name(chart);
                self.used.extend(fs::canonicalize(folder));
            }
        }
    }

    /// Remembers the applications of Argo CD among the objects of a chart.
    fn keep_applications(&mut self, objects: &[Arc<Object>]) {
        let is_application =
            |object: &&Arc<Object>| deploys_folders(object) && object.group() == "argoproj.io";
        self.rendered_applications
            .extend(objects.iter().filter(is_application).cloned());
    }

    /// Deploys the folders of applications that charts have rendered. The deployers in these folders are mostly done by now.
    fn deploy_rendered_applications(&mut self, folders: &mut Folders<'_>, loaded: &mut [Loaded]) {
        for _ in 0..DEPTH {
            let applications = std::mem::take(&mut self.rendered_applications);
            if applications.is_empty() {
                return;
            }
            let is_new = |object: &Object| {
                deploys_folders(object) && !self.done.contains_key(&declaration(object))
            };
            let (repository, ranks) = (&mut self.repository, &mut self.ranks);
            let mut deployed = folders.deploy(&applications, &is_new, repository, ranks, loaded);

            for application in &applications {
                if let Some(failure) = folders.failures.remove(&declaration(application)) {
                    let note =
                        application.note(NoteKind::NotJudged, format!("skipped: {}", failure.text));
                    loaded[application.input].notes.push(note);
                }
            }
            self.folder_failures.extend(folders.failures.drain());

            deployed.retain(|object| reader_of(object).is_some());
            deployed.retain(|object| match self.done.get(&declaration(object)) {
                Some(result) => {
                    object.deploys.get_or_init(|| result.clone());
                    false
                }
                None => true,
            });
            self.expand(deployed, loaded);
        }
    }

    /// Adds the objects of all releases that these objects declare.
    fn expand(&mut self, mut next: Vec<Arc<Object>>, loaded: &mut [Loaded]) {
        for depth in 0..=DEPTH {
            next.retain(|object| reader_of(object).is_some() && self.is_first(object));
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
                self.advance();
                Some((self.deploy(object.input, deployed), object))
            };
            let outputs: Vec<_> = next.into_par_iter().filter_map(deploy).collect();
            self.renderings = Renderings::default();

            next = Vec::new();
            for (output, deployer) in outputs {
                for part in &output.loaded {
                    next.extend_from_slice(&part.objects);
                }
                self.record(&deployer, output, &mut loaded[deployer.input]);
            }
        }
    }

    /// Returns whether a deployer is the first of those that are equal. A later one is marked as done, because the first stands for it.
    fn is_first(&mut self, deployer: &Object) -> bool {
        let text = format!("{} {}", deployer.identity.spoken(), deployer.value());
        self.seen.insert((deployer.input, text)) || deployer.deploys.set(Ok(())).is_err()
    }

    /// Adds the result of a deployer to its input, and tells the deployer whether anything failed.
    fn record(&mut self, deployer: &Arc<Object>, output: Output, loaded: &mut Loaded) {
        for mut installation in output.installations {
            installation.deployer = Some(Arc::clone(deployer));
            self.installations.push(installation);
        }
        self.used.extend(output.used);
        self.missing.extend(output.missing);
        for (rank, objects) in &output.ranked {
            self.ranks.add(deployer.input, rank, objects);
        }

        let note = |message: String| deployer.note(NoteKind::NotJudged, message);
        loaded.notes.extend(output.notes.into_iter().map(note));
        for part in output.loaded {
            self.repository.add(&part.objects);
            self.keep_applications(&part.objects);
            loaded.append(part);
        }

        let declaration = declaration(deployer);
        let mut failures = output.failures;
        failures.extend(self.folder_failures.get(&declaration).cloned());
        // An application set can fail many times for one cause.
        let mut causes = HashSet::new();
        for failure in failures.iter().filter(|it| causes.insert(it.cause)) {
            // Without the name of the chart, the report can join the notes about many releases.
            let why = match failure.cause {
                Cause::MissingChart => format!(
                    "its chart is not in the chart directory; {}",
                    self.advice(deployer.input)
                ),
                _ => failure.text.clone(),
            };
            loaded.notes.push(note(format!("skipped: {why}")));
        }

        let result = failures.into_iter().next().map_or(Ok(()), Err);
        deployer.deploys.get_or_init(|| result.clone());
        self.done.insert(declaration, result);
    }

    /// Returns the note that another chart than the wanted one may be used.
    fn other_version(&self, input: usize, wanted: &ChartName) -> Option<String> {
        let doubt = self.charts.find(wanted)?.doubt(wanted)?;
        Some(format!("{doubt}; {}", self.advice(input)))
    }

    /// Returns the command that gets the missing charts of an input.
    fn advice(&self, input: usize) -> String {
        let input = &self.inputs[input];
        let path = input.folder.as_deref().unwrap_or(&input.name);
        format!("to get it, run `quorate fetch {path}`")
    }

    /// Renders what an object of an input deploys.
    fn deploy(&self, input: usize, deployed: Result<Deployed, Reason>) -> Output {
        let deployed = deployed.unwrap_or_else(|reason| Deployed {
            failures: vec![reason],
            ..Deployed::default()
        });
        let mut output = Output {
            used: deployed.charts.iter().flat_map(fs::canonicalize).collect(),
            notes: deployed.notes,
            failures: deployed.failures,
            ..Output::default()
        };
        for release in deployed.releases {
            self.release(input, &release, 0, &mut output);
        }
        for (rank, release) in deployed.ranked {
            let before = output.loaded.len();
            self.release(input, &release, 0, &mut output);
            let objects = output.loaded[before..]
                .iter()
                .flat_map(|part| part.objects.clone());
            output.ranked.push((rank, objects.collect()));
        }
        output
    }

    /// Renders a release. If that fails, its local subcharts are rendered by themselves.
    fn release(&self, input: usize, release: &Release, depth: usize, output: &mut Output) {
        let mut loaded = match self.render(input, release, output) {
            Ok(loaded) => loaded,
            Err(reason) => {
                output.failures.push(reason);
                return self.subcharts(input, release, depth, output);
            }
        };
        if depth == 0 && loaded.objects.is_empty() && loaded.notes.is_empty() {
            let name = &release.name;
            let note = format!("the release {name} has no objects with these values");
            output.notes.push(note);
        }
        // The input may declare many releases.
        for note in &mut loaded.notes {
            if note.place.location.is_none() {
                note.place = release.place.clone();
            }
        }
        if let Chart::Folder(folder, _) = &release.chart {
            output.used.extend(fs::canonicalize(folder));
        }

        let failures = &mut output.failures;
        if release.options.has_placeholders {
            failures.extend(self.leave_out_dependent(input, release, &mut loaded));
        }
        if let Some(changes) = &release.changes {
            let changed = changes.apply(&loaded.objects, input, failures);
            // Post renderers get the output of Helm as it is.
            let namespace = Changes::new(&changes.by, Path::new(""))
                .with_namespace("", Some(&release.namespace))
                .keeping_namespaces();
            loaded.objects = Arc::new(namespace).apply(&changed, input, failures);
        }
        if release.options.is_offline {
            let notes = skipped::remove(&mut loaded.objects, skipped::ARGO);
            loaded.notes.extend(notes);
        }
        // A dependency that is rendered by itself has other names for its values.
        if depth == 0 {
            let installation = Installation::new(input, release.clone(), loaded.objects.clone());
            output.installations.push(installation);
        }
        output.loaded.push(loaded);
    }

    /// Renders the local dependencies of a chart that cannot be rendered as a whole.
    fn subcharts(&self, input: usize, parent: &Release, depth: usize, output: &mut Output) {
        if depth >= DEPTH {
            return;
        }
        let subcharts = subcharts::of(parent);
        output.used.extend(subcharts.disabled);
        for subchart in subcharts.enabled {
            self.release(input, &subchart, depth + 1, output);
        }
    }

    /// Leaves out the objects of a release that depend on a placeholder for a number or a switch.
    fn leave_out_dependent(
        &self,
        input: usize,
        release: &Release,
        loaded: &mut Loaded,
    ) -> Option<Reason> {
        let in_packed = |file: &Path| unpack(file).get("values.yaml").map(json::first);
        let defaults = match &release.chart {
            Chart::Folder(folder, _) => json::read(&folder.join("values.yaml")),
            Chart::Vendored(file, _) => in_packed(file).unwrap_or_default(),
            Chart::Named(wanted) => in_packed(&self.charts.find(wanted)?.file).unwrap_or_default(),
        };
        let Probe { names, values } = Probe::new(&release.values, &defaults);
        if names.is_empty() {
            return None;
        }

        let mut probe = release.clone();
        probe.values.extend(values);
        let probed = self.render(input, &probe, &mut Output::default());
        let probed = probed.unwrap_or_default().objects;
        placeholder::keep_independent(&mut loaded.objects, &probed).then(|| {
            let names = names.join(", ");
            let text =
                format!("some of its objects depend on {names}, which only its generator knows");
            Reason::new(Cause::Generator, text)
        })
    }

    fn render(
        &self,
        input: usize,
        release: &Release,
        output: &mut Output,
    ) -> Result<Loaded, Reason> {
        let name = placeholder::release_name(&release.name);
        if !template::is_release(&name) {
            return Err(format!("`{name}` is no name for a release of Helm").into());
        }
        let io =
            |error: std::io::Error| Reason::from(format!("its chart cannot be copied: {error}"));
        let scratch = tempfile::tempdir().map_err(io)?;
        let missing = |chart: ChartName| {
            let advice = self.advice(input);
            let reason = format!("the chart {chart} is not in the chart directory; {advice}");
            Reason::new(Cause::MissingChart, reason)
        };
        let mut files = HashMap::new();
        let (chart, shown) = match &release.chart {
            Chart::Folder(folder, shown) => {
                let copy = scratch.path().join("chart");
                let wanted = dependencies::wanted(folder, self.charts);
                output.missing.extend(wanted.iter().cloned());
                let chart = dependencies::complete(folder, &copy, self.charts).map_err(missing)?;
                let notes = wanted.iter().filter_map(|it| self.other_version(input, it));
                output.notes.extend(notes);
                (chart, shown.clone())
            }
            Chart::Named(wanted) => {
                if !self.charts.has(wanted) {
                    output.missing.push(wanted.clone());
                    output.notes.extend(self.other_version(input, wanted));
                }
                let packed = self.charts.find(wanted);
                let packed = packed.ok_or_else(|| missing(wanted.clone()))?;
                files = unpack(&packed.file);
                (packed.file, wanted.name.clone())
            }
            Chart::Vendored(file, shown) => {
                files = unpack(file);
                (file.clone(), shown.clone())
            }
        };
        let mut values = Vec::new();
        for own in &release.values {
            match &own.for_helm {
                ForHelm::File(text) => values.push(HelmValues::File(text.clone())),
                ForHelm::Packed(wanted) => {
                    let texts = wanted.texts(&files)?.into_iter();
                    values.extend(texts.map(|text| HelmValues::File(text.as_bytes().to_vec())));
                }
                ForHelm::Argument(argument) => values.push(HelmValues::Argument(argument.clone())),
            }
        }
        let rendering = Rendering {
            // A folder may have been copied.
            chart: match &release.chart {
                Chart::Folder(folder, _) => folder.clone(),
                Chart::Named(_) | Chart::Vendored(..) => chart.clone(),
            },
            release: name,
            namespace: release.namespace.clone(),
            values,
            options: HelmOptions {
                // This saves the run that would fail for lack of a connection.
                skips_schema: release.options.skips_schema || has_remote_schema(&files),
                ..release.options.clone().serving(self.api_versions)
            },
        };

        template::require_helm()?;
        let text = self.renderings.output(rendering, &chart).map_err(|error| {
            let name = &release.name;
            let command = format!("helm template {name} {shown} --values FILE | quorate check -");
            let text = format!(
                "`helm template` fails for the chart {shown}: {error}; to check it, run `{command}`"
            );
            Reason::helm_fails(&error, text)
        })?;
        let files = ReleaseFiles::new(release, self.charts, files);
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
            self.advance();
            let mut output = Output::default();
            let content = self.chart(*position, folder, &mut output);
            output.missing = dependencies::wanted(folder, self.charts);
            Some((*position, content, output))
        };
        let charts: Vec<_> = positions.par_iter().filter_map(render).collect();

        for (position, content, output) in charts {
            loaded[position] = content;
            self.used.extend(output.used);
            self.installations.extend(output.installations);
            self.missing.extend(output.missing);
        }
    }

    /// Renders the chart of an input. If that fails, its local subcharts are rendered by themselves.
    fn chart(&self, position: usize, folder: &Path, output: &mut Output) -> Loaded {
        let input = &self.inputs[position];
        let mut release = Release {
            name: "release-name".to_owned(),
            namespace: DEFAULT_NAMESPACE.to_owned(),
            chart: Chart::Folder(folder.to_owned(), input.name.clone()),
            values: Vec::new(),
            changes: None,
            options: HelmOptions::default(),
            place: Place::whole(position, input.name.as_str()),
        };

        if let Some((loaded, installation)) = self.with_only_values(position, &release, folder) {
            output.installations.push(installation);
            return loaded;
        }

        let own = match template::template(folder, self.charts, self.api_versions) {
            Ok(own) => own,
            Err(reason) => {
                let mut loaded = Loaded::not_rendered(position, input, &reason);
                self.subcharts(position, &release, 0, output);
                for part in output.loaded.drain(..) {
                    loaded.append(part);
                }
                return loaded;
            }
        };
        release.name = own.release;
        let mut files = ReleaseFiles::new(&release, self.charts, HashMap::new());
        files.is_chart_itself = true;

        let tested = own
            .test_values
            .and_then(|text| Values::file(position, "", text).ok());
        release.values.extend(tested.map(|values| Values {
            holder: Holder::Chart,
            ..values
        }));
        let loaded = rendered::load(position, input, &own.text, files);
        let installation = Installation::new(position, release, loaded.objects.clone());
        output.installations.push(installation);
        loaded
    }

    /// Renders a chart without `values.yaml`, if its other files of values leave no choice: `values-prod.yaml`, and then
    /// `values-prod-images.yaml`. `None` if it has no such files, or if they do not suffice.
    fn with_only_values(
        &self,
        position: usize,
        release: &Release,
        folder: &Path,
    ) -> Option<(Loaded, Installation)> {
        let files = paths_below(folder, 1).filter(|name| name.starts_with("values"));
        let stem = |name: String| name.strip_suffix(".yaml").map(str::to_owned);
        let stems: BTreeSet<String> = files.filter_map(stem).collect();
        let first = stems.first().filter(|first| *first != "values")?;
        let longer = format!("{first}-");
        if !stems.iter().skip(1).all(|stem| stem.starts_with(&longer)) {
            return None;
        }

        let mut release = release.clone();
        let chart = json::read(&folder.join(template::FILE));
        release.name = placeholder::as_release_name(chart["name"].as_str()?);
        let names: Vec<String> = stems.iter().map(|stem| format!("{stem}.yaml")).collect();
        for name in &names {
            let shown = name_of(&Path::new(&self.inputs[position].name).join(name));
            let text = unsaved::read(folder.join(name)).ok()?;
            let values = Values::file(position, &shown, text).ok()?;
            release.values.push(values);
        }

        let mut output = Output::default();
        self.release(position, &release, 0, &mut output);
        let installation = output.installations.pop()?;
        let mut loaded = output.loaded.pop()?;
        let names = names.join(" and ");
        let message = format!("checked with {names}, because it has no values.yaml");
        let note = Note::about_file(NoteKind::NotJudged, release.place, message);
        loaded.notes.push(note);
        Some((loaded, installation))
    }
}

/// Returns the objects of the inputs at these positions.
fn objects_at(loaded: &[Loaded], positions: &[usize]) -> impl Iterator<Item = Arc<Object>> {
    positions
        .iter()
        .flat_map(|position| loaded[*position].objects.iter().cloned())
}
