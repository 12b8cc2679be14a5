//! Follows the command of a container through its scripts, without running anything.
//!
//! It visits each command once, in order. It takes no branch: an assignment in a branch or a loop makes the variable unknown.

mod builtins;
mod expansion;

use std::collections::BTreeSet;

use super::answer::excerpt;
use super::files::Mounts;
use super::start::{Assignment, Call, CallRole, Start, Way};
use super::text::{Certainty, Text};
use super::variables::Variables;
use super::{FileKey, Limit, Place, Pod, Reason};
use crate::catalogue::{Starting, System};
use crate::shell::{Command, End, Invocation, Script, assignment, file_name, program_position};
use crate::{FieldError, Node};

/// The most scripts inside each other.
const MOST_DEPTH: usize = 8;
/// The most mounted scripts that one container runs.
const MOST_SCRIPTS: usize = 16;
/// The name that the official images, and many others, give their entrypoint.
const USUAL_ENTRYPOINT: &str = "docker-entrypoint.sh";

/// Returns the effects of the command and the arguments of a container, or of the command of a hook.
pub(super) fn run<'a>(
    pod: &Pod<'a>,
    [command, arguments]: [&[Node<'a>]; 2],
    system: Option<&'static System>,
    mounts: &Mounts<'a>,
    variables: &Variables<'a>,
) -> Result<Start<'a>, FieldError> {
    let mut words = Vec::new();
    for item in command.iter().chain(arguments) {
        words.push(variables.expand(item.string()?.unwrap_or_default(), *item));
    }

    let mut interpreter = Interpreter {
        pod,
        starting: system.map_or(&Starting::UNKNOWN, System::starting),
        mounts,
        variables,
        start: Start {
            is_of_image: words.is_empty(),
            ..Start::default()
        },
        functions: BTreeSet::new(),
        arguments: None,
        exports_all: false,
        has_ended: false,
    };
    let context = Context {
        depth: 0,
        is_conditional: false,
        is_last: true,
        role: CallRole::Server,
        way: if command.is_empty() {
            Way::Arguments
        } else {
            Way::Direct
        },
    };
    interpreter.call(words, context);

    interpreter.start.choose_servers();
    Ok(interpreter.start)
}

struct Interpreter<'i, 'a> {
    pod: &'i Pod<'a>,
    starting: &'static Starting,
    mounts: &'i Mounts<'a>,
    variables: &'i Variables<'a>,
    start: Start<'a>,
    functions: BTreeSet<String>,
    /// The values of `$1` and the following; `None` if they are not known.
    arguments: Option<Vec<Text<'a>>>,
    /// Whether `set -a` is in force.
    exports_all: bool,
    /// Whether a program has replaced the shell, so that no further command runs.
    has_ended: bool,
}

/// The circumstances of a command.
#[derive(Clone, Copy)]
struct Context {
    /// The number of scripts around it.
    depth: usize,
    /// Whether it may not run, or runs in a shell whose variables the system does not get.
    is_conditional: bool,
    /// Whether nothing runs after it.
    is_last: bool,
    role: CallRole,
    way: Way,
}

