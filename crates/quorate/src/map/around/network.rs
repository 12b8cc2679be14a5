//! The `NetworkPolicies` that keep members from reaching each other, or from looking up names.
//!
//! A pod is open in a direction until a policy selects it for that direction. Then the rules of all such policies add up. Source:
//! `NetworkPolicySpec` in `k8s.io/api/networking/v1/types.go`.

use policy::Disruption;
use policy::fact::{Fact, Statement};
use serde_json::Value;
use workload::catalogue;
use workload::container::Port;
use workload::selector::{Answer, Labels, Selector};
use workload::{FieldError, Node};

use crate::map::around::objects::{Around, Object, Workload};

/// The label that every namespace has, with its own name.
const NAMESPACE_NAME: &str = "kubernetes.io/metadata.name";
/// The ports on which the pods of a cluster's DNS listen; the second is that of `OpenShift`.
const DNS_PORTS: [i64; 2] = [53, 5353];

/// The policies of network plugins that can allow or deny more, with the field that selects their pods if it is a label selector.
const OTHER_POLICIES: [(&str, &str, Option<&str>); 6] = [
    (
        "cilium.io/v2",
        "CiliumNetworkPolicy",
        Some("spec.endpointSelector"),
    ),
    ("cilium.io/v2", "CiliumClusterwideNetworkPolicy", None),
    ("projectcalico.org/v3", "NetworkPolicy", None),
    ("projectcalico.org/v3", "GlobalNetworkPolicy", None),
    ("crd.projectcalico.org/v1", "GlobalNetworkPolicy", None),
    (
        "policy.networking.k8s.io/v1alpha1",
        "AdminNetworkPolicy",
        None,
    ),
];

#[derive(Clone, Copy, PartialEq, Eq)]
enum Direction {
    Ingress,
    Egress,
}

/// The other end of a connection, and the port that the connection goes to.
#[derive(Clone, Copy)]
enum Traffic<'a> {
    /// Another member; on any port if there is no number.
    Member(&'a Workload<'a>, Option<i64>),
    Dns,
}

/// The policies that isolate the pods of a workload in one direction.
struct Isolation<'a> {
    around: &'a Around<'a>,
    workload: &'a Workload<'a>,
    direction: Direction,
    policies: Vec<Object<'a>>,
}

pub(super) fn statements(around: &Around<'_>, workload: &Workload<'_>) -> Vec<Statement> {
    // Most plugins apply no policy to pods in the network of their node.
    if around.members() < 2 || workload.pod.boolean_at("hostNetwork") == Ok(Some(true)) {
        return Vec::new();
    }

    let mut statements = of_other_policies(around, workload);
    let policies = around.list("networking.k8s.io/v1", "NetworkPolicy", workload.namespace);
    for direction in [Direction::Ingress, Direction::Egress] {
        let has_own_policy = workload.created.is_some_and(|it| it.admits_members);
        if direction == Direction::Ingress && has_own_policy {
            continue;
        }

        let mut isolation = Isolation {
            around,
            workload,
            direction,
            policies: Vec::new(),
        };
        for policy in &policies {
            statements.extend(policy.states(Fact::OneCluster, || {
                isolation.add(policy)?;
                Ok(None)
            }));
        }
        statements.extend(isolation.statement());
    }
    statements
}

/// Returns the doubt about policies of network plugins that select the members, and the assumption about those that may.
fn of_other_policies(around: &Around<'_>, workload: &Workload<'_>) -> Vec<Statement> {
    let mut statements = Vec::new();
    for (policy, selector) in other_policies(around, workload) {
        let selector = selector.and_then(|field| policy.node.dig(field).ok());
        let statement = if selector.is_some_and(|it| workload.is_selected(Selector::read(&it))) {
            let name = policy.spoken();
            let reason = format!("Quorate does not read {name}, which selects the members");
            let settle = "check that it lets the members reach each other and DNS";
            Statement::doubt("unread-network-policy", Fact::OneCluster, reason, settle)
        } else {
            let kind = &policy.identity.kind;
            let reason = format!("Quorate reads no {kind} of a network plugin");
            let running = around.only(workload.replicas, workload, reason);
            running.assuming(format!("no {kind} separates the members"))
        };
        statements.push(policy.has(statement));
    }
    statements.dedup_by(|one, other| one.is_shown() && one.assumes == other.assumes);
    statements
}

