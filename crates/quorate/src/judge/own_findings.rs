//! The findings that need no policy: removed API versions, annotations without effect, and values that stop an operator.

use cluster::resources::removed;
use operators::Refusal;
use policy::quorum::{ENSEMBLE, QUORUM};
use policy::{Level, ObjectRef};
use sources::Annotation;
use workload::Node;

use crate::deployment::applied::Applied;
use crate::explain;
use crate::model::diagnostic::Diagnostic;

/// The code of the finding that Kubernetes no longer serves an API version.
pub const REMOVED_API_VERSION: &str = "removed-api-version";

/// The beginning of the annotation that exempts an object from a policy.
const EXEMPT: &str = "quorate.dev/exempt-";

/// Returns the finding that no supported Kubernetes serves the API version of the object.
pub(crate) fn removed_api_version(applied: &Applied, position: usize) -> Option<Diagnostic> {
    let ObjectRef {
        api_version, kind, ..
    } = &applied.identities[position];
    let removed = removed(api_version, kind)?;
    let (path, object) = ("/apiVersion", applied.identities[position].clone());
    let message = format!(
        "Kubernetes {} and later do not serve {api_version}",
        removed.removed_in
    );
    // Charts choose the version by what the cluster serves, which `helm template` only knows if it is told.
    let written = &applied.objects[position];
    let is_of_template = written.is_templated;
    // If Quorate runs Helm itself, it passes these versions already.
    let is_rendered_by_user = written.document().is_some() || &*written.file == sources::STDIN;
    Some(Diagnostic {
        level: if is_of_template {
            Level::Warning
        } else {
            Level::Error
        },
        why: format!("the API server refuses this {kind}"),
        advice: match removed.replacement {
            Some(replacement) if is_of_template && is_rendered_by_user => {
                format!(
                    "add --api-versions {replacement}/{kind} to `helm template`, or use apiVersion: {replacement}"
                )
            }
            Some("apps/v1") => "use apiVersion: apps/v1, which also needs spec.selector".to_owned(),
            Some(replacement)
                if [
                    "CustomResourceDefinition",
                    "Ingress",
                    "WebhookConfiguration",
                ]
                .iter()
                .any(|ending| kind.ends_with(ending)) =>
            {
                format!(
                    "use apiVersion: {replacement}, and adapt the fields: https://kubernetes.io/docs/reference/using-api/deprecation-guide/"
                )
            }
            Some(replacement) => format!("use apiVersion: {replacement}"),
            None => format!("remove the object: Kubernetes has no {kind} any more"),
        },
        ..Diagnostic::error(
            REMOVED_API_VERSION,
            object,
            path,
            applied.objects[position].place(path),
            message,
        )
    })
}

/// Returns the finding that a custom resource makes each write wait for more copies than it has.
pub(crate) fn too_few_standbys(applied: &Applied, position: usize) -> Option<Diagnostic> {
    let (manifest, object) = (&applied.objects[position], &applied.identities[position]);
    let kind = operators::copies::KINDS.iter().find(|known| {
        known.kind == object.kind && known.api_version.split('/').next() == Some(manifest.group())
    })?;
    // The map names a field that cannot be read.
    let all = (kind.read)(&Node::root(applied.value(position)), &[]).ok()?;
    let copies = all
        .into_iter()
        .find(|copies| matches!(copies.tolerated, Some(..0)))?;

    let (path, message) = (
        copies.path.pointer(),
        format!("the {} {}", object.kind, copies.reason),
    );
    let place = manifest.place(&path);
    Some(Diagnostic {
        why: "the operator refuses the resource, or no write ever finishes".to_owned(),
        advice: copies.fix,
        ..Diagnostic::error("too-few-standbys", object.clone(), &path, place, message)
    })
}

