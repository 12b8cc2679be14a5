//! Versions of charts, and their ranges as Helm reads them.
//!
//! Source: <https://github.com/Masterminds/semver#checking-version-constraints>.

/// The characters of the operator in front of a version.
const OPERATORS: [char; 6] = ['>', '<', '=', '!', '^', '~'];

/// Returns the numbers of a version, and whether it is a release. Later versions are greater.
pub(crate) fn order(version: &str) -> (Vec<u64>, bool) {
    let version = version.trim_start_matches('v');
    let version = version.split('+').next().unwrap_or_default();
    let (numbers, is_release) = version
        .split_once('-')
        .map_or((version, true), |(numbers, _)| (numbers, false));

    let numbers = numbers.split('.').map_while(|number| number.parse().ok());
    (numbers.collect(), is_release)
}

/// Returns whether a range allows only one version.
pub(crate) fn is_exact(range: &str) -> bool {
    let version = range.trim().trim_start_matches(['=', ' ']);
    order(version).0.len() == 3 && !version.contains([' ', ',', '|'])
}

/// Returns whether a range stands for the newest version.
///
/// Only the cluster knows the value of a variable, and Helm cannot download the tag `latest` of a registry.
pub(crate) fn is_any(range: &str) -> bool {
    matches!(range.trim(), "" | "latest") || range.contains("${")
}

/// Returns whether a version is in a range.
pub(crate) fn satisfies(version: &str, range: &str) -> bool {
    if is_any(range) {
        return true;
    }

    // A tag of a registry has `_` in place of `+`.
    let (version, range) = (version.replace('_', "+"), range.replace('_', "+"));
    range.split("||").any(|alternative| {
        let conditions = conditions(alternative);
        let takes_previews = conditions.iter().any(|(_, bound)| !order(bound).1);
        (order(&version).1 || takes_previews)
            && conditions
                .iter()
                .all(|(operator, bound)| meets(&version, operator, bound))
    })
}

/// Returns the operator and the version of each condition. `1 - 2` stands for `>=1 <=2`.
fn conditions(text: &str) -> Vec<(&str, &str)> {
    let mut conditions: Vec<(&str, &str)> = Vec::new();
    // `>= 1.2` may have a space.
    let mut waiting = None;
    for word in text.split([' ', ',']).filter(|word| !word.is_empty()) {
        let bound = word.trim_start_matches(OPERATORS);
        let operator = &word[..word.len() - bound.len()];

        if let ("-", Some(lower)) = (word, conditions.last_mut()) {
            lower.0 = ">=";
            waiting = Some("<=");
        } else if bound.is_empty() {
            waiting = Some(operator);
        } else {
            conditions.push((waiting.take().unwrap_or(operator), bound));
        }
    }
    conditions
}

/// Returns whether a version meets one condition. Of two previews of one version, neither counts as later.
fn meets(version: &str, operator: &str, bound: &str) -> bool {
    let ((numbers, is_release), (wanted, wants_release)) = (order(version), order(bound));
    let begins = |count: usize| numbers.iter().take(count).eq(wanted.iter().take(count));
    let preview = |text: &'_ str| Some(text.split('+').next()?.split_once('-')?.1.to_owned());

    // A bound such as `1.x` stands for all versions that begin with its numbers.
    let is_equal = begins(wanted.len()) && (wanted.len() < 3 || preview(version) == preview(bound));
    let is_at_least = (&numbers, is_release) >= (&wanted, wants_release);
    match operator {
        "" | "=" => is_equal && (!wanted.is_empty() || matches!(bound, "*" | "x" | "X")),
        "!=" => !is_equal,
        ">" => is_at_least && !is_equal,
        ">=" | "=>" => is_at_least,
        "<" => !is_at_least,
        "<=" | "=<" => !is_at_least || is_equal,
        "~" | "~>" => is_at_least && begins(wanted.len().min(2)),
        "^" => {
            let first = wanted.iter().position(|number| *number > 0);
            is_at_least && begins(first.map_or(wanted.len(), |first| first + 1))
        }
        _ => false,
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_range_has_the_versions_that_helm_takes() {
        for (range, inside, outside) in [
            ("1.2.3", "v1.2.3", "1.2.4"),
            ("=2.0.0", "2.0.0", "3.0.0"),
            ("1.2.x", "1.2.3", "1.3.0"),
            ("1", "1.2.3", "2.0.0"),
            ("*", "1.2.3", "1.3.0-rc1"),
            ("^1.2.3", "1.9.0", "2.0.0"),
            ("^0.2.3", "0.2.9", "0.3.0"),
            ("~1.2.3", "1.2.9", "1.3.0"),
            ("~> 1.2", "1.2.9", "1.3.0"),
            (">1", "2.0.0", "1.5.0"),
            ("<=1.2", "1.2.9", "1.3.0"),
            (">= 1.0.0, < 2.0.0", "1.2.3", "2.0.0"),
            (">=1.0.0, !=3.0.0", "2.0.0", "3.0.0"),
            (">=0.1.0-0", "1.3.0-rc1", "0.0.9"),
            ("1.3.0-rc1", "1.3.0-rc1", "1.3.0-rc2"),
            ("1.x || 2.x", "2.0.0", "3.0.0"),
            ("1.0.0 - 2.5.0", "2.5.0", "2.5.1"),
            ("1.2.3_4", "1.2.3+4", "1.2.4"),
        ] {
            assert!(satisfies(inside, range), "{inside} {range}");
            assert!(!satisfies(outside, range), "{outside} {range}");
        }
        assert!(satisfies("1.2.3", "") && satisfies("1.2.3", "${VERSION}"));
        assert!(satisfies("1.2.3", "latest") && !satisfies("1.2.3", "stable"));
    }
}
