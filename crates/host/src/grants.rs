//! The grants of a policy: the host capabilities and the kinds that its administrator allows.
//!
//! Patterns and their errors are those of the host (`host_capabilities.rs` and `errors.rs` of its policy evaluator). As
//! in the host, an empty list denies everything.

use anyhow::{Result, bail, ensure};
use corpus::Kinds;

/// All operations of the host, except logging, which needs no grant.
pub(crate) const OPERATIONS: [&str; 11] = [
    "crypto/v1/is_certificate_trusted",
    "kubernetes/can_i",
    "kubernetes/get_resource",
    "kubernetes/list_resources_all",
    "kubernetes/list_resources_by_namespace",
    "net/v1/dns_lookup_host",
    "oci/v1/manifest_digest",
    "oci/v1/oci_manifest",
    "oci/v1/oci_manifest_config",
    "oci/v1/verify",
    "oci/v2/verify",
];

/// The grants of one policy. The default grants nothing.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct Grants {
    patterns: Vec<String>,
    kinds: Kinds,
}

impl Grants {
    /// Grants the capabilities that `patterns` name, and look-ups of these kinds. A pattern is `*`,
    /// `kubernetes/*`, `oci/v1/*` or `kubernetes/get_resource`, for example.
    pub(crate) fn new(patterns: &[impl AsRef<str>], kinds: Kinds) -> Result<Self> {
        let patterns = patterns.iter().map(|pattern| check(pattern.as_ref()));
        let patterns = patterns.collect::<Result<_>>()?;
        Ok(Self { patterns, kinds })
    }

    /// Grants every capability, and look-ups of these kinds. The Kubewarden controller configures the same for a
    /// cluster-wide policy.
    pub(crate) fn cluster_wide(kinds: Kinds) -> Self {
        Self {
            patterns: vec!["*".to_owned()],
            kinds,
        }
    }

    /// Returns the kinds that may be looked up.
    pub(crate) fn kinds(&self) -> &Kinds {
        &self.kinds
    }

    /// Returns whether the capability `<namespace>/<operation>` is granted.
    pub(crate) fn allows_capability(&self, path: &str) -> bool {
        self.patterns
            .iter()
            .any(|pattern| match pattern.strip_suffix('*') {
                Some(prefix) => path.starts_with(prefix),
                None => pattern == path,
            })
    }

    /// Returns whether look-ups of this kind are granted.
    pub(crate) fn allows_resource(&self, api_version: &str, kind: &str) -> bool {
        self.kinds
            .contains(&(api_version.to_owned(), kind.to_owned()))
    }
}

/// Returns the pattern without blanks around it, if it is valid.
fn check(pattern: &str) -> Result<String> {
    let trimmed = pattern.trim();
    ensure!(
        !trimmed.is_empty(),
        "invalid pattern: pattern must not be empty"
    );
    let path = trimmed.strip_suffix("/*").unwrap_or(trimmed);
    ensure!(
        trimmed == "*" || !path.contains('*') && !path.is_empty(),
        "invalid pattern {pattern:?}: wildcard '*' must be the entire last path segment (e.g. 'oci/*'), not a partial match"
    );

    let mut before = String::new();
    for segment in trimmed.split('/') {
        let rests = OPERATIONS.iter().filter_map(|it| it.strip_prefix(&before));
        let mut valid: Vec<_> = rests.filter_map(|rest| rest.split('/').next()).collect();
        valid.dedup();
        if !valid.contains(&segment) && (segment != "*" || valid.is_empty()) {
            let valid = valid.join(", ");
            bail!(
                "invalid pattern {trimmed:?}: unknown segment {segment:?}, valid options at this level are: {valid}"
            );
        }
        before.extend([segment, "/"]);
    }
    ensure!(
        trimmed.ends_with('*') || OPERATIONS.contains(&trimmed),
        "invalid pattern {trimmed:?}: not a complete capability path; use \"{trimmed}/*\" to allow all capabilities under it"
    );
    Ok(trimmed.to_owned())
}

#[cfg(test)]
mod tests {
    use super::*;

    fn grants(patterns: &[&str]) -> Result<Grants> {
        Grants::new(patterns, Kinds::new())
    }

    #[test]
    fn nothing_is_granted_by_default() {
        for path in OPERATIONS {
            assert!(!Grants::default().allows_capability(path), "{path}");
        }
        assert!(!Grants::default().allows_resource("v1", "Pod"));
    }

    #[test]
    fn patterns_grant_what_they_name() {
        let all = grants(&["*"]).unwrap();
        assert!(OPERATIONS.iter().all(|path| all.allows_capability(path)));
        // The host does not check whether the operation exists.
        assert!(all.allows_capability("nonsense/x"));
        let some = grants(&[" kubernetes/* ", "oci/v1/*", "net/v1/dns_lookup_host"]).unwrap();
        for path in [
            "kubernetes/can_i",
            "oci/v1/verify",
            "net/v1/dns_lookup_host",
        ] {
            assert!(some.allows_capability(path), "{path}");
        }
        for path in [
            "oci/v2/verify",
            "crypto/v1/is_certificate_trusted",
            "net/v1/dns_lookup_hosts",
            "kubernetes",
        ] {
            assert!(!some.allows_capability(path), "{path}");
        }
    }

    #[test]
    fn patterns_that_name_nothing_are_refused_in_the_hosts_words() {
        let told = |pattern: &str| grants(&[pattern]).unwrap_err().to_string();
        assert_eq!(told("  "), "invalid pattern: pattern must not be empty");
        for pattern in ["oci*", "oci/v1/oci_*", "*/v1", "oci/*/verify", "/*"] {
            assert_eq!(
                told(pattern),
                format!(
                    "invalid pattern {pattern:?}: wildcard '*' must be the entire last path segment (e.g. 'oci/*'), not a partial match"
                )
            );
        }
        assert_eq!(
            told("oci/v3/verify"),
            "invalid pattern \"oci/v3/verify\": unknown segment \"v3\", valid options at this level are: v1, v2"
        );
        assert_eq!(
            told("kube/*"),
            "invalid pattern \"kube/*\": unknown segment \"kube\", valid options at this level are: crypto, kubernetes, net, oci"
        );
        assert_eq!(
            told("kubernetes"),
            "invalid pattern \"kubernetes\": not a complete capability path; use \"kubernetes/*\" to allow all capabilities under it"
        );
        assert!(told("kubernetes/can_i/*").contains("unknown segment \"*\""));
        assert!(told("kubernetes/can_i/x").contains("unknown segment \"x\""));
    }

    #[test]
    fn kinds_are_granted_letter_by_letter() {
        let budget = ("policy/v1".to_owned(), "PodDisruptionBudget".to_owned());
        let grants = Grants::cluster_wide(Kinds::from([budget]));
        assert!(grants.allows_resource("policy/v1", "PodDisruptionBudget"));
        assert!(!grants.allows_resource("policy/v1beta1", "PodDisruptionBudget"));
        assert!(!grants.allows_resource("policy/v1", "poddisruptionbudget"));
    }
}
