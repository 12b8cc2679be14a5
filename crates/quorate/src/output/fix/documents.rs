//! Finds the documents in the text of a file.

use std::collections::BTreeMap;
use std::ops::Range;

use manifest::parse;

use crate::output::fix::text::is_blank;

/// A document in the text of a file.
pub(super) struct Part {
    pub(super) range: Range<usize>,
    /// The line at which it begins, from 0.
    pub(super) line: usize,
    /// The number of objects in it. A `List` can have many.
    pub(super) objects: usize,
}

/// Returns the documents of a file, by their indexes.
pub(super) fn documents(text: &str) -> BTreeMap<usize, Part> {
    // A file of values may have none yet.
    if is_blank(text) {
        let whole = Part {
            range: 0..text.len(),
            line: 0,
            objects: 1,
        };
        return BTreeMap::from([(0, whole)]);
    }

    // The reader drops a byte order mark.
    let mark = if text.starts_with('\u{feff}') {
        '\u{feff}'.len_utf8()
    } else {
        0
    };
    let (mut documents, mut line, mut counted) = (BTreeMap::<usize, Part>::new(), 0, 0);
    for document in parse("", text.as_bytes()).documents {
        if let Some(part) = documents.get_mut(&document.place().index()) {
            part.objects += 1;
            continue;
        }
        let range = document.place().range();
        let range = range.start + mark..range.end + mark;
        line += text
            .get(counted..range.start)
            .unwrap_or_default()
            .matches('\n')
            .count();
        counted = range.start;
        documents.insert(
            document.place().index(),
            Part {
                range,
                line,
                objects: 1,
            },
        );
    }
    documents
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn documents_are_found_in_the_text() {
        let text = "\u{feff}# a\nkind: A\n---\nkind: B\n--- # c\nkind: C";
        let found: Vec<_> = documents(text)
            .into_values()
            .map(|part| (part.line, &text[part.range]))
            .collect();
        assert_eq!(
            found,
            [(0, "# a\nkind: A\n"), (3, "kind: B\n"), (5, "kind: C")]
        );
    }
}
