//! Shows that a long check goes on.

use std::io::{self, IsTerminal, Write};
use std::sync::mpsc::{RecvTimeoutError, channel};
use std::thread;
use std::time::Duration;

/// The time between two lines in a log, such as that of a CI.
const LOG_PAUSE: Duration = Duration::from_mins(1);

/// Does the work. If it takes more than a second, a terminal shows the text until the end. A log gets a line each minute.
pub(crate) fn show<T>(text: &(dyn Fn() -> String + Sync), work: impl FnOnce() -> T) -> T {
    let (end, is_over) = channel::<()>();
    thread::scope(|scope| {
        // Without a thread, the work is done all the same.
        let _ = thread::Builder::new().spawn_scoped(scope, move || {
            if !io::stderr().is_terminal() {
                while is_over.recv_timeout(LOG_PAUSE) == Err(RecvTimeoutError::Timeout) {
                    let _ = writeln!(io::stderr(), "quorate: {}", text());
                }
                return;
            }

            let mut width = 0;
            let mut pause = Duration::from_secs(1);
            while is_over.recv_timeout(pause) == Err(RecvTimeoutError::Timeout) {
                let text = text();
                width = width.max(text.len());
                // If the terminal is gone, the report fails, too.
                let _ = write!(io::stderr(), "\r{text:width$}");
                pause = Duration::from_millis(200);
            }
            if width > 0 {
                let _ = write!(io::stderr(), "\r{:width$}\r", "");
            }
        });
        let result = work();
        drop(end);
        result
    })
}
