//! Finds the system that a container runs.

use std::cell::OnceCell;

use serde_json::Value;

use super::{ContainerFacts, Model, SYSTEMS, System};
use crate::configuration::Configuration;
use crate::glob;
use crate::image::{is_repository, repository};
use crate::shell::{Outline, file_name};

/// A way to recognise a system by a container. One image must match. All conditions of `all` must hold, one of `when` if there are any,
/// and none of `unless`.
#[derive(Debug)]
pub struct Rule {
    /// Globs over repositories, see [`is_repository`]. Empty for a rule about images whose name says nothing, such as a private one.
    pub images: &'static [&'static str],
    /// Conditions that must all hold.
    pub all: &'static [Condition],
    /// Conditions of which one must hold.
    pub when: &'static [Condition],
    /// Conditions of which none may hold.
    pub unless: &'static [Condition],
}

/// A condition on a container. All texts are globs.
#[derive(Debug)]
pub enum Condition {
    /// The command or the arguments have this word, also inside `sh -c "..."`.
    Word(&'static str),
    /// The command starts this program, also inside `sh -c "..."`.
    Program(&'static str),
    /// A file of the container in a `ConfigMap` has this line, without spaces and quotes.
    Line(&'static str),
    /// Such a file has a line that matches the first text, but none of the others.
    LineLacks(&'static str, &'static [&'static str]),
    /// This variable is set, to any value.
    Env(&'static str),
    /// This variable has a literal value that matches.
    EnvIs(&'static str, &'static str),
    /// This variable has a literal value that matches none of these.
    EnvLacks(&'static str, &'static [&'static str]),
    /// The pod has this label `app.kubernetes.io/name`.
    Name(&'static str),
    /// The container declares this port.
    Port(u16),
    /// The container mounts a volume of this name.
    Mount(&'static str),
    /// The workload has several pods, or their number is not known.
    Several,
}

/// A container with its command line, which is read at most once for all conditions.
pub(super) struct Evidence<'a> {
    container: ContainerFacts<'a>,
    outline: OnceCell<Outline>,
}

impl<'a> Evidence<'a> {
    pub(super) fn new(container: &ContainerFacts<'a>) -> Self {
        Self {
            container: *container,
            outline: OnceCell::new(),
        }
    }

    fn outline(&self) -> &Outline {
        self.outline.get_or_init(|| self.container.outline())
    }
}

impl Rule {
    fn has_image(&self, repository: &str) -> bool {
        let mut patterns = self.images.iter();
        patterns.any(|pattern| is_repository(pattern, repository))
    }

    fn fits(&self, evidence: &Evidence<'_>) -> bool {
        self.allows(evidence, |condition| condition.holds(evidence))
    }

    /// Returns whether `is_met` accepts the conditions that the rule needs, and none holds that it forbids.
    fn allows(&self, evidence: &Evidence<'_>, is_met: impl Fn(&Condition) -> bool) -> bool {
        self.all.iter().all(&is_met)
            && (self.when.is_empty() || self.when.iter().any(&is_met))
            && !self.unless.iter().any(|it| it.holds(evidence))
    }
}

impl Condition {
    pub(super) fn holds(&self, evidence: &Evidence<'_>) -> bool {
        let container = &evidence.container;
        match self {
            Self::Word(pattern) => evidence
                .outline()
                .words
                .iter()
                .any(|word| glob::matches(pattern, word)),
            Self::Program(pattern) => {
                !container.command.is_empty()
                    && evidence
                        .outline()
                        .programs
                        .iter()
                        .any(|path| glob::matches(pattern, file_name(path)))
            }
            Self::Line(pattern) => container.has_line(|line| glob::matches(pattern, line)),
            Self::LineLacks(pattern, others) => container.has_line(|line| {
                glob::matches(pattern, line)
                    && !others.iter().any(|other| glob::matches(other, line))
            }),
            Self::Env(name) => container.variable(name).is_some(),
            Self::EnvIs(name, value) => container
                .value(name)
                .is_some_and(|found| glob::matches(value, found)),
            Self::EnvLacks(name, values) => container
                .value(name)
                .is_some_and(|found| !values.iter().any(|value| glob::matches(value, found))),
            Self::Name(name) => container.name == *name,
            Self::Port(number) => {
                let number = u64::from(*number);
                container
                    .ports
                    .iter()
                    .any(|port| port.get("containerPort").and_then(Value::as_u64) == Some(number))
            }
            Self::Several => !container.is_single,
            Self::Mount(pattern) => {
                let mut names = container
                    .mounts
                    .iter()
                    .filter_map(|mount| mount.get("name").and_then(Value::as_str));
                names.any(|name| glob::matches(pattern, name))
            }
        }
    }
}

/// Returns the system that a container runs.
///
/// If the rules of several systems match, a rule about the image wins, then a system that votes, then the one whose file names the other
/// in `before`. If none of these decides, the container is not recognised.
pub fn system_of(container: &ContainerFacts<'_>) -> Option<&'static System> {
    // No runtime accepts a longer one, and a hostile one is longer by far.
    let repository =
        Some(repository(container.image)).filter(|repository| repository.len() <= 255)?;
    let has_image = |rule: &Rule| rule.has_image(repository);
    let evidence = Evidence::new(container);
    let matching = |is_meant: &dyn Fn(&Rule) -> bool| -> Vec<&'static System> {
        let fits = |rule: &Rule| is_meant(rule) && rule.fits(&evidence);
        SYSTEMS
            .iter()
            .filter(|system| system.rules.iter().any(fits))
            .collect()
    };

    let mut systems = matching(&has_image);
    if systems.is_empty() {
        systems = matching(&|rule| rule.images.is_empty());
    }

    // `SYSTEMS` is sorted, so only the first can win against all others.
    let (first, others) = systems.split_first()?;
    let loses = |other: &&System| other.model != first.model || first.before.contains(&other.id);
    others.iter().all(loses).then_some(*first)
}

/// Returns whether a mounted script can change the answer of [`system_of`]: it can unless the image alone names a single system.
pub(crate) fn depends_on_scripts(container: &ContainerFacts<'_>) -> bool {
    let repository = repository(container.image);
    let has_image = |rule: &&Rule| rule.has_image(repository);
    let mut rules = SYSTEMS
        .iter()
        .flat_map(|system| system.rules)
        .filter(has_image)
        .peekable();
    let has_conditions =
        |rule: &Rule| !(rule.all.is_empty() && rule.when.is_empty() && rule.unless.is_empty());
    repository.len() <= 255 && (rules.peek().is_none() || rules.any(has_conditions))
}

/// Returns whether the configuration in `ConfigMaps` can change the answer of [`system_of`]. `has_files` and `has_variables` say what the
/// container has from them.
///
/// To look up the configuration of all containers would take long. So one whose image says nothing must also look like the system.
pub fn depends_on_configuration(
    container: &ContainerFacts<'_>,
    has_files: bool,
    has_variables: bool,
) -> bool {
    let repository = repository(container.image);
    if repository.len() > 255 {
        return false;
    }

    let evidence = Evidence::new(container);
    let is_open = |condition: &Condition| match condition {
        Condition::Line(_) | Condition::LineLacks(..) => has_files,
        Condition::Env(name) | Condition::EnvIs(name, _) | Condition::EnvLacks(name, _) => {
            has_variables && container.variable(name).is_none()
        }
        _ => false,
    };
    let may_hold = |condition: &Condition| is_open(condition) || condition.holds(&evidence);
    let has_image = |rule: &&Rule| rule.has_image(repository);
    let is_alike = |rule: &&Rule| {
        rule.images.is_empty()
            && rule
                .all
                .iter()
                .any(|condition| !is_open(condition) && condition.holds(&evidence))
    };

    let rules = || SYSTEMS.iter().flat_map(|system| system.rules);
    for rule in rules().filter(has_image).chain(rules().filter(is_alike)) {
        if rule.fits(&evidence) && !rule.unless.iter().any(is_open) {
            return false;
        }
        if rule.allows(&evidence, may_hold) {
            return true;
        }
    }
    false
}

/// Returns the system of a pod, and the index of the container that runs it. Pass the regular containers only: init and
/// ephemeral containers do not vote.
///
/// A container that votes comes before one that does not, such as a Redis Sentinel before the Redis server. Otherwise
/// the first container decides. Sidecars, such as exporters, are not in the catalogue.
pub fn recognise<'a>(
    containers: impl Iterator<Item = ContainerFacts<'a>>,
) -> Option<(&'static System, usize)> {
    let mut first = None;
    for (index, container) in containers.enumerate() {
        match system_of(&container) {
            Some(system) if system.model == Model::Majority => return Some((system, index)),
            Some(system) => first = first.or(Some((system, index))),
            None => {}
        }
    }
    first
}

/// Calls [`recognise`] with the containers of a `StatefulSet`, and with the number of its pods.
pub fn recognise_set(set: &Value) -> Option<(&'static System, usize)> {
    recognise_configured_set(set, &[])
}

/// Calls [`recognise`] with the containers of a `StatefulSet`, and with the configuration of each.
pub fn recognise_configured_set(
    set: &Value,
    configurations: &[Configuration],
) -> Option<(&'static System, usize)> {
    let spec = set.get("spec")?;
    let template = spec.get("template")?;
    let is_single = spec.get("replicas").is_none_or(|replicas| *replicas == 1);
    let labels = template
        .get("metadata")
        .and_then(|metadata| metadata.get("labels"));
    let containers = template
        .get("spec")?
        .get("containers")?
        .as_array()?
        .iter()
        .enumerate();
    recognise(containers.map(|(index, container)| {
        let configuration = configurations.get(index);
        ContainerFacts {
            is_single,
            configuration,
            ..ContainerFacts::read(container).with_labels(labels)
        }
    }))
}

/// Calls [`recognise`] with the `containers` of a pod spec, and the labels of the pod.
pub fn recognise_pod(spec: &Value, labels: Option<&Value>) -> Option<(&'static System, usize)> {
    let containers = spec.get("containers")?.as_array()?.iter();
    recognise(containers.map(|container| ContainerFacts::read(container).with_labels(labels)))
}
