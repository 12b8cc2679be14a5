//! `bench`: measures the checker on generated manifests, and the size of the modules.
//!
//! Times of one machine do not carry over to another, so their goals are ratios from one run.

use std::ffi::{OsStr, OsString};
use std::fs;
use std::num::NonZeroUsize;
use std::path::{Path, PathBuf};
use std::process::{Command, Stdio};
use std::time::Instant;

use anyhow::{Context, Result, bail, ensure};

use crate::bench_data::{self, Bundles};
use crate::workspace;

/// The number of systems for which the goals are set.
const SYSTEMS: usize = 10_000;
/// The percentage of systems with findings.
const BROKEN: usize = 40;
/// The most that a module may have, in KiB.
const MODULE_SIZE: f64 = 1024.0;
/// Ten times the input may cost ten times as much, and a tenth more for noise.
const LINEAR: f64 = 11.0;
/// The size of the running cluster.
const NODES: usize = 500;
const PODS: usize = 10_000;

/// Measures the checker on generated systems, each a Service, a budget and a StatefulSet
#[derive(clap::Args)]
pub(crate) struct Args {
    /// The number of systems in the large check
    #[arg(long, value_name = "N", default_value_t = SYSTEMS)]
    bundles: usize,
    /// The number of measurements for each figure. The median counts: on a shared machine, single ones differ by a quarter
    #[arg(long, value_name = "N", default_value = "7")]
    runs: NonZeroUsize,
}

pub(crate) fn run(args: &Args) -> Result<()> {
    let workspace = workspace::find()?;
    let bench = Bench {
        checker: workspace.target.join("release/quorate"),
        folder: workspace.target.join("bench"),
        runs: args.runs.get(),
    };

    println!("| what | measured | goal |\n|---|---|---|");
    let mut table = Table::default();
    bench.large_checks(args.bundles, &mut table)?;
    bench.small_checks(&mut table)?;
    bench.cluster(&mut table)?;

    for policy in &workspace.policies {
        let file = workspace
            .target
            .join(format!("policies/{}.wasm", policy.name));
        let metadata = fs::metadata(&file)
            .with_context(|| format!("cannot read {}: make modules", file.display()))?;
        let size = f64::from(u32::try_from(metadata.len())?) / 1024.0;
        let what = format!("size of `{}`", policy.name);
        table.row(&what, Ok(size), "KiB", Some(MODULE_SIZE));
    }

    ensure!(
        table.missed.is_empty(),
        "missed goals: {}",
        table.missed.join("; ")
    );
    Ok(())
}

/// Prints figures, and remembers those that miss their goal.
#[derive(Default)]
struct Table {
    missed: Vec<String>,
}

impl Table {
    /// Prints a row. `measured` is the figure, or the program that is needed to measure it.
    fn row(&mut self, what: &str, measured: Result<f64, &str>, unit: &str, goal: Option<f64>) {
        let figure = match measured {
            Ok(figure) => format!("{figure:.2} {unit}"),
            Err(program) => format!("not measured: install {program}"),
        };
        let shown_goal = goal.map(|goal| format!("{goal} {unit}"));
        println!("| {what} | {figure} | {} |", shown_goal.unwrap_or_default());

        if measured
            .ok()
            .zip(goal)
            .is_some_and(|(figure, goal)| figure > goal)
        {
            self.missed.push(what.to_owned());
        }
    }
}

struct Bench {
    checker: PathBuf,
    /// The folder for the generated manifests.
    folder: PathBuf,
    runs: usize,
}

impl Bench {
    fn large_checks(&self, systems: usize, table: &mut Table) -> Result<()> {
        let many = self.manifests("many", systems, 10)?;
        let tenth = self.manifests("tenth", systems.div_ceil(10), 10)?;

        for (command, memory, ratio) in [("check", 250.0, 1.7), ("map", 350.0, 2.0)] {
            let (large, what) = (
                self.quorate(command, &many),
                format!("`{command}` of {systems} systems"),
            );
            let memory = (systems == SYSTEMS).then_some(memory);
            table.row(&format!("memory of {what}"), large.memory(), "MiB", memory);

            let against = match self.kubeconform(&many) {
                Some(kubeconform) => Ok(self.ratio(&large, &kubeconform)?),
                None => Err("kubeconform"),
            };
            let row = format!("CPU of {what}, against kubeconform without schemas");
            table.row(&row, against, "x", Some(ratio));

            let growth = self.ratio(&large, &self.quorate(command, &tenth))?;
            let row = format!("CPU of {what}, against a tenth of them");
            table.row(&row, Ok(growth), "x", Some(LINEAR));
        }
        Ok(())
    }

    fn small_checks(&self, table: &mut Table) -> Result<()> {
        let crowded = |count| self.manifests(&format!("crowded-{count}"), count, count);
        let (many, tenth) = (crowded(4000)?, crowded(400)?);
        let growth = self.ratio(&self.quorate("map", &many), &self.quorate("map", &tenth))?;
        let what = "CPU of `map` of 4000 systems in one namespace, against 400";
        table.row(what, Ok(growth), "x", Some(LINEAR));

        let pools = |count| {
            let file = self.folder.join(format!("pools-{count}.yaml"));
            fs::write(&file, bench_data::kafka(count)).map(|()| self.quorate("check", &file))
        };
        let growth = self.ratio(&pools(1000)?, &pools(100)?)?;
        let what = "CPU of `check` of a Kafka with 1000 node pools, against 100";
        table.row(what, Ok(growth), "x", Some(LINEAR));

        let one = self.quorate("check", &self.manifests("one", 1, 1)?);
        let seconds = median(10 * self.runs, || one.wall_time())?;
        table.row(
            "`check` of one system, elapsed",
            Ok(seconds * 1000.0),
            "ms",
            Some(20.0),
        );
        Ok(())
    }

