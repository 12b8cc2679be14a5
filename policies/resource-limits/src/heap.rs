//! The heaps and caches of a container, which must leave room for other memory under the limit.

mod search;
mod size;
mod variables;

use std::collections::{BTreeMap, BTreeSet};

use workload::Path;
use workload::edit::Edit;
use workload::quantity::Quantity;

pub(crate) use self::search::options;
use self::size::{MEBI, Size};
pub(crate) use self::variables::of_image;

/// The part of a memory limit that heaps may use.
#[derive(Clone, Copy)]
pub(crate) struct Room {
    /// The memory limit in bytes.
    pub(crate) limit: i64,
    pub(crate) percent: i64,
    /// The largest heap, in thousandths of a byte.
    pub(crate) largest: i64,
}

impl Room {
    /// Returns the room under `limit`, or `None` if the limit is so large that it has room for any heap.
    pub(crate) fn new(limit: &Quantity, percent: i64) -> Option<Self> {
        let limit = limit.whole()?;
        Some(Self {
            limit,
            percent,
            largest: limit.checked_mul(10 * percent)?,
        })
    }

    /// Returns the memory limit that has room for a heap. `amount` is in thousandths of a byte.
    pub(crate) fn needed_limit(self, amount: i64) -> Quantity {
        let mebibytes = amount
            .unsigned_abs()
            .div_ceil((10 * self.percent * MEBI).unsigned_abs());
        Quantity::whole_number(mebibytes << 20).in_mebibytes()
    }

    /// Returns the largest heap as a value of the variable `name`, which holds options of a JVM or a number of mebibytes.
    pub(crate) fn value_of(self, name: &str) -> String {
        let mebibytes = self.mebibytes();
        if name.ends_with("OPTS") {
            format!("-Xmx{mebibytes}m")
        } else {
            mebibytes.to_string()
        }
    }

    /// Returns the largest heap in whole mebibytes.
    fn mebibytes(self) -> i64 {
        self.largest / (1000 * MEBI)
    }

    /// Returns the largest heap as a value of the flag or the variable `name`, in the notation of `value`.
    fn value_like(self, name: &str, value: &str, size: Size) -> String {
        let mebibytes = self.mebibytes();
        match size {
            Size::Share(_) => format!("{}%", self.percent),
            _ if name.ends_with("GB") => {
                let hundredths = mebibytes * 100 / 1024;
                format!("{}.{:02}", hundredths / 100, hundredths % 100)
            }
            _ if value.parse::<i64>().is_ok_and(|number| number < MEBI) => mebibytes.to_string(),
            Size::Bytes(_) => format!("{mebibytes}m"),
        }
    }
}

/// Returns the size of a heap, rounded up to mebibytes. `amount` is in thousandths of a byte.
pub(crate) fn size(amount: i64) -> Quantity {
    let mebibytes = amount.unsigned_abs().div_ceil((1000 * MEBI).unsigned_abs());
    Quantity::whole_number(mebibytes << 20).in_mebibytes()
}

/// The place of an option, in ascending order of precedence. JVMs read one variable before the command line and one after it.
/// Start scripts put the others on the command line (<https://docs.oracle.com/en/java/javase/21/docs/specs/man/java.html>,
/// <https://bugs.openjdk.org/browse/JDK-4971166>).
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Rank {
    ToolOptions,
    Variable,
    CommandLine,
    JavaOptions,
}

/// The field that an option was read from.
#[derive(Clone, Copy)]
struct Source<'a> {
    rank: Rank,
    path: Path,
    /// Its text, without the values of references; absent if it refers to another object.
    written: Option<&'a str>,
}

/// The effect of an option.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Role {
    /// Sets the largest heap.
    Heap,
    /// Sets the first heap of a JVM, which does not start if that is larger than the largest.
    FirstHeap,
    /// Sets one of several caches, whose sizes add up.
    Cache,
}

/// An option, a flag or a variable that sets the size of a heap or a cache.
pub(crate) struct Heap<'a> {
    role: Role,
    /// The option with its value, such as `-Xmx1g` or `--heap=1g`.
    pub(crate) text: String,
    /// The text that leaves enough room, such as `-Xmx819m`.
    pub(crate) lowered: String,
    pub(crate) is_share: bool,
    /// The size in thousandths of a byte, so that shares are exact; absent if only a shell knows it, as in `-Xmx${HEAP}`.
    pub(crate) amount: Option<i64>,
    source: Source<'a>,
}

impl Heap<'_> {
    pub(crate) fn path(&self) -> Path {
        self.source.path
    }

    /// Returns whether this heap counts, and not `later`, which was read after it.
    fn precedes(&self, later: &Self) -> bool {
        let order = (!self.is_share, self.source.rank).cmp(&(!later.is_share, later.source.rank));
        // Variables may be for different processes, so the largest heap counts. On the command line, the last does.
        order.is_gt()
            || (order.is_eq()
                && later.source.rank != Rank::CommandLine
                && self.amount >= later.amount)
    }
}

/// Returns the edits that lower these options, one for each text that has some. Texts outside the manifest get none.
pub(crate) fn lower(options: &[&Heap<'_>]) -> Vec<Edit> {
    let mut by_text: BTreeMap<Path, Vec<&Heap<'_>>> = BTreeMap::new();
    for option in options {
        by_text.entry(option.path()).or_default().push(option);
    }

    let edit = |(path, options): (Path, Vec<&Heap<'_>>)| {
        let written = options.first()?.source.written?;
        let mut text = written.to_owned();
        let mut done = BTreeSet::new();
        for option in options.iter().filter(|option| done.insert(&option.text)) {
            // If the name is that of the variable, or the argument before this one, the text is only the value.
            let value = option
                .text
                .strip_suffix(&text)
                .and_then(|name| option.lowered.strip_prefix(name));
            text = value.map_or_else(
                || text.replace(&option.text, &option.lowered),
                str::to_owned,
            );
        }
        (text != written).then(|| Edit::set(path, text))
    };
    by_text.into_iter().filter_map(edit).collect()
}

/// Returns the options that decide how much memory is used: all caches, or else the heap that counts.
pub(crate) fn counted<'h, 'a>(options: &'h [Heap<'a>]) -> Vec<&'h Heap<'a>> {
    let of = |role| options.iter().filter(move |option| option.role == role);
    let caches: Vec<_> = of(Role::Cache).collect();
    if caches.is_empty() {
        return of(Role::Heap)
            .reduce(|old, new| if old.precedes(new) { old } else { new })
            .into_iter()
            .collect();
    }
    caches
}
