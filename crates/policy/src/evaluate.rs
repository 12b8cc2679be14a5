//! The evaluation of a request, which is the same in the checker and in a module.

use std::cell::{LazyCell, RefCell};
use std::sync::Arc;

use serde_json::Value;
use workload::edit::{self, Edit};
use workload::kind::Operation;
use workload::{FieldError, Node, Path, complete};

use crate::cluster::{Cluster, Empty, Host, LookupError, Lookups, Namespace};
use crate::finding::{self, Excuse, Finding, ObjectRef};
use crate::level::Circumstances;
use crate::owner::{Owner, Trust};
use crate::protocol::{SettingsValidationResponse, ValidationResponse};
use crate::request::Request;
use crate::response::Response;
use crate::scope::{self, Exemption};
use crate::settings::{self, Action, CommonSettings, OwnedObjects, SettingsError};
use crate::{Explanations, Notes, Policy, Review, RuleError, limits, mutation, ratchet};

/// The field with the number of replicas, in a Scale and in everything that it scales.
const COUNT: &str = "spec.replicas";

/// A policy with its settings.
#[derive(Debug)]
pub struct Configured<P> {
    policy: P,
    shared: CommonSettings,
}

impl<P: Policy> Configured<P> {
    /// Returns the policy with these settings, a JSON object or `null`.
    ///
    /// # Errors
    /// The first setting with a wrong value.
    pub fn new(settings: &Value) -> Result<Self, SettingsError> {
        let (policy, shared) = settings::read(settings)?;
        Ok(Self { policy, shared })
    }

    /// Judges a request. `cluster` has the objects of its namespace as they are now.
    pub fn evaluate(&self, request: &Request<'_>, cluster: &dyn Cluster) -> Response {
        Evaluation {
            policy: &self.policy,
            shared: &self.shared,
            request,
            cluster,
            namespace: None,
        }
        .run()
    }

    /// Judges the creation of an object that `namespace` already holds, as the checker does for all objects of a namespace.
    pub fn evaluate_in(
        &self,
        request: &Request<'_>,
        cluster: &dyn Cluster,
        namespace: &Namespace<'_>,
    ) -> Response {
        Evaluation {
            policy: &self.policy,
            shared: &self.shared,
            request,
            cluster,
            namespace: Some(namespace),
        }
        .run()
    }
}

/// Answers the operation `validate` of the Kubewarden protocol for the policy `P`: `{"request": ..., "settings": ...}` in, a
/// `ValidationResponse` out, as JSON. A request that cannot be read is denied with the reason.
pub fn validate<P: Policy>(payload: &[u8], host: &dyn Host) -> Vec<u8> {
    let answer = match serde_json::from_slice::<Value>(payload) {
        Ok(payload) => {
            let of_cluster = payload["settings"][settings::LOOK_UPS] == settings::OF_CLUSTER;
            let lookups =
                |namespace| Lookups::new(host, namespace).from_lists_of_cluster(of_cluster);
            answer::<P>(&payload, &|namespace| Box::new(lookups(namespace)))
        }
        Err(error) => unreadable::<P>(&error.to_string()),
    };
    serde_json::to_vec(&answer).unwrap_or_default()
}

/// Returns the objects of the namespace of this name.
pub type Clusters<'a> = dyn Fn(&'a str) -> Box<dyn Cluster + 'a> + 'a;

/// Does the same as [`validate`] with parsed values, and objects from `clusters`.
pub fn validate_value<'a, P: Policy>(payload: &'a Value, clusters: &Clusters<'a>) -> Value {
    serde_json::to_value(answer::<P>(payload, clusters)).unwrap_or_default()
}

fn answer<'a, P: Policy>(payload: &'a Value, clusters: &Clusters<'a>) -> ValidationResponse {
    let policy = match Configured::<P>::new(payload.get("settings").unwrap_or(&Value::Null)) {
        Ok(policy) => policy,
        Err(error) => return Response::refusal(&error.to_string()).into_answer(P::NAME, None),
    };
    let Some(request) = payload.get("request") else {
        return unreadable::<P>("request: Required value");
    };
    match Request::read(request) {
        Ok(request) => {
            let cluster = clusters(request.namespace_of());
            let mut response = policy.evaluate(&request, &*cluster);
            response.is_incomplete |= cluster.has_failed();
            response.footer = policy.shared.message;
            response.into_answer(P::NAME, received(&request))
        }
        Err(malformed) => unreadable::<P>(&malformed.to_string()),
    }
}

