//! The settings and commands of a system that are known to decide no fact. The map doubts the others if their names suggest that they do.

use super::{REVIEWS, Setting, Sign, System, topic};
use crate::glob;

/// The result of going through the settings and the commands of a system.
#[derive(Debug)]
pub struct Reviewed {
    /// The names of the variables that its servers and their images read; globs.
    pub(super) variables: &'static [&'static str],
    /// Globs over `words=value`. One that ends in a range such as `1..9` compares the last item of the value as a number.
    pub(super) settings: &'static [&'static str],
    /// Globs over commands in lower case.
    pub(super) commands: &'static [&'static str],
    /// The paths that each running member answers, beside those of its known probes; globs.
    pub paths: &'static [&'static str],
    /// The variables without which a server does not start, each with the least length of its value.
    pub shortest: &'static [(&'static str, usize)],
    /// The general clients, such as `curl`, that its images have.
    pub tools: &'static [&'static str],
    /// The clients that often need more than a second to start.
    pub slow_programs: &'static [&'static str],
    /// Whether a server refuses to start unless it can write to its configuration file.
    pub rewrites_configuration: bool,
    /// Whether a server refuses to start unless `-Xms` equals `-Xmx`.
    pub needs_fixed_heap: bool,
}

impl Reviewed {
    /// Returns whether the system reads a variable of this name.
    pub fn has_variable(&self, name: &str) -> bool {
        self.variables.iter().any(|it| glob::matches(it, name))
    }

    /// Returns whether a setting decides no fact with this value. `words` is its name, as [`dotted`] returns it.
    pub fn is_harmless(&self, words: &str, value: &str) -> bool {
        let text = format!("{words}={}", value.to_lowercase());
        self.settings.iter().any(|pattern| {
            let in_range = in_range(pattern, &text);
            in_range.unwrap_or_else(|| glob::matches(pattern, &text))
        })
    }

    /// Returns whether a command leaves the members and the data as they are.
    pub fn is_harmless_command(&self, command: &str) -> bool {
        let command = command.to_lowercase();
        self.commands.iter().any(|it| glob::matches(it, &command))
    }
}

/// Returns whether a text ends in a number in the range of the pattern, and matches the rest. `None` if the pattern has no range.
fn in_range(pattern: &str, text: &str) -> Option<bool> {
    let (start, range) = pattern.rsplit_once(['=', ','])?;
    let (least, most) = range.split_once("..")?;
    let range = least.parse::<u64>().ok()?..=most.parse().ok()?;

    let (before, number) = text.rsplit_once(['=', ','])?;
    Some(glob::matches(start, before) && number.parse().is_ok_and(|it| range.contains(&it)))
}

/// Returns the words of a name in lower case, with dots between them. So `--data-dir`, `dataDir` and `DATA_DIR` are the same.
pub fn dotted(name: &str) -> String {
    let mut words = String::new();
    let mut previous = '.';
    for letter in name.chars().take(200) {
        let is_kept = letter.is_ascii_alphanumeric() || letter == '*';
        let is_new_word = letter.is_ascii_uppercase() && previous.is_ascii_lowercase();
        if (!is_kept || is_new_word) && !words.is_empty() && !words.ends_with('.') {
            words.push('.');
        }
        words.extend(is_kept.then(|| letter.to_ascii_lowercase()));
        previous = letter;
    }
    words
}

impl System {
    /// Returns its harmless settings and commands. `None` if nobody has listed them, so that no setting is in doubt.
    pub fn reviewed(&self) -> Option<&'static Reviewed> {
        REVIEWS[self.position].as_ref()
    }

    /// Returns the settings that its entries in the catalogue judge, as globs over [`dotted`] names.
    pub fn judged_settings(&self) -> Vec<String> {
        let signs = self.cluster_signs().iter().map(|entry| &entry.signs);
        let signs = signs
            .chain(self.faults().iter().map(|entry| &entry.signs))
            .chain(self.doubts().iter().map(|entry| &entry.signs))
            .chain(self.copies().iter().map(|entry| &entry.signs));
        let signs = signs.flat_map(|signs| signs.when.iter().chain(signs.unless));
        let in_signs = signs.map(|sign| match sign {
            Sign::Value(names, _) | Sign::On(names) | Sign::PodAddress(names) => *names,
            _ => &[][..],
        });

        let counts = self.copies().iter();
        let counts = counts.flat_map(|entry| entry.needs.iter().chain([&entry.copies]));
        // Of all the settings for discovery, the rules only ask whether there is one.
        let topics = self.settings().iter();
        let topics = topics.filter(|setting| setting.topic != topic::DISCOVERY);
        let lists = in_signs
            .chain(counts.map(|count| count.names))
            .chain(topics.map(|setting| setting.names))
            .chain(self.kept().iter().map(|kept| kept.names))
            .chain(self.memory().iter().map(|memory| memory.names))
            .chain(self.votes().map(|votes| votes.names))
            .chain([self.membership, self.heap()]);
        lists.flatten().map(Setting::name).map(dotted).collect()
    }
}
