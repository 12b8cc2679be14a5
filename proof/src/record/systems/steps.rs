//! Disrupts a running system step by step, and tests after each step whether it takes writes and has its data.

use std::collections::BTreeMap;
use std::path::Path;
use std::thread::sleep;
use std::time::{Duration, Instant};

use anyhow::{Context, Error, Result, bail};
use corpus::systems::{Case, Seen, Step};
use serde_json::{Value, json};

use super::client::Client;
use super::image::Image;
use super::pods::Pods;
use super::workload::Workload;

/// The most characters of an error in the record.
const LONGEST: usize = 240;

/// Returns the result of each step. If a step breaks the system, the next one gets a new system.
pub fn observe(case: &Case, image: &Image, folder: &Path) -> Result<BTreeMap<Step, Seen>> {
    let workload: Workload = serde_json::from_value(case.workload().map_err(Error::msg)?)?;
    let mut seen = BTreeMap::new();
    let mut note = |step, result: Seen| {
        println!("  {step:?}: {result:?}");
        let works = result == Seen::Works;
        seen.insert(step, result);
        works
    };

    let (mut system, started) = System::start(case, &workload, image, folder)?;
    if !note(Step::Start, started) {
        return Ok(seen);
    }

    let member = system.victim()?;
    system.pods.kill(&[member])?;
    note(Step::Kill, system.write_and_read()?);
    let mut is_whole = note(Step::Return, system.bring_back(&[member])?);

    for step in [Step::Replace, Step::RestartAll, Step::LoseDisk] {
        if !is_whole {
            drop(system);
            let started;
            (system, started) = System::start(case, &workload, image, folder)?;
            if started != Seen::Works {
                bail!("it has started once, but not again: {started:?}");
            }
        }

        let stopped = match step {
            Step::RestartAll => system.pods.ordinals(),
            _ => vec![system.victim()?],
        };
        match step {
            Step::Replace => system.pods.shut_down(stopped[0])?,
            _ => system.pods.kill(&stopped)?,
        }
        if step == Step::LoseDisk {
            system.pods.erase_disk(stopped[0])?;
        }
        is_whole = note(step, system.bring_back(&stopped)?);
    }
    Ok(seen)
}

struct System<'a> {
    client: Client,
    pods: Pods<'a>,
    member: Option<usize>,
    patience: Duration,
    /// The time that calls get on top of it, unless a member is away.
    startup: Duration,
    /// The keys whose writes the system has acknowledged.
    acknowledged: Vec<String>,
    writes: usize,
}

impl<'a> System<'a> {
    fn start(
        case: &Case,
        workload: &'a Workload,
        image: &'a Image,
        folder: &Path,
    ) -> Result<(Self, Seen)> {
        let mut pods = Pods::new(workload, image, folder)?;
        pods.start(&pods.ordinals())?;
        let mut system = Self {
            client: Client::start(&case.system, image, &pods)?,
            pods,
            member: case.member,
            patience: Duration::from_secs(image.description.patience),
            startup: Duration::from_secs(image.description.startup),
            acknowledged: Vec::new(),
            writes: 0,
        };

        let seen = match system.until(&json!(["set_up"]))? {
            Ok(_) => system.test()?,
            Err(error) => Seen::NoWrites(error),
        };
        Ok((system, seen))
    }

    /// Returns the member whose loss hurts most.
    fn victim(&mut self) -> Result<usize> {
        if let Some(member) = self.member {
            return Ok(member);
        }
        let leader = self.until(&json!(["leader"]))?.map_err(Error::msg);
        Ok(serde_json::from_value(leader.context("no leader")?)?)
    }

    fn bring_back(&mut self, ordinals: &[usize]) -> Result<Seen> {
        self.pods.start(ordinals)?;
        self.test()
    }

    /// Tests a system whose members all run. The second round shows that no member has gone its own way, or loses the data as it joins.
    fn test(&mut self) -> Result<Seen> {
        for _ in 0..2 {
            let seen = self.write_and_read()?;
            if seen != Seen::Works {
                return Ok(seen);
            }
            if let Err(error) = self.until(&json!(["caught_up", self.acknowledged]))? {
                return Ok(Seen::StaysOut(error));
            }
        }
        Ok(Seen::Works)
    }

    fn write_and_read(&mut self) -> Result<Seen> {
        self.writes += 1;
        let key = format!("key-{}", self.writes);
        if let Err(error) = self.until(&json!(["write", key]))? {
            return Ok(Seen::NoWrites(error));
        }
        self.acknowledged.push(key);

        let keys: Vec<String> = match self.until(&json!(["read"]))? {
            Ok(keys) => serde_json::from_value(keys)?,
            Err(error) => return Ok(Seen::LosesData(error)),
        };
        let all = &self.acknowledged;
        Ok(match all.iter().filter(|key| !keys.contains(key)).count() {
            0 => Seen::Works,
            lost => Seen::LosesData(format!("{lost} of {} writes are gone", all.len())),
        })
    }

    /// Repeats a call until it succeeds. The inner error is the last one, when the time is up or a container keeps exiting.
    fn until(&mut self, call: &Value) -> Result<Result<Value, String>> {
        let mut deadline = Instant::now() + self.patience;
        if self.pods.are_all_started() {
            deadline += self.startup;
        }

        loop {
            let error = match self.client.call(call)? {
                Ok(answer) => return Ok(Ok(answer)),
                Err(error) => error,
            };

            let is_late = Instant::now() > deadline;
            let crash = self.pods.restart_exited()?;
            if let Some(error) = crash.or(is_late.then_some(error)) {
                return Ok(Err(error.chars().take(LONGEST).collect()));
            }
            sleep(Duration::from_millis(700));
        }
    }
}
