//! The settings that a container really runs with.
//!
//! A [`Launch`] reads the command, the arguments, the variables, `envFrom`, mounted `ConfigMaps` and start scripts, and knows from the
//! catalogue what the image does. Rules ask it, and search no script themselves.
//!
//! ```
//! use serde_json::json;
//! use workload::catalogue::Setting;
//! use workload::launch::{Answer, NoConfigMaps, Pod};
//! use workload::{Node, container::containers};
//!
//! let script = "echo starting; NAME=one; exec etcd --name=$NAME";
//! let spec = json!({ "containers": [{ "image": "etcd", "command": ["sh", "-ce", script] }] });
//! let spec = Node::root(&spec);
//! let launch = Pod::new(spec, None, &NoConfigMaps).launch(&containers(&spec)?[0])?;
//!
//! let Answer::Literal(name) = launch.value(Setting::Flag("--name")) else { unreachable!() };
//! assert_eq!(name.value, "one");
//! # Ok::<(), workload::FieldError>(())
//! ```

mod answer;
mod containers;
mod directories;
mod doubt;
mod files;
mod interpreter;
mod pod;
mod search;
mod start;
mod steps;
mod text;
mod traces;
mod variables;

use std::cell::OnceCell;
use std::rc::Rc;

use crate::catalogue::{Declared, Image, Setting, System, is_several};
use crate::container::Container;
use crate::{FieldError, glob, image};

pub use answer::{Answer, FileKey, Found, Limit, OfPod, Place, Reason};
pub use files::ConfigFile;
pub use pod::{ConfigMaps, NoConfigMaps, Pod};
pub use steps::{Hook, MOST_CONTAINERS, Step, whole_words};
pub use traces::{Seen, Trace, Traces, line_in};

use files::{Files, Mounts};
use start::Start;
use variables::Variables;

/// The settings that a container runs with. [`Pod::launch`] returns it.
pub struct Launch<'a> {
    pod: Rc<Pod<'a>>,
    container: Container<'a>,
    system: Option<&'static System>,
    /// The image that its own one is a copy of, if that has another name.
    original: Option<String>,
    /// The facts about its image, if the catalogue has any.
    image: Option<&'static Image>,
    mounts: Mounts<'a>,
    variables: Variables<'a>,
    start: Start<'a>,
    /// Most answers need no file, and each `ConfigMap` costs a look-up.
    files: OnceCell<Files>,
}

impl<'a> Launch<'a> {
    fn read(
        pod: &Rc<Pod<'a>>,
        container: &Container<'a>,
        system: Option<&'static System>,
    ) -> Result<Self, FieldError> {
        let mounts = Mounts::of(container.node.value());
        let variables = Variables::read(pod, container)?;
        let command = container.node.items_at("command")?;
        let arguments = container.node.items_at("args")?;
        let start = interpreter::run(pod, [&command, &arguments], system, &mounts, &variables)?;
        let is_declared = |wanted: &str| variables.declared().any(|(name, _)| name == wanted);
        let original = system.and_then(|_| image::original(container.image, is_declared));
        let name = original.as_deref().unwrap_or(container.image);
        Ok(Self {
            pod: Rc::clone(pod),
            container: container.clone(),
            system,
            image: system.and_then(|system| system.image(name)),
            original,
            mounts,
            variables,
            start,
            files: OnceCell::new(),
        })
    }

