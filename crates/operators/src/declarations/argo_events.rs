//! Argo Events, read from `pkg/reconciler/eventbus`. It creates nothing for a bus that runs elsewhere.
//!
//! The members are NATS servers that vote. A bus has an affinity, but no topology spread constraints.

use workload::edit::Edit;

use super::prelude::*;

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

const JETSTREAM: Part = Part {
    at: "spec.jetstream",
    only_if: &[Set("spec.jetstream"), Unset("spec.nats")],
    name: "eventbus-{name}-js",
    runs: ("nats", &["--jetstream"]),
    members: Members::new(&["spec.jetstream.replicas"], 3),
    selector: &[
        ("controller", "eventbus-controller"),
        ("eventbus-name", "{name}"),
        ("owner-name", "{name}"),
    ],
    fields: &[
        (LABELS, "spec.jetstream.metadata.labels"),
        (AFFINITY, "spec.jetstream.affinity"),
        (NODE_SELECTOR, "spec.jetstream.nodeSelector"),
    ],
    storage: &[
        (
            &[Set("spec.jetstream.persistence")],
            Storage::Claim("spec.jetstream.persistence"),
        ),
        (
            OTHERWISE,
            Storage::Lost(
                "spec.jetstream.persistence",
                "set spec.jetstream.persistence.volumeSize",
            ),
        ),
    ],
    update: &[(ALWAYS, Update::Kubernetes(&[]))],
    shows: OPERATED,
    rules: &[
        (
            &[
                Mentions(
                    "spec.jetstream.streamConfig",
                    &["replicas: 1", "replicas: 2"],
                ),
                Several,
            ],
            Then::Unread(&[Tolerated]),
        ),
        (
            &[Mentions("spec.jetstream.settings", &["store_dir"])],
            Then::Unread(&[Data]),
        ),
        (
            &[Mentions(
                "spec.jetstream.startArgs",
                &["store_dir", "-sd", "cluster", "routes"],
            )],
            Then::Unread(COMMAND),
        ),
    ],
    finish: refuse_two,
    ..PART
};

const STREAMING: Part = Part {
    at: "spec.nats.native",
    only_if: &[Set("spec.nats.native")],
    name: "eventbus-{name}-stan",
    members: Members::new(&["spec.nats.native.replicas"], 3).at_least(3),
    fields: &[
        (LABELS, "spec.nats.native.metadata.labels"),
        (AFFINITY, "spec.nats.native.affinity"),
        (NODE_SELECTOR, "spec.nats.native.nodeSelector"),
    ],
    storage: &[
        (
            &[Set("spec.nats.native.persistence")],
            Storage::Claim("spec.nats.native.persistence"),
        ),
        (
            OTHERWISE,
            Storage::Lost(
                "spec.nats.native.persistence",
                "set spec.nats.native.persistence.volumeSize",
            ),
        ),
    ],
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
