//! Shows objects to a policy as the host does.

use serde_json::{Map, Value, json};

const LAST_APPLIED: &str = "kubectl.kubernetes.io/last-applied-configuration";

/// The fields of an object that a policy wants to see, by the rules of the host (`callback_handler/kubernetes/field_mask.rs`):
///
/// * A mask is a path of keys, joined by dots. So it cannot name a key that contains a dot.
/// * In a sequence, the mask applies to each item.
/// * A mask keeps everything below its end, unless another mask continues from there.
/// * Without masks, everything is kept. `apiVersion`, `kind` and `metadata` are always kept.
pub(crate) type Masks = Vec<String>;

/// Returns the masked fields of an object, in its effective namespace. The namespace is empty for cluster-wide kinds.
pub(crate) fn shown(
    mut object: Map<String, Value>,
    namespace: &str,
    masks: Option<&Masks>,
) -> Value {
    let masks: Vec<_> = masks.into_iter().flatten().map(String::as_str).collect();
    object.retain(|key, value| {
        matches!(&**key, "apiVersion" | "kind" | "metadata") || mask_field(key, value, &masks)
    });

    let mut metadata = match object.remove("metadata") {
        Some(Value::Object(metadata)) => metadata,
        _ => Map::new(),
    };
    // The host reads metadata into a typed value, which has no nulls.
    metadata.retain(|_, value| !value.is_null());
    if !namespace.is_empty() {
        metadata.insert("namespace".to_owned(), namespace.into());
    }
    object.insert("metadata".to_owned(), metadata.into());
    object.into()
}

/// Cleans the metadata of a shown object, as the host does in lists (`callback_handler/kubernetes/reflector.rs`).
pub(crate) fn reflected(mut object: Value) -> Value {
    let metadata = &mut object["metadata"];
    metadata["managedFields"] = json!([]);
    match &mut metadata["annotations"] {
        Value::Object(annotations) => drop(annotations.remove(LAST_APPLIED)),
        other => *other = json!({}),
    }
    object
}

/// Returns whether the masks keep a field, and removes the parts of its value that they leave out.
fn mask_field(key: &str, value: &mut Value, masks: &[&str]) -> bool {
    let own = masks.iter().map(|mask| mask.splitn(2, '.'));
    let own = own.filter_map(|mut steps| (steps.next()? == key).then(|| steps.next()));
    let rests: Vec<Option<&str>> = own.collect();
    mask(value, &rests.iter().flatten().copied().collect::<Vec<_>>());
    masks.is_empty() || !rests.is_empty()
}

fn mask(value: &mut Value, masks: &[&str]) {
    match value {
        _ if masks.is_empty() => {}
        Value::Object(fields) => fields.retain(|key, value| mask_field(key, value, masks)),
        Value::Array(items) => items.iter_mut().for_each(|item| mask(item, masks)),
        _ => {}
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn masked(object: &Value, masks: &[&str]) -> Value {
        let masks = masks.iter().map(ToString::to_string).collect();
        let mut object = object.as_object().unwrap().clone();
        object.retain(|key, _| key != "apiVersion" && key != "kind");
        shown(object, "", Some(&masks))
    }

    #[test]
    fn masks_see_through_sequences_and_leave_metadata_alone() {
        let object = json!({"apiVersion": "v1", "kind": "Pod", "metadata": {"name": "p", "labels": {"a": "b"}},
            "spec": {"containers": [{"name": "c", "image": "i"}, [{"name": "d", "x": 1}], "odd"], "nodeName": "n"}, "status": {}});
        let metadata = &object["metadata"];
        assert_eq!(
            masked(&object, &["spec.containers.name"]),
            json!({"metadata": metadata, "spec": {"containers": [{"name": "c"}, [{"name": "d"}], "odd"]}})
        );
        assert_eq!(
            masked(&object, &["metadata.name"]),
            json!({"metadata": metadata})
        );
        assert_eq!(
            masked(&object, &["spec.nodeName.deeper", "status"])["spec"],
            json!({"nodeName": "n"})
        );
        assert_eq!(
            masked(&object, &["spec", "spec.nodeName"])["spec"],
            json!({"nodeName": "n"})
        );
        assert_eq!(masked(&object, &["gone"]), json!({"metadata": metadata}));
        assert_eq!(masked(&object, &[""]), json!({"metadata": metadata}));
        let endless = "spec.".repeat(200_000);
        assert_eq!(masked(&object, &[&endless])["spec"], json!({}));
        assert_eq!(masked(&object, &[])["spec"], object["spec"]);
    }

    #[test]
    fn label_keys_with_dots_need_a_mask_that_ends_above_them() {
        let object =
            json!({"spec": {"selector": {"matchLabels": {"app.kubernetes.io/name": "x"}}}});
        let whole = masked(&object, &["spec.selector"]);
        assert_eq!(whole["spec"], object["spec"]);
        let lost = masked(
            &object,
            &["spec.selector.matchLabels.app.kubernetes.io/name"],
        );
        assert_eq!(lost["spec"]["selector"]["matchLabels"], json!({}));
    }

    #[test]
    fn reflected_metadata_is_clean_and_the_rest_is_not() {
        let object = json!({"kind": "Pod", "metadata": {"name": "x", "managedFields": [{"manager": "m"}], "creationTimestamp": null,
            "annotations": {LAST_APPLIED: "{}", "kept": "1"}}});
        let plain = shown(object.as_object().unwrap().clone(), "ns", None);
        let mut wanted = object["metadata"].clone();
        wanted["namespace"] = json!("ns");
        wanted.as_object_mut().unwrap().remove("creationTimestamp");
        assert_eq!(plain, json!({"kind": "Pod", "metadata": wanted}));
        assert_eq!(
            reflected(plain)["metadata"],
            json!({"name": "x", "namespace": "ns", "managedFields": [], "annotations": {"kept": "1"}})
        );
        assert_eq!(
            reflected(shown(Map::new(), "", None))["metadata"],
            json!({"managedFields": [], "annotations": {}})
        );
    }
}
