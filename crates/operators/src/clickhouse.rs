//! The `ClickHouse` operator of Altinity, read from the normalizers in `pkg/model/chi` and `pkg/model/chk`, and from `pkg/model/common`.
//!
//! Each host has a StatefulSet. One StatefulSet stands for the hosts of a shard, which have the same data.

use policy::quorum::majority;
use policy::{Fact, Statement};
use serde_json::{Value, json};
use workload::edit::Edit;
use workload::launch::is_in;
use workload::{FieldError, Node, Path};

use crate::codes::{EVEN_MEMBERS, NO_ANTI_AFFINITY, TOO_FEW_MEMBERS, ZONE_MAJORITY};
use crate::created::{Created, HOST, Pods, SPREAD, WRONG_LIMIT, ZONE, budget, count};
use crate::declared::{AFFINITY, LABELS, NODE_SELECTOR, PROBE};
use crate::facts::{Doubt, OPERATED};
use crate::model::{Model, Operator, PLACEMENT, Summary, Unread};

/// The number of shards, and of replicas, up to which Quorate follows a layout.
const MAX_COUNT: usize = 256;

/// The differences between the servers and Keeper.
struct Product {
    group: &'static str,
    kind: &'static str,
    /// The start of the names of its objects, and the label with the name of the custom resource.
    short: &'static str,
    image: &'static str,
    /// The folder of its data.
    data: &'static str,
    votes: bool,
}

const SERVER: Product = Product {
    group: "clickhouse.altinity.com",
    kind: "ClickHouseInstallation",
    short: "chi",
    image: "clickhouse/clickhouse-server",
    data: "/var/lib/clickhouse",
    votes: false,
};

const KEEPER: Product = Product {
    group: "clickhouse-keeper.altinity.com",
    kind: "ClickHouseKeeperInstallation",
    short: "chk",
    image: "clickhouse/clickhouse-keeper",
    data: "/var/lib/clickhouse-keeper",
    votes: true,
};

pub(crate) fn models() -> Vec<Model> {
    let model = |product: &'static Product| Model {
        operator: Operator {
            name: "Altinity ClickHouse Operator",
            repository: "https://github.com/Altinity/clickhouse-operator",
            version: "50e8d0490",
        },
        group: product.group,
        kind: product.kind,
        summary: Summary {
            members: "`spec.configuration.clusters[].layout`",
            budget: "one eviction at a time in each cluster",
            apart: "only with `podDistribution` in the pod template",
            storage: "**the container**, unless a PVC template is used",
        },
        reads: vec![
            "spec.configuration",
            "spec.defaults",
            "spec.templates",
            "spec.stop",
        ],
        unread: vec![
            Unread::new(
                "spec.useTemplates",
                &[Fact::PerNode, Fact::PerZone, Fact::Data, Fact::Readiness],
            ),
            Unread::new("spec.suspend", &[Fact::Updated]),
            Unread::new("spec.troubleshoot", PROBE),
        ],
        create: Box::new(|resource, _| create(product, resource)),
    };
    vec![model(&SERVER), model(&KEEPER)]
}

/// Returns whether a switch is on. The operator accepts many spellings.
fn switch(field: &Node<'_>) -> Option<bool> {
    let text = field.value()?.to_string().to_lowercase();
    Some(["1", "true", "yes", "on", "enable", "enabled"].contains(&text.trim_matches('"')))
}

