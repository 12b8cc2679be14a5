//! Judges objects by all policies, each with the other objects of its namespace.

use std::borrow::Cow;
use std::collections::BTreeMap;

use operators::codes::{EXEMPTED, MALFORMED};
use policy::cluster::PODS;
use policy::request::MoreFacts;
use policy::{Finding, Judge, Level, Namespace, Request, Response, Statement};
use sources::{NoteKind, Problem};
use workload::Node;
use workload::controller::Controller;

use crate::deployment::applied::{Applied, InNamespace};
use crate::deployment::created::Policies;
use crate::deployment::old_objects::OldObjects;
use crate::deployment::placeholder;
use crate::deployment::scope::{Treatment, treatment};
use crate::judge::foreign::Foreign;
use crate::judge::own_findings::{refusals, removed_api_version, too_few_standbys};
use crate::judge::translate;
use crate::model::diagnostic::{Diagnostic, Hidden};
use crate::model::report::Report;
use crate::model::scope::Scope;

/// The code of the finding that a policy could not judge an object.
const NOT_JUDGED: &str = "not-judged";

/// The code of all messages of other people's policies, which have no codes.
const MESSAGE: &str = "message";

/// A namespace of an environment, with the policies that judge it.
pub(crate) struct PolicyRun<'a> {
    pub(crate) policies: &'a Policies,
    /// Policies of others.
    pub(crate) foreign: &'a [Box<dyn Foreign>],
    pub(crate) scope: Scope,
    /// The objects before the change that is checked.
    pub(crate) old: &'a OldObjects,
    pub(crate) applied: &'a Applied,
    pub(crate) cluster: &'a InNamespace<'a>,
    pub(crate) namespace: &'a Namespace<'a>,
    /// Returns whether the map needs statements about the object at a position.
    pub(crate) needs_facts: &'a (dyn Fn(usize) -> bool + Sync),
    /// Adds the map's own statements about such an object.
    pub(crate) more_facts: MoreFacts,
}

/// The statements of the policies, each with the position of its object.
pub(crate) type Statements = Vec<(usize, Statement)>;

/// An object with the response of each policy that judges it.
struct Evaluated<'a> {
    position: usize,
    treatment: Treatment,
    request: Request<'a>,
    responses: Vec<Option<Response>>,
}

/// The remarks of all policies about one object, each once.
#[derive(Default)]
struct Remarks {
    /// The fields that have a placeholder, by their JSON Pointers.
    placeholders: BTreeMap<String, String>,
    not_judged: Option<String>,
    judgements: Vec<String>,
}

