//! The reasons why a setting may have another value than the manifests show.
//!
//! A value is in doubt if something hidden can set it in the same layer or in one that wins. So a flag has the fewest doubts, and the
//! default of an image has all. They miss changes at run time, and an image that differs from what its name promises.

use super::answer::excerpt;
use super::files::Mount;
use super::search::Layer;
use super::start::{Call, Way};
use super::text::Certainty;
use super::{Launch, Reason, is_in, is_within};
use crate::catalogue::{Declared, Setting, Starting, System};
use crate::shell::file_name;

impl Launch<'_> {
    /// Returns the first reason to doubt a value from this layer.
    pub(super) fn doubt(&self, setting: &Declared<'_>, layer: Layer) -> Option<Reason> {
        let mut doubt = self
            .start
            .problem
            .clone()
            .or_else(|| self.doubt_of_command_line(setting, layer));
        if layer >= Layer::Variable {
            doubt = doubt
                .or_else(|| self.start.hidden.clone())
                .or_else(|| {
                    self.start
                        .servers()
                        .find_map(|call| self.doubt_of_server(call, layer))
                })
                .or_else(|| self.doubt_of_env_from(setting, layer))
                .or_else(|| self.doubt_of_written_files(setting, layer))
                .or_else(|| self.doubt_of_image(setting, layer));
        }
        if layer >= Layer::File && doubt.is_none() && setting.keys().next().is_some() {
            // A file that is not read can have the key.
            self.files();
            doubt = self.pod.reached_limit().map(Reason::Limit);
        }
        if layer == Layer::Image {
            doubt = doubt.or_else(|| self.doubt_of_default(setting));
        }
        doubt
    }

    pub(super) fn starting(&self) -> &'static Starting {
        self.system.map_or(&Starting::UNKNOWN, System::starting)
    }

    /// Checks that all ways to start the system agree, and that no unknown argument can replace the value.
    fn doubt_of_command_line(&self, setting: &Declared<'_>, layer: Layer) -> Option<Reason> {
        let has_key_flag = self.starting().key_flag.is_some();
        let is_flag = |name: &Setting| {
            matches!(name, Setting::Flag(_)) || has_key_flag && matches!(name, Setting::Key(_))
        };
        if !setting.names.iter().any(is_flag) {
            return None;
        }

        let mut values = Vec::new();
        for call in self.start.servers() {
            let flag = self.flag(call, setting.names);
            // A word after a flag is its value. Any other unknown word can hold more flags.
            let later = call
                .words
                .get(flag.as_ref().map_or(0, |flag| flag.position)..)
                .unwrap_or_default();
            let unknown = later.windows(2).find(|pair| {
                let is_value = pair[0].text.starts_with('-') && !pair[0].text.contains('=');
                pair[1].certainty > Certainty::PerPod
                    && pair[1].text.starts_with(['$', '`'])
                    && !is_value
            });
            if let Some(pair) = unknown {
                return Some(Reason::Computed(excerpt(&pair[1].text)));
            }
            values.push(flag.map(|flag| flag.value.text));
        }

        let may_be_skipped = layer == Layer::CommandLine
            && values.len() == 1
            && self.start.servers().all(|call| call.is_conditional);
        (may_be_skipped || values.windows(2).any(|pair| pair[0] != pair[1]))
            .then_some(Reason::Branches)
    }

    /// Checks that a call is the system itself, and that the script of the image runs if the system needs it.
    fn doubt_of_server(&self, call: &Call<'_>, layer: Layer) -> Option<Reason> {
        let starting = self.starting();
        let program = call.words.first().map_or("", |word| word.text.as_str());
        let is_known = starting.programs.contains(&call.program());
        let is_script =
            file_name(program).strip_suffix(".sh").is_some() && !program.starts_with('-');

        let is_unknown = match call.way {
            _ if is_known && call.way != Way::UnknownScript => false,
            Way::UnknownScript => true,
            Way::Arguments | Way::ImageScript => is_script,
            Way::Direct => is_script || !starting.programs.is_empty(),
        };
        if is_unknown {
            return Some(Reason::Program(excerpt(program)));
        }

        let runs_script = match call.way {
            Way::ImageScript => true,
            // Arguments replace a script that is only the `CMD` of the image.
            Way::Arguments => {
                call.words.is_empty()
                    || self
                        .image
                        .map_or(!is_known, |image| image.entrypoint.is_some())
            }
            Way::Direct | Way::UnknownScript => false,
        };
        (starting.script_reads_variables && !runs_script && layer != Layer::File)
            .then_some(Reason::SkipsEntrypoint)
    }

    /// Checks that no Secret can set a variable that wins.
    fn doubt_of_env_from(&self, setting: &Declared<'_>, layer: Layer) -> Option<Reason> {
        for name in setting.names {
            let Setting::Env(name) = name else { continue };
            if !self.start.assignments.contains_key(*name) && self.variables.may_be_hidden(name) {
                return Some(Reason::EnvFrom);
            }
            if self.exported(name).is_some() {
                return None;
            }
        }
        // Any variable can matter to an image.
        (layer == Layer::Image && self.variables.may_be_hidden("")).then_some(Reason::EnvFrom)
    }

    /// Checks that no script writes a file that wins. The scripts of images keep files that exist.
    fn doubt_of_written_files(&self, setting: &Declared<'_>, layer: Layer) -> Option<Reason> {
        let is_by_file = layer >= Layer::File || self.starting().script_reads_variables;
        // The file of another setting has nothing else in it.
        let others = self.system.map_or(&[][..], System::settings).iter();
        let other_files: Vec<_> = others
            .filter_map(|other| other.file)
            .filter(|file| Some(*file) != setting.file)
            .collect();
        let may_matter = |path: &String| !other_files.contains(&file_name(path));
        if is_by_file && (self.start.has_other_calls() || self.start.outputs.iter().any(may_matter))
        {
            return Some(Reason::ChangedFiles);
        }

        self.mounts.all().iter().find_map(|mount| {
            if setting.file == Some(file_name(mount.path)) {
                return Some(Reason::Mount(excerpt(mount.path)));
            }
            let prepared = self.pod.prepared(mount.volume)?;
            if layer >= Layer::File || setting.file.is_some() {
                &prepared.writer
            } else {
                &prepared.varying_writer
            }
            .clone()
        })
    }

    /// Checks the other ways in which the image takes configuration. They concern the settings that its configuration file can have.
    fn doubt_of_image(&self, setting: &Declared<'_>, layer: Layer) -> Option<Reason> {
        let is_script = |mount: &&Mount<'_>| {
            let entrypoint = self.image.and_then(|image| image.entrypoint);
            self.starting()
                .scripts
                .iter()
                .copied()
                .chain(entrypoint)
                .any(|script| is_in(script, mount.path))
        };
        if let Some(mount) = self.mounts.all().iter().find(is_script) {
            return Some(Reason::Mount(excerpt(mount.path)));
        }

        let keys = || setting.keys();
        if setting.file.is_some() || keys().next().is_none() && layer != Layer::Image {
            return None;
        }
        let is_generated = self.starting().script_reads_variables;
        if layer == Layer::Variable && !is_generated {
            return None;
        }

        if let Some(image) = self.image {
            let adds = |name: &&&str| {
                self.exported(name).is_some_and(|value| {
                    value.certainty != Certainty::Literal
                        || keys().any(|key| value.text.contains(key))
                })
            };
            let moves = image
                .moved_by
                .iter()
                .find(|name| layer != Layer::File && self.written(&[**name]).is_some());
            if let Some(name) = image
                .extended_by
                .iter()
                .find(adds)
                .copied()
                .or(moves.map(Setting::name))
            {
                return Some(Reason::Overridden(name));
            }
        }
        if layer == Layer::File {
            return None;
        }

        let mut mounts = self.mounts.all().iter().enumerate();
        let (_, mount) = mounts.find(|(position, mount)| {
            let is_read = match self.image {
                Some(image) => image
                    .reads
                    .iter()
                    .any(|folder| is_within(mount.path, folder) || is_in(folder, mount.path)),
                None => {
                    layer == Layer::Image
                        && self.pod.is_configuration(mount)
                        && !self
                            .start
                            .scripts
                            .iter()
                            .any(|script| is_in(script, mount.path))
                }
            };
            // A mounted file takes the place of a generated one, with all its settings.
            is_read
                && (is_generated
                    || self.image.is_none()
                    || !self.files().complete.contains(position))
        })?;
        Some(Reason::Mount(excerpt(mount.path)))
    }

    /// Checks that nothing else can set what the manifests leave out.
    fn doubt_of_default(&self, setting: &Declared<'_>) -> Option<Reason> {
        if self.start.servers().next().is_none() {
            return Some(Reason::NoDefault);
        }
        if self
            .container
            .node
            .value_at("lifecycle.postStart")
            .is_some()
        {
            return Some(Reason::Hook);
        }
        if let Some(name) = self
            .pod
            .twin(&self.container)
            .filter(|_| setting.is_set_at_run_time)
        {
            return Some(Reason::Container(excerpt(name)));
        }

        // A file can have the key in a notation that `configuration::value` does not know.
        let is_mentioned = |key: &str| {
            self.files()
                .all
                .iter()
                .any(|file| file.content.text.contains(key))
        };
        setting.keys().any(is_mentioned).then_some(Reason::Files)
    }
}
