//! Reads a `HelmChart` of K3s or RKE2, with its `HelmChartConfig`.
//!
//! Source: `pkg/controllers/chart/chart.go` in <https://github.com/k3s-io/helm-controller>.

use std::sync::Arc;

use cluster::DEFAULT_NAMESPACE;
use serde_json::Value;

use crate::helm::charts::ChartName;
use crate::helm::template::HelmOptions;
use crate::model::json::{list, plain, text, texts};
use crate::model::object::Object;
use crate::model::reason::{Cause, Reason};
use crate::releases::fields::Fields;
use crate::releases::release::{Deployed, Release};
use crate::releases::repository::{Chart, Repository};
use crate::releases::values::{Values, entry, escape_commas, without_values_of};

const SPEC: Fields = Fields {
    read: &[
        "chart",
        "repo",
        "set",
        "targetNamespace",
        "values",
        "valuesContent",
        "valuesSecrets",
        "version",
    ],
    without_effect: &[
        "authPassCredentials",
        "authSecret",
        "backOffLimit",
        "bootstrap",
        "createNamespace",
        "dockerRegistrySecret",
        "driver",
        "failurePolicy",
        "forceConflicts",
        "helmVersion",
        "insecureSkipTLSVerify",
        "jobImage",
        "plainHTTP",
        "podSecurityContext",
        "repoCA",
        "repoCAConfigMap",
        "securityContext",
        "serverSide",
        "takeOwnership",
        "timeout",
    ],
};

const CONFIG: Fields = Fields {
    read: &["values", "valuesContent", "valuesSecrets"],
    without_effect: &["failurePolicy", "forceConflicts", "serverSide"],
};

/// Reads a `HelmChart`.
pub(super) fn read(
    object: &Arc<Object>,
    value: &Value,
    repository: &Repository<'_>,
) -> Result<Deployed, Reason> {
    let spec = &value["spec"];
    SPEC.check(spec, "spec")?;
    let name = object.identity.name.as_deref().unwrap_or_default();
    let own_namespace = object.identity.namespace.as_deref();

    let mut deployed = Deployed::default();
    let mut values = files(object, value, repository, &mut deployed.notes)?;
    if let Some((holder, config)) = repository.find(object, "HelmChartConfig", name, own_namespace)
    {
        CONFIG.check(&config["spec"], "the HelmChartConfig's spec")?;
        values.extend(files(holder, config, repository, &mut deployed.notes)?);
    }

    for (name, value) in spec["set"].as_object().into_iter().flatten() {
        let text = plain(value);
        let is_typed =
            value.is_number() || ["true", "false", "null"].contains(&text.to_lowercase().as_str());
        let flag = if is_typed { "--set" } else { "--set-string" };
        let pointer = format!("/spec/set/{}", workload::path::escape(name));
        let text = escape_commas(&text);
        values.push(Values::set(object, pointer, flag, name, &text));
    }

    let namespace = text(spec, "/targetNamespace").or(own_namespace);
    deployed.releases.push(Release {
        name: name.to_owned(),
        namespace: namespace.unwrap_or(DEFAULT_NAMESPACE).to_owned(),
        chart: Chart::Named(chart(spec)?),
        values,
        options: HelmOptions::default(),
        place: object.place(""),
        changes: None,
    });
    Ok(deployed)
}

fn chart(spec: &Value) -> Result<ChartName, Reason> {
    let chart = text(spec, "/chart").ok_or("it names no chart")?;
    let version = text(spec, "/version").unwrap_or_default();
    if chart.starts_with("oci://") {
        Ok(ChartName::in_registry(chart, version))
    } else if chart.contains('/') {
        Cause::OtherRepository.fail(format!("its chart {chart} is not in a chart repository"))
    } else {
        let address = text(spec, "/repo").unwrap_or_default();
        Ok(ChartName::in_repository(address, chart, version))
    }
}

/// Returns the values of a `HelmChart` or a `HelmChartConfig` that Helm gets as files. For each Secret that cannot be read, it adds a note.
fn files(
    object: &Arc<Object>,
    value: &Value,
    repository: &Repository<'_>,
    notes: &mut Vec<String>,
) -> Result<Vec<Values>, Reason> {
    let mut values = Vec::new();
    if let Some(content) = text(value, "/spec/valuesContent") {
        values.push(Values::text(object, "/spec/valuesContent", content)?);
    }
    values.extend(Values::field(object, value, "", "/spec/values"));

    for reference in list(value, "/spec/valuesSecrets") {
        let name = text(reference, "/name").unwrap_or_default();
        let secret = repository.find(object, "Secret", name, object.identity.namespace.as_deref());
        for key in texts(reference, "/keys") {
            match secret.and_then(|(holder, secret)| Some((holder, entry(secret, key)?))) {
                Some((holder, (pointer, content))) => {
                    values.push(Values::text(holder, &pointer, &content)?);
                }
                None => notes.push(without_values_of("Secret", name)),
            }
        }
    }
    Ok(values)
}
