//! A heap or a cache leaves too little of the memory limit.

use std::collections::BTreeSet;

use policy::{Finding, Findings, Level, Problem, RuleError, Words};
use serde::Serialize;
use serde_json::json;
use workload::FieldError;
use workload::edit::Edit;
use workload::launch::Launch;
use workload::quantity::Quantity;

use crate::heap::{self, Heap, Room};
use crate::view::View;

#[derive(Serialize)]
#[serde(rename_all = "camelCase")]
struct HeapWithoutRoom {
    container: String,
    /// The size of the heap, or the sum of several caches.
    #[serde(skip)]
    size: Quantity,
    limit: Quantity,
    /// The percentage of the limit that heaps may use.
    percent: i64,
    /// The options that leave enough room; absent if several flags add up.
    options: Option<String>,
    /// The memory limit that has room for the heap; absent if the heap is a share of it.
    needed_limit: Option<Quantity>,
    /// Whether the image sets the heap, and not the manifest.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    is_default: bool,
}

impl Words for HeapWithoutRoom {
    fn reason(&self) -> String {
        let Self {
            container,
            size,
            limit,
            percent,
            is_default,
            ..
        } = self;
        let heap = if *is_default {
            "default heap of the image"
        } else {
            "heap or cache"
        };
        format!(
            "the {heap} takes {size}, more than {percent}% of the {limit} memory limit of container \"{container}\""
        )
    }

    fn why(&self) -> String {
        "threads, code and buffers need memory, too, and the kernel kills a container that exceeds its limit".to_owned()
    }

    fn fix(&self) -> String {
        match (&self.options, &self.needed_limit) {
            (Some(options), Some(limit)) => {
                format!("set {options}; the present size needs a memory limit of {limit}")
            }
            (Some(options), None) => format!("set {options}"),
            (None, _) => format!(
                "lower the sizes to {}% of the memory limit together",
                self.percent
            ),
        }
    }
}

pub(super) fn check(view: &View<'_>, findings: &mut Findings<'_>) -> Result<(), RuleError> {
    let launches = view.review.pod(view.spec, None);
    view.each_memory_limit(findings, |container, limit| {
        judge(view, &launches.launch(container)?, limit)
    })
}

fn judge(
    view: &View<'_>,
    launch: &Launch<'_>,
    limit: &Quantity,
) -> Result<Option<Finding>, FieldError> {
    let container = launch.container();
    let percent = 100 - view.settings.heap_room;
    let Some(room) = Room::new(limit, percent) else {
        return Ok(None);
    };
    let options = heap::options(launch, room);
    if options.is_empty() {
        return default_heap(launch, limit, room);
    }
    let counted = heap::counted(&options);
    let amount = counted.iter().try_fold(0_i64, |sum, option| {
        Some(sum.saturating_add(option.amount?))
    });
    let (Some(first), Some(amount)) = (
        counted.first(),
        amount.filter(|amount| *amount > room.largest),
    ) else {
        return Ok(None);
    };

    let is_one = counted.len() == 1;
    let too_large = options
        .iter()
        .filter(|option| is_one && option.amount > Some(room.largest));
    let too_large: Vec<&Heap<'_>> = too_large.collect();
    let lowered: BTreeSet<&str> = too_large
        .iter()
        .map(|option| option.lowered.as_str())
        .collect();
    let words = HeapWithoutRoom {
        container: container.name.to_owned(),
        size: heap::size(amount),
        limit: limit.clone(),
        percent,
        options: is_one.then(|| lowered.into_iter().collect::<Vec<_>>().join(" ")),
        needed_limit: (is_one && !first.is_share).then(|| room.needed_limit(amount)),
        is_default: false,
    };
    let texts: Vec<&str> = counted.iter().map(|option| option.text.as_str()).collect();
    let is_inherited = first
        .path()
        .is_within(container.node.path().field("envFrom"));
    let finding = Finding::error(
        first.path(),
        Problem::Invalid(texts.join(" ").into()),
        words,
    )
    .about_container(container)
    .level(Level::error_if(!is_inherited))
    .measure(amount / room.limit)
    .suggest(heap::lower(&too_large));
    // If a sidecar stops for lack of memory, the member goes on.
    Ok(Some(if launch.system().is_some() {
        finding
    } else {
        finding.practice()
    }))
}

/// Returns that the heap which the image sets is too large. The manifest sets none.
fn default_heap(
    launch: &Launch<'_>,
    limit: &Quantity,
    room: Room,
) -> Result<Option<Finding>, FieldError> {
    let container = launch.container();
    let Some(heap) = heap::of_image(launch) else {
        return Ok(None);
    };
    let amount = heap.mebibytes * 1000 * (1 << 20);
    if amount <= room.largest {
        return Ok(None);
    }
    let value = room.value_of(heap.variable);
    let words = HeapWithoutRoom {
        container: container.name.to_owned(),
        size: heap::size(amount),
        limit: limit.clone(),
        percent: room.percent,
        options: Some(format!("{}={value}", heap.variable)),
        needed_limit: Some(room.needed_limit(amount)),
        is_default: true,
    };
    let field = container.node.dig("resources.limits.memory")?;
    let variable = json!({ "name": heap.variable, "value": value });
    let finding = Finding::error_about(&field, words)
        .about_container(container)
        .measure(amount / room.limit)
        .suggest(vec![Edit::append(
            container.node.path().field("env"),
            variable,
        )]);
    Ok(Some(finding))
}
