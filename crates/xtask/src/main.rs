//! The tasks of the workspace: `cargo xtask COMMAND`.
//!
//! Each command has a module with its `Args` and a `run`. Their shared code about the workspace is in `workspace`.

mod annotate;
mod artifacthub;
mod bench;
mod bench_data;
mod changelog;
mod chart;
mod deploy;
mod derived;
mod dist;
mod example;
mod files;
mod generate;
mod image;
mod metadata;
mod modules;
mod new;
mod openapi;
mod origin;
mod package;
mod process;
mod push;
mod push_trial;
mod readme;
mod released;
mod reproducible;
mod settings;
mod site;
mod usage;
mod versions;
mod workspace;
mod yaml;

use std::process::ExitCode;

use clap::{Parser, Subcommand};

/// The tasks of the workspace.
#[derive(Parser)]
#[command(name = "cargo xtask", bin_name = "cargo xtask")]
struct Cli {
    #[command(subcommand)]
    command: Command,
}

#[derive(Subcommand)]
enum Command {
    /// Write the metadata of policies into their modules
    Annotate(annotate::Args),
    /// Write or check the packages for Artifact Hub
    Artifacthub(artifacthub::Args),
    /// Measure the checker and the modules, and print a Markdown table
    Bench(bench::Args),
    /// Write manifests for measurements
    BenchData(bench_data::Args),
    /// Render the chart with Helm, and compare the objects with the expected ones
    Chart(chart::Args),
    /// Write the files of a release that need no network
    Dist(dist::Args),
    /// Write or check the generated files
    Generate(generate::Args),
    /// Build the container image of the checker, and test it
    Image(image::Args),
    /// Build the policies for Wasm, and annotate them
    Modules(modules::Args),
    /// Write a new policy with its first cases
    New(new::Args),
    /// Reduce the API server's description of its types to the parts that generate objects
    Openapi(openapi::Args),
    /// Write a policies.yml with the absolute paths of the modules
    PoliciesYml(deploy::Args),
    /// Push the modules and the chart to a registry
    Push(push::Args),
    /// Push to a registry on loopback, pull everything back, and compare
    PushTrial(push_trial::Args),
    /// Build the modules in two places, and compare the bytes
    Reproducible(reproducible::Args),
    /// Build the documentation as a site
    Site(site::Args),
    /// Compare the version of the project in all files
    Versions(versions::Args),
}

/// Returns 0 if the task is done. Returns 1 if it fails, with the reasons on standard error. If the command line is
/// wrong, clap returns 2.
fn main() -> ExitCode {
    let done = match Cli::parse().command {
        Command::Annotate(args) => annotate::run(&args),
        Command::Artifacthub(args) => artifacthub::run(&args),
        Command::Bench(args) => bench::run(&args),
        Command::BenchData(args) => bench_data::run(&args),
        Command::Chart(args) => chart::run(&args),
        Command::Dist(args) => dist::run(&args),
        Command::Generate(args) => generate::run(&args),
        Command::Image(args) => image::run(&args),
        Command::Modules(args) => modules::run(&args),
        Command::New(args) => new::run(&args),
        Command::Openapi(args) => openapi::run(&args),
        Command::PoliciesYml(args) => deploy::run(&args),
        Command::Push(args) => push::run(&args),
        Command::PushTrial(args) => push_trial::run(&args),
        Command::Reproducible(args) => reproducible::run(&args),
        Command::Site(args) => site::run(&args),
        Command::Versions(args) => versions::run(&args),
    };
    match done {
        Ok(()) => ExitCode::SUCCESS,
        Err(error) => {
            eprintln!("error: {error:#}");
            ExitCode::FAILURE
        }
    }
}
