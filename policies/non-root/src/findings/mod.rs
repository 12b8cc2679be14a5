//! One file for each finding, with its page beside it.

mod apparmor;
mod apparmor_annotation;
mod capabilities_kept;
mod capability_added;
mod host_port;
mod host_process;
mod id_out_of_range;
mod may_be_root;
mod missing_id;
pub(crate) mod no_fs_group;
mod no_seccomp;
mod privilege_escalation;
mod privileged;
mod proc_mount;
mod root_allowed;
mod root_user;
mod seccomp;
mod selinux_role;
mod selinux_type;
mod selinux_user;
mod sysctl;

use policy::Rule;

use crate::NonRoot;

/// The rules, in the order in which users see their findings: file, code, level, and the disruptions that cause a failure.
pub(crate) const ALL: &[Rule<NonRoot>] = policy::rules! {
    may_be_root: "may-be-root", Error, [];
    // It is only more than a best practice if the kubelet refuses the container.
    root_user: "root-user", Error, [PodReplaced];
    root_allowed: "root-allowed", Error, [];
    missing_id: "missing-id", Error, [];
    id_out_of_range: "id-out-of-range", Error, [];
    no_fs_group: "no-fs-group", Warning, [Always];
    host_port: "host-port", Warning, [Update];
    host_process: "host-process", Setting("profile"), [];
    privileged: "privileged", Setting("profile"), [];
    apparmor: "apparmor", Setting("profile"), [];
    apparmor_annotation: "apparmor-annotation", Setting("profile"), [];
    selinux_type: "selinux-type", Setting("profile"), [];
    selinux_user: "selinux-user", Setting("profile"), [];
    selinux_role: "selinux-role", Setting("profile"), [];
    proc_mount: "proc-mount", Setting("profile"), [];
    seccomp: "seccomp", Setting("profile"), [];
    no_seccomp: "no-seccomp", Setting("profile"), [];
    sysctl: "sysctl", Setting("profile"), [];
    privilege_escalation: "privilege-escalation", Setting("profile"), [];
    capabilities_kept: "capabilities-kept", Setting("profile"), [];
    capability_added: "capability-added", Setting("profile"), [];
};
