//! The facts about a policy that every way to install it needs.

use std::collections::{BTreeMap, BTreeSet};

use anyhow::{Context, Result, bail};
use cluster::Resources;
use policy::Entry;
use policy::settings::{PRESET, Preset};
use serde_json::{Value, json};

use crate::metadata::{ContextAwareResource, Metadata, requests};
use crate::package::{Package, Workspace};
use crate::settings;

/// The time for a request in seconds, as in the chart's values. An evaluation has the same time. By default it has less, and the
/// policy server then denies requests with slow look-ups, whatever the failure policy is.
pub(super) const TIMEOUT: u32 = 10;

/// Kinds that policies only get by name, even if they list others. `hostCapabilities` cannot say this for each kind.
/// `tests/xtask/look_ups.rs` compares both lists with what the policies look up.
const ONLY_GOT: [&str; 2] = ["ConfigMap", "Service"];
/// Kinds that policies only list, even if they get others by name.
const ONLY_LISTED: [&str; 5] = [
    "DaemonSet",
    "Deployment",
    "HorizontalPodAutoscaler",
    "Pod",
    "PodDisruptionBudget",
];
/// The policies that look up a kind in another way, with the verbs.
const EXCEPTIONS: [(&str, &str, &[&str]); 2] = [
    ("membership", "Pod", &["get", "list", "watch"]),
    ("membership", "StatefulSet", &["get", "list", "watch"]),
];

/// Manifests and `policies.yml` have no values, so they exist once for each preset.
pub(super) const PRESETS: [Preset; 2] = [Preset::Default, Preset::Strict];

/// Returns the end of the name of a file or folder with this preset.
pub(super) fn suffix(preset: Preset) -> &'static str {
    match preset {
        Preset::Default => "",
        Preset::Strict => "-strict",
    }
}

/// The facts about a policy that an installation needs.
pub(super) struct Policy {
    pub(super) name: String,
    pub(super) version: String,
    /// The address in the registry, without a tag.
    pub(super) image: String,
    pub(super) metadata: Metadata,
    pub(super) entry: &'static Entry,
}

/// Returns the facts about all policies.
pub(super) fn policies(workspace: &Workspace) -> Result<Vec<Policy>> {
    workspace.policies.iter().map(Policy::of).collect()
}

impl Policy {
    pub(super) fn of(package: &Package) -> Result<Self> {
        Ok(Self {
            name: package.name.clone(),
            version: package.version.clone(),
            image: package.image()?,
            metadata: requests::metadata(package, &BTreeMap::new())?,
            entry: settings::policy(&package.name)?,
        })
    }

    /// Returns the settings of an installation that changes nothing but the preset.
    pub(super) fn settings(&self, preset: Preset) -> Value {
        let mut settings = json!({});
        if self.metadata.mutating {
            settings["mutate"] = false.into();
        }
        if preset == Preset::Strict {
            settings[PRESET] = "strict".into();
        }
        settings
    }

    /// Returns an annotation that `metadata.yml` must have.
    fn annotation(&self, key: &str) -> Result<&str> {
        let value = self.metadata.annotation(key);
        value.with_context(|| format!("policies/{}/metadata.yml: {key} is missing", self.name))
    }

    pub(super) fn severity(&self) -> Result<&str> {
        self.annotation("io.kubewarden.policy.severity")
    }

    pub(super) fn category(&self) -> Result<&str> {
        self.annotation("io.kubewarden.policy.category")
    }

    /// Returns the kinds that the policy looks up, as a custom resource names them.
    pub(super) fn look_ups(&self) -> Value {
        let kind = |kind: &ContextAwareResource| json!({ "apiVersion": kind.api_version, "kind": kind.kind });
        let kinds = self.metadata.context_aware_resources.iter();
        kinds.map(kind).collect()
    }

    /// Returns the permissions for the policy's look-ups: the verbs by API group and resource.
    ///
    /// The host gets one object with `get`, and a list with `list` and `watch` (policy-evaluator,
    /// `callback_handler/kubernetes/client.rs` and `reflector.rs`).
    pub(super) fn grants(&self) -> Result<Grants> {
        let asks = |capability: &str| {
            let mut all = self.metadata.host_capabilities.iter().flatten();
            all.any(|own| own.starts_with(capability) || own.ends_with('*'))
        };
        let gets = asks("kubernetes/get_resource");
        let lists = asks("kubernetes/list_resources_");
        let mut resources = self.metadata.rules.iter().flat_map(|rule| &rule.resources);
        let judges_scales = resources.any(|resource| resource.ends_with("/scale"));
        let built_in = Resources::built_in();
        let mut grants = Grants::new();
        for ContextAwareResource { api_version, kind } in &self.metadata.context_aware_resources {
            let file = format!("policies/{}/metadata.yml", self.name);
            if !gets && !lists {
                bail!(
                    "{file}: nothing in hostCapabilities looks up the {kind} of contextAwareResources"
                );
            }
            let mut verbs = BTreeSet::new();
            // A scale names its StatefulSet, and the policy gets it.
            let is_only_listed =
                ONLY_LISTED.contains(&kind.as_str()) || kind == "StatefulSet" && !judges_scales;
            if gets && !(lists && is_only_listed) {
                verbs.insert("get");
            }
            if lists && !(gets && ONLY_GOT.contains(&kind.as_str())) {
                verbs.extend(["list", "watch"]);
            }
            if let Some((_, _, own)) = EXCEPTIONS
                .iter()
                .find(|(policy, looked_up, _)| *policy == self.name && looked_up == kind)
            {
                verbs = own.iter().copied().collect();
            }
            let resource = built_in.served(api_version, kind);
            let resource = resource
                .with_context(|| format!("{file}: Kubernetes serves no {api_version} {kind}"))?;
            let key = (resource.group.into_owned(), resource.plural.into_owned());
            grants.insert(key, verbs);
        }
        // The host answers `can_i` with a SubjectAccessReview.
        if asks("kubernetes/can_i") {
            let reviews = ("authorization.k8s.io".into(), "subjectaccessreviews".into());
            grants.insert(reviews, BTreeSet::from(["create"]));
        }
        Ok(grants)
    }
}

/// Permissions: the verbs by API group and resource.
pub(super) type Grants = BTreeMap<(String, String), BTreeSet<&'static str>>;

/// Returns the permissions that all these policies need together.
pub(super) fn all_grants(policies: &[Policy]) -> Result<Grants> {
    let mut grants = Grants::new();
    for policy in policies {
        for (resource, verbs) in policy.grants()? {
            grants.entry(resource).or_default().extend(verbs);
        }
    }
    Ok(grants)
}

/// Returns the permissions as rules of a role. The chart's data has the same form.
pub(super) fn rules(grants: &Grants) -> Value {
    let rule = |((group, resource), verbs): (&(String, String), &BTreeSet<&str>)| json!({ "apiGroups": [group], "resources": [resource], "verbs": verbs });
    grants.iter().map(rule).collect()
}
