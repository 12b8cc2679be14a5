//! Shows that a long check goes on.

use std::io::{self, IsTerminal, Write};
use std::sync::mpsc::{RecvTimeoutError, channel};
use std::thread;
use std::time::Duration;

/// Does the work. If it takes more than a second, a terminal shows the text until the end. A log gets a line each minute.
pub(crate) fn show<T>(text: &(dyn Fn() -> String + Sync), work: impl FnOnce() -> T) -> T {
    let (end, is_over) = channel::<()>();
    thread::scope(|scope| {
        // Without a thread, the work is done all the same.
        let _ = thread::Builder::new().spawn_scoped(scope, move || {
            let goes_on = |pause| is_over.recv_timeout(pause) == Err(RecvTimeoutError::Timeout);
            // If standard error is gone, the report fails, too.
            let _ = if io::stderr().is_terminal() {
                on_terminal(text, goes_on, &mut io::stderr())
            } else {
                in_log(text, goes_on, &mut io::stderr())
            };
        });
        let result = work();
        drop(end);
        result
    })
}

/// Returns how far a check of `all` inputs is. `done` counts the inputs that are read, and then the releases that are rendered.
pub(crate) fn words(done: usize, all: usize) -> String {
    match (done.checked_sub(all), all) {
        (None, 1) => "reading".to_owned(),
        (None, _) => format!("reading: {done} of {all} files and directories"),
        (Some(0), _) => "checking".to_owned(),
        (Some(1), _) => "rendering and checking: 1 release or chart so far".to_owned(),
        (Some(rendered), _) => {
            format!("rendering and checking: {rendered} releases and charts so far")
        }
    }
}

/// Writes the text over itself, and erases it at the end. `goes_on` waits, and returns whether the work still goes on.
fn on_terminal(
    text: &dyn Fn() -> String,
    mut goes_on: impl FnMut(Duration) -> bool,
    out: &mut impl Write,
) -> io::Result<()> {
    let mut width = 0;
    let mut pause = Duration::from_secs(1);
    while goes_on(pause) {
        let text = text();
        width = width.max(text.len());
        write!(out, "\r{text:width$}")?;
        pause = Duration::from_millis(200);
    }

    if width > 0 {
        write!(out, "\r{:width$}\r", "")?;
    }
    Ok(())
}

/// Writes a line each minute, so that a CI does not take the job for dead.
fn in_log(
    text: &dyn Fn() -> String,
    mut goes_on: impl FnMut(Duration) -> bool,
    out: &mut impl Write,
) -> io::Result<()> {
    while goes_on(Duration::from_mins(1)) {
        writeln!(out, "quorate: {}", text())?;
    }
    Ok(())
}

#[cfg(test)]
mod tests {
    use std::cell::Cell;

    use super::*;

    /// Returns what a terminal and a log show of work that takes some milliseconds. It reads 2 inputs in the first 1.1 seconds.
    fn shown(milliseconds: u64) -> [String; 2] {
        [true, false].map(|is_terminal| {
            let (now, mut out) = (Cell::new(Duration::ZERO), Vec::new());
            let text = || words(if now.get().as_millis() > 1100 { 2 } else { 1 }, 2);
            let goes_on = |pause| {
                now.set(now.get() + pause);
                now.get() < Duration::from_millis(milliseconds)
            };

            if is_terminal {
                on_terminal(&text, goes_on, &mut out).unwrap();
            } else {
                in_log(&text, goes_on, &mut out).unwrap();
            }
            String::from_utf8(out).unwrap()
        })
    }

    #[test]
    fn short_work_shows_nothing() {
        assert_eq!(shown(900), ["", ""]);
    }

    #[test]
    fn a_terminal_shows_one_line_and_ends_empty() {
        let first = "reading: 1 of 2 files and directories";
        let expected = format!("\r{first}\r{:37}\r{:37}\r", "checking", "");
        assert_eq!(shown(1300), [expected, String::new()]);
    }

    #[test]
    fn a_log_gets_a_line_each_minute() {
        assert_eq!(shown(150_000)[1], "quorate: checking\n".repeat(2));
    }

    #[test]
    fn a_single_input_is_not_counted() {
        assert_eq!([words(0, 1), words(1, 1)], ["reading", "checking"]);
        assert_eq!(
            words(4, 1),
            "rendering and checking: 3 releases and charts so far"
        );
    }
}
