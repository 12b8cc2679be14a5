//! Compares with kustomize.

use std::collections::BTreeMap;

use super::*;
use crate::kustomize::build::run_kustomize;
use crate::model::json::{all, name};
use crate::tests::Directory;

const FILES: [(&str, &str); 12] = [
    (
        "base/kustomization.yaml",
        "resources: [zk.yaml, budget.yaml, kafka.yaml, settings.yaml]
configMapGenerator: [{ name: zoo, literals: [c=d], files: [own.yaml=settings.yaml] }]
",
    ),
    (
        "base/zk.yaml",
        "apiVersion: apps/v1
kind: StatefulSet
metadata: { name: zk, annotations: { own: 'true' } }
spec:
  replicas: 3
  serviceName: zk
  selector: { matchLabels: { app: zk } }
  template:
    metadata: { labels: { app: zk } }
    spec:
      tolerations: [{ key: a, operator: Exists }]
      containers:
      - name: zookeeper
        image: registry:5000/zookeeper:3.9@sha256:0a
        envFrom: [{ configMapRef: { name: zoo } }, { configMapRef: { name: settings } }]
        env: [{ name: A, value: a }, { name: B, valueFrom: { fieldRef: { fieldPath: metadata.name } } }]
        ports: [{ name: client, containerPort: 2181 }]
        volumeMounts: [{ name: data, mountPath: /data }]
      - { name: metrics, image: 'exporter:1', ports: [{ containerPort: 9090, protocol: TCP }] }
      volumes: [{ name: data, emptyDir: {} }]
",
    ),
    (
        "base/budget.yaml",
        "apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: { name: zk }
spec: { minAvailable: 2, selector: { matchLabels: { app: zk } } }
",
    ),
    (
        "base/kafka.yaml",
        "apiVersion: kafka.strimzi.io/v1beta2
kind: Kafka
metadata: { name: events, namespace: kafka }
spec: { kafka: { replicas: 3, listeners: [{ name: plain, port: 9092 }] } }
",
    ),
    ("base/settings.yaml", "apiVersion: v1\nkind: ConfigMap\nmetadata: { name: settings }\ndata: { a: b }\n"),
    (
        "more/kustomization.yaml",
        "kind: Component
apiVersion: kustomize.config.k8s.io/v1alpha1
replicas: [{ name: zk, count: 5 }]
",
    ),
    (
        "prod/merge.yaml",
        "apiVersion: apps/v1
kind: StatefulSet
metadata: { name: zk }
spec:
  serviceName: null
  template:
    spec:
      nodeSelector: { disk: ssd, none: null }
      tolerations: [{ key: b, operator: Exists }]
      containers:
      - { name: sidecar, image: sidecar }
      - { name: metrics, ports: [{ containerPort: 9091 }, { containerPort: 9090, name: metrics, protocol: TCP }] }
      - name: zookeeper
        resources: { requests: { memory: 1Gi } }
        env: [{ name: C, value: c }, { name: A, value: z }]
        ports: [{ containerPort: 2888 }, { containerPort: 2181, name: zk }]
        volumeMounts: [{ name: logs, mountPath: /logs }, { name: more, mountPath: /data }]
      volumes: [{ name: data, hostPath: { path: /data } }]
",
    ),
    (
        "prod/operations.yaml",
        "# Five members
---
- op: replace
  path: /spec/replicas
  value: 5
- op: replace
  path: /spec/podManagementPolicy
  value: Parallel
",
    ),
    ("prod/some.env", "# Two\nA=b=c\n\nD=\n"),
    (
        "prod/references.yaml",
        "nameReference: [{ kind: ConfigMap, version: v1, fieldSpecs: [{ path: spec/a, kind: Kafka }] }]",
    ),
    ("prod/first/kustomization.yaml", "namespace: first\nresources: [../../base]"),
    ("prod/second/kustomization.yaml", "namespace: second\nresources: [../../base]"),
];

