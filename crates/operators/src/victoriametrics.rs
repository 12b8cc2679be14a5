//! The operator of VictoriaMetrics: <https://github.com/VictoriaMetrics/operator>, `internal/controller/operator/factory`.
//!
//! It creates a budget only on request, and keeps the pods apart only if the user says so. Without `storage`, the data is in an `emptyDir`.

use policy::{Fact, Statement};
use serde_json::json;
use workload::int_or_percent::{IntOrPercent, Rounding};
use workload::{FieldError, Node};

use crate::created::{Created, LIMITS, Pods, SPREAD, budget, count};
use crate::declared::{AFFINITY, LABELS, NODE_SELECTOR, SCHEDULER};
use crate::facts::Operated;
use crate::model::{Model, Operator, Summary};
use crate::pod::named;

const FACTS: &Operated = &Operated {
    one_cluster: "the operator gives the addresses of all pods to their clients",
    readiness: "the operator's probe waits until the server answers",
    rejoins: "each pod starts by itself",
    restarts: "each pod starts by itself",
};

/// The pods of a kind that keep its data.
#[derive(Clone, Copy)]
struct Kind {
    /// The part of the custom resource that describes them.
    part: &'static str,
    program: &'static str,
    image: &'static str,
}

/// The fields that the model reads in the part of each [`Kind`].
const PODS: &[&str] = &[
    "affinity",
    "containers",
    "nodeSelector",
    "podMetadata.labels",
    "replicaCount",
    "schedulerName",
    "storage",
    "topologySpreadConstraints",
    "volumes",
];

pub(crate) fn models() -> Vec<Model> {
    let operator = Operator {
        name: "VictoriaMetrics operator",
        repository: "https://github.com/VictoriaMetrics/operator",
        version: "d0d258c8",
    };
    let model = |name, part, program, image| {
        let summary = Summary {
            members: if part == "spec" {
                "`spec.replicaCount`"
            } else {
                "`replicaCount` of the storage nodes"
            },
            budget: "only with `podDisruptionBudget`",
            apart: "**none**",
            storage: "**`emptyDir`** without `storage`",
        };
        let kind = Kind {
            part,
            program,
            image,
        };
        let model = operator.model(
            ("operator.victoriametrics.com", name),
            summary,
            move |resource, _| kind.create(resource),
        );
        model
            .reading(&["spec.useLegacyNaming"])
            .reading_below(part, PODS)
            .not_reading("spec.paused", &[Fact::Updated])
    };
    let single = |name, program, image| model(name, "spec", program, image);
    let cluster = |name, part: &'static str, program, image| {
        let field = |name: &str| &*format!("{part}.{name}").leak();
        model(name, part, program, image)
            .reading_below(part, &["claimTemplates", "podDisruptionBudget"])
            .reading_below(part, &["rollingUpdateStrategyBehavior"])
            .not_reading(field("hpa"), &[Fact::Running])
            .not_reading(field("maintenanceInsertNodeIDs"), &[Fact::Tolerated])
    };

    vec![
        single("VLSingle", "vlsingle", "victoria-logs"),
        single("VMAlertmanager", "vmalertmanager", "alertmanager")
            .reading(&["spec.claimTemplates", "spec.podDisruptionBudget"]),
        single("VMSingle", "vmsingle", "victoria-metrics"),
        single("VTSingle", "vtsingle", "victoria-traces"),
        cluster("VLCluster", "spec.vlstorage", "vlstorage", "victoria-logs"),
        cluster("VMCluster", "spec.vmstorage", "vmstorage", "vmstorage"),
        cluster("VTCluster", "spec.storage", "vtstorage", "victoria-traces"),
    ]
}

impl Kind {
    fn is_single(self) -> bool {
        self.program.ends_with("single")
    }

