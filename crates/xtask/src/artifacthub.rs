//! `artifacthub`: writes the packages that Artifact Hub shows, one folder for each policy in artifacthub/.
//!
//! This folder is not what Artifact Hub reads. The hub removes a version when its folder disappears, and lists a version
//! whether or not its image exists (internal/tracker/tracker.go of artifacthub/hub). So the release workflow adds a copy
//! to a branch once the images are public: see deploy/artifacthub.sh.
//!
//! A package is made from Cargo.toml, CHANGELOG.md, and the `metadata.yml`, settings and README of the policy.
//! `createdAt` comes from CHANGELOG.md, so the same commit gives the same bytes on any day.
//!
//! The fields are those that `kwctl scaffold artifacthub` writes (crates/policy-evaluator/src/policy_artifacthub.rs of
//! kubewarden/adm-controller). Artifact Hub knows some more (docs/metadata/artifacthub-pkg.yml of artifacthub/hub).
//! Where kwctl writes fixed values, these packages have the values of this project.

use std::collections::BTreeMap;
use std::path::Path;
use std::process::Command;

use anyhow::{Context, Result, bail};
use fs_err as fs;
use serde::Serialize;
use serde_json::{Value, json};

use crate::changelog::{self, Change, Section};
use crate::derived::{Derived, put, whole};
use crate::metadata::{Metadata, requests};
use crate::package::{Package, Workspace};
use crate::{deploy, dist, files, process, readme, settings, usage, workspace, yaml};

/// The folder of the packages.
const FOLDER: &str = "artifacthub";
/// The files of a package.
const PACKAGE: &str = "artifacthub-pkg.yml";
const README: &str = "README.md";
/// The logo of all packages, relative to each.
const LOGO: &str = "../logo.svg";

/// The provider of the packages.
const PROVIDER: &str = "Quorate";

/// The chart that installs everything you need to run a policy: the controller of Kubewarden and a policy-server.
const RECOMMENDED: &str = "https://artifacthub.io/packages/helm/kubewarden/admission-controller";

/// Writes the packages for Artifact Hub, as `generate` does.
#[derive(clap::Args)]
pub(crate) struct Args {
    /// Write nothing, and check the packages with Artifact Hub's own linter. It is found by the variable AH, or as `ah`
    /// on PATH
    #[arg(long)]
    lint: bool,
    /// With --lint: fail if the linter is absent
    #[arg(long, requires = "lint")]
    require: bool,
}

pub(crate) fn run(args: &Args) -> Result<()> {
    let workspace = workspace::find()?;
    if args.lint {
        return lint(&workspace.root, args.require);
    }
    put(&workspace, derived(&workspace)?)
}

fn lint(root: &Path, require: bool) -> Result<()> {
    let Some(ah) = process::find("AH", "ah")? else {
        let absent = "ah, the linter of Artifact Hub, not found; set AH, or put it on PATH";
        return process::did_not_run(absent, require);
    };
    let mut command = Command::new(&ah);
    command.args(["lint", "--kind", "kubewarden", "--path", FOLDER]);
    let failure = format!("{} lint refuses what is in {FOLDER}/", ah.display());
    process::run(command.current_dir(root), &failure)
}

/// Returns the files of all packages. The files of policies that no longer exist are marked for removal.
pub(crate) fn derived(workspace: &Workspace) -> Result<Vec<Derived>> {
    let home = workspace.root.join(FOLDER);
    let mut files = Vec::new();
    if workspace.policies.is_empty() {
        return Ok(files);
    }
    let changelog = fs::read_to_string(workspace.root.join("CHANGELOG.md"))?;
    for policy in &workspace.policies {
        let section = changelog::section(&changelog, &policy.version)?;
        let readme = readme::updated(policy)?.text;
        let metadata = requests::metadata(policy, &policy.annotations(&readme)?)?;
        let tag = format!("v{}", policy.version);
        let page = usage::for_web(&readme, &policy.repository, &tag, &policy.name);
        let package = package(policy, &metadata, &page, &section)
            .with_context(|| format!("no package can be made of policies/{}", policy.name))?;
        let folder = home.join(&policy.name);
        files.extend([
            whole(&folder, PACKAGE, package),
            whole(&folder, README, page),
        ]);
    }
    for folder in files::entries(&home)? {
        if folder.is_dir() && workspace.policy(&files::name_of(&folder)).is_none() {
            let gone = [PACKAGE, README].map(|file| folder.join(file));
            files.extend(gone.map(|file| Derived { file, wanted: None }));
        }
    }
    Ok(files)
}

/// The fields of a package, in the order in which they are written.
#[derive(Serialize)]
#[serde(rename_all = "camelCase")]
struct Fields<'a> {
    version: &'a str,
    name: &'a str,
    display_name: &'a str,
    created_at: String,
    description: &'a str,
    logo_path: &'a str,
    category: &'a str,
    license: &'a str,
    #[serde(rename = "homeURL")]
    home_url: &'a str,
    containers_images: Value,
    keywords: Vec<&'a str>,
    links: Vec<Value>,
    install: String,
    contains_security_updates: bool,
    changes: Vec<&'a Change>,
    prerelease: bool,
    maintainers: Value,
    provider: Value,
    recommendations: Value,
    annotations: BTreeMap<&'a str, String>,
}

