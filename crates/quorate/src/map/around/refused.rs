//! Fields for which the API server, the scheduler or the kubelet refuses a pod.

use policy::fact::{Fact, Statement};
use workload::{FieldError, Node};

use crate::map::around::objects::{Around, Workload};
use crate::map::around::{requested, resources};

pub(super) fn statements(_: &Around<'_>, workload: &Workload<'_>) -> Vec<Statement> {
    if workload.created.is_some() {
        let server = workload.part.as_ref().and_then(requested::server);
        let doubt = server.and_then(|it| above_the_limit(&it));
        return Vec::from_iter(doubt.map(|it| workload.written.has(it)));
    }
    workload.object.states(Fact::Running, || {
        let all = [
            deadline(&workload.pod)?,
            other_strategy(&workload.object.node)?,
            file_modes(&workload.pod)?,
            without_limit(workload)?,
            unknown_volume(workload)?,
            sysctls(&workload.pod)?,
            no_node(&workload.pod)?,
        ];
        Ok(all.into_iter().flatten())
    })
}

fn other_strategy(set: &Node<'_>) -> Result<Option<Statement>, FieldError> {
    let field = set.dig("spec.updateStrategy.type")?;
    let other = field
        .string()?
        .filter(|it| !["", "OnDelete", "RollingUpdate"].contains(it));
    Ok(other.map(|name| {
        let reason = format!(
            "the API server may refuse the update strategy {name}, or stop all members at once"
        );
        let settle = "use RollingUpdate";
        Statement::doubt("update-strategy", Fact::Running, reason, settle).at(field.path())
    }))
}

/// Source: `ValidateStatefulSetSpec` and `ValidatePodTemplateSpecForReplicaSet` in `pkg/apis/apps/validation`.
fn deadline(pod: &Node<'_>) -> Result<Option<Statement>, FieldError> {
    let field = pod.get("activeDeadlineSeconds")?;
    Ok(field.is_present().then(|| {
        let reason =
            "the API server refuses activeDeadlineSeconds in the template of this workload";
        Statement::refuted(Fact::Running, reason, "remove the field").at(field.path())
    }))
}

/// Source: `validateSecretVolumeSource` and `validateConfigMapVolumeSource` in `pkg/apis/core/validation`.
fn file_modes(pod: &Node<'_>) -> Result<Option<Statement>, FieldError> {
    for volume in pod.items_at("volumes")? {
        for field in ["configMap.defaultMode", "secret.defaultMode"] {
            let mode = volume.dig(field)?;
            if let Some(number @ 0o1000..) = mode.int64()? {
                let reason = format!("the API server refuses the mode {number}, which is decimal");
                let fix = "write the mode with a leading 0, such as 0644";
                return Ok(Some(
                    Statement::refuted(Fact::Running, reason, fix).at(mode.path()),
                ));
            }
        }
    }
    Ok(None)
}

/// Source: `validateResourceRequirements` in `pkg/apis/core/validation`.
fn without_limit(workload: &Workload<'_>) -> Result<Option<Statement>, FieldError> {
    for container in &workload.containers {
        let requests = container.node.dig("resources.requests")?;
        let mut names = requests.object()?.into_iter().flat_map(|it| it.keys());
        let name = names.find(|name| {
            let amount = |list| resources::own(&container.node, list, name);
            (name.starts_with("hugepages-")
                || name.contains('/') && !name.contains("kubernetes.io/"))
                && amount("limits") != amount("requests")
        });
        if let Some(name) = name {
            let reason =
                format!("the API server refuses a request for {name} without an equal limit");
            return Ok(Some(
                Statement::doubt("refused-resources", Fact::Running, reason, "add that limit")
                    .at(requests.path()),
            ));
        }
    }
    Ok(None)
}

fn unknown_volume(workload: &Workload<'_>) -> Result<Option<Statement>, FieldError> {
    let mut names = std::collections::BTreeSet::new();
    for volume in workload.pod.items_at("volumes")? {
        names.insert(volume.text_at("name")?);
    }
    for claim in workload.object.node.items_at("spec.volumeClaimTemplates")? {
        names.insert(claim.text_at("metadata.name")?);
    }

    for container in &workload.containers {
        for mount in container.node.items_at("volumeMounts")? {
            let name = mount.text_at("name")?;
            if !names.contains(name) {
                let reason = format!(
                    "the pod has no volume {name}, so the API server refuses it unless a webhook adds one"
                );
                return Ok(Some(
                    Statement::doubt("missing-volume", Fact::Running, reason, "correct the name")
                        .at(mount.path()),
                ));
            }
        }
    }
    Ok(None)
}

fn sysctls(pod: &Node<'_>) -> Result<Option<Statement>, FieldError> {
    for sysctl in pod.items_at("securityContext.sysctls")? {
        let name = sysctl.text_at("name")?;
        if !workload::sysctl::SAFE.contains(&name.replace('/', ".").as_str()) {
            let reason =
                format!("the kubelet refuses the sysctl {name}, unless its node allows it");
            let statement =
                Statement::doubt("unsafe-sysctl", Fact::Running, reason, "remove the sysctl");
            return Ok(Some(statement.at(sysctl.path())));
        }
    }
    Ok(None)
}

/// Returns the doubt if the required node affinity of a pod contradicts its `nodeSelector`.
fn no_node(pod: &Node<'_>) -> Result<Option<Statement>, FieldError> {
    let selector = pod.string_map_at("nodeSelector")?;
    let terms = pod.items_at(
        "affinity.nodeAffinity.requiredDuringSchedulingIgnoredDuringExecution.nodeSelectorTerms",
    )?;
    let contradicts = |term: &Node<'_>| {
        let expressions = term.items_at("matchExpressions").unwrap_or_default();
        expressions.iter().any(|expression| {
            let values = expression.strings_at("values").unwrap_or_default();
            let wanted = selector
                .iter()
                .find(|(key, _)| expression.text_at("key") == Ok(key));
            match (expression.text_at("operator"), wanted) {
                (Ok("In"), Some((_, value))) => !values.contains(value),
                (Ok("NotIn"), Some((_, value))) => values.contains(value),
                _ => false,
            }
        })
    };

    if terms.is_empty() || !terms.iter().all(contradicts) {
        return Ok(None);
    }
    let reason = "the node affinity contradicts the nodeSelector, so no node fits";
    let settle = "correct the choice of nodes";
    let statement = Statement::doubt("no-node", Fact::Running, reason, settle);
    Ok(Some(statement.at(pod.path().field("nodeSelector"))))
}

fn above_the_limit(server: &Node<'_>) -> Option<Statement> {
    let resource = ["cpu", "memory"].into_iter().find(|resource| {
        let limit = resources::own(server, "limits", resource);
        limit.is_some() && resources::own(server, "requests", resource) > limit
    })?;
    let reason = format!(
        "the request for {resource} is above its limit, so the API server may refuse the pods"
    );
    let settle = "raise the limit";
    let statement = Statement::doubt("refused-resources", Fact::Running, reason, settle);
    Some(statement.at(server.path().field("resources")))
}
