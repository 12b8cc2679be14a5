//! Refuses a deployer with a field that Quorate does not know: it could change the objects.

use serde_json::Value;

use crate::model::json::is_set;
use crate::model::reason::{Cause, Reason};

/// The known fields of one mapping in a deployer.
pub(super) struct Fields {
    /// The fields that Quorate applies.
    pub(super) read: &'static [&'static str],
    /// The fields that change no object, such as intervals and credentials.
    pub(super) without_effect: &'static [&'static str],
}

impl Fields {
    /// Returns the fields of a mapping that has none without effect.
    pub(super) const fn only(read: &'static [&'static str]) -> Self {
        let without_effect = &[];
        Self {
            read,
            without_effect,
        }
    }

    /// Checks that a mapping sets no other field. `path` names the mapping, such as `spec.chart`.
    pub(super) fn check(&self, mapping: &Value, path: &str) -> Result<(), Reason> {
        let is_known = |key: &str| self.read.contains(&key) || self.without_effect.contains(&key);
        let mut fields = mapping.as_object().into_iter().flatten();

        match fields.find(|(key, value)| !is_known(key) && is_set(value)) {
            Some((key, _)) => Cause::UnknownField.fail(format!(
                "Quorate does not apply {path}.{key}, which can change its objects"
            )),
            None => Ok(()),
        }
    }
}

/// Returns the name of the field at a JSON Pointer, such as `spec.sources[1].helm`.
pub(super) fn spoken(pointer: &str) -> String {
    let step = |step: &str| match step.parse::<usize>() {
        Ok(index) => format!("[{index}]"),
        Err(_) => format!(".{step}"),
    };
    let steps: String = pointer.split('/').skip(1).map(step).collect();
    steps.trim_start_matches('.').to_owned()
}