fn other_policies<'a>(
    around: &Around<'a>,
    workload: &Workload<'_>,
) -> Vec<(Object<'a>, Option<&'static str>)> {
    let mut policies = Vec::new();
    for (api_version, kind, selector) in OTHER_POLICIES {
        for namespace in [workload.namespace, ""] {
            let listed = around.list(api_version, kind, namespace);
            policies.extend(listed.into_iter().map(|policy| (policy, selector)));
        }
    }
    policies
}

impl<'a> Isolation<'a> {
    /// Adds the policy if it selects the pods for this direction.
    fn add(&mut self, policy: &Object<'a>) -> Result<(), FieldError> {
        let spec = policy.node.get("spec")?;
        let types = spec.strings_at("policyTypes")?;
        // The default: `SetDefaults_NetworkPolicy` in `pkg/apis/networking/v1/defaults.go`.
        let has_direction = match self.direction {
            Direction::Ingress => types.is_empty() || types.contains(&"Ingress"),
            Direction::Egress if types.is_empty() => !spec.items_at("egress")?.is_empty(),
            Direction::Egress => types.contains(&"Egress"),
        };
        let selects = matches(&spec.get("podSelector")?, &self.workload.labels)?;
        if has_direction && selects != Answer::No {
            self.policies.push(*policy);
            // Reading the rules once shows a wrong field with its policy.
            self.is_allowed_by(policy, Traffic::Member(self.workload, Some(0)))?;
        }
        Ok(())
    }

    /// Returns the statement about the first traffic that the policies do not certainly allow.
    fn statement(&self) -> Option<Statement> {
        let policy = self.policies.first()?;
        let is_peer = |peer: &&Workload<'_>| {
            peer.replicas > i64::from(peer.position == self.workload.position)
        };
        let mut peers = self.around.workloads.iter().filter(is_peer);
        let statement = peers.find_map(|peer| self.between_members(peer));
        let statement = statement
            .or_else(|| self.to_dns())
            .or_else(|| self.beyond_the_namespace())?;

