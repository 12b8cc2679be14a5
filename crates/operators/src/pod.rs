//! The parts of a pod that several operators take from the user, or complete, in the same way.

use policy::{Fact, Statement};
use serde_json::{Value, json};
use workload::{FieldError, Node, Path};

use crate::advice::Advice;
use crate::codes::HEAP_WITHOUT_ROOM;
use crate::created::{Created, ZONE, list};
use crate::facts::Doubt;
use crate::model::COMMAND;

/// Returns the item of a list that has this name.
pub(crate) fn named<'a>(list: &Node<'a>, name: &str) -> Result<Option<Node<'a>>, FieldError> {
    for item in list.items()? {
        if item.text_at("name")? == name || item.text_at("metadata.name")? == name {
            return Ok(Some(item));
        }
    }
    Ok(None)
}

impl Created {
    /// States what becomes of the data in `volume`, a volume of the pod that the user has written. `fix` lets the data last.
    pub(crate) fn data_in(self, volume: &Node<'_>, fix: &str, members: i64) -> Self {
        let is = |kind| volume.value_at(kind).is_some();
        let statement = if is("emptyDir") || is("ephemeral") {
            return self.lose_data(volume.path(), fix);
        } else if is("persistentVolumeClaim") && members < 2 {
            return self.keeps_data(volume.path());
        } else if is("hostPath") {
            Statement::at_risk(Fact::Data, "the data stays on the node if a pod moves", fix)
        } else {
            Statement::unknown(
                Fact::Data,
                "nothing shows that each member has a lasting volume of its own",
                fix,
            )
        };
        self.state(statement.at(volume.path()))
    }

    /// Adds doubts if the user replaces the command or the readiness probe of the container `name`, in the list `containers`.
    pub(crate) fn doubt_overrides(
        mut self,
        containers: &Node<'_>,
        name: &str,
    ) -> Result<Self, FieldError> {
        let Some(container) = named(containers, name)? else {
            return Ok(self);
        };
        let overrides: [(_, &[Fact]); 5] = [
            ("command", COMMAND),
            ("args", COMMAND),
            ("readinessProbe.exec", &[Fact::Readiness]),
            ("readinessProbe.httpGet", &[Fact::Readiness]),
            ("readinessProbe.tcpSocket", &[Fact::Readiness]),
        ];
        for (field, facts) in overrides {
            let field = container.dig(field)?;
            if field.is_present() {
                self.doubts.push(Doubt::unread(field.path(), facts));
            }
        }
        Ok(self)
    }

    /// Gives the container the `options` of a JVM, which come from `field`, and the resources in `part`.
    pub(crate) fn with_heap(
        mut self,
        options: &str,
        field: &Node<'_>,
        part: &Node<'_>,
    ) -> Result<Self, FieldError> {
        let variable = json!({ "name": "JAVA_OPTS", "value": options });
        let (container, resources) = (&mut self.pod()["containers"][0], part.get("resources")?);
        list(&mut container["env"]).push(variable);
        if let Some(value) = resources.value() {
            container["resources"] = value.clone();
        }
        let container = Path::fields("spec.template.spec.containers").index(0);
        self.trace(container.field("resources"), resources.path());

        let text = format!(
            "lower the heap in {} to half of the memory limit, or raise the limit",
            field.path()
        );
        Ok(self.with_advice(Advice::new(&[HEAP_WITHOUT_ROOM], field.path(), text)))
    }

    /// Returns the topology spread constraints that are objects, for an operator that completes them.
    pub(crate) fn constraints(
        &mut self,
    ) -> impl Iterator<Item = &mut serde_json::Map<String, Value>> {
        let all = self
            .object
            .pointer_mut("/spec/template/spec/topologySpreadConstraints");
        all.and_then(Value::as_array_mut)
            .into_iter()
            .flatten()
            .filter_map(Value::as_object_mut)
    }

    /// Returns the zone that all pods must run in, if their `nodeSelector`, or the only term of their node affinity, names one.
    pub fn zone(&self) -> Option<&str> {
        let pod = &self.object["spec"]["template"]["spec"];
        let terms = &pod["affinity"]["nodeAffinity"]["requiredDuringSchedulingIgnoredDuringExecution"]
            ["nodeSelectorTerms"];
        let by_affinity = || {
            let [term] = terms.as_array()?.as_slice() else {
                return None;
            };
            let mut conditions = term["matchExpressions"].as_array()?.iter();
            let condition = conditions.find(|it| it["key"] == ZONE && it["operator"] == "In")?;
            let [zone] = condition["values"].as_array()?.as_slice() else {
                return None;
            };
            zone.as_str()
        };
        // Another scheduler may ignore both.
        let is_obeyed = pod["schedulerName"]
            .as_str()
            .is_none_or(|name| name == "default-scheduler");
        pod["nodeSelector"][ZONE]
            .as_str()
            .or_else(by_affinity)
            .filter(|_| is_obeyed)
    }
}