fn create(product: &Product, resource: &Node<'_>) -> Result<Vec<Created>, FieldError> {
    if switch(&resource.dig("spec.stop")?) == Some(true) {
        return Ok(Vec::new());
    }
    let list = resource.dig("spec.configuration.clusters")?;
    let (mut clusters, only) = (list.items()?, json!({ "name": "cluster" }));
    if clusters.is_empty() {
        clusters.push(Node::at(&only, list.path().index(0)));
    }

    let (mut budgets, mut sets) = (Vec::new(), Vec::new());
    for cluster in &clusters {
        let (own, cluster_name) = (resource.text_at("metadata.name")?, cluster.text_at("name")?);
        let name = format!("{}-{own}-{cluster_name}", product.short);
        let label = |key: &str| format!("{}/{key}", product.group);
        let selector = json!({ label(product.short): own, label("cluster"): cluster_name });

        if switch(&cluster.get("pdbManaged")?) != Some(false) {
            let limit = json!({ "maxUnavailable": count(cluster, "pdbMaxUnavailable", 1)? });
            let field = cluster.get("pdbMaxUnavailable")?.path();
            let mut created = budget(resource, &name, &selector, &limit)?.set_in(cluster, &[])?;
            created.trace(Path::fields("spec.maxUnavailable"), field);

            budgets.push(created.advise_edit(WRONG_LIMIT, Edit::set(field, 1)));
        }

        for shard in shards(resource, cluster)? {
            let mut selector = selector.clone();
            selector[label("shard")] = shard.name.as_str().into();
            let pods = Pods {
                name: format!("{name}-{}", shard.name),
                selector,
                labels: json!({ label("app"): "chop" }),
                container: json!({ "name": "main", "image": product.image }),
                ..Pods::default()
            };
            let set = place(pods.create(resource, cluster)?, resource, &shard)?;
            let mut set = store(set, product, resource, &shard)?;
            set.doubts.extend(moved_data(product, resource, cluster)?);
            sets.push(replicate(set, product, (resource, cluster), &shard)?);
        }
    }
    budgets.append(&mut sets);
    Ok(budgets)
}

/// The hosts that have the same data.
struct Shard<'a> {
    name: String,
    /// The field with their number.
    size: Path,
    hosts: Vec<Host<'a>>,
}

/// The templates of one pod.
struct Host<'a> {
    /// Its item of `spec.templates.podTemplates`.
    pod: Option<Node<'a>>,
    /// The name of the claim template for its data.
    claim: Option<&'a str>,
}

/// Returns the shards of a cluster. Counts and lists raise each other.
fn shards<'a>(resource: &Node<'a>, cluster: &Node<'a>) -> Result<Vec<Shard<'a>>, FieldError> {
    let layout = cluster.get("layout")?;
    let (shards, replicas) = (layout.items_at("shards")?, layout.items_at("replicas")?);
    let size = |part: &Node<'_>, number, list| {
        let number = usize::try_from(count(part, number, 0)?).unwrap_or_default();
        let size = number.max(part.items_at(list)?.len());
        if size > MAX_COUNT {
            return Err(FieldError::new(
                part,
                &format!("Quorate reads at most {MAX_COUNT} shards and replicas"),
            ));
        }
        Ok(size)
    };
    let largest = |parts: &[Node<'_>], number, list| {
        let mut all = parts.iter().chain([&layout]);
        all.try_fold(1, |most, part| {
            Ok::<_, FieldError>(size(part, number, list)?.max(most))
        })
    };
    let usual_replicas = largest(&shards, "replicasCount", "replicas")?;

    let mut all = Vec::new();
    for index in 0..largest(&replicas, "shardsCount", "shards")? {
        let shard = shards.get(index);
        // A part that is not listed has no fields.
        let absent = Node::root(&Value::Null);
        let of_shard = shard.unwrap_or(&absent);
        let own = Some(size(of_shard, "replicasCount", "replicas")?).filter(|own| *own > 0);
        let listed = of_shard.items_at("replicas")?;

        let mut hosts = Vec::new();
        for position in 0..own.unwrap_or(usual_replicas) {
            let replica = replicas.get(position);
            let in_replica = replica.unwrap_or(&absent).items_at("shards")?;
            let defaults = resource.dig("spec.defaults")?;
            let above = if shards.is_empty() { replica } else { shard };
            let levels = [
                listed.get(position),
                in_replica.get(index),
                above,
                Some(cluster),
                Some(&defaults),
            ];
            hosts.push(host(resource, &levels)?);
        }

        let name = of_shard.string_at("name")?;
        all.push(Shard {
            name: name.map_or_else(|| index.to_string(), str::to_owned),
            size: own
                .and(shard)
                .unwrap_or(&layout)
                .path()
                .field("replicasCount"),
            hosts,
        });
    }
    Ok(all)
}

