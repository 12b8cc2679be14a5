//! Looks for the signs of the catalogue in everything that a pod shows.
//!
//! Charts copy and edit their configuration before the system starts, so [`Launch::setting`] is often in doubt. A value that stands
//! anywhere in the pod then still counts as a trace: it proves no fault, but the map cannot ignore it. Traces miss values in Secrets,
//! and those that a script puts together from parts.

use std::cell::OnceCell;

use super::{Answer, FileKey, Found, Hook, Launch, Limit, Place, Step};
use crate::catalogue::{Declared, Setting, Sign, Signs, Starting};
use crate::configuration::Format;
use crate::container::Role;
use crate::quote::Quote;
use crate::shell::assignment;
use crate::{configuration, glob};

/// The most values of one setting, and items of each, in which references are replaced. Each costs a search of the pod.
const MOST_VALUES: usize = 16;

/// Everything that a pod shows about one of its containers.
pub struct Traces<'l, 'a> {
    launch: &'l Launch<'a>,
    members: i64,
    /// Findings need these only after they have their proof.
    others: OnceCell<Vec<Launch<'a>>>,
    passages: OnceCell<Vec<Passage<'a>>>,
}

/// A command, a variable or a file of the container, or of one that prepares it.
struct Passage<'a> {
    text: String,
    format: Format,
    place: Place<'a>,
}

/// A value of a setting in the manifests.
#[derive(Debug, Clone)]
pub struct Trace<'a> {
    /// The value. It can have references to unknown variables.
    pub found: Found<'a>,
    /// Whether the system starts with it for certain.
    pub is_certain: bool,
}

/// A sign that the pod has.
#[derive(Debug, Clone)]
pub struct Seen<'a> {
    /// The setting or the command; empty if the sign is that something is absent.
    pub name: String,
    /// The sign as a part of a message, such as "--force-new-cluster is on". Empty if `name` is.
    pub words: String,
    /// The place.
    pub place: Place<'a>,
    /// Whether it applies for certain.
    pub is_certain: bool,
}

impl Seen<'_> {
    /// Returns the sign and its consequence as a part of a message.
    pub fn so(&self, why: &str) -> String {
        if self.words.is_empty() {
            why.to_owned()
        } else {
            format!("{}, so {why}", self.words)
        }
    }
}

impl<'a> Trace<'a> {
    /// Returns the first item of the value. Several keys can share a line, so the rest may belong to others.
    pub fn first(&self) -> &str {
        self.found.value.split(',').next().unwrap_or_default()
    }

    fn number(&self) -> Option<i64> {
        let mut items = self.found.value.split(',');
        items.find_map(|item| item.parse().ok())
    }

    fn is_on(&self) -> bool {
        let is_bare = matches!(self.found.name, Setting::Flag(_)) && !self.found.word.contains('=');
        let value = self.first().to_lowercase();
        ["1", "on", "t", "true", "yes"].contains(&value.as_str())
            || is_bare && !["no", "off"].contains(&value.as_str())
    }

    fn seen(self, what: &str) -> Seen<'a> {
        let name = self.found.name.name().trim_end_matches('*');
        Seen {
            name: name.to_owned(),
            words: format!("{name} {what}"),
            place: self.found.place,
            is_certain: self.is_certain,
        }
    }
}

impl<'l, 'a> Traces<'l, 'a> {
    /// Returns the traces about a container of a system with so many members. It reads nothing yet.
    pub fn new(launch: &'l Launch<'a>, members: i64) -> Self {
        Self {
            launch,
            members,
            others: OnceCell::new(),
            passages: OnceCell::new(),
        }
    }

    /// Returns the other containers of the pod.
    pub fn others(&self) -> &[Launch<'a>] {
        self.others.get_or_init(|| self.launch.others())
    }

