//! The form in which a simple operator is declared. The operators themselves are in `declarations`.
//!
//! A path starts at the root of the custom resource, as `spec.replicas` does. With a leading dot, it starts at [`Part::at`].
//! A label or an annotation is written `metadata.labels[KEY]`.
//!
//! Names, labels and the advice about storage can have placeholders.
//! `{name}` is the name of the custom resource, and `{spec.a.b}` is the value of that field.
//! `{part}` is [`Part::label`], and `{at}` is the path of the part.

mod create;
mod place;

use policy::{Disruption, Fact};
use workload::FieldError;

use crate::created::{Created, SPREAD};
use crate::facts::{self, Operated};
use crate::model::{Model, Operator, Summary, Unread};

pub(crate) use place::{Place, When};

/// Labels, each with its value.
pub(crate) type Labels = &'static [(&'static str, &'static str)];
/// Fields of the StatefulSet, each with the field of the custom resource that sets it. Of several that are set, the last one counts.
pub(crate) type Fields = &'static [(&'static str, &'static str)];
/// Outcomes, each with the conditions that must all hold for it.
pub(crate) type Cases<T> = &'static [(&'static [When], T)];

/// No condition.
pub(crate) const ALWAYS: &[When] = &[];
/// No condition, in the last of several cases.
pub(crate) const OTHERWISE: &[When] = &[];

/// The labels of the pods.
pub(crate) const LABELS: &str = "spec.template.metadata.labels";
/// The whole affinity of the pods.
pub(crate) const AFFINITY: &str = "spec.template.spec.affinity";
/// The anti-affinity of the pods.
pub(crate) const ANTI_AFFINITY: &str = "spec.template.spec.affinity.podAntiAffinity";
/// The node affinity of the pods.
pub(crate) const NODE_AFFINITY: &str = "spec.template.spec.affinity.nodeAffinity";
/// The scheduler of the pods.
pub(crate) const SCHEDULER: &str = "spec.template.spec.schedulerName";
/// The node selector of the pods.
pub(crate) const NODE_SELECTOR: &str = "spec.template.spec.nodeSelector";

/// Kubernetes updates the pods, and the user cannot change how.
pub(crate) const BY_KUBERNETES: Cases<Update> = &[(ALWAYS, Update::Kubernetes(&[]))];
/// The operator always updates one pod after the other.
pub(crate) const IN_TURN: Cases<Update> = &[(ALWAYS, Update::InTurn)];

/// The fields below [`Part::placement`].
const POD_SPEC: Fields = &[
    (AFFINITY, "affinity"),
    (SPREAD, "topologySpreadConstraints"),
    (NODE_SELECTOR, "nodeSelector"),
];

/// The operator takes care of the usual facts.
pub(crate) const OPERATED: Option<&Operated> = Some(facts::OPERATED);
/// The facts that another probe can change.
pub(crate) const PROBE: &[Fact] = &[Fact::Readiness, Fact::Restarts];

/// A kind of custom resource.
pub(crate) struct Declaration {
    pub(crate) operator: Operator,
    pub(crate) group: &'static str,
    pub(crate) kind: &'static str,
    pub(crate) summary: Summary,
    pub(crate) parts: &'static [Part],
}

