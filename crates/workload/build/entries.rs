//! Writes each entry of a file as the type that `src/catalogue` declares for it.

use std::fmt::Debug;

use crate::rust::{Code, ToRust, list, literal, variant};
use crate::schema::{self, Condition, Handler, Name, Place, Sign};

/// Writes each type of the schema as a [`literal!`].
macro_rules! structs {
    ($entry:ident; $($from:ident => $to:ident $fields:tt)*) => {$(
        impl ToRust for schema::$from {
            fn rust(&self) -> String {
                let $entry = self;
                literal!($entry => $to $fields).0
            }
        }
    )*};
}

structs! { entry;
    ClusterSign => ClusterSign { signs: signs(&entry.when, &entry.unless), assumes }
    Copies => Copies {
        what, signs: signs(&entry.when, &entry.unless), copies, needs,
        spread_by: settings(&entry.spread_by), fix,
    }
    Copying => Copying { commands: entry.exec, unless }
    Count => Count { names: settings(&entry.of), word, plus, default }
    Data => Directory { place, image, is_divided: entry.own }
    DefaultHeap => DefaultHeap { image, variable: entry.env, mebibytes }
    Doubt => Doubt {
        code, about: debug("About", &entry.fact), effect: debug("Effect", &entry.state),
        rows: debug("Rows", &entry.rows), signs: signs(&entry.when, &entry.unless), why, fix,
    }
    Fault => Fault { code, signs: signs(&entry.when, &entry.unless), why, fix }
    Image => Image {
        name, entrypoint, reads, extended_by, moved_by: flags_and_variables(&entry.moved_by),
    }
    ImageDefault => ImageDefault { image, value, since, needs: flags_and_variables(&entry.needs) }
    ImageDirectory => ImageDirectory { path, image, volume, since, before }
    Liveness => Liveness { advised, note, path }
    Memory => Memory { names: settings(&entry.names), units: list(&entry.units), percent }
    PrivateFile => PrivateFile { what, path, image, unless }
    Probe => ProbeFact {
        handler, asks: debug("Asks", &entry.asks), passes_alone: entry.alone,
        wants_replica: entry.replica, before, since,
    }
    Refusable => Refusable { command, answer, others }
    Resource => CustomResource { group, kind, field }
    Restart => Restart { why, fix, each_pod, passing, unless }
    Rule => Rule { images, all, when, unless }
    Start => Starting {
        programs, scripts, script_reads_variables, key_flag, has_directives: entry.directives,
        foreign_files,
    }
    Votes => Votes { names: settings(&entry.names), observer, weight, group }
    WaitsForAll => WaitsForAll { parameter, instead }
}

/// Returns the variant of the enum `name` that is written like `value`.
pub(crate) fn debug(name: &str, value: &impl Debug) -> Code {
    Code(format!("{name}::{value:?}"))
}

impl ToRust for Name {
    fn rust(&self) -> String {
        debug("Setting", self).0
    }
}

impl ToRust for schema::Setting {
    fn rust(&self) -> String {
        self.name.rust()
    }
}

impl ToRust for Handler {
    fn rust(&self) -> String {
        debug("Handler", self).0
    }
}

impl ToRust for Place {
    fn rust(&self) -> String {
        match self {
            Self::Path(_) => debug("Place", self).0,
            _ => variant("Place::Set", &[&debug("Setting", self)]),
        }
    }
}

impl ToRust for Condition {
    fn rust(&self) -> String {
        match self {
            Self::Word { word } => variant("Condition::Word", &[word]),
            Self::Program { program } => variant("Condition::Program", &[program]),
            Self::Line { line } => variant("Condition::Line", &[line]),
            Self::LineLacks { line, lacks } => variant("Condition::LineLacks", &[line, lacks]),
            Self::Env { env } => variant("Condition::Env", &[env]),
            Self::EnvIs { env, is } => variant("Condition::EnvIs", &[env, is]),
            Self::EnvLacks { env, lacks } => variant("Condition::EnvLacks", &[env, lacks]),
            Self::Name { name } => variant("Condition::Name", &[name]),
            Self::Port { port } => variant("Condition::Port", &[port]),
            Self::Mount { mount } => variant("Condition::Mount", &[mount]),
            Self::Several { .. } => "Condition::Several".to_owned(),
        }
    }
}

impl ToRust for Sign {
    fn rust(&self) -> String {
        match self {
            Self::Set(of) => variant("Sign::Value", &[&settings(of), &Code("&[]".to_owned())]),
            Self::Value { of, is } => variant("Sign::Value", &[&settings(of), &is.0]),
            Self::On(of) => variant("Sign::On", &[&settings(of)]),
            Self::Above { of, limit } => variant("Sign::Above", &[&settings(of), limit]),
            Self::AboveMembers(of) => variant("Sign::AboveMembers", &[&settings(of)]),
            Self::PodAddress(of) => variant("Sign::PodAddress", &[&settings(of)]),
            Self::Command(globs) => variant("Sign::Command", &[&globs.0]),
            Self::OnStop(globs) => variant("Sign::OnStop", &[&globs.0]),
            Self::Runs(globs) => variant("Sign::Runs", &[&globs.0]),
            Self::FoundsWithFewer(globs) => variant("Sign::FoundsWithFewer", &[&globs.0]),
            Self::Text(globs) => variant("Sign::Text", &[&globs.0]),
            Self::Setup(globs) => variant("Sign::Setup", &[&globs.0]),
            Self::Exec(globs) => variant("Sign::Exec", &[&globs.0]),
            Self::Image(globs) => variant("Sign::Image", &[&globs.0]),
            Self::All(all) => variant("Sign::All", &[all]),
            Self::FewerThan(members) => variant("Sign::FewerThan", &[members]),
        }
    }
}

fn signs(when: &[Sign], unless: &[Sign]) -> Code {
    literal!(none => Signs { when: list(when), unless: list(unless) })
}

/// Returns a list of settings. A flag begins with `-`, a variable with `$`, and any other name is a key.
pub(crate) fn settings(names: &[String]) -> Code {
    list(names.iter().map(|name| match name.strip_prefix('$') {
        Some(variable) => Name::Env(variable.to_owned()),
        None if name.starts_with('-') => Name::Flag(name.clone()),
        None => Name::Key(name.clone()),
    }))
}

/// Returns a list of settings. A flag begins with `-`, and any other name is a variable.
fn flags_and_variables(names: &[String]) -> Code {
    list(names.iter().map(|name| match name.as_bytes() {
        [b'-', ..] => Name::Flag(name.clone()),
        _ => Name::Env(name.clone()),
    }))
}
