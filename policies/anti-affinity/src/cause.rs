//! The reasons why the members may share a node.

use serde::Serialize;
use workload::selector::Answer;
use workload::{FieldError, Node};

use crate::placement::Placement;
use crate::term::{Others, Term};
use crate::words::{conditions, first, shorten};

/// The reason why members may share a node.
#[derive(Debug, Serialize)]
#[serde(
    tag = "cause",
    rename_all = "kebab-case",
    rename_all_fields = "camelCase"
)]
pub(crate) enum Cause {
    /// There is no term and no constraint.
    NoRule,
    /// The scheduler may ignore the term or the constraint.
    OnlyPreferred,
    /// Every member has its own value of this key in `matchLabelKeys`.
    KeyPerMember { key: String },
    /// The selector is too long to evaluate.
    TooLong,
    /// The term depends on labels of the namespace that are not known.
    NamespaceLabels,
    /// The selector depends on labels that a pod gets only when it runs.
    RuntimeLabels,
    /// The selector selects only some members.
    SomeMembers { selected: i64 },
    /// There is no `labelSelector`, or that of a constraint is empty.
    NoConditions,
    /// The term selects only pods in other namespaces.
    OtherNamespace,
    /// All members have the same value of this key in `mismatchLabelKeys`.
    SharedKey { key: String },
    /// The members do not have the labels that the selector selects.
    OtherLabels {
        selects: Vec<String>,
        labels: Vec<String>,
    },
    /// The constraint also counts the pods of another workload.
    OtherPods {
        topology_key: String,
        workload: Option<String>,
    },
    /// The numbers of the constraint let members share a domain.
    LooseConstraint {
        most: i64,
        topology_key: String,
        has_min_domains: bool,
        #[serde(skip)]
        max_skew: i64,
    },
}

impl Cause {
    /// Returns why `term` does not keep the members apart, and its field that is wrong.
    pub(crate) fn of<'a>(
        term: &Term<'a>,
        placement: &Placement<'a>,
    ) -> Result<(Self, Node<'a>), FieldError> {
        let set = &placement.set;
        let labels = set.member(set.first_ordinal);
        let topology_key = shorten(term.topology_key);
        let (cause, field) = if let Some(key) = term.key_per_member() {
            (
                Self::KeyPerMember {
                    key: key.to_owned(),
                },
                "matchLabelKeys",
            )
        } else if term.is_too_long {
            (Self::TooLong, "labelSelector")
        } else if term.undecided > 0 && term.namespace == Answer::Unknown {
            (Self::NamespaceLabels, "namespaceSelector")
        } else if term.undecided > 0 {
            (Self::RuntimeLabels, "labelSelector")
        } else if term.selected == set.replicas && !placement.counts_only_members(term) {
            let workload = if let Others::Of(workload) = &term.others {
                Some(workload.clone())
            } else {
                None
            };
            (
                Self::OtherPods {
                    topology_key,
                    workload,
                },
                "labelSelector",
            )
        } else if term.selected == set.replicas {
            let (most, max_skew) = (placement.most_per_domain(term), term.max_skew);
            let has_min_domains = term.node.get("minDomains")?.is_present();
            let cause = Self::LooseConstraint {
                most,
                topology_key,
                has_min_domains,
                max_skew,
            };
            (
                cause,
                if max_skew > 1 {
                    "maxSkew"
                } else {
                    "minDomains"
                },
            )
        } else if term.selected > 0 {
            (
                Self::SomeMembers {
                    selected: term.selected,
                },
                "labelSelector",
            )
        } else if term.selector.is_nothing() {
            (Self::NoConditions, "labelSelector")
        } else if term.namespace == Answer::No {
            let is_listed = term.node.get("namespaces")?.is_present();
            (
                Self::OtherNamespace,
                if is_listed {
                    "namespaces"
                } else {
                    "namespaceSelector"
                },
            )
        } else if let Some(key) = term.shared_mismatch_key(&labels) {
            (
                Self::SharedKey {
                    key: key.to_owned(),
                },
                "mismatchLabelKeys",
            )
        } else {
            let mut unmet = term.own_conditions();
            unmet.retain(|requirement| requirement.matches(&labels) != Answer::Yes);
            let compared = set
                .labels
                .read_by(unmet.iter().copied().chain(set.selector.requirements()));
            let labels = first(
                compared
                    .iter()
                    .map(|(key, value)| format!("{key}: {value}")),
            );
            (
                Self::OtherLabels {
                    selects: conditions(&unmet),
                    labels,
                },
                "labelSelector",
            )
        };
        Ok((cause, term.node.get(field)?))
    }

    /// Returns in words why a term or a constraint selects no member, if that is the cause. The subject of the sentence is missing.
    pub(crate) fn selects_nothing(&self) -> Option<String> {
        Some(match self {
            Self::NoConditions => "selects no pod, because it has no conditions".to_owned(),
            Self::OtherNamespace => {
                "selects no member: it selects pods in other namespaces".to_owned()
            }
            Self::SharedKey { key } => {
                format!(
                    "selects no member: it leaves out pods with the same {key}, which all members have"
                )
            }
            Self::OtherLabels { selects, labels } => {
                let labels = if labels.is_empty() {
                    "no such label".to_owned()
                } else {
                    labels.join(", ")
                };
                format!(
                    "selects no member: the members have {labels}, but it selects {}",
                    selects.join(", ")
                )
            }
            _ => return None,
        })
    }

    /// Returns in words how many of all `members` a term or a constraint selects, if it selects only some. The subject is missing.
    pub(crate) fn selects_some(&self, members: i64) -> Option<String> {
        match self {
            Self::SomeMembers { selected } => {
                Some(format!("selects only {selected} of {members} members"))
            }
            _ => None,
        }
    }

    /// Returns in words why Quorate cannot tell which members a term or a constraint selects, if that is the cause. The subject of the
    /// sentence is missing.
    pub(crate) fn unproven(&self) -> Option<String> {
        let reason = match self {
            Self::TooLong => {
                "has too many conditions or names too many members for Quorate to check"
            }
            Self::NamespaceLabels => {
                "depends on labels of the namespace that Quorate does not know"
            }
            Self::RuntimeLabels => "depends on labels that a pod gets only when it runs",
            _ => return None,
        };
        Some(reason.to_owned())
    }
}
