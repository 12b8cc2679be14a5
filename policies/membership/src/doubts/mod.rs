//! Doubts that need no entry of the catalogue: the parts of a pod contradict each other, or do something that Quorate does not understand.
//!
//! None of them is a finding, because an image, a script or an object outside the input can make up for each.

mod addresses;
mod commands;
mod containers;
mod identity;
mod own_address;
mod paths;
mod ports;
mod programs;
mod scripts;
mod security;
mod settings;
mod start;
mod unknown;
mod users;
mod variables;

use policy::{Review, Statement};
use workload::catalogue::words::AUXILIARY;
use workload::catalogue::{Reviewed, System};
use workload::launch::{Given, Launch, Traces};

/// The most doubts of one kind about one container.
const MOST_DOUBTS: usize = 12;

/// A container that runs a system of the catalogue.
struct Subject<'s, 'a> {
    review: &'s Review<'s>,
    system: &'static System,
    launch: &'s Launch<'a>,
    /// All containers of the pod that run such a system.
    servers: &'s [Launch<'a>],
    traces: &'s Traces<'s, 'a>,
    given: Vec<Given<'a>>,
    /// The name of the workload.
    set: &'s str,
    /// The name of the Service that gives the pods their names. It is empty without such a Service.
    service: &'s str,
    /// Those of all workloads of the system.
    members: i64,
}

/// Returns the doubts about one of the `servers` of a pod.
pub(crate) fn about<'s, 'a>(
    review: &'s Review<'s>,
    launch: &'s Launch<'a>,
    servers: &'s [Launch<'a>],
    traces: &'s Traces<'s, 'a>,
    members: i64,
) -> Vec<Statement> {
    let Some(system) = launch.system() else {
        return Vec::new();
    };
    let text = |field| review.object.text_at(field).unwrap_or_default();
    let subject = Subject {
        review,
        system,
        launch,
        servers,
        traces,
        given: launch.given(&traces.with_preparing().skip(1).collect::<Vec<_>>()),
        set: text("metadata.name"),
        service: text("spec.serviceName"),
        members,
    };

    let kinds = [
        start::doubts(&subject),
        addresses::doubts(&subject),
        ports::doubts(&subject),
        security::doubts(&subject),
        variables::doubts(&subject),
        commands::doubts(&subject),
        containers::doubts(&subject),
        settings::doubts(&subject),
        identity::doubts(&subject),
        programs::doubts(&subject),
        users::doubts(&subject),
        paths::doubts(&subject),
        scripts::doubts(&subject),
    ];
    let kinds = kinds.into_iter();
    kinds
        .flat_map(|doubts| doubts.into_iter().take(MOST_DOUBTS))
        .chain(unknown::doubts(&subject))
        .collect()
}

impl<'a> Subject<'_, 'a> {
    /// Returns whether it is one of several members that find each other by the names of their pods.
    fn has_peers(&self) -> bool {
        self.members > 1 && !self.service.is_empty()
    }

    /// Returns whether one of the globs that `list` takes from its review matches a text.
    fn lists(&self, list: fn(&Reviewed) -> &'static [&'static str], text: &str) -> bool {
        let globs = self.system.reviewed().map_or(&[][..], list);
        globs.iter().any(|it| workload::glob::matches(it, text))
    }

    /// Returns the user that the manifests give the container.
    fn user(&self) -> Option<i64> {
        let field = "securityContext.runAsUser";
        let own = self.launch.container().node.value_at(field);
        own.or(self.review.pod_spec().ok()?.value_at(field))?
            .as_i64()
    }

    /// Returns whether the namespace has this object.
    fn has(&self, api_version: &str, kind: &str, name: &str) -> bool {
        let object = self.review.namespace.get(api_version, kind, name);
        object.is_ok_and(|it| it.is_some())
    }

    /// Returns the settings that are meant for the server.
    fn settings(&self) -> impl Iterator<Item = &Given<'a>> {
        let review = self.system.reviewed();
        self.given.iter().filter(move |given| {
            let name = given.name.as_str();
            let is_read =
                |it: &Reviewed| it.has_variable(name) && !it.client_variables.contains(&name);
            !given.is_variable || review.is_none_or(is_read)
        })
    }

    /// Returns whether a command of the pod has a part of the value, as it does to replace a placeholder, or has its key.
    fn is_placeholder(&self, given: &Given<'_>) -> bool {
        let parts = given
            .value
            .split([',', ':', '/'])
            .filter(|part| part.len() > 5);
        let parts: Vec<&str> = parts.chain([given.name.as_str()]).take(16).collect();
        let mut words = self.traces.with_preparing().flat_map(Launch::words);
        let has_part = |word: &str| parts.iter().any(|part| word.contains(part));
        self.may_be_edited(given)
            && (given.value == given.value.to_uppercase() && given.value.contains('_')
                || words.any(|(word, _)| has_part(word)))
    }

    /// Returns whether a script or an init container can still edit the value.
    fn may_be_edited(&self, given: &Given<'_>) -> bool {
        let is_prepared = !self.launch.starts_at_once() || self.traces.with_preparing().count() > 1;
        let is_key =
            given.place.file.is_some() && !given.is_variable && !given.name.starts_with('-');
        is_key && is_prepared
    }
}
