//! The answers of a [`super::Launch`].

use std::fmt;

use crate::Node;
use crate::catalogue::Setting;
use crate::quote::Quote;
use crate::shell::Problem;

/// The value of a setting.
#[derive(Debug, Clone)]
pub enum Answer<'a> {
    /// All pods have this value.
    Literal(Found<'a>),
    /// Each pod has a value of its own. Its varying parts stay in the text, as in `$(POD_NAME).etcd`.
    PerPod(Found<'a>),
    /// The manifests do not set it, so the image uses this value.
    Default(&'static str),
    /// The manifests do not show the value.
    Unknown(Reason),
}

impl<'a> Answer<'a> {
    /// Returns the value if the manifests give all pods the same one.
    pub fn literal(self) -> Option<Found<'a>> {
        match self {
            Self::Literal(found) => Some(found),
            _ => None,
        }
    }

    /// Returns the value if each pod has its own.
    pub fn per_pod(self) -> Option<Found<'a>> {
        match self {
            Self::PerPod(found) => Some(found),
            _ => None,
        }
    }
}

/// A value in the manifests.
#[derive(Debug, Clone)]
pub struct Found<'a> {
    /// The flag, the variable or the key that has it.
    pub name: Setting,
    /// The value; empty for a flag without one.
    pub value: String,
    /// For a flag, the word with its name, such as `-leader-elect=false`. Otherwise empty.
    pub word: String,
    /// The place to change it.
    pub place: Place<'a>,
}

/// The place of a value.
#[derive(Debug, Clone)]
pub struct Place<'a> {
    /// The field of the container that has the value, or that refers to `file`.
    pub field: Node<'a>,
    /// The entry of a `ConfigMap` that has the value.
    pub file: Option<FileKey>,
}

/// An entry of a `ConfigMap`.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct FileKey {
    /// The name of the `ConfigMap`.
    pub map: String,
    /// The key in its `data`.
    pub key: String,
}

/// A field that differs between the pods of a StatefulSet.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum OfPod {
    /// The name, such as `zk-0`.
    Name,
    /// The number at the end of the name.
    Ordinal,
}

/// The reason why a value is not known.
#[derive(Debug, Clone, PartialEq, Eq)]
#[non_exhaustive]
pub enum Reason {
    /// A script cannot be parsed.
    Syntax(Problem),
    /// The container runs this script or program, whose effect is not known.
    Program(String),
    /// A script computes a value or a command, of which this text is known.
    Computed(String),
    /// A script starts the system in several ways.
    Branches,
    /// The value has this text, with a variable that the manifests do not show.
    Variable(String),
    /// A source of `envFrom` cannot be read.
    EnvFrom,
    /// A script changes files before the system starts.
    ChangedFiles,
    /// This init container or sidecar can configure the system.
    Container(String),
    /// A `postStart` hook can configure the system.
    Hook,
    /// The command skips the script of the image that reads the variables.
    SkipsEntrypoint,
    /// The volume at this path can hold configuration.
    Mount(String),
    /// This flag or variable adds configuration, or names another place for it.
    Overridden(&'static str),
    /// Several files have the setting, or a file has it in an unknown notation.
    Files,
    /// The scripts, variables or files are too large.
    TooLarge,
    /// Quorate reads only a part of the pod.
    Limit(Limit),
    /// The manifests do not set it, and the catalogue does not know the default of this image.
    NoDefault,
}

/// A limit on the work for one pod.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
#[non_exhaustive]
pub enum Limit {
    /// The size of files and variables.
    Bytes,
    /// The number of `ConfigMaps`, of their mounts, and of the sources of a volume or of `envFrom`.
    ConfigMaps,
    /// The length of the path of a mount.
    Path,
    /// The number of mounted scripts that a command runs.
    Scripts,
    /// The number of references to variables in the values of one setting.
    References,
}

impl fmt::Display for Limit {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(match self {
            Self::Bytes => "larger files or variables than Quorate reads",
            Self::ConfigMaps => "more sources of configuration than Quorate reads",
            Self::Path => "a longer mountPath than Quorate reads",
            Self::Scripts => "more scripts than Quorate reads",
            Self::References => "more variables in one setting than Quorate reads",
        })
    }
}

impl Reason {
    /// Returns the part of the value that is known, with the references to the rest.
    pub fn partial_value(&self) -> Option<&str> {
        match self {
            Self::Computed(text) | Self::Variable(text) => Some(text),
            _ => None,
        }
    }
}

/// Returns the name or the path at the beginning of a text, for a reason.
pub(super) fn excerpt(text: &str) -> String {
    Quote::name(text).into()
}

impl fmt::Display for Reason {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Syntax(problem) => write!(f, "the start script cannot be read: {problem}"),
            Self::Program(name) => write!(f, "the container runs {name}, which can change it"),
            Self::Computed(text) => write!(f, "the start script computes {text}"),
            Self::Branches => f.write_str("the start script can start the pods in different ways"),
            Self::Variable(text) => write!(f, "the manifests do not show the value of {text}"),
            Self::EnvFrom => f.write_str("a source of envFrom cannot be read"),
            Self::ChangedFiles => f.write_str("the start script can change configuration files"),
            Self::Container(name) => write!(f, "container {name:?} can change it"),
            Self::Hook => f.write_str("the postStart hook can change it"),
            Self::SkipsEntrypoint => {
                f.write_str("the command skips the script of the image that reads the variables")
            }
            Self::Mount(path) => write!(f, "the volume at {path} can change it"),
            Self::Overridden(name) => write!(f, "{name} can change it"),
            Self::Files => f.write_str("the configuration files do not show a single value"),
            Self::TooLarge => f.write_str("the scripts and variables are too large to read"),
            Self::Limit(limit) => write!(f, "the pod has {limit}"),
            Self::NoDefault => f.write_str(
                "the manifests do not set it, and the default of the image is not known",
            ),
        }
    }
}
