//! Estimates the width of texts, so that they can be placed without a browser.

use crate::store::shown::is_isolate;

/// Estimates the width of a text in the font Inter, semibold, in hundredths of an em. The estimate tends to be too wide
/// rather than too narrow.
pub fn text_width(text: &str) -> u32 {
    let width = |letter: char| match letter {
        'i' | 'j' | 'l' | 'í' | 'I' | ' ' | '.' | ',' | ':' | ';' | '’' | '\'' | '!' | '|' => 29,
        'f' | 'r' | 't' | '(' | ')' | '/' => 41,
        'm' | 'w' | 'M' | 'W' | '…' | '→' | '%' | '@' => 94,
        'A'..='Z' => 72,
        '0'..='9' | '=' | '+' => 66,
        '\u{2e80}'.. => 102,
        _ if is_isolate(letter) => 0,
        _ => 60,
    };
    text.chars().map(width).sum()
}
