//! Rules: each finds one fault, in a file of its own.
//!
//! A policy declares its rules with [`rules!`](crate::rules!). The file of a rule has the check, and the numbers and [`Words`] of its
//! findings. A Markdown file beside it explains the finding.

use std::collections::BTreeMap;
use std::fmt;

use serde::Serialize;

use crate::finding::{self, Finding, Text, Violation};
use crate::{Policy, Review, RuleError};

/// An event that turns a fault into a failure.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize)]
#[serde(rename_all = "camelCase")]
pub enum Disruption {
    /// A node fails.
    NodeFails,
    /// A zone fails.
    ZoneFails,
    /// A pod is replaced, for whatever reason. Drains, updates and full restarts replace pods, too.
    PodReplaced,
    /// A node is drained.
    Drain,
    /// A rolling update replaces the pods.
    Update,
    /// All pods stop, and start again.
    FullRestart,
    /// None is needed: the system does not work.
    Always,
}

/// The level of a finding.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Severity {
    /// Always a warning.
    Warning,
    /// An error, except where the page of the finding names an exception.
    Error,
    /// The setting of this name decides.
    Setting(&'static str),
}

impl fmt::Display for Severity {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Warning => f.write_str("warning"),
            Self::Error => f.write_str("error"),
            Self::Setting(name) => write!(f, "`{name}`"),
        }
    }
}

/// The declaration of a finding.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Declaration {
    /// The stable code, in kebab-case.
    pub code: &'static str,
    /// The level.
    pub severity: Severity,
    /// The events that turn the fault into a failure. Empty if it causes none.
    pub disruptions: &'static [Disruption],
    /// The page about the finding: Markdown without a heading. Its first line says what is wrong.
    pub page: &'static str,
}

/// A rule of the policy `P`.
pub struct Rule<P: Rules> {
    /// The stable code of its finding, in kebab-case.
    pub code: &'static str,
    /// See [`Declaration::severity`].
    pub severity: Severity,
    /// See [`Declaration::disruptions`].
    pub disruptions: &'static [Disruption],
    /// See [`Declaration::page`].
    pub page: &'static str,
    /// Adds the findings about what the rules see.
    pub check: for<'a> fn(&P::View<'a>, &mut Findings<'_>) -> Result<(), RuleError>,
}

/// Declares the list for [`Rules::RULES`], in the order in which users see the findings.
///
/// Each line has the module of a rule, its code, its [`Severity`] and its [`Disruption`]s. The module has the function `check`, and
/// its page is the Markdown file of the same name.
///
/// ```text
/// policy::rules! {
///     short_history: "short-history", Error, [Update];
/// }
/// ```
#[macro_export]
macro_rules! rules {
    ($($module:ident: $code:expr, $severity:ident $(($setting:literal))?, [$($disruption:ident),*];)+) => {
        &[$($crate::Rule {
            code: $code,
            severity: $crate::Severity::$severity $(($setting))?,
            disruptions: &[$($crate::Disruption::$disruption),*],
            page: include_str!(concat!(stringify!($module), ".md")),
            check: $module::check,
        }),+]
    };
}

/// A policy whose findings have a file each.
pub trait Rules: Policy {
    /// The judged object and its surroundings, as the rules see them.
    type View<'a>
    where
        Self: 'a;

    /// The rules, in the order in which users see their findings.
    const RULES: &'static [Rule<Self>];

    /// Returns what the rules see, or `None` if they do not concern the object.
    ///
    /// # Errors
    /// The object, or the cluster, cannot be read. Then no rule runs, so leave single fields to the rules that need them.
    fn view<'a>(&'a self, review: &'a Review<'a>) -> Result<Option<Self::View<'a>>, RuleError>;
}

/// The numbers and names of a finding, and its words. Each text is one line without capital and full stop.
///
/// The JSON of the finding has the fields as `facts`, so serialize them in `camelCase`.
pub trait Words: Serialize {
    /// Returns the problem, with the numbers.
    fn reason(&self) -> String;

    /// Returns the failure that it causes, if the reason does not say it.
    fn why(&self) -> String {
        String::new()
    }

    /// Returns the change that fixes it. Leave it out only if no change fixes it.
    fn fix(&self) -> String {
        String::new()
    }
}

/// The texts of a finding that needs no type of its own. See [`Words`] for their form.
#[derive(Debug, Clone, Copy, Serialize)]
pub struct Plain<'a> {
    /// The problem, with the numbers.
    #[serde(skip)]
    pub reason: &'a str,
    /// The failure that it causes; may be empty.
    #[serde(skip)]
    pub why: &'a str,
    /// The change that fixes it; may be empty.
    #[serde(skip)]
    pub fix: &'a str,
}

