//! Nothing prevents that the container runs as root.

use policy::{Findings, RuleError, Words};
use serde::Serialize;
use serde_json::json;
use workload::FieldError;
use workload::edit::Edit;

use crate::ids::Field;
use crate::pod::Context;
use crate::words::{CHOOSE_USER, ROOT, lacks_setting};
use crate::{Profile, View};

#[derive(Serialize)]
struct MayBeRoot {
    profile: Profile,
    remedy: Remedy,
    /// The setting without which `mutate: true` cannot make the fix.
    #[serde(skip)]
    lacking_setting: Option<&'static str>,
}

/// The way to keep containers from running as root.
#[derive(Debug, Clone, Copy, Serialize)]
#[serde(rename_all = "camelCase")]
enum Remedy {
    /// Only `runAsNonRoot` is missing.
    RunAsNonRoot,
    /// The user of the policy's settings.
    RunAsUser(i64),
    /// A user that only a person can choose.
    ChooseUser,
    /// The same on Windows, where users have names.
    ChooseWindowsUser,
}

impl Words for MayBeRoot {
    fn reason(&self) -> String {
        let reason = match self.profile {
            Profile::NonRoot => "may run as root",
            Profile::Restricted => "must set runAsNonRoot: true",
        };
        reason.to_owned()
    }

    fn why(&self) -> String {
        ROOT.to_owned()
    }

    fn fix(&self) -> String {
        let fix = match self.remedy {
            Remedy::RunAsNonRoot => "set runAsNonRoot: true",
            Remedy::RunAsUser(user) => {
                return format!(
                    "set runAsNonRoot: true, and runAsUser: {user} in containers without a user"
                );
            }
            Remedy::ChooseUser => CHOOSE_USER,
            Remedy::ChooseWindowsUser => {
                "set runAsNonRoot: true; if the image runs as ContainerAdministrator, also set runAsUserName: ContainerUser"
            }
        };
        match self.lacking_setting {
            Some(setting) => format!("{fix}; {}", lacks_setting(setting)),
            None => fix.to_owned(),
        }
    }
}

pub(super) fn check(view: &View<'_>, findings: &mut Findings<'_>) -> Result<(), RuleError> {
    if view.allows_root {
        return Ok(());
    }
    view.lacking(
        "runAsNonRoot",
        findings,
        |container| may_be_root(view, container),
        |containers| {
            let (remedy, edits) = remedy(view, containers)?;
            let words = MayBeRoot {
                profile: view.settings.profile,
                remedy,
                lacking_setting: lacking_setting(view, containers, remedy),
            };
            Ok((words, edits))
        },
    )
}

/// Returns whether neither the container nor the pod sets `runAsNonRoot`. In the profile `non-root`, a user is enough: the kubelet runs the
/// container as that user.
fn may_be_root(view: &View<'_>, container: &Context<'_>) -> Result<bool, FieldError> {
    let pod = &view.pod.context;
    // A wrong value of the pod is a finding of the pod. Only a new ephemeral container that inherits it is another one.
    let is_new = container.is_ephemeral();
    let inherits = pod
        .run_as_non_root()?
        .is_some_and(|run_as_non_root| run_as_non_root || !is_new);
    let inherits_root = is_new && container.is_root()?.is_none() && pod.is_root()? == Some(true);
    let has_user = view.pod.is_root(container)?.is_some() && !inherits_root;
    let is_enough = has_user && view.settings.profile == Profile::NonRoot;
    Ok(container.run_as_non_root()?.is_none() && !inherits && !is_enough)
}

fn remedy(view: &View<'_>, containers: &[&Context<'_>]) -> Result<(Remedy, Vec<Edit>), FieldError> {
    let are_root = containers
        .iter()
        .map(|it| view.pod.is_root(it))
        .collect::<Result<Vec<_>, _>>()?;
    let has_root = are_root.contains(&Some(true));
    let only_non_root = || {
        (
            Remedy::RunAsNonRoot,
            view.set("runAsNonRoot", &json!(true), containers),
        )
    };
    let user = view
        .settings
        .default_id(Field::RunAsUser)
        .filter(|_| !view.pod.is_windows);

    Ok(match user {
        _ if are_root.iter().all(|is_root| *is_root == Some(false)) => only_non_root(),
        None if view.settings.run_as_non_root && !has_root => only_non_root(),
        _ if view.pod.is_windows => (Remedy::ChooseWindowsUser, Vec::new()),
        Some(user) if !has_root => {
            // Other containers may be right as they are, so the pod gets neither field.
            let places = || containers.iter().map(|container| container.node.path());
            let without_user = places()
                .zip(&are_root)
                .filter(|(_, is_root)| is_root.is_none());
            let users = without_user.map(|(path, _)| Edit::set(path.field("runAsUser"), user));
            let non_root = places().map(|path| Edit::set(path.field("runAsNonRoot"), true));
            (Remedy::RunAsUser(user), users.chain(non_root).collect())
        }
        _ => (Remedy::ChooseUser, Vec::new()),
    })
}

/// Returns the setting with which `mutate: true` would make the fix. No setting helps a container that names root.
fn lacking_setting(
    view: &View<'_>,
    containers: &[&Context<'_>],
    remedy: Remedy,
) -> Option<&'static str> {
    let names_root = |container: &&Context<'_>| view.pod.is_root(container) == Ok(Some(true));
    if !view.review.shared.mutate || containers.iter().any(names_root) {
        return None;
    }
    match remedy {
        Remedy::ChooseUser => Some("runAsUser"),
        Remedy::ChooseWindowsUser => Some("runAsNonRoot"),
        Remedy::RunAsNonRoot | Remedy::RunAsUser(_) => None,
    }
}
