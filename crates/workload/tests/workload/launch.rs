//! The answers of `Launch`, and the reasons for which it gives none.

#![expect(clippy::unwrap_used, reason = "helpers of tests fail as tests do")]

use std::sync::Arc;

use proptest::prelude::*;
use serde_json::{Value, json};
use workload::Node;
use workload::catalogue::topic;
use workload::container::{Role, containers};
use workload::launch::{Answer, ConfigMaps, Pod};

/// The `data` of the only `ConfigMap`, which is called `files`.
struct Files(Arc<Value>);

impl ConfigMaps for Files {
    fn config_map(&self, name: &str) -> Option<Arc<Value>> {
        (name == "files").then(|| Arc::clone(&self.0))
    }
}

/// Returns the answer of the first regular container in words. The pod has the volumes `files`, `secret` and `data`.
fn answer(mut spec: Value, files: &Value, topic: &str) -> String {
    spec["volumes"] = json!([
        { "name": "files", "configMap": { "name": "files" } },
        { "name": "secret", "secret": {} },
        { "name": "data", "emptyDir": {} },
    ]);
    let files = Files(Arc::new(json!({ "data": files })));
    let spec = Node::root(&spec);
    let container = containers(&spec)
        .unwrap()
        .into_iter()
        .find(|container| container.role == Role::Regular);
    let launch = Pod::new(spec, None, &files)
        .launch(&container.unwrap())
        .unwrap();

    match launch.topic(topic) {
        Answer::Literal(found) => match found.place.file {
            Some(file) => format!("{} in {}", found.value, file.key),
            None => found.value,
        },
        Answer::PerPod(found) => format!("per pod: {}", found.value),
        Answer::Default(value) => format!("default: {value}"),
        Answer::Unknown(reason) => format!("unknown: {reason}"),
    }
}

/// Returns the name of an etcd that this script starts.
fn name_of_etcd(script: &str) -> String {
    let container = json!({
        "image": "etcd",
        "command": ["sh", "-c", script],
        "env": [
            { "name": "ETCD_NAME", "value": "env" },
            { "name": "OPTIONS", "value": "--a --name options" },
            { "name": "POD", "valueFrom": { "fieldRef": { "fieldPath": "metadata.name" } } },
            { "name": "SECRET", "valueFrom": { "secretKeyRef": {} } },
        ],
        "volumeMounts": [{ "name": "files", "mountPath": "/files" }, { "name": "secret", "mountPath": "/secret" }],
    });
    let files = json!({
        "start.sh": "#!/usr/bin/env bash\nexec etcd --name=file \"$@\"",
        "env.sh": "export ETCD_NAME=sourced",
        "loop.sh": ". /files/loop.sh; . /files/loop.sh",
        "start.py": "#!/usr/bin/python3\netcd --name=python",
    });
    answer(
        json!({ "containers": [container] }),
        &files,
        topic::IDENTITY,
    )
}

#[test]
fn scripts_are_followed() {
    for (script, expected) in [
        ("exec etcd", "env"),
        ("echo --name=echo; etcd --name a --name=b", "b"),
        ("etcdctl member add --name=a; exec etcd", "env"),
        ("etcd --name=a & sleep 5; etcdctl put --name=b; wait", "a"),
        ("exec etcd; etcd --name=never", "env"),
        ("A=a; B=\"$A-b\"; exec etcd --name=${B:-c}", "a-b"),
        ("cd /data && ETCD_NAME=a && exec gosu etcd etcd", "a"),
        ("ETCD_NAME=a exec etcd", "a"),
        ("exec etcd $OPTIONS", "options"),
        ("exec etcd --data-dir $SECRET", "env"),
        (
            "if [ -e /data ]; then exec etcd --name=a --b; fi; exec etcd --name=a",
            "a",
        ),
        ("exec bash -c 'exec \"$@\"' - etcd --name=a", "a"),
        ("/files/start.sh", "file in start.sh"),
        ("bash -e /files/start.sh --name=a", "a"),
        (". /files/env.sh; etcd", "sourced in env.sh"),
        ("etcd --name=$(POD)", "per pod: $(POD)"),
        (
            "etcd --name=\"$(hostname).etcd\"",
            "per pod: $(HOSTNAME).etcd",
        ),
        ("N=${POD##*-}; etcd --name=$((N + 1))", "per pod: $((N+1))"),
    ] {
        assert_eq!(name_of_etcd(script), expected, "{script}");
    }
}

