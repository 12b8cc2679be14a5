//! Tells by the words of its name what a setting is for. All names are as [`super::dotted`] returns them.

use crate::glob;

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
    let size = size(value)
        .filter(|_| has_word(name, &["disk", "file", "wal"]) && !has_word(name, &["temp"]))?;
    // The room that must stay free leaves only the rest for data.
    Some(size * if has_word(name, &["free"]) { 2 } else { 1 })
}

fn size(value: &str) -> Option<i64> {
    let value = value.to_lowercase();
    let value = value.trim_end_matches(['b', 'i']);
    let mut units = [('g', 30), ('m', 20)].into_iter();
    let (number, shift) =
        units.find_map(|(unit, shift)| Some((value.strip_suffix(unit)?, shift)))?;
    Some(i64::from(number.parse::<u32>().ok()?) << shift)
}
