//! The resources and the claims of each pod of a workload. For the pods of an operator, they are in a part of the custom resource.
//!
//! Operators use a few names for these fields, so it finds them by name. It misses those below other names.

use workload::Node;

use crate::map::around::objects::Workload;
use crate::map::around::resources::{self, Amount};

/// The fields of a part that describe a claim, or a list of them.
const CLAIMS: [&str; 7] = [
    "dataVolumeClaimSpec",
    "persistence",
    "storage",
    "storage.volumes",
    "volumeClaimTemplates",
    "volumeSpec.persistentVolumeClaim",
    "walStorage",
];
const SIZES: [&str; 4] = [
    "size",
    "storage",
    "resources.requests.storage",
    "spec.resources.requests.storage",
];
const CLASSES: [&str; 4] = [
    "class",
    "storageClass",
    "storageClassName",
    "spec.storageClassName",
];

/// A claim that each pod of a workload gets.
pub(super) struct Claim<'a> {
    pub(super) size: Option<Amount>,
    /// `None` for the default class.
    pub(super) class: Option<&'a str>,
}

impl<'a> Claim<'a> {
    /// Reads the spec of a claim.
    pub(super) fn of_spec(spec: &Node<'a>) -> Self {
        Self {
            size: resources::own(spec, "requests", "storage"),
            class: spec.string_at("storageClassName").ok().flatten(),
        }
    }
}

/// Returns the claims of a part that have a size.
fn of_part<'a>(part: &Node<'a>) -> Vec<Claim<'a>> {
    let fields = CLAIMS.into_iter().filter_map(|it| part.dig(it).ok());
    let fields = fields.flat_map(|field| field.items().unwrap_or_else(|_| vec![field]));
    let claim = |field: Node<'a>| {
        let mut sizes = SIZES.into_iter().filter_map(|it| field.dig(it).ok());
        let size = sizes.find_map(|it| resources::amount(&it).ok()?.filter(|size| *size > 0))?;
        let class = CLASSES.into_iter().find_map(|it| field.string_at(it).ok()?);
        Some(Claim {
            size: Some(size),
            class,
        })
    };
    fields.filter_map(claim).collect()
}

/// Returns the field whose `resources` are those of the server of a part.
pub(super) fn server<'a>(part: &Node<'a>) -> Option<Node<'a>> {
    if part.value_at("resources").is_some() {
        return Some(*part);
    }
    let mut containers = part
        .items_at("podTemplate.spec.containers")
        .ok()?
        .into_iter();
    containers.find(|it| it.value_at("resources").is_some())
}

/// Returns the size and the class of each claim of a pod.
pub(super) fn claims<'a>(workload: &Workload<'a>) -> Vec<Claim<'a>> {
    match &workload.part {
        Some(part) => of_part(part),
        None => resources::claim_templates(workload)
            .iter()
            .map(Claim::of_spec)
            .collect(),
    }
}

/// Returns the containers whose resources are known, each with its name for a sentence.
pub(super) fn containers<'a>(workload: &Workload<'a>) -> Vec<(String, Node<'a>)> {
    if workload.created.is_some() {
        let own = workload.part.as_ref().and_then(server);
        return Vec::from_iter(own.map(|it| ("the server".to_owned(), it)));
    }
    let all = workload.containers.iter();
    all.map(|it| (format!("the container {}", it.name), it.node))
        .collect()
}

/// Returns the amount of `resource` in the `requests` or `limits` of a pod, or of the server that an operator puts into it.
pub(super) fn amount(
    workload: &Workload<'_>,
    list: &'static str,
    resource: &str,
) -> Option<Amount> {
    match &workload.part {
        Some(part) => resources::own(&server(part)?, list, resource),
        None => resources::of_pod(workload, list, resource),
    }
}
