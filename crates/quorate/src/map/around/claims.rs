//! Claims that a member cannot use, or that another workload uses too.

use policy::fact::{Fact, Statement};
use workload::container::Role;
use workload::{FieldError, Node};

use crate::map::around::objects::{Around, Object, Workload};
use crate::map::around::resources::{self, Amount, ONE};

/// A smaller claim probably has a wrong unit.
const SMALLEST: Amount = 64 * (ONE << 20);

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

    let volumes = workload.pod.items_at("volumes").unwrap_or_default();
    let names = volumes
        .iter()
        .filter_map(|it| it.text_at("persistentVolumeClaim.claimName").ok());
    let named: Vec<_> = names
        .filter_map(|name| around.find("v1", "PersistentVolumeClaim", workload.namespace, name))
        .collect();

    let mut statements = workload.object.states(Fact::Running, || {
        let has_claims = !templates.is_empty() || !named.is_empty();
        let mut all = Vec::from_iter(of_root(workload)?.filter(|_| has_claims));
        if templates.is_empty() {
            all.extend(only_read(&volumes)?);
        }
        for template in &templates {
            all.extend(unusable(workload, template)?);
        }
        Ok(all)
    });
    // With several members, a named claim is for something else, or `persistent-data` reports it.
    for claim in named
        .iter()
        .filter(|_| templates.is_empty() && workload.replicas == 1)
    {
        statements.extend(claim.states(Fact::Running, || {
            unusable(workload, &claim.node.get("spec")?)
        }));
    }
    for (api_version, kind, volumes) in USERS {
        let users = around.once(&format!("{kind} with a claim"), workload.namespace, || {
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

/// Returns the doubt if a pod names claims, and can write to none of them.
fn only_read(volumes: &[Node<'_>]) -> Result<Option<Statement>, FieldError> {
    let mut last = None;
    for volume in volumes {
        let claim = volume.get("persistentVolumeClaim")?;
        if claim.value().is_some() {
            if claim
                .value_at("readOnly")
                .is_none_or(|value| *value != true)
            {
                return Ok(None);
            }
            last = Some(claim.path().field("readOnly"));
        }
    }
    let reason = "the pod attaches its claim only for reading";
    Ok(last.map(|path| Statement::unknown(Fact::Running, reason, "remove readOnly").at(path)))
}

fn unusable(workload: &Workload<'_>, claim: &Node<'_>) -> Result<Option<Statement>, FieldError> {
    let has_devices = workload
        .containers
        .iter()
        .any(|it| it.node.value_at("volumeDevices").is_some());
    let is_small = resources::own(claim, "requests", "storage").is_some_and(|size| size < SMALLEST);

    let (field, reason, settle) = if claim.text_at("volumeMode")? == "Block" && !has_devices {
        (
            "volumeMode",
            "a container cannot mount a claim for a block device",
            "remove volumeMode",
        )
    } else if claim.strings_at("accessModes")? == ["ReadOnlyMany"] {
        (
            "accessModes",
            "a claim allows only reading",
            "use ReadWriteOnce",
        )
    } else if !claim.text_at("volumeName")?.is_empty() && workload.replicas > 1 {
        (
            "volumeName",
            "the claims of all members name the same volume, which only one can bind",
            "remove volumeName",
        )
    } else if claim
        .value_at("dataSource")
        .or(claim.value_at("dataSourceRef"))
        .is_some()
        && workload.replicas > 1
    {
        (
            "dataSource",
            "all members start from a copy of the same data, with the same identity",
            "restore with the tools of the system",
        )
    } else if is_small {
        (
            "resources",
            "a claim asks for less than 64Mi",
            "check the unit",
        )
    } else {
        return Ok(None);
    };
    Ok(Some(
        Statement::unknown(Fact::Running, reason, settle).at(claim.path().field(field)),
    ))
}

/// Returns the doubt if the servers run as a user who may not own a new volume.
fn of_root(workload: &Workload<'_>) -> Result<Option<Statement>, FieldError> {
    let context = workload.pod.get("securityContext")?;
    let user_of = |node: &Node<'_>| node.value_at("securityContext.runAsUser")?.as_i64();
    let mut mounting = workload
        .containers
        .iter()
        .filter(|it| it.node.value_at("volumeMounts").is_some());
    // An init container may set the owner.
    let may_write = mounting.any(|it| {
        it.role == Role::Init
            || user_of(&it.node)
                .or(user_of(&workload.pod))
                .is_none_or(|user| user == 0)
    });

    Ok(
        (context.get("fsGroup")?.is_absent() && !may_write).then(|| {
            let reason =
                "a new volume often belongs to root, and the pod has another user but no fsGroup";
            Statement::unknown(Fact::Running, reason, "set fsGroup").at(context.path())
        }),
    )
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
    if user.name() == set
        || user.node.value_at("metadata.ownerReferences").is_some()
        || is_of_member(user.name(), set)
    {
        return None;
    }

    let templates = workload
        .object
        .node
        .items_at("spec.volumeClaimTemplates")
        .ok()?;
    user.node.items_at(volumes).ok()?.iter().find_map(|volume| {
        let claim = volume.string_at("persistentVolumeClaim.claimName").ok()??;
        let mut names = templates
            .iter()
            .filter_map(|it| it.text_at("metadata.name").ok());
        let is_named = |own: &Node<'_>| own.text_at("persistentVolumeClaim.claimName") == Ok(claim);
        let is_own = names.any(|name| is_of_member(claim, &format!("{name}-{set}")))
            || templates.is_empty()
                && workload
                    .pod
                    .items_at("volumes")
                    .ok()?
                    .first()
                    .is_some_and(is_named);
        is_own.then_some(())?;

        let reason = format!(
            "{} also mounts the claim {claim}, and can change it or keep it on a node",
            user.spoken()
        );
        let statement = Statement::unknown(
            Fact::Data,
            reason,
            "use a snapshot of the claim, or ask the server",
        );
        Some(
            statement
                .in_object(Some(user.identity.clone()))
                .at(volume.path()),
        )
    })
}
