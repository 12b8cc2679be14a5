//! The entries of `facts` in the configuration: what the owner of a system knows, and its manifests do not show.

use policy::{Fact, Statement};
use serde::Deserialize;
use sources::Place;
use workload::glob;

use crate::model::evidence::{Evidence, Source, counts_losses};
use crate::model::system::System;

/// A fact about the systems whose first object matches each pattern that is set.
#[derive(Debug, Clone, Deserialize)]
#[serde(deny_unknown_fields)]
pub(crate) struct SettledFact {
    name: String,
    kind: Option<String>,
    namespace: Option<String>,
    environment: Option<String>,
    fact: Option<Fact>,
    /// A pattern for settings that the owner accepts, instead of `fact`.
    setting: Option<String>,
    value: Option<u32>,
    reason: String,
    #[serde(skip)]
    pub(super) place: Option<Place>,
}

impl SettledFact {
    /// Checks the values that serde does not know. An error has the name of the field.
    pub(super) fn check(&self) -> Result<(), (&'static str, String)> {
        if self.reason.trim().is_empty() {
            return Err(("reason", "a fact needs a reason".to_owned()));
        }
        let (name, is_number) = match (self.fact, &self.setting) {
            (Some(fact @ (Fact::Running | Fact::Tolerated)), None) => (fact.name(), true),
            (Some(fact), None) => (fact.name(), counts_losses(fact)),
            (None, Some(setting)) if setting.is_empty() => {
                return Err(("setting", "setting needs a name".to_owned()));
            }
            (None, Some(_)) if self.value.is_some() => {
                return Err((
                    "value",
                    "an entry accepts each value of a setting, so remove value".to_owned(),
                ));
            }
            (None, Some(_)) => return Ok(()),
            _ => return Err(("name", "an entry needs either fact or setting".to_owned())),
        };

        match self.value {
            None if is_number => {
                Err(("fact", format!("{name} needs a value: a number of members")))
            }
            Some(_) if !is_number => {
                Err(("value", format!("{name} is no number, so remove value")))
            }
            Some(0) if self.fact != Some(Fact::Tolerated) => {
                Err(("value", format!("the value of {name} must be at least 1")))
            }
            _ => Ok(()),
        }
    }

    pub(crate) fn is_in(&self, environment: Option<&str>) -> bool {
        matches(self.environment.as_deref(), environment)
    }

    pub(crate) fn is_about(&self, system: &System) -> bool {
        system.objects.first().is_some_and(|first| {
            matches(Some(&self.name), first.object.name.as_deref())
                && matches(self.kind.as_deref(), Some(&first.object.kind))
                && matches(self.namespace.as_deref(), first.object.namespace.as_deref())
        })
    }

    pub(crate) fn evidence(&self) -> Evidence {
        let reason: Vec<&str> = self.reason.split_whitespace().collect();
        let reason = match &self.setting {
            Some(setting) => format!("{setting} is harmless ({})", reason.join(" ")),
            None => reason.join(" "),
        };
        Evidence {
            number: self.value.map(i64::from),
            setting: self.setting.clone(),
            source: Source::Owner,
            ..Evidence::new(
                Statement::shown(self.fact.unwrap_or(Fact::Running), reason),
                self.place.clone(),
            )
        }
    }
}

fn matches(pattern: Option<&str>, text: Option<&str>) -> bool {
    pattern.is_none_or(|pattern| glob::matches(pattern, text.unwrap_or_default()))
}