#[test]
fn a_script_that_is_not_understood_gives_the_reason() {
    for (script, reason) in [
        ("etcd --name='a", "cannot be read: a quote"),
        ("eval \"$SECRET\"; etcd", "runs eval"),
        (". /opt/env.sh; etcd", "runs /opt/env.sh"),
        ("export $(cat /data/env); etcd", "computes $(cat"),
        ("/secret/start", "runs /secret/start"),
        ("/files/start.py", "runs /files/start.py"),
        ("/opt/start.sh", "runs /opt/start.sh"),
        (". /files/loop.sh; etcd", "too large"),
        ("etcd --name=$SECRET", "do not show the value of $(SECRET)"),
        ("etcd --name=a $SECRET", "computes $(SECRET)"),
        ("etcd --name=${POD%-*}", "computes ${POD%-*}"),
        ("read ETCD_NAME < /data/name; etcd", "computes $ETCD_NAME"),
        (
            "[ -e /data ] && export ETCD_NAME=a; etcd",
            "in different ways",
        ),
        ("ETCD_NAME=a etcdctl version; etcd", "in different ways"),
        (
            "if [ -e /data ]; then exec etcd --name=a; fi; exec etcd",
            "in different ways",
        ),
        ("unset ETCD_NAME; etcd", "the volume at /files"),
    ] {
        let answer = name_of_etcd(script);
        assert!(
            answer.starts_with("unknown: ") && answer.contains(reason),
            "{script}: {answer}"
        );
    }
}

#[test]
fn a_default_holds_only_if_nothing_else_can_set_the_value() {
    let mount =
        |name: &str, path: &str| json!({ "volumeMounts": [{ "name": name, "mountPath": path }] });
    let env = |name: &str, value: &str| json!({ "env": [{ "name": name, "value": value }] });
    for (fields, expected) in [
        (json!({}), "default: srvr"),
        (
            json!({ "args": ["zkServer.sh", "start-foreground"] }),
            "default: srvr",
        ),
        (
            json!({ "command": ["sh", "-c", "echo 1 > /data/myid; /docker-entrypoint.sh zkServer.sh"] }),
            "default: srvr",
        ),
        (env("JVMFLAGS", "-Xmx1g"), "default: srvr"),
        (mount("secret", "/tls"), "default: srvr"),
        (
            json!({ "envFrom": [{ "configMapRef": { "name": "files" } }] }),
            "default: srvr",
        ),
        (
            json!({ "envFrom": [{ "configMapRef": { "name": "files" }, "prefix": "ZOO_" }] }),
            "ruok in 4LW_COMMANDS_WHITELIST",
        ),
        (
            json!({ "image": "zookeeper:3.4.14" }),
            "default of the image is not known",
        ),
        (
            json!({ "image": "zookeeper@sha256:aa" }),
            "default of the image is not known",
        ),
        (
            json!({ "image": "bitnami/zookeeper" }),
            "default of the image is not known",
        ),
        (json!({ "command": ["zkServer.sh"] }), "skips the script"),
        (
            json!({ "command": ["sh", "-c", "sed -i a /conf/b; /docker-entrypoint.sh zkServer.sh"] }),
            "change configuration files",
        ),
        (
            json!({ "envFrom": [{ "secretRef": { "name": "a" } }] }),
            "envFrom cannot be read",
        ),
        (json!({ "lifecycle": { "postStart": {} } }), "postStart"),
        (
            env("ZOO_CFG_EXTRA", "4lw.commands.whitelist=*"),
            "ZOO_CFG_EXTRA can change it",
        ),
        (env("ZOO_CONF_DIR", "/a"), "ZOO_CONF_DIR can change it"),
        (
            mount("secret", "/conf/zoo.cfg"),
            "the volume at /conf/zoo.cfg",
        ),
        (
            mount("secret", "/docker-entrypoint.sh"),
            "the volume at /docker-entrypoint.sh",
        ),
    ] {
        let mut container = json!({ "image": "zookeeper:3.9" });
        container
            .as_object_mut()
            .unwrap()
            .extend(fields.as_object().unwrap().clone());
        let files = json!({ "4LW_COMMANDS_WHITELIST": "ruok" });
        let answer = answer(
            json!({ "containers": [container] }),
            &files,
            topic::ALLOWED_COMMANDS,
        );
        assert!(answer.contains(expected), "{fields}: {answer}");
    }
}