/// Returns the templates of a host. The first of `levels` that names one counts.
fn host<'a>(resource: &Node<'a>, levels: &[Option<&Node<'a>>]) -> Result<Host<'a>, FieldError> {
    let named = |field| {
        let mut levels = levels.iter().flatten();
        levels.find_map(|level| {
            level
                .value_at(field)?
                .as_str()
                .filter(|name| !name.is_empty())
        })
    };
    let name = named("templates.podTemplate");
    let mut pods = resource
        .items_at("spec.templates.podTemplates")?
        .into_iter();
    Ok(Host {
        pod: pods
            .find(|pod| name.is_some() && pod.value_at("name").and_then(Value::as_str) == name),
        claim: named("templates.dataVolumeClaimTemplate")
            .or_else(|| named("templates.volumeClaimTemplate")),
    })
}

/// Adds the number of the hosts, and the rules for their nodes.
fn place(mut set: Created, resource: &Node<'_>, shard: &Shard<'_>) -> Result<Created, FieldError> {
    set.object["spec"]["replicas"] = shard.hosts.len().into();
    set.trace(Path::fields("spec.replicas"), shard.size);

    let templates = resource.dig("spec.templates.podTemplates")?.path();
    let mut pods = shard.hosts.iter().map(|host| host.pod.as_ref());
    let first = pods.next().flatten();
    if pods.any(|pod| pod.map(Node::path) != first.map(Node::path)) {
        let reason = "the replicas of a shard have different pod templates, and Quorate does not compare them";
        return Ok(set.doubt(PLACEMENT, templates, reason));
    }
    let Some(pod) = first else {
        let fix = |key| {
            format!(
                "add a pod template with podDistribution: [{{type: ShardAntiAffinity, topologyKey: {key}}}], and name it in spec.defaults.templates.podTemplate"
            )
        };
        return Ok(set
            .recommend(&[NO_ANTI_AFFINITY], templates, fix(HOST))
            .recommend(&[ZONE_MAJORITY], templates, fix(ZONE)));
    };

    let fields = [
        (LABELS, "metadata.labels"),
        (AFFINITY, "spec.affinity"),
        (SPREAD, "spec.topologySpreadConstraints"),
        (NODE_SELECTOR, "spec.nodeSelector"),
    ];
    set.copy(pod, &fields)?;
    let mut unread = vec![
        (pod.get("distribution")?, PLACEMENT),
        (pod.get("zone")?, &[Fact::PerZone]),
    ];
    for rule in pod.items_at("podDistribution")? {
        match (rule.text_at("type")?, rule.text_at("scope")?) {
            ("MaxNumberPerNode", _) | (_, "Replica") => unread.push((rule, PLACEMENT)),
            // `normalizePodDistribution` replaces it by rules without its `topologyKey`.
            ("CircularReplication", _) => set.keep_members_apart(HOST),
            ("ClickHouseAntiAffinity" | "ShardAntiAffinity", _) => {
                set.keep_members_apart(rule.string_at("topologyKey")?.unwrap_or(HOST));
            }
            _ => {}
        }
    }
    for container in pod.items_at("spec.containers")?.iter().take(1) {
        unread.push((container.get("readinessProbe")?, PROBE));
    }
    let unread = unread.iter().filter(|(field, _)| field.is_present());
    set.doubts
        .extend(unread.map(|(field, facts)| Doubt::unread(field.path(), facts)));

    let edit = Edit::append(
        pod.get("podDistribution")?.path(),
        json!({ "type": "ShardAntiAffinity" }),
    );
    Ok(set.advise_edit(&[NO_ANTI_AFFINITY], edit))
}

/// States where the hosts keep their data.
fn store(
    set: Created,
    product: &Product,
    resource: &Node<'_>,
    shard: &Shard<'_>,
) -> Result<Created, FieldError> {
    let claims = resource.dig("spec.templates.volumeClaimTemplates")?;
    let templates = claims.items()?;
    let is_claim = |name: &str| {
        templates
            .iter()
            .any(|it| it.value_at("name").is_some_and(|own| own == name))
    };

    for host in &shard.hosts {
        let mut mounts = Vec::new();
        let containers = host
            .pod
            .and_then(|pod| pod.items_at("spec.containers").ok());
        for container in containers.unwrap_or_default() {
            mounts.extend(container.items_at("volumeMounts")?);
        }
        // Keeper can be configured with any folder, so every claim may be the one for its data.
        let is_near = |mount: &&Node<'_>| {
            let path = mount.text_at("mountPath").unwrap_or_default();
            product.data.starts_with(path.trim_end_matches('/'))
                || path.starts_with(product.data)
                || is_claim(mount.text_at("name").unwrap_or_default())
        };
        let is_data = |mount: &Node<'_>| {
            mount
                .text_at("mountPath")
                .is_ok_and(|path| path.trim_end_matches('/') == product.data)
        };
        let own = mounts.iter().find(|mount| is_data(mount));
        let name = own.map(|mount| mount.text_at("name")).transpose()?;
        if name.or(host.claim).is_some_and(is_claim) {
            continue;
        }
        if let Some(mount) = mounts.iter().find(is_near) {
            let reason = format!(
                "Quorate cannot tell whether {} keeps the data",
                mount.path()
            );
            return Ok(set.doubt(&[Fact::Data], mount.path(), reason));
        }

        // The operator can be configured to add a template to every installation.
        let field = resource
            .dig("spec.defaults.templates.dataVolumeClaimTemplate")?
            .path();
        return Ok(set.may_lose_data(
            field,
            format!("add a PVC to {}, and name it in {field}", claims.path()),
        ));
    }
    Ok(set.keeps_data(claims.path()))
}

