//! Claims that a member cannot use, or that another workload uses too.

use policy::fact::{Fact, Statement};
use workload::{FieldError, Node};

use crate::map::around::objects::{Around, Object, Workload};
use crate::map::around::resources;

/// The kinds that can mount a claim, with their volumes.
const USERS: [(&str, &str, &str); 6] = [
    ("v1", "Pod", "spec.volumes"),
    ("apps/v1", "Deployment", "spec.template.spec.volumes"),
    ("apps/v1", "DaemonSet", "spec.template.spec.volumes"),
    ("apps/v1", "StatefulSet", "spec.template.spec.volumes"),
    ("batch/v1", "Job", "spec.template.spec.volumes"),
    (
        "batch/v1",
        "CronJob",
        "spec.jobTemplate.spec.template.spec.volumes",
    ),
];

pub(super) fn statements(around: &Around<'_>, workload: &Workload<'_>) -> Vec<Statement> {
    let templates = resources::claim_templates(workload);
    if workload.created.is_some() {
        return Vec::new();
    }

    let mut statements = workload.object.states(Fact::Running, || {
        let mut all = Vec::new();
        for template in &templates {
            all.extend(unusable(workload, template)?);
        }
        Ok(all)
    });
    // With several members, a named claim is for something else, or `persistent-data` reports it.
    let is_for_data = templates.is_empty() && workload.replicas == 1;
    for claim in around.named_claims(workload).iter().filter(|_| is_for_data) {
        statements.extend(claim.states(Fact::Running, || {
            unusable(workload, &claim.node.get("spec")?)
        }));
    }
    for (api_version, kind, volumes) in USERS {
        let users = around.once(&format!("{kind} with a PVC"), workload.namespace, || {
            let mut all = around.list(api_version, kind, workload.namespace);
            all.retain(|user| {
                let volumes = user.node.items_at(volumes).unwrap_or_default();
                volumes
                    .iter()
                    .any(|volume| volume.value_at("persistentVolumeClaim").is_some())
            });
            all
        });
        statements.extend(
            users
                .iter()
                .find_map(|user| shared(workload, user, volumes)),
        );
    }
    statements
}

fn unusable(workload: &Workload<'_>, claim: &Node<'_>) -> Result<Option<Statement>, FieldError> {
    let has_devices = workload
        .containers
        .iter()
        .any(|it| it.node.value_at("volumeDevices").is_some());

    let has_source = claim
        .value_at("dataSource")
        .or(claim.value_at("dataSourceRef"))
        .is_some();
    let doubt = |field, reason, settle| {
        let statement = Statement::doubt("unusable-claim", Fact::Running, reason, settle);
        Some(statement.at(claim.path().field(field)))
    };

    Ok(if claim.text_at("volumeMode")? == "Block" && !has_devices {
        let reason = "a container cannot mount a PVC for a block device";
        doubt("volumeMode", reason, "remove volumeMode")
    } else if !claim.text_at("volumeName")?.is_empty() && workload.replicas > 1 {
        let reason = "the PVCs of all members name the same volume, which only one can bind";
        doubt("volumeName", reason, "remove volumeName")
    } else if has_source && workload.replicas > 1 {
        let reason = "all members start from a copy of the same data, with the same identity";
        doubt("dataSource", reason, "restore with the tools of the system")
    } else {
        None
    })
}

/// Returns the doubt if another workload mounts the claim of a member. It can change the data, and keep the volume on its node.
fn shared(workload: &Workload<'_>, user: &Object<'_>, volumes: &'static str) -> Option<Statement> {
    let set = workload.object.name();
    let is_of_member = |name: &str, prefix: &str| {
        let ordinal = name
            .strip_prefix(prefix)
            .and_then(|rest| rest.strip_prefix('-'));
        ordinal.is_some_and(|ordinal| ordinal.parse::<u32>().is_ok())
    };
    // In a running cluster, the pods of a workload have its claims, too.
    if user.identity == workload.object.identity
        || user.node.value_at("metadata.ownerReferences").is_some()
        || user.identity.kind == "Pod" && is_of_member(user.name(), set)
    {
        return None;
    }

    let templates = workload
        .object
        .node
        .items_at("spec.volumeClaimTemplates")
        .ok()?;
    let own = workload.pod.items_at("volumes").unwrap_or_default();
    user.node.items_at(volumes).ok()?.iter().find_map(|volume| {
        let claim = volume.string_at("persistentVolumeClaim.claimName").ok()??;
        let mut names = templates
            .iter()
            .filter_map(|it| it.text_at("metadata.name").ok());
        let is_named = |own: &Node<'_>| own.text_at("persistentVolumeClaim.claimName") == Ok(claim);
        let is_own = names.any(|name| is_of_member(claim, &format!("{name}-{set}")))
            || templates.is_empty() && own.first().is_some_and(is_named);
        is_own.then_some(())?;

        let reason = format!(
            "{} also mounts the PVC {claim}, and can change it or keep it on a node",
            user.spoken()
        );
        let settle = "use a snapshot of the PVC, or ask the server";
        let statement = Statement::doubt("shared-claim", Fact::Data, reason, settle);
        Some(user.has(statement.at(volume.path())))
    })
}
