//! Words that several findings share.

use policy::{Plain, Words};
use serde::Serialize;

/// The most containers that a message names.
const NAMED: usize = 10;

/// A finding, with the containers that it is about.
#[derive(Serialize)]
#[serde(rename_all = "camelCase")]
pub(crate) struct In<'a, W> {
    /// Their names; empty for the pod itself.
    pub(crate) containers: Vec<&'a str>,
    /// Whether it is a container of `kubectl debug`.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    pub(crate) is_ephemeral: bool,
    #[serde(flatten)]
    pub(crate) words: W,
}

impl<W: Words> Words for In<'_, W> {
    fn reason(&self) -> String {
        let subject = match &self.containers[..] {
            [] => "the pod".to_owned(),
            [name] => format!("container \"{name}\""),
            names if names.len() > NAMED => format!(
                "containers \"{}\" and {} more",
                names[..NAMED].join("\", \""),
                names.len() - NAMED
            ),
            names => format!("containers \"{}\"", names.join("\", \"")),
        };
        format!("{subject} {}", self.words.reason())
    }

    fn why(&self) -> String {
        self.words.why()
    }

    fn fix(&self) -> String {
        if self.is_ephemeral {
            KUBECTL_DEBUG.to_owned()
        } else {
            self.words.fix()
        }
    }
}

/// Returns the reason why `mutate: true` has not made the fix.
pub(crate) fn lacks_setting(setting: &str) -> String {
    format!("the policy cannot do it for you, because its setting {setting} is not set")
}

pub(crate) const ROOT: &str =
    "a process that breaks out of its container as root is root on the node";
pub(crate) const NODE: &str = "such a container has full access to the node";
pub(crate) const SELINUX: &str =
    "other SELinux options can give a process access to files of the node";
pub(crate) const SECCOMP: &str =
    "a process that can make every system call can use more bugs of the kernel to break out";
pub(crate) const CAPABILITIES: &str = "each capability allows a part of what root can do";
pub(crate) const APPARMOR: Plain<'_> = Plain {
    reason: "must have an AppArmor profile",
    why: "without a profile, AppArmor does not limit the files and capabilities that a process can use",
    fix: "set appArmorProfile.type to RuntimeDefault, and remove the AppArmor annotation if there is one",
};

pub(crate) const CHOOSE_USER: &str = "set runAsNonRoot: true; if the image has no numeric user, also set runAsUser and fsGroup to the user that its documentation names";
pub(crate) const REMOVE_OR_EXEMPT: &str =
    "remove the setting; if the container needs it, ask the administrator to exempt the container";
const KUBECTL_DEBUG: &str = "add the container with kubectl debug --profile=restricted --custom=FILE, and set securityContext: \
    {runAsUser: 1000} in FILE";
