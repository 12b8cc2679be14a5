//! The annotations by which Helm, Argo CD, Flux or kapp delete an object and create it again, or do not create it at all.
//!
//! Sources: <https://helm.sh/docs/topics/charts_hooks/>, and the pages about Helm, sync phases and sync options of
//! <https://argo-cd.readthedocs.io/en/stable/user-guide/>.

use policy::Disruption;
use policy::fact::{Fact, Statement};
use workload::selector::Selector;
use workload::{FieldError, Path};

use crate::map::around::objects::{Around, Object, Workload};

const HELM_HOOK: &str = "helm.sh/hook";
const ARGO_HOOK: &str = "argocd.argoproj.io/hook";
const ARGO_OPTIONS: &str = "argocd.argoproj.io/sync-options";
const KAPP_STRATEGY: &str = "kapp.k14s.io/update-strategy";
const FLUX_FORCE: &str = "kustomize.toolkit.fluxcd.io/force";

pub(super) fn statements(around: &Around<'_>, workload: &Workload<'_>) -> Vec<Statement> {
    // Deleting a custom resource deletes what its operator has created.
    let mut statements = of_object(&workload.written, "all members stop at once");

    statements.extend(of_application(around, workload));
    statements.extend(not_installed(around, workload));

    for claim in around.named_claims(workload) {
        statements.extend(of_object(&claim, "the data in it is lost"));
    }
    statements
}

/// Returns the doubt if the budget or a Service of the workload has a mark for which a deployer skips it.
fn not_installed(around: &Around<'_>, workload: &Workload<'_>) -> Option<Statement> {
    let is_skipped = |object: &Object<'_>| {
        let position = around.applied.find(object.identity);
        position.is_some_and(|position| sources::may_be_skipped(&around.applied.objects[position]))
    };
    let skipped = around.once("skipped hooks", workload.namespace, || {
        let kinds = [("policy/v1", "PodDisruptionBudget"), ("v1", "Service")].into_iter();
        let all = kinds.flat_map(|(version, kind)| around.list(version, kind, workload.namespace));
        all.filter(is_skipped).collect()
    });
    let selects = |object: &&Object<'_>| {
        let read = match object.identity.kind.as_str() {
            "Service" => Selector::read_map,
            _ => Selector::read,
        };
        workload.is_selected(object.node.dig("spec.selector").and_then(|it| read(&it)))
    };
    let object = skipped.iter().find(selects)?;

    let reason = format!(
        "{} is marked so that its deployer does not keep it in the cluster",
        object.spoken()
    );
    let settle = "remove the hook, or the label or annotation that skips it";
    let statement = Statement::doubt("not-installed", Fact::Running, reason, settle);
    Some(object.has(statement.at(Path::fields("metadata.annotations"))))
}

/// Returns the doubt if an Application replaces all objects of the namespace by force. It may deploy only others there.
fn of_application(around: &Around<'_>, workload: &Workload<'_>) -> Option<Statement> {
    const SYNC_OPTIONS: &str = "spec.syncPolicy.syncOptions";

    let forced = around.once("forced Applications", "", || {
        let namespaces = around.applied.namespaces.keys();
        let all =
            namespaces.flat_map(|name| around.list("argoproj.io/v1alpha1", "Application", name));
        all.filter(|application| {
            let words = application
                .node
                .strings_at(SYNC_OPTIONS)
                .unwrap_or_default();
            words.contains(&"Force=true") && words.contains(&"Replace=true")
        })
        .collect()
    });

    forced.iter().find_map(|application| {
        let options = application.node.dig(SYNC_OPTIONS).ok()?;
        let namespace = application
            .node
            .text_at("spec.destination.namespace")
            .ok()?;

        ["", workload.namespace].contains(&namespace).then(|| {
            let reason = format!(
                "{} deletes its objects at each sync, which can stop all members at once",
                application.spoken()
            );
            let settle = "remove Force=true from syncOptions";
            let statement = Statement::doubt("forced-sync", Fact::Updated, reason, settle);
            application.has(statement.during(&[Disruption::Update]).at(options.path()))
        })
    })
}

fn of_object(object: &Object<'_>, effect: &str) -> Vec<Statement> {
    object.states(Fact::Updated, || deletion(object, effect))
}

/// Returns the statement about the annotation with the worst effect.
fn deletion(object: &Object<'_>, effect: &str) -> Result<Option<Statement>, FieldError> {
    let annotations = object.node.dig("metadata.annotations")?;
    let has = |key: &str, words: &[&str]| -> Result<bool, FieldError> {
        let text = annotations.entry(key)?.string()?.unwrap_or_default();
        Ok(text.split(',').any(|word| words.contains(&word.trim())))
    };
    // Both tools delete a hook before they create it again, unless its policy names only failures.
    let keeps = |key: &str, failed: &str| -> Result<bool, FieldError> {
        Ok(annotations.entry(key)?.string()?.map(str::trim) == Some(failed))
    };
    let is_kept = keeps("helm.sh/hook-delete-policy", "hook-failed")?
        || keeps("argocd.argoproj.io/hook-delete-policy", "HookFailed")?;
    let is_forced = has(ARGO_OPTIONS, &["Force=true"])?;

    // `is_certain` is whether each update deletes the object.
    let deleted = |annotation, cause: &str, is_certain| {
        let reason = format!("{} is deleted {cause}, and {effect}", object.spoken());
        let fix = format!("remove the annotation {annotation}");
        let statement = if is_certain {
            Statement::refuted(Fact::Updated, reason, fix)
        } else {
            Statement::at_risk(Fact::Updated, reason, fix)
        };
        let path = annotations.path().key(annotation);
        Some(statement.during(&[Disruption::Update]).at(path))
    };

    Ok(if is_forced && has(ARGO_OPTIONS, &["Replace=true"])? {
        deleted(ARGO_OPTIONS, "by Argo CD at each sync", true)
    } else if has(KAPP_STRATEGY, &["always-replace"])? {
        deleted(KAPP_STRATEGY, "by kapp at each update", true)
    } else if has(ARGO_HOOK, &["PreSync", "Sync", "PostSync"])? && !is_kept {
        let cause = "by Argo CD at each sync, because it is a hook";
        deleted(ARGO_HOOK, cause, true)
    } else if has(HELM_HOOK, &["pre-upgrade", "post-upgrade"])? && !is_kept {
        let cause = "by Helm at each upgrade, because it is a hook";
        deleted(HELM_HOOK, cause, true)
    } else if has(HELM_HOOK, &["pre-install", "post-install"])? && !is_kept {
        let cause = "at each sync if Argo CD deploys this hook";
        deleted(HELM_HOOK, cause, false)
    } else if is_forced {
        let cause = "by Argo CD if a change cannot be applied";
        deleted(ARGO_OPTIONS, cause, false)
    } else if has(FLUX_FORCE, &["enabled", "Enabled"])? {
        deleted(FLUX_FORCE, "by Flux if an immutable field changes", false)
    } else {
        None
    })
}