/// Returns the text of kustomize without the hashes in the names of what it generates.
fn without_hashes(text: Vec<u8>) -> String {
    let mut text = String::from_utf8(text).unwrap();
    for object in all(&text) {
        if matches!(text_of(&object, "kind"), "ConfigMap" | "Secret")
            && let Some((plain, hash)) = name(&object).rsplit_once('-')
            && hash.len() == 10
            && hash.chars().all(|it| "2456789bcdfghkmt".contains(it))
        {
            text = text.replace(name(&object), plain);
        }
    }
    text
}

/// Removes the line ends in all texts. Kustomize adds some, and removes others.
fn remove_line_ends(value: &mut Value) {
    match value {
        Value::String(text) => text.retain(|letter| letter != '\n'),
        Value::Array(items) => items.iter_mut().for_each(remove_line_ends),
        Value::Object(fields) => fields.values_mut().for_each(remove_line_ends),
        _ => {}
    }
}

/// Returns the objects that Quorate judges, and the data in `ConfigMaps`, as this file and as kustomize build them. `None`: one of them cannot.
fn both(folder: &Path) -> Option<[BTreeMap<String, Value>; 2]> {
    let plain = build(folder, true, folder, operators::may_matter)?;
    let around = Directory::new(&[]);
    let key = if Kustomization::read(folder)?.is_component() {
        "components"
    } else {
        "resources"
    };
    let resources = json!({ key: [crate::model::paths::relative(&around.root, folder)] });
    let kustomize = run_kustomize(&around.root, resources, true, &Default::default).ok()?;
    let objects = |text: String| all(text).into_iter().filter_map(compared).collect();
    Some([String::from_utf8(plain).unwrap(), without_hashes(kustomize)].map(objects))
}

/// Returns the name of an object and the part of it that is compared, if there is one.
fn compared(mut object: Value) -> Option<(String, Value)> {
    mapping(&mut object, ["metadata", "annotations"])?.remove(ORIGIN);
    let (kind, namespace) = (&object["kind"], &object["metadata"]["namespace"]);
    let name = format!("{kind} {namespace} {}", name(&object));
    if object["kind"] == "ConfigMap" {
        object = mapping(&mut object, ["data"])?.clone().into();
    } else if !is_judged(&object, operators::may_matter) {
        return None;
    }
    remove_line_ends(&mut object);
    Some((name, object))
}

/// Returns whether a kustomization with the file `a.yaml` and these fields is built without kustomize.
fn is_built_in(object: &str, fields: &str) -> bool {
    let kustomization = format!("resources: [a.yaml]\n{fields}\n");
    let folder = Directory::new(&[("kustomization.yaml", &kustomization), ("a.yaml", object)]);
    build(&folder.root, true, &folder.root, operators::may_matter).is_some()
}

#[test]
fn the_result_is_that_of_kustomize() {
    if !corpus::has_program(&["kustomize", "kubectl"]) {
        return;
    }
    let folder = Directory::new(&FILES);
    let root = &folder.root;
    let target = "target: { kind: StatefulSet, name: zk|other }";
    for fields in [
            "namespace: prod".to_owned(),
            "resources: [first, second]".to_owned(),
            "patches: [{ path: merge.yaml }]".to_owned(),
            "patchesStrategicMerge: [merge.yaml]".to_owned(),
            format!("patches: [{{ path: operations.yaml, {target} }}]"),
            "patches: [{ target: { kind: .* }, patch: '{ apiVersion: v1, kind: A, metadata: { name: a, labels: { b: c } } }' }]"
                .to_owned(),
            "patches: [{ patch: '{ apiVersion: policy/v1, kind: PodDisruptionBudget, metadata: { name: zk }, $patch: delete }' }]"
                .to_owned(),
            "patches: [{ target: { kind: Kafka }, patch: '{ apiVersion: v1, kind: A, metadata: { name: a }, spec: { kafka: { listeners: [{ name: tls }] } } }' }]".to_owned(),
            "patches: [{ target: { labelSelector: 'a != b, !c' }, path: merge.yaml }]".to_owned(),
            "patches: [{ target: { annotationSelector: 'own=true', name: z.* }, path: merge.yaml }]".to_owned(),
            "images: [{ name: 'registry:5000/zookeeper', newTag: '3.8' }, { name: exporter, newName: other, digest: 'sha256:0b' }]"
                .to_owned(),
            "images: [{ name: 'registry:5000/zookeeper', newName: zookeeper }]".to_owned(),
            "commonAnnotations: { a: b }".to_owned(),
            "labels: [{ pairs: { a: b } }, { pairs: { c: d }, includeTemplates: true }]".to_owned(),
            "components: [../more]".to_owned(),
            "configMapGenerator: [{ name: zoo, behavior: merge, literals: ['a=\"b\"'] }]".to_owned(),
            "configMapGenerator: [{ name: zoo, behavior: replace, envs: [some.env] }]".to_owned(),
            "configurations: [references.yaml]".to_owned(),
        ] {
            let base = if fields.starts_with("resources") { "" } else { "resources: [../base]\n" };
            fs::write(root.join("prod/kustomization.yaml"), format!("{base}{fields}\n")).unwrap();
            let [own, expected] = both(&root.join("prod")).unwrap_or_else(|| panic!("needs kustomize: {fields}"));
            assert_eq!(own, expected, "{fields}");
        }
}

