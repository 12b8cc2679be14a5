//! The form of a file in `catalogue`: read by the build script, and by the tests that render and check the files.

use std::collections::BTreeMap;

use serde::Deserialize;

/// Where a fact stands.
#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
pub(crate) struct Source {
    pub(crate) url: String,
    pub(crate) section: String,
    pub(crate) version: String,
}

/// One file.
#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
pub(crate) struct System {
    /// The name of the file, without `.toml`.
    #[serde(skip)]
    pub(crate) id: String,
    pub(crate) name: String,
    pub(crate) model: Model,
    pub(crate) group: Option<u32>,
    pub(crate) part_of: Option<String>,
    pub(crate) why: String,
    /// The source of `model` and `why`.
    pub(crate) source: String,
    /// The pages that the facts cite, by name.
    pub(crate) sources: BTreeMap<String, Source>,
    /// The systems that lose against this one if the rules of both match.
    #[serde(default)]
    pub(crate) before: Vec<String>,
    pub(crate) rule: Vec<Rule>,
    pub(crate) seen: Vec<Seen>,
    /// Containers that look like the system, but run none.
    #[serde(default)]
    pub(crate) near_miss: Vec<Seen>,
    #[serde(default)]
    pub(crate) membership: Vec<Setting>,
    /// The settings that rules ask for, by their topic.
    #[serde(default)]
    pub(crate) setting: BTreeMap<String, Declared>,
    pub(crate) start: Option<Start>,
    #[serde(default)]
    pub(crate) image: Vec<Image>,
    /// The system whose `start`, `image` and `setting` this one shares, because it is the same program.
    pub(crate) same_program_as: Option<String>,
    pub(crate) static_pod: Option<StaticPod>,
    pub(crate) refusable: Option<Refusable>,
    pub(crate) waits_for_all: Option<WaitsForAll>,
    /// Whether clients run with the image and the variables of a server.
    #[serde(default)]
    pub(crate) alike_clients: bool,
    #[serde(default)]
    pub(crate) founds: Vec<Founds>,
    #[serde(default)]
    pub(crate) full_copies: bool,
    pub(crate) default_heap: Option<DefaultHeap>,
    #[serde(default)]
    pub(crate) heap: Vec<Setting>,
    #[serde(default)]
    pub(crate) probe: Vec<Probe>,
    pub(crate) liveness: Option<Liveness>,
    pub(crate) copying: Option<Copying>,
    #[serde(default)]
    pub(crate) data: Vec<Data>,
    /// Why it has no data that must survive.
    pub(crate) no_data: Option<String>,
    /// Why it has no `data`, although its members keep some.
    pub(crate) unknown_data: Option<String>,
    pub(crate) needs_data: Option<NeedsData>,
    pub(crate) restart: Option<Restart>,
    /// Why its members may keep no data that must survive.
    pub(crate) may_be_temporary: Option<String>,
    #[serde(default)]
    pub(crate) port: Vec<Port>,
    #[serde(default)]
    pub(crate) resource: Vec<Resource>,
    /// The conditions for its survival that manifests cannot show.
    #[serde(default)]
    pub(crate) assumes: Vec<String>,
    #[serde(default)]
    pub(crate) cluster: Vec<ClusterSign>,
    #[serde(default)]
    pub(crate) fault: Vec<Fault>,
    #[serde(default)]
    pub(crate) doubt: Vec<Doubt>,
    #[serde(default)]
    pub(crate) copies: Vec<Copies>,
    pub(crate) votes: Option<Votes>,
    #[serde(default)]
    pub(crate) kept: Vec<Kept>,
    pub(crate) private_file: Option<PrivateFile>,
    #[serde(default)]
    pub(crate) memory: Vec<Memory>,
    /// The programs that connect to a server.
    #[serde(default)]
    pub(crate) clients: Vec<String>,
    /// The words in the answers that each running member gives to probes.
    #[serde(default)]
    pub(crate) answers: Vec<String>,
    /// The words by which a probe asks whether a member leads.
    #[serde(default)]
    pub(crate) leading: Vec<String>,
    /// Whether a replica takes over only if another program promotes it.
    #[serde(default)]
    pub(crate) needs_failover: bool,
}

