//! The judged `StatefulSet`, as the rules see it.

use policy::quorum::tolerance;
use policy::{Finding, Findings, Level, Plain, Quorum, RuleError, Words};
use serde::Serialize;
use serde_json::Value;
use workload::edit::Edit;
use workload::{FieldError, Node};

use crate::AntiAffinity;
use crate::cause::Cause;
use crate::nodes::{Flaw, Nodes};
use crate::placement::Placement;
use crate::term::Term;
use crate::words::Loss;

/// The judged `StatefulSet`, with the rules of its pod template for the scheduler.
pub struct View<'a> {
    pub(crate) settings: &'a AntiAffinity,
    pub(crate) object: Node<'a>,
    pub(crate) quorum: Quorum,
    /// Whether pods that do not vote must be apart, too.
    pub(crate) is_strict: bool,
    pub(crate) placement: Placement<'a>,
    /// The state before an UPDATE.
    pub(crate) old: Option<Placement<'a>>,
    /// `spec.selector`, as it was written.
    pub(crate) selector: Value,
    pub(crate) nodes: Result<Nodes<'a>, FieldError>,
}

impl<'a> View<'a> {
    /// Returns why members may share a node. If they are apart, there is no reason.
    pub(crate) fn flaws(&self) -> Result<&[Flaw<'a>], FieldError> {
        Ok(&self.nodes.as_ref().map_err(Clone::clone)?.flaws)
    }

    /// Returns the terms, or the constraint, that keep the members on different nodes.
    pub(crate) fn separators(&self) -> Result<Vec<&Term<'a>>, FieldError> {
        let places = &self.nodes.as_ref().map_err(Clone::clone)?.separators;
        Ok(self
            .placement
            .terms(|term| places.contains(&term.node.path())))
    }

    /// Returns how many members may fail at once.
    pub(crate) fn tolerated(&self) -> i64 {
        let members = self.placement.set.replicas;
        if self.quorum.votes() {
            tolerance(members)
        } else {
            members - 1
        }
    }

    /// Returns what is lost if `together` members fail at once.
    pub(crate) fn loss(&self, together: i64) -> Loss {
        let Quorum { group, .. } = self.quorum;
        Loss {
            members: self.placement.set.replicas,
            together,
            votes: self.quorum.votes(),
            group,
        }
    }

    /// Returns a finding about the value at `field`. It is an error if the members vote or the preset is strict, else a warning.
    pub(crate) fn error(&self, field: &Node<'_>, words: impl Words) -> Finding {
        let level = Level::error_if(self.quorum.votes() || self.is_strict);
        Finding::error_about(field, words)
            .level(level)
            .resting_on(&self.quorum)
    }

    /// Returns a warning about the value at `field`, with the edits that fix it.
    pub(crate) fn warning(&self, field: &Node<'_>, words: impl Words, edits: Vec<Edit>) -> Finding {
        self.error(field, words)
            .level(Level::Warning)
            .suggest(edits)
    }

    /// Adds a finding for each flaw of the constraints, or of the terms, of which `describe` returns the words after the subject.
    pub(crate) fn report_selectors(
        &self,
        findings: &mut Findings<'_>,
        of_constraints: bool,
        describe: impl Fn(&Cause) -> Option<String>,
    ) -> Result<(), RuleError> {
        for flaw in self.flaws()? {
            if flaw.is_constraint == of_constraints
                && let Some(words) = describe(&flaw.cause)
            {
                findings.push(self.shared_node(flaw, format!("{} {words}", flaw.noun())));
            }
        }
        Ok(())
    }

    /// Returns the finding that members may share a node because of `flaw`, with its `reason` in words.
    pub(crate) fn shared_node(&self, flaw: &Flaw<'_>, reason: impl Into<String>) -> Finding {
        let (members, together) = (
            self.placement.set.replicas,
            self.placement.most_together(None, |_| true),
        );
        let (loss, edits) = (self.loss(together), self.own_term());
        let words = Plain {
            reason: &reason.into(),
            why: &loss.why("node"),
            fix: &self.own_term_advice(),
        };
        let words = words.with(SharedNode {
            cause: &flaw.cause,
            loss,
        });
        let mut finding = self
            .error(&flaw.field, words)
            .about(flaw.subject.as_str())
            .together(together)
            .fix(edits);
        finding.threat = "node";
        // Of 3 members that may all share a node, this is 0. If a term keeps one of them apart, it is -2. A preference is a little better
        // than no rule: `only_preferred` makes it -1.
        finding.measure(2 * (together - members))
    }
}

/// The numbers and names of all findings about members that may share a node.
#[derive(Serialize)]
struct SharedNode<'f> {
    #[serde(flatten)]
    cause: &'f Cause,
    #[serde(flatten)]
    loss: Loss,
}