#[test]
fn services_that_rules_look_up_are_changed_by_kustomize() {
    let service = "apiVersion: v1\nkind: Service\nmetadata: { name: zk }\nspec: { ports: [{ port: 2181 }] }\n";
    let patch = "{ apiVersion: v1, kind: Service, metadata: { name: zk }, spec: { ports: [{ port: 2888 }] } }";
    for (more, is_plain) in [
        ("", true),
        ("namePrefix: a-", false),
        ("namePrefix: ''\nnameSuffix: -a", false),
        (&*format!("patches: [{{ patch: '{patch}' }}]"), false),
    ] {
        assert_eq!(is_built_in(service, more), is_plain, "{more}");
    }
}

#[test]
fn files_from_elsewhere_are_left_to_kustomize() {
    let text = "configMapGenerator: [{ name: a, files: [../secret.txt] }]";
    let folder = Directory::new(&[("secret.txt", "a"), ("own/kustomization.yaml", text)]);
    let root = &folder.root;
    assert!(build(&root.join("own"), false, root, operators::may_matter).is_none());
    assert!(build(&root.join("own"), true, root, operators::may_matter).is_some());
}

#[test]
fn kustomize_reads_words_for_booleans() {
    for (line, is_plain) in [
        ("a: yes", false),
        ("a: [b, Off] # c", false),
        ("a: [{ b: no, c: d }]", false),
        ("a: 'on'", true),
        ("a: true", true),
    ] {
        let text =
            format!("apiVersion: v1\nkind: ConfigMap\nmetadata: {{ name: a }}\ndata:\n  {line}\n");
        assert_eq!(is_built_in(&text, ""), is_plain, "{line}");
    }
}

/// Compares all kustomizations in the folder of the variable `QUORATE_KUSTOMIZATIONS`, such as a clone of a large repository.
#[test]
#[ignore = "needs a repository"]
fn the_results_in_a_repository_are_those_of_kustomize() {
    let folder = std::env::var("QUORATE_KUSTOMIZATIONS").unwrap();
    let files = walkdir::WalkDir::new(fs::canonicalize(folder).unwrap())
        .into_iter()
        .flatten();
    let (mut equal, mut different) = (0, Vec::new());
    for file in files.filter(|file| file.file_name() == "kustomization.yaml") {
        let folder = file.path().parent().unwrap();
        match both(folder) {
            Some([own, expected]) if own == expected => equal += 1,
            Some([own, expected]) => {
                let mut names = own.keys().chain(expected.keys());
                let name = names
                    .find(|name| own.get(*name) != expected.get(*name))
                    .unwrap();
                let (own, expected) = (json!(own.get(name)), json!(expected.get(name)));
                different.push(format!("{}: {own} instead of {expected}", folder.display()));
            }
            None => {}
        }
    }
    eprintln!("{equal} are equal");
    assert!(equal > 0 && different.is_empty(), "{different:#?}");
}
