//! Makes the names of settings comparable. The build script uses it, too.

/// Returns the words of a name in lower case, with dots between them. So `--data-dir`, `dataDir` and `DATA_DIR` are the same.
pub fn dotted(name: &str) -> String {
    let mut words = String::new();
    let mut previous = '.';
    for letter in name.chars().take(200) {
        let is_kept = letter.is_ascii_alphanumeric() || letter == '*';
        let is_new_word = letter.is_ascii_uppercase() && previous.is_ascii_lowercase();
        if (!is_kept || is_new_word) && !words.is_empty() && !words.ends_with('.') {
            words.push('.');
        }
        words.extend(is_kept.then(|| letter.to_ascii_lowercase()));
        previous = letter;
    }
    words
}
