//! The roles of `deploy/` allow exactly what the policies look up.
//!
//! If a permission is missing, each request blocks a thread of the policy server, and in the end all its policies hang.

#![expect(clippy::unwrap_used, reason = "this is how a test fails")]

use std::collections::{BTreeMap, BTreeSet};
use std::fs;
use std::sync::{Arc, Mutex};

use cluster::Resources;
use policy::cluster::{Access, Cluster, Listed, LookupError};
use serde_json::Value;

/// Verbs on resources: group, resource, verb.
type Permissions = BTreeSet<(String, String, String)>;

/// Notes the permissions that the policy server needs to answer the look-ups of a policy.
struct Recorder<'a> {
    cluster: Box<dyn Cluster + 'a>,
    needed: &'a Mutex<Permissions>,
}

impl Recorder<'_> {
    fn note<T>(
        &self,
        answer: &Result<T, LookupError>,
        api_version: &str,
        kind: &str,
        verbs: &[&str],
    ) {
        // The server refuses these itself, and does not ask the API server.
        if matches!(answer, Err(LookupError::NotGranted { .. })) {
            return;
        }
        let resource = Resources::built_in().served(api_version, kind).unwrap();
        let needed = |verb: &&str| {
            (
                resource.group.to_string(),
                resource.plural.to_string(),
                (*verb).to_owned(),
            )
        };
        self.needed.lock().unwrap().extend(verbs.iter().map(needed));
    }
}

impl Cluster for Recorder<'_> {
    /// The server lists the objects once, and then watches them: `callback_handler/kubernetes/reflector.rs` of its policy
    /// evaluator.
    fn list(&self, listed: &'static Listed) -> Result<Vec<Arc<Value>>, LookupError> {
        let answer = self.cluster.list(listed);
        self.note(&answer, listed.api_version, listed.kind, &["list", "watch"]);
        answer
    }

    fn get(
        &self,
        api_version: &str,
        kind: &str,
        name: &str,
    ) -> Result<Option<Arc<Value>>, LookupError> {
        let answer = self.cluster.get(api_version, kind, name);
        self.note(&answer, api_version, kind, &["get"]);
        answer
    }

    fn allows(&self, access: &Access<'_>) -> Result<bool, LookupError> {
        let review = ["authorization.k8s.io", "subjectaccessreviews", "create"];
        self.needed
            .lock()
            .unwrap()
            .insert(review.map(str::to_owned).into());
        self.cluster.allows(access)
    }
}

/// Returns the permissions that each policy needs for its cases, and for the other requests of its tests.
fn needed() -> BTreeMap<&'static str, Permissions> {
    let needed = |entry: &policy::Entry| {
        let needed = Mutex::default();
        corpus::check_with(entry.name, &|payload, world| {
            let payload = serde_json::from_slice(payload).map_err(|error| error.to_string())?;
            let recorder = |namespace| -> Box<dyn Cluster + '_> {
                Box::new(Recorder {
                    cluster: world.namespace(namespace),
                    needed: &needed,
                })
            };
            Ok((entry.validate)(&payload, &recorder)
                .to_string()
                .into_bytes())
        });
        (entry.name, needed.into_inner().unwrap())
    };
    builtin::POLICIES.iter().map(needed).collect()
}

/// Returns the permissions in the rules of a role.
fn permissions(rules: &Value) -> Permissions {
    let texts = |list: &Value| -> Vec<String> { serde_json::from_value(list.clone()).unwrap() };
    let mut permissions = Permissions::new();
    for rule in rules.as_array().unwrap() {
        for group in texts(&rule["apiGroups"]) {
            for resource in texts(&rule["resources"]) {
                let verbs = texts(&rule["verbs"]).into_iter();
                permissions.extend(verbs.map(|verb| (group.clone(), resource.clone(), verb)));
            }
        }
    }
    permissions
}

fn documents(file: &str) -> Vec<Value> {
    crate::support::objects(&fs::read_to_string(corpus::root().join(file)).unwrap())
}

fn check(place: &str, allowed: &Permissions, needed: &Permissions) {
    let missing: Vec<_> = needed.difference(allowed).collect();
    let superfluous: Vec<_> = allowed.difference(needed).collect();
    assert!(
        missing.is_empty() && superfluous.is_empty(),
        "{place}: missing {missing:?}, superfluous {superfluous:?}"
    );
}

#[test]
fn the_roles_allow_exactly_what_the_policies_look_up() {
    let needed = needed();
    // The chart puts its role together from these.
    let chart = &documents("deploy/helm/quorate/policies.yaml")[0];
    for (policy, needed) in &needed {
        check(
            &format!("{policy} in deploy/helm/quorate/policies.yaml"),
            &permissions(&chart[policy]["grants"]),
            needed,
        );
    }
    let manifests = documents("deploy/manifests/look-ups.yaml");
    let role = manifests
        .iter()
        .find(|object| object["kind"] == "ClusterRole")
        .unwrap();
    check(
        "deploy/manifests/look-ups.yaml",
        &permissions(&role["rules"]),
        &needed.into_values().flatten().collect(),
    );
}