#[derive(Clone, Copy, Debug, Deserialize, PartialEq)]
#[serde(rename_all = "lowercase")]
pub(crate) enum Model {
    Majority,
    None,
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
pub(crate) struct Rule {
    /// Empty for a rule that recognises the system whatever the image is called.
    #[serde(default)]
    pub(crate) images: Vec<String>,
    #[serde(default)]
    pub(crate) all: Vec<Condition>,
    #[serde(default)]
    pub(crate) when: Vec<Condition>,
    #[serde(default)]
    pub(crate) unless: Vec<Condition>,
    /// Needed where there are conditions.
    pub(crate) source: Option<String>,
}

#[derive(Deserialize)]
#[serde(untagged, deny_unknown_fields)]
#[serde(
    expecting = "a condition is `word`, `program`, `line`, `env`, `name`, `port`, `mount` or `several`; `line` and `env` can have `lacks`, and `env` can have `is`"
)]
pub(crate) enum Condition {
    Word { word: String },
    Program { program: String },
    Line { line: String },
    LineLacks { line: String, lacks: Vec<String> },
    Env { env: String },
    EnvIs { env: String, is: String },
    EnvLacks { env: String, lacks: Vec<String> },
    Name { name: String },
    Port { port: u16 },
    Mount { mount: String },
    Several { several: bool },
}

