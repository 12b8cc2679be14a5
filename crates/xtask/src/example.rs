//! Turns the first example of a policy's README into the files and the command for `kwctl run`.
//!
//! The policy answers the example here, through the calls that its module makes to the host. These calls are recorded
//! in the format of `--replay-host-capabilities-interactions` (`crates/kwctl/src/callback_handler/proxy.rs` of
//! Kubewarden). kwctl requires the same calls in the same order.

use std::sync::{Arc, Mutex, PoisonError};

use anyhow::{Context, Result};
use cluster::{Cluster, Resources};
use corpus::Requests;
use policy::Host;
use policy::cluster::Lookups;
use serde_json::{Value, json};

use crate::derived::{COMMAND, Derived, whole};
use crate::metadata::Metadata;
use crate::package::Package;
use crate::{files, settings, yaml};

/// The lines before and after the command in the README. A policy without them has no such files.
pub(crate) const MARKS: (&str, &str) = ("<!-- kwctl -->", "<!-- /kwctl -->");

/// The files, relative to the folder of the policy.
const REQUEST: &str = "example/request.json";
const LOOK_UPS: &str = "example/look-ups.yaml";

/// A request, and how the policy answers it with its default settings.
pub(crate) struct Example<'a> {
    policy: &'a Package,
    request: Value,
    /// The calls to the host, with their results.
    exchanges: Vec<Value>,
    answer: Value,
}

impl<'a> Example<'a> {
    /// Runs the first example that the README marks as denied. Its first object is created, and the others exist.
    pub(crate) fn run(policy: &'a Package, metadata: &Metadata, readme: &str) -> Result<Self> {
        let file = format!("policies/{}/README.md", policy.name);
        let mut objects = objects(&file, readme)?.into_iter();
        let object = objects.next().with_context(|| {
            format!("{file}: kwctl needs an example that begins with ```yaml deny")
        })?;
        let resources = Resources::built_in();
        let request = Requests::new(&resources)
            .create(&object)
            .with_context(|| format!("{file}: the example cannot be created"))?;
        let payload = json!({ "request": request, "settings": {} });

        let host = Recorder {
            cluster: Cluster::new(objects.map(Arc::new)),
            metadata,
            exchanges: Mutex::default(),
        };
        let validate = settings::policy(&policy.name)?.validate;
        let answer = validate(&payload, &|namespace| {
            Box::new(Lookups::new(&host, namespace))
        });

        Ok(Self {
            policy,
            request: payload["request"].clone(),
            exchanges: host.exchanges.into_inner()?,
            answer,
        })
    }

    /// Returns the request and the recorded look-ups. An example without look-ups has no file for them.
    pub(crate) fn files(&self) -> Result<[Derived; 2]> {
        let look_ups = format!(
            "# The lookups for request.json, for kwctl to replay. Written by {COMMAND} from ../README.md.\n{}",
            yaml::write(&self.exchanges)?
        );
        let request = serde_json::to_string_pretty(&self.request)? + "\n";
        Ok([
            whole(&self.policy.folder, REQUEST, request),
            Derived {
                file: self.policy.folder.join(LOOK_UPS),
                wanted: (!self.exchanges.is_empty()).then_some(look_ups),
            },
        ])
    }

    /// Returns the part of the README with the command and its result.
    pub(crate) fn section(&self) -> Result<String> {
        let Package { name, version, .. } = self.policy;
        let image = self.policy.image()?;
        let (replay, explanation) = if self.exchanges.is_empty() {
            (String::new(), "")
        } else {
            (
                format!(
                    "  --allow-context-aware \\\n  --replay-host-capabilities-interactions policies/{name}/{LOOK_UPS} \\\n"
                ),
                "The file `look-ups.yaml` answers the lookups of the policy in place of a cluster.\n",
            )
        };

        let accepted = &self.answer["accepted"];
        let (what, text) = if let Some(message) = self.answer["message"].as_str() {
            ("this message", message.to_owned())
        } else {
            let warnings = self.answer["warnings"].as_array().into_iter().flatten();
            let warnings: Vec<&str> = warnings.filter_map(Value::as_str).collect();
            ("these warnings", warnings.join("\n"))
        };

        Ok(format!(
            "To run the example without a cluster, download [its files](../{name}/example) into `policies/{name}/example`, or use a clone of the repository:\n\n\
             ```sh\nkwctl run --request-path policies/{name}/{REQUEST} \\\n{replay}  registry://{image}:v{version}\n```\n\n\
             For a module that you built with `make modules`, replace the last line with `target/policies/{name}.wasm`.\n\
             {explanation}The response has `\"allowed\":{accepted}` and {what}:\n\n```text\n{text}\n```\n\n\
             You can also [try your own manifests and settings](../../docs/install.md#try-a-policy-with-kwctl).\n"
        ))
    }
}

/// Returns the objects of the first block that begins with `yaml deny`.
fn objects(file: &str, readme: &str) -> Result<Vec<Value>> {
    let lines = readme
        .lines()
        .skip_while(|line| !line.starts_with("```yaml deny"));
    let block: Vec<&str> = lines.skip(1).take_while(|line| *line != "```").collect();
    files::objects(&format!("the example of {file}"), &block.join("\n"))
}

/// A host that answers from the objects of the example, and records each call.
struct Recorder<'a> {
    cluster: Cluster,
    metadata: &'a Metadata,
    exchanges: Mutex<Vec<Value>>,
}

impl Host for Recorder<'_> {
    fn call(&self, _: &str, operation: &str, payload: &[u8]) -> Result<Vec<u8>, String> {
        let question: Value = serde_json::from_slice(payload).map_err(|error| error.to_string())?;
        let text = |key: &str| question[key].as_str().unwrap_or_default();
        let (api_version, kind, namespace) = (text("api_version"), text("kind"), text("namespace"));

        // kwctl refuses these calls before it reads the recording.
        let mut granted = self.metadata.context_aware_resources.iter();
        if !granted.any(|granted| granted.api_version == api_version && granted.kind == kind) {
            return Err(format!(
                "the policy has not been granted access to {api_version}/{kind}"
            ));
        }

        // The names are variants of `CallbackRequestType`, whose fields are those of the question.
        let (variant, answer) = match operation {
            "list_resources_by_namespace" => {
                let items = self.cluster.list(api_version, kind, namespace);
                let items: Vec<&Value> = items.map(Arc::as_ref).collect();
                let answer = json!({ "items": items });
                ("KubernetesListResourceNamespace", Ok(answer))
            }
            "get_resource" => {
                let name = text("name");
                let object = self.cluster.find(api_version, kind, namespace, name);
                let absent = || format!("Cannot find {api_version}/{kind} named '{name}'");
                let answer = object.map(|object| Value::clone(object)).ok_or_else(absent);
                ("KubernetesGetResource", answer)
            }
            _ => return Err(format!("{operation} cannot be recorded")),
        };

        let response = match &answer {
            Ok(answer) => json!({ "type": "Success", "payload": format!("{answer:#}\n") }),
            Err(message) => json!({ "type": "Error", "message": message }),
        };
        let fields = yaml::write(&question).map_err(|error| error.to_string())?;
        let exchange = json!({ "type": "Exchange", "request": format!("!{variant}\n{fields}"), "response": response });
        let exchanges = self.exchanges.lock();
        exchanges
            .unwrap_or_else(PoisonError::into_inner)
            .push(exchange);
        answer.map(|answer| answer.to_string().into_bytes())
    }
}
