//! Decodes bytes to text: UTF-8, UTF-16 and byte order marks.

use std::borrow::Cow;

/// The reason why an input is not text.
pub(crate) struct NotText {
    /// The text before this place.
    pub(crate) before: String,
    pub(crate) message: &'static str,
}

/// A decoded text, perhaps with holes.
pub(crate) struct Text<'a> {
    pub(crate) text: Cow<'a, str>,
    /// The bytes of `text` where a replacement character stands for bytes that are not UTF-8, in order.
    pub(crate) broken: Vec<usize>,
}

/// Reads bytes as UTF-8, or as UTF-16 if they begin with its byte order mark. Windows shells write such files, and
/// kubectl reads them.
///
/// No manifest has a zero byte, so an input with one is refused. Other bytes that are not UTF-8 leave a hole, so that
/// the documents around it can still be read.
pub(crate) fn read(bytes: &[u8]) -> Result<Text<'_>, NotText> {
    let text = match bytes {
        [0xEF, 0xBB, 0xBF, rest @ ..] => utf8(rest),
        [0xFF, 0xFE, rest @ ..] => utf16(rest, u16::from_le_bytes)?,
        [0xFE, 0xFF, rest @ ..] => utf16(rest, u16::from_be_bytes)?,
        _ => utf8(bytes),
    };
    match text.text.bytes().position(|byte| byte == 0) {
        Some(at) => Err(NotText {
            before: text.text[..at].to_owned(),
            message: "not a text file: it holds a zero byte (if it is text, save it as UTF-8)",
        }),
        None => Ok(text),
    }
}

fn utf8(bytes: &[u8]) -> Text<'_> {
    if let Ok(text) = std::str::from_utf8(bytes) {
        return Text {
            text: Cow::Borrowed(text),
            broken: Vec::new(),
        };
    }
    let mut text = String::with_capacity(bytes.len());
    let mut broken = Vec::new();
    for chunk in bytes.utf8_chunks() {
        text.push_str(chunk.valid());
        if !chunk.invalid().is_empty() {
            broken.push(text.len());
            text.push(char::REPLACEMENT_CHARACTER);
        }
    }
    Text {
        text: Cow::Owned(text),
        broken,
    }
}

fn utf16(bytes: &[u8], unit: fn([u8; 2]) -> u16) -> Result<Text<'static>, NotText> {
    let (pairs, rest) = bytes.as_chunks::<2>();
    let mut text = String::with_capacity(bytes.len() / 2);
    for character in char::decode_utf16(pairs.iter().map(|pair| unit(*pair))) {
        match character {
            Ok(character) => text.push(character),
            Err(_) => {
                return Err(NotText {
                    before: text,
                    message: "not a text file: broken UTF-16 (save it as UTF-8)",
                });
            }
        }
    }
    if !rest.is_empty() {
        return Err(NotText {
            before: text,
            message: "not a text file: UTF-16 that ends within a character (save it as UTF-8)",
        });
    }
    Ok(Text {
        text: Cow::Owned(text),
        broken: Vec::new(),
    })
}

/// Replaces the other line ends of YAML 1.1 by `\n`: a lone `\r`, `U+0085`, `U+2028` and `U+2029` (`is_break` in
/// yamlprivateh.go of go-yaml). Spaces before the `\n` keep all other bytes at their places.
pub(crate) fn with_line_feeds(text: &str) -> Cow<'_, str> {
    let bytes = text.as_bytes();
    let length = |at: usize| match bytes[at] {
        b'\r' if bytes.get(at + 1) != Some(&b'\n') => 1,
        0xC2 if bytes.get(at + 1) == Some(&0x85) => 2,
        0xE2 if matches!(bytes.get(at + 1..at + 3), Some([0x80, 0xA8 | 0xA9])) => 3,
        _ => 0,
    };
    let may_start = |byte: u8| matches!(byte, b'\r' | 0xC2 | 0xE2);
    if !has_byte(text, may_start) {
        return Cow::Borrowed(text);
    }

    let ends = (0..bytes.len()).filter(|at| may_start(bytes[*at]) && length(*at) > 0);
    let (mut changed, mut from) = (String::with_capacity(text.len()), 0);
    for at in ends {
        changed.push_str(&text[from..at]);
        changed.push_str(["", "\n", " \n", "  \n"][length(at)]);
        from = at + length(at);
    }
    changed.push_str(&text[from..]);
    Cow::Owned(changed)
}

/// Returns the first character that YAML forbids, and its byte.
///
/// go-yaml accepts only these characters (`yaml_parser_update_buffer` in readerc.go): `\t`, `\n`, `\r`,
/// `U+0020-U+007E`, `U+0085`, `U+00A0-U+D7FF`, `U+E000-U+FFFD` and `U+10000-U+10FFFF`.
pub(crate) fn forbidden(text: &str) -> Option<(usize, char)> {
    let may_start = |byte: u8| {
        byte < 0x20 && !matches!(byte, b'\t' | b'\n' | b'\r') || matches!(byte, 0x7F | 0xC2 | 0xEF)
    };
    if !has_byte(text, may_start) {
        return None;
    }

    text.char_indices().find(|(_, character)| {
        !matches!(character, '\t' | '\n' | '\r' | ' '..='~' | '\u{85}' | '\u{A0}'..='\u{FFFD}' | '\u{10000}'..)
    })
}

/// Returns whether a text has such a byte. Unlike `any`, it never stops early, so the processor can test many bytes at once.
fn has_byte(text: &str, is_wanted: impl Fn(u8) -> bool) -> bool {
    text.bytes()
        .fold(false, |found, byte| found | is_wanted(byte))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_end_of_a_line_becomes_a_line_feed_at_the_same_place() {
        for (text, expected) in [
            ("a\r\nb\n", "a\r\nb\n"),
            ("a\rb\r", "a\nb\n"),
            ("é\u{85}b\u{2028}\u{2029}c", "é \nb  \n  \nc"),
            ("\u{a0}\u{2026}", "\u{a0}\u{2026}"),
        ] {
            assert_eq!(with_line_feeds(text), expected, "{text:?}");
            assert_eq!(expected.len(), text.len());
        }
    }

    #[test]
    fn forbidden_characters_are_found_where_they_are() {
        for (text, expected) in [
            ("a: é\t\r\n", None),
            ("a: \u{85}\u{a0}\u{feff}\u{fffd}😀", None),
            ("aé\u{7}b", Some((3, '\u{7}'))),
            ("\u{7f}", Some((0, '\u{7f}'))),
            ("é\u{80}", Some((2, '\u{80}'))),
            ("\u{9f}", Some((0, '\u{9f}'))),
            ("\u{a0}😀", None),
            ("ï\u{fffe}", Some((2, '\u{fffe}'))),
        ] {
            assert_eq!(forbidden(text), expected, "{text:?}");
        }
    }
}
