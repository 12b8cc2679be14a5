//! The securityContexts of a pod and its containers.

use policy::{Finding, Review, Words};
use workload::container::{Container, Role, containers};
use workload::{FieldError, Node};

use crate::ids::Field;
use crate::words::In;

/// The securityContext of a pod or of a container.
pub(crate) struct Context<'a> {
    pub(crate) node: Node<'a>,
    /// The container; `None` for the pod.
    pub(crate) container: Option<Container<'a>>,
    /// Whether the administrator exempts the container.
    pub(crate) is_exempt: bool,
    is_windows: bool,
}

impl<'a> Context<'a> {
    /// Returns the container's name; empty for the pod.
    pub(crate) fn name(&self) -> &'a str {
        self.container
            .as_ref()
            .map_or("", |container| container.name)
    }

    /// Returns whether `kubectl debug` added the container to the running pod.
    pub(crate) fn is_ephemeral(&self) -> bool {
        self.container
            .as_ref()
            .is_some_and(|container| container.role == Role::Ephemeral)
    }

    /// Returns whether the container is privileged.
    pub(crate) fn is_privileged(&self) -> Result<bool, FieldError> {
        Ok(self.node.boolean_at("privileged")? == Some(true))
    }

    /// Returns the field with the user: `runAsUser`, or `runAsUserName` on Windows.
    pub(crate) fn user(&self) -> Result<Node<'a>, FieldError> {
        self.node.dig(if self.is_windows {
            "windowsOptions.runAsUserName"
        } else {
            "runAsUser"
        })
    }

    /// Returns whether its own user is root; `None` if it has none.
    pub(crate) fn is_root(&self) -> Result<Option<bool>, FieldError> {
        let user = self.user()?;
        Ok(if self.is_windows {
            // As the kubelet does: `verifyRunAsNonRoot` in `pkg/kubelet/kuberuntime/security_context_windows.go`.
            user.string()?
                .map(|name| name.eq_ignore_ascii_case("ContainerAdministrator"))
        } else {
            user.int64()?.map(|user| user == 0)
        })
    }

    /// Returns its own ID in `runAsUser` or `runAsGroup`.
    pub(crate) fn id(&self, field: Field) -> Result<Option<i64>, FieldError> {
        self.node.get(field.name())?.int64()
    }

    /// Returns its own value of `runAsNonRoot`.
    pub(crate) fn run_as_non_root(&self) -> Result<Option<bool>, FieldError> {
        self.node.boolean_at("runAsNonRoot")
    }

    /// Returns the finding about a field of this securityContext. Containers work without it.
    pub(crate) fn finding(&self, field: &Node<'_>, words: impl Words) -> Finding {
        let containers = self
            .container
            .iter()
            .map(|container| container.name)
            .collect();
        let words = In {
            containers,
            is_ephemeral: self.is_ephemeral(),
            words,
        };
        let finding = Finding::error_about(field, words).practice();
        match &self.container {
            Some(container) => finding.about_container(container),
            None => finding,
        }
    }

    /// Returns the finding with advice that names the field, if `kubectl debug` adds the container. The usual advice for such a
    /// container names only user 1000.
    pub(crate) fn advising(&self, mut finding: Finding, field: Field, id: Option<i64>) -> Finding {
        if self.is_ephemeral() {
            finding.advice = format!(
                "add the container with kubectl debug --custom=FILE, and set securityContext: {{{}: {}}} in FILE",
                field.name(),
                id.unwrap_or(1000)
            );
        }
        finding
    }
}

/// The securityContexts of a pod and its containers.
pub(crate) struct Pod<'a> {
    pub(crate) context: Context<'a>,
    pub(crate) containers: Vec<Context<'a>>,
    pub(crate) is_windows: bool,
}

impl<'a> Pod<'a> {
    /// Returns the securityContexts of the pod with this spec.
    pub(crate) fn read(review: &Review<'_>, spec: &Node<'a>) -> Result<Self, FieldError> {
        let is_windows = spec.string_at("os.name")? == Some("windows");
        let context = |container: Container<'a>| {
            let (node, is_exempt) = (container.security_context()?, review.is_exempt(&container));
            Ok(Context {
                node,
                container: Some(container),
                is_exempt,
                is_windows,
            })
        };
        let context_of_pod = Context {
            node: spec.get("securityContext")?,
            container: None,
            is_exempt: false,
            is_windows,
        };
        let containers = containers(spec)?
            .into_iter()
            .map(context)
            .collect::<Result<_, _>>()?;
        Ok(Self {
            context: context_of_pod,
            containers,
            is_windows,
        })
    }

    /// Returns the containers that the administrator does not exempt.
    pub(crate) fn judged_containers(&self) -> impl Iterator<Item = &Context<'a>> {
        self.containers
            .iter()
            .filter(|container| !container.is_exempt)
    }

    /// Returns whether the container runs as root; `None` if its image decides. Its own user precedes the pod's
    /// (`DetermineEffectiveSecurityContext` in `pkg/securitycontext/util.go`).
    pub(crate) fn is_root(&self, container: &Context<'_>) -> Result<Option<bool>, FieldError> {
        Ok(container.is_root()?.or(self.context.is_root()?))
    }

    /// Returns whether the container must not run as root, by its own `runAsNonRoot` or the pod's.
    pub(crate) fn run_as_non_root(&self, container: &Context<'_>) -> Result<bool, FieldError> {
        Ok(container
            .run_as_non_root()?
            .or(self.context.run_as_non_root()?)
            == Some(true))
    }

    /// Returns whether the user in `context` keeps a container from starting: the kubelet starts no root user with `runAsNonRoot: true`
    /// (`verifyRunAsNonRoot` in `pkg/kubelet/kuberuntime/security_context_others.go`).
    pub(crate) fn never_starts(&self, context: &Context<'_>) -> bool {
        let is_refused = |container: &Context<'_>| {
            self.is_root(container) == Ok(Some(true)) && self.run_as_non_root(container) == Ok(true)
        };
        match context.container {
            Some(_) => is_refused(context),
            None => self
                .containers
                .iter()
                .any(|it| it.is_root() == Ok(None) && is_refused(it)),
        }
    }
}
