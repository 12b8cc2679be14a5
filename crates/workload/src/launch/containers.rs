//! Finds the system that each container of a pod runs, and the containers that prepare its files.

use std::rc::Rc;

use serde_json::Value;

use super::answer::{Limit, excerpt};
use super::files::{Files, Mounts};
use super::pod::{Pod, Prepared};
use super::variables::{MOST_SOURCES, inherited};
use super::{ConfigFile, Launch, Reason};
use crate::FieldError;
use crate::catalogue::{self, ContainerFacts, Restart, System};
use crate::configuration::Configuration;
use crate::container::{Container, Role, containers};
use crate::named::Named;
use crate::node::{items, text};
use crate::shell::Outline;

/// The most scripts that are followed from one command to recognise a system, or to read a probe.
const MOST_SCRIPTS: usize = 8;

/// The words of a command that names no file, so that all files count.
const NO_WORDS: [&str; 0] = [];

impl<'a> Pod<'a> {
    /// Returns the settings that one of its containers runs with.
    ///
    /// # Errors
    /// The command, the arguments or the variables have a wrong type.
    pub fn launch(self: &Rc<Self>, container: &Container<'a>) -> Result<Launch<'a>, FieldError> {
        let system = container
            .node
            .value()
            .and_then(|container| self.system_of(container));
        self.launch_as(container, system)
    }

    /// Does the same as [`Self::launch`] for a container whose system the caller knows, or does not need.
    ///
    /// # Errors
    /// Those of [`Self::launch`].
    pub fn launch_as(
        self: &Rc<Self>,
        container: &Container<'a>,
        system: Option<&'static System>,
    ) -> Result<Launch<'a>, FieldError> {
        Launch::read(self, container, system)
    }

    /// Returns the containers that run a system of the catalogue. Helpers with the image of the system count only if there is no server.
    ///
    /// # Errors
    /// Those of [`Self::launch`].
    pub fn servers(self: &Rc<Self>) -> Result<Vec<Launch<'a>>, FieldError> {
        let mut launches = Vec::new();
        for container in containers(&self.spec)? {
            let running = container
                .node
                .value()
                .filter(|_| container.role.is_long_running());
            if let Some(system) = running.and_then(|container| self.system_of(container)) {
                launches.push(self.launch_as(&container, Some(system))?);
            }
        }