/// Returns the doubt about a setting that names a folder outside of the one with the claim.
fn moved_data(
    product: &Product,
    resource: &Node<'_>,
    cluster: &Node<'_>,
) -> Result<Option<Doubt>, FieldError> {
    for settings in [
        resource.dig("spec.configuration.settings")?,
        cluster.get("settings")?,
    ] {
        for (key, value) in settings.object()?.into_iter().flatten() {
            let is_folder =
                key == "path" || key.starts_with("keeper_server/") && key.ends_with("storage_path");
            if is_folder && !is_in(value.as_str().unwrap_or_default(), product.data) {
                return Ok(Some(Doubt {
                    reason: format!(
                        "{key} is outside of {}, where the operator mounts the PVC",
                        product.data
                    ),
                    ..Doubt::unread(settings.path().key(key), &[Fact::Data])
                }));
            }
        }
    }
    Ok(None)
}

/// States that each insert waits for the replicas in `insert_quorum`, for each profile that sets it.
fn insert_quorums(profiles: &Node<'_>, hosts: i64) -> Result<Vec<Statement>, FieldError> {
    let all = profiles.object()?.into_iter().flatten();
    let quorums = all.filter(|(key, _)| key.ends_with("/insert_quorum"));
    let statements = quorums.map(|(key, value)| {
        // `auto` is the majority.
        let number = value.to_string().trim_matches('"').parse::<u16>();
        let needed = number.map_or(majority(hosts), i64::from).max(1);
        let reason = format!("an insert needs {needed} of {hosts} replicas, by {key}");
        Statement::number(Fact::Tolerated, (hosts - needed).max(0), reason)
            .improved_by(format!(
                "use {} replicas, or lower {key}",
                (needed + 1).max(3)
            ))
            .at(profiles.path().key(key))
    });
    Ok(statements.collect())
}

/// States how the hosts of a shard stand in for each other.
fn replicate(
    set: Created,
    product: &Product,
    (resource, cluster): (&Node<'_>, &Node<'_>),
    shard: &Shard<'_>,
) -> Result<Created, FieldError> {
    let set = set
        .operated(OPERATED)
        .updates_in_turn("the operator replaces one host of a shard at a time");
    let hosts = i64::try_from(shard.hosts.len()).unwrap_or_default();
    if product.votes {
        let edit = Edit::set(shard.size, hosts.max(3) | 1);
        return Ok(set.advise_edit(&[EVEN_MEMBERS, TOO_FEW_MEMBERS], edit));
    }

    let keeper = resource.dig("spec.configuration.zookeeper")?;
    Ok(if hosts < 2 {
        set
    } else if keeper.is_absent() && cluster.get("zookeeper")?.is_absent() {
        let reason = "the replicas have no Keeper or ZooKeeper in the manifest, without which they copy no data";
        set.state(
            Statement::unknown(Fact::Tolerated, reason, format!("set {}", keeper.path()))
                .at(keeper.path()),
        )
    } else {
        let statement = Statement::number(
            Fact::Tolerated,
            hosts - 1,
            "each replica of the shard takes writes",
        );
        let quorums = insert_quorums(&resource.dig("spec.configuration.profiles")?, hosts)?;
        quorums
            .into_iter()
            .fold(set.state(statement), Created::state)
    })
}
