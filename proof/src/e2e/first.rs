//! Tests the first look-ups in new namespaces. For each kind, the policy server must then list the objects and open a watch.

use std::time::{Duration, Instant};

use anyhow::{Context, Result};
use futures::{StreamExt, TryStreamExt, stream};
use serde_json::{Value, json};

use super::cases::known;
use super::hooks;
use super::never::{Mode, SOUND};
use super::server::{self, Server};
use crate::api::{Api, Call};
use crate::plane::{Plane, namespace};
use crate::programs::Programs;

const NAMESPACES: usize = 300;
const AT_ONCE: usize = 4;
/// The longest time for a request.
const LIMIT: Duration = Duration::from_secs(2);
/// One of this number of namespaces has no budget. The warning about it shows that the policies look for one.
const WITHOUT_BUDGET: usize = 10;

#[derive(Default)]
pub struct Tally {
    times: Vec<Duration>,
    failures: Vec<String>,
}

impl Tally {
    pub fn print(&self) {
        let mut times = self.times.clone();
        times.sort();
        let at = |percent: usize| {
            times.get((times.len() * percent / 100).min(times.len().saturating_sub(1)))
        };
        println!(
            "\nfirst look-ups: {} new namespaces, {AT_ONCE} requests at once; median {:.2?}, 99 of 100 below {:.2?}, slowest {:.2?}",
            times.len(),
            at(50).copied().unwrap_or_default(),
            at(99).copied().unwrap_or_default(),
            at(100).copied().unwrap_or_default(),
        );
    }

    pub fn failures(self) -> Vec<String> {
        self.failures
    }
}

pub async fn play(programs: &Programs, plane: &Plane) -> Result<Tally> {
    server::grant(plane).await?;
    let mut server = Server::new(programs, plane)?;
    let resources = Mode::Protect.resources()?;
    for (policy, resource) in &resources {
        server.add(policy, resource);
    }
    let objects = hooks::documents(SOUND)?;
    let of_kind = |kind: &str| {
        let object = objects.iter().find(|object| object["kind"] == kind);
        object.with_context(|| format!("{SOUND} has no {kind}"))
    };
    let (budget, set) = (of_kind("PodDisruptionBudget")?, of_kind("StatefulSet")?);
    // No policy judges these objects yet, so nothing is looked up.
    let prepared = (0..NAMESPACES).map(|number| prepare(&plane.api, number, budget));
    stream::iter(prepared)
        .buffer_unordered(AT_ONCE)
        .try_collect::<()>()
        .await?;
    let began = Instant::now();
    server.start().await?;
    println!("the policy server is ready after {:.1?}", began.elapsed());
    let mut configurations: Vec<Value> = resources
        .iter()
        .map(|(_, resource)| hooks::configuration(resource, &server.endpoint))
        .collect();
    for configuration in &configurations {
        plane.api.create(configuration).await?;
    }
    known(&plane.api, &mut configurations).await?;
    eprintln!("== first look-ups in {NAMESPACES} namespaces");
    let mut tally = Tally::default();
    let mut asked = stream::iter((0..NAMESPACES).map(|number| ask(&plane.api, number, set)))
        .buffer_unordered(AT_ONCE);
    while let Some((time, judged)) = asked.next().await {
        tally.times.push(time);
        tally.failures.extend(judged.err());
    }
    if let Some(memory) = server.peak_memory() {
        println!("its peak memory is {memory}");
    }
    Ok(tally)
}

fn name(number: usize) -> String {
    format!("first-{number}")
}

fn has_budget(number: usize) -> bool {
    !number.is_multiple_of(WITHOUT_BUDGET)
}

async fn prepare(api: &Api, number: usize, budget: &Value) -> Result<()> {
    api.create(&namespace(&name(number), &json!({}))).await?;
    if has_budget(number) {
        api.create(&placed(budget, number)).await?;
    }
    Ok(())
}

fn placed(object: &Value, number: usize) -> Value {
    let mut object = object.clone();
    object["metadata"]["namespace"] = name(number).into();
    object
}

/// Creates the StatefulSet as a dry run. Returns the time that this took, and whether the answer is right.
async fn ask(api: &Api, number: usize, set: &Value) -> (Duration, Result<(), String>) {
    let set = placed(set, number);
    let path = format!("{}?dryRun=All", api.collection_of(&set));
    let began = Instant::now();
    let answer = api
        .ask(&Call {
            method: "POST",
            path: &path,
            body: Some(&set),
            ..Call::default()
        })
        .await;
    let time = began.elapsed();
    let problem = match answer {
        Err(error) => Some(format!("{error:#}")),
        Ok(answer) if !answer.is_done() => Some(answer.message().to_owned()),
        Ok(_) if time > LIMIT => Some(format!("took more than {LIMIT:?}")),
        Ok(answer) if answer.warnings.is_empty() != has_budget(number) => {
            Some(format!("warned: {:?}", answer.warnings))
        }
        Ok(_) => None,
    };
    (
        time,
        problem.map_or(Ok(()), |problem| {
            Err(format!(
                "first look-up in {}, {time:.2?}: {problem}",
                name(number)
            ))
        }),
    )
}