    /// Returns the container and those that run before it.
    pub fn with_preparing(&self) -> impl Iterator<Item = &Launch<'a>> {
        let has_init = self.launch.pod.spec.value_at("initContainers").is_some();
        let others = if has_init { self.others() } else { &[] }.iter();
        let preparing = others.filter(|other| other.container.role == Role::Init);
        [self.launch].into_iter().chain(preparing)
    }

    /// Returns the value with which the system starts for certain.
    pub fn proven(&self, names: &[Setting]) -> Option<Trace<'a>> {
        self.launch.written(names)?;
        let (Answer::Literal(found) | Answer::PerPod(found)) =
            self.launch.setting(&Declared::named(names))
        else {
            return None;
        };
        let is_read = !matches!(found.name, Setting::Key(_)) || self.launch.reads(&found.place);
        is_read.then_some(Trace {
            found,
            is_certain: true,
        })
    }

    /// Returns the proven value of a setting, or else all values that it has anywhere.
    pub fn values(&self, names: &[Setting]) -> Vec<Trace<'a>> {
        if let Some(trace) = self.proven(names) {
            return vec![trace];
        }

        let found = self.passages().iter().flat_map(|passage| {
            names.iter().filter_map(move |name| {
                let (word, value) = value_in(&passage.text, *name, passage.format)?;
                Some(Found {
                    name: *name,
                    value,
                    word,
                    place: passage.place.clone(),
                })
            })
        });
        let traces = found.enumerate().map(|(position, mut found)| {
            if position < MOST_VALUES {
                found.value = self.resolved(&found.value);
            } else if found.value.starts_with('$') {
                self.launch.pod.reach(Limit::References);
            }
            Trace {
                found,
                is_certain: false,
            }
        });
        traces.collect()
    }

    /// Replaces each item such as `${QUORUM}` that has only one assignment. After `eval`, the start no longer trusts any variable.
    fn resolved(&self, value: &str) -> String {
        let assigned = |item: &str| {
            let name = item.strip_prefix('$')?.trim_matches(['{', '}']);
            let texts = self.passages().iter().map(|passage| &passage.text);
            let mut values = texts.filter_map(|text| text.strip_prefix(name)?.strip_prefix('='));
            values.next().filter(|_| values.next().is_none())
        };
        let mut rest = value.split(',').skip(MOST_VALUES - 1);
        if rest.any(|item| item.starts_with('$')) {
            self.launch.pod.reach(Limit::References);
        }
        let items = value.splitn(MOST_VALUES, ',');
        let items: Vec<_> = items.map(|item| assigned(item).unwrap_or(item)).collect();
        items.join(",")
    }

    /// Returns the first sign of `when` that the pod has, unless it also has an excuse.
    pub fn find(&self, signs: &Signs) -> Option<Seen<'a>> {
        self.find_by(signs, false)
    }

    /// Returns the same if the manifests prove the sign.
    pub fn prove(&self, signs: &Signs) -> Option<Seen<'a>> {
        self.find_by(signs, true).filter(|seen| seen.is_certain)
    }

    /// Returns whether the pod has a trace of one of these signs.
    pub fn has_any(&self, signs: &[Sign]) -> bool {
        signs.iter().any(|sign| self.sign(sign, false).is_some())
    }

    fn find_by(&self, signs: &Signs, needs_proof: bool) -> Option<Seen<'a>> {
        let seen = if signs.when.is_empty() {
            self.absence()
        } else {
            let mut when = signs.when.iter();
            when.find_map(|sign| self.sign(sign, needs_proof))?
        };
        (!self.has_any(signs.unless)).then_some(seen)
    }

    fn absence(&self) -> Seen<'a> {
        Seen {
            name: String::new(),
            words: String::new(),
            place: self.launch.place(),
            is_certain: true,
        }
    }

    fn sign(&self, sign: &Sign, needs_proof: bool) -> Option<Seen<'a>> {
        let value = |names: &[Setting], is_meant: &dyn Fn(&Trace<'a>) -> bool| {
            if needs_proof {
                self.proven(names).filter(is_meant)
            } else {
                self.values(names).into_iter().find(is_meant)
            }
        };

        let above = |names: &[Setting], limit: i64| {
            let trace = value(names, &|trace| trace.number() > Some(limit))?;
            let number = trace.number()?;
            Some(trace.seen(&format!("is {number}")))
        };

        match sign {
            Sign::Value(names, []) => Some(value(names, &|_| true)?.seen("is set")),
            Sign::Value(names, globs) => {
                let trace = value(names, &|trace| fits(globs, &trace.found.value))?;
                let what = match String::from(Quote::deciding(trace.first())) {
                    value if value.is_empty() => "is empty".to_owned(),
                    // The beginning of a list or of a directive would say nothing.
                    value if value.contains('=') || !fits(globs, &value) => {
                        "is written this way".to_owned()
                    }
                    value => format!("is {value}"),
                };
                Some(trace.seen(&what))
            }
            Sign::On(names) => value(names, &Trace::is_on)
                .map(|trace| trace.seen("is on"))
                .or_else(|| {
                    let is_hidden =
                        |trace: &Trace<'_>| !trace.is_certain && trace.first().starts_with('$');
                    Some(value(names, &is_hidden)?.seen("may be on"))
                }),
            Sign::PodAddress(names) => {
                let trace = value(names, &|trace| self.has_pod_address(&trace.found.value))?;
                Some(trace.seen("has the IP address of the pod"))
            }
            Sign::Above(names, limit) => above(names, *limit),
            Sign::AboveMembers(names) => above(names, self.members),
            Sign::OnStop(patterns) => self.on_stop(patterns),
            Sign::Command(patterns) => self.command(patterns),
            Sign::Runs(patterns) => self.command(patterns).or_else(|| self.on_stop(patterns)),
            // Only a Job has this sign.
            Sign::FoundsWithFewer(_) => None,
            Sign::Text(globs) | Sign::Setup(globs) => self.passages().iter().find_map(|passage| {
                let name = line_in(&passage.text, globs)?;
                Some(Seen {
                    words: format!("the configuration has `{name}`"),
                    name,
                    place: passage.place.clone(),
                    is_certain: false,
                })
            }),
            Sign::Exec(globs) => self.launch.exec(globs).or_else(|| {
                let image = self.launch.container.image;
                let alike = self.with_preparing().skip(1);
                let mut alike = alike.filter(|other| other.container.image == image);
                alike.find_map(|other| other.exec(globs))
            }),
            Sign::Image(globs) => fits(globs, self.launch.container.image).then(|| self.absence()),
            Sign::All(signs) => {
                let all = signs.iter().map(|sign| self.sign(sign, needs_proof));
                let all: Vec<Seen<'a>> = all.collect::<Option<_>>()?;
                let is_certain = all.iter().all(|seen| seen.is_certain);
                Some(Seen {
                    is_certain,
                    ..all.into_iter().next()?
                })
            }
            Sign::FewerThan(members) => (self.members < *members).then(|| self.absence()),
        }
    }

    fn on_stop(&self, patterns: &[&str]) -> Option<Seen<'a>> {
        let steps = self.launch.steps_of(Hook::PreStop);
        command(steps, patterns, "the preStop hook")
    }

    fn command(&self, patterns: &[&str]) -> Option<Seen<'a>> {
        let mut all = [self.launch].into_iter().chain(self.others());
        all.find_map(|launch| {
            let steps = [launch.steps(), launch.steps_of(Hook::PostStart)].concat();
            command(steps, patterns, "a script")
        })
    }

    /// Returns the place of a text that `is_meant` accepts.
    pub fn text(&self, is_meant: impl Fn(&str) -> bool) -> Option<Place<'a>> {
        let mut passages = self.passages().iter();
        Some(
            passages
                .find(|passage| is_meant(&passage.text))?
                .place
                .clone(),
        )
    }

    /// Returns whether a value has an address that the next pod does not get. On the network of its node, it can.
    pub fn has_pod_address(&self, value: &str) -> bool {
        let on_node = self.launch.pod.spec.value_at("hostNetwork");
        let mut references = value.split("$(").skip(1);
        on_node.is_none_or(|value| *value != true)
            && references.any(|rest| {
                let name = rest.split(')').next().unwrap_or_default();
                name == "hostname -i" || self.launch.variables.is_pod_address(name)
            })
    }

    fn passages(&self) -> &[Passage<'a>] {
        self.passages.get_or_init(|| {
            let mut passages = Vec::new();
            for launch in self.with_preparing() {
                launch.add_passages(self.launch.starting(), &mut passages);
            }
            passages
        })
    }
}