fn unreadable<P: Policy>(reason: &str) -> ValidationResponse {
    Response::refusal(&format!("the admission request cannot be read: {reason}"))
        .into_answer(P::NAME, None)
}

/// Answers the operation `validate_settings` for the policy `P`: the settings in, a `SettingsValidationResponse` out, as JSON.
pub fn validate_settings<P: Policy>(payload: &[u8]) -> Vec<u8> {
    let settings: Result<Value, _> = serde_json::from_slice(payload);
    let read = settings.map_err(|error| SettingsError::new("", format!("cannot be read: {error}")));
    let error = read
        .and_then(|settings| Configured::<P>::new(&settings))
        .err();
    let answer = SettingsValidationResponse {
        valid: error.is_none(),
        message: error.map(|error| error.to_string()),
    };
    serde_json::to_vec(&answer).unwrap_or_default()
}

/// Returns the object that the paths and edits of findings refer to. A Scale has only a count, so it is left out.
pub fn received<'a>(request: &Request<'a>) -> Option<&'a Value> {
    match request.operation {
        _ if request.is_scale() => None,
        Operation::Delete => request.old_object,
        _ => request.object,
    }
}

/// The object before and after the request, completed as the API server would complete it.
struct States {
    new: Arc<Value>,
    old: Option<Arc<Value>>,
    /// The scaled object, if the request is a scale.
    scaled: Option<ObjectRef>,
}

struct Evaluation<'a, 'r, P> {
    policy: &'a P,
    shared: &'a CommonSettings,
    request: &'a Request<'r>,
    cluster: &'a dyn Cluster,
    namespace: Option<&'a Namespace<'a>>,
}

impl<P: Policy> Evaluation<'_, '_, P> {
    fn run(&self) -> Response {
        let request = self.request;
        if !scope::concerns(self.policy, request) || scope::cleans_up(request) {
            return Response::default();
        }
        if let Err(reason) = request.check_objects() {
            return Response::refusal(&reason);
        }
        if scope::is_exempt(request, self.shared) {
            return Response::default();
        }
        // The checker has no deadline, and no other users who wait.
        if self.namespace.is_none()
            && let Some(reason) = limits::exceeded(request)
        {
            return if self.shared.action == Action::Warn && !request.is_audit() {
                Response::remark(finding::one_line(&reason))
            } else {
                Response::refusal(&reason)
            };
        }

        if request.is_scale() {
            return match self.scale_states() {
                Ok(Some(states)) => {
                    self.judge_states(&states.new, states.old.as_deref(), states.scaled.as_ref())
                }
                // The scaled object is gone, or going.
                Ok(None) => Response::default(),
                Err(error) => not_judged::<P>(&error),
            };
        }
        let complete =
            |object| complete::complete(request.target_group(), request.target_kind(), object);
        match (
            request.operation,
            request.completed_object(),
            request.old_object,
        ) {
            (Operation::Delete, _, Some(old)) => self.judge_states(&complete(old), None, None),
            (Operation::Delete, _, None) | (_, None, _) => Response::default(),
            (_, Some(new), None) => self.judge_states(new, None, None),
            (_, Some(new), Some(old)) => self.judge_states(new, Some(&complete(old)), None),
        }
    }

    /// Returns the scaled object with the new count, and with the old one. The request itself has nothing but the count.
    fn scale_states(&self) -> Result<Option<States>, LookupError> {
        let request = self.request;
        let Some(scale) = request.object else {
            return Ok(None);
        };
        let (group, kind, name) = (
            request.target_group(),
            request.target_kind(),
            request.name_of(),
        );
        let version = if request.resource.version.is_empty() {
            "v1"
        } else {
            request.resource.version
        };
        let api_version = if group.is_empty() {
            version.to_owned()
        } else {
            format!("{group}/{version}")
        };
        let Some(object) = self.cluster.get(&api_version, kind, name)? else {
            return Ok(None);
        };
        if scope::is_being_deleted(&object) {
            return Ok(None);
        }
        let with_count_of = |scale: &Value| {
            // A Scale without a count means 0: the field has `omitempty` in `k8s.io/api/autoscaling/v1`.
            let count = scale
                .pointer("/spec/replicas")
                .filter(|count| !count.is_null())
                .cloned();
            let mut object = Value::clone(&object);
            // Only fails if `spec` is no object, which no stored object has.
            drop(edit::apply(
                &mut object,
                &[Edit::set(
                    Path::fields(COUNT),
                    count.unwrap_or_else(|| 0.into()),
                )],
            ));
            Arc::new(complete::complete(group, kind, &object).into_owned())
        };
        Ok(Some(States {
            new: with_count_of(scale),
            old: request.old_object.map(with_count_of),
            scaled: Some(ObjectRef {
                api_version,
                kind: kind.to_owned(),
                namespace: Some(request.namespace_of().to_owned()),
                name: Some(name.to_owned()),
            }),
        }))
    }

