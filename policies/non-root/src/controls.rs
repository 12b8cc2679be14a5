//! The controls of the [Pod Security Standards](https://kubernetes.io/docs/concepts/security/pod-security-standards/) that look at a
//! securityContext.
//!
//! They agree with the latest version of each `check_*.go` in `k8s.io/pod-security-admission/policy`. So a wrong value is a
//! finding wherever it is, also in a pod whose containers all override it.

use std::iter;

use policy::{Finding, Findings, Plain, Problem, RuleError, Words};
use serde_json::Value;
use workload::FieldError;
use workload::edit::Edit;

use crate::pod::Context;
use crate::words::In;
use crate::{Profile, View};

/// The securityContexts that a control looks at.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Scope {
    All,
    Pods,
    Containers,
    /// Windows does not have the fields, and Kubernetes refuses them there.
    LinuxContainers,
}

impl<'a> View<'a> {
    /// Adds the findings of a control of the profile `restricted`.
    pub(crate) fn restricted(
        &self,
        scope: Scope,
        findings: &mut Findings<'_>,
        control: impl Fn(&Context<'a>) -> Result<Vec<Finding>, FieldError>,
    ) -> Result<(), RuleError> {
        if self.settings.profile == Profile::Restricted {
            self.each(scope, findings, control)
        } else {
            Ok(())
        }
    }

    /// Adds the findings of a control about the pod, then about each container.
    pub(crate) fn each(
        &self,
        scope: Scope,
        findings: &mut Findings<'_>,
        control: impl Fn(&Context<'a>) -> Result<Vec<Finding>, FieldError>,
    ) -> Result<(), RuleError> {
        let is_in_scope = |context: &&Context<'_>| match scope {
            Scope::All => true,
            Scope::Pods => context.container.is_none(),
            Scope::Containers => context.container.is_some(),
            Scope::LinuxContainers => context.container.is_some() && !self.pod.is_windows,
        };
        let mut contexts = iter::once(&self.pod.context)
            .chain(&self.pod.containers)
            .filter(is_in_scope);
        contexts.try_for_each(|context| findings.add(control(context)))
    }

    /// Adds that neither the pod nor some containers set `field`. `lacks` returns whether a container needs it. `describe` returns the words
    /// and the edits that fix it.
    ///
    /// It is one finding for all containers, but one for each ephemeral container: `kubectl debug` cannot change the others.
    pub(crate) fn lacking<W: Words>(
        &self,
        field: &'static str,
        findings: &mut Findings<'_>,
        lacks: impl Fn(&Context<'a>) -> Result<bool, FieldError>,
        describe: impl Fn(&[&Context<'a>]) -> Result<(W, Vec<Edit>), FieldError>,
    ) -> Result<(), RuleError> {
        let mut others = Vec::new();
        for container in self.pod.judged_containers() {
            if findings.read(lacks(container))? != Some(true) {
                continue;
            }
            if container.is_ephemeral() {
                let words = describe(&[container])?.0;
                findings.push(container.finding(&container.node.get(field)?, words));
            } else {
                others.push(container);
            }
        }
        let place = match others[..] {
            [] => return Ok(()),
            [container] if self.pod.containers.len() > 1 => container,
            _ => &self.pod.context,
        };
        let (words, edits) = describe(&others)?;
        let containers = others.iter().map(|container| container.name()).collect();
        let words = In {
            containers,
            is_ephemeral: false,
            words,
        };
        let finding = Finding::error(place.node.get(field)?.path(), Problem::Required, words);
        findings.push(
            finding
                .practice()
                .measure(i64::try_from(others.len()).unwrap_or(i64::MAX))
                .fix(edits),
        );
        Ok(())
    }

    /// Returns the edits that set `field` for these containers: once in the pod, if no other container would inherit it.
    pub(crate) fn set(
        &self,
        field: &'static str,
        value: &Value,
        containers: &[&Context<'a>],
    ) -> Vec<Edit> {
        let inherits = |container: &&Context<'_>| {
            !container.is_ephemeral() && container.node.get(field).is_ok_and(|own| own.is_absent())
        };
        let is_for_all = self.pod.containers.iter().filter(inherits).count() == containers.len();
        let pod = [&self.pod.context];
        let places = if is_for_all { &pod[..] } else { containers };
        places
            .iter()
            .map(|place| Edit::set(place.node.path().field(field), value.clone()))
            .collect()
    }
}

impl Context<'_> {
    /// Returns the finding if the field has the value `wrong`.
    pub(crate) fn not(
        &self,
        field: &'static str,
        wrong: bool,
        words: Plain<'_>,
    ) -> Result<Vec<Finding>, FieldError> {
        let field = self.node.dig(field)?;
        Ok(if field.boolean()? == Some(wrong) {
            vec![self.finding(&field, words)]
        } else {
            Vec::new()
        })
    }

    /// Returns the finding unless the field has an allowed value, or the object that it belongs to is absent. The edit removes the
    /// field if it may be absent, and else sets the first allowed value.
    pub(crate) fn one_of(
        &self,
        field: &'static str,
        allowed: &[&str],
        words: Plain<'_>,
    ) -> Result<Vec<Finding>, FieldError> {
        let parent = field
            .split_once('.')
            .map_or(Ok(self.node), |(parent, _)| self.node.get(parent))?;
        let field = self.node.dig(field)?;
        if parent.is_absent() || allowed.contains(&field.string()?.unwrap_or_default()) {
            return Ok(Vec::new());
        }
        let edit = match allowed {
            [first, ..] if !first.is_empty() => Edit::set(field.path(), *first),
            _ => Edit::remove(field.path()),
        };
        Ok(vec![self.finding(&field, words).suggest(vec![edit])])
    }
}
