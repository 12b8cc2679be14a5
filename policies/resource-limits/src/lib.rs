#![doc = include_str!("../README.md")]

mod amounts;
mod bounds;
mod findings;
mod heap;
mod pod;
mod trial;
mod view;

use policy::settings::Kind;
use policy::{
    Declaration, Explanations, Finding, Policy, Review, Rule, RuleError, Rules, Setting,
    SettingsError, Target, rule,
};
use serde::Deserialize;
use workload::container::{Role, containers};

use crate::amounts::Amounts;
use crate::bounds::{Bounds, Resource};
use crate::view::View;

// The module exports `validate`, which is `policy::validate` in crates/policy/src/evaluate.rs. It takes these steps:
// 1. It reads the settings and the request, and accepts the request unless it is one of `TARGETS` and not exempt.
// 2. It calls `judge` below. That reads the object once, in `view`, and runs each rule of `findings`.
// 3. crates/policy/src/level.rs decides which errors only warn. Any other error denies, unless `mutate: true` fixes it.
policy::export!(ResourceLimits);

policy::settings! {
    /// The settings.
    pub struct ResourceLimits {
        /// The bounds of cpu. By default, requests are required and limits are optional.
        #[setting("cpu", "CPU", Kind::Object(Bounds::DECLARED))]
        cpu: Bounds,
        /// The bounds of memory. By default, requests and limits are required, and a limit of more than 4 times its request is
        /// a warning.
        #[setting("memory", "Memory", Kind::Object(Bounds::DECLARED))]
        memory: Bounds,
        /// The bounds of ephemeral storage. By default, requests and limits are optional.
        #[setting("ephemeralStorage", "Ephemeral storage", Kind::Object(Bounds::DECLARED))]
        ephemeral_storage: Bounds,
        /// The QoS class that pods must have. Kubernetes evicts `guaranteed` pods last.
        #[setting("qos", "QoS class", Kind::Choice(&["any", "guaranteed"]))]
        qos: Qos,
        /// `assumed` accepts templates without requests and limits, because a LimitRange of the namespace adds them to the
        /// pods.
        #[setting("limitRange", "LimitRange", Kind::Choice(&["none", "assumed"]))]
        limit_range: LimitRange,
        /// The percentage of the memory limit that the heap must leave free. Elasticsearch advises 50.
        #[setting("heapRoom", "Room beside the heap", Kind::Integer { default: Some(20), min: 0, max: 90 })]
        heap_room: i64,
    }
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, Deserialize)]
#[serde(rename_all = "lowercase")]
enum Qos {
    Any,
    Guaranteed,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, Deserialize)]
#[serde(rename_all = "lowercase")]
enum LimitRange {
    None,
    Assumed,
}

impl Policy for ResourceLimits {
    const NAME: &'static str = "resource-limits";
    const EXPLANATIONS: Explanations = policy::explanations!("resource-limits");
    const NEW_ERRORS_WARN: bool = true;
    const OPT_IN: &'static [&'static str] = &["limit-below-min", "request-above-max"];
    const TARGETS: &'static [Target] = &Target::pod_templates_and(Target::RESIZES);
    const SETTINGS: &'static [Setting] = Self::DECLARED;
    const MUTATES: bool = true;

    fn declarations() -> Vec<Declaration> {
        rule::declarations::<Self>()
    }

    fn check(&self) -> Result<(), SettingsError> {
        let is_guaranteed = self.qos == Qos::Guaranteed;
        Resource::ALL
            .into_iter()
            .try_for_each(|resource| self.bounds(resource).check(resource, is_guaranteed))
    }

    fn judge(&self, review: &Review<'_>) -> Result<Vec<Finding>, RuleError> {
        let mut findings = rule::judge(self, review)?;
        trial::keep_what_works(self, review, &mut findings);
        Ok(findings)
    }
}

impl Rules for ResourceLimits {
    type View<'a> = View<'a>;

    const RULES: &'static [Rule<Self>] = findings::ALL;

    fn view<'a>(&'a self, review: &'a Review<'a>) -> Result<Option<View<'a>>, RuleError> {
        let spec = review.pod_spec()?;
        let mut amounts = Vec::new();
        for container in containers(&spec)?
            .iter()
            .filter(|container| container.role != Role::Ephemeral)
        {
            let resources = container.resources()?;
            amounts.extend(Resource::ALL.map(|resource| {
                let read = Amounts::read(&resources, Some(container), resource)?;
                Ok(read.without_copied_request(self.bounds(resource), review))
            }));
            // Kubernetes also refuses other resources with an amount that it cannot read.
            amounts.extend(container.limits().and(container.requests()).err().map(Err));
        }
        Ok(Some(View {
            settings: self,
            review,
            spec,
            pod: spec.get("resources")?,
            containers: amounts,
        }))
    }
}

impl ResourceLimits {
    fn bounds(&self, resource: Resource) -> &Bounds {
        match resource {
            Resource::Cpu => &self.cpu,
            Resource::Memory => &self.memory,
            Resource::EphemeralStorage => &self.ephemeral_storage,
        }
    }
}

/// The codes of findings that other crates treat in a special way.
pub mod codes {
    /// See `findings/heap_without_room.md`.
    pub const HEAP_WITHOUT_ROOM: &str = "heap-without-room";
    /// See `findings/cache_without_room.md`.
    pub const CACHE_WITHOUT_ROOM: &str = "cache-without-room";
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    #[test]
    fn only_the_heap_of_a_member_is_more_than_practice() {
        let container = |name: &str, image: &str| {
            let env = json!([{ "name": "JAVA_TOOL_OPTIONS", "value": "-Xmx1g" }]);
            let resources = json!({ "requests": { "cpu": "1", "memory": "1Gi" }, "limits": { "memory": "1Gi" } });
            json!({ "name": name, "image": image, "env": env, "resources": resources })
        };
        let containers = [
            container("zookeeper", "zookeeper:3.9"),
            container("exporter", "registry.example/exporter"),
        ];
        let pod = json!({ "apiVersion": "v1", "kind": "Pod", "metadata": { "name": "zk" }, "spec": { "containers": containers } });
        let findings = corpus::findings::<super::ResourceLimits>(&pod);
        let found: Vec<_> = findings
            .iter()
            .map(|it| (it.code, it.subject.as_str(), it.is_practice))
            .collect();
        let code = "heap-without-room";
        assert_eq!(
            found,
            [(code, "zookeeper", false), (code, "exporter", true)]
        );
    }

    #[test]
    fn every_case_is_judged_as_it_says() {
        corpus::check_policy::<super::ResourceLimits>();
    }
}
