//! Suggests the known word that is closest to a mistyped one.

use strsim::osa_distance;

use super::text::Word;

/// Returns `; did you mean kill?`, or a list of all known words if none is close.
pub(super) fn did_you_mean(word: &Word, known: &[&str]) -> String {
    suggestion_or_else(word, known, || format!("; expected one of {}", known.join(", ")))
}

/// Returns `; did you mean kill?`, or the advice if no word is close.
pub(super) fn did_you_mean_or(word: &Word, known: &[&str], advice: &str) -> String {
    suggestion_or_else(word, known, || format!("; {advice}"))
}

fn suggestion_or_else(word: &Word, known: &[&str], otherwise: impl Fn() -> String) -> String {
    let near = nearest(&word.unquoted_text().unwrap_or_default(), known);
    near.map_or_else(otherwise, |name| format!("; did you mean {name}?"))
}

fn nearest<'a>(typed: &str, known: &[&'a str]) -> Option<&'a str> {
    let typed = typed.to_ascii_lowercase();
    // Up to a third of the letters may be wrong. Words that are too long to match are skipped.
    let max = (typed.chars().count() / 3).max(1);
    let longest = known.iter().map(|name| name.len()).max().unwrap_or(0);
    if typed.is_empty() || typed.len() > longest + max {
        return None;
    }
    let distances = known.iter().map(|name| (osa_distance(&typed, &name.to_ascii_lowercase()), *name));
    distances
        .filter(|(distance, _)| *distance <= max)
        .min_by_key(|(distance, _)| *distance)
        .map(|(_, name)| name)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_close_words_are_suggested() {
        let known = ["kill", "pause", "partition"];
        let check = |typed: &str, found: Option<&str>| assert_eq!(nearest(typed, &known), found, "{typed}");
        check("kil", Some("kill"));
        check("KLIL", Some("kill"));
        check("partiton", Some("partition"));
        check("puase", Some("pause"));
        check("frob", None);
        check("", None);
        check(&"x".repeat(100_000), None);
    }
}
