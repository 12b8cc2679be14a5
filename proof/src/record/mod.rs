//! `make record`: writes into `test-data/recorded` what Kubernetes does with many objects, and what real systems do
//! when their members stop. `make test` compares the rules and the map with these files.

mod admission;
mod drains;
mod nodes;
mod objects;
mod separation;
mod systems;

use std::collections::{BTreeMap, BTreeSet};
use std::fs;
use std::time::{Duration, Instant};

use anyhow::{Result, anyhow, bail};
use futures::future::LocalBoxFuture;
use futures::{StreamExt, stream};
use serde_json::{Value, json};
use tokio::time::sleep;

use crate::api::{Api, Refusal};
use crate::plane::{LIMIT, PROGRAMS, with_plane};
use crate::programs::Programs;

/// The most bytes of a subject. Nobody reads a longer line.
const LONGEST: usize = 8000;

/// Switches off the controllers that are not needed, and events, which cost as much as other objects.
const LEAN: [(&str, &str); 2] = [
    (
        "kube-apiserver",
        "--runtime-config=events.k8s.io/v1=false,/v1/events=false",
    ),
    (
        "kube-controller-manager",
        "--controllers=deployment-controller,disruption-controller,replicaset-controller,resourcequota-controller,\
         root-ca-certificate-publisher-controller,statefulset-controller",
    ),
];

/// Record what a Kubernetes control plane and real systems do, for `make test`
#[derive(clap::Args)]
pub struct Args {
    /// The recordings to make. Without a name, all of them
    #[arg(value_name = "NAME")]
    names: Vec<String>,
    /// Only print what happens with the subjects whose names contain this, and write no file. `systems` updates their lines
    #[arg(long, value_name = "TEXT")]
    case: Option<String>,
}

/// A file of `test-data/recorded`, and how it is made.
struct Recording {
    name: &'static str,
    subjects: fn() -> Result<Vec<Subject>>,
    observe: for<'a> fn(&'a Api, &'a Subject) -> LocalBoxFuture<'a, Result<Value, Stop>>,
    at_once: usize,
}

const RECORDINGS: [Recording; 3] = [
    Recording {
        name: "admission",
        subjects: admission::subjects,
        observe: admission::observe,
        at_once: 16,
    },
    Recording {
        name: "drains",
        subjects: drains::subjects,
        observe: drains::observe,
        at_once: 8,
    },
    Recording {
        name: "separation",
        subjects: separation::subjects,
        observe: separation::observe,
        at_once: 8,
    },
];

/// Objects that are created together.
#[derive(Debug, Clone)]
struct Subject {
    /// The case that they come from.
    name: String,
    objects: Vec<Value>,
    /// The first object before an update.
    old: Option<Value>,
}

/// The reason why nothing was observed.
#[derive(Debug)]
enum Stop {
    /// The API server refuses the objects, or they cannot be observed. They are left out.
    Skipped(String),
    Failed(anyhow::Error),
}

impl From<anyhow::Error> for Stop {
    fn from(error: anyhow::Error) -> Self {
        Self::Failed(error)
    }
}

impl From<Refusal> for Stop {
    fn from(refusal: Refusal) -> Self {
        match refusal.code {
            400 | 403 | 422 => Self::Skipped(refusal.summary()),
            _ => Self::Failed(refusal.into()),
        }
    }
}

pub async fn run(args: &Args) -> Result<bool> {
    let names: Vec<_> = RECORDINGS
        .iter()
        .map(|recording| recording.name)
        .chain([nodes::NAME, systems::NAME])
        .collect();
    if let Some(unknown) = args
        .names
        .iter()
        .find(|name| !names.contains(&name.as_str()))
    {
        bail!(
            "there is no recording \"{unknown}\"; there are: {}",
            names.join(", ")
        );
    }
    let is_wanted =
        |wanted: &str| args.names.is_empty() || args.names.iter().any(|name| name == wanted);
    if is_wanted(systems::NAME) {
        let is_whole = systems::record(args.case.as_deref()).await?;
        if args.names == [systems::NAME] {
            return Ok(is_whole);
        }
    }
    if is_wanted(nodes::NAME) {
        nodes::record(args.case.as_deref()).await?;
    }
    let programs = Programs::find(&PROGRAMS)?;
    with_plane(&programs, &LEAN, async |plane| {
        let mut is_whole = true;
        for recording in RECORDINGS {
            if is_wanted(recording.name) {
                is_whole &= record(&plane.api, &recording, args.case.as_deref()).await?;
            }
        }
        Ok(is_whole)
    })
    .await
}

/// Writes the file of a recording, and returns whether everything could be observed.
async fn record(api: &Api, recording: &Recording, only: Option<&str>) -> Result<bool> {
    let began = Instant::now();
    let mut subjects = (recording.subjects)()?;
    let mut known = BTreeSet::new();
    subjects.retain(|Subject { name, objects, old }| {
        let text = json!([objects, old]).to_string();
        only.is_none_or(|part| name.contains(part)) && text.len() <= LONGEST && known.insert(text)
    });
    let observed = stream::iter(&subjects)
        .map(|subject| async move { (subject, (recording.observe)(api, subject).await) })
        .buffered(recording.at_once);
    let mut observed = std::pin::pin!(observed);
    let version = api.get("/version").await?["gitVersion"].clone();
    let mut lines = vec![json!({ "kubernetes": version }).to_string()];
    let mut skipped: BTreeMap<String, usize> = BTreeMap::new();
    let mut failures = Vec::new();
    let mut count = 0;
    while let Some((Subject { name, objects, old }, seen)) = observed.next().await {
        count += 1;
        if count % 50 == 0 {
            eprintln!("   {}: {count} of {}", recording.name, subjects.len());
        }
        match seen {
            Ok(seen) => {
                let mut line = json!({ "from": name, "objects": objects, "seen": seen });
                if let Some(old) = old {
                    line["old"] = old.clone();
                }
                lines.push(line.to_string());
            }
            Err(Stop::Skipped(why)) => *skipped.entry(why).or_default() += 1,
            Err(Stop::Failed(error)) => {
                failures.push(format!("{name}: {error:#}\n  {}", json!(objects)));
            }
        }
    }
    println!(
        "{}: {} in {:.0?}",
        recording.name,
        lines.len() - 1,
        began.elapsed()
    );
    for (why, count) in skipped {
        println!("  left out {count}: {why}");
    }
    for failure in &failures {
        println!("  failed: {failure}");
    }
    write(recording.name, &lines, only)?;
    Ok(failures.is_empty())
}

/// Writes the file of a recording. A part of one is only printed.
fn write(name: &str, lines: &[String], only: Option<&str>) -> Result<()> {
    if only.is_some() {
        println!("{}", lines.join("\n"));
        return Ok(());
    }
    let file = corpus::root().join(format!("test-data/recorded/{name}.jsonl"));
    fs::create_dir_all(file.with_file_name(""))?;
    Ok(fs::write(file, lines.join("\n") + "\n")?)
}

/// Asks again and again, until `test` returns something.
async fn until<T>(
    what: &str,
    mut test: impl AsyncFnMut() -> Result<Option<T>, Stop>,
) -> Result<T, Stop> {
    let began = Instant::now();
    let mut pause = Duration::from_millis(10);
    while began.elapsed() < LIMIT {
        if let Some(found) = test().await? {
            return Ok(found);
        }
        sleep(pause).await;
        pause = (pause * 2).min(Duration::from_millis(160));
    }
    Err(anyhow!("{what}: did not happen within {LIMIT:?}").into())
}
