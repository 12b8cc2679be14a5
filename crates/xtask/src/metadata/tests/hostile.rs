//! Tests that any bytes and any text get an answer, never a panic.

use proptest::prelude::*;

use super::{MINIMAL, from_yaml, guest, minimal};
use crate::metadata::{annotate, read};

/// Annotates the bytes, and reads the result back.
fn check_module(bytes: &[u8]) {
    let _ = read(bytes);
    if let Ok(annotated) = annotate(bytes, &minimal()) {
        assert_eq!(read(&annotated), Ok(Some(minimal())));
        assert_eq!(annotate(&annotated, &minimal()).as_ref(), Ok(&annotated));
    }
}

proptest! {
    #[test]
    fn any_bytes_get_an_answer(bytes in prop::collection::vec(any::<u8>(), 0..200)) {
        check_module(&bytes);
        check_module(&[b"\0asm\x01\0\0\0", bytes.as_slice()].concat());
        check_module(&[guest(), bytes].concat());
    }

    #[test]
    fn a_policy_with_changed_bytes_gets_an_answer(at in any::<prop::sample::Index>(), cut in 0_usize..8, new in prop::collection::vec(any::<u8>(), 0..8)) {
        let mut bytes = annotate(&guest(), &minimal()).unwrap();
        let at = at.index(bytes.len());
        let end = (at + cut).min(bytes.len());
        bytes.splice(at..end, new);
        check_module(&bytes);
    }

    #[test]
    fn any_text_gets_an_answer(text in "(rules|mutating|annotations|[-:{}\\[\\]&*!|>'\" \n\t]|.){0,60}") {
        for text in [text.clone(), format!("{MINIMAL}{text}")] {
            if let Ok(metadata) = from_yaml(&text) {
                prop_assert!(annotate(&guest(), &metadata).is_ok(), "{}", text);
            }
        }
    }
}
