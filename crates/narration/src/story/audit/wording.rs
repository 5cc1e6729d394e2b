//! Finds phrases in finished English by their keys, so that rewording one doesn't switch its check off.

use std::collections::BTreeMap;
use std::sync::LazyLock;

use crate::words::language::english_phrases;

static TEMPLATES: LazyLock<BTreeMap<String, String>> =
    LazyLock::new(|| BTreeMap::from_iter(english_phrases()));

/// Returns whether a text has one of these phrases, in the singular. A slot that `values` doesn't name may hold anything.
/// Panics at an unknown key.
pub(super) fn says(text: &str, keys: &[&str], values: &[(&str, &str)]) -> bool {
    const ANYTHING: &str = "\n";
    keys.iter().any(|key| {
        let mut pattern = String::new();
        for piece in TEMPLATES[*key].split('}') {
            let (words, slot) = piece.split_once('{').unwrap_or((piece, ""));
            let value = values.iter().find(|(name, _)| *name == slot).map(|(_, value)| *value);
            pattern.extend([words, value.or(slot.split([':', '|']).nth(1)).unwrap_or(ANYTHING)]);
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
}
