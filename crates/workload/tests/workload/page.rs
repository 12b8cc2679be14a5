//! Writes `docs/catalogue.md` from the files of the catalogue, and checks that it is current.

use std::collections::BTreeSet;
use std::fmt::Display;
use std::{env, fs};

use crate::catalogue::{data, here};
use crate::schema::{Asks, Condition, Handler, Model, Name, Place, Sign, System};

const INTRODUCTION: &str = "# The catalogue\n\n<!-- Written from crates/workload/catalogue by `make generate`. -->\n\n\
         Quorate knows these systems by the image of a regular container.\n\
         If the image is not enough, the command, the environment, the ports and the files in ConfigMaps decide.\n\
         Image patterns match the last segments of the repository, whatever the registry, the tag and the digest.\n\n\
         `majority` means that more than half of the members must be up.\n\
         With *groups*, each part of the data has its own group of voting members, so the whole system may have any number.\n\
         `none` means that the members do not vote.\n\n\
         If your system is missing, [tell Quorate whether its members vote](concepts.md#who-votes).\n\n\
         | system | id | model | groups | images |\n|---|---|---|---|---|\n";

#[test]
fn the_page_in_the_documentation_is_current() {
    let (page, systems) = (here("../../docs/catalogue.md"), data());
    let mut expected = INTRODUCTION.to_owned();
    expected.extend(systems.iter().map(table_row));
    expected.extend(systems.iter().map(Section::of));

    if env::var_os("QUORATE_BLESS").is_some() {
        fs::write(&page, &expected).unwrap();
    }
    assert!(
        fs::read_to_string(&page).unwrap_or_default() == expected,
        "docs/catalogue.md is stale: make generate writes it anew"
    );
}

fn table_row(system: &System) -> String {
    let System { id, name, .. } = system;
    let model = match system.model {
        Model::Majority => "majority",
        Model::None => "none",
    };
    let group = system.group.map_or("-".into(), |size| format!("of {size}"));
    let images = system.rule.iter().flat_map(|rule| &rule.images);
    let images: BTreeSet<_> = images.map(|image| format!("`{image}`")).collect();
    let images = Vec::from_iter(images).join(" ");
    format!("| [{name}](#{id}) | `{id}` | {model} | {group} | {images} |\n")
}

/// The facts about one system, each with its sources.
struct Section<'a> {
    system: &'a System,
    text: String,
}

