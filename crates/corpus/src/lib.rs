//! Reads the cases of `test-data` and the examples of the READMEs, and runs them natively and as Wasm.
//!
//! A case is one file: a header with the expected answer, the object of the request, and the other objects in the
//! cluster. The same cases test the Rust code ([`check_policy`]) and the module ([`check_with`]). So one place shows
//! what a policy does. `QUORATE_BLESS=1` rewrites the expected findings.
//!
//! ```yaml
//! # Why this case exists.
//! expect: deny                    # or accept
//! findings:
//! - error even-members /spec/replicas
//! ---
//! apiVersion: apps/v1
//! kind: StatefulSet
//! ...
//! ---                             # other objects in the cluster
//! ```
//!
//! `laws.rs` also sends each case in variants, and says how all policies must answer them. The object is exempt, owned,
//! being deleted, or unchanged in an update. The policy only warns, or its settings are wrong. Mutation gets objects
//! with unknown fields.
//!
//! Every policy also answers each request of `test-data/admission-reviews`, which a real API server has sent.
//! `test-data/POLICY/reviews.yaml` has the expected answers. A request that is not listed there must be accepted
//! without any warning.

mod case;
pub mod changes;
mod laws;
mod metadata;
mod objects;
mod programs;
pub mod request;
mod reviews;
mod run;
mod sample;
mod settings;
pub mod strict;
pub mod systems;
mod world;

use std::env;
use std::fmt::Write as _;
use std::fs;
use std::path::PathBuf;

use policy::request::Kind;
use policy::{Configured, Entry, Finding, Request};
use serde_json::{Map, Value};

pub use case::{Case, CaseError, Expect, Header, Scale};
pub use programs::has_program;
pub use request::{AdmissionRequest, Requests};
pub use run::{Outcome, in_force, merged};
pub use sample::sample_step;
pub use world::{Kinds, World};

/// A function that returns a policy's answer to a payload. The [`World`] answers the policy's look-ups.
pub type Judge<'a> = &'a dyn Fn(&[u8], &World) -> Result<Vec<u8>, String>;

/// Returns the root of the repository: the folder with `test-data` above the package whose tests run, or else above this crate.
pub fn root() -> PathBuf {
    let here = PathBuf::from(env!("CARGO_MANIFEST_DIR"));
    let tested = env::var_os("CARGO_MANIFEST_DIR").map_or_else(|| here.clone(), PathBuf::from);
    let root = tested
        .ancestors()
        .find(|folder| folder.join("test-data").is_dir());
    root.map_or_else(|| here.join("../.."), PathBuf::from)
}

/// Returns the folder of the data that all policies share. The template of a new policy has its own [`root`], but uses
/// the same data.
pub(crate) fn shared_data() -> PathBuf {
    PathBuf::from(env!("CARGO_MANIFEST_DIR")).join("../../test-data")
}

/// Runs every case of the policy as ordinary Rust. Also compares its targets with its `metadata.yml`, and its settings
/// with their declarations.
///
/// # Panics
/// If anything fails, with all failures and their cases. This is the body of a test.
pub fn check_policy<P: policy::Policy>() {
    let differences = metadata::differences::<P>() + &settings::differences::<P>();
    if !differences.is_empty() {
        fail(&(differences + "`cargo xtask generate` writes the generated part of metadata.yml"));
    }
    check_with(P::NAME, &|payload, world| {
        let payload = serde_json::from_slice(payload).map_err(|error| error.to_string())?;
        let answer = (Entry::of::<P>().validate)(&payload, &|namespace| world.namespace(namespace));
        Ok(answer.to_string().into_bytes())
    });
}

/// Returns the findings of the policy with its default settings about a new object, in an empty namespace.
///
/// # Panics
/// If the policy or the object cannot be read. This is a part of a test.
pub fn findings<P: policy::Policy>(object: &Value) -> Vec<Finding> {
    let api_version = object["apiVersion"].as_str().unwrap_or_default();
    let (group, version) = api_version.split_once('/').unwrap_or(("", api_version));
    let kind = object["kind"].as_str().unwrap_or_default();
    let request = Request::create(
        Kind {
            group,
            version,
            kind,
        },
        Some("a"),
        "",
        object,
    );
    let world = World::of(P::NAME, []).unwrap_or_else(|error| fail(&error));
    let policy = Configured::<P>::new(&Value::Null).unwrap_or_else(|it| fail(&it.to_string()));
    policy.evaluate(&request, &*world.namespace("a")).findings
}