/// An image found in a published manifest or chart.
#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
pub(crate) struct Seen {
    pub(crate) image: String,
    /// `repository:path@commit`.
    #[serde(rename = "in")]
    pub(crate) place: String,
    #[serde(default)]
    pub(crate) command: Vec<String>,
    #[serde(default)]
    pub(crate) env: BTreeMap<String, String>,
    /// The label `app.kubernetes.io/name` of the pod.
    pub(crate) name: Option<String>,
    #[serde(default)]
    pub(crate) ports: Vec<u16>,
    #[serde(default)]
    pub(crate) mounts: Vec<String>,
    /// The file in its `ConfigMap`.
    pub(crate) config: Option<String>,
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
pub(crate) struct Setting {
    #[serde(flatten)]
    pub(crate) name: Name,
    /// For `membership`: a member that this list leaves out does not start.
    #[serde(default)]
    pub(crate) all: bool,
    pub(crate) source: String,
}

/// The name of a setting.
#[derive(Debug, Deserialize)]
#[serde(rename_all = "lowercase")]
pub(crate) enum Name {
    Flag(String),
    Env(String),
    Key(String),
    Label(String),
}

/// The heap that an image sets if nothing else does.
#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
pub(crate) struct DefaultHeap {
    pub(crate) image: String,
    pub(crate) env: String,
    pub(crate) mebibytes: i64,
    pub(crate) source: String,
}

/// The value of a setting with which a member founds a cluster of its own.
#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
pub(crate) struct Founds {
    #[serde(flatten)]
    pub(crate) name: Name,
    pub(crate) is: String,
    pub(crate) source: String,
}

#[derive(Clone, Copy, Debug, Deserialize)]
#[serde(rename_all = "lowercase")]
pub(crate) enum Asks {
    Member,
    Peers,
    Quorum,
    Primary,
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
pub(crate) struct Probe {
    #[serde(flatten)]
    pub(crate) handler: Handler,
    pub(crate) asks: Asks,
    #[serde(default)]
    pub(crate) alone: bool,
    /// With `asks = "primary"`: it passes on all members except the primary.
    #[serde(default)]
    pub(crate) replica: bool,
    /// The first version in which this is no longer true.
    pub(crate) before: Option<String>,
    /// The first version of each line of releases that answers it; none if all do.
    #[serde(default)]
    pub(crate) since: Vec<String>,
    pub(crate) source: String,
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
pub(crate) struct Copying {
    pub(crate) exec: Vec<String>,
    pub(crate) unless: String,
    pub(crate) source: String,
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
pub(crate) struct Liveness {
    pub(crate) advised: bool,
    pub(crate) note: String,
    pub(crate) path: Option<String>,
    pub(crate) source: String,
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
pub(crate) struct Data {
    #[serde(flatten)]
    pub(crate) place: Place,
    /// The image that keeps it there, unless a setting says otherwise.
    pub(crate) image: Option<String>,
    /// Each member makes a folder of its own there.
    #[serde(default)]
    pub(crate) own: bool,
    pub(crate) source: String,
}

/// A directory, or the setting that names it.
#[derive(Debug, Deserialize)]
#[serde(rename_all = "lowercase")]
pub(crate) enum Place {
    Path(String),
    Flag(String),
    Env(String),
    Key(String),
}

/// The request or the command of a probe.
#[derive(Debug, Deserialize)]
#[serde(rename_all = "lowercase")]
pub(crate) enum Handler {
    Http(String),
    Exec(String),
    Port(u16),
}

/// The failure if a member comes back without its data.
#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
pub(crate) struct NeedsData {
    /// Whether the finding about an `emptyDir` reports it.
    #[serde(default)]
    pub(crate) in_empty_dir: bool,
    pub(crate) why: String,
    pub(crate) source: String,
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
pub(crate) struct Restart {
    pub(crate) why: String,
    pub(crate) fix: String,
    pub(crate) each_pod: Option<String>,
    /// The probes that pass before that work is done.
    #[serde(default)]
    pub(crate) passing: Vec<String>,
    #[serde(default)]
    pub(crate) unless: Vec<Condition>,
    pub(crate) source: String,
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
pub(crate) struct Port {
    pub(crate) name: String,
    pub(crate) number: u16,
    /// Whether the members connect to each other on it.
    #[serde(default)]
    pub(crate) peer: bool,
    pub(crate) source: String,
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
pub(crate) struct Resource {
    pub(crate) group: String,
    pub(crate) kind: String,
    pub(crate) field: String,
    pub(crate) source: String,
}

/// A setting with all its names.
#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
pub(crate) struct Declared {
    pub(crate) names: Vec<Setting>,
    pub(crate) file: Option<String>,
    #[serde(default)]
    pub(crate) at_run_time: bool,
    #[serde(default)]
    pub(crate) default: Vec<ImageDefault>,
    #[serde(default)]
    pub(crate) what: String,
    #[serde(default)]
    pub(crate) fix: String,
    pub(crate) except: Option<String>,
    pub(crate) image: Option<String>,
    pub(crate) before: Option<String>,
}

/// The value that an image gives a setting.
#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
pub(crate) struct ImageDefault {
    pub(crate) image: String,
    pub(crate) value: String,
    pub(crate) since: Option<String>,
    #[serde(default)]
    pub(crate) needs: Vec<String>,
    pub(crate) source: String,
}

/// The programs that start a system.
#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
pub(crate) struct Start {
    pub(crate) programs: Vec<String>,
    #[serde(default)]
    pub(crate) scripts: Vec<String>,
    #[serde(default)]
    pub(crate) script_reads_variables: bool,
    pub(crate) key_flag: Option<String>,
    #[serde(default)]
    pub(crate) directives: bool,
    #[serde(default)]
    pub(crate) foreign_files: Vec<String>,
    pub(crate) sources: Vec<String>,
}

/// The ways in which an image takes configuration.
#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
pub(crate) struct Image {
    pub(crate) name: String,
    pub(crate) entrypoint: Option<String>,
    #[serde(default)]
    pub(crate) reads: Vec<String>,
    #[serde(default)]
    pub(crate) extended_by: Vec<String>,
    #[serde(default)]
    pub(crate) moved_by: Vec<String>,
    pub(crate) sources: Vec<String>,
}

/// The pod of a system on the nodes of a control plane.
#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
pub(crate) struct StaticPod {
    pub(crate) name: String,
    pub(crate) source: String,
}

/// A command of probes that the server can refuse.
#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
pub(crate) struct Refusable {
    pub(crate) command: String,
    pub(crate) answer: String,
    pub(crate) others: Vec<String>,
    pub(crate) source: String,
}

/// A request that waits until all members are healthy.
#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
pub(crate) struct WaitsForAll {
    pub(crate) parameter: String,
    pub(crate) instead: String,
    pub(crate) source: String,
}

/// Something that the manifests of a pod can contain. In names, a flag begins with `-` and a variable with `$`; others are keys.
#[derive(Deserialize)]
#[serde(rename_all = "snake_case", deny_unknown_fields)]
pub(crate) enum Sign {
    Set(Vec<String>),
    Value { of: Vec<String>, is: Globs },
    On(Vec<String>),
    Above { of: Vec<String>, limit: u32 },
    AboveMembers(Vec<String>),
    PodAddress(Vec<String>),
    Command(Globs),
    OnStop(Globs),
    Runs(Globs),
    FoundsWithFewer(Globs),
    Text(Globs),
    Setup(Globs),
    Exec(Globs),
    Image(Globs),
    All(Vec<Sign>),
    FewerThan(u32),
}

/// Patterns in lower case.
#[derive(Deserialize)]
#[serde(try_from = "Vec<String>")]
pub(crate) struct Globs(pub(crate) Vec<String>);

impl TryFrom<Vec<String>> for Globs {
    type Error = String;