impl<'a> Interpreter<'_, 'a> {
    /// Runs a script that stands at `place`.
    fn script(&mut self, text: &str, place: &Place<'a>, outer: Context) {
        // The first script stands in the manifest. Others can be read again and again.
        if outer.depth >= MOST_DEPTH || outer.depth > 0 && !self.pod.reading.take(text.len()) {
            self.start.problem = Some(Reason::TooLarge);
            return;
        }
        let script = Script::parse(text);
        if let Some(problem) = script.problem {
            self.start.problem = Some(Reason::Syntax(problem));
        }
        self.functions.extend(script.functions);
        self.start.inputs.extend(script.documents);

        let mut is_after_pipe = false;
        for (position, command) in script.commands.iter().enumerate() {
            if self.has_ended {
                break;
            }
            let is_exec = command
                .words
                .iter()
                .take(program_position(&command.words))
                .any(|word| word.text == "exec");
            let is_exec = is_exec && !command.call().is_empty();
            let role = match command.end {
                _ if command.is_substituted || is_after_pipe || outer.role == CallRole::Helper => {
                    CallRole::Helper
                }
                End::Background => CallRole::Background,
                _ if is_exec && outer.is_last => CallRole::Server,
                _ => CallRole::Foreground,
            };
            let context = Context {
                depth: outer.depth + 1,
                is_conditional: outer.is_conditional
                    || command.is_conditional
                    || role == CallRole::Helper,
                is_last: outer.is_last && (is_exec || position + 1 == script.commands.len()),
                role,
                way: Way::Direct,
            };

            self.command(command, place, context);
            self.has_ended |= role == CallRole::Server && !context.is_conditional;
            if !command.is_substituted {
                is_after_pipe = command.end == End::Pipe;
            }
        }
    }

    fn command(&mut self, command: &Command, place: &Place<'a>, context: Context) {
        if let [word] = &command.words[..]
            && command.is_substituted
            && self.is_of_kubelet(&word.text, place)
        {
            return;
        }

        for output in &command.outputs {
            let output = self.value(output, place).text;
            if !output.starts_with("/dev/") && !output.starts_with("/proc/") {
                self.start.outputs.push(output);
            }
        }

        // `A=1 B=$A` assigns one after the other.
        if command
            .words
            .iter()
            .all(|word| assignment(&word.text).is_some())
        {
            for word in &command.words {
                let word = self.value(word, place);
                self.assign(&word, false, context.is_conditional);
            }
            return;
        }

        let mut words = Vec::new();
        for word in &command.words {
            self.push_fields(word, place, &mut words);
        }
        self.start.has_varying_words |= words
            .iter()
            .any(|word| word.certainty != Certainty::Literal)
            || command.is_conditional && !command.outputs.is_empty();
        self.call(words, context);
    }

    /// Runs a program with its arguments.
    fn call(&mut self, mut words: Vec<Text<'a>>, mut context: Context) {
        // Arguments such as `mode=server` are no assignments.
        let is_argument = context.way == Way::Arguments
            && words.first().is_some_and(|word| word.text.contains('='));
        let position = if is_argument {
            0
        } else {
            program_position(&words)
        };
        for word in words.drain(..position) {
            // Only this program gets the value.
            self.assign(&word, true, context.is_conditional || !context.is_last);
        }
        let Some(program) = words.first() else {
            if matches!(context.way, Way::Arguments | Way::ImageScript) {
                self.record(words, context);
            }
            return;
        };

        match Invocation::of(&words) {
            Some(Invocation::Text(position)) => {
                let arguments = words.iter().skip(position + 2).cloned().collect();
                self.child(
                    &words[position].text,
                    &words[position].place,
                    arguments,
                    context,
                );
            }
            Some(Invocation::File(position)) => {
                words.drain(..position);
                self.program(
                    words,
                    Context {
                        way: Way::UnknownScript,
                        ..context
                    },
                );
            }
            Some(Invocation::Input) if context.depth == 0 => {}
            Some(Invocation::Input) => self.hide(Reason::Program(excerpt(&program.text))),
            None if self.functions.contains(&program.text) || self.builtin(&words, context) => {}
            None => {
                if program.certainty != Certainty::Literal && context.way == Way::Direct {
                    self.hide(Reason::Computed(excerpt(&program.text)));
                }
                if self.mounts.holding(&program.text).is_some() && context.way != Way::ImageScript {
                    context.way = Way::UnknownScript;
                }
                self.program(words, context);
            }
        }
    }

    /// Runs a file: a mounted script, a start script of the image, or another program.
    fn program(&mut self, mut words: Vec<Text<'a>>, context: Context) {
        let path = &words[0].text;
        if let Some((text, place)) = self.mounted_script(&words[0]) {
            self.child(&text, &place, words.split_off(1), context);
            return;
        }

        let is_known =
            file_name(path) == USUAL_ENTRYPOINT || self.starting.scripts.contains(&path.as_str());
        if is_known && self.mounts.holding(path).is_none() && context.depth < MOST_DEPTH {
            // Such a script ends by running its arguments.
            let context = Context {
                depth: context.depth + 1,
                way: Way::ImageScript,
                ..context
            };
            self.call(words.split_off(1), context);
        } else {
            self.record(words, context);
        }
    }

    /// Returns the text and the place of the script with this path, if it is in a `ConfigMap` that can be read.
    fn mounted_script(&mut self, path: &Text<'a>) -> Option<(String, Place<'a>)> {
        if self.start.scripts.len() >= MOST_SCRIPTS {
            if self.mounts.holding(&path.text).is_some() {
                self.pod.reach(Limit::Scripts);
            }
            return None;
        }
        let file = self.pod.file(self.mounts, &path.text)?;
        let interpreter = file
            .text
            .lines()
            .next()
            .and_then(|line| line.strip_prefix("#!"));
        let interpreter: Vec<&str> = interpreter
            .unwrap_or("sh")
            .split_ascii_whitespace()
            .collect();
        Invocation::of(&interpreter[program_position(&interpreter)..])?;

        self.start.scripts.push(path.text.clone());
        let key = FileKey {
            map: file.map,
            key: file.key,
        };
        Some((
            file.text,
            Place {
                field: path.place.field,
                file: Some(key),
            },
        ))
    }

    /// Runs a script in a new shell.
    fn child(&mut self, text: &str, place: &Place<'a>, arguments: Vec<Text<'a>>, context: Context) {
        let outer_arguments = self.arguments.replace(arguments);
        // Its variables end with it. They count only if nothing follows.
        let is_conditional = context.is_conditional || !context.is_last;
        self.script(
            text,
            place,
            Context {
                is_conditional,
                ..context
            },
        );
        self.arguments = outer_arguments;
    }

    fn record(&mut self, words: Vec<Text<'a>>, context: Context) {
        let program = words.first().map_or("", |word| file_name(&word.text));
        let is_server = self.starting.programs.contains(&program);
        let is_mounted = words
            .first()
            .is_some_and(|word| self.mounts.holding(&word.text).is_some());
        let way = match context.way {
            Way::UnknownScript if is_server && !is_mounted => Way::Direct,
            way => way,
        };
        let role = match context.role {
            CallRole::Helper => CallRole::Helper,
            _ if is_server || way == Way::ImageScript => CallRole::Server,
            role => role,
        };

        self.start.words.extend(words.iter().cloned());
        self.start.calls.push(Call {
            words,
            is_conditional: context.is_conditional,
            way,
            role,
        });
    }

    /// Carries out a word such as `A=1`. Other words have no effect.
    fn assign(&mut self, word: &Text<'a>, is_exported: bool, is_conditional: bool) {
        let Some((name, value)) = assignment(&word.text) else {
            return;
        };
        let mut value = word.part(value);
        if name.ends_with('+') {
            value.text.insert_str(0, "${}");
            value.push("", Certainty::Computed);
        }
        if is_conditional {
            value.push("", Certainty::Conditional);
        }
        self.start.words.push(word.clone());
        self.set(name.trim_end_matches('+'), Some(value), is_exported);
    }

    fn set(&mut self, name: &str, value: Option<Text<'a>>, is_exported: bool) {
        let was_exported = self
            .start
            .assignments
            .get(name)
            .is_some_and(|before| before.is_exported);
        let assignment = Assignment {
            value,
            is_exported: is_exported
                || was_exported
                || self.exports_all
                || self.variables.has(name),
            position: self.start.calls.len(),
        };
        self.start.assignments.insert(name.to_owned(), assignment);
    }

    fn hide(&mut self, reason: Reason) {
        self.start.hidden.get_or_insert(reason);
    }

    /// Returns whether `$(name)` is a reference that the kubelet replaces before the shell sees it. It does so only in the manifest.
    fn is_of_kubelet(&self, name: &str, place: &Place<'_>) -> bool {
        place.file.is_none() && self.variables.has(name)
    }
}
