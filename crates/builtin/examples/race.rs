//! Compares the time of two modules with that of Kubewarden's policies for the same rules. `make bench` calls it:
//!
//! ```text
//! race OUR_MODULES THEIR_MODULES
//! ```
//!
//! All run in the same interpreter, where function calls cost more than in the policy server. The program fails if a ratio
//! exceeds its limit.

use std::fs;
use std::path::{Path, PathBuf};
use std::time::Instant;

use anyhow::{Context, Error, Result, bail, ensure};
use corpus::Case;
use serde_json::{Value, json};

const RUNS: usize = 200;

fn main() -> Result<()> {
    let folders: Vec<PathBuf> = std::env::args_os().skip(1).map(PathBuf::from).collect();
    let [ours, theirs] = &folders[..] else {
        bail!("usage: race OUR_MODULES THEIR_MODULES");
    };
    let probes = json!({ "liveness": { "enforce": true }, "readiness": { "enforce": true } });
    let users = json!({ "run_as_user": { "rule": "MustRunAsNonRoot" } });

    for (policy, other, settings, limit) in [
        ("probes", "probes", probes, 7.0),
        ("non-root", "user-group-psp", users, 1.5),
    ] {
        let file = corpus::root().join("test-data/demo/timed.yaml");
        let case = Case::read(policy, &file)?;
        let ratio =
            seconds(ours, policy, &case, &json!({}))? / seconds(theirs, other, &case, &settings)?;
        println!(
            "| time of `{policy}`, against Kubewarden's `{other}` | {ratio:.2} x | {limit} x |"
        );
        ensure!(ratio <= limit, "{policy} misses its goal");
    }
    Ok(())
}

/// Returns the shortest time in which a module accepts the request of a case, without the start of its instance.
fn seconds(folder: &Path, name: &str, case: &Case, settings: &Value) -> Result<f64> {
    let file = folder.join(name).with_extension("wasm");
    let module = fs::read(&file).with_context(|| format!("cannot read {}", file.display()))?;
    let judge = host::judge(&module)?;
    let (world, request) = case.prepare().map_err(Error::msg)?;
    let payload = json!({ "request": request, "settings": settings }).to_string();

    let answer = judge(payload.as_bytes(), &world).map_err(Error::msg)?;
    let answer: Value = serde_json::from_slice(&answer)?;
    ensure!(answer["accepted"] == true, "{name} answers {answer}");

    let shortest = |payload: &str| {
        let times = (0..RUNS).map(|_| {
            let began = Instant::now();
            drop(judge(payload.as_bytes(), &world));
            began.elapsed()
        });
        times.min().unwrap_or_default().as_secs_f64()
    };
    // A module refuses an empty payload at once.
    Ok(shortest(&payload) - shortest(""))
}