        let place = policy.node.get("spec").ok()?.path();
        Some(policy.has(statement.at(place)))
    }

    fn between_members(&self, peer: &Workload<'a>) -> Option<Statement> {
        let listener = self.listener(peer);
        let needed = self.peer_ports();
        let votes = self.around.system.votes == Some(true);
        let declared = served_ports(listener);

        // The catalogue has the defaults. If it has none, any declared port may be the one for members.
        let guessed = declared.iter().filter(|_| needed.is_empty() && votes);
        let ports = needed.iter().chain(guessed).copied().map(Some);
        let (port, answer) = [None]
            .into_iter()
            .chain(ports)
            .map(|port| (port, self.allows(Traffic::Member(peer, port))))
            .find(|(_, answer)| *answer != Answer::Yes)?;

        let is_needed = match port {
            Some(port) => needed.contains(&port) && declared.contains(&port),
            None => votes,
        };
        let traffic = match (self.direction, port) {
            (Direction::Ingress, Some(port)) => format!("ingress from members on port {port}"),
            (Direction::Ingress, None) => "ingress from members".to_owned(),
            (Direction::Egress, Some(port)) => format!("egress to members on port {port}"),
            (Direction::Egress, None) => "egress to members".to_owned(),
        };
        let fix = format!("allow {traffic} by a rule with their podSelector");
        let statement = self.denial(&traffic, answer, is_needed, fix);
        let workload_is_operated = self.workload.created.is_some() && !votes;
        // Members without votes need no others to come back. But if no port is open, no standby follows, and no client writes.
        let is_closed = answer == Answer::No && (port.is_none() || workload_is_operated);
        Some(statement.during(if is_closed {
            &[Disruption::Always]
        } else {
            &[]
        }))
    }

    /// Returns the doubt if the pods may need the API server, a key in the cloud or their operator, and no rule reaches that far.
    fn beyond_the_namespace(&self) -> Option<Statement> {
        let workload = self.workload;
        let has_token = workload.pod.boolean_at("automountServiceAccountToken") != Ok(Some(false));
        let has_account = workload.has_account() && has_token;
        let is_operated = workload.created.is_some();
        let (rules, peers, traffic) = match self.direction {
            Direction::Egress if has_account || is_operated => {
                ("spec.egress", "to", "egress to the API server or a cloud")
            }
            Direction::Ingress if is_operated => {
                ("spec.ingress", "from", "ingress from the operator")
            }
            _ => return None,
        };

        // An operator asks its pods on a port of its own.
        let mut of_members = self.peer_ports();
        of_members.retain(|_| self.direction == Direction::Ingress);

        let reaches = |rule: &Node<'_>| {
            let ports = rule.items_at("ports").unwrap_or_default();
            let is_for_others = |port: &Node<'_>| {
                port.value_at("port")
                    .and_then(Value::as_i64)
                    .is_some_and(|it| DNS_PORTS.contains(&it) || of_members.contains(&it))
            };
            let peers = rule.items_at(peers).unwrap_or_default();
            let is_far = |peer: &Node<'_>| {
                peer.value_at("ipBlock")
                    .or(peer.value_at("namespaceSelector"))
                    .is_some()
            };
            (peers.is_empty() || peers.iter().any(is_far))
                && (ports.is_empty() || !ports.iter().all(is_for_others))
        };
        let mut all = self
            .policies
            .iter()
            .flat_map(|it| it.node.items_at(rules).unwrap_or_default());
        (!all.any(|rule| reaches(&rule))).then(|| {
            let fix = format!("allow {traffic}, if the members need it");
            let statement = self.denial(traffic, Answer::No, false, fix);
            statement.during(&[Disruption::Always])
        })
    }

    fn peer_ports(&self) -> Vec<i64> {
        let known = self.around.system.system.and_then(catalogue::system);
        let ports = known.into_iter().flat_map(|known| known.peer_ports);
        ports.copied().map(i64::from).collect()
    }

    fn to_dns(&self) -> Option<Statement> {
        let answer = self.allows(Traffic::Dns);
        let fix = "allow egress to UDP and TCP port 53 in the namespace of the cluster's DNS";
        // Members that know each other by address need no names.
        (self.direction == Direction::Egress && answer != Answer::Yes)
            .then(|| self.denial("egress to DNS", answer, false, fix.to_owned()))
    }

    /// Returns the statement that `traffic` is not allowed. It refutes the fact only if nothing that Quorate cannot see may allow it.
    fn denial(&self, traffic: &str, answer: Answer, is_needed: bool, fix: String) -> Statement {
        let policy = self
            .policies
            .first()
            .map(Object::spoken)
            .unwrap_or_default();
        let certainly = if answer == Answer::No {
            ""
        } else {
            "certainly "
        };
        let reason =
            format!("{policy} isolates the members, and no rule {certainly}allows {traffic}");

        let is_complete = self.workload.created.is_none()
            && other_policies(self.around, self.workload).is_empty();
        if answer == Answer::No && is_needed && is_complete {
            Statement::refuted(Fact::OneCluster, reason, fix)
        } else {
            Statement::doubt("network-policy", Fact::OneCluster, reason, fix)
        }
    }

    /// Returns the workload that a connection with `peer` goes to.
    fn listener<'w>(&'w self, peer: &'w Workload<'w>) -> &'w Workload<'w> {
        match self.direction {
            Direction::Ingress => self.workload,
            Direction::Egress => peer,
        }
    }

    fn allows(&self, traffic: Traffic<'_>) -> Answer {
        let of_policy = |policy| {
            self.is_allowed_by(policy, traffic)
                .unwrap_or(Answer::Unknown)
        };
        any(self.policies.iter().map(of_policy))
    }

    fn is_allowed_by(
        &self,
        policy: &Object<'_>,
        traffic: Traffic<'_>,
    ) -> Result<Answer, FieldError> {
        let (rules, peers) = match self.direction {
            Direction::Ingress => ("spec.ingress", "from"),
            Direction::Egress => ("spec.egress", "to"),
        };
        let mut answers = Vec::new();
        for rule in policy.node.items_at(rules)? {
            let has_peer = any_or_empty(&rule.get(peers)?, |peer| self.has_peer(peer, traffic))?;
            let has_port = any_or_empty(&rule.get("ports")?, |port| self.has_port(port, traffic))?;
            answers.push(has_peer.and(has_port));
        }

        // A policy that selects members by their names may leave some out.
        let selects = matches(&policy.node.dig("spec.podSelector")?, &self.workload.labels)?;
        Ok(any(answers).and(selects))
    }

    /// Returns whether an item of `from` or `to` selects the other end.
    fn has_peer(&self, item: &Node<'_>, traffic: Traffic<'_>) -> Result<Answer, FieldError> {
        let [block, namespaces, pods] = [
            item.get("ipBlock")?,
            item.get("namespaceSelector")?,
            item.get("podSelector")?,
        ];
        let Traffic::Member(peer, _) = traffic else {
            // The place of DNS differs between clusters, so each rule that leaves the namespace counts.
            let is_beside_dns = self.workload.namespace == "kube-system";
            return Ok(answer(
                block.is_present() || namespaces.is_present() || is_beside_dns,
            ));
        };
        if block.is_present() {
            // The addresses of pods are not known, and some plugins never match pods by address.
            return Ok(Answer::Unknown);
        }

        let in_namespace = if namespaces.is_present() {
            let selector = Selector::read(&namespaces)?;
            selector.matches(&self.namespace_labels(peer, &selector))
        } else {
            answer(peer.namespace == self.workload.namespace)
        };
        Ok(in_namespace.and(matches(&pods, &peer.labels)?))
    }

    /// Returns the labels of the namespace of `peer`. Without the Namespace, it may have each that `selector` reads.
    fn namespace_labels(&self, peer: &Workload<'_>, selector: &Selector) -> Labels {
        let namespace = self.around.find("v1", "Namespace", "", peer.namespace);
        let written = namespace.and_then(|it| it.node.string_map_at("metadata.labels").ok());
        let mut labels = Labels::new(written.as_deref().unwrap_or_default());
        if written.is_none() {
            for requirement in selector.requirements() {
                labels.set_perhaps(&requirement.key);
            }
        }

        let manifest = &self.around.applied.objects[peer.position];
        if manifest.identity.namespace.is_some() {
            labels.set(NAMESPACE_NAME, peer.namespace);
        } else {
            labels.set_unknown(NAMESPACE_NAME);
        }
        labels
    }

    /// Returns whether an item of `ports` has the port of the traffic.
    fn has_port(&self, item: &Node<'_>, traffic: Traffic<'_>) -> Result<Answer, FieldError> {
        let protocol = item.string_at("protocol")?.unwrap_or("TCP");
        let port = item.get("port")?;
        let name = port.value().and_then(Value::as_str);
        let (first, last) = match name {
            Some(_) => (1, 0),
            None => port.int64()?.map_or((0, i64::MAX), |port| (port, port)),
        };
        let range = first..=item.get("endPort")?.int64()?.unwrap_or(last);

        Ok(answer(match traffic {
            Traffic::Dns => {
                let has_number = DNS_PORTS.iter().any(|port| range.contains(port));
                protocol == "UDP" && (has_number || name == Some("dns"))
            }
            Traffic::Member(_, None) => protocol == "TCP",
            Traffic::Member(peer, Some(port)) => {
                let listener = self.listener(peer);
                let is_named = |it: &Port<'_>| {
                    it.name == name && it.container_port.map(i64::from) == Some(port)
                };
                let has_name = name.is_some() && listener.ports.iter().any(is_named);
                protocol == "TCP" && (range.contains(&port) || has_name)
            }
        }))
    }
}

