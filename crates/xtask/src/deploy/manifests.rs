//! Writes plain manifests, for installations without Helm. They are the objects that the chart renders if only `preset` is set.

use std::path::Path;

use anyhow::Result;
use policy::settings::Preset;
use serde_json::{Value, json};

use super::facts::{Grants, Policy, TIMEOUT, all_grants, rules, suffix};
use crate::derived::{COMMAND, Derived, whole};
use crate::files::entries;
use crate::package::Package;
use crate::yaml;

/// The name of the file with the permissions for look-ups.
const GRANTS: &str = "look-ups";

pub(super) fn derived(root: &Path, policies: &[Policy], preset: Preset) -> Result<Vec<Derived>> {
    let folder = format!("deploy/manifests{}", suffix(preset));
    let file = |name: &str, comment: &str, objects: &[Value]| -> Result<Derived> {
        let text = format!(
            "# {comment}. Written by {COMMAND}.\n{}",
            documents(objects)?
        );
        Ok(whole(root, &format!("{folder}/{name}.yaml"), text))
    };

    let version = policies.first().map_or("", |policy| &policy.version);
    let role = role(GRANTS, version, &all_grants(policies)?);
    let mut files = vec![file(GRANTS, "The permissions for lookups", &role)?];

    let effect = match preset {
        Preset::Default => "Denies nothing until `mode` is protect",
        Preset::Strict => "Denies requests, with the strict preset",
    };
    for policy in policies {
        files.push(file(&policy.name, effect, &[resource(policy, preset)?])?);
    }

    // The file of a policy that no longer exists would still be installed.
    for file in entries(&root.join(&folder))? {
        let is_manifest = file.extension().is_some_and(|end| end == "yaml");
        if is_manifest && files.iter().all(|known| known.file != file) {
            files.push(Derived { file, wanted: None });
        }
    }
    Ok(files)
}

/// Returns a manifest that installs one policy by itself. Its role has a name of its own, so that it does not replace
/// the role of another policy. The role comes first, because look-ups hang without it.
pub(crate) fn standalone(package: &Package) -> Result<String> {
    let policy = Policy::of(package)?;
    let grants = policy.grants()?;

    let mut objects = Vec::new();
    if !grants.is_empty() {
        let name = format!("{}-{GRANTS}", policy.name);
        objects.extend(role(&name, &policy.version, &grants));
    }
    objects.push(resource(&policy, Preset::Default)?);
    documents(&objects)
}

fn documents(objects: &[Value]) -> Result<String> {
    let documents: Result<Vec<String>> = objects.iter().map(yaml::write).collect();
    Ok(documents?.join("---\n"))
}

fn labels(name: &str, component: &str, version: &str) -> Value {
    json!({
        "app.kubernetes.io/name": name,
        "app.kubernetes.io/component": component,
        "app.kubernetes.io/part-of": "quorate",
        "app.kubernetes.io/version": version,
    })
}

fn resource(policy: &Policy, preset: Preset) -> Result<Value> {
    let name = &policy.name;
    let (mode, failure_policy) = match preset {
        Preset::Default => ("monitor", "Ignore"),
        Preset::Strict => ("protect", "Fail"),
    };
    let mut resource = json!({
        "apiVersion": "policies.kubewarden.io/v1",
        "kind": "ClusterAdmissionPolicy",
        "metadata": {
            "name": format!("quorate-{name}"),
            "labels": labels(name, "policy", &policy.version),
            "annotations": {
                "io.kubewarden.policy.severity": policy.severity()?,
                "io.kubewarden.policy.category": policy.category()?,
            },
        },
        "spec": {
            "policyServer": "default",
            "module": format!("registry://{}:v{}", policy.image, policy.version),
            "mode": mode,
            "mutating": false,
            "failurePolicy": failure_policy,
            "backgroundAudit": policy.metadata.background_audit,
            "timeoutSeconds": TIMEOUT,
            "timeoutEvalSeconds": TIMEOUT,
            "namespaceSelector": {
                "matchExpressions": [
                    { "key": "kubernetes.io/metadata.name", "operator": "NotIn", "values": ["kube-system", "kubewarden"] }
                ],
            },
            "matchConditions": match_conditions(),
            "rules": policy.metadata.rules,
            "settings": policy.settings(preset),
        },
    });
    if !policy.metadata.context_aware_resources.is_empty() {
        resource["spec"]["contextAwareResources"] = policy.look_ups();
    }
    Ok(resource)
}

/// Returns conditions that skip requests which no policy judges.
///
/// So pods are replaced and relabelled while the policy server is down, and Kubernetes still cleans up. The chart's templates have
/// the same conditions.
fn match_conditions() -> Value {
    json!([
        {
            "name": "no-garbage-collection",
            "expression": "!(request.userInfo.username in ['system:serviceaccount:kube-system:generic-garbage-collector', 'system:serviceaccount:kube-system:namespace-controller'])",
        },
        {
            "name": "no-object-in-deletion",
            "expression": "request.operation == 'CREATE' || !has(oldObject.metadata.deletionTimestamp)",
        },
        {
            "name": "no-pod-metadata",
            "expression": "request.operation != 'UPDATE' || request.kind.kind != 'Pod' || object.spec != oldObject.spec",
        },
        {
            "name": "no-workload-controllers",
            "expression": "!(request.userInfo.username in ['statefulset-controller', 'replicaset-controller', 'deployment-controller', 'daemon-set-controller', 'job-controller', 'cronjob-controller', 'replication-controller'].map(name, 'system:serviceaccount:kube-system:' + name))",
        },
    ])
}

/// Returns the role `quorate-NAME` with these permissions, and its binding.
fn role(name: &str, version: &str, grants: &Grants) -> [Value; 2] {
    let labels = labels(name, "rbac", version);
    let name = format!("quorate-{name}");
    let metadata = json!({ "name": name, "labels": labels });
    let role = json!({
        "apiVersion": "rbac.authorization.k8s.io/v1",
        "kind": "ClusterRole",
        "metadata": metadata,
        "rules": rules(grants),
    });
    let binding = json!({
        "apiVersion": "rbac.authorization.k8s.io/v1",
        "kind": "ClusterRoleBinding",
        "metadata": metadata,
        "roleRef": { "apiGroup": "rbac.authorization.k8s.io", "kind": "ClusterRole", "name": name },
        "subjects": [{ "kind": "ServiceAccount", "name": "policy-server", "namespace": "kubewarden" }],
    });
    [role, binding]
}
