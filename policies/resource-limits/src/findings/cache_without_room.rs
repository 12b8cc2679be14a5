//! The memory that a system may fill with data leaves too little of the memory limit.

use policy::{Finding, Findings, Level, RuleError, Words};
use serde::Serialize;
use workload::catalogue::Memory;
use workload::launch::{Launch, Traces};
use workload::quantity::Quantity;

use crate::view::View;

#[derive(Serialize)]
struct CacheWithoutRoom<'a> {
    container: &'a str,
    setting: &'static str,
    value: &'a str,
    limit: &'a Quantity,
    /// The percentage of the limit that the setting may have.
    percent: i64,
}

impl Words for CacheWithoutRoom<'_> {
    fn reason(&self) -> String {
        let Self {
            container,
            setting,
            value,
            limit,
            percent,
        } = self;
        format!(
            "{setting} is {value}, more than {percent}% of the memory limit of container \"{container}\", {limit}"
        )
    }

    fn why(&self) -> String {
        "the kernel kills the container before the server starts to free memory".to_owned()
    }

    fn fix(&self) -> String {
        let Self {
            setting, percent, ..
        } = self;
        format!("lower {setting} to at most {percent}% of the memory limit, or raise the limit")
    }
}

pub(super) fn check(view: &View<'_>, findings: &mut Findings<'_>) -> Result<(), RuleError> {
    let launches = view.review.pod(view.spec, None);
    view.each_memory_limit(findings, |container, limit| {
        let system = container
            .node
            .value()
            .and_then(|value| launches.system_of(value));
        let Some(system) = system.filter(|system| !system.memory().is_empty()) else {
            return Ok(None);
        };

        let launch = launches.launch_as(container, Some(system))?;
        let mut settings = system.memory().iter();
        Ok(settings.find_map(|memory| judge(view, &launch, memory, limit)))
    })
}

fn judge(
    view: &View<'_>,
    launch: &Launch<'_>,
    memory: &Memory,
    limit: &Quantity,
) -> Option<Finding> {
    // A flag for the heap wins over a file, and `heap-without-room` judges it.
    if launch.on_command_line(launch.system()?.heap()).is_some() {
        return None;
    }
    let trace = Traces::new(launch, 1).proven(memory.names)?;
    let (size, bytes) = (
        i128::from(bytes(trace.first(), memory)?),
        i128::from(limit.whole()?),
    );
    if 100 * size <= i128::from(memory.percent) * bytes {
        return None;
    }

    let container = launch.container();
    let words = CacheWithoutRoom {
        container: container.name,
        setting: trace.found.name.name(),
        value: trace.first(),
        limit,
        percent: memory.percent,
    };
    let finding = view
        .review
        .error_at(&trace.found.place, trace.first().into(), words);
    let level = Level::error_if(size >= bytes);
    Some(finding.about_container(container).level(level))
}

/// Returns the bytes of a value such as `36gb`.
fn bytes(value: &str, memory: &Memory) -> Option<i64> {
    let number = value.trim_end_matches(|letter: char| letter.is_ascii_alphabetic());
    let suffix = value[number.len()..].to_ascii_lowercase();
    let (_, unit) = memory.units.iter().find(|(name, _)| *name == suffix)?;
    Quantity::parse(&[number, unit].concat()).ok()?.whole()
}
