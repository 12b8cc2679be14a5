//! Speaks the Kubernetes API in JSON. So objects are sent as a user writes them, and no field is lost.

use std::path::Path;

use anyhow::{Context, Result};
use cluster::Resources;
use http::Request;
use kube::client::Body;
use kube::config::{KubeConfigOptions, Kubeconfig};
use kube::{Client, Config};
use serde::{Deserialize, Serialize};
use serde_json::{Value, json};

/// Patches by RFC 7396.
pub const MERGE: &str = "application/merge-patch+json";
/// The group that the API server allows everything.
pub const ALL_RIGHTS: &str = "system:masters";

/// A client with all rights.
#[derive(Clone)]
pub struct Api {
    client: Client,
    resources: Resources,
}

/// One request.
#[derive(Debug, Clone, Copy, Default)]
pub struct Call<'a> {
    pub method: &'a str,
    /// The path, with its query.
    pub path: &'a str,
    /// The content type. If it is empty, it is JSON.
    pub form: &'a str,
    pub body: Option<&'a Value>,
    /// The user to impersonate.
    pub user: Option<&'a str>,
    /// Whether that user has only the rights of its roles. Otherwise, it has all rights.
    pub has_own_roles: bool,
}

/// The server's answer to a request.
#[derive(Debug, Clone)]
pub struct Answer {
    pub code: u16,
    pub warnings: Vec<String>,
    /// The object, or the status that explains a refusal.
    pub body: Value,
}

/// The reason why the server refused a request.
#[derive(Debug, Clone, Default)]
pub struct Refusal {
    /// The HTTP status, or 0 if the server did not answer.
    pub code: u16,
    /// One word, such as `Invalid`.
    pub reason: String,
    pub message: String,
    pub causes: Vec<Cause>,
}

/// An error in one field of an object.
#[derive(Debug, Clone, Deserialize, Serialize)]
#[serde(default)]
#[derive(Default)]
pub struct Cause {
    /// The field as the server writes it: `spec.containers[0].image`.
    pub field: String,
    pub message: String,
}

impl std::fmt::Display for Refusal {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        write!(f, "{} ({} {})", self.message, self.code, self.reason)
    }
}

impl std::error::Error for Refusal {}

impl From<anyhow::Error> for Refusal {
    fn from(error: anyhow::Error) -> Self {
        Self {
            message: format!("{error:#}"),
            ..Self::default()
        }
    }
}

impl Refusal {
    /// Returns the first refused field. It leaves out indices and keys, so that refusals of the same field count
    /// together.
    pub fn summary(&self) -> String {
        if self.reason == "BadRequest" {
            return "the API server cannot read the object".to_owned();
        }
        let Some(cause) = self.causes.first() else {
            return self.message.chars().take(100).collect();
        };
        let mut depth = 0;
        let outside = |letter: &char| {
            depth += i32::from(*letter == '[');
            let is_outside = depth == 0;
            depth -= i32::from(*letter == ']');
            is_outside
        };
        format!(
            "the API server refuses {}",
            cause.field.chars().filter(outside).collect::<String>()
        )
    }
}

impl Answer {
    pub fn is_done(&self) -> bool {
        (200..300).contains(&self.code)
    }

    /// Returns the object, or the refusal.
    pub fn done(self) -> Result<Value, Refusal> {
        if self.is_done() {
            return Ok(self.body);
        }
        let text = |field: &str| self.body[field].as_str().unwrap_or_default().to_owned();
        let causes =
            serde_json::from_value(self.body["details"]["causes"].clone()).unwrap_or_default();
        Err(Refusal {
            code: self.code,
            reason: text("reason"),
            message: text("message"),
            causes,
        })
    }

    pub fn message(&self) -> &str {
        self.body["message"].as_str().unwrap_or_default()
    }
}

impl Api {
    pub async fn connect(kubeconfig: &Path) -> Result<Self> {
        let file = Kubeconfig::read_from(kubeconfig)?;
        let mut config =
            Config::from_custom_kubeconfig(file, &KubeConfigOptions::default()).await?;
        // A refusal is an answer. With retries, an eviction that a budget forbids would be repeated until it is
        // allowed.
        config.default_retry = false;
        Ok(Self {
            client: Client::try_from(config)?,
            resources: Resources::built_in(),
        })
    }

    /// Returns the path of an object, or of its collection if `name` is empty.
    pub fn path(&self, api_version: &str, kind: &str, namespace: &str, name: &str) -> String {
        let resource = self
            .resources
            .resolve(api_version, kind, !namespace.is_empty());
        let root = if api_version.contains('/') {
            "/apis"
        } else {
            "/api"
        };
        let within = if resource.namespaced && !namespace.is_empty() {
            format!("/namespaces/{namespace}")
        } else {
            String::new()
        };
        let slash = if name.is_empty() { "" } else { "/" };
        format!(
            "{root}/{api_version}{within}/{}{slash}{name}",
            resource.plural
        )
    }

    pub fn path_of(&self, object: &Value) -> String {
        self.path_in(
            object,
            object["metadata"]["name"].as_str().unwrap_or_default(),
        )
    }

