//! Argo Events, read from `pkg/reconciler/eventbus`. It creates nothing for a bus that runs elsewhere.
//!
//! The members are NATS servers that vote. A bus has an affinity, but no topology spread constraints.

use workload::edit::Edit;

use super::prelude::*;

#[rustfmt::skip]
pub(super) const EVENT_BUS: Declaration = Declaration {
    operator: Operator {
        name: "Argo Events",
        repository: "https://github.com/argoproj/argo-events",
        version: "6478ece49",
    },
    group: "argoproj.io",
    kind: "EventBus",
    summary: Summary {
        members: "`replicas` of `spec.jetstream` or `spec.nats.native`",
        budget: "**none**",
        apart: "**none**",
        storage: "**the pod**, unless `persistence` is set",
    },
    parts: &[JETSTREAM, STREAMING],
};

#[rustfmt::skip]
const JETSTREAM: Part = Part {
    at: "spec.jetstream",
    only_if: &[Set("."), Unset("spec.nats")],
    name: "eventbus-{name}-js",
    runs: ("nats", &["--jetstream"]),
    members: Members::new(&[".replicas"], 3),
    selector: &[
        ("controller", "eventbus-controller"),
        ("eventbus-name", "{name}"),
        ("owner-name", "{name}"),
    ],
    fields: &[
        (LABELS, ".metadata.labels"),
        (AFFINITY, ".affinity"),
        (NODE_SELECTOR, ".nodeSelector"),
    ],
    storage: &[
        (&[Set(".persistence")], Storage::Claim(".persistence")),
        (OTHERWISE, Storage::Lost(".persistence", "set {at}.persistence.volumeSize")),
    ],
    update: BY_KUBERNETES,
    shows: OPERATED,
    rules: &[
        (
            &[Mentions(".streamConfig", &["replicas: 1", "replicas: 2"]), Several],
            Then::Unread(&[Tolerated]),
        ),
        (&[Mentions(".settings", &["store_dir"])], Then::Unread(&[Data])),
        (
            &[Mentions(".startArgs", &["store_dir", "-sd", "cluster", "routes"])],
            Then::Unread(COMMAND),
        ),
    ],
    finish: refuse_two,
    ..PART
};

#[rustfmt::skip]
const STREAMING: Part = Part {
    at: "spec.nats.native",
    only_if: &[Set(".")],
    name: "eventbus-{name}-stan",
    members: Members::new(&[".replicas"], 3).at_least(3),
    rules: &[(
        ALWAYS,
        Then::ReadyTooEarly(&[], "use spec.jetstream, whose pods have a readiness probe"),
    )],
    ..JETSTREAM
};

/// `ValidateEventBus` stops at two `JetStream` servers. NATS Streaming never has fewer than three.
fn refuse_two(place: &Place<'_>, set: Created) -> Result<Created, FieldError> {
    if place.members != 2 {
        return Ok(set);
    }
    let field = place.part.get("replicas")?.path();
    let reason = "a JetStream bus needs 1 replica, or at least 3";
    Ok(set.refused(
        field,
        reason,
        format!("set {field} to 3"),
        vec![Edit::set(field, 3)],
    ))
}