    /// Returns the CPU time of one program divided by that of another. Both run in turns.
    fn ratio(&self, one: &Program, other: &Program) -> Result<f64> {
        median(self.runs, || Ok(one.cpu()? / other.cpu()?))
    }

    fn cluster(&self, table: &mut Table) -> Result<()> {
        let dump = self.folder.join("cluster.json");
        fs::write(&dump, bench_data::cluster(NODES, PODS)?)?;
        let cluster = Program::new(&self.checker, &[&"cluster", &"--file", &dump]);

        let what = format!("`quorate cluster` for {PODS} pods on {NODES} nodes");
        table.row(&format!("memory of {what}"), cluster.memory(), "MiB", None);
        table.row(
            &format!("CPU of {what}"),
            Ok(median(self.runs, || cluster.cpu())?),
            "s",
            None,
        );
        Ok(())
    }

    /// Writes the manifests of `count` systems, and returns their folder.
    fn manifests(&self, name: &str, count: usize, per_namespace: usize) -> Result<PathBuf> {
        let folder = self.folder.join(name);
        if folder.is_dir() {
            fs::remove_dir_all(&folder)?;
        }

        Bundles {
            count,
            per_namespace,
            broken: BROKEN,
        }
        .write(&folder)?;
        Ok(folder)
    }

    fn quorate(&self, command: &str, input: &Path) -> Program {
        Program::new(&self.checker, &[&command, &input])
    }

    /// Returns kubeconform for a folder, if it is installed. It looks for schemas in a local folder
    /// that does not exist, so it downloads none.
    fn kubeconform(&self, folder: &Path) -> Option<Program> {
        Command::new("kubeconform").arg("-v").output().ok()?;

        let schemas = self.folder.join("no-schemas/{{ .ResourceKind }}.json");
        Some(Program::new(
            "kubeconform",
            &[
                &"-n=1",
                &"-ignore-missing-schemas",
                &"-schema-location",
                &schemas,
                &folder,
            ],
        ))
    }
}

/// A program with its arguments. It must succeed, or exit with 1 for findings.
struct Program {
    path: OsString,
    arguments: Vec<OsString>,
}

impl Program {
    fn new(path: impl Into<OsString>, arguments: &[&dyn AsRef<OsStr>]) -> Self {
        Self {
            path: path.into(),
            arguments: arguments
                .iter()
                .map(|argument| argument.as_ref().to_owned())
                .collect(),
        }
    }

    /// Runs it in one thread, and returns its CPU time in seconds.
    ///
    /// Several threads would slow each other down, and how much depends on the machine.
    fn cpu(&self) -> Result<f64> {
        let output = Command::new("sh")
            .args(["-c", "\"$@\" >/dev/null; [ $? -le 1 ] && times", "sh"])
            .arg(&self.path)
            .args(&self.arguments)
            .envs([("RAYON_NUM_THREADS", "1"), ("GOMAXPROCS", "1")])
            .output()?;
        if !output.status.success() {
            let errors = String::from_utf8_lossy(&output.stderr);
            bail!("{} failed: {}", self.path.display(), errors.trim_end());
        }

        // The second line is about the children of the shell: `0m1.230s 0m0.450s`, user and system.
        let text = String::from_utf8_lossy(&output.stdout);
        let seconds = |time: &str| {
            let (minutes, seconds) = time.strip_suffix('s')?.split_once('m')?;
            Some(minutes.parse::<f64>().ok()? * 60.0 + seconds.parse::<f64>().ok()?)
        };
        let total = text
            .lines()
            .nth(1)
            .and_then(|line| line.split_whitespace().map(seconds).sum());
        total.with_context(|| format!("`times` of sh printed {text:?}"))
    }

    /// Returns its largest resident size with two threads, in MiB, or the program that is missing for this.
    fn memory(&self) -> Result<f64, &'static str> {
        let output = Command::new("time")
            .arg("--format=%M")
            .arg(&self.path)
            .args(&self.arguments)
            .env("RAYON_NUM_THREADS", "2")
            .output();

        let kibibytes = output.ok().and_then(|output| {
            let errors = String::from_utf8_lossy(&output.stderr);
            errors.lines().last()?.parse::<f64>().ok()
        });
        Ok(kibibytes.ok_or("GNU time")? / 1024.0)
    }

    fn wall_time(&self) -> Result<f64> {
        let start = Instant::now();
        let status = Command::new(&self.path)
            .args(&self.arguments)
            .stdout(Stdio::null())
            .status()?;
        ensure!(status.success(), "{} failed", self.path.display());
        Ok(start.elapsed().as_secs_f64())
    }
}

fn median(runs: usize, measure: impl Fn() -> Result<f64>) -> Result<f64> {
    let mut figures = (0..runs).map(|_| measure()).collect::<Result<Vec<_>>>()?;
    figures.sort_by(f64::total_cmp);
    Ok(figures[runs / 2])
}
