//! Doubts about the text of a start script: its shell refuses a part of it, or passes on other words than its author meant.

use policy::{Fact, Statement};
use workload::catalogue::is_official;
use workload::glob;
use workload::launch::Launch;

use super::Subject;

/// Globs over lines that dash refuses.
const OF_BASH: [&str; 5] = ["*[[ *", "*${*: -*", "*<<<*", "function *", "source *"];

pub(super) fn doubts(subject: &Subject<'_, '_>) -> Vec<Statement> {
    let launch = subject.launch;
    let container = launch.container();
    let words = [container.command(), container.args()].map(Result::unwrap_or_default);
    let words = words.concat();
    let script = [
        words.join(" "),
        launch.script_texts().collect::<Vec<_>>().join("\n"),
    ]
    .join("\n");

    let problems = [
        of_bash(subject, &words, &script),
        unset_is_error(&script),
        quoted_flags(launch, &script),
        ignores_state(&script),
        of_the_kubelet(launch),
        flag_with_space(subject, &words),
    ];
    let doubts = problems.into_iter().flatten().map(|(problem, settle)| {
        let reason = format!("the command of container {:?} {problem}", container.name);
        Statement::unknown(Fact::Running, reason, settle).at(container.node.path())
    });
    doubts.collect()
}

/// The fault of a script, and the change that removes it.
type Doubt = (&'static str, &'static str);

fn of_bash(subject: &Subject<'_, '_>, words: &[&str], script: &str) -> Option<Doubt> {
    let image = subject.launch.container().image;
    let has_dash = subject
        .system
        .reviewed()?
        .with_dash
        .iter()
        .any(|it| is_official(it, image))
        && !image.contains("alpine")
        && !image.contains("ubi");
    let runs_sh = words.first()?.rsplit('/').next() == Some("sh");
    let mut lines = script
        .lines()
        .filter(|line| !line.trim_start().starts_with('#'));
    (has_dash
        && runs_sh
        && lines.any(|line| {
            OF_BASH
                .iter()
                .any(|it| glob::matches(it, line.trim_start()))
        }))
    .then_some(("has syntax of bash, but runs sh", "run it with bash"))
}

/// A script that tests whether a variable is empty expects it to be unset at times.
fn unset_is_error(script: &str) -> Option<Doubt> {
    let is_strict = ["set -u", "set -eu", "nounset"]
        .iter()
        .any(|it| script.contains(it));
    let tests = script.match_indices("[ -").filter_map(|(at, _)| {
        let test = script[at + 3..].split(']').next()?;
        test.strip_prefix(['n', 'z'])?
            .trim()
            .strip_prefix("\"$")?
            .split('"')
            .next()
    });
    let is_unset = |name: &str| {
        let is_plain = name.chars().all(|it| it.is_ascii_lowercase() || it == '_');
        let test = script.find(&format!("\"${name}\""));
        is_plain
            && script
                .find(&format!("{name}="))
                .is_none_or(|at| Some(at) > test)
    };
    (is_strict && tests.take(32).any(is_unset)).then_some((
        "tests a variable that may be unset, which ends a script with set -u",
        "write ${NAME:-}",
    ))
}

fn quoted_flags(launch: &Launch<'_>, script: &str) -> Option<Doubt> {
    let assignments = launch.words().filter_map(|(word, _)| word.split_once('='));
    let mut lists = assignments
        .filter(|(_, value)| value.starts_with("--") && value.contains(' '))
        .take(32);
    let mut lines = script
        .lines()
        .filter(|line| line.trim_start().starts_with("exec "));
    let start = lines.next_back()?;
    lists
        .any(|(name, _)| start.contains(&format!(" \"${name}\"")))
        .then_some((
            "passes several flags as one word",
            "remove the quotes around their variable",
        ))
}

/// Each `grastate.dat` of Galera has this key. Only its value says whether the member may found a cluster.
fn ignores_state(script: &str) -> Option<Doubt> {
    let mut rests = script
        .lines()
        .filter(|it| it.contains("grep -q"))
        .filter_map(|it| it.split_once("safe_to_bootstrap"));
    rests
        .any(|(_, rest)| {
            !rest
                .trim_start_matches([':', ' ', '.', '*'])
                .starts_with(['0', '1', '\\', '['])
        })
        .then_some((
            "looks for safe_to_bootstrap without its value, so each member may found a cluster",
            "look for `safe_to_bootstrap: 1`",
        ))
}

/// The kubelet replaces `$(NAME)` in the fields of a container, but not in a file.
fn of_the_kubelet(launch: &Launch<'_>) -> Option<Doubt> {
    let mut rests = launch
        .script_texts()
        .flat_map(|text| text.split("$(").skip(1))
        .take(200);
    let is_variable = |name: &str| name == name.to_uppercase() && launch.variable(name).is_some();
    rests
        .any(|rest| {
            rest.split_once(')')
                .is_some_and(|(name, _)| is_variable(name))
        })
        .then_some((
            "runs a script with $(NAME), which its shell takes for a command",
            "write ${NAME} in the script",
        ))
}

/// Servers with directives split their arguments again.
fn flag_with_space(subject: &Subject<'_, '_>, words: &[&str]) -> Option<Doubt> {
    let has_space = |word: &&str| {
        let name = word.split('=').next().unwrap_or_default();
        name.starts_with('-') && name.contains(' ')
    };
    let is_refused = subject.launch.starts_at_once() && !subject.system.has_directives();
    (is_refused && words.iter().any(has_space)).then_some((
        "has a flag and its value in one item",
        "join them with =, or make two items",
    ))
}
