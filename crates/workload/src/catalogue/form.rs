//! The forms of values: globs in which a range such as `{1..9}` or `{0.25..64}` matches a number.

use std::collections::BTreeSet;

/// Returns whether a value has a form. A form with a capital letter must fit in that case, and others fit any.
///
/// A reference to a variable counts as a number in each range.
pub(super) fn fits(form: &str, value: &str) -> bool {
    if form == "*" {
        return true;
    }
    let is_exact = form.contains(|letter: char| letter.is_ascii_uppercase());
    let value = value.as_bytes();

    // All places in the value up to which the form has matched. So a hostile value causes no backtracking.
    let mut places = BTreeSet::from([0]);
    let mut rest = form;
    while let (Some(&first), Some(letter)) = (places.first(), rest.bytes().next()) {
        if let Some((range, after)) = Range::read(rest) {
            places = places
                .iter()
                .filter_map(|at| range.end_in(value, *at))
                .collect();
            rest = after;
            continue;
        }

        let is_same = |other: &u8| {
            letter == b'?' || *other == letter || !is_exact && other.eq_ignore_ascii_case(&letter)
        };
        places = if letter == b'*' {
            (first..=value.len()).collect()
        } else {
            let same = places
                .iter()
                .filter(|at| value.get(**at).is_some_and(is_same));
            same.map(|at| at + 1).collect()
        };
        rest = rest.get(1..).unwrap_or_default();
    }
    places.contains(&value.len())
}

/// Returns whether a value is only a reference to a variable, or the output of a command.
pub(super) fn is_reference(value: &str) -> bool {
    reference_length(value.as_bytes()) == Some(value.len())
}

/// Returns a form as people read it: `{1..9}s` becomes `1s to 9s`. `None` if it has a wildcard.
pub(super) fn spoken(form: &str) -> Option<String> {
    if form.is_empty() || form.contains(['*', '?']) || form.matches('{').count() > 1 {
        return None;
    }
    let Some((before, rest)) = form.split_once('{') else {
        return Some(form.to_owned());
    };
    let (range, after) = rest.split_once('}')?;
    let (least, most) = range.split_once("..")?;
    Some(format!("{before}{least}{after} to {before}{most}{after}"))
}

/// Returns the length of the `$NAME`, `${…}` or `$(…)` at the beginning of a text.
fn reference_length(text: &[u8]) -> Option<usize> {
    let rest = text.strip_prefix(b"$")?;
    if !matches!(rest.first()?, b'(' | b'{') {
        let is_name = |letter: &&u8| letter.is_ascii_alphanumeric() || **letter == b'_';
        return Some(1 + rest.iter().take_while(is_name).count());
    }

    let mut depth = 0;
    let end = rest.iter().take(500).position(|letter| {
        depth += i32::from(b"({".contains(letter)) - i32::from(b")}".contains(letter));
        depth == 0
    });
    Some(end? + 2)
}

struct Range {
    least: f64,
    most: f64,
    has_fraction: bool,
}

impl Range {
    /// Returns the range at the beginning of a form, and the text after it.
    fn read(form: &str) -> Option<(Self, &str)> {
        let (range, after) = form.strip_prefix('{')?.split_once('}')?;
        let (least, most) = range.split_once("..")?;
        let range = Self {
            least: least.parse().ok()?,
            most: most.parse().ok()?,
            has_fraction: least.contains('.') || most.contains('.'),
        };
        // `{0...3}` is no range.
        (!most.starts_with('.')).then_some((range, after))
    }

    /// Returns the end of the number that begins at `start`, if it is in the range.
    fn end_in(&self, value: &[u8], start: usize) -> Option<usize> {
        let (before, rest) = value.split_at_checked(start)?;
        if let Some(length) = reference_length(rest) {
            return Some(start + length);
        }
        // A `*` does not take the first digits of a number.
        if before.last().is_some_and(u8::is_ascii_digit) {
            return None;
        }

        let is_part = |(at, letter): &(usize, &u8)| {
            letter.is_ascii_digit()
                || **letter == b'-' && *at == 0
                || **letter == b'.' && self.has_fraction
        };
        let length = rest.iter().enumerate().take_while(is_part).count();
        let number: f64 = str::from_utf8(&rest[..length]).ok()?.parse().ok()?;
        (self.least..=self.most)
            .contains(&number)
            .then_some(start + length)
    }
}

#[cfg(test)]
mod tests {
    use super::{fits, is_reference, spoken};

    #[test]
    fn a_value_fits_by_its_number_its_unit_and_its_case() {
        for (form, value, expected) in [
            ("{1..64}gb", "2GB", true),
            ("{1..64}gb", "2Gi", false),
            ("{1..64}gb", "65gb", false),
            ("{1..64}gb", "1.5gb", false),
            ("{16..512}MB", "64mb", false),
            ("{0.25..64}", "0.25", true),
            ("{0.25..64}", "0.1", false),
            ("{-1..5}", "-1", true),
            ("{1..9}", "", false),
            ("*:{1..65535}", "[::]:2380", true),
            ("*{1..9}", "15", false),
            ("*:{1..65535}", "é:${PORT}", true),
            ("*{0...3}*", "pod-{0...3}.é", true),
            ("", "", true),
            ("", "true", false),
        ] {
            assert_eq!(fits(form, value), expected, "{form} {value}");
        }
    }

    #[test]
    fn a_reference_is_the_whole_value() {
        for value in ["$A_1", "$(A)", "${A:-${B}}", "$((${A##*-},+,1))"] {
            assert!(is_reference(value), "{value}");
        }
        for value in ["$(A)Gi", "$(A):$(B)", "$(A", "A", ""] {
            assert!(!is_reference(value), "{value}");
        }
    }

    #[test]
    fn a_range_is_spoken_with_its_unit() {
        assert_eq!(spoken("{1..64}gb").as_deref(), Some("1gb to 64gb"));
        assert_eq!(spoken("always").as_deref(), Some("always"));
        assert_eq!(spoken("http://*"), None);
    }
}