    /// Returns the container.
    pub fn container(&self) -> &Container<'a> {
        &self.container
    }

    /// Returns the name under which the catalogue knows its image. A mirror can have another one.
    pub fn image_name(&self) -> &str {
        self.original.as_deref().unwrap_or(self.container.image)
    }

    /// Returns the system that the container runs, if the catalogue knows it.
    pub fn system(&self) -> Option<&'static System> {
        self.system
    }

    /// Returns the value of a setting with which the system starts.
    ///
    /// The command line wins over a variable, and a variable over a file. Of two flags the last counts, of two other names the first.
    pub fn setting(&self, setting: &Declared<'_>) -> Answer<'a> {
        let Some((layer, answer)) = self.search(setting.names) else {
            return self.default(setting);
        };
        match (self.doubt(setting, layer), answer) {
            (Some(reason), Answer::Literal(_) | Answer::PerPod(_)) => Answer::Unknown(reason),
            (_, answer) => answer,
        }
    }

    /// Returns the value of a setting that has only this name.
    pub fn value(&self, name: Setting) -> Answer<'a> {
        self.setting(&Declared::named(&[name]))
    }

    /// Returns the value of the setting that the catalogue declares under this [`crate::catalogue::topic`].
    pub fn topic(&self, topic: &str) -> Answer<'a> {
        let setting = self.system.and_then(|system| system.setting(topic));
        setting.map_or(Answer::Unknown(Reason::NoDefault), |setting| {
            self.setting(setting)
        })
    }

    /// Returns the value that the manifests give a setting; `None` if they give it none.
    ///
    /// Unlike [`Self::setting`], it ignores everything that only might change the value, such as a script that cannot be read.
    pub fn written(&self, names: &[Setting]) -> Option<Answer<'a>> {
        self.search(names).map(|(_, answer)| answer)
    }

    /// Returns the value that the command line gives a setting, as [`Self::written`] does. It looks up no file.
    pub fn on_command_line(&self, names: &[Setting]) -> Option<Answer<'a>> {
        let flag = self
            .start
            .servers()
            .find_map(|call| self.flag(call, names))?;
        Some(flag.value.answer(flag.name, flag.word))
    }

    /// Returns whether the image decides a setting that the manifests do not name: it starts as it was built, and nothing hidden configures it.
    pub fn leaves_to_image(&self, setting: &Declared<'_>) -> bool {
        self.doubt(setting, search::Layer::Image).is_none()
    }

    fn default(&self, setting: &Declared<'_>) -> Answer<'a> {
        let is_set = |name: &Setting| self.written(&[*name]).is_some();
        let default = setting.defaults.iter().find(|default| {
            default.is_of(self.image_name())
                && (default.needs.is_empty() || default.needs.iter().any(is_set))
        });
        match (self.doubt(setting, search::Layer::Image), default) {
            (Some(reason), _) => Answer::Unknown(reason),
            (None, Some(default)) => Answer::Default(default.value),
            (None, None) => Answer::Unknown(Reason::NoDefault),
        }
    }

    /// Returns the field of the pod that a text such as `$(POD_NAME)` stands for. [`Answer::PerPod`] has such texts.
    pub fn of_pod(&self, text: &str) -> Option<OfPod> {
        self.variables
            .of_pod(text.strip_prefix("$(")?.strip_suffix(')')?)
    }

    /// Returns the words of all commands and assignments that prepare or start the system, with the values of known variables.
    pub fn words(&self) -> impl Iterator<Item = (&str, &Place<'a>)> {
        self.start
            .words
            .iter()
            .map(|word| (word.text.as_str(), &word.place))
    }

    /// Returns the names of the variables of `env`, each once, and whether their values stand in the manifest itself.
    pub fn declared_variables(&self) -> impl Iterator<Item = (&'a str, bool)> {
        self.variables.declared()
    }

    /// Returns the value that the kubelet gives a variable, and its place. References to unknown values stay in the text.
    pub fn variable(&self, name: &str) -> Option<(String, Place<'a>)> {
        self.variables
            .get(name)
            .map(|variable| (variable.text, variable.place))
    }

    /// Returns whether `env`, a readable `envFrom` or a script has a variable whose name `is_meant` accepts.
    pub fn has_variable(&self, is_meant: impl Fn(&str) -> bool) -> bool {
        self.variables.declared().any(|(name, _)| is_meant(name))
            || self.start.assignments.keys().any(|name| is_meant(name))
            || self
                .variables
                .inherited()
                .iter()
                .any(|(name, _)| is_meant(name))
    }

    /// Returns whether `is_meant` accepts a word of a command, the value of a variable, or a mounted file.
    pub fn has_text(&self, is_meant: impl Fn(&str) -> bool) -> bool {
        self.words().any(|(word, _)| is_meant(word))
            || self.start.has_input(&is_meant)
            || self.variables.values().any(&is_meant)
            || self
                .variables
                .inherited()
                .iter()
                .any(|(_, entry)| is_meant(&entry.text))
            || self
                .files()
                .all
                .iter()
                .any(|file| is_meant(&file.content.text))
    }

    /// Returns whether the system reads the file with a value for certain: its command names the file, or its image looks there.
    pub fn reads(&self, place: &Place<'_>) -> bool {
        let is_read = |file: &&files::File| {
            let folders = self.image.map_or(&[][..], |image| image.reads);
            self.files().are_named || folders.iter().any(|folder| is_within(&file.path, folder))
        };
        let mut files = self.files().configuration().filter(is_read);
        place.file.as_ref().is_none_or(|key| {
            files.any(|file| file.content.map == key.map && file.content.key == key.key)
        })
    }

    /// Returns whether the image has known places for configuration, and nothing leads it to the file with a value.
    pub fn overlooks(&self, place: &Place<'_>) -> bool {
        let (Some(image), Some(key)) = (self.image, &place.file) else {
            return false;
        };
        let mut files = self.files().all.iter();
        let Some(file) = files.find(|file| file.content.key == key.key) else {
            return false;
        };

        let mut paths = self.words().filter_map(|(word, _)| word.rsplit('=').next());
        let is_named = paths.any(|path| is_in(&file.path, path.trim_end_matches('/')));
        let is_moved = self.written(image.moved_by).is_some();
        self.starts_at_once() && !is_named && !is_moved && !self.reads(place)
    }

    /// Returns whether the container only waits, as a shell with the client of a system does.
    pub fn is_idle(&self) -> bool {
        !self.start.may_write()
    }

    /// Returns whether the container runs its system itself. People also start pods with the image to use its client.
    pub fn is_server(&self) -> bool {
        let programs = self
            .system
            .map_or(&[][..], |system| system.starting().programs);
        let is_known = |call: &start::Call<'_>| {
            call.way == start::Way::ImageScript || programs.contains(&call.program())
        };
        let has_ports = self
            .container
            .node
            .items_at("ports")
            .is_ok_and(|ports| !ports.is_empty());
        self.start.is_of_image
            || has_ports
            || self.start.servers().any(is_known)
            || self.names_others()
    }

    /// Returns whether its flags or variables name other members, or their number.
    pub fn names_others(&self) -> bool {
        let names = self.system.map_or(&[][..], |system| system.membership);
        names
            .iter()
            .filter(|name| !matches!(name, Setting::Key(_)))
            .any(|name| match self.written(&[*name]) {
                Some(Answer::Literal(found) | Answer::PerPod(found)) => is_several(&found.value),
                // A variable that is not shown at all says nothing.
                Some(Answer::Unknown(reason)) => reason
                    .partial_value()
                    .is_some_and(|text| is_several(text) && text != format!("$({})", name.name())),
                Some(Answer::Default(_)) | None => false,
            })
    }

    fn files(&self) -> &Files {
        let words = self.words().map(|(word, _)| word);
        self.files
            .get_or_init(|| Files::read(&self.pod, &self.mounts, words, &self.start.scripts))
    }
}

/// Returns whether a path in a container is `folder`, or inside it.
pub fn is_in(path: &str, folder: &str) -> bool {
    path.strip_prefix(folder)
        .is_some_and(|rest| rest.is_empty() || rest.starts_with('/'))
}

/// Returns whether `path` is in `folder`, which can be a glob.
fn is_within(path: &str, folder: &str) -> bool {
    is_in(path, folder) || glob::matches(folder, path)
}
