//! The Redpanda Operator, read from `charts/redpanda` and `operator/api/redpanda/v1alpha2/conversion`.
//!
//! `spec.clusterSpec` has the values of the chart. The older fields beside `podTemplate` still work.

use serde_json::Value;

use super::prelude::*;

const TYPE: &str = "spec.clusterSpec.statefulset.podAntiAffinity.type";
const TOPOLOGY_KEY: &str = "spec.clusterSpec.statefulset.podAntiAffinity.topologyKey";
const TEMPLATE: &str = "spec.clusterSpec.statefulset.podTemplate";
const TERMS: &str = "spec.clusterSpec.statefulset.podTemplate.spec.affinity.podAntiAffinity.requiredDuringSchedulingIgnoredDuringExecution";
const CLAIM: &str = "spec.clusterSpec.storage.persistentVolume.enabled";
const HOST_PATH: &str = "spec.clusterSpec.storage.hostPath";

pub(super) const REDPANDA: Declaration = Declaration {
    operator: Operator {
        name: "Redpanda Operator",
        repository: "https://github.com/redpanda-data/redpanda-operator",
        version: "0ab80199c",
    },
    group: "cluster.redpanda.com",
    kind: "Redpanda",
    summary: Summary {
        members: "`spec.clusterSpec.statefulset.replicas`; not known with a `NodePool`",
        budget: "one eviction at a time",
        apart: "required",
        storage: "a claim",
    },
    parts: &[Part {
        label: |place| {
            Ok(place
                .dig("spec.clusterSpec.nameOverride")?
                .string()?
                .filter(|name| !name.is_empty())
                .unwrap_or("redpanda")
                .to_owned())
        },
        runs: ("redpanda", &[]),
        members: Members::new(&["spec.clusterSpec.statefulset.replicas"], 3),
        selector: &[
            ("app.kubernetes.io/name", "{part}"),
            ("app.kubernetes.io/instance", "{name}"),
            ("app.kubernetes.io/component", "{part}-statefulset"),
        ],
        labels: &[("cluster.redpanda.com/broker", "true")],
        fields: &[
            (LABELS, "spec.clusterSpec.commonLabels"),
            (
                LABELS,
                "spec.clusterSpec.statefulset.additionalSelectorLabels",
            ),
            (LABELS, "spec.clusterSpec.statefulset.podTemplate.labels"),
            (NODE_AFFINITY, "spec.clusterSpec.affinity.nodeAffinity"),
            (NODE_SELECTOR, "spec.clusterSpec.nodeSelector"),
            (
                NODE_SELECTOR,
                "spec.clusterSpec.statefulset.podTemplate.spec.nodeSelector",
            ),
            (NODE_SELECTOR, "spec.clusterSpec.statefulset.nodeSelector"),
            (
                SPREAD,
                "spec.clusterSpec.statefulset.podTemplate.spec.topologySpreadConstraints",
            ),
        ],
        apart: &[
            (&[Is(TYPE, &["hard"])], Apart::RequiredOver(TOPOLOGY_KEY)),
            (&[Is(TYPE, &["soft"])], Apart::Preferred),
            (&[Unset(TYPE), Unset(TERMS)], Apart::Required),
        ],
        budget: &[(
            ALWAYS,
            Budget {
                max_unavailable: Some("spec.clusterSpec.statefulset.budget.maxUnavailable"),
                ..BUDGET
            },
        )],
        storage: &[
            (
                &[Mentions(
                    "spec.clusterSpec.statefulset.podTemplate.spec.volumes",
                    &["\"datadir\""],
                )],
                Storage::Unknown(TEMPLATE),
            ),
            (&[NotOff(CLAIM)], Storage::Claim(CLAIM)),
            (&[Mentions(HOST_PATH, &["/"])], Storage::Unknown(HOST_PATH)),
            (
                OTHERWISE,
                Storage::Lost(
                    CLAIM,
                    "set spec.clusterSpec.storage.persistentVolume.enabled to true",
                ),
            ),
        ],
        update: &[(ALWAYS, Update::InTurn)],
        shows: OPERATED,
        rules: &[
            (
                &[Unset(TYPE)],
                Then::Copy(&[(
                    AFFINITY,
                    "spec.clusterSpec.statefulset.podTemplate.spec.affinity",
                )]),
            ),
            (
                &[Is(TYPE, &["custom"])],
                Then::Copy(&[(
                    ANTI_AFFINITY,
                    "spec.clusterSpec.statefulset.podAntiAffinity.custom",
                )]),
            ),
            (
                &[Is(TYPE, &["soft"])],
                Then::Advise(&[ONLY_PREFERRED], TYPE, "hard"),
            ),
            // The chart renders templates in these values.
            (&[Mentions(TEMPLATE, &["{{"])], Then::Unread(PLACEMENT)),
            (
                &[
                    Mentions(
                        "spec.clusterSpec.config",
                        &["replications\":1,", "replications\":1}"],
                    ),
                    Several,
                ],
                Then::Unread(&[Tolerated]),
            ),
            (
                &[Mentions(
                    "spec.clusterSpec.config",
                    &["data_directory", "write_caching", "\"developer_mode\":true"],
                )],
                Then::Unread(&[Data]),
            ),
        ],
        unread: &[
            ("spec.clusterSpec.affinity.podAntiAffinity", PLACEMENT),
            (
                "spec.clusterSpec.statefulset.topologySpreadConstraints",
                &[PerZone],
            ),
            ("spec.chartRef.useFlux", &[Updated]),
        ],
        finish: doubt_pools,
        also_reads: &[TOPOLOGY_KEY, "spec.clusterSpec.nameOverride"],
        ..PART
    }],
};

/// Returns whether the object adds brokers to a `Redpanda`.
pub(super) fn is_pool(object: &Value) -> bool {
    object["kind"] == "NodePool"
        && object["apiVersion"]
            .as_str()
            .is_some_and(|version| version.starts_with("cluster.redpanda.com/"))
}

fn doubt_pools(place: &Place<'_>, set: Created) -> Result<Created, FieldError> {
    let name = place.resource.text_at("metadata.name")?;
    if place
        .neighbours("NodePool")
        .all(|pool| pool["spec"]["clusterRef"]["name"] != name)
    {
        return Ok(set);
    }
    let replicas = place.dig("spec.clusterSpec.statefulset.replicas")?;
    Ok(set.doubt(
        EVERYTHING,
        replicas.path(),
        "a NodePool adds brokers, and Quorate does not read it",
    ))
}