impl<'a> Launch<'a> {
    fn place(&self) -> Place<'a> {
        Place {
            field: self.container.node,
            file: None,
        }
    }

    /// Returns the first command of the container, its probes or its hooks that fits one of the globs.
    fn exec(&self, globs: &[&str]) -> Option<Seen<'a>> {
        let fields = [
            ("command", "the container"),
            ("startupProbe.exec.command", "the startupProbe"),
            ("readinessProbe.exec.command", "the readinessProbe"),
            ("livenessProbe.exec.command", "the livenessProbe"),
            ("lifecycle.postStart.exec.command", "the postStart hook"),
        ];
        fields.into_iter().find_map(|(field, subject)| {
            let field = self.container.node.dig(field).ok()?;
            let command = field.strings().ok()?.join(" ");
            let name = String::from(Quote::matching(&command, globs));
            fits(globs, &command).then(|| Seen {
                words: format!("{subject} runs `{name}`"),
                name,
                place: Place { field, file: None },
                is_certain: false,
            })
        })
    }

    /// Adds its commands, variables, mounts and files. `starting` is about the server that they may configure.
    fn add_passages(&self, starting: &Starting, passages: &mut Vec<Passage<'a>>) {
        let format = if starting.has_directives {
            Format::Directives
        } else {
            Format::Script
        };
        let mut add = |text, place| {
            passages.push(Passage {
                text,
                format,
                place,
            });
        };

        let steps = self.steps();
        for step in &steps {
            add(step.words.join(" "), step.place.clone());
        }
        for (word, place) in self.words().filter(|(word, _)| assignment(word).is_some()) {
            add(word.to_owned(), place.clone());
        }
        for input in &self.start.inputs {
            add(input.clone(), self.place());
        }

        let inherited = self.variables.inherited();
        let declared = self.variables.declared().map(|(name, _)| name);
        for name in declared.chain(inherited.iter().map(|(name, _)| name.as_str())) {
            if let Some((value, place)) = self.variable(name) {
                add([name, "=", &value].concat(), place);
            }
        }

        for mount in self.mounts.all() {
            add(mount.path.to_owned(), self.place());
        }
        // The commands of a script are there already, with the values of their variables.
        for file in self.files().all.iter().filter(|file| !file.is_script) {
            let (content, mut place) = (&file.content, self.place());
            // Other scripts are those of probes and hooks, unless a command names them by a relative path.
            let is_run = || steps.iter().any(|step| step.program() == content.key);
            if !fits(starting.foreign_files, &content.key)
                && (!fits(&["*.sh"], &content.key) || is_run())
            {
                place.file = Some(FileKey {
                    map: content.map.clone(),
                    key: content.key.clone(),
                });
                let format = file.format(starting.has_directives);
                let text = format.simplified(&content.text);
                passages.push(Passage {
                    text,
                    format,
                    place,
                });
            }
        }
    }
}

