//! The Redpanda Operator, read from `charts/redpanda` and `operator/api/redpanda/v1alpha2/conversion`.
//!
//! `spec.clusterSpec` has the values of the chart. The older fields beside `podTemplate` still work.

use serde_json::Value;

use super::prelude::*;

const TYPE: &str = ".statefulset.podAntiAffinity.type";
const TOPOLOGY_KEY: &str = ".statefulset.podAntiAffinity.topologyKey";
const TEMPLATE: &str = ".statefulset.podTemplate";
const TERMS: &str = ".statefulset.podTemplate.spec.affinity.podAntiAffinity.requiredDuringSchedulingIgnoredDuringExecution";
const CLAIM: &str = ".storage.persistentVolume.enabled";
const ONE_COPY: &[&str] = &["replications\":1,", "replications\":1}"];
const ABOUT_DATA: &[&str] = &["data_directory", "write_caching", "\"developer_mode\":true"];

#[rustfmt::skip]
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
        storage: "a PVC",
    },
    parts: &[BROKERS],
};

#[rustfmt::skip]
const BROKERS: Part = Part {
    at: "spec.clusterSpec",
    label: chart_name,
    runs: ("redpanda", &[]),
    members: Members::new(&[".statefulset.replicas"], 3),
    selector: &[
        ("app.kubernetes.io/name", "{part}"),
        ("app.kubernetes.io/instance", "{name}"),
        ("app.kubernetes.io/component", "{part}-statefulset"),
    ],
    labels: &[("cluster.redpanda.com/broker", "true")],
    fields: &[
        (LABELS, ".commonLabels"),
        (LABELS, ".statefulset.additionalSelectorLabels"),
        (LABELS, ".statefulset.podTemplate.labels"),
        (NODE_AFFINITY, ".affinity.nodeAffinity"),
        (NODE_SELECTOR, ".nodeSelector"),
        (NODE_SELECTOR, ".statefulset.podTemplate.spec.nodeSelector"),
        (NODE_SELECTOR, ".statefulset.nodeSelector"),
        (SPREAD, ".statefulset.podTemplate.spec.topologySpreadConstraints"),
    ],
    apart: &[
        (&[Is(TYPE, &["hard"])], Apart::RequiredOver(TOPOLOGY_KEY)),
        (&[Is(TYPE, &["soft"])], Apart::Preferred),
        (&[Unset(TYPE), Unset(TERMS)], Apart::Required),
        (&[Is(TYPE, &["custom"]), Unset(".statefulset.podAntiAffinity.custom")], Apart::Required),
    ],
    budget: &[(
        ALWAYS,
        Budget { max_unavailable: Some(".statefulset.budget.maxUnavailable"), ..BUDGET },
    )],
    storage: &[
        (&[Names(".statefulset.podTemplate.spec.volumes", "datadir")], Storage::Unknown(TEMPLATE)),
        (&[NotOff(CLAIM)], Storage::Claim(CLAIM)),
        (&[Mentions(".storage.hostPath", &["/"])], Storage::Unknown(".storage.hostPath")),
        (OTHERWISE, Storage::Lost(CLAIM, "set {at}.storage.persistentVolume.enabled to true")),
    ],
    update: IN_TURN,
    shows: OPERATED,
    rules: &[
        (&[Unset(TYPE)], Then::Copy(&[(AFFINITY, ".statefulset.podTemplate.spec.affinity")])),
        (
            &[Is(TYPE, &["custom"])],
            Then::Copy(&[(ANTI_AFFINITY, ".statefulset.podAntiAffinity.custom")]),
        ),
        (&[Is(TYPE, &["soft"])], Then::Advise(&[ONLY_PREFERRED], TYPE, "hard")),
        // The chart renders templates in these values.
        (&[Mentions(TEMPLATE, &["{{"])], Then::Unread(PLACEMENT)),
        (&[Mentions(".config", ONE_COPY), Several], Then::Unread(&[Tolerated])),
        (&[Mentions(".config", ABOUT_DATA)], Then::Unread(&[Data])),
    ],
    unread: &[
        (".affinity.podAntiAffinity", PLACEMENT),
        (".statefulset.topologySpreadConstraints", &[PerZone]),
        ("spec.chartRef.useFlux", &[Updated]),
    ],
    finish: doubt_pools,
    also_reads: &[TOPOLOGY_KEY, ".nameOverride"],
    ..PART
};

fn chart_name(place: &Place<'_>) -> Result<String, FieldError> {
    Ok(match place.part.text_at("nameOverride")? {
        "" => "redpanda".to_owned(),
        name => name.to_owned(),
    })
}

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
    let replicas = place.dig(".statefulset.replicas")?;
    Ok(set.doubt(
        EVERYTHING,
        replicas.path(),
        "a NodePool adds brokers, and Quorate does not read it",
    ))
}
