//! Runs a check on all processors.

use std::sync::atomic::{AtomicUsize, Ordering};

use quorate::{Report, Trials};
use rayon::ThreadPoolBuilder;

use crate::progress;

/// Runs a check of `all` inputs. A terminal shows how many are `done`, and then how far the trials are.
pub(crate) fn with_progress(
    done: &AtomicUsize,
    all: usize,
    trials: &Trials,
    check: impl FnOnce() -> Report + Send,
) -> Report {
    let text = || match trials.progress() {
        Some((done, all)) => format!("trying values: {done} of {all} releases"),
        None => progress::words(done.load(Ordering::Relaxed), all),
    };
    in_threads(|| progress::show(&text, check))
}

/// Runs `work` with as many threads as there are processors, or in this one if no other can be started.
pub(crate) fn in_threads<R: Send>(work: impl FnOnce() -> R + Send) -> R {
    if let Ok(pool) = ThreadPoolBuilder::new().build() {
        return pool.install(work);
    }
    // Otherwise, rayon would try to start threads and panic.
    drop(
        ThreadPoolBuilder::new()
            .num_threads(1)
            .use_current_thread()
            .build_global(),
    );
    work()
}
