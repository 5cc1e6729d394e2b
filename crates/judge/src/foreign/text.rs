//! Writes the author's text and times for a report.

/// Makes a name from a log safe to print, and short.
pub(super) fn printable(name: &str) -> String {
    shorten(name, 60)
}

/// Cuts a text after `max` characters, and replaces those that would control a terminal or turn the text around.
pub(super) fn shorten(text: &str, max: usize) -> String {
    let is_unsafe = |letter: char| {
        letter.is_control() || matches!(letter, '\u{202a}'..='\u{202e}' | '\u{2066}'..='\u{2069}')
    };
    let mut letters = text.chars().map(|letter| if is_unsafe(letter) { '\u{fffd}' } else { letter });
    let short: String = letters.by_ref().take(max).collect();
    if letters.next().is_some() { short + "…" } else { short }
}

/// Formats microseconds as seconds.
pub fn seconds(micros: u64) -> String {
    format!("{}.{:03} s", micros / 1_000_000, micros / 1_000 % 1_000)
}
