//! Globs for paths, with `*`, `?`, classes such as `[0-9]`, and alternatives such as `{a,b}`.

/// The most patterns that the braces of one pattern stand for.
const MAX_ALTERNATIVES: usize = 256;

/// Returns whether a pattern matches a whole text. A `*` matches a `/`, too.
pub(super) fn matches(pattern: &str, text: &str) -> bool {
    alternatives(pattern)
        .iter()
        .any(|pattern| matches_text(pattern, text))
}

/// Returns whether a pattern matches a whole path. A `*` stays within one name, and `**` stands for any number of names.
pub(super) fn matches_path(pattern: &str, path: &str) -> bool {
    let names: Vec<&str> = path.split('/').collect();
    alternatives(pattern).iter().any(|pattern| {
        let parts: Vec<&str> = pattern.split('/').collect();
        matches_all(
            &parts,
            &names,
            |part| *part == "**",
            |part, name| matches_text(part, name),
        )
    })
}

/// Returns whether a text is a pattern for more than itself.
pub(super) fn is_pattern(text: &str) -> bool {
    text.contains(['*', '?', '['])
}

/// Returns the patterns that `{a,b}` stands for. They have no braces inside each other.
fn alternatives(mut pattern: &str) -> Vec<String> {
    let mut all = vec![String::new()];
    while let Some((before, rest)) = pattern.split_once('{')
        && let Some((inside, after)) = rest.split_once('}')
    {
        let longer = |start: &String| {
            let parts = inside.split(',');
            parts
                .map(|part| format!("{start}{before}{part}"))
                .collect::<Vec<_>>()
        };
        all = all.iter().flat_map(longer).take(MAX_ALTERNATIVES).collect();
        pattern = after;
    }
    all.into_iter().map(|start| start + pattern).collect()
}

/// A part of a pattern without braces.
enum Token {
    Star,
    /// One character that is in one of these ranges, or in none if the class is negated.
    Class {
        ranges: Vec<(char, char)>,
        is_negated: bool,
    },
}

/// Returns whether a pattern without alternatives matches a whole text.
pub(super) fn matches_text(pattern: &str, text: &str) -> bool {
    let fits = |token: &Token, letter: &char| match token {
        Token::Star => false,
        Token::Class { ranges, is_negated } => {
            *is_negated
                != ranges
                    .iter()
                    .any(|(from, to)| (from..=to).contains(&letter))
        }
    };
    let letters: Vec<char> = text.chars().collect();
    matches_all(
        &tokens(pattern),
        &letters,
        |token| matches!(token, Token::Star),
        fits,
    )
}

fn tokens(pattern: &str) -> Vec<Token> {
    let mut tokens = Vec::new();
    let mut letters = pattern.chars().peekable();
    while let Some(letter) = letters.next() {
        let (mut ranges, mut is_negated) = (Vec::new(), letter == '?');
        match letter {
            '*' => {
                tokens.push(Token::Star);
                continue;
            }
            '?' => {}
            '[' => {
                is_negated = letters.next_if(|next| ['!', '^'].contains(next)).is_some();
                while let Some(from) = letters.next().filter(|next| *next != ']') {
                    let to = letters.next_if_eq(&'-').and_then(|_| letters.next());
                    ranges.push((from, to.unwrap_or(from)));
                }
            }
            '\\' => ranges.extend(letters.next().map(|next| (next, next))),
            _ => ranges.push((letter, letter)),
        }
        tokens.push(Token::Class { ranges, is_negated });
    }
    tokens
}

/// Returns whether the parts of a pattern match all items. Only the last star is tried again, so the work is at most the product of both lengths.
fn matches_all<P, I>(
    parts: &[P],
    items: &[I],
    is_star: impl Fn(&P) -> bool,
    fits: impl Fn(&P, &I) -> bool,
) -> bool {
    let (mut part, mut item) = (0, 0);
    let mut retry = None;
    while item < items.len() {
        match (parts.get(part), retry) {
            (Some(own), _) if is_star(own) => {
                part += 1;
                retry = Some((part, item));
            }
            (Some(own), _) if fits(own, &items[item]) => (part, item) = (part + 1, item + 1),
            (_, Some((after_star, taken))) => {
                (part, item) = (after_star, taken + 1);
                retry = Some((part, item));
            }
            (_, None) => return false,
        }
    }
    parts[part..].iter().all(is_star)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_star_crosses_folders_only_in_a_text() {
        for (pattern, path, as_text, as_path) in [
            ("*.yaml", "a/b.yaml", true, false),
            ("**/*.yaml", "b.yaml", false, true),
            ("a/**/d", "a/b/c/d", true, true),
            ("[0-9]*.{yaml,json}", "10-zk.json", true, true),
            ("[!0-9]?", "1a", false, false),
            (r"a\*", "ab", false, false),
        ] {
            let found = (matches(pattern, path), matches_path(pattern, path));
            assert_eq!(found, (as_text, as_path), "{pattern} {path}");
        }
    }
}