    fn try_from(globs: Vec<String>) -> Result<Self, String> {
        match globs.iter().find(|glob| glob.to_lowercase() != **glob) {
            Some(glob) => Err(format!("write {glob} in lower case")),
            None => Ok(Self(globs)),
        }
    }
}

/// Evidence that the members form one system.
#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
pub(crate) struct ClusterSign {
    pub(crate) when: Vec<Sign>,
    #[serde(default)]
    pub(crate) unless: Vec<Sign>,
    pub(crate) assumes: Option<String>,
    pub(crate) source: String,
}

/// A setting that is a finding.
#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
pub(crate) struct Fault {
    pub(crate) code: String,
    pub(crate) when: Vec<Sign>,
    #[serde(default)]
    pub(crate) unless: Vec<Sign>,
    pub(crate) why: String,
    pub(crate) fix: String,
    pub(crate) source: String,
}

/// A setting that lowers a fact without a finding.
#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
pub(crate) struct Doubt {
    pub(crate) code: String,
    pub(crate) fact: About,
    #[serde(default)]
    pub(crate) state: Effect,
    #[serde(default)]
    pub(crate) rows: Rows,
    #[serde(default)]
    pub(crate) when: Vec<Sign>,
    #[serde(default)]
    pub(crate) unless: Vec<Sign>,
    pub(crate) why: String,
    pub(crate) fix: String,
    pub(crate) source: String,
}

#[derive(Debug, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub(crate) enum About {
    OneCluster,
    Tolerated,
    Data,
    Rejoins,
    Restarts,
}

#[derive(Debug, Default, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub(crate) enum Effect {
    #[default]
    Unknown,
    AtRisk,
    Refuted,
}

#[derive(Debug, Default, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub(crate) enum Rows {
    #[default]
    OfFact,
    Failures,
    Maintenance,
    FullRestart,
    All,
}

/// The members that have a copy of something, and those that a write needs. Without `needs`, it needs a majority.
#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
pub(crate) struct Copies {
    pub(crate) what: String,
    #[serde(default)]
    pub(crate) when: Vec<Sign>,
    #[serde(default)]
    pub(crate) unless: Vec<Sign>,
    #[serde(default)]
    pub(crate) copies: Count,
    pub(crate) needs: Option<Count>,
    #[serde(default)]
    pub(crate) spread_by: Vec<String>,
    pub(crate) fix: String,
    pub(crate) source: String,
}

#[derive(Default, Deserialize)]
#[serde(default, deny_unknown_fields)]
pub(crate) struct Count {
    pub(crate) of: Vec<String>,
    pub(crate) word: usize,
    pub(crate) plus: i64,
    pub(crate) default: Option<i64>,
}

/// The ways in which a list of members gives them different votes.
#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
pub(crate) struct Votes {
    pub(crate) names: Vec<String>,
    pub(crate) observer: String,
    pub(crate) weight: String,
    pub(crate) group: String,
    pub(crate) sources: Vec<String>,
}

/// A directory that must outlive the pod. The first of a system is the main one, and also has the settings of `data`.
#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
pub(crate) struct Kept {
    pub(crate) what: String,
    #[serde(default)]
    pub(crate) names: Vec<String>,
    /// The first that fits the image counts.
    #[serde(default)]
    pub(crate) default: Vec<ImageDirectory>,
    pub(crate) assumes: Option<String>,
    pub(crate) sources: Vec<String>,
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
pub(crate) struct ImageDirectory {
    pub(crate) path: String,
    pub(crate) image: Option<String>,
    pub(crate) volume: Option<String>,
    pub(crate) since: Option<String>,
    pub(crate) before: Option<String>,
}

/// A file on the volume that the system refuses if its group can read it.
#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
pub(crate) struct PrivateFile {
    pub(crate) what: String,
    pub(crate) path: String,
    pub(crate) image: String,
    pub(crate) unless: Vec<Sign>,
    pub(crate) source: String,
}

/// A setting for the memory that a system fills with data.
#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
pub(crate) struct Memory {
    pub(crate) names: Vec<String>,
    pub(crate) units: BTreeMap<String, String>,
    pub(crate) percent: i64,
    pub(crate) source: String,
}
