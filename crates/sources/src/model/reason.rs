//! The reason why the objects of a source are unknown.

use workload::quote::Quote;

/// The kind of a [`Reason`]. Sources with the same cause need the same help.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Cause {
    /// A chart is not in the folder of charts.
    MissingChart,
    /// Helm refuses a chart or its values.
    HelmFails,
    /// Kustomize refuses a kustomization.
    KustomizeFails,
    /// A file or a folder that the source names is not among the checked paths.
    MissingFile,
    /// A part is in another repository, or on a server.
    OtherRepository,
    /// Helm or kustomize is not installed.
    NoProgram,
    /// A deployer has a field that can change its objects, and that Quorate does not apply.
    UnknownField,
    /// A plugin of Argo CD renders the source.
    Plugin,
    /// The objects depend on parameters that only a cluster or a service knows.
    Generator,
    /// A source, a generator or a filter yields no object.
    YieldsNothing,
    /// The user has turned rendering off.
    NotRendered,
    /// The file is a template of another program.
    Template,
    /// Only Helmfile can render the release.
    Helmfile,
    /// The file is encrypted.
    Encrypted,
    /// None of the others.
    Other,
}

impl Cause {
    /// Returns an error with this cause.
    pub(crate) fn fail<T>(self, text: impl Into<String>) -> Result<T, Reason> {
        Err(Reason::new(self, text))
    }
}

/// The reason why the objects of a source are unknown.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Reason {
    /// The kind of the reason.
    pub cause: Cause,
    /// A sentence without a full stop, with the way to check the source if there is one.
    pub text: String,
    /// The end of Helm's error, without the chart and the place. Many charts can share it.
    pub helm_error: Option<String>,
}

impl Reason {
    /// Returns a reason with this cause. Addresses in it lose their credentials.
    pub fn new(cause: Cause, text: impl Into<String>) -> Self {
        Self {
            cause,
            text: Quote::addresses(&text.into()).into(),
            helm_error: None,
        }
    }

    /// Returns the reason that Helm ends with this error.
    pub(crate) fn helm_fails(error: &str, text: String) -> Self {
        Self {
            helm_error: error.rsplit(": ").next().map(str::to_owned),
            ..Self::new(Cause::HelmFails, text)
        }
    }

    /// Adds the command that prints the objects of the source.
    #[must_use]
    pub(crate) fn with_command(self, command: &str) -> Self {
        let text = format!(
            "{}; to check it, run `{command} | quorate check -`",
            self.text
        );
        Self { text, ..self }
    }
}

impl From<String> for Reason {
    fn from(text: String) -> Self {
        Self::new(Cause::Other, text)
    }
}

impl From<&str> for Reason {
    fn from(text: &str) -> Self {
        Self::new(Cause::Other, text)
    }
}
