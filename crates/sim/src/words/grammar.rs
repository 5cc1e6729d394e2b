//! Formats lists, percentages and times for use in sentences.

use std::fmt::Display;

use super::language::{Phrase, phrase};
use crate::raft::{Index, Micros, Time};
use crate::store::shown::is_isolate;

/// Returns how many Latin letters are as wide as a text. A Chinese, Japanese or Korean character takes the room of two.
pub fn count_letters(text: &str) -> usize {
    text.chars().filter(|c| !is_isolate(*c)).map(|c| if c < '\u{2e80}' { 1 } else { 2 }).sum()
}

/// Returns the space that separates a text from the next one. It is empty after a Chinese full stop or colon, which include it.
pub fn gap_after(text: &str) -> &'static str {
    if text.ends_with(['。', '！', '？', '：', '；', '）']) { "" } else { " " }
}

/// Returns a text and the [gap after](gap_after) it.
pub fn with_gap(text: &str) -> String {
    [text, gap_after(text)].concat()
}

/// Joins sentences, with spaces where their script has them.
pub fn join_sentences<T: Display>(sentences: impl IntoIterator<Item = T>) -> String {
    let text: String = sentences.into_iter().map(|sentence| with_gap(&sentence.to_string())).collect();
    text.trim_end().into()
}

/// Names a range of entries: `entry 4`, `entries 4 to 6`.
pub(super) fn entry_range(from: Index, to: Index) -> Phrase {
    match from == to {
        true => phrase!("entry", index = from),
        false => phrase!("entries", from = from, to = to),
    }
}

/// Formats a time exactly: `1.862 s`, or `1.862007 s` if it has microseconds.
pub fn format_time(time: Time) -> String {
    let (seconds, rest) = (time.0 / 1_000_000, time.0 % 1_000_000);
    match rest % 1_000 {
        0 => format!("{seconds}.{:03} s", rest / 1_000),
        _ => format!("{seconds}.{rest:06} s"),
    }
}

/// Formats a time in whole milliseconds, as the page's clock does: `1.862 s`.
pub fn format_rounded_time(time: Time) -> String {
    format_time(Time(time.0 - time.0 % 1_000))
}

/// Formats a duration, rounded: `850 µs`, `41 ms`, `1.5 s`.
pub fn span(span: Micros) -> String {
    match span.0 {
        micros @ 0..1_000 => format!("{micros} µs"),
        micros @ 1_000..9_950 => format!("{} ms", format_tenths((micros + 50) / 100)),
        micros @ 9_950..999_500 => format!("{} ms", (micros + 500) / 1_000),
        micros => format!("{} s", format_tenths((micros + 50_000) / 100_000)),
    }
}

/// Formats parts per million as a rounded percentage: `0.03%`, `2.7%`, `22%`.
pub(super) fn format_percent(parts: u64) -> String {
    match parts {
        0..9_950 => {
            format!("{}%", format!("0.{:02}", (parts + 50) / 100).trim_end_matches('0').trim_end_matches('.'))
        }
        9_950..99_500 => format!("{}%", format_tenths((parts + 500) / 1_000)),
        _ => format!("{}%", (parts + 5_000) / 10_000),
    }
}

/// Formats a number of tenths, without a trailing `.0`.
fn format_tenths(tenths: u64) -> String {
    match tenths % 10 {
        0 => format!("{}", tenths / 10),
        rest => format!("{}.{rest}", tenths / 10),
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::words::language::Slot;

    #[test]
    fn durations_are_rounded_and_moments_are_exact() {
        let check = |micros: u64, expected: &str| assert_eq!(span(Micros(micros)), expected);
        check(0, "0 µs");
        check(850, "850 µs");
        check(1_000, "1 ms");
        check(1_540, "1.5 ms");
        check(41_400, "41 ms");
        check(999_499, "999 ms");
        check(999_500, "1 s");
        check(1_500_000, "1.5 s");
        assert_eq!(format_time(Time(1_862_000)), "1.862 s");
        assert_eq!(format_time(Time(62_007)), "0.062007 s");
    }

    #[test]
    fn a_chinese_character_is_two_letters_wide() {
        assert_eq!(["sí", "S6 加入", "x → 1"].map(count_letters), [2, 7, 5]);
    }

    #[test]
    fn chinese_has_no_space_between_sentences() {
        assert_eq!(join_sentences(["Yes.", "S1 leads."]), "Yes. S1 leads.");
        assert_eq!(join_sentences(["对！", "S1 是领导者。", "OK", "好。"]), "对！S1 是领导者。OK 好。");
    }

    #[test]
    fn percentages_are_rounded() {
        let check = |parts: u64, expected: &str| assert_eq!(format_percent(parts), expected);
        check(0, "0%");
        check(300, "0.03%");
        check(5_000, "0.5%");
        check(9_960, "1%");
        check(27_000, "2.7%");
        check(216_000, "22%");
        check(1_000_000, "100%");
    }

    #[test]
    fn lists_are_joined_with_commas_and_a_conjunction() {
        let check = |items: &[&str], expected: &str| {
            assert_eq!(phrase!("list", names = Slot::list(items)).to_string(), expected);
        };
        check(&[], "nobody");
        check(&["S1"], "S1");
        check(&["S1", "S2"], "S1 and S2");
        check(&["S1", "S2", "S3"], "S1, S2 and S3");
    }
}