impl Plain<'_> {
    /// Returns the same texts, with the numbers and names for the JSON of the finding.
    pub fn with(self, facts: impl Serialize) -> impl Words {
        WithFacts { texts: self, facts }
    }
}

impl Words for Plain<'_> {
    fn reason(&self) -> String {
        self.reason.to_owned()
    }

    fn why(&self) -> String {
        self.why.to_owned()
    }

    fn fix(&self) -> String {
        self.fix.to_owned()
    }
}

#[derive(Serialize)]
#[serde(transparent)]
struct WithFacts<'a, F> {
    #[serde(skip)]
    texts: Plain<'a>,
    facts: F,
}

impl<F: Serialize> Words for WithFacts<'_, F> {
    fn reason(&self) -> String {
        self.texts.reason()
    }

    fn why(&self) -> String {
        self.texts.why()
    }

    fn fix(&self) -> String {
        self.texts.fix()
    }
}

/// The rule gives the code.
impl<W: Words> Violation for W {
    fn text(&self) -> Text {
        Text {
            code: "",
            reason: self.reason(),
            why: self.why(),
            fix: self.fix(),
        }
    }
}

/// The findings about an object, each once.
#[derive(Debug)]
pub struct Findings<'r> {
    review: &'r Review<'r>,
    /// The code of the rule that runs.
    code: &'static str,
    list: Vec<Finding>,
    /// The positions in `list`, by subject.
    by_subject: BTreeMap<String, Vec<usize>>,
}

impl Findings<'_> {
    /// Returns the code of the rule that runs.
    pub fn code(&self) -> &'static str {
        self.code
    }

    /// Adds a finding, unless there is one with the same code about the same subject.
    pub fn push(&mut self, finding: Finding) {
        let finding = if finding.code.is_empty() {
            Finding {
                code: self.code,
                ..finding
            }
        } else {
            finding
        };

        let alike = self.by_subject.entry(finding.subject.clone()).or_default();
        let is_known = alike
            .iter()
            .any(|position| self.list[*position].identity() == finding.identity());
        if !is_known {
            alike.push(self.list.len());
            self.list.push(finding);
        }
    }

    /// Adds findings, each as [`Findings::push`] does.
    pub fn extend(&mut self, findings: impl IntoIterator<Item = Finding>) {
        findings.into_iter().for_each(|finding| self.push(finding));
    }

    /// Adds the findings about a part of the object, such as a container.
    ///
    /// If Kubernetes refuses a field that the rule needs for this part, that is the finding. The rule goes on with the other parts.
    ///
    /// # Errors
    /// The cluster, or another object, cannot be read.
    pub fn add(
        &mut self,
        findings: Result<impl IntoIterator<Item = Finding>, impl Into<RuleError>>,
    ) -> Result<(), RuleError> {
        if let Some(findings) = self.read(findings)? {
            self.extend(findings);
        }
        Ok(())
    }

    /// Returns a value that the rule needs. If Kubernetes refuses a field in it, adds a finding about that field and returns `None`.
    ///
    /// # Errors
    /// The cluster, or another object, cannot be read.
    pub fn read<T>(
        &mut self,
        value: Result<T, impl Into<RuleError>>,
    ) -> Result<Option<T>, RuleError> {
        match value.map_err(Into::into) {
            Ok(value) => Ok(Some(value)),
            Err(RuleError::Malformed(malformed))
                if finding::is_in(&self.review.object, &malformed) =>
            {
                self.push(finding::malformed(&malformed, &self.review.object));
                Ok(None)
            }
            Err(fault) => Err(fault),
        }
    }
}

/// Returns the declarations of all rules of the policy `P`.
pub fn declarations<P: Rules>() -> Vec<Declaration> {
    let declaration = |&Rule {
                           code,
                           severity,
                           disruptions,
                           page,
                           ..
                       }: &Rule<P>| Declaration {
        code,
        severity,
        disruptions,
        page,
    };
    P::RULES.iter().map(declaration).collect()
}

/// Returns the findings of all rules of the policy. A rule that cannot read a field of the object leaves the others alone.
///
/// # Errors
/// The cluster, or another object, cannot be read.
pub fn judge<P: Rules>(policy: &P, review: &Review<'_>) -> Result<Vec<Finding>, RuleError> {
    let Some(view) = policy.view(review)? else {
        return Ok(Vec::new());
    };
    let mut findings = Findings {
        review,
        code: "",
        list: Vec::new(),
        by_subject: BTreeMap::new(),
    };
    for rule in P::RULES {
        findings.code = rule.code;
        let result = (rule.check)(&view, &mut findings);
        findings.add(result.map(|()| None))?;
    }
    Ok(findings.list)
}
