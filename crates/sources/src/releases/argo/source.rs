//! One source of an application, and the variables that Argo CD replaces in it.

use std::sync::Arc;

use serde_json::Value;

use crate::model::json::text;
use crate::model::object::Object;
use crate::releases::fields::spoken;
use crate::releases::placeholder;
use crate::releases::repository::Repository;

/// An `Application`, as written or as an `ApplicationSet` makes it.
#[derive(Clone, Copy)]
pub(super) struct Application<'a> {
    /// The object that declares it.
    pub(super) object: &'a Arc<Object>,
    pub(super) value: &'a Value,
    /// The pointer to it in that object.
    pub(super) pointer: &'a str,
    pub(super) repository: &'a Repository<'a>,
}

impl Application<'_> {
    pub(super) fn name(&self) -> &str {
        text(self.value, "/metadata/name").unwrap_or_default()
    }

    pub(super) fn namespace(&self) -> Option<&str> {
        text(self.value, "/spec/destination/namespace")
    }
}

/// A source of an application.
pub(super) struct Source<'a> {
    pub(super) application: Application<'a>,
    pub(super) value: Value,
    /// The pointer to it in the object that declares it.
    pub(super) pointer: String,
}

impl Source<'_> {
    /// Returns the object that declares it.
    pub(super) fn object(&self) -> &Arc<Object> {
        self.application.object
    }

    /// Returns the name of one of its fields in messages.
    pub(super) fn field(&self, key: &str) -> String {
        format!("{}.{key}", spoken(&self.pointer))
    }

    /// Returns a text with the variables of the build environment replaced. Any other variable is empty.
    ///
    /// Source: <https://argo-cd.readthedocs.io/en/stable/user-guide/build-environment/>.
    pub(super) fn expand(&self, text: &str) -> String {
        let mut filled = String::new();
        let mut rest = text;
        while let Some((before, after)) = rest.split_once('$') {
            let in_braces = after
                .strip_prefix('{')
                .and_then(|rest| rest.split_once('}'));
            let end = after.find(|letter: char| !letter.is_ascii_alphanumeric() && letter != '_');
            let (name, after) =
                in_braces.unwrap_or_else(|| after.split_at(end.unwrap_or(after.len())));

            filled += before;
            if name.is_empty() {
                filled.push('$');
                rest = after.strip_prefix('$').unwrap_or(after);
            } else {
                filled += &self.variable(name);
                rest = after;
            }
        }
        filled + rest
    }

    fn variable(&self, name: &str) -> String {
        let known = match name.strip_prefix("ARGOCD_APP_") {
            Some("NAME") => Some(self.application.name()),
            Some("NAMESPACE") => self.application.namespace(),
            Some("PROJECT_NAME") => text(self.application.value, "/spec/project"),
            Some("SOURCE_PATH") => text(&self.value, "/path"),
            Some("SOURCE_REPO_URL") => text(&self.value, "/repoURL"),
            Some("SOURCE_TARGET_REVISION") => text(&self.value, "/targetRevision"),
            Some(revision) if revision.starts_with("REVISION") => {
                return placeholder::of("revision");
            }
            _ => None,
        };
        known.unwrap_or_default().to_owned()
    }
}