impl PolicyRun<'_> {
    /// Judges the creation of some objects.
    ///
    /// One policy judges all of them before the next, because the code of all policies does not fit into the caches of a processor.
    pub(crate) fn objects(&self, positions: &[usize]) -> (Vec<Report>, Statements) {
        let mut objects: Vec<Evaluated<'_>> = positions
            .iter()
            .filter_map(|position| self.prepare(*position))
            .collect();
        let mut statements = Statements::new();
        for (name, policy) in self.policies {
            for object in &mut objects {
                let is_judged = self.applied.created.is_judged_by(object.position, name);
                let mut response = is_judged.then(|| {
                    let response = self.evaluate(&**policy, object);
                    self.applied.created.narrow(object.position, name, response)
                });
                let stated = response.iter_mut().flat_map(|own| own.statements.drain(..));
                statements.extend(stated.map(|statement| (object.position, statement)));
                object.responses.push(response);
            }
        }

        let own = positions
            .iter()
            .flat_map(|position| {
                [removed_api_version, too_few_standbys].map(|find| find(self.applied, *position))
            })
            .flatten()
            .chain(
                positions
                    .iter()
                    .flat_map(|position| refusals(self.applied, *position)),
            );
        let mut reports = vec![Report {
            diagnostics: own.collect(),
            ..Report::default()
        }];
        reports.extend(objects.into_iter().map(|object| self.report(object)));
        reports.retain(|report| !report.is_empty());
        (reports, statements)
    }

    /// Returns the object at `position` without responses. `None` if it is not judged.
    fn prepare(&self, position: usize) -> Option<Evaluated<'_>> {
        if self.applied.repeated.contains(&position) {
            return None;
        }

        let treatment = treatment(self.applied.value(position), self.scope);
        (treatment != Treatment::Ignore).then(|| Evaluated {
            position,
            treatment,
            request: if (self.needs_facts)(position) {
                self.applied
                    .request(position)
                    .with_more_facts(self.more_facts)
            } else {
                self.applied.request(position)
            },
            responses: Vec::with_capacity(self.policies.len()),
        })
    }

    fn evaluate(&self, policy: &dyn Judge, object: &Evaluated<'_>) -> Response {
        if self.applied.replaced.contains(&object.position) {
            // The namespace has a later definition of the same name.
            policy.evaluate(&object.request, self.cluster)
        } else {
            policy.evaluate_in(&object.request, self.cluster, self.namespace)
        }
    }

    /// Returns the responses about an object as a report.
    fn report(&self, mut object: Evaluated<'_>) -> Report {
        let position = object.position;
        let source = self.applied.created.source(position);
        let responses = std::mem::take(&mut object.responses);
        let mut report = Report::default();
        let mut remarks = Remarks::default();

        for ((name, policy), response) in self.policies.iter().zip(responses) {
            let Some(response) = response else { continue };

            let mut findings = self.without_placeholders(position, response.findings, &mut remarks);
            self.add_findings_of_update(&**policy, &object, &mut findings);
            for finding in findings {
                let is_out_of_scope = self.is_out_of_scope(&object, &finding);
                let diagnostic = translate::diagnostic(
                    self.applied,
                    position,
                    name,
                    finding,
                    response.explanations,
                );
                report
                    .diagnostics
                    .extend(diagnostic.map(|diagnostic| self.hide(diagnostic, is_out_of_scope)));
            }

            let warnings = response
                .remarks
                .into_iter()
                .map(|message| (Level::Warning, message));
            let refusal = response.refusal.map(|message| (Level::Error, message));
            for (level, message) in warnings.chain(refusal) {
                report.diagnostics.push(self.about(
                    source,
                    (*name).into(),
                    NOT_JUDGED,
                    level,
                    message,
                ));
            }

            remarks.not_judged = remarks.not_judged.or(response.not_judged);
            for note in response.notes {
                if source == position && !remarks.judgements.contains(&note) {
                    remarks.judgements.push(note);
                }
            }
        }

        self.add_notes(source, remarks, &mut report);
        if source == position {
            self.ask_foreign(position, &mut report);
        }
        report
    }

    /// Returns the findings without those about placeholders, which get their values later.
    fn without_placeholders(
        &self,
        position: usize,
        mut findings: Vec<Finding>,
        remarks: &mut Remarks,
    ) -> Vec<Finding> {
        findings.retain(|finding| {
            if finding.code == MALFORMED
                && finding.object.is_none()
                && let Some(text) =
                    placeholder::variable(self.applied.value(position), finding.path)
            {
                remarks.placeholders.insert(finding.path.pointer(), text);
                return false;
            }
            true
        });
        findings
    }

    /// Adds the findings that only the change from the old object has, such as the removal of
    /// several members at once.
    fn add_findings_of_update(
        &self,
        policy: &dyn Judge,
        object: &Evaluated<'_>,
        findings: &mut Vec<Finding>,
    ) {
        let old = self.old.version_of(&self.applied.objects[object.position]);
        let Some(old) = old.filter(|old| *old != self.applied.value(object.position)) else {
            return;
        };

        let update = object.request.clone().as_update_of(old);
        let mut more = policy.evaluate(&update, self.cluster).findings;
        more.retain(|new| {
            let is_same = |known: &Finding| known.code == new.code && known.subject == new.subject;
            !new.is_kept() && !findings.iter().any(is_same)
        });
        findings.append(&mut more);
    }

    fn is_out_of_scope(&self, object: &Evaluated<'_>, finding: &Finding) -> bool {
        // Tools such as kubeadm write the files of static pods.
        let is_static_pod = || {
            let pod = Node::root(self.applied.value(object.position));
            object.request.kind.kind == PODS.kind && Controller::of(&pod) == Ok(Controller::Node)
        };
        object.treatment == Treatment::Count && !finding.is_general
            || finding.is_practice && is_static_pod()
    }

    /// Decides whether the report shows the finding, or only counts it.
    fn hide(&self, mut diagnostic: Diagnostic, is_out_of_scope: bool) -> Diagnostic {
        diagnostic.hidden = match self.scope {
            _ if diagnostic.code == EXEMPTED => Some(Hidden::Suppressed),
            Scope::All => None,
            Scope::Stateful if is_out_of_scope => Some(Hidden::OutOfScope),
            Scope::Stateful => diagnostic.hidden,
        };
        diagnostic
    }

    fn add_notes(&self, position: usize, remarks: Remarks, report: &mut Report) {
        let mut add = |path: &str, kind, message| {
            report
                .notes
                .push(self.applied.note(position, path, kind, message));
        };

        for (path, text) in remarks.placeholders {
            add(
                &path,
                NoteKind::NotJudged,
                format!("{text}: the rules that need it did not run"),
            );
        }
        if let Some(reason) = remarks.not_judged {
            add("", NoteKind::NotJudged, format!("skipped: {reason}"));
        }
        for message in remarks.judgements {
            add("", NoteKind::Judgement, message);
        }
    }

    /// Adds what the policies of others say about an object.
    fn ask_foreign(&self, position: usize, report: &mut Report) {
        for policy in self.foreign {
            match policy.judge(self.applied.value(position), &self.applied.cluster) {
                Ok(messages) => {
                    report
                        .diagnostics
                        .extend(messages.into_iter().map(|(level, message)| {
                            self.about(
                                position,
                                policy.name().to_owned().into(),
                                MESSAGE,
                                level,
                                message,
                            )
                        }));
                }
                Err(error) => report.problems.push(Problem {
                    place: Some(self.applied.objects[position].place("")),
                    message: format!(
                        "{}: {} could not check this object: {error}",
                        self.applied.identities[position].spoken(),
                        policy.name()
                    ),
                }),
            }
        }
    }

    /// Returns a finding about the object at `position` as a whole.
    fn about(
        &self,
        position: usize,
        policy: Cow<'static, str>,
        code: &'static str,
        level: Level,
        message: String,
    ) -> Diagnostic {
        let (object, place) = (
            self.applied.identities[position].clone(),
            self.applied.objects[position].place(""),
        );
        Diagnostic {
            policy,
            level,
            see: None,
            ..Diagnostic::error(code, object, "", place, message)
        }
    }
}