/// One kind of pods of a custom resource.
pub(crate) struct Part {
    /// The field that describes the pods. If it ends in `[]`, each item is a StatefulSet.
    pub(crate) at: &'static str,
    /// The conditions under which the pods exist.
    pub(crate) only_if: &'static [When],
    /// The name of the StatefulSet.
    pub(crate) name: &'static str,
    /// Returns the text for `{part}`.
    pub(crate) label: fn(&Place<'_>) -> Result<String, FieldError>,
    /// An image and arguments by which the catalogue recognises the system.
    pub(crate) runs: (&'static str, &'static [&'static str]),
    pub(crate) members: Members,
    /// The labels by which the StatefulSet selects its pods.
    pub(crate) selector: Labels,
    /// The other labels that the operator gives them.
    pub(crate) labels: Labels,
    /// If all items of [`Self::at`] form one system, the labels that all its pods have.
    pub(crate) together: Labels,
    /// The field that has `affinity`, `topologySpreadConstraints` and `nodeSelector`, as a pod spec does.
    pub(crate) placement: Option<&'static str>,
    /// The other fields that reach the StatefulSet.
    pub(crate) fields: Fields,
    /// The operator's own anti-affinity. The first case that holds counts, here and in the next four fields.
    pub(crate) apart: Cases<Apart>,
    pub(crate) budget: Cases<Budget>,
    pub(crate) storage: Cases<Storage>,
    pub(crate) update: Cases<Update>,
    pub(crate) tolerance: Cases<Tolerance>,
    /// The facts that the operator takes care of, if the pods are a system.
    pub(crate) shows: Option<&'static Operated>,
    /// Exceptions. Each case that holds counts, and is about the field of its first condition.
    pub(crate) rules: Cases<Then>,
    /// The fields that the model does not read, each with the facts that it can change.
    pub(crate) unread: &'static [(&'static str, &'static [Fact])],
    /// Adds to the StatefulSet what needs logic.
    pub(crate) finish: fn(&Place<'_>, Created) -> Result<Created, FieldError>,
    /// Does the same for the budget.
    pub(crate) finish_budget: fn(&Place<'_>, Created) -> Result<Created, FieldError>,
    /// The fields that only functions read.
    pub(crate) also_reads: &'static [&'static str],
}

/// A part that states nothing, so that all its facts are unknown.
pub(crate) const PART: Part = Part {
    at: "spec",
    only_if: ALWAYS,
    name: "{name}",
    label: |_| Ok(String::new()),
    runs: ("", &[]),
    members: Members::new(&["spec.replicas"], 1),
    selector: &[],
    labels: &[],
    together: &[],
    placement: None,
    fields: &[],
    apart: &[],
    budget: &[],
    storage: &[],
    update: &[],
    tolerance: &[],
    shows: None,
    rules: &[],
    unread: &[],
    finish: |_, set| Ok(set),
    finish_budget: |_, budget| Ok(budget),
    also_reads: &[],
};

/// The number of pods.
pub(crate) struct Members {
    fields: &'static [&'static str],
    default: i64,
    least: i64,
}

impl Members {
    /// Returns the number in the last of `fields` that is set, or else `default`.
    pub(crate) const fn new(fields: &'static [&'static str], default: i64) -> Self {
        Self {
            fields,
            default,
            least: i64::MIN,
        }
    }

    /// Says that the operator replaces a number below `least` by the default.
    pub(crate) const fn at_least(self, least: i64) -> Self {
        Self { least, ..self }
    }
}

/// A term that the operator adds to the anti-affinity of the user.
pub(crate) enum Apart {
    /// It prefers different nodes.
    Preferred,
    /// It requires different nodes.
    Required,
    /// It requires different domains of the topology key in this field.
    RequiredOver(&'static str),
}

/// The PodDisruptionBudget of an operator.
pub(crate) struct Budget {
    pub(crate) name: &'static str,
    /// Its selector, if it is not that of the StatefulSet.
    pub(crate) selector: Labels,
    /// Its limit, unless the user sets one.
    pub(crate) default: Limit,
    /// The field that sets `maxUnavailable`. It wins over the next one.
    pub(crate) max_unavailable: Option<&'static str>,
    /// The field that sets `minAvailable`.
    pub(crate) min_available: Option<&'static str>,
    /// Whether the operator creates it once, and never updates it.
    pub(crate) is_never_updated: bool,
    /// The advice if its limit is wrong and no field sets it.
    pub(crate) instead: &'static str,
}

/// A budget that allows one eviction at a time.
pub(crate) const BUDGET: Budget = Budget {
    name: "{name}",
    selector: &[],
    default: Limit::MaxUnavailable(1),
    max_unavailable: None,
    min_available: None,
    is_never_updated: false,
    instead: "",
};

/// The limit of a budget.
pub(crate) enum Limit {
    MaxUnavailable(i64),
    MaxUnavailablePercent(i64),
    MinAvailable(i64),
    MinAvailablePercent(i64),
    /// A majority of the number in this field stays available.
    MajorityOf(&'static str),
}

/// The place of the data.
pub(crate) enum Storage {
    /// Each pod has a claim, because of this field.
    Claim(&'static str),
    /// The data is deleted with the pod, because of this field. The second text is the advice.
    Lost(&'static str, &'static str),
    /// Like [`Self::Lost`], but this can be meant, so a finding is only a warning.
    MayBeLost(&'static str, &'static str),
    /// The pods need no volume, for this reason.
    NotNeeded(&'static str),
    /// This field names a place about which Quorate knows nothing.
    Unknown(&'static str),
}

/// The way in which an update replaces the pods.
pub(crate) enum Update {
    /// The operator replaces one after the other.
    InTurn,
    /// Kubernetes replaces them, with the strategy that these fields set.
    Kubernetes(Fields),
    /// A person deletes them.
    ByHand,
}

/// How many members may be missing. Without a case, the members vote.
pub(crate) enum Tolerance {
    /// Any member can take over, for this reason.
    Failover(&'static str),
    /// One member may be missing, if there are that many and this assumption about copies of the data holds.
    Copies(i64, &'static str),
    /// The manifests do not decide it, for this reason. The second text says what would.
    Unknown(&'static str, &'static str),
}

/// The outcome of a rule.
pub(crate) enum Then {
    /// More fields apply.
    Copy(Fields),
    /// The field makes these facts unknown.
    Unread(&'static [Fact]),
    /// The fact is at risk, for this reason. The second text is the advice.
    AtRisk(Fact, &'static str, &'static str),
    /// A new pod is ready before it has caught up. This matters in these disruptions, or in all if none is named. The text is the advice.
    ReadyTooEarly(&'static [Disruption], &'static str),
    /// The operator does not work with the field, for this reason. The second text is the advice.
    Refused(&'static str, &'static str),
    /// Findings with these codes are fixed by setting this field to this value, which is JSON.
    Advise(&'static [&'static str], &'static str, &'static str),
}

impl Declaration {
    /// Returns the model that the declaration describes.
    pub(crate) fn model(&'static self) -> Model {
        let mut unread: Vec<Unread> = Vec::new();
        for part in self.parts {
            for (path, facts) in part.unread {
                let path = part.absolute(path);
                if unread.iter().all(|field| field.path != path) {
                    unread.push(Unread::new(path, facts));
                }
            }
        }

        let mut reads: Vec<_> = self.parts.iter().flat_map(Part::reads).collect();
        reads.sort_unstable();
        reads.dedup();
        Model {
            operator: self.operator,
            group: self.group,
            kind: self.kind,
            summary: self.summary,
            reads,
            unread,
            create: Box::new(|resource, others| create::all(self.parts, resource, &others.all)),
        }
    }
}

impl Part {
    /// Returns `path` from the root of the custom resource. Models are made once, and last as long as the program.
    fn absolute(&self, path: &'static str) -> &'static str {
        match path {
            "." => self.at,
            _ if path.starts_with('.') => format!("{}{path}", self.at).leak(),
            _ => path,
        }
    }

    /// Returns the fields that the part reads or advises.
    fn reads(&self) -> Vec<&'static str> {
        fn conditions<T>(cases: Cases<T>) -> impl Iterator<Item = &'static When> {
            cases.iter().flat_map(|(conditions, _)| *conditions)
        }
        let sources = |fields: Fields| fields.iter().map(|(_, source)| *source);

        let mut reads = [self.members.fields, self.also_reads].concat();
        reads.extend(sources(self.fields));
        if let Some(spec) = self.placement.map(|spec| self.absolute(spec)) {
            reads.extend(sources(POD_SPEC).map(|field| &*format!("{spec}.{field}").leak()));
        }
        let all = (self.only_if.iter())
            .chain(conditions(self.apart))
            .chain(conditions(self.budget))
            .chain(conditions(self.storage))
            .chain(conditions(self.update))
            .chain(conditions(self.tolerance))
            .chain(conditions(self.rules));
        reads.extend(all.filter_map(When::field));

        for (_, budget) in self.budget {
            let limits = [budget.max_unavailable, budget.min_available];
            reads.extend(limits.into_iter().flatten());
        }
        for (_, storage) in self.storage {
            if let Storage::Claim(field) | Storage::Lost(field, _) | Storage::MayBeLost(field, _) =
                storage
            {
                reads.push(field);
            }
        }
        for (_, update) in self.update {
            if let Update::Kubernetes(fields) = update {
                reads.extend(sources(fields));
            }
        }
        for (_, then) in self.rules {
            match then {
                Then::Copy(fields) => reads.extend(sources(fields)),
                Then::Advise(_, field, _) => reads.push(field),
                _ => {}
            }
        }
        reads.into_iter().map(|path| self.absolute(path)).collect()
    }
}
