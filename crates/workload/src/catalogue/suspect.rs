//! Tells by its name whether a setting that the catalogue does not know may decide a fact.
//!
//! It misses a harmful setting whose name has none of these words. All names are as [`super::dotted`] returns them.

use super::About;
use crate::glob;

/// The words that make a setting suspect, with the fact that it may decide and the words for that fact.
#[rustfmt::skip]
const SUSPECT: [(About, &str, &[&str]); 4] = [
    (About::Running, "whether a member starts and takes writes", &[
        "bootstrap*", "daemon*", "dynamic", "exit", "force*", "fork", "maintenance", "only", "pause*", "proxy", "quota*", "readonly",
        "recover*", "rename", "repair", "reset", "restore*", "shutdown", "skip", "standalone", "unsafe", "upgrade", "watermark",
        "configsvr", "experimental", "lock", "mmapv1", "smallfiles", "v2", "zen",
    ]),
    (About::OneCluster, "whether the members form one cluster", &[
        "cluster*", "discover*", "donor", "federation", "gossip", "join*", "member*", "network*", "peer*", "role*", "route*", "seed*",
        "shard*", "sst", "transport", "wsrep", "autoinc", "format", "oplog", "erasure",
    ]),
    (About::Tolerated, "how many members may be missing", &[
        "ack", "acks", "allocation", "arbiter", "autopilot", "awareness", "concern", "controller*", "elect*", "failover", "fault",
        "gateway", "heartbeat", "insync", "isr", "leader*", "learner", "leave", "majority", "master*", "observer*", "parity", "partition",
        "primary", "priority", "quorum*", "raft", "repl", "replica*", "sentinel", "session", "slave*", "standby*", "tick*", "unique",
        "vot*", "weight*", "init",
    ]),
    (About::Data, "whether it keeps all data", &[
        "aof", "append*", "doublewrite", "durab*", "engine", "ephemeral", "flush*", "fsync*", "journal*", "nojournal", "persist*",
        "save", "storage", "sync*", "truncat*", "volatile", "wal",
    ]),
];

/// The words of settings for credentials, sizes and addresses. Other doubts compare the addresses.
#[rustfmt::skip]
const PLAIN: [&str; 36] = [
    "addr*", "advertis*", "announce", "bind", "buffer*", "ca", "cache", "cert*", "cipher*", "compress*", "connections", "domain",
    "fetch*", "host*", "jaas", "key*", "listen*", "mechanism*", "name", "namespace", "pass*", "port*", "sasl", "scram", "secret*",
    "service", "socket", "ssl", "thread*", "tls", "token", "truststore", "url*", "user*", "verbos*", "workers",
];

/// The words of switches that are harmless while they are off.
#[rustfmt::skip]
const SWITCHES: [&str; 16] = [
    "daemon*", "disable*", "force*", "fork", "ignore", "leave", "only", "readonly", "recover*", "repair", "reset", "restore*", "skip",
    "standalone", "unsafe", "upgrade",
];

/// The words in the names of settings for ports that neither members nor clients use.
pub const AUXILIARY: [&str; 12] = [
    "admin",
    "console",
    "debug",
    "exporter",
    "jmx*",
    "ldap*",
    "log*",
    "management",
    "metric*",
    "prometheus",
    "statsd",
    "telemetry",
];

/// Returns whether a word of a name is one of these globs.
pub fn has_word(name: &str, wanted: &[&str]) -> bool {
    let mut words = name.split('.');
    words.any(|word| wanted.iter().any(|it| glob::matches(it, word)))
}

/// Returns whether one of the [`super::System::judged_settings`] is this one, or its ending.
pub fn is_judged(judged: &[String], name: &str, value: &str) -> bool {
    let starts = name.match_indices('.').map(|(dot, _)| dot + 1);
    let mut endings = [0].into_iter().chain(starts).map(|at| &name[at..]);
    // A directive can have a name of two words.
    let first = value.split(',').next().unwrap_or_default();
    endings.any(|ending| judged.iter().any(|it| glob::matches(it, ending)))
        || judged.contains(&format!("{name}.{first}"))
}

/// Returns the fact that a setting may decide, and the words for its question. Without peers, only the start and the data count.
pub fn may_decide(name: &str, value: &str, has_peers: bool) -> Option<(About, &'static str)> {
    let (about, question, _) = SUSPECT.iter().find(|(about, _, words)| {
        let counts = has_peers || matches!(about, About::Running | About::Data);
        counts && has_word(name, words)
    })?;

    let is_off = ["0", "false", "no", "off"].contains(&value.to_lowercase().as_str());
    // A log of a database can be data, so that word excuses only what is about its messages.
    let is_auxiliary = has_word(name, &AUXILIARY) && *about != About::Data;
    let is_plain = is_auxiliary || has_word(name, &PLAIN) || is_off && has_word(name, &SWITCHES);
    (!is_plain).then_some((*about, *question))
}

/// Returns the bytes that a setting gives a buffer or a cache, if it has megabytes or gigabytes.
pub fn buffer_size(name: &str, value: &str) -> Option<i64> {
    let is_filled = has_word(
        name,
        &["buffer*", "cache", "maxmemory", "mem", "memory", "pool"],
    ) && !has_word(name, &["effective", "disk"]);
    size(value).filter(|_| is_filled)
}

/// Returns the bytes that a setting lets a server keep on its disk, if it has megabytes or gigabytes.
pub fn disk_size(name: &str, value: &str) -> Option<i64> {
    size(value).filter(|_| has_word(name, &["disk", "file", "wal"]))
}

fn size(value: &str) -> Option<i64> {
    let value = value.to_lowercase();
    let value = value.trim_end_matches(['b', 'i']);
    let mut units = [('g', 30), ('m', 20)].into_iter();
    let (number, shift) =
        units.find_map(|(unit, shift)| Some((value.strip_suffix(unit)?, shift)))?;
    Some(i64::from(number.parse::<u32>().ok()?) << shift)
}
