//! Steps that many operators take: they label pods, keep them apart, and let them join.

use serde_json::{Value, json};
use workload::Path;

use crate::created::{Created, LOST_DATA, QUORUM, merge};

impl Created {
    /// Gives the pods more labels.
    pub(crate) fn add_labels(&mut self, labels: Value) {
        merge(
            &mut self.object["spec"]["template"]["metadata"]["labels"],
            labels,
        );
    }

    /// Adds a term that requires different domains of `topology_key` for the members.
    pub(crate) fn keep_members_apart(&mut self, topology_key: &str) {
        self.require_apart(&self.peers.clone(), topology_key);
    }

    /// Does the same for the pods with these labels. The terms of the user keep their positions.
    pub(crate) fn require_apart(&mut self, labels: &Value, topology_key: &str) {
        let term =
            json!({ "labelSelector": { "matchLabels": labels }, "topologyKey": topology_key });
        self.add_term("requiredDuringSchedulingIgnoredDuringExecution", term);
    }

    /// Adds a term that prefers different domains of `topology_key` for the members.
    pub(crate) fn prefer_apart(&mut self, topology_key: &str) {
        let term = json!({ "weight": 100, "podAffinityTerm": self.term(topology_key) });
        self.add_term("preferredDuringSchedulingIgnoredDuringExecution", term);
    }

    /// Returns the term that selects the members.
    pub(crate) fn term(&self, topology_key: &str) -> Value {
        json!({ "labelSelector": { "matchLabels": self.peers }, "topologyKey": topology_key })
    }

    /// Appends `term` to a list of the anti-affinity. A field of the user with a wrong type stays, so that a policy reports it.
    fn add_term(&mut self, list: &str, term: Value) {
        let mut field = self.pod();
        for name in ["affinity", "podAntiAffinity", list] {
            if !(field.is_object() || field.is_null()) {
                return;
            }
            field = &mut field[name];
        }
        match field {
            Value::Array(terms) => terms.push(term),
            Value::Null => *field = json!([term]),
            _ => {}
        }
    }

    /// Says that the members do not vote, unless an annotation of the user says otherwise.
    pub(crate) fn without_votes(self) -> Self {
        let annotations = &self.object["metadata"]["annotations"];
        if annotations[format!("quorate.dev/{QUORUM}")].is_null() {
            self.annotate(QUORUM, "none")
        } else {
            self
        }
    }

    /// Says that the pods only pass requests on.
    pub(crate) fn only_forwards(mut self) -> Self {
        self.is_proxy = true;
        self.annotate(QUORUM, "none")
    }

    /// Does the same as [`Self::lose_data`], for a loss that can be meant, as with a cache. A finding is only a warning.
    pub(crate) fn may_lose_data(self, path: Path, text: impl Into<String>) -> Self {
        let mut set = self.lose_data(path, text);
        for advice in set.advice.iter_mut().filter(|it| it.codes == LOST_DATA) {
            advice.may_be_right = true;
        }
        set
    }
}