impl Section<'_> {
    fn of(system: &System) -> String {
        let System { id, name, why, .. } = system;
        let text = format!("\n## <a id=\"{id}\"></a>{name}\n\n{why}");
        let mut section = Section { system, text };
        section.cite(&system.source).add("\n");

        section.members();
        section.launch();
        section.memory_and_probes();
        section.data();
        section.doubts();
        section.restarts_and_ports();
        section.text + "\n"
    }

    fn add(&mut self, text: impl Display) -> &mut Self {
        self.text += &text.to_string();
        self
    }

    /// Begins an item of the list.
    fn item(&mut self, text: impl Display) -> &mut Self {
        self.add("\n- ").add(text)
    }

    /// Begins an item below the last one.
    fn below(&mut self, text: impl Display) -> &mut Self {
        self.add("\n  - ").add(text)
    }

    /// Adds an item below the last one, unless there are no names.
    fn names(&mut self, title: &str, names: &[String]) {
        if !names.is_empty() {
            self.below(format!("{title}: {}", codes(names)));
        }
    }

    fn cite(&mut self, source: &str) -> &mut Self {
        let url = &self.system.sources[source].url;
        self.add(format!(" ([source]({url}))"))
    }

    fn cite_all<'s>(&mut self, sources: impl IntoIterator<Item = &'s String>) -> &mut Self {
        sources.into_iter().fold(self, |this, it| this.cite(it))
    }

    fn members(&mut self) {
        for rule in &self.system.rule {
            match &rule.images[..] {
                [] => self.item("Recognised by any other image"),
                images => self.item(format!("Recognised by {}", codes(images))),
            };
            self.cite_all(&rule.source);
            for (word, conditions) in [
                ("if all", &rule.all),
                ("if one", &rule.when),
                ("not if one", &rule.unless),
            ] {
                let verb = if word == "if all" { "are" } else { "is" };
                if !conditions.is_empty() {
                    self.below(format!("{word} of these {verb} true:"));
                }
                for each in conditions {
                    self.add("\n    - ").add(condition(each));
                }
            }
        }
        for entry in &self.system.membership {
            let all = if entry.all { ", all of them" } else { "" };
            let text = format!("Members{all}: {}", name(&entry.name));
            self.item(text).cite(&entry.source);
        }
    }

    /// Adds its settings, and what its images do.
    fn launch(&mut self) {
        for (topic, setting) in &self.system.setting {
            let before = optional(" before ", setting.before.as_ref());
            self.item(format!("Setting `{topic}`{before}"));
            for entry in &setting.names {
                self.below(name(&entry.name)).cite(&entry.source);
            }
            for default in &setting.default {
                let since = optional(" since ", default.since.as_ref());
                self.below(format!("default of `{}`{since}: ", default.image));
                match &*default.value {
                    "" => self.add("none"),
                    value => self.add(format!("`{value}`")),
                };
                self.cite(&default.source);
            }
        }
        if let Some(start) = &self.system.start {
            self.item(format!("Server: {}", codes(&start.programs)));
            self.cite_all(&start.sources);
            self.names("start scripts of images", &start.scripts);
        }
        for image in &self.system.image {
            self.item(format!("Image `{}`", image.name));
            self.cite_all(&image.sources);
            self.names("entrypoint", image.entrypoint.as_slice());
            self.names("reads configuration from", &image.reads);
            self.names("more configuration in", &image.extended_by);
            self.names("configuration moves with", &image.moved_by);
        }
        if let Some(id) = &self.system.same_program_as {
            self.item(format!("Settings and images: as for [`{id}`](#{id})"));
        }
    }

    fn memory_and_probes(&mut self) {
        if let Some(heap) = &self.system.default_heap {
            self.item(format!("Heap of `{}` without `{}`: ", heap.image, heap.env));
            self.add(heap.mebibytes).add(" MiB").cite(&heap.source);
        }
        for entry in &self.system.founds {
            self.item(format!(
                "Founds a cluster of its own: {}",
                name(&entry.name)
            ));
            if !entry.is.is_empty() {
                self.add(format!(" is `{}`", entry.is));
            }
            self.cite(&entry.source);
        }
        for entry in &self.system.heap {
            let text = format!("Heap or cache: {}", name(&entry.name));
            self.item(text).cite(&entry.source);
        }
        if let Some(liveness) = &self.system.liveness {
            let not = if liveness.advised { "" } else { "not " };
            let text = format!("Liveness probe {not}advised: {}", liveness.note);
            self.item(text).cite(&liveness.source);
        }
        for probe in &self.system.probe {
            let asks = match probe.asks {
                Asks::Member => "this member",
                Asks::Peers => {
                    "this member, which starts only with the others after a failure of all"
                }
                Asks::Quorum if probe.alone => "the quorum, but the first member passes alone",
                Asks::Quorum => "the quorum",
                Asks::Primary => "whether this member is the primary",
            };
            let handler = match &probe.handler {
                Handler::Http(text) | Handler::Exec(text) => text.clone(),
                Handler::Port(port) => format!("port {port}"),
            };
            let before = optional(" before ", probe.before.as_ref());
            let text = format!("Probe `{handler}` asks {asks}{before}");
            self.item(text).cite(&probe.source);
        }
        if let Some(copying) = &self.system.copying {
            self.item("Fail while a new member copies data: port checks, ");
            self.add(codes(&copying.exec)).cite(&copying.source);
        }
    }

    fn data(&mut self) {
        for data in &self.system.data {
            let (Place::Path(place) | Place::Flag(place) | Place::Env(place) | Place::Key(place)) =
                &data.place;
            let image = optional(" of ", data.image.as_ref().map(|it| format!("`{it}`")));
            let text = format!("Data{image}: `{place}`");
            self.item(text).cite(&data.source);
        }
        for entry in &self.system.cluster {
            self.item("The members form one system ");
            let signs = signs(&entry.when, &entry.unless);
            self.add(signs).cite(&entry.source);
        }
        for entry in &self.system.copies {
            let needs = entry.needs.iter().flat_map(|needs| &needs.of);
            let names = codes(entry.copies.of.iter().chain(needs));
            let text = format!("The members that {} needs: {names}", entry.what);
            self.item(text).cite(&entry.source);
        }
        if let Some(votes) = &self.system.votes {
            let marks = codes([&votes.observer, &votes.weight, &votes.group]);
            let text = format!("Different votes: {marks}");
            self.item(text).cite(&votes.sources[0]);
        }
        for entry in &self.system.kept {
            let defaults = entry.default.iter().map(|default| &default.path);
            let places = codes(entry.names.iter().chain(defaults));
            let text = format!("Must outlive the pod: its {}, {places}", entry.what);
            self.item(text).cite(&entry.sources[0]);
        }
        for entry in &self.system.memory {
            self.item(format!("At most {}% of the memory limit: ", entry.percent));
            self.add(codes(&entry.names)).cite(&entry.source);
        }
        if let Some(file) = &self.system.private_file {
            let text = format!("Only its user may read `{}`", file.path);
            self.item(text).cite(&file.source);
        }
    }

    fn doubts(&mut self) {
        for entry in &self.system.fault {
            self.item(format!("Finding `{}`: {}", entry.code, entry.why));
            let end = format!(". It is reported {}.", signs(&entry.when, &entry.unless));
            self.cite(&entry.source).add(end);
        }
        for entry in &self.system.doubt {
            self.item(format!("Doubt `{}`: {}", entry.code, entry.why));
            let end = format!(". To settle it, {}.", entry.fix);
            self.cite(&entry.source).add(end);
        }
        if !self.system.doubt.is_empty() {
            let file = format!("../crates/workload/catalogue/{}.toml", self.system.id);
            self.item(format!(
                "[Its file]({file}) has the conditions of these doubts."
            ));
        }
        for text in &self.system.assumes {
            self.item(format!("The map assumes that {text}."));
        }
    }

    fn restarts_and_ports(&mut self) {
        let system = self.system;
        if system.full_copies {
            self.item("Each member has all data, and a new one copies it from the others.");
        }
        if let Some(reason) = &system.no_data {
            self.item(format!("No data that must survive: {reason}"));
        }
        if let Some(reason) = &system.unknown_data {
            self.item(format!(
                "Quorate does not know its data directory: {reason}"
            ));
        }
        if let Some(restart) = &system.restart {
            let text = format!("After all members have stopped, {}.", restart.why);
            self.item(text).cite(&restart.source);
        }
        if let Some(needs) = &system.needs_data {
            let text = format!("A member cannot come back without its data: {}.", needs.why);
            self.item(text).cite(&needs.source);
        }
        if let Some(reason) = &system.may_be_temporary {
            self.item(format!("Its data may be temporary: {reason}"));
        }
        for port in &system.port {
            let peer = if port.peer { ", between members" } else { "" };
            let text = format!("Port {}{peer}: {}", port.number, port.name);
            self.item(text).cite(&port.source);
        }
        for entry in &system.resource {
            self.item(format!("Operator: `{}` of `{}`", entry.field, entry.kind));
            self.add(format!(" ({})", entry.group)).cite(&entry.source);
        }
    }
}