/// Returns the `artifacthub-pkg.yml` of a policy. `page` is the README beside it.
fn package(policy: &Package, metadata: &Metadata, page: &str, section: &Section) -> Result<String> {
    let annotation = |key: &str| {
        let value = metadata.annotation(key);
        value.with_context(|| format!("metadata.yml: {key} is missing"))
    };
    let about = |key: &str| annotation(&format!("io.kubewarden.policy.{key}"));
    let image = format!("{}:v{}", about("ociUrl")?, policy.version);
    let (source, resources) = (about("source")?, annotation("io.artifacthub.resources")?);
    let (author, address) = about("author")?
        .strip_suffix('>')
        .and_then(|author| author.split_once(" <"))
        .context("the author must be `NAME <ADDRESS>`")?;
    let own = format!("`{}`", policy.name);
    let mut changes = Vec::from_iter(&section.changes);
    changes.retain(|change| change.description.contains(&own));
    let fields = Fields {
        version: &policy.version,
        name: &policy.name,
        display_name: annotation("io.artifacthub.displayName")?,
        created_at: format!("{}T00:00:00Z", section.date),
        description: about("description")?,
        logo_path: LOGO,
        category: category(about("category")?, resources),
        license: about("license")?,
        home_url: about("url")?,
        containers_images: json!([{ "name": "policy", "image": image }]),
        keywords: keywords(annotation("io.artifacthub.keywords")?)?,
        links: links(policy, source),
        install: install(policy, &image)?,
        contains_security_updates: changes
            .iter()
            .any(|change| change.kind.as_deref() == Some("security")),
        changes,
        prerelease: !section.released,
        maintainers: json!([{ "name": author, "email": address }]),
        provider: json!({ "name": PROVIDER }),
        recommendations: json!([{ "url": RECOMMENDED }]),
        annotations: annotations(metadata, &settings::questions(&policy.name)?, resources)?,
    };
    let fields = yaml::write(&fields)?;

    // The hub reads a version that it knows again only if the digest differs.
    let (name, digest) = (&policy.name, dist::sha256([&fields, page].concat()));
    Ok(format!(
        "# The Artifact Hub package of policies/{name}. Written by `cargo xtask generate`, from the files of that directory and \
         CHANGELOG.md.\n{fields}digest: sha256:{digest}\n"
    ))
}

/// Returns the category on Artifact Hub, which has none for reliability. A policy for all pods gets none, and the hub must not guess
/// one from the README.
fn category(own: &str, resources: &str) -> &'static str {
    match own {
        "Security" => "security",
        "Reliability" if !resources.contains("DaemonSet") => "database",
        _ => "skip-prediction",
    }
}

fn keywords(list: &str) -> Result<Vec<&str>> {
    let keywords: Vec<&str> = list.split(',').map(str::trim).collect();
    if keywords.contains(&"") {
        bail!("metadata.yml: io.artifacthub.keywords has an empty item: `{list}`");
    }
    Ok(keywords)
}

fn links(policy: &Package, source: &str) -> Vec<Value> {
    let Package { name, version, .. } = policy;
    let module = format!("{source}/releases/download/v{version}/{name}.wasm");
    vec![
        json!({ "name": "policy", "url": module }),
        json!({ "name": "source", "url": source }),
    ]
}

/// Returns the text behind the button "Install". It has a manifest of its own, because the one from
/// `kwctl scaffold manifest` lacks the safeguards of docs/install.md.
fn install(policy: &Package, image: &str) -> Result<String> {
    let docs = format!("{}/blob/v{}/docs", policy.repository, policy.version);
    Ok(include_str!("artifacthub-install.md")
        .replace("{{docs}}", &docs)
        .replace("{{image}}", image)
        .replace("{{manifest}}\n", &deploy::standalone(policy)?))
}

fn annotations(
    metadata: &Metadata,
    questions: &str,
    resources: &str,
) -> Result<BTreeMap<&'static str, String>> {
    let mut annotations = BTreeMap::from([
        ("kubewarden/mutation", metadata.mutating.to_string()),
        ("kubewarden/questions-ui", questions.to_owned()),
        ("kubewarden/resources", resources.to_owned()),
        ("kubewarden/rules", yaml::write(&metadata.rules)?),
    ]);
    if !metadata.context_aware_resources.is_empty() {
        let kinds = yaml::write(&metadata.context_aware_resources)?;
        annotations.insert("kubewarden/contextAwareResources", kinds);
    }
    if let Some(hidden) = metadata.annotation("io.kubewarden.hidden-ui") {
        annotations.insert("kubewarden/hidden-ui", hidden.to_owned());
    }
    Ok(annotations)
}