/// Runs every case of the policy through `judge`.
///
/// # Panics
/// If anything fails, with all failures and their cases. This is the body of a test.
pub fn check_with(policy: &str, judge: Judge<'_>) {
    check_with_sample(policy, judge, 1);
}

/// Runs every case of the policy through `judge`, and the laws for one case of every `step`. Objects are only generated
/// if `step` is 1.
///
/// # Panics
/// If anything fails, with all failures and their cases. This is the body of a test.
pub fn check_with_sample(policy: &str, judge: Judge<'_>, step: usize) {
    let cases = match cases(policy) {
        Ok(cases) => cases,
        Err(error) => fail(&error.to_string()),
    };
    let mutates = match metadata::mutates(policy) {
        Ok(mutates) => mutates,
        Err(error) => fail(&error),
    };
    let (mut failures, mut planted) = (String::new(), 0);
    for (number, case) in cases.iter().enumerate() {
        let mut lawful = || {
            if number % step != 0 {
                return Ok(());
            }
            let (world, request) = run::prepare(case)?;
            let (broken, count) = laws::broken(case, judge, &world, &request, mutates);
            planted += count;
            if broken.is_empty() {
                Ok(())
            } else {
                Err(broken)
            }
        };
        if let Err(failure) = case.run(judge).and_then(|()| lawful()) {
            // Writing to a String cannot fail.
            let _ = write!(failures, "\n{}\n{failure}", case.name);
        }
    }
    if mutates && planted == 0 && step == 1 {
        failures.push_str("\nno case is mutated with a field that nobody knows, so that its survival is not tried\n");
    }
    // The default settings, and those of cases that are mutated. If the policy does not mutate, those of denied cases.
    let mut settings = vec![Map::new()];
    let is_denied =
        |case: &Case| case.header.expect == Expect::Deny && !case.header.findings.is_empty();
    for case in cases.iter().filter(|case| {
        if mutates {
            case.header.mutated.is_some()
        } else {
            is_denied(case)
        }
    }) {
        settings.extend(
            case.header
                .settings
                .as_ref()
                .and_then(Value::as_object)
                .cloned(),
        );
    }
    if step == 1 {
        match laws::broken_by_generated(policy, judge, mutates, &settings) {
            Ok(broken) => failures.push_str(&broken),
            Err(error) => fail(&error),
        }
    }
    match reviews::failures(policy, judge) {
        Ok(more) => failures.push_str(&more),
        Err(error) => fail(&error.to_string()),
    }
    if !failures.is_empty() {
        fail(&format!("{policy}: {} cases\n{failures}", cases.len()));
    }
}

#[expect(clippy::panic, reason = "this is how a test fails")]
fn fail(text: &str) -> ! {
    panic!("{text}")
}

/// Returns the cases of a policy: those in `test-data/POLICY` and the examples in its README.
///
/// # Errors
/// A file cannot be read, or the folder has no cases.
pub fn cases(policy: &str) -> Result<Vec<Case>, CaseError> {
    let folder = root().join("test-data").join(policy);
    let mut files: Vec<PathBuf> = fs::read_dir(&folder)
        .map_err(|error| CaseError::new(&folder, error.to_string()))?
        .filter_map(|entry| Some(entry.ok()?.path()))
        .filter(|path| {
            path.extension()
                .is_some_and(|extension| extension == "yaml")
                && !path.ends_with(reviews::TABLE)
        })
        .collect();
    files.sort();
    if files.is_empty() {
        return Err(CaseError::new(&folder, "there are no cases"));
    }
    let mut cases = files
        .iter()
        .map(|file| Case::read(policy, file))
        .collect::<Result<Vec<_>, _>>()?;
    cases.extend(case::examples(
        policy,
        &root().join("policies").join(policy).join("README.md"),
    )?);
    Ok(cases)
}
