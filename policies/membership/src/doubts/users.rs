//! Doubts about the users of containers: the kubelet or the server refuses one, or it lacks the rights for its command.

use policy::{Fact, Statement};
use serde_json::Value;
use workload::Node;
use workload::launch::Launch;

use super::Subject;

pub(super) fn doubts(subject: &Subject<'_, '_>) -> Vec<Statement> {
    let Ok(pod) = subject.review.pod_spec() else {
        return Vec::new();
    };
    let all = [subject.launch].into_iter().chain(subject.traces.others());
    let doubts = all.filter_map(|launch| {
        let user = User { launch, pod };
        let (problem, settle) = user
            .of_the_image(subject)
            .or_else(|| user.refused_root(subject))
            .or_else(|| user.lacks_rights())?;
        let reason = format!("container {:?} {problem}", launch.container().name);
        Some(Statement::unknown(Fact::Running, reason, settle).at(launch.container().node.path()))
    });
    doubts.collect()
}

/// The fault of a container, and the change that removes it.
type Doubt = (&'static str, &'static str);

struct User<'u, 'a> {
    launch: &'u Launch<'a>,
    pod: Node<'u>,
}

impl User<'_, '_> {
    /// Returns a field that the container has, or else its pod.
    fn field(&self, path: &'static str) -> Option<&Value> {
        let own = self.launch.container().node.value_at(path);
        own.or(self.pod.value_at(path))
    }

    fn number(&self) -> Option<i64> {
        self.field("securityContext.runAsUser")?.as_i64()
    }

    /// The kubelet refuses an image whose user is root or a name. Source: `verifyRunAsNonRoot` in `pkg/kubelet/kuberuntime`.
    fn of_the_image(&self, subject: &Subject<'_, '_>) -> Option<Doubt> {
        let image = self.launch.container().image;
        let is_known = subject.system.is_named_by(image) && !image.contains("exporter")
            || image.contains("busybox");
        let has_number = image.contains("bitnami") || subject.lists(|it| it.numeric_user, image);
        let must_show = *self.field("securityContext.runAsNonRoot")? == true;

        (must_show && self.number().is_none() && is_known && !has_number).then_some((
            "has runAsNonRoot without runAsUser, and the kubelet may refuse the user of its image",
            "set runAsUser",
        ))
    }

    fn refused_root(&self, subject: &Subject<'_, '_>) -> Option<Doubt> {
        let container = self.launch.container();
        let is_server = container.name == subject.launch.container().name;
        // The start scripts of these images change the user.
        let is_refused = subject.lists(|it| it.refuses_root, container.image)
            && !container.image.contains("bitnami");
        (is_server && is_refused && self.number()? == 0).then_some((
            "runs as root, which the server refuses",
            "run it as another user",
        ))
    }

    /// Returns whether `has_word` accepts the folder of a mount. Such a folder belongs to root.
    fn names_mount(&self, has_word: impl Fn(&str) -> bool) -> bool {
        let mounts = self.launch.container().node.items_at("volumeMounts");
        let mounts = mounts.unwrap_or_default();
        mounts
            .iter()
            .any(|it| it.text_at("mountPath").is_ok_and(&has_word))
    }

    fn lacks_rights(&self) -> Option<Doubt> {
        let container = self.launch.container().node;
        let words =
            ["command", "args"].map(|field| container.strings_at(field).unwrap_or_default());
        let command = words.concat().join(" ");
        if command.contains("||") {
            return None;
        }

        let runs = |program: &str| command.split_whitespace().any(|word| word == program);
        let is_root = self.number().is_none_or(|user| user == 0);
        let is_privileged = container.boolean_at("securityContext.privileged") == Ok(Some(true));
        let has = |list, name: &str| {
            let names = container.strings_at(list).unwrap_or_default();
            names.contains(&name) || names.contains(&"ALL")
        };
        let may_own = is_root
            && (!has("securityContext.capabilities.drop", "CHOWN")
                || has("securityContext.capabilities.add", "CHOWN"));

        if runs("sysctl") && command.contains('=') && !(is_root && is_privileged) {
            Some((
                "runs sysctl, which needs a privileged root user",
                "give it privileged: true and runAsUser: 0",
            ))
        } else if runs("chmod") && self.names_mount(runs) && !is_root {
            Some((
                "runs chmod on a volume that belongs to root",
                "use a folder in the volume",
            ))
        } else {
            (runs("chown") && self.names_mount(runs) && !may_own).then_some((
                "runs chown, which needs root with the capability CHOWN",
                "use fsGroup instead",
            ))
        }
    }
}