    pub fn collection_of(&self, object: &Value) -> String {
        self.path_in(object, "")
    }

    fn path_in(&self, object: &Value, name: &str) -> String {
        let text = |value: &Value| value.as_str().unwrap_or_default().to_owned();
        self.path(
            &text(&object["apiVersion"]),
            &text(&object["kind"]),
            &text(&object["metadata"]["namespace"]),
            name,
        )
    }

    /// Sends a request, and returns the answer.
    pub async fn ask(&self, call: &Call<'_>) -> Result<Answer> {
        let form = if call.form.is_empty() {
            "application/json"
        } else {
            call.form
        };
        let mut request = Request::builder()
            .method(call.method)
            .uri(call.path)
            .header("Content-Type", form);
        if let Some(user) = call.user {
            request = request.header("Impersonate-User", user);
            if !call.has_own_roles {
                request = request.header("Impersonate-Group", ALL_RIGHTS);
            }
        }
        let body = call
            .body
            .map(|body| body.to_string().into_bytes())
            .unwrap_or_default();
        let response = self
            .client
            .send(request.body(Body::from(body))?)
            .await
            .with_context(|| call.path.to_owned())?;
        let code = response.status().as_u16();
        let warnings = response.headers().get_all("warning").iter();
        let warnings = warnings
            .filter_map(|warning| warned(&String::from_utf8_lossy(warning.as_bytes())))
            .collect();
        let body = response.into_body().collect_bytes().await?;
        let body =
            serde_json::from_slice(&body).unwrap_or_else(|_| String::from_utf8_lossy(&body).into());
        Ok(Answer {
            code,
            warnings,
            body,
        })
    }

    async fn send(&self, method: &str, path: &str, body: Option<&Value>) -> Result<Value, Refusal> {
        self.ask(&Call {
            method,
            path,
            body,
            ..Call::default()
        })
        .await?
        .done()
    }

    pub async fn create(&self, object: &Value) -> Result<Value, Refusal> {
        self.send("POST", &self.collection_of(object), Some(object))
            .await
    }

    /// Returns the object that the API server would store.
    pub async fn dry_run(&self, object: &Value) -> Result<Value, Refusal> {
        self.send(
            "POST",
            &format!("{}?dryRun=All", self.collection_of(object)),
            Some(object),
        )
        .await
    }

    pub async fn get(&self, path: &str) -> Result<Value, Refusal> {
        self.send("GET", path, None).await
    }

    pub async fn merge(&self, path: &str, change: &Value) -> Result<Value, Refusal> {
        self.ask(&Call {
            method: "PATCH",
            path,
            form: MERGE,
            body: Some(change),
            user: None,
            ..Call::default()
        })
        .await?
        .done()
    }

    /// Deletes an object or a collection without grace.
    pub async fn delete(&self, path: &str) -> Result<Value, Refusal> {
        let options = json!({ "gracePeriodSeconds": 0, "propagationPolicy": "Background" });
        self.send("DELETE", path, Some(&options)).await
    }

    /// Evicts a pod as a drain does. The refusal has code 429 if a budget forbids it, and 500 if two budgets select the
    /// pod.
    pub async fn evict(&self, namespace: &str, pod: &str) -> Result<(), Refusal> {
        let eviction = json!({
            "apiVersion": "policy/v1", "kind": "Eviction",
            "metadata": { "name": pod, "namespace": namespace },
            // During this second, the disruption controller sees that the pod is leaving. Its budget waits for this.
            "deleteOptions": { "gracePeriodSeconds": 1 },
        });
        let path = format!("{}/eviction", self.path("v1", "Pod", namespace, pod));
        self.send("POST", &path, Some(&eviction)).await.map(drop)
    }
}

/// Returns the text of a header `299 - "text"`, where a backslash precedes a quote or a backslash (RFC 7234, 5.5).
fn warned(header: &str) -> Option<String> {
    let quoted = header.split_once('"')?.1.strip_suffix('"')?;
    let mut text = String::new();
    let mut letters = quoted.chars();
    while let Some(letter) = letters.next() {
        text.push(if letter == '\\' {
            letters.next()?
        } else {
            letter
        });
    }
    Some(text)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn reads_a_warning_from_its_header() {
        assert_eq!(
            warned(r#"299 - "a \"b\" \\ c""#),
            Some(r#"a "b" \ c"#.to_owned())
        );
        assert_eq!(warned("299 -"), None);
    }

    #[test]
    fn counts_refusals_of_one_field_together() {
        let refusal = |field: &str| Refusal {
            causes: vec![Cause {
                field: field.to_owned(),
                message: String::new(),
            }],
            ..Refusal::default()
        };
        let summary = "the API server refuses spec.containers.ports.name";
        assert_eq!(
            refusal("spec.containers[0].ports[12].name").summary(),
            summary
        );
        assert_eq!(
            refusal("metadata.annotations[a.b/c]").summary(),
            "the API server refuses metadata.annotations"
        );
    }
}
