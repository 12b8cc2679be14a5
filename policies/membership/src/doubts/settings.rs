//! Doubts about the sizes in settings: they do not fit the claims or the memory limit of the pod.

use policy::{Fact, Statement};
use workload::catalogue::{dotted, words};
use workload::launch::Given;
use workload::quantity::Quantity;

use super::Subject;

pub(super) fn doubts(subject: &Subject<'_, '_>) -> Vec<Statement> {
    if subject.system.reviewed().is_none() {
        return Vec::new();
    }
    let sizes = subject.given.iter().filter_map(|given| {
        above_the_claim(subject, given)
            .or_else(|| above_the_memory(subject, given))
            .or_else(|| wrong_unit(subject, given))
    });
    sizes.collect()
}

/// Returns the doubt if a setting counts on more gigabytes of the disk than any claim has.
fn above_the_claim(subject: &Subject<'_, '_>, given: &Given<'_>) -> Option<Statement> {
    let value = given.value.to_lowercase();
    let size: i32 = value
        .trim_end_matches(['b', 'i'])
        .strip_suffix('g')?
        .parse()
        .ok()?;
    let claims = subject
        .review
        .object
        .items_at("spec.volumeClaimTemplates")
        .ok()?;
    let sizes = claims.iter().filter_map(|claim| {
        let size = claim.dig("spec.resources.requests.storage").ok()?;
        Quantity::of(&size).ok()??.whole()
    });

    // The room that must stay free leaves only the rest for data.
    let size = i64::from(size) * if given.has_word(&["free"]) { 2 } else { 1 };
    (given.has_word(&["disk", "file"]) && size > sizes.max()? / 1_000_000_000).then(|| {
        let reason = format!("{} does not fit the claim of a member", given.name);
        Statement::unknown(Fact::Running, reason, "lower it, or enlarge the claim")
            .at_place(&given.place)
    })
}

/// Returns the doubt if a buffer or a cache is as large as the memory limit.
fn above_the_memory(subject: &Subject<'_, '_>, given: &Given<'_>) -> Option<Statement> {
    let size = words::buffer_size(&given.words, &given.value)?;
    let limits = subject.launch.container().limits().ok()?;
    (size >= limits.get("memory")?.whole()?).then(|| {
        let reason = format!("{} leaves no room in the memory limit", given.name);
        Statement::unknown(Fact::Running, reason, "lower it, or raise the limit")
            .at_place(&given.place)
    })
}

/// Returns the doubt if a limit of memory is less than a mebibyte, or has a unit that Go refuses.
fn wrong_unit(subject: &Subject<'_, '_>, given: &Given<'_>) -> Option<Statement> {
    let systems = subject.servers.iter().filter_map(|server| server.system());
    let counts_bytes = systems
        .flat_map(|system| system.memory())
        .filter(|memory| memory.units.contains(&("", "")))
        .flat_map(|memory| memory.names)
        .any(|name| dotted(name.name()) == given.words);
    let is_tiny = matches!(given.value.parse::<u32>(), Ok(1..1_048_576));

    // Source: `parseByteCount` in runtime/string.go of Go.
    let unit = given
        .value
        .trim_start_matches(|letter: char| letter.is_ascii_digit());
    let go_refuses = given.name == "GOMEMLIMIT"
        && unit.len() < given.value.len()
        && !["", "B", "KiB", "MiB", "GiB", "TiB"].contains(&unit);

    let (problem, settle) = if counts_bytes && is_tiny {
        (
            "has no unit, so it allows less than a mebibyte",
            "add the unit",
        )
    } else if go_refuses {
        (
            "has a unit with which no Go program starts",
            "use MiB or GiB",
        )
    } else {
        return None;
    };
    let reason = format!("{} {problem}", given.name);
    Some(Statement::unknown(Fact::Running, reason, settle).at_place(&given.place))
}
