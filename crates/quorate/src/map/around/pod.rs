//! Fields of a pod that keep it from starting, from finding the other members, or from following a drain.
//!
//! Source: `PodSpec` in `k8s.io/api/core/v1/types.go`.

use policy::Disruption;
use policy::fact::{Fact, Statement};
use workload::{FieldError, Node};

use crate::map::around::objects::{Around, Workload};

pub(super) fn statements(around: &Around<'_>, workload: &Workload<'_>) -> Vec<Statement> {
    if workload.created.is_some() {
        let part = workload.part.iter();
        let of_part = part.flat_map(|it| of_operator(workload, it));
        let beside_others = affinity(&workload.pod).ok().flatten();
        return of_part
            .chain(beside_others)
            .filter(|_| around.members() > 1)
            .collect();
    }
    workload.object.states(Fact::Running, || {
        let mut all = vec![
            gates(&workload.pod)?,
            never_pulled(workload)?,
            finalizer(workload)?,
            misnamed(around, workload)?,
        ];
        if around.members() > 1 {
            all.push(names(workload)?);
            all.push(affinity(&workload.pod)?);
            all.push(tolerations(&workload.pod)?);
            all.push(low_priority(around, workload)?);
        }
        Ok(all.into_iter().flatten())
    })
}

/// Returns the doubts about the fields that an operator copies from a part of its custom resource into the pods.
fn of_operator(workload: &Workload<'_>, part: &Node<'_>) -> Vec<Statement> {
    let pods = ["affinity", "template.pod", "podTemplate.spec"].map(|it| part.dig(it).ok());
    let pods = pods.iter().flatten().chain([part]);
    let doubts = pods.filter_map(|pod| tolerations(pod).ok()?);
    doubts.map(|doubt| workload.written.has(doubt)).collect()
}

fn gates(pod: &Node<'_>) -> Result<Option<Statement>, FieldError> {
    for (field, fact, effect) in [
        ("schedulingGates", Fact::Running, "is scheduled"),
        ("readinessGates", Fact::Readiness, "is ready"),
    ] {
        if let Some(gate) = pod.items_at(field)?.first() {
            let reason =
                format!("a new pod {effect} only after a controller has opened its {field}");
            let settle = "remove the gate, unless such a controller runs";
            return Ok(Some(
                Statement::doubt("pod-gate", fact, reason, settle).at(gate.path()),
            ));
        }
    }
    Ok(None)
}

/// Returns the doubt if the input lacks the account or a claim of the pods, but has one with a similar name that they do not use.
fn misnamed(around: &Around<'_>, workload: &Workload<'_>) -> Result<Option<Statement>, FieldError> {
    let mut references = vec![("ServiceAccount", workload.pod.get("serviceAccountName")?)];
    for volume in workload.pod.items_at("volumes")? {
        references.push((
            "PersistentVolumeClaim",
            volume.dig("persistentVolumeClaim.claimName")?,
        ));
    }
    let is_used = |name: &str| {
        references
            .iter()
            .any(|(_, field)| field.string() == Ok(Some(name)))
    };

    for (kind, field) in &references {
        let Some(name) = field
            .string()?
            .filter(|name| !["", "default"].contains(name))
        else {
            continue;
        };
        let all = around.list("v1", kind, workload.namespace);
        let is_similar =
            |other: &str| !is_used(other) && (other.starts_with(name) || name.starts_with(other));
        let similar = all.iter().find(|other| is_similar(other.name()));
        if let Some(similar) = similar.filter(|_| all.iter().all(|other| other.name() != name)) {
            let reason = format!(
                "the pods need the {kind} {name}, but the input has only {}",
                similar.name()
            );
            let settle = "correct the name, or add the object";
            let statement = Statement::doubt("misnamed-object", Fact::Running, reason, settle);
            return Ok(Some(statement.at(field.path())));
        }
    }
    Ok(None)
}

fn finalizer(workload: &Workload<'_>) -> Result<Option<Statement>, FieldError> {
    let all = workload
        .object
        .node
        .items_at("spec.template.metadata.finalizers")?;
    Ok(all.first().map(|finalizer| {
        let reason = "a pod is replaced only after a controller has removed its finalizer";
        let settle = "remove it, unless such a controller runs";
        Statement::doubt("pod-finalizer", Fact::Rejoins, reason, settle).at(finalizer.path())
    }))
}

