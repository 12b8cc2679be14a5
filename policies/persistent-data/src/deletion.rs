//! Finds the commands that delete data when a pod starts or stops.

use workload::container::{Container, Role};
use workload::glob;
use workload::launch::{Hook, Launch, Step, Traces, is_in};

/// Files that hold no data, and that scripts often clean up.
const LEFTOVERS: [&str; 7] = [
    "*lost+found*",
    "*.pid",
    "*lock",
    "*.sock",
    "*.tmp",
    "*.conf",
    "*cookie",
];

/// A command that deletes something in or around a directory with data.
pub(crate) struct Deletion<'a> {
    pub(crate) step: Step<'a>,
    /// The container that runs it.
    pub(crate) container: Container<'a>,
    /// Whether it deletes the whole directory at each start.
    pub(crate) is_certain: bool,
}

/// Returns the worst command of the container, its hooks or the other containers that deletes from `directory`.
///
/// It knows `rm`, `mv` and `find`, and misses other programs that delete.
pub(crate) fn find<'a>(
    launch: &Launch<'a>,
    traces: &Traces<'_, 'a>,
    directory: &str,
) -> Option<Deletion<'a>> {
    let mut found = Vec::new();
    for runner in [launch].into_iter().chain(traces.others()) {
        let is_own = runner.container().name == launch.container().name;
        let hooks = [Hook::PostStart, Hook::PreStop].map(|hook| runner.steps_of(hook));
        let at_start = runner.steps().into_iter().map(|step| (step, true));

        for (step, is_at_start) in
            at_start.chain(hooks.concat().into_iter().map(|step| (step, false)))
        {
            let is_recursive = step.words.iter().any(|word| {
                word == "--recursive"
                    || word.starts_with('-') && !word.starts_with("--") && word.contains(['r', 'R'])
            });
            let covers = |target: &str| {
                let path = target.trim_end_matches(['*', '/']);
                // A relative path, or one that begins with a variable, can be anywhere.
                if !target.starts_with('/') {
                    let is_sidecar = !is_own && runner.container().role != Role::Init;
                    return (is_recursive && !is_sidecar).then_some(false);
                }
                let path = if is_own {
                    path.to_owned()
                } else {
                    launch.path_from(runner, path)?
                };
                let known = path.split(['$', '`', '*']).next().unwrap_or_default();
                if is_in(directory, &path) {
                    return Some(is_recursive && step.program() == "rm");
                }
                (is_in(known, directory) || known != path && directory.starts_with(known))
                    .then_some(false)
            };

            if let Some(is_whole) = targets(&step).filter_map(covers).max() {
                let is_before = is_own || runner.container().role == Role::Init;
                let is_certain = is_whole && is_at_start && is_before && !step.is_conditional;
                found.push(Deletion {
                    step,
                    container: runner.container().clone(),
                    is_certain,
                });
            }
        }
    }
    found.into_iter().max_by_key(|deletion| deletion.is_certain)
}

/// Returns the paths that a command deletes or moves away.
fn targets<'s>(step: &'s Step<'_>) -> impl Iterator<Item = &'s str> {
    let words = || step.words.iter().skip(1).map(String::as_str);
    let count = match step.program() {
        "rm" => usize::MAX,
        "mv" => 1,
        "find" if words().any(|word| matches!(word, "-delete" | "rm")) => 1,
        _ => 0,
    };
    let paths = words().filter(|word| !word.starts_with('-')).take(count);
    let removes_files = step.program() == "rm"
        && words().all(|it| !it.starts_with('-') || ["-f", "--force", "--"].contains(&it));
    paths.filter(move |path| !(is_leftover(path) || removes_files && is_marker(path)))
}

/// Returns whether the path names one file that only marks a state, such as `LOCK`, `.ready` or `init.done`.
fn is_marker(path: &str) -> bool {
    const MARKS: [&str; 8] = [
        "done", "flag", "lck", "lock", "pid", "ready", "socket", "started",
    ];
    let name = path.rsplit('/').next().unwrap_or_default().to_lowercase();
    let last = name.rsplit(['.', '-', '_']).next().unwrap_or_default();
    MARKS.contains(&last)
}

/// Returns whether the path names a file without data.
///
/// One log file with a name holds messages. Databases number their logs, so a pattern or a number may be data.
pub(crate) fn is_leftover(path: &str) -> bool {
    let name = path.rsplit('/').next().unwrap_or_default();
    let has_messages = name.strip_suffix(".log").is_some_and(|stem| {
        stem.chars()
            .all(|letter| letter.is_ascii_alphabetic() || "-_".contains(letter))
    });

    has_messages || LEFTOVERS.iter().any(|pattern| glob::matches(pattern, path))
}
