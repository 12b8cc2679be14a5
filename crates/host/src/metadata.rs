//! Reads the section of a module that says which requests its policy judges.

use anyhow::{Context, Result, bail};
use serde::Deserialize;
use wasmparser::{Parser, Payload};

const SECTION: &str = "io.kubewarden.metadata";

/// The keys of the section that a host needs.
#[derive(Debug, Deserialize)]
#[serde(rename_all = "camelCase")]
pub(crate) struct Metadata {
    pub(crate) rules: Vec<Rule>,
    pub(crate) policy_type: Option<String>,
    #[serde(default)]
    pub(crate) context_aware_resources: Vec<ContextAwareResource>,
}

/// A rule. Each list must contain the value of the request, or `*`.
#[derive(Clone, Debug, Default, PartialEq, Eq, Deserialize)]
#[serde(rename_all = "camelCase")]
pub(crate) struct Rule {
    pub(crate) api_groups: Vec<String>,
    pub(crate) api_versions: Vec<String>,
    pub(crate) resources: Vec<String>,
    pub(crate) operations: Vec<String>,
}

/// A kind that a policy may look up.
#[derive(Clone, Debug, Deserialize)]
#[serde(rename_all = "camelCase")]
pub(crate) struct ContextAwareResource {
    pub(crate) api_version: String,
    pub(crate) kind: String,
}

/// Returns the metadata of a module. As for the policy-server, the first section counts.
pub(crate) fn read(wasm: &[u8]) -> Result<Metadata> {
    check_header(wasm)?;
    for payload in Parser::new(0).parse_all(wasm) {
        if let Payload::CustomSection(section) = payload.context("broken WebAssembly module")?
            && section.name() == SECTION
        {
            return serde_json::from_slice(section.data())
                .with_context(|| format!("section `{SECTION}` cannot be read"));
        }
    }
    bail!("it has no Kubewarden metadata; add them with `kwctl annotate`")
}

/// Names the files that people pass by mistake. The parser reports the same error for all of them.
fn check_header(wasm: &[u8]) -> Result<()> {
    let what = match wasm {
        [] => "the file is empty",
        [b'\0', b'a', b's', b'm', _, _, 0, 0, ..] => return Ok(()),
        [b'\0', b'a', b's', b'm', _, _, 1, 0, ..] => {
            "it is a component; build the policy for wasm32-wasip1, which gives a module"
        }
        [b'\0', b'a', b's', b'm', ..] => "it ends within its header, or is of an unknown version",
        [b'(', b'm', b'o', b'd', ..] => "it is WebAssembly as text; assemble it first",
        [0x1f, 0x8b, ..] => "it is compressed; unpack it first",
        _ => "it does not begin with `\\0asm`",
    };
    bail!("not a WebAssembly module: {what}")
}

#[cfg(test)]
mod tests {
    use super::read;

    #[test]
    fn what_is_no_module_is_named() {
        for (bytes, reason) in [
            (&b""[..], "the file is empty"),
            (b"\0asm\x01\0", "ends within its header"),
            (b"\0asm\x0d\0\x01\0", "it is a component"),
            (b"(module)", "as text"),
            (b"\x1f\x8b\x08\0\0\0\0\0", "compressed"),
            (b"\x7fELF\x02\x01\x01\0", "does not begin"),
        ] {
            let error = read(bytes).unwrap_err().to_string();
            assert!(error.contains(reason), "{bytes:?}: {error}");
        }
    }
}
