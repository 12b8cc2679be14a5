//! Changes objects by kustomize, as Flux and Argo CD do with the objects that they deploy.

use std::fs;
use std::path::Path;

use serde_json::{Value, json};

use crate::kustomize::file::{FILES, Kustomization, obstacle};
use crate::model::json::{all, mapping, take_annotation};
use crate::model::paths::relative;
use crate::program::secrets::Secrets;
use crate::program::{self, arguments, run};

/// The annotation that tells the objects apart.
const POSITION: &str = "quorate.dev/position";

/// Applies fields of a kustomization, such as `patches`, to objects. Paths in it are relative to `folder`.
///
/// Returns each object with its position before; `None` for those that a component adds.
///
/// # Errors
/// The fields need a connection, kustomize is missing, or its error.
pub(crate) fn patch(
    objects: &[Value],
    fields: &Value,
    folder: &Path,
) -> Result<Vec<(Option<usize>, Value)>, String> {
    let (program, command) =
        program::kustomize().ok_or("neither kustomize nor kubectl is on the PATH")?;
    let scratch = tempfile::tempdir().map_err(|error| error.to_string())?;
    let around = fs::canonicalize(scratch.path()).map_err(|error| error.to_string())?;
    let mut text = String::new();
    for (position, object) in objects.iter().enumerate() {
        let mut object = object.clone();
        let annotations = mapping(&mut object, ["metadata", "annotations"]);
        let annotations = annotations.ok_or("the annotations of an object are not a mapping")?;
        annotations.insert(POSITION.to_owned(), position.to_string().into());
        text.extend(["---\n", &object.to_string(), "\n"]);
    }
    let own = Kustomization {
        edited: Some(fields.clone()),
        ..Kustomization::generated(folder, &[])
    };
    if let Some(reason) = own.remote("its patch") {
        return Err(reason.text);
    }
    let mut kustomization = fields.clone();
    kustomization["resources"] = json!(["objects.yaml"]);
    let components = kustomization.get_mut("components");
    for component in components
        .and_then(Value::as_array_mut)
        .into_iter()
        .flatten()
    {
        let path = component.as_str().unwrap_or_default();
        let real = fs::canonicalize(folder.join(path))
            .map_err(|_| format!("there is no component {path}"))?;
        if let Some(reason) = obstacle(&real) {
            return Err(reason.text);
        }
        *component = json!(relative(&around, &real));
    }
    let write = |name: &str, text: &str| {
        fs::write(around.join(name), text).map_err(|error| error.to_string())
    };
    write("objects.yaml", &text)?;
    write(FILES[0], &kustomization.to_string())?;
    let secrets = || {
        let mut secrets = Secrets::default();
        for object in objects.iter().chain([fields]) {
            secrets.add_object(object);
        }
        secrets
    };
    let result = run(
        &program,
        &arguments(&[&command, &around]),
        &around,
        &secrets,
    )?;
    let with_position = |mut object: Value| {
        let position = take_annotation(&mut object, POSITION);
        (position.and_then(|it| it.as_str()?.parse().ok()), object)
    };
    Ok(all(result).into_iter().map(with_position).collect())
}