/// Returns the TCP ports that the containers of a workload declare, without those that are named for metrics.
fn served_ports(workload: &Workload<'_>) -> Vec<i64> {
    let is_for_metrics = |port: &Port<'_>| {
        let name = port.name.unwrap_or_default();
        ["metrics", "jmx", "prom", "exporter"]
            .iter()
            .any(|word| name.contains(word))
    };
    let ports = workload.ports.iter();
    ports
        .filter(|port| port.protocol == "TCP" && !is_for_metrics(port))
        .filter_map(|port| port.container_port.map(i64::from))
        .collect()
}

/// Returns whether the selector of a policy matches. An absent one matches all pods.
fn matches(selector: &Node<'_>, labels: &Labels) -> Result<Answer, FieldError> {
    if selector.is_absent() {
        return Ok(Answer::Yes);
    }
    Ok(Selector::read(selector)?.matches(labels))
}

/// Returns whether an item of a list matches. An empty list matches everything.
fn any_or_empty(
    list: &Node<'_>,
    matches: impl Fn(&Node<'_>) -> Result<Answer, FieldError>,
) -> Result<Answer, FieldError> {
    let answers: Vec<Answer> = list
        .items()?
        .iter()
        .map(matches)
        .collect::<Result<_, _>>()?;
    Ok(if answers.is_empty() {
        Answer::Yes
    } else {
        any(answers)
    })
}

fn any(answers: impl IntoIterator<Item = Answer>) -> Answer {
    let better = |best, next| match (best, next) {
        (Answer::Yes, _) | (_, Answer::No) => best,
        _ => next,
    };
    answers.into_iter().fold(Answer::No, better)
}

fn answer(is_true: bool) -> Answer {
    if is_true { Answer::Yes } else { Answer::No }
}
