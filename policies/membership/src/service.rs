//! The Service that gives the members their names in DNS.

use std::sync::Arc;

use policy::ensemble::host;
use policy::{Finding, Level, ObjectRef, Problem, Words};
use serde_json::Value;
use workload::container::{Role, containers};
use workload::selector::{Answer, Labels, Selector};
use workload::{FieldError, Node, Path};

use crate::Ensemble;

/// A Service by which members find each other, such as the one that `spec.serviceName` names.
pub(crate) struct Governing {
    pub(crate) name: String,
    object: Arc<Value>,
}

impl Ensemble<'_> {
    /// Returns the governing Service if it has the fault and the members find each other by the names that it gives them. One that cannot
    /// be looked up is unknown.
    pub(crate) fn governing(
        &self,
        has_fault: impl Fn(&Governing) -> bool,
    ) -> Result<Option<Governing>, FieldError> {
        let Some(service) = self
            .service(self.review.object.text_at("spec.serviceName")?)
            .filter(has_fault)
        else {
            return Ok(None);
        };
        Ok(if self.names_members(&service.name)? {
            Some(service)
        } else {
            None
        })
    }

    /// Returns the first Service that has no addresses of members before they are ready, if the lists of members have only names of Services.
    ///
    /// Such a name stands for the addresses of all members.
    pub(crate) fn hiding(&self) -> Option<Governing> {
        let mut hiding = None;
        for member in &self.members {
            for setting in member.system.membership {
                let Some(list) = member.shared(setting) else {
                    continue;
                };
                // Numbers and names of pods are no addresses.
                let is_address =
                    |entry: &&str| entry.parse::<u64>().is_err() && !self.set.is_named(entry);
                for entry in list
                    .value
                    .split([',', ';', ' '])
                    .filter(|entry| !entry.is_empty())
                    .filter(is_address)
                {
                    let mut labels = host(entry).split('.');
                    let name = labels.next().unwrap_or_default();
                    let is_here = labels
                        .next()
                        .is_none_or(|namespace| namespace == self.review.namespace.name());
                    let service = self
                        .service(name)
                        .filter(|service| is_here && service.selects(&self.set.labels));
                    // Another name may lead to a member.
                    let service = service.filter(|service| !service.publishes_all())?;
                    hiding = hiding.or(Some(service));
                }
            }
        }
        hiding
    }

    /// Returns the Service of this name, if it can be looked up.
    pub(crate) fn service(&self, name: &str) -> Option<Governing> {
        Some(Governing {
            object: self.review.namespace.find("Service", name)?,
            name: name.to_owned(),
        })
    }

    /// Returns whether the members, or the init containers that prepare them, name pods of the Service.
    fn names_members(&self, service: &str) -> Result<bool, FieldError> {
        let names = |text: &str| names_pod(text, service);
        if self
            .members
            .iter()
            .any(|member| member.launch.has_text(names))
        {
            return Ok(true);
        }

        // If the catalogue does not know the system, any container may be the member.
        let spec = self.review.pod_spec()?;
        for container in containers(&spec)? {
            let counts = container.role == Role::Init || self.members.is_empty();
            if counts && self.launches.launch_as(&container, None)?.has_text(names) {
                return Ok(true);
            }
        }
        Ok(false)
    }
}

impl Governing {
    /// Returns whether it selects pods with these labels.
    fn selects(&self, labels: &Labels) -> bool {
        let selector = Node::root(&self.object).dig("spec.selector");
        let selector = selector.and_then(|selector| Selector::read_map(&selector));
        selector.is_ok_and(|selector| selector.matches(labels) == Answer::Yes)
    }

    /// Returns a label that it selects with another value than the pods have: the key, its value and theirs.
    pub(crate) fn other_label<'a>(
        &'a self,
        labels: &'a Labels,
    ) -> Option<(&'a str, &'a str, &'a str)> {
        let mut selector = self.object["spec"]["selector"].as_object()?.iter();
        selector.find_map(|(key, value)| {
            Some((key.as_str(), value.as_str()?, labels.value(key)?))
                .filter(|(_, wanted, own)| wanted != own)
        })
    }

    /// Returns whether members have names in DNS before they are ready.
    pub(crate) fn publishes_all(&self) -> bool {
        self.object["spec"]["publishNotReadyAddresses"] == true
    }

    /// Returns whether it has an address of its own instead of one for each member.
    pub(crate) fn has_address(&self) -> bool {
        let field = |name: &str| {
            self.object
                .get("spec")
                .and_then(|spec| spec.get(name))
                .and_then(Value::as_str)
        };
        field("clusterIP") != Some("None") && field("type") != Some("ExternalName")
    }

    /// Returns a finding about a field of the Service.
    pub(crate) fn finding(
        &self,
        ensemble: &Ensemble<'_>,
        level: Level,
        path: &'static str,
        words: impl Words,
    ) -> Finding {
        let path = Path::fields(path);
        let problem = Node::root(&self.object)
            .follow(path)
            .map_or(Problem::Required, |field| Problem::at(&field));
        let namespace = Some(ensemble.review.namespace.name()).filter(|name| !name.is_empty());
        let object = ObjectRef {
            api_version: "v1".to_owned(),
            kind: "Service".to_owned(),
            namespace: namespace.map(str::to_owned),
            name: Some(self.name.clone()),
        };
        Finding::error(path, problem, words)
            .level(level)
            .at(Some(object))
            .resting_on(&ensemble.quorum)
    }
}

/// Returns whether a text has the name of a pod of the Service, such as `zk-0.zk`, `$(POD).zk` or `${HOSTNAME}.zk.default`.
fn names_pod(text: &str, service: &str) -> bool {
    let is_part = |c: char| c.is_ascii_alphanumeric() || c == '-' || c == '_';
    text.match_indices(service).any(|(at, _)| {
        let pod = text[..at]
            .strip_suffix('.')
            .and_then(|before| before.chars().next_back());
        let after = text[at + service.len()..].chars().next();
        pod.is_some_and(|c| is_part(c) || matches!(c, ')' | '}')) && !after.is_some_and(is_part)
    })
}

#[cfg(test)]
mod tests {
    use super::names_pod;

    #[test]
    fn names_of_pods_are_told_from_those_of_the_service() {
        for text in [
            "zk-0.zk",
            "a=http://$(POD).zk:2380,b",
            "${HOSTNAME}.zk.default.svc",
            "$HOSTNAME.zk\"",
            "zk-0.zk\n",
        ] {
            assert!(names_pod(text, "zk"), "{text}");
        }
        for text in [
            "",
            "zk",
            "http://zk:2181",
            "zk.default",
            "zk-0.zk-headless",
            "zk-0.zkx",
            "/etc/.zk",
            "a. zk",
        ] {
            assert!(!names_pod(text, "zk"), "{text}");
        }
    }
}