    fn judge_states(
        &self,
        new: &Value,
        old: Option<&Value>,
        scaled: Option<&ObjectRef>,
    ) -> Response {
        let object = Node::root(new);
        let (owner, exemption) = self.surroundings(&object);
        // Each question costs the API server a request, so it is only asked if its answer matters.
        let trust = LazyCell::new(|| {
            owner.map_or(Trust::Refused, |owner| {
                owner.trust(self.request, self.shared, self.cluster)
            })
        });
        if self.shared.owned_objects == OwnedObjects::Ignore && trust.is_given() {
            return Response::default();
        }
        if exemption.applies {
            return respond::<P>(exemption.warning.into_iter().collect(), None, scaled);
        }
        let circumstances = Circumstances {
            request: self.request,
            shared: self.shared,
            old,
            trust: &|| match self.shared.owned_objects {
                OwnedObjects::Enforce => Trust::Refused,
                _ => *trust,
            },
            is_new_code: crate::is_new::<P>,
        };

        let notes = RefCell::default();
        let (mut findings, incomparable) =
            match self.assess(new, &circumstances, self.namespace, &notes) {
                Ok(assessed) => assessed,
                Err(error) => return not_judged::<P>(&error),
            };
        if findings.iter().any(Finding::is_error)
            && scope::debugs_exempt_workload(P::NAME, self.request, self.shared, self.cluster)
        {
            return Response::default();
        }

        let mut remarks = Vec::new();
        let mut mutated_object = None;
        if let Some((mutated, changes)) = mutation::apply(P::NAME, &findings, new, &circumstances)
            // A controller would undo the change of anything but a pod, or create the object again and again.
            && (self.request.is_about_pod() || !trust.is_given())
            && let Some(remaining) = self.remaining(&mutated, &circumstances)
        {
            (findings, remarks, mutated_object) = (remaining, changes, Some(mutated));
        }

        let owner = owner.filter(|_| self.shared.owned_objects == OwnedObjects::Warn);
        let is_owned = |finding: &Finding| finding.excuse == Some(Excuse::Owner);
        if let Some(owner) = owner
            && findings.iter().any(is_owned)
            && *trust == Trust::Assumed
        {
            remarks.push(unverified::<P>(&owner));
        }
        if let Some(error) = &incomparable {
            remarks.push(format!(
                "{} cannot tell which errors are new: {error}",
                P::NAME
            ));
        }

        findings.extend(exemption.warning);
        let notes = notes.into_inner();
        Response {
            remarks,
            mutated_object,
            is_incomplete: incomparable.is_some(),
            notes: notes.explanations,
            not_judged: notes.not_judged,
            statements: notes.statements,
            ..respond::<P>(findings, owner, scaled)
        }
    }

    /// Returns the findings about a state of the object at their levels, and the error if the old state could not be judged.
    fn assess(
        &self,
        state: &Value,
        circumstances: &Circumstances<'_>,
        namespace: Option<&Namespace<'_>>,
        notes: &RefCell<Notes>,
    ) -> Result<(Vec<Finding>, Option<LookupError>), LookupError> {
        let (request, old) = (self.request, circumstances.old);
        let mut findings = self.judge(state, old, namespace, notes)?;
        let incomparable = old.and_then(|old| {
            let before = || self.judge(old, None, None, &RefCell::default());
            ratchet::mark_kept(&mut findings, circumstances, state, before).err()
        });

        if request.dry_run && findings.iter().any(Finding::is_error) {
            let alone = Namespace::with(&Empty, request, state);
            let own = self.judge(state, old, Some(&alone), &RefCell::default())?;
            let own: Vec<_> = own.iter().filter(|it| it.is_error()).collect();
            for finding in &mut findings {
                finding.needs_look_ups = own.iter().all(|it| it.identity() != finding.identity());
            }
        }
        circumstances.decide(&mut findings);
        Ok((findings, incomparable))
    }