/// Returns a value with the words before it, or nothing.
fn optional(before: &str, value: Option<impl Display>) -> String {
    value.map_or(String::new(), |value| format!("{before}{value}"))
}

fn codes<'a>(texts: impl IntoIterator<Item = &'a String>) -> String {
    let codes: Vec<_> = texts.into_iter().map(|text| format!("`{text}`")).collect();
    codes.join(", ")
}

fn name(name: &Name) -> String {
    match name {
        Name::Flag(name) | Name::Env(name) | Name::Key(name) => format!("`{name}`"),
        Name::Label(name) => format!("the label `{name}`"),
    }
}

fn condition(condition: &Condition) -> String {
    match condition {
        Condition::Word { word } => format!("`{word}` in the command"),
        Condition::Program { program } => format!("`{program}` is the program"),
        Condition::Line { line } => format!("its configuration has `{line}`"),
        Condition::LineLacks { line, lacks } => {
            format!(
                "its configuration has `{line}` without {}",
                lacks.join(", ")
            )
        }
        Condition::Env { env } => format!("`{env}` is set"),
        Condition::EnvIs { env, is } => format!("`{env}` is `{is}`"),
        Condition::EnvLacks { env, lacks } => format!("`{env}` without {}", lacks.join(", ")),
        Condition::Name { name } => format!("the label `app.kubernetes.io/name` is `{name}`"),
        Condition::Port { port } => format!("port {port} is declared"),
        Condition::Mount { mount } => format!("a volume `{mount}` is mounted"),
        Condition::Several { .. } => "there are several pods".to_owned(),
    }
}

fn signs(when: &[Sign], unless: &[Sign]) -> String {
    let words = |sign: &Sign| match sign {
        Sign::Set(names) => codes(names),
        Sign::Value { of, is } => {
            format!("{} as `\"{}\"`", codes(of), is.0.join("\"` or `\""))
        }
        Sign::On(names) => format!("{} switched on", codes(names)),
        Sign::PodAddress(names) => format!("the IP address of the pod in {}", codes(names)),
        Sign::Command(globs) | Sign::Runs(globs) | Sign::FoundsWithFewer(globs) => {
            format!("the command {}", codes(&globs.0))
        }
        Sign::OnStop(globs) => format!("the preStop hook {}", codes(&globs.0)),
        Sign::Text(globs) | Sign::Setup(globs) => {
            format!("the text {}", codes(&globs.0))
        }
        Sign::Exec(globs) => format!("the command or probe {}", codes(&globs.0)),
        Sign::Image(globs) => format!("the image {}", codes(&globs.0)),
        Sign::Above { of, limit } => format!("{} above {limit}", codes(of)),
        Sign::AboveMembers(of) => format!("{} above the members", codes(of)),
        Sign::All(all) => signs(all, &[])
            .replacen("with ", "", 1)
            .replace(", or ", " together with "),
        Sign::FewerThan(members) => format!("fewer than {members} members"),
    };
    let parts = [("with", when), ("without", unless)].into_iter();
    let parts = parts
        .filter(|(_, signs)| !signs.is_empty())
        .map(|(word, signs)| {
            let signs: Vec<_> = signs.iter().map(words).collect();
            format!("{word} {}", signs.join(", or "))
        });
    parts.collect::<Vec<_>>().join(", but ")
}
