//! Writes the statics of the catalogue. Each has one item for each system, so that a module contains only those that it needs.

use crate::entries::{debug, settings};
use crate::rust::{Code, ToRust, list, literal};
use crate::schema::{Place, System};

/// The file of a system.
struct Row<'a> {
    position: usize,
    own: &'a System,
    /// The file that `same_program_as` names.
    other: Option<&'a System>,
}

impl<'a> Row<'a> {
    /// Returns the file with the facts about its program.
    fn program(&self) -> &'a System {
        self.other.unwrap_or(self.own)
    }

    fn files(&self) -> impl Iterator<Item = &'a System> {
        [self.own].into_iter().chain(self.other)
    }

    /// Returns one list with the entries of both files.
    fn joined<T: ToRust>(&self, entries: fn(&System) -> &Vec<T>) -> Code {
        list(self.files().flat_map(entries))
    }
}

/// Returns the statics of all systems.
pub(crate) fn all(systems: &[System]) -> String {
    let mut code = "/// Every system, in the order in which they are tried.\npub ".to_owned();
    let mut add = |name: &str, item: &str, write: fn(&Row<'_>) -> String| {
        let rows = systems.iter().enumerate().map(|(position, own)| {
            let is_other = |other: &&System| Some(&other.id) == own.same_program_as.as_ref();
            let other = systems.iter().find(is_other);
            Code(write(&Row {
                position,
                own,
                other,
            }))
        });
        code.extend(["static ", name, ": &[", item, "] = ", &list(rows).0, ";\n"]);
    };

    add("SYSTEMS", "System", system);
    add("HEALTH", "Health", |row| health(row.own));
    add("HEAPS", "(&[Setting], Option<DefaultHeap>)", |row| {
        (&row.own.heap, &row.own.default_heap).rust()
    });
    add("STORAGE", "Storage", |row| storage(row.own));
    add("JOINING", "Joining", |row| joining(row.own));
    add("RESTARTS", "Option<Restart>", |row| row.own.restart.rust());

    add("DECLARED", "&[Declared]", |row| declared(row.program()));
    add("STARTING", "Starting", |row| match &row.program().start {
        Some(start) => start.rust(),
        None => "Starting::UNKNOWN".to_owned(),
    });
    add("IMAGES", "&[Image]", |row| row.program().image.rust());

    add("CLUSTER_SIGNS", "&[ClusterSign]", |row| {
        row.own.cluster.rust()
    });
    add("ASSUMPTIONS", "&[&str]", |row| {
        row.joined(|it| &it.assumes).0
    });
    add("FAULTS", "&[Fault]", |row| row.joined(|it| &it.fault).0);
    add("DOUBTS", "&[Doubt]", |row| row.joined(|it| &it.doubt).0);
    add("COPIES", "&[Copies]", |row| row.joined(|it| &it.copies).0);
    add("MEMORY", "&[Memory]", |row| row.joined(|it| &it.memory).0);
    add("CLIENTS", "&[&str]", |row| row.joined(|it| &it.clients).0);
    add("KEPT", "&[Kept]", kept);
    add("NO_DATA", "bool", |row| {
        (row.own.no_data.is_some() && row.files().all(|file| file.kept.is_empty())).rust()
    });
    add("VOTES", "Option<Votes>", |row| row.own.votes.rust());
    add("NEEDS_FAILOVER", "bool", |row| {
        row.files().any(|file| file.needs_failover).rust()
    });
    add("PRIVATE_FILES", "Option<PrivateFile>", |row| {
        row.own.private_file.rust()
    });
    code
}

fn system(row: &Row<'_>) -> String {
    let file = row.own;
    let peer_ports = file.port.iter().filter(|port| port.peer);
    let code = literal!(file => System {
        id, name, model: debug("Model", &file.model), group, part_of, before, membership,
        static_pod: file.static_pod.as_ref().map(|pod| &pod.name),
        peer_ports: list(peer_ports.map(|port| port.number)),
        position: row.position, rules: file.rule, custom_resources: file.resource,
    });
    code.0
}

fn health(file: &System) -> String {
    let code = literal!(file => Health {
        probes: file.probe, liveness, copying, refusable, waits_for_all, answers, leading,
    });
    code.0
}

fn storage(file: &System) -> String {
    let needs_data = file.needs_data.as_ref();
    let code = literal!(file => Storage {
        directories: file.data, has_alike_clients: file.alike_clients, full_copies,
        needed: needs_data.map(|needs| &needs.why),
        needed_in_empty_dir: needs_data.is_some_and(|needs| needs.in_empty_dir),
        may_be_temporary: file.may_be_temporary.is_some(),
    });
    code.0
}

fn joining(file: &System) -> String {
    let identity = file.setting.get("identity").into_iter();
    let code = literal!(file => Joining {
        lists: list(file.membership.iter().filter(|setting| setting.all)),
        identities: list(identity.flat_map(|identity| &identity.names)),
        founds: list(file.founds.iter().map(|founds| (&founds.name, &founds.is))),
    });
    code.0
}

fn declared(file: &System) -> String {
    let settings = file.setting.iter().map(|(topic, entry)| {
        literal!(entry => Declared {
            topic: topic, names, file, what, fix, except, before, defaults: entry.default,
            is_set_at_run_time: entry.at_run_time, only_image: entry.image,
        })
    });
    list(settings).0
}

/// Returns the directories of a system. The first is the main one, which the settings in `data` name, too.
fn kept(row: &Row<'_>) -> String {
    let file = row.files().find(|file| !file.kept.is_empty());
    let file = file.unwrap_or(row.own);
    let (mut of_main, mut only) = (Vec::new(), Vec::new());
    for data in &file.data {
        match &data.place {
            Place::Path(_) => {}
            Place::Flag(name) | Place::Key(name) => of_main.push(name.clone()),
            Place::Env(name) => {
                of_main.push(format!("${name}"));
                only.extend(data.image.as_ref().map(|image| (name, image)));
            }
        }
    }
    of_main.retain(|name| file.kept.iter().all(|entry| !entry.names.contains(name)));

    let entries = file.kept.iter().enumerate().map(|(position, entry)| {
        let is_main = position == 0;
        let in_data = if is_main { &of_main[..] } else { &[] };
        literal!(entry => Kept {
            what, assumes, is_main: is_main, only: only, defaults: entry.default,
            names: settings(&[in_data, &entry.names].concat()),
        })
    });
    list(entries).0
}
