#![doc = include_str!("../README.md")]

pub mod capacity;
mod cause;
mod domain;
#[cfg(feature = "map")]
mod facts;
mod findings;
mod host_ports;
mod nodes;
mod others;
mod pin;
mod placement;
mod remedy;
mod term;
mod view;
mod words;
mod zones;

use policy::settings::Kind;
use policy::{
    Declaration, Explanations, Finding, Policy, Review, Rule, RuleError, Rules, Setting,
    SettingsError, Target, rule,
};
use serde::Deserialize;
use workload::Node;
use workload::member::Members;

use crate::domain::{NODE, ZONES};
use crate::nodes::Nodes;
use crate::placement::Placement;
use crate::view::View;

// The module exports `validate`, which is `policy::validate` in crates/policy/src/evaluate.rs. It takes these steps:
// 1. It reads the settings and the request, and accepts the request unless it is one of `TARGETS` and not exempt.
// 2. It calls `judge` below. That reads the object once, in `view`, and runs each rule of `findings`.
// 3. crates/policy/src/level.rs decides which errors only warn. Any other error denies, unless `mutate: true` fixes it.
policy::export!(AntiAffinity);

policy::settings! {
    /// The settings.
    pub struct AntiAffinity {
        /// The rules that count. `required` counts only rules that the scheduler must obey. `preferred` also counts preferred
        /// terms and `ScheduleAnyway` constraints.
        #[setting("require", "Require", Kind::Choice(&["required", "preferred"]))]
        require: Require,
        /// More labels that every node has and whose domains hold whole nodes, such as the label of a rack.
        #[setting("domains", "Domains", Kind::Texts)]
        domains: Vec<String>,
        /// The effect if one zone may hold more members than may fail at once: `(n - 1) / 2` of `n` members that vote. `ignore`
        /// allows it, `warn` makes it a warning, `require` an error.
        #[setting("zones", "Zones", Kind::Choice(&["ignore", "warn", "require"]))]
        zones: Zones,
        /// The label of nodes that names their zone.
        #[setting("zoneKey", "Label of the zone", Kind::Text(Some(ZONES[0])))]
        zone_key: String,
    }
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, Deserialize)]
#[serde(rename_all = "lowercase")]
enum Require {
    Required,
    Preferred,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, Deserialize)]
#[serde(rename_all = "lowercase")]
enum Zones {
    Ignore,
    Warn,
    Require,
}

impl Policy for AntiAffinity {
    const NAME: &'static str = "anti-affinity";
    const EXPLANATIONS: Explanations = policy::explanations!("anti-affinity");
    const NEW_ERRORS_WARN: bool = true;
    const TARGETS: &'static [Target] = &[Target::STATEFUL_SETS, Target::STATEFUL_SET_SCALES];
    const SETTINGS: &'static [Setting] = Self::DECLARED;
    const MUTATES: bool = true;

    fn check(&self) -> Result<(), SettingsError> {
        if self.zone_key.is_empty() || self.zone_key == NODE {
            let problem = format!(
                "Invalid value: {:?}: must be a label that several nodes share",
                self.zone_key
            );
            return Err(SettingsError::new("zoneKey", problem));
        }
        Ok(())
    }

    fn declarations() -> Vec<Declaration> {
        rule::declarations::<Self>()
    }

    fn judge(&self, review: &Review<'_>) -> Result<Vec<Finding>, RuleError> {
        rule::judge(self, review)
    }

    #[cfg(feature = "map")]
    fn state_facts(&self, review: &Review<'_>, _: &[Finding]) -> Result<(), RuleError> {
        facts::state(self, review)
    }
}

impl Rules for AntiAffinity {
    type View<'a> = View<'a>;

    const RULES: &'static [Rule<Self>] = findings::ALL;

    fn view<'a>(&'a self, review: &'a Review<'a>) -> Result<Option<View<'a>>, RuleError> {
        self.read(review, self.zones != Zones::Ignore)
    }
}

impl AntiAffinity {
    /// Returns the judged set; `None` if it has fewer than two members. Unless zones count, it makes fewer look-ups.
    fn read<'a>(
        &'a self,
        review: &'a Review<'a>,
        counts_zones: bool,
    ) -> Result<Option<View<'a>>, RuleError> {
        let quorum = review.quorum(&review.object)?;
        review.note(quorum.explain());
        let mut set = review.members()?;
        // The first generation with 0 replicas has never had a member, so nothing comes back.
        let has_run = review.object.dig("metadata.generation")?.int64()? != Some(1);
        if let (0, Some(new), true) = (set.replicas, review.request.object, has_run) {
            // A set that comes back from 0 is compared with the same set before, with as many members as it now gets.
            set.replicas = Node::root(new)
                .int32_at("spec.replicas")?
                .map_or(0, i64::from);
        }
        if set.replicas < 2 {
            return Ok(None);
        }
        let namespace = review.namespace.name();
        let name = set.name.clone();
        let mut placement = Placement::read(self, &review.object, set, namespace)?;
        let mut nodes = Nodes::read(self, review, &placement);
        // Asked only if the answer can change: every list is a watch that stays open.
        if placement.may_count_others()
            && (counts_zones || nodes.as_ref().is_ok_and(Nodes::has_others))
        {
            placement.compare_with(&others::read(review, &name));
            nodes = Nodes::read(self, review, &placement);
        }
        // An old state that cannot be read is compared with nothing.
        let old = review
            .old
            .and_then(|old| Placement::read(self, &old, Members::read(&old).ok()?, namespace).ok());
        Ok(Some(View {
            settings: self,
            object: review.object,
            quorum,
            is_strict: review.shared.is_strict(),
            nodes,
            placement,
            old: old.filter(|old| old.unreadable.is_empty()),
            selector: review
                .object
                .dig("spec.selector")?
                .value()
                .cloned()
                .unwrap_or_default(),
        }))
    }
}

/// The codes of findings that other crates treat in a special way.
pub mod codes {
    /// See `findings/no_anti_affinity.md`.
    pub const NO_ANTI_AFFINITY: &str = "no-anti-affinity";
    /// See `findings/only_preferred.md`.
    pub const ONLY_PREFERRED: &str = "only-preferred";
    /// See `findings/zone_majority.md`.
    pub const ZONE_MAJORITY: &str = "zone-majority";
    /// See `findings/zone_pinned.md`.
    pub const ZONE_PINNED: &str = "zone-pinned";
}

#[cfg(test)]
mod tests {
    #[test]
    fn every_case_is_judged_as_it_says() {
        corpus::check_policy::<super::AntiAffinity>();
    }
}