        if launches.iter().any(Launch::is_server) {
            launches.retain(Launch::is_server);
        }
        Ok(launches)
    }

    /// Returns the system that one of its containers runs.
    pub fn system_of(&self, container: &Value) -> Option<&'static System> {
        let configuration = self.configuration(container);
        let facts = ContainerFacts::read(container).with_labels(self.labels);
        catalogue::system_of(&facts.with_configuration(&configuration))
    }

    /// Returns the work of a person that a container needs after a restart, unless the manifests show that it starts by itself.
    pub fn manual_restart(&self, container: &Value, system: &System) -> Option<&'static Restart> {
        let restart = system.restart()?;
        let mut configuration = Configuration::default();
        for (name, entry) in inherited(self, items(container, "envFrom")).iter().rev() {
            configuration.add_variable(name, &entry.text);
        }
        let mounts = Mounts::of(Some(container));
        for file in Files::read(self, &mounts, NO_WORDS, &[]).all {
            configuration.add_file(&file.content.key, &file.content.text);
        }

        let facts = ContainerFacts::read(container).with_configuration(&configuration);
        (!restart.is_automatic(&facts)).then_some(restart)
    }

    /// Returns the configuration of a container in `ConfigMaps`, as far as it can change which system the container runs.
    pub fn configuration(&self, container: &Value) -> Configuration {
        let mut configuration = Configuration::default();
        let mounts = Mounts::of(Some(container));
        let copier = self.copier(&mounts);
        let has_files = copier.is_some() || self.has_files(&mounts);
        let has_variables = items(container, "envFrom")
            .iter()
            .any(|source| source.get("configMapRef").is_some());
        if !has_files && !has_variables {
            return configuration;
        }

        let facts = ContainerFacts::read(container).with_labels(self.labels);
        let mut outline = facts.outline();
        let mut scripts = Vec::new();
        if has_files && catalogue::depends_on_scripts(&facts) {
            scripts = self.follow_scripts(&mounts, &mut outline);
        }
        if !scripts.is_empty() {
            configuration.outline = Some(outline.clone());
        }

        if catalogue::depends_on_configuration(
            &facts.with_configuration(&configuration),
            has_files,
            has_variables,
        ) {
            for (name, entry) in inherited(self, items(container, "envFrom")).iter().rev() {
                configuration.add_variable(name, &entry.text);
            }
            let files = Files::read(self, &mounts, &outline.words, &scripts);
            let copied = copier.filter(|it| {
                !files.are_named && self.reading.take(64 * items(it, "volumeMounts").len())
            });
            let copied =
                copied.map(|it| Files::read(self, &Mounts::of(Some(it)), NO_WORDS, &[]).all);
            let all = files.all.iter().chain(copied.iter().flatten());
            for file in all.filter(|file| file.is_meant || file.is_script) {
                configuration.add_file(&file.content.key, &file.content.text);
            }
        }
        configuration
    }

    fn has_files(&self, mounts: &Mounts<'_>) -> bool {
        mounts.all().iter().any(|mount| self.has_config_map(mount))
    }

    /// Returns an init container that can copy files from `ConfigMaps` into one of these mounts.
    fn copier(&self, mounts: &Mounts<'_>) -> Option<&'a Value> {
        let all = items(self.spec.value()?, "initContainers");
        let copiers = self.copiers.get_or_init(|| {
            let mut copiers = Named::default();
            let all = all.iter().map(|it| Mounts::of(Some(it))).enumerate();
            for (position, mounts) in all.filter(|(_, mounts)| self.has_files(mounts)) {
                for mount in mounts.all().iter().filter(|mount| self.is_writable(mount)) {
                    copiers.get_or_add(mount.volume, || position);
                }
            }
            copiers
        });
        let mut volumes = mounts.all().iter().map(|mount| mount.volume);
        all.get(*volumes.find_map(|volume| copiers.get(volume))?)
    }

    /// Adds the mounted scripts that a command starts to its outline, and returns their paths.
    fn follow_scripts(&self, mounts: &Mounts<'_>, outline: &mut Outline) -> Vec<String> {
        let mut paths = Vec::new();
        let mut next = 0;
        while let Some(program) = outline.programs.get(next) {
            next += 1;
            if !paths.contains(program)
                && let Some(script) = self.file(mounts, program)
            {
                if paths.len() == MOST_SCRIPTS {
                    self.reach(Limit::Scripts);
                    break;
                }
                paths.push(program.clone());
                outline.add_script(&script.text);
            }
        }
        paths
    }

    /// Returns the files from `ConfigMaps` that the command of a probe names, such as its script.
    pub fn files_of_command(&self, container: &Value, command: &[&str]) -> Vec<ConfigFile> {
        if command.is_empty() {
            return Vec::new();
        }
        let mounts = Mounts::of(Some(container));
        let words = Outline::of_command(command).words;
        let mut files = words.iter().filter_map(|word| self.file(&mounts, word));
        let first = files.by_ref().take(MOST_SCRIPTS).collect();
        if files.next().is_some() {
            self.reach(Limit::Scripts);
        }
        first
    }

    /// Returns the files that a container has from `ConfigMaps`. If its command names some of them, only those count.
    pub fn files_of(&self, container: &Value) -> Vec<ConfigFile> {
        let words = ContainerFacts::read(container).outline().words;
        let mounts = Mounts::of(Some(container));
        let files = Files::read(self, &mounts, &words, &[]).all.into_iter();
        let meant = files.filter(|file| file.is_meant);
        meant.map(|file| file.content).collect()
    }

    /// Returns the variables that a container has from `ConfigMaps` by `envFrom`, by name. The first of a name counts.
    pub fn variables_of(&self, container: &Value) -> Vec<(String, ConfigFile)> {
        // A source replaces the values of those before it. So the list ends at the last one that cannot be read, such as a Secret.
        let sources = items(container, "envFrom");
        let is_known = |source: &&Value| {
            self.config_map(text(&source["configMapRef"], "name"))
                .is_some()
        };
        let known = sources
            .iter()
            .rev()
            .take(MOST_SOURCES)
            .take_while(is_known)
            .count();
        inherited(self, &sources[sources.len() - known..])
    }

    /// Returns the init containers that write to a volume. Sidecars among them count, because they start first.
    pub(super) fn prepared(self: &Rc<Self>, volume: &str) -> Option<&Prepared> {
        self.prepared
            .get_or_init(|| self.read_prepared())
            .get(volume)
    }

    fn read_prepared(self: &Rc<Self>) -> Named<Prepared> {
        let mut volumes = Named::default();
        for container in containers(&self.spec).unwrap_or_default() {
            if !matches!(container.role, Role::Init | Role::Sidecar) {
                break;
            }
            let launch = self.launch_as(&container, None).ok();
            let start = launch.as_ref().map(|launch| &launch.start);
            if start.is_some_and(|start| !start.may_write()) {
                continue;
            }

            let reason = || Reason::Container(excerpt(container.name));
            let varies = start.is_none_or(|start| start.may_vary());
            let mounts = Mounts::of(container.node.value());
            for mount in mounts.all().iter().filter(|mount| self.is_writable(mount)) {
                let prepared: &mut Prepared = volumes.get_or_add(mount.volume, Prepared::default);
                prepared.writer.get_or_insert_with(reason);
                if varies {
                    prepared.varying_writer.get_or_insert_with(reason);
                }
            }
        }
        volumes
    }
}
