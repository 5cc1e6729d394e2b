//! Finds phrases in finished English by their keys, so that rewording one doesn't switch its check off.

use std::collections::BTreeMap;
use std::sync::LazyLock;

use crate::words::language::english_phrases;

static TEMPLATES: LazyLock<BTreeMap<String, String>> =
    LazyLock::new(|| BTreeMap::from_iter(english_phrases()));

/// A slot's value that matches any text, such as both a singular and a plural.
pub(super) const ANYTHING: &str = "\n";

/// Returns whether a text has one of these phrases, in the singular. A slot that `values` doesn't name may hold anything.
/// Panics at an unknown key.
pub(super) fn says(text: &str, keys: &[&str], values: &[(&str, &str)]) -> bool {
    keys.iter().any(|key| {
        let mut pattern = String::new();
        for piece in TEMPLATES[*key].split('}') {
            let (words, slot) = piece.split_once('{').unwrap_or((piece, ""));
            let is_open = slot.split_once(':').is_some_and(|(name, _)| values.contains(&(name, ANYTHING)));
            let singular = slot.split([':', '|']).nth(1).filter(|_| !is_open);
            let value = values.iter().find(|(name, _)| *name == slot).map(|(_, value)| *value);
            pattern.extend([words, value.or(singular).unwrap_or(ANYTHING)]);
        }
        pattern.split(ANYTHING).try_fold(text, |rest, words| Some(rest.split_once(words)?.1)).is_some()
    })
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::words::language::phrase;

    #[test]
    fn a_phrase_is_found_by_its_key_and_its_values() {
        let text = phrase!("cause.paused", others = "S2", n = 1_usize).to_string();
        assert!(says(&text, &["cause.down", "cause.paused"], &[]) && !says(&text, &["cause.down"], &[]));
        assert_eq!(["S1", "S2"].map(|id| says(&text, &["cause.paused"], &[("others", id)])), [false, true]);
    }

    #[test]
    fn a_plural_is_found_only_on_request() {
        let text =
            phrase!("data.behind", who = "S2", n = 1_usize, count = "two", writes = 2_usize).to_string();
        let has_count = |count| says(&text, &["data.behind"], &[("count", count), ("writes", ANYTHING)]);
        assert_eq!(["one", "two"].map(has_count), [false, true]);
        assert!(!says(&text, &["data.behind"], &[]));
    }
}