    /// Returns what the operator creates from a custom resource of this kind.
    fn create(self, resource: &Node<'_>) -> Result<Vec<Created>, FieldError> {
        let Self { program, image, .. } = self;
        let (name, part) = (resource.text_at("metadata.name")?, resource.dig(self.part)?);
        if part.is_absent() {
            return Ok(Vec::new());
        }

        let selector = json!({
            "app.kubernetes.io/name": program,
            "app.kubernetes.io/instance": name,
            "app.kubernetes.io/component": "monitoring",
            "managed-by": "vm-operator",
        });
        let full_name = match resource.boolean_at("spec.useLegacyNaming")? {
            Some(true) if self.part != "spec" => format!("{name}-{program}"),
            Some(true) => name.to_owned(),
            _ => format!("{program}-{name}"),
        };
        let pods = Pods {
            name: full_name.clone(),
            selector: selector.clone(),
            container: json!({ "name": program, "image": image }),
            fields: &[
                ("spec.replicas", "replicaCount"),
                (LABELS, "podMetadata.labels"),
                (AFFINITY, "affinity"),
                (NODE_SELECTOR, "nodeSelector"),
                (SCHEDULER, "schedulerName"),
                (SPREAD, "topologySpreadConstraints"),
            ],
            ..Pods::default()
        };
        let replicas = count(&part, "replicaCount", 1)?;
        let mut pods = pods
            .create(resource, &part)?
            .operated(FACTS)
            .doubt_overrides(&part.get("containers")?, program)?;
        if !self.is_single() {
            pods = pods.takes_over(replicas, "the other pods take the writes");
        }
        pods = self.data(updates(pods, &part, replicas)?, &part, &full_name, replicas)?;

        let own = part.get("podDisruptionBudget")?;
        if own.is_absent() {
            return Ok(vec![pods]);
        }
        let selector = own.value_at("selectorLabels").unwrap_or(&selector);
        let budget = budget(resource, &full_name, selector, &json!({}))?.set_in(&own, LIMITS)?;
        Ok(vec![budget.unless_alone(&own, replicas), pods])
    }

    /// States what becomes of the data. Only a volume with the name of the operator's own replaces its `emptyDir`: `IntoSTSVolume`.
    fn data(
        self,
        pods: Created,
        part: &Node<'_>,
        full_name: &str,
        replicas: i64,
    ) -> Result<Created, FieldError> {
        let storage = part.get("storage")?;
        let fix = format!("set {}", storage.path());
        let temporary = storage.get("emptyDir")?;
        if temporary.is_present() {
            let fix = format!("replace {} by a volumeClaimTemplate", temporary.path());
            return Ok(pods.lose_data(storage.path(), fix));
        }
        if storage.is_present() {
            return Ok(pods.keeps_data(storage.path()));
        }

        let name = match self.part {
            _ if self.is_single() => "data".to_owned(),
            "spec" => format!("{full_name}-db"),
            _ => format!("{}-db", self.program),
        };
        let claim = named(&part.get("claimTemplates")?, &name)?;
        Ok(match (claim, named(&part.get("volumes")?, &name)?) {
            (Some(claim), _) => pods.keeps_data(claim.path()),
            (None, Some(volume)) => {
                pods.data_in(&volume, &format!("remove this volume, and {fix}"), replicas)
            }
            (None, None) => pods.lose_data(storage.path(), fix),
        })
    }
}

/// States how many pods an update restarts at once. A percentage is rounded up, which is the worse case.
fn updates(pods: Created, part: &Node<'_>, replicas: i64) -> Result<Created, FieldError> {
    let limit = part.dig("rollingUpdateStrategyBehavior.maxUnavailable")?;
    let at_once = IntOrPercent::read(&limit)?
        .map_or(1, |most| most.of(replicas, Rounding::Up))
        .min(replicas);
    if at_once <= 1 {
        return Ok(pods.updates_in_turn("the operator restarts one pod at a time"));
    }

    let reason = format!("an update can restart {at_once} of {replicas} pods at once");
    let statement = Statement::number(Fact::Updated, at_once, reason).at(limit.path());
    Ok(pods.state(statement.improved_by(format!("remove {}", limit.path()))))
}