#[test]
fn an_init_container_counts_if_it_can_write_to_a_shared_volume() {
    let identity = |script: &str, volume: &str| {
        let mounts = |name: &str| json!([{ "name": name, "mountPath": "/data" }]);
        let spec = json!({
            "initContainers": [{ "name": "init", "command": ["sh", "-c", script], "volumeMounts": mounts(volume) }],
            "containers": [{ "image": "zookeeper", "env": [{ "name": "ZOO_MY_ID", "value": "1" }], "volumeMounts": mounts("data") }],
        });
        answer(spec, &json!({}), topic::IDENTITY)
    };
    assert_eq!(
        identity("echo $N > /data/myid", "data"),
        "unknown: container \"init\" can change it"
    );
    assert_eq!(identity("echo $N > /data/myid", "other"), "1");
    assert_eq!(identity("chown -R $USER /data", "data"), "1");
}

#[test]
fn a_limit_gives_a_reason() {
    let mount = |path: String| json!({ "name": "files", "mountPath": path });
    let mounts = |count| (0..count).map(|it| mount(format!("/{it}"))).collect();
    for (mounts, expected) in [
        (mounts(8), "default: srvr"),
        (mounts(9), "more sources of configuration"),
        (vec![mount("/a".repeat(300))], "a longer mountPath"),
    ] {
        let spec = json!({ "containers": [{ "image": "zookeeper:3.9", "volumeMounts": mounts }] });
        let answer = answer(spec, &json!({}), topic::ALLOWED_COMMANDS);
        assert!(answer.contains(expected), "{answer}");
    }
}

/// With quadratic or exponential time, this would take hours.
#[test]
fn hostile_scripts_end_soon() {
    let doubling = format!("A=a; {} etcd --name=$A", "A=$A$A;".repeat(10_000));
    let nested = format!("{}etcd{}", "sh -c \"$(".repeat(15), ")\"".repeat(15));
    let references = format!("etcd '{}'", "$(".repeat(200_000));
    assert!(name_of_etcd(&doubling).contains("too large"));
    assert!(name_of_etcd(&nested).starts_with("unknown"));
    assert_eq!(name_of_etcd(&references), "env");
    assert_eq!(name_of_etcd(&"etcd --a; ".repeat(50_000)), "env");
}

const PIECES: &str = r#"(\$\(|\$\{|[(){}`'"\\;&|>#$=\n ]|if |fi |sh -c |exec |export |\. |\$@|etcd |--name|ETCD_NAME|/files/start\.sh|é){0,25}"#;

proptest! {
    #[test]
    fn a_message_before_any_script_changes_no_answer(script in PIECES) {
        prop_assert_eq!(name_of_etcd(&format!("echo starting\n{script}")), name_of_etcd(&format!("\n{script}")));
    }
}