    /// Returns the findings that the mutated object still has. Returns `None` if they deny it, so that the user sees all errors.
    fn remaining(
        &self,
        mutated: &Value,
        circumstances: &Circumstances<'_>,
    ) -> Option<Vec<Finding>> {
        let (group, kind) = (self.request.target_group(), self.request.target_kind());
        let completed = complete::complete(group, kind, mutated);
        match self.assess(&completed, circumstances, None, &RefCell::default()) {
            Ok((findings, None)) if !findings.iter().any(Finding::is_error) => Some(findings),
            _ => None,
        }
    }

    /// Returns the owner of the object and its exemption. An object of which these cannot be read is not judged further.
    fn surroundings<'o>(&self, object: &Node<'o>) -> (Option<Owner<'o>>, Exemption) {
        let read = || {
            let exemption = scope::exemption(P::NAME, object, self.shared)?;
            let is_silent = exemption.applies && exemption.warning.is_none();
            let owner = if is_silent {
                None
            } else {
                Owner::of(object, self.request, self.shared)?
            };
            Ok((owner, exemption))
        };
        read().unwrap_or_else(|malformed: FieldError| {
            let warning = Some(finding::malformed(&malformed, object));
            (
                None,
                Exemption {
                    applies: true,
                    warning,
                },
            )
        })
    }

    /// Asks the rule about one state of the object. A field that Kubernetes refuses is a finding, too.
    fn judge(
        &self,
        state: &Value,
        old: Option<&Value>,
        namespace: Option<&Namespace<'_>>,
        notes: &RefCell<Notes>,
    ) -> Result<Vec<Finding>, LookupError> {
        let object = Node::root(state);
        let own;
        let namespace = if let Some(namespace) = namespace {
            namespace
        } else {
            own = Namespace::with(self.cluster, self.request, state);
            &own
        };
        let old_node = old.map(Node::root);
        let review = Review {
            request: self.request,
            shared: self.shared,
            object,
            old: old_node,
            namespace,
            notes,
        };
        let findings = match self.policy.judge(&review) {
            Ok(findings) => findings,
            Err(RuleError::Malformed(malformed)) if finding::is_in(&object, &malformed) => {
                vec![finding::malformed(&malformed, &object)]
            }
            // A field that was wrong before must not block the UPDATE that corrects it.
            Err(RuleError::Malformed(_)) if old.is_some() => {
                return self.judge(state, None, Some(namespace), notes);
            }
            Err(RuleError::Malformed(malformed)) => {
                return Err(LookupError::Malformed(malformed.to_string()));
            }
            Err(RuleError::Lookup(error)) => return Err(error),
        };

        // A statement that would have lowered a fact may be missing after an error.
        let state_facts = || {
            self.policy.state_facts(&review, &findings)?;
            (self.request.more_facts)(P::NAME, &review)
        };
        if self.request.asks_for_facts() && state_facts().is_err() {
            let statements = &mut notes.borrow_mut().statements;
            statements.retain(|statement| !statement.is_shown());
        }
        Ok(scope::retain(findings, self.request, state, self.shared))
    }
}

/// Returns the response with these findings. If the object has an owner, their advice points to it.
fn respond<P: Policy>(
    mut findings: Vec<Finding>,
    owner: Option<Owner<'_>>,
    scaled: Option<&ObjectRef>,
) -> Response {
    for finding in &mut findings {
        let is_count = finding.path == Path::fields(COUNT);
        if finding.object.is_none() && !is_count {
            // The count is in the Scale that was sent, everything else in the scaled object.
            finding.object = scaled.cloned();
        }
        if let Some(owner) = &owner {
            finding.point_to_owner(owner.advice(is_count));
        }
    }
    // The text would be a part of the module.
    Response {
        findings,
        explanations: Explanations {
            pages: P::EXPLANATIONS.pages,
            ..Explanations::NONE
        },
        ..Response::default()
    }
}

/// Returns the warning that errors were accepted for an owner that could not be verified.
fn unverified<P: Policy>(owner: &Owner<'_>) -> String {
    finding::one_line(&format!(
        "{} cannot verify that this request comes from the operator of {}; let the policy server create SubjectAccessReviews, or name the operators in the setting operators",
        P::NAME,
        owner.kind
    ))
}

/// Returns the answer that accepts the request, because a look-up has failed.
fn not_judged<P: Policy>(error: &LookupError) -> Response {
    Response {
        is_incomplete: true,
        ..Response::remark(format!("{} could not check this object: {error}", P::NAME))
    }
}
