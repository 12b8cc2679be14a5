//! The fields of a `StatefulSet` that the recorder runs. Any other field is an error, so that no case silently means less.

use std::collections::BTreeMap;

use anyhow::{Result, bail};
use serde::Deserialize;

#[derive(Deserialize)]
#[serde(deny_unknown_fields, rename_all = "camelCase")]
pub struct Workload {
    pub name: String,
    pub service: String,
    pub replicas: usize,
    pub pod: Pod,
    pub claims: Vec<String>,
    pub config_maps: BTreeMap<String, BTreeMap<String, String>>,
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Pod {
    pub containers: Vec<Container>,
    #[serde(default)]
    pub volumes: Vec<Volume>,
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields, rename_all = "camelCase")]
pub struct Volume {
    pub name: String,
    pub config_map: Named,
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Named {
    pub name: String,
}

#[derive(Default, Deserialize)]
#[serde(default, deny_unknown_fields, rename_all = "camelCase")]
pub struct Container {
    pub name: String,
    pub image: String,
    pub volume_mounts: Vec<Mount>,
    pub lifecycle: Option<Lifecycle>,
    command: Option<Vec<String>>,
    args: Vec<String>,
    env: Vec<Variable>,
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields, rename_all = "camelCase")]
pub struct Mount {
    pub name: String,
    pub mount_path: String,
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields, rename_all = "camelCase")]
pub struct Lifecycle {
    pub pre_stop: Hook,
}

#[derive(Deserialize)]
#[serde(rename_all = "camelCase")]
pub enum Hook {
    Exec { command: Vec<String> },
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields, rename_all = "camelCase")]
struct Variable {
    name: String,
    #[serde(default)]
    value: String,
    value_from: Option<Source>,
}

#[derive(Deserialize)]
#[serde(rename_all = "camelCase", rename_all_fields = "camelCase")]
enum Source {
    FieldRef { field_path: String },
}

/// The values in which the pods differ.
#[derive(Clone)]
pub struct Identity {
    pub ordinal: usize,
    pub name: String,
    pub address: String,
}

pub type Variables = BTreeMap<String, String>;

impl Container {
    pub fn variables(&self, pod: &Identity) -> Result<Variables> {
        let mut variables = Variables::new();
        for variable in &self.env {
            let value = match &variable.value_from {
                None => expand(&variable.value, &variables),
                Some(Source::FieldRef { field_path }) => match field_path.as_str() {
                    "metadata.name" => pod.name.clone(),
                    "metadata.labels['apps.kubernetes.io/pod-index']" => pod.ordinal.to_string(),
                    "status.podIP" => pod.address.clone(),
                    _ => bail!("the recorder does not know the field {field_path}"),
                },
            };
            variables.insert(variable.name.clone(), value);
        }
        Ok(variables)
    }

    pub fn command_line(&self, entrypoint: &[String], variables: &Variables) -> Vec<String> {
        let command = self.command.as_deref().unwrap_or(entrypoint);
        let words = command.iter().chain(&self.args);
        words.map(|word| expand(word, variables)).collect()
    }
}

/// Replaces `$(NAME)` as the kubelet does. It does not know the escape `$$`.
fn expand(text: &str, variables: &Variables) -> String {
    let replace = |text: String, (name, value)| text.replace(&format!("$({name})"), value);
    let pairs = variables.iter().map(|(name, value)| (name, value.as_str()));
    pairs.fold(text.to_owned(), replace)
}