fn affinity(pod: &Node<'_>) -> Result<Option<Statement>, FieldError> {
    let terms =
        pod.items_at("affinity.podAffinity.requiredDuringSchedulingIgnoredDuringExecution")?;
    Ok(terms.first().map(|term| {
        let reason = "members run only beside other pods, whose places the manifests do not show";
        let settle = "make the podAffinity preferred";
        Statement::doubt("pod-affinity", Fact::Running, reason, settle).at(term.path())
    }))
}

fn never_pulled(workload: &Workload<'_>) -> Result<Option<Statement>, FieldError> {
    for container in &workload.containers {
        let policy = container.node.get("imagePullPolicy")?;
        if policy.string()? == Some("Never") {
            let reason =
                "with imagePullPolicy: Never, a pod starts only on a node that has the image";
            let statement =
                Statement::doubt("never-pulled", Fact::Running, reason, "use IfNotPresent");
            return Ok(Some(statement.at(policy.path())));
        }
    }
    Ok(None)
}

/// Returns the doubt if the pods do not look up the names of members in the DNS of the cluster.
fn names(workload: &Workload<'_>) -> Result<Option<Statement>, FieldError> {
    let pod = &workload.pod;
    let policy = pod.get("dnsPolicy")?;
    let is_on_node = pod.boolean_at("hostNetwork")? == Some(true);
    let uses_cluster = match policy.string()? {
        Some("ClusterFirstWithHostNet") => true,
        None | Some("ClusterFirst") => !is_on_node,
        Some(_) => false,
    };
    if !uses_cluster {
        let reason = "with this dnsPolicy, the pods do not ask the DNS of the cluster for the names of members";

        let right = if is_on_node {
            "ClusterFirstWithHostNet"
        } else {
            "ClusterFirst"
        };
        let settle = format!("set dnsPolicy to {right}");
        let statement = Statement::doubt("other-dns", Fact::OneCluster, reason, settle);
        return Ok(Some(statement.at(policy.path())));
    }

    let prefix = format!("{}-", workload.object.name());
    for alias in pod.items_at("hostAliases")? {
        if let Some(name) = alias
            .strings_at("hostnames")?
            .iter()
            .find(|it| it.starts_with(&prefix))
        {
            let reason =
                format!("hostAliases fixes the address of {name}, but a new pod gets another one");
            let statement =
                Statement::doubt("host-alias", Fact::OneCluster, reason, "remove the entry");
            return Ok(Some(statement.at(alias.path())));
        }
    }
    Ok(None)
}

fn tolerations(pod: &Node<'_>) -> Result<Option<Statement>, FieldError> {
    for toleration in pod.items_at("tolerations")? {
        let (key, effect) = (toleration.text_at("key")?, toleration.text_at("effect")?);
        let is_cordon = key == "node.kubernetes.io/unschedulable"
            || key.is_empty() && toleration.text_at("operator")? == "Exists";
        // Kubernetes sets its own taints only on a node that has failed.
        let is_timed =
            toleration.value_at("tolerationSeconds").is_some() && !key.contains("kubernetes.io/");

        let (reason, settle) = if is_cordon && ["", "NoSchedule"].contains(&effect) {
            (
                "the pods tolerate a cordon, so an evicted one can return to the drained node",
                "tolerate only the taints of your own nodes",
            )
        } else if is_timed {
            (
                "after tolerationSeconds, the taint removes the pods without asking the PDB",
                "remove tolerationSeconds",
            )
        } else {
            continue;
        };
        return Ok(Some(
            Statement::doubt("toleration", Fact::Evicted, reason, settle).at(toleration.path()),
        ));
    }
    Ok(None)
}

fn low_priority(
    around: &Around<'_>,
    workload: &Workload<'_>,
) -> Result<Option<Statement>, FieldError> {
    let name = workload.pod.get("priorityClassName")?;
    let class = name
        .string()?
        .and_then(|name| around.find("scheduling.k8s.io/v1", "PriorityClass", "", name));
    let class = class.filter(|class| class.node.int32_at("value").is_ok_and(|it| it < Some(0)));
    Ok(class.map(|class| {
        let reason = format!(
            "{} is below the default, so other pods can preempt members against the PDB",
            class.spoken()
        );
        let settle = "use a higher priority";
        let statement = Statement::doubt("low-priority", Fact::Evicted, reason, settle);
        statement
            .during(&[Disruption::Drain, Disruption::NodeFails])
            .at(name.path())
    }))
}