/// Returns the findings that the operator stops before it creates the object at `position`.
pub(crate) fn refusals(applied: &Applied, position: usize) -> Vec<Diagnostic> {
    let Some((_, created)) = applied.created.get(position) else {
        return Vec::new();
    };

    let finding = |refusal: &Refusal| {
        let resource = applied.resource(position, refusal.advice.is_in_parent);
        let (manifest, object) = (&applied.objects[resource], &applied.identities[resource]);
        let (path, message) = (refusal.advice.path.pointer(), refusal.reason.clone());
        let place = manifest.place(&path);
        Diagnostic {
            why: "the operator stops with an error: a new cluster never starts, and a running one gets no more changes".to_owned(),
            advice: refusal.advice.text.clone(),
            edits: refusal.advice.edits.clone(),
            document: manifest.document(),
            ..Diagnostic::error("operator-refuses", object.clone(), &path, place, message)
        }
    };
    created.refusals.iter().map(finding).collect()
}

/// Returns the finding that an annotation has no effect, because of a typo or a wrong place.
pub(crate) fn unknown_annotation(annotation: Annotation) -> Option<Diagnostic> {
    let Annotation {
        key,
        is_on_pods,
        object,
        path,
        place,
    } = annotation;
    let (message, advice) = if is_on_pods {
        let advice = format!(
            "move the annotation to metadata.annotations of the {}",
            object.kind
        );
        (format!("{key} has no effect on pods"), advice)
    } else {
        (format!("there is no annotation {key}"), correction(&key)?)
    };

    Some(Diagnostic {
        level: Level::Warning,
        why: "Quorate reports the findings that it should exempt".to_owned(),
        advice,
        ..Diagnostic::error("unknown-annotation", object, &path, place, message)
    })
}

/// Returns what to write instead of an annotation. `None` if the annotation exists.
fn correction(key: &str) -> Option<String> {
    let exempted = key.strip_prefix(EXEMPT);
    let is_policy = builtin::POLICIES
        .iter()
        .any(|policy| Some(policy.name) == exempted);
    if key == QUORUM || key == ENSEMBLE || is_policy {
        return None;
    }

    let finding = exempted.and_then(|code| explain::find(code).into_iter().next());
    Some(match finding {
        Some(finding) => format!(
            "use {EXEMPT}{}, which exempts the object from the whole policy; or suppress this finding in quorate.yaml",
            finding.policy
        ),
        None => format!("use {QUORUM}, {ENSEMBLE}, or {EXEMPT}POLICY with the name of a policy"),
    })
}

#[cfg(test)]
mod tests {
    use serde_json::json;
    use sources::{Content, Input, Loader};

    use super::*;

    #[test]
    fn typos_and_annotations_of_pods_are_found() {
        let annotations = json!({
            "quorate.dev/quorum": "none",
            "quorate.dev/exempt-probes": "a",
            "quorate.dev/exempt-even-members": "a",
            "quorate.dev/quorom": "none",
            "other/a": "",
        });
        let template = json!({ "metadata": { "annotations": { "quorate.dev/quorum": "none" } } });
        let set = json!({
            "apiVersion": "apps/v1",
            "kind": "StatefulSet",
            "metadata": { "annotations": annotations },
            "spec": { "selector": {}, "template": template },
        });
        let input = Input {
            name: "a.json".to_owned(),
            content: Content::Text(set.to_string().into_bytes()),
            folder: None,
        };
        let loader = Loader {
            render: None,
            is_compact: false,
            done: &0.into(),
        };

        let annotations = loader.load(&[input]).remove(0).annotations;
        let findings: Vec<_> = annotations
            .into_iter()
            .filter_map(unknown_annotation)
            .collect();

        let paths: Vec<_> = findings.iter().map(|finding| &finding.path).collect();
        assert_eq!(
            paths,
            [
                "/metadata/annotations/quorate.dev~1exempt-even-members",
                "/metadata/annotations/quorate.dev~1quorom",
                "/spec/template/metadata/annotations/quorate.dev~1quorum"
            ]
        );
        assert!(findings[0].advice.contains("exempt-odd-replicas"));
        assert!(findings[2].advice.contains("of the StatefulSet"));
    }
}
