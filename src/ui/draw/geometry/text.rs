//! Estimates the width of texts, so that they can be placed without a browser.

use crate::story::typeface;

/// Returns the width of a text in pixels. It errs on the wide side.
pub(crate) fn text_width(text: &str, font: f64) -> f64 {
    f64::from(typeface::text_width(text)) * font / 100.0
}

/// Breaks a text into two lines whose widths are as equal as possible. A text without a space, a Chinese colon or a
/// Chinese comma stays one line. A unit of time stays with its number.
pub(crate) fn break_in_two(text: &str) -> Vec<&str> {
    let breaks = text.match_indices([' ', '：', '，']).map(|(at, mark)| text.split_at(at + mark.len()));
    let breaks = breaks.filter(|(_, second)| !matches!(second.split(' ').next(), Some("s" | "ms" | "µs")));
    let longer =
        |(first, second): &(&str, &str)| text_width(first, 10.0).max(text_width(second, 10.0)) as u32;
    let best = breaks.map(|(first, second)| (first.trim_end(), second)).min_by_key(longer);
    best.map_or(vec![text], |(first, second)| vec![first, second])
}

/// Breaks a text at spaces into lines of at most `width` em. A longer word gets a line of its own, and no line begins
/// with an equals sign.
pub(crate) fn wrap(text: &str, width: f64) -> Vec<String> {
    let mut lines: Vec<String> = Vec::new();
    for word in text.split(' ') {
        match lines.last_mut() {
            Some(line) if word == "=" || text_width(&format!("{line} {word}"), 1.0) <= width => {
                *line += &format!(" {word}")
            }
            _ => lines.push(word.into()),
        }
    }
    lines
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_text_breaks_near_its_middle() {
        assert_eq!(break_in_two("no to S2: already voted"), ["no to S2:", "already voted"]);
        assert_eq!(break_in_two("拒绝：日志太短"), ["拒绝：", "日志太短"]);
        assert_eq!(break_in_two("clock 60 s ahead"), ["clock 60 s", "ahead"]);
        assert_eq!(break_in_two("crashed"), ["crashed"]);
    }
}