fn fits(globs: &[&str], text: &str) -> bool {
    let text = text.to_lowercase();
    globs.iter().any(|glob| glob::matches(glob, &text))
}

/// Returns a [`Quote`] of the first line of a text that fits one of the globs of a [`Sign::Text`].
pub fn line_in(text: &str, globs: &[&str]) -> Option<String> {
    let mut lines = text.lines().filter(|line| !configuration::is_comment(line));
    let line = lines.find(|line| fits(globs, &configuration::plain(line)))?;
    Some(Quote::matching(line, globs).into())
}

fn command<'a>(steps: Vec<Step<'a>>, patterns: &[&str], subject: &str) -> Option<Seen<'a>> {
    let mut steps = steps.into_iter();
    let step = steps.find(|step| patterns.iter().any(|pattern| step.runs(pattern)))?;
    let name = step.short();
    Some(Seen {
        words: format!("{subject} runs `{name}`"),
        name,
        is_certain: !step.is_conditional,
        place: step.place,
    })
}

/// Returns the word of a flag, and the value that a passage gives a setting.
fn value_in(text: &str, name: Setting, format: Format) -> Option<(String, String)> {
    let value = match name {
        Setting::Flag(flag) => return flag_in(text, flag),
        Setting::Env(variable) => {
            let value = text.strip_prefix(variable)?.strip_prefix('=')?;
            Some(value.to_owned()).filter(|value| !value.is_empty())
        }
        Setting::Key(_) if is_single_setting(text) => None,
        Setting::Key(key) => format.value(text, key),
        Setting::Label(_) => None,
    };
    Some((String::new(), value?))
}

/// Returns whether a text assigns a variable whose name does not promise further configuration, as `ZOO_CFG_EXTRA` does.
fn is_single_setting(text: &str) -> bool {
    const PROMISING: [&str; 6] = ["ARG", "CFG", "CONF", "EXTRA", "FLAGS", "OPT"];
    assignment(text).is_some_and(|(name, _)| {
        name == name.to_uppercase() && !PROMISING.iter().any(|part| name.contains(part))
    })
}

/// Returns the word and the value of a flag in a command, or in a variable with more arguments.
fn flag_in(text: &str, flag: &str) -> Option<(String, String)> {
    let text = assignment(text).map_or(text, |(_, value)| value);
    let lines = text.lines().filter(|line| !configuration::is_comment(line));
    // An empty argument is an empty word.
    let mut words = lines.flat_map(|line| line.split(' '));
    loop {
        let word = words.next()?;
        let (name, value) = word.split_once('=').unwrap_or((word, ""));
        if name.starts_with('-') && name.trim_start_matches('-') == flag.trim_start_matches('-') {
            let next = words.next().filter(|next| !next.starts_with('-'));
            let value = if word.contains('=') {
                value
            } else {
                next.unwrap_or_default()
            };
            return Some((word.to_owned(), value.trim_matches(['"', '\'']).to_owned()));
        }
    }
}
